//! Ticket type and price of each seat of an order.

use std::hash::{Hash, Hasher};

use super::Order;
use crate::ids::TicketId;
use crate::seats::SeatMask;

/// Type and price of one seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeatPrice {
    /// Number of the type in its event; 0 is the ordinary one.
    pub ticket_type: u8,
    /// What is paid, in minor units.
    pub price: u64,
    /// What a voucher has taken off the ordinary price, in minor units.
    pub discount: u64,
    /// What the buyer's credit has paid beside `price`, in minor units.
    pub credit: u64,
}

impl Hash for SeatPrice {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            ticket_type,
            price,
            discount,
            credit,
        } = self;
        (ticket_type, price).hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if *discount > 0 {
            discount.hash(state);
        }
        if *credit > 0 {
            credit.hash(state);
        }
    }
}

impl Order {
    /// Type and price of a ticket.
    pub fn ticket_price(&self, ticket: TicketId) -> Option<SeatPrice> {
        let (leg, seat) = self.place_of(ticket)?;
        self.seat_price(leg, seat)
    }

    /// Type and price of a seat; `None` until its leg is held.
    pub fn seat_price(&self, leg: usize, ordinal: u8) -> Option<SeatPrice> {
        let place = usize::from(self.place(leg, ordinal));
        match self.seat_prices() {
            [] => self
                .legs
                .get(leg)
                .filter(|leg| leg.is_held())
                .map(|leg| SeatPrice {
                    ticket_type: 0,
                    price: leg.price_of(1),
                    discount: 0,
                    credit: 0,
                }),
            prices => prices.get(place).copied(),
        }
    }

    /// Type and price of those of the order's places whose bit is set.
    pub(crate) fn prices_of(&self, places: u64) -> impl Iterator<Item = SeatPrice> + '_ {
        let all = 0..self.places() as u8;
        all.filter(move |place| places >> place & 1 == 1)
            .filter_map(|place| self.price_at(place))
    }

    /// Sets the prices of all places. They are stored only if they differ from those of the legs.
    pub(crate) fn store_prices(&mut self, prices: Vec<SeatPrice>) {
        self.set_seat_prices(Vec::new());
        if !self.prices_of(u64::MAX).eq(prices.iter().copied()) {
            self.set_seat_prices(prices);
        }
    }

    /// Price in minor units of some seats of a leg; 0 until it is held.
    pub(crate) fn price_of(&self, leg: usize, seats: SeatMask) -> u64 {
        if self.seat_prices().is_empty() {
            return self.legs[leg].price_of(seats.count());
        }
        let prices = seats
            .ordinals()
            .filter_map(|ordinal| self.seat_price(leg, ordinal));
        prices.fold(0, |sum, seat| sum.saturating_add(seat.price))
    }
}
