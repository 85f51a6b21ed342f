//! Seats have one name from the checkout to the ticket, in the mail, in print and in the calendar.

use std::io::Write;
use std::process::{Command, Stdio};

use charts::halls::Example;
use serde_json::{Map, Value, json};
use test_programs::debian;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::shop;
use crate::signin::code;

/// An event in the example theatre, with one price for all categories.
pub async fn event_in_theatre(server: &TestServer, change: impl FnOnce(&mut Value)) -> String {
    let olga = server.token("olga", "organizer").await;
    let plan = Example::Theatre.chart();
    let categories = plan.categories.iter();
    let prices: Map<String, Value> = categories
        .map(|category| (category.key.clone(), json!(5_000)))
        .collect();
    let plan = serde_json::to_value(&plan).expect("texts and numbers are JSON");
    let stored = server.post("/api/v1/charts", &olga, plan).await.expect(201);
    let in_hall = |event: &mut Value| {
        event.as_object_mut().expect("an object").remove("sections");
        event["chart"] = stored["chart_id"].clone();
        event["prices"] = Value::Object(prices);
        change(event);
    };
    server.event(in_hall).await
}

/// Buys these seats. Returns the tickets and the browser, in which a person has signed in with an address.
async fn sign_in_and_buy(server: &TestServer, event: &str, seats: [&str; 2]) -> (Browser, Page) {
    let mut ann = Browser::new(shop(server, None));
    let page = ann.open("/signin").await;
    let address = [("email", "ann@example.org")];
    let page = ann.press(&page, "Send me a code", &address).await;
    let code = code(server).await;
    ann.press(&page, "Sign in", &[("code", &code)]).await;
    let page = ann.open(&format!("/e/{event}/seats")).await;
    let seats = seats.map(|seat| ("seat", seat));
    let checkout = ann.press(&page, "Reserve seats", &seats).await;
    let tickets = ann.press(&checkout, "Pay €100", &[]).await;
    tickets.has("Your tickets are confirmed");
    (ann, tickets)
}

/// The text of a PDF; `None` if the program that reads it cannot be installed.
pub fn printed(pdf: &[u8]) -> Option<String> {
    let mut reader = Command::new(debian("pdftotext", "poppler-utils")?)
        .args(["-", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("pdftotext starts");
    let mut input = reader.stdin.take().expect("a pipe");
    input.write_all(pdf).expect("pdftotext reads");
    drop(input);
    let printed = reader.wait_with_output().expect("pdftotext ends").stdout;
    Some(String::from_utf8(printed).expect("UTF-8"))
}

#[tokio::test]
async fn a_seat_has_the_same_name_on_the_ticket_in_the_mail_in_print_and_in_the_calendar() {
    for (hall, seats, chair, name) in [
        (true, ["Stalls A-6-9", "Stalls A-6-10"], "F 16", "Stalls F 16"),
        (false, ["C-2-3", "C-2-4"], "Row 2, Seat 3", "C, Row 2, Seat 3"),
    ] {
        let server = TestServer::start().await;
        let dated = |event: &mut Value| event["about"] = json!({"starts_at": "2030-12-18T19:30:00Z"});
        let event = if hall {
            event_in_theatre(&server, dated).await
        } else {
            server.event(dated).await
        };
        let (mut ann, tickets) = sign_in_and_buy(&server, &event, seats).await;
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        // The ticket page has block, row and seat as separate labels.
        assert!(
            words(&tickets.text()).contains(&name.replace(',', "")),
            "{}",
            tickets.text()
        );

        let mails = server.get("/dev/mails", "").await.expect(200);
        let mails = mails["mails"].as_array().expect("mails").iter();
        let mail = mails.map(|mail| mail["text"].as_str().expect("a text"));
        let mail: String = mail.filter(|text| text.contains("You paid")).collect();
        assert!(mail.contains(&format!("\n{name}")), "{mail}");

        let calendar = ann.open(&format!("{}/event.ics", tickets.path)).await;
        let calendar = calendar.html.replace("\r\n ", "").replace("\\,", ",");
        assert!(calendar.contains(name), "{calendar}");

        let order = tickets.path.replace("/o/", "/api/v1/orders/");
        let session = &ann.cookies["usher_session"];
        let pdf = server.get(&format!("{order}/tickets.pdf"), session).await;
        let Some(printed) = printed(&pdf.bytes) else {
            return;
        };
        assert!(words(&printed).contains(chair), "{printed}");
        // Whoever types the code at the door reads it in one line.
        let codes = tickets.html.split("<p class=\"short-code\">").skip(1);
        let codes = codes.map(|rest| rest.split('<').next().expect("a code"));
        for code in codes {
            assert!(printed.lines().any(|line| line == code), "{code}: {printed}");
        }
    }
}

#[tokio::test]
async fn long_return_conditions_are_printed_in_full() {
    let server = TestServer::start().await;
    let rules = "Tickets can be returned until the day before. ".repeat(60) + "Except on Sundays.";
    let about = json!({ "refund_rules": rules });
    let event = server.event(|event| event["about"] = about).await;
    let (ann, tickets) = sign_in_and_buy(&server, &event, ["C-2-3", "C-2-4"]).await;
    let order = tickets.path.replace("/o/", "/api/v1/orders/");
    let session = &ann.cookies["usher_session"];
    let pdf = server.get(&format!("{order}/tickets.pdf"), session).await;
    let Some(printed) = printed(&pdf.bytes) else {
        return;
    };
    let printed = printed.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(printed.contains("Continued on page 3."), "{printed}");
    assert!(printed.contains(&rules), "{printed}");
}
