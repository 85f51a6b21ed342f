//! Handlers that start, resume and abandon the payment of an order.

use api_types::orders::{PayAnswer, PayRequest, ResumeRequest};
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use services::auth::Caller;
use services::orders::pay::{self, PayOutcome};

use crate::extract::{Json, PathText};
use crate::{AppState, State};

/// Pays an order, or gets the tickets of one that costs nothing. A repeated request returns the outcome.
#[utoipa::path(post, path = "/api/v1/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    request_body = PayRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<PayRequest>,
) -> Result<Response, Problem> {
    pay::pay(&state, caller, &id, request).await.map(respond)
}

/// Continues a payment after the buyer has confirmed it or refused to. The provider is asked for the outcome.
#[utoipa::path(post, path = "/api/v1/orders/{id}/pay/resume", tag = "orders", params(("id" = String, Path)),
    request_body = ResumeRequest,
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay_resume(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<ResumeRequest>,
) -> Result<Response, Problem> {
    pay::resume(&state, caller, &id, request).await.map(respond)
}

/// Cancels a payment that waits for its buyer. The seats stay held, and the order can be paid in another way.
#[utoipa::path(delete, path = "/api/v1/orders/{id}/pay", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = PayAnswer), (status = 202, body = PayAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn order_pay_abandon(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    pay::abandon(&state, caller, &id).await.map(respond)
}

/// Renders the outcome of a payment, online or at the box office.
pub(crate) fn respond(outcome: PayOutcome) -> Response {
    let answer = |status: &'static str, ticket_ids, action| {
        axum::Json(PayAnswer {
            status: status.into(),
            ticket_ids,
            action,
        })
    };
    match outcome {
        PayOutcome::Paid { ticket_ids } => answer("paid", ticket_ids, None).into_response(),
        PayOutcome::Pending => answer("pending", Vec::new(), None).into_response(),
        PayOutcome::ActionRequired(action) => {
            let answer = answer("action_required", Vec::new(), action);
            (StatusCode::ACCEPTED, answer).into_response()
        }
        PayOutcome::Processing => {
            let retry = [(header::RETRY_AFTER, HeaderValue::from_static("2"))];
            let answer = answer("processing", Vec::new(), None);
            (StatusCode::ACCEPTED, retry, answer).into_response()
        }
    }
}
