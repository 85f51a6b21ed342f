//! Events and the webhooks that report them (<https://docs.stripe.com/webhooks>).

use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::{Account, LIVE_MODE, WebhookEndpoint};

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

/// The value of the header `Stripe-Signature`. Events of test mode have a second signature `v0` without a meaning.
pub fn signature(secret: &str, at_s: u64, body: &str) -> String {
    let mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes());
    let mac = mac.expect("HMAC accepts keys of every length");
    let tag = mac.chain_update(format!("{at_s}.{body}")).finalize();
    let tag = tag.into_bytes().into_iter().map(|byte| format!("{byte:02x}"));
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
}
