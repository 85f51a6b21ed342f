//! The HTTP API from the view of buyers and organizers, over real ledgers.

mod earlier_releases;

use std::sync::atomic::Ordering;
use std::time::Duration;

use api_types::tickets::TicketKeySet;
use axum::body::Body;
use base::keys::tickets::verify;
use catalogue::backend::BackendError;
use http_body_util::BodyExt;
use ledger::ShardId;
use ledger::payments::PaymentStep;
use ledger::queue::beacon::{randomness, test_value};
use ledger::queue::merkle;
use payments::{AttemptName, ProviderState, payment_key, webhook_signature};
use serde_json::{Value, json};
use test_server::server::{CLUSTER, SHARDS, request, with_json};
use test_server::{TestServer, order_path};

const RESERVE: &str = "/api/v1/seats/reserve";

#[tokio::test]
async fn a_buyer_joins_waits_reserves_pays_and_holds_tickets_that_verify_offline() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 6000, "draw": "random"}))
        .await;
    let ann = server.token("ann", "buyer").await;
    let queue_token = server.admitted(&event, &ann).await;

    let want = json!({
        "event_id": event, "seat_ids": ["A-1-2", "A-1-3", "B-left-7-30"],
        "general_admission": [{"section": "Floor", "count": 2}], "queue_token": queue_token,
    });
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    assert_eq!(
        order["price"],
        json!({"amount": 9000 * 2 + 5000 + 3000 * 2, "currency": "EUR"})
    );
    assert_eq!(
        order["seats"][0],
        json!({
            "seat_id": "A-1-2", "section": "A", "row": 1, "number": 2, "price": 9000,
            "block": "A", "row_label": "1", "seat_label": "2", "entrance": null, "features": [], "ticket_type": null,
        })
    );
    assert_eq!(
        order["seats"][3],
        json!({"section": "Floor", "count": 2, "price": 3000, "entrance": null, "ticket_type": null})
    );
    let shown = server.get(&order_path(&order), &ann).await.expect(200);
    assert_eq!(
        (shown["status"].as_str(), shown["attempts_left"].as_u64()),
        (Some("pending"), Some(3))
    );
    assert_eq!(shown["held_until"], order["held_until"]);

    let paid = server.pay(&order_path(&order), &ann).await.expect(200);
    assert_eq!(paid["status"], "paid");
    let tickets = paid["ticket_ids"].as_array().expect("tickets").clone();
    assert_eq!(tickets.len(), 5);
    let again = server.pay(&order_path(&order), &ann).await.expect(200);
    assert_eq!(again, paid);
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);

    let keys = server.get("/.well-known/usher-ticket-keys.json", "").await.expect(200);
    let keys: TicketKeySet = serde_json::from_value(keys).expect("keys");
    let mut labels = Vec::new();
    for ticket in &tickets {
        let path = format!("/api/v1/tickets/{}", ticket.as_str().expect("an id"));
        let shown = server.get(&path, &ann).await.expect(200);
        let payload = verify(shown["token"].as_str().expect("a token"), &keys).expect("a genuine ticket");
        assert_eq!((&json!(payload.t), &json!(payload.o)), (ticket, &order["order_id"]));
        labels.push(payload.s);
        let qr = server.get(&format!("{path}/qr.svg"), &ann).await;
        assert_eq!(qr.header("content-type"), "image/svg+xml");
        assert!(qr.bytes.starts_with(b"<svg"));
        let gate = server.token("gus", "gate").await;
        server.get(&path, &gate).await.expect(200);
        let bob = server.token("bob", "buyer").await;
        server.get(&path, &bob).await.refused(404, "TICKET_UNKNOWN");
    }
    labels.sort();
    assert_eq!(labels, ["A-1-2", "A-1-3", "B-left-7-30", "Floor", "Floor"]);

    let shown = server.get(&format!("/api/v1/events/{event}"), "").await.expect(200);
    assert_eq!(shown["counts"]["sold"], 5);
    assert_eq!(shown["sale"], "open");
    let list = server.get("/api/v1/events", "").await.expect(200);
    assert_eq!(list["events"][0]["counts"], shown["counts"]);
}

#[tokio::test]
async fn the_same_key_gives_the_same_order_and_another_body_is_refused() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let best = |count: u8| json!({"event_id": event, "best_available": {"count": count}});
    let first = server.keyed(RESERVE, &ann, "k1", best(2)).await.expect(201);
    let second = server.keyed(RESERVE, &ann, "k1", best(2)).await.expect(201);
    assert_eq!(first, second);
    server
        .keyed(RESERVE, &ann, "k1", best(3))
        .await
        .refused(422, "IDEMPOTENCY_KEY_REUSED");
    let named = json!({"event_id": event, "seat_ids": ["C-1-1"]});
    server
        .keyed(RESERVE, &ann, "k1", named.clone())
        .await
        .refused(422, "IDEMPOTENCY_KEY_REUSED");
    // Another key, or another buyer, creates another order.
    let third = server.keyed(RESERVE, &ann, "k2", best(2)).await.expect(201);
    assert_ne!(first["order_id"], third["order_id"]);
    let bob = server.token("bob", "buyer").await;
    let fourth = server.keyed(RESERVE, &bob, "k1", best(2)).await.expect(201);
    assert_ne!(first["order_id"], fourth["order_id"]);

    let organizer = server.token("olga", "organizer").await;
    let body = test_server::server::example();
    let one = server
        .keyed("/api/v1/events", &organizer, "e", body.clone())
        .await
        .expect(201);
    let two = server
        .keyed("/api/v1/events", &organizer, "e", body.clone())
        .await
        .expect(201);
    assert_eq!(one, two);
    let mut other = body.clone();
    other["max_per_order"] = json!(3);
    server
        .keyed("/api/v1/events", &organizer, "e", other.clone())
        .await
        .refused(422, "IDEMPOTENCY_KEY_REUSED");
    // A repeated request is compared with the first one, although the event's rules have changed since
    // (simulator seeds 15 and 60).
    let id = one["event_id"].as_str().expect("an id");
    server.open_sale(id, &organizer).await;
    server
        .keyed("/api/v1/events", &organizer, "e", other)
        .await
        .refused(422, "IDEMPOTENCY_KEY_REUSED");
    let three = server.keyed("/api/v1/events", &organizer, "e", body).await.expect(201);
    assert_eq!(one, three);
}

