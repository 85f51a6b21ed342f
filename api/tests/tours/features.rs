//! Phases and tours together with promo codes, credit, transfers, resale, returns, exchanges, chargebacks, invoices and
//! the archive.

use serde_json::{Value, json};

use super::{Buyer, Tour, id};
use crate::after_sale::becomes;
use crate::box_office::ORDERS;

async fn tour_with(after_sale: Value) -> Tour {
    Tour::with(|it| it["about"]["after_sale"] = after_sale.clone()).await
}

/// A presale of two seats of each section.
async fn presale(tour: &Tour) -> String {
    tour.phase(json!({"share_percent": 10})).await
}

#[tokio::test]
async fn promo_codes_belong_to_one_night_and_presale_codes_skip_the_phase() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({"access": "shared_code", "code": "FANS"})).await;
    let vouchers = format!("/api/v1/events/{}/vouchers", tour.nights[0]);
    for voucher in [
        json!({"name": "Poster", "code": "POSTER", "discount": {"amount": 1000}}),
        json!({"name": "Crew", "code": "CREW", "opens_at": tour.in_hours(0)}),
    ] {
        tour.server.post(&vouchers, &tour.olga, voucher).await.expect(201);
    }
    let want = |seat: &str, code: &str| json!({"seat_ids": [seat], "voucher": code});
    let ann = tour.admitted(&phase, "ann", "FANS").await;
    assert_eq!(
        ann.request(0, want("A-1-1", "POSTER")).await.expect(201)["price"]["amount"],
        4_000
    );
    for (night, code) in [(1, "POSTER"), (0, "FANS")] {
        assert_eq!(ann.request(night, want("A-1-2", code)).await.error(), "VOUCHER_UNKNOWN");
    }
    let token = tour.server.sign_in("ben@example.org").await;
    let ben = Buyer {
        tour: &tour,
        token,
        pass: String::new(),
    };
    ben.request(0, want("B-1-1", "POSTER"))
        .await
        .refused(403, "PASS_REQUIRED");
    ben.request(0, want("B-1-1", "CREW")).await.expect(201);
}

#[tokio::test]
async fn a_return_frees_limit_and_share_and_its_credit_pays_at_another_night() {
    let tour = tour_with(json!({"returns": {"kept": 0, "as_credit": true}})).await;
    let phase = tour
        .phase(json!({"share_percent": 10, "access": "generated_codes", "codes": 1}))
        .await;
    let file = tour
        .server
        .get(&format!("{}/1/codes", tour.phases_path()), &tour.olga)
        .await;
    let code = String::from_utf8_lossy(&file.bytes[6..20]).into_owned();
    let ann = tour.admitted(&phase, "ann", &code).await;
    let (order, tickets) = ann.buy(0, &["A-1-1", "A-1-2", "B-1-1", "B-1-2"]).await;
    let request = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 20_000}});
    tour.server
        .post("/api/v1/returns", &ann.token, request)
        .await
        .expect(202);
    becomes(&tour.server, &format!("/api/v1/orders/{order}"), &ann.token, "refunded").await;
    while tour.server.backend.deliver() {}

    ann.reserve(0, &["A-2-1", "A-2-2"]).await.expect(201);
    let order = ann.reserve(1, &["A-1-1"]).await.expect(201);
    let credit = format!("/api/v1/orders/{}/credit", id(&order, "order_id"));
    let paid = tour
        .server
        .post(&credit, &ann.token, json!({"spend": true}))
        .await
        .expect(200);
    assert_eq!(paid["price"]["amount"], 0);
    let ben = tour.server.sign_in("ben@example.org").await;
    tour.join(&phase, &ben, &code).await.refused(409, "PHASE_CODE_USED");
}

#[tokio::test]
async fn a_received_ticket_counts_towards_the_limit_at_every_night() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    let (ann, ben) = (
        tour.admitted(&phase, "ann", "").await,
        tour.admitted(&phase, "ben", "").await,
    );
    let (_, tickets) = ann.buy(0, &["A-1-1", "B-1-1", "C-1-1"]).await;
    ben.buy(1, &["A-1-1", "B-1-1"]).await;
    let offer = json!({"ticket_ids": tickets, "email": "ben@example.org"});
    tour.server
        .post("/api/v1/ticket-offers", &ann.token, offer)
        .await
        .expect(204);
    for (ticket, refusal) in tickets.iter().zip(["", "", "ALLOWANCE_EXCEEDED"]) {
        let accept = json!({"tickets": [{"ticket_id": ticket}]});
        let accepted = tour
            .server
            .post("/api/v1/ticket-offers/accept", &ben.token, accept)
            .await;
        assert_eq!(accepted.error(), refusal);
    }
    ben.reserve(1, &["C-1-1"]).await.refused(403, "ALLOWANCE_EXCEEDED");
}

