//! Handlers for hall plans and pictures.

use api_types::halls::{PictureAnswer, PlanQuery, UploadQuery, WayQuery};
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::halls::{copies, import, pictures, upload};
use base::auth::{AuditContext, ChosenHouse};
use base::clients::Client;
use base::identity::Caller;
use bytes::Bytes;
use charts::formats::Format;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use sale::events::hall::{self, ExportedPlan};

use crate::arguments::Upload;
use crate::{CoreState, gzip};

pub async fn chart_create(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    query: UploadQuery,
    file: Upload<'_>,
) -> Result<Response, Problem> {
    let house = upload::authorize(state, &caller, chosen)?;
    let file = file.read().await?;
    let answer = import::create(state, house, client, &audit, query, file).await?;
    let Some(id) = &answer.chart_id else {
        return Ok(axum::Json(answer).into_response());
    };
    let location = [(header::LOCATION, format!("/api/v1/charts/{id}"))];
    Ok((StatusCode::CREATED, location, axum::Json(answer)).into_response())
}

/// The headers of a document with the id in its address.
pub(crate) const FOR_EVER: [(HeaderName, HeaderValue); 1] = [(
    header::CACHE_CONTROL,
    HeaderValue::from_static("public, max-age=31536000, immutable"),
)];

pub async fn picture_create(
    state: &CoreState,
    caller: Caller,
    chosen: ChosenHouse,
    Client(client): Client,
    audit: AuditContext,
    file: Upload<'_>,
) -> Result<PictureAnswer, Problem> {
    let house = upload::authorize_picture(state, &caller, chosen)?;
    let file = file.read().await?;
    pictures::create(state, house, client, &audit, file).await
}

pub async fn picture_show(state: &CoreState, id: &str) -> Result<Response, Problem> {
    let original = sale::events::pictures::read(state, id).await?;
    Ok(picture_response(original))
}

pub async fn picture_copy(state: &CoreState, id: &str, size: &str) -> Result<Response, Problem> {
    let copy = copies::read(state, &state.app.picture_copies, id, size).await?;
    Ok(picture_response(copy))
}

fn picture_response((content_type, picture): (&'static str, Bytes)) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (FOR_EVER, headers, picture).into_response()
}

pub async fn chart_show(
    state: &CoreState,
    Client(client): Client,
    id: &str,
    query: PlanQuery,
) -> Result<Response, Problem> {
    let ExportedPlan { format, text, lost } = hall::export(state, &state.app.exported_plans, client, id, query).await?;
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

pub async fn chart_map(
    state: &CoreState,
    Client(client): Client,
    id: &str,
    request: &HeaderMap,
) -> Result<Response, Problem> {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::VARY, "Accept-Encoding"),
    ];
    let map = hall::gzipped_map(state, client, id).await?;
    let is_excluded = request.contains_key(header::ACCEPT_ENCODING) && !gzip::is_accepted(request);
    Ok(if is_excluded {
        (FOR_EVER, headers, base::gzip::gunzip(&map)).into_response()
    } else {
        let gzip = [(header::CONTENT_ENCODING, "gzip")];
        (FOR_EVER, headers, gzip, map).into_response()
    })
}

pub async fn chart_way(
    state: &CoreState,
    Client(client): Client,
    id: &str,
    WayQuery { seat }: WayQuery,
) -> Result<Response, Problem> {
    let way = hall::way(state, client, id, seat).await?;
    Ok((FOR_EVER, axum::Json(way)).into_response())
}
