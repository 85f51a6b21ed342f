//! Gateway to Adyen. Each payment attempt is one session of Adyen's Hosted Checkout (ADR 0138).
//!
//! Adyen has no API for looking up a payment. Its responses only confirm that a call was received, and results arrive
//! by webhook (`webhook.rs`). Until a webhook states the payment's id, the attempt has a provisional reference, made of
//! the session's id and expiry. A session cannot be ended early, so cancelling it succeeds only after it has expired.
//!
//! Usher captures a payment with a separate call, so that the money is taken only after the seats are sold. Some
//! payment methods take the money at once instead (`methods.rs`). Usher cancels a payment with Adyen's *reversal*
//! request, which refunds the payment if it was already captured.
//!
//! This gateway has only been tested against a stand-in, not against Adyen's test or live service.
//! Adyen's documentation does not settle these assumptions:
//!
//! - A session may expire after nine minutes, and that stops a buyer at the bank.
//! - Hosted sessions accept `additionalData`, and work with API 71.
//! - The refusal codes that count as final are so, and the texts for missing funds and completed refunds are right.
//! - A repeated refund keeps its PSP reference, and the column "Modification Reference" has those of refunds and
//!   disputes.
//! - An arbitration moves money like a reversal or a second chargeback.
//! - iDEAL and similar methods are captured although the session asks for manual capture.
//! - Reports are numbered without gaps, accept an API key, and answer 404 if they do not exist.

mod amounts;
mod check;
#[cfg(not(madsim))]
mod client;
mod merchant_reference;
mod methods;
mod report;
mod session;
#[cfg(all(test, not(madsim)))]
pub(crate) mod tests;
mod webhook;

use std::sync::Arc;
use std::time::Duration;

use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use ledger::payments::{PaymentStep, RefundStatus};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

#[cfg(not(madsim))]
pub(crate) use self::client::PROVIDER;
use self::merchant_reference::MerchantReference;
use crate::refund_failure::reason_of_text;
use crate::{
    Checkout, Finding, GatewayAnswer, GatewayTerms, LookUp, NotPayable, Notice, NoticeError, NoticeRequest, Offer,
    PaymentCall, PaymentGateway, PaymentPage, ProviderRefund, ProviderSettings, Purchase, SettingError,
};

const NAME: &str = "adyen";
/// How long an idempotency key is relied on. Adyen keeps keys for at least seven days.
const KEY_LIFETIME: Duration = Duration::from_hours(6 * 24);
const REPORT_DELAY_HOURS: u32 = 96;

/// A call to Adyen.
#[derive(Clone, Copy)]
pub struct AdyenRequest<'a> {
    /// Whether the request goes to Adyen's report server instead of the Checkout API.
    pub is_report: bool,
    pub method: &'a str,
    /// The path and query of the request. A path of the Checkout API begins with the API's version.
    pub path: &'a str,
    pub headers: &'a [(&'a str, &'a str)],
    /// JSON, or empty.
    pub body: &'a [u8],
}

/// The connection to Adyen, which the simulator and tests replace.
pub trait AdyenServer: Send + Sync {
    /// Sends a request to Adyen, and returns the response's status and body. Returns `None` if it is unknown whether
    /// Adyen has carried out the request. Adyen may receive the same request twice.
    fn send<'a>(&'a self, request: AdyenRequest<'a>) -> BoxFuture<'a, Option<(u16, Vec<u8>)>>;

    /// Implements [`PaymentGateway::mode`]. Only the server's address shows it, because Adyen's keys do not.
    fn mode(&self) -> crate::AccountMode {
        crate::AccountMode::Unstated
    }

    /// Implements [`PaymentGateway::probe`], which tells whether this node can connect to the provider. This
    /// implementation always succeeds.
    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(std::future::ready(Ok(())))
    }
}

struct Adyen {
    server: Box<dyn AdyenServer>,
    cluster: String,
    api_key: String,
    merchant_account: String,
    theme_id: Option<String>,
    country: Option<String>,
    methods: Vec<&'static str>,
    hmac_keys: Vec<Vec<u8>>,
    shop_url: String,
    orders_per_minute: Option<u32>,
    report_key: String,
    first_report: u32,
    report_delay: Duration,
}

