//! Handlers of the web service through which Apple Wallet updates passes.

use api_types::problem::{Problem, ProblemBody};
use api_types::wallet::{DeviceLog, DevicePushToken, UpdatedPasses, UpdatedSince};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode, header};
use services::wallet::updates::{self, PassCredentials, Registration};

use super::pass_file;
use crate::extract::{Json, PathTexts, Query};
use crate::{AppState, State};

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
    let pass = credentials(&pass_type, &id, &headers);
    Ok(
        match updates::register(&state, pass, &device, &body.push_token).await? {
            Registration::Created => StatusCode::CREATED,
            Registration::Renewed => StatusCode::OK,
        },
    )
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
    updates::unregister(&state, credentials(&pass_type, &id, &headers), &device).await?;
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
    Ok(
        match updates::updated_passes(&state, &pass_type, &device, query).await? {
            Some(passes) => axum::Json(passes).into_response(),
            None => StatusCode::NO_CONTENT.into_response(),
        },
    )
}

/// A ticket as it is now, for a phone that has it in Apple Wallet. If it has got another code since, its file is void: the new one is on
/// the order's page.
#[utoipa::path(get, path = "/api/apple-wallet/v1/passes/{pass_type}/{id}", tag = "apple wallet",
    params(("pass_type" = String, Path), ("id" = String, Path)),
    responses((status = 200, content_type = "application/vnd.apple.pkpass", body = Vec<u8>),
        (status = 304, description = "The pass is unchanged since `If-Modified-Since`"),
        (status = "4XX", body = ProblemBody)))]
pub async fn wallet_pass_show(
    State(state): State<AppState>,
    PathTexts(path): PathTexts<2>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let [pass_type, id] = path;
    let pass = credentials(&pass_type, &id, &headers);
    let since = headers.get(header::IF_MODIFIED_SINCE);
    let since = since.and_then(|value| value.to_str().ok());
    let latest = updates::latest_pass(
        &state,
        &state.wallet_pictures,
        &state.pass_versions,
        pass,
        since,
    )
    .await?;
    Ok(match latest {
        Some(pass) => (
            [(header::LAST_MODIFIED, pass.last_modified)],
            pass_file(pass.file),
        )
            .into_response(),
        None => (StatusCode::NOT_MODIFIED, crate::download::PRIVATE).into_response(),
    })
}

/// What a phone says about faults. It is in the node's log at the level `debug`.
#[utoipa::path(post, path = "/api/apple-wallet/v1/log", tag = "apple wallet", request_body = DeviceLog,
    responses((status = 200, description = "The lines were read"), (status = "4XX", body = ProblemBody)))]
pub async fn wallet_device_log(Json(body): Json<DeviceLog>) -> StatusCode {
    updates::log(&body);
    StatusCode::OK
}

fn credentials<'a>(
    pass_type: &'a str,
    serial_number: &'a str,
    headers: &'a HeaderMap,
) -> PassCredentials<'a> {
    let authorization = headers.get(header::AUTHORIZATION);
    PassCredentials {
        pass_type,
        serial_number,
        authorization: authorization.and_then(|value| value.to_str().ok()),
    }
}
