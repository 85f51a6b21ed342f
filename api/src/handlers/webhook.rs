//! Handlers: webhook.

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::webhook::SandboxWebhookBody;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use payments::{Notice, WebhookRequest};
use services::input::BODY_BYTES_MAX;
use services::webhook::{record_payment, refunds};

use crate::extract::PathText;
use crate::{AppState, extract};

/// Accepts a notification of the payment provider, in the provider's own format and with its own signature. The sandbox's are
/// described here.
#[utoipa::path(post, path = "/webhooks/payments/{gateway}", tag = "payments",
    params(("gateway" = String, Path),
        ("Usher-Signature" = Option<String>, Header, description = "of the sandbox: `t=SECONDS,v1=HMAC`")),
    request_body(content = SandboxWebhookBody, content_type = "application/json"),
    responses((status = 200), (status = "4XX", body = ProblemBody),
        (status = 503, body = ProblemBody)))]
pub async fn webhook(
    State(state): State<AppState>,
    PathText(gateway): PathText,
    request: Request,
) -> Result<Response, Problem> {
    if gateway != state.gateway.name() {
        return Err(Problem::new(Code::NOT_FOUND, "no such gateway"));
    }
    let (parts, body) = request.into_parts();
    let body = extract::bytes(&parts.headers, body, BODY_BYTES_MAX).await?;
    let notice = state.gateway.read_webhook(WebhookRequest {
        headers: &parts.headers,
        body: &body,
        now: state.backend.now(),
    });
    let notice = notice.map_err(|error| {
        let problem = Problem::new(Code::WEBHOOK_INVALID, error.reason);
        match error.field {
            Some(field) => problem.at(field),
            None => problem,
        }
    })?;
    match notice {
        Notice::Payment(notice) => record_payment(&state, &notice).await?,
        Notice::RefundFailed(failed) => refunds::fail(&state, failed).await?,
        Notice::Alarm { about, what } => {
            state.metrics.payments.count_alarm();
            tracing::error!(payment = about, what, "the payment provider reports");
        }
        Notice::Irrelevant => {}
    }
    Ok(StatusCode::OK.into_response())
}
