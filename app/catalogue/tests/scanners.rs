//! Goal: the scanners of one member or house leave room for others and for API keys, and a revoked one is never created
//! again.

use catalogue::codec;
use catalogue::version::SCANNERS;
use catalogue::{
    Catalogue, CatalogueCommand, CatalogueRejection, EventDetails, EventRecord, KEYS_MAX, KeyId, KeyRecord, KeyRole,
    SCANNERS_PER_MEMBER_MAX,
};
use ledger::{BuyerId, EventId, Money, ShardId, Timestamp, examples};

const DAY_MS: u64 = 86_400_000;

/// Houses 1 and 2 have one event each, with the same number.
fn catalogue(version: u16) -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version);
    let fixed = catalogue.apply(&CatalogueCommand::FixShards { shards: 1 });
    fixed.expect("a new cluster");
    for house in [1, 2] {
        let section = examples::section(ShardId(1), examples::seated(1, 10), Money(100));
        let created = catalogue.apply(&CatalogueCommand::CreateEvent(Box::new(EventRecord {
            plan: examples::event(EventId(house), vec![section]),
            name: "Show".to_owned(),
            venue: "Hall".to_owned(),
            section_names: vec!["A".to_owned()],
            organizer: house,
            created_at: Timestamp(0),
            details: EventDetails::default(),
            request_hash: None,
        })));
        created.expect("a valid event");
    }
    catalogue
}

fn scanner(house: u128, member: Option<u128>, day: u64) -> KeyRecord {
    KeyRecord {
        role: KeyRole::Gate,
        name: "Door".to_owned(),
        event: Some(EventId(house)),
        hash: [7; 32],
        created_at: Timestamp(day * DAY_MS),
        expires_at: Some(Timestamp((day + 1) * DAY_MS)),
        revoked_at: None,
        set_up_by: member.map(BuyerId),
        last_contact_at: None,
        house: None,
        set_up_by_key: None,
        replaces: None,
    }
}

fn create(catalogue: &mut Catalogue, key: usize, record: KeyRecord) -> Option<CatalogueRejection> {
    let (key, record) = (KeyId(key as u64), Box::new(record));
    catalogue.apply(&CatalogueCommand::CreateKey { key, record }).err()
}

#[test]
fn one_member_leaves_room_for_others_and_a_revoked_scanner_stays_revoked() {
    let mut catalogue = catalogue(SCANNERS);
    let max = SCANNERS_PER_MEMBER_MAX;
    for key in 0..max {
        assert_eq!(create(&mut catalogue, key, scanner(1, Some(7), 1)), None);
    }
    let (key, at) = (KeyId(0), Timestamp(DAY_MS + 1));
    let revoked = catalogue.apply(&CatalogueCommand::RevokeKey { key, at });
    revoked.expect("a known key");
    let full = create(&mut catalogue, max, scanner(1, Some(7), 1));
    assert_eq!(full, Some(CatalogueRejection::ScannersMax));
    let of_program = KeyRecord {
        role: KeyRole::Organizer,
        ..scanner(1, None, 1)
    };
    for (key, record) in (max..).zip([scanner(1, Some(8), 1), scanner(2, Some(7), 1), of_program]) {
        assert_eq!(create(&mut catalogue, key, record), None);
    }
    let again = create(&mut catalogue, 0, scanner(1, Some(7), 1));
    assert_eq!(again, Some(CatalogueRejection::KeyIdTaken));
    let restored = codec::restore(&codec::save(&catalogue)).expect("its own snapshot");
    assert!(restored == catalogue);

    // Expired scanners free the share at once, and are deleted a week later.
    assert_eq!(create(&mut catalogue, max + 3, scanner(1, Some(7), 2)), None);
    assert!(catalogue.key(key).is_some());
    assert_eq!(create(&mut catalogue, max + 4, scanner(1, Some(7), 9)), None);
    assert_eq!(catalogue.keys().count(), 3);
}

#[test]
fn below_their_version_scanners_count_as_keys_and_name_no_member() {
    let mut catalogue = catalogue(SCANNERS - 1);
    let too_low = CatalogueRejection::VersionTooLow { required: SCANNERS };
    assert_eq!(create(&mut catalogue, 0, scanner(1, Some(7), 1)), Some(too_low));
    for key in 0..KEYS_MAX {
        assert_eq!(create(&mut catalogue, key, scanner(1, None, 1)), None);
    }
    let full = create(&mut catalogue, KEYS_MAX, scanner(2, None, 1));
    assert_eq!(full, Some(CatalogueRejection::KeysMax));
    let mut raised = catalogue.at_version(SCANNERS);
    assert_eq!(create(&mut raised, KEYS_MAX, scanner(2, None, 1)), None);
}
