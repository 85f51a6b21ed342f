//! The result of the admission checks.

use crate::buyers::Session;
use crate::ids::{EventId, Timestamp};

/// The terms of an order that has passed the admission checks: its counted seats, its session and its deadline.
pub(crate) struct Admission {
    pub seats: u16,
    /// The buyer's session after admission from a waiting room, with the event or phase of that room; `None` if no pass was needed.
    pub session: Option<(EventId, Session)>,
    pub until: Timestamp,
}
