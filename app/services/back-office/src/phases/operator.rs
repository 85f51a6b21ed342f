//! Control of a sale or a phase by an operator, who needs no right to an event.

use api_types::events::{SaleAnswer, SaleRequest};
use api_types::phases::PhaseChange;
use api_types::problem::Problem;
use base::Context;
use catalogue::{AuditEntry, EventRecord, text};
use sale::events::tour::Members;

use super::manage::save_phase;
use super::settings::changed;
use crate::events::sale::{answer, check_sale_request};

/// `id` is that of an event or a phase.
pub async fn change_sale(
    context: &Context,
    id: &str,
    request: &SaleRequest,
    audit_entry: impl FnOnce(&str, String) -> AuditEntry,
) -> Result<SaleAnswer, Problem> {
    let record = text::parse_event(id).and_then(|it| context.backend.event(it));
    let Some(phase) = record.filter(|it| it.plan.is_phase()).map(|it| it.plan.event) else {
        return crate::events::sale::change_sale(context, id, request, |_| Ok(()), audit_entry).await;
    };
    check_sale_request(request)?;
    let (action, what) = request.describe();
    let entry = audit_entry(action, format!("{}{what}", text::id(phase.0)));
    let request = PhaseChange {
        action: request.action.clone(),
        admit_per_minute: request.admit_per_minute,
        verify_at_turn: request.verify_at_turn,
        ..PhaseChange::default()
    };
    let change = |before: &EventRecord| changed(context, &Members::of(context, before), before, &request);
    let version = save_phase(context, phase, &entry, change).await?;
    let rules = &context.event_or_phase(phase)?.plan.rules;
    Ok(answer(rules, version, context.backend.now()))
}
