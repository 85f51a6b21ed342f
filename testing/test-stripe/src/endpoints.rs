//! The part of Stripe's API that the stand-in has. The contract test of `payments` checks every row against the types
//! of Stripe's client.

use serde_json::Value;

use crate::form::Form;
use crate::refusal::Refusal;
use crate::{Account, Call};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Text,
    Integer,
    Boolean,
    /// `name[]`, or `name[0]`.
    List,
    /// `name[anything]`
    Map,
}

/// A parameter's name, for example `payment_method_data[type]`, and what its value is.
pub type Parameter = (&'static str, Kind);

pub struct Endpoint {
    pub method: &'static str,
    /// `{}` stands for an id.
    pub path: &'static str,
    /// What a restricted key needs. A publishable key can create tokens, and use endpoints that know `client_secret`.
    pub right: &'static str,
    pub required: &'static [&'static str],
    pub parameters: &'static [Parameter],
    pub(crate) carry_out: fn(&mut Account, &Request<'_>) -> Result<Value, Refusal>,
}

/// A call whose parameters are known.
pub(crate) struct Request<'a> {
    /// From the path; empty if it has none.
    pub(crate) id: &'a str,
    pub(crate) form: &'a Form,
}

/// Parameters that earlier versions knew, and the error that has replaced them.
pub const REMOVED: [(&str, &str); 1] = [("payment_method_types", "payment_method_types_no_longer_supported")];

const EXPAND: Parameter = ("expand", Kind::List);
const PAGE: [Parameter; 3] = [
    ("ending_before", Kind::Text),
    ("limit", Kind::Integer),
    ("starting_after", Kind::Text),
];
const CREATED: [Parameter; 4] = [
    ("created[gt]", Kind::Integer),
    ("created[gte]", Kind::Integer),
    ("created[lt]", Kind::Integer),
    ("created[lte]", Kind::Integer),
];

