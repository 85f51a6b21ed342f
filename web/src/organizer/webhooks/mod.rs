//! `/organizer/house/webhooks`: outgoing webhooks of a house.
//!
//! | module | contents |
//! |---|---|
//! | `list` | all webhooks with their states |
//! | `form` | creation and editing |
//! | `detail` | one webhook: test, replay, delivery log |
//! | `secret` | the secret or public key, and its rotation |
//! | `delete` | the confirmation of a deletion |
//! | `summary`, `deliveries` | states and attempts in words |
//! | `fact_types`, `texts` | groups and meanings of the types of facts; all other texts |

mod delete;
mod deliveries;
mod detail;
mod fact_types;
mod form;
mod list;
mod secret;
mod summary;

use axum::Router;
use axum::routing::get;

use crate::shop::Shop;

const PATH: &str = "/organizer/house/webhooks";

pub fn routes() -> Router<Shop> {
    Router::new()
        .route(PATH, get(list::show))
        .route(
            "/organizer/house/webhooks/new",
            get(form::show_new).post(form::create),
        )
        .route(
            "/organizer/house/webhooks/{id}",
            get(detail::show).post(detail::act),
        )
        .route(
            "/organizer/house/webhooks/{id}/edit",
            get(form::show_edit).post(form::save),
        )
        .route(
            "/organizer/house/webhooks/{id}/secret",
            get(secret::show).post(secret::rotate),
        )
        .route(
            "/organizer/house/webhooks/{id}/delete",
            get(delete::show).post(delete::confirm),
        )
}
