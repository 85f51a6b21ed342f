//! Admissions and shares keep their limits when orders change their buyer, and when tickets are listed for resale.

use serde_json::{Value, json};
use test_server::Placement;

use super::{Buyer, Tour, id};

/// Gives a held order to the account `name`, which pays it. Returns the ids of the order and its tickets.
async fn pay_as(tour: &Tour, fan: &Buyer<'_>, order: &Value, name: &str) -> (String, Value) {
    let other = Buyer {
        tour,
        token: tour.server.sign_in(&format!("{name}@example.org")).await,
        pass: String::new(),
    };
    let path = format!("/api/v1/orders/{}/buyer", id(order, "order_id"));
    let change = json!({"token": other.token});
    let given = tour.server.post(&path, &fan.token, change).await;
    let given = given.expect(200);
    let mut paid = other.pay(&given, "pm_ok").await.expect(200);
    (id(&given, "order_id"), paid["ticket_ids"].take())
}

/// One admission reserves, changes the buyer, and reserves again. It gets the limit of 4 seats over both nights.
async fn buy_for_others(tour: &Tour, fan: &Buyer<'_>) {
    let first = fan.reserve(0, &["A-1-1", "A-1-2", "B-1-1"]).await;
    let (order, tickets) = pay_as(tour, fan, &first.expect(201), "ben").await;
    let refused = fan.reserve(1, &["C-1-1", "C-1-2"]).await;
    refused.refused(403, "ALLOWANCE_EXCEEDED");
    let last = fan.reserve(1, &["C-1-1"]).await.expect(201);
    pay_as(tour, fan, &last, "cleo").await;
    let refused = fan.reserve(0, &["C-2-1"]).await;
    refused.refused(403, "ALLOWANCE_EXCEEDED");

    let path = format!("/api/v1/orders/{order}/refund");
    let refund = json!({"ticket_ids": [tickets[0]]});
    let refunded = tour.server.post(&path, &tour.olga, refund).await;
    refunded.expect(202);
    fan.reserve(0, &["C-2-1"]).await.expect(201);
}

#[tokio::test]
async fn an_exchanged_ticket_counts_against_its_admission_until_it_is_returned() {
    let tour = Tour::placed(Placement::OneShard, |_| ()).await;
    let ann = tour.admitted(&tour.phase(json!({})).await, "ann", "").await;
    let held = ann.reserve(0, &["A-1-1", "A-1-2", "A-1-3", "A-1-4"]).await;
    let (order, tickets) = pay_as(&tour, &ann, &held.expect(201), "ben").await;
    let ticket = json!({"ticket_id": tickets[0], "seat_id": "A-1-1"});
    let exchange = json!({"event_id": tour.nights[1], "tickets": [ticket]});
    let path = format!("/api/v1/organizer/orders/{order}/move");
    let exchanged = tour.server.post(&path, &tour.olga, exchange).await;
    let order = id(&exchanged.expect(200), "order_id");
    let refused = ann.reserve(0, &["A-2-2"]).await;
    refused.refused(403, "ALLOWANCE_EXCEEDED");
    let path = format!("/api/v1/orders/{order}/refund");
    let refunded = tour.server.post(&path, &tour.olga, json!({})).await;
    refunded.expect(202);
    ann.reserve(0, &["A-2-1"]).await.expect(201);
}

#[tokio::test]
async fn a_move_to_another_night_frees_no_admission_in_any_shard() {
    let tour = Tour::new().await;
    let (server, olga) = (&tour.server, &tour.olga);
    let account = json!({"holder": "Old Theatre", "iban": "DE89370400440532013000"});
    let set = crate::bank_transfer::set_account(server, account).await;
    set.expect(200);
    let terms = json!({"days_to_pay": 3, "ends_days_before": 2, "unpaid_seats_max": 100});
    let path = format!("/api/v1/events/{}/bank-transfer", tour.nights[0]);
    server.post(&path, olga, terms).await.expect(200);
    let (phase, mut refusals) = (tour.phase(json!({})).await, 0);
    for (number, section) in (1..).zip(["A", "B", "C"]) {
        // The friend's own ticket decides which shard is their home.
        let friend = tour.admitted(&phase, &format!("ben{number}"), "").await;
        friend.buy(1, &[&format!("{section}-2-{number}")]).await;
        let fan = tour.admitted(&phase, &format!("ann{number}"), "").await;
        let seats = [1, 2, 3].map(|it| format!("A-1-{}", 3 * (number - 1) + it));
        let seats = seats.each_ref().map(String::as_str);
        let held = id(&fan.reserve(0, &seats).await.expect(201), "order_id");
        let (path, change) = (format!("/api/v1/orders/{held}/buyer"), json!({"token": friend.token}));
        let given = server.post(&path, &fan.token, change).await;
        let order = id(&given.expect(200), "order_id");
        let path = format!("/api/v1/orders/{order}/bank-transfer");
        let chosen = server.post(&path, &friend.token, json!({})).await;
        chosen.expect(200);
        let path = format!("/api/v1/organizer/orders/{order}/reservation");
        let change = json!({"event_id": tour.nights[1]});
        let moved = server.post(&path, olga, change).await;
        if moved.status != 200 {
            moved.refused(403, "ALLOWANCE_EXCEEDED");
            refusals += 1;
        }
        let refused = fan.reserve(0, &["A-2-8", "A-2-9"]).await;
        refused.refused(403, "ALLOWANCE_EXCEEDED");
    }
    assert!(refusals > 0, "no friend has another home");
}

