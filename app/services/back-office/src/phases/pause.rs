//! Pausing and resuming all nights of a tour. Its phases stand still while all nights are paused (ADR 0157).

use api_types::phases::{TourSaleAction, TourSaleRequest};
use api_types::problem::Problem;
use base::Context;
use base::auth::audit::audit_records;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use catalogue::{CatalogueCommand, EventRecord, text};
use ledger::events::Sale;

use super::tour::Tour;
use crate::events::change::save_known;
use crate::events::sale::next_state;

const PAUSE_ACTION: &str = "sale.pause";

/// Resuming leaves nights paused that were paused on their own, unless the tour would then sell nothing.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: TourSaleRequest,
) -> Result<(), Problem> {
    let Tour { night, members } = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let mut nights = members.nights;
    if night.plan.rules.tour.is_none() {
        nights = vec![night];
    }
    let action = match request.action {
        TourSaleAction::Pause => PAUSE_ACTION,
        TourSaleAction::Resume => {
            let now = context.backend.now();
            let mut others = Vec::new();
            for night in &nights {
                if !has_own_pause(context, night).await? {
                    others.push(night.clone());
                }
            }
            if others.iter().any(|it| !it.plan.rules.has_night_ended(now)) {
                nights = others;
            }
            "sale.resume"
        }
    };
    let command = |record: &EventRecord| {
        let sale = changed(context, record, request.action);
        Ok(sale.map(|sale| {
            let mut rules = Box::new(record.plan.rules.clone());
            rules.set_sale(sale, context.backend.now());
            CatalogueCommand::ChangeRules {
                event: record.plan.event,
                expected: record.plan.version,
                rules,
            }
        }))
    };
    for night in nights {
        let entry = audit.entry(context, action, about(&night));
        save_known(context, night.plan.event, &entry, command).await?;
    }
    Ok(())
}

fn about(night: &EventRecord) -> String {
    format!("{} with its tour", text::id(night.plan.event.0))
}

/// Whether a night is paused, and the audit log shows a pause of that night alone.
async fn has_own_pause(context: &Context, night: &EventRecord) -> Result<bool, Problem> {
    if night.plan.rules.sale != Sale::Paused {
        return Ok(false);
    }
    let pauses = audit_records(context, night.plan.event.0, Some(PAUSE_ACTION)).await;
    let pause = pauses.or_failure()?.pop();
    Ok(pause.is_some_and(|it| it.entry.about != about(night)))
}

/// The new state of a night; `None` if the action does not concern it, for example because its sale is closed.
fn changed(context: &Context, record: &EventRecord, action: TourSaleAction) -> Option<Sale> {
    let (rules, now) = (&record.plan.rules, context.backend.now());
    let sale = match action {
        _ if context.is_paused_by_repair(record) => None,
        // A night must not open during the pause.
        TourSaleAction::Pause if rules.tour.is_some() && rules.sale == Sale::Scheduled => Some(Sale::Paused),
        TourSaleAction::Pause => next_state(rules, "pause", false, now).ok(),
        TourSaleAction::Resume => next_state(rules, "resume", false, now).ok(),
    };
    sale.filter(|sale| *sale != rules.sale)
}