pub const ENDPOINTS: [Endpoint; 22] = [
    Endpoint {
        method: "POST",
        path: "/v1/payment_intents",
        right: "payment_intent_write",
        required: &["amount", "currency"],
        parameters: &[
            ("allowed_payment_method_types", Kind::List),
            ("amount", Kind::Integer),
            ("automatic_payment_methods[allow_redirects]", Kind::Text),
            ("automatic_payment_methods[enabled]", Kind::Boolean),
            ("capture_method", Kind::Text),
            ("confirm", Kind::Boolean),
            ("confirmation_token", Kind::Text),
            ("currency", Kind::Text),
            ("description", Kind::Text),
            ("excluded_payment_method_types", Kind::List),
            EXPAND,
            ("mandate_data[customer_acceptance][type]", Kind::Text),
            ("mandate_data[customer_acceptance][online][ip_address]", Kind::Text),
            ("mandate_data[customer_acceptance][online][user_agent]", Kind::Text),
            ("metadata", Kind::Map),
            ("payment_method", Kind::Text),
            ("payment_method_options[card][capture_method]", Kind::Text),
            ("payment_method_options[klarna][capture_method]", Kind::Text),
            ("payment_method_options[link][capture_method]", Kind::Text),
            ("payment_method_options[paypal][capture_method]", Kind::Text),
            ("return_url", Kind::Text),
            ("statement_descriptor_suffix", Kind::Text),
            ("use_stripe_sdk", Kind::Boolean),
        ],
        carry_out: Account::create_intent,
    },
    Endpoint {
        method: "GET",
        path: "/v1/payment_intents",
        right: "payment_intent_read",
        required: &[],
        parameters: &[
            CREATED[0], CREATED[1], CREATED[2], CREATED[3], EXPAND, PAGE[0], PAGE[1], PAGE[2],
        ],
        carry_out: Account::list_intents,
    },
    Endpoint {
        method: "GET",
        path: "/v1/payment_intents/{}",
        right: "payment_intent_read",
        required: &[],
        parameters: &[("client_secret", Kind::Text), EXPAND],
        carry_out: Account::retrieve_intent,
    },
    Endpoint {
        method: "POST",
        path: "/v1/payment_intents/{}/capture",
        right: "payment_intent_write",
        required: &[],
        parameters: &[("amount_to_capture", Kind::Integer), EXPAND],
        carry_out: Account::capture_intent,
    },
    Endpoint {
        method: "POST",
        path: "/v1/payment_intents/{}/cancel",
        right: "payment_intent_write",
        required: &[],
        parameters: &[("cancellation_reason", Kind::Text), EXPAND],
        carry_out: Account::cancel_intent,
    },
    Endpoint {
        method: "POST",
        path: "/v1/refunds",
        right: "charge_write",
        required: &[],
        parameters: &[
            ("amount", Kind::Integer),
            ("charge", Kind::Text),
            EXPAND,
            ("metadata", Kind::Map),
            ("payment_intent", Kind::Text),
            ("reason", Kind::Text),
        ],
        carry_out: Account::create_refund,
    },
    Endpoint {
        method: "GET",
        path: "/v1/refunds",
        right: "charge_read",
        required: &[],
        parameters: &[
            ("charge", Kind::Text),
            CREATED[0],
            CREATED[1],
            CREATED[2],
            CREATED[3],
            EXPAND,
            ("payment_intent", Kind::Text),
            PAGE[0],
            PAGE[1],
            PAGE[2],
        ],
        carry_out: Account::list_refunds,
    },
    retrieve("/v1/refunds/{}", "charge_read", Account::retrieve_refund),
    retrieve("/v1/charges/{}", "charge_read", Account::retrieve_charge),
    retrieve(
        "/v1/payment_methods/{}",
        "payment_method_read",
        Account::retrieve_method,
    ),
    retrieve(
        "/v1/confirmation_tokens/{}",
        "confirmation_token_read",
        Account::retrieve_token,
    ),
    Endpoint {
        method: "POST",
        path: "/v1/test_helpers/confirmation_tokens",
        right: "confirmation_token_client_write",
        required: &[],
        parameters: &[
            EXPAND,
            ("payment_method", Kind::Text),
            ("payment_method_data[type]", Kind::Text),
            ("payment_method_data[sepa_debit][iban]", Kind::Text),
            ("return_url", Kind::Text),
        ],
        carry_out: Account::create_token,
    },
    Endpoint {
        method: "POST",
        path: "/v1/tokens",
        right: "token_write",
        required: &["pii[id_number]"],
        parameters: &[("pii[id_number]", Kind::Text)],
        carry_out: Account::create_pii_token,
    },
    retrieve("/v1/tokens/{}", "token_read", Account::retrieve_pii_token),
    retrieve("/v1/account", "connected_account_read", Account::describe),
    retrieve("/v1/balance", "balance_read", Account::balance),
    Endpoint {
        method: "GET",
        path: "/v1/payment_method_configurations",
        right: "payment_method_configurations_read",
        required: &[],
        parameters: &[EXPAND, PAGE[0], PAGE[1], PAGE[2]],
        carry_out: Account::list_configurations,
    },
    Endpoint {
        method: "GET",
        path: "/v1/webhook_endpoints",
        right: "webhook_read",
        required: &[],
        parameters: &[EXPAND, PAGE[0], PAGE[1], PAGE[2]],
        carry_out: Account::list_endpoints,
    },
    Endpoint {
        method: "POST",
        path: "/v1/webhook_endpoints",
        right: "webhook_write",
        required: &["url"],
        parameters: &[
            ("api_version", Kind::Text),
            ("description", Kind::Text),
            ("enabled_events", Kind::List),
            ("metadata", Kind::Map),
            ("url", Kind::Text),
        ],
        carry_out: Account::create_endpoint,
    },
    Endpoint {
        method: "DELETE",
        path: "/v1/webhook_endpoints/{}",
        right: "webhook_write",
        required: &[],
        parameters: &[],
        carry_out: Account::delete_endpoint,
    },
    Endpoint {
        method: "GET",
        path: "/v1/disputes",
        right: "dispute_read",
        required: &[],
        parameters: &[EXPAND, ("payment_intent", Kind::Text), PAGE[0], PAGE[1], PAGE[2]],
        carry_out: Account::list_disputes,
    },
    Endpoint {
        method: "GET",
        path: "/v1/payment_method_domains",
        right: "payment_method_domain_read",
        required: &[],
        parameters: &[("domain_name", Kind::Text), EXPAND, PAGE[0], PAGE[1], PAGE[2]],
        carry_out: Account::list_domains,
    },
];

