//! Earlier values that issued documents still state (ADR 0055).
//!
//! A change keeps the value that it replaces, with the time of the change, and a document takes the value of its own
//! time. Documents are dated to the second, and count as issued at its end. Two waits order a document and a change
//! within one second:
//!
//! - A document is written only after its second is over, so no later change can count as earlier.
//! - A change waits for the end of its second, so documents from before it do not count as later.

use std::time::Duration;

use api_types::problem::Problem;
use catalogue::backend::SYSTEM;
use ledger::Timestamp;
use serde::{Deserialize, Serialize};

use crate::Context;

/// Later than every change.
pub const PRESENT: Timestamp = Timestamp(u64::MAX);

/// Allowance for the difference between the clocks of two nodes, and for the commit of a change.
const MARGIN_MS: u64 = 250;

/// Replaced values, the oldest first, each with the last time at which it applied, in ms since the Unix epoch. It is
/// stored as JSON.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Superseded<T>(Vec<(u64, T)>);

impl<T> Default for Superseded<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> Superseded<T> {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = (Timestamp, &T)> {
        self.0.iter().map(|(until, it)| (Timestamp(*until), it))
    }

    /// `None` if the present value applied at that time.
    pub fn at(&self, at: Timestamp) -> Option<&T> {
        let mut all = self.iter();
        all.find_map(|(until, value)| (at <= until).then_some(value))
    }

    /// Keeps a value, unless an earlier one covers all of its time.
    pub fn push(&mut self, until: Timestamp, value: T) {
        if self.at(until).is_none() {
            self.0.push((until.0, value));
        }
    }
}

/// The time whose values a document of this second states: its last millisecond.
pub fn stated_time(at: Timestamp) -> Timestamp {
    Timestamp(at.0 - at.0 % 1_000).plus_ms(999)
}

impl Context {
    /// Waits for the end of the present second. Returns the time until which a value applies that is replaced then.
    pub async fn finish_second(&self) -> Timestamp {
        let now = self.backend.now();
        let end = stated_time(now);
        tokio::time::sleep(Duration::from_millis(end.since_ms(now) + 1)).await;
        end.max(self.backend.now())
    }

    /// Waits until no change can reach a document any more. The local replica of the system group has to be current
    /// before the call, and is current after it.
    pub async fn wait_until_fixed(&self, issued_at: Timestamp) -> Result<(), Problem> {
        let fixed_at = stated_time(issued_at).plus_ms(MARGIN_MS);
        // A clock that has jumped can date a document far ahead.
        let wait_ms = fixed_at.since_ms(self.backend.now()).min(1_000 + MARGIN_MS);
        if wait_ms > 0 {
            tokio::time::sleep(Duration::from_millis(wait_ms)).await;
            let deadline = self.config.limits.deadline;
            self.backend.catch_up(SYSTEM, deadline).await?;
        }
        Ok(())
    }
}
