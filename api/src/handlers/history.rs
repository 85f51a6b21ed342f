//! Handlers of the read model: a buyer's orders and tickets, and an event's feed.

use api_types::history::{FeedQuery, FeedView, ListQuery, OrderList, TicketList};
use api_types::problem::{Problem, ProblemBody};
use axum::Json;
use services::auth::Caller;
use services::history::{feed, lists};

use crate::extract::{PathText, Query};
use crate::{AppState, State};

/// The changes of an event in one shard, for the people who run the event.
#[utoipa::path(get, path = "/api/v1/events/{id}/feed", tag = "events",
    params(("id" = String, Path), ("shard" = u16, Query, minimum = 1, maximum = 4095),
        ("from" = Option<u64>, Query, minimum = 0, maximum = 9007199254740991i64),
        ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = FeedView), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn feed(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
    Query(params): Query<FeedQuery>,
) -> Result<Json<FeedView>, Problem> {
    feed::feed(&state, caller, &event_id, params)
        .await
        .map(axum::Json)
}

/// The caller's orders.
#[utoipa::path(get, path = "/api/v1/orders", tag = "orders",
    params(("after" = Option<String>, Query, pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"), ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = OrderList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn orders_list(
    State(state): State<AppState>,
    caller: Caller,
    Query(params): Query<ListQuery>,
) -> Result<Json<OrderList>, Problem> {
    lists::orders(&state, caller, params).await.map(axum::Json)
}

/// The caller's tickets, also those that others have passed on to them.
#[utoipa::path(get, path = "/api/v1/tickets", tag = "tickets",
    params(("after" = Option<String>, Query, pattern = "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"), ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = TicketList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn tickets_list(
    State(state): State<AppState>,
    caller: Caller,
    Query(params): Query<ListQuery>,
) -> Result<Json<TicketList>, Problem> {
    lists::tickets(&state, caller, params).await.map(axum::Json)
}
