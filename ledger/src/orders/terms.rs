//! The result of the checks that a new order has to pass: its number of counted seats, the buyer's waiting room
//! session, and its deadline.

use crate::buyers::Session;
use crate::ids::{EventId, Timestamp};

/// The result of the checks for a new order: the number of seats that count towards the buyer's limit, the buyer's
/// waiting room session, and the order's deadline.
pub(crate) struct Admission {
    pub seats: u16,
    /// The session that began when a waiting room admitted the buyer, together with the event or sale phase of that
    /// waiting room. `None` if the order needed no queue pass.
    pub session: Option<(EventId, Session)>,
    pub until: Timestamp,
}
