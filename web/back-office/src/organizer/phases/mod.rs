//! The sale phases of an event and the other nights of its tour (ADR 0136).
//!
//! | module | contents |
//! |---|---|
//! | `timeline` | the page with phases and nights, and its actions |
//! | `lines` | phases and nights in words |
//! | `form` | the form that adds or changes a phase |
//! | `list` | upload of an access list, with its preview |
//! | `preview` | the buyers' page |

mod form;
mod lines;
mod list;
mod preview;
mod timeline;

use api_types::client::calls;
use api_types::phases::PhaseList;
use api_types::problem::Code;
use web::shop::{Caller, Pages, Refusal};

pub fn routes() -> Pages {
    Pages::at_operator_domain()
        .edit("/organizer/events/{id}/phases", timeline::show, timeline::act)
        .page("/organizer/events/{id}/phases/codes.csv", timeline::codes)
        .page("/organizer/events/{id}/phases/list", list::show)
        .form(list::act)
        .page("/organizer/events/{id}/phases/preview", preview::show)
}

pub fn path(event_id: &str) -> String {
    format!("/organizer/events/{event_id}/phases")
}

/// `None` for a member who lacks access to a night of the tour.
pub async fn read(caller: &Caller, event_id: &str) -> Result<Option<PhaseList>, Refusal> {
    match caller.send(calls::phases_list(event_id)).await {
        Err(refusal) if refusal.is(Code::ROLE_MISSING) => Ok(None),
        list => list.map(Some),
    }
}
