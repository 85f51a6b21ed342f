//! Goal: the settlement of an event has the figures that an accountant would calculate, in every format and also from
//! the archive.
//!
//! Method: one story with literal figures. The random seasons (`cli/tests/seasons/settlement.mjs`) and `mixed_sales`
//! compare many more.

mod mails;

use std::time::Duration;

use catalogue::text;
use ledger::Command;
use serde_json::{Value, json};
use test_server::{TestServer, order_id};

use crate::after_sale::becomes;
use crate::box_office::ORDERS;
use crate::festival::Festival;
use crate::tours::{HOUR_MS, Tour, id};

fn amounts(gross: i64, fees: i64, tax: i64, net: i64) -> Value {
    json!({"gross": gross, "fees": fees, "tax": tax, "net": net})
}

fn row(ticket_type: &str, price: u64, [sold, scanned]: [u32; 2], amounts: Value) -> Value {
    json!({"tier": "", "ticket_type": ticket_type, "price": price, "sold": sold, "scanned": scanned, "amounts": amounts})
}

/// Stalls of 20 seats at €68 or €48 and a floor for 100 at €18.50. Prices contain a fee of €2 and 7 % VAT, and a return
/// costs 10 %.
async fn show(server: &TestServer) -> String {
    let mut tax = crate::issued_documents::tax();
    (tax["rates"], tax["fee"]) = (json!([{"rate": 700}]), json!({"amount": 200, "tax": {"rate": 1900}}));
    let change = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] = json!([
            {"name": "Stalls", "rows": 2, "seats_per_row": 10, "price": 6_800, "type_prices": [4_800]},
            {"name": "Floor", "capacity": 100, "price": 1_850, "type_prices": [1_850]},
        ]);
        event["about"] = json!({
            "tax": tax, "after_sale": {"returns": {"kept": 1_000}}, "doors": [{"name": "North", "from": "2000-01-01T00:00:00Z"}],
        });
    };
    server.event(change).await
}

/// Sells, blocks, refunds and admits.
async fn play(server: &TestServer, event: &str, olga: &str) {
    let path = |rest: &str| format!("/api/v1/events/{event}{rest}");
    let blocks = [
        ("Press", 1..=4),
        ("Artist", 5..=7),
        ("Sound", 8..=9),
        ("Camera", 10..=10),
    ];
    for (name, seats) in blocks {
        let seats = Vec::from_iter(seats.map(|it| format!("Stalls-2-{it}")));
        let block = json!({"block": seats, "name": name});
        server.patch(&path("/seats"), olga, block).await.expect(200);
    }
    let ann = server.token("ann", "buyer").await;
    let (_, tickets) = server
        .buy(event, &ann, ["Stalls-1-1", "Stalls-1-2", "Stalls-1-3"])
        .await;
    let request = json!({"ticket_ids": [tickets[2]], "refund": {"amount": 6_120}});
    server.post("/api/v1/returns", &ann, request).await.expect(202);
    let ticket = crate::after_sale::ticket(server, &tickets[0], &ann).await;
    let scan = json!({"scan_id": text::id(1), "code": ticket["code"], "at": text::time(ledger::Timestamp(server.now_s() * 1_000))});
    let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
    server.post("/api/v1/gate/scans", olga, scans).await.expect(200);

    let disputed = server.buy_as(event, "ben", ["Stalls-1-4"]).await;
    server.charge_back(&order_id(&disputed), 6_800).await;

    // A school pays cash for a reduced seat, and gets a complimentary one from the press's block.
    let until = text::time(ledger::Timestamp((server.now_s() + 600) * 1_000));
    let school = json!({
        "name": "Class 7b", "until": until, "seat_ids": ["Stalls-1-5", "Stalls-2-1"],
        "tickets": [{"ticket_type": "Reduced", "count": 1}, {"ticket_type": "Full", "count": 1, "complimentary": true}],
    });
    let school = server.post(&path("/reservations"), olga, school).await.expect(201);
    let pay = format!("{ORDERS}/{}/pay", school["order_id"].as_str().expect("an id"));
    server.post(&pay, olga, json!({"method": "cash"})).await.expect(200);

    let dearer = json!({"sections": [{"name": "Stalls", "price": 7_500, "type_prices": [4_800]}]});
    server.patch(&path(""), olga, dearer).await.expect(200);
    let late = server.buy_as(event, "cleo", ["Stalls-1-6"]).await;
    let goodwill = json!({"amount": {"amount": 1_500}});
    server
        .keyed(&format!("{late}/refund"), olga, "goodwill", goodwill)
        .await
        .expect(202);
}

