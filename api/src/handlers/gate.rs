//! Handlers for scanners, scans, attendance and imported tickets.

use api_types::gate::{
    Attendance, Attendees, AttendeesQuery, ChangesAnswer, ChangesQuery, DeviceAnswer,
    DeviceRequest, DoorQuery, FoundTickets, GateEvent, ImportAnswer, ScannerList, ScansAnswer,
    ScansRequest, SearchQuery, SetupAnswer, SetupRequest, TicketsDocument,
};
use api_types::imports::ImportQuery;
use api_types::problem::{Problem, ProblemBody};
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use services::auth::{AuditContext, Caller, ChosenHouse};
use services::clients::Client;
use services::gate::attendees::{self, AttendeeList};
use services::gate::{
    attendance, changes, devices, event, imported, list, old_codes, scanners, scans, search, setups,
};

use crate::extract::{Json, PathText, PathTexts, Query};
use crate::{AppState, State, download, extract, gzip};

/// Who has come, at which door and when.
#[utoipa::path(get, path = "/api/v1/events/{id}/attendance", tag = "gate", params(("id" = String, Path)),
    responses((status = 200, body = Attendance), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn attendance(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<Attendance>, Problem> {
    attendance::show(&state, caller, &event_id)
        .await
        .map(axum::Json)
}

/// The valid tickets of an event with their holders. As a spreadsheet, it can be printed for the doors.
#[utoipa::path(get, path = "/api/v1/events/{id}/attendees", tag = "gate", params(("id" = String, Path),
        ("format" = Option<String>, Query, pattern = "^(json|xlsx|en|de)$",
            description = "json, or a spreadsheet: xlsx, or CSV for programs in English (en) or German (de)")),
    responses((status = 200, body = Attendees), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn attendees(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
    Query(query): Query<AttendeesQuery>,
) -> Result<Response, Problem> {
    let list = attendees::list(&state, &state.ticket_lists, &caller, &event_id, query).await?;
    Ok(match list {
        AttendeeList::Json(json) => {
            let content_type = [(header::CONTENT_TYPE, "application/json")];
            (content_type, download::PRIVATE, json).into_response()
        }
        AttendeeList::Spreadsheet(format, file) => download::spreadsheet(format, "attendees", file),
    })
}

/// Changes of the event's tickets. `410 FEED_GONE`: load the list again.
#[utoipa::path(get, path = "/api/v1/gate/changes", tag = "gate",
    params(("after" = String, Query), ("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = ChangesAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_changes(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<ChangesQuery>,
) -> Result<axum::Json<ChangesAnswer>, Problem> {
    changes::list(&state, caller, query).await.map(axum::Json)
}

/// Exchanges a setup code for a phone's key.
#[utoipa::path(post, path = "/api/v1/gate/devices", tag = "gate", request_body = DeviceRequest,
    responses((status = 201, body = DeviceAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn gate_device_create(
    State(state): State<AppState>,
    Json(request): Json<DeviceRequest>,
) -> Result<(StatusCode, axum::Json<DeviceAnswer>), Problem> {
    let answer = devices::create(&state, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// The event of a door.
#[utoipa::path(get, path = "/api/v1/gate/event", tag = "gate",
    params(("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = GateEvent), (status = "4XX", body = ProblemBody)))]
pub async fn gate_event(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<DoorQuery>,
) -> Result<axum::Json<GateEvent>, Problem> {
    event::show(&state, caller, query).await.map(axum::Json)
}

/// Makes the doors of all events of the house refuse typed codes that were issued below cluster version 5. Printed QR codes keep
/// admitting, and holders find a new typed code on their ticket's page. This cannot be undone; repeating it changes nothing.
#[utoipa::path(delete, path = "/api/v1/house/old-typed-codes", tag = "gate",
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 204, description = "Old typed codes are refused"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_old_codes_refuse(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
) -> Result<StatusCode, Problem> {
    old_codes::refuse(&state, caller, chosen, audit).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The scanners of an event: phones, relays, and keys with the role `gate`.
#[utoipa::path(get, path = "/api/v1/events/{id}/gate/scanners", tag = "gate", params(("id" = String, Path)),
    responses((status = 200, body = ScannerList), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_scanners_list(
    State(state): State<AppState>,
    caller: Caller,
    PathText(event_id): PathText,
) -> Result<axum::Json<ScannerList>, Problem> {
    scanners::list(&state, caller, &event_id)
        .await
        .map(axum::Json)
}

/// Revokes a scanner for ever. Its setup code does not work again. Repeating this changes nothing.
#[utoipa::path(delete, path = "/api/v1/events/{id}/gate/scanners/{scanner}", tag = "gate",
    params(("id" = String, Path), ("scanner" = String, Path)),
    responses((status = 204, description = "The scanner is revoked"), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_scanner_revoke(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathTexts(path): PathTexts<2>,
) -> Result<StatusCode, Problem> {
    let [event, scanner] = path;
    scanners::revoke(&state, caller, audit, &event, &scanner).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Records scans of tickets at a door.
#[utoipa::path(post, path = "/api/v1/gate/scans", tag = "gate", request_body = ScansRequest,
    responses((status = 200, body = ScansAnswer), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_scans(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<ScansRequest>,
) -> Result<axum::Json<ScansAnswer>, Problem> {
    scans::record(&state, &state.ticket_lists, caller, request)
        .await
        .map(axum::Json)
}

/// Valid tickets by the holder's or buyer's name, email address, order number or seat.
#[utoipa::path(get, path = "/api/v1/gate/search", tag = "gate",
    params(("text" = String, Query, min_length = 2), ("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = FoundTickets), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn gate_search(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<SearchQuery>,
) -> Result<axum::Json<FoundTickets>, Problem> {
    search::find(&state, &state.ticket_lists, caller, query)
        .await
        .map(axum::Json)
}

/// Makes a setup code for a door.
#[utoipa::path(post, path = "/api/v1/events/{id}/gate/setups", tag = "gate", params(("id" = String, Path)),
    request_body = SetupRequest,
    responses((status = 201, body = SetupAnswer), (status = "4XX", body = ProblemBody)))]
pub async fn gate_setup_create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
    Json(request): Json<SetupRequest>,
) -> Result<(StatusCode, axum::Json<SetupAnswer>), Problem> {
    let answer = setups::create(&state, caller, audit, &event_id, request).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// The tickets of the door's event, encrypted so that only scanned codes open them. The manual describes the document.
#[utoipa::path(get, path = "/api/v1/gate/tickets", tag = "gate",
    params(("event_id" = Option<String>, Query), ("door" = Option<String>, Query)),
    responses((status = 200, body = TicketsDocument),
        (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn gate_tickets(
    State(state): State<AppState>,
    caller: Caller,
    Query(query): Query<DoorQuery>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let gzipped = list::gzipped_document(&state, &state.ticket_lists, &caller, &query).await?;
    let about = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "private, no-store"),
        (header::VARY, "Accept-Encoding"),
    ];
    Ok(match gzip::is_accepted(&headers) {
        true => {
            let coding = (header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
            (about, [coding], gzipped).into_response()
        }
        false => (about, services::gzip::gunzip(&gzipped)).into_response(),
    })
}

/// Lets the doors admit people with tickets of another system. The body is its list of tickets (CSV or a workbook), with a column for the
/// codes. A list that is imported again replaces what is known of the same codes. The refusal `TICKET_LIST_INVALID` has the
/// member `preview` as well.
#[utoipa::path(post, path = "/api/v1/events/{id}/imported-tickets", tag = "gate", params(("id" = String, Path), ImportQuery),
    request_body(content = String, content_type = "text/csv"),
    responses((status = 201, body = ImportAnswer), (status = 200, description = "The list can be imported", body = ImportAnswer),
        (status = "4XX", body = ProblemBody), (status = "5XX", body = ProblemBody)))]
pub async fn imported_tickets_create(
    State(state): State<AppState>,
    caller: Caller,
    Client(client): Client,
    audit: AuditContext,
    PathText(event_id): PathText,
    Query(query): Query<ImportQuery>,
    request: Request,
) -> Result<(StatusCode, axum::Json<ImportAnswer>), Problem> {
    let record = imported::authorize(&state, &caller, &event_id).await?;
    let (parts, body) = request.into_parts();
    let file = extract::body(&parts, body).await?;
    let status = if query.check {
        StatusCode::OK
    } else {
        StatusCode::CREATED
    };
    let answer = imported::create(&state, &record, client, &audit, query, file).await?;
    Ok((status, axum::Json(answer)))
}

/// Makes all imported tickets of an event worthless, and forgets whom they named.
#[utoipa::path(delete, path = "/api/v1/events/{id}/imported-tickets", tag = "gate", params(("id" = String, Path)),
    responses((status = 204), (status = "4XX", body = ProblemBody),
        (status = "5XX", body = ProblemBody)))]
pub async fn imported_tickets_delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(event_id): PathText,
) -> Result<StatusCode, Problem> {
    imported::delete(&state, caller, audit, &event_id).await?;
    Ok(StatusCode::NO_CONTENT)
}
