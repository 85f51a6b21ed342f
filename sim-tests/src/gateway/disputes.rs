//! Banks that take money back after a sale: chargebacks, some of which the organizer wins, and debits that bounce.
//!
//! A payment has at most one dispute. The provider refuses refunds of money that the bank has. In runs with disputes it also
//! refuses some other refunds for good.

use std::sync::Arc;

use ledger::payments::DisputeStatus;
use payments::{PaymentCall, ProviderState};

use super::{Payment, Provider, Webhook, payment_of};

/// Percentage of disputes that are bounced debits.
const BOUNCED_PERCENT: u64 = 25;
/// Percentage of chargebacks that are about a part of the payment, and of wins that are about a part of the chargeback.
const PART_PERCENT: u64 = 30;
/// Percentage of chargebacks that the organizer wins.
const WON_PERCENT: u64 = 50;
/// Percentage of the disputes that were won whose money the bank takes again.
const LOST_AGAIN_PERCENT: u64 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dispute {
    pub status: DisputeStatus,
    /// Minor units.
    pub amount: u64,
}

impl Payment {
    /// What the buyer's bank has taken back and kept, in minor units.
    pub fn disputed(&self) -> u64 {
        let lost = self.dispute.filter(|it| it.status != DisputeStatus::Won);
        lost.map_or(0, |dispute| dispute.amount)
    }

    /// What the provider has of the payment, in minor units.
    pub fn balance(&self) -> u64 {
        match self.state {
            ProviderState::Captured => self.amount - self.disputed(),
            _ => 0,
        }
    }

    /// Whether an event at the provider can have made the order's tickets void.
    pub fn may_void_tickets(&self) -> bool {
        let has_bounced = |dispute: Dispute| dispute.status == DisputeStatus::Bounced;
        self.returned_by_people > 0 || self.dispute.is_some_and(has_bounced)
    }

    /// Whether a refund needs money that the bank has. An amount of 0 stands for the whole payment.
    pub(super) fn is_blocked_by_dispute(&self, refund: u64) -> bool {
        self.disputed() > 0 && !(1..=self.balance()).contains(&refund)
    }
}

impl Provider {
    /// Lets the bank take back some of the captured payments later.
    pub(super) fn plan_dispute(self: &Arc<Self>, call: &PaymentCall) {
        if self.banks.percent(self.fault_rates().dispute_percent) {
            tokio::spawn(self.clone().dispute(payment_of(call)));
        }
    }

    /// Lets the bank take back an order's payment at once, in runs with disputes.
    pub fn dispute_now(&self, order: &str) {
        if self.fault_rates().dispute_percent > 0 {
            for reference in self.captured_for(order) {
                self.take_back(&reference);
            }
        }
    }

    /// Why a refund has failed. After the first two reasons Usher gives it up, and owes the money.
    pub(super) fn reason_of_failure(&self, payment: &Payment) -> &'static str {
        match () {
            () if payment.disputed() > 0 => "charge_disputed",
            () if self.banks.percent(self.fault_rates().dispute_percent) => "insufficient_funds",
            () => "the card was closed",
        }
    }

    async fn dispute(self: Arc<Self>, reference: String) {
        self.wait(self.banks.between(1, 12_000)).await;
        if self.is_healed() {
            return;
        }
        let status = self.take_back(&reference);
        if status != Some(DisputeStatus::ChargedBack) || !self.banks.percent(WON_PERCENT) {
            return;
        }
        if self.banks.percent(PART_PERCENT) {
            return self.win_part(&reference).await;
        }
        self.decide(&reference, DisputeStatus::Won).await;
        if self.banks.percent(LOST_AGAIN_PERCENT) {
            self.decide(&reference, DisputeStatus::ChargedBack).await;
        }
    }

    /// The bank gives half of the money back after a while.
    async fn win_part(&self, reference: &str) {
        self.wait(self.banks.between(1, 12_000)).await;
        if let Some(payment) = self.payments().get_mut(reference)
            && let Some(dispute) = &mut payment.dispute
            && self.fault_rates().wins_in_part
            && !self.is_healed()
        {
            self.fault_counts.count("34 a dispute is won");
            dispute.amount = dispute.amount.div_ceil(2);
            self.report_dispute(reference, payment);
        }
    }

    /// Changes the status of a dispute after a while. The bank takes only money that the payment still has.
    async fn decide(&self, reference: &str, status: DisputeStatus) {
        self.wait(self.banks.between(1, 12_000)).await;
        let mut payments = self.payments();
        if let Some(payment) = payments.get_mut(reference)
            && let Some(dispute) = &mut payment.dispute
            && dispute.status != status
            && (status == DisputeStatus::Won
                || payment.state == ProviderState::Captured
                    && payment.amount >= dispute.amount
                    && payment.returned_by_people == 0)
            && !self.is_healed()
        {
            self.fault_counts.count(match status {
                DisputeStatus::Won => "34 a dispute is won",
                _ => "34 a payment is charged back",
            });
            dispute.status = status;
            self.report_dispute(reference, payment);
        }
    }

    /// `None` if the payment cannot be disputed.
    fn take_back(&self, reference: &str) -> Option<DisputeStatus> {
        let mut payments = self.payments();
        // The ledger can miss a refund in the dashboard, and would then ask for more than the bank has left for ever.
        let payment = payments
            .get_mut(reference)
            .filter(|it| it.balance() > 1 && it.dispute.is_none() && it.returned_by_people == 0)?;
        let may_bounce = !self.refunds.was_sent_back(reference);
        let (status, amount) = match () {
            () if may_bounce && self.banks.percent(BOUNCED_PERCENT) => {
                (DisputeStatus::Bounced, payment.amount)
            }
            () if self.banks.percent(PART_PERCENT) => {
                let part = self.banks.between(1, payment.amount - 1);
                (DisputeStatus::ChargedBack, part)
            }
            () => (DisputeStatus::ChargedBack, payment.amount),
        };
        self.fault_counts.count(match status {
            DisputeStatus::Bounced => "34 a debit bounces",
            _ => "34 a payment is charged back",
        });
        payment.dispute = Some(Dispute { status, amount });
        self.report_dispute(reference, payment);
        Some(status)
    }

    fn report_dispute(&self, reference: &str, payment: &Payment) {
        let webhook = Webhook {
            kind: payment.state,
            order: payment.order.clone(),
            key: payment.key.clone(),
            reference: reference.to_owned(),
            attempt: None,
            refunded: None,
            payment_key: payment.key.clone(),
            has_refund_failed: false,
            dispute: payment.dispute,
        };
        // The receiver exists as long as the world.
        let _ = self.webhooks.send(webhook);
    }
}