#[tokio::test]
async fn a_show_is_settled_to_the_cent_in_every_format() {
    let server = TestServer::start().await;
    let (event, olga) = (show(&server).await, server.token("olga", "organizer").await);
    play(&server, &event, &olga).await;
    let path = format!("/api/v1/events/{event}/settlement");
    let read = async || {
        let mut view = server.get(&path, &olga).await.expect(200);
        view["at"].take();
        view
    };
    let view = read().await;
    let holds = [("Artist", 3), ("Camera", 1), ("Press", 3), ("Sound", 2)];
    let holds = holds.map(|(name, seats)| json!({"name": name, "seats": seats}));
    let places = |capacity: u32, unsold: u32| json!({"capacity": capacity, "holds": holds, "complimentary": 1, "sold": 5, "unsold": unsold, "complimentary_scanned": 0});
    assert_eq!(view["admissions"], places(120, 105));
    let stalls = [
        row("Full", 7_500, [1, 0], amounts(7_500, 200, 478, 6_822)),
        row("Full", 6_800, [3, 1], amounts(20_400, 600, 1_295, 18_505)),
        row("Reduced", 4_800, [1, 0], amounts(4_800, 200, 301, 4_299)),
    ];
    assert_eq!(
        view["groups"][0],
        json!({"name": "Stalls", "places": places(20, 5), "rows": stalls})
    );
    assert_eq!(
        view["groups"][1]["rows"],
        json!([row("Full", 1_850, [0, 0], amounts(0, 0, 0, 0))])
    );
    assert_eq!(view["retained"], amounts(680, 0, 44, 636));
    assert_eq!(view["other_refunds"], amounts(-1_500, -40, -96, -1_364));
    assert_eq!(view["total"], amounts(31_880, 960, 2_022, 28_898));
    let methods = json!([
        {"method": "online", "sales": 34_700, "refunds": -7_620, "chargebacks": -6_800},
        {"method": "cash", "sales": 4_800, "refunds": 0, "chargebacks": 0},
    ]);
    assert_eq!(view["methods"], methods);

    let file = async |query: &str| server.get(&format!("{path}?{query}"), &olga).await;
    let pdf = file("format=pdf&language=de").await;
    assert!(pdf.bytes.starts_with(b"%PDF"), "{}", pdf.status);
    assert_eq!(
        pdf.header("content-disposition"),
        "attachment; filename=\"settlement-gala-2027-01-15.pdf\""
    );
    let lines = workbook_lines(&file("format=xlsx").await.bytes);
    for line in [
        "Event|Category|Type|Price (EUR)|Capacity|Hold: Artist|Hold: Press|Hold: Other|Complimentary|Sold|Unsold|Scanned|Gross (EUR)|Fees (EUR)|Tax (EUR)|Net (EUR)",
        "Gala, Opera|Stalls|Full|75|20|3|3|3|1|1|5|0|75|2|4.78|68.22",
        "Gala, Opera|Stalls|Reduced|48|1|0|48|2|3.01|42.99",
        "Total|318.8|9.6|20.22|288.98",
        "All methods|395|-76.2|-68|250.8",
        "Refunds|1 ticket|-76.2",
        "Chargebacks|1 order, 1 ticket|-68",
        "Net after chargebacks|220.98",
    ] {
        assert!(lines.iter().any(|it| it == line), "{line} is not in {lines:#?}");
    }
    file("format=csv").await.refused(400, "QUERY_INVALID");

    server.archive(&event).await;
    assert_eq!(read().await, view);
}

/// The filled cells of each line.
fn workbook_lines(file: &[u8]) -> Vec<String> {
    let sheets = spreadsheets::Source::open(file).and_then(|it| it.sheets(|_| 0));
    let sheets = sheets.expect("a workbook");
    let rows = sheets[0].rows();
    rows.map(|row| Vec::from_iter(row.filled()).join("|")).collect()
}

