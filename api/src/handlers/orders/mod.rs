//! Handlers that refund orders and change their answers.

pub mod pay;

use after_sale::holders::answers;
use api_types::orders::{AnswersRequest, AnswersView, RefundQuery, RefundRequest};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::office::refund;
use base::auth::AuditContext;
use base::idempotency::RequestKey;
use base::identity::{Caller, Role};
use http::{HeaderValue, StatusCode, header};

use crate::CoreState;

pub async fn order_refund(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    query: RefundQuery,
    request: RefundRequest,
) -> Result<Response, Problem> {
    let is_check = query.check;
    let answer = refund::refund(state, caller, audit, key, id, query, request).await?;
    if is_check {
        return Ok(axum::Json(answer).into_response());
    }
    let retry = [(header::RETRY_AFTER, HeaderValue::from_static("2"))];
    Ok((StatusCode::ACCEPTED, retry, axum::Json(answer)).into_response())
}

pub async fn order_answers_change(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: AnswersRequest,
) -> Result<AnswersView, Problem> {
    match caller.role {
        Role::Buyer => answers::change(state, caller, id, request).await,
        _ => back_office::office::answers::change(state, caller, audit, id, request).await,
    }
}
