//! Refunds as a provider states them, and their translation into reports for the ledger (ADR 0152).

use ledger::payments::{Claim, ClaimTry, PaymentRef, PaymentStep, Purpose, RefundError, RefundStatus, ReportedRefund};
use ledger::{Money, OrderId, PlaceMask, Timestamp};

use crate::call_key::request_of_key;
use crate::{AttemptName, Dispute, GatewayAnswer, RefundFailure, attempt_of_key, failures_of_key, payment_key};

/// The names under which providers store the purposes of claims, so they must not change.
const PURPOSES: [(Purpose, &str); 4] = [
    (Purpose::Tickets, "tickets"),
    (Purpose::Cancellation, "cancellation"),
    (Purpose::Goodwill, "goodwill"),
    (Purpose::Credit, "credit"),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProviderRefund {
    /// The provider's id of the refund.
    pub id: String,
    pub amount: Money,
    pub status: RefundStatus,
    /// The idempotency key of the call; empty for a refund in the provider's dashboard.
    pub key: String,
    /// The [`PaymentCall::claim`](crate::PaymentCall::claim) of the call.
    pub claim: String,
    /// The provider's code for the cause of a failure.
    pub reason: String,
    /// 0 if the provider does not state it.
    pub created_at: Timestamp,
}

/// The present state of a payment at a provider that can be asked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PaymentReading {
    /// All refunds, oldest first, failed ones included.
    pub refunds: Vec<ProviderRefund>,
    pub disputes: Vec<Dispute>,
    /// The captured amount, less live refunds and what banks have taken.
    pub left: Money,
    /// Whether the provider has answered that the account has no such payment. The other fields then say nothing.
    pub is_absent: bool,
}

impl PaymentReading {
    pub fn absent() -> Self {
        Self {
            is_absent: true,
            ..Self::default()
        }
    }
}

/// One refund of a sold order, from a provider that cannot be asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefundNotice {
    pub order: OrderId,
    pub reference: PaymentRef,
    pub refund: ReportedRefund,
    /// See [`RecordRefunds::may_void`](ledger::payments::RecordRefunds::may_void).
    pub may_void: bool,
}

/// What decides whether a failed refund of an order is tried again.
#[derive(Clone, Copy, Debug)]
pub struct RetryTerms {
    pub is_disputed: bool,
    pub is_unreconciled: bool,
    pub now: Timestamp,
}

impl ProviderRefund {
    /// The refund's outcome as the answer to the call that has made it.
    pub fn answer(&self, reference: &PaymentRef) -> GatewayAnswer {
        let (reference, reason) = (reference.clone(), self.reason.clone());
        match self.status {
            RefundStatus::Unknown => GatewayAnswer::Unknown,
            RefundStatus::Pending => GatewayAnswer::Accepted { reference },
            RefundStatus::Succeeded => GatewayAnswer::Done { reference },
            RefundStatus::Failed => GatewayAnswer::Refused { reason },
        }
    }

    /// The attempt for which this cluster has requested the refund; `None` if it has not.
    pub fn attempt(&self, cluster: &str, order: OrderId) -> Option<AttemptName> {
        let name = attempt_of_key(cluster, order, &self.key)?;
        let key = payment_key(cluster, order, PaymentStep::Refund, name);
        self.key.starts_with(&key).then_some(name)
    }

    pub fn report(&self, cluster: &str, order: OrderId, terms: RetryTerms) -> ReportedRefund {
        let (name, failures) = (self.attempt(cluster, order), failures_of_key(&self.key));
        let error = |attempt| -> RefundError {
            let failure = RefundFailure {
                order,
                attempt,
                failures,
                reason: self.reason.clone(),
                is_disputed: terms.is_disputed,
                is_unreconciled: terms.is_unreconciled,
            };
            failure.error(terms.now.0 / 1_000)
        };
        ReportedRefund {
            call: name.map(|it| ClaimTry {
                attempt: it.number,
                failures,
            }),
            request: name.map(|_| request_of_key(&self.key)),
            claim: name.and_then(|_| parse_claim(&self.claim)),
            failure: name.filter(|_| self.status == RefundStatus::Failed).map(error),
            at: Some(self.created_at).filter(|it| it.0 > 0),
            ..ReportedRefund::new(&*self.id, self.amount, self.status)
        }
    }
}

/// The text that a provider stores with a refund: the purpose, the mask of the tickets' places in hexadecimal, and the
/// fee in minor units, as in `tickets:2:500`. It is empty for a claim that states nothing.
pub(crate) fn claim_text(claim: Claim) -> String {
    let name = PURPOSES.iter().find(|(it, _)| *it == claim.purpose);
    let text = name.map(|(_, name)| format!("{name}:{:x}:{}", claim.places.0, claim.fee.0));
    text.unwrap_or_default()
}

/// Reads a [`ProviderRefund::claim`].
pub fn parse_claim(text: &str) -> Option<Claim> {
    let (name, rest) = text.split_once(':')?;
    let (places, fee) = rest.split_once(':')?;
    Some(Claim {
        purpose: PURPOSES.iter().find(|(_, it)| *it == name)?.0,
        places: PlaceMask(u64::from_str_radix(places, 16).ok()?),
        fee: Money(fee.parse().ok()?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_claim_has_a_stable_text() {
        let claim = Claim {
            purpose: Purpose::Tickets,
            places: PlaceMask(0b1010),
            fee: Money(500),
        };
        assert_eq!(claim_text(claim), "tickets:a:500");
        assert_eq!(parse_claim("tickets:a:500"), Some(claim));
        assert_eq!(claim_text(Claim::default()), "");
        for text in ["", "tickets", "tickets:a", "gift:a:1", "tickets:x:1"] {
            assert_eq!(parse_claim(text), None, "{text}");
        }
    }
}
