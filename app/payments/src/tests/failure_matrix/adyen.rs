//! Adyen in the failure matrix: the real gateway runs against a stand-in for Adyen. Scripted faults drop calls or their
//! answers, and determine what buyers do on the hosted payment page.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use futures::FutureExt;
use futures::future::{BoxFuture, pending, ready};
use ledger::payments::{PaymentStep, RecordRefunds};
use ledger::{Command, Ledger, Money, OrderId, Timestamp};
use serde_json::json;
use test_adyen::{Account, State as Status};

use super::provider::{CLUSTER, Content, Fault, Kind, Provider, State};
use crate::adyen::tests::standin::{MERCHANT, StandIn, read, settings};
use crate::model::Payment;
use crate::{
    AdyenRequest, AdyenServer, Notice, PaymentCall, PaymentGateway, ProviderEvent, ProviderState, Resolution,
    ResultNotice, attempt_of_key, connect_adyen,
};

/// How long after the hosted payment page has expired a simulated late buyer pays, in milliseconds.
const LATE_MS: u64 = 5 * 60_000;

#[derive(Clone)]
pub(super) struct Hosted {
    account: Account,
    method: &'static str,
    /// What each buyer does, by the URL of their hosted payment page.
    buyers: BTreeMap<String, Buyer>,
}

#[derive(Clone)]
struct Buyer {
    /// The simulated buyer's next action on the hosted payment page.
    plan: Fault,
    has_page: bool,
}

impl Hosted {
    pub(super) fn new(kind: Kind) -> Self {
        Self {
            account: Account::new(MERCHANT),
            method: match kind {
                Kind::AdyenAtOnce => "ideal",
                _ => "visa",
            },
            buyers: BTreeMap::new(),
        }
    }
}

pub(super) fn gateway(provider: &Arc<Provider>) -> Arc<dyn PaymentGateway> {
    let gateway = connect_adyen(&settings(CLUSTER), Box::new(Server(provider.clone())));
    gateway.unwrap_or_else(|error| panic!("{error}"))
}

/// A shared gateway that verifies and parses the webhooks of the Adyen stand-in. One gateway is enough, because all
/// test accounts use the same signing key.
static READER: LazyLock<Arc<dyn PaymentGateway>> = LazyLock::new(|| StandIn::new().gateway(&settings(CLUSTER)));

struct Server(Arc<Provider>);

impl AdyenServer for Server {
    fn send<'a>(&'a self, request: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        let mut state = self.0.lock();
        let fault = match request.method {
            "GET" => Fault::None,
            _ => {
                state.calls += 1;
                state.faults.pop_front().unwrap_or(Fault::None)
            }
        };
        let error = |status: u16, code: &str| {
            let body = json!({"status": status, "errorCode": code, "message": "Try again"});
            ready(Some((status, body.to_string().into_bytes()))).boxed()
        };
        match fault {
            Fault::CrashBefore => return pending().boxed(),
            Fault::Lost => return ready(None).boxed(),
            Fault::Conflict => return error(422, "704"),
            Fault::Error => return error(500, "903"),
            _ => {}
        }
        let answer = state.at_adyen(|hosted| hosted.answer(request, fault));
        match fault {
            Fault::CrashAfter => pending().boxed(),
            Fault::AnswerLost => ready(None).boxed(),
            Fault::ErrorDone => error(500, "903"),
            _ => ready(answer).boxed(),
        }
    }
}

impl Hosted {
    fn answer(&mut self, request: AdyenRequest<'_>, fault: Fault) -> (u16, Vec<u8>) {
        let account = &mut self.account;
        account.capture_refusal = (fault == Fault::Declined).then(|| "Expired".to_owned());
        let answer = account.answer(request.method, request.path, request.headers, request.body);
        if let Some(session) = account.sessions().last()
            && request.path.ends_with("/sessions")
        {
            let same = account.sessions().iter();
            let same = same.filter(|it| it.reference == session.reference);
            assert_eq!(same.count(), 1, "an attempt has two pages");
            let buyer = self.buyers.entry(session.url.clone()).or_insert(Buyer {
                plan: fault,
                has_page: false,
            });
            if !buyer.has_page {
                buyer.plan = fault;
            }
        }
        answer
    }

    fn let_buyers_act(&mut self) {
        let (account, method) = (&mut self.account, self.method);
        for (page, buyer) in self.buyers.iter_mut().filter(|(_, it)| it.has_page) {
            let expires_ms = account.session(page).expect("it was opened").expires_ms;
            // A buyer who finds the page expired leaves.
            let is_open = account.now_ms < expires_ms;
            let plan = std::mem::replace(&mut buyer.plan, Fault::Abandoned);
            let acted = match plan {
                Fault::PaysLate if account.now_ms < expires_ms + LATE_MS => {
                    buyer.plan = plan;
                    Ok(())
                }
                Fault::PaysLate => account.pay_anyway(page, method).map(drop),
                _ if plan == Fault::Abandoned || !is_open => Ok(()),
                Fault::Declined | Fault::Unconfirmed => account.refuse(page, method),
                // The payment takes a minute, in which a cancellation can begin.
                Fault::Confirmed | Fault::Undecided => {
                    buyer.plan = Fault::None;
                    Ok(())
                }
                Fault::PaysTwice => (0..2).try_for_each(|_| account.pay_anyway(page, method).map(drop)),
                _ => account.pay(page, method).map(drop),
            };
            acted.expect("the page allows it");
        }
    }
}

