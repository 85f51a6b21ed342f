//! The limits of the account at the mail provider, and the rate of sign-in codes that follows from them.

use std::time::Duration;

/// One of this many connections is kept for tickets.
const CONNECTIONS_PER_RESERVED: usize = 8;
/// The time per mail until one is measured.
const USUAL_MAIL_MS: u32 = 100;

/// They count for the whole cluster, because one node sends all mails (ADR 0134).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MailLimits {
    /// At least 1.
    pub connections: usize,
    /// At least 1. `None`: no limit.
    pub per_minute: Option<u32>,
}

impl Default for MailLimits {
    fn default() -> Self {
        Self {
            connections: 16,
            per_minute: None,
        }
    }
}

impl MailLimits {
    /// The connections that other mails than tickets can use. A single one is shared.
    pub(crate) fn unreserved(self) -> usize {
        let reserved = self.connections.div_ceil(CONNECTIONS_PER_RESERVED);
        (self.connections - reserved).max(1)
    }

    /// The connections that retries can use. A server that stalls on some addresses leaves the others to first tries.
    pub(crate) fn for_retries(self) -> usize {
        (self.unreserved() / 2).max(1)
    }

    /// The time from the start of one mail to that of the next.
    pub(crate) fn interval(self) -> Duration {
        let interval = |per_minute| Duration::from_secs(60) / per_minute;
        self.per_minute.map_or(Duration::ZERO, interval)
    }

    /// The rate while nothing else is sent, if the mail server takes `mail_ms` for each. `None` stands for a usual
    /// time.
    pub fn codes_per_second(self, mail_ms: Option<u32>) -> f64 {
        let mail_s = f64::from(mail_ms.unwrap_or(USUAL_MAIL_MS)) / 1e3;
        let allowed = self.per_minute.map_or(f64::INFINITY, f64::from) / 60.0;
        allowed.min(self.unreserved() as f64 / mail_s)
    }
}
