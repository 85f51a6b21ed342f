//! Stripe's disputes: chargebacks, inquiries, and debits that fail after they have succeeded
//! (<https://docs.stripe.com/disputes/how-disputes-work>, <https://docs.stripe.com/payments/sepa-debit>).
//!
//! Events come in any order, so only the status of the dispute decides what is recorded, and not the type of the event.

use ledger::payments::DisputeStatus;
use serde_json::Value;

use super::amounts::from_stripe;
use super::errors::reason_of;
use super::{KEY, ORDER, Stripe};
use crate::{Dispute, ListedPayment, PaymentOrigin, ProviderState};

/// Reasons with which the bank, and not the buyer, returns a debit.
const BOUNCE_REASONS: [&str; 3] = [
    "bank_cannot_process",
    "incorrect_account_details",
    "insufficient_funds",
];

/// `None` if the dispute has withdrawn no money, or is not understood.
pub(super) fn read_dispute(dispute: &Value) -> Option<Dispute> {
    let reason = dispute["reason"].as_str().unwrap_or_default();
    let status = match dispute["status"].as_str()? {
        "warning_needs_response" | "warning_under_review" | "warning_closed" => return None,
        "prevented" if !has_withdrawn(dispute) => return None,
        "won" => DisputeStatus::Won,
        _ if BOUNCE_REASONS.contains(&reason) => DisputeStatus::Bounced,
        _ => DisputeStatus::ChargedBack,
    };
    let currency = dispute["currency"].as_str()?.to_ascii_uppercase();
    Some(Dispute {
        id: dispute["id"].as_str()?.to_owned(),
        status,
        amount: from_stripe(dispute["amount"].as_u64()?, &currency),
        reason: reason.to_owned(),
    })
}

fn has_withdrawn(dispute: &Value) -> bool {
    let transactions = dispute["balance_transactions"].as_array().into_iter();
    let amounts = transactions
        .flatten()
        .filter_map(|it| it["amount"].as_i64());
    amounts.sum::<i64>() < 0
}

impl Stripe {
    /// A dispute has metadata of its own, so the order is read from its PaymentIntent.
    pub(super) async fn read_origin(
        &self,
        reference: &str,
    ) -> Result<Option<PaymentOrigin>, String> {
        match self.retrieve_intent(reference).await.ok_or("no answer")? {
            (200, intent) => {
                let metadata = |name: &str| intent["metadata"][name].as_str().map(str::to_owned);
                let origin = metadata(ORDER).zip(metadata(KEY));
                Ok(origin.map(|(order, key)| PaymentOrigin { order, key }))
            }
            (404, body) if body["error"]["code"] == "resource_missing" => Ok(None),
            (status, body) => Err(format!("status {status}: {}", reason_of(&body))),
        }
    }

    /// Adds what banks have taken to a listed payment. Its charge only states that there is a dispute.
    pub(super) async fn add_disputes(&self, payment: &mut ListedPayment) -> Result<(), String> {
        let path = format!(
            "/v1/disputes?payment_intent={}&limit=100",
            payment.reference
        );
        let page = self.page(&path, None).await;
        let page = page.map_err(|why| format!("the disputes of {}: {why}", payment.reference))?;
        for dispute in page.items.iter().filter_map(read_dispute) {
            payment.disputed += match dispute.status {
                DisputeStatus::Won => 0,
                DisputeStatus::ChargedBack => dispute.amount,
                // The bank also takes what was refunded before.
                DisputeStatus::Bounced => {
                    payment.state = ProviderState::Refunded;
                    let captured = std::mem::take(&mut payment.captured);
                    dispute.amount.saturating_sub(captured)
                }
            };
            payment.disputes.push(dispute);
        }
        Ok(())
    }
}
