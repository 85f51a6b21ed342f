//! Goal: what is read across events is the same before archiving, in the archive and after a restore, and is refused
//! rather than incomplete.
//!
//! Method: one event is sold online in January, and another at the counter in January and February.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;

use after_sale::feed::Cursor;
use api_types::record::{Page, Rows};
use back_office::record::{self, Reader};
use catalogue::archive::{ArchiveCommand, ArchiveStatus};
use catalogue::backend::SaleBackend;
use catalogue::backend::{Backend, Shards};
use catalogue::{CatalogueCommand, text};
use ledger::ShardId;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::SHARDS;

use super::{DAY_MS, status, until};
use crate::after_sale::ticket;
use crate::box_office::ORDERS;
use crate::closings::sell;
use crate::finding_orders::found;

const TAKINGS: &str = "/api/v1/organizer/takings";

struct Season {
    server: TestServer,
    olga: String,
    /// Sold online, and at the counter.
    events: [String; 2],
    /// Path of the online order.
    order: String,
    ticket: Value,
}

impl Season {
    async fn play() -> Self {
        let server = TestServer::start().await;
        let seller = json!({
            "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
            "vat_id": "DE123456789",
        });
        let tax = json!({"tax": {"seller": seller, "rates": [{"rate": 1900}]}});
        let online = server.event(|event| event["about"] = tax).await;
        let counter = crate::box_office::event(&server).await;
        let ann = server.sign_in("ann@example.org").await;
        let seats = ["A-1-2", "B-left-1-1", "C-1-1"];
        let (order, tickets) = server.buy(&online, &ann, &seats).await;
        let ticket = ticket(&server, &tickets[0], &ann).await;
        let olga = server.token("olga", "organizer").await;
        let scan = json!({"scan_id": text::id(1), "code": ticket["code"], "at": text::time(server.backend.now())});
        let scans = json!({"event_id": online, "door": "South", "scans": [scan]});
        server.post("/api/v1/gate/scans", &olga, scans).await.expect(200);
        sell(&server, &olga, &counter, "A-1-2", "cash").await;
        let close = json!({"till": "1", "currency": "EUR", "opening": 0, "counted": 5_000});
        server
            .post("/api/v1/organizer/closings", &olga, close)
            .await
            .expect(201);

        server.backend.advance(20 * DAY_MS);
        let olga = server.token("olga", "organizer").await;
        let want = json!({"event_id": counter, "seat_ids": ["A-1-3"], "name": "Nora Nolte"});
        let named = server.post(ORDERS, &olga, want).await.expect(201);
        let pay = format!("{ORDERS}/{}/pay", named["order_id"].as_str().expect("an id"));
        server.post(&pay, &olga, json!({"method": "card"})).await.expect(200);
        // It has no invoice, and once hid its event from the statement.
        let guests = json!({"guests": [{"name": "Tove"}], "seat_ids": ["A-1-4"]});
        let guest_list = format!("/api/v1/events/{counter}/guest-list");
        server.post(&guest_list, &olga, guests).await.expect(200);
        let events = [online, counter];
        for event in &events {
            let (path, close) = (format!("/api/v1/events/{event}/sale"), json!({"action": "close"}));
            server.patch(&path, &olga, close).await.expect(200);
        }
        Self {
            server,
            olga,
            events,
            order,
            ticket,
        }
    }

    async fn archive(&self) {
        for event in &self.events {
            self.server.archive(event).await;
        }
    }

    async fn restore(&self) {
        for event in &self.events {
            self.server.restore(event).await;
        }
    }

    async fn get(&self, path: &str) -> Value {
        self.server.get(path, &self.olga).await.expect(200)
    }

    async fn answers(&self) -> Vec<Value> {
        let events = self.events.join(",");
        let mut answers = vec![self.get("/api/v1/feed?limit=1000").await["facts"].clone()];
        for path in [
            "closings",
            "takings",
            "takings?since=2027-02-01T00:00:00Z",
            "takings?until=2027-02-01T00:00:00Z",
            "statement?month=2026-12",
            "statement?month=2027-01",
            "statement?month=2027-02",
            "statement?month=2027-03",
            "orders?text=ann",
            "orders?text=nolte",
            &format!("lists/attendees?events={events}&order=name"),
            &format!("lists/orders?events={events}"),
            &format!("lists/journal?events={events}"),
        ] {
            answers.push(self.get(&format!("/api/v1/organizer/{path}")).await);
        }
        let letter = json!({"events": self.events, "subject": "Thank you", "text": "See you next year."});
        let preview = self
            .server
            .post("/api/v1/organizer/letters?check=true", &self.olga, letter);
        answers.push(preview.await.expect(200));
        answers
    }

    /// The rows of a copy of the record. `midway` runs when the orders of all shards are copied.
    async fn copy(&self, midway: impl AsyncFn()) -> BTreeSet<String> {
        let reader = Reader::new(self.server.context.clone());
        let mut next = Some(record::start(&reader.context).expect("a cluster").position);
        let mut rows = BTreeSet::new();
        while let Some(position) = next {
            if position.starts_with(&format!("imported-{SHARDS}-")) {
                midway().await;
            }
            let part = record::part(&reader, &position, |_| 1).await.expect("a part");
            add_page(&reader, &part.page, &mut rows).await;
            next = part.position;
        }
        rows
    }

