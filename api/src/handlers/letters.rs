//! Handler that sends an announcement to ticket holders.

use api_types::letters::{LetterView, NewLetter, NewLetterQuery};
use api_types::problem::Problem;
use back_office::letters::manage;
use base::auth::AuditContext;
use base::identity::Caller;
use http::StatusCode;

use crate::CoreState;

pub async fn letter_create(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    NewLetterQuery { check }: NewLetterQuery,
    request: NewLetter,
) -> Result<(StatusCode, axum::Json<LetterView>), Problem> {
    let view = manage::create(state, &caller, &audit, key, request, check).await?;
    let status = if check { StatusCode::OK } else { StatusCode::ACCEPTED };
    Ok((status, axum::Json(view)))
}
