//! The account and the id that a payment's reference states (ADR 0138).
//!
//! The method and the reference of a payment at a named account begin with `account:NAME:`. Those of the default account have no
//! prefix, like all that earlier releases have stored.

/// Name of the account that the section `[payments]` describes.
pub const DEFAULT_ACCOUNT: &str = "default";
/// First character of a provisional id, which stands in for the provider's id until the buyer has paid. The gateway chooses the rest.
pub const PROVISIONAL: char = '~';
const PREFIX: &str = "account:";

/// Splits a payment method or reference into the account's name and the provider's own text: `account:eu:pi_1` into `eu` and `pi_1`.
pub fn split_account(text: &str) -> (&str, &str) {
    let named = text.strip_prefix(PREFIX).and_then(|it| it.split_once(':'));
    named.unwrap_or((DEFAULT_ACCOUNT, text))
}

/// Prefixes a provider's text with the name of its account, unless that is the default one. The inverse of [`split_account`].
pub fn with_account(account: &str, text: &str) -> String {
    match account {
        DEFAULT_ACCOUNT => text.to_owned(),
        _ => format!("{PREFIX}{account}:{text}"),
    }
}

/// Whether a text begins with the prefix of a named account. Buyers must not submit such a payment method.
pub fn names_account(text: &str) -> bool {
    text.starts_with(PREFIX)
}

/// Whether a reference contains the provider's id of a payment.
pub fn has_payment_id(reference: &str) -> bool {
    payment_id(reference).is_some()
}

/// The provider's id of the payment with this reference; `None` if the id is missing or provisional.
pub fn payment_id(reference: &str) -> Option<&str> {
    let (_, id) = split_account(reference);
    Some(id).filter(|id| !id.is_empty() && !id.starts_with(PROVISIONAL))
}

/// The name of an account for reports and exports; `None` for the default account, which they do not name.
pub fn unless_default(account: &str) -> Option<String> {
    (account != DEFAULT_ACCOUNT).then(|| account.to_owned())
}

/// Identifies a provider's report about one refund, so that it is recorded only once: a hash of the refund's id and of whether it has
/// failed. Never 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RefundReport(pub u64);

/// One call for a refund that the provider has received.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RefundCall {
    /// The provider's id of the refund.
    pub id: String,
    /// The [`Attempt::number`](super::Attempt::number) of the payment or part that is refunded.
    pub attempt: u8,
    /// How often the refund had failed before this call.
    pub failures: u8,
}
