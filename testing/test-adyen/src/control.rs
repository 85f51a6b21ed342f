//! Actions of buyers, banks and Adyen as JSON, for tests that are scripts: `POST /control/ACTION`.
//!
//! Such a script reads a payment's webhooks with `payment`, and delivers them itself.

use serde_json::{Value, json};

use crate::{Account, Failure, ModificationReference, State};

impl Account {
    /// `body` has the arguments. `reference` names the page, payment, refund or dispute.
    pub(crate) fn control(&mut self, action: &str, body: &[u8]) -> Result<Value, String> {
        let body: Value = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        let text = |name: &str| body[name].as_str().ok_or(format!("no text `{name}`"));
        let number = |name: &str| body[name].as_u64().ok_or(format!("no number `{name}`"));
        let reference = || text("reference");
        let failure = || {
            let (all, code) = (Failure::ALL, text("code")?);
            let known = all.into_iter().find(|it| it.code == code);
            known.ok_or(format!("no refusal code {code}"))
        };
        Ok(match action {
            "open_account" => self.reopen(text("merchant_account")?, &body)?,
            "lack_funds" => {
                self.lacks_funds = body["lacks_funds"] == true;
                json!({})
            }
            "pay_out" => json!({"report": self.pay_out()}),
            "payment" => self.describe(reference()?, number("known_webhooks")?)?,
            "pay" => json!({"reference": self.pay(reference()?, text("method")?)?.payment}),
            "refund" => {
                json!({"reference": self.refund_in_customer_area(reference()?, number("amount")?)?})
            }
            "open_dispute" => {
                json!({"reference": self.open_dispute(reference()?, number("amount")?)?})
            }
            _ => {
                match action {
                    "fail_capture" => self.fail_capture_with(reference()?, failure()?),
                    "recapture" => self.recapture(reference()?),
                    "fail_refund" => self.fail_refund_with(reference()?, failure()?),
                    "repeat_refund" => self.repeat_refund(reference()?),
                    "reverse_refund" => self.reverse_refund(reference()?),
                    "reverse_dispute" => self.reverse_dispute(reference()?),
                    "charge_back_again" => self.charge_back_again(reference()?),
                    _ => Err(format!("no action {action}")),
                }?;
                json!({})
            }
        })
    }

    /// Replaces the account with an empty one, and returns its keys.
    fn reopen(&mut self, merchant_account: &str, settings: &Value) -> Result<Value, String> {
        let mut new = Self::new(merchant_account);
        new.modification_reference = match settings["modification_reference"].as_str() {
            Some("call") => ModificationReference::Call,
            Some("payment") => ModificationReference::Payment,
            Some("omitted") => ModificationReference::Omitted,
            other => return Err(format!("no modification reference {other:?}")),
        };
        new.names_reversed_disputes = settings["names_reversed_disputes"] == true;
        new.omits_optional_fields = settings["omits_optional_fields"] == true;
        if settings["says_auto_recaptured"] == true {
            new.repetition_reason = "Transaction Auto-recaptured";
        }
        new.page_url = std::mem::take(&mut self.page_url);
        *self = new;
        Ok(json!({"api_key": self.api_key, "hmac_key": self.hmac_key}))
    }

    /// The books of a payment, and the signed items of its webhooks after the first `known` ones.
    fn describe(&self, reference: &str, known: u64) -> Result<Value, String> {
        let payment = &self.payments[self.position(reference)?];
        let events = self.events.iter().filter(|it| it.payment() == reference);
        let webhooks = events.skip(known as usize).map(|it| self.item(it));
        let refunds = payment
            .refunds
            .iter()
            .map(|it| json!({"reference": it.reference, "value": it.value, "has_failed": it.has_failed}));
        let disputes = payment.chargebacks.iter().map(|it| {
            json!({"reference": it.reference, "value": it.value, "is_reversed": it.is_reversed, "is_second": it.is_second})
        });
        Ok(json!({
            "value": payment.value, "net": payment.net(),
            "is_open": payment.is_open(), "is_captured": payment.state == State::Captured,
            "refunds": Value::from_iter(refunds), "refused_refunds": payment.refused_refunds,
            "disputes": Value::from_iter(disputes), "webhooks": Value::from_iter(webhooks),
        }))
    }
}
