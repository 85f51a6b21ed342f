//! Handler that sends an announcement to ticket holders.

use api_types::letters::{LetterView, NewLetter, NewLetterQuery};
use api_types::problem::Problem;
use http::StatusCode;
use services::auth::{AuditContext, Caller};
use services::letters::manage;

use crate::AppState;

pub async fn letter_create(
    state: &AppState,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    NewLetterQuery { check }: NewLetterQuery,
    request: NewLetter,
) -> Result<(StatusCode, axum::Json<LetterView>), Problem> {
    let view = manage::create(state, &caller, &audit, key, request, check).await?;
    let status = if check {
        StatusCode::OK
    } else {
        StatusCode::ACCEPTED
    };
    Ok((status, axum::Json(view)))
}
