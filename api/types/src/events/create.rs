//! Requests and answers: events create.

use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
pub struct CreateQuery {
    #[serde(default)]
    pub check: bool,
}
