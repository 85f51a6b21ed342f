//! Handlers: wallet.

pub mod updates;

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::wallet::WalletLink;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::header;
use ledger::outcome::OrderPhase;
use services::auth::{Caller, Task};
use services::blocking;
use services::orders::FoundOrder;
use services::tickets::held::find_with_tickets;
use services::tickets::show::{find_any, find_visible};
use services::wallet::files::{Prepared, sign, sign_all};
use services::wallet::signing::unavailable;
use wallets::apple::{PASS_TYPE, PASSES_TYPE, bundle};
use wallets::google;

use crate::AppState;
use crate::extract::PathText;

/// A valid ticket as a file for Apple Wallet.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "application/vnd.apple.pkpass", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn ticket_apple_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let found = find_visible(&state, &caller, &id, Task::People).await?;
    state.check_delivered(&caller, found.ticket.order, &found.record)?;
    let ticket = Prepared::new(&state, &found).await?.for_apple()?;
    let [file] = sign(state.context.clone(), [ticket]).await?;
    Ok(download(PASS_TYPE, "ticket.pkpass", file))
}

/// The caller's valid tickets of a paid order for Apple Wallet: one as a file of its own, several in one file.
#[utoipa::path(get, path = "/api/v1/orders/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content((Vec<u8> = "application/vnd.apple.pkpass"), (Vec<u8> = "application/vnd.apple.pkpasses"))),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_apple_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let (found, record, holder) = find_with_tickets(&state, &id, &caller).await?;
    state.check_delivered(&caller, found.id(), &record)?;
    let tickets = match &found {
        FoundOrder::Open(order) if order.phase() == OrderPhase::Paid => {
            state.held_tickets(order, holder)?
        }
        _ => Vec::new(),
    };
    let mut prepared = Vec::with_capacity(tickets.len());
    for ticket in tickets {
        let found = find_any(&state, ticket).await?;
        if found.ticket.buyer != holder {
            // It was passed on this moment.
            continue;
        }
        match Prepared::new(&state, &found).await?.for_apple() {
            Err(problem) if problem.code() == Code::WALLET_UNAVAILABLE => return Err(problem),
            ticket => prepared.extend(ticket.ok()),
        }
    }
    let mut files = sign_all(state.context.clone(), prepared).await?;
    match files.len() {
        0 => Err(Problem::new(
            Code::NOT_PAID,
            "the order has no valid tickets",
        )),
        1 => Ok(download(PASS_TYPE, "ticket.pkpass", files.remove(0))),
        _ => Ok(download(PASSES_TYPE, "tickets.pkpasses", bundle(files))),
    }
}

/// The address with which a valid ticket is added to Google Wallet.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/google-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, body = WalletLink), (status = "4XX", body = ProblemBody)))]
pub async fn ticket_google_wallet(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let found = find_visible(&state, &caller, &id, Task::People).await?;
    state.check_delivered(&caller, found.ticket.order, &found.record)?;
    let ticket = Prepared::new(&state, &found).await?.valid()?;
    let link = blocking::run(move || {
        let account = state.google_wallet()?;
        let shop = state.config.shop.public_url.as_deref();
        let shop = shop.filter(|url| url.starts_with("https://"));
        let logo = state.house_of(&ticket.record).and_then(|house| house.logo);
        let logo = shop.zip(logo);
        let logo = logo.map(|(shop, logo)| format!("{shop}/api/v1/pictures/{}", text::id(logo.0)));
        let design = google::Design {
            language: ticket.language.code(),
            logo: logo.as_deref(),
            origin: shop,
        };
        Some(account.link(&ticket.content, &design, state.now_s()))
    });
    let url = link.await.flatten().ok_or_else(unavailable)?;
    let headers = [(header::CACHE_CONTROL, "private, no-store")];
    Ok((headers, axum::Json(WalletLink { url })).into_response())
}

pub(crate) fn download(kind: &'static str, name: &str, file: Vec<u8>) -> Response {
    let headers = [
        (header::CONTENT_TYPE, kind.to_owned()),
        (
            header::CONTENT_DISPOSITION,
            format!("attachment; filename=\"{name}\""),
        ),
        (header::CACHE_CONTROL, "private, no-store".to_owned()),
    ];
    (headers, file).into_response()
}
