//! PaymentIntents: a buyer's payment, from its creation to its end
//! (<https://docs.stripe.com/payments/paymentintents/lifecycle>).

use serde_json::{Map, Value, json};

use crate::endpoints::Request;
use crate::form::Form;
use crate::methods::{METHOD_TYPES, MethodType, PaymentMethod};
use crate::refusal::Refusal;
use crate::{Account, Charge, LIVE_MODE, amounts};

/// Banks release reserved money after a week.
const CAPTURE_WITHIN_S: u64 = 7 * 86_400;

#[derive(Clone, Debug, PartialEq)]
pub struct Intent {
    pub id: String,
    /// In the unit of Stripe's API.
    pub amount: u64,
    /// In lower case.
    pub currency: String,
    /// For example `requires_capture`.
    pub status: &'static str,
    pub capture_method: String,
    /// Types of payment methods whose money is reserved first, whatever `capture_method` is.
    reserving: Vec<&'static str>,
    pub metadata: Map<String, Value>,
    /// Of the latest attempt.
    pub charge: Option<Charge>,
    pub(crate) method: Option<PaymentMethod>,
    pub(crate) last_error: Value,
    pub(crate) next_action: Value,
    /// `None`: what is switched on in the dashboard.
    allowed: Option<Vec<String>>,
    /// The types with which the buyer can pay.
    pub(crate) types: Vec<&'static str>,
    canceled_at: Option<u64>,
    cancellation_reason: Option<String>,
    pub(crate) created: u64,
}

impl Intent {
    /// What the buyer's browser needs to confirm the payment with the bank.
    pub fn client_secret(&self) -> String {
        format!("{}_secret_standin", self.id)
    }

    pub(crate) fn reserves(&self) -> bool {
        let method = self.method.as_ref();
        let is_listed = method.is_some_and(|method| self.reserving.contains(&method.kind));
        is_listed || self.capture_method == "manual"
    }
}

/// Refuses a call that the state does not allow.
pub(crate) fn unexpected_state(intent: &Intent, object: Value, what: &str) -> Refusal {
    let why = format!(
        "This PaymentIntent could not be {what} because it has a status of {}.",
        intent.status
    );
    Refusal {
        payment_intent: Some(Box::new(object)),
        ..Refusal::invalid("payment_intent_unexpected_state", why)
    }
}

/// One of several values.
fn choice(form: &Form, name: &str, values: &[&str], default: &str) -> Result<String, Refusal> {
    let value = form.get(name).unwrap_or(default);
    if values.contains(&value) {
        Ok(value.to_owned())
    } else {
        let why = format!("Invalid {name}: must be one of {}", values.join(", "));
        Err(Refusal::new(400, why).about(name))
    }
}

impl Account {
    /// All payments, the oldest first.
    pub fn intents(&self) -> &[Intent] {
        &self.intents
    }

    pub(crate) fn intent(&self, id: &str) -> Result<&Intent, Refusal> {
        let found = self.intents.iter().find(|intent| intent.id == id);
        found.ok_or_else(|| Refusal::missing("payment_intent", "intent", id))
    }

    /// The place of a payment in `intents`.
    pub(crate) fn position(&self, id: &str) -> Result<usize, Refusal> {
        let found = self.intents.iter().position(|intent| intent.id == id);
        found.ok_or_else(|| Refusal::missing("payment_intent", "intent", id))
    }

