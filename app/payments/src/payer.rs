//! The buyer's details that are sent to a provider's hosted payment page.
//!
//! The details are looked up for each call, so that the ledger never contains an email address. A retry can therefore
//! send different details than the first call, for example if the buyer's data was erased in between. The provider
//! still answers the retry with the page that the first call created.

use std::fmt;

use catalogue::text;
use ledger::limits::PAYMENT_METHOD_BYTES_MAX;
use ledger::{BuyerId, OrderId};

/// The person who pays an order.
#[derive(Clone, PartialEq, Eq)]
pub struct Payer {
    pub id: BuyerId,
    /// The buyer's email address. `None` if the buyer was erased or has never given an address.
    pub email: Option<String>,
    /// BCP 47 tag of the buyer's language, if it is known.
    pub language: Option<&'static str>,
}

/// The email address is left out, so that it does not get into logs.
impl fmt::Debug for Payer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Payer");
        fields.field("id", &self.id).finish_non_exhaustive()
    }
}

/// Looks up the buyer of an order in the local replica of the people's store.
pub type FindPayer = dyn Fn(BuyerId, OrderId) -> Payer + Send + Sync;

/// Appends the buyer's id to a payment method, if there is room for it. The provider stores the id with the payment, so
/// that the buyer can be told if a restore loses the order.
///
/// The id is fixed in the log when the payment begins, because a provider refuses a repeated call with other
/// parameters. Earlier releases do not understand it, so it needs [`ledger::version::REFUND_FACTS`].
pub fn method_with_buyer(method: String, buyer: BuyerId) -> String {
    let marked = format!("{method} {}", text::id(buyer.0));
    if marked.len() <= PAYMENT_METHOD_BYTES_MAX {
        marked
    } else {
        method
    }
}

/// Splits a stored payment method into the method itself and the buyer's id. A buyer's token has no space.
pub(crate) fn split_buyer(stored: &str) -> (&str, Option<BuyerId>) {
    let split = stored.rsplit_once(' ');
    let marked = split.and_then(|(method, id)| Some((method, Some(parse_buyer(id)?))));
    marked.unwrap_or((stored, None))
}

pub(crate) fn parse_buyer(id: &str) -> Option<BuyerId> {
    text::parse_id(id).map(BuyerId)
}
