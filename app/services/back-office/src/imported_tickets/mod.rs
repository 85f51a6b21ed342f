//! Tickets that another system has sold, so that a house can change systems in the middle of a season.

mod capacity;
mod comparison;
mod erase;
mod occupied;
mod places;
mod room;
mod seat_labels;

use std::sync::Arc;

use after_sale::gate::imported::shard;
use after_sale::gate::imported_details::{open_details, seal_details, ticket_id};
use api_types::gate::{Details, ImportAnswer, PreviewTicket};
use api_types::imports::{ImportQuery, ListFinding, ListPreview};
use api_types::problem::{Code, Problem};
use base::address_block::AddressBlock;
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::keys::code::ShortCode;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::{EventRecord, text};
use ledger::command::{Command, ImportedTicket};
use ledger::limits::IMPORTS_PER_COMMAND_MAX;

use crate::list_import::{Choices, ListKind, tickets};

pub use capacity::ImportedBytes;
pub(crate) use erase::erase_details;

/// A list does not state the type of its barcodes.
const BARCODE_NOTE: &str = "If these tickets have barcodes other than QR codes, iPhones and some other phones need a hand scanner. \
    Scan one before the event.";

/// Valid tickets, and void ones, that an answer shows.
const EXAMPLES: usize = 5;

/// The event into which the caller may import. Called before the file is read.
///
/// Importing issues and voids tickets, and reveals their codes: neither the sale's nor the doors' role is enough.
pub async fn authorize(context: &Context, caller: &Caller, event_id: &str) -> Result<Arc<EventRecord>, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(caller, Task::Sale, &record)?;
    context.require(caller, Task::Doors, &record)?;
    Ok(record)
}

/// Imports the tickets in `file` into an event that [`authorize`] has returned. With `query.check` the file is only
/// read.
///
/// Tickets under an open question are left out, and the seats of the valid ones are taken off sale.
pub async fn create(
    context: &Context,
    record: &EventRecord,
    client: Option<AddressBlock>,
    audit: &AuditContext,
    query: ImportQuery,
    file: Bytes,
) -> Result<ImportAnswer, Problem> {
    let choices = Choices::parse(ListKind::Tickets, &query)?;
    let read = move || tickets::read(&file, &choices);
    let permit = context.admit_upload(client).await?;
    let (listed, mut preview) = permit.read(read).await?;
    let Some(first) = listed.first().map(|it| it.details.clone()) else {
        return Err(refusal(&preview.faults, &preview));
    };
    let doubtful = listed.iter().filter(|it| it.is_doubtful).count() as u64;
    let (deadline, is_check) = (context.config.limits.deadline, query.check);
    context.backend.catch_up(shard(record), deadline).await?;
    let (reader, event) = (context.clone(), record.clone());
    let compare = move || {
        let changes = comparison::compare(&reader, &event, &query, listed, &mut preview);
        (changes, preview)
    };
    let (changes, preview) = context.calculations.run(client, compare).await?;
    let changes = changes?;
    let (placement, missing) = (changes.placement, changes.missing);
    let mut tickets = placement.clear;
    let those = |is_void: bool| tickets.iter().filter(move |it| it.is_void == is_void);
    let answer = ImportAnswer {
        valid: those(false).count() as u64,
        void: those(true).count() as u64,
        doubtful: doubtful + placement.left_out,
        first,
        notes: [
            sentences(&preview.questions),
            sentences(&preview.notes),
            vec![BARCODE_NOTE.to_owned()],
        ]
        .concat(),
        examples: those(false)
            .take(EXAMPLES)
            .chain(those(true).take(EXAMPLES))
            .cloned()
            .collect(),
        preview,
    };
    if is_check {
        return Ok(answer);
    }
    tickets.extend(missing);
    if tickets.is_empty() {
        return Err(refusal(&answer.preview.questions, &answer.preview));
    }
    capacity::require_room(context, record, shard(record), &tickets).await?;
    let about = format!("{} {} tickets", text::id(record.plan.event.0), tickets.len());
    let entry = audit.entry(context, "tickets.import", about);
    context.add_audit_entry(entry).await?;
    let (places, contested) = (placement.occupied, placement.contested);
    let version = Box::pin(places.raise(context, audit, record, &contested)).await?;
    if !Box::pin(placement.new_places.confirm(context, record, version)).await? {
        Box::pin(occupied::recount(context, audit, record)).await?;
        let detail = "an order may have taken a place of the list meanwhile, so nothing was imported";
        return Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1));
    }
    store(context, record, &tickets).await?;
    Box::pin(occupied::recount(context, audit, record)).await?;
    Ok(answer)
}

fn sentences(findings: &[ListFinding]) -> Vec<String> {
    findings.iter().map(|it| it.detail.clone()).collect()
}

/// The refusal of a list of which nothing can be imported.
fn refusal(reasons: &[ListFinding], preview: &ListPreview) -> Problem {
    let problem = Problem::new(Code::TICKET_LIST_INVALID, sentences(reasons).join("; "));
    problem.with("preview", serde_json::json!(preview))
}

/// Makes all imported tickets of an event worthless, forgets whom they named, and puts their standing places on sale.
pub async fn delete(context: &Context, caller: Caller, audit: AuditContext, event_id: &str) -> Result<(), Problem> {
    let record = authorize(context, &caller, event_id).await?;
    let event = record.plan.event;
    // Tickets that were imported through another node a moment ago are meant as well.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(shard(&record), deadline).await?;
    let sealed = context.read(shard(&record), |ledger, _| {
        let known = ledger.imported().of_event(event);
        known.map(|known| known.ticket.details.clone()).collect::<Vec<_>>()
    })?;
    let opened = sealed.iter().filter_map(|sealed| open_details(context, sealed));
    let forgotten = opened.map(|details| PreviewTicket {
        details: Details {
            code: details.code,
            ..Details::default()
        },
        is_void: true,
    });
    let forgotten: Vec<PreviewTicket> = forgotten.collect();
    let entry = audit.entry(context, "tickets.import_delete", text::id(event.0));
    context.add_audit_entry(entry).await?;
    store(context, &record, &forgotten).await?;
    Box::pin(occupied::recount(context, &audit, &record)).await
}

async fn store(context: &Context, record: &EventRecord, tickets: &[PreviewTicket]) -> Result<(), Problem> {
    let (shard, event) = (shard(record), record.plan.event);
    for tickets in tickets.chunks(IMPORTS_PER_COMMAND_MAX) {
        let tickets = tickets.iter().map(|ticket| ImportedTicket {
            id: ticket_id(event, shard, ShortCode::read(&ticket.details.code)),
            details: seal_details(&ticket.details, context),
            is_void: ticket.is_void,
        });
        let tickets = tickets.collect();
        let command = Command::ImportTickets { event, tickets };
        let deadline = context.config.limits.deadline;
        let committed = context.backend.propose(shard, command, deadline).await?;
        committed.outcome.map_err(rejections::problem)?;
    }
    Ok(())
}
