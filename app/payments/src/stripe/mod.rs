//! Stripe gateway: the buyer's browser prepares a payment, and this node creates and confirms its `PaymentIntent` in
//! one call.
//!
//! Cards and wallets use manual capture, so that the money is taken only after the seats are sold; other methods take
//! it as soon as the buyer has confirmed (`methods.rs`). The browser exchanges the buyer's payment details for a
//! confirmation token. If the bank requires a confirmation (3-D Secure) or has a page of its own, the buyer is sent to
//! the shop's page `/o/{order}/bank`. The payment's client secret is in the URL's fragment, which browsers do not send
//! to servers.
//!
//! `errors.rs` classifies errors. Stripe replays the stored result of an idempotency key for at least 24 hours,
//! including a 500, so a call that creates a payment is repeated if its response was lost. Two 500s for one key are a
//! final failure once the list of payments does not contain the key. Captures and cancellations have no key: Stripe
//! carries them out once for each payment, and a stored 500 would block them for a day.
//!
//! Only test servers and recorded responses have been used so far, not the live service.

mod amounts;
mod answers;
mod check;
mod create;
mod disputes;
mod errors;
mod key_check;
mod methods;
mod pace;
mod page;
mod refunds;
mod settings;
#[cfg(test)]
pub(crate) mod tests;
mod webhook;

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;
use ledger::payments::PaymentStep;
use serde_json::Value;
use service_client::{Client, FORM, Header, Request, system_trust};

use self::answers::read_listed;
use self::create::Created;
use self::errors::reason_of;
use self::methods::Method;
use self::pace::{Limits, Paced};
use self::settings::Keys;
use crate::settings::Provider;
use crate::transport::Transport;
use crate::{
    Checkout, Dispute, DisputeNotice, FailurePage, Finding, GatewayAnswer, GatewayTerms, LookUp, NotPayable, Notice,
    NoticeError, NoticeRequest, Offer, PaymentCall, PaymentForm, PaymentGateway, PaymentOrigin, PaymentPage,
    PaymentReading, ProviderPayment, ProviderRefund, ProviderSettings, ProviderState, Purchase, RegisteredWebhook,
    Replace, SettingError, WebhookError,
};

pub(crate) const PROVIDER: Provider = Provider {
    name: "stripe",
    dashboard: Some(("Stripe", "https://dashboard.stripe.com/")),
    open,
};

const URL: &str = "https://api.stripe.com";
/// The version of Stripe's API. Every call names it, so that an upgrade of the account's default version has no effect.
const VERSION: &str = "2026-09-30.endive";
/// The origins that the checkout page must allow for the scripts, frames and connections of Stripe.js
/// (<https://docs.stripe.com/security/guide>). Google Maps is omitted although the guide lists it, because the shop
/// does not use Stripe's address form. So is Link, which `form.js` turns off.
const ORIGINS: &[&str] = &[
    "https://js.stripe.com",
    "https://*.js.stripe.com",
    "https://api.stripe.com",
    "https://hooks.stripe.com",
];

/// Size limit of a response from Stripe. It is larger than a page of 100 payments with their charges.
const ANSWER_BYTES_MAX: usize = 4 << 20;
/// Timeout of a call to Stripe. A bank can take several seconds to confirm a payment.
const DEADLINE: Duration = Duration::from_secs(30);

/// How long an idempotency key is relied on. Stripe keeps keys for at least 24 hours.
const KEY_LIFETIME: Duration = Duration::from_hours(23);
/// Names of the metadata fields in which a payment or refund at Stripe stores Usher's order id and idempotency key.
const ORDER: &str = "usher_order";
const KEY: &str = "usher_key";
/// The metadata field in which a payment stores its buyer's id.
const BUYER: &str = "usher_buyer";

struct Stripe {
    transport: Box<dyn Transport>,
    /// The value of the header `Authorization`, which contains the secret key.
    authorization: String,
    publishable_key: String,
    webhook_secrets: Vec<Vec<u8>>,
    webhook_id: Option<String>,
    /// The id of the origin cluster, which identifies the shop also after a restore.
    cluster: String,
    is_live: bool,
    shop_url: String,
    /// The name of the account; `None` for the default one.
    account: Option<String>,
    methods: Vec<&'static Method>,
    /// Whether `payments.methods` is not set.
    has_default_methods: bool,
    orders_per_minute: u32,
    orders_per_minute_accepted: u32,
}

