//! Connects the gateway to a simulated Stripe service in the same process, for tests that use no network.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use futures::FutureExt;
use futures::future::{BoxFuture, ready};
use http::{HeaderMap, HeaderName, HeaderValue};
use ledger::Timestamp;
use serde_json::Value;
use service_client::Request;
use test_stripe::{Account, Call, Event, WebhookEndpoint, signature};

use crate::transport::Transport;
use crate::{Notice, NoticeRequest, PaymentGateway, ProviderSettings};

#[derive(Clone)]
pub(crate) struct StandIn(Arc<Mutex<Account>>);

pub(crate) const SECRET_KEY: &str = "sk_test_1";
pub(crate) const WEBHOOK_SECRET: &str = "whsec_0123456789abcdefghijklmnopqrstuv";

impl StandIn {
    pub(crate) fn new() -> Self {
        Self::of(Account::new(SECRET_KEY, "pk_test_1"))
    }

    pub(crate) fn of(account: Account) -> Self {
        Self(Arc::new(Mutex::new(account)))
    }

    pub(crate) fn account(&self) -> MutexGuard<'_, Account> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(crate) fn settings() -> ProviderSettings {
    ProviderSettings {
        secret_key: Some(SECRET_KEY.to_owned()),
        publishable_key: Some("pk_test_1".to_owned()),
        webhook_secrets: vec![WEBHOOK_SECRET.as_bytes().to_vec()],
        shop_url: "https://shop.example".to_owned(),
        cluster: "cluster-1".to_owned(),
        ..ProviderSettings::default()
    }
}

pub(crate) fn call_of(request: &Request<'_>) -> Call {
    let body = String::from_utf8_lossy(request.body);
    let headers = request.headers.iter();
    let headers: String = headers.map(|(name, value)| format!("{name}: {value}\r\n")).collect();
    Call::new(request.method, request.path, &headers, &body)
}

/// Sends an event to the gateway as a signed webhook, and returns the notice that the gateway parses from it.
pub(crate) fn read_event(gateway: &dyn PaymentGateway, account: &Account, event: &Event) -> Notice {
    let endpoint = WebhookEndpoint::new("", WEBHOOK_SECRET);
    let body = account.webhook_body(event, &endpoint);
    let signed = signature(WEBHOOK_SECRET, event.created, &body);
    let signed = HeaderValue::from_str(&signed).expect("a header's value");
    let notices = gateway.read_notices(NoticeRequest {
        headers: &HeaderMap::from_iter([(HeaderName::from_static("stripe-signature"), signed)]),
        body: body.as_bytes(),
        now: Timestamp(event.created * 1_000),
    });
    let notices = notices.unwrap_or_else(|error| panic!("{}: {error:?}", event.kind));
    notices.into_iter().next().expect("an event is one notice")
}

impl Transport for StandIn {
    fn send<'a>(&'a self, request: Request<'a>) -> BoxFuture<'a, Option<(u16, Value)>> {
        let answer = self.account().answer(&call_of(&request));
        ready(Some((answer.status, answer.body))).boxed()
    }
}
