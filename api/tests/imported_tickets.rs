//! Goal: a house can change systems in the middle of a season. Method: the list of another system is imported, and people come with
//! its codes.

use axum::body::Body;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

use crate::gate::Evening;

const LIST: &str = "Ticketcode;Name;Block;Reihe;Platz;Status\n\
    tk-0047;Zoe Adams;Parkett;F;12;bezahlt\nTK-0048;Bo Young;Parkett;F;13;bezahlt\nTK-0049;Cy Best;;;;storniert\n";

async fn import(evening: &Evening, query: &str, list: &str) -> Answer {
    let path = format!("/api/v1/events/{}/imported-tickets{query}", evening.event);
    let upload = request("POST", &path, &evening.organizer).body(Body::from(list.to_owned()));
    evening.server.send(upload.expect("a request")).await
}

#[tokio::test]
async fn a_ticket_of_another_system_admits_once() {
    let evening = Evening::new().await;
    let checked = import(&evening, "?check=true", LIST).await.expect(200);
    assert_eq!(
        (&checked["valid"], &checked["void"]),
        (&json!(2), &json!(1))
    );
    let (north, south) = (evening.phone("North").await, evening.phone("South").await);
    let scan = async |phone: &str, id, code: &str| evening.scan(phone, id, code, json!({})).await;
    assert_eq!(scan(&north, 1, "TK-0047").await["result"], "unknown");

    // The organizer imports the list, and a newer one of the same system.
    import(&evening, "", LIST).await.expect(201);
    let newer = LIST.replace(
        "Bo Young;Parkett;F;13;bezahlt",
        "Bo Young;Parkett;F;13;erstattet",
    );
    let answer = import(&evening, "", &newer).await.expect(201);
    assert_eq!((&answer["valid"], &answer["void"]), (&json!(1), &json!(2)));

    let first = scan(&north, 2, "TK-0047").await;
    // This hall has no part with that name, so it belongs to the seat.
    let shown = ["result", "seat", "name"].map(|field| first[field].clone());
    assert_eq!(
        shown,
        ["admitted", "Parkett F 12", "Zoe Adams"].map(Value::from)
    );
    // Typed by hand at another door.
    let copy = scan(&south, 3, "tk 0047").await;
    assert_eq!(
        (&copy["result"], &copy["first_door"]),
        (&json!("already_in"), &json!("North"))
    );
    for (id, code) in [(4, "TK-0048"), (5, "TK-0049")] {
        assert_eq!(scan(&south, id, code).await["result"], "void", "{code}");
    }

    // The list is made for all doors of some seconds.
    evening.server.backend.advance(10_000);
    let loaded = gate(&evening, &north, "tickets").await;
    assert_eq!(loaded["count"], 5);
    let path = format!("/api/v1/events/{}/attendance", evening.event);
    let attendance = evening
        .server
        .get(&path, &evening.organizer)
        .await
        .expect(200);
    assert_eq!(
        (&attendance["tickets"], &attendance["missing"]),
        (&json!(3), &json!(2))
    );

    let path = format!("/api/v1/events/{}/imported-tickets", evening.event);
    evening
        .server
        .delete(&path, &evening.organizer)
        .await
        .expect(204);
    let forgotten = scan(&south, 6, "TK-0047").await;
    assert_eq!(
        (&forgotten["result"], &forgotten["name"]),
        (&json!("void"), &Value::Null)
    );
}

#[tokio::test]
async fn a_retail_barcode_admits_once_with_and_without_its_leading_zero() {
    let evening = Evening::new().await;
    let list =
        "Barcode,Name\n0412345678903,Ada Quill\n512345678900,Ben Orr\n0612345678907,Cy Best\n";
    import(&evening, "", list).await.expect(201);
    let newer =
        "Barcode,Name,Status\n412345678903,Ada Quill,valid\n612345678907,Cy Best,cancelled\n";
    import(&evening, "", newer).await.expect(201);
    let north = evening.phone("North").await;
    let scans = [
        ("412345678903", "admitted"),
        ("0412345678903", "already_in"),
        ("0512345678900", "admitted"),
        ("12345678900", "unknown"),
        ("0612345678907", "void"),
    ];
    for (id, (code, result)) in (1..).zip(scans) {
        let answer = evening.scan(&north, id, code, json!({})).await;
        assert_eq!(answer["result"], result, "{code}");
    }
}

