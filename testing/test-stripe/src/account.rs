//! An account at Stripe: what every call goes through.

use std::collections::{BTreeMap, VecDeque};

use serde_json::{Value, json};

use crate::endpoints::{Endpoint, Request};
use crate::form::Form;
use crate::idempotency::Stored;
use crate::intents::Intent;
use crate::methods::{Behaviour, PaymentMethod};
use crate::refunds::Refund;
use crate::refusal::Refusal;
use crate::rights::{Key, Rights};
use crate::tokens::Token;
use crate::{Answer, Call, Event, LIVE_MODE, WebhookEndpoint};

/// An account, with everything that happened in it.
#[derive(Clone, Debug)]
pub struct Account {
    pub(crate) id: String,
    pub(crate) keys: Vec<Key>,
    /// Seconds since the Unix epoch; the owner of the account advances it.
    pub now_s: u64,
    /// Types of payment methods that are switched on in the dashboard.
    pub methods: Vec<String>,
    /// Whether Stripe has approved the account.
    pub charges_enabled: bool,
    /// The currency of the account's bank account.
    pub settlement_currency: String,
    pub webhook_endpoints: Vec<WebhookEndpoint>,
    /// Registered payment method domains, on which all wallets are active.
    pub domains: Vec<String>,
    /// For the next payments, whatever their methods are.
    pub next_behaviours: VecDeque<Behaviour>,
    /// Whether `amount_refunded` still contains refunds that have failed. Stripe does not document it.
    pub failed_refunds_count: bool,
    /// Number of next calls that are refused with status 429.
    pub refused_calls: u32,
    pub keeps_calls: bool,
    /// All calls, with their answers.
    pub calls: Vec<(Call, Answer)>,
    pub(crate) intents: Vec<Intent>,
    pub(crate) refunds: Vec<Refund>,
    pub(crate) disputes: Vec<Value>,
    pub(crate) methods_made: BTreeMap<String, PaymentMethod>,
    pub(crate) tokens: BTreeMap<String, Token>,
    /// The answers to their creation, by id.
    pub(crate) pii_tokens: BTreeMap<String, Value>,
    pub(crate) stored: BTreeMap<String, Stored>,
    pub(crate) events: Vec<Event>,
    /// Of the latest call.
    pub(crate) version: String,
    ids: u64,
}

impl Account {
    /// An account with a secret and a publishable key, in which cards are switched on.
    pub fn new(secret_key: &str, publishable_key: &str) -> Self {
        let key = |text: &str, rights| Key {
            text: text.to_owned(),
            rights,
            is_expired: false,
        };
        Self {
            id: "acct_standin".to_owned(),
            keys: vec![key(secret_key, Rights::All), key(publishable_key, Rights::Publishable)],
            now_s: 1_800_000_000,
            methods: vec!["card".to_owned()],
            charges_enabled: true,
            settlement_currency: "eur".to_owned(),
            webhook_endpoints: Vec::new(),
            domains: Vec::new(),
            next_behaviours: VecDeque::new(),
            failed_refunds_count: false,
            refused_calls: 0,
            keeps_calls: true,
            calls: Vec::new(),
            intents: Vec::new(),
            refunds: Vec::new(),
            disputes: Vec::new(),
            methods_made: BTreeMap::new(),
            tokens: BTreeMap::new(),
            pii_tokens: BTreeMap::new(),
            stored: BTreeMap::new(),
            events: Vec::new(),
            version: String::new(),
            ids: 0,
        }
    }

    /// Adds a restricted key with rights such as `payment_intent_write`.
    pub fn add_restricted_key(&mut self, key: &str, rights: &[&str]) {
        let rights = rights.iter().map(ToString::to_string).collect();
        self.keys.push(Key {
            text: key.to_owned(),
            rights: Rights::Only(rights),
            is_expired: false,
        });
    }

    pub fn expire_key(&mut self, key: &str) {
        for known in self.keys.iter_mut().filter(|known| known.text == key) {
            known.is_expired = true;
        }
    }

    pub(crate) fn new_id(&mut self, kind: &str) -> String {
        self.ids += 1;
        format!("{kind}_{:014}", self.ids)
    }

    /// Carries out a call, or refuses it.
    pub fn answer(&mut self, call: &Call) -> Answer {
        let answer = self.begin(call).unwrap_or_else(|refusal| refusal.answer());
        if self.keeps_calls {
            self.calls.push((call.clone(), answer.clone()));
        }
        answer
    }

