//! The result of the admission checks.

use crate::buyers::Session;
use crate::ids::{EventId, Timestamp};

/// The terms of an order that has passed the checks.
pub(crate) struct Admission {
    pub seats: u16,
    /// The turn that begins or goes on, with the event or phase whose waiting room has admitted the buyer.
    pub session: Option<(EventId, Session)>,
    pub until: Timestamp,
}