#[tokio::test]
async fn a_list_is_refused_only_if_it_would_be_misread() {
    let evening = Evening::new().await;
    let matches = "Barcode,Match,Section,Row,Seat\nM-1,Reds v Blues,North,A,1\nM-2,Reds v Blues,North,A,2\nM-3,Reds v Greens,North,A,1\n";
    let opponents = matches.replace("Reds v ", "");
    for (list, fault) in [(matches, "several_dates"), (&*opponents, "seats_in_groups")] {
        let refusal = import(&evening, "", list)
            .await
            .refused(422, "TICKET_LIST_INVALID");
        assert_eq!(refusal["preview"]["faults"][0]["code"], fault);
    }
    let chosen = import(&evening, "?valid=2:blues&void=2:greens", &opponents)
        .await
        .expect(201);
    assert_eq!([&chosen["valid"], &chosen["void"]], [2, 1]);

    // `Bär` is a word of headings, and nothing shows that the last column matters.
    let list = "Reference;Name;Origin\nR-801;Ada Quill;Shop\nR-802;Ben Orr;Shop\nR-803;Urs Bär;Club\nR-804;Cy Dunn;Club\n";
    let imported = import(&evening, "", list).await.expect(201);
    assert_eq!(imported["valid"], 4);
    assert_eq!(
        imported["preview"]["questions"][0]["code"],
        "column_unclear"
    );
    assert!(
        text(&imported["notes"][0]).contains("`Origin`"),
        "{imported}"
    );
    let phone = evening.phone("North").await;
    for (id, code, result) in [
        (1, "M-1", "admitted"),
        (2, "M-3", "void"),
        (3, "R-801", "admitted"),
    ] {
        assert_eq!(
            evening.scan(&phone, id, code, json!({})).await["result"],
            result
        );
    }
}

#[tokio::test]
async fn only_the_organizer_imports_tickets_and_sees_who_is_expected() {
    let evening = Evening::new().await;
    let wrong = import(&evening, "", "name\nAda\nBo\n").await;
    let wrong = wrong.refused(422, "TICKET_LIST_INVALID");
    assert!(
        text(&wrong["detail"]).contains("the first line is: name"),
        "{wrong}"
    );
    let door = evening.phone("North").await;
    for path in ["attendees", "imported-tickets"] {
        let path = format!("/api/v1/events/{}/{path}", evening.event);
        let answer = match path.ends_with("attendees") {
            true => evening.server.get(&path, &door).await,
            false => {
                evening
                    .server
                    .post(&path, &door, json!({"tickets": []}))
                    .await
            }
        };
        answer.refused(403, "FORBIDDEN");
    }
}

/// For the evening on which nothing else works.
#[tokio::test]
async fn the_list_for_the_door_is_ordered_by_last_names_and_can_be_printed() {
    let evening = Evening::new().await;
    import(&evening, "", LIST).await.expect(201);
    let path = format!("/api/v1/events/{}/attendees", evening.event);
    let list = evening
        .server
        .get(&path, &evening.organizer)
        .await
        .expect(200);
    let attendees = list["attendees"].as_array().expect("attendees").iter();
    let named: Vec<&str> = attendees
        .filter(|attendee| attendee["order_id"].is_null())
        .map(|attendee| text(&attendee["name"]))
        .collect();
    assert_eq!(named, ["Zoe Adams", "Bo Young"]);
    let csv = evening
        .server
        .get(&format!("{path}?format=en"), &evening.organizer)
        .await;
    assert!(csv.header("content-disposition").contains("attendees.csv"));
    let csv = String::from_utf8_lossy(&csv.bytes).into_owned();
    assert!(csv.contains("Zoe Adams,Parkett F 12,,,0047,,"), "{csv}");
    let workbook = evening
        .server
        .get(&format!("{path}?format=xlsx"), &evening.organizer)
        .await;
    assert!(workbook.bytes.starts_with(b"PK"));
    let unknown = evening
        .server
        .get(&format!("{path}?format=pdf"), &evening.organizer)
        .await;
    unknown.refused(400, "QUERY_INVALID");
}

