//! Requests and answers: drafts.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::schema::{IntoParams, ToSchema};

/// The one member of a draft's `event` that is not a field of the request that creates an event. Its value is
/// [`FurtherDates`].
pub const FURTHER_DATES: &str = "further_dates";

/// Copies of a draft's event that are published with it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FurtherDates {
    /// Whether all dates become the nights of one tour. They form a production in any case.
    #[serde(default)]
    pub as_tour: bool,
    pub dates: Vec<FurtherDate>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FurtherDate {
    /// RFC 3339, after the start of the draft's own event.
    pub starts_at: String,
    /// By default the venue of the draft's own event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftView {
    pub draft_id: String,
    /// The value of `Usher-House` with which it is published.
    pub house_id: String,
    /// Every change adds 1.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub revision: u64,
    pub changed_at: String,
    /// The `Idempotency-Key` with which `event` is sent to `POST /api/v1/events` to publish it.
    pub publish_key: String,
    /// The fields of `POST /api/v1/events` that have been entered, and `further_dates` if it has any.
    #[schema(value_type = Object)]
    pub event: Value,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftSummary {
    pub draft_id: String,
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub revision: u64,
    pub changed_at: String,
    /// Null while it has no name.
    pub name: Option<String>,
    pub venue: Option<String>,
    /// When the event begins; null if that is not known.
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftList {
    pub drafts: Vec<DraftSummary>,
}

/// An empty request creates an empty draft.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDraft {
    /// Fields of `POST /api/v1/events`. All of them may be absent.
    #[schema(value_type = Option<Object>)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<Value>,
    /// Id of one of the caller's events to copy, instead of `event`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copy_of: Option<String>,
    /// With `copy_of`: when the new event begins, RFC 3339. All other times keep their offset from it.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<String>,
    /// With `copy_of`: when its sale opens, RFC 3339. By default, it has the same offset from the start as in the
    /// copied event.
    #[schema(format = "date-time")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opens_at: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SavedDraft {
    /// The revision that was read and is replaced.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub revision: u64,
    /// Fields of `POST /api/v1/events`. They replace all earlier ones.
    #[schema(value_type = Object)]
    pub event: Value,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct DeleteQuery {
    /// A later revision is not deleted.
    #[param(minimum = 1, maximum = 9007199254740991i64)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u64>,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PublishRequest {
    /// The revision that was reviewed. Any other revision is refused.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub revision: u64,
}
