//! Stripe's stand-in as a [`Provider`].

use std::ops::Range;
use std::sync::{Arc, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use futures::future::{BoxFuture, ready};
use payments::{PaymentGateway, ProviderSettings, Transport, connect_stripe};
use serde_json::Value;
use test_server::LocalBackend;
use test_server::server::{CLUSTER, request};
use test_stripe::{Account, Call, WebhookEndpoint, signature};

use super::oracle::Movement;
use super::provider::{ACCOUNT, Faults, Provider, StandIn, WEBHOOK_PATH};

const SECRET_KEY: &str = "sk_test_1";
const PUBLISHABLE_KEY: &str = "pk_test_1";
const WEBHOOK_SECRET: &str = "whsec_0123456789abcdefghijklmnopqrstuv";

pub fn open(clock: Arc<LocalBackend>) -> Box<dyn Provider> {
    let account = Account::new(SECRET_KEY, PUBLISHABLE_KEY);
    Box::new(StandIn::new(account, clock))
}

impl StandIn<Account> {
    fn stripe(&self) -> MutexGuard<'_, Account> {
        let (mut account, now_ms) = self.lock();
        account.now_s = now_ms / 1_000;
        account
    }

    fn intent(&self) -> String {
        self.stripe().intents()[0].id.clone()
    }
}

impl Transport for StandIn<Account> {
    fn send<'a>(&'a self, sent: service_client::Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        let headers = sent.headers.iter();
        let headers = String::from_iter(headers.map(|(name, it)| format!("{name}: {it}\r\n")));
        let body = String::from_utf8_lossy(sent.body);
        let call = Call::new(sent.method, sent.path, &headers, &body);
        Box::pin(ready(self.transmit(sent.method, || {
            let answer = self.stripe().answer(&call);
            (answer.status, answer.body)
        })))
    }
}

impl Provider for StandIn<Account> {
    fn connect(&self) -> Arc<dyn PaymentGateway> {
        let settings = ProviderSettings {
            secret_key: Some(SECRET_KEY.to_owned()),
            publishable_key: Some(PUBLISHABLE_KEY.to_owned()),
            webhook_secrets: vec![WEBHOOK_SECRET.into()],
            shop_url: "https://tickets.example".to_owned(),
            cluster: CLUSTER.to_owned(),
            account: Some(ACCOUNT.to_owned()),
            ..ProviderSettings::default()
        };
        connect_stripe(&settings, Box::new(self.clone())).expect("valid settings")
    }

    fn faults(&self) -> MutexGuard<'_, Faults> {
        self.lock_faults()
    }

    fn pay_on_page(&self, url: &str) {
        panic!("the card needs no confirmation at {url}");
    }

    fn refunds(&self) -> Vec<Movement> {
        let movement = |it: &test_stripe::Refund| Movement {
            id: it.id.clone(),
            amount: it.amount,
            is_live: it.status != "failed",
        };
        self.stripe().refunds().iter().map(movement).collect()
    }

    fn chargebacks(&self) -> Vec<Movement> {
        let movement = |it: &Value| Movement {
            id: it["id"].to_string(),
            amount: it["amount"].as_u64().expect("an amount"),
            is_live: it["status"] != "won",
        };
        self.stripe().disputes().iter().map(movement).collect()
    }

    fn refund_in_dashboard(&self, amount: u64) -> bool {
        let intent = self.intent();
        let refunded = self.stripe().refund_in_dashboard(&intent, Some(amount));
        refunded.is_ok()
    }

    fn fail_refund(&self, position: usize) {
        self.stripe().settle_refund(position, true);
    }

    fn dispute(&self) {
        let intent = self.intent();
        self.stripe()
            .dispute(&intent, "fraudulent")
            .expect("a captured payment");
    }

    fn win_dispute(&self) {
        let intent = self.intent();
        self.stripe().win_dispute(&intent).expect("a dispute");
    }

    fn expire_keys(&self) -> Duration {
        self.stripe().forget_keys();
        Duration::from_hours(25)
    }

    fn close_report(&self) {}

    fn events(&self) -> Range<usize> {
        0..self.stripe().events().len()
    }

    fn webhook(&self, event: usize) -> http::Request<Body> {
        let (account, endpoint) = (self.stripe(), WebhookEndpoint::new("", WEBHOOK_SECRET));
        let body = account.webhook_body(&account.events()[event], &endpoint);
        let signed = signature(WEBHOOK_SECRET, account.now_s, &body);
        let post = request("POST", WEBHOOK_PATH, "").header("stripe-signature", signed);
        post.body(Body::from(body)).expect("a request")
    }
}
