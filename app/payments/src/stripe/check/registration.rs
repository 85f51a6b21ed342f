//! Creation of the shop's webhook endpoint (<https://docs.stripe.com/api/webhook_endpoints>).
//!
//! Stripe reveals an endpoint's secret only when it creates the endpoint, so one from an interrupted attempt cannot be
//! used. Each attempt creates a new endpoint, and then deletes the earlier ones with the same URL. Their metadata names
//! the shop that has created them: a second setup for the same domain must not take the webhook of the shop that sells.

use serde_json::Value;

use super::rights::dashboard_name;
use super::webhook::{EVENTS, is_same_url};
use super::{NO_ANSWER, Reply, message_of};
use crate::stripe::{Stripe, VERSION, form};
use crate::{Finding, RegisteredWebhook, Replace, Verdict, WebhookError};

const PATH: &str = "/v1/webhook_endpoints";
const RIGHT: &str = "webhook_write";
/// The metadata field with the id of the shop's origin cluster.
const SHOP: &str = "usher_cluster";
/// The metadata field of the endpoints of release 0.6.0. New endpoints omit it, because that release deletes all that
/// have it.
const UNNAMED: &str = "usher_webhook";

impl Stripe {
    pub(in crate::stripe) async fn register_endpoint(
        &self,
        replace: Replace,
    ) -> Result<RegisteredWebhook, WebhookError> {
        let url = format!("{}{}", self.shop_url, self.webhook_route());
        let present = self.endpoints_at(&url).await?;
        if let Some(taken) = present.iter().find(|it| self.needed_to_delete(it) > Some(replace)) {
            return Err(WebhookError::Taken(id_of(taken).to_owned()));
        }

        let field = |name: &str, value: &str| (name.to_owned(), value.to_owned());
        let mut fields = vec![
            field("url", &url),
            field("api_version", VERSION),
            field("description", "Usher"),
            field(&format!("metadata[{SHOP}]"), &self.cluster),
        ];
        fields.extend(EVENTS.map(|event| field("enabled_events[]", event)));
        let created = self.call_endpoints("POST", PATH, &form(&fields)).await?;
        let (Some(id), Some(secret)) = (created["id"].as_str(), created["secret"].as_str()) else {
            let why = "Stripe's answer lacks the id or the signing secret";
            return Err(WebhookError::Failed(why.to_owned()));
        };

        let mut findings = Vec::new();
        // The list is read again, because the transport may have sent the creation twice.
        for endpoint in self.endpoints_at(&url).await? {
            let other = id_of(&endpoint);
            if other == id {
                continue;
            }
            if self.needed_to_delete(&endpoint).is_some_and(|needed| needed <= replace) {
                let path = format!("{PATH}/{other}");
                self.call_endpoints("DELETE", &path, "").await?;
            } else {
                let text = format!(
                    "{other} also sends to {url}, and the shop refuses its signatures. Delete it in Stripe's dashboard"
                );
                findings.push(Finding::new(Verdict::Warning, "webhook", text));
            }
        }
        Ok(RegisteredWebhook {
            id: id.to_owned(),
            secret: secret.to_owned(),
            findings,
        })
    }

    /// The least permission with which an endpoint is deleted. `None` if a person has added it, so that it is never
    /// deleted.
    pub(super) fn needed_to_delete(&self, endpoint: &Value) -> Option<Replace> {
        let metadata = &endpoint["metadata"];
        match metadata[SHOP].as_str() {
            Some(shop) if shop == self.cluster => Some(Replace::Own),
            Some(_) => Some(Replace::All),
            None => metadata[UNNAMED].is_string().then_some(Replace::Unnamed),
        }
    }

    async fn call_endpoints(&self, method: &str, path: &str, body: &str) -> Result<Value, WebhookError> {
        let why = match self.ask(method, path, body, RIGHT).await {
            Some(Reply::Done(answer)) => return Ok(answer),
            // This right includes that to read.
            Some(Reply::Forbidden(_)) => format!("the key lacks {}", dashboard_name(RIGHT)),
            Some(Reply::Refused(body)) => message_of(&body),
            None => NO_ANSWER.to_owned(),
        };
        Err(WebhookError::Failed(why))
    }

    /// One page contains all endpoints, because an account has at most 16.
    async fn endpoints_at(&self, url: &str) -> Result<Vec<Value>, WebhookError> {
        let path = format!("{PATH}?limit=100");
        let list = self.call_endpoints("GET", &path, "").await?;
        let not_a_list = || WebhookError::Failed("Stripe's answer is not a list".to_owned());
        let endpoints = list["data"].as_array().ok_or_else(not_a_list)?.iter();
        let is_at_url = |it: &&Value| it["url"].as_str().is_some_and(|to| is_same_url(to, url));
        Ok(endpoints.filter(is_at_url).cloned().collect())
    }
}

fn id_of(endpoint: &Value) -> &str {
    endpoint["id"].as_str().unwrap_or_default()
}
