//! Goal: keys of the HTTP API and the audit log keep what they promise, and a change and its audit record are
//! one step.

use bytes::Bytes;
use catalogue::codec::{decode_audited, decode_outcome, encode_audited, encode_command, encode_outcome, restore, save};
use catalogue::restores::{RECONCILE_ACTION, RESTORE_ACTION, SKIP_ACTION};
use catalogue::version::{NEWEST, RESTORES};
use catalogue::{
    AUDIT_RECORDS_MAX, AUDIT_TEXT_BYTES_MAX, Actor, AuditEntry, Catalogue, CatalogueAcceptance, CatalogueCommand,
    CatalogueRejection, KEYS_MAX, KeyId, KeyRecord, KeyRole,
};
use ledger::{EventId, Timestamp};

fn entry(id: u128) -> AuditEntry {
    AuditEntry {
        id,
        actor: Actor::Certificate {
            name: "anna".to_owned(),
            role: "operator".to_owned(),
        },
        request: "r1".to_owned(),
        action: "node.drain".to_owned(),
        about: "node 4".to_owned(),
    }
}

fn record(name: &str) -> KeyRecord {
    KeyRecord {
        role: KeyRole::Gate,
        name: name.to_owned(),
        event: None,
        hash: [7; 32],
        created_at: Timestamp(1_000),
        expires_at: Some(Timestamp(2_000)),
        revoked_at: None,
        set_up_by: None,
        last_contact_at: None,
        house: None,
        set_up_by_key: None,
        replaces: None,
    }
}

fn create(key: u64, record: KeyRecord) -> CatalogueCommand {
    CatalogueCommand::CreateKey {
        key: KeyId(key),
        record: Box::new(record),
    }
}

fn actors() -> [Actor; 5] {
    let (name, role) = ("north gate".to_owned(), "gate".to_owned());
    [
        Actor::Unproven,
        Actor::CommandLine,
        Actor::Certificate {
            name: name.clone(),
            role: role.clone(),
        },
        Actor::Key {
            id: KeyId(u64::MAX),
            name,
            role: role.clone(),
        },
        Actor::Person { id: u128::MAX, role },
    ]
}

/// A catalogue that accepts all commands of this release.
fn newest() -> Catalogue {
    Catalogue::default().at_version(NEWEST)
}

#[test]
fn accepted_changes_are_audited_once_and_rejected_ones_are_not() {
    audit_changes(ledger::version::CLOCK_RESET - 1, 50);
    audit_changes(ledger::version::CLOCK_RESET, 40);
}

#[test]
fn refunds_wait_after_a_restore_also_when_its_audit_record_was_evicted() {
    let apply = |catalogue: &mut Catalogue, action: &str, command: CatalogueCommand| {
        let entry = AuditEntry {
            action: action.to_owned(),
            ..entry(catalogue.audit_log().next_number().into())
        };
        let outcome = catalogue.apply_audited(Timestamp(1), Some(&entry), &command);
        assert!(outcome.is_ok(), "{command:?}: {outcome:?}");
    };
    let restored = |version| {
        let capacity = catalogue::Capacity {
            audit_records: 1,
            ..catalogue::Capacity::default()
        };
        let mut catalogue = newest().at_version(version).with_capacity(capacity);
        let origin = CatalogueCommand::SetOriginCluster { origin_cluster_id: 7 };
        apply(&mut catalogue, RESTORE_ACTION, origin);
        catalogue
    };
    let raise = || CatalogueCommand::RaiseVersion { to: RESTORES };
    let record = CatalogueCommand::RecordRestore(catalogue::Restore {
        mark: 7,
        cuts_s: vec![1],
        code_series: Vec::new(),
    });
    for (version, command) in [(RESTORES, record), (RESTORES - 1, raise())] {
        let mut catalogue = restored(version);
        apply(&mut catalogue, "evicts", command);
        apply(&mut catalogue, "evicts", raise());
        let mut catalogue = restore(&save(&catalogue)).expect("parts that it saved");
        assert!(catalogue.awaits_reconciliation(), "version {version}");
        apply(&mut catalogue, SKIP_ACTION, CatalogueCommand::EndReconciliation);
        assert!(!catalogue.awaits_reconciliation(), "version {version}");
    }
    for action in [RECONCILE_ACTION, SKIP_ACTION] {
        let mut catalogue = restored(RESTORES - 1);
        assert!(catalogue.awaits_reconciliation());
        apply(&mut catalogue, action, CatalogueCommand::AddAuditEntry);
        assert!(!catalogue.awaits_reconciliation(), "{action}");
        catalogue.apply(&raise()).expect("raised");
        assert!(!catalogue.awaits_reconciliation(), "{action}");
    }
}

