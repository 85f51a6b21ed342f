//! Drafts as clients read them.

use catalogue::text;
use catalogue::{Draft, DraftId};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::problem::{Code, Problem};

#[derive(Debug, Serialize, Deserialize, ToSchema)]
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
    /// Fields of `POST /api/v1/events`, as far as they are known.
    #[schema(value_type = Object)]
    pub event: Value,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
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

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct DraftList {
    pub drafts: Vec<DraftSummary>,
}

impl DraftView {
    pub(super) fn of(id: DraftId, draft: &Draft) -> Result<Self, Problem> {
        let event = serde_json::from_slice(&draft.body);
        let event = event.map_err(|_| Problem::new(Code::INTERNAL, "the draft is no JSON"))?;
        let draft_id = text::id(id.0);
        Ok(Self {
            house_id: text::id(draft.organizer),
            revision: draft.revision,
            changed_at: text::time(draft.changed_at),
            publish_key: format!("draft {draft_id}"),
            draft_id,
            event,
        })
    }
}

impl DraftSummary {
    pub(super) fn of(id: DraftId, draft: &Draft) -> Self {
        #[derive(Default, Deserialize)]
        #[serde(default)]
        struct Named {
            name: Option<String>,
            venue: Option<String>,
            about: Option<Times>,
        }
        #[derive(Default, Deserialize)]
        #[serde(default)]
        struct Times {
            starts_at: Option<String>,
            time_zone: Option<String>,
        }
        // Only content of which these fields can be read was accepted.
        let Named { name, venue, about } = serde_json::from_slice(&draft.body).unwrap_or_default();
        let about = about.unwrap_or_default();
        Self {
            draft_id: text::id(id.0),
            revision: draft.revision,
            changed_at: text::time(draft.changed_at),
            name,
            venue,
            starts_at: about.starts_at,
            time_zone: about.time_zone,
        }
    }
}
