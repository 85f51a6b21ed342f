//! Confirmation of a payment, and the later decisions of buyers, banks and Stripe.

use serde_json::{Value, json};

use crate::form::Form;
use crate::intents::unexpected_state;
use crate::methods::{Behaviour, MethodType, PaymentMethod};
use crate::refusal::Refusal;
use crate::{Account, Charge, Intent};

/// A method for a payment, and how the buyer confirms it.
pub(crate) struct Confirmation {
    method: PaymentMethod,
    return_url: Option<String>,
    /// Stripe.js handles what the buyer has to do.
    in_browser: bool,
}

impl Account {
    /// The method with which a request confirms a new payment.
    pub(crate) fn method_for(&mut self, intent: &Intent, form: &Form) -> Result<Confirmation, Refusal> {
        let own_url = form.get("return_url").map(str::to_owned);
        let (method, return_url, in_browser) = match (form.get("payment_method"), form.get("confirmation_token")) {
            (Some(id), _) => {
                let method = self.method(id, "payment_method")?;
                let has_mandate = form.get("mandate_data[customer_acceptance][type]").is_some();
                if method.kind == "sepa_debit" && !has_mandate {
                    let why = "This payment method needs a mandate: `mandate_data`.";
                    return Err(Refusal::invalid("payment_intent_mandate_invalid", why));
                }
                (method, own_url, form.get("use_stripe_sdk") == Some("true"))
            }
            (None, Some(id)) => {
                let token = self.use_token(id, &intent.id)?;
                (token.method, own_url.or(token.return_url), true)
            }
            (None, None) => {
                let why = "You cannot confirm this PaymentIntent because it's missing a payment method.";
                return Err(Refusal::invalid("parameter_missing", why).about("payment_method"));
            }
        };
        if !intent.types.contains(&method.kind) {
            let why = format!(
                "The PaymentMethod provided ({}) is not allowed for this PaymentIntent: {}.",
                method.kind,
                intent.types.join(", ")
            );
            let refusal = Refusal::invalid("payment_intent_incompatible_payment_method", why);
            return Err(refusal.about("payment_method"));
        }
        let mut types = intent.types.iter().filter_map(|name| MethodType::find(name));
        let may_redirect =
            form.get("automatic_payment_methods[allow_redirects]") != Some("never") && types.any(|kind| kind.redirects);
        if may_redirect && return_url.is_none() {
            let why = "Some of the payment methods of this PaymentIntent need a full page redirect, so a `return_url` must be specified.";
            return Err(Refusal::new(400, why).about("return_url"));
        }
        Ok(Confirmation {
            method,
            return_url,
            in_browser,
        })
    }

    /// Tries to take or reserve the money.
    pub(crate) fn attempt(&mut self, at: usize, by: Confirmation) -> Result<(), Refusal> {
        let behaviour = self.next_behaviours.pop_front().unwrap_or(by.method.behaviour);
        let intent = &mut self.intents[at];
        intent.method = Some(PaymentMethod { behaviour, ..by.method });
        match behaviour {
            Behaviour::AsksBuyer => {
                intent.status = "requires_action";
                let url = format!("https://hooks.stripe.com/{}", intent.id);
                intent.next_action = match by.return_url {
                    Some(return_url) if !by.in_browser => json!({
                        "type": "redirect_to_url", "redirect_to_url": { "return_url": return_url, "url": url },
                    }),
                    _ => {
                        json!({ "type": "use_stripe_sdk", "use_stripe_sdk": { "stripe_js": url } })
                    }
                };
                self.report_intent("payment_intent.requires_action", at);
            }
            Behaviour::DecidedLater => {
                self.intents[at].status = "processing";
                self.add_charge(at, "pending");
                self.report_charge("charge.pending", at);
                self.report_intent("payment_intent.processing", at);
            }
            Behaviour::Declines(code, decline_code) => {
                return Err(self.decline(at, code, decline_code));
            }
            Behaviour::Succeeds | Behaviour::RefundsArePending | Behaviour::RefundsFail => {
                self.succeed(at);
            }
        }
        Ok(())
    }

    fn add_charge(&mut self, at: usize, status: &'static str) {
        let id = self.new_id("ch");
        self.intents[at].charge = Some(Charge::new(id, status, self.now_s));
    }

    pub(crate) fn report_charge(&mut self, kind: &'static str, at: usize) {
        let intent = &self.intents[at];
        let charge = intent.charge.as_ref().expect("it was attempted");
        let object = self.charge_json(intent, charge);
        self.report(kind, object);
    }

    /// The bank agrees.
    fn succeed(&mut self, at: usize) {
        self.add_charge(at, "succeeded");
        let intent = &mut self.intents[at];
        intent.next_action = Value::Null;
        if !intent.reserves() {
            let amount = intent.amount;
            return self.take_money(at, amount);
        }
        intent.status = "requires_capture";
        self.report_charge("charge.succeeded", at);
        self.report_intent("payment_intent.amount_capturable_updated", at);
    }

    pub(crate) fn take_money(&mut self, at: usize, amount: u64) {
        let intent = &mut self.intents[at];
        let is_captured = intent.status == "requires_capture";
        intent.status = "succeeded";
        let charge = intent.charge.as_mut().expect("it was attempted");
        charge.status = "succeeded";
        charge.amount_captured = amount;
        self.report_charge(
            if is_captured {
                "charge.captured"
            } else {
                "charge.succeeded"
            },
            at,
        );
        self.report_intent("payment_intent.succeeded", at);
    }

    fn decline(&mut self, at: usize, code: &'static str, decline_code: Option<&'static str>) -> Refusal {
        self.add_charge(at, "failed");
        let refusal = Refusal {
            kind: "card_error",
            decline_code,
            ..Refusal::new(402, "Your card was declined.").with_code(code)
        };
        let intent = &mut self.intents[at];
        intent.status = "requires_payment_method";
        intent.next_action = Value::Null;
        intent.last_error = refusal.answer().body["error"].take();
        let method = intent.method.as_ref().map(PaymentMethod::json);
        intent.last_error["payment_method"] = method.unwrap_or_default();
        self.report_charge("charge.failed", at);
        self.report_intent("payment_intent.payment_failed", at);
        Refusal {
            payment_intent: Some(Box::new(self.intent_json(&self.intents[at]))),
            ..refusal
        }
    }

    /// The buyer confirms a payment on the bank's page, or refuses to. `payment` is its id or its client secret.
    ///
    /// # Errors
    /// The payment is not waiting for its buyer.
    pub fn answer_bank(&mut self, payment: &str, agrees: bool) -> Result<(), String> {
        let id = payment.split("_secret_").next().unwrap_or_default();
        let at = self.position(id).map_err(|why| why.message)?;
        let intent = &self.intents[at];
        if intent.status != "requires_action" {
            return Err(unexpected_state(intent, Value::Null, "confirmed").message);
        }
        if agrees {
            self.succeed(at);
        } else {
            self.decline(at, "payment_intent_authentication_failure", None);
        }
        Ok(())
    }

    /// Decides all payments that are `processing`.
    pub fn settle(&mut self, succeeds: bool) {
        let open = |(at, intent): (usize, &Intent)| (intent.status == "processing").then_some(at);
        let open: Vec<usize> = self.intents.iter().enumerate().filter_map(open).collect();
        for at in open {
            if succeeds {
                self.succeed(at);
            } else {
                self.decline(at, "payment_intent_payment_attempt_failed", None);
            }
        }
    }
}