/// The refused buyers are offered seats nearby, and nothing stays held for them.
#[tokio::test]
async fn one_of_many_concurrent_orders_for_the_same_seats_succeeds() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let mut buyers = Vec::new();
    for number in 0..30 {
        buyers.push(server.token(&format!("buyer {number}"), "buyer").await);
    }
    let want = json!({"event_id": event, "seat_ids": ["A-5-10", "C-2-2"]});
    let answers = futures::future::join_all(buyers.iter().map(|buyer| server.post(RESERVE, buyer, want.clone()))).await;
    let (won, lost): (Vec<_>, Vec<_>) = answers.into_iter().partition(|answer| answer.status == 201);
    assert_eq!(won.len(), 1);
    for answer in lost {
        let problem = answer.refused(409, "SEAT_TAKEN");
        let offered = problem["available_alternatives"].as_array().expect("a list").clone();
        assert!(!offered.is_empty() && !offered.contains(&json!("A-5-10")), "{problem}");
    }
    tokio::time::sleep(Duration::from_millis(100)).await;
    let shown = server.get(&format!("/api/v1/events/{event}"), "").await.expect(200);
    assert_eq!(shown["counts"]["held"], 2);
    // A refused order leaves the allowance as it was.
    let others = json!({"event_id": event, "best_available": {"count": 8}});
    server.post(RESERVE, &buyers[0], others.clone()).await.expect(201);
}

#[tokio::test]
async fn best_available_respects_price_section_and_accessibility_until_not_enough_seats_are_left() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["max_per_buyer"] = json!(1000)).await;
    let ann = server.token("ann", "buyer").await;
    let best = |filter: Value| {
        let mut want = json!({"count": 2});
        want.as_object_mut()
            .expect("a map")
            .extend(filter.as_object().expect("a map").clone());
        json!({"event_id": event, "best_available": want})
    };
    let cheap = server
        .post(RESERVE, &ann, best(json!({"max_price": 5000})))
        .await
        .expect(201);
    assert_eq!(cheap["seats"][0]["price"], 5000);
    let named = server
        .post(RESERVE, &ann, best(json!({"sections": ["C"]})))
        .await
        .expect(201);
    assert_eq!(named["seats"][0]["section"], "C");
    let accessible = server
        .post(RESERVE, &ann, best(json!({"accessible": true})))
        .await
        .expect(201);
    assert_eq!(accessible["seats"][0]["row"], 10);
    server
        .post(RESERVE, &ann, best(json!({"max_price": 1})))
        .await
        .refused(409, "NOT_ENOUGH_SEATS");
    // The cheap seats can be in this section, depending on the shards of the event.
    let pairs = 24 - u32::from(cheap["seats"][0]["section"] == "C");
    for _ in 0..pairs {
        server
            .post(RESERVE, &ann, best(json!({"sections": ["C"]})))
            .await
            .expect(201);
    }
    server
        .post(RESERVE, &ann, best(json!({"sections": ["C"]})))
        .await
        .refused(409, "NOT_ENOUGH_SEATS");
}

#[tokio::test]
async fn a_declined_payment_that_is_repeated_with_its_key_uses_up_no_attempt() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    for seats in [json!(["A-2-1"]), json!(["A-2-2", "B-left-1-1", "C-1-1"])] {
        let want = json!({"event_id": event, "seat_ids": seats});
        let order = server.post(RESERVE, &ann, want).await.expect(201);
        let path = format!("{}/pay", order_path(&order));
        let pay = |key: &'static str, method: &str| server.keyed(&path, &ann, key, json!({"payment_method": method}));
        for (key, left) in [("one", 2), ("one", 2), ("two", 1), ("one", 1), ("two", 1)] {
            let declined = pay(key, "pm_decline").await.refused(402, "PAYMENT_DECLINED");
            assert_eq!(declined["attempts_left"], left, "{key}");
        }
        pay("one", "pm_ok").await.expect(200);
    }
}

#[tokio::test]
async fn seats_stay_held_after_two_declined_payments_and_are_released_after_the_third() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    for seats in [json!(["A-2-1"]), json!(["A-2-2", "B-left-1-1", "C-1-1"])] {
        let want = json!({"event_id": event, "seat_ids": seats});
        let order = server.post(RESERVE, &ann, want).await.expect(201);
        let path = order_path(&order);
        let declines = || server.pay_with(&path, &ann, "pm_decline");
        assert_eq!(declines().await.refused(402, "PAYMENT_DECLINED")["attempts_left"], 2);
        let shown = server.get(&order_path(&order), &ann).await.expect(200);
        assert_eq!(shown["status"], "pending");
        assert_eq!(declines().await.refused(402, "PAYMENT_DECLINED")["attempts_left"], 1);
        assert_eq!(declines().await.refused(402, "PAYMENT_DECLINED")["attempts_left"], 0);
        let over = server.pay(&order_path(&order), &ann).await;
        over.refused(402, "PAYMENT_DECLINED");
    }
    assert_eq!(server.gateway.count(ProviderState::Captured), 0);
}

#[tokio::test]
async fn a_buyer_who_cannot_confirm_a_payment_pays_in_another_way() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let path = order_path(&order);
    let pay = |method| server.pay_with(&path, &ann, method);
    let asked = pay("pm_3ds").await.expect(202);
    assert_eq!(asked["status"], "action_required");
    assert_eq!(asked["action"]["url"], "https://bank.example/1");
    let shown = server.get(&order_path(&order), &ann).await.expect(200);
    assert_eq!(shown["status"], "action_required");
    let abandoned = server.delete(&format!("{path}/pay"), &ann).await;
    assert_eq!(abandoned.expect(200)["status"], "pending");
    assert_eq!(pay("pm_ok").await.expect(200)["status"], "paid");
    assert_eq!(server.gateway.count(ProviderState::Cancelled), 1);
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}

/// Providers charge a minimum for an order, so two cheap tickets can be bought and one cannot.
#[tokio::test]
async fn a_price_below_the_minimum_is_refused_before_the_payment_begins() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let price = order["price"]["amount"].as_u64().expect("a price");
    let path = order_path(&order);
    let pay = || server.pay(&path, &ann);
    *server.gateway.minimum.lock().expect("no panics") = price + 1;
    let refused = pay().await.refused(422, "AMOUNT_NOT_PAYABLE");
    assert_eq!(refused["minimum"], price + 1);
    let shown = server.get(&order_path(&order), &ann).await.expect(200);
    assert_eq!(
        (&shown["status"], &shown["attempts_left"]),
        (&json!("pending"), &json!(3))
    );
    *server.gateway.minimum.lock().expect("no panics") = price;
    assert_eq!(pay().await.expect(200)["status"], "paid");
}

