//! Erasure of the names and seats of imported tickets at the end of their retention period.

use after_sale::gate::imported::shard;
use after_sale::gate::imported_details::open_details;
use api_types::gate::{Details, PreviewTicket};
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::{AuditEntry, EventRecord};
use ledger::TicketId;
use ledger::command::ImportedTicket;
use ledger::limits::IMPORTS_PER_COMMAND_MAX;

use super::store;

/// Leaves only the code and the section of each imported ticket, and adds the number of changed ones to `count`.
/// Validity and scans stay, so that the event's attendance does not change. `begin` is recorded before any change.
///
/// # Errors
/// A ticket cannot be decrypted, or a command has failed. A repetition continues with the tickets that still have
/// details.
pub(crate) async fn erase_details(
    context: &Context,
    record: &EventRecord,
    begin: &AuditEntry,
    count: &mut u64,
) -> Result<(), Problem> {
    let (event, mut next) = (record.plan.event, Some(TicketId(0)));
    while let Some(first) = next {
        let page: Vec<ImportedTicket> = context.read(shard(record), |ledger, _| {
            let known = ledger.imported().starting_at((event, first));
            let known = known.take_while(|known| known.event == event);
            let page = known.take(IMPORTS_PER_COMMAND_MAX);
            page.map(|known| known.ticket.clone()).collect()
        })?;
        next = page.last().and_then(|last| last.id.0.checked_add(1).map(TicketId));
        let mut changed = Vec::new();
        for ticket in page {
            let unreadable = || Problem::new(Code::INTERNAL, "an imported ticket cannot be read");
            let known = open_details(context, &ticket.details).ok_or_else(unreadable)?;
            let details = Details {
                code: known.code.clone(),
                section_index: known.section_index,
                ..Details::default()
            };
            if details != known {
                let is_void = ticket.is_void;
                changed.push(PreviewTicket { details, is_void });
            }
        }
        if !changed.is_empty() {
            if *count == 0 {
                context.live().add_audit_entry(begin.clone()).await?;
            }
            store(context, record, &changed).await?;
            *count += changed.len() as u64;
        }
        tokio::task::yield_now().await;
    }
    Ok(())
}
