//! Goal: the catalogue keeps the expected crowd of a present event, from its cluster version on.

use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, Expectation, version};
use ledger::EventId;

const EVENT: EventId = EventId(7);
const REHEARSED: Expectation = Expectation {
    people: 300_000,
    arrivals_per_minute: 20_000,
    purchases_per_minute: 1_500,
};

pub fn save() -> CatalogueCommand {
    CatalogueCommand::SaveExpectation {
        event: EVENT,
        expectation: REHEARSED,
    }
}

pub fn saved() -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version::EXPECTATIONS);
    let shards = CatalogueCommand::FixShards { shards: 2 };
    for command in [shards, crate::events::event(EVENT.0, 1, 1, 1), save()] {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

#[test]
fn expectation_needs_its_event_and_its_cluster_version() {
    assert_eq!(saved().expectation(EVENT), REHEARSED);
    let required = version::EXPECTATIONS;
    let refusal = |version| {
        let mut empty = Catalogue::default().at_version(version);
        empty.apply(&save()).expect_err("a rejection")
    };
    assert_eq!(refusal(required), CatalogueRejection::EventUnknown);
    let too_low = CatalogueRejection::VersionTooLow { required };
    assert_eq!(refusal(required - 1), too_low);
}
