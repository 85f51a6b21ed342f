//! Handler of the public organizer profile.

use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use base::houses::public::legal_texts;
use http::header;

use crate::CoreState;

pub async fn house_of_event(state: &CoreState, id: &str) -> Result<Response, Problem> {
    let texts = legal_texts(state, id)?;
    let headers = [(header::CACHE_CONTROL, "public, max-age=60")];
    Ok((headers, axum::Json(texts)).into_response())
}
