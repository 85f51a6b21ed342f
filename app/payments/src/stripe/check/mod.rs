//! Readiness check of a Stripe account before a sale (`usher payments check`).
//!
//! The check creates, charges and refunds nothing. Each of its requests either only reads, or deliberately names a payment, token or amount
//! that Stripe must reject. A rejected request still tests the API key's permissions, because Stripe checks permissions first.
//!
//! `registration.rs` is not a part of the check: it creates the webhook that the check expects.

mod payments;
mod registration;
mod rights;
#[cfg(test)]
mod tests;
mod wallets;
mod webhook;

use std::collections::BTreeSet;

use serde_json::Value;
use service_client::Request;

use self::rights::{dashboard_name, missing_right};
use super::errors::reason_of;
use super::{Stripe, VERSION, headers};
use crate::Verdict::{NotChecked, Stops, Warning, Works};
use crate::{Finding, Verdict};

/// A made-up value that the account check uses for ids and idempotency keys in its test requests. No object at Stripe has this id.
const NOTHING: &str = "usher_check";
/// The requests that test the permissions of a restricted API key. Each row has the HTTP method, the path, the form body, the permission,
/// and what does not work without that permission.
#[rustfmt::skip] // it is a table
const RIGHTS: [(&str, &str, &str, &str, Verdict, &str); 6] = [
    ("POST", "/v1/payment_intents/pi_usher_check/cancel", "", "payment_intent_write", Stops, "buyers cannot pay"),
    ("POST", "/v1/refunds", "payment_intent=pi_usher_check", "charge_write", Stops, "buyers cannot get their money back"),
    ("GET", "/v1/confirmation_tokens/ctoken_usher_check", "", "confirmation_token_read", Warning, "the limit for tickets per card is off"),
    ("GET", "/v1/payment_methods/pm_usher_check", "", "payment_method_read", Warning, "the limit for tickets per card is off for clients of the API"),
    ("GET", "/v1/payment_intents?limit=100&expand[]=data.latest_charge.balance_transaction", "", "balance_transaction_source_read", Warning, "`usher payments reconcile` and `export` do not work"),
    ("GET", "/v1/disputes?limit=1", "", "dispute_read", Stops, "chargebacks are not recorded"),
];

enum Reply {
    Done(Value),
    Refused(Value),
    /// The API key lacks a permission. The value is the permission's name in Stripe's dashboard.
    Forbidden(String),
}

impl Stripe {
    pub(super) async fn check_account(&self, currencies: &[String]) -> Vec<Finding> {
        let mut findings = match self.check_key().await {
            Ok(findings) => findings,
            // Nothing else can be checked.
            Err(finding) => return vec![finding],
        };
        findings.extend(self.check_publishable_key().await);
        findings.extend(self.check_rights().await);
        let (account, own_currency) = self.check_profile().await;
        findings.push(account);
        let currencies: BTreeSet<&String> = match currencies {
            [] => own_currency.iter().collect(),
            named => named.iter().collect(),
        };
        if currencies.is_empty() {
            let text = "name those of your events with --currency";
            findings.push(Finding::new(NotChecked, "currency", text));
        }
        for currency in currencies {
            findings.push(self.check_currency(currency).await);
        }
        findings.extend(self.check_methods().await);
        findings.extend(self.check_wallets().await);
        findings.extend(self.check_webhook().await);
        findings.push(self.check_webhook_secret());
        findings
    }

    /// Fetches Stripe's id of the account to which the API key belongs; `None` if the key may not read it. See
    /// [`crate::PaymentGateway::account_id`].
    pub(super) async fn read_account_id(&self) -> Result<Option<String>, String> {
        match self
            .ask("GET", "/v1/account", "", "connected_account_read")
            .await
        {
            Some(Reply::Done(account)) => Ok(account["id"].as_str().map(str::to_owned)),
            Some(Reply::Forbidden(_)) => Ok(None),
            Some(Reply::Refused(body)) => Err(message_of(&body)),
            None => Err("no answer".to_owned()),
        }
    }

    /// Sends one request to Stripe while checking an account's setup, and classifies the reply as done, refused or forbidden. `right` names
    /// the permission that the API key needs for the request. Returns `None` if Stripe does not answer.
    async fn ask(&self, method: &str, path: &str, form: &str, right: &str) -> Option<Reply> {
        let request = Request {
            method,
            path,
            headers: &headers(method, &self.authorization),
            body: form.as_bytes(),
        };
        let (status, body) = self.transport.send(request).await?;
        Some(match (status, missing_right(&body, right)) {
            (401 | 403, Some(name)) => Reply::Forbidden(name),
            (403, None) => Reply::Forbidden(dashboard_name(right)),
            (200, _) => Reply::Done(body),
            _ => Reply::Refused(body),
        })
    }

