//! A payment provider in memory. Its payments follow [`payments::model`]; tests script everything else, such as lost answers,
//! partial refunds and disputes, also in states that no provider would reach.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use ledger::payments::{ActionUrl, DisputeStatus, PaymentStep};
use ledger::{Money, Timestamp};
use payments::model::{Payment, first_state_of};
use payments::{
    Checkout, Dispute, DisputeNotice, FailurePage, GatewayAnswer, GatewayTerms, LookUp, NotPayable,
    Notice, NoticeError, NoticeRequest, Offer, PaymentCall, PaymentGateway, PaymentOrigin,
    PaymentPage, ProviderPayment, ProviderState, Purchase, read_sandbox_webhook,
};

/// Signs webhooks.
pub const WEBHOOK_SECRET: &[u8] = b"whsec_of_tests";

#[derive(Default)]
pub struct ScriptedGateway {
    /// By id, which is the idempotency key of the authorization.
    payments: Mutex<BTreeMap<String, Payment>>,
    /// The next authorizations get no answer. `true`: the provider has made the payment all the same.
    pub lost: Mutex<Vec<bool>>,
    /// The provider is unreachable.
    pub down: Mutex<bool>,
    /// Answers to the next refunds, the last one first. Other refunds are made.
    pub refunds: Mutex<Vec<GatewayAnswer>>,
    /// Keys and amounts of all calls to refund.
    pub refund_calls: Mutex<Vec<(String, u64)>>,
    /// The present status of every dispute. `None`: as its webhook states.
    pub dispute_status: Mutex<Option<DisputeStatus>>,
    /// The present sum of every payment's refunds. `None`: as its webhook states.
    pub refunded_total: Mutex<Option<u64>>,
    /// What every webhook means, and the origin of every payment. `None`: as the sandbox reads it.
    pub notice: Mutex<Option<(Notice, PaymentOrigin)>>,
    /// The list of failed refunds.
    pub failed_refunds: Mutex<Vec<Notice>>,
    pub orders_per_minute: Mutex<Option<u32>>,
    /// `None`: as `orders_per_minute`.
    pub orders_per_minute_accepted: Mutex<Option<u32>>,
    /// The smallest amount that can be paid, in minor units.
    pub minimum: Mutex<u64>,
    /// The provider's id of the account.
    pub account_id: Mutex<Option<String>>,
    /// The checkout is that of a shop without a provider.
    pub is_unavailable: Mutex<bool>,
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
        match payments
            .get(call.reference.as_str())
            .or(payments.get(&call.key))
        {
            Some(payment) => {
                LookUp::Found(ProviderPayment::new(payment.id.as_str(), payment.status))
            }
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
        match purchase.amount < Money(minimum) {
            true => Err(NotPayable::BelowMinimum {
                minimum: Money(minimum),
            }),
            false => Ok(Offer::default()),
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
        let known = (call.key.clone(), call.amount.0);
        self.refund_calls.lock().expect("no panics").push(known);
        let answer = match self.refunds.lock().expect("no panics").pop() {
            Some(answer) => answer,
            // A part of the payment.
            None if call.amount.is_positive() => GatewayAnswer::Done {
                reference: call.reference.clone(),
            },
            None => self.carry_out(PaymentStep::Refund, call),
        };
        ready(answer).boxed()
    }

    fn current_dispute<'a>(
        &'a self,
        notice: &'a DisputeNotice,
    ) -> BoxFuture<'a, Result<Dispute, String>> {
        let status = *self.dispute_status.lock().expect("no panics");
        let dispute = Dispute {
            status: status.unwrap_or(notice.dispute.status),
            ..notice.dispute.clone()
        };
        ready(Ok(dispute)).boxed()
    }

    fn refunded_total<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Result<Option<Money>, String>> {
        ready(Ok(self
            .refunded_total
            .lock()
            .expect("no panics")
            .map(Money)))
        .boxed()
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        ready(self.find(call)).boxed()
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(std::time::Duration::from_hours(23))
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        match self.notice.lock().expect("no panics").clone() {
            Some((notice, _)) => Ok(vec![notice]),
            None => read_sandbox_webhook(&[WEBHOOK_SECRET.to_vec()], request).map(|it| vec![it]),
        }
    }

    fn origin_of<'a>(&'a self, _: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        let notice = self.notice.lock().expect("no panics").clone();
        ready(Ok(notice.map(|(_, origin)| origin))).boxed()
    }

    fn list<'a>(
        &'a self,
        _: Timestamp,
        _: Option<&'a str>,
    ) -> BoxFuture<'a, Result<PaymentPage, String>> {
        ready(match *self.down.lock().expect("no panics") {
            true => Err("it is down".to_owned()),
            false => Ok(PaymentPage::default()),
        })
        .boxed()
    }

    fn list_failed_refunds<'a>(
        &'a self,
        _: Option<&'a str>,
    ) -> BoxFuture<'a, Result<FailurePage, String>> {
        let notices = self.failed_refunds.lock().expect("no panics").clone();
        let next = None;
        ready(Ok(FailurePage { notices, next })).boxed()
    }

    fn checkout(&self) -> Checkout {
        match *self.is_unavailable.lock().expect("no panics") {
            true => Checkout::Unavailable,
            false => Checkout::TestMethods,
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
