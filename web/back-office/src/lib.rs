//! The pages that no sale waits for. They are a crate of their own, so that `release` need not optimize them.
//!
//! | module | for | gets its data |
//! |---|---|---|
//! | `organizer` | organizers and box offices | like the shop of [`web`], whose middleware and layout it uses |
//! | [`operator`] | operators | in the browser, from the admin API |

#[doc(hidden)]
pub mod for_tests;
pub mod operator;
mod organizer;
mod texts;

use api::AppState;
use axum::Router;
use web::shop::ShopConfig;

/// The router of the public listener: [`web::router`] with the pages of the back office.
pub fn router(state: AppState, config: ShopConfig) -> Router {
    web::router(state, config, organizer::routes())
}
