//! What phones with Apple Wallet ask for, as Apple's "Adding a Web Service to Update Passes" describes it: a phone registers for the
//! changes of a ticket, asks which tickets have changed after it was told that some have, and fetches them.
//!
//! The protocol lets a phone name a tag of what it has. The tag is a hash of everything that its tickets show, so the cluster has to
//! remember no times of changes.

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::wallet::{DeviceLog, DevicePushToken, UpdatedPasses, UpdatedSince};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use http::{HeaderMap, StatusCode, header};
use ledger::TicketId;
use locale::format::http_time;
use people::secrets::Purpose;
use people::{PeopleCommand, WalletPass};
use services::tickets::show::{FoundTicket, find_any};
use services::wallet::files::{Prepared, sign};
use services::wallet::notices::shown;
use services::wallet::updates::{
    DAY_MS, KEPT_DAYS, LOG_CHARS_MAX, LOG_LINES_MAX, PUSH_TOKEN_CHARS_MAX, check_type,
};
use sha2::{Digest, Sha256};
use wallets::apple::PASS_TYPE;

use crate::AppState;
use crate::extract::{Json, PathTexts, Query};
use crate::handlers::wallet::download;

/// A phone wants to know when a ticket in Apple Wallet changes.
#[utoipa::path(post, path = "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}/{id}", tag = "apple wallet",
    params(("device" = String, Path), ("pass_type" = String, Path), ("id" = String, Path)), request_body = DevicePushToken,
    responses((status = 200, description = "The phone is known"), (status = 201), (status = "4XX", body = ProblemBody)))]
pub async fn wallet_device_add(
    State(state): State<AppState>,
    PathTexts(path): PathTexts<3>,
    headers: HeaderMap,
    Json(body): Json<DevicePushToken>,
) -> Result<StatusCode, Problem> {
    let [device, pass_type, id] = path;
    let (found, _) = authorized(&state, &pass_type, &id, &headers).await?;
    let push_token = Some(&body.push_token).filter(|token| token.len() <= PUSH_TOKEN_CHARS_MAX);
    let push_token = push_token.and_then(|token| text::parse_hex(token));
    let push_token = push_token.filter(|token| !token.is_empty());
    let push_token =
        push_token.ok_or_else(|| Problem::field("pushToken", "up to 400 hexadecimal digits"))?;
    let (ticket, device) = (found.ticket.id, state.pass_tokens.device(&device));
    let known = read_people(&*state.backend, |people, _| {
        people.wallet_pass(device, ticket).is_some()
    });
    let details = &found.record.details;
    let end = details.ends_at.or(details.starts_at);
    let now = state.backend.now();
    let [after_event, without_date] = KEPT_DAYS.map(|days| days * DAY_MS);
    let until = end.map_or(now.plus_ms(without_date), |end| {
        end.max(now).plus_ms(after_event)
    });
    let secrets = &state.config.people;
    let pass = WalletPass {
        person: found.ticket.buyer,
        push_token: secrets.seal(Purpose::PushToken, state.random_bytes(), &push_token),
        shown: shown(&state, ticket).unwrap_or_default(),
        until,
    };
    let command = PeopleCommand::AddWalletPass {
        device,
        ticket,
        pass,
    };
    state.propose_people(command).await?;
    Ok(match known {
        true => StatusCode::OK,
        false => StatusCode::CREATED,
    })
}

/// A phone has removed a ticket from Apple Wallet.
#[utoipa::path(delete, path = "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}/{id}", tag = "apple wallet",
    params(("device" = String, Path), ("pass_type" = String, Path), ("id" = String, Path)),
    responses((status = 200, description = "The phone is forgotten"), (status = "4XX", body = ProblemBody)))]
pub async fn wallet_device_remove(
    State(state): State<AppState>,
    PathTexts(path): PathTexts<3>,
    headers: HeaderMap,
) -> Result<StatusCode, Problem> {
    let [device, pass_type, id] = path;
    let (found, _) = authorized(&state, &pass_type, &id, &headers).await?;
    let command = PeopleCommand::RemoveWalletPass {
        device: state.pass_tokens.device(&device),
        ticket: found.ticket.id,
    };
    state.propose_people(command).await?;
    Ok(StatusCode::OK)
}

