//! The setup of `usher serve`: the pages that ask for a new shop's settings, test them, and open the shop.
//!
//! [`link`] decides which browser has access, and `entrance` enforces it. Each step stores its answers once they have
//! passed their check, so a restart or a new link loses none. The pages need no scripts.

mod entrance;
mod form;
mod legal;
pub mod link;
mod mail_check;
mod mail_server;
mod open;
mod page;
mod payments;
mod place;
mod secret;
mod shop;
mod state;
mod steps;
mod stop;

use std::sync::Arc;

use axum::Router;
use axum::middleware::from_fn_with_state;
use axum::routing::{any, get};
use jiff::Timestamp;
use web::shop::assets;

pub use self::page::refusal;
use self::state::Setup;
use self::steps::Step;
use super::draft::Draft;
use super::opener::Opener;
use crate::CliError;

const STYLE_PATH: &str = "/setup/style.css";

/// Answers all requests while the shop is not open.
pub fn router(draft: Draft, opener: Opener) -> Router {
    let setup = Arc::new(Setup::new(draft, opener));
    let email = get(mail_server::show).post(mail_server::submit);
    let code = get(mail_check::show_code).post(mail_check::submit_code);
    let payments = get(payments::show).post(payments::submit);
    let proof = get(secret::show_proof).post(secret::submit_proof);
    Router::new()
        .route(Step::Shop.path(), get(shop::show).post(shop::submit))
        .route(Step::Email.path(), email)
        .route(mail_check::CODE_PATH, code)
        .route(Step::Payments.path(), payments)
        .route(Step::Legal.path(), get(legal::show).post(legal::submit))
        .route(Step::Backups.path(), get(secret::show))
        .route("/setup/backups/secret", get(secret::download))
        .route("/setup/backups/proof", proof)
        .route(place::PATH, get(place::show).post(place::submit))
        .route(Step::Open.path(), get(open::show).post(open::submit))
        .route_layer(from_fn_with_state(setup.clone(), entrance::guard))
        .route(entrance::PATH, get(entrance::show).post(entrance::begin))
        .route(STYLE_PATH, get(page::style))
        .route(assets::ROUTE, get(assets::serve))
        .fallback(page::not_open)
        .with_state(setup)
}

/// Answers the paths of the setup once the shop is open.
pub fn finished_router() -> Router {
    Router::new()
        .route(entrance::PATH, any(page::finished))
        .route("/setup/{*step}", any(page::finished))
        .route(STYLE_PATH, get(page::style))
}

/// Returns a new setup link. The previous link and its browser lose their access, also in a running process.
pub fn new_link(draft: &Draft) -> Result<String, CliError> {
    let token = link::issue(&draft.dir, Timestamp::now())?;
    let shop = draft.site.domain.url();
    Ok(format!("{shop}{}?token={token}", entrance::PATH))
}

/// Returns a new setup link, unless a browser is using the present one.
pub fn link_at_start(draft: &Draft) -> Result<Option<String>, CliError> {
    if link::Access::load(&draft.dir, Timestamp::now())?.is_in_use() {
        Ok(None)
    } else {
        new_link(draft).map(Some)
    }
}
