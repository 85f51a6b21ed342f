//! The version of stored values that a change expects.

use serde::{Deserialize, Serialize};

use crate::schema::IntoParams;

/// For a change whose body has only the new values.
#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
pub struct VersionQuery {
    /// The version that was read. With any other one, nothing changes and the answer is `VERSION_CONFLICT`.
    #[param(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_version: Option<u64>,
}
