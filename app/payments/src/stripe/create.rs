//! Creates and confirms payments, and finds them again without their id.

use std::time::Duration;

use serde_json::Value;

use super::KEY_LIFETIME;
use super::amounts::to_stripe;
use super::answers::read_intent;
use super::errors::Failure;
use super::methods::{Kind, payable, unmark};
use super::{BUYER, KEY, ORDER, Stripe, form};
use crate::call_key::opening_of_key;
use crate::{LookUp, NotPayable, PaymentCall, ProviderPayment, Purchase};

const PATH: &str = "/v1/payment_intents";
/// Most pages of 100 payments that are read when a payment is searched by its idempotency key.
const SEARCHED_PAGES_MAX: usize = 100;
/// By how much Stripe's clock and the cluster's may differ.
const CLOCKS_DIFFER_MAX: Duration = Duration::from_hours(1);

/// The outcome of the call that creates a payment.
pub(super) enum Created {
    /// Stripe has returned this `PaymentIntent`.
    Answered(Value),
    /// The payment was declined or could not be created. The value is the reason, such as `amount_too_small`.
    Refused(String),
    Found(LookUp),
}

impl Stripe {
    /// Creates and confirms a payment. If Stripe has seen the idempotency key before, the result is that of the first
    /// call.
    pub(super) async fn create(&self, call: &PaymentCall) -> Created {
        let body = match self.creation(call) {
            Ok(body) => body,
            Err(NotPayable::BelowMinimum { .. }) => {
                return Created::Refused("amount_too_small".to_owned());
            }
            Err(NotPayable::Unsupported | NotPayable::NoProvider) => {
                return Created::Refused("currency_not_supported".to_owned());
            }
        };
        for is_last in [false, true] {
            let Some((status, answer)) = self.call("POST", PATH, &call.key, &body).await else {
                return Created::Found(LookUp::Unknown);
            };
            if status == 200 {
                return Created::Answered(answer);
            }
            match Failure::of(status, &answer) {
                Failure::Refused { reason } => {
                    // Most are the bank's decision. The others are mistakes of a client of the API, or of this release.
                    if status != 402 {
                        let param = answer["error"]["param"].as_str();
                        tracing::warn!(order = call.order, reason, param, "stripe refuses to create a payment");
                    }
                    return Created::Refused(reason);
                }
                Failure::Unknown => return Created::Found(LookUp::Unknown),
                Failure::Stored => match self.search(call).await {
                    LookUp::Absent if is_last => {
                        return Created::Refused("provider_error".to_owned());
                    }
                    LookUp::Absent => {}
                    found => return Created::Found(found),
                },
            }
        }
        Created::Found(LookUp::Unknown)
    }

    /// Builds the form body of the request that creates a payment at Stripe. The body depends only on `call` and the
    /// settings, because Stripe refuses an idempotency key that is reused with other parameters.
    ///
    /// Cards and wallets use manual capture, which the other payment methods do not support. `capture_method` is
    /// therefore set for each method and not for the whole payment. Stripe's form in the browser is configured in the
    /// same way (<https://docs.stripe.com/payments/payment-element/migration-ct>).
    pub(super) fn creation(&self, call: &PaymentCall) -> Result<String, NotPayable> {
        let (token, may_report_later) = unmark(&call.method);
        let purchase = Purchase {
            amount: call.amount,
            currency: &call.currency,
            starts_in: None,
        };
        let mut methods = payable(&self.methods, &purchase)?;
        methods.retain(|method| may_report_later || method.kind != Kind::ReportsLater);
        let amount = to_stripe(call.amount, &call.currency).ok_or(NotPayable::Unsupported)?;
        let kind_of_token = if token.starts_with("ctoken_") {
            "confirmation_token"
        } else {
            "payment_method"
        };
        let mut fields = vec![
            ("amount".to_owned(), amount.to_string()),
            ("currency".to_owned(), call.currency.to_ascii_lowercase()),
            ("confirm".to_owned(), "true".to_owned()),
            ("use_stripe_sdk".to_owned(), "true".to_owned()),
            (
                "return_url".to_owned(),
                format!("{}/o/{}?back=1", self.shop_url, call.order),
            ),
            (kind_of_token.to_owned(), token.to_owned()),
            (format!("metadata[{ORDER}]"), call.order.clone()),
            (format!("metadata[{KEY}]"), call.key.clone()),
        ];
        if let Some(buyer) = call.buyer {
            fields.push((format!("metadata[{BUYER}]"), catalogue::text::id(buyer.0)));
        }
        for (number, method) in methods.iter().enumerate() {
            let name = method.name;
            fields.push((format!("allowed_payment_method_types[{number}]"), name.to_owned()));
            if method.kind == Kind::ReservesFirst {
                let option = format!("payment_method_options[{name}][capture_method]");
                fields.push((option, "manual".to_owned()));
            }
        }
        Ok(form(&fields))
    }

    /// Finds a payment by its idempotency key. It pages through the list of payments, because Stripe's search is only
    /// eventually consistent.
    pub(super) async fn search(&self, call: &PaymentCall) -> LookUp {
        let mut filter = String::new();
        if let Some(opened) = opening_of_key(&call.key) {
            // No payment is created later, because Stripe could have forgotten its key.
            let from = opened.saturating_sub(CLOCKS_DIFFER_MAX).as_secs();
            let to = (opened + KEY_LIFETIME + CLOCKS_DIFFER_MAX).as_secs();
            filter = format!("&created[gte]={from}&created[lte]={to}");
        }
        let path = format!("{PATH}?limit=100&expand[]=data.latest_charge{filter}");
        let mut after = None;
        for _ in 0..SEARCHED_PAGES_MAX {
            let Ok(page) = self.page(&path, after.as_deref()).await else {
                return LookUp::Unknown;
            };
            let is_ours = |intent: &&Value| intent["metadata"][KEY] == call.key.as_str();
            if let Some(intent) = page.items.iter().find(is_ours) {
                return self.read(call, intent).map_or(LookUp::Unknown, LookUp::Found);
            }
            after = page.next;
            if after.is_none() {
                return LookUp::Absent;
            }
        }
        tracing::error!(
            order = call.order,
            "a payment without an answer was not found in stripe's newest payments"
        );
        LookUp::Unknown
    }

    /// Parses the `PaymentIntent` in a response to `call`. `None` if it is not understood, or if its amount or currency
    /// differs from the call's.
    pub(super) fn read(&self, call: &PaymentCall, intent: &Value) -> Option<ProviderPayment> {
        let currency = intent["currency"].as_str()?;
        let same_price = call.amount.is_zero()
            || (intent["amount"].as_u64() == to_stripe(call.amount, &call.currency)
                && currency.eq_ignore_ascii_case(&call.currency));
        if !same_price {
            tracing::error!(
                order = call.order,
                "stripe has another amount or currency for this payment"
            );
            return None;
        }
        let query = self.account.as_ref().map(|it| format!("?account={it}"));
        let (shop, order) = (&self.shop_url, &call.order);
        read_intent(intent, &format!("{shop}/o/{order}/bank{}", query.unwrap_or_default()))
    }
}
