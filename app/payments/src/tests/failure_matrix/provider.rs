//! A simulated payment provider with scripted faults. It behaves in one of three ways:
//!
//! - It reserves the money first, and captures it on request. It also works this way behind the sandbox's HTTP API.
//! - It takes the money at once, as many bank transfer methods do.
//! - It only acknowledges each request, and reports the result later by webhook.
//!
//! Stripe and Adyen have their own stand-ins (`stripe.rs`, `adyen.rs`), whose payments are copied into this provider's
//! state.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Mutex, MutexGuard};

use catalogue::text;
use futures::future::{BoxFuture, pending, ready};
use ledger::payments::PaymentStep;
use ledger::{Command, Ledger, Timestamp};
use test_stripe::Account;

use super::adyen::Hosted;
use super::stripe;
use crate::model::{Payment, RefundState, payment_id};
use crate::{
    AttemptName, Checkout, GatewayAnswer, GatewayTerms, LookUp, Notice, NoticeError, NoticeRequest, PaymentCall,
    PaymentGateway, PaymentPage, PaymentReading, ProviderEvent, ProviderPayment, ProviderRefund, ProviderState,
    ResultNotice, attempt_of_key,
};

pub(super) const CLUSTER: &str = "a cluster";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Reserves,
    TakesAtOnce,
    ReportsLater,
    /// The test uses the real gateway for Usher's sandbox provider, and the simulated provider answers the gateway's
    /// HTTP requests.
    Sandbox,
    /// Stripe's gateway, with the stand-in of Stripe. The buyer pays by card.
    Stripe,
    /// Stripe's gateway with a payment method that takes the money at once, as iDEAL does.
    StripeAtOnce,
    /// Adyen's gateway, with the stand-in of Adyen. The buyer pays by card.
    Adyen,
    AdyenAtOnce,
}

impl Kind {
    pub(super) const ALL: [Self; 8] = [
        Self::Reserves,
        Self::TakesAtOnce,
        Self::ReportsLater,
        Self::Sandbox,
        Self::Stripe,
        Self::StripeAtOnce,
        Self::Adyen,
        Self::AdyenAtOnce,
    ];

    pub(super) fn is_adyen(self) -> bool {
        matches!(self, Self::Adyen | Self::AdyenAtOnce)
    }

    pub(super) fn is_stripe(self) -> bool {
        matches!(self, Self::Stripe | Self::StripeAtOnce)
    }
}

/// A scripted fault, or a behaviour of the buyer, that affects one call to the simulated payment provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    None,
    /// The call never reaches the provider.
    Lost,
    /// The provider carries the call out, and its answer is lost.
    AnswerLost,
    /// The provider does not carry out the call. It answers with an error, and repeats that error for the same
    /// idempotency key.
    Error,
    /// The provider carries out the call but answers with an error, and repeats that error for the same idempotency
    /// key.
    ErrorDone,
    /// The provider answers that another call with the same idempotency key is still running.
    Conflict,
    Declined,
    /// The payment needs the buyer's confirmation, and the simulated buyer gives it later.
    Confirmed,
    /// The buyer refuses to confirm the payment.
    Unconfirmed,
    /// The payment needs the buyer's confirmation, and the simulated buyer never responds.
    Abandoned,
    /// The provider leaves the payment pending, and decides its outcome later.
    Undecided,
    /// The simulated buyer pays twice for the same order on the provider's hosted payment page.
    PaysTwice,
    /// The buyer's payment succeeds after the hosted page has expired.
    PaysLate,
    /// The payment worker crashes before it makes its call to the provider.
    CrashBefore,
    /// The payment worker crashes after it has sent a call to the provider, and before it receives the answer.
    CrashAfter,
}

#[derive(Clone, Default)]
pub(super) struct State {
    /// The provider's payments, by their id.
    pub(super) payments: BTreeMap<String, Payment>,
    /// The scripted faults that will affect the next calls to the simulated provider.
    pub(super) faults: VecDeque<Fault>,
    /// The idempotency keys of calls that the simulated provider has answered with an error. The provider answers every
    /// repetition of such a call with the error again, until it forgets the key.
    pub(super) errors: BTreeSet<String>,
    pub(super) reports: Vec<Report>,
    /// All webhooks that the provider has created so far.
    pub(super) all_reports: Vec<Report>,
    /// A bit mask of the webhooks to drop: webhook number `n` is lost if bit `n % 64` is set. Only the simulated Adyen
    /// resends lost webhooks, after a day.
    pub(super) lost_reports: u64,
    /// The ids of payments whose idempotency keys the simulated provider has forgotten, because they were made more
    /// than a day ago.
    pub(super) forgotten: BTreeSet<String>,
    pub(super) calls: usize,
    /// The account of Stripe's stand-in, if the provider is Stripe. That account has its own payments, faults and
    /// idempotency keys.
    pub(super) stripe: Option<Account>,
    pub(super) adyen: Option<Hosted>,
    /// The number of events of the Stripe or Adyen stand-in that have already been turned into webhooks.
    pub(super) events_read: usize,
    /// The pending payments that the simulated provider will decide later: each payment's id, and whether it will be
    /// authorized.
    pub(super) decisions: Vec<(String, bool)>,
    /// The current time on the ledger's simulated clock, in milliseconds.
    pub(super) now_ms: u64,
}

