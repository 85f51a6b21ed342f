//! The tickets of a reservation, and their assignment to its seats.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::reservations::ReservedTickets;
use catalogue::EventRecord;
use ledger::limits::SEATS_PER_ORDER_MAX;
use ledger::orders::Line;
use sale::orders::companions::Party;
use sale::orders::ticket_types::on_sale;
use sale::orders::type_name;

use super::seats::Seat;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Kind {
    pub is_complimentary: bool,
    pub ticket_type: u8,
}

impl Kind {
    pub fn of(line: &Line) -> Self {
        Self {
            is_complimentary: line.is_complimentary,
            ticket_type: line.price.ticket_type,
        }
    }
}

/// A line of the order that is being opened.
#[derive(Clone, Copy)]
pub struct Ticket {
    pub kind: Kind,
    /// Its place in the order before the change; `None` for a new ticket.
    pub was: Option<u8>,
    /// Its seat before the change, at the event after it; `None` for a new ticket, or if that event has no such seat.
    pub seat: Option<Seat>,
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

/// One entry for each ticket of a request. Of a retired type there can be as many as in `present`. Complimentary
/// tickets without a type keep those that they have in `before`.
pub fn read(
    record: &EventRecord,
    wanted: &[ReservedTickets],
    present: &[Kind],
    before: &[Option<Kind>],
) -> Result<Vec<Kind>, Problem> {
    let total: usize = wanted.iter().map(|line| usize::from(line.count)).sum();
    if total == 0 || total.max(wanted.len()) > usize::from(SEATS_PER_ORDER_MAX) {
        return Err(Problem::field("tickets", format!("1 to {SEATS_PER_ORDER_MAX} tickets")));
    }
    let (mut kinds, mut untyped) = (Vec::<Kind>::with_capacity(total), Vec::new());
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
        if line.complimentary && line.ticket_type.is_none() {
            untyped.extend(kinds.len()..kinds.len() + usize::from(line.count));
        }
        kinds.extend(std::iter::repeat_n(kind, line.count.into()));
    }
    let mut left = Vec::from_iter(before.iter().flatten().filter(|it| it.is_complimentary));
    for (_, named) in kinds.iter().enumerate().filter(|(at, _)| !untyped.contains(at)) {
        if let Some(at) = left.iter().position(|it| *it == named) {
            left.remove(at);
        }
    }
    for (at, kept) in untyped.into_iter().zip(left) {
        kinds[at] = *kept;
    }
    Ok(kinds)
}

/// The tickets after a change. Each one continues an earlier ticket of its kind if there is one, and otherwise any that
/// is left. `kinds` has the kind of each ticket in `before` at the event after the change, or `None` if that lacks its
/// type.
pub fn continued(wanted: &[Kind], before: &[Ticket], kinds: &[Option<Kind>]) -> Vec<Ticket> {
    let mut left = Vec::from_iter(before.iter().zip(kinds));
    let same = wanted.iter().map(|kind| {
        let at = left.iter().position(|(_, known)| **known == Some(*kind));
        at.map(|at| left.remove(at).0)
    });
    let same: Vec<Option<&Ticket>> = same.collect();
    let mut left = left.into_iter().map(|(ticket, _)| ticket);
    let tickets = wanted.iter().zip(same).map(|(&kind, same)| {
        let earlier = same.or_else(|| left.next());
        Ticket {
            kind,
            was: earlier.and_then(|it| it.was),
            seat: earlier.and_then(|it| it.seat),
        }
    });
    let mut tickets: Vec<Ticket> = tickets.collect();
    tickets.sort_by_key(|ticket| ticket.was.unwrap_or(u8::MAX));
    tickets
}

/// The seats of `before` that `tickets` keep. Each ticket stays in its section, and there the last seats are released,
/// so that a group has no gaps.
pub fn staying_seats(tickets: &[Ticket], before: &[Ticket]) -> Vec<Seat> {
    let mut sections = Vec::from_iter(tickets.iter().filter_map(|it| Some(it.seat?.0)));
    let seats = before.iter().filter_map(|it| it.seat).filter(|seat| {
        let at = sections.iter().position(|it| *it == seat.0);
        at.map(|at| sections.swap_remove(at)).is_some()
    });
    seats.collect()
}

/// The ticket for each seat. A ticket stays on its seat if that is among them, and otherwise with its product if
/// possible.
///
/// # Errors
/// A companion would have no wheelchair space.
pub fn seated(record: &EventRecord, mut left: Vec<Ticket>, seats: &[Seat]) -> Result<Vec<Ticket>, Problem> {
    let mut found: Vec<Option<Ticket>> = vec![None; seats.len()];
    let mut assign = |fits: &dyn Fn(Option<Seat>, Seat) -> bool| {
        for (ticket, seat) in found.iter_mut().zip(seats).filter(|it| it.0.is_none()) {
            let at = left.iter().position(|it| fits(it.seat, *seat));
            *ticket = at.map(|at| left.remove(at));
        }
    };
    let product = |seat: Seat| record.product_name(seat.0);
    assign(&|before, seat| before == Some(seat));
    assign(&|before, seat| before.map(product) == Some(product(seat)));
    assign(&|_, _| true);
    let tickets: Vec<Ticket> = found.into_iter().flatten().collect();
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
