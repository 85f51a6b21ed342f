//! Assignment of a newly stored hall plan to a draft.

use catalogue::text;
use serde::Deserialize;
use serde_json::{Map, Value};
use web::shop::{Caller, Failure};

use crate::organizer::draft::{Draft, put, text_in};

/// The query of pages on which a hall is drawn.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ForDraft {
    /// Id of the draft for which the hall is; empty if it is for later.
    draft: String,
}

impl ForDraft {
    /// The draft's page with prices, after the event was put into the hall. Without a draft, the list of halls.
    pub async fn next(&self, caller: &Caller, chart: &str) -> Result<String, Failure> {
        if self.draft.is_empty() {
            return Ok(format!("/organizer/halls?saved={chart}"));
        }
        let id = text::parse_id(&self.draft).ok_or(Failure::NotFound)?;
        let draft = Draft::read(caller, &text::id(id)).await?;
        Ok(use_hall(draft, caller, chart).await?.path("/prices"))
    }
}

/// Puts the event of a draft into the hall.
pub async fn use_hall(draft: Draft, caller: &Caller, chart: &str) -> Result<Draft, Failure> {
    let edit = |event: &mut Map<String, Value>| {
        if text_in(event, "chart") != chart {
            // Prices and places belong to their hall.
            for field in ["prices", "held_back", "sections"] {
                event.remove(field);
            }
            put(event, "chart", Some(chart.into()));
        }
    };
    Ok(draft.change(caller, edit).await?)
}
