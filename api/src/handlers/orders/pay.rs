//! Handlers that start, resume and abandon the payment of an order.

use api_types::orders::{PayAnswer, PayRequest, ResumeRequest};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use base::identity::Caller;
use http::{HeaderValue, StatusCode, header};
use sale::checkout::pay::{self, PayOutcome};

use crate::CoreState;

pub async fn order_pay(
    state: &CoreState,
    caller: Caller,
    id: &str,
    key: Option<String>,
    request: PayRequest,
) -> Result<Response, Problem> {
    pay::pay(state, caller, id, key, request).await.map(respond)
}

pub async fn order_pay_resume(
    state: &CoreState,
    caller: Caller,
    id: &str,
    request: ResumeRequest,
) -> Result<Response, Problem> {
    pay::resume(state, caller, id, request).await.map(respond)
}

pub async fn order_pay_abandon(state: &CoreState, caller: Caller, id: &str) -> Result<Response, Problem> {
    pay::abandon(state, caller, id).await.map(respond)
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