/// Some methods take the money at the bank. The provider's report completes the order, also if the buyer never comes
/// back.
#[tokio::test]
async fn an_order_is_paid_when_the_bank_has_taken_the_money_and_the_page_was_closed() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let asked = server.pay_with(&order_path(&order), &ann, "pm_3ds").await.expect(202);
    assert_eq!(asked["status"], "action_required");
    server.gateway.take_confirmed();

    let id = order["order_id"].as_str().expect("an id");
    let number = catalogue::text::parse_order(id).expect("an id");
    let opened = |ledger: &ledger::Ledger| ledger.attempt(number, 1).map(|it| it.opened_s);
    let opened = server.backend.read_ledger(number.home(), opened);
    let attempt = AttemptName {
        number: 1,
        opened_s: opened.expect("the payment was started").seconds(),
    };
    let key = payment_key(CLUSTER, number, PaymentStep::Authorize, attempt);
    let report = json!({"type": "captured", "order": id, "key": key, "reference": key}).to_string();
    let at = server.now_s();
    let signature = webhook_signature(test_server::gateway::WEBHOOK_SECRET, at, report.as_bytes());
    let webhook = request("POST", "/webhooks/payments/sandbox", "").header("usher-signature", signature);
    let webhook = webhook.body(Body::from(report)).expect("a request");
    assert_eq!(server.send(webhook).await.status, 200);
    for _ in 0..200 {
        let shown = server.get(&order_path(&order), &ann).await.expect(200);
        if shown["status"] == "paid" {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("the report did not complete the order");
}

/// The payment worker looks up the payment at the provider, so the buyer pays once in both cases.
#[tokio::test]
async fn a_payment_succeeds_once_when_the_providers_answer_or_the_call_itself_is_lost() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    for payment_made in [true, false] {
        server.gateway.lost.lock().expect("no panics").push(payment_made);
        let want = json!({"event_id": event, "best_available": {"count": 1}});
        let order = server.post(RESERVE, &ann, want).await.expect(201);
        let paid = server.pay(&order_path(&order), &ann).await.expect(200);
        assert_eq!(paid["status"], "paid");
    }
    assert_eq!(server.gateway.count(ProviderState::Captured), 2);
    assert_eq!(server.gateway.count(ProviderState::Authorized), 0);
}

#[tokio::test]
async fn a_webhook_completes_a_payment_of_an_unreachable_provider_and_may_be_repeated() {
    let server = TestServer::with_config(|config| config.limits.pay_wait = Duration::from_millis(300)).await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    server.gateway.lost.lock().expect("no panics").push(true);
    *server.gateway.down.lock().expect("no panics") = true;
    let waiting = server.pay(&order_path(&order), &ann).await;
    assert_eq!(waiting.header("retry-after"), "2");
    assert_eq!(waiting.expect(202)["status"], "processing");

    let id = order["order_id"].as_str().expect("an id");
    let number = catalogue::text::parse_order(id).expect("an id");
    let started = |ledger: &ledger::Ledger| ledger.attempt(number, 1).map(|it| it.opened_s);
    let started = server.backend.read_ledger(number.home(), started);
    let attempt = AttemptName {
        number: 1,
        opened_s: started.expect("the payment was started").seconds(),
    };
    let key = payment_key(CLUSTER, number, PaymentStep::Authorize, attempt);
    let body = json!({"id": "wh_1", "type": "authorized", "order": id, "step": "authorize",
        "attempt": null, "key": key, "reference": key});
    let secret = test_server::gateway::WEBHOOK_SECRET;
    let send = |at: u64, body: String| {
        let signature = webhook_signature(secret, at, body.as_bytes());
        let request = request("POST", "/webhooks/payments/sandbox", "").header("usher-signature", signature);
        server.send(request.body(Body::from(body)).expect("a request"))
    };
    server
        .backend
        .failing
        .lock()
        .expect("no panics")
        .push((number.home(), BackendError::OutcomeUnknown));
    send(server.now_s(), body.to_string()).await.refused(503, "NO_LEADER");
    let entries = || server.backend.entries(number.home());
    let before = entries();
    assert_eq!(send(server.now_s(), body.to_string()).await.status, 200);
    assert!(entries() > before, "acknowledged before it was recorded");
    for _ in 0..3 {
        assert_eq!(send(server.now_s(), body.to_string()).await.status, 200);
    }
    let declined = json!({"id": "wh_2", "type": "declined", "order": id, "key": key, "reference": ""});
    assert_eq!(send(server.now_s(), declined.to_string()).await.status, 200);
    for _ in 0..200 {
        let shown = server.get(&order_path(&order), &ann).await.expect(200);
        if shown["status"] == "paid" {
            assert_eq!(server.gateway.count(ProviderState::Captured), 1);
            let known = entries();
            assert_eq!(send(server.now_s(), body.to_string()).await.status, 200);
            assert_eq!(entries(), known, "a known result needs no log entry");
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("the webhook did not commit the order");
}

#[tokio::test]
async fn released_seats_are_free_at_once_and_an_expired_hold_cannot_be_paid() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let (ann, bob) = (server.token("ann", "buyer").await, server.token("bob", "buyer").await);
    let want = json!({"event_id": event, "seat_ids": ["A-3-3", "C-3-3"]});
    let order = server.post(RESERVE, &ann, want.clone()).await.expect(201);
    let hold = format!("{}/hold", order_path(&order));
    let release = |who| server.delete(&hold, who);
    release(&bob).await.refused(404, "ORDER_UNKNOWN");
    for _ in 0..2 {
        assert_eq!(release(&ann).await.expect(200)["status"], "cancelled");
    }
    assert_eq!(
        server.get(&order_path(&order), &ann).await.expect(200)["status"],
        "cancelled"
    );
    let pay = server.pay(&order_path(&order), &ann).await;
    assert_eq!(pay.refused(409, "ORDER_OVER")["reason"], "cancelled");
    tokio::time::sleep(Duration::from_millis(100)).await;

    let order = server.post(RESERVE, &bob, want.clone()).await.expect(201);
    // Until the home shard has recorded the held seats.
    tokio::time::sleep(Duration::from_millis(50)).await;
    // A ledger takes a larger step for an outage and extends the hold.
    for _ in 0..620 {
        server.backend.advance(1_000);
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    assert_eq!(
        server.get(&order_path(&order), &bob).await.expect(200)["status"],
        "expired"
    );
    server.pay(&order_path(&order), &bob).await.refused(409, "HOLD_EXPIRED");
    tokio::time::sleep(Duration::from_millis(50)).await;
    server.post(RESERVE, &ann, want).await.expect(201);
}

#[tokio::test]
async fn a_refund_releases_the_seats_voids_the_tickets_and_happens_once() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let (ann, olga) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let want = json!({"event_id": event, "seat_ids": ["A-3-3"]});
    let order = server.post(RESERVE, &ann, want.clone()).await.expect(201);
    let refund = format!("{}/refund", order_path(&order));
    server.post(&refund, &olga, Value::Null).await.refused(409, "NOT_PAID");
    let paid = server.pay(&order_path(&order), &ann).await.expect(200);
    server.post(&refund, &ann, Value::Null).await.refused(403, "FORBIDDEN");
    let other_organizer = server.token("otto", "organizer").await;
    server
        .post(&refund, &other_organizer, Value::Null)
        .await
        .refused(404, "ORDER_UNKNOWN");
    for _ in 0..2 {
        server.post(&refund, &olga, Value::Null).await.expect(202);
    }
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert_eq!(
        server.get(&order_path(&order), &ann).await.expect(200)["status"],
        "refunded"
    );
    assert_eq!(server.gateway.count(ProviderState::Refunded), 1);
    let ticket = format!("/api/v1/tickets/{}", paid["ticket_ids"][0].as_str().expect("an id"));
    assert_eq!(server.get(&ticket, &ann).await.expect(200)["status"], "void");
    server
        .get(&format!("{ticket}/qr.svg"), &ann)
        .await
        .refused(409, "ORDER_OVER");
    server.post(RESERVE, &ann, want).await.expect(201);
}

#[tokio::test]
async fn a_seat_map_is_cached_until_a_seat_changes_and_compressed_on_request() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let path = format!("/api/v1/events/{event}/seats");
    let full = server.get(&path, "").await;
    let tag = full.header("etag");
    let map = full.expect(200);
    assert_eq!(
        map["sections"][0]["states"].as_str().map(|states| &states[..3]),
        Some("BAA")
    );
    assert_eq!(map["sections"][3]["available"], 100);
    let ask = |tag: &str, encoding: &str| {
        let request = request("GET", &path, "")
            .header("if-none-match", tag)
            .header("accept-encoding", encoding);
        server.send(request.body(Body::empty()).expect("a request"))
    };
    assert_eq!(ask(&tag, "").await.status, 304);
    assert_eq!(ask(&format!("\"x\", W/{tag}"), "").await.status, 304);
    let gzipped = ask("\"x\"", "br, gzip;q=0.5").await;
    assert_eq!(
        (gzipped.header("content-encoding").as_str(), gzipped.status.as_u16()),
        ("gzip", 200)
    );
    assert!(gzipped.bytes.len() < 700 && gzipped.header("etag") != tag);
    let unchanged = ask(&gzipped.header("etag"), "gzip").await;
    assert_eq!(unchanged.status, 304);
    assert_eq!(unchanged.header("etag"), gzipped.header("etag"));
    assert_eq!(ask("\"x\"", "gzip;q=0").await.header("content-encoding"), "");

    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    server.post(RESERVE, &ann, want).await.expect(201);
    let changed = ask(&tag, "").await;
    assert_ne!(changed.header("etag"), tag);
    assert_eq!(
        changed.expect(200)["sections"][0]["states"]
            .as_str()
            .map(|states| &states[..3]),
        Some("BHA")
    );
    let one = server
        .get(&format!("{path}?section=C&consistency=linearizable"), "")
        .await
        .expect(200);
    assert_eq!(one["sections"].as_array().map(Vec::len), Some(1));
    server
        .get(&format!("{path}?section=Z"), "")
        .await
        .refused(422, "SECTION_UNKNOWN");
}

