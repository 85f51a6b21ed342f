//! Replacement of an event's rules in the log.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::auth::Task;
use base::events::wait_until_installed;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{AuditEntry, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, EventRecord};
use ledger::EventId;
use ledger::events::EventRules;

/// Attempts to change an event that is changed concurrently.
const ATTEMPTS_MAX: usize = 8;

/// Lets `change` edit the rules, and stores them. Returns the event with them, and the result of `change`.
///
/// # Errors
/// That of `change`, or `VERSION_CONFLICT` if others change the event again and again.
pub(crate) async fn change_rules<R>(
    context: &Context,
    caller: &Caller,
    event: EventId,
    audit_entry: &AuditEntry,
    change: impl Fn(&EventRecord, &mut EventRules) -> Result<R, Problem>,
) -> Result<(Arc<EventRecord>, R), Problem> {
    for _ in 0..ATTEMPTS_MAX {
        let record = context.event_to_change(event).await?;
        context.require(caller, Task::Sale, &record)?;
        let mut rules = record.plan.rules.clone();
        let result = change(&record, &mut rules)?;
        if rules == record.plan.rules {
            return Ok((record, result));
        }
        let command = CatalogueCommand::ChangeRules {
            event,
            expected: record.plan.version,
            rules: Box::new(rules),
        };
        let deadline = context.config.limits.deadline;
        let committed = context
            .backend
            .propose_catalogue(audit_entry.clone(), command, deadline);
        match committed.await?.outcome {
            Ok(CatalogueAcceptance::EventSaved { version }) => {
                wait_until_installed(context, event, version).await;
                return Ok((context.event(event)?, result));
            }
            Ok(_) => return Err(rejections::unexpected_acceptance()),
            // The next attempt starts from the version that won.
            Err(CatalogueRejection::VersionConflict { version }) => {
                wait_until_installed(context, event, version).await;
            }
            Err(why) => return Err(rejections::catalogue(why)),
        }
    }
    let detail = "the event is being changed by others";
    Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1))
}
