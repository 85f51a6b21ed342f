//! Stamps (time and randomness) of a leader's log entries.
//!
//! The time of the stamps follows the time on which the voters agree ([`crate::health`]), not the leader's own
//! clock. It does so at a bounded [`Pace`], so a correction of the clocks neither ends a hold minutes early (P5)
//! nor keeps one from ending. There are two exceptions:
//!
//! - When a majority of several voters is far ahead of the stamps, they step forward as after an outage.
//! - An operator's [`Machine::reset_clock_command`](crate::Machine::reset_clock_command) sets them to the
//!   agreed time, also backwards.
//!
//! If the newest stamp in the state is ahead of the agreed time, a new leader continues from that stamp at 0.9
//! times the normal speed. If time stood still instead, nothing would become due meanwhile (seed 182).

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard};

use probes::planted;

use crate::health::{Health, Readings};
use crate::machine::Stamp;
use crate::pace::Pace;
use crate::platform::{Clock, Entropy, Platform};
use crate::watch;

/// Creates the stamps of one leader in one term.
pub(crate) struct Stamper {
    clock: Arc<dyn Clock>,
    entropy: Arc<dyn Entropy>,
    health: Arc<Health>,
    voters: watch::Receiver<BTreeSet<u64>>,
    pace: Mutex<Pace>,
}

/// The stamp of an entry.
pub(crate) struct NextStamp {
    pub(crate) stamp: Stamp,
    /// The time has stepped forward since the previous entry.
    pub(crate) has_stepped: bool,
}

impl Stamper {
    /// `stamped_ms` is the time of the newest stamp in the state. `passed_ms` is a time that is known to have
    /// passed, which decides between clocks in a tie. The clocks of a majority of the voters must be known.
    pub(crate) fn new(
        platform: &Platform,
        health: Arc<Health>,
        voters: watch::Receiver<BTreeSet<u64>>,
        stamped_ms: u64,
        passed_ms: u64,
    ) -> Self {
        let agreed_ms = readings(&health, &voters).agreed_ms(passed_ms);
        let pace = Pace::new(agreed_ms.max(stamped_ms), platform.clock.monotonic());
        Self {
            clock: platform.clock.clone(),
            entropy: platform.entropy.clone(),
            health,
            voters,
            pace: Mutex::new(pace),
        }
    }

    /// The time that the next entry would be stamped with, in ms since the Unix epoch.
    pub(crate) fn now_ms(&self) -> u64 {
        let (paced_ms, step) = self.read(&mut self.pace(), false);
        step.unwrap_or(paced_ms)
    }

    /// Stamps an entry. `resets`: the entry contains the command that resets the clock.
    pub(crate) fn stamp(&self, resets: bool) -> NextStamp {
        let mut pace = self.pace();
        let (paced_ms, step) = self.read(&mut pace, resets);
        if let Some(to_ms) = step {
            tracing::warn!(from_ms = paced_ms, to_ms, "the log's clock is corrected");
            *pace = Pace::new(to_ms, self.clock.monotonic());
        }
        let at_ms = step.unwrap_or(paced_ms);
        let draw = self.entropy.next_32_bytes();
        NextStamp {
            stamp: Stamp { at_ms, draw },
            has_stepped: at_ms > paced_ms,
        }
    }

    /// The paced time, and the time to which the next stamp steps instead, if it does.
    fn read(&self, pace: &mut Pace, resets: bool) -> (u64, Option<u64>) {
        let clocks = readings(&self.health, &self.voters);
        let agreed_ms = clocks.agreed_ms(pace.last_ms());
        let monotonic = self.clock.monotonic();
        if planted!(StampsFollowLeaps) {
            *pace = Pace::new(clocks.own_ms.max(pace.last_ms()), monotonic);
        }
        let paced_ms = pace.follow(agreed_ms, monotonic);
        let is_off = paced_ms.abs_diff(agreed_ms) > clocks.tolerance_ms;
        if is_off {
            probes::reached(probes::Mark::StampBounded);
        }
        // A single clock that jumps is as likely to be wrong afterwards as before.
        let lags = clocks.voters > 1 && clocks.are_ahead_of(paced_ms);
        let steps = is_off && (lags || (resets && clocks.confirm(agreed_ms)));
        (paced_ms, steps.then_some(agreed_ms))
    }

    fn pace(&self) -> MutexGuard<'_, Pace> {
        self.pace.lock().expect("nothing panics with this lock")
    }
}

fn readings(health: &Health, voters: &watch::Receiver<BTreeSet<u64>>) -> Readings {
    if planted!(LeaderTrustsOwnClock) {
        health.readings(&BTreeSet::new())
    } else {
        health.readings(&voters.borrow())
    }
}
