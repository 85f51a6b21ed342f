//! Handler of the public state of a waiting list, which every visitor of a sold-out event reads.

use after_sale::standby::join;
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use http::header;

use crate::CoreState;

pub async fn standby_show(state: &CoreState, id: &str) -> Result<Response, Problem> {
    let list = join::show(state, id).await?;
    let headers = [(header::CACHE_CONTROL, "public, max-age=1")];
    Ok((headers, axum::Json(list)).into_response())
}
