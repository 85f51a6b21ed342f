//! Readiness check of a Stripe account before a sale (`usher payments check`).
//!
//! The check charges and refunds nothing, and creates only the token of `keys.rs`. Each other request either only
//! reads, or deliberately names a payment, token or amount that Stripe must reject. A rejected request still tests the
//! API key's permissions, because Stripe checks permissions first.
//!
//! `registration.rs` is not a part of the check: it creates the webhook that the check expects.

mod currency;
mod keys;
mod methods;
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
use super::{Stripe, headers};
use crate::Verdict::{NotChecked, Stops, Warning, Works};
use crate::check::is_outage;
use crate::{Finding, KeyCheck, Verdict};

/// A made-up value that the account check uses for ids and idempotency keys in its test requests. No object at Stripe
/// has this id.
const NOTHING: &str = "usher_check";
const NO_ANSWER: &str = "Stripe does not answer";
/// The requests that test the permissions of a restricted API key. Each row has the HTTP method, the path, the form
/// body, the permission, and what does not work without that permission.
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
        findings.push(self.check_key_pair().await);
        findings.extend(self.check_rights().await);
        let (account, own_currency) = self.check_profile().await;
        findings.push(account);
        let currencies: BTreeSet<&String> = match currencies {
            [] => own_currency.iter().collect(),
            named => named.iter().collect(),
        };
        if currencies.is_empty() {
            let text = "the account's is unknown. Name those of your events with `usher payments check --currency`";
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

    /// The checks that a running node repeats: Stripe can pause an account or disable a webhook while the keys stay
    /// valid.
    pub(super) async fn check_standing(&self) -> KeyCheck {
        let mut findings = Vec::new();
        if self.is_live {
            findings.push(self.check_profile().await.0);
        }
        // In test mode, Stripe's command-line tool can forward the events without an endpoint.
        if self.is_live || self.webhook_id.is_some() {
            findings.extend(self.check_webhook().await);
        }
        findings.retain(|it| matches!(it.verdict, Stops | NotChecked));
        if findings.iter().any(|it| it.text == NO_ANSWER) {
            KeyCheck::Unknown("no answer".to_owned())
        } else if findings.is_empty() {
            KeyCheck::Accepted
        } else {
            KeyCheck::Unready(findings)
        }
    }

    /// Fetches Stripe's id of the account to which the API key belongs; `None` if the key may not read it. See
    /// [`crate::PaymentGateway::account_id`].
    pub(super) async fn read_account_id(&self) -> Result<Option<String>, String> {
        match self.ask("GET", "/v1/account", "", "connected_account_read").await {
            Some(Reply::Done(account)) => Ok(account["id"].as_str().map(str::to_owned)),
            Some(Reply::Forbidden(_)) => Ok(None),
            Some(Reply::Refused(body)) => Err(message_of(&body)),
            None => Err("no answer".to_owned()),
        }
    }

    /// Sends one request to Stripe while checking an account's setup, and classifies the reply as done, refused or
    /// forbidden. `right` names the permission that the API key needs for the request. Returns `None` as
    /// [`Self::send_as`] does.
    async fn ask(&self, method: &str, path: &str, form: &str, right: &str) -> Option<Reply> {
        let (status, body) = self.send_as(&self.authorization, method, path, form).await?;
        Some(match (status, missing_right(&body, right)) {
            (401 | 403, Some(name)) => Reply::Forbidden(name),
            (403, None) => Reply::Forbidden(dashboard_name(right)),
            (200, _) => Reply::Done(body),
            _ => Reply::Refused(body),
        })
    }

    /// Returns `None` if Stripe does not answer, has an outage, or if the error is that of a proxy. None of these is a
    /// fault of the key.
    async fn send_as(&self, authorization: &str, method: &str, path: &str, form: &str) -> Option<(u16, Value)> {
        let request = Request {
            method,
            path,
            headers: &headers(method, authorization),
            body: form.as_bytes(),
        };
        let (status, body) = self.transport.send(request).await?;
        let is_from_stripe = status == 200 || body["error"]["type"].is_string();
        (is_from_stripe && !is_outage(status)).then_some((status, body))
    }

    /// Fetches a Stripe resource that the account check needs but a sale does not. If the request fails, the result is
    /// a `NotChecked` finding about `subject`.
    async fn look(&self, subject: &'static str, path: &str, right: &str) -> Result<Value, Finding> {
        let reply = self.ask("GET", path, "", right).await;
        resource_of(reply).map_err(|why| Finding::new(NotChecked, subject, why))
    }

    async fn check_rights(&self) -> Vec<Finding> {
        let mut missing = Vec::new();
        for (method, path, form, right, verdict, effect) in RIGHTS {
            let (verdict, text) = match self.ask(method, path, form, right).await {
                Some(Reply::Done(_) | Reply::Refused(_)) => continue,
                Some(Reply::Forbidden(name)) => (verdict, format!("the key lacks {name}: {effect}")),
                None => (NotChecked, format!("{NO_ANSWER} about {}", dashboard_name(right))),
            };
            missing.push(Finding::new(verdict, "rights", text));
        }
        if missing.is_empty() {
            missing.push(Finding::new(Works, "rights", "the key has all that a sale needs"));
        }
        missing
    }

    /// Checks that Stripe lets the account take payments. Also returns the account's default currency, if it could be
    /// read.
    async fn check_profile(&self) -> (Finding, Option<String>) {
        let account = match self.look("account", "/v1/account", "connected_account_read").await {
            Ok(account) => account,
            Err(finding) => return (finding, None),
        };
        let name = account["settings"]["dashboard"]["display_name"].as_str();
        let name = name.unwrap_or("has no name");
        let finding = if account["charges_enabled"] == false {
            let text = format!("{name}: Stripe does not let it take real payments yet. Complete it in the dashboard");
            // Test payments work before Stripe has verified the business.
            let verdict = if self.is_live { Stops } else { Warning };
            Finding::new(verdict, "account", text)
        } else {
            Finding::new(Works, "account", name)
        };
        let currency = account["default_currency"].as_str();
        (finding, currency.map(str::to_ascii_uppercase))
    }
}

/// The resource in a reply, or why it cannot be read.
fn resource_of(reply: Option<Reply>) -> Result<Value, String> {
    match reply {
        Some(Reply::Done(body)) => Ok(body),
        Some(Reply::Forbidden(name)) => Err(format!("the key lacks {name}, which a sale does not need")),
        Some(Reply::Refused(body)) => Err(message_of(&body)),
        None => Err(NO_ANSWER.to_owned()),
    }
}

/// The message of a Stripe error, cut to 300 characters. It is safe to print: Stripe shows only the last characters of
/// a key.
fn message_of(body: &Value) -> String {
    let message = body["error"]["message"].as_str();
    let message = message.map_or_else(|| reason_of(body), str::to_owned);
    message.chars().take(300).collect()
}