/// The lines of data of a stream's next event, which must have this name.
async fn next_event(body: &mut Body, received: &mut String, name: &str) -> Vec<Value> {
    loop {
        let Some(end) = received.find("\n\n") else {
            let frame = tokio::time::timeout(Duration::from_secs(5), body.frame())
                .await
                .expect("in time")
                .expect("the stream has not ended")
                .expect("streams in memory have no errors");
            received.push_str(&String::from_utf8_lossy(frame.data_ref().expect("data")));
            continue;
        };
        let event: String = received.drain(..end + 2).collect();
        if event.starts_with(':') {
            continue;
        }
        assert!(event.starts_with(&format!("event: {name}\n")), "{event}");
        let lines = event.lines().filter_map(|it| it.strip_prefix("data: "));
        let data = lines.map(|it| serde_json::from_str(it).expect("JSON"));
        let data: Vec<Value> = data.collect();
        if name == "seats" {
            assert!(event.contains(&format!("id: {}\n", data[0]["revision"])));
        }
        return data;
    }
}

#[tokio::test]
async fn a_stream_sends_the_seats_of_its_sections_as_they_change() {
    let server = TestServer::start().await;
    let event = server.event(|it| it["sections"][2]["name"] = json!("C.D")).await;
    let ask = |query: &str| {
        let query = query.replace('"', "%22");
        let path = format!("/api/v1/events/{event}/seats?{query}");
        request("GET", &path, "").header("accept", "text/event-stream")
    };
    let open = async |request: http::request::Builder| {
        let request = request.body(Body::empty()).expect("a request");
        let response = server.stream(request).await;
        assert_eq!(response.headers()["content-type"], "text/event-stream");
        (response.into_body(), String::new())
    };
    let reserve = async |name: &str, seats: &[&str]| {
        let buyer = server.token(name, "buyer").await;
        let want = json!({"event_id": event, "seat_ids": seats});
        server.post(RESERVE, &buyer, want).await.expect(201);
    };
    let (mut all, mut of_all) = open(ask("")).await;
    reserve("ann", &["A-1-2", "A-1-3"]).await;
    let data = next_event(&mut all, &mut of_all, "seats").await;
    assert_eq!(data[0]["section"], "A");
    assert_eq!(data[0]["changes"], json!([["A-1-2", "H"], ["A-1-3", "H"]]));

    // A client that reconnects gets the snapshot instead of `reload`.
    let again = ask(r#"snapshot=true&sections=["C.D","A","A"]"#).header("last-event-id", "1");
    let (mut two, mut of_two) = open(again).await;
    let snapshot = next_event(&mut two, &mut of_two, "snapshot").await;
    let names = Vec::from_iter(snapshot.iter().map(|it| it["name"].clone()));
    assert_eq!(names, ["A", "C.D"]);
    let states = format!("BHH{}", "A".repeat(197));
    assert_eq!(snapshot[0]["states"], states);
    for (buyer, seat, is_wanted) in [
        ("ben", "B-left-1-1", false),
        ("cem", "C.D-1-1", true),
        ("dora", "A-2-1", true),
    ] {
        reserve(buyer, &[seat]).await;
        let data = next_event(&mut all, &mut of_all, "seats").await;
        assert_eq!(data[0]["changes"], json!([[seat, "H"]]));
        if is_wanted {
            assert_eq!(next_event(&mut two, &mut of_two, "seats").await, data);
        }
    }
    let (mut whole, mut of_whole) = open(ask("snapshot=true")).await;
    let snapshot = next_event(&mut whole, &mut of_whole, "snapshot").await;
    assert_eq!(snapshot.len(), 4);
    assert_eq!(snapshot[3]["available"], 100);

    let too_many = format!("sections={}", json!(vec!["A"; 101]));
    for (query, status, error) in [
        ("sections=A", 400, "QUERY_INVALID"),
        ("sections=[]", 400, "QUERY_INVALID"),
        (too_many.as_str(), 400, "QUERY_INVALID"),
        (r#"section=A&sections=["A"]"#, 400, "QUERY_INVALID"),
        (r#"sections=["A","Z"]"#, 422, "SECTION_UNKNOWN"),
    ] {
        let request = ask(query).body(Body::empty()).expect("a request");
        server.send(request).await.refused(status, error);
    }
}

#[tokio::test]
async fn the_roster_is_published_before_the_draw_and_each_buyer_can_verify_their_position() {
    let server = TestServer::start().await;
    let organizer = server.token("olga", "organizer").await;
    let mut event = test_server::server::example();
    event["queue"] = json!({"admit_per_minute": 60, "draw": "random"});
    let created = server.post("/api/v1/events", &organizer, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id").to_owned();
    let document = format!("/api/v1/events/{event}/queue");
    let lobby = server.get(&document, "").await;
    assert_eq!(lobby.header("cache-control"), "public, max-age=1");
    let lobby = lobby.expect(200);
    assert_eq!(
        (&lobby["state"], &lobby["beacon"], &lobby["draw"]),
        (&json!("lobby"), &json!("test"), &Value::Null)
    );
    let file = format!("{document}/draw");
    server.get(&file, "").await.refused(409, "NOT_DRAWN_YET");

    let join = format!("/api/v1/queue/join?event_id={event}");
    let mut people = Vec::new();
    for number in 0..20 {
        people.push(server.token(&format!("p{number}"), "buyer").await);
    }
    let joined = futures::future::join_all(people.iter().map(|token| server.post(&join, token, Value::Null))).await;
    let tokens: Vec<String> = joined
        .into_iter()
        .map(|answer| {
            let answer = answer.expect(200);
            assert_eq!(answer["queue_position"], Value::Null);
            answer["queue_token"].as_str().expect("a token").to_owned()
        })
        .collect();
    server
        .get("/api/v1/queue/proof", &tokens[0])
        .await
        .refused(409, "NOT_DRAWN_YET");
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"], "queue_token": tokens[0]});
    server
        .post(RESERVE, &people[0], want.clone())
        .await
        .refused(403, "NOT_ADMITTED_YET");

    // Between the opening and the draw, everyone can keep the root of the roster.
    server.open_sale(&event, &organizer).await;
    let drawing = loop {
        let now = server.get(&document, "").await.expect(200);
        if now["state"] != "lobby" {
            break now;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    };
    assert_eq!(
        (&drawing["state"], &drawing["draw"]["n"]),
        (&json!("drawing"), &json!(20))
    );
    assert_eq!(drawing["draw"]["signature"], Value::Null);
    let status = server.get("/api/v1/queue/status", &tokens[0]).await;
    let status = status.expect(200);
    assert_eq!(status["roster_root"], drawing["draw"]["root"]);
    assert_eq!(status["draw_at"], drawing["draw"]["decided_at"]);
    let roster = server.get(&file, "").await;
    let lines = String::from_utf8(roster.bytes.to_vec()).expect("text");
    assert_eq!(lines.lines().count(), 21);

    let round = drawing["draw"]["round"].as_u64().expect("a round");
    let submit = |round: u64, value_of: u64| {
        let signature = catalogue::text::hex(&test_value(value_of));
        server.post(&file, "", json!({"round": round, "signature": signature}))
    };
    let forged = submit(round, round + 1).await;
    forged.refused(422, "BEACON_VALUE_WRONG");
    let other = submit(round + 9, round + 9).await;
    assert_eq!(other.refused(422, "BEACON_VALUE_WRONG")["round"], round);
    let early = submit(round, round).await;
    early.refused(409, "NOT_DRAWN_YET");
    server.backend.advance(2_000);
    submit(round, round).await.expect(200);
    // The whole answer of a drand server can be passed on.
    let signature = test_value(round);
    let (hash, signature) = (randomness(&signature), catalogue::text::hex(&signature));
    let answer =
        |hash: &[u8]| json!({"round": round, "randomness": catalogue::text::hex(hash), "signature": signature});
    server.post(&file, "", answer(&hash)).await.expect(200);
    let wrong = server.post(&file, "", answer(&[0; 32])).await;
    assert_eq!(wrong.refused(422, "FIELD_INVALID")["field"], "randomness");
    let drawn = server.get(&file, "").await;
    let drawn = String::from_utf8(drawn.bytes.to_vec()).expect("text");
    let without_head = |file: &str| file.split_once('\n').map(|(_, people)| people.to_owned());
    assert_eq!(without_head(&drawn), without_head(&lines));
    let head: Value = serde_json::from_str(drawn.lines().next().expect("a head")).expect("JSON");
    assert_eq!(head["signature"], catalogue::text::hex(&test_value(round)));

    let mut positions = Vec::new();
    for token in &tokens {
        let proof = server.get("/api/v1/queue/proof", token).await.expect(200);
        assert!(proof.to_string().len() < 2_048);
        let hash = |text: &Value| -> [u8; 32] {
            let bytes = catalogue::text::parse_hex(text.as_str().expect("text")).expect("hex");
            bytes.try_into().expect("32 bytes")
        };
        let pseudonym = proof["pseudonym"].as_str().expect("text");
        assert!(drawn.contains(pseudonym));
        let pseudonym = u128::from_str_radix(pseudonym, 16).expect("hex");
        let path: Vec<[u8; 32]> = proof["path"].as_array().expect("a path").iter().map(hash).collect();
        let (index, n) = (
            proof["index"].as_u64().expect("an index"),
            proof["n"].as_u64().expect("a count"),
        );
        let leaf = merkle::leaf(pseudonym, Some(ledger::queue::GroupTag::NONE));
        let tree = merkle::root_of(leaf, index, n, &path).expect("a path of this tree");
        let root = ledger::queue::groups::roster_root(&tree, &hash(&proof["groups"]["terms"]));
        assert_eq!(root, hash(&drawing["draw"]["root"]));
        positions.push(proof["position"].as_u64().expect("a position"));
    }
    positions.sort_unstable();
    assert_eq!(positions, (0..20).collect::<Vec<u64>>());

    let late = server.token("late", "buyer").await;
    let joined = server.post(&join, &late, Value::Null).await.expect(200);
    assert_eq!(joined["queue_position"], 21);
    let token = joined["queue_token"].as_str().expect("a token").to_owned();
    let status = server.get("/api/v1/queue/status", &token).await.expect(200);
    assert_eq!(
        (status["status"].as_str(), status["odds"].as_str()),
        (Some("waiting"), Some("good"))
    );
    // A buyer cannot reserve with another buyer's token, or without one.
    let stolen = json!({"event_id": event, "seat_ids": ["A-2-1"], "queue_token": tokens[1]});
    server
        .post(RESERVE, &people[0], stolen)
        .await
        .refused(403, "QUEUE_TOKEN_INVALID");
    let none = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    server
        .post(RESERVE, &people[0], none)
        .await
        .refused(403, "PASS_REQUIRED");
}

#[tokio::test]
async fn waiting_rooms_together_admit_no_more_people_than_the_payment_account_serves() {
    let server = TestServer::start().await;
    *server.gateway.orders_per_minute.lock().unwrap() = Some(1_000);
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 600}))
        .await;
    let olga = server.token("olga", "organizer").await;
    let mut second = test_server::server::example();
    // The first sale has just been opened.
    second["opens_at"] = json!(catalogue::text::time(ledger::Timestamp(server.now_s() * 1_000)));
    second["queue"] = json!({"admit_per_minute": 401});
    let refused = server.post("/api/v1/events", &olga, second.clone()).await;
    refused.refused(422, "FIELD_INVALID");
    second["queue"] = json!({"admit_per_minute": 400});
    server.post("/api/v1/events", &olga, second).await.expect(201);
    let path = format!("/api/v1/events/{event}/sale");
    let change = |body: Value| server.send(with_json("PATCH", &path, &olga, &body));
    let faster = change(json!({"admit_per_minute": 601})).await;
    faster.refused(422, "FIELD_INVALID");
    change(json!({"admit_per_minute": 500})).await.expect(200);
}

/// A program that was written for a release with a higher limit asks for as many people as that one allowed.
#[tokio::test]
async fn a_waiting_room_that_was_made_for_a_higher_limit_admits_what_the_account_serves() {
    let server = TestServer::start().await;
    *server.gateway.orders_per_minute.lock().unwrap() = Some(1_500);
    *server.gateway.orders_per_minute_accepted.lock().unwrap() = Some(3_000);
    let olga = server.token("olga", "organizer").await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 2_000}))
        .await;
    let path = format!("/api/v1/events/{event}/sale");
    let change = |rate: u32| {
        let body = json!({"admit_per_minute": rate});
        server.send(with_json("PATCH", &path, &olga, &body))
    };
    let rate = |answer: Value| answer["admit_per_minute"].as_u64();
    assert_eq!(rate(change(1_500).await.expect(200)), Some(1_500));
    assert_eq!(rate(change(3_000).await.expect(200)), Some(1_500));
    change(3_001).await.refused(422, "FIELD_INVALID");
    // Another event at the same time still admits people.
    let second = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 1_000}))
        .await;
    let path = format!("/api/v1/events/{second}/sale");
    let body = json!({"admit_per_minute": 900});
    let lowered = server.send(with_json("PATCH", &path, &olga, &body)).await;
    assert_eq!(rate(lowered.expect(200)), Some(150));
}

