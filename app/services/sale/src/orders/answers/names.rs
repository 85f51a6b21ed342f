//! Names that the box office enters on tickets, even at events that ask for none. A name is stored with the ticket's
//! current holder.
//!
//! At an event that is protected against resale, only the box office can change a name after the purchase.

use std::collections::BTreeMap;

use api_types::orders::NamesRequest;
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::text_fields::is_line;
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, OrderId};

use super::stored::{StoredAnswers, answers_of, save_changes};
use super::{ANSWER_CHARS_MAX, catch_up_with_people, open_order, seats};
use crate::events::questions::id_text;
use crate::orders::corrections::report_correction;
use crate::orders::find::find_visible;
use crate::orders::held_tickets::holder_and_revision;

/// Size limit of a request with names: enough for 64 names of 200 characters in any script.
pub const REQUEST_BYTES_MAX: usize = 128 << 10;

/// A seat of an order: the number of its leg, and its index within that leg.
pub type Seat = (usize, u8);

/// Whether buyers and holders can no longer change the names of an order. An order that waits for a bank transfer
/// counts as bought, because it could otherwise be resold and renamed for days.
pub fn are_locked(record: &EventRecord, order: &Order) -> bool {
    let is_bought = order.phase() != OrderPhase::Held || order.is_by_bank_transfer();
    record.details.has_resale_protection && is_bought
}

/// Checks a change of answers by a buyer or a holder. `seats` are those of the request's entries.
///
/// # Errors
/// `NAME_LOCKED` if it changes, adds or removes a locked name. Before that, a name at a protected event can be replaced
/// but not removed, because a simultaneous payment may already have checked it.
pub fn check_unlocked(
    record: &EventRecord,
    order: &Order,
    seats: impl IntoIterator<Item = Seat>,
    [before, after]: [&StoredAnswers; 2],
) -> Result<(), Problem> {
    if !record.details.has_resale_protection {
        return Ok(());
    }
    let is_locked = are_locked(record, order);
    let is_refused = |(leg, at): Seat| {
        let name = after.name(record, leg, at);
        name != before.name(record, leg, at) && (is_locked || name.is_none())
    };
    let Some(at) = seats.into_iter().position(is_refused) else {
        return Ok(());
    };
    let id = record.name_questions().next().map(id_text);
    let field = format!("tickets[{at}].{}", id.unwrap_or_default());
    Err(if is_locked {
        Problem::new(Code::NAME_LOCKED, "ask the box office to change the name").at(field)
    } else {
        Problem::field(field, "a name; it can be replaced, but not removed")
    })
}

/// Whether a ticket without a name is admitted under the name in its holder's profile. People can rename their own
/// accounts, so at a protected event only a profile counts that a clerk has entered.
pub fn counts_profile_name(context: &Context, record: &EventRecord, holder: BuyerId, order: OrderId) -> bool {
    !record.details.has_resale_protection
        || read_people(&*context.backend, |people, _| people.customer(holder, order).is_some())
}

/// Changes the names on the tickets of a held or paid order.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: NamesRequest,
) -> Result<(), Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Customers, true).await?;
    context.require(&caller, Task::Customers, &record)?;
    let order = open_order(&found)?;
    if matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
        return Err(Problem::new(Code::ORDER_OVER, "the order is refunded"));
    }
    let seats: Vec<Seat> = seats(order).collect();
    if request.names.len() != seats.len() {
        let detail = format!("{} entries, one for each ticket", seats.len());
        return Err(Problem::field("names", detail));
    }
    let mut named = Vec::new();
    for (at, (seat, name)) in seats.into_iter().zip(&request.names).enumerate() {
        let Some(name) = name.as_deref().map(str::trim) else {
            continue;
        };
        if !name.is_empty() && !is_line(name, ANSWER_CHARS_MAX) {
            let detail = format!("at most {ANSWER_CHARS_MAX} characters in one line");
            return Err(Problem::field(format!("names[{at}]"), detail));
        }
        named.push((seat, name));
    }
    let entry = audit.entry(context, "order.names", text::id(order.id.0));
    context.add_audit_entry(entry).await?;
    write(context, &record, order, named).await?;
    report_correction(context, order.id).await
}

/// Stores the attendees' names for an order's tickets. `names` has one name for each ticket, in the same sequence as
/// the order's seats.
pub async fn set_names(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    names: &[String],
) -> Result<(), Problem> {
    let named = seats(order).zip(names.iter().map(String::as_str));
    write(context, record, order, named.collect()).await
}

/// Writes names on some tickets of an order.
pub async fn write(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    named: Vec<(Seat, &str)>,
) -> Result<(), Problem> {
    catch_up_with_people(context).await?;
    let mut by_holder: BTreeMap<BuyerId, Vec<(Seat, &str)>> = BTreeMap::new();
    for (seat, name) in named {
        let holder = holder_of(context, order, seat)?;
        by_holder.entry(holder).or_default().push((seat, name));
    }
    for (holder, named) in by_holder {
        let before = answers_of(context, holder, order.id)?;
        let mut answers = before.clone();
        for (seat, name) in named {
            answers.set_name(record, seat, name);
        }
        save_changes(context, record, holder, order.id, [&before, &answers]).await?;
    }
    Ok(())
}

/// Reads the answers to the organizer's questions for all tickets of an order. For a transferred ticket, the answers of
/// its current holder replace the buyer's answers.
pub fn of_holders(context: &Context, order: &Order) -> Result<StoredAnswers, Problem> {
    let mut all = answers_of(context, order.buyer, order.id)?;
    for (leg, ordinal) in seats(order) {
        let holder = holder_of(context, order, (leg, ordinal))?;
        if holder != order.buyer {
            let own = answers_of(context, holder, order.id)?;
            let own = own.of_seat(leg, ordinal).cloned();
            all.set((leg, ordinal), own.unwrap_or_default());
        }
    }
    Ok(all)
}

pub fn holder_of(context: &Context, order: &Order, (leg, ordinal): Seat) -> Result<BuyerId, Problem> {
    let Some(ticket) = order.leg_tickets(leg).get(usize::from(ordinal)).copied() else {
        return Ok(order.buyer);
    };
    Ok(holder_and_revision(context, order, ticket)?.0)
}