fn open(settings: &ProviderSettings) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let url = settings.url.as_deref().unwrap_or(URL);
    let wrong_url = |why: String| SettingError::new("payments.url", why);
    let uri = url.parse::<http::Uri>();
    let uri = uri.map_err(|_| wrong_url("is not a URL".to_owned()))?;
    let tls = system_trust(None).map_err(wrong_url)?;
    let limits = Limits::of(Keys::of(settings)?.is_live);
    let client_limits = service_client::Limits {
        deadline: DEADLINE,
        calls_max: limits.concurrent,
        answer_bytes_max: ANSWER_BYTES_MAX,
    };
    let client = Client::new(&uri, &tls, client_limits).map_err(wrong_url)?;
    connect(settings, Box::new(Paced::new(client, limits)))
}

/// The gateway to the Stripe account behind `transport`.
///
/// # Errors
/// A key or a payment method in the settings is invalid.
pub fn connect(
    settings: &ProviderSettings,
    transport: Box<dyn Transport>,
) -> Result<Arc<dyn PaymentGateway>, SettingError> {
    let keys = Keys::of(settings)?;
    let limits = Limits::of(keys.is_live);
    let orders_per_minute = settings.orders_per_minute;
    Ok(Arc::new(Stripe {
        transport,
        authorization: format!("Bearer {}", keys.secret),
        publishable_key: keys.publishable.to_owned(),
        webhook_secrets: settings.webhook_secrets.clone(),
        webhook_id: settings.webhook_id.clone(),
        cluster: settings.cluster.clone(),
        is_live: keys.is_live,
        shop_url: settings.shop_url.clone(),
        account: settings.account.clone(),
        methods: methods::chosen(settings.methods.as_deref(), keys.is_live, &settings.shop_url)?,
        has_default_methods: settings.methods.is_none(),
        orders_per_minute: orders_per_minute.unwrap_or(limits.orders_per_minute()),
        orders_per_minute_accepted: orders_per_minute.unwrap_or(Limits::orders_per_minute_accepted(keys.is_live)),
    }))
}

/// Encodes fields as a URL-encoded form body. Only the values are escaped; the names must not need it.
fn form(fields: &[(String, String)]) -> String {
    let escape = |text: &str| {
        let mut escaped = String::with_capacity(text.len());
        for byte in text.bytes() {
            match byte {
                b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' => {
                    escaped.push(byte.into());
                }
                byte => escaped.push_str(&format!("%{byte:02X}")),
            }
        }
        escaped
    };
    let fields = fields.iter();
    let fields = fields.map(|(name, value)| format!("{name}={}", escape(value)));
    fields.collect::<Vec<_>>().join("&")
}

/// The headers of every call.
fn headers<'a>(method: &str, authorization: &'a str) -> Vec<Header<'a>> {
    let mut headers = vec![("Authorization", authorization), ("Stripe-Version", VERSION)];
    if method == "POST" {
        headers.push(FORM);
    }
    headers
}

impl Stripe {
    /// Sends a request to Stripe, with an idempotency key unless `key` is empty. Returns the status and the JSON body;
    /// `None` if the outcome is unknown.
    async fn call(&self, method: &str, path: &str, key: &str, body: &str) -> Option<(u16, Value)> {
        let mut headers = headers(method, &self.authorization);
        if !key.is_empty() {
            headers.push(("Idempotency-Key", key));
        }
        let request = Request {
            method,
            path,
            headers: &headers,
            body: body.as_bytes(),
        };
        let (status, body) = self.transport.send(request).await?;
        // An error without a type is not Stripe's: the setting `payments.url` or a proxy leads elsewhere.
        let is_foreign = (400..500).contains(&status) && !body["error"]["type"].is_string();
        if matches!(status, 401 | 403) || is_foreign {
            let resource = path.split(['/', '?']).nth(2);
            let reason = reason_of(&body);
            tracing::error!(
                status,
                method,
                resource,
                reason,
                "stripe does not accept a call of this node"
            );
        }
        Some((status, body))
    }

    fn answer(&self, step: PaymentStep, call: &PaymentCall, intent: &Value) -> GatewayAnswer {
        let payment = self.read(call, intent);
        payment.map_or(GatewayAnswer::Unknown, |payment| payment.answer_to(step))
    }

