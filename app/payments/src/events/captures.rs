//! Handling of a provider's events about authorizations and captures.
//!
//! A failed capture suspends the payment while the provider may retry it. For example, the capture of 100 EUR fails. If
//! the provider never retries it, the ledger records a dispute, as for an unpaid direct debit: the 100 EUR are lost and
//! the tickets become void. If the provider captures the money later after all, that dispute is marked as won. The
//! tickets stay void, so the buyer is owed 100 EUR.

use ledger::payments::{
    AttemptState, Dispute as RecordedDispute, DisputeStatus, PaymentKind, PaymentStep, SuspensionCause,
};

use super::scope::{Movement, Scope};
use crate::{Dispute, Notice, Refusal};

impl Scope<'_> {
    pub(super) fn authorized(&self, is_captured: bool) -> Vec<Notice> {
        let step = if is_captured {
            PaymentStep::Capture
        } else {
            PaymentStep::Authorize
        };
        vec![self.result(self.call(step), None)]
    }

    pub(super) fn captured(&self, is_marked: bool) -> Vec<Notice> {
        let (mut notices, capture) = (self.implied_capture(), self.capture());
        if capture.is_repeated(is_marked) {
            // Bounces that are won already are reported again, because their exchanges may not have recorded that yet.
            notices.extend(self.bounces().into_iter().map(|bounce| {
                self.dispute(Dispute {
                    status: DisputeStatus::Won,
                    ..Dispute::bounce(bounce.id.as_str(), &self.event.reason)
                })
            }));
            notices.extend(capture.end(self.event.at()));
        } else {
            notices.extend(capture.doubt());
        }
        notices
    }

    pub(super) fn capture_refused(&self, refusal: Refusal) -> Vec<Notice> {
        let is_pending = |it: AttemptState| it == AttemptState::Capturing;
        let is_own = self.hinted.is_some_and(|it| it.step == PaymentStep::Capture)
            || self.payment.is_some_and(|it| is_pending(it.state));
        match refusal {
            _ if !is_own => vec![self.event.alarm("was refused, and matches no pending call")],
            // The payment may have been captured otherwise.
            Refusal::Refunded | Refusal::NoBalance => {
                let reason = self.event.reason.clone();
                vec![self.result(self.call(PaymentStep::Capture), Some(reason))]
            }
            Refusal::Other => self.never_captured(),
        }
    }

    /// Returns the notices that tell the ledger that a payment's money will never be captured. The ledger may have
    /// recorded the capture as pending or as done, so there is a notice for each case. The first notice reports the
    /// capture as refused. The second reports that the payment has failed after it was accepted.
    pub(super) fn never_captured(&self) -> Vec<Notice> {
        if self.event.amount.is_zero() {
            return Vec::new();
        }
        let reason = format!("{} {}", self.event.code, self.event.reason);
        let bounce = self.dispute(Dispute::bounce(&self.event.payment, &reason));
        let refused = self.result(self.call(PaymentStep::Capture), Some(reason));
        let capture = self.capture();
        let end = capture.suspension.and(capture.end(self.event.at()));
        [refused, bounce].into_iter().chain(end).collect()
    }

    pub(super) fn capture_failed(&self, is_final: bool) -> Vec<Notice> {
        let (mut notices, capture) = (self.implied_capture(), self.capture());
        let bounces = self.bounces();
        let posted = bounces.iter().find(|it| it.status != DisputeStatus::Won);
        // A bounce that was won without a suspension is from an earlier cluster version, which has not kept the time.
        let was_repeated = posted.is_none() && !bounces.is_empty() && capture.suspension.is_none();
        if capture.is_failure_outdated() || was_repeated {
            return notices;
        }
        if posted.is_none() && !is_final {
            notices.extend(capture.suspend());
            return notices;
        }
        // A bounce that was won cannot be lost again, so a further one has its own id. The ledger lowers a bounce with
        // the payment's id when a pending refund succeeds, but this provider takes the whole capture back all the same.
        let id = match (posted, bounces.len()) {
            (Some(posted), _) => posted.id.as_str().to_owned(),
            (None, 0) if !self.has_pending_refund() => self.event.payment.to_string(),
            (None, won) => format!("{}{won}", self.further_bounce()),
        };
        // The amount includes what was refunded. If 30 EUR of 100 were refunded, the bounce still has 100, so that the
        // 30 become no debt if their refund fails too.
        let amount = self.has_own_currency().then_some(self.event.amount);
        notices.push(self.dispute(Dispute {
            amount: posted.map(|it| it.amount).or(amount).unwrap_or_default(),
            ..Dispute::bounce(&id, &self.event.reason)
        }));
        notices.extend(capture.end(self.event.at()));
        notices
    }

    /// Returns the payment's capture as a `Movement`, which tracks the capture's failures and retries. The `Movement`
    /// is identified by the payment's id, because a payment has only one capture and the ledger does not store the
    /// capture's own id.
    pub(super) fn capture(&self) -> Movement<'_> {
        self.movement(&self.event.payment, SuspensionCause::CaptureFailed)
    }

    /// Whether a refund that Usher has requested for this payment still has no result from the provider.
    fn has_pending_refund(&self) -> bool {
        use AttemptState::{RefundAccepted, Refunding};
        let numbers = std::iter::once(self.name.number).chain(PaymentKind::Part.numbers());
        let mut parts = numbers.filter_map(|number| self.ledger.attempt(self.order, number));
        parts.any(|it| matches!(it.state, Refunding | RefundAccepted))
    }

    fn further_bounce(&self) -> String {
        format!("{}#", self.event.payment.id())
    }

    fn bounces(&self) -> Vec<&RecordedDispute> {
        let further = self.further_bounce();
        let is_bounce = |id: &str| self.event.payment == id || id.starts_with(&further);
        let all = self.ledger.disputes_of(self.order).iter();
        all.filter(|it| is_bounce(it.id.as_str())).collect()
    }
}
