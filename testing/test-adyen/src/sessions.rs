//! Sessions of the Hosted Checkout, and the buyers who pay them.

use serde_json::{Value, json};

use crate::account::iso_time;
use crate::api::{Refusal, allowed_methods, amount_of, reference_of};
use crate::{Account, Event, Payment, State};

/// The fields of a session that the guide to Hosted Checkout requires beyond those of the OpenAPI file.
pub const HOSTED_FIELDS: &[&str] = &["themeId", "countryCode", "shopperEmail", "shopperReference"];

/// A payment method of the account.
pub(crate) struct Method {
    pub(crate) kind: &'static str,
    /// The only country in which it is offered.
    pub(crate) country: Option<&'static str>,
    has_separate_capture: bool,
}

#[rustfmt::skip] // it is a table
pub(crate) const METHODS: [Method; 6] = [
    Method { kind: "scheme", country: None, has_separate_capture: true },
    Method { kind: "paypal", country: None, has_separate_capture: true },
    Method { kind: "twint", country: Some("CH"), has_separate_capture: true },
    Method { kind: "ideal", country: Some("NL"), has_separate_capture: false },
    Method { kind: "bcmc", country: Some("BE"), has_separate_capture: false },
    Method { kind: "blik", country: Some("PL"), has_separate_capture: false },
];
/// Webhooks name a card's brand instead of the type `scheme`.
const BRANDS: [&str; 3] = ["visa", "mc", "amex"];
const HOUR_MS: u64 = 3_600_000;

#[derive(Clone, Debug)]
pub struct Session {
    pub id: String,
    pub url: String,
    /// The merchant reference.
    pub reference: String,
    pub value: u64,
    pub currency: String,
    pub expires_ms: u64,
    /// The types that its page offers.
    pub methods: Vec<String>,
    pub return_url: String,
    pub is_paid: bool,
    /// The body of the request that has opened it.
    pub request: Value,
    is_captured_manually: bool,
}

/// A successful payment, as its buyer sees it.
#[derive(Clone, Debug)]
pub struct Paid {
    /// The PSP reference.
    pub payment: String,
    /// The parameter `sessionResult`, decoded.
    pub result: String,
    /// The address to which the page sends the buyer.
    pub return_url: String,
}

/// Real ones are longer, and also contain characters that have to be encoded.
fn result_of(session: &str) -> String {
    format!("Ab02b4c0!{session}+/=")
}

impl Account {
    pub fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    pub fn session(&self, id_or_url: &str) -> Option<&Session> {
        let id = id_or_url.rsplit('/').next()?;
        let session = self.sessions.get(*self.positions.get(id)?);
        session.filter(|it| it.id == id)
    }

    pub(crate) fn open_session(&mut self, body: &Value) -> Result<Value, Refusal> {
        let ((value, currency), reference) = (amount_of(body)?, reference_of(body)?);
        if reference.is_empty() {
            return Err(Refusal(422, "130", "Reference Missing"));
        }
        let is_missing = |field: &&str| body[*field].as_str().is_none_or(str::is_empty);
        if self.required_session_fields.iter().any(is_missing) {
            return Err(Refusal(422, "702", "A required field is not provided."));
        }
        let return_url = body["returnUrl"].as_str();
        let return_url = return_url.filter(|it| it.contains("://"));
        let return_url = return_url.ok_or(Refusal(422, "14_030", "Return URL is missing."))?;
        let expires_ms = match body["expiresAt"].as_str() {
            Some(text) => text
                .parse()
                .map_or(0, |it: jiff::Timestamp| it.as_millisecond().unsigned_abs()),
            None => self.now_ms + HOUR_MS,
        };
        if !(self.now_ms + 1..=self.now_ms + 24 * HOUR_MS).contains(&expires_ms) {
            return Err(Refusal(422, "702", "Field 'expiresAt' is not valid."));
        }
        let id = format!("CS{}", self.new_reference());
        let url = format!("{}/hosted/{id}", self.page_url);
        let mut answer = body.clone();
        (answer["id"], answer["expiresAt"]) = (json!(id), json!(iso_time(expires_ms)));
        if body["mode"] == "hosted" {
            answer["url"] = json!(url);
        } else {
            answer["sessionData"] = json!("Ab02b4c0!data");
        }
        self.positions.insert(id.clone(), self.sessions.len());
        let methods = allowed_methods(body).into_iter();
        self.sessions.push(Session {
            id,
            url,
            reference: reference.to_owned(),
            value,
            currency: currency.to_owned(),
            expires_ms,
            methods: methods.map(str::to_owned).collect(),
            return_url: return_url.to_owned(),
            is_paid: false,
            request: body.clone(),
            is_captured_manually: body["additionalData"]["manualCapture"] == "true",
        });
        Ok(answer)
    }

