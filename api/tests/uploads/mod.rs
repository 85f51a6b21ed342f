//! Goal: every upload and list is counted before it is allocated or compared.
//!
//! Method: each refusal has to name the limit that was counted, so it cannot be the result of reading everything.

mod as_files;
mod budget;
mod files;

use axum::body::Body;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, example, request};

const CHARTS: &str = "/api/v1/charts";

async fn upload(server: &TestServer, path: &str, token: &str, file: Vec<u8>) -> Answer {
    let request = request("POST", path, token).body(Body::from(file));
    server.send(request.expect("a request")).await
}

fn plan() -> Value {
    json!({
        "usher_chart": 1, "name": "Barn", "size": [900, 900], "focus": [400, 50], "categories": [{"key": "A", "name": "All"}],
        "blocks": [{"name": "Stalls", "rows": [{"label": "A", "at": [[400, 400], [460, 400]], "category": "A"}]}],
    })
}

fn event_in(chart: &Value) -> Value {
    let mut event = example();
    (event["sections"], event["chart"], event["prices"]) = (Value::Null, chart.clone(), json!({"A": 100}));
    event
}

#[tokio::test]
async fn files_that_expand_are_refused_by_a_count() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let tickets = format!("/api/v1/events/{event}/imported-tickets");
    let tables = files::tables();
    let routes = [
        (CHARTS, [tables.clone(), files::plans()].concat()),
        (&*tickets, [tables, files::ticket_lists()].concat()),
        ("/api/v1/pictures", files::pictures()),
    ];
    for (path, files) in routes {
        for (name, file, expected) in files {
            let refusal = upload(&server, path, &olga, file).await.expect(422);
            let detail = refusal["detail"].as_str().unwrap_or_default();
            assert!(detail.contains(expected), "{name} at {path}: {detail}");
        }
    }
}

#[tokio::test]
async fn cover_sheets_and_unused_dates_are_skipped_in_every_kind_of_list() {
    let server = TestServer::start().await;
    let event = format!("/api/v1/events/{}", server.event(|_| ()).await);
    let olga = server.token("olga", "organizer").await;
    let send = async |path: &str, sheets: &[&str]| upload(&server, path, &olga, files::with_sheets(sheets)).await;
    let cover = "Ticket codes\nName,First night\nSaved,2026-11-02";
    let list = "Barcode,Name,Row,Seat,Cancelled on\nTK-1,Ada,A,1\nTK-2,Ben,A,2,2026-11-01";
    send(&format!("{CHARTS}?check=true&name=Barn"), &[cover, list])
        .await
        .expect(200);
    let read = send(&format!("{event}/guest-list/preview"), &[cover, list]).await;
    assert_eq!(read.expect(200)["guests"], json!([{"name": "Ada"}]));
    let path = format!("{event}/imported-tickets?check=true&accept_seats=true");
    let read = send(&path, &[cover, list]).await.expect(200);
    assert_eq!([&read["valid"], &read["void"]], [1, 1]);

    let two = [cover, list, "Barcode\nTK-3"];
    let refusal = send(&path, &two).await.expect(422);
    assert_eq!(refusal["preview"]["faults"][0]["value"], "S2, S3");
    let read = send(&format!("{path}&sheet=3"), &two).await.expect(200);
    assert_eq!(read["first"]["code"], "TK-3");
}