impl Provider {
    /// Simulates sending the buyer to a hosted payment page, so that the buyer can pay there. Tests with a ledger call
    /// this only after the ledger has recorded the page's URL.
    pub(super) fn visit(&self, page: &str) {
        if let Some(hosted) = &mut self.lock().adyen {
            hosted.buyers.get_mut(page).expect("a page").has_page = true;
        }
    }

    /// Simulates a payout, which completes the current settlement report. Does nothing unless the provider is Adyen.
    pub(super) fn pay_out(&self) {
        self.lock().at_adyen(|hosted| hosted.account.pay_out());
    }
}

/// Simulates the reconciliation after a restore from a backup. It reports a successful capture for each payment that
/// has captured, unrefunded money in Adyen's settlement reports. Does nothing for other providers.
pub(super) fn reconcile(provider: &Arc<Provider>) {
    if !provider.kind.is_adyen() {
        return;
    }
    provider.pay_out();
    let list = gateway(provider).list(Timestamp(0), None).now_or_never();
    let list = list.expect("no waiting").expect("a report");
    for payment in list.payments.into_iter().filter(|it| it.captured > Money::ZERO) {
        provider.lock().send_result(ResultNotice {
            order: payment.order,
            key: payment.key,
            reference: payment.reference,
            step: PaymentStep::Capture,
            failure: None,
            price: None,
        });
    }
}

/// Converts an Adyen webhook event into the ledger command that records its result. Returns `None` if there is nothing
/// to record.
pub(super) fn record(event: &ProviderEvent, ledger: &Ledger, order: OrderId) -> Option<Command> {
    let Resolution::Notices(notices) = event.resolve(ledger, order, CLUSTER, ledger.now()) else {
        panic!("{event:?} names its call");
    };
    notices.into_iter().find_map(|notice| match notice {
        Notice::Result(result) => {
            let name = attempt_of_key(CLUSTER, order, &result.key).expect("a key of the order");
            result.command(ledger, order, name, None)
        }
        Notice::Refund(notice) => Some(Command::RecordRefunds(Box::new(RecordRefunds {
            order,
            payment: notice.reference,
            refunds: vec![notice.refund],
            is_complete: false,
            may_void: notice.may_void,
            carried: Vec::new(),
        }))),
        // A bounce comes with a refused capture, and matters only to an order that counts as paid.
        Notice::Dispute(_) => None,
        other => panic!("{other:?}"),
    })
}

impl State {
    pub(super) fn decide_at_adyen(&mut self) {
        self.at_adyen(Hosted::let_buyers_act);
    }

    /// Runs `change` on the Adyen stand-in. Then queues the webhooks that the change has caused, and updates the test's
    /// copy of the payments. Returns `None` if the provider under test is not Adyen.
    fn at_adyen<T>(&mut self, change: impl FnOnce(&mut Hosted) -> T) -> Option<T> {
        let mut hosted = self.adyen.take()?;
        hosted.account.now_ms = self.now_ms;
        let result = change(&mut hosted);
        let account = &hosted.account;
        if let new @ [_, ..] = &account.events()[self.events_read..] {
            for notice in read(&**READER, &account.webhook(new)).expect("it is signed") {
                let Notice::Event(event) = notice else {
                    panic!("{notice:?}");
                };
                let call = event.hint.clone().expect("a merchant reference");
                self.send((call.order, call.key, Content::Event(event)));
            }
            self.events_read = account.events().len();
            self.payments = account.payments().iter().map(payment_of).collect();
        }
        self.adyen = Some(hosted);
        Some(result)
    }

    fn send_result(&mut self, notice: ResultNotice) {
        let (order, key) = (notice.order.clone(), notice.key.clone());
        self.send((order, key, Content::Result(notice)));
    }
}

fn payment_of(made: &test_adyen::Payment) -> (String, Payment) {
    let (status, captured_amount) = match made.state {
        Status::Authorised => (ProviderState::Authorized, 0),
        Status::Cancelled | Status::CaptureFailed => (ProviderState::Cancelled, 0),
        Status::Captured if made.balance() == 0 => (ProviderState::Refunded, made.value),
        Status::Captured => (ProviderState::Captured, made.value),
    };
    let payment = Payment {
        amount: made.value,
        captured_amount,
        refunded_amount: made.refunded(),
        ..Payment::new(made.reference.clone(), &PaymentCall::default(), status)
    };
    (made.reference.clone(), payment)
}
