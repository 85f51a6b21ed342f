//! Banks that take money back after a sale: chargebacks, some of which the organizer wins, and debits that bounce.
//!
//! A payment has at most one dispute. The provider refuses refunds of money that the bank has. In runs with disputes it
//! also refuses some other refunds for good.

use std::sync::Arc;

use ledger::payments::DisputeStatus;
use payments::PaymentCall;
use payments::model::{self, BankAction, RefundState, payment_id};

use super::refunds::CARD_CLOSED;
use super::{Dispute, Entry, Provider, Webhook};

/// Percentage of disputes that are bounced debits.
const BOUNCED_PERCENT: u64 = 25;
/// Percentage of chargebacks that are about a part of the payment, and of wins that are about a part of the chargeback.
const PART_PERCENT: u64 = 30;
/// Percentage of chargebacks that the organizer wins.
const WON_PERCENT: u64 = 50;
/// Percentage of the disputes that were won whose money the bank takes again.
const LOST_AGAIN_PERCENT: u64 = 30;

/// The reason that marks a chargeback of the model as a bounce. Unlike the sandbox, this provider still shows the
/// payment as captured.
const BOUNCE: &str = "bounce";

/// The bank's decision about a chargeback.
#[derive(Clone, Copy)]
enum Decision {
    Won,
    /// The bank gives half of the money back.
    WonInPart,
    LostAgain,
}

impl Entry {
    /// The present state of the dispute. If it was won and lost again, the model has two chargebacks for it.
    pub(super) fn dispute(&self) -> Option<Dispute> {
        let latest = self.payment.disputes.last()?;
        let status = match () {
            () if latest.is_won => DisputeStatus::Won,
            () if latest.reason == BOUNCE => DisputeStatus::Bounced,
            () => DisputeStatus::ChargedBack,
        };
        let amount = latest.amount;
        Some(Dispute { status, amount })
    }
}

impl Provider {
    /// Lets the bank take back some of the captured payments later.
    pub(super) fn plan_dispute(self: &Arc<Self>, call: &PaymentCall) {
        if self.banks.percent(self.fault_rates().dispute_percent) {
            tokio::spawn(self.clone().dispute(payment_id(call)));
        }
    }

    /// Lets the bank take back an order's payment at once, in runs with disputes.
    pub fn dispute_now(&self, order: &str) {
        if self.fault_rates().dispute_percent > 0 {
            for payment in self.captured_for(order) {
                self.take_back(&payment.id);
            }
        }
    }

    /// Why a refund has failed. After the first two reasons Usher gives it up, and owes the money.
    pub(super) fn reason_of_failure(&self, payment: &model::Payment) -> &'static str {
        match () {
            () if payment.disputed_amount > 0 => "charge_disputed",
            () if self.banks.percent(self.fault_rates().dispute_percent) => "insufficient_funds",
            () => CARD_CLOSED,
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
            return self.decide(&reference, Decision::WonInPart).await;
        }
        self.decide(&reference, Decision::Won).await;
        if self.banks.percent(LOST_AGAIN_PERCENT) {
            self.decide(&reference, Decision::LostAgain).await;
        }
    }

    /// Decides a dispute after a while. The bank takes only money that the payment still has.
    async fn decide(&self, reference: &str, decision: Decision) {
        self.wait(self.banks.between(1, 12_000)).await;
        let mut entries = self.entries();
        let entry = entries.get_mut(reference).expect("it was captured");
        let Dispute { amount, .. } = entry.dispute().expect("it was charged back");
        let action = match decision {
            _ if self.is_healed() => return,
            Decision::Won => BankAction::WinDispute { amount: None },
            Decision::WonInPart => BankAction::WinDispute {
                amount: Some(amount / 2),
            },
            Decision::LostAgain if entry.payment.balance() >= amount => BankAction::Dispute {
                amount: Some(amount),
                reason: None,
            },
            Decision::LostAgain => return,
        };
        self.act_as_bank(entry, &action);
    }

    /// `None` if the payment cannot be disputed.
    fn take_back(&self, reference: &str) -> Option<DisputeStatus> {
        let mut entries = self.entries();
        let entry = entries
            .get_mut(reference)
            .filter(|it| it.payment.balance() > 1 && it.dispute().is_none())?;
        // A refund that was sent back proves that the debit was paid.
        let mut refunds = entry.payment.refunds.iter();
        let bounces = refunds.all(|it| it.status != RefundState::Failed) && self.banks.percent(BOUNCED_PERCENT);
        let is_part = !bounces && self.banks.percent(PART_PERCENT);
        let action = BankAction::Dispute {
            amount: is_part.then(|| self.banks.between(1, entry.payment.balance() - 1)),
            reason: bounces.then(|| BOUNCE.to_owned()),
        };
        self.act_as_bank(entry, &action);
        entry.dispute().map(|dispute| dispute.status)
    }

    /// Carries out an action, and reports the dispute's state, also if half of one minor unit was won and nothing has
    /// changed.
    fn act_as_bank(&self, entry: &mut Entry, action: &BankAction) {
        entry.payment.apply(action);
        let (payment, dispute) = (&entry.payment, entry.dispute());
        self.fault_counts.count(match (action, dispute.map(|it| it.status)) {
            (BankAction::WinDispute { .. }, _) => "34 a dispute is won",
            (_, Some(DisputeStatus::Bounced)) => "34 a debit bounces",
            _ => "34 a payment is charged back",
        });
        self.send(Webhook {
            payment_key: payment.key.clone(),
            dispute,
            ..Webhook::new(payment, &payment.key)
        });
    }
}