/// Creates the Adyen gateway, which sends its requests over the given connection.
///
/// # Errors
/// A setting is invalid. The error names the setting.
pub fn connect_adyen(
    settings: &ProviderSettings,
    server: Box<dyn AdyenServer>,
) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let own = &settings.adyen;
    let required = |field, value: &Option<String>| {
        let value = value.clone().filter(|it| !it.is_empty());
        value.ok_or_else(|| SettingError::new(field, "is required for adyen"))
    };
    let api_key = required("payments.secret_key_file", &settings.secret_key)?;
    let merchant_account = required("payments.merchant_account", &own.merchant_account)?;
    if !is_plain(&merchant_account) {
        let why = "must be the name of a merchant account: letters, digits, `-`, `_` and `.`";
        return Err(SettingError::new("payments.merchant_account", why));
    }
    let is_country = |it: &String| it.len() == 2 && it.bytes().all(|it| it.is_ascii_uppercase());
    if !own.country.as_ref().is_none_or(is_country) {
        let why = "must be an ISO 3166 code such as NL";
        return Err(SettingError::new("payments.country", why));
    }
    let hmac_keys = settings.webhook_secrets.iter().map(|secret| {
        let key = text::parse_hex(&String::from_utf8_lossy(secret).to_ascii_lowercase());
        let why = "must be the HMAC key of the webhook, in hexadecimal digits";
        key.ok_or_else(|| SettingError::new("payments.webhook_secret", why))
    });
    let delay_hours = own.report_delay_hours.unwrap_or(REPORT_DELAY_HOURS);
    Ok(Arc::new(Adyen {
        server,
        cluster: settings.cluster.clone(),
        report_key: own.report_key.clone().unwrap_or_else(|| api_key.clone()),
        api_key,
        merchant_account,
        theme_id: own.theme_id.clone(),
        country: own.country.clone(),
        methods: methods::chosen(settings.methods.as_deref())?,
        hmac_keys: hmac_keys.collect::<Result<_, _>>()?,
        shop_url: settings.shop_url.clone(),
        orders_per_minute: settings.orders_per_minute,
        first_report: own.first_report.unwrap_or(1),
        report_delay: Duration::from_hours(delay_hours.into()),
    }))
}

/// Whether a text can be part of a URL's path without escaping.
fn is_plain(text: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    text.starts_with(|first: char| first != '.') && text.bytes().all(is_plain)
}

/// Returns Adyen's error code and message if the answer is a final refusal: Adyen has not carried out the call, and
/// will not.
fn refusal(status: u16, body: &Value) -> Option<String> {
    let code = body["errorCode"].as_str()?;
    // A call with the same key is running (704), or keys cannot be checked now (703).
    let is_final = matches!(status, 400 | 422) && !matches!(code, "703" | "704");
    is_final.then(|| format!("{code} {}", body["message"].as_str().unwrap_or_default()))
}

impl Adyen {
    /// Calls the Checkout API, with `POST` if there is a body and with `GET` otherwise. Returns the answer's status and
    /// JSON body, or `None` if the outcome is unknown.
    async fn call(&self, path: &str, key: &str, body: Option<Value>) -> Option<(u16, Value)> {
        let headers = [("X-API-Key", &*self.api_key), ("Idempotency-Key", key)];
        let text = body.as_ref().map(Value::to_string).unwrap_or_default();
        let request = AdyenRequest {
            is_report: false,
            method: if body.is_some() { "POST" } else { "GET" },
            path: &format!("/v71{path}"),
            headers: &headers[..if key.is_empty() { 1 } else { 2 }],
            body: text.as_bytes(),
        };
        let (status, body) = self.server.send(request).await?;
        let body: Value = serde_json::from_slice(&body).unwrap_or(Value::Null);
        if matches!(status, 401 | 403 | 404) {
            let (reason, account) = (body["message"].as_str(), &*self.merchant_account);
            tracing::error!(status, reason, account, "adyen does not accept a call of this node");
        }
        Some((status, body))
    }