#[tokio::test]
async fn reservations_follow_the_organizer_who_pauses_resumes_and_closes_the_sale() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 6000}))
        .await;
    let (ann, olga) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let token = server.admitted(&event, &ann).await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"], "queue_token": token});
    let path = format!("/api/v1/events/{event}/sale");
    let change = |body: Value| server.send(with_json("PATCH", &path, &olga, &body));
    let paused = change(json!({"action": "pause", "admit_per_minute": 5}))
        .await
        .expect(200);
    assert_eq!(
        (paused["sale"].as_str(), paused["admit_per_minute"].as_u64()),
        (Some("paused"), Some(5))
    );
    assert_eq!(
        change(json!({"action": "pause"})).await.expect(200)["version"],
        paused["version"]
    );
    server
        .post(RESERVE, &ann, want.clone())
        .await
        .refused(409, "SALE_PAUSED");
    change(json!({"action": "resume"})).await.expect(200);
    let order = server.post(RESERVE, &ann, want.clone()).await.expect(201);
    change(json!({"action": "close"})).await.expect(200);
    server.post(RESERVE, &ann, want).await.refused(409, "SALE_CLOSED");
    let closed = server.get("/api/v1/queue/status", &token).await.expect(200);
    assert_eq!(closed["status"], "closed");
    // Seats that are held can still be paid.
    server.pay(&order_path(&order), &ann).await.expect(200);
}

