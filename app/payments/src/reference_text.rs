//! Serialization of a [`PaymentRef`] as its text, for `#[serde(with)]`. The ledger's types have no encoding of their
//! own.

use ledger::payments::PaymentRef;
use serde::{Deserialize, Deserializer, Serializer};

pub fn serialize<S: Serializer>(reference: &PaymentRef, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(reference)
}

pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<PaymentRef, D::Error> {
    String::deserialize(from).map(PaymentRef::from)
}