#[tokio::test]
async fn one_ballot_win_buys_one_limit_for_any_accounts() {
    let mut tour = Tour::new().await;
    let ballot = json!({"closes_at": tour.in_hours(1), "winners": 1});
    let phase = json!({"opens_at": tour.in_hours(2), "ballot": ballot});
    let phase = tour.phase(phase).await;
    let ann = tour.server.sign_in("ann@example.org").await;
    let joined = tour.join(&phase, &ann, "").await.expect(200);
    tour.advance_hours(1).await;
    let is_drawn = |it: &Value| it["queue_position"].is_u64();
    let pass = id(&joined, "queue_token");
    tour.wait_for("/api/v1/queue/status", &pass, is_drawn).await;
    tour.advance_hours(1).await;
    buy_for_others(&tour, &tour.admitted(&phase, "ann", "").await).await;
}

#[tokio::test]
async fn one_single_use_code_buys_one_limit_for_any_accounts() {
    let tour = Tour::new().await;
    let phase = json!({"access": "generated_codes", "codes": 1});
    let phase = tour.phase(phase).await;
    let path = format!("{}/1/codes", tour.phases_path());
    let file = tour.server.get(&path, &tour.olga).await;
    let file = String::from_utf8_lossy(&file.bytes).into_owned();
    let code = file.lines().last().expect("a code");
    buy_for_others(&tour, &tour.admitted(&phase, "ann", code).await).await;
}

/// A tour with resale, whose sections have 20 places each, and a presale of 2 of them. The section `Floor` is general
/// admission.
async fn presale_with_resale() -> (Tour, String) {
    let tour = Tour::with(|night| {
        night["about"]["after_sale"] = json!({"resale": {"kept": 0}});
        night["sections"][2] = json!({"name": "Floor", "capacity": 20, "price": 5000});
    })
    .await;
    let phase = tour.phase(json!({"share_percent": 10})).await;
    (tour, phase)
}

/// Buys two tickets, lists them for resale, and returns their ids.
async fn buy_and_list(tour: &Tour, fan: &Buyer<'_>, want: Value) -> Value {
    let order = fan.request(0, want).await.expect(201);
    let tickets = fan.pay(&order, "pm_ok").await.expect(200)["ticket_ids"].take();
    let listing = json!({"ticket_ids": tickets, "refund": {"amount": 10_000}});
    let listed = tour.server.post("/api/v1/resales", &fan.token, listing);
    listed.await.expect(204);
    tickets
}

#[tokio::test]
async fn a_full_share_sells_only_its_listed_seats() {
    let (tour, phase) = presale_with_resale().await;
    let ann = tour.admitted(&phase, "ann", "").await;
    buy_and_list(&tour, &ann, json!({"seat_ids": ["A-2-9", "A-2-10"]})).await;
    let ben = tour.admitted(&phase, "ben", "").await;
    let refused = ben.reserve(0, &["A-1-1"]).await;
    assert_eq!(refused.error(), "PHASE_SHARE_SOLD");
    let best = json!({"best_available": {"count": 2, "sections": ["A"]}});
    let order = ben.request(0, best).await.expect(201);
    let seats = order["seats"].as_array().expect("seats").iter();
    let seats = Vec::from_iter(seats.map(|seat| id(seat, "seat_id")));
    assert_eq!(seats, ["A-2-9", "A-2-10"]);
}

#[tokio::test]
async fn general_admission_in_a_full_share_comes_from_its_listings() {
    let (tour, phase) = presale_with_resale().await;
    let want = json!({"general_admission": [{"section": "Floor", "count": 2}]});
    let mut tickets = Vec::new();
    for name in ["ann", "ben", "cleo"] {
        let fan = tour.admitted(&phase, name, "").await;
        let own = buy_and_list(&tour, &fan, want.clone()).await;
        let own = own.as_array().expect("tickets").iter();
        tickets.extend(own.map(|it| (it.as_str().expect("an id").to_owned(), name)));
    }
    for (ticket, name) in tickets {
        let path = format!("/api/v1/tickets/{ticket}");
        let is_valid = |it: &Value| it["status"] == "valid";
        let is_final = |it: &Value| it["status"].is_string() && is_valid(it) == (name == "cleo");
        tour.wait_for(&path, &tour.olga, is_final).await;
    }
}
