//! The ledger's clock: the latest stamp of a log entry. Only an operator sets it back (`state/reset_clock.rs`).

use crate::ids::Timestamp;

/// The time that every decision uses. Part of the state and of every snapshot (P5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    pub now: Timestamp,
}

impl Clock {
    /// Advances the clock to `at`, unless that is in the past, and returns the present time.
    pub fn advance(&mut self, at: Timestamp) -> Timestamp {
        self.now = self.now.max(at);
        self.now
    }
}

/// A reset of the ledger's clock from the time `from` back to the earlier time `to`.
#[derive(Clone, Copy, Debug)]
pub struct Rewind {
    pub from: Timestamp,
    pub to: Timestamp,
}

impl Rewind {
    /// Moves the deadline `until` back with the clock, so that the same time is left. A deadline that had passed stays
    /// passed.
    pub fn keep_remaining(self, until: Timestamp) -> Timestamp {
        until.min(self.to.plus_ms(until.since_ms(self.from)))
    }

    /// Shortens the deadline `until` after the clock was set back, so that it is at most `duration_ms` after the
    /// clock's new time.
    pub fn limit(self, until: Timestamp, duration_ms: u64) -> Timestamp {
        until.min(self.to.plus_ms(duration_ms))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stamp_from_the_past_does_not_turn_the_clock_back() {
        let mut clock = Clock::default();
        assert_eq!(clock.advance(Timestamp(50)), Timestamp(50));
        assert_eq!(clock.advance(Timestamp(20)), Timestamp(50));
        assert_eq!(clock.advance(Timestamp(51)), Timestamp(51));
    }
}
