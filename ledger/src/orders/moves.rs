//! Which seats of an order have taken the place of earlier ones.
//!
//! A *place* is the number of a seat in its order: the first seat of the first leg is 0.

use super::{Order, OrderLeg, SeatPrice};
use crate::command::LegWant;

/// Tickets that got other seats together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Move {
    /// Earlier places of the tickets.
    pub from: Vec<u8>,
    /// The place of the first new seat. The others follow it.
    pub to: u8,
}

impl Move {
    /// The earlier and the new place of each ticket.
    pub fn pairs(&self) -> impl Iterator<Item = (u8, u8)> + '_ {
        self.from.iter().copied().zip(self.to..)
    }
}

/// Bit 0 is the first place.
pub(crate) fn mask(places: impl IntoIterator<Item = u8>) -> u64 {
    let bits = places.into_iter().map(|place| 1u64 << place);
    bits.fold(0, |all, bit| all | bit)
}

impl Order {
    /// The place of a seat.
    pub fn place(&self, leg: usize, ordinal: u8) -> u8 {
        let before = self.legs.iter().take(leg).map(|leg| leg.count() as u8);
        before.sum::<u8>() + ordinal
    }

    /// Index of the leg, and the seat in it.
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

    pub(crate) fn price_at(&self, place: u8) -> Option<SeatPrice> {
        let (leg, ordinal) = self.seat_at(place)?;
        self.seat_price(leg, ordinal)
    }

    /// Number of places, also of returned tickets.
    pub(crate) fn places(&self) -> u16 {
        self.legs.iter().map(|leg| leg.count()).sum()
    }

    /// The places whose tickets were neither returned nor moved.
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

    /// The places whose tickets have other seats now.
    pub fn moved_places(&self) -> u64 {
        mask(
            self.moves()
                .iter()
                .flat_map(|moved| moved.from.iter().copied()),
        )
    }

    /// Number of the legs with which the order was opened. The others came with moved tickets.
    pub(super) fn opened_legs(&self) -> usize {
        let first = self.moves().first().map(|moved| moved.to);
        let leg = first.and_then(|place| self.seat_at(place));
        leg.map_or(self.legs.len(), |(leg, _)| leg)
    }

    /// Adds sold legs with the seats of moved tickets, and their prices.
    pub(super) fn add_legs(&mut self, legs: Vec<OrderLeg>, prices: Vec<SeatPrice>) {
        let all: Vec<SeatPrice> = self.prices_of(u64::MAX).chain(prices).collect();
        let first = self.legs.len();
        self.legs.extend(legs);
        for leg in first..self.legs.len() {
            self.set_sold(leg);
        }
        self.store_prices(all);
    }

    /// Notes a move to seats that the order has already. A voucher counts for the new seats as for the earlier ones.
    pub(super) fn add_move(&mut self, moved: Move) {
        if let Some(mut used) = self.voucher() {
            let covered = moved
                .pairs()
                .filter(|(from, _)| used.places >> from & 1 == 1);
            used.places |= mask(covered.map(|(_, to)| to));
            self.set_voucher(Some(used));
        }
        let mut moves = self.moves().to_vec();
        moves.push(moved);
        self.set_moves(moves);
    }

    /// Whether this move has been made before.
    pub(super) fn has_moved(&self, from: &[u8], legs: &[LegWant]) -> bool {
        let is_same = |moved: &Move| {
            let first = self.seat_at(moved.to).map_or(0, |(leg, _)| leg);
            let made = self.legs.iter().skip(first);
            moved.from == from && made.zip(legs).all(|(leg, want)| leg.same_request(want))
        };
        self.moves().iter().any(is_same)
    }
}
