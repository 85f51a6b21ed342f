//! The latest answer about each event that somebody watches.

use api_types::problem::Problem;
use bytes::Bytes;
use ledger::{EventId, Timestamp};

use crate::calculations::Calculations;
use crate::shared_results::SharedResults;

/// Together with the pauses of those who ask, figures are less than a second old.
const LIFETIME_MS: u64 = 250;

const EVENTS_MAX: usize = 256;

pub struct LiveSales {
    answers: SharedResults<EventId, Bytes>,
    /// Searches of buyers do not hold up the figures.
    calculations: Calculations,
}

impl Default for LiveSales {
    fn default() -> Self {
        Self {
            answers: SharedResults::new(LIFETIME_MS, EVENTS_MAX),
            calculations: Calculations::new(),
        }
    }
}

impl LiveSales {
    /// The answer that `calculate` returns, or has returned a moment ago.
    ///
    /// # Errors
    /// That of `calculate`.
    pub async fn get(
        &self,
        event: EventId,
        now: Timestamp,
        calculate: impl FnOnce() -> Result<Bytes, Problem> + Send + 'static,
    ) -> Result<Bytes, Problem> {
        let calculations = (&self.calculations, None);
        self.answers.get(event, now, calculations, calculate).await
    }
}
