//! The tickets and the refund of an order's latest return, for its email.
//!
//! The order does not know about which returns a mail was sent. One mail can stand for several that follow each other, for example if
//! somebody buys two seats that were sold on. So all of the last minutes count as one.

use ledger::after_sale::kept_part;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;

/// Returns within this time have one mail.
const TOGETHER_S: u32 = 600;

#[derive(Debug, Default, PartialEq, Eq)]
pub struct LatestReturn {
    /// Places in the order, as in [`ledger::after_sale::Move`].
    pub places: Vec<u8>,
    /// What goes back to the buyer, in minor units.
    pub amount: u64,
}

/// The places of an order whose tickets are void, and were not replaced by others.
fn void_places(order: &Order) -> Vec<u8> {
    let is_over = matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded);
    let moved = order.moved_places();
    let legs = order.held_legs().into_iter();
    let places = legs.flat_map(|leg| {
        let number = usize::from(leg.leg);
        let returned = order.returned_seats(number);
        let seats =
            (0..leg.seats.count() as u8).filter(move |at| is_over || returned.contains(*at));
        seats.map(move |at| order.place(number, at))
    });
    places.filter(|place| moved >> place & 1 == 0).collect()
}

impl LatestReturn {
    pub fn of(order: &Order) -> Self {
        let void = void_places(order);
        // Returns of tickets that have cost something correct the invoice.
        let corrections = order
            .invoice()
            .map_or(Vec::new(), |invoice| invoice.corrections);
        let correction = |place: u8| {
            let mut known = corrections.iter();
            known.find(|correction| correction.seats >> place & 1 == 1)
        };
        let corrected = void.iter().filter_map(|place| correction(*place));
        let latest_s = corrected.map(|correction| correction.issued.at_s).max();
        let mut latest = Self::default();
        for place in void {
            let correction = correction(place);
            let is_latest = correction
                .zip(latest_s)
                .is_none_or(|(known, latest_s)| latest_s - known.issued.at_s <= TOGETHER_S);
            if !is_latest {
                continue;
            }
            let seat = order.seat_at(place);
            let price = seat.and_then(|(leg, at)| order.seat_price(leg, at));
            let price = price.map_or(0, |seat| seat.price);
            let kept_share = correction.map_or(0, |known| known.kept_share);
            latest.places.push(place);
            latest.amount += price - kept_part(price, kept_share);
        }
        latest
    }
}