#[tokio::test]
async fn a_resale_ticket_is_sold_within_the_share() {
    let tour = tour_with(json!({"resale": {"kept": 0}})).await;
    let phase = presale(&tour).await;
    let (ann, ben) = (
        tour.admitted(&phase, "ann", "").await,
        tour.admitted(&phase, "ben", "").await,
    );
    let (_, tickets) = ann.buy(0, &["A-1-1", "A-1-2"]).await;
    let listing = json!({"ticket_ids": tickets[..1], "refund": {"amount": 5_000}});
    tour.server
        .post("/api/v1/resales", &ann.token, listing)
        .await
        .expect(204);
    ben.buy(0, &["A-1-1"]).await;
    ben.reserve(0, &["A-1-3"]).await.refused(409, "PHASE_SHARE_SOLD");
}

#[tokio::test]
async fn an_exchanged_ticket_counts_and_a_clerk_may_exceed_the_share() {
    let tour = Tour::new().await;
    let ann = tour.admitted(&presale(&tour).await, "ann", "").await;
    ann.buy(1, &["A-1-1", "A-1-2"]).await;
    let (order, tickets) = ann.buy(0, &["B-1-1"]).await;
    let exchange = json!({"event_id": tour.nights[1], "tickets": [{"ticket_id": tickets[0], "seat_id": "A-1-3"}]});
    tour.server
        .post(&format!("{ORDERS}/{order}/move"), &tour.olga, exchange)
        .await
        .expect(200);
    while tour.server.backend.deliver() {}
    let refused = ann
        .reserve(0, &["C-1-1", "C-1-2"])
        .await
        .refused(403, "ALLOWANCE_EXCEEDED");
    assert_eq!(refused["left"], 1);
}

#[tokio::test]
async fn invoices_and_chargebacks_belong_to_one_night() {
    let seller = json!({"name": "Tours", "address": "Quay 4", "postcode": "12345", "town": "Lindhaven", "country": "DE", "vat_id": "DE123456789"});
    let tour = Tour::with(|it| it["about"]["tax"] = json!({"seller": seller, "rates": [{"rate": 1900}]})).await;
    let ann = tour.admitted(&presale(&tour).await, "ann", "").await;
    let orders = [ann.buy(0, &["A-1-1"]).await.0, ann.buy(1, &["A-1-1", "A-1-2"]).await.0];
    let read = async |order: usize, path: &str| {
        let path = format!("/api/v1/orders/{}{path}", orders[order]);
        tour.server.get(&path, &ann.token).await.expect(200)
    };
    let invoices = [read(0, "/receipts").await, read(1, "/receipts").await];
    assert!(invoices[0].to_string().contains("5000") && invoices[1].to_string().contains("10000"));
    let other = read(1, "").await;
    tour.server.charge_back(&orders[0], 5_000).await;
    let night = format!("/api/v1/events/{}", tour.nights[0]);
    tour.server
        .patch(&night, &tour.olga, json!({"name": "Renamed"}))
        .await
        .expect(200);
    assert_eq!(
        (read(1, "").await, read(1, "/receipts").await),
        (other, invoices[1].clone())
    );
    assert!(!read(0, "/receipts").await.to_string().contains("Renamed"));
    let charged = tour
        .server
        .get(&format!("/api/v1/orders/{}", orders[0]), &tour.olga)
        .await
        .expect(200);
    assert_eq!(charged["money"]["charged_back"]["amount"], 5_000, "{charged}");
}

#[tokio::test]
async fn an_archived_night_stops_counting_and_the_phase_follows_the_last_one() {
    let mut tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    tour.admitted(&phase, "ann", "")
        .await
        .buy(0, &["A-1-1", "A-1-2", "B-1-1", "C-1-1"])
        .await;
    tour.change_sale(0, "close").await;
    let ann = tour.admitted(&phase, "ann", "").await;
    ann.reserve(1, &["A-1-1"]).await.refused(403, "ALLOWANCE_EXCEEDED");
    let later = json!({"about": {"starts_at": tour.in_hours(400)}});
    tour.server
        .patch(&format!("/api/v1/events/{}", tour.nights[1]), &tour.olga, later)
        .await
        .expect(200);

    tour.advance_hours(230).await;
    tour.server.archive(&tour.nights[0]).await;
    tour.admitted(&phase, "ann", "").await.buy(1, &["A-1-1"]).await;
    let id = catalogue::text::parse_event(&phase).expect("an id");
    assert!(tour.server.context.event_or_phase(id).is_ok());

    tour.advance_hours(200).await;
    tour.server.archive(&tour.nights[1]).await;
    tour.advance_hours(1).await;
    let queue = format!("/api/v1/events/{phase}/queue");
    let is_archived = |_: &Value| tour.server.context.event_or_phase(id).is_err();
    tour.wait_for(&queue, "", is_archived).await;
    assert_eq!(tour.server.get(&queue, "").await.expect(200)["joined"], 1);
    let archived = tour
        .server
        .get("/api/v1/organizer/archived-events", &tour.olga)
        .await
        .expect(200);
    assert_eq!(archived["events"].as_array().map(Vec::len), Some(2));
}
