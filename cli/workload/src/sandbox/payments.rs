//! The rules of the sandbox provider: payments, their state transitions, and the answers stored by
//! idempotency key.
//!
//! ```text
//! awaiting_buyer ─┬─► authorized ─► captured ─► refunded      all but captured ones ─► cancelled
//! processing ─────┴─► declined
//! ```
//! A buyer confirms a payment that awaits them on the page `/bank/{id}`; the provider decides about the others itself.
//! A call first *begins* its key, so that concurrent calls with the same key are rejected, and then *settles*
//! it with the answer that every later call with the key receives.

use std::collections::{BTreeMap, HashMap};

use ledger::payment::PaymentStep;
use payments::ProviderState;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{BankAction, Dispute};

/// The provider's fee: 1.5 % and 25 minor units.
const FEE_PER_MILLE: u64 = 15;
const FEE_FIXED: u64 = 25;

/// Amounts are in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payment {
    /// Chosen by the provider: `pay_` and a number.
    pub id: String,
    /// Idempotency key of the authorization.
    pub key: String,
    /// The merchant's order id.
    pub order: String,
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    pub status: ProviderState,
    /// Milliseconds since the Unix epoch.
    pub authorized_at: u64,
    pub captured_amount: u64,
    pub refunded_amount: u64,
    /// Idempotency keys of the refunds.
    #[serde(default)]
    pub refund_keys: Vec<String>,
    /// Reasons of the refunds that were refused for good, by idempotency key.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub refund_refusals: BTreeMap<String, String>,
    /// Whether all further refunds are refused.
    #[serde(default)]
    pub refunds_expired: bool,
    /// The sum of the disputes that are not won.
    #[serde(default)]
    pub disputed_amount: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputes: Vec<Dispute>,
    /// Why the payment has failed after its capture. Its status is `refunded` then, and only what was refunded counts as captured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bounce: Option<String>,
    /// What the provider keeps, once the payment is captured.
    #[serde(default)]
    pub fee: u64,
    /// Where the buyer returns from the bank's page.
    #[serde(default)]
    pub return_url: String,
    /// Number of calls about the payment, including replayed ones.
    pub calls: u64,
}

/// An operation that a merchant requests. All but the first one take the payment's id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    Authorize(Authorization),
    Capture(String),
    Cancel(String),
    Refund {
        id: String,
        /// In minor units; `None`: everything that is left.
        amount: Option<u64>,
    },
    /// A test acts as the buyer's bank. The answer is the webhook.
    Bank(String, BankAction),
}

/// How an authorization begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Authorized,
    Declined,
    /// The buyer has to confirm the payment.
    AwaitingBuyer,
    /// The provider decides later.
    Processing,
}

impl Verdict {
    /// The verdict that a test method asks for.
    pub fn of_method(method: &str) -> Option<Self> {
        match method {
            "pm_decline" => Some(Self::Declined),
            "pm_3ds" => Some(Self::AwaitingBuyer),
            "pm_slow" => Some(Self::Processing),
            _ => None,
        }
    }

    fn state(self) -> ProviderState {
        match self {
            Self::Authorized => ProviderState::Authorized,
            Self::Declined => ProviderState::Declined,
            Self::AwaitingBuyer => ProviderState::AwaitingBuyer,
            Self::Processing => ProviderState::Processing,
        }
    }
}

impl Operation {
    /// The name in webhooks.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Authorize(_) => "authorize",
            Self::Capture(_) => "capture",
            Self::Cancel(_) => "cancel",
            Self::Refund { .. } => "refund",
            Self::Bank(..) => "bank",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Authorization {
    /// The merchant's order id.
    pub order: String,
    /// In minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// See [`Verdict::of_method`].
    pub method: String,
    /// Where the buyer returns from the bank's page.
    pub return_url: String,
}

/// An answer that is stored under an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredAnswer {
    pub status: u16,
    pub body: Value,
}

