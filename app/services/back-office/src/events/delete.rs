//! Deletion of an event of which nothing was sold.

use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{CatalogueCommand, CatalogueRejection, EventRecord, text};

/// Deletes an event.
pub async fn delete(context: &Context, caller: Caller, audit: AuditContext, event_id: &str) -> Result<(), Problem> {
    let event = parse_event_id(event_id)?;
    let record = context.event_to_change(event).await?;
    context.require(&caller, Task::Sale, &record)?;
    check_unused(context, &record).await?;
    let about = format!("{} {:?}", text::id(event.0), record.name);
    let command = CatalogueCommand::DeleteEvent {
        event,
        expected: record.plan.version,
    };
    let entry = audit.entry(context, "event.delete", about);
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    match committed.await?.outcome {
        // Deleted by an earlier request whose answer was lost.
        Ok(_) | Err(CatalogueRejection::EventUnknown) => Ok(()),
        Err(why) => Err(rejections::catalogue(why)),
    }
}

/// Checks in each of its shards that the sale is closed there and that no order exists. A closed sale is never opened
/// again, so this stays true.
async fn check_unused(context: &Context, record: &EventRecord) -> Result<(), Problem> {
    let in_use = |detail: &'static str| Err(Problem::new(Code::EVENT_IN_USE, detail));
    let event = record.plan.event;
    if !record.plan.rules.sale.is_over() {
        return in_use("close the sale first");
    }
    if !context.backend.installed_everywhere(event) {
        let detail = "not every shard has closed the sale yet";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let deadline = context.config.limits.deadline;
    for shard in context.shards_of(event)? {
        context.backend.catch_up(shard, deadline).await?;
        if context.read(shard, |ledger, _| ledger.has_orders_of(event))? {
            return in_use("the event has orders");
        }
    }
    Ok(())
}
