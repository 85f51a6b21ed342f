//! Numbering of the seats within an order.
//!
//! A *place* is the index of a seat in its order: the first seat of the first leg is 0. A set of places is a 64-bit mask.

use super::{Order, OrderLeg, SeatPrice};

/// Builds a bit mask from places, which are indexes of an order's seats; bit 0 is the first place. Indexes above 63, which only a
/// damaged snapshot has, are left out.
pub(crate) fn mask(places: impl IntoIterator<Item = u8>) -> u64 {
    let bit = |place: u8| 1u64.checked_shl(place.into());
    let bits = places.into_iter().filter_map(bit);
    bits.fold(0, |all, bit| all | bit)
}

impl Order {
    /// The place in the order of the seat with index `ordinal` in the leg `leg`.
    pub fn place(&self, leg: usize, ordinal: u8) -> u8 {
        let before = self.legs.iter().take(leg).map(|leg| leg.count() as u8);
        before.sum::<u8>() + ordinal
    }

    /// The index of a place's leg, and the index of its seat in that leg; `None` if the order has no such place.
    pub fn seat_at(&self, place: u8) -> Option<(usize, u8)> {
        let mut before = 0;
        for (number, leg) in self.legs.iter().enumerate() {
            let count = leg.count() as u8;
            if place < before + count {
                return Some((number, place - before));
            }
            before += count;
        }
        None
    }

    /// Type and price of a place; `None` until its leg is held.
    pub fn price_at(&self, place: u8) -> Option<SeatPrice> {
        let (leg, ordinal) = self.seat_at(place)?;
        self.seat_price(leg, ordinal)
    }

    /// Number of the order's places, including those of returned tickets.
    pub(crate) fn places(&self) -> u16 {
        self.legs.iter().map(|leg| leg.count()).sum()
    }

    /// Mask of the places whose tickets were neither returned nor moved.
    pub(crate) fn places_left(&self) -> u64 {
        let legs = 0..self.legs.len();
        let places = legs.flat_map(|leg| {
            let returned = self.returned_seats(leg);
            let seats = 0..self.legs[leg].count() as u8;
            let left = seats.filter(move |ordinal| !returned.contains(*ordinal));
            left.map(move |ordinal| self.place(leg, ordinal))
        });
        mask(places)
    }

    /// Mask of the places whose tickets are valid; 0 unless the order is paid.
    pub fn valid_places(&self) -> u64 {
        match self.is_paid() {
            true => self.places_left(),
            false => 0,
        }
    }

    /// Mask of the places whose tickets were moved to other seats.
    pub fn moved_places(&self) -> u64 {
        mask(
            self.moves()
                .iter()
                .flat_map(|moved| moved.from.iter().copied()),
        )
    }

    /// Mask of the places of a paid or refunded order whose tickets are void and were not moved to other seats.
    pub fn void_places(&self) -> u64 {
        mask(0..self.places() as u8) & !self.valid_places() & !self.moved_places()
    }

    /// Mask of the places with which the order was opened. Moves of tickets have added the others.
    pub fn opened_places(&self) -> u64 {
        let first = self.moves().first().map(|moved| moved.to);
        mask(0..first.unwrap_or(self.places() as u8))
    }

    /// Number of the legs with which the order was opened. The others came with moved tickets.
    pub(super) fn opened_legs(&self) -> usize {
        let first = self.moves().first().map(|moved| moved.to);
        let leg = first.and_then(|place| self.seat_at(place));
        leg.map_or(self.legs.len(), |(leg, _)| leg)
    }

    /// Adds sold legs with the seats of moved tickets, and their prices.
    pub(crate) fn add_legs(&mut self, legs: Vec<OrderLeg>, prices: Vec<SeatPrice>) {
        let all: Vec<SeatPrice> = self.prices_of(u64::MAX).chain(prices).collect();
        let first = self.legs.len();
        self.legs.extend(legs);
        for leg in first..self.legs.len() {
            self.set_sold(leg);
        }
        self.store_prices(all);
    }
}
