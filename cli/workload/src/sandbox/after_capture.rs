//! Actions of banks on a captured payment: chargebacks, bounces, and the end of the period for refunds.

use payments::ProviderState;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::payments::Payment;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BankAction {
    /// The bank takes money back for the buyer.
    Dispute {
        /// In minor units; `None`: everything that is left. It can include money that was refunded.
        amount: Option<u64>,
        /// `None`: `fraudulent`.
        reason: Option<String>,
    },
    /// The merchant wins the latest dispute that is not won yet.
    WinDispute {
        /// What the bank gives back, in minor units; `None`: all of it.
        amount: Option<u64>,
    },
    /// The payment fails, and the provider loses what is left of it.
    Bounce,
    /// All later refunds are refused.
    ExpireRefunds,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dispute {
    pub id: String,
    /// Minor units.
    pub amount: u64,
    pub reason: String,
    pub is_won: bool,
}

impl Dispute {
    fn webhook_fields(&self, kind: &str) -> Value {
        json!({"type": kind, "dispute": self.id, "disputed": self.amount, "reason": self.reason})
    }
}

impl Payment {
    /// What the provider still has of the payment, in minor units.
    pub fn left(&self) -> u64 {
        (self.captured_amount - self.refunded_amount).saturating_sub(self.disputed_amount)
    }

    /// Carries out an action, and returns its webhook. `None` if the payment's state does not allow it.
    pub fn apply(&mut self, action: &BankAction) -> Option<Value> {
        if self.captured_amount == 0 || self.bounce.is_some() {
            return None;
        }
        let mut webhook = match action {
            BankAction::Dispute { amount, reason } => {
                let amount = amount.unwrap_or(self.left());
                if amount == 0 || amount > self.captured_amount - self.disputed_amount {
                    return None;
                }
                self.disputed_amount += amount;
                self.disputes.push(Dispute {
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
            BankAction::Bounce if self.left() == 0 || self.disputed_amount > 0 => return None,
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

    /// Why a refund of a captured payment is refused for good. `amount` is in minor units.
    pub(super) fn refund_refusal(&self, amount: u64) -> Option<&'static str> {
        if self.disputed_amount > 0 && amount > self.left() {
            return Some("charge_disputed");
        }
        self.refunds_expired.then_some("refund_period_expired")
    }
}
