//! The box office sells to people who stand there, and reserves for those who call.

use serde_json::json;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::organizer::organizer;
use crate::shop;

pub const PROPOSE: &str = "Show seats and total";

/// Lets the counter propose seats, and takes their exact price in cash.
pub async fn sell(clerk: &mut Browser, page: &Page, choice: &[(&str, &str)]) -> Page {
    let proposed = clerk.press(page, PROPOSE, choice).await;
    clerk.press(&proposed, "Cash", &[]).await
}

/// A browser of the organizer, and the counter of a small theatre whose sale is closed.
pub async fn counter(server: &TestServer) -> (Browser, String) {
    counter_with(server, json!({})).await
}

pub async fn counter_with(server: &TestServer, about: serde_json::Value) -> (Browser, String) {
    let change = |event: &mut serde_json::Value| {
        event["about"] = about;
        event["name"] = json!("The Night Ferry");
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800, "type_prices": [3400]},
            {"name": "Floor", "capacity": 3, "price": 850, "type_prices": [400]},
        ]);
    };
    let event = server.placed_event(change).await;
    let olga = server.token("olga", "organizer").await;
    let sale = format!("/api/v1/events/{event}/sale");
    let close = json!({"action": "close"});
    server.patch(&sale, &olga, close).await.expect(200);
    let mut browser = Browser::new(shop(server, None));
    browser.cookies.insert("usher_organizer".to_owned(), olga);
    (browser, format!("/organizer/events/{event}/counter"))
}

in_both_placements!(two_tickets_are_sold_for_cash_and_printed);
async fn two_tickets_are_sold_for_cash_and_printed(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    page.has("40 available");
    let refused = olga.press(&page, PROPOSE, &[]).await;
    assert_eq!(refused.status, 422);
    refused.has("Choose a price with enough tickets available.");
    let one_each = [("zone", "1"), ("count", "2"), ("count-1", "1")];
    let proposed = olga.press(&refused, PROPOSE, &one_each).await;
    let sold = olga.press(&proposed, "€20", &[]).await;
    sold.has("Sold");
    sold.has("€12.50");
    sold.has("Change €7.50");
    let tickets = olga.click(&sold, "Print on a ticket roll").await;
    tickets.has("The Night Ferry");
    tickets.has("Full, €8.50");
    tickets.has("Reduced, €4");
    tickets.has(&format!("Order {}", sold.values("order")[0][30..].to_uppercase()));
    assert_eq!(tickets.html.matches("<article>").count(), 2);
    let page = olga.open(&path).await;
    let none = [("zone", "1"), ("count", "2")];
    let refused = olga.press(&page, PROPOSE, &none).await;
    refused.has("Choose a price with enough tickets available.");
    let takings = olga.open("/organizer/takings").await;
    takings.has("€12.50");
    takings.has("Cash");
    takings.has("Sales: 1");

    let money = olga.tab(&takings, &["Money"]).await;
    for text in ["January 2027", "−€12.50", "Tills", "Nothing has to be paid out."] {
        money.has(text);
    }
    let file = "/organizer/money/file?month=2027-01&format=de";
    let file = olga.open(file).await;
    let cash = "account;cash;;;EUR;0,00;12,50;0,00;12,50";
    assert!(file.html.contains(cash), "{}", file.html);
    let earlier = olga.open("/organizer/money?month=2026-12").await;
    earlier.has("No payments were recorded");
}

