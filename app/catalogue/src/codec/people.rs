//! The people's store in the log and in the snapshots of the system group, which it shares with the catalogue (ADR
//! 0024).

use bytes::Bytes;
use people::{People, PeopleCommand};
use prost::Message;
use proto::v1::{catalogue_command, catalogue_part};
use proto::wire::Wire;
use proto::{DecodeError, v1};

use super::snapshot;
use crate::{AuditEntry, Catalogue, CatalogueCommand};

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
pub fn decode_system_command(bytes: &[u8]) -> Result<(Option<AuditEntry>, SystemCommand), DecodeError> {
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

/// The parts of a snapshot of the system group: those of the catalogue, then `of_people`. The store has none while
/// it has never been used, so that replicas of releases without it can restore the snapshot.
pub fn system_parts<'a>(
    catalogue: &'a Catalogue,
    of_people: impl Iterator<Item = Bytes> + Send + 'a,
) -> impl Iterator<Item = Bytes> + Send + 'a {
    snapshot::parts(catalogue).chain(of_people.map(|part| {
        let kind = Some(catalogue_part::Kind::People(part.into()));
        v1::CataloguePart { kind }.encode_to_vec().into()
    }))
}

/// Restores the system group from its [`system_parts`], with only one part in memory at a time.
///
/// # Errors
/// The index of the first part that cannot be decoded, and the reason.
pub fn restore_system(parts: impl Iterator<Item = Bytes>) -> Result<(Catalogue, People), (usize, DecodeError)> {
    let (mut parts, mut first) = (parts.peekable(), 0);
    let own = std::iter::from_fn(|| parts.next_if(|part| people_part(part).is_err()));
    let catalogue = snapshot::restore_from(own.inspect(|_| first += 1))?;
    let mut foreign = None;
    let of_people = parts.enumerate().map_while(|(at, part)| {
        let part = people_part(&part);
        part.map_err(|error| foreign = Some((at, error))).ok()
    });
    let people = people::codec::restore_from(of_people);
    match foreign.map_or(people, Err) {
        Ok(people) => Ok((catalogue, people)),
        Err((at, error)) => Err((first + at, error)),
    }
}

fn people_part(part: &[u8]) -> Result<Bytes, DecodeError> {
    match v1::CataloguePart::decode(part)?.kind {
        Some(catalogue_part::Kind::People(part)) => Ok(part.into()),
        _ => Err(DecodeError::Missing("CataloguePart.people")),
    }
}
