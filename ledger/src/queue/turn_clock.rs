//! The clock of a waiting room's turns, which stands still while the sale is paused (ADR 0157).
//!
//! Admission stores all its times as readings of this clock. One pause therefore postpones every turn, call and lapse
//! by its length, and changes no stored time. A deadline that had passed before the pause stays in the past.

use crate::clock::Rewind;
use crate::ids::Timestamp;

/// A pause of a sale that has not ended yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pause {
    pub since: Timestamp,
}

impl Pause {
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        self.since = self.since.min(rewind.to);
    }
}

/// The ledger's clock, less all pauses. It keeps its default value below cluster version 8.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct TurnClock {
    /// Total length of the pauses that have ended.
    pub paused_ms: u64,
    pub pause: Option<Pause>,
}

impl TurnClock {
    /// The reading at the ledger's time `now`.
    pub(super) fn read(self, now: Timestamp) -> Timestamp {
        Timestamp(now.0.saturating_sub(self.behind_ms(now)))
    }

    /// The ledger's time from which a deadline that began at `reading` counts, if there is no further pause after
    /// `now`.
    pub(super) fn to_ledger_time(self, reading: Timestamp, now: Timestamp) -> Timestamp {
        reading.plus_ms(self.behind_ms(now))
    }

    /// Stops the clock with a `pause`, and lets it run on without one.
    pub(super) fn set(&mut self, pause: Option<Pause>, now: Timestamp) {
        (self.paused_ms, self.pause) = (self.behind_ms(now), pause);
    }

    /// Follows a reset of the ledger's clock. A pause in the time that was taken back must not renew old turns, so the
    /// reading does not fall below `earliest`.
    pub(super) fn rewind(&mut self, rewind: Rewind, earliest: Timestamp) {
        if let Some(pause) = &mut self.pause {
            pause.rewind(rewind);
        }
        let until = self.pause.map_or(rewind.to, |pause| pause.since);
        self.paused_ms = self.paused_ms.min(until.since_ms(earliest));
    }

    fn behind_ms(self, now: Timestamp) -> u64 {
        let running_ms = self.pause.map_or(0, |pause| now.since_ms(pause.since));
        self.paused_ms.saturating_add(running_ms)
    }
}
