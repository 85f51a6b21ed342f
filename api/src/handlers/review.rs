//! Handlers for the fraud review.

use api_types::problem::{Problem, ProblemBody};
use api_types::review::{
    OrderReviews, ReviewAnswer, ReviewQuery, ReviewRequest, ReviewRulesChange, ReviewRulesView,
    ReviewTrial, ReviewTrialRequest,
};
use services::auth::{AuditContext, Caller};
use services::review::{decide, list, rules, trial};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State};

/// Delivers the tickets of orders later, or releases the orders. Both can be changed until the tickets have come.
#[utoipa::path(post, path = "/api/v1/events/{id}/review", tag = "review", params(("id" = String, Path)),
    request_body = ReviewRequest,
    responses((status = 200, body = ReviewAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn review_decide(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<ReviewRequest>,
) -> Result<axum::Json<ReviewAnswer>, Problem> {
    decide::decide(&state, caller, audit, &event_id, request)
        .await
        .map(axum::Json)
}

/// Orders that look like a reseller's. Nothing happens to them until somebody decides.
#[utoipa::path(get, path = "/api/v1/events/{id}/review", tag = "review",
    params(("id" = String, Path),
        ("skip" = Option<u16>, Query, minimum = 0, maximum = 1000, description = "groups of earlier pages")),
    responses((status = 200, body = OrderReviews), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn review_list(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
    Query(query): Query<ReviewQuery>,
) -> Result<axum::Json<OrderReviews>, Problem> {
    list::list(&state, &state.reviews, caller, &event_id, query)
        .await
        .map(axum::Json)
}

/// How much each sign counts.
#[utoipa::path(get, path = "/api/v1/events/{id}/review/rules", tag = "review", params(("id" = String, Path)),
    responses((status = 200, body = ReviewRulesView), (status = "4XX", body = ProblemBody)))]
pub async fn review_rules(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<ReviewRulesView>, Problem> {
    rules::show(&state, caller, &event_id).await.map(axum::Json)
}

/// Changes how much each sign counts, for all events of the house. Needs the role for everything.
#[utoipa::path(patch, path = "/api/v1/events/{id}/review/rules", tag = "review", params(("id" = String, Path)),
    request_body = ReviewRulesChange,
    responses((status = 200, body = ReviewRulesView), (status = "4XX", body = ProblemBody)))]
pub async fn review_rules_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<ReviewRulesChange>,
) -> Result<axum::Json<ReviewRulesView>, Problem> {
    rules::change(&state, caller, audit, &event_id, request)
        .await
        .map(axum::Json)
}

/// For each sign, how many orders of past events show it, and how many of these people came to the event. Changes nothing.
#[utoipa::path(post, path = "/api/v1/events/{id}/review/trial", tag = "review", params(("id" = String, Path)),
    request_body = ReviewTrialRequest,
    responses((status = 200, body = ReviewTrial), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn review_trial(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
    Json(request): Json<ReviewTrialRequest>,
) -> Result<axum::Json<ReviewTrial>, Problem> {
    trial::run(&state, caller, &event_id, request)
        .await
        .map(axum::Json)
}
