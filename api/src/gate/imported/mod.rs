//! Tickets that another system has sold, so that a house can change systems in the middle of a season.

mod columns;
pub(super) mod details;
mod table;

use axum::extract::{Request, State};
use catalogue::EventRecord;
use catalogue::text;
use http::StatusCode;
use ledger::command::{Command, ImportedTicket};
use ledger::limits::IMPORTS_PER_COMMAND_MAX;
use ledger::{ShardId, TicketId, version};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::details::{Details, ticket_id};
use self::table::ReadTicket;
use crate::auth::{AuditContext, Caller, Task};
use crate::clients::Client;
use crate::events::event_in_path;
use crate::extract::{self, PathText, Query};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use crate::tickets::code::ShortCode;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportQuery {
    #[serde(default)]
    check: bool,
}

/// What was understood of a list.
#[derive(Serialize, ToSchema)]
pub struct ImportAnswer {
    /// Tickets that admit their holders.
    #[schema(minimum = 0, maximum = 200000)]
    valid: u64,
    /// Tickets that were cancelled or not paid, which the doors refuse.
    #[schema(minimum = 0, maximum = 200000)]
    void: u64,
    /// The first ticket of the list.
    first: Details,
    /// What was guessed or left out, as sentences.
    notes: Vec<String>,
}

/// Lets the doors admit people with tickets of another system. The body is its list of tickets (CSV or XLSX), with a column for the
/// codes. A list that is imported again replaces what is known of the same codes.
#[utoipa::path(post, path = "/api/v1/events/{id}/imported-tickets", tag = "gate", params(("id" = String, Path),
        ("check" = Option<bool>, Query, description = "only reads the list")),
    request_body(content = String, content_type = "text/csv"),
    responses((status = 201, body = ImportAnswer), (status = 200, description = "The list can be imported", body = ImportAnswer),
        (status = "4XX", body = crate::problem::ProblemBody), (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    Client(client): Client,
    audit: AuditContext,
    path: PathText,
    Query(query): Query<ImportQuery>,
    request: Request,
) -> Result<(StatusCode, axum::Json<ImportAnswer>), Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    require_importer(&state, &caller, &record)?;
    let (parts, body) = request.into_parts();
    let file = extract::file(&parts.headers, body, extract::FILE_BYTES_MAX).await?;
    let read = state
        .imports
        .run(client, move || table::read(&file))
        .await?;
    let list = read.map_err(|why| Problem::new(Code::TICKET_LIST_INVALID, why.0))?;
    let void = list.tickets.iter().filter(|ticket| ticket.is_void).count();
    let answer = ImportAnswer {
        valid: (list.tickets.len() - void) as u64,
        void: void as u64,
        first: list.tickets[0].details.clone(),
        notes: list.notes,
    };
    if query.check {
        return Ok((StatusCode::OK, axum::Json(answer)));
    }
    let about = format!(
        "{} {} tickets",
        text::id(record.plan.event.0),
        list.tickets.len()
    );
    let entry = audit.entry(&state, "tickets.import", about);
    state.add_audit_entry(entry).await?;
    store(&state, &record, &list.tickets).await?;
    Ok((StatusCode::CREATED, axum::Json(answer)))
}

/// Makes all imported tickets of an event worthless, and forgets whom they named.
#[utoipa::path(delete, path = "/api/v1/events/{id}/imported-tickets", tag = "gate", params(("id" = String, Path)),
    responses((status = 204), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
) -> Result<StatusCode, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    require_importer(&state, &caller, &record)?;
    let event = record.plan.event;
    // Tickets that were imported through another node a moment ago are meant as well.
    let deadline = state.config.limits.deadline;
    state.backend.catch_up(shard(&record), deadline).await?;
    let sealed = state.read(shard(&record), |ledger, _| {
        let known = ledger.imported().of_event(event);
        known
            .map(|known| known.ticket.details.clone())
            .collect::<Vec<_>>()
    })?;
    let opened = sealed
        .iter()
        .filter_map(|sealed| Details::open(&state, sealed));
    let forgotten = opened.map(|details| ReadTicket {
        details: Details {
            code: details.code,
            ..Details::default()
        },
        is_void: true,
    });
    let forgotten: Vec<ReadTicket> = forgotten.collect();
    let entry = audit.entry(&state, "tickets.import_delete", text::id(event.0));
    state.add_audit_entry(entry).await?;
    store(&state, &record, &forgotten).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The shard that keeps an event's imported tickets. Sections are only added behind the others.
fn shard(record: &EventRecord) -> ShardId {
    let first = record.plan.sections.first();
    first.map_or(ShardId(1), |section| section.shard)
}

/// The ticket that another system has sold with this code.
pub(super) fn find(state: &AppState, record: &EventRecord, code: ShortCode) -> Option<TicketId> {
    let (event, shard) = (record.plan.event, shard(record));
    let id = ticket_id(event, shard, code);
    let is_known = state.read(shard, |ledger, _| {
        ledger.imported().get(event, id).is_some()
    });
    is_known.is_ok_and(|known| known).then_some(id)
}

async fn store(
    state: &AppState,
    record: &EventRecord,
    tickets: &[ReadTicket],
) -> Result<(), Problem> {
    let (shard, event) = (shard(record), record.plan.event);
    state.require_version(shard, version::TICKETS_SCANNED)?;
    for tickets in tickets.chunks(IMPORTS_PER_COMMAND_MAX) {
        let tickets = tickets.iter().map(|ticket| ImportedTicket {
            id: ticket_id(event, shard, ShortCode::read(&ticket.details.code)),
            details: ticket.details.seal(state),
            is_void: ticket.is_void,
        });
        let tickets = tickets.collect();
        let command = Command::ImportTickets { event, tickets };
        let deadline = state.config.limits.deadline;
        let committed = state.backend.propose(shard, command, deadline).await?;
        committed.outcome.map_err(rejections::problem)?;
    }
    Ok(())
}

/// Importing issues and voids tickets, and tells their codes: neither the sale's nor the doors' role is enough.
fn require_importer(state: &AppState, caller: &Caller, event: &EventRecord) -> Result<(), Problem> {
    state.require(caller, Task::Sale, event)?;
    state.require(caller, Task::Doors, event)
}
