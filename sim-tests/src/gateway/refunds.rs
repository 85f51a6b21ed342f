//! Refunds that do not simply succeed: the provider carries them out later, or refuses them because the buyer's card was closed.
//! And people who return money in the provider's dashboard.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use ledger::payment::PaymentStep;
use payments::{PaymentCall, ProviderState};

use super::{POISONED, Provider, Webhook, payment_of};

/// Percentage of people who return the whole payment; the others return a little, as an apology.
const WHOLE_PERCENT: u64 = 40;
/// Part of the keys of refunds that no order accounts for.
const UNCLAIMED: &str = ".p";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RefundState {
    /// It is carried out later.
    Accepted,
    /// It has failed. The provider repeats this answer for its key.
    Failed,
}

/// Refunds that have not succeeded.
#[derive(Default)]
pub(super) struct Refunds {
    /// By idempotency key.
    states: Mutex<BTreeMap<String, RefundState>>,
    /// References of the payments whose refund a bank has sent back.
    sent_back: Mutex<BTreeSet<String>>,
}

impl Refunds {
    pub(super) fn state(&self, call: &PaymentCall) -> Option<RefundState> {
        self.states.lock().expect(POISONED).get(&call.key).copied()
    }

    pub(super) fn fail(&self, call: &PaymentCall) {
        let mut states = self.states.lock().expect(POISONED);
        states.insert(call.key.clone(), RefundState::Failed);
    }

    pub(super) fn was_sent_back(&self, reference: &str) -> bool {
        self.sent_back.lock().expect(POISONED).contains(reference)
    }
}

impl Provider {
    /// Decides what becomes of a refund when its first call arrives.
    pub(super) fn begin_refund(self: &Arc<Self>, call: &PaymentCall) {
        let percent = self.fault_rates().refund_percent;
        if percent == 0 || self.refunds.state(call).is_some() || !self.random.percent(percent) {
            return;
        }
        let state = match self.random.percent(50) {
            true => RefundState::Accepted,
            false => RefundState::Failed,
        };
        let mut refunds = self.refunds.states.lock().expect(POISONED);
        refunds.insert(call.key.clone(), state);
        drop(refunds);
        match state {
            RefundState::Failed => self.fault_counts.count("34 a refund fails"),
            RefundState::Accepted => {
                self.fault_counts.count("34 a refund is made later");
                tokio::spawn(self.clone().refund_later(call.clone()));
            }
        }
    }

    /// Lets an accepted refund succeed. Usher learns of it when it asks again.
    async fn refund_later(self: Arc<Self>, call: PaymentCall) {
        self.wait(self.random.between(100, 30_000)).await;
        let mut states = self.refunds.states.lock().expect(POISONED);
        // A dispute can have made it fail meanwhile.
        if states.get(&call.key) == Some(&RefundState::Accepted) {
            states.remove(&call.key);
        }
    }

    /// What can happen after a call has succeeded.
    pub(super) fn after_success(self: &Arc<Self>, step: PaymentStep, call: &PaymentCall) {
        if step == PaymentStep::Capture {
            self.plan_dispute(call);
        }
        let rates = self.fault_rates();
        let some = |percent: u64| percent > 0 && self.random.percent(percent);
        match step {
            PaymentStep::Capture if some(rates.returned_by_people_percent) => {
                tokio::spawn(self.clone().return_by_people(call.clone()));
            }
            // The ledger forgets a refund that no order accounts for. People have to look after it.
            PaymentStep::Refund
                if !call.key.contains(UNCLAIMED) && some(rates.refund_sent_back_percent) =>
            {
                tokio::spawn(self.clone().send_back(call.clone()));
            }
            _ => {}
        }
    }

    /// The buyer's bank sends a refund of a whole payment back.
    async fn send_back(self: Arc<Self>, call: PaymentCall) {
        self.wait(self.random.between(1, 10_000)).await;
        // An amount of 0 stands for the whole payment. Later refunds can have returned more than a part.
        if self.is_healed() || call.amount > 0 {
            return;
        }
        let reference = payment_of(&call);
        let mut payments = self.payments();
        let refunded = payments.get_mut(&reference);
        let refunded = refunded.filter(|payment| payment.state == ProviderState::Refunded);
        let refunded = refunded.filter(|payment| payment.refunds == 1 && payment.amount > 0);
        let Some(payment) = refunded else { return };
        let mut refunds = self.refunds.states.lock().expect(POISONED);
        if refunds
            .insert(call.key.clone(), RefundState::Failed)
            .is_some()
        {
            return;
        }
        self.fault_counts.count("34 a bank sends a refund back");
        payment.state = ProviderState::Captured;
        payment.refunds = 0;
        let mut sent_back = self.refunds.sent_back.lock().expect(POISONED);
        sent_back.insert(reference.clone());
        let webhook = Webhook {
            kind: payment.state,
            order: payment.order.clone(),
            key: call.key,
            reference,
            attempt: None,
            refunded: None,
            payment_key: String::new(),
            has_refund_failed: true,
            dispute: None,
        };
        let _ = self.webhooks.send(webhook);
    }

    /// People return money of a captured payment in the provider's dashboard.
    async fn return_by_people(self: Arc<Self>, call: PaymentCall) {
        self.wait(self.random.between(1, 20_000)).await;
        if self.is_healed() {
            return;
        }
        let reference = payment_of(&call);
        let mut payments = self.payments();
        let captured = payments.get_mut(&reference);
        let captured = captured.filter(|payment| payment.state == ProviderState::Captured);
        let captured = captured.filter(|payment| payment.dispute.is_none());
        let Some(payment) = captured else { return };
        let returned = match self.random.percent(WHOLE_PERCENT) || payment.amount < 2 {
            true => payment.amount,
            false => 1,
        };
        self.fault_counts
            .count("34 people return money at the provider");
        payment.returned_by_people += returned;
        payment.amount -= returned;
        if payment.amount == 0 {
            payment.state = ProviderState::Refunded;
            payment.refunds += 1;
        }
        let webhook = Webhook {
            kind: payment.state,
            order: payment.order.clone(),
            key: "a person".to_owned(),
            reference,
            attempt: None,
            refunded: Some(payment.price - payment.amount),
            payment_key: payment.key.clone(),
            has_refund_failed: false,
            dispute: None,
        };
        // The receiver does not exist in runs without webhooks.
        let _ = self.webhooks.send(webhook);
    }
}
