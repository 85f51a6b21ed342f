//! Adyen's checkout session (its hosted payment page) for one payment attempt, from its creation until a webhook names
//! its payment or it expires.

use catalogue::text;
use ledger::Timestamp;
use ledger::limits::BUYER_ACTION_TIMEOUT_MS;
use ledger::payments::{ActionUrl, PROVISIONAL};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::merchant_reference::MerchantReference;
use super::{Adyen, amounts, is_plain, refusal};
use crate::{GatewayAnswer, Payer, PaymentCall};

/// How long after the expiry of a checkout session Usher still waits for a payment, in milliseconds. This allows for
/// the webhook of a last-second payment, and for clock skew.
const GRACE_MS: u64 = 60_000;
/// What [`Adyen::read_session_result`] returns for a buyer who has paid.
const COMPLETED: &str = "completed";
/// The locales that Adyen's hosted payment page supports, separated by spaces. If a language has several locales, the
/// first is its default.
const LOCALES: &str = "ar bg-BG ca-ES cs-CZ da-DK de-DE el-GR en-US es-ES et-EE fi-FI fr-FR hr-HR hu-HU is-IS it-IT ja-JP ko-KR \
    lt-LT lv-LV nl-NL no-NO pl-PL pt-PT pt-BR ro-RO ru-RU sk-SK sl-SI sv-SE zh-CN zh-TW";

/// Adyen's locale for a BCP 47 tag; `None` if its page lacks the language.
fn locale_of(tag: &str) -> Option<&'static str> {
    let tag = match tag {
        "nb" | "nn" => "no",
        "zh-Hant" => "zh-TW",
        other => other,
    };
    let is_related = |it: &&str| it.split('-').next() == tag.split('-').next();
    let exact = LOCALES.split(' ').find(|it| *it == tag);
    exact.or_else(|| LOCALES.split(' ').find(is_related))
}

/// Removes email addresses from a refusal's reason. Adyen can quote the buyer's address, and the reason goes into the
/// ledger and the log.
fn without_addresses(reason: &str) -> String {
    let words: Vec<&str> = reason.split(' ').filter(|it| !it.contains('@')).collect();
    words.join(" ")
}

/// Parses the provisional reference `~ID.SECONDS`, which identifies an Adyen checkout session until its payment is
/// known. Returns the session's id and the time after which no payment is expected.
///
/// For an empty reference, the returned time is 0, so the session counts as expired. The reference is empty only if the
/// session's creation was never recorded, and then no buyer has received its URL.
fn read(reference: &str) -> (&str, Timestamp) {
    let session = reference.strip_prefix(PROVISIONAL);
    let (id, end_s) = session.and_then(|it| it.rsplit_once('.')).unwrap_or_default();
    let end_s: u32 = end_s.parse().unwrap_or_default();
    (id, Timestamp(u64::from(end_s) * 1_000))
}

fn refused(reason: &str) -> GatewayAnswer {
    let reason = reason.to_owned();
    GatewayAnswer::Refused { reason }
}

/// Decides the result of an authorization when the buyer returns from Adyen's hosted page, or when the time to pay is
/// over. The authorization is refused if Adyen's checkout session has expired and the buyer is not known to have paid.
/// Otherwise it stays pending.
pub(super) fn resume(call: &PaymentCall) -> GatewayAnswer {
    if call.method != COMPLETED && call.now >= read(&call.reference).1 {
        refused("expired")
    } else {
        GatewayAnswer::Accepted {
            reference: call.reference.clone(),
        }
    }
}

/// Returns the result of cancelling a checkout session. Adyen cannot end a session early, so the result is pending
/// until the session has expired, and done after that.
///
/// The result always carries the session's provisional reference instead of a payment id. If a webhook has reported a
/// payment meanwhile, the ledger can tell from this reference that the result is outdated.
pub(super) fn cancel(call: &PaymentCall) -> GatewayAnswer {
    let reference = if call.reference.is_empty() {
        PROVISIONAL.to_string().into()
    } else {
        call.reference.clone()
    };
    if call.now >= read(&reference).1 {
        GatewayAnswer::Done { reference }
    } else {
        GatewayAnswer::Accepted { reference }
    }
}