    async fn reserve(&self, call: &PaymentCall) -> GatewayAnswer {
        let step = PaymentStep::Authorize;
        match self.create(call).await {
            // This response lacks the payment method. For a direct debit, `processing` already counts as paid.
            Created::Answered(intent) if intent["status"] == "processing" => {
                let reference = intent["id"].as_str().unwrap_or_default().into();
                let call = PaymentCall {
                    reference,
                    ..call.clone()
                };
                self.answer_from_state(step, &call).await
            }
            Created::Answered(intent) => self.answer(step, call, &intent),
            Created::Refused(reason) => GatewayAnswer::Refused { reason },
            Created::Found(LookUp::Found(payment)) => payment.answer_to(step),
            Created::Found(_) => GatewayAnswer::Unknown,
        }
    }

    /// Captures or cancels a payment.
    async fn change(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        let verb = match step {
            PaymentStep::Capture => "capture",
            _ => "cancel",
        };
        let path = format!("/v1/payment_intents/{}/{verb}", call.reference);
        match self.call("POST", &path, "", "").await {
            Some((200, intent)) => self.answer(step, call, &intent),
            // Stripe refuses what the payment's state does not allow. The state says what that means.
            Some((400 | 402 | 404, _)) => self.answer_from_state(step, call).await,
            _ => GatewayAnswer::Unknown,
        }
    }

    async fn answer_from_state(&self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        let LookUp::Found(payment) = self.retrieve(call).await else {
            return GatewayAnswer::Unknown;
        };
        payment.answer_to(step)
    }

    async fn retrieve_intent(&self, reference: &str) -> Option<(u16, Value)> {
        let path = format!("/v1/payment_intents/{reference}?expand[]=latest_charge");
        self.call("GET", &path, "", "").await
    }

    async fn retrieve(&self, call: &PaymentCall) -> LookUp {
        match self.retrieve_intent(&call.reference).await {
            Some((200, intent)) => self.read(call, &intent).map_or(LookUp::Unknown, LookUp::Found),
            // A proxy can answer 404 too.
            Some((404, body)) if body["error"]["code"] == "resource_missing" => LookUp::Absent,
            _ => LookUp::Unknown,
        }
    }
}

