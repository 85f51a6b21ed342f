//! Every property of a settled cluster holds for a small example, and is violated by a corrupted copy of it.

use payments::ProviderState;
use server::verification_view::{OrderView, SectionView, SoldView, VerificationView};
use uuid::Uuid;

use super::*;

const ORDER: Uuid = Uuid::from_u128(0x11);

fn sold(seat: &str, order_id: Uuid, ticket: u128) -> SoldView {
    SoldView {
        seat: seat.to_owned(),
        order_id,
        ticket_id: Uuid::from_u128(ticket),
    }
}

/// A section with three seats, two of them sold in one order, which was paid.
fn settled() -> Evidence {
    let tickets = vec![Uuid::from_u128(1), Uuid::from_u128(2)];
    let postings = example::paid_books(Account::Provider, 200).postings;
    let shard = VerificationView {
        orders: vec![OrderView {
            order_id: ORDER,
            phase: "paid".to_owned(),
            amount: 200,
            tickets: tickets.clone(),
            invoice: vec![1],
            ..OrderView::default()
        }],
        sections: vec![SectionView {
            event_id: Uuid::nil(),
            section: "A".to_owned(),
            available: 1,
            held: 0,
            pinned: 0,
            sold: 2,
            on_sale: 0,
            blocked: 0,
            sold_seats: vec![sold("A-1-1", ORDER, 1), sold("A-1-2", ORDER, 2)],
            limits: Vec::new(),
        }],
        ..VerificationView::default()
    };
    Evidence {
        successes: vec![Success {
            kind: SuccessKind::Paid,
            order: ORDER.to_string(),
            seats: vec!["A-1-1".to_owned(), "A-1-2".to_owned()],
            amount: 200,
            held_until_ms: 0,
            tickets: tickets.iter().map(ToString::to_string).collect(),
        }],
        digests: [(1, vec![(9, [7; 32]), (9, [7; 32])])].into(),
        shards: [(1, shard)].into(),
        payments: vec![Payment {
            key: "k".to_owned(),
            order: ORDER.to_string(),
            amount: 200,
            by_people: Default::default(),
            dispute: None,
            state: ProviderState::Captured,
            captures: 1,
            refunds: 0,
        }],
        journal: [(OrderId(ORDER.as_u128()), Totals::of(&postings))].into(),
        capacity: 3,
        granted: vec![("r1".to_owned(), "sale.open".to_owned())],
        audit_logs: vec![vec![(1, 5, "r1".to_owned(), "sale.open".to_owned())]; 2],
        ..Evidence::default()
    }
}

fn shard(evidence: &mut Evidence) -> &mut VerificationView {
    evidence.shards.get_mut(&1).expect("the example has shard 1")
}

/// A property, and a change to [`settled`] that violates it.
type Corruption = (&'static str, fn(&mut Evidence));

const CORRUPTIONS: [Corruption; CHECKS.len()] = [
    ("seat_is_sold_once", |evidence| {
        shard(evidence).sections[0].sold_seats[1].seat = "A-1-1".to_owned();
    }),
    ("order_is_whole", |evidence| {
        shard(evidence).orders[0].tickets.pop();
    }),
    ("acked_is_durable", |evidence| {
        shard(evidence).orders[0].amount = 100;
    }),
    ("at_most_one_capture", |evidence| {
        evidence.payments[0].captures = 2;
    }),
    ("money_is_conserved", |evidence| {
        evidence.payments[0].state = ProviderState::Authorized;
    }),
    ("credit_is_conserved", |evidence| {
        let account = ledger::credit::Account {
            buyer: ledger::BuyerId(1),
            issuer: ledger::IssuerId(1),
            currency: *b"EUR",
        };
        evidence.credit.balances.insert(account, 100);
    }),
    ("exchanges_balance", |evidence| {
        let postings = example::paid_books(Account::Exchanges, 200).postings;
        evidence.journal.insert(OrderId(7), Totals::of(&postings));
    }),
    ("provider_account_agrees", |evidence| {
        evidence.payments[0].amount = 199;
        evidence.payments[0].by_people = crate::gateway::ByPeople::unknown_to_calls(1);
    }),
    ("capacity_is_conserved", |evidence| {
        shard(evidence).sections[0].available = 2;
    }),
    ("invoice_numbers", |evidence| {
        shard(evidence).orders[0].invoice = vec![2];
    }),
    ("replicas_agree", |evidence| {
        evidence.digests.insert(1, vec![(9, [7; 32]), (9, [8; 32])]);
    }),
    ("nothing_is_left_over", |evidence| {
        evidence.left_over.push("a leg is held".to_owned());
    }),
    ("a_message_keeps_its_number", |evidence| {
        evidence.changed_messages.push("message 3".to_owned());
    }),
    ("operators_are_in_audit_log", |evidence| {
        evidence.audit_logs = vec![Vec::new(); 2];
    }),
    ("ledger_invariants", |evidence| {
        evidence.broken.push("a seat has two legs".to_owned());
    }),
];

#[test]
fn every_property_of_a_settled_cluster_is_violated_by_a_corrupted_example() {
    assert_eq!(check(&settled()), []);
    for ((property, corrupt), (name, _)) in CORRUPTIONS.iter().zip(CHECKS) {
        assert_eq!(*property, name);
        let mut evidence = settled();
        corrupt(&mut evidence);
        let found: Vec<_> = check(&evidence).iter().map(|one| one.property).collect();
        assert!(found.contains(property), "{property}: {found:?}");
    }
}

/// The replay compares these two itself. The other properties of a run have examples in their own files.
#[test]
fn differences_that_the_replay_has_found_are_violations() {
    let record = RunRecord {
        replica_differences: vec!["shard 1".to_owned()],
        outcome_differences: vec!["entry 7".to_owned()],
        state_differences: vec!["entry 8".to_owned()],
        ..RunRecord::default()
    };
    let found: Vec<_> = check_run(&record).iter().map(|one| one.property).collect();
    let expected = ["replicas_agree", "snapshot_equals_replay", "outcomes_match_replay"];
    assert_eq!(found, expected);
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("src/checker");
    for (property, _) in RUN_CHECKS.iter().filter(|(name, _)| !expected.contains(name)) {
        let text = std::fs::read_to_string(folder.join(format!("{property}.rs")));
        let has_test = text.expect("each property has a file").contains("#[test]");
        assert!(has_test, "{property} has no example");
    }
}

/// `docs/internals/invariants.md` names the checker of each promise.
#[test]
fn the_document_of_invariants_names_every_property() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/internals/invariants.md");
    let text = std::fs::read_to_string(path).expect("the document exists");
    let missing: Vec<_> = properties()
        .filter(|name| !text.contains(&format!("`{name}`")))
        .collect();
    assert_eq!(missing, [""; 0]);
}
