//! Protobuf encoding of types: the trait [`Wire`], its implementations for numbers, ids and lists, and macros that
//! declare messages.
//!
//! Each declaration gives both directions, so neither can be forgotten, and it does not compile while a field or a
//! variant of the type is missing in it. To add a field, add it to the type, to the message in `proto/usher/v1/`, and
//! to the declaration:
//!
//! | declared | meaning |
//! |---|---|
//! | `price` | the field has the same name in the message |
//! | `until: until_ms` | the field `until` is called `until_ms` in the message |
//! | `0: legs` | the value of a tuple variant is the message's field `legs` |
//! | `applied as counter` | `encode` and `decode` of the module `counter` convert it instead of [`Wire`] |
//!
//! [`messages!`](crate::messages) and [`oneof!`](crate::oneof) declare most types.
//!
//! The ledger stays free of encoding, so a derive macro would need a copy of each type. Field numbers stay in the
//! `.proto` files, so that other languages can read the schema. Serde would change the stored bytes.

mod codecs;
mod enums;
mod structs;
mod values;

pub use codecs::{cluster_version, counter, unless_default};

use crate::DecodeError;

/// A type that is written as `W`: a message, a `oneof`, or a field of a message.
pub trait Wire<W>: Sized {
    fn encode(&self) -> W;

    /// # Errors
    /// The content is unknown or out of range, or a required part is missing. `field` names the value.
    fn decode(wire: W, field: &'static str) -> Result<Self, DecodeError>;
}

/// Makes a variant of a `oneof` from a message that begins with the defaults of its fields.
#[doc(hidden)]
pub fn filled<M: Default, K>(kind: impl FnOnce(M) -> K, fill: impl FnOnce(&mut M)) -> K {
    let mut message = M::default();
    fill(&mut message);
    kind(message)
}
