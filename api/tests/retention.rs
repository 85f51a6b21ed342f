//! Goal: personal data is erased when its period has ended, and not while the person has a claim.
//! Method: the clock is moved forward, and the leader's pass is called directly.

use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::body::Body;
use back_office::archive::worker::run_archive;
use back_office::retention::{Erased, RetentionPeriods, erase_expired};
use catalogue::backend::SaleBackend;
use catalogue::backend::{Backend, read_people};
use catalogue::{Actor, text};
use people::address::Address;
use serde_json::json;
use test_server::TestServer;
use test_server::server::request;

use crate::after_sale::{becomes, event};
use crate::customers::sell;

const DAY_MS: u64 = 24 * 3_600_000;
/// 229 days after the start of the tests' clock.
const STARTS_AT: &str = "2027-09-01T19:00:00Z";
const PERIODS: RetentionPeriods = RetentionPeriods {
    inactive_account_days: 365,
    unclaimed_account_days: 300,
    imported_attendee_days: 30,
};

async fn pass(server: &TestServer) -> Erased {
    erase_expired(&server.context, PERIODS).await
}

fn is_stored(server: &TestServer, name: &str) -> bool {
    let address = Address::typed(&format!("{name}@example.org")).expect("an address");
    let person = server.context.config.people.person_id(&address);
    read_people(&*server.backend, |people, _| {
        people.person(person).is_some() || people.customers_of(person).next().is_some()
    })
}

#[tokio::test]
async fn expired_accounts_are_erased_unless_they_have_tickets_or_credit() {
    let server = TestServer::start().await;
    let past = event(&server, |event| {
        event["about"]["starts_at"] = json!(STARTS_AT);
        event["about"]["after_sale"] = json!({"returns": {"kept": 1000, "as_credit": true}});
    })
    .await;
    let future = event(&server, |_| {}).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    let cleo = server.sign_in("cleo@example.org").await;
    let dora = server.sign_in("dora@example.org").await;

    let (order, tickets) = server.buy(&past, &ann, ["A-1-2"]).await;
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 4_500}});
    server.post("/api/v1/returns", &ann, for_credit).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    server.buy(&past, &ben, ["A-2-1"]).await;
    let (_, tickets) = server.buy(&future, &cleo, ["A-2-1"]).await;
    let offer = json!({"ticket_ids": tickets, "email": "dora@example.org"});
    let offered = server.post("/api/v1/ticket-offers", &cleo, offer).await;
    assert_eq!(offered.status, 204, "{offered:?}");
    let accept = json!({"tickets": [{"ticket_id": tickets[0]}]});
    let accepted = server.post("/api/v1/ticket-offers/accept", &dora, accept).await;
    assert!(accepted.status.is_success(), "{accepted:?}");
    let clerk = server.token("olga", "organizer").await;
    for (name, event) in [("emil", &past), ("fay", &future)] {
        let customer = json!({"name": name, "email": format!("{name}@example.org")});
        sell(&server, &clerk, event, customer).await;
    }

    server.backend.advance(299 * DAY_MS);
    assert_eq!(pass(&server).await, Erased::default());
    server.backend.advance(100 * DAY_MS);
    let unset = erase_expired(&server.context, RetentionPeriods::default()).await;
    assert_eq!(unset, Erased::default());
    let erased = pass(&server).await;
    assert_eq!((erased.inactive_accounts, erased.unclaimed_accounts), (1, 1));
    let names = ["ann", "ben", "cleo", "dora", "emil", "fay"].into_iter();
    let stored: Vec<&str> = names.filter(|name| is_stored(&server, name)).collect();
    assert_eq!(stored, ["ann", "cleo", "dora", "fay"]);
    assert_eq!(pass(&server).await, Erased::default());

    let records = server.backend.audit_records("unclaimed accounts");
    let [record] = &records[..] else {
        panic!("one pass has erased something: {records:?}");
    };
    let about = "1 inactive accounts, 1 unclaimed accounts, 0 imported attendees";
    assert_eq!((&record.entry.actor, &*record.entry.about), (&Actor::Cluster, about));
    let metrics = server.state.metrics.render();
    assert!(metrics.contains("usher_api_retention_erased_total{kind=\"inactive_account\"} 1\n"));
    assert!(metrics.contains("usher_api_retention_failures_total 0\n"));
}

/// An event with two imported tickets.
async fn event_with_imports(server: &TestServer) -> String {
    let event = event(server, |event| event["about"]["starts_at"] = json!(STARTS_AT)).await;
    let list = "Ticketcode;Name;Block;Reihe;Platz;Status\n\
        TK-0047;Zoe Adams;Parkett;F;12;bezahlt\nTK-0048;Bo Young;Parkett;F;13;bezahlt\n";
    let path = format!("/api/v1/events/{event}/imported-tickets?accept_seats=true");
    let organizer = server.token("olga", "organizer").await;
    let upload = request("POST", &path, &organizer).body(Body::from(list));
    server.send(upload.expect("a request")).await.expect(201);
    event
}

#[tokio::test]
async fn imported_attendees_lose_their_names_and_keep_their_tickets() {
    let server = TestServer::start().await;
    let event = event_with_imports(&server).await;
    server.backend.advance(250 * DAY_MS);
    assert_eq!(pass(&server).await, Erased::default());
    server.backend.advance(20 * DAY_MS);
    // Nothing is erased without a record.
    server.backend.refuses_audit_records.store(true, Ordering::Relaxed);
    assert_eq!(pass(&server).await, Erased::default());
    server.backend.refuses_audit_records.store(false, Ordering::Relaxed);
    assert_eq!(pass(&server).await.imported_attendees, 2);
    assert_eq!(pass(&server).await, Erased::default());

    let organizer = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/attendees");
    let list = server.get(&path, &organizer).await.expect(200);
    assert_eq!(list["attendees"].as_array().map(Vec::len), Some(2));
    let list = list.to_string();
    assert!(!list.contains("Zoe") && !list.contains("Parkett"), "{list}");
}

#[tokio::test]
async fn an_archived_event_is_restored_once_to_erase_its_imported_attendees() {
    let server = TestServer::with_config(|config| config.archive.after_days = Some(1)).await;
    let event = text::parse_event(&event_with_imports(&server).await).expect("an id");
    let archived_has_details = async || {
        for _ in 0..3_000 {
            if let Some(archived) = server.backend.archived_event(event) {
                return archived.contents.has_imported_details;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("the event is not archived");
    };
    server.backend.advance(270 * DAY_MS);
    let worker = tokio::spawn(run_archive(server.context.clone()));
    assert!(archived_has_details().await);

    // The first pass can end before the event has returned.
    let mut erased = 0;
    for _ in 0..3 {
        erased += pass(&server).await.imported_attendees;
    }
    assert_eq!(erased, 2);
    server.backend.advance(2 * DAY_MS);
    assert!(!archived_has_details().await);
    assert_eq!(pass(&server).await, Erased::default());
    assert!(server.backend.archived_event(event).is_some());
    worker.abort();
}
