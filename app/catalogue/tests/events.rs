//! Creating and deleting events: the limits over all events, deletion shard by shard, and their pause in a repair.

use catalogue::repairs::ShardGeneration;
use catalogue::version::{EVENTS_DELETED, NEWEST};
use catalogue::{
    Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, EventDetails, EventRecord, Restore, text,
};
use ledger::events::Sale;
use ledger::limits::{SEATS_PER_EVENT_MAX, SEATS_PER_ORGANIZER_MAX, SECTIONS_PER_EVENT_MAX};
use ledger::{EventId, Money, ShardId, Timestamp, examples};

const SHARDS: u16 = 3;

fn catalogue(version: u16) -> Catalogue {
    let mut catalogue = Catalogue::default();
    for command in [
        CatalogueCommand::FixShards { shards: SHARDS },
        CatalogueCommand::RaiseVersion { to: version },
    ] {
        catalogue.apply(&command).expect("a new cluster");
    }
    catalogue
}

/// An event with `sections` sections of `rows` rows with 1,000 seats each.
pub fn event(number: u128, organizer: u128, sections: usize, rows: u16) -> CatalogueCommand {
    let section = examples::section(ShardId(1), examples::seated(rows, 1_000), Money(100));
    CatalogueCommand::CreateEvent(Box::new(EventRecord {
        plan: examples::event(EventId(number), vec![section; sections]),
        name: "Show".to_owned(),
        venue: "Hall".to_owned(),
        section_names: (0..sections).map(|at| at.to_string()).collect(),
        organizer,
        created_at: Timestamp(0),
        details: EventDetails::default(),
        request_hash: None,
    }))
}

/// A request of 95 kB once created an event with 60 million seats, which took 845 MB on every node.
#[test]
fn the_seats_of_an_event_of_an_organizer_and_of_a_cluster_are_limited() {
    let mut catalogue = catalogue(NEWEST);
    let refused = |catalogue: &mut Catalogue, command| catalogue.apply(&command).unwrap_err();
    let max = SEATS_PER_EVENT_MAX;
    assert_eq!(
        refused(&mut catalogue, event(1, 1, 1_000, 60)),
        CatalogueRejection::EventSeatsMax { max }
    );
    let largest = |number, organizer| event(number, organizer, 20, 50);
    let per_organizer = u128::from(SEATS_PER_ORGANIZER_MAX / SEATS_PER_EVENT_MAX);
    for organizer in 0..2 {
        for number in 0..per_organizer {
            let created = catalogue.apply(&largest(100 * organizer + number, organizer));
            assert_eq!(created, Ok(CatalogueAcceptance::EventSaved { version: 1 }));
        }
        let max = SEATS_PER_ORGANIZER_MAX;
        assert_eq!(
            refused(&mut catalogue, largest(99, organizer)),
            CatalogueRejection::OrganizerSeatsMax { max }
        );
    }
    assert!(matches!(
        refused(&mut catalogue, event(999, 3, 1, 1)),
        CatalogueRejection::ClusterSeatsMax { .. }
    ));
}

#[test]
fn the_sections_of_all_events_are_limited() {
    let mut catalogue = catalogue(NEWEST);
    let refused = (0..).find_map(|number| {
        let command = event(number, number, SECTIONS_PER_EVENT_MAX, 0);
        catalogue.apply(&command).err().map(|why| (number, why))
    });
    let max = 200_000;
    assert_eq!(refused, Some((100, CatalogueRejection::ClusterSectionsMax { max })));
}

/// Replicas of the release before do not know these limits.
#[test]
fn there_are_no_such_limits_before_the_version_is_raised() {
    let mut catalogue = catalogue(EVENTS_DELETED - 1);
    let created = catalogue.apply(&event(1, 1, 1_000, 60));
    assert_eq!(created, Ok(CatalogueAcceptance::EventSaved { version: 1 }));
}

#[test]
fn a_closed_event_is_deleted_and_its_id_is_never_used_again() {
    let mut catalogue = catalogue(NEWEST);
    let create = event(7, 1, 2, 3);
    catalogue.apply(&create).expect("a small event");
    let event = EventId(7);
    let delete = |expected| CatalogueCommand::DeleteEvent { event, expected };
    assert_eq!(catalogue.apply(&delete(1)), Err(CatalogueRejection::EventOnSale));
    let mut rules = catalogue.event(event).expect("it exists").plan.rules.clone();
    rules.sale = Sale::Closed;
    let close = CatalogueCommand::ChangeRules {
        event,
        expected: 1,
        rules: Box::new(rules),
    };
    catalogue.apply(&close).expect("the version is right");
    let conflict = CatalogueRejection::VersionConflict { version: 2 };
    assert_eq!(catalogue.apply(&delete(1)), Err(conflict));
    for _ in 0..2 {
        assert_eq!(catalogue.apply(&delete(2)), Ok(CatalogueAcceptance::EventDeleted));
        assert!(catalogue.event(event).is_none());
    }
    let was_deleted = CatalogueRejection::EventWasDeleted;
    assert_eq!(catalogue.apply(&create), Err(was_deleted));
    let restored = catalogue::codec::restore(&catalogue::codec::save(&catalogue));
    assert_eq!(restored.as_ref(), Ok(&catalogue));
}

