//! Declarations of how the ledger's types are written as Protobuf: see [`crate::wire`]. A new variant or field does not
//! compile until it is declared.

mod command;
mod event;
mod message;
mod outcome;
pub(crate) mod snapshot;
mod transaction;

pub use self::outcome::{close_reason, close_reason_number};
use bytes::Bytes;
use ledger::{Command, Outcome};
use prost::Message as _;

use crate::DecodeError;
use crate::v1;
use crate::wire::Wire;

pub fn encode_command(command: &Command) -> Bytes {
    let command: v1::Command = command.encode();
    command.encode_to_vec().into()
}

pub fn decode_command(bytes: &[u8]) -> Result<Command, DecodeError> {
    Wire::decode(v1::Command::decode(bytes)?, "command")
}

pub fn encode_outcome(outcome: &Outcome) -> Bytes {
    let outcome: v1::Outcome = outcome.encode();
    outcome.encode_to_vec().into()
}

pub fn decode_outcome(bytes: &[u8]) -> Result<Outcome, DecodeError> {
    Wire::decode(v1::Outcome::decode(bytes)?, "outcome")
}