#[tokio::test]
async fn ods_xls_and_html_are_read_in_every_kind_of_list() {
    let server = TestServer::start().await;
    let event = format!("/api/v1/events/{}", server.event(|_| ()).await);
    let olga = server.token("olga", "organizer").await;
    let lines = [
        ["Barcode", "Name", "Row", "Seat"],
        ["TK-1", "Ada Quill", "A", "1"],
        ["TK-2", "Ben Orr", "A", "2"],
    ];
    let rows = |row: &str, cell: &str, inner: &str| {
        let cells = |line: [&str; 4]| {
            line.map(|text| format!("<{cell}><{inner}>{text}</{inner}></{cell}>"))
                .concat()
        };
        lines.map(|line| format!("<{row}>{}</{row}>", cells(line))).concat()
    };
    // The records of a sheet: its start, a label for each cell, and its end.
    let mut xls = vec![9, 8, 4, 0, 0, 0, 0x10, 0];
    for (line, cells) in (0..).zip(lines) {
        for (column, text) in (0..).zip(cells) {
            let length = text.len() as u8;
            xls.extend([4, 2, 8 + length, 0, line, 0, column, 0, 0, 0, length, 0]);
            xls.extend(text.bytes());
        }
    }
    xls.extend([10, 0, 0, 0]);
    let ods = files::open_document(&rows("table:table-row", "table:table-cell", "text:p"));
    let html = format!("<html><body><table>{}</table></body></html>", rows("tr", "td", "b"));
    for file in [ods, xls, html.into()] {
        let send = async |path: &str| upload(&server, path, &olga, file.clone()).await.expect(200);
        send(&format!("{CHARTS}?check=true&name=Barn")).await;
        let read = send(&format!("{event}/guest-list/preview")).await;
        assert_eq!(read["guests"], json!([{"name": "Ada Quill"}, {"name": "Ben Orr"}]));
        let read = send(&format!("{event}/imported-tickets?check=true&accept_seats=true")).await;
        assert_eq!(read["valid"], 2);
        assert_eq!(read["first"]["code"], "TK-1");
    }
    let path = format!("{event}/imported-tickets");
    let refusal = upload(&server, &path, &olga, b"<html><p>Sign in</p></html>".to_vec()).await;
    assert_eq!(
        refusal.expect(422)["preview"]["faults"][0]["cause"]["code"],
        "markup_without_table"
    );
}

#[tokio::test]
async fn a_guest_list_that_would_be_misread_gives_no_guests() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let by_table = files::with_sheets(&["Guest\nTable 1\nAda Quill\nBen Orr\nTable 2\nCy Dunn"]);
    let replies = b"Name,RSVP,Guests\nAda Quill,Yes,\nBen Orr,Yes,1\nCy Dunn,Yes,2\n".to_vec();
    let two_sheets = files::with_sheets(&["Name,Tickets\nAda Quill,2", "Name,Tickets\nBen Orr,1"]);
    for (file, fault, answer, tickets) in [
        (by_table, "guest_unclear", "void=numbered", 3),
        (replies, "quantity_unclear", "columns=3:companions", 6),
        (two_sheets, "sheet_ambiguous", "sheet=2", 1),
        (
            b"Ada and Ben Quill".to_vec(),
            "party_unclear",
            "tickets=2:ada%20and%20ben%20quill",
            2,
        ),
    ] {
        let path = format!("/api/v1/events/{event}/guest-list/preview");
        let read = upload(&server, &path, &olga, file.clone()).await.expect(200);
        assert_eq!(read["guests"], json!([]));
        assert_eq!(read["preview"]["faults"][0]["code"], fault);
        let read = upload(&server, &format!("{path}?{answer}"), &olga, file)
            .await
            .expect(200);
        let guests = read["guests"].as_array().expect("guests").iter();
        let counts = guests.map(|guest| guest["quantity"].as_u64().unwrap_or(1));
        assert_eq!(counts.sum::<u64>(), tickets, "{read}");
    }
}

