//! Creation of the shop's webhook endpoint (<https://docs.stripe.com/api/webhook_endpoints>).
//!
//! Stripe reveals an endpoint's secret only when it creates the endpoint, so one from an interrupted attempt cannot be used. Each attempt
//! creates a new endpoint, and then deletes the earlier ones, which it recognizes by their URL and by a field in their metadata.

use serde_json::Value;

use super::webhook::{EVENTS, is_same_url};
use super::{Reply, message_of};
use crate::stripe::{Stripe, VERSION, form};
use crate::{Finding, RegisteredWebhook, Verdict};

const PATH: &str = "/v1/webhook_endpoints";
/// The metadata field of the endpoints that Usher has created.
const MARK: &str = "usher_webhook";

impl Stripe {
    pub(in crate::stripe) async fn register_endpoint(&self) -> Result<RegisteredWebhook, String> {
        let url = format!("{}{}", self.shop_url, self.webhook_route());
        let field = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let mut fields = vec![
            field("url", &url),
            field("api_version", VERSION),
            field("description", "Usher"),
            field(&format!("metadata[{MARK}]"), "payments"),
        ];
        fields.extend(EVENTS.map(|event| field("enabled_events[]", event)));
        let created = self.change_endpoint("POST", PATH, &form(&fields)).await?;
        let secret = created["secret"].as_str();
        let secret = secret.ok_or("Stripe's answer contains no signing secret")?;

        let mut findings = Vec::new();
        for other in self.endpoints_at(&url).await? {
            let id = other["id"].as_str().unwrap_or_default();
            if created["id"] == id {
                continue;
            }
            if other["metadata"][MARK].is_string() {
                let path = format!("{PATH}/{id}");
                self.change_endpoint("DELETE", &path, "").await?;
            } else {
                let text = format!(
                    "{id} also sends to {url}, and the shop refuses its signatures. Delete it in Stripe's dashboard"
                );
                findings.push(Finding::new(Verdict::Warning, "webhook", text));
            }
        }
        let secret = secret.to_owned();
        Ok(RegisteredWebhook { secret, findings })
    }

    async fn change_endpoint(&self, method: &str, path: &str, body: &str) -> Result<Value, String> {
        match self.ask(method, path, body, "webhook_write").await {
            Some(Reply::Done(endpoint)) => Ok(endpoint),
            Some(Reply::Forbidden(name)) => Err(format!("the key lacks {name}")),
            Some(Reply::Refused(body)) => Err(message_of(&body)),
            None => Err("Stripe does not answer".to_owned()),
        }
    }

    /// One page contains all endpoints, because an account has at most 16.
    async fn endpoints_at(&self, url: &str) -> Result<Vec<Value>, String> {
        let path = format!("{PATH}?limit=100");
        let mut endpoints = self.page(&path, None).await?.items;
        endpoints.retain(|endpoint| {
            endpoint["url"]
                .as_str()
                .is_some_and(|to| is_same_url(to, url))
        });
        Ok(endpoints)
    }
}
