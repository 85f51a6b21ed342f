//! `/organizer/events/{id}/review`: orders that look like a reseller's, and what becomes of them.
//!
//! | module | contents |
//! |---|---|
//! | `page` | the orders with their reasons and buttons |
//! | `reasons` | what the API says about an order, in sentences |
//! | `rules` | how much each reason counts, tried on past events |
//! | `texts` | the words |

mod page;
mod reasons;
mod rules;
mod texts;

use axum::Router;
use axum::routing::get;

use crate::shop::Shop;

pub fn routes() -> Router<Shop> {
    let path = "/organizer/events/{id}/review";
    Router::new()
        .route(path, get(page::show).post(page::act))
        .route(&format!("{path}/rules"), get(rules::show).post(rules::act))
}
