//! The sandbox's payments, and the answers stored by idempotency key. The rules of a payment are in
//! [`payments::model`].
//!
//! A buyer confirms a payment that awaits them on the page `/bank/{id}`; the provider decides about the others itself.
//! A call first *begins* its key, so that concurrent calls with the same key are rejected, and then *settles*
//! it with the answer that every later call with the key receives.

use std::collections::{BTreeMap, HashMap};

use ledger::Money;
use payments::model::{BankAction, Payment, RefundRefusal, RefundRequest, first_state_of};
use payments::{PaymentCall, ProviderState};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// An operation that a merchant requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    Authorize(Authorization),
    /// With the payment's id.
    Change(String, Change),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Capture,
    Cancel,
    Refund {
        /// In minor units; `None`: everything that is left.
        amount: Option<u64>,
        /// A text that is stored with the refund.
        claim: String,
    },
    /// A test acts as the buyer's bank. The answer is the webhook.
    Bank(BankAction),
}

impl Operation {
    /// The name in webhooks.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Authorize(_) => "authorize",
            Self::Change(_, Change::Capture) => "capture",
            Self::Change(_, Change::Cancel) => "cancel",
            Self::Change(_, Change::Refund { .. }) => "refund",
            Self::Change(_, Change::Bank(_)) => "bank",
        }
    }
}

/// The body of `POST /v1/payments`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Authorization {
    /// The merchant's order id.
    pub order: String,
    /// The merchant's id of the buyer.
    #[serde(default)]
    pub buyer: Option<String>,
    /// In minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// See [`first_state_of`].
    pub method: String,
    /// A capture with the authorization, which is refused.
    #[serde(default)]
    pub capture: bool,
    /// Where the buyer returns from the bank's page. It comes from a header.
    #[serde(skip)]
    pub return_url: String,
}

/// An answer that is stored under an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredAnswer {
    pub status: u16,
    pub body: Value,
}

impl StoredAnswer {
    fn ok(body: Value) -> Self {
        Self { status: 200, body }
    }

    fn error(status: u16, error: &str) -> Self {
        Self {
            status,
            body: json!({ "error": error }),
        }
    }

    /// An error that names the payment and its state.
    fn refusal(status: u16, error: &str, payment: &Payment) -> Self {
        let body = json!({"error": error, "id": payment.id, "status": payment.status});
        Self { status, body }
    }
}

/// The state of an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRecord {
    /// Path and body of the first call. A call with the same key and another request is rejected.
    pub request: String,
    /// `None` while the call is in progress.
    pub answer: Option<StoredAnswer>,
    /// Id of the payment that the call was about, if there is one.
    pub payment: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Begun {
    /// The caller has to execute and settle the call.
    New,
    /// The call was executed before or is rejected, with this answer.
    Answered(StoredAnswer),
}

/// All payments and idempotency keys.
#[derive(Clone, Debug, Default)]
pub struct Payments {
    payments: BTreeMap<String, Payment>,
    keys: HashMap<String, KeyRecord>,
    by_order: HashMap<String, Vec<String>>,
}

impl Payments {
    /// Begins a call with an idempotency key. `request` identifies its content.
    pub fn begin(&mut self, key: &str, request: &str) -> Begun {
        let Some(known) = self.keys.get(key) else {
            let record = KeyRecord {
                request: request.to_owned(),
                answer: None,
                payment: None,
            };
            self.keys.insert(key.to_owned(), record);
            return Begun::New;
        };
        if known.request != request {
            return Begun::Answered(StoredAnswer::error(400, "key_reused"));
        }
        match &known.answer {
            None => Begun::Answered(StoredAnswer::error(409, "key_in_use")),
            Some(answer) => {
                if let Some(payment) = known.payment.as_ref().and_then(|id| self.payments.get_mut(id)) {
                    payment.calls += 1;
                }
                Begun::Answered(answer.clone())
            }
        }
    }

    /// Executes an operation and stores its answer. `first_state` applies to authorizations without a test method.
    pub fn settle(&mut self, key: &str, operation: &Operation, first_state: ProviderState, now_ms: u64) -> Settled {
        let (id, result) = match operation {
            Operation::Authorize(authorization) => {
                let (id, answer) = self.authorize(key, authorization, first_state, now_ms);
                (Some(id), Ok(answer))
            }
            Operation::Change(id, change) => match self.payments.get_mut(id) {
                Some(payment) => (Some(id.clone()), change.apply(payment, key, now_ms)),
                None => (None, Err(StoredAnswer::error(404, "no_such_payment"))),
            },
        };
        let changed = id.clone().filter(|_| result.is_ok());
        let (Ok(answer) | Err(answer)) = result;
        self.store(key, answer.clone(), id);
        Settled { answer, changed }
    }