pub(super) struct Provider {
    pub(super) kind: Kind,
    pub(super) state: Mutex<State>,
}

/// A webhook of the simulated provider: the order id, the idempotency key of the call, and the reported content.
pub(super) type Report = (String, String, Content);

#[derive(Clone)]
pub(super) enum Content {
    State(ProviderPayment),
    Result(ResultNotice),
    Event(ProviderEvent),
}

/// Converts a webhook of the simulated payment provider into the ledger command that records it. `None` if there is
/// nothing to record.
pub(super) fn record(report: &Report, ledger: &Ledger) -> Option<Command> {
    let (order, key, content) = report;
    let order = text::parse_order(order).expect("an order of this test");
    let name @ AttemptName { number, opened_s } = attempt_of_key(CLUSTER, order, key)?;
    let payment = match content {
        Content::State(payment) => payment,
        Content::Result(notice) => return notice.command(ledger, order, name, None),
        Content::Event(event) => return super::adyen::record(event, ledger, order),
    };
    let known = ledger.attempt(order, number).map(|attempt| attempt.state);
    let (step, result) = payment.cause_for(known)?;
    Some(Command::RecordPayment {
        order,
        step,
        attempt: number,
        opened_s: Some(opened_s),
        result,
    })
}

impl Provider {
    pub(super) fn new(kind: Kind, mut state: State) -> Self {
        if kind.is_stripe() && state.stripe.is_none() {
            state.stripe = Some(stripe::account(kind));
        }
        if kind.is_adyen() {
            state.adyen.get_or_insert_with(|| Hosted::new(kind));
        }
        let state = Mutex::new(state);
        Self { kind, state }
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no panic")
    }

    pub(super) fn take_reports(&self) -> Vec<Report> {
        std::mem::take(&mut self.lock().reports)
    }

    pub(super) fn forget_keys(&self) {
        let mut state = self.lock();
        state.forgotten = state.payments.keys().cloned().collect();
        state.errors.clear();
        if let Some(account) = &mut state.stripe {
            account.forget_keys();
        }
        if state.adyen.is_some() {
            state.repeat_lost_reports();
        }
    }

    /// Resolves the pending authorizations. Simulated buyers respond to their banks' requests for confirmation, and the
    /// provider approves or declines the payments. Pending refunds succeed.
    pub(super) fn decide(&self) {
        let mut state = self.lock();
        state.decide_at_stripe();
        state.decide_at_adyen();
        for refund in state.payments.values_mut().flat_map(|it| &mut it.refunds) {
            refund.status = RefundState::Succeeded;
        }
        for (id, is_authorized) in std::mem::take(&mut state.decisions) {
            let payment = state.payments.get_mut(&id).expect("it was authorized");
            // The payment can have been cancelled before.
            if payment.decide(is_authorized) {
                state.report_decision(self.kind, &id);
            }
        }
    }

    /// Carries out a call to the simulated provider, unless a scripted fault prevents it.
    pub(super) fn serve(&self, step: PaymentStep, call: &PaymentCall) -> Reply {
        let mut state = self.lock();
        state.calls += 1;
        let fault = state.faults.pop_front().unwrap_or(Fault::None);
        // Payments are captured and cancelled once whatever the key, so those calls are made without one.
        let has_key = matches!(step, PaymentStep::Authorize | PaymentStep::Refund);
        let is_stored = has_key && state.errors.contains(&call.key);
        match fault {
            Fault::CrashBefore => return Reply::Never,
            _ if is_stored => return Reply::Error,
            Fault::Lost => return Reply::Lost,
            Fault::Conflict => return Reply::Conflict,
            _ => {}
        }
        if has_key && matches!(fault, Fault::Error | Fault::ErrorDone) {
            state.errors.insert(call.key.clone());
        }
        if fault == Fault::Error {
            return Reply::Error;
        }
        let answer = state.carry_out(self.kind, step, call, fault);
        match fault {
            Fault::CrashAfter => Reply::Never,
            Fault::AnswerLost => Reply::Lost,
            Fault::ErrorDone => Reply::Error,
            _ => Reply::Answered(answer),
        }
    }

    fn call(&self, step: PaymentStep, call: &PaymentCall) -> BoxFuture<'_, GatewayAnswer> {
        match self.serve(step, call) {
            Reply::Never => Box::pin(pending()),
            Reply::Answered(answer) => Box::pin(ready(answer)),
            Reply::Lost | Reply::Conflict | Reply::Error => Box::pin(ready(GatewayAnswer::Unknown)),
        }
    }
}

/// The provider's reply as it reaches the caller, after any fault.
pub(super) enum Reply {
    /// The caller gets no reply, because its process has ended.
    Never,
    Lost,
    Conflict,
    Error,
    Answered(GatewayAnswer),
}

