//! Handlers for QR codes and the keys that verify tickets.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use base::identity::Caller;
use http::header;
use sale::tickets::show;

use crate::{CoreState, download};

pub async fn ticket_qr(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    let svg = show::qr_svg(state, &caller, id).await?;
    Ok(([(header::CONTENT_TYPE, "image/svg+xml")], download::PRIVATE, svg).into_response())
}

pub async fn ticket_keys(state: &CoreState) -> Result<Response, Problem> {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=3600"),
    ];
    Ok((headers, state.ticket_keys.document()).into_response())
}
