//! The tickets of a reservation, and their assignment to its seats.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::reservations::ReservedTickets;
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use catalogue::EventRecord;
use ledger::command::VoucherCode;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::orders::Order;
use sale::orders::companions::Party;
use sale::orders::ticket_types::on_sale;
use sale::orders::type_name;

use super::seats::Seat;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Kind {
    pub is_complimentary: bool,
    pub ticket_type: u8,
}

#[derive(Clone, Copy)]
pub struct Ticket {
    pub kind: Kind,
    /// Its place in the order before the change; `None` for a new ticket.
    pub was: Option<u8>,
}

/// In the order of its places.
pub fn of_order(order: &Order) -> Vec<Kind> {
    let free = order
        .voucher()
        .filter(|used| used.code == VoucherCode::COMPLIMENTARY);
    let kind = |(place, ticket_type): (usize, u8)| Kind {
        is_complimentary: free.is_some_and(|used| used.places >> place & 1 == 1),
        ticket_type,
    };
    order
        .ticket_types()
        .into_iter()
        .enumerate()
        .map(kind)
        .collect()
}

pub fn counted(record: &EventRecord, kinds: &[Kind]) -> Vec<ReservedTickets> {
    let mut counts = BTreeMap::<Kind, u8>::new();
    for kind in kinds {
        *counts.entry(*kind).or_default() += 1;
    }
    let lines = counts.into_iter().map(|(kind, count)| ReservedTickets {
        ticket_type: type_name(record, kind.ticket_type),
        count,
        complimentary: kind.is_complimentary,
    });
    lines.collect()
}

/// # Errors
/// `ROLE_MISSING` if a cashier asks for more complimentary tickets than there are in `present`.
pub fn require_complimentary(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    wanted: &[ReservedTickets],
    present: &[Kind],
) -> Result<(), Problem> {
    let lines = wanted.iter().filter(|line| line.complimentary);
    let count: usize = lines.map(|line| usize::from(line.count)).sum();
    match count > present.iter().filter(|it| it.is_complimentary).count() {
        true => context.require(caller, Task::Orders, record),
        false => Ok(()),
    }
}

/// One entry for each ticket of a request. Of a retired type there can be as many as in `present`.
pub fn read(
    record: &EventRecord,
    wanted: &[ReservedTickets],
    present: &[Kind],
) -> Result<Vec<Kind>, Problem> {
    let total: usize = wanted.iter().map(|line| usize::from(line.count)).sum();
    if total == 0 || total.max(wanted.len()) > usize::from(SEATS_PER_ORDER_MAX) {
        return Err(Problem::field(
            "tickets",
            format!("1 to {SEATS_PER_ORDER_MAX} tickets"),
        ));
    }
    let mut kinds: Vec<Kind> = Vec::with_capacity(total);
    for (number, line) in wanted.iter().enumerate().filter(|(_, line)| line.count > 0) {
        let has_type = |it: &&Kind| type_name(record, it.ticket_type) == line.ticket_type;
        let needed = kinds.iter().filter(has_type).count() + usize::from(line.count);
        let kept = present.iter().filter(has_type).nth(needed - 1);
        let ticket_type = match (kept, &line.ticket_type) {
            (Some(kept), _) => kept.ticket_type,
            (None, Some(name)) => on_sale(record, name, &format!("tickets[{number}].ticket_type"))?,
            (None, None) => 0,
        };
        let kind = Kind {
            is_complimentary: line.complimentary,
            ticket_type,
        };
        kinds.extend(std::iter::repeat_n(kind, line.count.into()));
    }
    Ok(kinds)
}

/// The tickets after a change. Each one continues an earlier ticket of its kind if there is one, and otherwise any that is left.
/// An entry of `before` is `None` if the event lacks its type.
pub fn continued(wanted: &[Kind], before: &[Option<Kind>]) -> Vec<Ticket> {
    let mut left: Vec<(u8, Option<Kind>)> = (0..).zip(before.iter().copied()).collect();
    let same = wanted.iter().map(|&kind| {
        let at = left.iter().position(|(_, known)| *known == Some(kind));
        Ticket {
            kind,
            was: at.map(|at| left.remove(at).0),
        }
    });
    let mut tickets: Vec<Ticket> = same.collect();
    for (ticket, (place, _)) in tickets.iter_mut().filter(|it| it.was.is_none()).zip(left) {
        ticket.was = Some(place);
    }
    tickets.sort_by_key(|ticket| ticket.was.unwrap_or(u8::MAX));
    tickets
}

/// The ticket for each seat. A ticket whose seat in `before` is among them stays there.
///
/// # Errors
/// A companion would have no wheelchair space.
pub fn seated(
    record: &EventRecord,
    tickets: &[Ticket],
    seats: &[Seat],
    before: &[Seat],
) -> Result<Vec<Ticket>, Problem> {
    let mut left = tickets.to_vec();
    let seat_of = |ticket: &Ticket| before.get(usize::from(ticket.was?));
    let staying = seats.iter().map(|seat| {
        let at = left.iter().position(|ticket| seat_of(ticket) == Some(seat));
        at.map(|at| left.remove(at))
    });
    let staying: Vec<Option<Ticket>> = staying.collect();
    let mut left = left.into_iter();
    let tickets: Vec<Ticket> = staying
        .into_iter()
        .filter_map(|it| it.or_else(|| left.next()))
        .collect();
    let mut party = Party::default();
    for (seat, ticket) in seats.iter().zip(&tickets) {
        party.add(record, *seat, ticket.kind.ticket_type);
    }
    if party.unaccompanied() > 0 {
        let detail = "one wheelchair space for each companion's ticket";
        return Err(Problem::field("seat_ids", detail));
    }
    Ok(tickets)
}
