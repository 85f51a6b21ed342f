//! Standard webhooks in JSON, and their HMAC signatures.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit, Mac};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::account::iso_time;
use crate::{Account, Failure, Payment};

/// The merchant reference in a modification's webhook. Adyen's documents show each of these.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ModificationReference {
    /// That of the call, or of the payment if the call had none.
    #[default]
    Call,
    Payment,
    Omitted,
}

/// One item of a webhook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub code: &'static str,
    pub success: bool,
    /// The PSP reference of the modification or dispute, or else of the payment.
    pub reference: String,
    /// That of the payment, if `reference` is another.
    pub original: String,
    /// For a modification, [`Account::modification_reference`] decides.
    pub merchant_reference: String,
    pub value: u64,
    pub currency: String,
    pub method: String,
    pub reason: String,
    /// What a reversal has done: `cancel` or `refund`.
    pub action: &'static str,
    /// The card scheme's refusal, for `additionalData`.
    pub failure: Option<Failure>,
    /// The `eventDate`.
    pub at_ms: u64,
}

impl Event {
    /// The PSP reference of the payment.
    pub fn payment(&self) -> &str {
        match &*self.original {
            "" => &self.reference,
            original => original,
        }
    }

    pub(crate) fn of(payment: &Payment, code: &'static str, at_ms: u64) -> Self {
        Self {
            code,
            success: true,
            reference: payment.reference.clone(),
            original: String::new(),
            merchant_reference: payment.merchant_reference.clone(),
            value: payment.value,
            currency: payment.currency.clone(),
            method: payment.method.clone(),
            reason: String::new(),
            action: "",
            failure: None,
            at_ms,
        }
    }

    /// Turns an event of a payment into one of its modification.
    pub(crate) fn about(mut self, reference: &str, merchant_reference: &str, value: u64) -> Self {
        self.original = std::mem::replace(&mut self.reference, reference.to_owned());
        (self.merchant_reference, self.value) = (merchant_reference.to_owned(), value);
        self
    }

    pub(crate) fn because(mut self, reason: &str) -> Self {
        self.reason = reason.to_owned();
        self
    }

    pub(crate) fn refused(mut self, reason: &str) -> Self {
        self.success = false;
        self.because(reason)
    }
}

impl Account {
    /// Adds an event of the payment at `at`. Its date is not before that of the payment's previous event.
    pub(crate) fn emit(&mut self, at: usize, mut event: Event) {
        let payment = &mut self.payments[at];
        event.at_ms = event.at_ms.max(payment.last_event_ms);
        payment.last_event_ms = event.at_ms;
        self.events.push(event);
    }

    /// Adds the event of a capture, refund or reversal, which has the merchant reference of its call so far.
    pub(crate) fn emit_modification(&mut self, at: usize, mut event: Event) {
        match self.modification_reference {
            ModificationReference::Call if !event.merchant_reference.is_empty() => {}
            ModificationReference::Call | ModificationReference::Payment => {
                let of_payment = &self.payments[at].merchant_reference;
                event.merchant_reference.clone_from(of_payment);
            }
            ModificationReference::Omitted => event.merchant_reference.clear(),
        }
        self.emit(at, event);
    }

    /// An event that a bank causes. Banks take days and tests do not, so its date is at least a second after the
    /// previous one.
    pub(crate) fn bank_event(&self, at: usize, code: &'static str) -> Event {
        let payment = &self.payments[at];
        let at_ms = self.now_ms.max(payment.last_event_ms + 1_000);
        Event::of(payment, code, at_ms)
    }

    /// Oldest first. Adyen sends them in any order, and some more than once.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// The body of a webhook with these items.
    ///
    /// # Panics
    /// [`Self::hmac_key`] is not hexadecimal.
    pub fn webhook(&self, events: &[Event]) -> Vec<u8> {
        let items = events.iter().map(|event| self.item(event));
        let items: Vec<Value> = items.map(|item| json!({ "NotificationRequestItem": item })).collect();
        let body = json!({"live": "false", "notificationItems": items});
        body.to_string().into_bytes()
    }

    pub(crate) fn item(&self, event: &Event) -> Value {
        let mut item = json!({
            "additionalData": {"hmacSignature": self.signature(event)},
            "amount": {"currency": event.currency, "value": event.value},
            "eventCode": event.code, "eventDate": iso_time(event.at_ms),
            "merchantAccountCode": self.merchant_account, "merchantReference": event.merchant_reference,
            "paymentMethod": event.method, "pspReference": event.reference,
            "reason": event.reason, "success": event.success.to_string(),
        });
        if !event.original.is_empty() {
            item["originalReference"] = json!(event.original);
        }
        if !event.action.is_empty() {
            item["additionalData"]["modification.action"] = json!(event.action);
        }
        if let Some(Failure { code, name, raw }) = event.failure {
            let data = &mut item["additionalData"];
            (data["refusalReasonCode"], data["refusalReason"]) = (json!(code), json!(name));
            data["refusalReasonRaw"] = json!(raw);
        }
        let omits_reference = self.modification_reference == ModificationReference::Omitted;
        let omits = self.omits_optional_fields;
        let fields = item.as_object_mut().expect("it is built as an object");
        fields.retain(|name, value| match name.as_str() {
            "merchantReference" => !(omits_reference && *value == ""),
            "reason" => !(omits && *value == ""),
            "paymentMethod" => !omits || event.code == "AUTHORISATION",
            _ => true,
        });
        item
    }

    fn signature(&self, event: &Event) -> String {
        let Event {
            reference,
            original,
            merchant_reference,
            value,
            currency,
            code,
            success,
            ..
        } = event;
        let account = &self.merchant_account;
        let signed =
            format!("{reference}:{original}:{account}:{merchant_reference}:{value}:{currency}:{code}:{success}");
        let byte = |at: usize| u8::from_str_radix(&self.hmac_key[at..at + 2], 16);
        let key: Result<Vec<u8>, _> = (0..self.hmac_key.len()).step_by(2).map(byte).collect();
        let mac = Hmac::<Sha256>::new_from_slice(&key.expect("a hexadecimal key"));
        let mac = mac.expect("HMAC accepts keys of every length");
        STANDARD.encode(mac.chain_update(signed).finalize().into_bytes())
    }
}
