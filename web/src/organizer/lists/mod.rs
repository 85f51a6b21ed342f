//! The lists of a ticket office: to look at, as files, and on paper; and letters to the people on them.
//!
//! | module | contents |
//! |---|---|
//! | `page` | lists with a filter and a preview |
//! | `filter` | what a filter has chosen, and how a browser remembers it |
//! | `choices` | what an event has to choose from |
//! | `file` | lists for spreadsheets |
//! | `door` | the list for the door, to print |
//! | `letters` | writing to everybody who has a ticket |

mod choices;
mod door;
mod file;
mod filter;
mod letter_texts;
mod letters;
mod page;
mod texts;

use axum::Router;
use axum::routing::get;

use crate::shop::Shop;
use crate::shop::api_client::Refusal;
use crate::shop::visitor::Failure;

pub fn routes() -> Router<Shop> {
    Router::new()
        .route("/organizer/events/{id}/lists", get(page::show))
        .route("/organizer/events/{id}/lists/file", get(file::send))
        .route("/organizer/events/{id}/door-list", get(door::show))
        .route(
            "/organizer/events/{id}/letters",
            get(letters::show).post(letters::act),
        )
}

/// Events of others look like unknown ones.
fn failure(refusal: Refusal) -> Failure {
    match refusal.is("FORBIDDEN") {
        true => Failure::NotFound,
        false => refusal.into(),
    }
}
