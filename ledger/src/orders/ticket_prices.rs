//! Access to the ticket types and prices of an order's seats.

use super::Order;
use super::seat_price::SeatPrice;
use crate::ids::TicketId;
use crate::payments::kept_part;
use crate::seats::SeatMask;
use crate::{Money, PlaceMask};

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
                .map(|leg| SeatPrice::ordinary(leg.price_of(1))),
            prices => prices.get(place).copied(),
        }
    }

    /// Type and price of each place in the mask `places`.
    pub(crate) fn prices_of(&self, places: PlaceMask) -> impl Iterator<Item = SeatPrice> + '_ {
        let all = 0..self.place_count() as u8;
        all.filter(move |place| places.contains(*place))
            .filter_map(|place| self.price_at(place))
    }

    /// Sets the ticket type and price of each place of the order. To save memory, nothing is stored if every place has
    /// the ordinary type and the price of its leg.
    pub(crate) fn store_prices(&mut self, prices: Vec<SeatPrice>) {
        self.set_seat_prices(Vec::new());
        if !self.prices_of(PlaceMask::ALL).eq(prices.iter().copied()) {
            self.set_seat_prices(prices);
        }
    }

    /// The total price of the selected `seats` in the order's leg with the index `leg`. It is 0 as long as the leg's
    /// seats are not held yet.
    pub(crate) fn price_of(&self, leg: usize, seats: SeatMask) -> Money {
        if self.seat_prices().is_empty() {
            return self.legs[leg].price_of(seats.count());
        }
        let prices = seats.ordinals().filter_map(|ordinal| self.seat_price(leg, ordinal));
        prices.fold(Money::ZERO, |sum, seat| sum.saturating_add(seat.price))
    }

    /// The store credit that goes back to the buyer when the tickets at `places` are refunded. `kept_share` is the
    /// organizer's fee in hundredths of a percent. Example: a ticket was paid with a credit of 20, and `kept_share` is
    /// 1,000 (10 %). The buyer gets a credit of 18 back.
    pub fn credit_of(&self, places: PlaceMask, kept_share: u16) -> Money {
        let seats = self.prices_of(places);
        let back = seats.map(|seat| seat.credit - kept_part(seat.credit, kept_share));
        back.sum()
    }
}
