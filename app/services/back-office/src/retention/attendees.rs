//! Erasure of the details of imported tickets, in live and in archived events.

use std::sync::Arc;

use api_types::problem::Problem;
use base::Context;
use catalogue::archive::ArchivedEvent;
use catalogue::backend::read_catalogue;
use catalogue::{AuditEntry, text};
use ledger::Timestamp;

use super::{Erased, report_failure};
use crate::imported_tickets::erase_details;

/// Events that one pass restores. Each counts towards the caps until it is archived again.
const RESTORES_PER_PASS_MAX: usize = 2;

/// An event that fails does not keep the others from being erased.
pub(super) async fn erase(context: &Context, period_ms: u64, begin: &AuditEntry, erased: &mut Erased) {
    let now = context.backend.now();
    let has_expired = |end: Timestamp| now.since_ms(end) >= period_ms;
    let count = &mut erased.imported_attendees;
    for record in context.backend.events() {
        if record.details.over_at().is_some_and(has_expired) {
            let result = erase_details(context, &record, begin, count).await;
            report_failure(context, &text::id(record.plan.event.0), result);
        }
    }
    let mut archived: Vec<Arc<ArchivedEvent>> = read_catalogue(&*context.backend, |catalogue| {
        let due = catalogue.archive().events().filter(|event| {
            let end = event.over_at().unwrap_or(event.contents.archived_at);
            event.contents.has_imported_details && has_expired(end)
        });
        due.cloned().collect()
    });
    // Each pass begins at another event, so that those that cannot be restored do not block the rest.
    let first = context.random_id().checked_rem(archived.len() as u128);
    archived.rotate_left(first.unwrap_or(0) as usize);
    for event in archived.iter().take(RESTORES_PER_PASS_MAX) {
        let result = erase_in_archive(context, event, begin, count).await;
        report_failure(context, &text::id(event.event.0), result);
    }
}

async fn erase_in_archive(
    context: &Context,
    archived: &Arc<ArchivedEvent>,
    begin: &AuditEntry,
    count: &mut u64,
) -> Result<(), Problem> {
    let context = context.in_archive(archived).await?;
    let record = context.event(archived.event)?;
    erase_details(&context, &record, begin, count).await
}
