//! Repair of a clock that has jumped ahead (P5, ADR 0074).
//!
//! | time | after the reset |
//! |---|---|
//! | holds, time-outs of payments | at most their full length away, so none ends early |
//! | pauses of buyers and refunds, turns, delayed releases | keep the time that was left |
//! | past steps that schedule later ones: admissions, stock reports, pending calls, ended orders | not later than now |
//! | dates that people chose: openings, reservations of the box office, offers, resales | unchanged |
//! | history: times of sales, invoices, scans and draws | unchanged |
//! | all of a sealed event | unchanged |
//!
//! The command walks over all orders, buyers and payments once, which is acceptable for a repair.

use super::{Ledger, tables};
use crate::clock::Rewind;
use crate::ids::Timestamp;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::version;

impl Ledger {
    /// Handles [`Command::ResetClock`](crate::Command::ResetClock): sets the clock to `to`, and moves deadlines back if that is
    /// earlier.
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
        Ok(Acceptance::ClockReset)
    }
}
