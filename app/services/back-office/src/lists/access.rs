//! Authorization and audit entries for lists and announcements.

use std::sync::Arc;

use api_types::problem::Problem;
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use catalogue::EventRecord;
use ledger::EventId;

/// Ids of events that fit into one line of the audit log.
const EVENTS_PER_ENTRY: usize = 5;

/// The events, live or archived, if the caller may read everything about the people who have tickets for them.
///
/// # Errors
/// `EVENT_UNKNOWN`, or as in [`Context::require`].
pub async fn events_to_read(
    context: &Context,
    caller: &Caller,
    ids: &[EventId],
) -> Result<Vec<Arc<EventRecord>>, Problem> {
    events_with_right(context, caller, Task::People, ids).await
}

/// As [`events_to_read`], for a list without people.
pub async fn events_with_right(
    context: &Context,
    caller: &Caller,
    task: Task,
    ids: &[EventId],
) -> Result<Vec<Arc<EventRecord>>, Problem> {
    let mut records = Vec::with_capacity(ids.len());
    for id in ids {
        let event = context.acknowledged_event(*id).await?;
        let record = context.whole_record(&event).await?;
        context.require(caller, task, &record)?;
        records.push(record);
    }
    Ok(records)
}

/// Writes into the audit log what the caller does with the data of these events' people.
pub async fn record_access(
    context: &Context,
    audit: &AuditContext,
    action: &str,
    what: &str,
    records: &[Arc<EventRecord>],
) -> Result<(), Problem> {
    for records in records.chunks(EVENTS_PER_ENTRY) {
        let ids = records.iter().map(|record| catalogue::text::id(record.plan.event.0));
        let about = format!("{what} {}", ids.collect::<Vec<_>>().join(" "));
        let entry = audit.entry(context, action, about);
        context.add_audit_entry(entry).await?;
    }
    Ok(())
}
