//! The buyer's details for a provider's hosted page.
//!
//! They are looked up for each call, so that the ledger never contains an email address. A repeated call can therefore state other
//! details than the first one, for example after an erasure. The provider answers it with the first call's page.

use std::fmt;

use ledger::{BuyerId, OrderId};

/// The person who pays an order.
#[derive(Clone, PartialEq, Eq)]
pub struct Payer {
    pub id: BuyerId,
    /// `None` for an erased buyer, and for one who has never given an address.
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
