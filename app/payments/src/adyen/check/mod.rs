//! Readiness check of an Adyen account before a sale. The check opens a hosted payment page as a test. No buyer sees
//! that page, and it expires unpaid.

#[cfg(all(test, not(madsim)))]
mod tests;

use ledger::{BuyerId, Money, Timestamp};
use serde_json::{Value, json};

use super::{Adyen, amounts};
use crate::check::is_outage;
use crate::{Finding, KeyCheck, Payer, Verdict};

/// The amount in the test requests with which Usher checks an Adyen account before a sale. The amount is valid in every
/// currency.
const AMOUNT: Money = Money(10_000);
/// The currency of the payment page that the account check opens as a test, if the caller names no currency.
const CURRENCY: &str = "EUR";
/// The merchant reference of the payment page that the account check opens as a test. It belongs to no order.
const REFERENCE: &str = "usher-payments-check";
/// The column of a settlement report that has the ids of refunds and disputes.
const IDS: &str = "Modification Reference";
/// The settings that decide whether Adyen accepts a call at all.
const KEY_SETTINGS: &str = "payments.url, secret_key_file and merchant_account";

fn has_ids(report: &[u8]) -> bool {
    let mut reader = csv::Reader::from_reader(report);
    reader.headers().is_ok_and(|all| all.iter().any(|it| it == IDS))
}

/// Describes an unexpected answer of Adyen as a text for the operator. It names `settings` only if Adyen has refused
/// the request.
fn describe(answer: Option<(u16, Value)>, settings: &str) -> String {
    match answer {
        Some((status, _)) if is_outage(status) => {
            format!("status {status}. Adyen has an outage or is busy: try again later")
        }
        Some((status, body)) => format!("status {status}, {}. See {settings}", body["message"]),
        None => "no answer. Check this machine's network, and payments.url".to_owned(),
    }
}

impl Adyen {
    pub(super) async fn check_account(&self, currencies: &[String], now: Timestamp) -> Vec<Finding> {
        let mut findings = Vec::new();
        let any = currencies.is_empty().then_some(None);
        for currency in currencies.iter().map(|it| Some(it.as_str())).chain(any) {
            match self.check_methods(currency).await {
                Ok(methods) => {
                    findings.push(methods);
                    findings.push(self.check_page(currency.unwrap_or(CURRENCY), now).await);
                }
                Err(why) => findings.push(Finding::new(Verdict::Stops, "account", why)),
            }
        }
        for (setting, value) in [("country", &self.country), ("theme_id", &self.theme_id)] {
            if value.is_none() {
                let text = format!("Adyen's guide to Hosted Checkout requires payments.{setting}");
                findings.push(Finding::new(Verdict::Warning, "page", text));
            }
        }
        findings.push(self.check_reports().await);
        if self.methods.contains(&"paypal") {
            let text = "PayPal pays out by itself, so the reconciliation may not see its payments";
            findings.push(Finding::new(Verdict::Warning, "reports", text));
        }
        let text = "no payment succeeds without it: send a test from the Customer Area";
        findings.push(Finding::new(Verdict::NotChecked, "webhook", text));
        findings
    }

    pub(super) async fn check_api_key(&self) -> KeyCheck {
        let body = json!({ "merchantAccount": self.merchant_account });
        let answer = self.call("/paymentMethods", "", Some(body)).await;
        match &answer {
            Some((200, _)) => KeyCheck::Accepted,
            // An error without a code is a proxy's.
            Some((401 | 403, error)) if error["errorCode"].is_string() => {
                KeyCheck::Refused(describe(answer, KEY_SETTINGS))
            }
            _ => KeyCheck::Unknown(describe(answer, KEY_SETTINGS)),
        }
    }

