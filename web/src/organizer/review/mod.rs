//! `/organizer/events/{id}/review`: fraud review of orders that look like a reseller's.
//!
//! | module | contents |
//! |---|---|
//! | `page` | the orders with their reasons and buttons |
//! | `reasons` | risk signals as sentences |
//! | `rules` | points of each risk signal, with a trial on past events |
//! | `texts` | the words |

mod page;
mod reasons;
mod rules;

use axum::Router;
use axum::routing::get;

use crate::shop::Shop;

pub fn routes() -> Router<Shop> {
    let path = "/organizer/events/{id}/review";
    Router::new()
        .route(path, get(page::show).post(page::act))
        .route(&format!("{path}/rules"), get(rules::show).post(rules::act))
}
