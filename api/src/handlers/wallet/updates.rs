//! Handlers of the web service through which Apple Wallet updates passes.

use after_sale::wallet::updates::{self, PassCredentials, Registration};
use api_types::problem::Problem;
use api_types::wallet::{DeviceLog, DevicePushToken, UpdatedSince};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode, header};

use super::pass_file;
use crate::CoreState;

pub async fn wallet_device_add(
    state: &CoreState,
    device: &str,
    pass_type: &str,
    id: &str,
    headers: &HeaderMap,
    body: DevicePushToken,
) -> Result<StatusCode, Problem> {
    let pass = credentials(pass_type, id, headers);
    Ok(match updates::register(state, pass, device, &body.push_token).await? {
        Registration::Created => StatusCode::CREATED,
        Registration::Renewed => StatusCode::OK,
    })
}

pub async fn wallet_device_remove(
    state: &CoreState,
    device: &str,
    pass_type: &str,
    id: &str,
    headers: &HeaderMap,
) -> Result<(), Problem> {
    updates::unregister(state, credentials(pass_type, id, headers), device).await
}

pub async fn wallet_passes_updated(
    state: &CoreState,
    device: &str,
    pass_type: &str,
    query: UpdatedSince,
) -> Result<Response, Problem> {
    Ok(match updates::updated_passes(state, pass_type, device, query).await? {
        Some(passes) => axum::Json(passes).into_response(),
        None => StatusCode::NO_CONTENT.into_response(),
    })
}

pub async fn wallet_pass_show(
    state: &CoreState,
    pass_type: &str,
    id: &str,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let pass = credentials(pass_type, id, headers);
    let since = headers.get(header::IF_MODIFIED_SINCE);
    let since = since.and_then(|value| value.to_str().ok());
    let latest = updates::latest_pass(state, &state.app.wallet_pictures, &state.app.pass_versions, pass, since).await?;
    Ok(match latest {
        Some(pass) => ([(header::LAST_MODIFIED, pass.last_modified)], pass_file(pass.file)).into_response(),
        None => (StatusCode::NOT_MODIFIED, crate::download::PRIVATE).into_response(),
    })
}

pub async fn wallet_device_log(_: &CoreState, body: DeviceLog) -> Result<(), Problem> {
    updates::log(&body);
    Ok(())
}

fn credentials<'a>(pass_type: &'a str, serial_number: &'a str, headers: &'a HeaderMap) -> PassCredentials<'a> {
    let authorization = headers.get(header::AUTHORIZATION);
    PassCredentials {
        pass_type,
        serial_number,
        authorization: authorization.and_then(|value| value.to_str().ok()),
    }
}
