//! Requests and answers: events seats.

use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SeatQuery {
    /// Name of the only section wanted; `None` for all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// `local` (default) or `linearizable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consistency: Option<String>,
}
