//! Handlers for organizer profiles and members.

use api_types::houses::{
    HouseChange, HouseTexts, HouseView, InvitationRequest, MemberChange, MemberList, MemberView,
    ShowQuery,
};
use api_types::problem::{Problem, ProblemBody};
use http::{StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::houses::{legal_texts, members, own};

use crate::extract::{Json, PathText, Query};
use crate::{AppState, State};

/// The members of the house.
#[utoipa::path(get, path = "/api/v1/house/members", tag = "houses",
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = MemberList), (status = "4XX", body = ProblemBody)))]
pub async fn members_list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<axum::Json<MemberList>, Problem> {
    members::list(&state, caller, chosen).await.map(axum::Json)
}

/// Invites somebody by e-mail. The invitation holds as soon as the owner of the address signs in. Repeating it changes nothing.
#[utoipa::path(post, path = "/api/v1/house/members", tag = "houses", request_body = InvitationRequest,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 201, body = MemberView), (status = "4XX", body = ProblemBody)))]
pub async fn member_invite(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    Json(request): Json<InvitationRequest>,
) -> Result<(StatusCode, axum::Json<MemberView>), Problem> {
    let answer = members::invite(&state, caller, chosen, audit, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Gives a member another role.
#[utoipa::path(patch, path = "/api/v1/house/members/{id}", tag = "houses", request_body = MemberChange,
    params(("id" = String, Path), ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = MemberView), (status = "4XX", body = ProblemBody)))]
pub async fn member_change(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<MemberChange>,
) -> Result<axum::Json<MemberView>, Problem> {
    members::change(&state, caller, chosen, audit, &id, request)
        .await
        .map(axum::Json)
}

/// Removes a member, who loses access with the next request. Everybody can leave a house.
#[utoipa::path(delete, path = "/api/v1/house/members/{id}", tag = "houses",
    params(("id" = String, Path), ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 204, description = "The person is no member"), (status = "4XX", body = ProblemBody)))]
pub async fn member_remove(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    members::remove(&state, caller, chosen, audit, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The caller's house, and what the caller may do there.
#[utoipa::path(get, path = "/api/v1/house", tag = "houses",
    params(("event_id" = Option<String>, Query, description = "the house that runs this event"),
        ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = HouseView), (status = "4XX", body = ProblemBody)))]
pub async fn house_show(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<ShowQuery>,
) -> Result<axum::Json<HouseView>, Problem> {
    own::show(&state, caller, chosen, query)
        .await
        .map(axum::Json)
}

/// Changes what the house says about itself. Refused if somebody else has changed it since it was read.
#[utoipa::path(patch, path = "/api/v1/house", tag = "houses", request_body = HouseChange,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = HouseView), (status = "4XX", body = ProblemBody)))]
pub async fn house_change(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    Json(request): Json<HouseChange>,
) -> Result<axum::Json<HouseView>, Problem> {
    own::change(&state, caller, chosen, audit, request)
        .await
        .map(axum::Json)
}

/// What the house of an event says about itself.
#[utoipa::path(get, path = "/api/v1/events/{id}/house", tag = "houses", params(("id" = String, Path)),
    responses((status = 200, body = HouseTexts), (status = "4XX", body = ProblemBody)))]
pub async fn house_of_event(
    State(state): State<AppState>,
    PathText(id): PathText,
) -> Result<
    (
        [(http::HeaderName, &'static str); 1],
        axum::Json<HouseTexts>,
    ),
    Problem,
> {
    let texts = legal_texts(&state, &id)?;
    let headers = [(header::CACHE_CONTROL, "public, max-age=60")];
    Ok((headers, axum::Json(texts)))
}