#[tokio::test]
async fn a_tour_keeps_its_archived_nights_and_leaves_out_other_events() {
    let tour = Tour::new().await;
    let server = &tour.server;
    let other = server.event(|_| ()).await;
    server.buy_as(&other, "ann", ["A-2-1"]).await;
    for (night, seats) in [(0, &["A-1-1"][..]), (1, &["A-1-1", "B-1-1"])] {
        tour.change_sale(night, "open").await;
        server.buy_as(&tour.nights[night], "ann", seats).await;
    }
    server.backend.advance(300 * HOUR_MS);
    let olga = &server.token("olga", "organizer").await;
    let read = async |night: usize| {
        let path = format!("/api/v1/events/{}/settlement?tour=true", tour.nights[night]);
        let mut view = server.get(&path, olga).await.expect(200);
        view["at"].take();
        view
    };
    let view = read(0).await;
    let nights = view["groups"].as_array().expect("nights").iter();
    let nights = Vec::from_iter(nights.map(|it| json!([it["night"]["event_id"], it["rows"][0]["amounts"]["net"]])));
    assert_eq!(
        nights,
        [json!([tour.nights[0], 5_000]), json!([tour.nights[1], 10_000])]
    );
    assert_eq!(view["total"], amounts(15_000, 0, 0, 15_000));
    for event in [&other, &tour.nights[0], &tour.nights[1]] {
        server.archive(event).await;
        assert_eq!([read(0).await, read(1).await], [view.clone(), view.clone()]);
    }
}

#[tokio::test]
async fn credit_that_was_spent_before_a_chargeback_is_not_set_off() {
    let server = TestServer::start().await;
    let (event, olga) = (show(&server).await, server.token("olga", "organizer").await);
    let (path, ann) = (format!("/api/v1/events/{event}"), server.token("ann", "buyer").await);
    let terms = json!({"about": {"after_sale": {"returns": {"kept": 0, "as_credit": true}}}});
    server.patch(&path, &olga, terms).await.expect(200);
    let (order, tickets) = server.buy(&event, &ann, ["Stalls-1-1"]).await;
    let request = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 6_800}});
    server.post("/api/v1/returns", &ann, request).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    let held = server
        .try_reserve(&event, &ann, json!({"seat_ids": ["Stalls-1-2"]}))
        .await
        .expect(201);
    let held = format!("/api/v1/orders/{}", held["order_id"].as_str().expect("an id"));
    server
        .post(&format!("{held}/credit"), &ann, json!({"spend": true}))
        .await
        .expect(200);
    server.post(&format!("{held}/pay"), &ann, json!({})).await;
    becomes(&server, &held, &ann, "paid").await;
    server.charge_back(&order_id(&order), 6_800).await;
    let view = server.get(&format!("{path}/settlement"), &olga).await.expect(200);
    assert_eq!([&view["chargeback_orders"], &view["frozen_credit"]], [1, 0]);
}

#[tokio::test]
async fn void_tickets_keep_their_fee_and_a_chargeback_is_deducted_once() {
    let server = TestServer::start().await;
    let (event, olga) = (show(&server).await, server.token("olga", "organizer").await);
    let path = |rest: &str| format!("/api/v1/events/{event}{rest}");
    let read = async || server.get(&path("/settlement"), &olga).await.expect(200);
    let terms = json!({"about": {"after_sale": {"returns": {"kept": 0, "as_credit": true}}}});
    server.patch(&path(""), &olga, terms).await.expect(200);
    let return_for_credit = async |name: &str, seat: &str| {
        let buyer = server.token(name, "buyer").await;
        let (order, tickets) = server.buy(&event, &buyer, [seat]).await;
        let request = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 6_800}});
        server.post("/api/v1/returns", &buyer, request).await.expect(202);
        becomes(&server, &order, &buyer, "refunded").await;
        order
    };
    let frozen = return_for_credit("ann", "Stalls-1-1").await;
    server.charge_back(&order_id(&frozen), 6_800).await;
    let withdrawn = return_for_credit("ben", "Stalls-1-2").await;
    let withdraw = json!({"credit": {"action": "withdraw", "amount": {"amount": 6_800}}});
    let refund = format!("{withdrawn}/refund");
    server.keyed(&refund, &olga, "withdraw", withdraw).await.expect(202);
    let disputed = server.buy_as(&event, "cleo", ["Stalls-1-3"]).await;
    server.charge_back(&order_id(&disputed), 6_800).await;
    let (before, ticket) = (read().await, amounts(6_800, 200, 432, 6_168));
    assert_eq!(before["frozen_credit"], 6_800);
    assert_eq!(before["retained"], ticket);

    let cancel = json!({"action": "cancel"});
    server.patch(&path("/sale"), &olga, cancel).await.expect(200);
    // The step of the shard's leader, whose tasks a test server lacks.
    let order = text::parse_order(&order_id(&disputed)).expect("an id");
    let (command, deadline) = (Command::StartRefund { order }, Duration::from_secs(5));
    let voided = server.context.backend.propose(order.home(), command, deadline).await;
    voided.expect("a leader").outcome.expect("a paid order");
    let view = read().await;
    assert_eq!(view["admissions"]["sold"], 0);
    assert_eq!([&view["retained"], &view["charged_back"]], [&ticket; 2]);
    assert_eq!(view["total"], before["total"]);
    let file = server.get(&path("/settlement?format=xlsx"), &olga).await;
    let lines = workbook_lines(&file.bytes);
    for line in [
        "Sales|3 tickets|204",
        "Refunds|2 tickets|-68",
        "Chargebacks|2 orders, 2 tickets|-136",
        "Net after chargebacks|55.36",
    ] {
        assert!(lines.iter().any(|it| it == line), "{line} is not in {lines:#?}");
    }
    assert!(lines.iter().any(|it| it.ends_with(", cancelled")), "{lines:#?}");
}

