//! Pauses between the attempts during an outage, and its lines in the log.

use std::time::{Duration, Instant};

use crate::Error;

const FIRST_PAUSE: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(5);
/// The same error is logged again after this time.
const REMINDER: Duration = Duration::from_secs(60);

#[derive(Default)]
pub struct Backoff {
    pause: Duration,
    logged: Option<(String, Instant)>,
}

impl Backoff {
    pub async fn wait(&mut self, error: &Error) {
        let text = error.to_string();
        let is_logged = |(logged, at): &(String, Instant)| *logged == text && at.elapsed() < REMINDER;
        if !self.logged.as_ref().is_some_and(is_logged) {
            tracing::warn!("{text}; trying again");
            self.logged = Some((text, Instant::now()));
        }
        self.pause = (self.pause * 2).clamp(FIRST_PAUSE, PAUSE_MAX);
        tokio::time::sleep(self.pause).await;
    }

    /// Ends the outage, if there is one.
    pub fn reset(&mut self) {
        if std::mem::take(self).logged.is_some() {
            tracing::info!("the export continues");
        }
    }
}
