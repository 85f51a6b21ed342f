//! A payment provider in memory. Its payments and refunds follow [`payments::model`]; tests script everything else,
//! such as lost answers and disputes, also in states that no provider would reach.
//!
//! A test can write the provider's webhooks by hand. The provider enters what they state about refunds into its books,
//! so that the read which follows finds it (`refunds.rs`).

mod refunds;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use ledger::payments::{ActionUrl, DisputeStatus, PaymentStep};
use ledger::{Money, Timestamp};
use payments::model::{Payment, RefundState, first_state_of};
use payments::{
    Checkout, Dispute, DisputeNotice, FailurePage, GatewayAnswer, GatewayTerms, LookUp, NotPayable, Notice,
    NoticeError, NoticeRequest, Offer, PaymentCall, PaymentGateway, PaymentOrigin, PaymentPage, PaymentReading,
    ProviderPayment, ProviderRefund, ProviderState, Purchase, read_sandbox_webhook,
};

/// Signs webhooks.
pub const WEBHOOK_SECRET: &[u8] = b"whsec_of_tests";

#[derive(Default)]
pub struct ScriptedGateway {
    /// By id, which is the idempotency key of the authorization.
    payments: Mutex<BTreeMap<String, Payment>>,
    /// The next authorizations get no answer. `true`: the provider has made the payment all the same.
    pub lost: Mutex<Vec<bool>>,
    /// The time of creation with which the provider lists all its payments. With `None`, its list is empty.
    pub lists_at: Mutex<Option<Timestamp>>,
    /// The provider is unreachable.
    pub down: Mutex<bool>,
    /// The keys are those of another account, so every payment is read as absent.
    pub is_replaced: Mutex<bool>,
    /// Answers to the next refund calls, the last one first. Other calls make their refund, or complete it if it is
    /// pending.
    pub refunds: Mutex<Vec<GatewayAnswer>>,
    /// Keys and amounts of all calls to refund.
    pub refund_calls: Mutex<Vec<(String, u64)>>,
    /// The present status of every dispute. `None`: as its webhook states.
    pub dispute_status: Mutex<Option<DisputeStatus>>,
    /// The sum of refunds that the provider takes from every webhook that states one. `None`: the stated sum.
    pub refunded_total: Mutex<Option<u64>>,
    pub orders_per_minute: Mutex<Option<u32>>,
    /// `None`: as `orders_per_minute`.
    pub orders_per_minute_accepted: Mutex<Option<u32>>,
    /// The smallest amount that can be paid, in minor units.
    pub minimum: Mutex<u64>,
    /// The provider's id of the account.
    pub account_id: Mutex<Option<String>>,
    /// The checkout is that of a shop without a provider.
    pub is_unavailable: Mutex<bool>,
    /// Whether the account has test keys or live keys.
    pub mode: Mutex<payments::AccountMode>,
}

impl ScriptedGateway {
    pub fn new() -> Arc<Self> {
        Arc::default()
    }

    /// Number of payments in a state.
    pub fn count(&self, state: ProviderState) -> usize {
        let payments = self.payments.lock().expect("no panics under the lock");
        payments.values().filter(|it| it.status == state).count()
    }

    /// The buyers who are asked by their banks confirm, and the money is taken at once.
    pub fn take_confirmed(&self) {
        let mut payments = self.payments.lock().expect("no panics");
        for payment in payments.values_mut() {
            if payment.decide(true) {
                payment.capture();
            }
        }
    }

    fn authorize_now(&self, call: &PaymentCall) -> GatewayAnswer {
        let lost = self.lost.lock().expect("no panics").pop();
        if lost.is_none() && *self.down.lock().expect("no panics") {
            return GatewayAnswer::Unknown;
        }
        let mut payments = self.payments.lock().expect("no panics");
        if lost != Some(false) {
            let state = first_state_of(&call.method).unwrap_or(ProviderState::Authorized);
            let payment = Payment::new(call.key.clone(), call, state);
            payments.entry(call.key.clone()).or_insert(payment);
        }
        let payment = payments.get(&call.key).filter(|_| lost.is_none());
        let answer = payment.and_then(|payment| {
            let payment = ProviderPayment {
                action: Some(ActionUrl("https://bank.example/1".to_owned())),
                ..payment.describe()
            };
            payment.result_of(PaymentStep::Authorize)
        });
        answer.unwrap_or(GatewayAnswer::Unknown)
    }

    fn carry_out(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        let mut payments = self.payments.lock().expect("no panics");
        match payments.get_mut(call.reference.as_str()) {
            Some(payment) => payment.carry_out(step, call),
            None => GatewayAnswer::Refused {
                reason: "no such payment".into(),
            },
        }
    }

    fn find(&self, call: &PaymentCall) -> LookUp {
        if *self.down.lock().expect("no panics") {
            return LookUp::Unknown;
        }
        let payments = self.payments.lock().expect("no panics");
        match payments.get(call.reference.as_str()).or(payments.get(&call.key)) {
            Some(payment) => LookUp::Found(ProviderPayment::new(payment.id.as_str(), payment.status)),
            None => LookUp::Absent,
        }
    }
}

