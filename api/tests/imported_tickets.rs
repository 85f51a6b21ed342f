//! Goal: a house can change systems in the middle of a season. Method: the list of another system is imported, and
//! people come with its codes.

use axum::body::Body;
use base::keys::code::ShortCode;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::backend::Backend;
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, request};

use crate::gate::Evening;

const LIST: &str = "Ticketcode;Name;Block;Reihe;Platz;Status\n\
    tk-0047;Zoe Adams;Parkett;F;12;bezahlt\nTK-0048;Bo Young;Parkett;F;13;bezahlt\nTK-0049;Cy Best;;;;storniert\n";

/// The hall lacks the seats of [`LIST`].
const ANYWAY: &str = "?accept_seats=true";

async fn import(evening: &Evening, query: &str, list: &str) -> Answer {
    let path = format!("/api/v1/events/{}/imported-tickets{query}", evening.event);
    let upload = request("POST", &path, &evening.organizer).body(Body::from(list.to_owned()));
    evening.server.send(upload.expect("a request")).await
}

#[tokio::test]
async fn a_ticket_of_another_system_admits_once() {
    let evening = Evening::new().await;
    let checked = import(&evening, "?check=true&accept_seats=true", LIST)
        .await
        .expect(200);
    assert_eq!((&checked["valid"], &checked["void"]), (&json!(2), &json!(1)));
    let (north, south) = (evening.phone("North").await, evening.phone("South").await);
    let scan = async |phone: &str, id, code: &str| evening.scan(phone, id, code, json!({})).await;
    assert_eq!(scan(&north, 1, "TK-0047").await["result"], "unknown");

    // The organizer imports the list, and a newer one of the same system.
    import(&evening, ANYWAY, LIST).await.expect(201);
    let newer = LIST.replace("Bo Young;Parkett;F;13;bezahlt", "Bo Young;Parkett;F;13;erstattet");
    let answer = import(&evening, "", &newer).await.expect(201);
    assert_eq!((&answer["valid"], &answer["void"]), (&json!(1), &json!(2)));

    let first = scan(&north, 2, "TK-0047").await;
    // This hall has no part with that name, so it belongs to the seat.
    let shown = ["result", "seat", "name"].map(|field| first[field].clone());
    assert_eq!(shown, ["admitted", "Parkett F 12", "Zoe Adams"].map(Value::from));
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
    // A lost phone could guess this code.
    assert_eq!(offline_details(&loaded, "TK-0047"), "Parkett F 12\n\n\n");
    let path = format!("/api/v1/events/{}/attendance", evening.event);
    let attendance = evening.server.get(&path, &evening.organizer).await.expect(200);
    assert_eq!((&attendance["tickets"], &attendance["missing"]), (&json!(3), &json!(2)));

    let path = format!("/api/v1/events/{}/imported-tickets", evening.event);
    evening.server.delete(&path, &evening.organizer).await.expect(204);
    let forgotten = scan(&south, 6, "TK-0047").await;
    assert_eq!(
        (&forgotten["result"], &forgotten["name"]),
        (&json!("void"), &Value::Null)
    );
}

#[tokio::test]
async fn a_retail_barcode_admits_once_with_and_without_its_leading_zero() {
    let evening = Evening::new().await;
    let list = "Barcode,Name\n0412345678903,Ada Quill\n512345678900,Ben Orr\n0612345678907,Cy Best\n";
    import(&evening, "", list).await.expect(201);
    let newer = "Barcode,Name,Status\n412345678903,Ada Quill,valid\n612345678907,Cy Best,cancelled\n";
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
        let refusal = import(&evening, "", list).await.refused(422, "TICKET_LIST_INVALID");
        assert_eq!(refusal["preview"]["faults"][0]["code"], fault);
    }
    let chosen = import(&evening, "?valid=2:blues&void=2:greens&accept_seats=true", &opponents)
        .await
        .expect(201);
    assert_eq!([&chosen["valid"], &chosen["void"]], [2, 1]);

    // `Bär` is a word of headings, and nothing shows that the last column matters.
    let list =
        "Reference;Name;Origin\nR-801;Ada Quill;Shop\nR-802;Ben Orr;Shop\nR-803;Urs Bär;Club\nR-804;Cy Dunn;Club\n";
    let refusal = import(&evening, "", list).await;
    let refusal = refusal.refused(422, "TICKET_LIST_INVALID");
    assert_eq!(refusal["preview"]["questions"][0]["code"], "column_unclear");
    let imported = import(&evening, "?columns=3:ignore", list).await;
    assert_eq!(imported.expect(201)["valid"], 4);

    // Only the line with the note waits for an answer.
    let noted = "Barcode,Name,Note\nN-1,Ada Quill,\nN-2,Ben Orr,\nN-3,Cy Dunn,can't come\n";
    let imported = import(&evening, "", noted).await.expect(201);
    assert_eq!([&imported["valid"], &imported["doubtful"]], [2, 1]);
    let phone = evening.phone("North").await;
    for (id, code, result) in [
        (1, "M-1", "admitted"),
        (2, "M-3", "void"),
        (3, "R-801", "admitted"),
        (4, "N-1", "admitted"),
        (5, "N-3", "unknown"),
    ] {
        assert_eq!(evening.scan(&phone, id, code, json!({})).await["result"], result);
    }
}

