//! Goal: a hall as it stands becomes an event that sells out, and everything that people read names their chair as it
//! is painted.
//! Method: an invented seating plan of pretix, with curved rows, aisles, missing chairs, and odd numbers on the left.
//! What is checked comes from the plan's own text, not from our reading of it.

use std::collections::{BTreeMap, BTreeSet};

use api::clients::Peer;
use api_types::tickets::TicketKeySet;
use axum::body::Body;
use base::keys::tickets::verify;
use catalogue::DocumentId;
use charts::halls::Example;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{request, with_json};

const TOWN_HALL: &str = include_str!("../../libs/charts/tests/plans/town-hall.pretix.json");
const RESERVE: &str = "/api/v1/seats/reserve";

/// Positions of the chairs of a pretix plan, by row and number, for each row in its own list.
struct Plan {
    rows: Vec<BTreeMap<String, (f64, f64)>>,
}

impl Plan {
    fn read(text: &str) -> Self {
        let plan: Value = serde_json::from_str(text).expect("JSON");
        let list = |value: &Value| value.as_array().expect("a list").clone();
        let rows = list(&plan["zones"]).into_iter().flat_map(|zone| list(&zone["rows"]));
        let rows = rows.map(|row| {
            let chairs = list(&row["seats"]).into_iter().map(|seat| {
                let text = |value: &Value| value.as_str().expect("a text").to_owned();
                let number = |value: &Value| value.as_f64().expect("a number");
                let at = &seat["position"];
                let label = format!("{} {}", text(&row["row_number"]), text(&seat["seat_number"]));
                (label, (number(&at["x"]), number(&at["y"])))
            });
            chairs.collect()
        });
        Self { rows: rows.collect() }
    }

    /// Whether two chairs of one row stand side by side: no further apart than the closest chairs of the row, and a
    /// bit.
    fn are_neighbours(&self, a: &str, b: &str) -> bool {
        self.rows.iter().any(|row| {
            let distance = |a: &(f64, f64), b: &(f64, f64)| (a.0 - b.0).hypot(a.1 - b.1);
            let (Some(first), Some(second)) = (row.get(a), row.get(b)) else {
                return false;
            };
            let all = || row.values().enumerate();
            let pairs = all().flat_map(|(at, one)| all().skip(at + 1).map(move |(_, other)| distance(one, other)));
            distance(first, second) < 1.4 * pairs.fold(f64::INFINITY, f64::min)
        })
    }

    fn has_free_neighbours(&self, free: &BTreeSet<String>) -> bool {
        let labels = self.rows.iter().map(|row| {
            let labels = row.keys().filter(|label| free.contains(*label));
            labels.collect::<Vec<_>>()
        });
        labels.into_iter().any(|row| {
            let pairs = row.iter().flat_map(|a| row.iter().map(move |b| (a, b)));
            pairs.filter(|(a, b)| a < b).any(|(a, b)| self.are_neighbours(a, b))
        })
    }
}

/// Uploads the plan and opens the sale of an event in this hall. Returns the event's id.
async fn event_in_town_hall(server: &TestServer) -> String {
    let olga = server.token("olga", "organizer").await;
    let plan: Value = serde_json::from_str(TOWN_HALL).expect("JSON");
    let chart = server.post("/api/v1/charts", &olga, plan).await.expect(201);
    assert_eq!(chart["places"], 330);
    let categories = chart["categories"].as_array().expect("categories").iter();
    let prices = categories.map(|category| (category["key"].as_str().expect("a key").to_owned(), json!(2_000)));
    let prices: serde_json::Map<String, Value> = prices.collect();
    let chart = chart["chart_id"].clone();
    server
        .event(|event| {
            event.as_object_mut().expect("an object").remove("sections");
            event["chart"] = chart;
            event["prices"] = Value::Object(prices);
            event["max_per_buyer"] = json!(400);
            // The best seats are looked for in one shard after the other.
            event["spread"] = json!(1);
        })
        .await
}

