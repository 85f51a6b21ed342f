//! Protobuf schemas of commands, outcomes, messages and snapshots, and their conversion to and from the
//! ledger's types.
//!
//! All of it is persisted or sent between releases. Field numbers are never reused, and numbers of variants
//! never change their meaning. Encoding cannot fail. Decoding refuses unknown content and names the field.

pub mod archive;
mod convert;
pub mod error;
pub mod facts;
pub mod snapshot;
pub mod wire;

pub use convert::{close_reason, close_reason_number, decode_command, decode_outcome, encode_command, encode_outcome};
pub use error::DecodeError;

/// Generated from `proto/usher/v1/*.proto`.
#[allow(missing_docs, clippy::all)]
pub mod v1 {
    include!(concat!(env!("OUT_DIR"), "/usher.v1.rs"));
}