in_both_placements!(a_caller_gets_seats_that_are_kept_until_a_day);
async fn a_caller_gets_seats_that_are_kept_until_a_day(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let page = olga.press(&page, PROPOSE, &[("zone", "0")]).await;
    let caller = [("email", "t.berg@example.org"), ("name", "Tilda Berg")];
    let refused = olga.press(&page, "Reserve, pay later", &caller).await;
    refused.has("Choose a day within the next 45 days.");
    assert_eq!(refused.values("name"), ["Tilda Berg"]);
    let day = jiff::Timestamp::from_second(server.now_s() as i64).expect("a time");
    let day = day.to_zoned_datetime(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(14);
    let until = [("until", &*day.to_string())];
    let order = olga.press(&refused, "Reserve, pay later", &until).await;
    order.has("The tickets are reserved.");
    order.has("Tilda Berg");
    order.has("arrived in your bank account?");
    let paid = olga.press(&order, "Bank transfer", &[]).await;
    paid.has("Paid.");
    paid.has("Print");

    // The main button leaves the refund of a transfer as a debt, which a payout file can pay.
    let partial = [("amount", "2")];
    let refund = olga.press(&paid, "Review refund", &partial).await;
    let transferred = "Refund and record as transferred";
    let paid = olga.press(&refund, transferred, &[]).await;
    paid.has_not("You owe the customer");
    let refund = olga.press(&paid, "Review refund", &partial).await;
    refund.has("check in your bank statement how much arrived");
    let owed = olga.press(&refund, "Refund €2", &[]).await;
    owed.has("You owe the customer €2");
    owed.has("Check in your bank statement how much arrived");
}

#[tokio::test]
async fn a_statement_is_previewed_and_its_entries_are_booked_or_returned() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let page = olga.press(&page, PROPOSE, &[("zone", "1"), ("count", "1")]).await;
    let caller = [("email", "t@example.org"), ("until", "2027-01-29")];
    let order = olga.press(&page, "Reserve, pay later", &caller).await;
    order.has("The tickets are reserved.");
    let number = &order.path.split('?').next().expect("a path")["/organizer/orders/".len() + 30..];
    let account = json!({"holder": "Theatre", "iban": "DE89370400440532013000"});
    let change = json!({"revision": 0, "face": {"bank_account": account}});
    let changed = server.patch("/api/v1/house", &olga.cookies["usher_organizer"], change);
    changed.await.expect(200);

    let page = olga.open("/organizer/bank").await;
    let header = "Date;Amount;Name;IBAN;Reference\n15.01.2027";
    let wrong = format!("{header};ten;A;;x");
    let refused = olga.upload(&page, &[], ("a.csv", wrong.as_bytes())).await;
    refused.has("Line or entry 2 has a value that cannot be read with certainty: ten");
    let file = format!("{header};10,00;<b>;DE02120300000000202051;Tickets");
    let preview = olga.upload(&page, &[], ("a.csv", file.as_bytes())).await;
    preview.has("No order found");
    assert!(!preview.html.contains("<b>"));
    let list = olga.press(&preview, "Import statement", &[]).await;
    list.has("To review (1)");
    let refused = olga.enter(&list, &[("order", "nonsense")]).await;
    refused.has("Enter the payment reference or number of an order");
    let booked = olga.enter(&refused, &[("order", number)]).await;
    booked.has("Overpaid: €1.50");
    let returned = olga.press(&booked, "Return to payer", &[]).await;
    server.backend.record_restore();
    let blocked = olga.press(&returned, "Create payout file", &[]).await;
    blocked.has("No payout file can be created, because the shop was restored");
    let allowed = olga.press(&blocked, "Allow payout files", &[]).await;
    allowed.has("Held back: a payout file that the restore has lost may have paid it.");
    let confirmed = olga.press(&allowed, "Confirm as unpaid", &[]).await;
    let created = olga.press(&confirmed, "Create payout file", &[]).await;
    let file = olga.click(&created, "Download (pain.001)").await;
    assert!(file.html.contains("<CtrlSum>1.50</CtrlSum>"));
    let sent = olga.press(&created, "Mark as sent", &[]).await;
    sent.has_not("Download (pain.001)");

    // A new layout needs its columns once, and an explicit answer if it has no money out.
    let first = "Booked;Kind;Sum;Who;IBAN;Why\n15.01.2027;Z;10,00;<b>;DE02120300000000202051;Tickets";
    let columns = olga.upload(&page, &[], ("b.csv", first.as_bytes())).await;
    columns.has("b.csv, 1 line. Nothing is imported yet.");
    assert!(!columns.html.contains("<b>"));
    let asked = olga.press(&columns, "Confirm and show preview", &[]).await;
    asked.has("No line is read as money out.");
    let open = olga
        .press(&asked, "Update", &[("choice-2", "columns:2:direction")])
        .await;
    open.has("Line or entry 2 has a value that cannot be read with certainty: Z");
    let out = [("choice-value-2", "money_out:Z")];
    let preview = olga.press(&open, "Confirm and show preview", &out).await;
    preview.has("\u{2212}€10");
    olga.press(&preview, "Import statement", &[]).await;
    let known = olga.upload(&page, &[], ("c.csv", first.as_bytes())).await;
    known.has("Imported before: 1");
    olga.press(&known, "Change columns", &[]).await.has("Z is money out");
    let list = olga.open("/organizer/bank").await;
    let reversed = olga.press(&list, "Confirm reversal", &[]).await;
    reversed.has("The reversal was recorded.");
    // The rest of the payment was returned before, so it stays unexplained.
    reversed.has("Reversal: €1.50");
}

