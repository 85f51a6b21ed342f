//! Emulation of the previous release's decoding of log entries and snapshots.
//!
//! A simulated node of the previous release is this program. Everything that its state machines get first goes through
//! the schema of that release (`sim-tests/releases/`): fields that the release does not know are ignored, and it stops
//! at commands that it cannot decode.
//!
//! When `PREVIOUS` and `NEWEST` in `ledger/src/version.rs` advance, replace the folder in `sim-tests/releases/` by
//! `version-N/usher/v1/`, with the release's `catalogue.proto`, `ledger.proto`, `people.proto` and `snapshot.proto`,
//! and name it in `sim-tests/build.rs`. Set `REJECTION_NUMBER_MAX` to the release's highest number of a rejection.
//! Delete the branches of workloads and checkers for the version that is no longer simulated.

use bytes::Bytes;
use cluster::SYSTEM_GROUP;
use ledger::Command;
use ledger::messages::Message;
use prost::Message as _;
use raft_node::machine::{Entry, Facts, FrozenState, Machine, RestoreError, UnsupportedEntry};

#[allow(
    dead_code,
    missing_docs,
    unreachable_pub,
    clippy::all,
    clippy::pedantic,
    reason = "generated"
)]
mod schema {
    include!(concat!(env!("OUT_DIR"), "/usher.v1.rs"));
}

/// The highest `Rejection::number` of the previous release. Rejections are plain numbers in the schema.
const REJECTION_NUMBER_MAX: u32 = 78;

/// What the previous release reads in a command of a group.
fn read_command(group: u32, bytes: &[u8]) -> Result<Bytes, String> {
    if group == SYSTEM_GROUP {
        let mut command: schema::CatalogueCommand = decode(bytes)?;
        if let Some(schema::catalogue_command::Kind::People(inner)) = &mut command.kind {
            *inner = read::<schema::PeopleCommand>(inner)?;
        }
        return Ok(command.encode_to_vec().into());
    }
    let known = read::<schema::Command>(bytes)?;
    let command = proto::decode_command(&known).map_err(|error| error.to_string())?;
    if has_unknown_rejection(&command) {
        Err("the number of a rejection is unknown".to_owned())
    } else {
        Ok(known.into())
    }
}

/// What the previous release reads in a part of a group's snapshot.
fn read_part(group: u32, bytes: &[u8]) -> Result<Bytes, String> {
    if group != SYSTEM_GROUP {
        return Ok(read::<schema::SnapshotPart>(bytes)?.into());
    }
    let mut part: schema::CataloguePart = decode(bytes)?;
    if let Some(schema::catalogue_part::Kind::People(inner)) = &mut part.kind {
        *inner = read::<schema::PeoplePart>(inner)?;
    }
    Ok(part.encode_to_vec().into())
}

fn has_unknown_rejection(command: &Command) -> bool {
    let Command::Deliver { messages, .. } = command else {
        return false;
    };
    messages
        .iter()
        .any(|message| matches!(message, Message::LegRefused { why, .. } if why.number() > REJECTION_NUMBER_MAX))
}

/// Decodes with the previous schema. The encoded result lacks what that schema does not contain.
fn read<M: prost::Message + Default>(bytes: &[u8]) -> Result<Vec<u8>, String> {
    Ok(decode::<M>(bytes)?.encode_to_vec())
}

fn decode<M: prost::Message + Default>(bytes: &[u8]) -> Result<M, String> {
    M::decode(bytes).map_err(|error| error.to_string())
}

/// The state machine of a group on a node of the previous release.
pub struct EarlierMachine {
    pub group: u32,
    pub machine: Box<dyn Machine>,
}

impl Machine for EarlierMachine {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let commands = entry.commands.iter();
        let commands = commands.map(|bytes| read_command(self.group, bytes));
        let commands: Result<Vec<Bytes>, String> = commands.collect();
        let commands = commands.map_err(|reason| UnsupportedEntry {
            index: entry.index,
            reason,
        })?;
        self.machine.apply(Entry {
            commands: &commands,
            ..entry
        })
    }

    fn take_facts(&mut self) -> Option<Facts> {
        self.machine.take_facts()
    }

    fn feed_end(&self) -> u64 {
        self.machine.feed_end()
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        self.machine.reset_clock_command()
    }

    fn next_due_ms(&self) -> Option<u64> {
        self.machine.next_due_ms()
    }

    fn stamped_ms(&self) -> u64 {
        self.machine.stamped_ms()
    }

    fn tick_command(&self) -> Bytes {
        self.machine.tick_command()
    }

    fn first_command(&self) -> Option<Bytes> {
        self.machine.first_command()
    }

    fn digest(&self) -> [u8; 32] {
        self.machine.digest()
    }

    fn is_checkable(&self) -> bool {
        self.machine.is_checkable()
    }

    fn save(&self) -> Vec<Bytes> {
        self.machine.save()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        self.machine.freeze()
    }

    fn restore(&mut self, mut parts: Vec<Bytes>) -> Result<(), RestoreError> {
        // The first part is a header without a schema.
        for (number, part) in parts.iter_mut().enumerate().skip(1) {
            let read = read_part(self.group, part);
            *part = read.map_err(|reason| RestoreError { part: number, reason })?;
        }
        self.machine.restore(parts)
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        self.machine.discard()
    }
}

#[cfg(test)]
mod tests {
    use ledger::version::PREVIOUS;
    use prost::encoding;

    use super::*;

    const SHARD: u32 = 1;
    /// A field number that no release uses.
    const LATER_FIELD: u32 = 9_999;

    #[test]
    fn the_schemas_are_those_of_the_previous_release() {
        let expected = format!("releases/version-{PREVIOUS}");
        assert_eq!(env!("PREVIOUS_SCHEMAS"), expected);
    }

    #[test]
    fn the_previous_release_ignores_later_fields_and_refuses_later_commands() {
        let known = proto::encode_command(&Command::SetVersion { version: PREVIOUS });
        assert_eq!(read_command(SHARD, &known), Ok(known.clone()));
        let mut later = Vec::new();
        encoding::uint32::encode(LATER_FIELD, &1, &mut later);
        let extended = [&known[..], &later].concat();
        assert_eq!(read_command(SHARD, &extended), Ok(known));
        assert!(read_command(SHARD, &later).is_err());
    }
}