#[test]
fn a_restore_closes_the_shop_also_at_fronts_but_an_upgrade_does_not() {
    let to = catalogue::version::REFUND_FACTS;
    let change = |mut catalogue: Catalogue, command: CatalogueCommand| {
        catalogue.apply(&command).expect("accepted");
        restore(&save(&catalogue)).expect("parts that it saved")
    };
    let hold = |are_held| CatalogueCommand::HoldReturns { are_held };
    let mut front = Catalogue::default();
    let mut is_closed = |catalogue: &Catalogue| {
        front.adopt_cluster(restore(&save(&catalogue.cluster_excerpt())).expect("an excerpt"));
        assert_eq!(front.is_closed(), catalogue.is_closed());
        catalogue.is_closed()
    };

    let earlier = change(newest().at_version(to - 1), hold(true));
    assert!(!is_closed(&earlier), "restored by the previous release");
    let raised = change(earlier, CatalogueCommand::RaiseVersion { to });
    assert!(!is_closed(&raised));
    let restored = change(raised, hold(true));
    assert!(is_closed(&restored));
    let restored = change(restored, CatalogueCommand::RaiseVersion { to });
    assert!(is_closed(&restored), "a repeated raise");
    assert!(!is_closed(&change(restored, hold(false))));
}

fn audit_changes(version: u16, time_of_late_record: u64) {
    let mut catalogue = newest().at_version(version);
    let shards = CatalogueCommand::FixShards { shards: 2 };
    let at = Timestamp(50);
    assert!(catalogue.apply_audited(at, Some(&entry(1)), &shards).is_ok());
    // A repeated proposal.
    assert!(catalogue.apply_audited(at, Some(&entry(1)), &shards).is_ok());
    let other = CatalogueCommand::FixShards { shards: 3 };
    let refused = catalogue.apply_audited(at, Some(&entry(2)), &other);
    assert_eq!(refused, Err(CatalogueRejection::ShardsAreFixed { shards: 2 }));
    // A command of the cluster itself is not audited.
    assert!(catalogue.apply_audited(at, None, &shards).is_ok());
    // Times of records decrease only at versions whose clock an operator can reset.
    let noted = catalogue.apply_audited(Timestamp(40), Some(&entry(3)), &CatalogueCommand::AddAuditEntry);
    assert_eq!(noted, Ok(CatalogueAcceptance::AuditEntryAdded));
    let records: Vec<_> = catalogue.audit_log().records().collect();
    let records: Vec<_> = records.iter().map(|r| (r.number, r.at.0, r.entry.id)).collect();
    assert_eq!(records, [(1, 50, 1), (2, time_of_late_record, 3)]);
    assert_eq!(catalogue.audit_log().next_number(), 3);
}

#[test]
fn the_audit_log_keeps_the_newest_records_and_their_numbers() {
    let mut catalogue = newest();
    let more = AUDIT_RECORDS_MAX as u128 + 10;
    let long = "é".repeat(AUDIT_TEXT_BYTES_MAX);
    for id in 1..=more {
        let about = long.clone();
        let entry = AuditEntry { about, ..entry(id) };
        let noted = catalogue.apply_audited(Timestamp(1), Some(&entry), &CatalogueCommand::AddAuditEntry);
        noted.expect("adding an audit entry is never rejected");
    }
    let mut records = catalogue.audit_log().records();
    let first = records.next().expect("the log is not empty");
    assert_eq!((first.number, first.entry.id), (11, 11));
    assert_eq!(first.entry.about.len(), AUDIT_TEXT_BYTES_MAX);
    assert_eq!(records.count() + 1, AUDIT_RECORDS_MAX);
    let back = restore(&save(&catalogue)).expect("parts that it saved");
    assert_eq!(back, catalogue);
    assert_eq!(back.audit_log().next_number(), catalogue.audit_log().next_number());
}