#[tokio::test]
async fn passes_in_a_basket_do_not_change_the_capacities_of_a_festival() {
    let festival = Festival::new().await;
    let read = async || {
        let path = format!("/api/v1/events/{}/settlement", festival.event);
        let view = festival.server.get(&path, &festival.olga).await.expect(200);
        json!([view["admissions"], view["groups"], view["days"]])
    };
    let (before, ann) = (read().await, festival.buyer("ann").await);
    let basket = festival.reserve(&ann, &[("Weekend", 3)]).await.expect(201);
    assert_eq!(read().await, before);
    let counts = |places: &Value| json!([places["capacity"], places["sold"], places["unsold"]]);
    assert_eq!(counts(&before[0]), json!([24, 0, 24]));

    // A sold pass takes the places of two day tickets.
    festival.pay(&ann, &id(&basket, "order_id")).await.expect(200);
    let sold = read().await;
    assert_eq!(counts(&sold[0]), json!([21, 3, 18]));
    assert_eq!(counts(&sold[1][0]["places"]), json!([7, 0, 7]));
    assert_eq!(counts(&sold[2][0]["places"]), json!([10, 3, 7]));
}

#[tokio::test]
async fn the_workbook_of_a_festival_names_its_days_and_its_discounts() {
    let festival = Festival::new().await;
    let voucher = json!({"name": "Fan club", "code": "FANSONLY", "tickets": 2, "discount": {"share": 2000}});
    festival.add_voucher(voucher).await.expect(201);
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let code = json!({"voucher": "FANSONLY"});
    let basket = festival.reserve_with(&ann, &[("Friday", 1)], code).await.expect(201);
    festival.pay(&ann, &id(&basket, "order_id")).await.expect(200);
    festival.buy(&ben, &[("Friday", 1)]).await;

    let path = festival.path("/settlement?format=xlsx");
    let file = festival.server.get(&path, &festival.olga).await;
    let lines = workbook_lines(&file.bytes);
    let event = "Lakeside Festival, Tuesday 19 January 2027 – Thursday 21 January 2027, Lakeside Park";
    let rows = [
        "Friday|Adult|50|10|0|1|8|0|50|0|50",
        "Friday|Adult, Discount: Fan club|40|1|0|40|0|40",
    ];
    assert_eq!(lines[1..3], rows.map(|row| format!("{event}|{row}")));
    assert_eq!(
        file.header("content-disposition"),
        "attachment; filename=\"settlement-lakeside-festival-2027-01-19-1300.xlsx\""
    );

    let (server, olga) = (&festival.server, &festival.olga);
    let (path, emails) = (
        festival.path("/settlement/recipients"),
        json!({"emails": ["agent@example.org"]}),
    );
    server.patch(&path, olga, emails).await.expect(200);
    let sent = mails::send_after(server, 25).await;
    let lines = workbook_lines(&sent[0].attachments[1].content);
    assert!(lines.iter().any(|it| it.contains("|Adult, Discount|40|")), "{lines:?}");
}

#[tokio::test]
async fn reports_do_not_reveal_a_promo_code_that_is_its_own_name() {
    let festival = Festival::new().await;
    let voucher = json!({"name": "Fans-only", "code": "FANSONLY", "tickets": 2, "discount": {"share": 2000}});
    festival.add_voucher(voucher).await.expect(201);
    let (ann, code) = (festival.buyer("ann").await, json!({"voucher": "FANSONLY"}));
    let basket = festival.reserve_with(&ann, &[("Friday", 1)], code).await.expect(201);
    festival.pay(&ann, &id(&basket, "order_id")).await.expect(200);
    let view = festival.server.get(&festival.path("/settlement"), &festival.olga).await;
    let view = view.expect(200).to_string();
    assert!(
        view.contains("\"discount\":\"#1\"") && !view.contains("Fans-only"),
        "{view}"
    );
}
