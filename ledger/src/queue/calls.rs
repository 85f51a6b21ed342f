//! Admission in a waiting room in which some buyers have not verified their email address (ADR 0132).
//!
//! Some minutes before their turn, these buyers are *called*: they are asked to verify the address. The cursor waits at
//! an unverified position until the buyer's time for that has run out. It then skips the position, which does not count
//! towards the admission rate. Buyers who verify after being skipped are *late*. They are admitted before all others,
//! in the order of their verification.
//!
//! The fewer buyers answer, the further ahead of the cursor buyers are called. That distance is limited, so that the
//! cursor does not skip the whole queue while emails are not being delivered.

use super::admission::{BUYERS_PER_SEAT, Terms};
use crate::ids::Timestamp;
use crate::limits::CALL_GRACE_MS;

/// Buyers are asked to verify their email address this many minutes before their expected admission.
const LEAD_MINUTES: u64 = 3;
/// Limits how many buyers are asked in advance to verify their email address: at most this many for each buyer who is
/// to be admitted.
const CALLS_PER_ADMISSION_MAX: u64 = 10;
/// The waiting room estimates what percentage of buyers verify their email address when asked to, shortly before their
/// admission. This is the lowest value that the estimate can take.
const VERIFIED_PERCENT_MIN: u64 = 5;
/// A waiting room estimates the share of buyers who verify their email address when asked. This number of imaginary
/// buyers, who have all verified, is added to the real counts, so that the first few answers cannot distort the
/// estimate.
const ASSUMED_ANSWERS: u64 = 20;
/// Limits how many deadlines for verifying email addresses a waiting room has to store. The time allowed for verifying
/// is divided into this many intervals, and all buyers who are asked within one interval share a deadline.
const GRACE_PARTS: u64 = 18;
/// Maximum number of queue positions with an unverified email address that the admission cursor skips each time it
/// advances. The limit keeps each advance short.
const PASSED_PER_STEP_MAX: u64 = 16_384;

/// The state of a waiting room's requests to buyers to verify their email address. It keeps its default value as long
/// as all buyers have joined with verified addresses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Calls {
    /// Buyers at queue positions below this one are asked to verify their email address. It can exceed the length of
    /// the queue.
    pub called: u64,
    /// Buyers at queue positions below this one have run out of time to verify their email address. The cursor skips
    /// those who have not.
    pub overdue: u64,
    /// The running deadlines for verifying email addresses, earliest first. Each pair is a time and the queue position
    /// that becomes the value of `overdue` at that time.
    pub pending: Vec<(Timestamp, u64)>,
    /// Number of queue positions that admission has skipped because their email address was not verified in time.
    pub passed: u64,
    /// The number of buyers who were skipped because they had not verified their email address in time, and who have
    /// verified it since.
    pub late: u64,
    /// Number of buyers who were skipped, verified their email address afterwards, and have since been admitted.
    pub late_admitted: u64,
}

impl Calls {
    /// Admits at most `allowed` verified buyers, asks further buyers to verify their email address, and returns the
    /// number admitted.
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

    /// The estimated percentage of the waiting buyers who have verified their email address, or will do so when asked.
    pub fn verified_percent(&self, cursor: u64) -> u64 {
        let verified = self.verified(cursor) + ASSUMED_ANSWERS;
        let percent = verified.saturating_mul(100).div_ceil(cursor + ASSUMED_ANSWERS);
        percent.clamp(VERIFIED_PERCENT_MIN, 100)
    }

    pub(super) fn rewind(&mut self, to: Timestamp) {
        for (at, _) in &mut self.pending {
            *at = (*at).min(to.plus_ms(CALL_GRACE_MS));
        }
    }

    /// Number of queue positions that the admission cursor has passed and whose buyers have verified their email
    /// address.
    fn verified(&self, cursor: u64) -> u64 {
        cursor.saturating_sub(self.passed) + self.late
    }

    /// Number of queue positions ahead of the cursor whose buyers are asked to verify their email address. It grows, up
    /// to a limit, when few buyers do so.
    fn lead(&self, cursor: u64, terms: Terms) -> u64 {
        let wanted = (terms.rate * LEAD_MINUTES).min(terms.available * BUYERS_PER_SEAT);
        let needed = wanted.saturating_mul(cursor + wanted) / (self.verified(cursor) + wanted).max(1);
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