    /// Stores a failure under a key, whether the operation was executed or not.
    pub fn settle_as_failed(&mut self, key: &str) -> StoredAnswer {
        let answer = StoredAnswer::error(500, "internal");
        let payment = self.keys.get(key).and_then(|record| record.payment.clone());
        self.store(key, answer.clone(), payment);
        answer
    }

    pub fn payment(&self, id: &str) -> Option<&Payment> {
        self.payments.get(id)
    }

    pub fn payment_mut(&mut self, id: &str) -> Option<&mut Payment> {
        self.payments.get_mut(id)
    }

    /// The payment that was authorized with a key.
    ///
    /// # Errors
    /// Status 409 while the authorization is in progress, because the payment may exist soon.
    pub fn by_key(&self, key: &str) -> Result<Option<&Payment>, StoredAnswer> {
        match self.keys.get(key) {
            Some(KeyRecord { answer: None, .. }) => Err(StoredAnswer::error(409, "key_in_use")),
            Some(KeyRecord { payment: Some(id), .. }) => Ok(self.payments.get(id)),
            _ => Ok(None),
        }
    }

    pub fn by_order(&self, order: &str) -> impl Iterator<Item = &Payment> {
        let ids = self.by_order.get(order).map_or(&[][..], Vec::as_slice);
        ids.iter().filter_map(|id| self.payments.get(id))
    }

    /// All payments, sorted by id.
    pub fn payments(&self) -> impl Iterator<Item = &Payment> {
        self.payments.values()
    }

    pub fn key(&self, key: &str) -> Option<&KeyRecord> {
        self.keys.get(key)
    }

    /// Restores a line of the journal. Later lines replace earlier ones.
    pub fn restore(&mut self, key: String, record: KeyRecord, payment: Option<Payment>) {
        self.keys.insert(key, record);
        if let Some(payment) = payment {
            self.insert(payment);
        }
    }

    fn insert(&mut self, payment: Payment) {
        let ids = self.by_order.entry(payment.order.clone()).or_default();
        if !ids.contains(&payment.id) {
            ids.push(payment.id.clone());
        }
        self.payments.insert(payment.id.clone(), payment);
    }

    fn store(&mut self, key: &str, answer: StoredAnswer, payment: Option<String>) {
        if let Some(record) = self.keys.get_mut(key) {
            record.answer = Some(answer);
            record.payment = payment;
        }
    }

    /// Returns the id of the new payment, and the answer.
    fn authorize(
        &mut self,
        key: &str,
        authorization: &Authorization,
        first_state: ProviderState,
        now_ms: u64,
    ) -> (String, StoredAnswer) {
        let id = format!("pay_{:012}", self.payments.len() + 1);
        let status = first_state_of(&authorization.method).unwrap_or(first_state);
        let call = PaymentCall {
            key: key.to_owned(),
            order: authorization.order.clone(),
            amount: Money(authorization.amount),
            currency: authorization.currency.clone(),
            ..PaymentCall::default()
        };
        let payment = Payment {
            authorized_at: now_ms,
            buyer: authorization.buyer.clone(),
            return_url: authorization.return_url.clone(),
            calls: 1,
            ..Payment::new(id.clone(), &call, status)
        };
        let answer = match status {
            ProviderState::Declined => StoredAnswer::refusal(402, "declined", &payment),
            _ => StoredAnswer::ok(json!({"id": id, "status": status})),
        };
        self.insert(payment);
        (id, answer)
    }
}

impl Change {
    /// The error is the answer to a change that was refused.
    fn apply(&self, payment: &mut Payment, key: &str, now_ms: u64) -> Result<StoredAnswer, StoredAnswer> {
        payment.calls += u64::from(!matches!(self, Self::Bank(_)));
        let (is_done, error) = match self {
            Self::Capture => (payment.capture(), "not_capturable"),
            Self::Cancel => (payment.cancel(), "not_cancellable"),
            Self::Refund { amount, claim } => {
                let request = RefundRequest {
                    key,
                    amount: *amount,
                    claim,
                    now_ms,
                };
                match payment.refund(request).cloned() {
                    Ok(refund) => {
                        let body =
                            json!({"id": payment.id, "status": "refunded", "amount": refund.amount, "refund": refund});
                        return Ok(StoredAnswer::ok(body));
                    }
                    Err(RefundRefusal::Final(reason)) => {
                        return Err(StoredAnswer::error(402, reason));
                    }
                    Err(refusal) => (false, refusal.code()),
                }
            }
            Self::Bank(action) => {
                let webhook = payment.apply(action).map(StoredAnswer::ok);
                return webhook.ok_or_else(|| StoredAnswer::error(409, "not_possible"));
            }
        };
        let body = json!({"id": payment.id, "status": payment.status});
        if is_done {
            Ok(StoredAnswer::ok(body))
        } else {
            Err(StoredAnswer::refusal(409, error, payment))
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settled {
    pub answer: StoredAnswer,
    /// Id of the payment that was created or changed. `None` if the operation was refused.
    pub changed: Option<String>,
}
