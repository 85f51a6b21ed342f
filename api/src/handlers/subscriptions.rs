//! Handlers for outgoing webhooks.

use api_types::problem::{Problem, ProblemBody};
use api_types::subscriptions::{
    DeliveryLog, NewSubscription, QueuedMessage, ReplayRequest, ResendRequest, SubscriptionChange,
    SubscriptionList, SubscriptionSecret, SubscriptionView,
};
use http::{HeaderName, StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::idempotency::RequestKey;
use services::subscriptions::{manage, replay};

use crate::extract::{Json, PathText};
use crate::{AppState, State};

type Uncached<T> = ([(HeaderName, &'static str); 1], axum::Json<T>);

fn uncached<T>(answer: T) -> Uncached<T> {
    ([(header::CACHE_CONTROL, "no-store")], axum::Json(answer))
}

/// The webhooks of a house.
#[utoipa::path(get, path = "/api/v1/organizer/webhooks", tag = "webhooks",
    params(("Usher-House" = Option<String>, Header, description = "by default the caller's first house")),
    responses((status = 200, body = SubscriptionList), (status = "4XX", body = ProblemBody)))]
pub async fn subscriptions_list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<axum::Json<SubscriptionList>, Problem> {
    manage::list(&state, caller, chosen).await.map(axum::Json)
}

/// Creates a webhook, which gets the house's facts from now on.
#[utoipa::path(post, path = "/api/v1/organizer/webhooks", tag = "webhooks", request_body = NewSubscription,
    params(("Usher-House" = Option<String>, Header, description = "by default the caller's first house")),
    responses((status = 201, body = SubscriptionView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn subscription_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    RequestKey { key, .. }: RequestKey,
    Json(request): Json<NewSubscription>,
) -> Result<(StatusCode, axum::Json<SubscriptionView>), Problem> {
    let answer = manage::create(&state, caller, chosen, audit, key, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// A webhook with its status.
#[utoipa::path(get, path = "/api/v1/organizer/webhooks/{id}", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 200, body = SubscriptionView), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<SubscriptionView>, Problem> {
    manage::show(&state, caller, &id).await.map(axum::Json)
}

/// Changes, disables or enables a webhook.
#[utoipa::path(patch, path = "/api/v1/organizer/webhooks/{id}", tag = "webhooks", params(("id" = String, Path)),
    request_body = SubscriptionChange,
    responses((status = 200, body = SubscriptionView), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<SubscriptionChange>,
) -> Result<axum::Json<SubscriptionView>, Problem> {
    manage::change(&state, caller, audit, &id, request)
        .await
        .map(axum::Json)
}

/// Deletes a webhook with its delivery log.
#[utoipa::path(delete, path = "/api/v1/organizer/webhooks/{id}", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 204, description = "The webhook is deleted"), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    manage::delete(&state, caller, audit, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The secret or the public key with which the receiver verifies signatures.
#[utoipa::path(get, path = "/api/v1/organizer/webhooks/{id}/secret", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 200, body = SubscriptionSecret), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_secret(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<Uncached<SubscriptionSecret>, Problem> {
    manage::secret(&state, caller, audit, &id)
        .await
        .map(uncached)
}

/// Replaces the secret. For 24 hours, messages are signed with the old and the new one.
#[utoipa::path(post, path = "/api/v1/organizer/webhooks/{id}/secret/rotate", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 200, body = SubscriptionSecret), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_rotate(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    RequestKey { key, .. }: RequestKey,
    PathText(id): PathText,
) -> Result<Uncached<SubscriptionSecret>, Problem> {
    manage::rotate(&state, caller, audit, key, &id)
        .await
        .map(uncached)
}

/// Sends one message of the type `webhook.test`, also to a disabled webhook.
#[utoipa::path(post, path = "/api/v1/organizer/webhooks/{id}/test", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 202, body = QueuedMessage), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_test(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    RequestKey { key, .. }: RequestKey,
    PathText(id): PathText,
) -> Result<(StatusCode, axum::Json<QueuedMessage>), Problem> {
    let answer = replay::test(&state, caller, audit, key, &id).await?;
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}

/// Continues delivery from a time or a cursor: an earlier one repeats facts, a later one skips them.
#[utoipa::path(post, path = "/api/v1/organizer/webhooks/{id}/replay", tag = "webhooks", params(("id" = String, Path)),
    request_body = ReplayRequest,
    responses((status = 200, body = SubscriptionView), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn subscription_replay(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    RequestKey { key, .. }: RequestKey,
    PathText(id): PathText,
    Json(request): Json<ReplayRequest>,
) -> Result<axum::Json<SubscriptionView>, Problem> {
    replay::replay(&state, caller, audit, key, &id, request)
        .await
        .map(axum::Json)
}

/// Sends one fact again, at once and outside the order of the feed.
#[utoipa::path(post, path = "/api/v1/organizer/webhooks/{id}/resend", tag = "webhooks", params(("id" = String, Path)),
    request_body = ResendRequest,
    responses((status = 202, body = QueuedMessage), (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn subscription_resend(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    RequestKey { key, .. }: RequestKey,
    PathText(id): PathText,
    Json(request): Json<ResendRequest>,
) -> Result<(StatusCode, axum::Json<QueuedMessage>), Problem> {
    let answer = replay::resend(&state, caller, audit, key, &id, request).await?;
    Ok((StatusCode::ACCEPTED, axum::Json(answer)))
}

/// The latest attempts of a webhook.
#[utoipa::path(get, path = "/api/v1/organizer/webhooks/{id}/deliveries", tag = "webhooks", params(("id" = String, Path)),
    responses((status = 200, body = DeliveryLog), (status = "4XX", body = ProblemBody)))]
pub async fn subscription_deliveries(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<DeliveryLog>, Problem> {
    manage::deliveries(&state, caller, &id)
        .await
        .map(axum::Json)
}
