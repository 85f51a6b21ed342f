//! Handlers for refunds that the box office has to pay out.

use api_types::debts::{DebtList, PayoutRequest};
use api_types::orders::RefundAnswer;
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::idempotency::RequestKey;
use services::office::{debts, payout};

use crate::extract::{Json, PathText};
use crate::{AppState, State, download};

/// Orders of the caller's events for which the box office has to pay out a refund.
#[utoipa::path(get, path = "/api/v1/organizer/debts", tag = "orders",
    params(("Usher-House" = Option<String>, Header, description = "only orders of this house")),
    responses((status = 200, body = DebtList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn list_debts(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<Response, Problem> {
    let list = debts::list(&state, caller, chosen).await?;
    Ok((download::PRIVATE, axum::Json(list)).into_response())
}

/// Records that the caller has paid out all that is owed for an order. It counts in the caller's till.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/payout", tag = "orders", params(("id" = String, Path)),
    request_body = PayoutRequest,
    responses((status = 200, body = RefundAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_payout(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Json(request): Json<PayoutRequest>,
) -> Result<axum::Json<RefundAnswer>, Problem> {
    payout::record(&state, caller, audit, key, &id, request)
        .await
        .map(axum::Json)
}
