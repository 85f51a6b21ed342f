//! The counter sells the seats that it has proposed, at the total that it has shown, whatever changes in between.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::counter::{PROPOSE, counter, counter_with};

const CHANGED: &str = "Not sold yet: the seats or the total have changed.";
const STALLS: [(&str, &str); 1] = [("zone", "0")];

fn order_path(page: &Page) -> String {
    format!("/api/v1/orders/{}", page.values("order")[0])
}

/// The present state of the order that a page shows.
async fn order(server: &TestServer, page: &Page) -> Value {
    let olga = server.token("olga", "organizer").await;
    server.get(&order_path(page), &olga).await.expect(200)
}

async fn seats(server: &TestServer, page: &Page) -> Vec<Value> {
    let order = order(server, page).await;
    let seats = order["seats"].as_array().expect("a list").iter();
    seats.map(|seat| seat["seat_id"].clone()).collect()
}

async fn propose(clerk: &mut Browser, path: &str) -> Page {
    let empty = clerk.open(path).await;
    clerk.press(&empty, PROPOSE, &STALLS).await
}

in_both_placements!(only_the_proposed_seats_are_sold_and_a_sale_can_be_undone);
async fn only_the_proposed_seats_are_sold_and_a_sale_can_be_undone(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let first = propose(&mut olga, &path).await;
    let other_till = propose(&mut olga, &path).await;
    let (shown, others) = (seats(&server, &first).await, seats(&server, &other_till).await);
    assert!(shown.len() == 2 && shown.iter().all(|seat| !others.contains(seat)));

    let short = olga.press(&first, "Cash", &[("given", "100")]).await;
    short.has("This is less than the total of €136.");
    let unreadable = olga.press(&short, "Cash", &[("given", "lots")]).await;
    unreadable.has("Enter an amount");
    let mistyped = olga.press(&first, "€150", &[("email", "ben")]).await;
    mistyped.has("Enter a valid email address.");
    let ben = [("email", "ben@example.org")];
    let sold = olga.press(&mistyped, "€150", &ben).await;
    sold.has("Change €14 €10 + 2 × €2");
    assert_eq!(seats(&server, &sold).await, shown);
    assert_eq!(olga.press(&mistyped, "€150", &ben).await.path, sold.path);

    let three = olga.press(&other_till, "Card", &[("count", "3")]).await;
    three.has(CHANGED);
    assert_eq!(order(&server, &other_till).await["status"], "cancelled");
    let reduced = olga.press(&three, "Card", &[("count-1", "1")]).await;
    reduced.has(CHANGED);
    reduced.has("Total €170");
    let none = olga.press(&reduced, PROPOSE, &[("more", "9"), ("zone", "1")]).await;
    none.has("Choose a price with enough tickets available.");
    let three = [("more", ""), ("count", "3"), STALLS[0]];
    let reduced = olga.press(&none, PROPOSE, &three).await;
    reduced.has("Total €170");
    olga.press(&reduced, "Start over", &[]).await;
    let late = olga.press(&reduced, "Card", &[]).await;
    late.has("Nothing was sold: the seats were no longer held.");
    assert_eq!(order(&server, &late).await["status"], "pending");

    let undone = olga.press(&sold, "Undo this sale", &[]).await;
    undone.has("Sale undone Return in cash €136");
    let again = olga.press(&sold, "Undo this sale", &[]).await;
    again.has_not("Return in cash");
    let takings = olga.open("/organizer/takings").await;
    takings.has("Sales: 1");
    takings.has("€136 refunded");
    takings.has_not("Card terminal");
}