    fn begin(&mut self, call: &Call) -> Result<Answer, Refusal> {
        let key = self.key_of(call)?;
        self.version = version_of(call)?;
        if self.refused_calls > 0 {
            self.refused_calls -= 1;
            let why = "Request rate limit exceeded.";
            let mut answer = Refusal::new(429, why).with_code("rate_limit").answer();
            let reason = ("Stripe-Rate-Limited-Reason", "endpoint-rate".to_owned());
            answer.headers.push(reason);
            return Ok(answer);
        }
        let (endpoint, id) = Endpoint::of(&call.method, &call.path).ok_or_else(|| {
            let why = format!("Unrecognized request URL ({}: {})", call.method, call.path);
            Refusal::new(404, why)
        })?;
        let is_publishable = key.rights == Rights::Publishable;
        let needs_secret = is_publishable && endpoint.knows("client_secret");
        let is_open = needs_secret || (is_publishable && endpoint.right == "token_write");
        if !is_open {
            self.check_right(&key, endpoint.right)?;
        }
        self.once(call, |account| {
            let form = endpoint.read(call)?;
            if needs_secret {
                account.check_client_secret(id, &form)?;
            }
            let mut object = (endpoint.carry_out)(account, &Request { id, form: &form })?;
            account.expand(&key, &mut object, &form)?;
            Ok(object)
        })
    }

    /// Stripe's answer to `GET /v1/account`.
    pub(crate) fn describe(&mut self, _: &Request<'_>) -> Result<Value, Refusal> {
        Ok(json!({
            "id": self.id, "object": "account", "country": "DE", "default_currency": self.settlement_currency,
            "charges_enabled": self.charges_enabled, "details_submitted": true, "payouts_enabled": true,
            "email": "office@theatre.example", "type": "standard",
            "settings": { "dashboard": { "display_name": "Theatre", "timezone": "Europe/Berlin" } },
        }))
    }

    pub(crate) fn balance(&mut self, _: &Request<'_>) -> Result<Value, Refusal> {
        let currency = &self.settlement_currency;
        let none = json!([{ "amount": 0, "currency": currency, "source_types": { "card": 0 } }]);
        Ok(json!({ "object": "balance", "available": none, "pending": none, "livemode": LIVE_MODE }))
    }

    pub(crate) fn list_domains(&mut self, request: &Request<'_>) -> Result<Value, Refusal> {
        let wanted = request.form.get("domain_name");
        let domains = self
            .domains
            .iter()
            .filter(|name| wanted.is_none_or(|it| it == name.as_str()));
        let domains = domains.map(|name| {
            json!({
                "id": format!("pmd_{name}"), "object": "payment_method_domain", "domain_name": name, "enabled": true,
                "apple_pay": { "status": "active" }, "google_pay": { "status": "active" }, "livemode": LIVE_MODE,
            })
        });
        Ok(list("payment_method_domains", domains.collect()))
    }

    pub(crate) fn list_configurations(&mut self, _: &Request<'_>) -> Result<Value, Refusal> {
        let mut configuration = json!({
            "id": "pmc_standin", "object": "payment_method_configuration", "active": true, "application": null,
            "is_default": true, "livemode": LIVE_MODE, "name": "Default", "parent": null,
        });
        for known in &crate::methods::METHOD_TYPES {
            let is_on = self.methods.iter().any(|method| method == known.name);
            let value = if is_on { "on" } else { "off" };
            configuration[known.name] = json!({
                "available": is_on && self.charges_enabled,
                "display_preference": { "overridable": null, "preference": value, "value": value },
            });
        }
        Ok(list("payment_method_configurations", vec![configuration]))
    }
}

/// A list that fits on one page.
pub(crate) fn list(name: &str, objects: Vec<Value>) -> Value {
    json!({ "object": "list", "url": format!("/v1/{name}"), "has_more": false, "data": objects })
}

/// `2026-09-30.endive`. Without the header Stripe would use the version that the account has had first.
fn version_of(call: &Call) -> Result<String, Refusal> {
    let version = call.header("stripe-version");
    let (date, name) = version.split_once('.').unwrap_or_default();
    let is_date = date.len() == 10 && date.starts_with("20");
    if is_date && date >= "2026-09-30" && name.bytes().all(|byte| byte.is_ascii_lowercase()) {
        Ok(version.to_owned())
    } else {
        let why = format!("Invalid Stripe API version: {version}");
        Err(Refusal::new(400, why))
    }
}

impl Account {
    /// A publishable key sees only payments whose secret it has.
    fn check_client_secret(&self, id: &str, form: &Form) -> Result<(), Refusal> {
        let secret = form.get("client_secret").ok_or_else(|| {
            let why = "Missing required param: client_secret.";
            Refusal::parameter("parameter_missing", "client_secret", why)
        })?;
        let intent = self.intent(id)?;
        if intent.client_secret() == secret {
            Ok(())
        } else {
            let why = "The client_secret provided does not match.";
            Err(Refusal::invalid("payment_intent_invalid_parameter", why).about("client_secret"))
        }
    }
}
