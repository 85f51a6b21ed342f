//! `/organizer/halls`: drawing and correcting halls.
//!
//! | module | contents |
//! |---|---|
//! | `list` | the halls that the organizer has uploaded or used |
//! | `upload` | a plan from a file, for a draft or for later |
//! | `faults` | faults of a plan, and a drawing that marks them |
//! | `draw` | the page of the editor, and the form that does without scripts |
//! | `lines` | the hall that such a form describes |
//! | `draft_hall` | a draft for which a hall is drawn |
//! | `row_names` | names of rows, as in A to H |
//! | `work` | checks and saves what the editor sends |
//!
//! The editor is in `web/assets/shop/halls/`.

mod draft_hall;
mod draw;
mod faults;
mod lines;
mod list;
mod row_names;
mod upload;
mod work;

use axum::Router;
use axum::routing::{get, post};

use crate::shop::Shop;

pub fn routes() -> Router<Shop> {
    Router::new()
        .route("/organizer/halls", get(list::show).post(list::act))
        .route(
            "/organizer/halls/plan",
            get(upload::show).post(upload::bring),
        )
        .route("/organizer/halls/draw", get(draw::show).post(draw::act))
        .route("/organizer/halls/check", post(work::check))
        .route("/organizer/halls/save", post(work::save))
        .route(
            "/organizer/drafts/{id}/hall",
            get(upload::show_for_draft).post(upload::bring_for_draft),
        )
}
