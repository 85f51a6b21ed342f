//! `GET /api/v1/tickets/{id}/apple-wallet` and `/google-wallet`, and `GET /api/v1/orders/{id}/apple-wallet`.

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::EventRecord;
use catalogue::text;
use http::header;
use ledger::outcome::OrderPhase;
use serde::Serialize;
use utoipa::ToSchema;
use wallets::apple::{self, PASS_TYPE, PASSES_TYPE, UpdateService, bundle};
use wallets::{Ticket, google};

use super::content::content;
use super::signing::unavailable;
use super::texts::labels;
use crate::auth::{Caller, Task};
use crate::blocking;
use crate::extract::PathText;
use crate::orders::FoundOrder;
use crate::problem::{Code, Problem};
use crate::state::AppState;
use crate::tickets::held::find_with_tickets;
use crate::tickets::show::{FoundTicket, find_any, find_visible};
use locale::Language;

/// Where phones ask for changes, behind the shop's address. It is in the files of all tickets, so it never changes.
const UPDATES: &str = "/api/apple-wallet";

#[derive(Serialize, ToSchema)]
pub struct WalletLink {
    /// Opens Google Wallet, which asks whether to add the ticket. The address contains the ticket.
    url: String,
}

/// A valid ticket as a file for Apple Wallet.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "application/vnd.apple.pkpass", body = Vec<u8>),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn apple_ticket(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let found = find_visible(&state, &caller, &id, Task::People).await?;
    state.check_delivered(&caller, found.ticket.order, &found.record)?;
    let ticket = Prepared::new(&state, &found).await?.for_apple()?;
    let [file] = sign(state, [ticket]).await?;
    Ok(download(PASS_TYPE, "ticket.pkpass", file))
}

/// The caller's valid tickets of a paid order for Apple Wallet: one as a file of its own, several in one file.
#[utoipa::path(get, path = "/api/v1/orders/{id}/apple-wallet", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content((Vec<u8> = "application/vnd.apple.pkpass"), (Vec<u8> = "application/vnd.apple.pkpasses"))),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn apple_order(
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
    let mut files = sign_all(state, prepared).await?;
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
    responses((status = 200, body = WalletLink), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn google_ticket(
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

/// Everything about a ticket that has to be read before it is signed.
pub(super) struct Prepared {
    pub content: Ticket,
    language: Language,
    record: Arc<EventRecord>,
    /// See [`super::token`].
    token: String,
}

impl Prepared {
    pub async fn new(state: &AppState, found: &FoundTicket) -> Result<Self, Problem> {
        let (content, language) = content(state, found).await?;
        Ok(Self {
            content,
            language,
            record: found.record.clone(),
            token: state.pass_tokens.token(found.ticket.id, found.revision),
        })
    }

    /// The same ticket for a phone whose code was replaced. It may be a stranger's, so it does not learn for whom the ticket is now.
    pub fn without_code(self, token: String) -> Self {
        let content = Ticket {
            is_void: true,
            holder: String::new(),
            ..self.content
        };
        Self {
            content,
            token,
            ..self
        }
    }

    fn valid(self) -> Result<Self, Problem> {
        match (self.content.is_void, self.content.code.is_empty()) {
            (true, _) => Err(Problem::new(Code::ORDER_OVER, "this ticket is void")),
            (false, true) => {
                let detail = "the box office has printed this ticket, and only the paper admits";
                Err(Problem::new(Code::TICKET_PRINTED, detail))
            }
            (false, false) => Ok(self),
        }
    }

    /// Codes in Apple Wallet stay as they are.
    fn for_apple(self) -> Result<Self, Problem> {
        let ticket = self.valid()?;
        match ticket.content.changing {
            Some(_) => {
                let detail = "the codes of this event change, which Apple Wallet cannot show";
                Err(Problem::new(Code::WALLET_UNAVAILABLE, detail))
            }
            None => Ok(ticket),
        }
    }
}

/// Signs one file for each ticket.
pub(super) async fn sign<const N: usize>(
    state: AppState,
    tickets: [Prepared; N],
) -> Result<[Vec<u8>; N], Problem> {
    let files = sign_all(state, tickets.into()).await?;
    let files = files.try_into();
    Ok(files.expect("there is a file for each ticket"))
}

async fn sign_all(state: AppState, tickets: Vec<Prepared>) -> Result<Vec<Vec<u8>>, Problem> {
    let signed = blocking::run(move || {
        let certificate = state.apple_wallet()?;
        let translations = Language::ALL.map(|language| (language.code(), labels(language)));
        let translations = translations
            .each_ref()
            .map(|(code, labels)| (*code, labels));
        let shop = state.config.shop.public_url.as_deref();
        // Phones accept no other service.
        let shop = shop.filter(|url| url.starts_with("https://"));
        let service = shop.map(|url| format!("{url}{UPDATES}"));
        let file = |ticket: &Prepared| {
            let colours = ticket.content.event.colours;
            let logo = state.house_of(&ticket.record).and_then(|house| house.logo);
            let read = |logo| state.backend.document(logo);
            let design = apple::Design {
                labels: &labels(ticket.language),
                translations: &translations,
                pictures: &state.wallet_pictures.get(colours, logo, read),
                updates: service.as_deref().map(|url| UpdateService {
                    url,
                    token: &ticket.token,
                }),
            };
            certificate.pass(&ticket.content, &design, state.now_s())
        };
        Some(tickets.iter().map(file).collect())
    });
    signed.await.flatten().ok_or_else(unavailable)
}

pub(super) fn download(kind: &'static str, name: &str, file: Vec<u8>) -> Response {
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