#[tokio::test]
async fn standing_areas_with_the_same_price_are_separate_choices() {
    let server = TestServer::start().await;
    let day = |name: &str| json!({"name": name, "capacity": 50, "price": 5900});
    let days = json!([day("Friday"), day("Saturday")]);
    let event = server.event(|event| event["sections"] = days).await;
    let mut olga = organizer(&server, "olga").await;
    let own = |page: &str| format!("/organizer/events/{event}/{page}");
    for path in [format!("/e/{event}"), own("reservations"), own("guests")] {
        let page = olga.open(&path).await;
        page.has("Saturday");
        page.has_not("Friday, Saturday");
    }
    let page = olga.open(&own("counter")).await;
    assert_eq!(page.values("zone"), ["0", "0-1"]);
    let sold = sell(&mut olga, &page, &[("zone", "0-1")]).await;
    let path = format!("/api/v1/orders/{}", sold.values("order")[0]);
    let order = server.get(&path, &olga.cookies["usher_organizer"]).await;
    assert_eq!(order.expect(200)["seats"][0]["section"], "Saturday");
}

in_both_placements!(a_till_is_counted_and_closed);
async fn a_till_is_counted_and_closed(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let one_each = [("zone", "1"), ("count", "2"), ("count-1", "1")];
    sell(&mut olga, &page, &one_each).await.has("Sold");
    let till = olga.open("/organizer/closings").await;
    till.has("€12.50");
    let counted = [("till", "Till 1"), ("opening", "200"), ("counted", "a lot")];
    let refused = olga.press(&till, "Close the till", &counted).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter an amount");
    assert_eq!(refused.values("till"), ["Till 1"]);
    let pieces = [("piece-10000", "2"), ("piece-500", "1"), ("piece-50", "5")];
    let counted = olga.press(&refused, "Add up", &pieces).await;
    assert_eq!(counted.values("counted"), ["207.50"]);
    let remark = [("remark", "Wrong change?")];
    let closed = olga.press(&counted, "Close the till", &remark).await;
    closed.has("€5 short");
    closed.has("Closing 1");
    closed.has("Wrong change?");
    let till = olga.open("/organizer/closings").await;
    till.has("No takings since then.");
    assert_eq!(till.values("opening"), ["207.50"]);
    olga.click(&till, "Closing 1").await.has("€5 short");
    let file = olga.open("/organizer/closings/file?format=de").await;
    assert!(file.html.contains("Wrong change?"), "{}", file.html);
}

in_both_placements!(particular_seats_are_sold_and_taken_back);
/// A new clerk found the seats on the map, and no way to sell them; and was not told to hand over the money of a
/// refund.
async fn particular_seats_are_sold_and_taken_back(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let seats = olga.click(&page, "Choose specific seats").await;
    let chosen = olga.press(&seats, "Next", &[("rows", "Stalls 4: 6-8")]).await;
    let page = olga.click(&chosen, "Sell these seats").await;
    let page = olga.press(&page, PROPOSE, &[]).await;
    page.has("Total €204");
    let refused = olga.press(&page, "Cash", &[("count-1", "4")]).await;
    refused.has("There are more tickets than seats.");
    let sold = sell(&mut olga, &refused, &[("count-1", "1")]).await;
    sold.has("€170");
    let again = olga.click(&chosen, "Sell these seats").await;
    let refused = olga.press(&again, PROPOSE, &[]).await;
    refused.has("One of these seats is sold or reserved.");

    let till = olga.open("/organizer/closings").await;
    let counted = [("opening", "50"), ("counted", "215")];
    let compared = olga.press(&till, "Check totals", &counted).await;
    compared.has("€5 short. The till has not been closed yet.");
    olga.open("/organizer/closings").await.has_not("Closing 1");

    let order = olga.click(&sold, "Open order").await;
    let refund = olga.press(&order, "Refund all tickets", &[]).await;
    refund.has("It was paid in cash: hand over €170.");
    assert_eq!(refund.values("ticket").len(), 3);

    // A fee that the page has not shown yet refunds nothing.
    let refused = olga.press(&refund, "Refund €170", &[("amount", "200")]).await;
    assert_eq!(refused.status, 422);
    refused.has("At most €170.");
    let less = olga.press(&refused, "Recalculate", &[("amount", "20")]).await;
    less.has("It was paid in cash: hand over €150.");
    less.has("You keep a fee of €20.");
    let owed = olga.press(&less, "Refund and pay out later", &[]).await;
    owed.has("You owe the customer €150");
    for _ in 0..2 {
        let paid = olga.press(&owed, "Record the payout", &[]).await;
        paid.has("The payout is recorded in your till.");
        paid.has("€150 paid out in cash.");
        paid.has_not("You owe the customer");
    }
}

