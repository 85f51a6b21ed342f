//! One numbered seat and its legal transitions (P1).
//!
//! ```text
//! Available --hold--> Held --pin--> Pinned --sell--> Sold        Blocked <--> Available:
//!     ^                |  ^--unpin----|                |               `settled.rs`
//!     '----release-----'---release----'----refund------'
//! ```
//!
//! A seat takes four bytes: its status and the number of the leg that has it. All other data of a hold is
//! stored once, in the leg. An illegal transition would oversell a seat, so it stops the replica.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatStatus {
    Available,
    Blocked,
    /// An order has reserved the seat until a deadline.
    Held,
    /// Reserved while a payment is in progress. No deadline ends it.
    Pinned,
    Sold,
}

impl SeatStatus {
    #[inline]
    pub fn may_become(self, next: Self) -> bool {
        use SeatStatus::*;
        matches!(
            (self, next),
            (Available, Held) | (Held, Pinned | Available) | (Pinned, Held | Sold | Available) | (Sold, Available)
        )
    }
}

/// The number of the slot in which the shard stores a leg. Seats refer to their leg by this number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LegNo(pub u32);

/// Upper bound of a leg's number, which has to fit into 29 bits of a seat.
pub(super) const LEGS_MAX: u32 = 1 << 29;

/// A seat in 32 bits: its status in the upper 3, and the number of its leg in the lower 29.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Seat(u32);

impl Seat {
    pub(super) const AVAILABLE: Self = Self(0);
    pub(super) const BLOCKED: Self = Self(1 << 29);

    #[inline]
    pub(super) fn status(self) -> SeatStatus {
        match self.0 >> 29 {
            0 => SeatStatus::Available,
            1 => SeatStatus::Blocked,
            2 => SeatStatus::Held,
            3 => SeatStatus::Pinned,
            _ => SeatStatus::Sold,
        }
    }

    /// The leg that holds, pins or has bought the seat.
    #[inline]
    pub(super) fn leg(self) -> Option<LegNo> {
        (self.0 >> 29 >= 2).then_some(LegNo(self.0 & (LEGS_MAX - 1)))
    }

    /// Changes the seat's status from `from` to `to` on behalf of `leg`. An available seat is assigned to `leg`. A seat
    /// that already belongs to a leg must belong to `leg`.
    #[inline]
    pub(super) fn transition(&mut self, from: SeatStatus, to: SeatStatus, leg: LegNo) {
        assert!(
            self.status() == from && from.may_become(to),
            "illegal transition of {self:?}: {from:?} to {to:?}"
        );
        assert!(
            self.leg().is_none_or(|owner| owner == leg),
            "only its own leg may change a seat"
        );
        *self = Self::of(to, leg);
    }

    #[inline]
    pub(super) fn of(status: SeatStatus, leg: LegNo) -> Self {
        debug_assert!(leg.0 < LEGS_MAX);
        match status {
            SeatStatus::Available => Self::AVAILABLE,
            SeatStatus::Blocked => Self::BLOCKED,
            SeatStatus::Held => Self((2 << 29) | leg.0),
            SeatStatus::Pinned => Self((3 << 29) | leg.0),
            SeatStatus::Sold => Self((4 << 29) | leg.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::SeatStatus::*;
    use super::*;

    #[test]
    fn a_seat_changes_from_available_to_sold_and_back_only_through_legal_transitions() {
        let leg = LegNo(77);
        let mut seat = Seat::AVAILABLE;
        for (from, to) in [
            (Available, Held),
            (Held, Pinned),
            (Pinned, Held),
            (Held, Pinned),
            (Pinned, Sold),
            (Sold, Available),
        ] {
            seat.transition(from, to, leg);
            assert_eq!(seat.status(), to);
            assert_eq!(seat.leg(), (to != Available).then_some(leg));
        }
        assert!(!Available.may_become(Sold) && !Held.may_become(Sold) && !Sold.may_become(Held));
        assert!([Available, Held, Pinned, Sold].iter().all(|s| !Blocked.may_become(*s)));
    }

    #[test]
    #[should_panic(expected = "only its own leg")]
    fn a_leg_cannot_change_the_seat_of_another() {
        let mut seat = Seat::AVAILABLE;
        seat.transition(Available, Held, LegNo(1));
        seat.transition(Held, Available, LegNo(2));
    }
}
