//! Admission in a waiting room with unverified positions (ADR 0132).
//!
//! Positions are *called* some minutes before their turn, which asks their owners to verify their addresses. The cursor waits at an
//! unverified position until its call is overdue, and then passes over it without using up the rate. Positions that are verified
//! afterwards are *late*, and are admitted before all others in the order of their verification.
//!
//! Calls run further ahead the fewer of them are answered. Their bound keeps the cursor from passing over the whole draw while no
//! email arrives.

use super::admission::{BUYERS_PER_SEAT, Terms};
use crate::ids::Timestamp;
use crate::limits::CALL_GRACE_MS;

/// Calls are ahead of the cursor by the admissions of this many minutes.
const LEAD_MINUTES: u64 = 3;
/// Most positions that are called for one admission.
const CALLS_PER_ADMISSION_MAX: u64 = 10;
/// The lowest share of answered calls, in percent, at which the rate is kept: the lead is twice [`CALL_GRACE_MS`].
const VERIFIED_PERCENT_MIN: u64 = 5;
/// Estimates begin as if this many calls had been answered.
const ASSUMED_ANSWERS: u64 = 20;
/// Calls within this part of their grace period become overdue together.
const GRACE_PARTS: u64 = 18;
/// Bounds the work of one step.
const PASSED_PER_STEP_MAX: u64 = 16_384;

/// The default as long as no position was unverified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Calls {
    /// Positions below it are called, also those that are not taken yet.
    pub called: u64,
    /// Unverified positions below it are passed over.
    pub overdue: u64,
    /// When `overdue` grows, and to which position; in order.
    pub pending: Vec<(Timestamp, u64)>,
    /// Number of positions that were passed over.
    pub passed: u64,
    /// How many of those were verified afterwards.
    pub late: u64,
    /// How many of those are admitted.
    pub late_admitted: u64,
}

impl Calls {
    /// Admits at most `allowed` verified buyers, calls further positions, and returns the number of buyers admitted.
    pub(super) fn step(
        &mut self,
        cursor: &mut u64,
        allowed: u64,
        is_verified: &dyn Fn(u64) -> bool,
        terms: Terms,
        now: Timestamp,
    ) -> u64 {
        let ended = self.pending.partition_point(|(at, _)| *at <= now);
        if let Some((_, overdue)) = self.pending.drain(..ended).next_back() {
            self.overdue = overdue;
        }
        let mut admitted = self.late_waiting().min(allowed);
        self.late_admitted += admitted;
        let passed_max = self.passed + PASSED_PER_STEP_MAX;
        while admitted < allowed && *cursor < terms.joined {
            if is_verified(*cursor) {
                admitted += 1;
            } else if *cursor < self.overdue && self.passed < passed_max {
                probes::reached(probes::Mark::PassedOver);
                self.passed += 1;
            } else {
                break;
            }
            *cursor += 1;
        }
        let grace_ms = terms.hold_ms.min(CALL_GRACE_MS);
        self.call(*cursor + self.lead(*cursor, terms), grace_ms, now);
        admitted
    }

    pub fn late_waiting(&self) -> u64 {
        self.late.saturating_sub(self.late_admitted)
    }

    /// The estimated share of the waiting positions that are or will be verified.
    pub fn verified_percent(&self, cursor: u64) -> u64 {
        let verified = self.verified(cursor) + ASSUMED_ANSWERS;
        let percent = verified
            .saturating_mul(100)
            .div_ceil(cursor + ASSUMED_ANSWERS);
        percent.clamp(VERIFIED_PERCENT_MIN, 100)
    }

    pub(super) fn rewind(&mut self, to: Timestamp) {
        for (at, _) in &mut self.pending {
            *at = (*at).min(to.plus_ms(CALL_GRACE_MS));
        }
    }

    /// Verified positions below the cursor.
    fn verified(&self, cursor: u64) -> u64 {
        cursor.saturating_sub(self.passed) + self.late
    }

    /// Positions to call beyond the cursor. Without answers, their number doubles with each grace period.
    fn lead(&self, cursor: u64, terms: Terms) -> u64 {
        let wanted = (terms.rate * LEAD_MINUTES).min(terms.available * BUYERS_PER_SEAT);
        let needed =
            wanted.saturating_mul(cursor + wanted) / (self.verified(cursor) + wanted).max(1);
        needed.min(wanted * CALLS_PER_ADMISSION_MAX)
    }

    fn call(&mut self, called: u64, grace_ms: u64, now: Timestamp) {
        if called <= self.called {
            return;
        }
        self.called = called;
        let ends = now.plus_ms(grace_ms).0;
        let ends = Timestamp(ends.next_multiple_of(grace_ms.div_ceil(GRACE_PARTS).max(1)));
        self.pending.pop_if(|(at, _)| *at == ends);
        self.pending.push((ends, called));
    }
}
