//! Handler of the payment provider's webhooks.

use api_types::problem::{Code, Problem, ProblemBody};
use api_types::webhook::SandboxWebhookBody;
use axum::extract::Request;
use http::StatusCode;

use crate::extract::PathText;
use crate::{AppState, State, extract};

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
) -> Result<StatusCode, Problem> {
    if gateway != state.gateway.name() {
        return Err(Problem::new(Code::NOT_FOUND, "no such gateway"));
    }
    let (parts, body) = request.into_parts();
    let body = extract::body(&parts, body).await?;
    services::webhook::receive(&state, &parts.headers, &body).await?;
    Ok(StatusCode::OK)
}
