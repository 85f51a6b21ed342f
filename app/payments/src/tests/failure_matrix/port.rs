//! Goal: the gateways of the sandbox, Stripe and Adyen all keep the promises of [`PaymentGateway`].
//!
//! Method: the same scenario runs against each gateway, without a ledger. It relies only on the trait and on
//! [`GatewayTerms`](crate::GatewayTerms). Every call is made three times: first the answer is lost, then the request is
//! lost, and finally the call is answered.

use std::sync::Arc;

use catalogue::text;
use futures::FutureExt;
use ledger::payments::{PaymentRef, PaymentStep};
use ledger::{Money, OrderId, Timestamp};

use super::provider::{CLUSTER, Content, Fault, Kind, Provider, State};
use super::servers::gateway;
use crate::{
    AttemptName, EventKind, GatewayAnswer, LookUp, NoticeRequest, PaymentCall, PaymentGateway, ProviderState,
    payment_key,
};

const NOW: Timestamp = Timestamp(1_800_000_000_000);
const PRICE: u64 = 10_000;

struct Port {
    provider: Arc<Provider>,
    gateway: Arc<dyn PaymentGateway>,
}

fn call(order: u128, step: PaymentStep, reference: &str, amount: u64) -> PaymentCall {
    let attempt = AttemptName {
        number: 1,
        opened_s: (NOW.0 / 1_000) as u32,
    };
    PaymentCall {
        key: payment_key(CLUSTER, OrderId(order), step, attempt),
        order: text::id(order),
        amount: Money(amount),
        currency: "EUR".to_owned(),
        method: "card".to_owned(),
        reference: reference.into(),
        is_old: false,
        claim: String::new(),
        buyer: None,
        now: NOW,
        payer: Some(crate::Payer {
            id: ledger::BuyerId(order),
            email: Some("ann@example.org".to_owned()),
            language: Some("de"),
        }),
    }
}

impl Port {
    fn answer(&self, step: PaymentStep, call: &PaymentCall, fault: Fault) -> GatewayAnswer {
        self.provider.lock().faults = [fault].into();
        let answer = match step {
            PaymentStep::Authorize => self.gateway.authorize(call),
            PaymentStep::Capture => self.gateway.capture(call),
            PaymentStep::Cancel => self.gateway.cancel(call),
            PaymentStep::Refund => self.gateway.refund(call),
        };
        answer.now_or_never().expect("no waiting")
    }

    /// Repeats a gateway call through simulated network faults until `step` has succeeded. Returns the payment's id,
    /// taken from the provider's answer or from the webhook that reports the result.
    fn carry_out(&self, step: PaymentStep, call: &PaymentCall) -> PaymentRef {
        for fault in [Fault::AnswerLost, Fault::Lost] {
            let answer = self.answer(step, call, fault);
            let is_refused = matches!(answer, GatewayAnswer::Refused { .. });
            assert!(!is_refused, "{step:?} with {fault:?}: {answer:?}");
        }
        match self.answer(step, call, Fault::None) {
            GatewayAnswer::Done { reference } => return reference,
            GatewayAnswer::BuyerMustAct { url, .. } => self.provider.visit(&url.0),
            GatewayAnswer::Accepted { .. } => {}
            answer => panic!("{step:?}: {answer:?}"),
        }
        self.provider.decide();
        let [(order, _, Content::Event(event))] = &self.provider.take_reports()[..] else {
            panic!("{step:?} does not have one result");
        };
        let stated = match event.kind {
            EventKind::Authorized { is_captured: false } => PaymentStep::Authorize,
            EventKind::Captured { .. } => PaymentStep::Capture,
            EventKind::Cancelled => PaymentStep::Cancel,
            EventKind::Refunded { .. } => PaymentStep::Refund,
            other => panic!("{step:?}: {other:?}"),
        };
        assert_eq!((order, stated), (&call.order, step));
        event.payment.clone()
    }

    /// Returns a payment's state at the simulated provider, and its captured amount less refunds.
    fn books(&self, reference: &str) -> (ProviderState, u64) {
        let state = self.provider.lock();
        let payment = &state.payments[reference];
        (payment.status, payment.unrefunded())
    }
}

