//! The contents of facts.

use std::collections::{BTreeMap, BTreeSet};

use api_types::feed::FACT_TYPES;
use catalogue::backend::Shards;
use catalogue::feed::Fact;
use catalogue::text;
use ledger::change::{Change, OrderRef, SeatChange};
use ledger::command::CloseReason;
use ledger::outcome::LegSeats;
use ledger::scan::{DoorNo, Movement, RecordedScan, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::TicketOffer;
use ledger::{BuyerId, LegKey, Money, SeatNo, SectionKey, SectionNo, ShardId, TicketId, Timestamp};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::order_id;

use super::{column, facts, get, now, string};

#[tokio::test]
async fn bookings_have_the_tickets_postings_and_documents_of_their_order() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let mut cursor = now(&server, &olga).await;
    let ann = server.token("ann", "buyer").await;
    let (path, tickets) = server.buy(&event, &ann, ["A-2-1", "A-2-2"]).await;
    let second = json!({"ticket_ids": [tickets[1]]});
    let refund = server.post(&format!("{path}/refund"), &olga, second).await;
    refund.expect(202);

    let (mut postings, mut last) = (Vec::<Value>::new(), Value::Null);
    while !postings.iter().any(|posting| posting["kind"] == "payout") {
        let query = format!("types=order_booked&wait=20&cursor={cursor}");
        let page = get(&server, &query, &olga).await.expect(200);
        assert_ne!(page["facts"], json!([]), "after {last}");
        for fact in page["facts"].as_array().expect("facts") {
            last = fact["booking"].clone();
            postings.extend(last["postings"].as_array().expect("a list").iter().cloned());
        }
        cursor = string(&page["next"]);
    }

    let id = text::parse_order(&order_id(&path)).expect("an id");
    let posted = server.backend.read_ledger(id.home(), |ledger| {
        let order = ledger.order(id).expect("it is paid");
        ledger.postings(order).into_owned()
    });
    let posted = (1..).zip(posted).map(|(position, it)| {
        let (kind, debit, credit) = (it.kind.name(), it.debit.name(), it.credit.name());
        json!([position, kind, debit, credit, it.amount.0])
    });
    let members = ["position", "kind", "debit", "credit", "amount"];
    let reported = postings.iter().map(|it| json!(members.map(|name| &it[name])));
    assert_eq!(Vec::from_iter(reported), Vec::from_iter(posted));
    assert_eq!(column(&postings, "kind"), ["payment", "refund", "payout"]);
    assert_eq!(postings[0]["ticket_ids"], json!(tickets));
    assert_eq!(postings[1]["ticket_ids"], json!([tickets[1]]));

    let item = |at: usize, seat: &str, is_valid: bool| {
        json!({
            "position": at + 1, "ticket_id": tickets[at], "section": "A", "seat_id": seat, "ticket_type": null,
            "price": 9000, "discount": 0, "credit": 0, "is_valid": is_valid,
        })
    };
    assert_eq!(last["items"], json!([item(0, "A-2-1", true), item(1, "A-2-2", false)]));
    assert_eq!(last["currency"], "EUR");
    let payments = last["payments"].as_array().expect("a list");
    assert_eq!(column(payments, "state"), ["captured", "refunded"]);
    assert_eq!(payments[0]["method"], "provider");
    assert!(payments[0]["reference"].is_string());
    let receipts = server.get(&format!("{path}/receipts"), &olga).await;
    let receipts = receipts.expect(200);
    let printed = column(receipts["receipts"].as_array().expect("a list"), "number");
    let numbers = json!([last["invoices"][0]["number"], last["credit_notes"][0]["number"]]);
    assert_eq!(numbers, json!(printed));
}

/// Creates an event, changes it in each way that has a command of its own, and deletes it.
async fn create_change_and_delete(server: &TestServer, olga: &str) {
    let event = server.event(|event| event["name"] = json!("Ball")).await;
    let path = format!("/api/v1/events/{event}");
    for (route, change) in [
        ("", json!({"venue": "\"Hall\" 🎫"})),
        ("/seats", json!({"block": ["A-5-5"]})),
        ("/sale", json!({"action": "close"})),
    ] {
        let changed = server.patch(&format!("{path}{route}"), olga, change).await;
        changed.expect(200);
    }
    assert_eq!(server.delete(&path, olga).await.status, 204);
}

#[tokio::test]
async fn each_change_of_an_event_is_one_fact_of_its_house() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    create_change_and_delete(&server, &olga).await;
    let facts = facts(&server, "", &olga).await;
    let summary = |fact: &Value| {
        let event = &fact["event"];
        json!([fact["type"], event["version"], event["venue"], event["sale"]])
    };
    let hall = "\"Hall\" 🎫";
    let expected = json!([
        ["event_created", 1, "Opera", "scheduled"],
        ["event_changed", 2, "Opera", "open"],
        ["event_changed", 3, hall, "open"],
        ["event_changed", 4, hall, "open"],
        ["event_changed", 5, hall, "closed"],
        ["event_deleted", 5, hall, "closed"],
    ]);
    assert_eq!(Value::from_iter(facts.iter().map(summary)), expected);
}