#[tokio::test]
async fn doubtful_guests_are_left_out_until_the_query_answers() {
    let evening = Evening::new().await;
    let preview = async |query: &str, list: &str| {
        let path = format!("/api/v1/events/{}/guest-list/preview{query}", evening.event);
        let upload = request("POST", &path, &evening.organizer).body(Body::from(list.to_owned()));
        let answer = evening.server.send(upload.expect("a request")).await;
        let answer = answer.expect(200);
        json!([answer["guests"], answer["doubtful"]])
    };
    let (ada, ben) = (json!({"name": "Ada Quill"}), json!({"name": "Ben Orr"}));
    let noted = "Name,Notes\nAda Quill,aisle\nBen Orr,pulled out\n";
    assert_eq!(preview("", noted).await, json!([[ada], 1]));
    assert_eq!(preview("?void=notes", noted).await, json!([[ada], 0]));
    assert_eq!(preview("?valid=notes", noted).await, json!([[ada, ben], 0]));
    let titled = "Ada Quill\nRotary Club\nBen Orr\n";
    assert_eq!(preview("", titled).await, json!([[ada, ben], 1]));
}

#[tokio::test]
async fn an_import_takes_its_places_off_sale_and_asks_once_about_the_rest() {
    let evening = Evening::new().await;
    let (server, event) = (&evening.server, &evening.event);
    server.buy(event, &evening.buyer, ["C-1-1"]).await;
    let olga = &evening.organizer;
    let path = |tail: &str| format!("/api/v1/events/{event}{tail}");
    let seats = async |change| server.patch(&path("/seats"), olga, change).await;
    seats(json!({"block": ["A-2-5"]})).await.expect(200);
    let press = json!({"name": "Press", "code": "PRESS123", "seats": ["A-2-5"]});
    let press = server.post(&path("/vouchers"), olga, press).await;
    press.expect(201);
    let list = "Barcode,Section,Row,Seat,Status\nS-1,Block A,Row 2,05,paid\nS-2,Circle,3,4,paid\nS-3,C,1,1,paid\n\
        S-4,A,2,6,refunded\nS-5,Floor,,,paid\nS-6,Floor,,,paid\n";
    let questions = async |query: &str, list: &str| {
        let answer = import(&evening, query, list).await.expect(201);
        let questions = answer["preview"]["questions"].as_array().expect("a list");
        Value::from_iter(questions.iter().map(|it| json!([it["code"], it["value"]])))
    };
    let asked = questions("", list).await;
    assert_eq!(asked[0], json!(["seats_unmatched", "Circle 3 4"]));
    assert_eq!(asked[1][0], "seats_taken");
    import(&evening, "?sections=circle:roof", list)
        .await
        .refused(422, "FIELD_INVALID");
    // A ticket under a question is not stored, so the question returns.
    assert_eq!(questions("", list).await, asked);
    let phone = evening.phone("North").await;
    for (id, code) in [(3, "S-2"), (4, "S-3")] {
        let answer = evening.scan(&phone, id, code, json!({})).await;
        assert_eq!(answer["result"], "unknown", "{code}");
    }
    for query in ["?sections=circle:b-left&accept_seats=true", ""] {
        assert_eq!(questions(query, list).await, json!([]));
    }
    // Neither a release, nor a promo code, nor the box office sells an imported seat.
    seats(json!({"release": ["B-left-3-4"]})).await.expect(200);
    let ben = server.token("ben", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-5"], "voucher": "PRESS123"});
    let unlocked = server.post("/api/v1/seats/reserve", &ben, want).await;
    unlocked.refused(409, "SEAT_TAKEN");
    let want = json!({"event_id": event, "seat_ids": ["B-left-3-4"]});
    let counter = server.post("/api/v1/organizer/orders", olga, want).await;
    counter.refused(409, "SEAT_TAKEN");
    for (seat, status) in [("A-2-5", 409), ("B-left-3-4", 409), ("A-2-6", 201)] {
        let want = json!({"event_id": event, "seat_ids": [seat]});
        server.post("/api/v1/seats/reserve", &ben, want).await.expect(status);
    }
    let copy = json!({"copy_of": event, "starts_at": "2999-02-01T19:00:00Z"});
    let copy = server.post("/api/v1/drafts", &evening.organizer, copy).await;
    let copy = copy.expect(201).to_string();
    assert!(copy.contains("A-1-1") && !copy.contains("B-left-3-4"), "{copy}");
    assert!(copy.contains(r#""capacity":100"#), "{copy}");
    let floor = async || {
        let view = server.get(&path(""), olga).await.expect(200);
        let counts = &view["sections"][3];
        json!([counts["capacity"], counts["available"]])
    };
    assert_eq!(floor().await, json!([100, 98]));
    for (capacity, available) in [(1, 0), (2, 0), (100, 98)] {
        let change = json!({"sections": [{"name": "Floor", "capacity": capacity}]});
        server.patch(&path(""), olga, change).await.expect(200);
        assert_eq!(floor().await, json!([capacity, available]));
    }

    let newer = list.replace("S-6,Floor,,,paid\n", "");
    let asked = json!([["tickets_missing", "S-6"]]);
    assert_eq!(questions("", &newer).await, asked);
    for query in ["?void_missing=true", ""] {
        assert_eq!(questions(query, &newer).await, json!([]));
    }
    assert_eq!(floor().await, json!([100, 99]));
    for (id, code, result) in [(1, "S-5", "admitted"), (2, "S-6", "void")] {
        assert_eq!(evening.scan(&phone, id, code, json!({})).await["result"], result);
    }

    // A ticket keeps its place if a newer list names none, or one that is not found.
    let bare = "Barcode\nS-1\nS-2\nS-3\nS-5\n";
    let renamed = newer.replace("Floor", "Pit");
    for (query, list) in [("", bare), (ANYWAY, &*renamed)] {
        assert_eq!(questions(query, list).await, json!([]));
        assert_eq!(floor().await, json!([100, 99]));
    }

    // A seat has one ticket, but it can get another code or be swapped.
    let replaced = renamed.replace("S-1,", "S-7,");
    let asked = questions("?void_missing=false", &replaced).await;
    assert_eq!(asked[0][0], "seats_taken");
    let asked = json!([["tickets_missing", "S-1"]]);
    assert_eq!(questions("", &replaced).await, asked);
    let early = evening.scan(&phone, 5, "S-7", json!({})).await;
    assert_eq!(early["result"], "unknown");
    assert_eq!(questions("?void_missing=true", &replaced).await, json!([]));
    let swapped = renamed.replace("S-2,", "S-7,").replace("S-1,", "S-2,");
    let swapped = import(&evening, "?sections=circle:b-left", &swapped).await;
    let swapped = swapped.expect(201);
    assert_eq!([&swapped["valid"], &swapped["doubtful"]], [4, 0]);

    // The other system has sold one place too many.
    let lines = (0..100).map(|number| format!("F-{number:03},Floor\n"));
    let full = format!("Barcode,Section\n{}", String::from_iter(lines));
    let answer = import(&evening, "?void_missing=false", &full).await;
    let answer = answer.expect(201);
    assert_eq!([&answer["valid"], &answer["doubtful"]], [99, 1]);
    assert_eq!(floor().await, json!([100, 0]));
    let deleted = server.delete(&path("/imported-tickets"), olga).await;
    deleted.expect(204);
    assert_eq!(floor().await, json!([100, 100]));
}

#[tokio::test]
async fn a_seat_gets_no_second_ticket_while_its_first_cannot_move() {
    let evening = Evening::new().await;
    evening.server.buy(&evening.event, &evening.buyer, ["C-1-1"]).await;
    let list = |rows: &str| format!("Barcode,Section,Row,Seat,Status\nS-1,A,2,1,paid\n{rows}");
    let first = list("S-2,A,2,2,paid\nS-3,A,2,3,paid\n");
    import(&evening, "", &first).await.expect(201);
    let moved = list("S-2,C,1,1,paid\nS-3,A,2,2,paid\nS-4,A,2,3,paid\n");
    let answer = import(&evening, "", &moved).await.expect(201);
    assert_eq!([&answer["valid"], &answer["doubtful"]], [1, 3]);
    let unnamed = list("S-2,A,2,2,paid\nS-3,,,,paid\nS-4,A,2,3,paid\n");
    let answer = import(&evening, "", &unnamed).await.expect(201);
    assert_eq!([&answer["valid"], &answer["doubtful"]], [3, 1]);
}

#[tokio::test]
async fn a_standing_place_gets_no_second_ticket_while_its_first_cannot_move() {
    let evening = Evening::new().await;
    evening.server.buy(&evening.event, &evening.buyer, ["C-1-1"]).await;
    let others = String::from_iter((0..99).map(|number| format!("F-{number:03},Floor,,,paid\n")));
    let list = |rows: &str| format!("Barcode,Section,Row,Seat,Status\n{others}{rows}");
    let first = import(&evening, "", &list("F-100,Floor,,,paid\n")).await;
    assert_eq!(first.expect(201)["valid"], 100);
    let moved = list("F-100,C,1,1,paid\nF-101,Floor,,,paid\n");
    let answer = import(&evening, "", &moved).await.expect(201);
    assert_eq!([&answer["valid"], &answer["doubtful"]], [99, 2]);
}

/// A replica that lags hides the order from the comparison, as if it were placed just after it.
#[tokio::test]
async fn a_place_that_is_ordered_during_an_import_is_not_imported() {
    let seated = |name| json!({"name": name, "rows": 2, "seats_per_row": 9, "price": 1_000});
    let mut evening = Evening::new().await;
    let sections = json!(["A", "B", "C"].map(seated));
    evening.event = evening.server.event(|event| event["sections"] = sections.clone()).await;
    let backend = &evening.server.backend;
    let event = ledger::EventId(catalogue::text::parse_id(&evening.event).expect("an id"));
    let record = || evening.server.context.event(event).expect("the event");
    let shard = record().plan.sections[1].shard;
    let lag = backend.lag_later(shard, 0);
    evening.server.buy(&evening.event, &evening.buyer, ["B-1-1"]).await;
    lag();
    let catch_up = async {
        while record().details.imported.is_empty() {
            tokio::task::yield_now().await;
        }
        backend.has_caught_up(shard);
        std::future::pending::<Answer>().await
    };
    let list = "Barcode,Section,Row,Seat,Status\nS-1,A,2,1,paid\nS-2,B,1,1,paid\n";
    let first = tokio::select! {
        biased;
        answer = import(&evening, "", list) => answer,
        answer = catch_up => answer,
    };
    assert_eq!(first.error(), "VERSION_CONFLICT");
    let again = import(&evening, "", list).await.expect(201);
    assert_eq!([&again["valid"], &again["doubtful"]], [1, 1]);
}

/// A correction must not restore the capacity of the hall plan.
#[tokio::test]
async fn imported_places_in_a_hall_stay_off_sale_after_a_correction() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let outline = [[0, 0], [500, 0], [500, 500]];
    let barn = json!({
        "usher_chart": 1, "name": "Barn", "size": [1000, 1000], "focus": [500, 0], "categories": [{"key": "A", "name": "Floor"}],
        "blocks": [{"name": "Floor", "capacity": 10, "category": "A", "outline": outline}],
    });
    let chart = server.post("/api/v1/charts", &olga, barn).await.expect(201);
    let event = server.event(|event| {
        event.as_object_mut().expect("an object").remove("sections");
        event["chart"] = chart["chart_id"].clone();
        event["prices"] = json!({"A": 1_000});
        event["spread"] = json!(1);
    });
    let path = format!("/api/v1/events/{}", event.await);
    let list = Body::from("Barcode,Section\nTK-1,Floor\nTK-2,Floor\n");
    let upload = request("POST", &format!("{path}/imported-tickets"), &olga).body(list);
    server.send(upload.expect("a request")).await.expect(201);
    let prices = json!({"prices": {"A": 1_200}});
    server.patch(&path, &olga, prices).await.expect(200);
    let events = server.backend.events();
    assert_eq!(events[0].plan.sections[0].layout.capacity(), 8);

    let all = String::from_iter((1..=10).map(|number| format!("TK-{number},Floor\n")));
    let list = Body::from(format!("Barcode,Section\n{all}"));
    let upload = request("POST", &format!("{path}/imported-tickets"), &olga).body(list);
    server.send(upload.expect("a request")).await.expect(201);
    let view = server.get(&path, &olga).await.expect(200);
    assert_eq!(view["sale"], "sold_out");
}

#[tokio::test]
async fn only_the_organizer_imports_tickets_and_sees_who_is_expected() {
    let evening = Evening::new().await;
    let wrong = import(&evening, "", "name\nAda\nBo\n").await;
    let wrong = wrong.refused(422, "TICKET_LIST_INVALID");
    assert!(text(&wrong["detail"]).contains("the first line is: name"), "{wrong}");
    let door = evening.phone("North").await;
    for path in ["attendees", "imported-tickets"] {
        let path = format!("/api/v1/events/{}/{path}", evening.event);
        let answer = if path.ends_with("attendees") {
            evening.server.get(&path, &door).await
        } else {
            evening.server.post(&path, &door, json!({"tickets": []})).await
        };
        answer.refused(403, "FORBIDDEN");
    }
}

/// For the evening on which nothing else works.
#[tokio::test]
async fn the_list_for_the_door_is_ordered_by_last_names_and_can_be_printed() {
    let evening = Evening::new().await;
    import(&evening, ANYWAY, LIST).await.expect(201);
    let path = format!("/api/v1/events/{}/attendees", evening.event);
    let list = evening.server.get(&path, &evening.organizer).await.expect(200);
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
    import(&evening, ANYWAY, LIST).await.expect(201);
    let more =
        "code,name,row,seat\nMORE-1,林芳,12,3\nMORE-2,Eva Łęcka,31,2\nMORE-3,Cy Möller,3,12\nMORE-4,Di Äller,3,1\n";
    let imported = import(&evening, ANYWAY, more).await.expect(201);
    assert!(imported["notes"].to_string().contains("hand scanner"));
    let phone = evening.phone("North").await;
    assert_eq!(gate(&evening, &phone, "event").await["has_imported_tickets"], true);
    let found = async |text: &str| gate(&evening, &phone, &format!("search?text={text}")).await;
    let zoe = found("ada%20ZO").await;
    assert_eq!(zoe["tickets"].as_array().map(Vec::len), Some(1), "{zoe}");
    // The result has a handle, which is no ticket for another scanner, and cannot be changed.
    let (code, south) = (text(&zoe["tickets"][0]["code"]), evening.phone("South").await);
    for (scanner, code) in [(&south, code), (&phone, &*code.replace(".0.", ".1."))] {
        let refused = evening.scan(scanner, 9, code, json!({})).await;
        assert_eq!(refused["result"], "unknown");
    }
    assert_eq!(evening.scan(&phone, 1, code, json!({})).await["result"], "admitted");
    assert_eq!(found("zoe%20young").await["tickets"], json!([]));
    // The ticket was cancelled.
    assert_eq!(found("best").await["tickets"], json!([]));
    let short = evening.server.get("/api/v1/gate/search?text=z", &phone).await;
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
    let order = server.post("/api/v1/seats/reserve", &ann, want).await.expect(201);
    let [answers, pay] = ["answers", "pay"].map(|end| format!("/api/v1/orders/{}/{end}", text(&order["order_id"])));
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

/// What a code decrypts in the list of an offline scanner.
pub fn offline_details(list: &Value, code: &str) -> String {
    let bytes = |field: &str| URL_SAFE_NO_PAD.decode(text(&list[field])).expect("Base64");
    let (code, details) = (ShortCode::read(code), bytes("details"));
    let row = bytes("hashes").chunks(8).position(|it| it == code.hash());
    let at = (0..row.expect("a row")).fold(0, |at, _| at + 1 + usize::from(details[at]));
    let mut sealed = details[at + 1..][..usize::from(details[at])].to_vec();
    let key = LessSafeKey::new(UnboundKey::new(&AES_128_GCM, &code.key()).expect("a key"));
    let nonce = Nonce::try_assume_unique_for_key(&bytes("nonce")).expect("a nonce");
    let plain = key.open_in_place(nonce, Aad::empty(), &mut sealed);
    String::from_utf8_lossy(plain.expect("its own details")).into_owned()
}

async fn gate(evening: &Evening, phone: &str, path: &str) -> Value {
    let path = format!("/api/v1/gate/{path}");
    evening.server.get(&path, phone).await.expect(200)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
