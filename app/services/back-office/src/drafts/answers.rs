//! Drafts as clients read them.

use api_types::drafts::{DraftSummary, DraftView};
use api_types::problem::{Code, Problem};
use catalogue::{Draft, DraftId, text};
use serde::Deserialize;

use super::publish::publish_key;

pub(crate) fn draft_view(id: DraftId, draft: &Draft) -> Result<DraftView, Problem> {
    let event = serde_json::from_slice(&draft.body);
    let event = event.map_err(|_| Problem::new(Code::INTERNAL, "the draft is no JSON"))?;
    Ok(DraftView {
        house_id: text::id(draft.organizer),
        revision: draft.revision,
        changed_at: text::time(draft.changed_at),
        publish_key: publish_key(id),
        draft_id: text::id(id.0),
        event,
    })
}

pub(crate) fn draft_summary(id: DraftId, draft: &Draft) -> DraftSummary {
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
    DraftSummary {
        draft_id: text::id(id.0),
        revision: draft.revision,
        changed_at: text::time(draft.changed_at),
        name,
        venue,
        starts_at: about.starts_at,
        time_zone: about.time_zone,
    }
}
