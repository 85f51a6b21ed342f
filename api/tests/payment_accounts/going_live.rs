//! Goal: the first live keys void whatever test money has bought, and nothing else, without a call to the live account.

use std::time::Duration;

use payments::AccountMode;
use sale::test_orders::void_after_going_live;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements, order_id};

use crate::after_sale::{becomes, event, mail_to, ticket};
use crate::exchanges::dates::{ANN, Dates};

fn set_mode(server: &TestServer, mode: AccountMode) {
    *server.gateway.mode.lock().expect("no panics") = mode;
}

async fn receipt_numbers(dates: &Dates, order: &str) -> Vec<String> {
    let listed = dates.get(&format!("orders/{order}/receipts")).await;
    let receipts = listed["receipts"].as_array().expect("receipts").iter();
    let number = |it: &Value| it["number"].as_str().expect("a number").to_owned();
    receipts.map(number).collect()
}

#[tokio::test]
async fn a_test_ticket_admits_and_the_scanner_names_it() {
    let server = TestServer::start().await;
    set_mode(&server, AccountMode::Test);
    let dates = Dates::new(server).await;
    let server = &dates.server;
    set_mode(server, AccountMode::Live);
    let (_, real) = server.buy(&dates.first, &dates.ann, ["A-2-1"]).await;
    let at = catalogue::text::time(server.context.backend.now());
    for (number, id, is_test) in [(1, &dates.tickets[0], true), (2, &real[0], false)] {
        let code = ticket(server, id, &dates.ann).await["code"].take();
        let scan = json!({"scan_id": catalogue::text::id(number), "code": code, "at": at});
        let request = json!({"event_id": dates.first, "door": "North", "scans": [scan]});
        let answer = server.post("/api/v1/gate/scans", &dates.olga, request);
        let result = answer.await.expect(200)["results"][0].take();
        assert_eq!(result["result"], "admitted");
        let kind = result["ticket_type"].as_str().unwrap_or_default();
        assert_eq!(kind.starts_with("Test ticket"), is_test, "{result}");
    }
}

