//! The rule for companion tickets, which admit a person who accompanies a wheelchair user. For each companion ticket,
//! an order must contain one wheelchair space and one ticket of another type.

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::events::Layout;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{OrderId, SeatNo, SectionNo, TicketId};

/// A ticket's section, its seat (`None` in a standing section) and the number of its ticket type.
pub type TypedSeat = ((SectionNo, Option<SeatNo>), u8);

/// Counts of an order's wheelchair spaces, companion tickets and other tickets.
#[derive(Default)]
pub struct Party {
    wheelchairs: usize,
    companions: usize,
    others: usize,
}

impl Party {
    /// Adds one ticket to the counts of wheelchair spaces, companion tickets and other tickets. `seat` is `None` in a
    /// standing section.
    pub fn add(&mut self, record: &EventRecord, (section, seat): (SectionNo, Option<SeatNo>), ticket_type: u8) {
        let layout = record.plan.section(section).map(|section| &section.layout);
        if let (Some(Layout::Seated(grid)), Some(seat)) = (layout, seat) {
            self.wheelchairs += usize::from(grid.accessible.binary_search(&seat).is_ok());
        }
        let known = record.details.ticket_types.get(usize::from(ticket_type));
        if known.is_some_and(|known| known.is_companion) {
            self.companions += 1;
        } else {
            self.others += 1;
        }
    }

    /// The number of companion tickets for which the order has no wheelchair user. Each wheelchair user is counted as
    /// one wheelchair space together with one ticket that is not a companion ticket.
    pub fn unaccompanied(&self) -> usize {
        self.companions.saturating_sub(self.wheelchairs.min(self.others))
    }
}

/// Refuses to return or resell the tickets `leaving` if the order would then keep a companion ticket without the ticket
/// of the wheelchair user whom the companion accompanies.
pub fn check_leaving(
    context: &Context,
    record: &EventRecord,
    order: OrderId,
    leaving: &[TicketId],
) -> Result<(), Problem> {
    if !record.details.ticket_types.iter().any(|known| known.is_companion) {
        return Ok(());
    }
    let Some(order) = context.read(order.home(), |ledger, _| ledger.order(order).cloned())? else {
        return Ok(());
    };
    let (mut before, mut after) = (Party::default(), Party::default());
    for id in order.tickets() {
        let kept = context.read(id.shard(), |ledger, _| {
            let is_on_sale = ledger.tickets().ownership(id).resale.is_some();
            ledger.tickets().get(id).filter(|_| !is_on_sale)
        })?;
        let Some((ticket, price)) = kept.zip(order.ticket_price(id)) else {
            continue;
        };
        let seat = (ticket.section.section, ticket.seat);
        before.add(record, seat, price.ticket_type);
        if !leaving.contains(&id) {
            after.add(record, seat, price.ticket_type);
        }
    }
    if after.unaccompanied() > before.unaccompanied() {
        Err(Problem::field(
            "ticket_ids",
            "the companion's ticket together with the wheelchair place",
        ))
    } else {
        Ok(())
    }
}

/// Refuses a change of tickets that increases the number of companions without a wheelchair user. `order` is `None` for
/// a new order.
pub fn check_change(
    record: &EventRecord,
    order: Option<&Order>,
    leaving: &[TicketId],
    added: &[TypedSeat],
) -> Result<(), Problem> {
    let (mut before, mut after) = (Party::default(), Party::default());
    let valid: Vec<TicketId> = order.into_iter().flat_map(Order::tickets).collect();
    // The ledger refuses such a change, unless it is a repetition.
    if !leaving.iter().all(|id| valid.contains(id)) {
        return Ok(());
    }
    for (id, (seat, kind)) in valid.iter().filter_map(|id| Some((id, typed_seat(order?, *id)?))) {
        before.add(record, seat, kind);
        if !leaving.contains(id) {
            after.add(record, seat, kind);
        }
    }
    for (seat, kind) in added {
        after.add(record, *seat, *kind);
    }
    let detail = "a companion's ticket needs a wheelchair place in the same order";
    if after.unaccompanied() > before.unaccompanied() {
        Err(Problem::field("tickets", detail))
    } else {
        Ok(())
    }
}

fn typed_seat(order: &Order, ticket: TicketId) -> Option<TypedSeat> {
    let (leg, ordinal) = order.place_of(ticket)?;
    let held = order.legs.get(leg)?.held(leg as u8)?;
    let seat = match held.seats {
        LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
        LegSeats::Standing(_) => None,
    };
    Some(((held.section, seat), order.seat_price(leg, ordinal)?.ticket_type))
}