    async fn check_reports(&self) -> Finding {
        match self.report(self.first_report).await {
            Ok(Some(file)) if !has_ids(&file) => {
                let text = format!(
                    "settlement report {} lacks the column \"{IDS}\", so a restore cannot tell refunds apart. Add it to the report, and generate the reports again or raise payments.first_report",
                    self.first_report
                );
                Finding::new(Verdict::Stops, "reports", text)
            }
            Ok(Some(_)) => Finding::new(Verdict::Works, "reports", "settlement reports can be read"),
            Ok(None) => {
                let text = format!(
                    "settlement report {} does not exist. Subscribe to it as CSV, and see payments.first_report",
                    self.first_report
                );
                Finding::new(Verdict::Warning, "reports", text)
            }
            Err(why) => Finding::new(Verdict::Warning, "reports", why),
        }
    }

    /// Checks that Adyen opens a hosted payment page, by sending the same request as a sale does, with an invented
    /// buyer.
    async fn check_page(&self, currency: &str, now: Timestamp) -> Finding {
        let payer = Payer {
            id: BuyerId(0),
            email: Some("check@example.com".to_owned()),
            language: Some("en"),
        };
        let amount = amounts::write(AMOUNT, currency).unwrap_or_default();
        let body = self.session_request(REFERENCE, &amount, "check", Some(&payer), now);
        match self.call("/sessions", "", Some(body)).await {
            Some((201, answer)) if answer["url"].is_string() => {
                let text = format!("{currency}: a hosted page can be opened");
                Finding::new(Verdict::Works, "page", text)
            }
            answer => {
                let why = describe(answer, "payments.theme_id, payments.country and public_url");
                let text = format!("{currency}: Adyen opens no hosted page: {why}");
                Finding::new(Verdict::Stops, "page", text)
            }
        }
    }

    /// Checks that Adyen offers all configured payment methods in a currency, or in any currency for `None`.
    ///
    /// # Errors
    /// Why Adyen does not list its methods.
    async fn check_methods(&self, currency: Option<&str>) -> Result<Finding, String> {
        let offered = self.offered(currency, self.country.as_deref()).await?;
        let missing = self.methods.iter().filter(|it| !offered.contains(it));
        let missing: Vec<&str> = missing.copied().collect();
        let name = currency.unwrap_or("any currency");
        if missing.is_empty() {
            let text = format!("{name}: {}", offered.join(", "));
            return Ok(Finding::new(Verdict::Works, "methods", text));
        }
        let anywhere = self.offered(currency, None).await?;
        let (hidden, lacking): (Vec<&str>, Vec<&str>) = missing.iter().partition(|it| anywhere.contains(it));
        let mut causes = Vec::new();
        if !lacking.is_empty() {
            causes.push(format!("the merchant account lacks {}", lacking.join(", ")));
        }
        if !hidden.is_empty() {
            let hidden = hidden.join(", ");
            causes.push(format!("payments.country hides {hidden} from all buyers"));
        }
        let verdict = if offered.is_empty() {
            Verdict::Stops
        } else {
            Verdict::Warning
        };
        let text = format!("{name}: {}", causes.join("; "));
        Ok(Finding::new(verdict, "methods", text))
    }

    /// Asks Adyen which of the configured payment methods it offers for a currency and a country. Passing `None` for
    /// either one omits that filter.
    async fn offered(&self, currency: Option<&str>, country: Option<&str>) -> Result<Vec<&'static str>, String> {
        let mut body = json!({
            "merchantAccount": self.merchant_account, "allowedPaymentMethods": self.methods,
        });
        if let Some(amount) = currency.and_then(|it| amounts::write(AMOUNT, it)) {
            body["amount"] = amount;
        }
        if let Some(country) = country {
            body["countryCode"] = json!(country);
        }
        let answer = self.call("/paymentMethods", "", Some(body)).await;
        let Some((200, answer)) = answer else {
            return Err(describe(answer, KEY_SETTINGS));
        };
        let listed = answer["paymentMethods"].as_array().into_iter().flatten();
        let listed: Vec<&str> = listed.filter_map(|it| it["type"].as_str()).collect();
        let offered = self.methods.iter().copied();
        Ok(offered.filter(|it| listed.contains(it)).collect())
    }
}