#[tokio::test]
async fn a_door_finds_people_by_name_and_seat() {
    let evening = Evening::new().await;
    import(&evening, "", LIST).await.expect(201);
    let more = "code,name,row,seat\nMORE-1,林芳,12,3\nMORE-2,Eva Łęcka,31,2\nMORE-3,Cy Möller,3,12\nMORE-4,Di Äller,3,1\n";
    let imported = import(&evening, "", more).await.expect(201);
    assert!(imported["notes"].to_string().contains("hand scanner"));
    let phone = evening.phone("North").await;
    assert_eq!(
        gate(&evening, &phone, "event").await["has_imported_tickets"],
        true
    );
    let found = async |text: &str| gate(&evening, &phone, &format!("search?text={text}")).await;
    let zoe = found("ada%20ZO").await;
    assert_eq!(zoe["tickets"].as_array().map(Vec::len), Some(1), "{zoe}");
    let code = text(&zoe["tickets"][0]["code"]);
    assert_eq!(
        evening.scan(&phone, 1, code, json!({})).await["result"],
        "admitted"
    );
    assert_eq!(found("zoe%20young").await["tickets"], json!([]));
    // The ticket was cancelled.
    assert_eq!(found("best").await["tickets"], json!([]));
    let short = evening
        .server
        .get("/api/v1/gate/search?text=z", &phone)
        .await;
    short.refused(422, "FIELD_INVALID");
    for (wanted, names) in [
        ("%E6%9E%97%E8%8A%B3", &["林芳"][..]),
        ("bo", &["Bo Young"]),
        ("zo", &[]),
        ("lecka", &["Eva Łęcka"]),
        ("moller", &["Cy Möller"]),
        ("moeller", &["Cy Möller"]),
        ("ller", &["Di Äller", "Cy Möller"]),
        ("f12", &["Zoe Adams"]),
        ("row%203,%20seat%2012", &["Cy Möller"]),
    ] {
        let answer = found(wanted).await;
        let tickets = answer["tickets"].as_array().expect("tickets").iter();
        let named: Vec<_> = tickets.map(|ticket| text(&ticket["name"])).collect();
        assert_eq!(named, names, "{wanted}");
    }
}

#[tokio::test]
async fn a_door_finds_a_ticket_by_its_buyer() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| event["about"] = json!({"questions": [{"kind": "name"}]}))
        .await;
    let ann = server.sign_in("ann@example.org").await;
    server
        .patch("/api/v1/me", &ann, json!({"name": "Ann Duarte"}))
        .await
        .expect(200);
    let want = json!({"event_id": event, "seat_ids": ["A-2-5"]});
    let order = server
        .post("/api/v1/seats/reserve", &ann, want)
        .await
        .expect(201);
    let [answers, pay] =
        ["answers", "pay"].map(|end| format!("/api/v1/orders/{}/{end}", text(&order["order_id"])));
    let asked = server.get(&answers, &ann).await.expect(200);
    let question = text(&asked["questions"][0]["id"]);
    server
        .patch(&answers, &ann, json!({"tickets": [{question: "Ben Ost"}]}))
        .await
        .expect(200);
    server
        .post(&pay, &ann, json!({"payment_method": "pm_ok"}))
        .await
        .expect(200);

    let search = format!("/api/v1/gate/search?event_id={event}&text=duarte");
    let olga = server.token("olga", "organizer").await;
    let found = server.get(&search, &olga).await.expect(200);
    assert_eq!(found["tickets"][0]["name"], "Ben Ost");
    assert_eq!(found["tickets"][0]["buyer"], "Ann Duarte");
}

async fn gate(evening: &Evening, phone: &str, path: &str) -> Value {
    let path = format!("/api/v1/gate/{path}");
    evening.server.get(&path, phone).await.expect(200)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