    /// The types that the dashboard, the currency, the way of capturing and the request leave.
    fn types_for(&self, form: &Form, currency: &str, capture_method: &str) -> Result<Vec<&'static str>, Refusal> {
        let (allowed, excluded) = ("allowed_payment_method_types", "excluded_payment_method_types");
        let automatic = "automatic_payment_methods[enabled]";
        let selectors = [
            (allowed, form.list(allowed).is_some()),
            (excluded, form.list(excluded).is_some()),
            (automatic, form.get(automatic).is_some()),
        ];
        let mut named = selectors.iter().filter(|(_, is_named)| *is_named);
        if let (Some((one, _)), Some((other, _))) = (named.next(), named.next())
            && *one == allowed
        {
            let why = format!("You may only specify one of these parameters: {one}, {other}.");
            return Err(Refusal::invalid("parameters_exclusive", why).about(one));
        }
        let lists = [form.list(allowed), form.list(excluded)];
        let mut listed = lists.iter().flatten().flatten();
        if let Some(unknown) = listed.find(|name| MethodType::find(name).is_none()) {
            let why = format!("The payment method type {unknown} is invalid, or unknown to the stand-in.");
            return Err(Refusal::new(400, why).about(allowed));
        }
        let [allowed, excluded] = lists;
        let types = METHOD_TYPES.iter().filter(|kind| {
            let is_in = |list: &Vec<&str>| list.contains(&kind.name);
            self.methods.iter().any(|method| method == kind.name)
                && kind.fits(currency, capture_method)
                && allowed.as_ref().is_none_or(is_in)
                && !excluded.as_ref().is_some_and(is_in)
        });
        let types: Vec<&str> = types.map(|kind| kind.name).collect();
        if !types.is_empty() {
            Ok(types)
        } else {
            let why = "No valid payment method types for this PaymentIntent.";
            Err(Refusal::invalid("payment_intent_invalid_parameter", why))
        }
    }

    pub(crate) fn create_intent(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let form = request.form;
        let is_confirmed = form.get("confirm") == Some("true");
        let only_confirmed = ["return_url", "mandate_data[customer_acceptance][type]"];
        let only_confirmed = only_confirmed.into_iter().find(|name| form.get(name).is_some());
        if let Some(name) = only_confirmed.filter(|_| !is_confirmed) {
            let why = format!("The parameter `{name}` can only be used with `confirm=true`.");
            return Err(Refusal::new(400, why).about(name));
        }
        let amount = form.get("amount").and_then(|amount| amount.parse().ok());
        let amount = amount.expect("it is required and an integer");
        let currency = form.get("currency").unwrap_or_default().to_owned();
        amounts::check(amount, &currency)?;
        let ways = ["automatic", "automatic_async", "manual"];
        let capture_method = choice(form, "capture_method", &ways, "automatic_async")?;
        let mut reserving = Vec::new();
        for kind in &METHOD_TYPES {
            let option = format!("payment_method_options[{}][capture_method]", kind.name);
            if form.get(&option).is_some() {
                choice(form, &option, &["manual"], "")?;
                reserving.push(kind.name);
            }
        }
        let allowed = form.list("allowed_payment_method_types");
        let intent = Intent {
            id: self.new_id("pi"),
            amount,
            types: self.types_for(form, &currency, &capture_method)?,
            currency,
            status: "requires_payment_method",
            capture_method,
            reserving,
            metadata: form.map("metadata"),
            charge: None,
            method: None,
            last_error: Value::Null,
            next_action: Value::Null,
            allowed: allowed.map(|types| types.into_iter().map(str::to_owned).collect()),
            canceled_at: None,
            cancellation_reason: None,
            created: self.now_s,
        };
        let id = intent.id.clone();
        let method = if is_confirmed {
            Some(self.method_for(&intent, form)?)
        } else {
            None
        };
        // Also if the payment is confirmed at once.
        self.report("payment_intent.created", self.intent_json(&intent));
        self.intents.push(intent);
        if let Some(method) = method {
            self.attempt(self.intents.len() - 1, method)?;
        }
        Ok(self.intent_json(self.intent(&id)?))
    }

    pub(crate) fn retrieve_intent(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        Ok(self.intent_json(self.intent(request.id)?))
    }

    pub(crate) fn list_intents(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let intents = self.intents.iter().rev();
        let objects = intents.map(|intent| (intent.id.as_str(), intent.created, self.intent_json(intent)));
        page("payment_intents", objects.collect(), request.form)
    }

    pub(crate) fn capture_intent(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let at = self.position(request.id)?;
        let intent = &self.intents[at];
        let object = self.intent_json(intent);
        if intent.status != "requires_capture" {
            return Err(unexpected_state(intent, object, "captured"));
        }
        if self.now_s > intent.created + CAPTURE_WITHIN_S {
            self.end(at, "automatic");
            let why = "The charge can't be captured because the authorization has expired.";
            return Err(Refusal::invalid("charge_expired_for_capture", why));
        }
        let amount = request.form.get("amount_to_capture");
        let amount = amount.and_then(|amount| amount.parse().ok());
        let amount: u64 = amount.unwrap_or(intent.amount);
        if amount == 0 || amount > intent.amount {
            let why = "The amount must be between 1 and what was authorized.";
            return Err(Refusal::invalid("amount_too_large", why).about("amount_to_capture"));
        }
        self.take_money(at, amount);
        Ok(self.intent_json(&self.intents[at]))
    }

    pub(crate) fn cancel_intent(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let form = request.form;
        let reasons = ["duplicate", "fraudulent", "requested_by_customer", "abandoned"];
        let reason = match form.get("cancellation_reason") {
            Some(_) => Some(choice(form, "cancellation_reason", &reasons, "")?),
            None => None,
        };
        let at = self.position(request.id)?;
        let intent = &self.intents[at];
        let is_delayed = intent.method.as_ref().is_some_and(|it| it.kind == "sepa_debit");
        if matches!(intent.status, "succeeded" | "canceled") || (intent.status == "processing" && !is_delayed) {
            let object = self.intent_json(intent);
            return Err(unexpected_state(intent, object, "canceled"));
        }
        self.end(at, reason.as_deref().unwrap_or_default());
        Ok(self.intent_json(&self.intents[at]))
    }

    /// The bank releases money that is reserved for too long.
    pub fn expire_authorization(&mut self, payment: &str) {
        let found = self.intents.iter().position(|intent| intent.id == payment);
        if let Some(at) = found.filter(|at| self.intents[*at].status == "requires_capture") {
            self.end(at, "automatic");
        }
    }

    fn end(&mut self, at: usize, reason: &str) {
        let now_s = self.now_s;
        let intent = &mut self.intents[at];
        intent.status = "canceled";
        intent.next_action = Value::Null;
        intent.canceled_at = Some(now_s);
        intent.cancellation_reason = (!reason.is_empty()).then(|| reason.to_owned());
        self.report_intent("payment_intent.canceled", at);
    }

    pub(crate) fn report_intent(&mut self, kind: &'static str, at: usize) {
        let object = self.intent_json(&self.intents[at]);
        self.report(kind, object);
    }

    pub(crate) fn intent_json(&self, intent: &Intent) -> Value {
        let captured = intent.charge.as_ref().map_or(0, |charge| charge.amount_captured);
        let is_reserved = intent.status == "requires_capture";
        json!({
            "id": intent.id, "object": "payment_intent", "allowed_payment_method_types": intent.allowed,
            "amount": intent.amount, "amount_capturable": if is_reserved { intent.amount } else { 0 },
            "amount_received": captured, "canceled_at": intent.canceled_at,
            "cancellation_reason": intent.cancellation_reason, "capture_method": intent.capture_method,
            "client_secret": intent.client_secret(), "confirmation_method": "automatic", "created": intent.created,
            "currency": intent.currency, "customer": null, "description": null, "last_payment_error": intent.last_error,
            "latest_charge": intent.charge.as_ref().map(|charge| &charge.id), "livemode": LIVE_MODE,
            "metadata": intent.metadata, "next_action": intent.next_action,
            "payment_method": match intent.status {
                "requires_payment_method" => None,
                _ => intent.method.as_ref().map(|method| &method.id),
            },
            "payment_method_types": intent.types, "processing": null, "status": intent.status,
        })
    }
}

