//! Handlers for sign-in, sessions, passkeys and profiles.

use api_types::accounts::{
    CodeAnswer, CodeRequest, MailList, MeView, NewPasskey, NewPasskeyOptions, PasskeySignIn,
    PasskeyView, PersonData, ProfileChange, RenewalRequest, SignInOptions, SignInRequest,
    StartedSession,
};
use api_types::problem::{Problem, ProblemBody};
use http::{Extensions, HeaderMap, StatusCode};
use services::accounts::codes::{self, Requester};
use services::accounts::{dev_mails, me, passkeys, sessions};
use services::auth::Caller;
use services::clients::Client;

use crate::extract::{IdempotencyKey, Json, PathText, challenge_response};
use crate::{AppState, State};

/// Sends a code to an address. The answer does not depend on whether the address is known.
#[utoipa::path(post, path = "/api/v1/signin/codes", tag = "accounts", request_body = CodeRequest,
    responses((status = 202, body = CodeAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn code_request(
    State(state): State<AppState>,
    IdempotencyKey(key): IdempotencyKey,
    Client(client): Client,
    headers: HeaderMap,
    extensions: Extensions,
    Json(request): Json<CodeRequest>,
) -> Result<(StatusCode, axum::Json<CodeAnswer>), Problem> {
    let requester = Requester {
        client,
        response: challenge_response(&headers),
    };
    let count = || {
        state
            .clients
            .request_code(&extensions, &headers, state.backend.now())
    };
    let answer = codes::send(&state, &state.challenges, requester, count, key, request).await?;
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}

/// The mails in the outbox. Development only.
#[utoipa::path(get, path = "/dev/mails", tag = "development",
    responses((status = 200, body = MailList), (status = "4XX", body = ProblemBody)))]
pub async fn dev_mails(State(state): State<AppState>) -> Result<axum::Json<MailList>, Problem> {
    dev_mails::list(&state).await.map(axum::Json)
}

/// The caller's profile.
#[utoipa::path(get, path = "/api/v1/me", tag = "accounts",
    responses((status = 200, body = MeView), (status = "4XX", body = ProblemBody)))]
pub async fn me_show(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<MeView>, Problem> {
    me::show(&state, caller).await.map(axum::Json)
}

/// Changes the caller's profile.
#[utoipa::path(patch, path = "/api/v1/me", tag = "accounts", request_body = ProfileChange,
    responses((status = 200, body = MeView), (status = "4XX", body = ProblemBody)))]
pub async fn me_change(
    State(state): State<AppState>,
    caller: Caller,
    Json(change): Json<ProfileChange>,
) -> Result<axum::Json<MeView>, Problem> {
    me::change(&state, caller, change).await.map(axum::Json)
}

/// Everything that is stored about the caller, except what box offices have written about their orders.
#[utoipa::path(get, path = "/api/v1/me/data", tag = "accounts",
    responses((status = 200, body = PersonData), (status = "4XX", body = ProblemBody)))]
pub async fn me_data(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<PersonData>, Problem> {
    me::data(&state, caller).await.map(axum::Json)
}

/// Erases the caller's personal data and ends all of their sessions. Orders and tickets remain valid, and addresses on invoices stay
/// as long as the law of keeping books requires. Staff and members of houses who have a passkey must have signed in with it.
#[utoipa::path(delete, path = "/api/v1/me", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn me_erase(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::erase(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends the session to which the caller's token belongs. The token of a buyer stays valid until it expires.
#[utoipa::path(delete, path = "/api/v1/me/session", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn sign_out(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::sign_out(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends all sessions of the caller. Tokens of buyers stay valid until they expire.
#[utoipa::path(delete, path = "/api/v1/me/sessions", tag = "accounts",
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn sign_out_everywhere(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    me::sign_out_everywhere(&state, caller).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Starts a session with a code.
#[utoipa::path(post, path = "/api/v1/signin/sessions", tag = "accounts", request_body = SignInRequest,
    responses((status = 201, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn session_start(
    State(state): State<AppState>,
    IdempotencyKey(key): IdempotencyKey,
    Json(request): Json<SignInRequest>,
) -> Result<(StatusCode, axum::Json<StartedSession>), Problem> {
    let answer = sessions::start(&state, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Gets a new token for a session.
#[utoipa::path(post, path = "/api/v1/sessions/renewals", tag = "accounts", request_body = RenewalRequest,
    responses((status = 200, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn session_renew(
    State(state): State<AppState>,
    Json(request): Json<RenewalRequest>,
) -> Result<axum::Json<StartedSession>, Problem> {
    sessions::renew(&state, request).await.map(axum::Json)
}

/// Begins signing in with a passkey.
#[utoipa::path(post, path = "/api/v1/signin/passkeys/options", tag = "accounts",
    responses((status = 200, body = SignInOptions), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_sign_in_options(
    State(state): State<AppState>,
) -> Result<axum::Json<SignInOptions>, Problem> {
    passkeys::sign_in_options(&state).await.map(axum::Json)
}

/// Starts a session with a passkey.
#[utoipa::path(post, path = "/api/v1/signin/passkeys", tag = "accounts", request_body = PasskeySignIn,
    responses((status = 201, body = StartedSession), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_sign_in(
    State(state): State<AppState>,
    Json(request): Json<PasskeySignIn>,
) -> Result<(StatusCode, axum::Json<StartedSession>), Problem> {
    let answer = passkeys::sign_in(&state, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Begins adding a passkey.
#[utoipa::path(post, path = "/api/v1/me/passkeys/options", tag = "accounts",
    responses((status = 200, body = NewPasskeyOptions), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_add_options(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<NewPasskeyOptions>, Problem> {
    passkeys::add_options(&state, caller).await.map(axum::Json)
}

/// Adds a passkey. Staff and members of houses who have one already must have signed in with a passkey.
#[utoipa::path(post, path = "/api/v1/me/passkeys", tag = "accounts", request_body = NewPasskey,
    responses((status = 201, body = PasskeyView), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_add(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<NewPasskey>,
) -> Result<(StatusCode, axum::Json<PasskeyView>), Problem> {
    let answer = passkeys::add(&state, caller, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Removes a passkey. Staff and members of houses must have signed in with a passkey.
#[utoipa::path(delete, path = "/api/v1/me/passkeys/{id}", tag = "accounts", params(("id" = String, Path)),
    responses((status = 204), (status = "4XX", body = ProblemBody)))]
pub async fn passkey_remove(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    passkeys::remove(&state, caller, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}