#[test]
fn only_an_organizers_key_has_a_house_and_only_from_its_cluster_version_on() {
    let of_house = |role, house| KeyRecord {
        role,
        house: Some(people::HouseId(house)),
        ..record("website")
    };
    let valid = create(1, of_house(KeyRole::Organizer, 5));
    let required = catalogue::version::HOUSE_KEYS;
    let mut earlier = Catalogue::default().at_version(required - 1);
    let too_low = CatalogueRejection::VersionTooLow { required };
    assert_eq!(earlier.apply(&valid), Err(too_low));

    let mut catalogue = newest();
    for role in [KeyRole::Operator, KeyRole::Gate, KeyRole::ReadOnly] {
        let outcome = catalogue.apply(&create(1, of_house(role, 5)));
        assert_eq!(outcome, Err(CatalogueRejection::KeyInvalid));
    }
    catalogue.apply(&valid).expect("a valid key");
    let of_other = catalogue.apply(&create(1, of_house(KeyRole::Organizer, 6)));
    assert_eq!(of_other, Err(CatalogueRejection::KeyIdTaken));
}

#[test]
fn a_key_is_created_once_revoked_for_ever_and_their_number_is_limited() {
    let mut catalogue = newest();
    let updated = |key| Ok(CatalogueAcceptance::KeyUpdated { key: KeyId(key) });
    assert_eq!(catalogue.apply(&create(1, record("north"))), updated(1));
    // A repetition with a later time.
    let later = KeyRecord {
        created_at: Timestamp(1_500),
        ..record("north")
    };
    assert_eq!(catalogue.apply(&create(1, later)), updated(1));
    let known = catalogue.key(KeyId(1)).expect("it was created");
    assert_eq!(known.created_at, Timestamp(1_000));

    let expired = KeyRecord {
        expires_at: Some(Timestamp(1_000)),
        ..record("south")
    };
    let for_unknown_event = KeyRecord {
        event: Some(EventId(9)),
        ..record("south")
    };
    let revoked = KeyRecord {
        revoked_at: Some(Timestamp(1)),
        ..record("south")
    };
    for (key, record, reason) in [
        (1, record("other"), CatalogueRejection::KeyIdTaken),
        (2, record(""), CatalogueRejection::KeyInvalid),
        (2, record(&"x".repeat(65)), CatalogueRejection::KeyInvalid),
        (2, record("a\nb"), CatalogueRejection::KeyInvalid),
        (2, expired, CatalogueRejection::KeyInvalid),
        (2, revoked, CatalogueRejection::KeyInvalid),
        (2, for_unknown_event, CatalogueRejection::EventUnknown),
    ] {
        assert_eq!(catalogue.apply(&create(key, record)), Err(reason));
    }
    let revoke = |key, at| CatalogueCommand::RevokeKey {
        key: KeyId(key),
        at: Timestamp(at),
    };
    assert_eq!(catalogue.apply(&revoke(3, 5)), Err(CatalogueRejection::KeyUnknown));
    assert_eq!(catalogue.apply(&revoke(1, 5)), updated(1));
    assert_eq!(catalogue.apply(&revoke(1, 6)), updated(1));
    let known = catalogue.key(KeyId(1)).expect("revoked keys are stored");
    assert_eq!(known.revoked_at, Some(Timestamp(5)));
    let again = catalogue.apply(&create(1, record("north")));
    assert_eq!(again, Err(CatalogueRejection::KeyIdTaken), "a revoked id is not reused");

    for key in 2..=KEYS_MAX as u64 {
        assert_eq!(catalogue.apply(&create(key, record("more"))), updated(key));
    }
    let more = KEYS_MAX as u64 + 1;
    assert_eq!(catalogue.apply(&create(more, record("more"))), updated(more));
    assert!(catalogue.key(KeyId(1)).is_none(), "the revoked key was deleted");
    let full = catalogue.apply(&create(more + 1, record("more")));
    assert_eq!(full, Err(CatalogueRejection::KeysMax));
    assert_eq!(restore(&save(&catalogue)), Ok(catalogue));
}

