//! The content of the golden slice, and of the golden snapshot with archived events.

use ledger::archive::{ArchiveMark, MarkState, RestoreEvent};
use ledger::snapshot::Part;
use ledger::{EventId, Ledger};

use super::commands::EVENT;
use super::snapshots::parts_with_old_codes;

pub fn slice() -> Vec<Part> {
    let ledger = Ledger::from_parts(parts_with_old_codes()).expect("valid parts");
    ledger.event_parts(EVENT).expect("the event is installed")
}

pub fn piece() -> RestoreEvent {
    RestoreEvent {
        event: EventId(3),
        seal: 6,
        number: 1,
        count: 7,
        parts: slice()[..2].to_vec(),
    }
}

pub fn parts_with_archive() -> Vec<Part> {
    let states = [MarkState::Open, MarkState::Sealed, MarkState::Dropped];
    let mark = |(number, state): (u64, _)| {
        let seal = number + 3;
        (EventId(number.into()), ArchiveMark { seal, state })
    };
    vec![
        slice().remove(0),
        Part::ArchiveMarks((1..).zip(states).map(mark).collect()),
        Part::Drops(8),
        Part::StagedPiece(Box::new(piece())),
    ]
}
