//! Identification of the refund that a provider's event is about. The refund is matched first by the provider's refund id, then by the
//! event's merchant reference, and last by its amount.

use ledger::payments::{Attempt, AttemptState, PaymentKind, PaymentStep, SuspensionCause};

use super::scope::{Call, Scope, name_of};
use crate::{DashboardRefund, EventKind as Kind};

/// The refund that a payment provider's event is about: one that Usher has requested, one made in the provider's dashboard, or one that is
/// not identified yet.
pub(super) enum Refund {
    Own(Call),
    /// A refund that a person has made in the provider's dashboard, with the provider's id of it.
    InDashboard(String),
    /// The refund cannot be identified yet. It may be a pending refund that Usher has requested, but the ledger does not have the
    /// provider's id for that refund.
    Undecided,
}

pub(super) fn failures_of(attempt: &Attempt) -> u8 {
    attempt.rare.refund().map_or(0, |it| it.failures)
}

pub(super) fn latest_call(attempt: &Attempt) -> Call {
    Call {
        step: PaymentStep::Refund,
        name: name_of(attempt),
        failures: failures_of(attempt),
    }
}

impl Scope<'_> {
    pub(super) fn identify(&self, id: &str) -> Refund {
        let (ledger, order) = (self.ledger, self.order);
        if !self.is_sold() {
            return Refund::InDashboard(id.to_owned());
        }
        if let Some(known) = ledger.refund_calls_of(order).iter().find(|it| it.id == id)
            && let Some(attempt) = ledger.attempt(order, known.attempt)
        {
            return Refund::Own(Call {
                failures: known.failures,
                ..latest_call(attempt)
            });
        }
        let is_counted = self.has_report(id, false);
        if let Some(call) = self.hinted.filter(|it| self.fits(*it, is_counted)) {
            return Refund::Own(call);
        }
        match is_counted {
            true => Refund::InDashboard(id.to_owned()),
            false => self.identify_new(id),
        }
    }

    /// Whether the provider's event can be the result of `call`, a refund that Usher has requested.
    ///
    /// The event's merchant reference (the text that Usher attaches to each request) already names `call`, but that is no proof. A person
    /// can reuse the text in the provider's dashboard, and Usher can reuse it after a restore from a backup. `is_counted` is set if the
    /// ledger has already recorded the event's refund as one made in the dashboard.
    fn fits(&self, call: Call, is_counted: bool) -> bool {
        let attempt = self.ledger.attempt(self.order, call.name.number);
        let Some(attempt) = attempt.filter(|_| call.step == PaymentStep::Refund) else {
            return false;
        };
        let has_failed = failures_of(attempt) > call.failures;
        let is_over = has_failed || attempt.state == AttemptState::Refunded;
        if !self.ids_of(call).is_empty() && (is_counted || is_over && self.is_first_success()) {
            return false;
        }
        // Only a partial refund must have the event's amount. The reversal of a whole payment states what was left of it: 70 EUR for a
        // payment of 100, if 30 were refunded before.
        let has_amount = attempt.kind() != PaymentKind::Part || attempt.amount == self.event.amount;
        has_failed || has_amount && !is_counted
    }

    pub(super) fn is_first_success(&self) -> bool {
        matches!(self.event.kind, Kind::Refunded { is_repetition, .. } if !is_repetition)
    }

    /// Finds the refund that a provider's event is about, when the ledger does not know the refund id in the event. The refund is then
    /// matched by its amount, but only among refunds that were recorded without a provider's id. Those are refunds made below cluster
    /// version 7, and refunds that were derived from a settlement report after a restore from a backup.
    fn identify_new(&self, id: &str) -> Refund {
        use AttemptState::{Owed, RefundAccepted, Refunded, Refunding};
        let attempts = self.parts();
        let has_amount = |it: &Attempt| it.amount == self.event.amount;
        let lacks_id = |call: &Call| self.ids_of(*call).is_empty();
        let is_pending = |it: &&Attempt| {
            matches!(it.state, Refunding | RefundAccepted) && lacks_id(&latest_call(it))
        };
        if attempts.iter().any(is_pending) {
            return Refund::Undecided;
        }
        let mut equal = attempts.into_iter().filter(|it| has_amount(it));
        let own = match self.event.kind {
            Kind::RefundFailed { .. } | Kind::RefundReturned => equal.find_map(|it| {
                let is_foreign = it.rare.refund().is_some_and(|refund| {
                    refund.paid_by.is_some() || refund.in_dashboard && !self.was_restored
                });
                Some(latest_call(it))
                    .filter(|call| it.state == Refunded && !is_foreign && lacks_id(call))
            }),
            Kind::Refunded {
                is_repetition: true,
                ..
            } => {
                if let Some(failed) = self.failed_under_other_id(id) {
                    return self.identify(failed);
                }
                equal.find_map(|it| {
                    let failures = failures_of(it).checked_sub(1)?;
                    let failed = Call {
                        failures,
                        ..latest_call(it)
                    };
                    Some(failed).filter(|call| it.state == Owed && lacks_id(call))
                })
            }
            _ => None,
        };
        own.map_or_else(|| Refund::InDashboard(id.to_owned()), Refund::Own)
    }

    /// Finds the failed refund that the provider has retried under a new id, and returns the failed refund's id. The provider does not
    /// promise that a retry keeps the id, so the refund is matched by its amount: a retry of €30 belongs to a failed refund of €30.
    fn failed_under_other_id(&self, id: &str) -> Option<&str> {
        let calls = self.ledger.refund_calls_of(self.order);
        let is_known = |id: &str| self.has_report(id, false) || calls.iter().any(|it| it.id == id);
        let all = self.ledger.suspensions_of(self.order).iter();
        let equal = all.filter(|it| {
            it.cause == SuspensionCause::RefundFailed
                && it.amount == self.event.amount
                && is_known(it.id.as_str())
        });
        let failed = equal.max_by_key(|it| (it.is_open, it.reported_at))?;
        let is_other = self.ledger.suspension(self.order, id).is_none();
        is_other.then(|| failed.id.as_str())
    }

    /// The ids that the provider has given to the refund `call`, oldest first.
    pub(super) fn ids_of(&self, call: Call) -> Vec<&str> {
        let calls = self.ledger.refund_calls_of(self.order).iter();
        let same =
            calls.filter(|it| (it.attempt, it.failures) == (call.name.number, call.failures));
        same.map(|it| it.id.as_str()).collect()
    }

    pub(super) fn has_report(&self, id: &str, is_failure: bool) -> bool {
        let report = DashboardRefund::report(id, is_failure);
        self.ledger.has_refund_report(self.order, report)
    }

    /// Whether a refund that Usher has requested for this payment still has no result from the provider. If so, the handling of another
    /// provider event about the payment may have to be postponed until the result arrives.
    pub(super) fn has_pending_refund(&self) -> bool {
        use AttemptState::{RefundAccepted, Refunding};
        let is_pending = |it: &&Attempt| matches!(it.state, Refunding | RefundAccepted);
        self.parts().iter().any(is_pending)
    }

    /// Returns the ledger's `Attempt` records for the event's payment. There is one record for the payment itself, and one for each partial
    /// refund or retained fee.
    fn parts(&self) -> Vec<&Attempt> {
        let numbers = std::iter::once(self.name.number).chain(PaymentKind::Part.numbers());
        let attempts = numbers.filter_map(|number| self.ledger.attempt(self.order, number));
        attempts.collect()
    }
}
