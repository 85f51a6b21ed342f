//! Tickets that another system has sold, so that a house can change systems in the middle of a season.

mod columns;
pub(crate) mod details;
pub mod table;

use api_types::gate::Details;
use api_types::problem::Problem;
use catalogue::{EventRecord, text};
use ledger::command::{Command, ImportedTicket};
use ledger::limits::IMPORTS_PER_COMMAND_MAX;
use ledger::{ShardId, TicketId, version};

use self::details::ticket_id;
use self::table::ReadTicket;
use crate::auth::{AuditContext, Caller, Task};
use crate::events::parse_event_id;
use crate::gate::imported::details::{details_open, details_seal};
use crate::tickets::code::ShortCode;
use crate::{Context, rejections};

/// Makes all imported tickets of an event worthless, and forgets whom they named.
pub async fn delete(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
) -> Result<(), Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    require_importer(context, &caller, &record)?;
    let event = record.plan.event;
    // Tickets that were imported through another node a moment ago are meant as well.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(shard(&record), deadline).await?;
    let sealed = context.read(shard(&record), |ledger, _| {
        let known = ledger.imported().of_event(event);
        known
            .map(|known| known.ticket.details.clone())
            .collect::<Vec<_>>()
    })?;
    let opened = sealed
        .iter()
        .filter_map(|sealed| details_open(context, sealed));
    let forgotten = opened.map(|details| ReadTicket {
        details: Details {
            code: details.code,
            ..Details::default()
        },
        is_void: true,
    });
    let forgotten: Vec<ReadTicket> = forgotten.collect();
    let entry = audit.entry(context, "tickets.import_delete", text::id(event.0));
    context.add_audit_entry(entry).await?;
    store(context, &record, &forgotten).await?;
    Ok(())
}

/// The shard that keeps an event's imported tickets. Sections are only added behind the others.
fn shard(record: &EventRecord) -> ShardId {
    let first = record.plan.sections.first();
    first.map_or(ShardId(1), |section| section.shard)
}

/// The ticket that another system has sold with this code.
pub(super) fn find(context: &Context, record: &EventRecord, code: ShortCode) -> Option<TicketId> {
    let (event, shard) = (record.plan.event, shard(record));
    let id = ticket_id(event, shard, code);
    let is_known = context.read(shard, |ledger, _| {
        ledger.imported().get(event, id).is_some()
    });
    is_known.is_ok_and(|known| known).then_some(id)
}

pub async fn store(
    context: &Context,
    record: &EventRecord,
    tickets: &[ReadTicket],
) -> Result<(), Problem> {
    let (shard, event) = (shard(record), record.plan.event);
    context.require_version(shard, version::TICKETS_SCANNED)?;
    for tickets in tickets.chunks(IMPORTS_PER_COMMAND_MAX) {
        let tickets = tickets.iter().map(|ticket| ImportedTicket {
            id: ticket_id(event, shard, ShortCode::read(&ticket.details.code)),
            details: details_seal(&ticket.details, context),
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

/// Importing issues and voids tickets, and tells their codes: neither the sale's nor the doors' role is enough.
pub fn require_importer(
    context: &Context,
    caller: &Caller,
    event: &EventRecord,
) -> Result<(), Problem> {
    context.require(caller, Task::Sale, event)?;
    context.require(caller, Task::Doors, event)
}
