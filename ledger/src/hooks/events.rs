//! The hook that runs after an event's rules have changed. It records the earlier terms for returning tickets, and
//! schedules emails about the change.

use crate::events::EventRules;
use crate::ids::EventId;
use crate::state::Ledger;

impl Ledger {
    /// Called after an event's rules have changed from `before` to `after`. If the conditions for returning tickets
    /// have changed, the old conditions are stored for the existing orders. If the change is to be announced, emails to
    /// the buyers are scheduled.
    pub(crate) fn on_rules_changed(&mut self, event: EventId, before: &EventRules, after: &EventRules) {
        let returns = |rules: &EventRules| (rules.after_sale.returns, rules.after_sale.ends_at);
        if returns(before) != returns(after) {
            self.keep_return_terms(event, before.after_sale.returns);
        }
        if after.notice > before.notice {
            self.schedule_change_mails(event);
        }
    }
}
