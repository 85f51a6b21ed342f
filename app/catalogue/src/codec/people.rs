//! The people's store in the log and in the snapshots of the system group, which it shares with the catalogue (ADR 0024).

use bytes::Bytes;
use people::{People, PeopleCommand};
use prost::Message;
use proto::v1::{catalogue_command, catalogue_part};
use proto::wire::Wire;
use proto::{DecodeError, v1};

use crate::{AuditEntry, CatalogueCommand};

/// A command in the log of the system group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SystemCommand {
    Catalogue(CatalogueCommand),
    People(PeopleCommand),
}

/// Encodes a command together with the audit entry that has to be recorded with it.
pub fn encode_people_command(entry: Option<&AuditEntry>, command: &PeopleCommand) -> Bytes {
    let command = people::codec::encode_command(command);
    let command = v1::CatalogueCommand {
        kind: Some(catalogue_command::Kind::People(command)),
        by: entry.map(AuditEntry::encode),
    };
    command.encode_to_vec().into()
}

/// Decodes a command of the system group's log and its audit entry, if it has one.
pub fn decode_system_command(
    bytes: &[u8],
) -> Result<(Option<AuditEntry>, SystemCommand), DecodeError> {
    let wire = v1::CatalogueCommand::decode(bytes)?;
    let entry = Wire::decode(wire.by, "by")?;
    let command = match wire.kind {
        Some(catalogue_command::Kind::People(command)) => {
            SystemCommand::People(people::codec::decode_command(&command)?)
        }
        kind => SystemCommand::Catalogue(Wire::decode(kind, "command")?),
    };
    Ok((entry, command))
}

/// The parts that a snapshot of the system group has behind those of the catalogue. None while the store has never been
/// used, so that replicas of releases without it can restore the snapshot.
pub fn save_people(people: &People) -> Vec<Bytes> {
    let parts = people::codec::save(people).into_iter().map(|part| {
        let kind = Some(catalogue_part::Kind::People(part.to_vec()));
        v1::CataloguePart { kind }.encode_to_vec().into()
    });
    parts.collect()
}

/// Restores the people's store from the parts of a snapshot of the system group.
///
/// # Errors
/// The index of the first part that cannot be decoded, and the reason.
pub fn restore_people(parts: &[Bytes]) -> Result<People, (usize, DecodeError)> {
    let mut of_people = Vec::new();
    let mut indexes = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        let part = v1::CataloguePart::decode(&part[..]).map_err(|error| (index, error.into()))?;
        if let Some(catalogue_part::Kind::People(part)) = part.kind {
            of_people.push(part.into());
            indexes.push(index);
        }
    }
    people::codec::restore(&of_people).map_err(|(at, error)| (indexes[at], error))
}
