//! Repair of a clock that has jumped ahead (P5, ADR 0002).
//!
//! An operator sets the shard's clock back, and the stored times are adjusted as follows:
//!
//! | stored time | after the reset |
//! |---|---|
//! | deadlines of holds, time-outs of payments | at most their full duration from now, so that none ends early |
//! | buyers' cooldowns and turns, delays between refund attempts, delayed seat releases | the same duration remains |
//! | past times that schedule work: admissions, stock reports, pending calls, ended orders | set to now, if later |
//! | dates that people chose: openings, reservations of the box office, offers, resales | unchanged |
//! | history: times of sales, invoices, scans and draws | unchanged |
//! | all times of an event that is sealed for archiving | unchanged |
//!
//! The command walks over all orders, buyers and payments once, which is acceptable for a repair.

use super::{Ledger, tables};
use crate::clock::Rewind;
use crate::ids::Timestamp;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::version;

impl Ledger {
    /// Handles [`Command::ResetClock`](crate::Command::ResetClock): sets the shard's clock to the time `to`. If this
    /// moves the clock backwards, the stored deadlines are moved back too.
    pub(crate) fn reset_clock(&mut self, to: Timestamp) -> Outcome {
        if self.version < version::CLOCK_RESET {
            return Err(Rejection::Malformed);
        }
        let from = std::mem::replace(&mut self.clock.now, to);
        if to >= from {
            return Ok(Acceptance::ClockReset);
        }
        for rewind in tables().filter_map(|table| table.rewind) {
            rewind(self, Rewind { from, to });
        }
        // Nights that had ended by the wrong clock are on sale again.
        for phase in Vec::from_iter(self.all_phases().map(|it| it.event)) {
            self.follow_pauses(phase, to);
        }
        Ok(Acceptance::ClockReset)
    }
}
