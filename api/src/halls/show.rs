//! Reading a hall: its plan in any format, the document of the shop's map, and the way to a seat.

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use charts::Chart;
use charts::formats::{Format, export};
use http::{HeaderMap, HeaderValue, header};
use serde::Deserialize;

use super::find::{FOR_EVER, hall, parse_document, unknown};
use crate::clients::Client;
use crate::extract::{PathText, Query};
use crate::gzip;
use crate::problem::{Code, Problem};
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PlanQuery {
    format: Option<String>,
}

/// A hall plan. `Usher-Lost` lists what the format cannot express.
#[utoipa::path(get, path = "/api/v1/charts/{id}", tag = "halls",
    params(("id" = String, Path), ("format" = Option<String>, Query, pattern = "^(usher|pretix|csv|svg)$")),
    responses((status = 200, content_type = "application/json", body = String),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn plan(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    Query(query): Query<PlanQuery>,
) -> Result<Response, Problem> {
    let format = Format::parse(query.format.as_deref().unwrap_or("usher")).ok_or_else(|| {
        Problem::new(Code::QUERY_INVALID, "usher, pretix, csv or svg").at("format")
    })?;
    let loaded = hall(&state, client, &id).await?;
    let document = parse_document(&id)?;
    let reader = state.clone();
    let write = move || {
        let stored = reader.backend.document(document).ok_or_else(unknown)?;
        let chart: Chart = serde_json::from_slice(&stored).map_err(|_| unknown())?;
        let exported = export(format, &chart, &loaded.hall);
        Ok((Bytes::from(exported.text), summary(&exported.lost).into()))
    };
    let (now, calculations) = (state.backend.now(), &state.calculations);
    let exported =
        state
            .exported_plans
            .get((document, format as u8), now, (calculations, client), write);
    let (text, lost): (Bytes, Arc<str>) = exported.await?;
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

/// The value of the header `usher-lost`. A plan can have hundreds of standing areas, and proxies read 4 kB of headers.
fn summary(lost: &[String]) -> String {
    const BYTES_MAX: usize = 2_000;
    let mut bytes = 0;
    let fitting = lost.iter().take_while(|what| {
        bytes += what.len() + "; ".len();
        bytes <= BYTES_MAX
    });
    let mut named: Vec<String> = fitting.cloned().collect();
    if named.len() < lost.len() {
        named.push(format!("and {} more", lost.len() - named.len()));
    }
    named.join("; ")
}

/// The hall as the map on the shop's page reads it, compressed with gzip unless `Accept-Encoding` excludes that.
#[utoipa::path(get, path = "/api/v1/charts/{id}/map", tag = "halls", params(("id" = String, Path)),
    responses((status = 200, body = serde_json::Value), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn map(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    request: HeaderMap,
) -> Result<Response, Problem> {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::VARY, "Accept-Encoding"),
    ];
    let loaded = hall(&state, client, &id).await?;
    let map = match loaded.known_map() {
        Some(map) => map,
        None => state.calculations.run(client, move || loaded.map()).await?,
    };
    let is_excluded = request.contains_key(header::ACCEPT_ENCODING) && !gzip::is_accepted(&request);
    Ok(match is_excluded {
        true => (FOR_EVER, headers, gzip::gunzip(&map)).into_response(),
        false => {
            let gzip = [(header::CONTENT_ENCODING, "gzip")];
            (FOR_EVER, headers, gzip, map).into_response()
        }
    })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WayQuery {
    seat: String,
}

/// The way from the door to a seat, as points in centimetres. Empty if the hall has no doors.
#[utoipa::path(get, path = "/api/v1/charts/{id}/way", tag = "halls",
    params(("id" = String, Path), ("seat" = String, Query, description = "id of a seat of an event in this hall")),
    responses((status = 200, body = Vec<Vec<i32>>), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn way(
    State(state): State<AppState>,
    Client(client): Client,
    PathText(id): PathText,
    Query(WayQuery { seat }): Query<WayQuery>,
) -> Result<Response, Problem> {
    let loaded = hall(&state, client, &id).await?;
    let unknown = || Problem::new(Code::SEAT_UNKNOWN, "the hall has no such seat").at("seat");
    loaded.chair(&seat).ok_or_else(unknown)?;
    let way = match loaded.known_way(&seat) {
        Some(way) => way,
        None => {
            let find = move || loaded.find_way(&seat);
            let way = state.calculations.run(client, find).await?;
            way.ok_or_else(unknown)?
        }
    };
    Ok((FOR_EVER, axum::Json(way)).into_response())
}
