//! Goal: the home page's sales by day agree with the orders after refunds and after a restart, each member sees only
//! their part, and no order is read for it.

use std::sync::atomic::Ordering;

use ledger::Ledger;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::after_sale::becomes;
use crate::festival::Festival;
use crate::houses::{name, organizer};
use crate::tours::Tour;

const DAY_MS: u64 = 86_400_000;

async fn home(server: &TestServer, token: &str, query: &str) -> Value {
    let path = format!("/api/v1/organizer/home?{query}");
    server.get(&path, token).await.expect(200)
}

/// An event of Olga that is on sale.
async fn create(server: &TestServer, fields: Value) -> String {
    let change = |event: &mut Value| {
        event["opens_at"] = json!("2020-01-01T00:00:00Z");
        event["max_per_buyer"] = json!(40);
        for (field, value) in fields.as_object().expect("fields") {
            event[field] = value.clone();
        }
    };
    server.event(change).await
}

/// The days of a series that are not 0, each with the number of days since then.
fn days_ago(series: &Value) -> Vec<(usize, i64)> {
    let days: Vec<i64> = serde_json::from_value(series.clone()).expect("a series");
    let days = days.into_iter().rev().enumerate();
    days.filter(|(_, value)| *value != 0).collect()
}

#[tokio::test]
async fn sales_count_on_their_day_by_currency_and_a_refund_lowers_that_day() {
    let server = TestServer::start().await;
    let medea = create(&server, json!({"name": "Medea"})).await;
    let second = create(&server, json!({"name": "Medea", "date_of": medea})).await;
    let guest = create(&server, json!({"name": "Guest", "currency": "CHF"})).await;
    let sell = async |event: &str, seats: &[&str], then_days: u64| {
        let ann = server.token("ann", "buyer").await;
        let (order, _) = server.buy(event, &ann, seats).await;
        server.backend.advance(then_days * DAY_MS);
        order
    };
    sell(&medea, &["C-1-1"], 30).await;
    sell(&medea, &["C-1-2"], 28).await;
    let refunded = sell(&medea, &["A-1-2"], 0).await;
    sell(&second, &["A-1-2", "C-1-1"], 3).await;
    sell(&guest, &["C-1-1"], 0).await;

    let olga = server.token("olga", "organizer").await;
    let before = home(&server, &olga, "").await;
    assert_eq!(days_ago(&before["tickets"]["days"]), [(0, 1), (3, 3)]);
    let [francs, euros] = [0, 1].map(|at| &before["revenue"][at]);
    assert_eq!([&francs["currency"], &euros["currency"]], ["CHF", "EUR"]);
    assert_eq!(days_ago(&francs["days"]), [(0, 5_000)]);
    assert_eq!(days_ago(&euros["days"]), [(3, 23_000)]);
    assert_eq!(euros["before"], 5_000);
    assert!(francs["before"].is_null(), "they lack 60 days of history");

    let refund = format!("{refunded}/refund");
    server.post(&refund, &olga, json!({})).await.expect(202);
    let ann = server.token("ann", "buyer").await;
    becomes(&server, &refunded, &ann, "refunded").await;
    let after = home(&server, &olga, "").await;
    assert_eq!(days_ago(&after["revenue"][1]["days"]), [(3, 14_000)]);
    let row = &after["rows"][0];
    assert_eq!([&row["kind"], &row["name"]], ["dates", "Medea"]);
    assert_eq!(row["totals"]["revenue"][0]["amount"], 24_000);
    assert_eq!(days_ago(&row["tickets_by_day"]), [(3, 2)]);
    assert_eq!([&row["gauges"][0]["sold"], &row["gauges"][1]["sold"]], [2, 2]);
    let production = row["production_id"].as_str().expect("an id");
    let dates = home(&server, &olga, &format!("production={production}")).await;
    assert_eq!(
        [&dates["rows"][0]["event_id"], &dates["rows"][1]["event_id"]],
        [&medea, &second]
    );

    let sale = format!("/api/v1/events/{second}/sale");
    let paused = server.patch(&sale, &olga, json!({"action": "pause"}));
    paused.await.expect(200);
    assert_eq!(home(&server, &olga, "").await["rows"][0]["dates_paused"], 1);

    // A snapshot has no sums, whichever release has written it.
    let (ledgers, ..) = server.backend.copy();
    let load = |it: &Ledger| Ledger::from_parts(it.parts()).expect("a whole snapshot");
    let loaded: Vec<Ledger> = ledgers.iter().map(load).collect();
    server.backend.restore_ledgers(&loaded, 1);
    let restarted = home(&server, &olga, "").await;
    for part in ["tickets", "revenue", "totals"] {
        assert_eq!(restarted[part], after[part], "{part}");
    }

    name(&server, &olga, "Old Theatre").await;
    for (role, events, tickets, currencies) in [("gate", None, 3, 0), ("numbers", Some([&guest]), 1, 1)] {
        let email = format!("{role}@example.org");
        let mut invitation = json!({"email": email, "role": role});
        if let Some(events) = events {
            invitation["events"] = json!(events);
        }
        let invited = server.post("/api/v1/house/members", &olga, invitation);
        invited.await.expect(201);
        let theirs = home(&server, &organizer(&server, &email).await, "").await;
        let sold = days_ago(&theirs["tickets"]["days"]);
        assert_eq!(sold.iter().map(|(_, sold)| sold).sum::<i64>(), tickets, "{role}");
        for revenue in [&theirs["revenue"], &theirs["totals"]["revenue"]] {
            assert_eq!(revenue.as_array().map(Vec::len), Some(currencies), "{role}");
        }
    }
}

