//! Handlers for transfers, returns, resale, store credit and seat changes.

use api_types::after_sale::{
    AcceptRequest, CreditList, CreditRequest, MoveAnswer, MoveQuery, MoveRequest, OfferLinkQuery,
    OfferList, OfferPreview, OfferRequest, OfferedTickets, ResaleRequest, ReseatingRequest,
    ReseatingView, ResoldTickets, ReturnRequest,
};
use api_types::orders::{OrderStatusAnswer, OrderView};
use api_types::problem::{Problem, ProblemBody};
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, StatusCode};
use services::after_sale::{credit, moves, offer_link, offers, resales, reseating, returns};
use services::auth::{AuditContext, Caller};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State, download};

/// The caller's credit.
#[utoipa::path(get, path = "/api/v1/credit", tag = "orders",
    responses((status = 200, body = CreditList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn credit_list(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<CreditList>, Problem> {
    credit::list(&state, caller).await.map(axum::Json)
}

/// Pays as much as possible of a held order with its buyer's credit. `price` is what is left. The credit returns if the order ends
/// unpaid, and with each ticket that is taken back. Staff can do this for orders of the box office.
#[utoipa::path(post, path = "/api/v1/orders/{id}/credit", tag = "orders", params(("id" = String, Path)),
    request_body = CreditRequest,
    responses((status = 200, body = OrderView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_credit(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<CreditRequest>,
) -> Result<axum::Json<OrderView>, Problem> {
    credit::spend(&state, caller, audit, &id, request)
        .await
        .map(axum::Json)
}

/// Gives tickets other seats or types, or exchanges them for another date. Their codes change, and the buyer gets a mail with the old and the new seats.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/move", tag = "orders",
    params(("id" = String, Path), ("check" = Option<bool>, Query, description = "moves nothing, and answers with the prices")),
    request_body = MoveRequest,
    responses((status = 200, body = MoveAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn order_move(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(MoveQuery { check }): Query<MoveQuery>,
    Json(request): Json<MoveRequest>,
) -> Result<axum::Json<MoveAnswer>, Problem> {
    moves::create(&state, caller, audit, &id, MoveQuery { check }, request)
        .await
        .map(axum::Json)
}

/// The pending transfer of an email's link. The recipient's token adds the tickets and the message.
#[utoipa::path(get, path = "/api/v1/ticket-offers/preview", tag = "tickets",
    params(("transfer" = String, Query, description = "as in the link")),
    responses((status = 200, body = OfferPreview), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_offer_preview(
    State(state): State<AppState>,
    Query(query): Query<OfferLinkQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let caller = state.caller(&headers).ok().map(|caller| caller.person);
    let preview = offer_link::preview(&state, caller, &query.transfer).await?;
    Ok((download::PRIVATE, axum::Json(preview)).into_response())
}

/// The offers to the caller.
#[utoipa::path(get, path = "/api/v1/ticket-offers", tag = "tickets",
    responses((status = 200, body = OfferList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_offers_list(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<OfferList>, Problem> {
    offers::list(&state, caller).await.map(axum::Json)
}

/// Offers tickets to another person, who gets a mail. They stay with their holder until they are accepted.
#[utoipa::path(post, path = "/api/v1/ticket-offers", tag = "tickets", request_body = OfferRequest,
    responses((status = 204, description = "Offered"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_offer_create(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<OfferRequest>,
) -> Result<StatusCode, Problem> {
    offers::create(&state, caller, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends offers: by the holder, or by the person to whom the tickets were offered.
#[utoipa::path(post, path = "/api/v1/ticket-offers/withdraw", tag = "tickets", request_body = OfferedTickets,
    responses((status = 204, description = "Withdrawn"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_offer_withdraw(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<OfferedTickets>,
) -> Result<StatusCode, Problem> {
    offers::withdraw(&state, caller, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Accepts tickets, all or none. From then on they are the caller's, with new codes, and a mail brings them.
#[utoipa::path(post, path = "/api/v1/ticket-offers/accept", tag = "tickets", request_body = AcceptRequest,
    responses((status = 204, description = "Accepted"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_offer_accept(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<AcceptRequest>,
) -> Result<StatusCode, Problem> {
    offers::accept(&state, caller, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Puts tickets on sale. They stay valid until somebody has bought them.
#[utoipa::path(post, path = "/api/v1/resales", tag = "tickets", request_body = ResaleRequest,
    responses((status = 204, description = "On sale"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_resale_create(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<ResaleRequest>,
) -> Result<StatusCode, Problem> {
    resales::create(&state, caller, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Takes tickets off the sale. That is not possible while somebody is buying the seat; `until` of the refusal says how long they have it.
#[utoipa::path(post, path = "/api/v1/resales/withdraw", tag = "tickets", request_body = ResoldTickets,
    responses((status = 204, description = "Withdrawn"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_resale_withdraw(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<ResoldTickets>,
) -> Result<StatusCode, Problem> {
    resales::withdraw(&state, caller, request).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Returns tickets, and begins the refund to the payment of their order. Repeating it returns nothing twice.
#[utoipa::path(post, path = "/api/v1/returns", tag = "tickets", request_body = ReturnRequest,
    responses((status = 202, body = OrderStatusAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn ticket_return(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<ReturnRequest>,
) -> Result<(StatusCode, axum::Json<OrderStatusAnswer>), Problem> {
    let answer = returns::create(&state, caller, request).await?;
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}

/// Proposes other seats for everybody who has one of these: at the same price or a higher one, side by side, and wheelchair places for
/// those who have one. Changes nothing.
#[utoipa::path(post, path = "/api/v1/events/{id}/reseating", tag = "orders", params(("id" = String, Path)),
    request_body = ReseatingRequest,
    responses((status = 200, body = ReseatingView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn reseating(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
    Json(request): Json<ReseatingRequest>,
) -> Result<axum::Json<ReseatingView>, Problem> {
    reseating::propose(&state, caller, &event_id, request)
        .await
        .map(axum::Json)
}
