//! Parsing and verification of Adyen's standard JSON webhooks. A webhook contains a list of items. Each item has its
//! own signature, which covers only some of the item's fields and no timestamp.
//!
//! Items that concern no payment of the merchant account are acknowledged anyway, because Adyen would otherwise resend
//! them for weeks.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::text;
use hmac::{Hmac, KeyInit, Mac};
use ledger::Timestamp;
use locale::Language;
use locale::format::price;
use serde::Deserialize;
use serde_json::Value;
use sha2::Sha256;

use super::merchant_reference::MerchantReference;
use super::{Adyen, amounts, methods};
use crate::{EventKind, Notice, NoticeError, ProviderEvent, Refusal};

/// Adyen's refusal codes which mean that retrying a failed capture or refund cannot succeed: the card is blocked, has
/// expired or does not exist, or the buyer has revoked the payment. After a failure with any other code, Adyen may
/// still retry, so Usher treats the outcome as open.
const FINAL_REFUSAL_CODES: [&str; 4] = ["5", "6", "8", "26"];
/// The maximum length of an id that is accepted in a webhook, in bytes. Adyen's ids have 16 characters.
const ID_BYTES_MAX: usize = 40;
/// The length in bytes to which the reason in a webhook is cut, so that the event stays within the size limit for
/// stored events.
const REASON_BYTES_MAX: usize = 160;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Batch {
    notification_items: Vec<Wrapped>,
}

#[derive(Deserialize)]
struct Wrapped {
    #[serde(rename = "NotificationRequestItem")]
    item: Item,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Item {
    psp_reference: String,
    original_reference: Option<String>,
    merchant_account_code: String,
    merchant_reference: Option<String>,
    amount: Amount,
    event_code: String,
    success: String,
    // The signature does not cover the following fields.
    event_date: Option<String>,
    payment_method: Option<String>,
    reason: Option<String>,
    additional_data: Option<AdditionalData>,
}

#[derive(Deserialize)]
struct Amount {
    value: i64,
    currency: Option<String>,
}

#[derive(Deserialize)]
struct AdditionalData {
    #[serde(rename = "hmacSignature")]
    signature: Option<String>,
    #[serde(rename = "modification.action")]
    action: Option<String>,
    /// Adyen's code for the cause of a refusal, normally a string of digits. Any JSON value is accepted, so that an
    /// unexpected type cannot make the whole webhook unreadable.
    #[serde(rename = "refusalReasonCode", default)]
    refusal_code: Value,
}

fn or_empty(text: &Option<String>) -> &str {
    text.as_deref().unwrap_or_default()
}

impl Item {
    fn is_signed_with(&self, key: &[u8]) -> bool {
        let signed = [
            &*self.psp_reference,
            or_empty(&self.original_reference),
            &self.merchant_account_code,
            or_empty(&self.merchant_reference),
            &self.amount.value.to_string(),
            or_empty(&self.amount.currency),
            &self.event_code,
            &self.success,
        ]
        .join(":");
        let data = self.additional_data.as_ref();
        let signature = data.and_then(|it| STANDARD.decode(it.signature.as_ref()?).ok());
        let mac = Hmac::<Sha256>::new_from_slice(key).expect("HMAC accepts keys of every length");
        signature.is_some_and(|it| mac.chain_update(signed).verify_slice(&it).is_ok())
    }

    /// The id of the payment.
    fn payment(&self) -> &str {
        match or_empty(&self.original_reference) {
            "" => &self.psp_reference,
            original => original,
        }
    }

    fn reason_has(&self, words: &str) -> bool {
        or_empty(&self.reason).to_lowercase().contains(words)
    }

    /// Classifies why Adyen has refused a call, by searching the text `reason` of the webhook item for known phrases.
    /// Adyen states the cause only in that text.
    fn refusal(&self) -> Refusal {
        let is_gone = ["insufficient balance on payment", "already cancel"];
        if self.reason_has("already fully refunded") {
            Refusal::Refunded
        } else if is_gone.iter().any(|it| self.reason_has(it)) {
            Refusal::NoBalance
        } else {
            Refusal::Other
        }
    }

