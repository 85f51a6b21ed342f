//! Return of individual seats of a sold leg, while its other seats stay sold.
//!
//! A returned seat stays in the leg's list of seats, because each ticket's id is derived from its index in that list. A
//! separate mask records which seats were returned.

use super::SeatTable;
use super::holds::seat_change;
use super::legs::{LegRecord, LegState};
use super::seat::{LegNo, SeatStatus};
use super::tickets::TicketTable;
use crate::change::Change;
use crate::due::DueIndex;
use crate::ids::*;
use crate::outcome::LegSeats;
use crate::seat_list::SeatList;

/// A mask of seats by their index in a leg: bit 0 is the first seat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct SeatMask(pub u64);

impl SeatMask {
    pub fn of(ordinal: u8) -> Self {
        Self(1 << ordinal)
    }

    /// The first `count` seats.
    pub fn first(count: u16) -> Self {
        Self(u64::MAX.checked_shr(64 - u32::from(count.min(64))).unwrap_or(0))
    }

    pub fn count(self) -> u16 {
        self.0.count_ones() as u16
    }

    pub fn contains(self, ordinal: u8) -> bool {
        self.0 & Self::of(ordinal).0 != 0
    }

    pub fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The indexes of the seats in the mask, in ascending order.
    pub fn ordinals(self) -> impl Iterator<Item = u8> {
        let end = (u64::BITS - self.0.leading_zeros()) as u8;
        (0..end).filter(move |ordinal| self.contains(*ordinal))
    }
}

impl LegSeats {
    /// A copy of this set of seats without the seats that the mask `returned` selects.
    pub fn without(&self, returned: SeatMask) -> Self {
        match self {
            _ if returned == SeatMask::default() => *self,
            Self::Standing(count) => Self::Standing(count - returned.count() as u8),
            Self::Numbered(seats) => {
                let seats = (0..).zip(seats.as_slice());
                let left = seats.filter(|(ordinal, _)| !returned.contains(*ordinal));
                let left: Vec<SeatNo> = left.map(|(_, seat)| *seat).collect();
                Self::Numbered(SeatList::new(&left).expect("fewer seats than before"))
            }
        }
    }

    /// Selects one of a leg's seats. `ordinal` is the seat's index within the leg.
    pub(super) fn one(&self, ordinal: u8) -> Self {
        let all = SeatMask::first(self.count());
        self.without(all.without(SeatMask::of(ordinal)))
    }
}

impl SeatTable {
    /// The returned seats of a leg.
    pub(super) fn returned(&self, leg: LegKey) -> SeatMask {
        self.returned.get(&leg).copied().unwrap_or_default()
    }

    /// Frees seats of a sold leg, and voids their tickets. Seats that were returned before are skipped.
    pub fn return_seats(
        &mut self,
        leg: LegKey,
        seats: SeatMask,
        now: Timestamp,
        tickets: &mut TicketTable,
        due: &mut DueIndex,
    ) {
        let Some(no) = self.legs.find(leg) else {
            return;
        };
        let record = self.legs.get(no).clone();
        let before = self.returned(leg);
        let new = seats.without(before);
        if record.state != LegState::Sold || new == SeatMask::default() {
            return;
        }
        self.returned.insert(leg, before.with(new));
        let void = new.ordinals().map(|ordinal| self.ticket(&record, ordinal));
        tickets.void(void.collect::<Vec<_>>().into_iter(), no.0, due);
        let on_sale = self.forget_on_sale(&record, new);
        self.free_one_by_one(&record, no, new.without(on_sale), now, due);
    }

    /// Makes sold seats available, and records a separate change in the feed for each seat.
    pub(super) fn free_one_by_one(
        &mut self,
        record: &LegRecord,
        no: LegNo,
        seats: SeatMask,
        now: Timestamp,
        due: &mut DueIndex,
    ) {
        let (from, to) = (SeatStatus::Sold, SeatStatus::Available);
        let all = record.seats.get();
        for ordinal in seats.ordinals().take_while(|ordinal| u16::from(*ordinal) < all.count()) {
            let seat = all.one(ordinal);
            let key = self.change_status(record, no, &seat, from, to, now, due);
            let seat = seat_change(record, seat, key);
            self.changes.push(Change::SeatReturned { seat, ordinal });
        }
    }
}
