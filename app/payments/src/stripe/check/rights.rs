//! Rights of restricted keys, by the names that Stripe's dashboard shows
//! (<https://docs.stripe.com/keys/permissions-reference>).

use serde_json::Value;

/// For each permission, its code without `_read` or `_write`, and its name in Stripe's dashboard.
const RESOURCES: [(&str, &str); 12] = [
    ("balance", "Balance"),
    ("balance_transaction_source", "Balance Transaction Sources"),
    ("charge", "Charges and Refunds"),
    ("confirmation_token", "Confirmation Tokens"),
    ("connected_account", "Accounts"),
    ("dispute", "Payment Disputes"),
    ("payment_intent", "Payment Intents"),
    ("payment_method", "Payment Methods"),
    ("payment_method_configurations", "Payment Method Configurations"),
    ("payment_method_domain", "Payment Method Domains"),
    ("token", "Tokens"),
    ("webhook", "Webhook Endpoints"),
];

/// A permission's name as Stripe's dashboard shows it: `charge_write` becomes "the right Charges and Refunds (write)".
pub(super) fn dashboard_name(right: &str) -> String {
    let (resource, access) = right.rsplit_once('_').unwrap_or((right, ""));
    let known = RESOURCES.iter().find(|(code, _)| *code == resource);
    let name = known.map_or(resource, |(_, name)| name);
    format!("the right {name} ({access})")
}

/// The dashboard name of the permission that a Stripe error reports as missing; `None` if it names none. Among several
/// alternatives, `expected` is preferred.
pub(super) fn missing_right(body: &Value, expected: &str) -> Option<String> {
    let message = body["error"]["message"].as_str()?;
    let words = message.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    let named: Vec<&str> = words.filter_map(|word| word.strip_prefix("rak_")).collect();
    let right = named.iter().find(|right| **right == expected).or(named.first());
    right.map(|right| dashboard_name(right))
}