#[test]
fn commands_and_outcomes_about_keys_and_the_audit_log_survive_encoding() {
    let commands = [
        create(1, record("north")),
        create(
            u64::MAX,
            KeyRecord {
                role: KeyRole::Organizer,
                event: Some(EventId(3)),
                expires_at: None,
                ..record("é")
            },
        ),
        CatalogueCommand::RevokeKey {
            key: KeyId(1),
            at: Timestamp(9),
        },
        CatalogueCommand::AddAuditEntry,
    ];
    for command in &commands {
        assert_eq!(decode_audited(&encode_command(command)), Ok((None, command.clone())));
        for actor in actors() {
            let entry = AuditEntry { actor, ..entry(5) };
            let bytes = encode_audited(Some(&entry), command);
            assert_eq!(decode_audited(&bytes), Ok((Some(entry), command.clone())));
        }
    }
    let outcomes = [
        Ok(CatalogueAcceptance::AuditEntryAdded),
        Ok(CatalogueAcceptance::KeyUpdated { key: KeyId(4) }),
        Err(CatalogueRejection::KeyInvalid),
        Err(CatalogueRejection::KeyIdTaken),
        Err(CatalogueRejection::KeysMax),
        Err(CatalogueRejection::KeyUnknown),
    ];
    for outcome in outcomes {
        assert_eq!(decode_outcome(&encode_outcome(&outcome)), Ok(outcome));
    }
}

/// These bytes are in logs and snapshots, so the encoding must never change.
#[test]
fn the_encoding_of_keys_and_audit_entries_is_stable() {
    let hex = |bytes: Bytes| -> String { bytes.iter().map(|b| format!("{b:02x}")).collect() };
    let revoke = CatalogueCommand::RevokeKey {
        key: KeyId(1),
        at: Timestamp(9),
    };
    assert_eq!(hex(encode_command(&revoke)), "aa010408011009");
    assert_eq!(hex(encode_command(&CatalogueCommand::AddAuditEntry)), "b20100");
    let hash = "07".repeat(32);
    assert_eq!(
        hex(encode_command(&create(1, record("n")))),
        format!("a2012f080110031a016e2a20{hash}30e80738d00f")
    );
    // An audit entry is appended, so that releases without an audit log decode the command alone.
    let drain = CatalogueCommand::DrainNode { node: 4 };
    let audited = hex(encode_audited(Some(&entry(1)), &drain));
    assert!(audited.starts_with("3004f201"), "{audited}");
    let mut catalogue = Catalogue::default();
    catalogue
        .apply(&CatalogueCommand::FixShards { shards: 2 })
        .expect("a new cluster");
    assert_eq!(save(&catalogue).len(), 1, "saved as by older releases");
}

#[test]
fn owner_outlasts_the_audit_records_of_the_setup() {
    let (name, role) = (catalogue::SETUP_ACTOR.to_owned(), String::new());
    let person = |id| catalogue::Actor::Person {
        id,
        role: String::new(),
    };
    let setup = catalogue::Actor::Certificate { name, role };
    let actors = [person(1), setup].into_iter().chain((2..).map(person));
    let mut catalogue = newest();
    for (actor, id) in actors.zip(1..AUDIT_RECORDS_MAX as u128 + 10) {
        let request = catalogue::SETUP_ACTOR.to_owned();
        let entry = AuditEntry {
            actor,
            request,
            ..entry(id)
        };
        let noted = catalogue.apply_audited(Timestamp(1), Some(&entry), &CatalogueCommand::AddAuditEntry);
        noted.expect("adding an audit entry is never rejected");
    }
    let back = restore(&save(&catalogue)).expect("parts that it saved");
    assert_eq!(back.owner(), Some(people::HouseId(2)));
}