    /// Fetches a Stripe resource that the account check needs but a sale does not. If the request fails, the result is a `NotChecked`
    /// finding about `subject`.
    async fn look(&self, subject: &'static str, path: &str, right: &str) -> Result<Value, Finding> {
        let why = match self.ask("GET", path, "", right).await {
            Some(Reply::Done(body)) => return Ok(body),
            Some(Reply::Forbidden(name)) => {
                format!("the key lacks {name}, which a sale does not need")
            }
            Some(Reply::Refused(body)) => message_of(&body),
            None => "no answer".to_owned(),
        };
        Err(Finding::new(NotChecked, subject, why))
    }

    /// Checks that Stripe accepts the secret key and the API version. After an `Err`, nothing else can be checked.
    async fn check_key(&self) -> Result<Vec<Finding>, Finding> {
        let path = "/v1/payment_intents?limit=1";
        let mode = match self.is_live {
            true => "live: payments take real money",
            false => "test key: no money moves",
        };
        match self.ask("GET", path, "", "payment_intent_read").await {
            Some(Reply::Done(_) | Reply::Forbidden(_)) => Ok(vec![
                Finding::new(Works, "key", mode),
                Finding::new(Works, "version", format!("{VERSION} of Stripe's API")),
            ]),
            Some(Reply::Refused(body)) => {
                let why = message_of(&body);
                let is_version = why.contains("API version");
                let subject = if is_version { "version" } else { "key" };
                Err(Finding::new(Stops, subject, why))
            }
            None => {
                let text = "no answer: check this machine's network, its certificates of authorities, and payments.url";
                Err(Finding::new(Stops, "stripe", text))
            }
        }
    }

    /// Checks that Stripe accepts the publishable key. It uses the key to look up a made-up payment by its client secret, a request that
    /// browsers are allowed to make. Returns a finding only if Stripe rejects the key.
    async fn check_publishable_key(&self) -> Option<Finding> {
        let path = "/v1/payment_intents/pi_usher_check?client_secret=pi_usher_check_secret_0";
        let authorization = format!("Bearer {}", self.publishable_key);
        let headers = headers("GET", &authorization);
        let request = Request::get(path).with_headers(&headers);
        let (status, body) = self.transport.send(request).await?;
        let text = || format!("payments.publishable_key: {}", message_of(&body));
        (status == 401).then(|| Finding::new(Stops, "key", text()))
    }

    async fn check_rights(&self) -> Vec<Finding> {
        let mut missing = Vec::new();
        for (method, path, form, right, verdict, effect) in RIGHTS {
            if let Some(Reply::Forbidden(name)) = self.ask(method, path, form, right).await {
                let text = format!("the key lacks {name}: {effect}");
                missing.push(Finding::new(verdict, "rights", text));
            }
        }
        if missing.is_empty() {
            missing.push(Finding::new(
                Works,
                "rights",
                "the key has all that a sale needs",
            ));
        }
        missing
    }

    /// Checks that Stripe lets the account take payments. Also returns the account's default currency, if it could be read.
    async fn check_profile(&self) -> (Finding, Option<String>) {
        let account = match self
            .look("account", "/v1/account", "connected_account_read")
            .await
        {
            Ok(account) => account,
            Err(finding) => return (finding, None),
        };
        let name = account["settings"]["dashboard"]["display_name"].as_str();
        let name = name.unwrap_or("has no name");
        let finding = match account["charges_enabled"] == false {
            true => {
                let text = format!(
                    "{name}: Stripe does not let it take payments yet. Complete it in the dashboard"
                );
                Finding::new(Stops, "account", text)
            }
            false => Finding::new(Works, "account", name),
        };
        let currency = account["default_currency"].as_str();
        (finding, currency.map(str::to_ascii_uppercase))
    }
}

/// The message of a Stripe error, cut to 300 characters. It is safe to print: Stripe shows only the last characters of a key.
fn message_of(body: &Value) -> String {
    let message = body["error"]["message"].as_str();
    let message = message.map_or_else(|| reason_of(body), str::to_owned);
    message.chars().take(300).collect()
}
