//! Stripe's disputes: chargebacks, inquiries, and debits that fail after they have succeeded
//! (<https://docs.stripe.com/disputes/how-disputes-work>, <https://docs.stripe.com/payments/sepa-debit>).
//!
//! Events arrive in any order, so the dispute's current state decides what is recorded, not the event's type. The
//! amount comes from its balance transactions: if €40 of a dispute of €100 are won back, its status is `lost`, and €60
//! are recorded.

use ledger::payments::DisputeStatus;
use serde_json::Value;

use super::amounts::from_stripe;
use super::errors::reason_of;
use super::{KEY, ORDER, Stripe};
use crate::{Dispute, DisputeNotice, ListedPayment, PaymentOrigin, ProviderState};

/// Stripe's dispute reasons which mean that a direct debit has bounced: the bank has returned the debit, and the buyer
/// has not disputed it. Stripe documents these names for ACH and Canadian debits, and describes the same cases for
/// SEPA.
const BOUNCE_REASONS: [&str; 3] = ["bank_cannot_process", "incorrect_account_details", "insufficient_funds"];

/// Parses a Stripe dispute. `None` if it is an inquiry that has withdrawn no money, or is not understood.
pub(super) fn read_dispute(dispute: &Value) -> Option<Dispute> {
    let reason = dispute["reason"].as_str().unwrap_or_default();
    let claimed = dispute["amount"].as_u64()?;
    // An event can precede the first balance transaction.
    let taken = match (withdrawn(dispute), dispute["status"].as_str()?) {
        (Some(taken), _) => taken,
        (None, "won") => 0,
        (None, "warning_needs_response" | "warning_under_review" | "warning_closed" | "prevented") => return None,
        (None, _) => claimed,
    };
    let (status, amount) = match taken {
        0 => (DisputeStatus::Won, claimed),
        _ if BOUNCE_REASONS.contains(&reason) => (DisputeStatus::Bounced, taken),
        _ => (DisputeStatus::ChargedBack, taken),
    };
    let currency = dispute["currency"].as_str()?.to_ascii_uppercase();
    Some(Dispute {
        id: dispute["id"].as_str()?.to_owned(),
        status,
        amount: from_stripe(amount, &currency),
        reason: reason.to_owned(),
    })
}

/// The net amount that a dispute has withdrawn, in the dispute's currency and Stripe's unit: €100 withdrawn and €40
/// reinstated give €60. `None` if it has no balance transactions.
fn withdrawn(dispute: &Value) -> Option<u64> {
    let transactions = dispute["balance_transactions"].as_array().filter(|it| !it.is_empty())?;
    let claimed = dispute["amount"].as_i64()?;
    let in_own_currency = |transaction: &Value| {
        let amount = transaction["amount"].as_i64()?;
        // Each transaction has the rate of its day, and is rounded to the unit of the account's currency.
        let Some(rate) = transaction["exchange_rate"].as_f64().filter(|rate| *rate > 0.0) else {
            return Some(amount);
        };
        let is_whole = (amount.abs() as f64 - claimed as f64 * rate).abs() <= 1.0;
        Some(if is_whole {
            claimed * amount.signum()
        } else {
            (amount as f64 / rate).round() as i64
        })
    };
    // A reinstatement of the same amount needs no rate.
    let amounts = transactions.iter().filter_map(|it| it["amount"].as_i64());
    if amounts.fold(0, i64::saturating_add) == 0 {
        return Some(0);
    }
    let sum = transactions
        .iter()
        .filter_map(in_own_currency)
        .fold(0, i64::saturating_sub);
    Some(u64::try_from(sum).unwrap_or(0))
}

impl Stripe {
    /// Reads the order id and idempotency key from a payment's metadata, which a dispute does not include. `None` if
    /// the payment does not exist, or Usher did not make it.
    pub(super) async fn read_origin(&self, reference: &str) -> Result<Option<PaymentOrigin>, String> {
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

    async fn disputes_of(&self, payment: &str) -> Result<Vec<Value>, String> {
        let path = format!("/v1/disputes?payment_intent={payment}&limit=100");
        let page = self.page(&path, None).await;
        let page = page.map_err(|why| format!("the disputes of {payment}: {why}"))?;
        Ok(page.items)
    }

    pub(super) async fn read_current_dispute(&self, notice: &DisputeNotice) -> Result<Dispute, String> {
        let id = &notice.dispute.id;
        let disputes = self.disputes_of(&notice.reference).await?;
        let found = disputes
            .iter()
            .filter_map(read_dispute)
            .find(|dispute| dispute.id == *id);
        found.ok_or_else(|| format!("{id} is not listed as a dispute that has moved money"))
    }

    /// Fetches a payment's disputes from Stripe and adds them to `payment`. Stripe's list of payments only says whether
    /// a payment is disputed.
    ///
    /// The disputed total is the sum that Stripe has actually withdrawn, whatever the status of each dispute. A
    /// reconciliation can therefore detect a status that Usher has misinterpreted.
    pub(super) async fn add_disputes(&self, payment: &mut ListedPayment) -> Result<(), String> {
        let disputes = self.disputes_of(&payment.reference).await?;
        let taken = disputes.iter().filter_map(withdrawn).fold(0, u64::saturating_add);
        payment.disputed = from_stripe(taken, &payment.currency);
        payment.disputes.extend(disputes.iter().filter_map(read_dispute));
        if payment.disputes.iter().any(|it| it.status == DisputeStatus::Bounced) {
            let failed = payment.captured.min(payment.disputed);
            (payment.captured, payment.disputed) = (payment.captured - failed, payment.disputed - failed);
            if payment.captured.is_zero() {
                payment.state = ProviderState::Refunded;
            }
        }
        Ok(())
    }
}
