//! The result of the admission checks.

use crate::buyers::Session;
use crate::ids::Timestamp;

/// The terms of an order that has passed the checks.
pub(crate) struct Admission {
    pub seats: u16,
    /// The turn that begins or goes on; `None` without a waiting room.
    pub session: Option<Session>,
    pub until: Timestamp,
}
