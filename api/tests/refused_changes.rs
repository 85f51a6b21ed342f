//! Goal: a request about several tickets is carried out whole, or is refused and changes nothing.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, ticket};

const OFFERS: &str = "/api/v1/ticket-offers";
const ACCEPT: &str = "/api/v1/ticket-offers/accept";

/// Sends a request that must be refused with this status and code, and compares the whole state before and after it.
async fn refused(server: &TestServer, (path, token): (&str, &str), body: Value, status: u16, error: &str) -> Value {
    // Mails about earlier requests are recorded in the background.
    tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    server.backend.freeze();
    let mut before = server.backend.copy();
    let problem = server.post(path, token, body).await.refused(status, error);
    assert!(server.backend.unchanged_since(&mut before), "{path}: {problem}");
    problem
}

async fn offer(server: &TestServer, giver: &str, tickets: &[String]) {
    let offer = json!({"ticket_ids": tickets, "email": "ben@example.org"});
    assert_eq!(server.post(OFFERS, giver, offer).await.status, 204);
}

fn accepting(tickets: &[String]) -> Value {
    let tickets = tickets.iter().map(|id| json!({ "ticket_id": id }));
    json!({ "tickets": tickets.collect::<Vec<_>>() })
}

#[tokio::test]
async fn three_tickets_stay_with_their_holder_if_the_friend_may_have_only_two_more() {
    let server = TestServer::start().await;
    let event = event(&server, |event| {
        event["max_per_order"] = json!(4);
        event["max_per_buyer"] = json!(4);
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in("ben@example.org").await;
    server.buy(&event, &ben, ["B-1-1", "B-1-2"]).await;
    let (_, tickets) = server.buy(&event, &ann, ["A-2-1", "A-2-2", "A-2-3"]).await;
    offer(&server, &ann, &tickets).await;
    let problem = refused(&server, (ACCEPT, &ben), accepting(&tickets), 403, "ALLOWANCE_EXCEEDED").await;
    assert_eq!(problem["left"], 2);
    let unknown = json!({ "ticket_ids": [tickets[0], "no such ticket"] });
    let withdraw = format!("{OFFERS}/withdraw");
    refused(&server, (&withdraw, &ann), unknown, 404, "TICKET_UNKNOWN").await;
    assert_eq!(server.post(ACCEPT, &ben, accepting(&tickets[..2])).await.status, 204);
    assert_eq!(ticket(&server, &tickets[1], &ben).await["status"], "valid");
    assert_eq!(ticket(&server, &tickets[2], &ann).await["status"], "valid");
}

in_both_placements!(each_accepted_ticket_needs_the_answers_of_its_own_event);
async fn each_accepted_ticket_needs_the_answers_of_its_own_event(placement: Placement) {
    let server = placement.server().await;
    let events = [event(&server, |_| ()).await, event(&server, |_| ()).await];
    let ann = server.sign_in("ann@example.org").await;
    let mut tickets = Vec::new();
    for event in &events {
        let (_, bought) = server.buy(event, &ann, ["A-2-1"]).await;
        offer(&server, &ann, &bought).await;
        tickets.extend(bought);
    }
    let olga = server.token("olga", "organizer").await;
    let consent = json!({"about": {"questions": [{"kind": "consent", "text": "I am 18 or older"}]}});
    let path = format!("/api/v1/events/{}", events[1]);
    server.patch(&path, &olga, consent).await.expect(200);
    let ben = server.sign_in("ben@example.org").await;
    let problem = refused(&server, (ACCEPT, &ben), accepting(&tickets), 422, "ANSWERS_MISSING").await;
    let field = problem["field"].as_str().expect("a field");
    let question = field.strip_prefix("tickets[1].answers.").expect("the second ticket");
    let mut request = accepting(&tickets);
    request["tickets"][1]["answers"] = json!({ question: "yes" });
    assert_eq!(server.post(ACCEPT, &ben, request).await.status, 204);
}

in_both_placements!(a_refused_move_or_refund_is_not_in_the_history_of_the_order);
async fn a_refused_move_or_refund_is_not_in_the_history_of_the_order(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-2-1"]).await;
    let (_, others) = server.buy(&event, &ann, ["A-2-2"]).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("{}/move", order.replace("/orders/", "/organizer/orders/"));
    let to = |ticket: &str, seat| json!({"tickets": [{"ticket_id": ticket, "seat_id": seat}]});
    refused(&server, (&path, &olga), to(&others[0], "B-1-1"), 404, "TICKET_UNKNOWN").await;
    refused(&server, (&path, &olga), to(&tickets[0], "A-2-2"), 409, "SEAT_TAKEN").await;
    let refund = (format!("{order}/refund"), json!({ "ticket_ids": others }));
    refused(&server, (&refund.0, &olga), refund.1, 404, "TICKET_UNKNOWN").await;
}

in_both_placements!(no_ticket_is_taken_off_sale_if_one_of_them_is_being_bought);
async fn no_ticket_is_taken_off_sale_if_one_of_them_is_being_bought(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"resale": {"kept": 0}})
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (_, tickets) = server.buy(&event, &ann, ["A-2-1", "A-2-2"]).await;
    let resale = json!({"ticket_ids": tickets, "refund": {"amount": 10_000}});
    assert_eq!(server.post("/api/v1/resales", &ann, resale).await.status, 204);
    let ben = server.sign_in("ben@example.org").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-2"]});
    server.post("/api/v1/seats/reserve", &ben, want).await.expect(201);
    let both = json!({ "ticket_ids": tickets });
    refused(
        &server,
        ("/api/v1/resales/withdraw", &ann),
        both,
        409,
        "TICKET_BEING_BOUGHT",
    )
    .await;
}

