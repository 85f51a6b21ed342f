//! Handlers for Apple Wallet and Google Wallet.

pub mod updates;

use api_types::problem::{Problem, ProblemBody};
use api_types::wallet::{BundleQuery, WalletLink};
use axum::response::{IntoResponse, Response};
use services::auth::Caller;
use services::wallet::files::{self, ApplePasses};
use wallets::apple::{PASS_TYPE, PASSES_TYPE};

use crate::extract::{PathText, Query};
use crate::{AppState, State, download};

/// A valid ticket as a file for Apple Wallet.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "application/vnd.apple.pkpass", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn ticket_apple_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let pass = files::apple_pass(&state, &state.wallet_pictures, &caller, &id).await?;
    Ok(pass_file(pass))
}

/// The caller's valid tickets of a paid order for Apple Wallet: one as a file of its own, several in one file.
#[utoipa::path(get, path = "/api/v1/orders/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path), BundleQuery),
    responses((status = 200, content((Vec<u8> = "application/vnd.apple.pkpass"), (Vec<u8> = "application/vnd.apple.pkpasses"))),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_apple_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<BundleQuery>,
) -> Result<Response, Problem> {
    let passes = files::apple_passes(&state, &state.wallet_pictures, &caller, &id, query).await?;
    Ok(match passes {
        ApplePasses::Single(pass) => pass_file(pass),
        ApplePasses::Bundle(bundle) => {
            download::attachment(PASSES_TYPE, "tickets.pkpasses", bundle)
        }
    })
}

/// The address with which a valid ticket is added to Google Wallet.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/google-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, body = WalletLink), (status = "4XX", body = ProblemBody)))]
pub async fn ticket_google_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let link = files::google_link(&state, &caller, &id).await?;
    Ok((download::PRIVATE, axum::Json(link)).into_response())
}

fn pass_file(pass: Vec<u8>) -> Response {
    download::attachment(PASS_TYPE, "ticket.pkpass", pass)
}
