//! The addresses that get an account's events (<https://docs.stripe.com/api/webhook_endpoints>).

use serde_json::{Map, Value, json};

use crate::account::list;
use crate::endpoints::Request;
use crate::refusal::Refusal;
use crate::{Account, Event, LIVE_MODE};

const ENDPOINTS_MAX: usize = 16;

/// An address that Stripe sends events to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WebhookEndpoint {
    pub id: String,
    pub url: String,
    pub secret: String,
    /// `*` for all.
    pub enabled_events: Vec<String>,
    pub is_enabled: bool,
    /// `None`: that of the account.
    pub api_version: Option<String>,
    pub description: Option<String>,
    pub metadata: Map<String, Value>,
}

impl WebhookEndpoint {
    /// As a person adds it in the dashboard. It gets all events.
    pub fn new(url: impl Into<String>, secret: &str) -> Self {
        Self {
            id: "we_dashboard".to_owned(),
            url: url.into(),
            secret: secret.to_owned(),
            enabled_events: vec!["*".to_owned()],
            is_enabled: true,
            api_version: None,
            description: None,
            metadata: Map::new(),
        }
    }

    pub(crate) fn wants(&self, event: &Event) -> bool {
        let mut enabled = self.enabled_events.iter();
        self.is_enabled && enabled.any(|kind| kind == "*" || kind == event.kind)
    }

    /// Without the secret, which only the answer to its creation contains.
    fn describe(&self, created_s: u64) -> Value {
        let status = if self.is_enabled { "enabled" } else { "disabled" };
        json!({
            "id": self.id, "object": "webhook_endpoint", "api_version": self.api_version, "application": null,
            "created": created_s, "description": self.description, "livemode": LIVE_MODE, "metadata": self.metadata,
            "enabled_events": self.enabled_events, "status": status, "url": self.url,
        })
    }
}

impl Account {
    pub(crate) fn list_endpoints(&mut self, _: &Request<'_>) -> Result<Value, Refusal> {
        let endpoints = self.webhook_endpoints.iter();
        let endpoints = endpoints.map(|endpoint| endpoint.describe(self.now_s));
        Ok(list("webhook_endpoints", endpoints.collect()))
    }

    pub(crate) fn create_endpoint(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let form = request.form;
        let events = form.list("enabled_events").ok_or_else(|| {
            let why = "Missing required param: enabled_events.";
            Refusal::parameter("parameter_missing", "enabled_events", why)
        })?;
        if self.webhook_endpoints.len() >= ENDPOINTS_MAX {
            let why = format!("You have reached the maximum of {ENDPOINTS_MAX} webhook endpoints.");
            return Err(Refusal::new(400, why));
        }
        let endpoint = WebhookEndpoint {
            id: self.new_id("we"),
            url: form.get("url").unwrap_or_default().to_owned(),
            secret: self.new_id("whsec"),
            enabled_events: events.into_iter().map(str::to_owned).collect(),
            is_enabled: true,
            api_version: form.get("api_version").map(str::to_owned),
            description: form.get("description").map(str::to_owned),
            metadata: form.map("metadata"),
        };
        let mut answer = endpoint.describe(self.now_s);
        answer["secret"] = endpoint.secret.as_str().into();
        self.webhook_endpoints.push(endpoint);
        Ok(answer)
    }

    pub(crate) fn delete_endpoint(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let mut endpoints = self.webhook_endpoints.iter();
        let at = endpoints.position(|endpoint| endpoint.id == request.id);
        let at = at.ok_or_else(|| Refusal::missing("webhook endpoint", "id", request.id))?;
        self.webhook_endpoints.remove(at);
        Ok(json!({ "id": request.id, "object": "webhook_endpoint", "deleted": true }))
    }
}
