//! Choice of a ticket type for each seat of a held order, by the buyer or the box office.

use api_types::orders::{OrderView, TicketTypesRequest};
use api_types::problem::Problem;
use base::auth::Task;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::EventRecord;
use ledger::BuyerId;
use ledger::command::Command;
use ledger::orders::Order;

use super::companions::{Party, TypedSeat};
use super::conditions::{self, Need, Place};
use super::view::order_view;
use super::{complimentary, find};

/// Sets the ticket type of each seat of a held order, which changes the price: a seat of €40 may cost €25 as a reduced
/// ticket.
pub async fn set(
    context: &Context,
    caller: Caller,
    id: &str,
    request: TicketTypesRequest,
) -> Result<OrderView, Problem> {
    let held = find::find_to_price(context, id, &caller).await?;
    let (order, buyer) = (held.id, held.buyer);
    let record = context.event(held.event)?;
    let (lines, mut present) = (held.lines(), held.ticket_types());
    let names = request.types.iter().enumerate();
    let types = names.map(|(at, name)| number(&record, name, &mut present, &format!("types[{at}]")));
    let types = types.collect::<Result<Vec<u8>, _>>()?;
    if types.len() != lines.len() {
        let detail = format!("{} names, one for each seat", lines.len());
        return Err(Problem::field("types", detail));
    }
    let typed = || lines.iter().zip(types.iter().copied());
    // The seats of a held order never change, so the conditions can be checked here.
    let seats = Vec::from_iter(typed().map(|(line, kind)| ((line.section, line.seat), kind)));
    check(context, &record, buyer, &seats, Some(&held), "types").await?;
    let free = typed().filter(|(line, _)| line.is_complimentary);
    let free = Vec::from_iter(free.map(|(line, kind)| (line.section, kind)));
    complimentary::require_right(context, &caller, &record, Some(&held), &free)?;
    let command = Command::SetTicketTypes { order, buyer, types };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    let (found, _) = find::find_visible(context, id, &caller, Task::Counter, true).await?;
    Ok(order_view(&Places::of(context, &record)?, &found, true))
}

/// Checks the ticket types that were chosen for an unpaid order. Each type must be sold in its section, a child's
/// ticket needs an adult's ticket, and a companion ticket needs a wheelchair user. `before` is the existing order that
/// is being changed or replaced, if any.
pub async fn check(
    context: &Context,
    record: &EventRecord,
    buyer: BuyerId,
    seats: &[TypedSeat],
    before: Option<&Order>,
    field: &str,
) -> Result<(), Problem> {
    let places: Vec<Place> = seats.iter().map(|(seat, kind)| (seat.0, *kind)).collect();
    let present = before.map_or(Vec::new(), conditions::places_of);
    conditions::check_types(record, &places, present, field)?;
    conditions::check_order(context, record, buyer, &places, &[Need::Adult]).await?;
    let mut party = Party::default();
    for (seat, ticket_type) in seats {
        party.add(record, *seat, *ticket_type);
    }
    if party.unaccompanied() > 0 {
        let detail = "one companion's ticket for each wheelchair place and its own ticket in the same order";
        return Err(Problem::field(field, detail));
    }
    Ok(())
}

/// Looks up the number of the ticket type `name`, which must still be on sale.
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

/// Looks up the number of the ticket type `name` for one ticket of an order that is being changed.
///
/// An order may keep tickets of a type that is no longer on sale, but may not get more of them. To enforce this, `held`
/// lists the type of each ticket that the order already has, and each call removes one matching entry. Without a
/// matching entry, the type must be on sale.
pub(crate) fn number(record: &EventRecord, name: &str, held: &mut Vec<u8>, field: &str) -> Result<u8, Problem> {
    let known = &record.details.ticket_types;
    let is_named = |it: &u8| known.get(usize::from(*it)).is_some_and(|it| it.name == name);
    match held.iter().position(is_named) {
        Some(kept) => Ok(held.swap_remove(kept)),
        None => on_sale(record, name, field),
    }
}