in_both_placements!(the_counter_takes_answers_promo_codes_and_credit);
async fn the_counter_takes_answers_promo_codes_and_credit(placement: Placement) {
    let server = placement.server().await;
    let about = json!({
        "after_sale": {"returns": {"kept": 0, "as_credit": true}},
        "questions": [{"kind": "text", "text": "Postcode", "per_order": true}],
    });
    let (mut olga, path) = counter_with(&server, about).await;
    let token = server.token("olga", "organizer").await;
    let event = path.replace("/organizer/", "/api/v1/").replace("/counter", "");
    let asked = server.get(&event, &token).await.expect(200);
    let question = asked["about"]["questions"][0]["id"].as_str().expect("an id");
    let field = format!("o.{question}");
    let (email, answer) = (("email", "ann@example.org"), (&*field, "24103"));
    let ann = server.sign_in(email.1).await;

    let proposed = propose(&mut olga, &path).await;
    let anonymous = olga.enter(&proposed, &[("credit", "1")]).await;
    anonymous.has("Enter the email address that has the credit.");
    let without = olga.enter(&anonymous, &[email]).await;
    without.has("This email address has no credit.");
    let unanswered = olga.press(&without, "€136", &[]).await;
    assert!(unanswered.html.contains(&format!("id=\"{field}-wrong\"")));
    let sold = olga.press(&unanswered, "€136", &[answer]).await;
    let answers = server.get(&(order_path(&sold) + "/answers"), &ann).await;
    assert_eq!(answers.expect(200)["order"][question], "24103");
    let in_office = olga.open(&order_path(&sold).replace("/api/v1/", "/organizer/")).await;
    in_office.has("Answers entered.");
    in_office.has_not("Answers changed.");

    let tickets = &order(&server, &sold).await["ticket_ids"];
    let back = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 13_600}});
    server.post("/api/v1/returns", &ann, back).await.expect(202);
    let half = json!({"code": "HALF", "name": "Half", "discount": {"share": 5000}});
    server.post(&(event + "/vouchers"), &token, half).await.expect(201);

    let proposed = propose(&mut olga, &path).await;
    let wrong = olga.press(&proposed, "€136", &[("code", "HLAF"), answer]).await;
    wrong.has("This promo code is not valid.");
    let cheaper = olga.press(&wrong, "Apply", &[("code", "half")]).await;
    cheaper.has("HALF: €68 off. Total €68");
    let covered = olga.enter(&cheaper, &[email, ("credit", "1")]).await;
    covered.has("HALF: €68 off. €68 paid with credit. Total €0");
    let sold = olga.press(&covered, "Nothing to pay: issue tickets", &[]).await;
    sold.has("Sold");

    // A sale whose customer has been admitted is not undone.
    let paid = order(&server, &sold).await;
    let ticket = paid["ticket_ids"][0].as_str().expect("an id");
    let ticket = server.get(&format!("/api/v1/tickets/{ticket}"), &ann).await.expect(200);
    let scan = json!({
        "scan_id": "01890000-0000-7000-8000-000000000001", "code": ticket["code"],
        "at": catalogue::text::time(ledger::Timestamp(server.now_s() * 1_000)),
    });
    let scans = json!({"event_id": paid["event_id"], "door": "North", "scans": [scan]});
    server.post("/api/v1/gate/scans", &token, scans).await.expect(200);
    olga.press(&sold, "Undo this sale", &[]).await;
    assert_eq!(order(&server, &sold).await["status"], "paid");
    let mails = server.get("/dev/mails", "").await.expect(200).to_string();
    assert!(mails.contains("The box office has used €68 of your credit"));

    // The rest of the credit pays a part, and returns when the sale is undone.
    let proposed = propose(&mut olga, &path).await;
    let partly = olga.enter(&proposed, &[email, answer, ("credit", "1")]).await;
    let sold = olga.press(&partly, "Card", &[]).await;
    let undone = olga.press(&sold, "Undo this sale", &[]).await;
    undone.has("Refund at the card terminal €68");
    let credit = server.get("/api/v1/credit", &ann).await.expect(200);
    assert_eq!(credit["credit"][0]["balance"]["amount"], 6_800);
}

#[tokio::test]
async fn a_customer_without_an_address_gets_paper_tickets_where_codes_rotate() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter_with(&server, json!({"changing_codes": true})).await;
    let proposed = propose(&mut olga, &path).await;
    let sold = olga.press(&proposed, "Complimentary", &[]).await;
    let roll = olga.click(&sold, "Print on a ticket roll").await;
    assert_eq!(roll.html.matches("<svg").count(), 2);
}

#[tokio::test]
async fn a_payment_without_a_proposal_only_proposes() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter(&server).await;
    let mut page = olga.open(&path).await;
    page.html = r#"<form><button name="pay" value="cash">Cash</button></form>"#.to_owned();
    let fields = [("key", "k1"), STALLS[0], ("count", "3"), ("count-1", "1")];
    let proposed = olga.press(&page, "Cash", &fields).await;
    assert_eq!(proposed.status, 422);
    proposed.has("Total €170");
    proposed.has_not("Sold €170");
}
