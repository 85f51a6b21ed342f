//! Replacement of an event's vouchers in the log.

use std::sync::Arc;

use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use catalogue::{AuditEntry, EventRecord};
use ledger::EventId;
use ledger::events::EventRules;
use ledger::vouchers::Voucher;

use crate::rules::change_rules;

/// [`change_rules`] for the vouchers.
pub(crate) async fn change_vouchers<R>(
    context: &Context,
    caller: &Caller,
    event: EventId,
    audit_entry: &AuditEntry,
    change: impl Fn(&EventRecord, &mut Vec<Voucher>) -> Result<R, Problem>,
) -> Result<(Arc<EventRecord>, R), Problem> {
    let edit = |record: &EventRecord, rules: &mut EventRules| change(record, &mut rules.vouchers);
    change_rules(context, caller, event, audit_entry, edit).await
}