impl State {
    pub(super) fn report(&mut self, order: &str, key: &str, payment: ProviderPayment) {
        self.send((order.to_owned(), key.to_owned(), Content::State(payment)));
    }

    fn repeat_lost_reports(&mut self) {
        let lost = std::mem::take(&mut self.lost_reports);
        let all = self.all_reports.iter().enumerate();
        let again = all.filter(|(number, _)| lost >> (number % 64) & 1 == 1);
        self.reports.extend(again.map(|(_, it)| it.clone()));
    }

    pub(super) fn send(&mut self, report: Report) {
        let number = self.all_reports.len();
        if self.lost_reports >> (number % 64) & 1 == 0 {
            self.reports.push(report.clone());
        }
        self.all_reports.push(report);
    }

    /// Sends a webhook with the state of a payment that was just created, authorized or declined. If the simulated
    /// provider takes money at once, it captures an authorized payment first.
    fn report_decision(&mut self, kind: Kind, id: &str) {
        let payment = self.payments.get_mut(id).expect("it was authorized");
        if kind == Kind::TakesAtOnce {
            payment.capture();
        }
        let payment = payment.clone();
        self.report(&payment.order, &payment.key, payment.describe());
    }

    fn authorize(&mut self, kind: Kind, id: &str, call: &PaymentCall, fault: Fault) {
        assert!(!self.forgotten.contains(id), "a payment would be created twice");
        if self.payments.contains_key(id) {
            return;
        }
        let (first, decision) = match fault {
            Fault::Declined => (ProviderState::Declined, None),
            Fault::Confirmed => (ProviderState::AwaitingBuyer, Some(true)),
            Fault::Unconfirmed => (ProviderState::AwaitingBuyer, Some(false)),
            Fault::Abandoned => (ProviderState::AwaitingBuyer, None),
            Fault::Undecided => (ProviderState::Processing, Some(true)),
            _ if kind == Kind::ReportsLater => (ProviderState::Processing, Some(true)),
            _ => (ProviderState::Authorized, None),
        };
        let payment = Payment::new(id.to_owned(), call, first);
        self.payments.insert(id.to_owned(), payment);
        let decision = decision.map(|is_authorized| (id.to_owned(), is_authorized));
        self.decisions.extend(decision);
        self.report_decision(kind, id);
    }

    fn carry_out(&mut self, kind: Kind, step: PaymentStep, call: &PaymentCall, fault: Fault) -> GatewayAnswer {
        let id = payment_id(call);
        if step == PaymentStep::Authorize {
            self.authorize(kind, &id, call, fault);
        }
        let Some(payment) = self.payments.get_mut(&id) else {
            return GatewayAnswer::Refused {
                reason: "no such payment".to_owned(),
            };
        };
        let before = payment.status;
        if (step, before, fault) == (PaymentStep::Capture, ProviderState::Authorized, Fault::Declined) {
            payment.cancel();
        }
        let known = payment.refunds.len();
        let answer = match payment.carry_out(step, call) {
            // Gateways look a payment up after a refused capture or cancellation, and answer by its state.
            GatewayAnswer::Refused { .. } if step != PaymentStep::Refund => payment.describe().answer_to(step),
            answer => answer,
        };
        if let Some(refund) = payment.refunds.get_mut(known).filter(|_| kind == Kind::ReportsLater) {
            refund.status = RefundState::Pending;
        }
        if payment.status != before {
            let (order, described) = (payment.order.clone(), payment.describe());
            self.report(&order, &call.key, described);
            if kind == Kind::ReportsLater {
                return GatewayAnswer::Accepted { reference: id.into() };
            }
        }
        answer
    }
}

impl PaymentGateway for Provider {
    fn name(&self) -> &'static str {
        "scripted"
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call(PaymentStep::Authorize, call)
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call(PaymentStep::Capture, call)
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call(PaymentStep::Cancel, call)
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.call(PaymentStep::Refund, call)
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        Box::pin(async move {
            match self.refund(call).await {
                GatewayAnswer::Unknown => (GatewayAnswer::Unknown, None),
                answer => self.lock().payments[&payment_id(call)].with_record(call, answer),
            }
        })
    }

    fn read_payment<'a>(&'a self, _: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        let found = self.lock().payments.get(reference).map(Payment::reading);
        Box::pin(ready(found.ok_or_else(|| "no such payment".to_owned())))
    }

    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        let found = self.lock().payments.get(&payment_id(call)).map(Payment::describe);
        Box::pin(ready(found.map_or(LookUp::Absent, LookUp::Found)))
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(std::time::Duration::from_hours(23))
    }

    fn read_notices(&self, _: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        Ok(Vec::new())
    }

    fn list<'a>(&'a self, _: Timestamp, _: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        Box::pin(ready(Ok(PaymentPage::default())))
    }

    fn checkout(&self) -> Checkout {
        Checkout::TestMethods
    }
}