#[test]
fn ticket_types_are_added_with_their_prices_and_never_removed() {
    let correct = |catalogue: &mut Catalogue, names: &[&str], prices: &[u64]| {
        let mut record = EventRecord::clone(catalogue.events().next().expect("the event"));
        let named = |name: &&str| catalogue::TicketType {
            name: (*name).to_owned(),
            ..Default::default()
        };
        record.details.ticket_types = names.iter().map(named).collect();
        record.plan.sections[0].type_prices = prices.iter().copied().map(Money).collect();
        let change = catalogue::ChangeDetails {
            event: record.plan.event,
            expected: record.plan.version,
            name: record.name,
            venue: record.venue,
            details: record.details,
            is_announced: false,
        };
        let correction = catalogue::CorrectEvent {
            change,
            rules: record.plan.rules,
            sections: record.plan.sections,
        };
        catalogue
            .apply(&CatalogueCommand::CorrectEvent(Box::new(correction)))
            .err()
    };
    let invalid = Some(CatalogueRejection::EventInvalid);
    let to = catalogue::version::PRODUCTIONS;
    let state = &mut catalogue(to - 1);
    state.apply(&event(1, 1, 1, 1)).expect("a valid event");
    assert_eq!(correct(state, &["Full", "Child"], &[50]), invalid);
    assert_eq!(correct(state, &[], &[50]), invalid);
    state
        .apply(&CatalogueCommand::RaiseVersion { to })
        .expect("a supported version");
    assert_eq!(correct(state, &["Full", "Child"], &[]), invalid);
    assert_eq!(correct(state, &["Full", "Child"], &[50]), None);
    assert_eq!(correct(state, &["Child", "Full"], &[50]), invalid);
    assert_eq!(correct(state, &["Full"], &[]), invalid);
}

#[test]
fn a_repair_without_the_copy_of_a_core_node_pauses_the_sales_in_its_shard() {
    let (now, later) = (Timestamp(1_000), Timestamp(2_000));
    #[rustfmt::skip] // one event a line
    let events = [
        // shard, sale, opening, start and end of the event, finding
        (1, Sale::Open, later, None, Some("paused")),
        (1, Sale::Scheduled, now, Some(later), Some("paused")),
        (1, Sale::Scheduled, later, None, Some("paused")),
        (1, Sale::Closed, now, Some(later), Some("paused")),
        (1, Sale::Open, Timestamp(0), Some(now), None),
        (1, Sale::Cancelled, now, None, None),
        (2, Sale::Open, now, None, None),
    ];
    for may_lack_tickets in [false, true] {
        let mut catalogue = catalogue(NEWEST);
        for (number, (shard, sale, opens_at, date, _)) in (0..).zip(events) {
            let CatalogueCommand::CreateEvent(mut record) = event(number, 1, 1, 1) else {
                unreachable!("it creates an event");
            };
            record.plan.sections[0].shard = ShardId(shard);
            (record.plan.rules.sale, record.plan.rules.opens_at) = (sale, opens_at);
            record.details.starts_at = date.map(|it| Timestamp(it.0 - 1));
            record.details.ends_at = date;
            catalogue
                .apply(&CatalogueCommand::CreateEvent(record))
                .expect("a valid event");
        }
        let repair = CatalogueCommand::BeginRepair {
            generation: ShardGeneration {
                shard: ShardId(1),
                number: 1,
                founder: 1,
                voters: vec![(1, "a:1".to_owned())],
            },
            restore: Restore {
                mark: 1,
                cuts_s: vec![1],
                code_series: Vec::new(),
            },
            may_lack_tickets,
            at: now,
        };
        catalogue.apply(&repair).expect("a valid repair");
        for (number, (_, sale, opens_at, _, expected)) in (0..).zip(events) {
            let expected = expected.filter(|_| may_lack_tickets);
            let mut findings = catalogue.repairs().findings.iter();
            let finding = findings.find(|it| it.contains(&text::id(number)));
            assert_eq!(finding.and_then(|it| it.split(':').next()), expected, "{number}");
            let plan = &catalogue.event(EventId(number)).expect("it exists").plan;
            let is_paused = expected.is_some();
            let expected = match (is_paused, sale) {
                (true, Sale::Closed) => (sale, 2),
                (true, _) => (Sale::Paused, 2),
                (false, _) => (sale, 1),
            };
            assert_eq!((plan.rules.sale, plan.version), expected, "{number}");
            let is_noted = catalogue.repairs().paused.contains(&plan.event);
            assert_eq!(is_noted, is_paused);
            // A sale that was opened early must not be scheduled again when it is resumed.
            let was_open = is_paused && sale == Sale::Open;
            assert_eq!(plan.rules.opens_at, if was_open { now } else { opens_at });
        }
    }
}