const fn retrieve(
    path: &'static str,
    right: &'static str,
    carry_out: fn(&mut Account, &Request<'_>) -> Result<Value, Refusal>,
) -> Endpoint {
    Endpoint {
        method: "GET",
        path,
        right,
        required: &[],
        parameters: &[EXPAND],
        carry_out,
    }
}

impl Endpoint {
    /// The endpoint of a call, and the id in its path.
    pub fn of<'a>(method: &str, path: &'a str) -> Option<(&'static Self, &'a str)> {
        let path = path.split('?').next().unwrap_or_default();
        ENDPOINTS.iter().find_map(|endpoint| {
            let id = endpoint.id_in(path)?;
            (endpoint.method == method).then_some((endpoint, id))
        })
    }

    fn id_in<'a>(&self, path: &'a str) -> Option<&'a str> {
        let Some((before, after)) = self.path.split_once("{}") else {
            return (self.path == path).then_some("");
        };
        let id = path.strip_prefix(before)?.strip_suffix(after)?;
        (!id.is_empty() && !id.contains('/')).then_some(id)
    }

    pub(crate) fn knows(&self, parameter: &str) -> bool {
        self.kind_of(parameter).is_some()
    }

    fn kind_of(&self, name: &str) -> Option<Kind> {
        let parent = name.split_once('[').map_or(name, |(parent, _)| parent);
        let mut known = self.parameters.iter();
        let (_, kind) = known.find(|(known, kind)| match kind {
            Kind::List => name.strip_suffix("[]") == Some(known),
            Kind::Map => name != parent && parent == *known,
            Kind::Text | Kind::Integer | Kind::Boolean => name == *known,
        })?;
        Some(*kind)
    }

    /// Reads a call's parameters and refuses unknown, removed, missing and malformed ones.
    pub(crate) fn read(&self, call: &Call) -> Result<Form, Refusal> {
        let query = call.path.split_once('?').map_or("", |(_, query)| query);
        let form = Form::of_call(match self.method {
            "GET" => query,
            _ => &call.body,
        })?;
        for name in form.names() {
            let top = name.split('[').next().unwrap_or_default();
            if let Some((_, code)) = REMOVED.iter().find(|(removed, _)| *removed == top) {
                let why = format!("`{top}` cannot be set any more. Use `allowed_{top}`.");
                // Stripe stores this answer under the idempotency key.
                return Err(Refusal::invalid(code, why).about(top));
            }
            let value = form.get(&name).unwrap_or_default();
            let is_valid = match self.kind_of(&name) {
                None => {
                    let why = format!("Received unknown parameter: {name}");
                    return Err(Refusal::parameter("parameter_unknown", &name, why));
                }
                Some(Kind::Integer) => value.parse::<u64>().is_ok(),
                Some(Kind::Boolean) => matches!(value, "true" | "false"),
                Some(Kind::Text) => !value.is_empty(),
                Some(Kind::List | Kind::Map) => true,
            };
            if !is_valid {
                let code = match self.kind_of(&name) {
                    Some(Kind::Integer) => "parameter_invalid_integer",
                    _ => "parameter_invalid_empty",
                };
                let why = format!("Invalid value for {name}: {value}");
                return Err(Refusal::parameter(code, &name, why));
            }
        }
        let missing = self.required.iter().find(|name| form.get(name).is_none());
        if let Some(name) = missing {
            let why = format!("Missing required param: {name}.");
            return Err(Refusal::parameter("parameter_missing", name, why));
        }
        Ok(form)
    }
}
