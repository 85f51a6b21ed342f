//! Refunds through Stripe.
//!
//! Usher stores the idempotency key and the claim in each refund's metadata, so that a read of the payment tells its
//! own refunds from those in the dashboard. A refund can fail or be cancelled for weeks after it has succeeded, and
//! then never succeeds again.

use futures::future::join;
use ledger::payments::{PaymentStep, RefundStatus};
use ledger::{Money, Timestamp};
use serde_json::Value;

use super::amounts::{from_stripe, to_stripe};
use super::answers::read_listed;
use super::errors::{Failure, reason_of};
use super::{KEY, ORDER, Stripe, form};
use crate::{FailurePage, GatewayAnswer, LookUp, PaymentCall, PaymentReading, ProviderRefund};

const PATH: &str = "/v1/refunds";
const CLAIM: &str = "usher_claim";
/// Pages of 100 refunds of one payment. The ledger stores no more.
const PAGES_MAX: usize = 10;

impl Stripe {
    pub(super) async fn return_money(&self, call: &PaymentCall) -> (GatewayAnswer, Option<ProviderRefund>) {
        let answer = match self.send_refund(call).await {
            Some((200, refund)) => {
                let refund = read_refund(&refund);
                let answer = refund.as_ref().map(|it| it.answer(&call.reference));
                return (answer.unwrap_or(GatewayAnswer::Unknown), refund);
            }
            Some((status, body)) => match Failure::of(status, &body) {
                Failure::Refused { reason } => self.explain_refusal(call, reason).await,
                // The next read shows whether there is a refund.
                Failure::Stored | Failure::Unknown => GatewayAnswer::Unknown,
            },
            None => GatewayAnswer::Unknown,
        };
        (answer, None)
    }

    /// Returns status and body; `None` if the outcome is unknown.
    async fn send_refund(&self, call: &PaymentCall) -> Option<(u16, Value)> {
        let mut fields = vec![
            ("payment_intent".to_owned(), call.reference.to_string()),
            (format!("metadata[{ORDER}]"), call.order.clone()),
            (format!("metadata[{KEY}]"), call.key.clone()),
        ];
        if call.amount.is_positive() {
            let amount = to_stripe(call.amount, &call.currency)?;
            fields.push(("amount".to_owned(), amount.to_string()));
        }
        if !call.claim.is_empty() {
            fields.push((format!("metadata[{CLAIM}]"), call.claim.clone()));
        }
        self.call("POST", PATH, &call.key, &form(&fields)).await
    }

    /// A request for all that is left has nothing to do if the payment was refunded, or has bounced.
    async fn explain_refusal(&self, call: &PaymentCall, reason: String) -> GatewayAnswer {
        let refused = GatewayAnswer::Refused { reason };
        if call.amount.is_positive() {
            return refused;
        }
        match self.retrieve(call).await {
            LookUp::Found(payment) => payment.result_of(PaymentStep::Refund).unwrap_or(refused),
            LookUp::Absent => refused,
            LookUp::Unknown => GatewayAnswer::Unknown,
        }
    }

    /// The charge's `amount_refunded` is not used, because Stripe does not document which refunds it counts.
    pub(super) async fn read_all(&self, reference: &str) -> Result<PaymentReading, String> {
        let (refunds, intent) = join(self.refunds_of(reference), self.retrieve_intent(reference)).await;
        let (status, intent) = intent.ok_or("no answer")?;
        if status == 404 && intent["error"]["code"] == "resource_missing" {
            return Ok(PaymentReading::absent());
        }
        let refunds = refunds?;
        let payment = read_listed(&intent).filter(|_| status == 200);
        let mut payment = payment.ok_or_else(|| format!("status {status}: {}", reason_of(&intent)))?;
        let has_bounced = !payment.disputes.is_empty();
        let live = refunds.iter().filter(|it| it.status.is_live());
        let refunded = live.fold(Money::ZERO, |sum, it| sum.saturating_add(it.amount));
        payment.captured = payment.amount.saturating_sub(refunded);
        if intent["latest_charge"]["disputed"] == true {
            self.add_disputes(&mut payment).await?;
        }
        Ok(PaymentReading {
            refunds,
            left: if has_bounced {
                Money::ZERO
            } else {
                payment.captured.saturating_sub(payment.disputed)
            },
            disputes: payment.disputes,
            is_absent: false,
        })
    }

    /// Stripe cannot filter refunds by their status, so a page can be empty although more follow.
    pub(super) async fn failed_refunds(&self, after: Option<&str>) -> Result<FailurePage, String> {
        let page = self.page(&format!("{PATH}?limit=100"), after).await?;
        let failed = page.items.iter().filter(|it| has_failed(it));
        let payments = failed.filter_map(|it| it["payment_intent"].as_str());
        Ok(FailurePage {
            payments: payments.map(Into::into).collect(),
            next: page.next,
        })
    }

    /// All refunds of a payment, oldest first.
    async fn refunds_of(&self, payment: &str) -> Result<Vec<ProviderRefund>, String> {
        let path = format!("{PATH}?payment_intent={payment}&limit=100");
        let (mut after, mut found) = (None, Vec::new());
        for _ in 0..PAGES_MAX {
            let page = self.page(&path, after.as_deref()).await?;
            found.extend(page.items);
            after = page.next;
            if after.is_none() {
                let refunds: Option<Vec<_>> = found.iter().rev().map(read_refund).collect();
                return refunds.ok_or_else(|| "a refund was not understood".to_owned());
            }
        }
        Err(format!("{payment} has too many refunds"))
    }
}

fn read_refund(refund: &Value) -> Option<ProviderRefund> {
    let metadata = |name: &str| refund["metadata"][name].as_str().unwrap_or_default();
    let currency = refund["currency"].as_str()?.to_ascii_uppercase();
    let (status, reason) = match refund["status"].as_str()? {
        "succeeded" => (RefundStatus::Succeeded, String::new()),
        _ if has_failed(refund) => (RefundStatus::Failed, reason_of(refund)),
        // Also `requires_action`, and any status that Stripe adds: the money may still leave.
        _ => (RefundStatus::Pending, String::new()),
    };
    Some(ProviderRefund {
        id: refund["id"].as_str()?.to_owned(),
        amount: from_stripe(refund["amount"].as_u64()?, &currency),
        status,
        key: metadata(KEY).to_owned(),
        claim: metadata(CLAIM).to_owned(),
        reason,
        created_at: Timestamp(refund["created"].as_u64().unwrap_or_default().saturating_mul(1_000)),
    })
}

/// The PaymentIntent that a charge, refund or dispute belongs to.
pub(super) fn reference_of(object: &Value) -> String {
    let intent = object["payment_intent"].as_str();
    intent.unwrap_or("a payment without an id").to_owned()
}

pub(super) fn has_failed(refund: &Value) -> bool {
    matches!(refund["status"].as_str(), Some("failed" | "canceled"))
}