impl PaymentGateway for ScriptedGateway {
    fn name(&self) -> &'static str {
        "sandbox"
    }

    fn account_id(&self) -> BoxFuture<'_, Result<Option<String>, String>> {
        ready(Ok(self.account_id.lock().expect("no panics").clone())).boxed()
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        ready(self.authorize_now(call)).boxed()
    }

    fn offer(&self, purchase: &Purchase<'_>) -> Result<Offer, NotPayable> {
        let minimum = *self.minimum.lock().expect("no panics");
        if purchase.amount < Money(minimum) {
            Err(NotPayable::BelowMinimum {
                minimum: Money(minimum),
            })
        } else {
            Ok(Offer::default())
        }
    }

    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        ready(method.strip_prefix("pm_card_").map(str::to_owned)).boxed()
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        ready(self.carry_out(PaymentStep::Capture, call)).boxed()
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        ready(self.carry_out(PaymentStep::Cancel, call)).boxed()
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        ready(self.refund_now(call).0).boxed()
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        ready(self.refund_now(call)).boxed()
    }

    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<Dispute, String>> {
        let status = *self.dispute_status.lock().expect("no panics");
        let dispute = Dispute {
            status: status.unwrap_or(notice.dispute.status),
            ..notice.dispute.clone()
        };
        ready(Ok(dispute)).boxed()
    }

    /// A payment that another instance has made is read as one without refunds.
    fn read_payment<'a>(&'a self, _: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        let payments = self.payments.lock().expect("no panics");
        let reading = payments.get(reference).map(Payment::reading);
        ready(if *self.down.lock().expect("no panics") {
            Err("it is down".to_owned())
        } else if *self.is_replaced.lock().expect("no panics") {
            Ok(PaymentReading::absent())
        } else {
            Ok(reading.unwrap_or_default())
        })
        .boxed()
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        ready(self.find(call)).boxed()
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(std::time::Duration::from_hours(23))
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        let mut notice = read_sandbox_webhook(&[WEBHOOK_SECRET.to_vec()], request)?;
        let webhook = serde_json::from_slice(request.body).expect("it was read");
        // A webhook about refunds need not name its payment correctly.
        match (&mut notice, self.enter(&webhook)) {
            (Notice::Payment(notice), Some(id)) => notice.payment.reference = id.into(),
            (Notice::Changed { reference, .. }, Some(id)) => *reference = id.into(),
            _ => {}
        }
        Ok(vec![notice])
    }

    fn origin_of<'a>(&'a self, reference: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        let payments = self.payments.lock().expect("no panics");
        let origin = payments.get(reference).map(|it| PaymentOrigin {
            order: it.order.clone(),
            key: it.key.clone(),
        });
        ready(Ok(origin)).boxed()
    }

    fn list<'a>(&'a self, _: Timestamp, _: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        let created_at = *self.lists_at.lock().expect("no panics");
        let all = self.payments.lock().expect("no panics");
        let payments = all.values().filter_map(|it| Some(listed(it, created_at?)));
        ready(if *self.down.lock().expect("no panics") {
            Err("it is down".to_owned())
        } else {
            Ok(PaymentPage {
                payments: payments.collect(),
                ..PaymentPage::default()
            })
        })
        .boxed()
    }

    fn list_failed_refunds<'a>(&'a self, _: Option<&'a str>) -> BoxFuture<'a, Result<FailurePage, String>> {
        let all = self.payments.lock().expect("no panics");
        let has_failure = |it: &&Payment| it.refunds.iter().any(|it| it.status == RefundState::Failed);
        let payments = all.values().filter(has_failure);
        let payments = payments.map(|it| it.id.as_str().into()).collect();
        let next = None;
        ready(Ok(FailurePage { payments, next })).boxed()
    }

    fn mode(&self) -> payments::AccountMode {
        *self.mode.lock().expect("no panics")
    }

    fn checkout(&self) -> Checkout {
        if *self.is_unavailable.lock().expect("no panics") {
            Checkout::Unavailable
        } else {
            Checkout::TestMethods
        }
    }

    fn orders_per_minute(&self) -> Option<u32> {
        *self.orders_per_minute.lock().expect("no panics")
    }

    fn orders_per_minute_accepted(&self) -> Option<u32> {
        let accepted = *self.orders_per_minute_accepted.lock().expect("no panics");
        accepted.or(self.orders_per_minute())
    }
}

fn listed(payment: &Payment, created_at: Timestamp) -> payments::ListedPayment {
    let buyer = payment.buyer.as_deref().and_then(catalogue::text::parse_id);
    payments::ListedPayment {
        key: payment.key.clone(),
        order: payment.order.clone(),
        buyer: buyer.map(ledger::BuyerId),
        reference: payment.id.as_str().into(),
        state: payment.status,
        amount: Money(payment.amount),
        currency: payment.currency.clone(),
        captured: Money(payment.unrefunded()),
        refunded: Money(payment.refunded_amount),
        disputed: Money::ZERO,
        disputes: Vec::new(),
        settlement: None,
        fee: None,
        created_at,
    }
}
