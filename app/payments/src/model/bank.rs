//! Actions of banks on a captured payment: chargebacks, bounces, and the end of the period for refunds.

use ledger::Money;
use ledger::payments::DisputeStatus;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Payment;
use crate::{Dispute, ProviderState};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BankAction {
    /// A chargeback: the buyer's bank takes money back.
    Dispute {
        /// The disputed amount in minor units; `None` for the payment's whole balance. It can include refunded money:
        /// after a refund of €30, a payment of €100 can still be disputed in full.
        amount: Option<u64>,
        /// The dispute's reason code; `None` stands for `fraudulent`.
        reason: Option<String>,
    },
    /// The merchant wins the latest dispute that is not won yet.
    WinDispute {
        /// The amount that the buyer's bank gives back to the merchant, in minor units; `None` for the whole disputed
        /// amount. Example: if €100 were charged back and this amount is €40, a chargeback of €60 remains.
        amount: Option<u64>,
    },
    /// The payment fails after its capture, like an unpaid direct debit. Of €100 with €30 refunded, the remaining €70
    /// are lost.
    Bounce,
    /// Simulates a payment that has become too old to be refunded: the provider refuses all further refunds of it.
    ExpireRefunds,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chargeback {
    pub id: String,
    /// The disputed amount, in minor units.
    pub amount: u64,
    pub reason: String,
    pub is_won: bool,
}

impl Chargeback {
    fn webhook_fields(&self, kind: &str) -> Value {
        json!({"type": kind, "dispute": self.id, "disputed": self.amount, "reason": self.reason})
    }
}

impl Payment {
    /// The payment's chargebacks, and its bounce if it has one.
    pub(super) fn describe_disputes(&self) -> Vec<Dispute> {
        let chargebacks = self.disputes.iter().map(|it| Dispute {
            id: it.id.clone(),
            status: if it.is_won {
                DisputeStatus::Won
            } else {
                DisputeStatus::ChargedBack
            },
            amount: Money(it.amount),
            reason: it.reason.clone(),
        });
        let bounce = self.bounce.iter().map(|it| Dispute::bounce(&self.id, it));
        chargebacks.chain(bounce).collect()
    }

    /// Carries out an action, and returns the sandbox's webhook about it. `None` if the payment's state does not allow
    /// it.
    pub fn apply(&mut self, action: &BankAction) -> Option<Value> {
        if self.captured_amount == 0 || self.bounce.is_some() {
            return None;
        }
        let mut webhook = match action {
            BankAction::Dispute { amount, reason } => {
                let amount = amount.unwrap_or(self.balance());
                if amount == 0 || amount > self.captured_amount - self.disputed_amount {
                    return None;
                }
                self.disputed_amount += amount;
                self.disputes.push(Chargeback {
                    id: format!("dp_{}_{}", self.id, self.disputes.len() + 1),
                    amount,
                    reason: reason.as_deref().unwrap_or("fraudulent").to_owned(),
                    is_won: false,
                });
                self.disputes.last()?.webhook_fields("charged_back")
            }
            BankAction::WinDispute { amount } => {
                let dispute = self.disputes.iter_mut().rfind(|it| !it.is_won)?;
                let amount = amount.unwrap_or(dispute.amount);
                let left = dispute.amount.checked_sub(amount).filter(|_| amount > 0)?;
                self.disputed_amount -= amount;
                if left > 0 {
                    dispute.amount = left;
                    dispute.webhook_fields("charged_back")
                } else {
                    dispute.is_won = true;
                    dispute.webhook_fields("dispute_won")
                }
            }
            BankAction::Bounce if self.balance() == 0 || self.disputed_amount > 0 => return None,
            BankAction::Bounce => {
                self.captured_amount = self.refunded_amount;
                self.status = ProviderState::Refunded;
                self.bounce = Some("insufficient_funds".to_owned());
                json!({"type": "bounced", "reason": self.bounce})
            }
            BankAction::ExpireRefunds => {
                self.refunds_expired = true;
                json!({"type": "refunds_expired"})
            }
        };
        webhook["order"] = json!(self.order);
        webhook["key"] = json!(self.key);
        webhook["reference"] = json!(self.id);
        webhook["amount"] = json!(self.amount);
        webhook["currency"] = json!(self.currency);
        Some(webhook)
    }
}
