//! Areas and extras on invoices, in reports, in the feed and in the archive.

use std::collections::BTreeMap;

use futures::StreamExt;
use serde_json::{Value, json};
use test_server::server::request;

use super::Festival;

/// The event has 19 % and a fee of 2.00. Weekend has 7 %, Parking 10 % and Donation no tax. Lawn is a plain standing
/// section.
async fn taxed() -> Festival {
    Festival::with(|event| {
        event["about"]["tax"] = json!({
            "seller": {"name": "Lakeside Ltd", "address": "Shore 1", "postcode": "12345", "town": "Lindhaven", "country": "DE", "vat_id": "DE123456789"},
            "rates": [{"rate": 1900}], "fee": {"amount": 200, "tax": {"rate": 1900}},
        });
        event["sections"] = json!([{"name": "Lawn", "capacity": 5, "price": 3000, "type_prices": [0]}]);
        event["areas"][2]["tax_rate"] = json!({"rate": 700});
        event["areas"][6]["tax_rate"] = json!({"rate": 1000});
        event["areas"][7]["tax_rate"] = json!({"rate": 0, "exemption": "Donation"});
    })
    .await
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().expect("a list").iter()
}

/// Some fields of each item.
fn table(list: &Value, fields: &[&str]) -> Value {
    items(list)
        .map(|item| Value::from_iter(fields.iter().map(|it| item[it].clone())))
        .collect()
}

/// The gross amounts of a document or a statement.
fn gross_by_rate(tax: &Value) -> BTreeMap<i64, i64> {
    let number = |value: &Value| value.as_i64().expect("a number");
    items(tax)
        .map(|it| (number(&it["rate"]), number(&it["net"]) + number(&it["tax"])))
        .collect()
}

impl Festival {
    async fn read(&self, path: &str) -> Value {
        self.server.get(&format!("/api/v1{path}"), &self.olga).await.expect(200)
    }

    /// Some columns of a list. `filter` is empty, or begins with an ampersand.
    pub(super) async fn report(&self, name: &str, filter: &str, columns: &[&str]) -> Value {
        let list = self
            .read(&format!("/organizer/lists/{name}?events={}{filter}", self.event))
            .await;
        let at = |id: &&str| items(&list["columns"]).position(|it| it["id"] == *id).expect(id);
        let lines = items(&list["lines"]).chain(items(&list["sums"]));
        let lines = lines.inspect(|line| assert_eq!(items(line).count(), items(&list["columns"]).count()));
        lines
            .map(|line| Value::from_iter(columns.iter().map(|id| line[at(id)].clone())))
            .collect()
    }

    /// Buys for a company. Returns the ids of the order and its tickets.
    async fn buy_with_invoice(&self, name: &str, places: &[(&str, u8)]) -> (String, Vec<String>) {
        let buyer = self.buyer(name).await;
        let (order, tickets) = self.buy(&buyer, places).await;
        let company = json!({"company": "Ost & Sons", "address": "Market 1", "postcode": "1010", "town": "Vienna", "country": "AT"});
        let path = format!("/api/v1/orders/{order}/invoice-address");
        self.server.patch(&path, &buyer, company).await.expect(200);
        (order, tickets)
    }

    async fn invoice_xml(&self, order: &str) -> String {
        let file = self
            .server
            .get(&format!("/api/v1/orders/{order}/receipt.xml"), &self.olga)
            .await;
        assert_eq!(file.status, 200, "{file:?}");
        String::from_utf8_lossy(&file.bytes).into_owned()
    }

    /// The gross amounts of an order's latest document.
    async fn last_document(&self, order: &str) -> BTreeMap<i64, i64> {
        let listed = self.read(&format!("/orders/{order}/receipts")).await;
        gross_by_rate(&items(&listed["receipts"]).last().expect("a document")["tax"])
    }

    async fn ticket_in(&self, order: &str, section: &str) -> Value {
        let order = self.read(&format!("/orders/{order}")).await;
        let at = items(&order["seats"]).position(|it| it["section"] == section);
        order["ticket_ids"][at.expect("the section")].clone()
    }
}