impl Adyen {
    /// Builds the request that asks Adyen to open a hosted payment page for an order. The request has each field that
    /// Adyen's guide to Hosted Checkout requires, if Usher knows the field's value.
    pub(super) fn session_request(
        &self,
        reference: &str,
        amount: &Value,
        order: &str,
        payer: Option<&Payer>,
        now: Timestamp,
    ) -> Value {
        let expiry_s = now.plus_ms(BUYER_ACTION_TIMEOUT_MS - GRACE_MS).0 / 1_000;
        let mut body = json!({
            "merchantAccount": self.merchant_account, "reference": reference, "amount": amount,
            "mode": "hosted", "allowedPaymentMethods": self.methods,
            "expiresAt": text::time(Timestamp(expiry_s * 1_000)).replace(".000Z", "Z"),
            "returnUrl": format!("{}/o/{order}?back=1", self.shop_url),
            "additionalData": {"manualCapture": "true"},
        });
        let shopper = payer.map(|it| self.shopper_reference(it));
        for (field, value) in [
            ("themeId", self.theme_id.as_deref()),
            ("countryCode", self.country.as_deref()),
            ("shopperReference", shopper.as_deref()),
            ("shopperEmail", payer.and_then(|it| it.email.as_deref())),
            ("shopperLocale", payer.and_then(|it| locale_of(it.language?))),
        ] {
            if let Some(value) = value {
                body[field] = json!(value);
            }
        }
        body
    }

    /// A pseudonym that is the same for all payments of a buyer at this merchant account, and is used nowhere else.
    fn shopper_reference(&self, payer: &Payer) -> String {
        let name = format!("{} {} {}", self.cluster, self.merchant_account, payer.id.0);
        text::hex(&Sha256::digest(name)[..16])
    }

    pub(super) async fn open_session(&self, call: &PaymentCall) -> GatewayAnswer {
        // The payment was authorized, and its cancellation has failed.
        if call.reference.has_payment_id() {
            let reference = call.reference.clone();
            return GatewayAnswer::Done { reference };
        }
        let amount = amounts::write(call.amount, &call.currency);
        let Some((reference, amount)) = MerchantReference::of(call).zip(amount) else {
            return refused("not_payable");
        };
        let payer = call.payer.as_ref();
        let body = self.session_request(&reference, &amount, &call.order, payer, call.now);
        let Some((status, answer)) = self.call("/sessions", &call.key, Some(body)).await else {
            return GatewayAnswer::Unknown;
        };
        if let Some(reason) = refusal(status, &answer) {
            let reason = without_addresses(&reason);
            tracing::error!(order = call.order, reason, "adyen refuses a session");
            return refused(&reason);
        }
        // A repeated call gets the first session, with its earlier expiry.
        let expiry = answer["expiresAt"].as_str().and_then(text::parse_time);
        match (status, answer["id"].as_str(), answer["url"].as_str(), expiry) {
            (201, .., Some(expiry)) if expiry.plus_ms(GRACE_MS) <= call.now => refused("expired"),
            (201, Some(id), Some(url), Some(expiry)) if is_plain(id) => {
                let end_s = expiry.plus_ms(GRACE_MS).0 / 1_000;
                GatewayAnswer::BuyerMustAct {
                    reference: format!("{PROVISIONAL}{id}.{end_s}").into(),
                    url: ActionUrl(url.to_owned()),
                }
            }
            _ => GatewayAnswer::Unknown,
        }
    }

    /// Asks Adyen whether the buyer has paid. `proof` is the `sessionResult` with which Adyen has sent the buyer back.
    /// The answer only decides what the buyer is shown until the webhook arrives.
    pub(super) async fn read_session_result(&self, reference: &str, proof: &str) -> Option<String> {
        let (id, _) = read(reference);
        if id.is_empty() || proof.is_empty() {
            return None;
        }
        let proof: String = form_urlencoded::byte_serialize(proof.as_bytes()).collect();
        let path = format!("/sessions/{id}?sessionResult={proof}");
        let (_, answer) = self.call(&path, "", None).await?;
        let has_paid = matches!(answer["status"].as_str()?, "completed" | "paymentPending");
        has_paid.then(|| COMPLETED.to_owned())
    }
}