    /// The kind of event that the item reports. `None` if no money moves.
    fn kind(&self) -> Option<EventKind> {
        use EventKind as Kind;
        let data = self.additional_data.as_ref();
        let code = data.and_then(|it| it.refusal_code.as_str());
        let is_final = code.is_some_and(|it| FINAL_REFUSAL_CODES.contains(&it));
        let is_cancellation = data.is_some_and(|it| or_empty(&it.action) == "cancel");
        // The guide names "Transaction Recaptured" and "Transaction Auto-recaptured".
        let is_repetition = self.reason_has("recaptured");
        let is_reversal = self.event_code == "CANCEL_OR_REFUND";
        Some(match (&*self.event_code, self.success == "true") {
            ("AUTHORISATION", true) => Kind::Authorized {
                is_captured: methods::is_captured_at_once(or_empty(&self.payment_method)),
            },
            ("CAPTURE", true) => Kind::Captured { is_repetition },
            ("CAPTURE", false) => Kind::CaptureRefused(self.refusal()),
            ("CAPTURE_FAILED", true) => Kind::CaptureFailed { is_final },
            ("EXPIRE" | "CANCELLATION" | "TECHNICAL_CANCEL", true) => Kind::AuthorizationEnded,
            ("CANCEL_OR_REFUND", true) if is_cancellation => Kind::Cancelled,
            ("REFUND" | "CANCEL_OR_REFUND", true) => Kind::Refunded {
                is_reversal,
                is_repetition,
            },
            ("REFUND" | "CANCEL_OR_REFUND", false) => Kind::RefundRefused {
                is_reversal,
                refusal: self.refusal(),
            },
            ("REFUND_FAILED", true) => Kind::RefundFailed { is_final },
            ("REFUNDED_REVERSED", true) => Kind::RefundReturned,
            ("CHARGEBACK", true) => Kind::ChargedBack,
            ("CHARGEBACK_REVERSED", true) => Kind::ChargebackReversed,
            ("SECOND_CHARGEBACK", true) => Kind::ChargedBackAgain,
            ("PREARBITRATION_WON" | "SCHEME_ARBITRATION_WON", true) => Kind::DisputeWon,
            ("PREARBITRATION_LOST" | "SCHEME_ARBITRATION_LOST", true) => Kind::DisputeLost,
            // After a refused authorization, the buyer can try again on the same page.
            _ => return None,
        })
    }

    /// Converts one item of an Adyen webhook into a payment event. An item that needs an operator's attention, such as
    /// a fraud warning or an item with a malformed id, becomes an alarm instead. Returns `None` if the item does not
    /// concern Usher. If the item has no readable time, `now` is used.
    fn notice(&self, cluster: &str, now: Timestamp) -> Option<Notice> {
        let (code, currency) = (&self.event_code, or_empty(&self.amount.currency));
        let amount = amounts::from_adyen(self.amount.value.unsigned_abs(), currency);
        let reason = match &**code {
            // The reason of an authorization contains digits of the card, so it is not kept.
            "AUTHORISATION" => "",
            _ => or_empty(&self.reason),
        };
        let reason = &reason[..reason.floor_char_boundary(REASON_BYTES_MAX)];
        let alarm = || Notice::Alarm {
            about: self.payment().to_owned(),
            what: format!("{code} of {}: {reason}", price(Language::EN, amount.0, currency)),
        };
        let Some(kind) = self.kind() else {
            let is_alarming = matches!(
                &**code,
                "NOTIFICATION_OF_CHARGEBACK" | "NOTIFICATION_OF_FRAUD" | "REQUEST_FOR_INFORMATION" | "REFUND_WITH_DATA"
            );
            return is_alarming.then(alarm);
        };
        if !is_id(&self.psp_reference) || !is_id(self.payment()) || currency.len() != 3 {
            return Some(alarm());
        }
        let hint = MerchantReference::read(cluster, or_empty(&self.merchant_reference));
        let at = text::parse_time(or_empty(&self.event_date)).unwrap_or(now);
        Some(Notice::Event(ProviderEvent {
            kind,
            code: code.clone(),
            id: self.psp_reference.clone(),
            payment: self.payment().into(),
            hint: hint.map(|it| it.origin),
            amount,
            currency: currency.to_owned(),
            reason: reason.to_owned(),
            at_ms: at.0,
            is_decision: false,
        }))
    }
}

/// Whether a text is accepted as an id of Adyen. Only letters, digits, `-` and `_` are allowed, because other
/// characters have a meaning in Usher's references and in the ids of disputes.
fn is_id(text: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    (1..=ID_BYTES_MAX).contains(&text.len()) && text.bytes().all(is_plain)
}

impl Adyen {
    pub(super) fn read_webhook(&self, body: &[u8], now: Timestamp) -> Result<Vec<Notice>, NoticeError> {
        let batch: Batch = serde_json::from_slice(body).map_err(|error| {
            let (line, column) = (error.line(), error.column());
            let why = format!("not a standard webhook in JSON (line {line}, column {column})");
            NoticeError::invalid(None, why)
        })?;
        let mut notices = Vec::new();
        for Wrapped { item } in &batch.notification_items {
            if !self.hmac_keys.iter().any(|key| item.is_signed_with(key)) {
                let why = "the signature is not valid";
                let named = item.merchant_reference.as_ref();
                let named = named.and_then(|it| MerchantReference::read(&self.cluster, it));
                let order = named.map(|it| it.origin.order);
                return Err(NoticeError::invalid("hmacSignature", why).unsigned(order));
            }
            if item.merchant_account_code == self.merchant_account {
                notices.extend(item.notice(&self.cluster, now));
            }
        }
        Ok(notices)
    }
}
