//! Stripe's disputes: chargebacks, inquiries, and debits that fail after they have succeeded
//! (<https://docs.stripe.com/disputes/how-disputes-work>, <https://docs.stripe.com/payments/sepa-debit>).
//!
//! Events come in any order, so only the present state of the dispute decides what is recorded, and not the type of the event.

use ledger::payments::DisputeStatus;
use serde_json::Value;

use super::amounts::from_stripe;
use super::errors::reason_of;
use super::{KEY, ORDER, Stripe};
use crate::{Dispute, DisputeNotice, ListedPayment, PaymentOrigin, ProviderState};

/// Reasons with which the bank, and not the buyer, returns a debit. Stripe names them for ACH and Canadian debits; its page
/// on SEPA disputes describes the same cases.
const BOUNCE_REASONS: [&str; 3] = [
    "bank_cannot_process",
    "incorrect_account_details",
    "insufficient_funds",
];

/// `None` if the dispute has withdrawn no money, or is not understood.
pub(super) fn read_dispute(dispute: &Value) -> Option<Dispute> {
    let reason = dispute["reason"].as_str().unwrap_or_default();
    let (withdrawals, reinstatements) = count_movements(dispute);
    let is_withdrawn = withdrawals > reinstatements;
    let status = match dispute["status"].as_str()? {
        "warning_needs_response" | "warning_under_review" | "warning_closed" => return None,
        "prevented" if withdrawals == 0 => return None,
        "prevented" if !is_withdrawn => DisputeStatus::Won,
        // A win can be reported before the money is back. Only a withdrawal after a reinstatement contradicts it.
        "won" if !is_withdrawn || reinstatements == 0 => DisputeStatus::Won,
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

/// How often money was withdrawn, and how often it was reinstated. Exchange rates can make the amounts differ.
fn count_movements(dispute: &Value) -> (usize, usize) {
    let transactions = dispute["balance_transactions"].as_array().into_iter();
    let amounts = transactions
        .flatten()
        .filter_map(|it| it["amount"].as_i64());
    let withdrawals = amounts.clone().filter(|amount| *amount < 0).count();
    (withdrawals, amounts.filter(|amount| *amount > 0).count())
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

    /// All disputes of a payment that have moved money.
    async fn disputes_of(&self, payment: &str) -> Result<Vec<Dispute>, String> {
        let path = format!("/v1/disputes?payment_intent={payment}&limit=100");
        let page = self.page(&path, None).await;
        let page = page.map_err(|why| format!("the disputes of {payment}: {why}"))?;
        Ok(page.items.iter().filter_map(read_dispute).collect())
    }

    pub(super) async fn read_current_dispute(
        &self,
        notice: &DisputeNotice,
    ) -> Result<Dispute, String> {
        let id = &notice.dispute.id;
        let disputes = self.disputes_of(&notice.reference).await?;
        let found = disputes.into_iter().find(|dispute| dispute.id == *id);
        found.ok_or_else(|| format!("{id} is not listed as a dispute that has moved money"))
    }

    /// Adds what banks have taken to a listed payment. Its charge only states that there is a dispute.
    pub(super) async fn add_disputes(&self, payment: &mut ListedPayment) -> Result<(), String> {
        for dispute in self.disputes_of(&payment.reference).await? {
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
