//! Goal: whoever runs an event sees its sale as it is, and what needs attention.
//!
//! Method: people buy, return and wait while a clock is moved, and the figures are compared with what they did.

use std::sync::atomic::Ordering;
use std::time::Duration;

use catalogue::backend::Shards;
use catalogue::text;
use ledger::Command;
use ledger::mail::{MailReason, MailResult};
use mail::{MailSource, NoMessage};
use sale::mails::OrderMails;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::{best_in, order_id};

struct Sale {
    server: TestServer,
    event: String,
    olga: String,
}

impl Sale {
    async fn new(change: impl FnOnce(&mut Value)) -> Self {
        Self::with_mail_server(true, change).await
    }

    async fn with_mail_server(has_one: bool, change: impl FnOnce(&mut Value)) -> Self {
        let server = TestServer::with_config(|config| config.archive.delivers_mail = has_one).await;
        let event = server.event(change).await;
        let olga = server.token("olga", "organizer").await;
        Self { server, event, olga }
    }

    /// The figures, which are not those of the last request.
    async fn live(&self) -> Value {
        self.server.backend.advance(300);
        let path = format!("/api/v1/events/{}/live", self.event);
        self.server.get(&path, &self.olga).await.expect(200)
    }

    /// Waits until the figures are like this.
    async fn until(&self, is_so: impl Fn(&Value) -> bool) -> Value {
        for _ in 0..500 {
            let live = self.live().await;
            if is_so(&live) {
                return live;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("{}", self.live().await)
    }
}

fn kinds(live: &Value) -> Vec<&str> {
    let attention = live["attention"].as_array().expect("a list").iter();
    attention.map(|it| it["kind"].as_str().expect("a kind")).collect()
}

#[tokio::test]
async fn the_figures_follow_every_purchase_and_refund() {
    let sale = Sale::new(|event| event["about"] = json!({"time_zone": "Europe/Berlin"})).await;
    let before = sale.live().await;
    assert_eq!(before["sale"], "open");
    assert_eq!((&before["income"], &before["days"]), (&json!(0), &json!([])));
    assert_eq!(before["sold_out"], Value::Null, "it cannot be said yet");
    assert_eq!(before["queue"], Value::Null);
    assert_eq!(kinds(&before), [""; 0]);

    let order = sale.server.buy_as(&sale.event, "ann", best_in("A", 3));
    let order = order_id(&order.await);
    sale.server.buy_as(&sale.event, "ben", best_in("B-left", 2)).await;
    let cem = sale.server.token("cem", "buyer").await;
    sale.server.reserve(&sale.event, &cem, best_in("C", 4)).await;
    let live = sale.live().await;
    let counts = &live["counts"];
    assert_eq!((&counts["sold"], &counts["held"]), (&json!(5), &json!(4)));
    assert_eq!((&live["income"], &live["currency"]), (&json!(37_000), &json!("EUR")));
    // Two sections at the same price are one category.
    let categories = live["categories"].as_array().expect("a list").iter();
    let categories: Vec<(Value, Value, Value)> = categories
        .map(|it| (it["sections"].clone(), it["sold"].clone(), it["held"].clone()))
        .collect();
    let expected = [
        (json!(["A"]), json!(3), json!(0)),
        (json!(["B-left", "C"]), json!(2), json!(4)),
        (json!(["Floor"]), json!(0), json!(0)),
    ];
    assert_eq!(categories, expected);
    let [day] = &live["days"].as_array().expect("a list")[..] else {
        panic!("{live}");
    };
    assert_eq!((&day["sold"], &day["price"]), (&json!(5), &json!(37_000)));
    assert_eq!(day["by_category"], json!([3, 2, 0]));

    // One of Ann's tickets goes back.
    let path = format!("/api/v1/orders/{order}");
    let tickets = sale.server.get(&path, &sale.olga).await.expect(200)["ticket_ids"].clone();
    let body = json!({"ticket_ids": [tickets[0]]});
    let path = format!("{path}/refund");
    sale.server.post(&path, &sale.olga, body).await.expect(202);
    let live = sale.until(|live| live["counts"]["sold"] == 4).await;
    assert_eq!(live["income"], 28_000);
    assert_eq!(live["days"][0]["by_category"], json!([2, 2, 0]));
    sale.server.post(&path, &sale.olga, json!({})).await.expect(202);
    let live = sale.until(|live| live["counts"]["sold"] == 2).await;
    assert_eq!((&live["income"], &live["days"][0]["sold"]), (&json!(10_000), &json!(2)));

    // The bank takes back what was refunded already.
    crate::after_sale::becomes(&sale.server, &format!("/api/v1/orders/{order}"), &sale.olga, "refunded").await;
    sale.server.charge_back(&order, 27_000).await;
    assert_eq!(sale.live().await["income"], -17_000);
}

#[tokio::test]
async fn the_end_of_the_sale_is_a_span_of_time() {
    let sale = Sale::new(|_| ()).await;
    for minute in 0..6 {
        sale.server.backend.advance(60_000);
        for person in 0..2 {
            sale.server
                .buy_as(&sale.event, &format!("buyer-{minute}-{person}"), best_in("B-left", 8))
                .await;
        }
    }
    let live = sale.live().await;
    let by_minute = live["by_minute"].as_array().expect("a list");
    assert_eq!(by_minute.len(), 60);
    let sum: u64 = by_minute.iter().filter_map(Value::as_u64).sum();
    assert_eq!(sum, 96, "{live}");
    let time = |name: &str| {
        let at = live["sold_out"][name].as_str().and_then(text::parse_time);
        at.unwrap_or_else(|| panic!("{live}"))
    };
    assert!(time("from") < time("to"));
    assert!(time("from") > sale.server.backend.now());
}

#[tokio::test]
async fn a_node_without_a_mail_server_does_not_warn_about_it() {
    let sale = Sale::with_mail_server(false, |_| ()).await;
    sale.server.buy_as(&sale.event, "ann", best_in("A", 2)).await;
    sale.server.backend.advance(11 * 60_000);
    assert_eq!(kinds(&sale.live().await), [""; 0]);
}

#[tokio::test]
async fn what_needs_attention_is_named_with_an_order() {
    let sale = Sale::new(|_| ()).await;
    let order = sale.server.buy_as(&sale.event, "ann", best_in("A", 2));
    let order = order_id(&order.await);
    assert_eq!(kinds(&sale.live().await), [""; 0]);
    // Nobody sends mails here.
    sale.server.backend.advance(11 * 60_000);
    let late = sale.live().await;
    assert_eq!(kinds(&late), ["mails_wait"]);
    assert_eq!(late["attention"][0]["order_id"], order.as_str());
    let id = text::parse_order(&order).expect("an id");
    let number = |ledger: &ledger::Ledger| ledger.order(id).map(|order| order.mail_number);
    let result = MailResult {
        order: id,
        reason: MailReason::Tickets,
        number: sale.server.backend.read_ledger(id.home(), number).expect("it is paid"),
        is_sent: false,
    };
    let results = vec![result];
    let refused = Command::RecordMails { results };
    let deadline = Duration::from_secs(1);
    let recorded = sale.server.backend.propose(id.home(), refused, deadline);
    recorded.await.expect("in this process").outcome.expect("valid");
    let refused = sale.live().await;
    let expected = json!([{"kind": "mails_refused", "count": 1, "order_id": order}]);
    assert_eq!(refused["attention"], expected);

    // The provider answers nobody any more.
    *sale.server.gateway.down.lock().expect("no panics") = true;
    let ben = sale.server.token("ben", "buyer").await;
    let stuck = sale.server.reserve(&sale.event, &ben, best_in("A", 2));
    let stuck = stuck.await;
    sale.server.pay(&stuck, &ben).await.expect(202);
    sale.server.backend.advance(3 * 60_000);
    let live = sale.live().await;
    assert_eq!(kinds(&live), ["payments_stuck", "mails_refused"]);
    assert_eq!(live["attention"][0]["order_id"], order_id(&stuck));
    assert_eq!(live["paying"], 2);

    sale.server.backend.ready.store(false, Ordering::SeqCst);
    assert_eq!(kinds(&sale.live().await)[0], "not_ready");
}

#[tokio::test]
async fn the_waiting_room_says_when_it_will_be_empty() {
    let queue = json!({"admit_per_minute": 60});
    let sale = Sale::new(|event| event["queue"] = queue).await;
    let ann = sale.server.token("ann", "buyer").await;
    sale.server.admitted(&sale.event, &ann).await;
    let live = sale.live().await;
    assert_eq!(
        (&live["queue"]["waiting"], &live["queue"]["admitted"]),
        (&json!(0), &json!(1))
    );
    assert_eq!(live["queue"]["empty"], Value::Null);
    sale.server.admit_nobody(&sale.event).await;
    for person in 0..5 {
        let token = sale.server.token(&format!("late-{person}"), "buyer").await;
        let path = format!("/api/v1/queue/join?event_id={}", sale.event);
        sale.server.post(&path, &token, Value::Null).await.expect(200);
    }
    let live = sale.live().await;
    assert_eq!(live["queue"]["waiting"], 5);
    assert_eq!(live["queue"]["empty"], Value::Null, "nobody is admitted");
}

#[tokio::test]
async fn only_the_people_who_run_an_event_see_its_figures() {
    let sale = Sale::new(|_| ()).await;
    let path = format!("/api/v1/events/{}/live", sale.event);
    for (person, role, status, error) in [
        ("ann", "buyer", 403, "FORBIDDEN"),
        ("other", "organizer", 403, "FORBIDDEN"),
    ] {
        let token = sale.server.token(person, role).await;
        sale.server.get(&path, &token).await.refused(status, error);
    }
    sale.server.get(&path, "").await.refused(401, "UNAUTHENTICATED");
    let unknown = path.replace(&sale.event, "0190b1a0-0000-7000-8000-000000000009");
    let answer = sale.server.get(&unknown, &sale.olga).await;
    answer.refused(404, "EVENT_UNKNOWN");
}

#[tokio::test]
async fn the_list_of_events_can_be_that_of_one_organizer() {
    let sale = Sale::new(|_| ()).await;
    let path = "/api/v1/organizer/events";
    let own = sale.server.get(path, &sale.olga).await.expect(200);
    let organizer = own["events"][0]["organizer"].as_str().expect("a name");
    let count = async |organizer: &str| {
        let path = format!("/api/v1/events?organizer={organizer}");
        let list = sale.server.get(&path, "").await.expect(200);
        list["events"].as_array().expect("a list").len()
    };
    assert_eq!((count(organizer).await, count("").await), (1, 1));
    assert_eq!(count("0000000000000000").await, 0);
    let long = format!("/api/v1/events?organizer={}", "a".repeat(101));
    let refused = sale.server.get(&long, "").await;
    assert_eq!(refused.refused(400, "QUERY_INVALID")["field"], "organizer");
}

/// Each sale at the counter was reported as a refused email.
#[tokio::test]
async fn a_counter_sale_needs_attention_only_if_it_has_an_address() {
    let sale = Sale::new(|_| ()).await;
    let (server, orders) = (&sale.server, crate::box_office::ORDERS);
    for email in [None, Some("ann@example.org")] {
        let want = json!({"event_id": sale.event, "best_available": {"count": 1}, "email": email});
        let order = server.post(orders, &sale.olga, want).await.expect(201);
        let order = order["order_id"].as_str().expect("an id");
        let (pay, cash) = (format!("{orders}/{order}/pay"), json!({"method": "cash"}));
        server.post(&pay, &sale.olga, cash).await.expect(200);
        let alert = |kind| Vec::from_iter(email.map(|_| kind));
        server.backend.advance(11 * 60_000);
        assert_eq!(kinds(&sale.live().await), alert("mails_wait"));

        let id = text::parse_order(order).expect("an id");
        let source = OrderMails::new(server.context.clone(), id.home());
        let due = source.due_about(id).expect("a replica").expect("a mail");
        let unwritten = source.message(due).await.err();
        assert_eq!(unwritten, email.is_none().then_some(NoMessage::NotWanted));
        source.record(vec![(due, false)]).await.expect("recorded");
        assert_eq!(kinds(&sale.live().await), alert("mails_refused"));
        let path = format!("{orders}/{order}/history");
        let history = server.get(&path, &sale.olga).await.expect(200).to_string();
        assert_eq!(history.contains("mail_refused"), email.is_some());
    }
}
