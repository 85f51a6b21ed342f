//! Transfer of names, answers and the billing address from a buyer's earlier attempt to a new order.
//!
//! The people's store keeps them by buyer and order after the order has ended, so a caller reaches only their own, and
//! none after an erasure. An order that a clerk has opened or readdressed is left out, because its buyer can be the
//! owner of a mistyped address. The ledger forgets the tickets of an ended order, so the request lists them.

use api_types::problem::{Code, Problem};
use api_types::reserve::{CopiedEntries, EarlierOrder, TicketTypeWant};
use base::Context;
use base::identity::Caller;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::limits::{SEATS_PER_LEG_MAX, SEATS_PER_ORDER_MAX};
use ledger::outcome::OrderPhase;

use super::plan::named_seat;
use crate::orders::answers::replaced::{AnsweredTicket, replace_answers};
use crate::orders::answers::stored::answers_of;
use crate::orders::answers::{catch_up_with_people, open_order};
use crate::orders::find_own_held;
use crate::receipts::address;

/// Proposes nothing if the earlier order has no entries. A repeated request has the same result.
pub async fn copy(
    context: &Context,
    caller: Caller,
    id: &str,
    earlier: EarlierOrder,
) -> Result<CopiedEntries, Problem> {
    let buyer = caller.require_buyer()?;
    let found = find_own_held(context, id, buyer).await?;
    let order = open_order(&found)?;
    if order.phase() != OrderPhase::Held || order.is_reservation() {
        let detail = "only an order at the checkout takes earlier entries";
        return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
    }
    let from = text::parse_order(&earlier.order_id).filter(|it| *it != order.id);
    let from = from.ok_or_else(|| Problem::field("order_id", "the id of another order"))?;
    let record = context.event(order.event)?;
    let old = tickets(&record, &earlier.tickets)?;
    catch_up_with_people(context).await?;
    let is_of_clerk = read_people(&*context.backend, |people, _| {
        let file = people.order_file(buyer, from);
        people.customer(buyer, from).is_some() || file.is_some_and(|it| !it.mail_to.is_empty())
    });
    if is_of_clerk {
        return Ok(CopiedEntries {
            answers_left_out: false,
        });
    }
    let known = answers_of(context, buyer, from)?;
    let answers_left_out = replace_answers(context, &record, &old, &known, order).await?;
    if record.details.tax.is_some() {
        address::copy(context, order.event, (buyer, from), (buyer, order.id)).await?;
    }
    Ok(CopiedEntries { answers_left_out })
}

/// The next leg of an order begins with a new section, or when a leg is full of numbered seats.
fn tickets(record: &EventRecord, listed: &[TicketTypeWant]) -> Result<Vec<AnsweredTicket>, Problem> {
    let count: usize = listed.iter().map(|it| usize::from(it.count)).sum();
    if count.max(listed.len()) > usize::from(SEATS_PER_ORDER_MAX) {
        let detail = format!("at most {SEATS_PER_ORDER_MAX} tickets");
        return Err(Problem::field("tickets", detail));
    }
    let mut tickets: Vec<AnsweredTicket> = Vec::new();
    for (number, want) in listed.iter().enumerate() {
        let standing = record.section_no(&want.place).map(|it| (it, None));
        let numbered = || named_seat(record, &want.place).map(|(section, it)| (section, Some(it)));
        let (section, seat) = standing
            .or_else(numbered)
            .ok_or_else(|| Problem::field(format!("tickets[{number}].place"), "a seat or a section"))?;
        let mut types = (0..=u8::MAX).zip(&record.details.ticket_types);
        let ticket_type = match want.ticket_type.as_str() {
            "" => Some(0),
            name => types.find(|(_, it)| it.name == name).map(|(at, _)| at),
        };
        for _ in 0..want.count {
            let has_room = |ordinal: u8| seat.is_none() || usize::from(ordinal) + 1 < SEATS_PER_LEG_MAX;
            let at = match tickets.last() {
                Some(last) if last.section == section && has_room(last.at.1) => (last.at.0, last.at.1 + 1),
                Some(last) => (last.at.0 + 1, 0),
                None => (0, 0),
            };
            tickets.push(AnsweredTicket {
                at,
                section,
                seat,
                ticket_type,
            });
        }
    }
    Ok(tickets)
}
