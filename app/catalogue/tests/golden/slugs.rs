//! Examples of slugs, unlisted events, and the overview of an archived event.

use bytes::Bytes;
use catalogue::archive::{ArchiveCommand, Overview};
use catalogue::codec::{restore, save};
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, ProductionId, version};
use ledger::{EventId, ShardId};

use super::archive::{record, steps};

fn create(event: u128, slugs: &[&str], is_unlisted: bool) -> CatalogueCommand {
    let mut record = record(event);
    record.details.slugs = slugs.iter().map(|slug| (*slug).to_owned()).collect();
    record.details.is_unlisted = is_unlisted;
    CatalogueCommand::CreateEvent(Box::new(record))
}

/// The commands that archive an event, with an overview.
fn archive(event: u128) -> [CatalogueCommand; 2] {
    let [begin, mut store, ..] = steps(event, 1);
    if let CatalogueCommand::Archive(ArchiveCommand::Record { contents, .. }) = &mut store {
        let (production, tickets) = (ProductionId(541), 542);
        contents.overview = Some(Overview { production, tickets });
    }
    [begin, store]
}

pub fn commands() -> [CatalogueCommand; 3] {
    let [_, store] = archive(540);
    [create(540, &["show", "gala"], false), create(540, &[], true), store]
}

/// A catalogue whose only event is archived.
fn archived() -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version::SLUGS);
    let installed = CatalogueCommand::RecordInstalled {
        event: EventId(540),
        shard: ShardId(1),
        version: record(540).plan.version,
    };
    let shards = CatalogueCommand::FixShards { shards: 1 };
    let live = [shards, create(540, &["show", "gala"], false), installed];
    for command in live.into_iter().chain(archive(540)) {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

pub fn parts() -> Vec<Bytes> {
    save(&archived()).split_off(2)
}

/// A catalogue whose only event has lost its slug.
fn with_retired_slug(version: u16) -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version);
    let mut closed = record(540);
    closed.details.slugs = vec!["show".to_owned()];
    closed.plan.rules.sale = ledger::events::Sale::Closed;
    let (event, expected) = (EventId(540), closed.plan.version);
    for command in [
        CatalogueCommand::FixShards { shards: 1 },
        CatalogueCommand::CreateEvent(Box::new(closed)),
        CatalogueCommand::DeleteEvent { event, expected },
    ] {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

pub fn retired_parts() -> Vec<Bytes> {
    save(&with_retired_slug(version::SLUGS_RETIRED)).split_off(2)
}

#[test]
fn a_deleted_events_slug_stays_with_its_house_once_all_nodes_store_that() {
    let house = record(540).organizer;
    let available = |version| {
        let catalogue = restore(&save(&with_retired_slug(version))).expect("its own snapshot");
        [house, house + 1].map(|it| catalogue.is_slug_available("show", EventId(543), it))
    };
    assert_eq!(available(version::SLUGS_RETIRED - 1), [true, true]);
    assert_eq!(available(version::SLUGS_RETIRED), [true, false]);
}

#[test]
fn slugs_wait_for_nodes_that_store_them_and_stay_taken_in_the_archive() {
    for command in commands() {
        assert_eq!(command.min_version(), version::SLUGS);
    }
    let mut catalogue = restore(&save(&archived())).expect("its own snapshot");
    assert_eq!(catalogue.event_of_slug("show"), Some(EventId(540)));
    let taken = catalogue.apply(&create(543, &["show"], false));
    assert_eq!(taken, Err(CatalogueRejection::SlugTaken));
}