#[tokio::test]
async fn a_seating_plan_of_pretix_becomes_a_sold_out_event() {
    let server = TestServer::start().await;
    let plan = Plan::read(TOWN_HALL);
    let mut free: BTreeSet<String> = plan.rows.iter().flat_map(|row| row.keys().cloned()).collect();
    // Labels are unique in this plan, because the rows of the balcony have numbers.
    assert_eq!(free.len(), 330);
    let event = event_in_town_hall(&server).await;
    let ann = server.token("ann", "buyer").await;
    let keys = server.get("/.well-known/usher-ticket-keys.json", "").await;
    let keys: TicketKeySet = serde_json::from_value(keys.expect(200)).expect("keys");
    let mut pairs = 0;
    while !free.is_empty() {
        let side_by_side = plan.has_free_neighbours(&free);
        let want = |count: u8| json!({"event_id": event, "best_available": {"count": count}});
        let mut reserved = server.post(RESERVE, &ann, want(2)).await;
        // The last ones are single seats of different categories.
        if reserved.status == 409 {
            reserved = server.post(RESERVE, &ann, want(1)).await;
        }
        let order = reserved.expect(201);
        let read = |seat: &Value, field: &str| seat[field].as_str().expect("a text").to_owned();
        let seats = order["seats"].as_array().expect("seats");
        let labels = seats
            .iter()
            .map(|seat| format!("{} {}", read(seat, "row_label"), read(seat, "seat_label")));
        let labels: Vec<String> = labels.collect();
        if side_by_side {
            assert!(
                plan.are_neighbours(&labels[0], &labels[1]),
                "{labels:?} have something between them"
            );
            pairs += 1;
        }
        for label in &labels {
            assert!(free.remove(label), "{label} is not painted in the hall, or sold twice");
        }
        let pay = format!("/api/v1/orders/{}/pay", read(&order, "order_id"));
        let paid = server
            .post(&pay, &ann, json!({"payment_method": "pm_ok"}))
            .await
            .expect(200);
        let mut signed = Vec::new();
        for ticket in paid["ticket_ids"].as_array().expect("tickets") {
            let path = format!("/api/v1/tickets/{}", ticket.as_str().expect("an id"));
            let ticket = server.get(&path, &ann).await.expect(200);
            signed.push(verify(&read(&ticket, "token"), &keys).expect("a genuine ticket").s);
        }
        let painted = seats.iter().zip(&labels);
        let painted = painted.map(|(seat, label)| format!("{} {label}", read(seat, "block")));
        assert_eq!(signed, painted.collect::<Vec<_>>());
    }
    assert!(pairs > 140, "{pairs}");
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let refused = server.post(RESERVE, &ann, want).await;
    refused.refused(409, "NOT_ENOUGH_SEATS");
}

