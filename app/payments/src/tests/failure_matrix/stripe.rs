//! Stripe in the failure matrix: the real gateway runs against a stand-in for Stripe. Scripted faults drop calls or
//! their answers, and determine what banks and buyers do.

use std::collections::VecDeque;
use std::sync::{Arc, LazyLock};

use futures::future::{BoxFuture, pending, ready};
use ledger::Money;
use serde_json::Value;
use service_client::Request;
use test_stripe::{Account, Answer, Behaviour, Call, Intent};

use super::provider::{Fault, Kind, Provider, State};
use crate::model::Payment;
use crate::stripe::connect;
use crate::stripe::tests::standin::{SECRET_KEY, StandIn, call_of, read_event, settings};
use crate::transport::Transport;
use crate::{Notice, PaymentCall, PaymentGateway, ProviderSettings, ProviderState};

/// The Stripe payment method that all payments in the failure tests use.
const METHOD: &str = "card";

fn settings_of(kind: Kind) -> ProviderSettings {
    let method = if kind == Kind::StripeAtOnce { "ideal" } else { "card" };
    ProviderSettings {
        methods: Some(vec![method.to_owned()]),
        ..settings()
    }
}

pub(super) fn account(kind: Kind) -> Account {
    let mut account = Account::new(SECRET_KEY, "pk_test_1");
    account.keeps_calls = false;
    account.methods = settings_of(kind).methods.unwrap_or_default();
    let method = account.methods[0].clone();
    account.add_method(METHOD, &method);
    account
}

pub(super) fn gateway(provider: &Arc<Provider>) -> Arc<dyn PaymentGateway> {
    let settings = settings_of(provider.kind);
    let gateway = connect(&settings, Box::new(Server(provider.clone())));
    gateway.unwrap_or_else(|error| panic!("{error}"))
}

struct Server(Arc<Provider>);

impl Transport for Server {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        let mut state = self.0.lock();
        match state.serve_stripe(&call_of(&request)) {
            Reply::Never => Box::pin(pending()),
            Reply::Lost => Box::pin(ready(None)),
            Reply::Answered(answer) => Box::pin(ready(Some((answer.status, answer.body)))),
        }
    }
}

enum Reply {
    /// The caller gets no reply, because its process has crashed.
    Never,
    Lost,
    Answered(Answer),
}

impl State {
    fn serve_stripe(&mut self, call: &Call) -> Reply {
        let mut account = self.stripe.take().expect("it is Stripe's");
        account.now_s = self.now_ms / 1_000;
        let reply = match call.method.as_str() {
            "GET" => Reply::Answered(account.answer(call)),
            _ => self.change_at_stripe(&mut account, call),
        };
        self.read_account(account);
        reply
    }

    fn change_at_stripe(&mut self, account: &mut Account, call: &Call) -> Reply {
        self.calls += 1;
        let fault = self.faults.pop_front().unwrap_or(Fault::None);
        match fault {
            Fault::CrashBefore => return Reply::Never,
            Fault::Lost => return Reply::Lost,
            Fault::Conflict => return Reply::Answered(Account::conflict()),
            Fault::Error => return Reply::Answered(account.answer_with_error(call, false)),
            _ => {}
        }
        let known = account.intents().len();
        account.next_behaviours = VecDeque::from([match fault {
            Fault::Declined => Behaviour::Declines("card_declined", Some("generic_decline")),
            Fault::Confirmed | Fault::Unconfirmed | Fault::Abandoned => Behaviour::AsksBuyer,
            Fault::Undecided => Behaviour::DecidedLater,
            _ => Behaviour::Succeeds,
        }]);
        if let Some(payment) = call.path.strip_suffix("/capture")
            && fault == Fault::Declined
        {
            let payment = payment.rsplit('/').next().unwrap_or_default();
            account.expire_authorization(payment);
        }
        let answer = match fault {
            Fault::ErrorDone => account.answer_with_error(call, true),
            _ => account.answer(call),
        };
        if account.intents().len() > known {
            let is_made = |intent: &&Intent| intent.metadata["usher_key"] == call.header("idempotency-key");
            let made = account.intents().iter().filter(is_made).count();
            assert_eq!(made, 1, "a payment was created twice");
            let id = account.intents()[known].id.clone();
            self.decisions.extend(match fault {
                Fault::Confirmed => Some((id, true)),
                Fault::Unconfirmed => Some((id, false)),
                _ => None,
            });
        }
        match fault {
            Fault::CrashAfter => Reply::Never,
            Fault::AnswerLost => Reply::Lost,
            _ => Reply::Answered(answer),
        }
    }

    /// Resolves the pending payments at the Stripe stand-in. Simulated buyers respond to their banks' requests for
    /// confirmation, and the banks approve or decline the payments.
    pub(super) fn decide_at_stripe(&mut self) {
        let Some(mut account) = self.stripe.take() else {
            return;
        };
        account.now_s = self.now_ms / 1_000;
        for (payment, agrees) in self.decisions.drain(..) {
            // The payment can have been cancelled before.
            let _ = account.answer_bank(&payment, agrees);
        }
        account.settle(true);
        self.read_account(account);
    }

    /// Queues webhooks for the new events of the Stripe stand-in, and updates the test's copy of the stand-in's
    /// payments.
    fn read_account(&mut self, account: Account) {
        for event in &account.events()[self.events_read..] {
            if let Notice::Payment(notice) = read_event(&**READER, &account, event) {
                self.report(&notice.order, &notice.key, notice.payment);
            }
        }
        self.events_read = account.events().len();
        self.payments = account.intents().iter().map(payment_of).collect();
        self.stripe = Some(account);
    }
}

fn payment_of(intent: &Intent) -> (String, Payment) {
    let metadata = |name: &str| intent.metadata[name].as_str().unwrap_or_default().to_owned();
    let charge = intent.charge.as_ref();
    let captured = charge.map_or(0, |charge| charge.amount_captured);
    let refunded = charge.map_or(0, |charge| charge.amount_refunded);
    let status = match intent.status {
        "requires_capture" => ProviderState::Authorized,
        "succeeded" if refunded == captured => ProviderState::Refunded,
        "succeeded" => ProviderState::Captured,
        "canceled" => ProviderState::Cancelled,
        "requires_payment_method" => ProviderState::Declined,
        "requires_action" => ProviderState::AwaitingBuyer,
        _ => ProviderState::Processing,
    };
    let authorization = PaymentCall {
        key: metadata("usher_key"),
        order: metadata("usher_order"),
        amount: Money(intent.amount),
        ..PaymentCall::default()
    };
    let payment = Payment {
        status,
        captured_amount: captured,
        refunded_amount: refunded,
        ..Payment::new(intent.id.clone(), &authorization, ProviderState::Processing)
    };
    (intent.id.clone(), payment)
}

/// A shared gateway that verifies and parses the webhooks of the Stripe stand-in. One gateway is enough, because all
/// test accounts use the same signing secret.
static READER: LazyLock<Arc<dyn PaymentGateway>> = LazyLock::new(|| {
    let gateway = connect(&settings(), Box::new(StandIn::new()));
    gateway.unwrap_or_else(|error| panic!("{error}"))
});
