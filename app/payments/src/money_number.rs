//! Serialization of [`Money`] as its number of minor units, for `#[serde(with)]`. The ledger's types have no encoding
//! of their own.

use ledger::Money;
use serde::{Deserialize, Deserializer, Serializer};

pub(crate) fn serialize<S: Serializer>(amount: &Money, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_u64(amount.0)
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Money, D::Error> {
    u64::deserialize(from).map(Money)
}
