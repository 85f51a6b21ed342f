//! Price and refunded amount of each seat of an order.
//!
//! All lists with amounts add up these seats, so their sums agree. The money that was returned is that of the payments: people can
//! return other amounts at the payment provider than the tickets have cost.

use ledger::outcome::OrderPhase;
use ledger::payments::Attempt;
use ledger::{SectionNo, Timestamp};

use super::source::PaidOrder;

/// A seat or a standing place of a sold order, in minor units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SoldSeat {
    pub section: SectionNo,
    pub ticket_type: u8,
    /// Without a reduction.
    pub full_price: u64,
    pub price: u64,
    /// When the seat was returned, and the money for it.
    pub returned: Option<(Timestamp, u64)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Money {
    pub seats: Vec<SoldSeat>,
    /// Money that was returned while all tickets stayed valid, or more than they had cost.
    pub other_refunds: Vec<(Timestamp, u64)>,
}

/// A refund: when, how much, and for which places in the order (bit 0 is the first).
type Refund = (Timestamp, u64, u64);

impl Money {
    pub fn of(paid: &PaidOrder) -> Self {
        let order = &paid.order;
        let is_returned = matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded);
        let (mut seats, mut given_back, mut kept) = (Vec::new(), Vec::new(), 0u64);
        for leg in order.held_legs() {
            let number = usize::from(leg.leg);
            let returned = order.returned_seats(number);
            for ordinal in 0..leg.seats.count() as u8 {
                let price = order.seat_price(number, ordinal);
                if !returned.contains(ordinal) {
                    kept |= 1u64.checked_shl(seats.len() as u32).unwrap_or(0);
                }
                given_back.push(is_returned || returned.contains(ordinal));
                seats.push(SoldSeat {
                    section: leg.section,
                    ticket_type: price.map_or(0, |price| price.ticket_type),
                    full_price: leg.price_each,
                    price: price.map_or(leg.price_each, |price| price.price),
                    returned: None,
                });
            }
        }
        let mut money = Self {
            seats,
            other_refunds: Vec::new(),
        };
        // Parts were returned before the rest.
        let refunds = paid
            .payments
            .iter()
            .filter_map(|payment| refund(payment, kept));
        let mut refunds: Vec<Refund> = refunds.collect();
        refunds.sort_by_key(|(at, _, places)| (*places == kept, *at));
        refunds
            .into_iter()
            .for_each(|refund| money.give_back(refund));
        // For tickets that cost nothing there is no payment that says when they were returned.
        for (seat, given_back) in money.seats.iter_mut().zip(given_back) {
            if given_back && seat.returned.is_none() {
                seat.returned = Some((order.ordered_at(), 0));
            }
        }
        // Who got another seat has paid for that one.
        let moved = order.moved_places();
        let mut place = 0;
        money.seats.retain(|_| {
            place += 1;
            moved.checked_shr(place - 1).unwrap_or(0) & 1 == 0
        });
        money
    }

    fn give_back(&mut self, (at, amount, places): Refund) {
        let mut left = amount;
        for (place, seat) in self.seats.iter_mut().enumerate() {
            let is_meant = places.checked_shr(place as u32).unwrap_or(0) & 1 == 1;
            // The price of one seat can go back to several payments.
            let before = seat.returned.map(|(_, amount)| amount);
            let part = left.min(seat.price - before.unwrap_or(0));
            if is_meant && (part > 0 || before.is_none()) {
                left -= part;
                seat.returned = Some((at, before.unwrap_or(0) + part));
            }
        }
        if left > 0 {
            self.other_refunds.push((at, left));
        }
    }
}

/// `kept`: the places whose tickets were not returned one by one.
fn refund(payment: &Attempt, kept: u64) -> Option<Refund> {
    use ledger::payments::AttemptState as State;
    let is_refund = match payment.state {
        State::Refunding
        | State::Refunded
        | State::RefundAccepted
        | State::RefundFailed
        | State::ReturnedOtherwise
        | State::Settled => true,
        State::Authorizing
        | State::Declined
        | State::Cancelling
        | State::Cancelled
        | State::Capturing
        | State::Captured
        | State::Kept
        | State::AwaitingBuyer
        | State::Resuming => false,
    };
    let places = match payment.rare.refund().map_or(0, |refund| refund.seats) {
        0 if payment.kind().is_order_charge() => kept,
        named => named,
    };
    is_refund.then_some((payment.since, payment.amount, places))
}
