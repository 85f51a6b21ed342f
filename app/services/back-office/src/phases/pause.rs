//! Pausing and resuming a whole tour: each of its phases and nights, one after the other.

use api_types::phases::{TourSaleAction, TourSaleRequest};
use api_types::problem::Problem;
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use catalogue::{CatalogueCommand, EventRecord, text};
use ledger::events::{EventRules, Sale};

use super::tour::Tour;
use crate::events::change::save_known;
use crate::events::sale::next_state;

/// Phases are paused first and resumed last, so that no turn runs while only some nights can be reserved.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: TourSaleRequest,
) -> Result<(), Problem> {
    let Tour { night, members } = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let mut all = [members.phases, members.nights].concat();
    if night.plan.rules.tour.is_none() {
        all = vec![night];
    }
    let action = match request.action {
        TourSaleAction::Pause => "sale.pause",
        TourSaleAction::Resume => {
            all.reverse();
            "sale.resume"
        }
    };
    let command = |record: &EventRecord| {
        let sale = changed(context, record, request.action);
        Ok(sale.map(|sale| CatalogueCommand::ChangeRules {
            event: record.plan.event,
            expected: record.plan.version,
            rules: Box::new(EventRules {
                sale,
                ..record.plan.rules.clone()
            }),
        }))
    };
    for member in all {
        let event = member.plan.event;
        let entry = audit.entry(context, action, text::id(event.0));
        save_known(context, event, &entry, command).await?;
    }
    Ok(())
}

/// The new state of a night or a phase; `None` if the action does not concern it, for example because its sale has not opened.
fn changed(context: &Context, record: &EventRecord, action: TourSaleAction) -> Option<Sale> {
    let (rules, now) = (&record.plan.rules, context.backend.now());
    let sale = match action {
        _ if rules.has_phase_ended(now) || context.is_paused_by_repair(record) => None,
        TourSaleAction::Pause => next_state(rules, "pause", false, now).ok(),
        // A phase always follows its opening time.
        TourSaleAction::Resume if record.plan.is_phase() => Some(Sale::Scheduled),
        TourSaleAction::Resume => next_state(rules, "resume", false, now).ok(),
    };
    sale.filter(|sale| *sale != rules.sale)
}