#[tokio::test]
async fn an_invoice_names_areas_with_their_days_and_rates_and_never_changes() {
    let festival = taxed().await;
    let places = [("Lawn", 1), ("Weekend", 1), ("Parking", 1), ("Donation", 2)];
    let (order, _) = festival.buy_with_invoice("ann", &places).await;
    let issued = festival.invoice_xml(&order).await;
    for line in [
        "Adult, Weekend (Friday, Saturday, Sunday)",
        "Adult, Lawn",
        "Parking",
        "Donation",
    ] {
        assert!(
            issued.contains(&format!("<ram:Name>{line}</ram:Name>")),
            "{line} is not in {issued}"
        );
    }
    let gross = BTreeMap::from([(0, 1000), (700, 9700), (1000, 1000), (1900, 2800 + 2 * 200)]);
    assert_eq!(
        festival.last_document(&order).await,
        gross,
        "own rates, and no fee in extras"
    );

    // A standing section becomes an area, an area is added, and then both rates change.
    for rate in [500, 550] {
        let areas = json!([
            {"name": "Lawn", "capacity": 5, "days": ["Sunday"], "tax_rate": {"rate": rate}, "tiers": [{"price": 3000}]},
            {"name": "Shuttle", "kind": "extra", "tax_rate": {"rate": rate}, "tiers": [{"price": 400}]},
        ]);
        festival.change(json!({"areas": areas})).await.expect(200);
        let name = format!("buyer{rate}");
        let (later, _) = festival.buy_with_invoice(&name, &[("Lawn", 1), ("Shuttle", 1)]).await;
        assert_eq!(
            festival.last_document(&later).await,
            [(rate, 2800 + 400), (1900, 200)].into()
        );
        let sunday = catalogue::text::parse_time(&festival.at_hour(148)).expect("a time");
        let date = locale::format::LocalTime::new(sunday, "Europe/Berlin")
            .civil_date()
            .to_string();
        let delivered = format!(
            "{}</udt:DateTimeString></ram:OccurrenceDateTime>",
            date.replace('-', "")
        );
        assert!(
            festival.invoice_xml(&later).await.contains(&delivered),
            "the date is that of its day"
        );
    }
    let parking = json!({"name": "Parking", "kind": "extra", "days": ["Friday"], "tiers": [{"price": 1000}]});
    festival.change(json!({"areas": [parking]})).await.expect(200);
    assert_eq!(festival.invoice_xml(&order).await, issued);

    let refund = json!({"ticket_ids": [festival.ticket_in(&order, "Parking").await]});
    let refunded = festival
        .server
        .post(&format!("/api/v1/orders/{order}/refund"), &festival.olga, refund)
        .await;
    assert!(refunded.status.is_success(), "{refunded:?}");
    assert_eq!(
        festival.last_document(&order).await,
        [(1000, 1000)].into(),
        "the rate of the invoice"
    );
    let statement = festival.read("/organizer/statement").await;
    let gross = [
        (0, 1000),
        (500, 3200),
        (550, 3200),
        (700, 9700),
        (1000, 0),
        (1900, 3600),
    ];
    assert_eq!(gross_by_rate(&statement["currencies"][0]["tax"]), gross.into());
}

#[tokio::test]
async fn reports_count_a_pass_on_each_day_and_extras_apart() {
    let festival = Festival::new().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    festival.buy(&ann, &[("Weekend", 3), ("Parking", 2)]).await;
    festival.buy(&ben, &[("Friday", 2), ("Weekend – Regular", 1)]).await;
    festival.buy(&festival.buyer("cleo").await, &[("Donation", 1)]).await;

    let live = festival.read(&format!("/events/{}/live", festival.event)).await;
    let counts = ["name", "sold", "available", "capacity"];
    let days = json!([["Friday", 6, 4, 10], ["Saturday", 4, 6, 10], ["Sunday", 4, 4, 10]]);
    assert_eq!(table(&live["event_days"], &counts), days);
    let areas = json!([
        ["Friday", 2, 4, 6],
        ["Saturday", 0, 6, 6],
        ["Weekend", 4, 4, 8],
        ["Crew", 0, 4, 4],
        ["Guests", 0, 4, 4]
    ]);
    assert_eq!(table(&live["categories"], &counts), areas);
    let tiers = json!([["Early", 3, 0, 3], ["Regular", 1, 4, 5], ["Late", 0, 4, 4]]);
    assert_eq!(table(&live["categories"][2]["tiers"], &counts), tiers);
    assert_eq!(
        table(&live["extras"], &counts[..2]),
        json!([["Camping", 0], ["Parking", 2], ["Donation", 1]])
    );
    assert_eq!([&live["counts"]["sold"], &live["counts"]["available"]], [6, 10]);
    assert_eq!(
        items(&live["days"]).filter_map(|it| it["sold"].as_u64()).sum::<u64>(),
        6
    );
    assert_eq!(live["income"], 3 * 9900 + 2000 + 2 * 5000 + 12900 + 500);

    let sales = festival
        .report(
            "sales",
            "",
            &["area", "tier", "kind", "ticket_type", "tickets", "extras"],
        )
        .await;
    let expected = json!([
        ["Donation", "", "donation", "", 0, 1],
        ["Friday", "", "ticket", "Adult", 2, 0],
        ["Parking", "", "extra", "", 0, 2],
        ["Weekend", "Early", "ticket", "Adult", 3, 0],
        ["Weekend", "Regular", "ticket", "Adult", 1, 0],
        ["", "", "", "", 6, 3],
    ]);
    assert_eq!(sales, expected);
    let orders = festival.report("orders", "", &["tickets", "extras"]).await;
    assert_eq!(items(&orders).last(), Some(&json!([6, 3])));
    for (filter, area, count) in [("&category=Weekend", "Weekend", 4), ("&category=Parking", "Parking", 2)] {
        assert_eq!(
            festival.report("attendees", filter, &["area"]).await,
            json!(vec![[area]; count])
        );
    }
    assert_eq!(
        festival.report("attendees", "", &["kind"]).await,
        json!(vec![["ticket"]; 6])
    );

    let letter = json!({"events": [festival.event], "subject": "Rain", "text": "Bring boots."});
    let checked = festival
        .server
        .post("/api/v1/organizer/letters?check=true", &festival.olga, letter)
        .await;
    assert_eq!(checked.expect(200)["people"], 2, "a donor is no guest");
}