    /// Asks Adyen to capture a payment, to refund an amount, or to reverse (cancel or fully refund) the payment.
    /// Returns the outcome and, if Adyen has accepted the request, Adyen's id for it.
    async fn modify(&self, step: PaymentStep, call: &PaymentCall) -> (GatewayAnswer, Option<String>) {
        let reference = MerchantReference::of(call).filter(|_| is_plain(&call.reference));
        let Some(reference) = reference else {
            tracing::error!(order = call.order, "a payment's id or key is not one of adyen");
            return (GatewayAnswer::Unknown, None);
        };
        let mut body = json!({"merchantAccount": self.merchant_account, "reference": reference});
        let resource = match step {
            PaymentStep::Capture => "captures",
            PaymentStep::Refund if call.amount.is_positive() => "refunds",
            _ => "reversals",
        };
        if resource != "reversals" {
            body["amount"] = amounts::write(call.amount, &call.currency).unwrap_or_default();
        }
        // The key is hashed with the payment's id, because Adyen allows only 64 characters, and payments without an
        // order share their keys.
        let key = Sha256::digest(format!("{} {}", call.key, call.reference));
        let path = format!("/payments/{}/{resource}", call.reference);
        let Some((status, answer)) = self.call(&path, &text::hex(&key), Some(body)).await else {
            return (GatewayAnswer::Unknown, None);
        };
        let id = answer["pspReference"].as_str().filter(|_| status == 201);
        let result = match refusal(status, &answer) {
            Some(reason) if step == PaymentStep::Refund => GatewayAnswer::Refused {
                reason: reason_of_text(&reason),
            },
            Some(reason) => GatewayAnswer::Refused { reason },
            None if status == 201 && answer["status"] == "received" => GatewayAnswer::Accepted {
                reference: call.reference.clone(),
            },
            None => GatewayAnswer::Unknown,
        };
        (result, id.map(str::to_owned))
    }
}

impl PaymentGateway for Adyen {
    fn name(&self) -> &'static str {
        NAME
    }

    fn mode(&self) -> crate::AccountMode {
        self.server.mode()
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms {
            key_lifetime: KEY_LIFETIME,
            can_look_up: false,
            list_delay: Some(self.report_delay),
        }
    }

    fn offer(&self, purchase: &Purchase<'_>) -> Result<Offer, NotPayable> {
        let amount = amounts::to_adyen(purchase.amount, purchase.currency);
        Ok(Offer {
            amount: amount.ok_or(NotPayable::Unsupported)?,
            methods: self.methods.clone(),
        })
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.open_session(call).boxed()
    }

    fn read_proof<'a>(&'a self, reference: &'a str, proof: &'a str) -> BoxFuture<'a, Option<String>> {
        self.read_session_result(reference, proof).boxed()
    }

    fn resume<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        std::future::ready(session::resume(call)).boxed()
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.modify(PaymentStep::Capture, call).map(|it| it.0).boxed()
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        if call.reference.has_payment_id() {
            self.modify(PaymentStep::Cancel, call).map(|it| it.0).boxed()
        } else {
            std::future::ready(session::cancel(call)).boxed()
        }
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.refund_with_record(call).map(|it| it.0).boxed()
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        let pending = |id| ProviderRefund {
            id,
            amount: call.amount,
            status: RefundStatus::Pending,
            key: call.key.clone(),
            claim: String::new(),
            reason: String::new(),
            created_at: Timestamp(0),
        };
        let answer = self.modify(PaymentStep::Refund, call);
        answer.map(move |(answer, id)| (answer, id.map(pending))).boxed()
    }

    fn look_up<'a>(&'a self, _: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        std::future::ready(LookUp::Unknown).boxed()
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        self.read_webhook(request.body, request.now)
    }

    fn list<'a>(&'a self, since: Timestamp, _: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        self.read_reports(since).boxed()
    }

    fn check<'a>(&'a self, currencies: &'a [String], now: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        self.check_account(currencies, now).boxed()
    }

    fn account_id(&self) -> BoxFuture<'_, Result<Option<String>, String>> {
        std::future::ready(Ok(Some(self.merchant_account.clone()))).boxed()
    }

    fn check_keys(&self) -> BoxFuture<'_, crate::KeyCheck> {
        Box::pin(self.check_api_key())
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.server.probe()
    }

    fn checkout(&self) -> Checkout {
        Checkout::Redirect
    }

    fn orders_per_minute(&self) -> Option<u32> {
        self.orders_per_minute
    }
}
