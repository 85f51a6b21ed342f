//! Checks of the Stripe webhook endpoint: its id, URL, event types, API version and secret.

use url::Url;

use crate::Verdict::{Stops, Warning, Works};
use crate::stripe::{PROVIDER, Stripe, VERSION};
use crate::{Finding, Replace};

/// The event types to which the webhook must subscribe to report every payment, refund and dispute.
pub(super) const EVENTS: [&str; 11] = [
    "payment_intent.amount_capturable_updated",
    "payment_intent.canceled",
    "payment_intent.payment_failed",
    "payment_intent.succeeded",
    "charge.dispute.created",
    "charge.refunded",
    "refund.failed",
    "charge.dispute.closed",
    "charge.dispute.funds_reinstated",
    "charge.dispute.funds_withdrawn",
    "refund.updated",
];

const RECONNECT: &str =
    "Run `usher payments connect`, or set payments.webhook_id and the signing secret to those in Stripe's dashboard";

/// Whether both texts are the same URL, for example with and without the default port.
pub(super) fn is_same_url(one: &str, other: &str) -> bool {
    Url::parse(one).is_ok_and(|one| Url::parse(other) == Ok(one))
}

impl Stripe {
    /// The path at which the shop receives this account's webhooks.
    pub(super) fn webhook_route(&self) -> String {
        let name = self.account.as_deref().unwrap_or(PROVIDER.name);
        format!("/webhooks/payments/{name}")
    }

    pub(super) async fn check_webhook(&self) -> Vec<Finding> {
        let finding = |verdict, text: String| Finding::new(verdict, "webhook", text);
        let path = "/v1/webhook_endpoints?limit=100";
        let list = match self.look("webhook", path, "webhook_read").await {
            Ok(list) => list,
            Err(finding) => return vec![finding],
        };
        let route = self.webhook_route();
        let expected = format!("{}{route}", self.shop_url);
        let endpoints = list["data"].as_array().into_iter().flatten();
        let endpoints = endpoints.filter_map(|it| Some((it["url"].as_str()?, it)));
        let mut ours: Vec<_> = endpoints.filter(|(to, _)| to.ends_with(&route)).collect();
        let is_any_there = !ours.is_empty();
        // Only the endpoint whose secret the shop has is of use.
        ours.retain(|(_, endpoint)| match &self.webhook_id {
            Some(id) => endpoint["id"] == id.as_str(),
            None => self.needed_to_delete(endpoint) != Some(Replace::All),
        });
        // The API can have another name than the shop.
        ours.sort_by_key(|(to, _)| !is_same_url(to, &expected));
        let Some((url, endpoint)) = ours.first().copied() else {
            let text = match &self.webhook_id {
                Some(id) => {
                    format!("{id}, whose secret the shop has, is deleted or no longer sends to {expected}. {RECONNECT}")
                }
                None if is_any_there => {
                    format!("another shop has created the one for {expected}. {RECONNECT}")
                }
                None => format!("none for {expected}. Add it in Stripe's dashboard, or correct public_url"),
            };
            return vec![finding(Stops, text)];
        };
        if endpoint["status"] != "enabled" {
            return vec![finding(Stops, format!("{url} is switched off in Stripe's dashboard"))];
        }
        let enabled = endpoint["enabled_events"].as_array();
        let has = |event: &str| enabled.is_some_and(|all| all.iter().any(|it| it == "*" || it == event));
        let missing: Vec<&str> = EVENTS.into_iter().filter(|event| !has(event)).collect();
        let mut findings = vec![if missing.is_empty() {
            finding(Works, url.to_owned())
        } else {
            finding(Stops, format!("{url} lacks events: {}", missing.join(", ")))
        }];
        if !is_same_url(url, &expected) {
            let text = format!("the shop's address is {} (public_url)", self.shop_url);
            findings.push(finding(Warning, text));
        }
        if let Some(version) = endpoint["api_version"].as_str().filter(|it| *it != VERSION) {
            let text = format!("its events have version {version}, and Usher reads {VERSION}");
            findings.push(finding(Warning, text));
        }
        findings
    }

    /// Checks the format of the webhook secrets. Their values cannot be compared, because Stripe shows them only in the
    /// dashboard.
    pub(super) fn check_webhook_secret(&self) -> Finding {
        let is_secret = |secret: &Vec<u8>| {
            let rest = secret.strip_prefix(b"whsec_");
            rest.is_some_and(|rest| !rest.is_empty() && rest.iter().all(u8::is_ascii_alphanumeric))
        };
        if self.webhook_secrets.iter().all(is_secret) {
            Finding::new(Works, "secret", "of the webhook: has the right form")
        } else {
            let text = "of the webhook: must be the signing secret that Stripe's dashboard shows beside it (whsec_...)";
            Finding::new(Stops, "secret", text)
        }
    }
}
