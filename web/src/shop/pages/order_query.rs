//! The query of an order's pages.

use std::collections::BTreeMap;

use serde::de::Error as _;
use serde::de::value::StrDeserializer;
use serde::{Deserialize, Deserializer};

#[derive(Default, Deserialize)]
pub struct OrderQuery {
    /// The seats of the order, which the checkout passes on to the page that follows when the hold has expired.
    #[serde(default)]
    pub seats: String,
    /// The buyer comes back from their bank.
    pub back: Option<String>,
    /// The proof that the provider's page has added to the return address.
    #[serde(default, rename = "sessionResult")]
    pub proof: String,
    /// The account at which the bank's page confirms a payment.
    pub account: Option<String>,
    #[serde(flatten, deserialize_with = "reason")]
    pub reason: Option<Reason>,
    /// A voucher code that was refused, or not yet applied.
    #[serde(default)]
    pub code: String,
    /// The API's error for `code`.
    #[serde(default)]
    pub why: String,
    /// The payment method that the buyer had chosen before the checkout was shown again.
    #[serde(default)]
    pub pay_by: String,
    /// The tickets are being sent again.
    #[serde(default)]
    pub mailed: bool,
    /// The page is for a phone that keeps it.
    #[serde(default)]
    pub kept: bool,
    /// The ticket whose history is shown.
    #[serde(default)]
    pub history: String,
}

impl OrderQuery {
    pub fn has(&self, reason: Reason) -> bool {
        self.reason == Some(reason)
    }
}

/// The reason why a redirect or a link has led the buyer to the page. Each is a parameter of its own, as in
/// `?new_price=true`.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reason {
    /// The payment could not begin at the account that the page had offered.
    OtherAccount,
    /// The ticket types that the buyer has chosen do not fit the seats.
    WrongTypes,
    /// A chosen ticket type was retired after the page was shown.
    RetiredType,
    /// A chosen ticket type needs an adult's ticket.
    AdultNeeded,
    /// The buyer wanted to pay, but the price depends on the ticket types that were chosen meanwhile.
    NewPrice,
    /// The name, place or time of the event was changed after the page was shown.
    EventChanged,
    /// The payment needs answers to the organizer's questions.
    Unanswered,
    /// The buyer's name was refused.
    WrongName,
    /// The order could not go to the account with which the buyer has signed in.
    SameBuyer,
    /// The link was that of a reservation which this order has replaced.
    Changed,
    /// A bank transfer was refused.
    NoTransfer,
    /// The order waits for a bank transfer, and the buyer wants to pay online instead.
    Online,
}

/// Reads the parameters that have no field. The shop's own links set at most one reason.
fn reason<'de, D: Deserializer<'de>>(parameters: D) -> Result<Option<Reason>, D::Error> {
    for (name, value) in BTreeMap::<String, String>::deserialize(parameters)? {
        if let Ok(reason) = Reason::deserialize(StrDeserializer::<D::Error>::new(&name))
            && value.parse::<bool>().map_err(D::Error::custom)?
        {
            return Ok(Some(reason));
        }
    }
    Ok(None)
}