/// The tickets on a phone, if one of them has changed. Apple Wallet sends no token here: the phone's id is its secret.
#[utoipa::path(get, path = "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}", tag = "apple wallet",
    params(("device" = String, Path), ("pass_type" = String, Path), UpdatedSince),
    responses((status = 200, body = UpdatedPasses), (status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn wallet_passes_updated(
    State(state): State<AppState>,
    PathTexts(path): PathTexts<2>,
    Query(query): Query<UpdatedSince>,
) -> Result<Response, Problem> {
    let [device, pass_type] = path;
    check_type(&state, &pass_type)?;
    let device = state.pass_tokens.device(&device);
    // As in `authorized`.
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(SYSTEM, deadline).await?;
    let tickets: Vec<TicketId> = read_people(&*state.backend, |people, _| {
        people.wallet_passes_on(device).collect()
    });
    let mut shards: Vec<_> = tickets.iter().map(|ticket| ticket.shard()).collect();
    shards.sort_unstable();
    shards.dedup();
    for shard in shards {
        state.backend.catch_up(shard, deadline).await?;
    }
    let mut hash = Sha256::new();
    for ticket in &tickets {
        hash.update(ticket.0.to_be_bytes());
        hash.update(shown(&state, *ticket).unwrap_or_default().to_be_bytes());
    }
    let last_updated = text::hex(&hash.finalize()[..8]);
    if tickets.is_empty() || query.passes_updated_since.as_ref() == Some(&last_updated) {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let answer = UpdatedPasses {
        serial_numbers: tickets.iter().map(|ticket| text::id(ticket.0)).collect(),
        last_updated,
    };
    Ok(axum::Json(answer).into_response())
}

/// A ticket as it is now, for a phone that has it in Apple Wallet. If it has got another code since, its file is void: the new one is on
/// the order's page.
#[utoipa::path(get, path = "/api/apple-wallet/v1/passes/{pass_type}/{id}", tag = "apple wallet",
    params(("pass_type" = String, Path), ("id" = String, Path)),
    responses((status = 200, content_type = "application/vnd.apple.pkpass", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn wallet_pass_show(
    State(state): State<AppState>,
    PathTexts(path): PathTexts<2>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let [pass_type, id] = path;
    let (found, revision) = authorized(&state, &pass_type, &id, &headers).await?;
    let ticket = Prepared::new(&state, &found).await?;
    let ticket = match revision == found.revision {
        true => ticket,
        false => ticket.without_code(state.pass_tokens.token(found.ticket.id, revision)),
    };
    let now = http_time(state.backend.now());
    let [file] = sign(state.context.clone(), [ticket]).await?;
    let headers = [(header::LAST_MODIFIED, now)];
    Ok((headers, download(PASS_TYPE, "ticket.pkpass", file)).into_response())
}

/// What a phone says about faults. It is in the node's log at the level `debug`.
#[utoipa::path(post, path = "/api/apple-wallet/v1/log", tag = "apple wallet", request_body = DeviceLog,
    responses((status = 200, description = "The lines were read"), (status = "4XX", body = ProblemBody)))]
pub async fn wallet_device_log(Json(body): Json<DeviceLog>) -> StatusCode {
    for line in body.logs.iter().take(LOG_LINES_MAX) {
        let line: String = line.chars().take(LOG_CHARS_MAX).collect();
        tracing::debug!(line, "a phone with Apple Wallet reports a fault");
    }
    StatusCode::OK
}

/// The ticket of a request, and the revision of its code that the phone has.
async fn authorized(
    state: &AppState,
    pass_type: &str,
    id: &str,
    headers: &HeaderMap,
) -> Result<(FoundTicket, u16), Problem> {
    check_type(state, pass_type)?;
    let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket");
    let id = text::parse_ticket(id).ok_or_else(unknown)?;
    let sent = headers.get(http::header::AUTHORIZATION);
    let sent = sent.and_then(|value| value.to_str().ok());
    let revision = state.pass_tokens.verify(id, sent)?;
    // Another node may have told the phone of a change that this one has not applied yet.
    for shard in [SYSTEM, id.shard()] {
        let deadline = state.config.limits.deadline;
        state.backend.catch_up(shard, deadline).await?;
    }
    Ok((find_any(state, id).await?, revision))
}