impl PaymentGateway for Stripe {
    fn name(&self) -> &'static str {
        PROVIDER.name
    }

    fn mode(&self) -> crate::AccountMode {
        if self.is_live {
            crate::AccountMode::Live
        } else {
            crate::AccountMode::Test
        }
    }

    fn offer(&self, purchase: &Purchase<'_>) -> Result<Offer, NotPayable> {
        let methods = methods::payable(&self.methods, purchase)?;
        let amount = amounts::to_stripe(purchase.amount, purchase.currency);
        Ok(Offer {
            amount: amount.ok_or(NotPayable::Unsupported)?,
            methods: methods.iter().map(|method| method.name).collect(),
        })
    }

    fn bind(&self, method: &str, purchase: &Purchase<'_>) -> Result<String, NotPayable> {
        self.offer(purchase)?;
        Ok(methods::mark(method, &self.methods, purchase))
    }

    /// Fetches Stripe's fingerprint of a card or bank account. A card has the same fingerprint whichever buyer uses it
    /// at this Stripe account.
    fn fingerprint<'a>(&'a self, method: &'a str) -> BoxFuture<'a, Option<String>> {
        async move {
            let (path, details) = if method.starts_with("ctoken_") {
                ("confirmation_tokens", "/payment_method_preview")
            } else {
                ("payment_methods", "")
            };
            let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
            if !method.bytes().all(is_plain) {
                return None;
            }
            let path = format!("/v1/{path}/{method}");
            let (status, answer) = self.call("GET", &path, "", "").await?;
            let details = answer.pointer(details).filter(|_| status == 200)?;
            let kinds = ["card", "sepa_debit"].iter();
            let mut known = kinds.filter_map(|kind| details[kind]["fingerprint"].as_str());
            known.next().map(str::to_owned)
        }
        .boxed()
    }

    fn authorize<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.reserve(call).boxed()
    }

    fn capture<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.change(PaymentStep::Capture, call).boxed()
    }

    fn cancel<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.change(PaymentStep::Cancel, call).boxed()
    }

    fn refund<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, GatewayAnswer> {
        self.return_money(call).map(|(answer, _)| answer).boxed()
    }

    fn refund_with_record<'a>(
        &'a self,
        call: &'a PaymentCall,
    ) -> BoxFuture<'a, (GatewayAnswer, Option<ProviderRefund>)> {
        self.return_money(call).boxed()
    }

    fn origin_of<'a>(&'a self, reference: &'a str) -> BoxFuture<'a, Result<Option<PaymentOrigin>, String>> {
        self.read_origin(reference).boxed()
    }

    fn current_dispute<'a>(&'a self, notice: &'a DisputeNotice) -> BoxFuture<'a, Result<Dispute, String>> {
        self.read_current_dispute(notice).boxed()
    }

    fn read_payment<'a>(&'a self, _: &'a str, reference: &'a str) -> BoxFuture<'a, Result<PaymentReading, String>> {
        self.read_all(reference).boxed()
    }

    /// Fetches the current state of a payment from Stripe.
    ///
    /// If the payment's id is not known, the call that creates the payment is repeated with the same idempotency key,
    /// and Stripe returns the original result. If the original call never arrived, the repeated call authorizes the
    /// payment, which the caller must then capture or cancel. If the key may have expired at Stripe, the list of
    /// payments is searched instead.
    fn look_up<'a>(&'a self, call: &'a PaymentCall) -> BoxFuture<'a, LookUp> {
        async move {
            if !call.reference.is_empty() {
                return self.retrieve(call).await;
            }
            if call.is_old {
                return self.search(call).await;
            }
            match self.create(call).await {
                Created::Answered(intent) => match intent["id"].as_str() {
                    // A replayed response shows the payment's state at that time, so the current one is fetched.
                    Some(id) => {
                        let reference = id.into();
                        let call = PaymentCall {
                            reference,
                            ..call.clone()
                        };
                        self.retrieve(&call).await
                    }
                    None => LookUp::Unknown,
                },
                Created::Refused(_) => LookUp::Found(ProviderPayment::new("", ProviderState::Declined)),
                Created::Found(found) => found,
            }
        }
        .boxed()
    }

    fn check_keys(&self) -> BoxFuture<'_, crate::KeyCheck> {
        self.check_both_keys().boxed()
    }

    fn account_id(&self) -> BoxFuture<'_, Result<Option<String>, String>> {
        self.read_account_id().boxed()
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        self.transport.probe()
    }

    fn terms(&self) -> GatewayTerms {
        GatewayTerms::current(KEY_LIFETIME)
    }

    fn read_notices(&self, request: NoticeRequest<'_>) -> Result<Vec<Notice>, NoticeError> {
        webhook::read(&self.webhook_secrets, self.is_live, request).map(|it| vec![it])
    }

    fn list<'a>(&'a self, since: Timestamp, after: Option<&'a str>) -> BoxFuture<'a, Result<PaymentPage, String>> {
        async move {
            let mut path = "/v1/payment_intents?limit=100".to_owned();
            if since.0 > 0 {
                path.push_str(&format!("&created[gte]={}", since.0 / 1_000));
            }
            path.push_str("&expand[]=data.latest_charge.balance_transaction");
            let page = self.page(&path, after).await?;
            let mut payments = Vec::with_capacity(page.items.len());
            for intent in &page.items {
                let mut payment = read_listed(intent).ok_or("a payment was not understood")?;
                if intent["latest_charge"]["disputed"] == true {
                    self.add_disputes(&mut payment).await?;
                }
                payments.push(payment);
            }
            payments.retain(|payment| payment.created_at >= since);
            Ok(PaymentPage {
                payments,
                next: page.next,
                complete_until: None,
            })
        }
        .boxed()
    }

    fn list_failed_refunds<'a>(&'a self, after: Option<&'a str>) -> BoxFuture<'a, Result<FailurePage, String>> {
        self.failed_refunds(after).boxed()
    }

    fn check<'a>(&'a self, currencies: &'a [String], _: Timestamp) -> BoxFuture<'a, Vec<Finding>> {
        self.check_account(currencies).boxed()
    }

    fn register_webhook(&self, replace: Replace) -> BoxFuture<'_, Result<RegisteredWebhook, WebhookError>> {
        self.register_endpoint(replace).boxed()
    }

    fn dashboard_methods(&self) -> BoxFuture<'_, Result<Option<Vec<String>>, String>> {
        self.read_dashboard_methods().boxed()
    }

    fn checkout(&self) -> Checkout {
        Checkout::Form(PaymentForm {
            module: include_str!("form.js"),
            publishable_key: self.publishable_key.clone(),
            origins: ORIGINS,
        })
    }

    fn orders_per_minute(&self) -> Option<u32> {
        Some(self.orders_per_minute)
    }

    fn orders_per_minute_accepted(&self) -> Option<u32> {
        Some(self.orders_per_minute_accepted)
    }
}