#[tokio::test]
async fn struck_through_tickets_need_a_decision() {
    const STYLES: &str = r#"<styleSheet><fonts><font><strike val="0"/></font><font><strike/></font></fonts>
        <cellXfs><xf numFmtId="0" fontId="0"/><xf numFmtId="0" fontId="1" applyFont="1"/></cellXfs></styleSheet>"#;
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let rows = [(0, "Barcode"), (0, "TK-1"), (1, "TK-2")]
        .map(|(style, text)| format!(r#"<row><c s="{style}" t="inlineStr"><is><t>{text}</t></is></c></row>"#));
    let file = files::workbook(&rows.concat(), 1, &[("xl/styles.xml", STYLES)]);
    let path = format!("/api/v1/events/{event}/imported-tickets?check=true");
    let refusal = upload(&server, &path, &olga, file.clone()).await.expect(422);
    assert_eq!(refusal["preview"]["faults"][0]["code"], "struck_through");
    let read = upload(&server, &format!("{path}&void=struck"), &olga, file)
        .await
        .expect(200);
    assert_eq!([&read["valid"], &read["void"]], [1, 1]);
}

/// The grid from A1 to the last cell of a sheet has 17 billion cells.
#[tokio::test]
async fn a_far_cell_of_a_workbook_takes_no_memory() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let cell = |at: &str, text: &str| format!(r#"<row><c r="{at}" t="inlineStr"><is><t>{text}</t></is></c></row>"#);
    let rows = [cell("A1", "code"), cell("A2", "ABC-123"), cell("XFD1048576", "note")].concat();
    let path = format!("/api/v1/events/{event}/imported-tickets?check=true");
    let read = upload(&server, &path, &olga, files::workbook(&rows, 1, &[]))
        .await
        .expect(200);
    assert_eq!(read["valid"], 1);
    assert!(read["notes"].to_string().contains("1048576"), "{read}");
}

#[tokio::test]
async fn long_lists_are_refused_by_their_length() {
    let server = TestServer::start().await;
    let event = server.event(|event| event["spread"] = json!(1)).await;
    let olga = server.token("olga", "organizer").await;
    let own = format!("/api/v1/events/{event}");
    let texts = |count: usize| json!((0..count).map(|at| at.to_string()).collect::<Vec<_>>());
    let question = json!({"kind": "choice", "text": "Which?", "options": texts(30_000)});
    for (change, field) in [
        (
            json!({"about": {"questions": [question]}}),
            "about.questions[0].options",
        ),
        (json!({"sections": vec![json!({"name": "A"}); 2_001]}), "sections"),
    ] {
        let refusal = server.patch(&own, &olga, change).await.expect(422);
        assert_eq!(refusal["field"], field);
    }
    for field in ["seats", "categories"] {
        let voucher = json!({"name": "Press", "code": "PRESS", field: texts(5_001)});
        let refusal = server.post(&format!("{own}/vouchers"), &olga, voucher).await;
        assert_eq!(refusal.expect(422)["field"], field);
    }
    let chart = server.post(CHARTS, &olga, plan()).await.expect(201);
    let mut held_back = event_in(&chart["chart_id"]);
    held_back["held_back"] = json!([{"block": "Stalls", "seats": vec![""; 150_001]}]);
    let refusal = server.post("/api/v1/events", &olga, held_back).await;
    assert_eq!(refusal.expect(422)["field"], "held_back");

    let objects = format!(r#"{{"sections":[{}{{}}]}}"#, "{},".repeat(100_000));
    let refusal = upload(&server, "/api/v1/events", &olga, objects.into()).await;
    refusal.refused(413, "BODY_TOO_LARGE");
}

#[tokio::test]
async fn a_house_neither_sees_nor_pins_the_unpublished_hall_of_another_one() {
    let server = TestServer::start().await;
    let (olga, otto) = (
        server.token("olga", "organizer").await,
        server.token("otto", "organizer").await,
    );
    let listed = async |query: &str, token: &str| {
        let list = server.get(&format!("{CHARTS}{query}"), token).await.expect(200);
        list["charts"].as_array().expect("a list").len()
    };
    let chart = server.post(CHARTS, &olga, plan()).await.expect(201);
    let own = format!("{CHARTS}/{}", chart["chart_id"].as_str().expect("an id"));
    assert_eq!((listed("", &olga).await, listed("", &otto).await), (1, 0));
    server.delete(&own, &otto).await.refused(403, "FORBIDDEN");

    // The other house has the same file, and later an event in that hall.
    server.post(CHARTS, &otto, plan()).await.expect(201);
    assert_eq!(listed("?own=true", &otto).await, 1);
    server.delete(&own, &otto).await.expect(204);
    assert_eq!((listed("", &olga).await, listed("", &otto).await), (1, 0));
    server
        .post("/api/v1/events", &otto, event_in(&chart["chart_id"]))
        .await
        .expect(201);
    server.delete(&own, &olga).await.expect(204);
    assert_eq!(listed("?own=true", &olga).await, 0);
    server.get(&own, "").await.expect(200);
    assert_eq!(server.delete(&own, &otto).await.error(), "DOCUMENT_IN_USE");
}

#[tokio::test]
async fn only_a_listed_event_shows_its_hall_to_other_houses() {
    let server = TestServer::start().await;
    let (olga, oda) = (
        server.token("olga", "organizer").await,
        server.token("oda", "organizer").await,
    );
    let listed = async |token: &str| {
        let list = server.get(CHARTS, token).await.expect(200);
        list["charts"].as_array().expect("a list").len()
    };
    let chart = server.post(CHARTS, &olga, plan()).await.expect(201);
    let event = server.event(|event| *event = event_in(&chart["chart_id"])).await;
    assert_eq!(listed(&oda).await, 1);
    let (path, hide) = (format!("/api/v1/events/{event}"), json!({"about": {"unlisted": true}}));
    server.patch(&path, &olga, hide).await.expect(200);
    assert_eq!((listed(&olga).await, listed(&oda).await), (1, 0));
    server.archive(&event).await;
    assert_eq!((listed(&olga).await, listed(&oda).await), (1, 0));
}
