//! Goal: the lists and the monthly statement are sums of the same postings, a past day or month never changes, and the
//! statement needs the right `orders`.
//!
//! Method: four orders are paid in January, and each of them loses money in another way in February.

use std::time::Duration;

use catalogue::backend::Shards;
use catalogue::text;
use ledger::office::{OfficeRefund, RefundScope};
use ledger::payments::DisputeStatus;
use ledger::{BuyerId, Command, Money, OrderId};
use serde_json::{Value, json};
use test_server::disputes::first_report;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::event;
use crate::box_office::ORDERS;
use crate::houses::{invite, name, organizer};
use crate::lists::{column, list};

const STATEMENT: &str = "/api/v1/organizer/statement";

/// From 15 January 2027, when the test begins, to 4 February.
const TWENTY_DAYS_MS: u64 = 20 * 24 * 3_600_000;

struct Season {
    event: String,
    /// Paths of the orders: online for 30.00, twice online for 50.00, and in cash for 50.00.
    orders: [String; 4],
    /// The ticket of the first order.
    ticket: String,
}

async fn january(server: &TestServer) -> Season {
    let seller = json!({
        "name": "Old Theatre", "address": "Harbour Street 4", "postcode": "12345", "town": "Lindhaven", "country": "DE",
        "vat_id": "DE123456789",
    });
    let event = event(server, |event| {
        event["about"]["time_zone"] = json!("Europe/Berlin");
        event["about"]["tax"] = json!({"seller": seller, "rates": [{"rate": 1900}]});
    })
    .await;
    let online = async |buyer: &str, seat: &str| {
        let buyer = server.token(buyer, "buyer").await;
        server.buy(&event, &buyer, [seat]).await
    };
    let (moved, mut tickets) = online("ann", "B-1-1").await;
    let (disputed, _) = online("ben", "A-1-5").await;
    let (bounced, _) = online("cleo", "A-1-6").await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-7"]});
    let order = server.post(ORDERS, &olga, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let (pay, cash) = (format!("{ORDERS}/{id}/pay"), json!({"method": "cash"}));
    server.post(&pay, &olga, cash).await.expect(200);
    Season {
        orders: [moved, disputed, bounced, format!("/api/v1/orders/{id}")],
        ticket: tickets.remove(0),
        event,
    }
}

/// A better seat for 20.00 in cash and a refund of 5.00, a chargeback, a bounced debit, and a cash refund that is not
/// paid out. Returns a new token of the organizer.
async fn february(server: &TestServer, season: &Season) -> String {
    server.backend.advance(TWENTY_DAYS_MS);
    let olga = server.token("olga", "organizer").await;
    let path = season.orders[0].replace("/orders/", "/organizer/orders/") + "/move";
    let better = json!({
        "tickets": [{"ticket_id": season.ticket, "seat_id": "A-1-2"}], "price": {"amount": 5_000}, "method": "cash",
    });
    server.post(&path, &olga, better).await.expect(200);
    let [moved, disputed, bounced, cash] = season.orders.each_ref().map(|path| {
        let id = path.rsplit('/').next().and_then(text::parse_id);
        OrderId(id.expect("an id"))
    });
    let refund = |order, scope| {
        let refund = OfficeRefund {
            order,
            clerk: BuyerId(7),
            request: 1,
            scope,
            pay_out: false,
            frozen: Money::ZERO,
        };
        (order, Command::OfficeRefund(Box::new(refund)))
    };
    let dispute = |order, status| (order, first_report(order, status, 5_000));
    let (tickets, fee) = (Vec::new(), 0);
    for (order, command) in [
        refund(moved, RefundScope::Amount { amount: Money(500) }),
        dispute(disputed, DisputeStatus::ChargedBack),
        dispute(bounced, DisputeStatus::Bounced),
        refund(
            cash,
            RefundScope::Tickets {
                tickets,
                fee: Money(fee),
            },
        ),
    ] {
        let deadline = Duration::from_secs(1);
        let done = server.backend.propose(order.home(), command, deadline).await;
        done.expect("in this process").outcome.expect("valid");
    }
    olga
}

/// Opening balance, debit, credit and closing balance.
fn balance(statement: &Value, account: &str) -> [i64; 4] {
    let accounts = statement["currencies"][0]["accounts"].as_array();
    let mut accounts = accounts.expect("accounts").iter();
    let found = accounts.find(|found| found["account"] == account);
    let found = found.expect("all accounts are listed");
    ["opening", "debit", "credit", "closing"].map(|name| found[name].as_i64().expect("an amount"))
}

in_both_placements!(later_changes_have_their_own_lines_and_leave_the_past_as_it_was);
async fn later_changes_have_their_own_lines_and_leave_the_past_as_it_was(placement: Placement) {
    let server = placement.server().await;
    let season = january(&server).await;
    let events = format!("events={}", season.event);
    let past = async |token: &str| {
        let (query, month) = (format!("{events}&to=2027-01-31"), format!("{STATEMENT}?month=2027-01"));
        [
            list(&server, token, "sales", &query).await,
            list(&server, token, "journal", &query).await,
            server.get(&month, token).await.expect(200),
        ]
    };
    let before = past(&server.token("olga", "organizer").await).await;
    let olga = february(&server, &season).await;
    assert_eq!(past(&olga).await, before);
    assert_eq!(balance(&before[2], "sales"), [0, 0, 18_000, -18_000]);

    let sales = list(&server, &olga, "sales", &events).await;
    let expected = json!([
        ["2027-01-15", "Sale", "A", "", 3, "150.00", "EUR"],
        ["2027-01-15", "Sale", "B", "", 1, "30.00", "EUR"],
        ["2027-02-04", "Seat change", "A", "", 1, "50.00", "EUR"],
        ["2027-02-04", "Seat change", "B", "", -1, "-30.00", "EUR"],
        ["2027-02-04", "Refund", "A", "", -1, "-50.00", "EUR"],
        ["2027-02-04", "Refund without a ticket", "", "", 0, "-5.00", "EUR"],
        ["2027-02-04", "Failed payment", "A", "", -1, "-50.00", "EUR"],
        ["2027-02-04", "Chargeback", "", "", 0, "-50.00", "EUR"],
    ]);
    assert_eq!(sales["lines"], expected);
    assert_eq!(sales["sums"][0][5], "45.00");

    let orders = list(&server, &olga, "orders", &events).await;
    let columns = ["payment", "price", "refunded", "charged_back", "failed", "kept"];
    let columns = columns.map(|id| column(&orders, id));
    let line = |at: usize| columns.each_ref().map(|cells| cells[at].as_str().expect("a text"));
    let mut lines = [0, 1, 2, 3].map(line);
    lines.sort_unstable();
    let expected = [
        ["cash", "50.00", "50.00", "0.00", "0.00", "0.00"],
        ["online", "50.00", "0.00", "0.00", "50.00", "0.00"],
        ["online", "50.00", "0.00", "50.00", "0.00", "0.00"],
        ["online + cash", "50.00", "5.00", "0.00", "0.00", "45.00"],
    ];
    assert_eq!(lines, expected);

    let statement = server.get(STATEMENT, &olga).await.expect(200);
    assert_eq!(statement["month"], "2027-02");
    assert_eq!(statement["time_zone"], "Europe/Berlin");
    assert_eq!(balance(&statement, "sales"), [-18_000, 10_500, 2_000, -9_500]);
    assert_eq!(balance(&statement, "cash"), [5_000, 2_000, 0, 7_000]);
    assert_eq!(balance(&statement, "owed"), [0, 0, 5_000, -5_000]);
    assert_eq!(balance(&statement, "chargebacks"), [0, 5_000, 0, 5_000]);
    let books = &statement["currencies"][0];
    assert_eq!(books["tills"][0]["closing"], 7_000);
    assert_eq!(books["tax"].as_array().map(Vec::len), Some(1), "{books}");
    let tax = &books["tax"][0];
    assert_eq!((&tax["rate"], &tax["gross"]), (&json!(1900), &json!(-8_500)));
}

#[tokio::test]
async fn only_roles_that_handle_money_read_the_statement() {
    let server = TestServer::start().await;
    let season = january(&server).await;
    let olga = february(&server, &season).await;
    name(&server, &olga, "Old Theatre").await;
    let csv = format!("{STATEMENT}?month=2027-02&format=csv");
    for (role, handles_money) in [("box_office", true), ("gate", false), ("numbers", false)] {
        let email = format!("{role}@example.org");
        invite(&server, &olga, &email, role).await;
        let member = organizer(&server, &email).await;
        let debts = server.get("/api/v1/organizer/debts", &member).await;
        assert_eq!(debts.expect(200)["debts"] != json!([]), handles_money);
        let file = server.get(&csv, &member).await;
        if !handles_money {
            file.refused(403, "ROLE_MISSING");
            continue;
        }
        assert_eq!(file.status, 200);
        let file = String::from_utf8_lossy(&file.bytes);
        let owed = "account,owed,,,EUR,0.00,0.00,50.00,-50.00,,,\r\n";
        for line in [owed, "\ntill,cash,", "\ndebt,owed,"] {
            assert!(file.contains(line), "{file}");
        }
    }
    let workbook = server.get(&format!("{STATEMENT}?format=xlsx"), &olga).await;
    assert_eq!(
        workbook.header("content-disposition"),
        "attachment; filename=\"statement-2027-02.xlsx\""
    );

    let otto = server.token("otto", "organizer").await;
    let other = server.get(STATEMENT, &otto).await.expect(200);
    assert_eq!(other["currencies"], json!([]));
    let ann = server.token("ann", "buyer").await;
    server.get(STATEMENT, &ann).await.refused(403, "FORBIDDEN");
    for (query, field) in [("month=2027-13", "month"), ("format=pdf", "format")] {
        let refused = server.get(&format!("{STATEMENT}?{query}"), &olga).await;
        assert_eq!(refused.refused(400, "QUERY_INVALID")["field"], field);
    }
}