#[tokio::test]
async fn an_unknown_outcome_names_the_order_and_a_repeated_request_finds_it() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-5", "B-left-1-1", "C-1-1"]});
    for shard in 1..=3 {
        let failing = (ShardId(shard), BackendError::OutcomeUnknown);
        server.backend.failing.lock().expect("no panics").push(failing);
    }
    let mut problem = Value::Null;
    let order = loop {
        let answer = server.keyed(RESERVE, &ann, "k", want.clone()).await;
        if answer.status == 201 {
            break answer.json();
        }
        problem = answer.refused(504, "OUTCOME_UNKNOWN");
        server.backend.failing.lock().expect("no panics").clear();
    };
    assert_eq!(problem["order_id"], order["order_id"]);
    let busy = (ShardId(1), BackendError::Overloaded { shard: ShardId(1) });
    server
        .backend
        .failing
        .lock()
        .expect("no panics")
        .extend([busy, busy, busy]);
    server
        .backend
        .failing
        .lock()
        .expect("no panics")
        .extend([2, 3].map(|shard| (ShardId(shard), BackendError::Overloaded { shard: ShardId(shard) })));
    let answer = server
        .post(RESERVE, &ann, json!({"event_id": event, "seat_ids": ["A-7-7"]}))
        .await;
    assert_eq!(answer.header("retry-after"), "1");
    answer.refused(503, "OVERLOADED");
}