/// The changes that a plain purchase does not cause.
#[rustfmt::skip] // one change a line
fn other_changes(order: OrderRef) -> Vec<Change> {
    let (event, ticket, until) = (order.event, TicketId::new(ShardId(1), 8), Timestamp(1_000));
    let seat = SeatChange {
        leg: LegKey { order: order.order, leg: 0 },
        buyer: order.buyer,
        section: SectionKey { event, section: SectionNo(0) },
        seats: LegSeats::Numbered(SeatList::new(&[SeatNo(1)]).expect("one seat")),
    };
    let scanned = |movement, is_undone| {
        let scan = RecordedScan { id: ScanId(1), door: DoorNo(0), at_s: 1, movement, is_undone };
        Change::TicketScanned { event, ticket, scan }
    };
    vec![
        Change::QueueJoined { event, joined: 1 },
        Change::QueueDrawn { event, people: 1 },
        Change::QueueAdmitted { event, cursor: 1 },
        Change::OrderExtended { order, until },
        Change::PaymentDeclined { order, attempt: 1 },
        Change::PaymentInDoubt { order, attempt: 1 },
        Change::BuyerMustAct { order, until },
        Change::OrderClosed { order, why: CloseReason::Expired },
        Change::OrderCorrected { order },
        Change::RefundStarted { order },
        Change::OrderRefunded { order },
        Change::TicketsRefunded { order, amount: Money(1) },
        Change::RefundFailed { order, amount: Money(1) },
        Change::CreditChanged { order, amount: 1 },
        Change::CreditChanged { order, amount: i64::MIN },
        Change::TicketsMoved { order, amount: Money(1) },
        Change::SeatsUnpinned(seat),
        Change::SeatsFreed(seat),
        Change::SaleRevoked(seat),
        Change::SeatReturned { seat, ordinal: 0 },
        Change::TicketOnSale { seat, ordinal: 0 },
        Change::TicketOffSale { seat, ordinal: 0 },
        Change::TicketResold { seat, ordinal: 0 },
        Change::TicketOffered { event, ticket, offer: Some(TicketOffer { to: BuyerId(2), until }) },
        Change::TicketOffered { event, ticket, offer: None },
        Change::TicketPassedOn { event, ticket, revision: 1, holder: Some(BuyerId(2)) },
        Change::TicketRenewed { event, ticket, revision: 2 },
        scanned(Movement::Entry, false),
        scanned(Movement::Exit, false),
        scanned(Movement::Clash, false),
        scanned(Movement::Entry, true),
        Change::TicketImported { event, ticket, is_void: false },
        Change::TicketImported { event, ticket, is_void: true },
    ]
}

#[tokio::test]
async fn the_table_of_types_has_exactly_the_types_and_members_that_are_sent() {
    const COMMON: [&str; 7] = ["id", "shard", "number", "index", "at", "type", "event_id"];
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    create_change_and_delete(&server, &olga).await;
    let event = server.event(|_| ()).await;
    let order = server.buy_as(&event, "ann", ["A-2-1"]).await;
    let order = OrderRef {
        order: text::parse_order(&order_id(&order)).expect("an id"),
        event: text::parse_event(&event).expect("an id"),
        buyer: BuyerId(1),
    };
    let others = other_changes(order).into_iter().map(Fact::Change);
    server.backend.add_facts(ShardId(1), others);
    let phases = format!("/api/v1/events/{event}/phases");
    let phase = json!({"name": "Presale", "opens_at": text::time(server.backend.now()), "admit_per_minute": 60});
    server.post(&phases, &olga, phase).await.expect(201);
    // It is closed first, which is a change.
    assert_eq!(server.delete(&format!("{phases}/1"), &olga).await.status, 204);

    let facts = facts(&server, "", &olga).await;
    let mut sent = BTreeMap::<&str, BTreeSet<&str>>::new();
    for fact in &facts {
        let members = fact.as_object().expect("an object").keys();
        let of_type = sent.entry(fact["type"].as_str().expect("a type"));
        of_type.or_default().extend(members.map(String::as_str));
    }
    let mut listed = BTreeMap::<&str, BTreeSet<&str>>::new();
    for kind in FACT_TYPES {
        let members = kind.fields.iter().chain(&COMMON).copied().collect();
        assert_eq!(listed.insert(kind.name, members), None);
    }
    assert_eq!(sent, listed);
}
