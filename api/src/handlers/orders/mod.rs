//! Handlers that show, change and refund orders.

pub mod pay;

use api_types::orders::{
    AnswersRequest, AnswersView, NamesRequest, OrderView, RefundAnswer, RefundQuery, RefundRequest,
    ShowQuery, TicketTypesRequest,
};
use api_types::problem::{Problem, ProblemBody};
use api_types::reserve::BuyerChangeRequest;
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use services::auth::{AuditContext, Caller, Role};
use services::idempotency::RequestKey;
use services::input;
use services::orders::answers::names;
use services::orders::{answers, refund, show, ticket_types};
use services::reserve::change_buyer;

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State, extract};

/// Without a body the whole order is refunded.
async fn read_refund(request: Request) -> Result<RefundRequest, Problem> {
    let (parts, body) = request.into_parts();
    let body = extract::body(&parts, body).await?;
    match body.is_empty() || &*body == b"null" {
        true => Ok(RefundRequest::default()),
        false => input::parse(&body),
    }
}

/// Refunds an order, single tickets of it, an amount, or credit. Repeating the refund of tickets starts no second one.
#[utoipa::path(post, path = "/api/v1/orders/{id}/refund", tag = "orders",
    params(("id" = String, Path), ("check" = Option<bool>, Query, description = "refunds nothing, and answers with 200 and the parts")),
    request_body = Option<RefundRequest>,
    responses((status = 200, body = RefundAnswer), (status = 202, body = RefundAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_refund(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    PathText(id): PathText,
    Query(query): Query<RefundQuery>,
    request: Request,
) -> Result<Response, Problem> {
    let (is_check, request) = (query.check, read_refund(request).await?);
    let answer = refund::refund(&state, caller, audit, key, &id, query, request).await?;
    if is_check {
        return Ok(axum::Json(answer).into_response());
    }
    let retry = [(header::RETRY_AFTER, HeaderValue::from_static("2"))];
    Ok((StatusCode::ACCEPTED, retry, axum::Json(answer)).into_response())
}

/// An order, for its buyer and for the people who run its event.
#[utoipa::path(get, path = "/api/v1/orders/{id}", tag = "orders",
    params(("id" = String, Path), ("consistency" = Option<String>, Query, pattern = "^(local|linearizable)$")),
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody)))]
pub async fn order_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Query(query): Query<ShowQuery>,
) -> Result<axum::Json<OrderView>, Problem> {
    show::show(&state, caller, &id, query).await.map(axum::Json)
}

/// Sets the ticket type of each seat, and with it the price. Possible until the payment begins. Organizers do it for orders of the box
/// office.
#[utoipa::path(post, path = "/api/v1/orders/{id}/ticket-types", tag = "orders", params(("id" = String, Path)),
    request_body = TicketTypesRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody)))]
pub async fn order_ticket_types(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<TicketTypesRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    ticket_types::set(&state, caller, &id, request)
        .await
        .map(axum::Json)
}

/// What is asked for the tickets of an order, and what was answered. The recipient of a transfer gets only their own tickets.
#[utoipa::path(get, path = "/api/v1/orders/{id}/answers", tag = "orders", params(("id" = String, Path)),
    responses((status = 200, body = AnswersView), (status = "4XX", body = ProblemBody)))]
pub async fn order_answers(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<AnswersView>, Problem> {
    answers::by_holder::show(&state, caller, &id)
        .await
        .map(axum::Json)
}

/// Answers for the tickets of an order, until the event begins. The payment needs all answers that are not optional.
///
/// Staff can change the answers of all holders at any time, and can leave required ones open.
#[utoipa::path(patch, path = "/api/v1/orders/{id}/answers", tag = "orders", params(("id" = String, Path)),
    request_body = AnswersRequest,
    responses((status = 200, body = AnswersView), (status = "4XX", body = ProblemBody)))]
pub async fn order_answers_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<AnswersRequest>,
) -> Result<axum::Json<AnswersView>, Problem> {
    let changed = match caller.role {
        Role::Buyer => answers::by_holder::change(&state, caller, &id, request).await,
        _ => answers::by_staff::change(&state, caller, audit, &id, request).await,
    };
    changed.map(axum::Json)
}

/// Changes the names on the tickets of a reserved or paid order. The tickets keep their holders and their codes.
#[utoipa::path(patch, path = "/api/v1/organizer/orders/{id}/names", tag = "orders", params(("id" = String, Path)),
    request_body = NamesRequest,
    responses((status = 204, description = "Changed"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_names(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<NamesRequest>,
) -> Result<StatusCode, Problem> {
    names::change(&state, caller, audit, &id, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Gives a held order to another account, with its seats, ticket types, voucher, answers and invoice address. The answer is the order of
/// the new buyer, which has another id. Credit stays with the present buyer, whose turn in a waiting room ends.
#[utoipa::path(post, path = "/api/v1/orders/{id}/buyer", tag = "orders", params(("id" = String, Path)),
    request_body = BuyerChangeRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_buyer(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
    Json(request): Json<BuyerChangeRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    change_buyer::change(&state, caller, &id, request)
        .await
        .map(axum::Json)
}