impl StoredAnswer {
    fn error(status: u16, error: &str) -> Self {
        Self {
            status,
            body: json!({ "error": error }),
        }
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
                if let Some(payment) = known
                    .payment
                    .as_ref()
                    .and_then(|id| self.payments.get_mut(id))
                {
                    payment.calls += 1;
                }
                Begun::Answered(answer.clone())
            }
        }
    }

    /// Executes an operation and stores its answer. `verdict` applies to authorizations only.
    pub fn settle(
        &mut self,
        key: &str,
        operation: &Operation,
        verdict: Verdict,
        now_ms: u64,
    ) -> Settled {
        let (answer, payment, changed) = match operation {
            Operation::Authorize(authorization) => {
                self.authorize(key, authorization, verdict, now_ms)
            }
            Operation::Capture(id) => self.transition(id, PaymentStep::Capture, "not_capturable"),
            Operation::Cancel(id) => self.transition(id, PaymentStep::Cancel, "not_cancellable"),
            Operation::Refund { id, amount } => self.refund(key, id, *amount),
            Operation::Bank(id, action) => self.act_as_bank(id, action),
        };
        self.store(key, answer.clone(), payment.clone());
        Settled {
            answer,
            changed: payment.filter(|_| changed),
        }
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

    /// The payment that was authorized with a key.
    ///
    /// # Errors
    /// Status 409 while the authorization is in progress, because the payment may exist soon.
    pub fn by_key(&self, key: &str) -> Result<Option<&Payment>, StoredAnswer> {
        match self.keys.get(key) {
            Some(KeyRecord { answer: None, .. }) => Err(StoredAnswer::error(409, "key_in_use")),
            Some(KeyRecord {
                payment: Some(id), ..
            }) => Ok(self.payments.get(id)),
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
            let ids = self.by_order.entry(payment.order.clone()).or_default();
            if !ids.contains(&payment.id) {
                ids.push(payment.id.clone());
            }
            self.payments.insert(payment.id.clone(), payment);
        }
    }

    fn store(&mut self, key: &str, answer: StoredAnswer, payment: Option<String>) {
        if let Some(record) = self.keys.get_mut(key) {
            record.answer = Some(answer);
            record.payment = payment;
        }
    }

    fn authorize(
        &mut self,
        key: &str,
        authorization: &Authorization,
        verdict: Verdict,
        now_ms: u64,
    ) -> (StoredAnswer, Option<String>, bool) {
        let id = format!("pay_{:012}", self.payments.len() + 1);
        let verdict = Verdict::of_method(&authorization.method).unwrap_or(verdict);
        let status = verdict.state();
        let payment = Payment {
            id: id.clone(),
            key: key.to_owned(),
            order: authorization.order.clone(),
            amount: authorization.amount,
            currency: authorization.currency.clone(),
            status,
            authorized_at: now_ms,
            captured_amount: 0,
            refunded_amount: 0,
            refund_keys: Vec::new(),
            refund_refusals: BTreeMap::new(),
            refunds_expired: false,
            disputed_amount: 0,
            disputes: Vec::new(),
            bounce: None,
            fee: 0,
            return_url: authorization.return_url.clone(),
            calls: 1,
        };
        self.by_order
            .entry(authorization.order.clone())
            .or_default()
            .push(id.clone());
        self.payments.insert(id.clone(), payment);
        let answer = match verdict {
            Verdict::Declined => StoredAnswer {
                status: 402,
                body: json!({"error": "declined", "id": id, "status": "declined"}),
            },
            _ => StoredAnswer {
                status: 200,
                body: json!({"id": id, "status": status.name()}),
            },
        };
        (answer, Some(id), true)
    }

    /// Decides about a payment that awaits its buyer or the provider. Returns whether it did.
    pub fn decide(&mut self, id: &str, is_authorized: bool) -> bool {
        let Some(payment) = self.payments.get_mut(id) else {
            return false;
        };
        let is_open = matches!(
            payment.status,
            ProviderState::AwaitingBuyer | ProviderState::Processing
        );
        if is_open {
            payment.status = match is_authorized {
                true => ProviderState::Authorized,
                false => ProviderState::Declined,
            };
        }
        is_open
    }

    fn refund(
        &mut self,
        key: &str,
        id: &str,
        amount: Option<u64>,
    ) -> (StoredAnswer, Option<String>, bool) {
        let Some(payment) = self.payments.get_mut(id) else {
            return (StoredAnswer::error(404, "no_such_payment"), None, false);
        };
        payment.calls += 1;
        let left = payment.captured_amount - payment.refunded_amount;
        let amount = amount.unwrap_or(left);
        if payment.status == ProviderState::Captured
            && let Some(reason) = payment.refund_refusal(amount)
        {
            payment
                .refund_refusals
                .insert(key.to_owned(), reason.to_owned());
            return (StoredAnswer::error(402, reason), Some(id.to_owned()), false);
        }
        if payment.status != ProviderState::Captured || amount == 0 || amount > left {
            let status = payment.status.name();
            let body = json!({"error": "not_refundable", "id": id, "status": status});
            let answer = StoredAnswer { status: 409, body };
            return (answer, Some(id.to_owned()), false);
        }
        payment.refunded_amount += amount;
        payment.refund_keys.push(key.to_owned());
        if amount == left {
            payment.status = ProviderState::Refunded;
        }
        let body = json!({"id": id, "status": "refunded", "amount": amount});
        let answer = StoredAnswer { status: 200, body };
        (answer, Some(id.to_owned()), true)
    }

    fn act_as_bank(
        &mut self,
        id: &str,
        action: &BankAction,
    ) -> (StoredAnswer, Option<String>, bool) {
        let Some(payment) = self.payments.get_mut(id) else {
            return (StoredAnswer::error(404, "no_such_payment"), None, false);
        };
        match payment.apply(action) {
            Some(body) => (
                StoredAnswer { status: 200, body },
                Some(id.to_owned()),
                true,
            ),
            None => (
                StoredAnswer::error(409, "not_possible"),
                Some(id.to_owned()),
                false,
            ),
        }
    }

    fn transition(
        &mut self,
        id: &str,
        step: PaymentStep,
        refusal: &str,
    ) -> (StoredAnswer, Option<String>, bool) {
        let Some(payment) = self.payments.get_mut(id) else {
            return (StoredAnswer::error(404, "no_such_payment"), None, false);
        };
        payment.calls += 1;
        let next = payment.status.after(step);
        let Some(next) = next.filter(|next| *next != payment.status) else {
            let status = payment.status.name();
            let body = json!({"error": refusal, "id": id, "status": status});
            let answer = StoredAnswer { status: 409, body };
            return (answer, Some(id.to_owned()), false);
        };
        payment.status = next;
        if next == ProviderState::Captured {
            payment.captured_amount = payment.amount;
            payment.fee = payment.amount * FEE_PER_MILLE / 1_000 + FEE_FIXED;
        }
        let body = json!({"id": id, "status": next.name()});
        (
            StoredAnswer { status: 200, body },
            Some(id.to_owned()),
            true,
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settled {
    pub answer: StoredAnswer,
    /// Id of the payment that was created or changed. `None` if the operation was refused.
    pub changed: Option<String>,
}
