//! Choice of a ticket type for each seat of a held order, by the buyer or the box office.

use api_types::orders::{OrderView, TicketTypesRequest};
use api_types::problem::{Code, Problem};
use ledger::command::Command;
use ledger::outcome::LegSeats;
use ledger::version;

use super::companions::Party;
use super::find;
use super::find::FoundOrder;
use crate::auth::{Caller, Role, Task};
use crate::halls::Places;
use crate::orders::view::order_view;
use crate::{Context, rejections};

/// Sets the ticket type of each seat, and with it the price.
pub async fn set(
    context: &Context,
    caller: Caller,
    id: &str,
    request: TicketTypesRequest,
) -> Result<OrderView, Problem> {
    let is_buyer = caller.role == Role::Buyer;
    let found = match is_buyer {
        true => find::find_own_held(context, id, caller.require_buyer()?).await?,
        false => {
            find::find_visible(context, id, &caller, Task::Orders, true)
                .await?
                .0
        }
    };
    let order = found.id();
    let FoundOrder::Open(held) = &found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    if !is_buyer && !held.is_by_office() {
        let detail = "only the buyer chooses the ticket types of an order that they have made";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    let buyer = held.buyer;
    context.require_version(order.home(), version::TICKET_TYPES)?;
    let record = context.event(held.event)?;
    let known = &record.details.ticket_types;
    let mut types = Vec::with_capacity(request.types.len());
    for (number, name) in request.types.iter().enumerate() {
        let found = known.iter().position(|known| known.name == *name);
        let unknown = || {
            Problem::field(
                format!("types[{number}]"),
                "the event has no such ticket type",
            )
        };
        types.push(found.ok_or_else(unknown)? as u8);
    }
    let legs = held.held_legs();
    let seats: usize = legs.iter().map(|leg| usize::from(leg.seats.count())).sum();
    if types.len() != seats {
        return Err(Problem::field(
            "types",
            format!("{seats} names, one for each seat"),
        ));
    }
    // The seats of a held order never change, so this can be decided here.
    let seats = legs.iter().flat_map(|leg| {
        (0..usize::from(leg.seats.count())).map(move |ordinal| match &leg.seats {
            LegSeats::Numbered(seats) => (leg.section, seats.as_slice().get(ordinal).copied()),
            LegSeats::Standing(_) => (leg.section, None),
        })
    });
    let mut party = Party::default();
    for (seat, ticket_type) in seats.zip(&types) {
        party.add(&record, seat, *ticket_type);
    }
    if party.unaccompanied() > 0 {
        let detail =
            "one companion's ticket for each wheelchair place and its own ticket in the same order";
        return Err(Problem::field("types", detail));
    }
    let command = Command::SetTicketTypes {
        order,
        buyer,
        types,
    };
    let deadline = context.config.limits.deadline;
    let committed = context
        .backend
        .propose(order.home(), command, deadline)
        .await?;
    committed.outcome.map_err(rejections::problem)?;
    let (found, _) = find::find_visible(context, id, &caller, Task::Orders, true).await?;
    Ok(order_view(&Places::of(context, &record)?, &found, true))
}