/// A part of a list of objects (id, time, JSON), the newest first.
pub(crate) fn page(name: &str, objects: Vec<(&str, u64, Value)>, form: &Form) -> Result<Value, Refusal> {
    let number = |name: &str| form.get(name).and_then(|number| number.parse::<u64>().ok());
    let limit = number("limit").unwrap_or(10);
    if !(1..=100).contains(&limit) {
        let why = "This value must be between 1 and 100.";
        return Err(Refusal::parameter("parameter_invalid_integer", "limit", why));
    }
    let mut from = 0;
    if let Some(after) = form.get("starting_after") {
        let at = objects.iter().position(|(id, ..)| *id == after);
        let at = at.ok_or_else(|| Refusal::missing(name, "starting_after", after))?;
        from = at + 1;
    }
    let is_in = |created: u64| {
        number("created[gte]").is_none_or(|bound| created >= bound)
            && number("created[gt]").is_none_or(|bound| created > bound)
            && number("created[lte]").is_none_or(|bound| created <= bound)
            && number("created[lt]").is_none_or(|bound| created < bound)
    };
    let limit = usize::try_from(limit).expect("at most 100");
    let found = objects.into_iter().skip(from);
    let found = found.filter(|(_, created, _)| is_in(*created));
    let mut found: Vec<Value> = found.map(|(.., object)| object).take(limit + 1).collect();
    let has_more = found.len() > limit;
    found.truncate(limit);
    let mut list = crate::account::list(name, found);
    list["has_more"] = json!(has_more);
    Ok(list)
}
