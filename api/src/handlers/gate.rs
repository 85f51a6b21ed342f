//! Handlers for scans, ticket lists and imported tickets.

use after_sale::gate::attendees::{self, AttendeeList};
use after_sale::gate::{list, scans, search};
use api_types::gate::{AttendeesQuery, DoorQuery, FoundTickets, ImportAnswer, ScansAnswer, ScansRequest, SearchQuery};
use api_types::imports::ImportQuery;
use api_types::problem::Problem;
use axum::response::{IntoResponse, Response};
use back_office::imported_tickets;
use base::auth::AuditContext;
use base::clients::Client;
use base::identity::Caller;
use http::{HeaderMap, HeaderValue, StatusCode, header};

use crate::arguments::Upload;
use crate::{CoreState, download, gzip};

pub async fn attendees(
    state: &CoreState,
    caller: Caller,
    event_id: &str,
    query: AttendeesQuery,
) -> Result<Response, Problem> {
    let list = attendees::list(state, &state.app.ticket_lists, &caller, event_id, query).await?;
    Ok(match list {
        AttendeeList::Json(json) => {
            let content_type = [(header::CONTENT_TYPE, "application/json")];
            (content_type, download::PRIVATE, json).into_response()
        }
        AttendeeList::Spreadsheet(format, file) => download::spreadsheet(format, "attendees", file),
    })
}

pub async fn gate_scans(state: &CoreState, caller: Caller, request: ScansRequest) -> Result<ScansAnswer, Problem> {
    scans::record(state, &state.app.ticket_lists, caller, request).await
}

pub async fn gate_search(state: &CoreState, caller: Caller, query: SearchQuery) -> Result<FoundTickets, Problem> {
    search::find(state, &state.app.ticket_lists, caller, query).await
}

pub async fn gate_tickets(
    state: &CoreState,
    caller: Caller,
    query: DoorQuery,
    headers: &HeaderMap,
) -> Result<Response, Problem> {
    let gzipped = list::gzipped_document(state, &state.app.ticket_lists, &caller, &query).await?;
    let about = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "private, no-store"),
        (header::VARY, "Accept-Encoding"),
    ];
    Ok(if gzip::is_accepted(headers) {
        let coding = (header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        (about, [coding], gzipped).into_response()
    } else {
        (about, base::gzip::gunzip(&gzipped)).into_response()
    })
}

pub async fn imported_tickets_create(
    state: &CoreState,
    caller: Caller,
    Client(client): Client,
    audit: AuditContext,
    event_id: &str,
    query: ImportQuery,
    file: Upload<'_>,
) -> Result<(StatusCode, axum::Json<ImportAnswer>), Problem> {
    let record = imported_tickets::authorize(state, &caller, event_id).await?;
    let file = file.read().await?;
    let status = if query.check {
        StatusCode::OK
    } else {
        StatusCode::CREATED
    };
    let answer = imported_tickets::create(state, &record, client, &audit, query, file).await?;
    Ok((status, axum::Json(answer)))
}