in_both_placements!(sixteen_tickets_that_were_upgraded_one_by_one_are_resold_in_one_order);
/// Each refund of these tickets needs two of the order's payment numbers. When they ran out, every replica stopped.
async fn sixteen_tickets_that_were_upgraded_one_by_one_are_resold_in_one_order(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(16), json!(16));
        event["about"]["after_sale"] = json!({"resale": {"kept": 1000}});
        event["sections"] = json!([
            {"name": "A", "rows": 1, "seats_per_row": 16, "price": 5900},
            {"name": "B", "rows": 1, "seats_per_row": 16, "price": 1900},
        ]);
    })
    .await;
    let row = |section: &str| (1..=16).map(|seat| format!("{section}-1-{seat}")).collect::<Vec<_>>();
    let (better, cheaper) = (row("A"), row("B"));
    let ann = server.sign_in("ann@example.org").await;
    let cheaper: Vec<&str> = cheaper.iter().map(String::as_str).collect();
    let (order, tickets) = server.buy(&event, &ann, &cheaper).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("{}/move", order.replace("/orders/", "/organizer/orders/"));
    for ((ticket, seat), moves) in tickets.iter().zip(&better).zip(1..) {
        let moved = json!({
            "tickets": [{"ticket_id": ticket, "seat_id": seat}], "method": "cash", "price": {"amount": 16 * 1_900 + moves * 4_000},
        });
        server.post(&path, &olga, moved).await.expect(200);
    }
    let tickets = server.get(&order, &ann).await.expect(200)["ticket_ids"].clone();
    let resale = json!({"ticket_ids": tickets, "refund": {"amount": 16 * 5_310}});
    assert_eq!(server.post("/api/v1/resales", &ann, resale).await.status, 204);
    let ben = server.sign_in("ben@example.org").await;
    let better: Vec<&str> = better.iter().map(String::as_str).collect();
    assert_eq!(server.buy(&event, &ben, &better).await.1.len(), 16);
    let id = order
        .rsplit('/')
        .next()
        .and_then(catalogue::text::parse_order)
        .expect("an id");
    let money = server.backend.read_ledger(id.home(), |ledger| {
        ledger.money_of(ledger.order(id).expect("the order"))
    });
    assert_eq!((money.paid.0, money.returned.0), (16 * 5_900, 16 * 5_310));
}

in_both_placements!(a_refused_return_or_split_leaves_the_ticket_on_sale);
async fn a_refused_return_or_split_leaves_the_ticket_on_sale(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"resale": {"kept": 0}, "returns": {"kept": 0}})
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-2-1"]).await;
    let at = |amount| json!({"ticket_ids": tickets, "refund": {"amount": amount}});
    assert_eq!(server.post("/api/v1/resales", &ann, at(5_000)).await.status, 204);
    refused(&server, ("/api/v1/returns", &ann), at(4_000), 409, "PRICE_CHANGED").await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("{}/split", order.replace("/orders/", "/organizer/orders/"));
    let split = json!({"ticket_ids": tickets, "email": "ben@example.org", "name": "Ben"});
    refused(&server, (&path, &olga), split, 409, "TICKET_OFFERED").await;
}

in_both_placements!(a_companion_has_no_ticket_alone);
async fn a_companion_has_no_ticket_alone(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"resale": {"kept": 0}, "returns": {"kept": 0}});
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Companion", "companion": true}]);
        event["sections"] = json!([
            {"name": "A", "rows": 1, "seats_per_row": 6, "price": 5000, "type_prices": [0], "accessible": ["A-1-1", "A-1-2"]},
        ]);
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let order = server.reserve(&event, &ann, ["A-1-1", "A-1-2"]).await;
    let types = async |first: &str| {
        let types = json!({"types": [first, "Companion"]});
        server.post(&format!("{order}/ticket-types"), &ann, types).await
    };
    assert_eq!(types("Companion").await.json()["field"], "types");
    types("Full").await.expect(200);
    let paid = server.pay(&order, &ann).await.expect(200);
    let giving_back = |tickets: &Value| json!({"ticket_ids": tickets, "refund": {"amount": 5_000}});
    for path in ["/api/v1/returns", "/api/v1/resales"] {
        let alone = server
            .post(path, &ann, giving_back(&json!([paid["ticket_ids"][0]])))
            .await;
        assert_eq!(alone.json()["field"], "ticket_ids", "{path}");
    }
    server
        .post("/api/v1/returns", &ann, giving_back(&paid["ticket_ids"]))
        .await
        .expect(202);
}
