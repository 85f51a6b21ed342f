//! Reports as pages, files and printouts, and announcements to ticket holders.
//!
//! | module | contents |
//! |---|---|
//! | `page` | lists with a filter and a preview |
//! | `filter` | filter fields, and the cookie that keeps them |
//! | `choices` | options of the filter |
//! | `file` | lists for spreadsheets |
//! | `door` | the list for the door, to print |
//! | `letters` | announcements to ticket holders |

mod choices;
mod door;
mod file;
mod filter;
mod letters;
mod page;

use api_types::problem::Code;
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
    match refusal.is(Code::FORBIDDEN) {
        true => Failure::NotFound,
        false => refusal.into(),
    }
}