in_both_placements!(live_keys_void_what_test_money_has_bought_and_nothing_else);
async fn live_keys_void_what_test_money_has_bought_and_nothing_else(placement: Placement) {
    let server = placement.server().await;
    let gala = event(&server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
    })
    .await;
    // Like all payments of earlier releases, this one has no mark.
    let unmarked = server.buy_as(&gala, "eve", ["A-2-1"]).await;

    set_mode(&server, AccountMode::Test);
    let dates = Dates::new(server).await;
    let (server, olga) = (&dates.server, &dates.olga);
    mail_to(server, ANN, "Test order: no money was taken").await;
    // The clerk takes €10 in cash for the dearer seat.
    let exchanged = dates.exchange(&dates.request(1, "A-1-3", 11_000)).await;
    let in_cash = dates
        .sell_for_cash(&gala, json!({"tickets": [{"count": 1}], "seat_ids": ["A-2-2"]}))
        .await;

    // A test ticket of €50 becomes credit, of which €30 buy another one.
    let ben = server.sign_in("ben@example.org").await;
    let (returned, tickets) = server.buy(&gala, &ben, ["A-1-2"]).await;
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    server.post("/api/v1/returns", &ben, for_credit).await.expect(202);
    becomes(server, &returned, &ben, "refunded").await;
    let by_credit = server.reserve(&gala, &ben, ["B-1-1"]).await;
    let spend = json!({"spend": true});
    server
        .post(&format!("{by_credit}/credit"), &ben, spend)
        .await
        .expect(200);
    server
        .post(&format!("{by_credit}/pay"), &ben, json!({}))
        .await
        .expect(200);

    // The other €20 are on an order that is still unpaid when the shop goes live.
    let held = server.reserve(&gala, &ben, ["B-1-2"]).await;
    let (path, spend) = (format!("{held}/credit"), json!({"spend": true}));
    server.post(&path, &ben, spend).await.expect(200);

    let refunded = server.buy_as(&gala, "dora", ["A-1-4"]).await;
    let charged_back = server.buy_as(&gala, "fred", ["A-1-5"]).await;
    server.charge_back(&order_id(&charged_back), 5_000).await;
    let past = server.event(|_| ()).await;
    let archived = server.buy_as(&past, "carl", ["A-1-2"]).await;
    server.archive(&past).await;

    let paths = [&by_credit, &refunded, &charged_back, &archived];
    let mut doomed = Vec::from(paths.map(|it| order_id(it)));
    doomed.extend([dates.order.clone(), exchanged.clone()]);
    doomed.sort();
    void_after_going_live(&server.context)
        .await
        .expect("nothing is to be done");
    let list = dates.get("organizer/test-orders").await;
    let listed = list["orders"].as_array().expect("orders").iter();
    let mut listed = Vec::from_iter(listed.map(|it| it["order_id"].as_str().expect("an id")));
    listed.sort_unstable();
    assert_eq!(listed, doomed);
    assert_eq!(list["unmarked_total"], 1);
    assert_eq!(list["unmarked"][0]["order_id"], order_id(&unmarked));
    let stranger = server.token("stranger", "organizer").await;
    let theirs = server.get("/api/v1/organizer/test-orders", &stranger).await;
    let theirs = theirs.expect(200);
    assert_eq!(theirs["total"], 0);
    assert_eq!(theirs["unmarked_total"], 0);

    set_mode(server, AccountMode::Live);
    let (real, _) = server.buy(&dates.first, &dates.ann, ["A-2-1"]).await;
    // A clerk is faster than the job.
    server
        .post(&format!("{refunded}/refund"), olga, json!({}))
        .await
        .expect(202);
    tokio::time::sleep(Duration::from_millis(100)).await;
    void_after_going_live(&server.context).await.expect("all are void");
    server.delete(&format!("{held}/hold"), &ben).await.expect(200);
    for _ in 0..2 {
        void_after_going_live(&server.context).await.expect("no credit is left");
    }

    assert_eq!(dates.get("organizer/test-orders").await["total"], 0);
    assert_eq!(server.gateway.refund_calls.lock().expect("no panics").len(), 0);
    for order in &doomed {
        let status = dates.get(&format!("orders/{order}")).await["status"].take();
        assert!(
            status == "refunded" || *order == exchanged && status != "paid",
            "{order}: {status}"
        );
    }
    for order in [order_id(&unmarked), in_cash, order_id(&real)] {
        assert_eq!(dates.get(&format!("orders/{order}")).await["status"], "paid");
        assert!(!receipt_numbers(&dates, &order).await[0].contains("TEST"));
    }
    assert_eq!(dates.money(&exchanged, "owed").await, 1_000, "only the cash");
    assert_eq!(
        server.get("/api/v1/credit", &ben).await.expect(200)["credit"],
        json!([])
    );
    let statement = dates.get("organizer/statement").await["currencies"][0].take();
    let mut accounts = statement["accounts"].as_array().expect("accounts").iter();
    let provider = accounts
        .find(|it| it["account"] == "provider")
        .expect("it has postings");
    assert_eq!(provider["closing"], 10_000, "the two real payments");
    for name in ["chargebacks", "credit"] {
        let mut accounts = statement["accounts"].as_array().expect("accounts").iter();
        let account = accounts.find(|it| it["account"] == name);
        assert_eq!(account.expect("it has postings")["closing"], 0, "{name}");
    }

    for order in [&dates.order, &exchanged] {
        let numbers = receipt_numbers(&dates, order).await;
        assert!(
            numbers.len() > 1 && numbers.iter().all(|it| it.starts_with("TEST-")),
            "{numbers:?}"
        );
    }
    assert!(receipt_numbers(&dates, &order_id(&real)).await[0].ends_with("-1"));
    server.reserve(&dates.first, &ben, ["A-1-2"]).await;
}

#[tokio::test]
async fn test_orders_become_void_when_a_shop_gives_up_its_provider() {
    let server = TestServer::start().await;
    let gala = event(&server, |_| ()).await;
    let ann = server.sign_in(ANN).await;
    let (unmarked, _) = server.buy(&gala, &ann, ["A-2-1"]).await;
    set_mode(&server, AccountMode::Test);
    let (test, _) = server.buy(&gala, &ann, ["A-1-2"]).await;

    set_mode(&server, AccountMode::Unstated);
    *server.gateway.is_unavailable.lock().expect("no panics") = true;
    void_after_going_live(&server.context).await.expect("it is void");
    becomes(&server, &test, &ann, "refunded").await;
    becomes(&server, &unmarked, &ann, "paid").await;
}
