//! Exchanges for another date as the clerk and the customer see them.

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::reservations::{as_clerk, id, reserve, teacher};
use crate::shop;

async fn dates(server: &TestServer) -> [String; 2] {
    let hall = |event: &mut Value| {
        event["about"] = json!({"starts_at": "2999-01-01T19:00:00Z"});
        event["sections"] = json!([{"name": "Floor", "capacity": 90, "price": 900, "type_prices": [500]}]);
        event["ticket_types"] = json!([{"name": "Full price"}, {"name": "Reduced"}]);
    };
    let first = server.placed_event(hall).await;
    let other_date = |event: &mut Value| {
        hall(event);
        event["about"]["starts_at"] = json!("2999-01-02T19:00:00Z");
        event["date_of"] = json!(first);
    };
    let second = server.placed_event(other_date).await;
    [first, second]
}

async fn clerk(server: &TestServer) -> Browser {
    let mut clerk = Browser::new(shop(server, None));
    let token = server.token("olga", "organizer").await;
    clerk.cookies.insert("usher_organizer".to_owned(), token);
    clerk
}

#[tokio::test]
async fn a_group_that_is_too_large_to_move_is_told_the_limit_and_can_be_exchanged() {
    let server = TestServer::start().await;
    let [first, second] = dates(&server).await;
    let class = json!([{"ticket_type": "Reduced", "count": 38}, {"count": 2, "complimentary": true}]);
    let order = reserve(&server, &first, class).await;
    let (id, cash) = (id(&order), json!({"method": "cash"}));
    let path = format!("/organizer/orders/{id}");
    let mut paid = as_clerk(&server, format!("/api/v1{path}/pay"), cash, 200).await;
    let tickets: Vec<String> = serde_json::from_value(paid["ticket_ids"].take()).expect("ids");
    let mut clerk = clerk(&server).await;

    let moving = format!("{path}/move?tickets={}", tickets.join(","));
    let seats = clerk.open(&moving).await;
    assert!(seats.html.contains(">40</option>"), "{}", seats.html);
    let refused = clerk.press(&seats, "Reserve seats", &[("standing-Floor", "40")]).await;
    refused.has("An order can have 64 tickets");
    refused.has("Changes left for this order: 24.");

    let page = clerk.open(&path).await;
    assert!(page.html.contains(">Select all</button>"), "{}", page.html);
    let ticked = Vec::from_iter(tickets.iter().map(|id| ("ticket", id.as_str())));
    let form = clerk.press(&page, "Exchange tickets", &ticked).await;
    form.has("Change ticket types");
    let price = clerk.press(&form, "Continue", &[("event", &second)]).await;
    price.has("There is nothing to pay or to pay out.");
    price.has("Floor, Complimentary");
    let new = clerk.press(&price, "Exchange tickets", &[]).await;
    new.has("The tickets were exchanged.");
    new.has("Complimentary");
    new.has_not("Full price");
    clerk
        .open("/organizer/orders?text=7")
        .await
        .has("at least 2 letters or digits");
    let found = clerk.open(&format!("/organizer/orders?text={id}")).await;
    found.has("exchanged");
    found.has_not("refunded");
    let own = teacher(&server).await.open(&format!("/o/{id}")).await;
    own.has("These tickets were exchanged");
    own.has_not("Choose seats");
}

const OWED: &str = "You owe the customer";

/// The clerk on the page of a refunded order whose earlier order was charged back in part. Its other ticket bears that.
async fn disputed_debt(server: &TestServer) -> (Browser, Page) {
    let [first, second] = dates(server).await;
    let order = reserve(server, &first, json!([{"count": 2}])).await;
    let (id, mut buyer) = (id(&order), teacher(server).await);
    let checkout = buyer.open(&format!("/o/{id}")).await;
    buyer
        .press(&checkout, "Pay €18", &[])
        .await
        .has("Your tickets are confirmed");
    let mut clerk = clerk(server).await;
    let page = clerk.open(&format!("/organizer/orders/{id}")).await;
    let all = page.values("ticket");
    let ticked = [("ticket", all[0].as_str())];
    let form = clerk.press(&page, "Exchange tickets", &ticked).await;
    let price = clerk.press(&form, "Continue", &[("event", &second)]).await;
    let new = clerk.press(&price, "Exchange tickets", &[]).await;
    server.charge_back(id, 900).await;

    let question = clerk.press(&new, "Refund", &[]).await;
    question.has("Check that order before you pay anything out.");
    let owing = clerk.press(&question, "Refund €9", &[]).await;
    (clerk, owing)
}

#[tokio::test]
async fn a_debt_that_a_chargeback_has_covered_is_closed_without_a_payout() {
    const CLOSE: &str = "Close without a payout";
    let server = TestServer::start().await;
    let (mut clerk, owing) = disputed_debt(&server).await;
    clerk.press(&owing, CLOSE, &[("owed", "500")]).await.has(OWED);
    for _ in 0..2 {
        let closed = clerk.press(&owing, CLOSE, &[]).await;
        closed.has("The debt is closed.");
        closed.has_not(OWED);
    }
}

#[tokio::test]
async fn a_payout_after_a_chargeback_of_the_earlier_order_needs_a_confirmation() {
    let server = TestServer::start().await;
    let (mut clerk, owing) = disputed_debt(&server).await;
    let refused = clerk.press(&owing, "Record the payout", &[]).await;
    refused.has("No payout was recorded.");
    refused.has("The payout needs your confirmation");
    refused.has(OWED);

    let checkbox = owing.values("despite_dispute");
    let ticked = [("despite_dispute", checkbox[0].as_str())];
    let paid = clerk.press(&owing, "Record the payout", &ticked).await;
    paid.has("The payout is recorded");
    paid.has_not(OWED);
}
