//! Request and answer of a reservation.

use api_types::reserve::ReserveRequest;
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::{SeatNo, SectionNo};

use super::plan::named_seat;

/// Whether a held order can be the result of this request: it has as many seats, and all that are named.
pub fn reserve_request_fits(request: &ReserveRequest, record: &EventRecord, order: &Order) -> bool {
    let best = request.best_available.iter().map(|best| best.count);
    let counts = best.chain(request.general_admission.iter().map(|want| want.count));
    let count = counts.map(usize::from).sum::<usize>() + request.seat_ids.len();
    let legs = order.held_legs();
    let is_held = |(section, seat): (SectionNo, SeatNo)| {
        legs.iter().any(|leg| {
                leg.section == section
                    && matches!(&leg.seats, LegSeats::Numbered(seats) if seats.as_slice().contains(&seat))
            })
    };
    let mut named = request.seat_ids.iter().map(|id| named_seat(record, id));
    count == usize::from(order.seat_count()) && named.all(|seat| seat.is_some_and(is_held))
}