#[tokio::test]
async fn faults_of_a_plan_name_block_row_and_seat_and_nothing_is_stored() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let chart = |rows: Value| {
        json!({
            "usher_chart": 1, "name": "Hall", "size": [2000, 2000], "focus": [1000, 0],
            "categories": [{"key": "A", "name": "All"}], "blocks": [{"name": "Stalls", "rows": rows}],
        })
    };
    let row = |label: &str, y: u32, change: fn(&mut Value)| {
        let mut row = json!({"label": label, "at": [[100, y], [150, y], [200, y]], "category": "A"});
        change(&mut row);
        row
    };
    let ok = row("A", 100, |_| ());
    for (what, rows, place) in [
        (
            "a number twice",
            json!([ok, row("B", 200, |row| row["numbers"] = json!(["1", "2", "2"]))]),
            json!({"block": "Stalls", "row": "B", "seat": "2"}),
        ),
        (
            "chairs on top of each other",
            json!([ok, row("B", 110, |_| ())]),
            json!({"block": "Stalls", "row": "B", "seat": "1"}),
        ),
        (
            "an unknown category",
            json!([ok, row("B", 200, |row| row["category"] = json!("Z"))]),
            json!({"block": "Stalls", "row": "B", "seat": null}),
        ),
        (
            "a companion that does not name the other chair",
            json!([
                ok,
                row("B", 200, |row| row["seats"] = json!({"3": {"companions": ["2"]}}))
            ]),
            json!({"block": "Stalls", "row": "B", "seat": "3"}),
        ),
    ] {
        let answer = server.post("/api/v1/charts", &olga, chart(rows)).await;
        assert_eq!(answer.status, 422, "{what}");
        let problem = answer.refused(422, "CHART_INVALID");
        let fault = &problem["faults"][0];
        for part in ["block", "row", "seat"] {
            assert_eq!(fault[part], place[part], "{what}: {problem}");
        }
    }
    server
        .post("/api/v1/charts", &olga, chart(json!([ok])))
        .await
        .expect(201);
    let stored = server.get("/api/v1/charts", &olga).await.expect(200);
    assert_eq!(stored["charts"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn faults_notes_and_refused_fields_have_a_cause_beside_their_text() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let upload = |table: &'static str| {
        let request = http::Request::post("/api/v1/charts").header("authorization", format!("Bearer {olga}"));
        server.send(request.body(axum::body::Body::from(table)).expect("a request"))
    };
    let refused = upload("row,number,category\nA,1,Front\nB,1,\n").await;
    let expected = json!([{
        "block": "Seats", "row": "B", "seat": "1", "line": 3,
        "detail": "line 3: the category is missing; the line above has \"Front\"",
        "cause": {"code": "category_missing", "above": "Front"},
    }]);
    assert_eq!(refused.refused(422, "CHART_INVALID")["faults"], expected);

    let stored = upload("row,number\nA,1-4\nB,1-3\n").await.expect(201);
    assert_eq!(
        stored["notes"][0],
        "lines that stand for several seats, as 1-20 does: 2, 3"
    );
    let expected = json!({"code": "ranges_expanded", "lines": [2, 3], "more": false});
    assert_eq!(stored["note_causes"][0], expected);

    let problem = server.post("/api/v1/events", &olga, json!({})).await;
    let problem = problem.refused(400, "BODY_INVALID");
    assert_eq!(problem["detail"], "missing field `name`");
    assert_eq!(problem["cause"], json!({"code": "missing", "name": "name"}));

    let path = format!("/api/v1/events/{}", event_in_town_hall(&server).await);
    let change = json!({"about": {"starts_at": "2001-01-01T20:00:00Z", "time_zone": "Europe/Berlin"}});
    let problem = server.patch(&path, &olga, change).await;
    let problem = problem.refused(422, "FIELD_INVALID");
    assert_eq!(problem["detail"], "a time in the future");
    assert_eq!(problem["cause"], json!({"code": "time_in_past"}));
}

#[tokio::test]
async fn organizers_list_their_own_halls_and_get_a_plan_with_faults_back() {
    let server = TestServer::start().await;
    let (olga, otto) = (
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    );
    let plan = |numbers: Value| {
        json!({
            "usher_chart": 1, "name": "Barn", "size": [500, 500], "focus": [0, 0], "categories": [{"key": "A", "name": "All"}],
            "blocks": [{"name": "Hall", "rows": [{"label": "A", "at": [[0, 100], [60, 100]], "numbers": numbers, "category": "A"}]}],
        })
    };
    let path = "/api/v1/charts?check=true&plan=true";
    let twice = plan(json!(["1", "1"]));
    let refused = server.post(path, &olga, twice.clone()).await;
    let problem = refused.refused(422, "CHART_INVALID");
    assert_eq!(problem["plan"], twice);
    let right = plan(json!(["1", "2"]));
    let checked = server.post(path, &olga, right.clone()).await.expect(200);
    assert_eq!(checked["plan"]["name"], "Barn");
    let stored = server.post("/api/v1/charts", &olga, right).await;
    assert_eq!(stored.expect(201)["plan"], Value::Null);

    let names = async |path: &str, who: &str| {
        let list = server.get(path, who).await.expect(200);
        list["charts"].as_array().map(Vec::len)
    };
    assert_eq!(names("/api/v1/charts?own=true", &olga).await, Some(1));
    assert_eq!(names("/api/v1/charts?own=true", &otto).await, Some(0));
    assert_eq!(names("/api/v1/charts", &olga).await, Some(1));
    assert_eq!(names("/api/v1/charts", &otto).await, Some(0));
}