    /// The rows that an exporter gets which has not read any fact yet, and those of people.
    async fn changes(&self) -> BTreeSet<String> {
        let reader = Reader::new(self.server.context.clone());
        let changes = record::changes(&reader.context, &Cursor::oldest(&reader.context)).await;
        let page = changes.expect("facts").keys.page(&reader).await.expect("rows");
        let mut rows = BTreeSet::new();
        add_page(&reader, &page, &mut rows).await;
        let buckets = back_office::record::people::buckets(&reader).await.expect("buckets");
        let numbers = buckets.iter().map(|bucket| bucket.number).collect();
        let people = back_office::record::people::rows(&reader, numbers)
            .await
            .expect("people");
        assert_eq!(people.rows.order_contacts.len(), 2, "Nora and the guest");
        add_rows(&people.rows, &mut rows);
        rows
    }
}

async fn add_page(reader: &Reader, page: &Page, rows: &mut BTreeSet<String>) {
    assert!(page.deleted_events.is_empty());
    add_rows(&page.rows, rows);
    for section in &page.sections {
        let event = text::parse_event(&section.event_id).expect("an id");
        let page = record::sections(reader, event, &[section.section_no]).await;
        add_rows(&page.expect("a section").rows, rows);
    }
}

fn add_rows(new: &Rows, rows: &mut BTreeSet<String>) {
    let tables = serde_json::to_value(new).expect("plain data");
    for (table, lines) in tables.as_object().expect("tables") {
        let lines = lines.as_array().expect("rows").iter();
        rows.extend(lines.map(|line| format!("{table} {line}")));
    }
}

#[tokio::test]
async fn sums_lists_and_facts_are_the_same_in_the_archive() {
    let season = Season::play().await;
    let before = season.answers().await;
    let facts = before[0].as_array().expect("facts");
    assert!(facts.iter().any(|fact| fact["type"] == "ticket_used"));
    season.archive().await;

    let reads = || season.server.backend.blobs.reads.load(Ordering::SeqCst);
    let reads_before = reads();
    for path in ["closings", "takings", "statement?month=2027-03"] {
        season.get(&format!("/api/v1/organizer/{path}")).await;
    }
    assert_eq!(reads(), reads_before, "summaries are enough");

    for (before, after) in before.iter().zip(season.answers().await) {
        assert_eq!(*before, after);
    }
    season.restore().await;
    for (before, after) in before.iter().zip(season.answers().await) {
        assert_eq!(*before, after);
    }
}

#[tokio::test]
async fn a_clerk_finds_archived_orders_of_their_own_house_after_live_ones() {
    let season = Season::play().await;
    let (server, olga) = (&season.server, &season.olga);
    season.archive().await;
    let stranger = server.token("stranger", "organizer").await;
    let field = |name: &str| season.ticket[name].as_str().expect("a text");
    let id = field("order_id");
    for text in [id, &id[30..], field("ticket_id"), field("code"), "ann@example.org"] {
        assert_eq!(found(server, olga, text).await, [&*season.order], "{text}");
        assert!(found(server, &stranger, text).await.is_empty(), "{text}");
    }
    assert!(found(server, olga, field("short_code")).await.is_empty());

    server.backend.archive_is_unindexed.store(true, Ordering::SeqCst);
    let by_address = format!("{ORDERS}?text=ann%40example.org");
    server.get(&by_address, olga).await.refused(503, "NOT_READY");
    let (event, ann) = (server.event(|_| ()).await, server.sign_in("ann@example.org").await);
    let (live, _) = server.buy(&event, &ann, ["A-1-2"]).await;
    assert_eq!(season.get(&by_address).await["more"], true);
    server.backend.archive_is_unindexed.store(false, Ordering::SeqCst);
    assert_eq!(found(server, olga, "ann@example.org").await, [&*live, &*season.order]);
}

#[tokio::test]
async fn takings_are_refused_while_a_replica_lacks_a_restored_event() {
    let season = Season::play().await;
    let (server, event) = (&season.server, &season.events[1]);
    let before = season.get(TAKINGS).await;
    season.archive().await;
    let shards = || (1..=SHARDS).map(ShardId);
    // The node that restores the event waits for its own replicas, but those of other nodes can lag.
    let lags = Vec::from_iter(shards().map(|shard| server.backend.lag_later(shard, 0)));
    let id = text::parse_event(event).expect("an id");
    let restore = CatalogueCommand::Archive(ArchiveCommand::BeginRestore {
        event: id,
        seal: server.backend.archived_event(id).expect("it is archived").seal,
        ignores_caps: false,
    });
    let begun = server.backend.propose_own_change(restore, Duration::from_secs(1));
    begun.await.expect("in this process").outcome.expect("valid");
    until(|| status(server, event) == ArchiveStatus::Live).await;
    lags.into_iter().for_each(|lag| lag());
    assert_eq!(server.get(TAKINGS, &season.olga).await.status, 503);
    shards().for_each(|shard| server.backend.has_caught_up(shard));
    assert_eq!(season.get(TAKINGS).await, before);
}

#[tokio::test]
async fn the_record_has_the_same_rows_also_if_events_move_during_its_copy() {
    let season = Season::play().await;
    let (copied, changed) = (season.copy(async || ()).await, season.changes().await);
    assert!(copied.iter().any(|row| row.starts_with("scans ")));
    assert_eq!(season.copy(async || season.archive().await).await, copied);
    assert_eq!(season.copy(async || ()).await, copied);
    assert_eq!(season.changes().await, changed);
    assert_eq!(season.copy(async || season.restore().await).await, copied);
}
