//! The connection of a node's Adyen gateway.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use ledger::payments::PaymentStep;
use payments::{AdyenRequest, AdyenServer, AdyenSettings, PaymentGateway, ProviderSettings};
use serde_json::Value;
use test_adyen::{API_KEY, Account, HMAC_KEY};
use tokio::sync::oneshot;

use super::{Adyen, MERCHANT_ACCOUNT, order_of};
use crate::gateway::received::{Reachability, SECOND};

/// How long a node waits for an answer.
const TIMEOUT: Duration = Duration::from_secs(10);

/// A call that outlives its caller.
pub(super) struct Request {
    pub(super) is_report: bool,
    method: String,
    path: String,
    headers: Vec<(String, String)>,
    body: Vec<u8>,
    pub(super) reply: oneshot::Sender<(u16, Vec<u8>)>,
}

impl Request {
    /// The idempotency key, if the call opens a session.
    pub(super) fn session_key(&self) -> Option<&str> {
        let mut headers = self.headers.iter();
        let (_, key) = headers.find(|(name, _)| name == "Idempotency-Key")?;
        self.path.ends_with("/sessions").then_some(key.as_str())
    }

    /// The step and the payment, if the call changes one. A reversal counts as a refund.
    pub(super) fn modification(&self) -> Option<(PaymentStep, &str)> {
        let (_, rest) = self.path.split_once("/payments/")?;
        Some(match rest.rsplit_once('/')? {
            (payment, "captures") => (PaymentStep::Capture, payment),
            (payment, _) => (PaymentStep::Refund, payment),
        })
    }

    pub(super) fn merchant_reference(&self) -> String {
        let body: Value = serde_json::from_slice(&self.body).expect("the gateway sends JSON");
        let reference = body["reference"].as_str();
        reference.expect("the call has a reference").to_owned()
    }

    pub(super) fn send_to(&self, account: &mut Account) -> (u16, Vec<u8>) {
        let headers = self.headers.iter();
        let headers: Vec<(&str, &str)> = headers.map(|(name, it)| (&**name, &**it)).collect();
        account.answer(&self.method, &self.path, &headers, &self.body)
    }
}

struct Connection {
    adyen: Arc<Adyen>,
    node: usize,
    is_reachable: Reachability,
}

impl Adyen {
    /// The product's gateway for a node.
    pub(in crate::gateway) fn connect(
        self: &Arc<Self>,
        cluster: String,
        node: usize,
        is_reachable: Reachability,
    ) -> Arc<dyn PaymentGateway> {
        let settings = ProviderSettings {
            secret_key: Some(API_KEY.to_owned()),
            methods: Some(vec!["scheme".to_owned(), "ideal".to_owned()]),
            webhook_secrets: vec![HMAC_KEY.as_bytes().to_vec()],
            shop_url: "https://shop.example".to_owned(),
            cluster,
            account: Some(SECOND.to_owned()),
            adyen: AdyenSettings {
                merchant_account: Some(MERCHANT_ACCOUNT.to_owned()),
                report_delay_hours: Some(0),
                ..AdyenSettings::default()
            },
            ..ProviderSettings::default()
        };
        let connection = Connection {
            adyen: self.clone(),
            node,
            is_reachable,
        };
        payments::connect_adyen(&settings, Box::new(connection)).expect("the settings are valid")
    }
}

impl AdyenServer for Connection {
    fn send<'a>(&'a self, request: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>> {
        let (reply, answer) = oneshot::channel();
        let headers = request.headers.iter();
        let headers = headers.map(|&(name, value)| (name.to_owned(), value.to_owned()));
        let request = Request {
            is_report: request.is_report,
            method: request.method.to_owned(),
            path: request.path.to_owned(),
            headers: headers.collect(),
            body: request.body.to_vec(),
            reply,
        };
        if let Some(watch) = self.adyen.observer.get()
            && let Some((PaymentStep::Capture, _)) = request.modification()
        {
            watch(self.node, order_of(&request.merchant_reference()));
        }
        Box::pin(async move {
            if !(self.is_reachable)() {
                tokio::time::sleep(TIMEOUT).await;
                return None;
            }
            self.adyen.calls.send(request).ok()?;
            tokio::time::timeout(TIMEOUT, answer).await.ok()?.ok()
        })
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        if (self.is_reachable)() {
            Box::pin(std::future::ready(Ok(())))
        } else {
            Box::pin(std::future::pending())
        }
    }
}
