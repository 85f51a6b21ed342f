//! `DELETE /api/v1/events/{id}`: deletes an event of which nothing was sold.

use axum::extract::State;
use catalogue::{CatalogueCommand, CatalogueRejection, EventRecord};
use http::StatusCode;

use super::event_in_path;
use crate::auth::{AuditContext, Caller, Task};
use crate::extract::PathText;
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

/// Deletes an event. Its sale has to be closed, and it must not have any order, paid and refunded ones included.
/// Orders that ended unpaid do not count.
#[utoipa::path(delete, path = "/api/v1/events/{id}", tag = "events", params(("id" = String, Path)),
    responses((status = 204, description = "The event is deleted"),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn delete(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
) -> Result<StatusCode, Problem> {
    let event = event_in_path(&path)?;
    let record = state.event_to_change(event).await?;
    state.require(&caller, Task::Sale, &record)?;
    check_unused(&state, &record).await?;
    let about = format!("{} {:?}", text::id(event.0), record.name);
    let command = CatalogueCommand::DeleteEvent {
        event,
        expected: record.plan.version,
    };
    let entry = audit.entry(&state, "event.delete", about);
    let deadline = state.config.limits.deadline;
    let committed = state.backend.propose_catalogue(entry, command, deadline);
    match committed.await?.outcome {
        // Deleted by an earlier request whose answer was lost.
        Ok(_) | Err(CatalogueRejection::EventUnknown) => Ok(StatusCode::NO_CONTENT),
        Err(why) => Err(rejections::catalogue(why)),
    }
}

/// Checks in every shard that the sale is closed there and that no order exists. A closed sale is never opened again,
/// so this stays true.
async fn check_unused(state: &AppState, record: &EventRecord) -> Result<(), Problem> {
    let in_use = |detail: &'static str| Err(Problem::new(Code::EVENT_IN_USE, detail));
    let event = record.plan.event;
    if !record.plan.rules.sale.is_over() {
        return in_use("close the sale first");
    }
    if !state.backend.installed_everywhere(event) {
        let detail = "not every shard has closed the sale yet";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let deadline = state.config.limits.deadline;
    for shard in state.router()?.shards() {
        state.backend.catch_up(shard, deadline).await?;
        if state.read(shard, |ledger, _| ledger.has_orders_of(event))? {
            return in_use("the event has orders");
        }
    }
    Ok(())
}
