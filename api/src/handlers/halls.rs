//! Handlers: halls.

use std::sync::Arc;

use ::charts::formats::{Draft, Format, Options, Side, export};
use api_types::halls::{
    ChartAnswer, ChartList, ListQuery, PictureAnswer, PlanQuery, UploadQuery, WayQuery,
};
use api_types::problem::{Code, Problem, ProblemBody};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use catalogue::{text, version};
use charts::Chart;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse, Task};
use services::clients::Client;
use services::halls::charts::{chart_answer, refusal, written};
use services::halls::find::{hall, parse_document, unknown};
use services::halls::show::summary;
use services::halls::{charts, image, scale, upload};
use services::input::FILE_BYTES_MAX;

use crate::extract::{PathText, Query};
use crate::{AppState, extract, gzip};

/// Stores a hall plan. The body is our own format, a seating plan of pretix, a table (CSV, XLSX) or a drawing (SVG). The refusal of a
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
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::Sale)?;
    let (parts, body) = request.into_parts();
    let file = extract::file(&parts.headers, body, FILE_BYTES_MAX).await?;
    let format = query.format.as_deref().map(|name| {
        let unknown =
            || Problem::new(Code::QUERY_INVALID, "usher, pretix, csv or svg").at("format");
        Format::parse(name).ok_or_else(unknown)
    });
    let format = format.transpose()?;
    let stage = query.stage.as_deref().map(Side::parse).transpose();
    let stage =
        stage.map_err(|fault| Problem::new(Code::QUERY_INVALID, fault.detail).at("stage"))?;
    let name = query.name.unwrap_or_else(|| "Hall".to_owned());
    let read = move || {
        let options = Options {
            format,
            name: &name,
            stage,
        };
        let draft = Draft::read(&file, &options).map_err(|faults| refusal(&faults))?;
        let understood = query.plan.then(|| written(&draft.chart));
        draft.check().map_err(|faults| match understood {
            Some(plan) => refusal(&faults).with("plan", plan),
            None => refusal(&faults),
        })
    };
    let mut imported = state.imports.run(client, read).await??;
    let notes = std::mem::take(&mut imported.notes);
    let hall = &imported.hall;
    let plan = query.plan.then(|| written(&imported.chart));
    if query.check {
        let answer = chart_answer(hall, notes, None);
        return Ok(axum::Json(ChartAnswer { plan, ..answer }).into_response());
    }
    if !imported.opens_in_earlier_releases() && state.backend.version() < version::HALL_NAMES {
        let detail = "nodes of the earlier release cannot open this plan; finish the upgrade first (`usher cluster upgrade --finish`), \
                      or use names of at most 48 and labels of at most 8 letters, and 8 categories";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let document = serde_json::to_vec(&imported.chart)
        .map_err(|_| Problem::new(Code::INTERNAL, "the plan could not be written"))?;
    let audit_entry = audit.entry(&state, "chart.create", format!("{:?}", hall.name));
    let stored = upload::store(&state, document.into(), house, audit_entry);
    let id = text::id(stored.await?.0);
    let location = [(header::LOCATION, format!("/api/v1/charts/{id}"))];
    let answer = chart_answer(hall, notes, Some(id));
    let answer = axum::Json(ChartAnswer { plan, ..answer });
    Ok((StatusCode::CREATED, location, answer).into_response())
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
    charts::list(&state, caller, client, query)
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
    charts::delete(&state, caller, audit, &id).await?;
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
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::Sale)?;
    let (parts, body) = request.into_parts();
    let picture = extract::file(
        &parts.headers,
        body,
        services::halls::pictures::FILE_BYTES_MAX,
    )
    .await?;
    let prepared = state
        .imports
        .run(client, move || scale::prepare(picture))
        .await?;
    let picture = prepared.map_err(|why| Problem::new(Code::PICTURE_INVALID, why))?;
    let audit_entry = audit.entry(&state, "picture.create", format!("{} bytes", picture.len()));
    let id = upload::store(&state, picture, house, audit_entry).await?;
    let answer = PictureAnswer {
        picture_id: text::id(id.0),
    };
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
    let picture = state
        .backend
        .document(parse_document(&id)?)
        .ok_or_else(unknown)?;
    // Hall plans have addresses of their own.
    let known = image::recognise(&picture).map_err(|_| unknown())?;
    let headers = [
        (header::CONTENT_TYPE, known.kind),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    Ok((FOR_EVER, headers, picture.to_vec()).into_response())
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
    let loaded = hall(&state, client, &id).await?;
    let map = match loaded.known_map() {
        Some(map) => map,
        None => state.calculations.run(client, move || loaded.map()).await?,
    };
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
