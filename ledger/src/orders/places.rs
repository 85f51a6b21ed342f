//! Numbering of the seats within an order.
//!
//! A *place* is the index of a seat in its order: the first seat of the first leg is 0. A set of places is a
//! [`PlaceMask`].

use super::{Order, OrderLeg, SeatPrice};
use crate::PlaceMask;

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
    pub(crate) fn place_count(&self) -> u16 {
        self.legs.iter().map(|leg| leg.count()).sum()
    }

    /// The places of the order whose tickets still have their seat: they were neither returned nor moved to another
    /// seat.
    pub(crate) fn places_left(&self) -> PlaceMask {
        let legs = 0..self.legs.len();
        let places = legs.flat_map(|leg| {
            let returned = self.returned_seats(leg);
            let seats = 0..self.legs[leg].count() as u8;
            let left = seats.filter(move |ordinal| !returned.contains(*ordinal));
            left.map(move |ordinal| self.place(leg, ordinal))
        });
        places.collect()
    }

    /// Mask of the places whose tickets are valid; 0 unless the order is paid.
    pub fn valid_places(&self) -> PlaceMask {
        if self.is_paid() {
            self.places_left()
        } else {
            PlaceMask::NONE
        }
    }

    /// Mask of the places whose tickets were moved to other seats.
    pub fn moved_places(&self) -> PlaceMask {
        let moves = self.moves().iter();
        moves.flat_map(|moved| moved.from.iter().copied()).collect()
    }

    /// Mask of the places of a paid or refunded order whose tickets are void and were not moved to other seats.
    pub fn void_places(&self) -> PlaceMask {
        let all: PlaceMask = (0..self.place_count() as u8).collect();
        all.without(self.valid_places()).without(self.moved_places())
    }

    /// Mask of the places that the order had when it was opened. It excludes the places that were added later, when
    /// tickets were moved to other seats.
    pub fn opened_places(&self) -> PlaceMask {
        let first = self.moves().first().map(|moved| moved.to);
        (0..first.unwrap_or(self.place_count() as u8)).collect()
    }

    /// Number of legs that the order had when it was opened. It excludes the legs that were added later, when tickets
    /// were moved to other seats.
    pub(super) fn opened_legs(&self) -> usize {
        let first = self.moves().first().map(|moved| moved.to);
        let leg = first.and_then(|place| self.seat_at(place));
        leg.map_or(self.legs.len(), |(leg, _)| leg)
    }

    /// Adds sold legs, with their prices, for the new seats to which tickets of this order are moved.
    pub(crate) fn add_legs(&mut self, legs: Vec<OrderLeg>, prices: Vec<SeatPrice>) {
        let all: Vec<SeatPrice> = self.prices_of(PlaceMask::ALL).chain(prices).collect();
        let first = self.legs.len();
        self.legs.extend(legs);
        for leg in first..self.legs.len() {
            self.set_sold(leg);
        }
        self.store_prices(all);
    }
}
