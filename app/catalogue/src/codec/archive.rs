use proto::v1::catalogue_part::Kind;
use proto::wire::Wire;
use proto::{DecodeError, messages, newtypes, oneof, v1};

use crate::archive::{AccountSum, Archive, ArchiveCommand, ArchivedEvent, Contents, Overview, TillSum};
use crate::blobs::BlobId;

newtypes! { BlobId(u128) }

messages! {
    AccountSum = AccountSum { account, debit, credit }
    TillSum = TillSum { clerk, way as office_way, taken, returned, payments }
    Contents = ArchiveContents {
        file, archived_at: archived_at_ms, orders, first_posting_at: first_posting_at_ms, last_posting_at: last_posting_at_ms,
        tills, accounts, has_imported_details, shards, overview, has_test_orders,
    }
    Overview = ArchiveOverview { production, tickets }
    ArchivedEvent = ArchivedEvent {
        event, seal, organizer, name, venue, created_at: created_at_ms, starts_at: starts_at_ms, ends_at: ends_at_ms, time_zone,
        currency, sale, documents, name_questions, seats, sections, contents, version, slugs,
    }
}

oneof! { ArchiveCommand = archive_command::Kind in ArchiveCommand {
    Begin(event),
    Cancel { event, seal },
    Record { event, seal, contents },
    BeginRestore { event, seal, ignores_caps },
    FinishRestore { seal, record, at: at_ms },
}}

mod office_way {
    use ledger::office::OfficeWay;
    use proto::DecodeError;

    pub(super) fn encode(way: &OfficeWay) -> String {
        way.name().to_owned()
    }

    pub(super) fn decode(wire: String, field: &'static str) -> Result<OfficeWay, DecodeError> {
        OfficeWay::parse(&wire).ok_or(DecodeError::Range(field))
    }
}

/// The parts of a snapshot; none below cluster version 5.
pub(super) fn parts(archive: &Archive) -> impl Iterator<Item = Kind> {
    let numbered = |event: &ledger::EventId, number: u64| v1::EventNumber {
        event: event.encode(),
        number,
    };
    let (sealing, restored) = (archive.sealing.iter(), archive.restored.iter());
    let state = v1::ArchiveState {
        is_default: archive.is_default,
        last_seal: archive.last_seal,
        generation: archive.generation,
        sealing: sealing.map(|(id, seal)| numbered(id, *seal)).collect(),
        restoring: archive.restoring.encode(),
        restored: restored.map(|(id, at)| numbered(id, at.0)).collect(),
    };
    let state = Some(state).filter(|state| *state != v1::ArchiveState::default());
    let events = archive.events();
    let events = events.map(|event| Kind::ArchivedEvent(ArchivedEvent::encode(event)));
    state.map(Kind::ArchiveState).into_iter().chain(events)
}

pub(super) fn restore_state(archive: &mut Archive, wire: v1::ArchiveState) -> Result<(), DecodeError> {
    use proto::wire::counter;

    archive.is_default = wire.is_default;
    archive.last_seal = counter::decode(wire.last_seal, "last_seal")?;
    archive.generation = counter::decode(wire.generation, "generation")?;
    archive.restoring = Wire::decode(wire.restoring, "restoring")?;
    for one in wire.sealing {
        let event = Wire::decode(one.event, "sealing")?;
        archive.sealing.insert(event, one.number);
    }
    for one in wire.restored {
        let event = Wire::decode(one.event, "restored")?;
        let at = ledger::Timestamp(one.number);
        archive.restored.insert(event, at);
    }
    Ok(())
}