in_both_placements!(the_difference_to_a_cheaper_seat_is_paid_out_later);
async fn the_difference_to_a_cheaper_seat_is_paid_out_later(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let page = olga.open(&path).await;
    let one_seat = [("zone", "0"), ("count", "1")];
    let sold = sell(&mut olga, &page, &one_seat).await;
    let order = olga.click(&sold, "Open order").await;
    let ticket = order.values("ticket").first().expect("a ticket").clone();
    let ticked = [("ticket", &*ticket)];
    let seats = olga.press(&order, "Choose other seats", &ticked).await;
    let standing = [("standing-Floor", "1")];
    let prices = olga.press(&seats, "Reserve seats", &standing).await;
    prices.has("Move and refund €59.50");
    let moved = olga.press(&prices, "Move and refund later", &[]).await;
    moved.has("You owe the customer €59.50");
}

#[tokio::test]
async fn the_difference_of_a_transfer_becomes_a_debt_whose_hold_is_shown() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter(&server).await;
    let token = server.token("olga", "organizer").await;
    let event = path.split('/').nth(3).expect("an id");
    let want = json!({"event_id": event, "best_available": {"count": 1}, "email": "ann@example.org"});
    let reserved = server.post("/api/v1/organizer/orders", &token, want).await;
    let id = reserved.expect(201)["order_id"].take();
    let own = format!("/organizer/orders/{}", id.as_str().expect("an id"));
    let (pay, transfer) = (format!("/api/v1{own}/pay"), json!({"method": "transfer"}));
    server.post(&pay, &token, transfer).await.expect(200);

    let order = olga.open(&own).await;
    let ticket = order.values("ticket").first().expect("a ticket").clone();
    let ticked = [("ticket", &*ticket)];
    let seats = olga.press(&order, "Choose other seats", &ticked).await;
    let standing = [("standing-Floor", "1")];
    let prices = olga.press(&seats, "Reserve seats", &standing).await;
    let moved = olga.press(&prices, "Move and refund €59.50", &[]).await;
    moved.has("You owe the customer €59.50");
    moved.has("Record the payout");

    server.backend.close_copies_for_repair(&server.backend.copy().0);
    let held = olga.open(&own).await;
    held.has("Refunds and payouts wait until the repair has ended.");
    held.has_not("Record the payout");
}

