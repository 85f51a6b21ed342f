//! Refunds that do not simply succeed: the provider refuses them or leaves them pending, or the buyer's bank sends them
//! back. Also refunds that the organizer makes in the provider's dashboard.

use std::sync::Arc;

use ledger::payments::{DisputeStatus, PaymentStep};
use payments::model::{RefundRequest, RefundState, payment_id};
use payments::{GatewayAnswer, PaymentCall, ProviderState};

use super::{Entry, Provider, Webhook};

/// Percentage of refunds in the dashboard that return the whole payment; the others return a little, as an apology.
const WHOLE_PERCENT: u64 = 40;
/// Percentage of disturbed refunds that are refused; the others are pending for a while.
const REFUSED_PERCENT: u64 = 35;
/// Percentage of pending refunds that fail.
const FAILED_PERCENT: u64 = 30;
/// Refunds of one payment that are sent back. With more, its refunds would exceed a small
/// [`crate::scenario::Scenario::command_bytes_max`].
const SENT_BACK_MAX: usize = 2;
/// Stands for the idempotency key of a refund in the dashboard. A payment has at most one.
pub(super) const DASHBOARD_KEY: &str = "a person";
pub(super) const CARD_CLOSED: &str = "the card was closed";

impl Provider {
    /// Carries out a refund call. A refusal is repeated for its key.
    pub(super) fn refund(&self, entry: &mut Entry, call: &PaymentCall) -> GatewayAnswer {
        if let Some(refusal) = self.keys().refusals.get(&call.key) {
            return refusal.clone();
        }
        let is_new = entry.payment.is_new_refund(PaymentStep::Refund, call);
        let is_disturbed = is_new && self.happens(self.fault_rates().refund_percent);
        let amount = RefundRequest::of(call).amount;
        let is_refused = (is_new && entry.payment.final_refusal(amount).is_some())
            || (is_disturbed && self.random.percent(REFUSED_PERCENT));
        let answer = if is_refused {
            GatewayAnswer::Refused {
                reason: self.reason_of_failure(&entry.payment).to_owned(),
            }
        } else {
            entry.observe(|payment| payment.carry_out(PaymentStep::Refund, call))
        };
        let made = entry.payment.refunds.last_mut();
        match (&answer, made.filter(|_| is_new)) {
            (GatewayAnswer::Refused { .. }, _) => {
                self.fault_counts.count("34 a refund fails");
                let refusals = &mut self.keys().refusals;
                refusals.insert(call.key.clone(), answer.clone());
            }
            (_, Some(refund)) => {
                if is_disturbed {
                    self.fault_counts.count("34 a refund is made later");
                    refund.status = RefundState::Pending;
                }
                self.send(Webhook::of_refund(&entry.payment, &call.key));
            }
            (_, None) => {}
        }
        entry.payment.with_record(call, answer).0
    }

    /// The state of the refund that a key has made of a payment.
    pub(super) fn refund_state(&self, id: &str, key: &str) -> Option<RefundState> {
        let entries = self.entries();
        Some(entries.get(id)?.payment.refund_with_key(key)?.status)
    }

    /// Lets the bank decide about a new refund. Usher learns that a pending one has succeeded when it asks again.
    pub(super) async fn after_refund(self: Arc<Self>, id: String, key: String) {
        if self.refund_state(&id, &key) == Some(RefundState::Pending) {
            self.wait(self.random.between(100, 30_000)).await;
            if self.random.percent(FAILED_PERCENT) && self.send_back(&id, &key) {
                return;
            }
            let mut entries = self.entries();
            let entry = entries.get_mut(&id).expect("it has a refund");
            entry.payment.complete_refund(&key);
        }
        if self.happens(self.fault_rates().refund_sent_back_percent) {
            self.wait(self.random.between(1, 10_000)).await;
            self.send_back(&id, &key);
        }
    }

    /// The buyer's bank sends a refund back. Returns false after the end of the faults, for a debit that has bounced,
    /// and at the limit.
    fn send_back(&self, id: &str, key: &str) -> bool {
        let mut entries = self.entries();
        let entry = entries.get_mut(id).expect("it has a refund");
        let dispute = entry.dispute().map(|it| it.status);
        let refunds = entry.payment.refunds.iter();
        let failed = refunds.filter(|it| it.status == RefundState::Failed);
        if self.is_healed() || dispute == Some(DisputeStatus::Bounced) || failed.count() >= SENT_BACK_MAX {
            return false;
        }
        self.fault_counts.count("34 a bank sends a refund back");
        entry.payment.fail_refund(key, CARD_CLOSED);
        entry.refunds = 0;
        self.send(Webhook {
            has_refund_failed: true,
            ..Webhook::of_refund(&entry.payment, key)
        });
        true
    }

    /// What can happen after a capture has succeeded.
    pub(super) fn after_capture(self: &Arc<Self>, call: &PaymentCall) {
        self.plan_dispute(call);
        if self.happens(self.fault_rates().returned_by_people_percent) {
            let (provider, id) = (self.clone(), payment_id(call));
            tokio::spawn(async move {
                provider.wait(provider.random.between(1, 20_000)).await;
                if provider.refund_in_dashboard(&id) {
                    provider.after_refund(id, DASHBOARD_KEY.to_owned()).await;
                }
            });
        }
    }

    /// The organizer refunds money of a captured payment in the provider's dashboard. Returns whether the payment
    /// allows that.
    fn refund_in_dashboard(&self, id: &str) -> bool {
        let mut entries = self.entries();
        let refundable = entries.get_mut(id).filter(|it| {
            it.payment.status == ProviderState::Captured
                && it.dispute().is_none()
                && it.payment.refund_with_key(DASHBOARD_KEY).is_none()
        });
        let Some(entry) = refundable.filter(|_| !self.is_healed()) else {
            return false;
        };
        let is_part = !self.random.percent(WHOLE_PERCENT) && entry.payment.unrefunded() > 1;
        let request = RefundRequest {
            key: DASHBOARD_KEY,
            amount: is_part.then_some(1),
            ..RefundRequest::default()
        };
        self.fault_counts.count("34 people return money at the provider");
        let made = entry.observe(|payment| payment.refund(request).map(drop));
        made.expect("it is captured and not disputed");
        self.send(Webhook::of_refund(&entry.payment, DASHBOARD_KEY));
        true
    }
}
