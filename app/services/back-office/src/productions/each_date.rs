//! The loop over the dates of a production.

use std::sync::Arc;

use api_types::batches::ItemStatus;
use api_types::problem::Problem;
use api_types::productions::DateChange;
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::events::Sale;

use crate::batch::TimeBudget;
use crate::events::production;

/// The event that a request names. Afterwards this replica has all dates and changes that were acknowledged before.
pub(super) async fn origin(context: &Context, event_id: &str) -> Result<Arc<EventRecord>, Problem> {
    let event = parse_event_id(event_id)?;
    production::catch_up(context).await?;
    context.event_to_change(event).await
}

/// Runs `change` for the other dates that are neither over nor cancelled. The results include `origin`, which is done
/// already. They leave out unlisted dates whose figures the caller may not see, because the id of such an event is its
/// secret.
pub(super) async fn change_others<T, F: Future<Output = Result<T, Problem>>>(
    context: &Context,
    caller: &Caller,
    origin: &EventRecord,
    change: impl Fn(Arc<EventRecord>) -> F,
) -> Vec<DateChange> {
    let (budget, now) = (TimeBudget::start(), context.backend.now());
    let (rights, mut results) = (context.rights(caller), Vec::new());
    for date in production::dates(context, origin.production()) {
        if !date.details.is_listed() && !rights.may(Task::Figures, &date) {
            continue;
        }
        let (status, refusal) = if date.plan.event == origin.plan.event {
            (ItemStatus::Done, None)
        } else if date.details.is_changeable(now) && date.plan.rules.sale != Sale::Cancelled {
            // A date that needs no change is validated without any wait.
            tokio::task::yield_now().await;
            let result = budget.attempt(Box::pin(change(date.clone()))).await;
            (result.status, result.refusal)
        } else {
            continue;
        };
        results.push(DateChange {
            event_id: text::id(date.plan.event.0),
            starts_at: date.details.starts_at.map(text::time),
            time_zone: Some(date.details.time_zone.clone()).filter(|it| !it.is_empty()),
            status,
            refusal,
        });
    }
    results
}

/// Refuses to give amounts that were meant for `origin` to a date with another currency.
pub(super) fn require_same_currency(origin: &EventRecord, date: &EventRecord) -> Result<(), Problem> {
    if origin.plan.rules.currency == date.plan.rules.currency {
        Ok(())
    } else {
        Err(Problem::field("currency", "this date has another currency"))
    }
}