in_both_placements!(the_role_sale_prints_and_refunds_what_it_has_sold);
/// The links after a sale led to "not found" for the role that has the counter and does not find people.
async fn the_role_sale_prints_and_refunds_what_it_has_sold(placement: Placement) {
    let server = placement.server().await;
    let (mut colleague, path) = counter(&server).await;
    let olga = server.token("olga", "organizer").await;
    let name = json!({"revision": 0, "face": {"name": "Theatre"}});
    server.patch("/api/v1/house", &olga, name).await.expect(200);
    let invitation = json!({"email": "sue@example.org", "role": "sale"});
    let invited = server.post("/api/v1/house/members", &olga, invitation);
    invited.await.expect(201);
    let asked = server.post("/api/v1/signin/codes", "", json!({"email": "sue@example.org"}));
    let asked = asked.await.expect(202);
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a subject");
    let code = subject.split(' ').next();
    let request = json!({"sign_in_id": asked["sign_in_id"], "code": code, "role": "organizer"});
    let session = server.post("/api/v1/signin/sessions", "", request).await;
    let session = session.expect(201);
    let token = session["token"].as_str().expect("a token").to_owned();
    let mut sue = Browser::new(shop(&server, None));
    sue.cookies.insert("usher_organizer".to_owned(), token);

    let page = sue.open(&path).await;
    let sold = sell(&mut sue, &page, &[("zone", "0"), ("count", "1")]).await;
    let roll = sue.click(&sold, "Print on a ticket roll").await;
    assert_eq!(roll.html.matches("<article>").count(), 1);
    let (_, order) = sold.html.split_once("/organizer/orders/").expect("a link");
    let order = format!("/organizer/orders/{}", &order[..36]);
    let pdf = order.replace("/organizer/", "/api/v1/") + "/tickets.pdf";
    assert_eq!(server.get(&pdf, &sue.cookies["usher_organizer"]).await.status, 200);
    let page = sue.open(&order).await;
    assert!(page.html.contains("/tickets.pdf") && !page.html.contains("id=\"note\""));
    let asked = sue.press(&page, "Refund", &[]).await;
    asked.has("€68");

    let form = colleague.open(&path).await;
    let sold = sell(&mut colleague, &form, &[("zone", "0"), ("count", "1")]).await;
    let other = sue.click(&sold, "Open order").await;
    other.has("Refund");
    for action in ["Choose other seats", "Exchange tickets"] {
        page.has(action);
        other.has_not(action);
    }
    other.has_not("Split order");
}

#[tokio::test]
async fn an_order_that_waits_for_a_transfer_offers_online_payment_only_with_a_provider() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["about"] = json!({"starts_at": "2999-01-01T19:00:00Z"}))
        .await;
    let olga = server.token("olga", "organizer").await;
    let account = json!({"holder": "Theatre", "iban": "DE89370400440532013000"});
    let change = json!({"revision": 0, "face": {"bank_account": account}});
    server.patch("/api/v1/house", &olga, change).await.expect(200);
    let terms = json!({"days_to_pay": 7, "ends_days_before": 10, "unpaid_seats_max": 10});
    let path = format!("/api/v1/events/{event}/bank-transfer");
    server.post(&path, &olga, terms).await.expect(200);

    let mut ann = crate::signed_in(&server, "ann").await;
    let token = ann.cookies["usher_session"].clone();
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    let order = server.post("/api/v1/seats/reserve", &token, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let path = format!("/api/v1/orders/{id}/bank-transfer");
    server.post(&path, &token, json!({})).await.expect(200);
    ann.open(&format!("/o/{id}")).await.has("Pay online instead");
    *server.gateway.is_unavailable.lock().expect("no panics") = true;
    ann.open(&format!("/o/{id}")).await.has_not("Pay online instead");
}

in_both_placements!(a_clerk_sells_as_many_tickets_as_a_buyer_can_order);
async fn a_clerk_sells_as_many_tickets_as_a_buyer_can_order(placement: Placement) {
    let server = placement.server().await;
    let change = |event: &mut serde_json::Value| {
        (event["max_per_order"], event["max_per_buyer"]) = (json!(30), json!(30));
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 20, "price": 2000, "type_prices": [1000]},
            {"name": "Floor", "capacity": 100, "price": 1000, "type_prices": [500]},
        ]);
    };
    let event = server.placed_event(change).await;
    let mut olga = organizer(&server, "olga").await;
    for (zone, total) in [("0", "€580"), ("1", "€290")] {
        let page = olga.open(&format!("/organizer/events/{event}/counter")).await;
        assert!(page.html.contains("<option value=\"30\">"));
        let refused = olga.press(&page, PROPOSE, &[("zone", zone), ("more", "31")]).await;
        refused.has("Choose 1 to 30 tickets.");
        let proposed = olga.press(&page, PROPOSE, &[("zone", zone), ("more", "20")]).await;
        // Another number replaces the proposal.
        let proposed = olga
            .press(&proposed, PROPOSE, &[("more", "30"), ("count-1", "2")])
            .await;
        let sold = olga.press(&proposed, "Cash", &[]).await;
        sold.has("Sold");
        sold.has(total);
    }
}
