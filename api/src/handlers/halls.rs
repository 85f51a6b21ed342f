//! Handlers for hall plans and pictures.

use api_types::halls::{
    ChartAnswer, ChartList, ListQuery, PictureAnswer, PlanQuery, UploadQuery, WayQuery,
};
use api_types::problem::{Problem, ProblemBody};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use charts::formats::Format;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::clients::Client;
use services::halls::show::{self, ExportedPlan};
use services::halls::{import, pictures, upload};

use crate::extract::{PathText, Query};
use crate::{AppState, State, extract, gzip};

/// Stores a hall plan. The body is our own format, a seating plan of pretix, a table (CSV or a workbook) or a drawing (SVG). The refusal of a
/// plan with faults lists them in `faults`, and with `plan=true` has the plan as it was understood in `plan`.
#[utoipa::path(post, path = "/api/v1/charts", tag = "halls",
    params(("format" = Option<String>, Query, pattern = "^(usher|pretix|csv|svg)$", description = "recognised from the body by default"),
        ("name" = Option<String>, Query, description = "for a plan that does not contain one"),
        ("stage" = Option<String>, Query, pattern = "^(top|bottom|left|right)$", description = "the side of the drawing at which the stage is; found in the plan by default"),
        ("check" = Option<bool>, Query, description = "only checks the plan"),
        ("plan" = Option<bool>, Query, description = "answers with the plan in Usher's own format as well"),
        ("Usher-House" = Option<String>, Header, description = "the house to which it belongs; by default the caller's first one")),
    request_body(content = String, content_type = "application/json"),
    responses((status = 201, body = ChartAnswer), (status = 200, description = "The plan is valid", body = ChartAnswer),
        (status = "4XX", body = ProblemBody)))]
pub async fn chart_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    Query(query): Query<UploadQuery>,
    request: Request,
) -> Result<Response, Problem> {
    let house = upload::authorize(&state, &caller, chosen)?;
    let (parts, body) = request.into_parts();
    let file = extract::body(&parts, body).await?;
    let answer = import::create(&state, house, client, &audit, query, file).await?;
    let Some(id) = &answer.chart_id else {
        return Ok(axum::Json(answer).into_response());
    };
    let location = [(header::LOCATION, format!("/api/v1/charts/{id}"))];
    Ok((StatusCode::CREATED, location, axum::Json(answer)).into_response())
}

/// The hall plans of the caller's houses, and those of published events. Operators see all.
#[utoipa::path(get, path = "/api/v1/charts", tag = "halls",
    params(("own" = Option<bool>, Query, description = "only those that the caller has uploaded, or uses for an event")),
    responses((status = 200, body = ChartList), (status = "4XX", body = ProblemBody)))]
pub async fn charts_list(
    State(state): State<AppState>,
    caller: Caller,
    client: Client,
    Query(query): Query<ListQuery>,
) -> Result<axum::Json<ChartList>, Problem> {
    services::halls::charts::list(&state, caller, client, query)
        .await
        .map(axum::Json)
}

/// Deletes a hall plan or a picture. Organizers delete their own ones that their house does not use; other houses that have uploaded
/// or used the same document keep it. Operators delete any that no event uses.
#[utoipa::path(delete, path = "/api/v1/charts/{id}", tag = "halls", params(("id" = String, Path)),
    responses((status = 204, description = "The document is deleted"),
        (status = "4XX", body = ProblemBody)))]
pub async fn chart_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    services::halls::charts::delete(&state, caller, audit, &id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The headers of a document with the id in its address.
pub(crate) const FOR_EVER: [(HeaderName, HeaderValue); 1] = [(
    header::CACHE_CONTROL,
    HeaderValue::from_static("public, max-age=31536000, immutable"),
)];

/// Stores a picture for an event: JPEG, PNG or WebP, at most 16 MiB. One above 1 MiB or 4000 pixels on a side is made smaller.
#[utoipa::path(post, path = "/api/v1/pictures", tag = "halls",
    params(("Usher-House" = Option<String>, Header, description = "the house to which it belongs; by default the caller's first one")),
    request_body(content = Vec<u8>, content_type = "image/jpeg"),
    responses((status = 201, body = PictureAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn picture_create(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    request: Request,
) -> Result<Response, Problem> {
    let house = upload::authorize_picture(&state, &caller, chosen)?;
    let (parts, body) = request.into_parts();
    let file = extract::body(&parts, body).await?;
    let answer = pictures::create(&state, house, client, &audit, file).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)).into_response())
}

/// A picture.
#[utoipa::path(get, path = "/api/v1/pictures/{id}", tag = "halls", params(("id" = String, Path)),
    responses((status = 200, content_type = "image/jpeg", body = Vec<u8>),
        (status = "4XX", body = ProblemBody)))]
pub async fn picture_show(
    State(state): State<AppState>,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let (content_type, picture) = pictures::read(&state, &id).await?;
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    Ok((FOR_EVER, headers, picture).into_response())
}

/// A hall plan. `Usher-Lost` lists what the format cannot express.
#[utoipa::path(get, path = "/api/v1/charts/{id}", tag = "halls",
    params(("id" = String, Path), ("format" = Option<String>, Query, pattern = "^(usher|pretix|csv|svg)$")),
    responses((status = 200, content_type = "application/json", body = String),
        (status = "4XX", body = ProblemBody)))]
pub async fn chart_show(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    Query(query): Query<PlanQuery>,
) -> Result<Response, Problem> {
    let ExportedPlan { format, text, lost } =
        show::export(&state, &state.exported_plans, client, &id, query).await?;
    let content_type = match format {
        Format::Usher | Format::Pretix => "application/json",
        Format::Csv => "text/csv; charset=utf-8",
        Format::Svg => "image/svg+xml",
    };
    let mut response = (FOR_EVER, text).into_response();
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(content_type));
    if let Ok(lost) = HeaderValue::try_from(&*lost) {
        headers.insert("usher-lost", lost);
    }
    Ok(response)
}

/// The hall as the map on the shop's page reads it, compressed with gzip unless `Accept-Encoding` excludes that.
#[utoipa::path(get, path = "/api/v1/charts/{id}/map", tag = "halls", params(("id" = String, Path)),
    responses((status = 200, body = serde_json::Value), (status = "4XX", body = ProblemBody)))]
pub async fn chart_map(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    request: HeaderMap,
) -> Result<Response, Problem> {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::VARY, "Accept-Encoding"),
    ];
    let map = show::gzipped_map(&state, client, &id).await?;
    let is_excluded = request.contains_key(header::ACCEPT_ENCODING) && !gzip::is_accepted(&request);
    Ok(match is_excluded {
        true => (FOR_EVER, headers, services::gzip::gunzip(&map)).into_response(),
        false => {
            let gzip = [(header::CONTENT_ENCODING, "gzip")];
            (FOR_EVER, headers, gzip, map).into_response()
        }
    })
}

/// The way from the door to a seat, as points in centimetres. Empty if the hall has no doors.
#[utoipa::path(get, path = "/api/v1/charts/{id}/way", tag = "halls",
    params(("id" = String, Path), ("seat" = String, Query, description = "id of a seat of an event in this hall")),
    responses((status = 200, body = Vec<Vec<i32>>), (status = "4XX", body = ProblemBody)))]
pub async fn chart_way(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    Query(WayQuery { seat }): Query<WayQuery>,
) -> Result<Response, Problem> {
    let way = show::way(&state, client, &id, seat).await?;
    Ok((FOR_EVER, axum::Json(way)).into_response())
}