/// The first stream keeps a comparison running, which finds the area only after its pause.
#[tokio::test]
async fn a_stream_with_a_snapshot_opens_right_after_an_area_was_added() {
    let festival = Festival::new().await;
    let open = async || {
        let path = festival.path("/seats?snapshot=true");
        let stream = request("GET", &path, "").header("accept", "text/event-stream");
        let stream = stream.body(axum::body::Body::empty()).expect("a request");
        festival.server.stream(stream).await
    };
    let _first = open().await;
    let shuttle = json!({"name": "Shuttle", "kind": "extra", "capacity": 7, "tiers": [{"price": 400}]});
    let changed = festival.change(json!({"areas": [shuttle]})).await;
    changed.expect(200);
    let second = open().await;
    assert_eq!(second.status(), 200);
    let mut frames = second.into_body().into_data_stream();
    loop {
        let frame = frames.next().await.expect("an open stream");
        let frame = String::from_utf8_lossy(&frame.expect("a frame")).into_owned();
        if frame.contains("Shuttle") {
            break;
        }
        assert!(!frame.contains("keep-alive"), "the area never arrives");
    }
}

#[tokio::test]
async fn the_feed_and_an_open_stream_name_an_area_that_was_added() {
    let festival = Festival::new().await;
    let stream = request("GET", &festival.path("/seats"), "").header("accept", "text/event-stream");
    let stream = festival
        .server
        .stream(stream.body(axum::body::Body::empty()).expect("a request"))
        .await;
    let shuttle = json!({"name": "Shuttle", "kind": "extra", "capacity": 7, "tiers": [{"price": 400}]});
    festival.change(json!({"areas": [shuttle]})).await.expect(200);
    festival
        .buy(&festival.buyer("ann").await, &[("Weekend", 1), ("Shuttle", 1)])
        .await;
    let mut frames = stream.into_body().into_data_stream();
    loop {
        let frame = frames.next().await.expect("an open stream").expect("a frame");
        let frame = String::from_utf8_lossy(&frame).into_owned();
        assert!(!frame.contains(r#""section":"""#), "{frame}");
        if frame.contains(r#""section":"Shuttle""#) {
            break;
        }
        assert!(!frame.contains("keep-alive"), "the stream lacks the new area");
    }

    let feed = festival.read("/feed").await;
    let of_type = |name: &'static str| items(&feed["facts"]).filter(move |it| it["type"] == name);
    assert!(
        of_type("event_changed").count() >= 2,
        "the opening and the new area are ordinary changes"
    );
    let sold = of_type("seats_sold").map(|it| json!([it["section"], it["places"], items(&it["ticket_ids"]).count()]));
    assert_eq!(
        Value::from_iter(sold),
        json!([["Weekend", 1, 1], ["Shuttle", 1, 1]]),
        "extras have ticket facts"
    );
    let booking = items(&feed["facts"]).find_map(|it| it.get("booking").filter(|it| !it.is_null()));
    let booked = table(&booking.expect("a booking")["items"], &["section", "ticket_type"]);
    assert_eq!(booked, json!([["Weekend", "Adult"], ["Shuttle", null]]));
}

#[tokio::test]
async fn the_archive_keeps_areas_days_and_extras_and_a_restore_recomputes_the_pools() {
    let mut festival = taxed().await;
    let (order, _) = festival
        .buy_with_invoice("ann", &[("Weekend", 2), ("Friday", 1), ("Parking", 1)])
        .await;
    festival.advance_hours(200).await;
    let read = async || {
        let view = festival.view().await;
        let parts = ["areas", "days", "sections", "counts"].map(|it| view[it].clone());
        let sales = festival
            .report("sales", "", &["area", "kind", "tickets", "extras", "amount"])
            .await;
        (parts, sales, festival.invoice_xml(&order).await)
    };
    let before = read().await;
    festival.server.archive(&festival.event).await;
    assert_eq!(read().await, before);
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Parking").await],
        [7, 19]
    );

    festival.server.restore(&festival.event).await;
    assert_eq!(read().await, before);
    let refund = json!({"ticket_ids": [festival.ticket_in(&order, "Weekend").await]});
    let refunded = festival
        .server
        .post(&format!("/api/v1/orders/{order}/refund"), &festival.olga, refund)
        .await;
    assert!(refunded.status.is_success(), "{refunded:?}");
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Saturday").await],
        [8, 9]
    );
}