#[tokio::test]
async fn overload_sheds_browsing_first_and_payments_never() {
    let server = TestServer::with_config(|config| config.limits.requests_max = 0).await;
    let shed = server.get("/api/v1/events", "").await;
    assert_eq!(shed.header("retry-after"), "1");
    shed.refused(503, "OVERLOADED");
    server.post(RESERVE, "", json!({})).await.refused(503, "OVERLOADED");
    let order = "/api/v1/orders/00000000-0000-8001-8000-000000000000/pay";
    server.post(order, "", json!({})).await.refused(401, "UNAUTHENTICATED");
    assert_eq!(server.get("/livez", "").await.status, 200);
    let text = server.metrics().await;
    assert!(text.contains("usher_api_shed_total{kind=\"browse\"} 1"), "{text}");
    assert!(text.ends_with("# EOF\n"));
}

#[tokio::test]
async fn every_documented_route_exists_and_the_documentation_page_needs_no_other_site() {
    let server = TestServer::start().await;
    let document = server.get("/openapi.json", "").await.expect(200);
    assert!(
        document["openapi"]
            .as_str()
            .is_some_and(|version| version.starts_with("3.1"))
    );
    let mut operations = 0;
    for (path, methods) in document["paths"].as_object().expect("paths") {
        for method in methods.as_object().expect("methods").keys() {
            operations += 1;
            let path = path.replace("{id}", "0").replace("{gateway}", "x");
            let request = request(&method.to_uppercase(), &path, "").body(Body::empty());
            let answer = server.send(request.expect("a request")).await;
            let code = answer.error();
            let known = !["METHOD_NOT_ALLOWED"].contains(&code.as_str());
            let found = code != "NOT_FOUND" || path.starts_with("/webhooks");
            assert!(known && found, "{method} {path}: {code}");
        }
    }
    assert_eq!(operations, api::routes().len());
    let page = server.get("/docs/", "").await;
    assert_eq!(page.status, 200);
    assert!(!String::from_utf8_lossy(&page.bytes).contains("https://"));
}

#[tokio::test]
async fn the_document_of_a_node_has_its_version_and_only_its_routes_with_their_schemas() {
    for (dev, public_metrics) in [(true, false), (false, true)] {
        let server = TestServer::with_config(|config| {
            (config.dev, config.public_metrics) = (dev, public_metrics);
        });
        let document = server.await.get("/openapi.json", "").await.expect(200);
        let (paths, schemas) = (&document["paths"], &document["components"]["schemas"]);
        assert_eq!(document["info"]["version"], env!("CARGO_PKG_VERSION"));
        assert_eq!(paths["/dev/token"].is_object(), dev);
        assert_eq!(schemas["MailView"].is_object(), dev);
        assert_eq!(paths["/metrics"].is_object(), public_metrics);
        assert!(schemas["SeatView"].is_object());
    }
}

#[tokio::test]
async fn a_request_keeps_its_id_and_a_draining_node_is_not_ready() {
    let server = TestServer::start().await;
    let with_id = request("GET", "/nowhere", "")
        .header("x-request-id", "abc-1")
        .body(Body::empty());
    let answer = server.send(with_id.expect("a request")).await;
    assert_eq!(answer.header("x-request-id"), "abc-1");
    let problem = answer.refused(404, "NOT_FOUND");
    assert_eq!(
        (problem["instance"].as_str(), problem["status"].as_u64()),
        (Some("abc-1"), Some(404))
    );
    assert_eq!(problem["type"], "https://usher.invalid/problems/not-found");
    assert_eq!(server.get("/readyz", "").await.status, 200);
    server.backend.ready.store(false, Ordering::SeqCst);
    // Answers are shared for a moment.
    server.backend.advance(100);
    let problem = server.get("/readyz", "").await.refused(503, "NOT_READY");
    assert_eq!(problem["detail"], "this node is draining; group 2 has no leader");
    assert_eq!(problem["missing"], serde_json::json!(["draining", "leader"]));
}

#[tokio::test]
async fn without_disk_space_new_orders_are_refused_and_other_requests_continue() {
    let server = TestServer::start().await;
    let set_disk_space = |has_disk_space| {
        let backend = &server.backend;
        let flag = &backend.has_disk_space;
        flag.store(has_disk_space, Ordering::SeqCst);
    };
    set_disk_space(false);
    let body = serde_json::json!({"event_id": "x", "seat_ids": ["A-1-1"]});
    for path in [
        "/api/v1/seats/reserve",
        "/api/v1/queue/join?event_id=x",
        "/api/v1/events",
    ] {
        let answer = server.post(path, "", body.clone()).await;
        assert_eq!(answer.header("retry-after"), "10", "{path}");
        answer.refused(503, "DISK_FULL");
    }
    assert_eq!(server.get("/api/v1/events", "").await.status, 200, "reads continue");
    let pay = server.post("/api/v1/orders/x/pay", "", serde_json::json!({})).await;
    assert_ne!(pay.status, 503, "begun orders continue");
    for path in ["signin/codes", "signin/sessions", "signin/passkeys", "gate/devices"] {
        let answer = server.post(&format!("/api/v1/{path}"), "", body.clone()).await;
        assert_ne!(answer.status, 503, "{path}");
    }
    set_disk_space(true);
    let again = server.post("/api/v1/seats/reserve", "", body).await;
    assert_ne!(again.status, 503);
}

/// 6 of 6 times, a late duplicate of a refused request held the seat for a buyer who had been told that it is taken.
#[tokio::test]
async fn a_refused_request_stays_refused_after_the_seat_was_released() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["spread"] = json!(1)).await;
    let (ann, bob) = (server.token("ann", "buyer").await, server.token("bob", "buyer").await);
    let reserve = |token: &str, key: &str, want: Value| {
        let mut request = with_json("POST", RESERVE, token, &want);
        let key = key.parse().expect("a header value");
        request.headers_mut().insert("idempotency-key", key);
        server.send(request)
    };
    let seat = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let order = reserve(&ann, "k0", seat.clone()).await.expect(201);
    reserve(&bob, "k1", seat.clone()).await.refused(409, "SEAT_TAKEN");
    let hold = format!("{}/hold", order_path(&order));
    server.delete(&hold, &ann).await.expect(200);
    reserve(&bob, "k1", seat.clone()).await.refused(409, "SEAT_TAKEN");
    reserve(&bob, "k2", seat).await.expect(201);
}

