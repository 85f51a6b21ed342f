//! Example of an event with a named block, and what the catalogue does with it.

use catalogue::blocks::NamedBlock;
use catalogue::imported::ImportedPlaces;
use catalogue::repairs::Finding;
use catalogue::version::{IMPORTED_PLACES, NAMED_BLOCKS};
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, ChangeDetails, CorrectEvent, EventDetails};
use ledger::events::{Layout, Sale};
use ledger::outcome::LegSeats;
use ledger::repair::Measure;
use ledger::seat_list::SeatList;
use ledger::vouchers::KeptSeats;
use ledger::{EventId, SeatNo, SectionNo, Timestamp};

const EVENT: EventId = EventId(1);

pub fn command() -> CatalogueCommand {
    let mut record = super::catalogue::record(EVENT, Sale::Scheduled);
    let block = NamedBlock {
        name: "Press".to_owned(),
        sections: vec![KeptSeats {
            section: SectionNo(0),
            seats: vec![SeatNo(0), SeatNo(299)],
        }],
        release_at: Some(Timestamp(2)),
    };
    record.details = EventDetails {
        blocks: vec![block],
        ..EventDetails::default()
    };
    CatalogueCommand::CreateEvent(Box::new(record))
}

pub fn with_imported_places() -> CatalogueCommand {
    let mut record = super::catalogue::record(EVENT, Sale::Scheduled);
    record.details = EventDetails {
        imported: vec![ImportedPlaces {
            section: SectionNo(1),
            seats: vec![SeatNo(2)],
            count: 4,
            deducted: 3,
        }],
        ..EventDetails::default()
    };
    let command = CatalogueCommand::CreateEvent(Box::new(record));
    assert_eq!(command.min_version(), IMPORTED_PLACES);
    command
}

#[test]
fn a_named_seat_is_blocked_and_loses_its_name_if_a_lost_order_can_have_it() {
    assert_eq!(command().min_version(), NAMED_BLOCKS);
    let mut catalogue = Catalogue::default();
    let (section, lost) = (SectionNo(0), SeatList::new(&[SeatNo(0)]).expect("one seat"));
    let findings = vec![Finding {
        text: "lost".to_owned(),
        measure: Some(Measure::Block {
            event: EVENT,
            section,
            seats: LegSeats::Numbered(lost),
        }),
    }];
    for command in [
        CatalogueCommand::FixShards { shards: 2 },
        CatalogueCommand::RaiseVersion { to: NAMED_BLOCKS },
        command(),
        CatalogueCommand::RecordFindings { findings },
    ] {
        catalogue.apply(&command).expect("a valid command");
    }
    let record = catalogue.event(EVENT).expect("it was created").clone();
    let named = Vec::from_iter(record.details.blocks[0].seats());
    assert_eq!(named, [(section, SeatNo(299))]);

    let mut sections = record.plan.sections.clone();
    if let Layout::Seated(grid) = &mut sections[0].layout {
        grid.blocked.clear();
    }
    let correction = CatalogueCommand::CorrectEvent(Box::new(CorrectEvent {
        change: ChangeDetails {
            event: EVENT,
            expected: record.plan.version,
            name: record.name.clone(),
            venue: record.venue.clone(),
            details: record.details.clone(),
            is_announced: false,
        },
        rules: record.plan.rules.clone(),
        sections,
    }));
    assert_eq!(catalogue.apply(&correction), Err(CatalogueRejection::EventInvalid));
}