    pub(crate) fn session_result(&self, id: &str, query: &str) -> Result<Value, Refusal> {
        let mut query = form_urlencoded::parse(query.as_bytes());
        let is_right = query.any(|(name, value)| name == "sessionResult" && value == result_of(id));
        match self.session(id).filter(|it| it.is_paid && is_right) {
            Some(it) => Ok(json!({"id": id, "status": "completed", "reference": it.reference})),
            None => Err(Refusal(422, "702", "Field 'sessionResult' is not valid.")),
        }
    }

    /// The buyer pays on a session's page. `method` is a card's brand such as `visa`, or a type such as `ideal`.
    ///
    /// # Errors
    /// Why the page does not allow it.
    pub fn pay(&mut self, id_or_url: &str, method: &str) -> Result<Paid, String> {
        self.open_page(id_or_url)?;
        self.pay_anyway(id_or_url, method)
    }

    /// The buyer's bank refuses a payment. The page stays open.
    ///
    /// # Errors
    /// Why the page does not allow the attempt.
    pub fn refuse(&mut self, id_or_url: &str, method: &str) -> Result<(), String> {
        self.open_page(id_or_url)?;
        let refused = self.new_payment(id_or_url, method)?;
        let event = Event::of(&refused, "AUTHORISATION", self.now_ms);
        self.events.push(event.refused("Not enough balance"));
        Ok(())
    }

    /// A payment that began in time succeeds after the session has expired, or after another one.
    ///
    /// # Errors
    /// The session does not exist, or lacks the method.
    pub fn pay_anyway(&mut self, id_or_url: &str, method: &str) -> Result<Paid, String> {
        let payment = self.new_payment(id_or_url, method)?;
        let session = &mut self.sessions[self.positions[&payment.session]];
        session.is_paid = true;
        let result = result_of(&session.id);
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("sessionId", &session.id), ("sessionResult", &result)])
            .finish();
        let separator = ["?", "&"][usize::from(session.return_url.contains('?'))];
        let paid = Paid {
            payment: payment.reference.clone(),
            result,
            return_url: format!("{}{separator}{query}", session.return_url),
        };
        let is_at_once = |it: &Method| it.kind == method && !it.has_separate_capture;
        let is_reserved = session.is_captured_manually && !METHODS.iter().any(is_at_once);
        let at = self.payments.len();
        let event = Event::of(&payment, "AUTHORISATION", self.now_ms);
        self.events.push(event);
        self.positions.insert(payment.reference.clone(), at);
        self.payments.push(payment);
        // An automatic capture has no webhook.
        if !is_reserved {
            let capture = self.new_reference();
            self.take_money(at, &capture, "");
        }
        Ok(paid)
    }

    fn open_page(&self, id_or_url: &str) -> Result<(), String> {
        match self.session(id_or_url).ok_or("no such session")? {
            it if it.is_paid => Err("the session is completed".to_owned()),
            it if it.expires_ms <= self.now_ms => Err("the session has expired".to_owned()),
            _ => Ok(()),
        }
    }

    fn new_payment(&mut self, id_or_url: &str, method: &str) -> Result<Payment, String> {
        let session = self.session(id_or_url).ok_or("no such session")?.clone();
        let kind = if BRANDS.contains(&method) { "scheme" } else { method };
        if !session.methods.iter().any(|it| it == kind) {
            return Err(format!("the page does not offer {method}"));
        }
        Ok(Payment {
            reference: self.new_reference(),
            session: session.id,
            merchant_reference: session.reference,
            method: method.to_owned(),
            value: session.value,
            currency: session.currency,
            created_ms: self.now_ms,
            state: State::Authorised,
            refunds: Vec::new(),
            refused_refunds: Vec::new(),
            chargebacks: Vec::new(),
            capture: Default::default(),
            last_event_ms: self.now_ms,
        })
    }
}