fn keeps_the_promises_of_the_port(kind: Kind) {
    use PaymentStep::{Authorize, Cancel, Capture, Refund};
    let state = State {
        now_ms: NOW.0,
        ..State::default()
    };
    let provider = Arc::new(Provider::new(kind, state));
    let gateway = gateway(&provider);
    let port = Port { provider, gateway };
    let (gateway, terms) = (&*port.gateway, port.gateway.terms());

    let ids = [1, 2, 3].map(|order| port.carry_out(Authorize, &call(order, Authorize, "", PRICE)));
    assert_eq!(port.provider.lock().payments.len(), 3);
    for id in &ids {
        assert!(id.has_payment_id(), "{id}");
        assert_eq!(port.books(id), (ProviderState::Authorized, 0));
    }
    let [kept, returned, released] = &ids;

    // By its id, and by its key. A provider that cannot be asked never calls a payment absent.
    for reference in [kept.as_str(), ""] {
        let call = call(1, Authorize, reference, PRICE);
        let found = gateway.look_up(&call).now_or_never().expect("no waiting");
        match (terms.can_look_up, found) {
            (true, LookUp::Found(it)) => assert_eq!(it.reference, *kept),
            (false, LookUp::Unknown) => {}
            other => panic!("{other:?}"),
        }
    }

    port.carry_out(Cancel, &call(3, Cancel, released, PRICE));
    for (order, id) in [(1, kept), (2, returned)] {
        assert_eq!(port.carry_out(Capture, &call(order, Capture, id, PRICE)), *id);
        assert_eq!(port.books(id), (ProviderState::Captured, PRICE));
    }
    // Two refunds of the same amount differ only in their keys.
    let made = [(1, 7_000), (2, 4_000)].map(|(place, left)| {
        let mut part = call(1, Refund, kept, 3_000);
        part.key = format!("{}.t{place}", part.key);
        part.claim = format!("tickets:{place}:0");
        port.carry_out(Refund, &part);
        let repeated = gateway.refund_with_record(&part).now_or_never();
        assert_eq!(port.books(kept), (ProviderState::Captured, left));
        let refund = repeated.expect("no waiting").1.expect("the refund");
        (refund.id, part.amount, part.key, part.claim)
    });
    assert_ne!(made[0].0, made[1].0);
    if terms.can_look_up {
        let order = text::id(1);
        let reading = gateway.read_payment(&order, kept).now_or_never();
        let reading = reading.expect("no waiting").expect("a reading");
        assert_eq!(reading.left, Money(4_000));
        let refunds = reading.refunds.into_iter();
        let refunds = refunds.map(|it| (it.id, it.amount, it.key, it.claim));
        assert_eq!(refunds.collect::<Vec<_>>(), made);
        // A refund of more than is left is neither made in part, nor does it count as made.
        let answer = port.answer(Refund, &call(1, Refund, kept, 4_001), Fault::None);
        assert!(matches!(answer, GatewayAnswer::Refused { .. }), "{answer:?}");
    }
    port.carry_out(Refund, &call(2, Refund, returned, 0));
    assert_eq!(port.books(returned), (ProviderState::Refunded, 0));
    let late = port.answer(Capture, &call(3, Capture, released, PRICE), Fault::None);
    assert!(!matches!(late, GatewayAnswer::Done { .. }), "{late:?}");
    assert_eq!(port.books(released), (ProviderState::Cancelled, 0));

    port.provider.pay_out();
    let page = gateway.list(Timestamp(0), None).now_or_never();
    let page = page.expect("no waiting").expect("a list");
    assert_eq!(page.complete_until.is_some(), terms.list_delay.is_some());
    let mut with_money = page.payments.iter().filter(|it| it.captured > Money::ZERO);
    let (listed, first) = (with_money.next().expect("one"), call(1, Authorize, "", 0));
    assert_eq!(
        (&listed.reference, &listed.order, &listed.key),
        (kept, &first.order, &first.key)
    );
    assert_eq!(
        (listed.amount.0, listed.captured.0, listed.refunded.0, &*listed.currency),
        (PRICE, 4_000, 6_000, "EUR")
    );
    assert_eq!(with_money.next(), None);

    let unsigned = NoticeRequest {
        headers: &http::HeaderMap::new(),
        body: b"{}",
        now: NOW,
    };
    assert!(gateway.read_notices(unsigned).is_err());
}

#[test]
fn the_sandbox_keeps_the_promises_of_the_port() {
    keeps_the_promises_of_the_port(Kind::Sandbox);
}

#[test]
fn stripe_keeps_the_promises_of_the_port() {
    keeps_the_promises_of_the_port(Kind::Stripe);
}

#[test]
fn adyen_keeps_the_promises_of_the_port() {
    keeps_the_promises_of_the_port(Kind::Adyen);
}