#[tokio::test]
async fn totals_cover_all_pages_and_more_orders_cause_no_more_reads() {
    let server = TestServer::start().await;
    let mut events = Vec::new();
    for number in 0..26 {
        events.push(create(&server, json!({"name": format!("Evening {number}")})).await);
    }
    let olga = server.token("olga", "organizer").await;
    let ann = server.token("ann", "buyer").await;
    // The sections of each event are in several shards.
    let sell = async |event: &str, row: u8| {
        server
            .buy(event, &ann, [&format!("A-{row}-2"), &format!("C-{row}-1")])
            .await;
    };
    let counter = &server.backend.records_read;
    let reads = async || {
        let mut fewest = u64::MAX;
        // Background work can read at the same time.
        for _ in 0..3 {
            let before = counter.load(Ordering::Relaxed);
            home(&server, &olga, "").await;
            fewest = fewest.min(counter.load(Ordering::Relaxed) - before);
        }
        fewest
    };
    let without_orders = reads().await;
    for event in &events {
        sell(event, 2).await;
    }
    assert_eq!(reads().await, without_orders);
    let before = counter.load(Ordering::Relaxed);
    sell(&events[0], 3).await;
    assert!(counter.load(Ordering::Relaxed) > before, "the counter works");

    let first = home(&server, &olga, "").await;
    let next = first["next"].as_str().expect("a second page");
    let second = home(&server, &olga, &format!("after={next}")).await;
    for (page, rows) in [(&first, 25), (&second, 1)] {
        assert_eq!(page["rows"].as_array().map(Vec::len), Some(rows));
        assert_eq!([&page["upcoming"], &page["totals"]["tickets"]], [26, 54]);
    }
    assert!(second["next"].is_null());
    let refused = server.get("/api/v1/organizer/home?production=x", &olga).await;
    assert_eq!(refused.json()["field"], "production");
}

#[tokio::test]
async fn a_tour_is_one_row_and_its_open_phase_is_a_peak() {
    let tour = Tour::new().await;
    let scheduled = home(&tour.server, &tour.olga, "").await;
    assert_eq!(scheduled["rows"][0]["sale"], "scheduled");
    let phase = tour.phase(json!({"name": "Presale"})).await;
    let ann = tour.admitted(&phase, "ann", "").await;
    ann.buy(1, &["A-1-1", "A-1-2"]).await;
    let shown = home(&tour.server, &tour.olga, "").await;
    for (query, rows) in [("", 1), ("state=open", 1), ("state=scheduled", 0)] {
        let found = home(&tour.server, &tour.olga, query).await;
        assert_eq!(found["upcoming"], rows, "{query}");
    }
    let row = &shown["rows"][0];
    assert_eq!(
        [&row["kind"], &row["sale"], &row["live"]["phase"]],
        ["tour", "open", "Presale"]
    );
    assert_eq!(days_ago(&shown["tickets"]["in_phases"]), [(0, 2)]);
    assert_eq!(shown["tickets"]["peaks"][0]["phase"], "Presale");
}

#[tokio::test]
async fn a_festival_has_figures_by_day_product_and_tier() {
    let festival = Festival::new().await;
    let ann = festival.buyer("ann").await;
    festival.buy(&ann, &[("Weekend", 3), ("Parking", 2)]).await;
    let ben = festival.buyer("ben").await;
    festival.buy(&ben, &[("Saturday", 5)]).await;
    let (server, olga) = (&festival.server, &festival.olga);

    let live = server.get(&festival.path("/live"), olga).await.expect(200);
    let figures = &live["festival"];
    let saturday = json!({"day": "Saturday", "sold": 8, "held": 0, "available": 2, "capacity": 10});
    assert_eq!(figures["days"][1]["gauge"], saturday);
    let weekend = &figures["tickets"][2];
    assert_eq!(weekend["revenue"], 29_700);
    let states = [0, 1, 2].map(|tier| &weekend["tiers"][tier]["state"]);
    assert_eq!(states, ["sold_out", "current", "upcoming"]);
    for steps in ["by_hour", "by_minute"] {
        let sold = days_ago(&weekend[steps]);
        assert_eq!(sold.iter().map(|(_, sold)| sold).sum::<i64>(), 3, "{steps}");
    }
    let parking = &figures["extras"][1];
    assert_eq!([&parking["revenue"], &parking["capacity"]], [2_000, 20]);

    let shown = home(server, olga, "").await;
    let row = &shown["rows"][0];
    assert_eq!([&row["kind"], &row["tier_sold_out"]], ["festival", "Early"]);
    assert_eq!(row["gauges"][1], saturday);
    assert_eq!(days_ago(&shown["tickets"]["days"]), [(0, 8)], "extras are no tickets");
    assert_eq!(days_ago(&shown["revenue"][0]["days"]), [(0, 61_700)]);
}

#[tokio::test]
async fn a_cancelled_date_has_no_capacity() {
    let server = TestServer::start().await;
    let first = create(&server, json!({"name": "Medea"})).await;
    let second = create(&server, json!({"name": "Medea", "date_of": first})).await;
    let olga = server.token("olga", "organizer").await;
    let before = home(&server, &olga, "").await;
    let (sale, cancel) = (format!("/api/v1/events/{second}/sale"), json!({"action": "cancel"}));
    server.patch(&sale, &olga, cancel).await.expect(200);
    let after = home(&server, &olga, "").await;
    assert_eq!(after["rows"][0]["gauges"], json!([before["rows"][0]["gauges"][0]]));
}