/// An order that had expired was reported as cancelled by a node that had not applied the expiry yet.
#[tokio::test]
async fn an_expired_order_cannot_be_cancelled() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["spread"] = json!(1)).await;
    let ann = server.token("ann", "buyer").await;
    let seat = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let order = server.post(RESERVE, &ann, seat).await.expect(201);
    let id = catalogue::text::parse_order(order["order_id"].as_str().expect("an id"));
    let id = id.expect("an order id");
    server.backend.lag(id.home(), 0);
    server.backend.advance(700_000);
    let is_open = |ledger: &ledger::Ledger| ledger.order(id).is_some();
    while server.backend.read_ledger(id.home(), is_open) {
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    let hold = format!("{}/hold", order_path(&order));
    server.delete(&hold, &ann).await.refused(409, "HOLD_EXPIRED");
}

#[tokio::test]
async fn an_event_is_deleted_by_its_organizer_while_nothing_of_it_is_sold() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["spread"] = json!(1)).await;
    let path = format!("/api/v1/events/{event}");
    let (ann, organizer) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let delete = |token| server.delete(&path, token);
    let seat = json!({"event_id": event, "best_available": {"count": 1}});
    let order = server.post(RESERVE, &ann, seat.clone()).await.expect(201);
    delete(&ann).await.refused(403, "FORBIDDEN");
    delete(&organizer).await.refused(409, "EVENT_IN_USE");
    let close = with_json(
        "PATCH",
        &format!("{path}/sale"),
        &organizer,
        &json!({"action": "close"}),
    );
    server.send(close).await.expect(200);
    delete(&organizer).await.refused(409, "EVENT_IN_USE");
    let hold = format!("{}/hold", order_path(&order));
    server.delete(&hold, &ann).await.expect(200);
    // The event was created through another node, and this one cannot ask whether it exists.
    let is_disconnected = &server.backend.catalogue_is_disconnected;
    is_disconnected.store(true, Ordering::SeqCst);
    delete(&organizer).await.refused(503, "NO_LEADER");
    is_disconnected.store(false, Ordering::SeqCst);
    assert_eq!(delete(&organizer).await.status, 204);
    server.get(&path, "").await.refused(404, "EVENT_UNKNOWN");
    delete(&organizer).await.refused(404, "EVENT_UNKNOWN");
    server.post(RESERVE, &ann, seat).await.refused(404, "EVENT_UNKNOWN");
}

/// After a restart without a quorum, a node answered `pending` for a paid order.
#[tokio::test]
async fn a_node_that_has_not_caught_up_shows_buyers_no_old_state() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 6000, "draw": "random"}))
        .await;
    let ann = server.token("ann", "buyer").await;
    let queue_token = server.admitted(&event, &ann).await;
    let want = json!({"event_id": event, "best_available": {"count": 1}, "queue_token": queue_token});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let lag = |age_ms| (1..=SHARDS).for_each(|shard| server.backend.lag(ShardId(shard), age_ms));
    lag(u64::MAX);
    let status = "/api/v1/queue/status";
    server.get(&order_path(&order), &ann).await.refused(503, "NO_LEADER");
    server.get(status, &queue_token).await.refused(503, "NOT_READY");
    lag(1_500);
    server.get(&order_path(&order), &ann).await.expect(200);
    server.get(status, &queue_token).await.expect(200);
}

/// While all background tasks were busy, a request proposed the joins of all buyers. When its client disconnected, the
/// event's joins waited until the node was restarted.
#[tokio::test]
async fn joins_continue_after_the_client_of_the_first_one_has_disconnected() {
    let server = TestServer::with_config(|config| {
        config.limits.tasks_max = 0;
        config.limits.deadline = Duration::from_secs(2);
    })
    .await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 6000, "draw": "random"}))
        .await;
    let (ann, bob) = (server.token("ann", "buyer").await, server.token("bob", "buyer").await);
    let path = format!("/api/v1/queue/join?event_id={event}");
    let first = server.post(&path, &ann, Value::Null);
    // Polled until the join has been proposed, and then dropped.
    assert!(futures::future::FutureExt::now_or_never(first).is_none());
    server.post(&path, &bob, Value::Null).await.expect(200);
}

#[tokio::test]
async fn the_list_of_events_has_pages() {
    let server = TestServer::start().await;
    let mut created = Vec::new();
    for _ in 0..5 {
        created.push(server.event(|_| ()).await);
    }
    created.sort();
    let (mut listed, mut page) = (Vec::new(), "/api/v1/events?limit=2".to_owned());
    loop {
        let list = server.get(&page, "").await.expect(200);
        let events = list["events"].as_array().expect("events").iter();
        listed.extend(events.map(|event| event["event_id"].as_str().expect("an id").to_owned()));
        let Some(next) = list["next"].as_str() else {
            break;
        };
        page = format!("/api/v1/events?limit=2&after={next}");
    }
    assert_eq!(listed, created);

    // Programs that were written before there were pages expect all events.
    for _ in 0..100 {
        server.event(|_| ()).await;
    }
    let count = async |path: &str| {
        let list = server.get(path, "").await.expect(200);
        let events = list["events"].as_array().expect("events").len();
        (events, list["next"].is_null())
    };
    server.backend.advance(1_000);
    assert_eq!(count("/api/v1/events").await, (105, true));
    assert_eq!(count("/api/v1/events?order=id").await, (100, false));
    for query in ["limit=0", "limit=501", "after=x", "before=x"] {
        let page = format!("/api/v1/events?{query}");
        server.get(&page, "").await.refused(400, "QUERY_INVALID");
    }
}

/// For JSON Schema, `2.0` is an integer. Clients that were generated from the OpenAPI document may send it.
#[tokio::test]
async fn an_integer_may_have_a_fraction_of_zero() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let mut event = test_server::server::example();
    event["hold_seconds"] = json!(600.0);
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    server.open_sale(event, &olga).await;
    let ann = server.token("ann", "buyer").await;
    let want = |count: f64| json!({"event_id": event, "best_available": {"count": count}});
    server.post(RESERVE, &ann, want(2.0)).await.expect(201);
    let refused = server.post(RESERVE, &ann, want(2.5)).await;
    assert_eq!(refused.refused(400, "BODY_INVALID")["field"], "best_available.count");
}
