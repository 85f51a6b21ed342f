//! Choice of a ticket type for each seat of a held order, by the buyer or the box office.

use api_types::orders::{OrderView, TicketTypesRequest};
use api_types::problem::Problem;
use base::auth::Task;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::EventRecord;
use ledger::command::Command;
use ledger::version;

use super::companions::Party;
use super::conditions::{self, Need, Place};
use super::find;
use super::view::order_view;

/// Sets the ticket type of each seat, and with it the price.
pub async fn set(
    context: &Context,
    caller: Caller,
    id: &str,
    request: TicketTypesRequest,
) -> Result<OrderView, Problem> {
    let held = find::find_to_price(context, id, &caller).await?;
    let (order, buyer) = (held.id, held.buyer);
    context.require_version(order.home(), version::TICKET_TYPES)?;
    let record = context.event(held.event)?;
    let types = numbers(&record, &request.types, held.ticket_types())?;
    // The seats of a held order never change, so the conditions can be checked here.
    let seats = held.held_seats();
    if types.len() != seats.len() {
        let detail = format!("{} names, one for each seat", seats.len());
        return Err(Problem::field("types", detail));
    }
    let places: Vec<Place> = seats
        .iter()
        .zip(&types)
        .map(|(seat, it)| (seat.0, *it))
        .collect();
    conditions::check_types(&record, &places, conditions::places_of(&held), "types")?;
    conditions::check_order(context, &record, buyer, &places, &[Need::Adult]).await?;
    let mut party = Party::default();
    for (seat, ticket_type) in seats.into_iter().zip(&types) {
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
    let (found, _) = find::find_visible(context, id, &caller, Task::Counter, true).await?;
    Ok(order_view(&Places::of(context, &record)?, &found, true))
}

/// The number of a ticket type for a new sale.
///
/// # Errors
/// `FIELD_INVALID` at `field` if the event has no such type, or has retired it.
pub fn on_sale(record: &EventRecord, name: &str, field: &str) -> Result<u8, Problem> {
    let mut types = (0..=u8::MAX).zip(&record.details.ticket_types);
    match types.find(|(_, it)| it.name == name) {
        Some((number, known)) if !known.is_retired => Ok(number),
        Some(_) => Err(Problem::field(field, "this ticket type is no longer sold")),
        None => Err(Problem::field(field, "the event has no such ticket type")),
    }
}

/// Converts names of ticket types to their numbers. A retired type is accepted only as often as the order already has it (`held`).
fn numbers(record: &EventRecord, names: &[String], mut held: Vec<u8>) -> Result<Vec<u8>, Problem> {
    let known = &record.details.ticket_types;
    let number = |(at, name): (usize, &String)| {
        let is_named = |it: &u8| {
            known
                .get(usize::from(*it))
                .is_some_and(|it| it.name == *name)
        };
        match held.iter().position(is_named) {
            Some(kept) => Ok(held.swap_remove(kept)),
            None => on_sale(record, name, &format!("types[{at}]")),
        }
    };
    names.iter().enumerate().map(number).collect()
}