#[tokio::test]
async fn an_event_that_is_changed_keeps_its_orders_and_tells_their_buyers() {
    let server = TestServer::start().await;
    let event = event_in_town_hall(&server).await;
    let (ann, olga) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let path = format!("/api/v1/events/{event}");
    let change = json!({"venue": "Harbour Hall", "about": {"description": "New stage."}});
    let changed = server.send(with_json("PATCH", &path, &olga, &change)).await.expect(200);
    assert_eq!(changed["announced"], json!(["venue"]));
    let again = server.send(with_json("PATCH", &path, &olga, &change)).await.expect(200);
    assert_eq!(
        (&again["version"], &again["announced"]),
        (&changed["version"], &json!([]))
    );
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(
        (&shown["venue"], &shown["about"]["description"]),
        (&json!("Harbour Hall"), &json!("New stage."))
    );
    let pay = format!("/api/v1/orders/{}/pay", order["order_id"].as_str().expect("an id"));
    server
        .post(&pay, &ann, json!({"payment_method": "pm_ok"}))
        .await
        .expect(200);
    // Hall, prices and ticket types are what people have bought.
    let hall = json!({"chart": "5b0ee6ac-0000-0000-0000-000000000000"});
    server
        .send(with_json("PATCH", &path, &olga, &hall))
        .await
        .refused(400, "BODY_INVALID");
}

/// One client that asked for the ways to all seats could keep a node from reserving and paying.
#[tokio::test]
async fn a_client_that_asks_for_all_ways_is_refused_and_others_get_theirs() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let stadium = json!(Example::Stadium.chart());
    let chart = server.post("/api/v1/charts", &olga, stadium).await.expect(201);
    let (chart, sections) = (&chart["chart_id"], &chart["sections"]);
    let chart = chart.as_str().expect("an id");
    let id = DocumentId(catalogue::text::parse_id(chart).expect("an id"));
    let hall = server.state.hall(id).expect("it was uploaded");
    // One search finds the ways to a whole row.
    let sections = sections.as_array().expect("names").iter().filter_map(Value::as_str);
    let seats = sections.flat_map(|section| (1..20).map(move |row| format!("{section}-{row}-1")));
    let seats: Vec<String> = seats.filter(|seat| hall.chair(seat).is_some()).collect();
    let ask = |peer: &str, seat: usize| {
        let path = format!("/api/v1/charts/{chart}/way?seat={}", seats[seat]);
        let peer = Peer(peer.parse().expect("an address"));
        let request = request("GET", &path.replace(' ', "%20"), "").extension(peer);
        server.send(request.body(Body::empty()).expect("a request"))
    };
    ask("192.0.2.1", 1).await.expect(200);
    let greedy = futures::future::join_all((0..60).map(|seat| ask("192.0.2.1", seat % 20)));
    let (answers, other) = futures::future::join(greedy, ask("192.0.2.2", 3)).await;
    other.expect(200);
    let busy = answers.iter().filter(|answer| answer.status == 503).count();
    assert!(busy > 10, "{busy}");
    // What is known costs nothing.
    assert_eq!(answers[0].status, 200);
    for seat in 0..20 {
        ask("192.0.2.1", seat).await.expect(200);
    }
}

/// Any organizer could delete the plans and pictures of the others.
#[tokio::test]
async fn organizers_delete_their_own_documents_and_operators_all() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let oscar = server.token("oscar", "organizer").await;
    let root = server.token("root", "operator").await;
    let upload = async || {
        let plan: Value = serde_json::from_str(TOWN_HALL).expect("JSON");
        let chart = server.post("/api/v1/charts", &olga, plan).await.expect(201);
        format!("/api/v1/charts/{}", chart["chart_id"].as_str().expect("an id"))
    };
    let chart = upload().await;
    server.delete(&chart, &oscar).await.refused(403, "FORBIDDEN");
    assert_eq!(server.delete(&chart, &olga).await.status, 204);
    let chart = upload().await;
    assert_eq!(server.delete(&chart, &root).await.status, 204);
}

/// The pages name categories as people see them. Such a correction was accepted, and the old price stayed.
#[tokio::test]
async fn a_price_is_corrected_by_the_name_of_its_category() {
    let server = TestServer::start().await;
    let path = format!("/api/v1/events/{}", event_in_town_hall(&server).await);
    let olga = server.token("olga", "organizer").await;
    let sections = async || server.get(&path, &olga).await.expect(200)["sections"].clone();
    let before = sections().await;
    let before = before.as_array().expect("sections").iter();
    let names = before.filter_map(|section| section["category_name"].as_str());
    let prices: serde_json::Map<_, _> = names.map(|name| (name.to_owned(), json!(2_600))).collect();
    let corrected = server.patch(&path, &olga, json!({ "prices": prices }));
    corrected.await.expect(200);
    for section in sections().await.as_array().expect("sections") {
        assert_eq!(section["price"], 2_600, "{}", section["name"]);
    }
}
