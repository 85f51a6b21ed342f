//! Events and the webhooks that report them (<https://docs.stripe.com/webhooks>).

use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::endpoints::Request;
use crate::refusal::Refusal;
use crate::{Account, LIVE_MODE};

/// A change, with the object as it was then.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    pub id: String,
    /// For example `payment_intent.succeeded`.
    pub kind: &'static str,
    /// Seconds since the Unix epoch.
    pub created: u64,
    pub object: Value,
}

/// An address that Stripe sends events to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebhookEndpoint {
    pub url: String,
    pub secret: String,
    /// `*` for all.
    pub enabled_events: Vec<String>,
    pub is_enabled: bool,
    /// `None`: that of the account.
    pub api_version: Option<String>,
}

impl WebhookEndpoint {
    /// Gets all events.
    pub fn new(url: impl Into<String>, secret: &str) -> Self {
        Self {
            url: url.into(),
            secret: secret.to_owned(),
            enabled_events: vec!["*".to_owned()],
            is_enabled: true,
            api_version: None,
        }
    }

    pub(crate) fn wants(&self, event: &Event) -> bool {
        let mut enabled = self.enabled_events.iter();
        self.is_enabled && enabled.any(|kind| kind == "*" || kind == event.kind)
    }
}

/// The value of the header `Stripe-Signature`. Events of test mode have a second signature `v0` without a meaning.
pub fn signature(secret: &str, at_s: u64, body: &str) -> String {
    let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes());
    let mac = mac.expect("HMAC accepts keys of every length");
    let tag = mac.chain_update(format!("{at_s}.{body}")).finalize();
    let tag = tag
        .into_bytes()
        .into_iter()
        .map(|byte| format!("{byte:02x}"));
    let tag: String = tag.collect();
    format!("t={at_s},v1={tag},v0={}", "0".repeat(64))
}

impl Account {
    pub(crate) fn report(&mut self, kind: &'static str, object: Value) {
        let event = Event {
            id: self.new_id("evt"),
            kind,
            created: self.now_s,
            object,
        };
        self.events.push(event);
    }

    /// All events so far.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// The body of an event's webhook.
    pub fn webhook_body(&self, event: &Event, endpoint: &WebhookEndpoint) -> String {
        let version = endpoint.api_version.as_ref().unwrap_or(&self.version);
        let body = json!({
            "id": event.id, "object": "event", "api_version": version, "created": event.created,
            "data": { "object": event.object }, "livemode": LIVE_MODE, "pending_webhooks": 1,
            "request": { "id": null, "idempotency_key": null }, "type": event.kind,
        });
        body.to_string()
    }

    pub(crate) fn list_endpoints(&mut self, _: &Request<'_>) -> Result<Value, Refusal> {
        let endpoints = self.webhook_endpoints.iter().enumerate();
        let endpoints = endpoints.map(|(number, endpoint)| {
            let status = if endpoint.is_enabled { "enabled" } else { "disabled" };
            // The secret is in the answer to its creation only.
            json!({
                "id": format!("we_{number}"), "object": "webhook_endpoint", "api_version": endpoint.api_version,
                "application": null, "created": self.now_s, "description": null, "livemode": LIVE_MODE, "metadata": {},
                "enabled_events": endpoint.enabled_events, "status": status, "url": endpoint.url,
            })
        });
        Ok(crate::account::list(
            "webhook_endpoints",
            endpoints.collect(),
        ))
    }
}
