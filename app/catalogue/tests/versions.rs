//! Goal: during a rolling upgrade the replicas of both releases have the same state. Commands that only the
//! newer release can decode are rejected until the cluster version is raised, and nodes of the older release
//! cannot join afterwards.
//!
//! Method: the catalogue and its encoding, compared with bytes that the older release wrote.

use bytes::Bytes;
use catalogue::CatalogueCommand::{AddNode, ChangeDetails, FixShards, RaiseVersion};
use catalogue::codec::{decode_command, decode_outcome, encode_command, encode_outcome, restore, save};
use catalogue::version::{EVENT_DETAILS, NEWEST, OLDEST, ORDER_QUESTIONS, PREVIOUS_DETAILS, QUESTIONS, RETURNS_END};
use catalogue::{self, Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, EventDetails};
use cluster::members::NodeRecord;
use ledger::{EventId, Timestamp};

fn initialized() -> Catalogue {
    let mut catalogue = Catalogue::default();
    catalogue.apply(&FixShards { shards: 2 }).expect("shards");
    catalogue
}

fn add_node(node: u64, supports: u16) -> CatalogueCommand {
    AddNode {
        node,
        record: NodeRecord {
            peer: format!("n{node}:1"),
            ..NodeRecord::default()
        },
        shards: 2,
        supports,
    }
}

/// Moves an event, and keeps when it was to begin before.
fn move_event(previous: Option<Timestamp>) -> CatalogueCommand {
    ChangeDetails(Box::new(catalogue::ChangeDetails {
        event: EventId(7),
        expected: 1,
        name: "Gala".to_owned(),
        venue: "Opera".to_owned(),
        details: EventDetails {
            starts_at: Some(Timestamp(9)),
            previous_starts_at: previous,
            ..EventDetails::default()
        },
        is_announced: true,
    }))
}

fn hex(bytes: &Bytes) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn a_version_is_raised_once_and_never_lowered() {
    let mut catalogue = initialized();
    assert_eq!(catalogue.version(), OLDEST);
    let raised = |version| Ok(CatalogueAcceptance::VersionRaised { version });
    assert_eq!(catalogue.apply(&RaiseVersion { to: 2 }), raised(2));
    assert_eq!(catalogue.apply(&RaiseVersion { to: 2 }), raised(2));
    assert_eq!(catalogue.apply(&RaiseVersion { to: 1 }), raised(2));
    assert_eq!(catalogue.version(), 2);
}

#[test]
fn a_node_of_an_older_release_joins_before_the_version_is_raised_and_not_after_it() {
    let mut catalogue = initialized();
    assert!(catalogue.apply(&add_node(4, 1)).is_ok());
    catalogue.apply(&RaiseVersion { to: 2 }).expect("raised");
    let refused = Err(CatalogueRejection::NodeTooOld { version: 2 });
    assert_eq!(catalogue.apply(&add_node(5, 1)), refused);
    assert!(catalogue.apply(&add_node(5, 2)).is_ok());
}

#[test]
fn a_cluster_of_the_oldest_version_writes_what_the_oldest_release_wrote() {
    // Both literals are what release 0.1 wrote.
    assert_eq!(
        hex(&encode_command(&add_node(4, OLDEST))),
        "2a0c0a08080412046e343a311002"
    );
    let parts: Vec<String> = save(&initialized()).iter().map(hex).collect();
    assert_eq!(parts, ["0802"]);
    // Without the field `supports`, a node supports the oldest version.
    assert_eq!(
        decode_command(&encode_command(&add_node(4, OLDEST))),
        Ok(add_node(4, OLDEST))
    );
}

#[test]
fn the_date_before_a_change_waits_for_nodes_that_store_it() {
    for (previous, version) in [(None, EVENT_DETAILS), (Some(Timestamp(5)), PREVIOUS_DETAILS)] {
        let command = move_event(previous);
        assert_eq!(command.min_version(), version);
        assert_eq!(decode_command(&encode_command(&command)), Ok(command));
    }
}

#[test]
fn the_end_of_returns_waits_for_nodes_that_store_it() {
    for (at, with_doors) in [(Some(Timestamp(5)), false), (None, true)] {
        let mut command = move_event(Some(Timestamp(5)));
        if let ChangeDetails(change) = &mut command {
            change.details.returns_end_at = at;
            change.details.returns_end_with_doors = with_doors;
        }
        assert_eq!(command.min_version(), RETURNS_END);
    }
}

#[test]
fn a_question_per_order_or_for_a_ticket_type_waits_for_nodes_that_store_it() {
    for (is_per_order, ticket_type, version) in [
        (false, None, QUESTIONS),
        (true, None, ORDER_QUESTIONS),
        (false, Some("Child"), catalogue::version::TYPE_QUESTIONS),
    ] {
        let mut command = move_event(Some(Timestamp(5)));
        if let ChangeDetails(change) = &mut command {
            change.details.questions.push(catalogue::Question {
                id: 1,
                kind: catalogue::QuestionKind::Text,
                text: "Phone".to_owned(),
                options: Vec::new(),
                is_optional: false,
                is_per_order,
                areas: Vec::new(),
                ticket_types: Vec::from_iter(ticket_type.map(str::to_owned)),
            });
        }
        let decoded = decode_command(&encode_command(&command));
        assert_eq!(decoded.as_ref(), Ok(&command));
        assert_eq!(command.min_version(), version);
    }
}

#[test]
fn versions_survive_encoding() {
    for command in [add_node(4, NEWEST), RaiseVersion { to: 7 }] {
        assert_eq!(decode_command(&encode_command(&command)), Ok(command));
    }
    assert_eq!(hex(&encode_command(&RaiseVersion { to: 2 })), "6002");
    let outcomes = [
        Ok(CatalogueAcceptance::VersionRaised { version: 2 }),
        Err(CatalogueRejection::VersionTooLow { required: 2 }),
        Err(CatalogueRejection::NodeTooOld { version: 2 }),
    ];
    for outcome in outcomes {
        assert_eq!(decode_outcome(&encode_outcome(&outcome)), Ok(outcome));
    }
    let mut raised = initialized();
    raised.apply(&RaiseVersion { to: 2 }).expect("raised");
    let parts = save(&raised);
    assert_eq!(parts.len(), 2);
    let read = restore(&parts).expect("parts that it saved");
    assert_eq!(read, raised);
    assert_eq!(read.version(), 2);
}
