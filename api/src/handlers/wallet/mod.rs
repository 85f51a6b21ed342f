//! Handlers for Apple Wallet and Google Wallet.

pub mod updates;

use after_sale::wallet::files::{self, ApplePasses};
use api_types::problem::Problem;
use api_types::wallet::BundleQuery;
use axum::response::{IntoResponse, Response};
use base::identity::Caller;
use wallets::apple::{PASS_TYPE, PASSES_TYPE};

use crate::{CoreState, download};

pub async fn ticket_apple_wallet(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let pass = files::apple_pass(state, &state.app.wallet_pictures, &caller, id).await?;
    Ok(pass_file(pass))
}

pub async fn order_apple_wallet(
    state: &CoreState,
    caller: Caller,
    id: &str,
    query: BundleQuery,
) -> Result<Response, Problem> {
    let passes = files::apple_passes(state, &state.app.wallet_pictures, &caller, id, query).await?;
    Ok(match passes {
        ApplePasses::Single(pass) => pass_file(pass),
        ApplePasses::Bundle(bundle) => download::attachment(PASSES_TYPE, "tickets.pkpasses", bundle),
    })
}

pub async fn ticket_google_wallet(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let link = files::google_link(state, &caller, id).await?;
    Ok((download::PRIVATE, axum::Json(link)).into_response())
}

fn pass_file(pass: Vec<u8>) -> Response {
    download::attachment(PASS_TYPE, "ticket.pkpass", pass)
}
