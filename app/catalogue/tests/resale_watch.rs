//! Goal: the catalogue keeps the progress of an event's automatic review, and never forgets an email.

use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, ResaleWatch, version};
use ledger::EventId;

const EVENT: EventId = EventId(7);

pub const MAILED: ResaleWatch = ResaleWatch {
    milestone: 64,
    sold_out_orders: 70,
    suspicious_tickets: 96,
    is_review_mailed: true,
    is_group_mailed: true,
};

pub fn record(watch: ResaleWatch) -> CatalogueCommand {
    CatalogueCommand::RecordResaleWatch { event: EVENT, watch }
}

pub fn after(watch: ResaleWatch) -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version::RESALE_WATCH);
    let shards = CatalogueCommand::FixShards { shards: 2 };
    let event = crate::events::event(EVENT.0, 1, 1, 1);
    for command in [shards, event, record(watch)] {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

#[test]
fn late_record_replaces_the_figures_and_keeps_the_emails() {
    let mut catalogue = after(MAILED);
    assert_eq!(catalogue.resale_watch(EVENT), MAILED);
    let late = record(ResaleWatch::default());
    catalogue.apply(&late).expect("a known event");
    let expected = ResaleWatch {
        is_review_mailed: true,
        is_group_mailed: true,
        ..ResaleWatch::default()
    };
    assert_eq!(catalogue.resale_watch(EVENT), expected);
}

#[test]
fn record_needs_its_event_and_its_cluster_version() {
    let required = version::RESALE_WATCH;
    let refusal = |version| {
        let mut empty = Catalogue::default().at_version(version);
        empty.apply(&record(MAILED)).expect_err("a rejection")
    };
    assert_eq!(refusal(required), CatalogueRejection::EventUnknown);
    let too_low = CatalogueRejection::VersionTooLow { required };
    assert_eq!(refusal(required - 1), too_low);
}
