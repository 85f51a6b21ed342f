//! The reference of a payment: its provider account, and its id at the provider (ADR 0138).
//!
//! For a named account, the stored payment method and reference begin with `account:NAME:`. For the default account
//! they have no prefix, which is also the form that earlier releases have stored. Only this file builds and parses the
//! prefix.

use std::fmt;
use std::ops::Deref;

use crate::Money;

/// Name of the default account at the payment provider. This account is configured in the section `[payments]` of a
/// node's settings.
pub const DEFAULT_ACCOUNT: &str = "default";
/// The character that marks a payment id as provisional. Such an id is chosen by the payment gateway, and is used in
/// place of the provider's id until the buyer has paid.
pub const PROVISIONAL: char = '~';
const PREFIX: &str = "account:";

/// The account and the provider's id of a payment, as one text: `account:eu:pi_1`, or `pi_1` at the default account. It
/// is empty until the provider has answered. A payment at the box office has its [till](super::Till) in place of an id.
///
/// It dereferences to the stored text. Show people only [`Self::payment_id`].
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PaymentRef(Box<str>);

impl PaymentRef {
    pub fn new(account: &str, id: &str) -> Self {
        match account {
            DEFAULT_ACCOUNT => id.into(),
            _ => format!("{PREFIX}{account}:{id}").into(),
        }
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn account(&self) -> &str {
        split(self).0
    }

    /// The reference without the name of its account. It is the provider's id of the payment, a provisional id, or
    /// empty.
    pub fn id(&self) -> &str {
        split(self).1
    }

    /// The provider's id of the payment; `None` if the id is missing or provisional.
    pub fn payment_id(&self) -> Option<&str> {
        Some(self.id()).filter(|id| !id.is_empty() && !id.starts_with(PROVISIONAL))
    }

    pub fn has_payment_id(&self) -> bool {
        self.payment_id().is_some()
    }

    /// Whether two references identify the same payment, which is the case if they contain the same payment id of the
    /// provider. The account names in the references are ignored, because a payment account can be renamed or have two
    /// names.
    pub fn is_same_payment(&self, other: &Self) -> bool {
        self.has_payment_id() && self.id() == other.id()
    }

    /// Removes the prefix `account:NAME:` from a payment method or from the id of a bounced payment, if it has one.
    pub fn id_in(text: &str) -> &str {
        split(text).1
    }

    /// Whether `text` begins with the prefix by which a payment reference names its account at the payment provider. A
    /// payment method that a buyer submits is refused if it begins with this prefix.
    pub fn names_account(text: &str) -> bool {
        text.starts_with(PREFIX)
    }

    /// The name of the payment provider account that this payment reference contains. A reference is empty until the
    /// provider has answered. In that case, the account's name is read from `method`, the stored payment method, which
    /// also contains it.
    pub(super) fn account_or_that_of<'a>(&'a self, method: &'a str) -> &'a str {
        if self.is_empty() {
            split(method).0
        } else {
            self.account()
        }
    }
}

fn split(text: &str) -> (&str, &str) {
    let named = text.strip_prefix(PREFIX).and_then(|it| it.split_once(':'));
    named.unwrap_or((DEFAULT_ACCOUNT, text))
}

impl Deref for PaymentRef {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for PaymentRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Debug for PaymentRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl From<&str> for PaymentRef {
    fn from(text: &str) -> Self {
        Self(text.into())
    }
}

impl From<String> for PaymentRef {
    fn from(text: String) -> Self {
        Self(text.into())
    }
}

impl From<PaymentRef> for String {
    fn from(reference: PaymentRef) -> Self {
        reference.0.into()
    }
}

impl PartialEq<str> for PaymentRef {
    fn eq(&self, text: &str) -> bool {
        self.as_str() == text
    }
}

impl PartialEq<&str> for PaymentRef {
    fn eq(&self, text: &&str) -> bool {
        self.as_str() == *text
    }
}

/// The name of an account for reports and exports; `None` for the default account, which they do not name.
pub fn unless_default(account: &str) -> Option<String> {
    (account != DEFAULT_ACCOUNT).then(|| account.to_owned())
}

/// A hash that identifies a provider's report about one refund, so that the report is recorded only once. It covers the
/// refund's id and whether the refund has failed. It is never 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RefundReport(pub u64);

/// The record of one refund request that Usher has sent to the payment provider, with the id that the provider has
/// given to the refund.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RefundCall {
    /// The provider's id of the refund.
    pub id: String,
    /// The [`Attempt::number`](super::Attempt::number) of the refunded payment. For a partial refund, this is the
    /// number of the part that was split off the payment.
    pub attempt: u8,
    /// How often the refund had failed before this call.
    pub failures: u8,
    /// What the provider has paid, if that is less than the refund because a person had refunded the rest in the
    /// provider's dashboard. It is 70 for the reversal of a payment of 100 after such a refund of 30, and 0 if nothing
    /// was left. `None` for all other refunds.
    pub paid: Option<Money>,
}
