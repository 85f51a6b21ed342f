//! Goal: a ticket admits once, whichever form of its code is shown at which door. Method: phones that are set up as
//! stewards do it, and every kind of code, real and not.

use base::keys::code::ShortCode;
use catalogue::text;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::best;
use test_server::server::with_json;

const SCANS: &str = "/api/v1/gate/scans";
const DEVICES: &str = "/api/v1/gate/devices";

pub struct Evening {
    pub server: TestServer,
    pub organizer: String,
    pub event: String,
    pub buyer: String,
    /// As the API shows them.
    pub tickets: Vec<Value>,
}

impl Evening {
    /// Two seats were paid.
    pub async fn new() -> Self {
        let server = TestServer::start().await;
        let event = server.event(|_| ()).await;
        let buyer = server.token("ann", "buyer").await;
        let mut tickets = Vec::new();
        for id in server.buy(&event, &buyer, best(2)).await.1 {
            let path = format!("/api/v1/tickets/{id}");
            tickets.push(server.get(&path, &buyer).await.expect(200));
        }
        Self {
            organizer: server.token("olga", "organizer").await,
            server,
            event,
            buyer,
            tickets,
        }
    }

    pub async fn setup(&self, door: &str) -> String {
        let path = format!("/api/v1/events/{}/gate/setups", self.event);
        let setup = self.server.post(&path, &self.organizer, json!({"door": door})).await;
        let setup = setup.expect(201);
        assert!(setup["qr_svg"].as_str().expect("an image").starts_with("<svg"));
        setup["setup_code"].as_str().expect("a code").to_owned()
    }

    /// The key of a phone at this door.
    pub async fn phone(&self, door: &str) -> String {
        let request = json!({"setup_code": self.setup(door).await, "device": "7a".repeat(32)});
        let device = self.server.post(DEVICES, "", request).await.expect(201);
        assert_eq!(device["door"], door);
        device["token"].as_str().expect("a token").to_owned()
    }

    pub async fn scan(&self, phone: &str, id: u128, code: &str, more: Value) -> Value {
        let at = text::time(ledger::Timestamp(self.server.now_s() * 1_000));
        let mut scan = json!({"scan_id": text::id(id), "code": code, "at": at});
        for (field, value) in more.as_object().into_iter().flatten() {
            scan[field] = value.clone();
        }
        let answer = self.server.post(SCANS, phone, json!({"scans": [scan]})).await;
        answer.expect(200)["results"][0].clone()
    }

    pub fn code(&self, ticket: usize) -> &str {
        self.tickets[ticket]["code"].as_str().expect("a code")
    }
}

#[tokio::test]
async fn a_copied_ticket_admits_one_person_whichever_code_and_door_they_use() {
    let evening = Evening::new().await;
    let (north, south) = (evening.phone("North").await, evening.phone("South").await);
    let first = evening.scan(&north, 1, evening.code(0), json!({})).await;
    assert_eq!(first["result"], "admitted");
    assert!(first["seat"].is_string() && first["section"].is_string(), "{first}");
    // The answer was lost.
    let again = evening.scan(&north, 1, evening.code(0), json!({})).await;
    assert_eq!(again["result"], "admitted");
    let address = format!("HTTPS://TICKETS.EXAMPLE/T/{}", evening.code(0));
    let forms = [
        evening.code(0),
        &address,
        evening.tickets[0]["token"].as_str().expect("a token"),
        evening.tickets[0]["short_code"].as_str().expect("a code"),
    ];
    for (number, code) in (2..).zip(forms) {
        let copy = evening.scan(&south, number, code, json!({})).await;
        assert_eq!(
            (&copy["result"], &copy["first_door"]),
            (&json!("already_in"), &json!("North"))
        );
    }
    let path = format!(
        "/api/v1/tickets/{}",
        evening.tickets[0]["ticket_id"].as_str().expect("an id")
    );
    let shown = evening.server.get(&path, &evening.buyer).await.expect(200);
    assert_eq!(shown["status"], "used");

    // A door without a connection has let somebody in with the copy.
    for _ in 0..2 {
        let offline = json!({"offline": true});
        let late = evening.scan(&south, 9, evening.code(0), offline).await;
        assert_eq!(late["result"], "clash");
    }
    let path = format!("/api/v1/events/{}/attendance", evening.event);
    let shown = evening.server.get(&path, &evening.organizer).await.expect(200);
    assert_eq!((&shown["people_in"], &shown["missing"]), (&json!(2), &json!(1)));
    let clashes = shown["clashes"].as_array().expect("clashes");
    assert_eq!(clashes.len(), 1);
    let doors = clashes[0]["entries"].as_array().expect("entries").iter();
    let doors: Vec<&Value> = doors.map(|entry| &entry["door"]).collect();
    assert_eq!(doors, ["North", "South"]);
}

#[tokio::test]
async fn each_code_that_does_not_admit_gets_its_own_answer() {
    let evening = Evening::new().await;
    let phone = evening.phone("North").await;
    let result = async |id, code: &str| evening.scan(&phone, id, code, json!({})).await["result"].clone();
    for (id, code) in (1..).zip([
        "",
        "https://example.org/menu",
        "K7QM-2PXR-9TAB-CDEF",
        "😀",
        &evening.code(0)[1..],
    ]) {
        assert_eq!(result(id, code).await, "unknown", "{code:?}");
    }
    let other = Evening::new().await;
    // The same shop has another event.
    let another = evening
        .server
        .event(|event| {
            event["name"] = "Another".into();
            event["about"] = json!({"starts_at": "2030-12-19T18:30:00Z", "time_zone": "Europe/Berlin"});
        })
        .await;
    drop(other);
    let (_, tickets) = evening.server.buy(&another, &evening.buyer, best(1)).await;
    let path = format!("/api/v1/tickets/{}", tickets[0]);
    let foreign = evening.server.get(&path, &evening.buyer).await.expect(200);
    let answer = evening
        .scan(&phone, 20, foreign["code"].as_str().expect("a code"), json!({}))
        .await;
    assert_eq!(
        (&answer["result"], &answer["event"]),
        (&json!("other_event"), &json!("Another"))
    );
    assert!(answer["event_starts_at"].to_string().contains("2030-12-19T18:30"));
    assert_eq!(answer["event_time_zone"], "Europe/Berlin");
    let event = evening.server.get("/api/v1/gate/event", &phone).await;
    let date = json!({"id_prefix": another.replace('-', "")[..16], "starts_at": answer["event_starts_at"], "time_zone": "Europe/Berlin"});
    assert_eq!(event.expect(200)["other_dates"], json!([date]));

    // A new code makes the photographed one worthless, and asking twice changes nothing.
    let path = format!(
        "/api/v1/tickets/{}",
        evening.tickets[1]["ticket_id"].as_str().expect("an id")
    );
    let renew = json!({"revision": 0});
    let renewed = evening
        .server
        .post(&format!("{path}/renew"), &evening.buyer, renew.clone())
        .await
        .expect(200);
    let again = evening
        .server
        .post(&format!("{path}/renew"), &evening.buyer, renew)
        .await
        .expect(200);
    assert_eq!((&renewed["revision"], &renewed["code"]), (&json!(1), &again["code"]));
    assert_eq!(result(30, evening.code(1)).await, "renewed");
    assert_eq!(result(31, renewed["code"].as_str().expect("a code")).await, "admitted");

    let refund = json!({"ticket_ids": [evening.tickets[0]["ticket_id"]]});
    let order = evening.tickets[0]["order_id"].as_str().expect("an id");
    let path = format!("/api/v1/orders/{order}/refund");
    evening.server.post(&path, &evening.organizer, refund).await.expect(202);
    // The seat's shard learns of the refund a moment later.
    let path = format!(
        "/api/v1/tickets/{}",
        evening.tickets[0]["ticket_id"].as_str().expect("an id")
    );
    while evening.server.get(&path, &evening.buyer).await.expect(200)["status"] != "void" {
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    assert_eq!(result(40, evening.code(0)).await, "void");
}

#[tokio::test]
async fn a_door_sends_people_to_the_door_that_serves_their_seats() {
    let evening = Evening::new().await;
    let section = evening.tickets[0]["section"].clone();
    let doors = json!([{"name": "North", "sections": ["Floor"]}, {"name": "South", "sections": [section]}]);
    let change = json!({"about": {"doors": doors, "re_entry": true}});
    let path = format!("/api/v1/events/{}", evening.event);
    let change = with_json("PATCH", &path, &evening.organizer, &change);
    evening.server.send(change).await.expect(200);
    let (north, south) = (evening.phone("North").await, evening.phone("South").await);
    let wrong = evening.scan(&north, 1, evening.code(0), json!({})).await;
    assert_eq!(
        (&wrong["result"], &wrong["doors"]),
        (&json!("wrong_door"), &json!(["South"]))
    );
    let right = evening.scan(&south, 2, evening.code(0), json!({})).await;
    assert_eq!(right["result"], "admitted");
    let exit = evening.scan(&north, 3, evening.code(0), json!({"kind": "exit"})).await;
    assert_eq!(exit["result"], "left");
    let back = evening.scan(&south, 4, evening.code(0), json!({})).await;
    assert_eq!(back["result"], "admitted");
    let undo = json!({"kind": "undo", "undoes": text::id(4)});
    let undone = evening.scan(&south, 5, evening.code(0), undo).await;
    assert_eq!(undone["result"], "undone");
}

#[tokio::test]
async fn a_door_with_a_rule_refuses_the_sections_that_no_rule_names() {
    let evening = Evening::new().await;
    let path = format!("/api/v1/events/{}", evening.event);
    let set = async |rule: Value| {
        let change = json!({"about": {"doors": [rule]}});
        let changed = evening.server.patch(&path, &evening.organizer, change);
        changed.await.expect(200);
    };
    set(json!({"name": "Away", "sections": ["Floor"]})).await;
    let (away, main) = (evening.phone("Away").await, evening.phone("Main").await);
    let result = async |phone: &str, id, ticket| {
        let answer = evening.scan(phone, id, evening.code(ticket), json!({}));
        answer.await["result"].take()
    };
    assert_eq!(result(&away, 1, 0).await, "wrong_door");
    assert_eq!(result(&main, 2, 0).await, "admitted");
    set(json!({"name": "Away", "sections": ["Floor"], "exclusive": false})).await;
    assert_eq!(result(&away, 3, 1).await, "admitted");
}

/// A steward tried a ticket half an hour before the doors opened. Its holder was refused all evening.
#[tokio::test]
async fn a_ticket_that_is_tried_before_the_doors_open_stays_unused() {
    let evening = Evening::new().await;
    let (main, early, side) = (
        evening.phone("Main").await,
        evening.phone("Early").await,
        evening.phone("Side").await,
    );
    let in_hours = |hours: u64| {
        let at = evening.server.now_s() * 1_000 + hours * 3_600_000;
        text::time(ledger::Timestamp(at))
    };
    let (opens_at, closes_at) = (in_hours(2), in_hours(3));
    let doors = json!([
        {"name": "Early", "sections": [], "from": in_hours(1)},
        {"name": "Side", "sections": [], "until": closes_at},
    ]);
    let about = json!({"starts_at": in_hours(4), "doors_at": opens_at, "doors": doors});
    let path = format!("/api/v1/events/{}", evening.event);
    let change = json!({ "about": about });
    let change = with_json("PATCH", &path, &evening.organizer, &change);
    evening.server.send(change).await.expect(200);
    let event = evening.server.get("/api/v1/gate/event", &main).await;
    assert_eq!(event.expect(200)["doors"], about["doors"]);

    let enter =
        async |phone: &str, id: u128, ticket: usize| evening.scan(phone, id, evening.code(ticket), json!({})).await;
    let refused = enter(&main, 1, 0).await;
    assert_eq!(
        (&refused["result"], &refused["opens_at"], &refused["doors"]),
        (&json!("too_early"), &json!(opens_at), &Value::Null)
    );
    assert!(refused["seat"].is_string(), "{refused}");
    evening.server.backend.advance(3_600_000);
    let refused = enter(&main, 2, 0).await;
    assert_eq!(refused["doors"], json!(["Early"]));
    assert_eq!(enter(&early, 3, 0).await["result"], "admitted");
    // The answer was lost, and the ticket is used: both are more important than the time.
    assert_eq!(enter(&main, 3, 0).await["result"], "admitted");
    assert_eq!(enter(&main, 4, 0).await["result"], "already_in");
    let exit = json!({"kind": "exit"});
    let exit = evening.scan(&main, 5, evening.code(0), exit).await;
    assert_eq!(exit["result"], "left");

    evening.server.backend.advance(2 * 3_600_000);
    let refused = enter(&side, 6, 1).await;
    assert_eq!(
        (&refused["result"], &refused["closed_at"], &refused["doors"]),
        (&json!("too_late"), &json!(closes_at), &json!(["Early"]))
    );
    // The steward lets the person in.
    let anyway = json!({"offline": true});
    let anyway = evening.scan(&side, 7, evening.code(1), anyway).await;
    assert_eq!(anyway["result"], "admitted");
}

#[tokio::test]
async fn without_a_door_time_doors_open_a_day_before_the_start() {
    let evening = Evening::new().await;
    let (server, phone) = (&evening.server, evening.phone("North").await);
    let now = server.now_s() * 1_000;
    let in_hours = |hours: u64| text::time(ledger::Timestamp(now + hours * 3_600_000));
    let (path, start) = (format!("/api/v1/events/{}", evening.event), in_hours(25));
    let change = json!({"about": {"starts_at": start}});
    server.patch(&path, &evening.organizer, change).await.expect(200);
    let early = evening.scan(&phone, 1, evening.code(0), json!({})).await;
    assert_eq!([&early["result"], &early["opens_at"]], ["too_early", &*in_hours(1)]);
    // Phones without a connection and relays decide by this field.
    let event = server.get("/api/v1/gate/event", &phone).await.expect(200);
    assert_eq!(event["doors_at"], in_hours(1));
    server.backend.advance(3_600_000);
    let in_time = evening.scan(&phone, 2, evening.code(0), json!({})).await;
    assert_eq!(in_time["result"], "admitted");
}

#[tokio::test]
async fn a_setup_code_is_for_one_phone_and_its_key_for_one_event() {
    let evening = Evening::new().await;
    let server = &evening.server;
    let code = evening.setup("North").await;
    let pair = |device: &str| json!({"setup_code": code, "device": device.repeat(32)});
    let first = server.post(DEVICES, "", pair("0a")).await.expect(201);
    let repeated = server.post(DEVICES, "", pair("0a")).await.expect(201);
    assert_eq!(first, repeated);
    let photographed = server.post(DEVICES, "", pair("0b")).await;
    photographed.refused(409, "SETUP_CODE_USED");
    let wrong = json!({"setup_code": &code[1..], "device": "0a".repeat(32)});
    server.post(DEVICES, "", wrong).await.refused(422, "SETUP_CODE_INVALID");

    let key = first["token"].as_str().expect("a key");
    let event = server.get("/api/v1/gate/event", key).await.expect(200);
    assert_eq!(
        (&event["door"], &event["event_id"]),
        (&json!("North"), &json!(evening.event))
    );
    let another = server.event(|_| ()).await;
    let path = format!("/api/v1/gate/event?event_id={another}");
    server.get(&path, key).await.refused(403, "FORBIDDEN");
    server.backend.advance(400 * 24 * 3_600_000);
    let late = server.post(DEVICES, "", pair("0a")).await;
    late.refused(409, "SETUP_CODE_EXPIRED");
}

#[tokio::test]
async fn the_changes_name_the_type_of_a_ticket_that_is_newer_than_the_list() {
    let mut evening = Evening::new().await;
    let with_types = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] = json!([
            {"name": "Stalls", "rows": 2, "seats_per_row": 10, "price": 6_800, "type_prices": [4_800]},
            {"name": "Floor", "capacity": 100, "price": 1_850, "type_prices": [1_850]},
        ]);
    };
    evening.event = evening.server.event(with_types).await;
    let (server, phone) = (&evening.server, evening.phone("North").await);
    let list = server.get("/api/v1/gate/tickets", &phone).await.expect(200);
    let wanted = json!({
        "seat_ids": ["Stalls-1-1", "Stalls-1-2"],
        "ticket_types": [{"place": "Stalls-1-2", "ticket_type": "Reduced", "count": 1}],
    });
    server.buy(&evening.event, &evening.buyer, wanted).await;
    let cursor = list["cursor"].as_str().expect("a cursor");
    let path = format!("/api/v1/gate/changes?after={cursor}");
    let answer = server.get(&path, &phone).await.expect(200);
    let sold = answer["changes"].as_array().expect("changes").iter();
    let types: Vec<&Value> = sold.map(|change| &change[6]).collect();
    assert_eq!(types, ["Full", "Reduced"]);
}

#[tokio::test]
async fn a_lagging_replica_of_the_order_does_not_make_a_reduced_ticket_an_ordinary_one() {
    let mut evening = Evening::new().await;
    let section = |name| json!({"name": name, "rows": 2, "seats_per_row": 9, "price": 1_000, "type_prices": [500]});
    let with_types = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] = json!(["A", "B", "C"].map(section));
    };
    evening.event = evening.server.event(with_types).await;
    let (server, phone) = (&evening.server, evening.phone("North").await);
    // The first order decides the home of the second.
    let (_, first) = server.buy(&evening.event, &evening.buyer, ["A-1-1"]).await;
    let shard_of = |ticket: &str| text::parse_ticket(ticket).expect("an id").shard();
    let home = shard_of(&first[0]);
    let list = server.get("/api/v1/gate/tickets", &phone).await.expect(200);
    let lag = server.backend.lag_later(home, 0);
    let wanted = json!({
        "seat_ids": ["B-1-1"],
        "ticket_types": [{"place": "B-1-1", "ticket_type": "Reduced", "count": 1}],
    });
    let (_, second) = server.buy(&evening.event, &evening.buyer, wanted).await;
    assert_ne!(shard_of(&second[0]), home);
    let cursor = list["cursor"].as_str().expect("a cursor");
    let path = format!("/api/v1/gate/changes?after={cursor}");
    let ticket = format!("/api/v1/tickets/{}", second[0]);
    let ticket = server.get(&ticket, &evening.buyer).await.expect(200);
    let code = ticket["short_code"].as_str().expect("a code");
    let new_list = async || {
        server.backend.advance(10_000);
        let list = server.get("/api/v1/gate/tickets", &phone).await.expect(200);
        let details = crate::imported_tickets::offline_details(&list, code);
        let listed_type = details.lines().nth(2).expect("a line").to_owned();
        (list, listed_type)
    };
    let changes_after = async |answer: &Value| {
        let cursor = answer["cursor"].as_str().expect("a cursor");
        server
            .get(&format!("/api/v1/gate/changes?after={cursor}"), &phone)
            .await
    };
    lag();
    let changes = server.get(&path, &phone).await.expect(200);
    let sold = &changes["changes"][0];
    assert!(sold[1] == "sold" && sold[6].is_null(), "{sold}");
    let (list, listed_type) = new_list().await;
    assert_eq!(listed_type, "");
    let cursor = list["cursor"].as_str().expect("a cursor");
    let (numbers, _) = cursor.split_once(".keyed").expect("an ending that 0.6.0 recognizes");
    assert!(!numbers.contains(char::is_alphabetic), "{cursor}");
    let later = changes_after(&list).await.expect(200);
    server.backend.has_caught_up(home);
    // Scanners that lack the type load the list again.
    for answer in [&changes, &list, &later] {
        changes_after(answer).await.refused(410, "FEED_GONE");
    }
    let (list, listed_type) = new_list().await;
    assert_eq!(listed_type, "Reduced");
    changes_after(&list).await.expect(200);
    assert_eq!(server.get(&path, &phone).await.expect(200)["changes"][0][6], "Reduced");
}

/// A stolen phone has only the list. Whoever has scanned a ticket can open its entry.
#[tokio::test]
async fn the_list_for_doors_names_nobody_without_their_code() {
    let evening = Evening::new().await;
    let phone = evening.phone("North").await;
    let list = evening.server.get("/api/v1/gate/tickets", &phone).await.expect(200);
    assert_eq!(list["count"], 2);
    let seat = evening.tickets[0]["place"]["seat_label"].as_str().expect("a seat");
    assert!(!list.to_string().contains(&format!(" {seat}")));
    let bytes = |field: &str| {
        use base64::Engine;
        let text = list[field].as_str().expect("a text");
        base64::engine::general_purpose::URL_SAFE_NO_PAD
            .decode(text)
            .expect("Base64")
    };
    let (hashes, details, nonce) = (bytes("hashes"), bytes("details"), bytes("nonce"));
    let short = ShortCode::parse(evening.tickets[1]["short_code"].as_str().expect("a code"));
    let short = short.expect("a code");
    let row = hashes.chunks(8).position(|hash| hash == short.hash());
    let mut rest = &details[..];
    for _ in 0..row.expect("the ticket is listed") {
        rest = &rest[1 + usize::from(rest[0])..];
    }
    let mut sealed = rest[1..=usize::from(rest[0])].to_vec();
    let key = ring::aead::UnboundKey::new(&ring::aead::AES_128_GCM, &short.key()).expect("a key");
    let nonce = ring::aead::Nonce::try_assume_unique_for_key(&nonce).expect("12 bytes");
    let plain = ring::aead::LessSafeKey::new(key)
        .open_in_place(nonce, ring::aead::Aad::empty(), &mut sealed)
        .expect("the code opens it");
    let place = &evening.tickets[1]["place"];
    let label = [&place["row_label"], &place["seat_label"]].map(|part| part.as_str().expect("a label"));
    let plain = String::from_utf8_lossy(plain).into_owned();
    assert_eq!(plain.lines().next(), Some(&*label.join(" ")));
}

#[tokio::test]
async fn the_earlier_offline_scan_is_the_entry_and_a_used_ticket_fails_the_check_of_a_move() {
    let evening = Evening::new().await;
    let (server, olga) = (&evening.server, &evening.organizer);
    for (id, door, ago_s) in [(1, "North", 60), (2, "South", 600)] {
        let at = text::time(ledger::Timestamp((server.now_s() - ago_s) * 1_000));
        let (phone, offline) = (evening.phone(door).await, json!({"offline": true, "at": at}));
        evening.scan(&phone, id, evening.code(0), offline).await;
    }
    let path = format!("/api/v1/events/{}/attendance", evening.event);
    let attendance = server.get(&path, olga).await.expect(200);
    let clash = &attendance["clashes"][0];
    let entries = [0, 1].map(|at| json!([clash["entries"][at]["door"], clash["entries"][at]["is_clash"]]));
    assert_eq!(entries, [json!(["South", false]), json!(["North", true])]);

    let order = clash["order_id"].as_str().expect("an id");
    let request = json!({"tickets": [{"ticket_id": clash["ticket_id"], "seat_id": "C-1-1"}]});
    for query in ["?check=true", ""] {
        let path = format!("/api/v1/organizer/orders/{order}/move{query}");
        server
            .post(&path, olga, request.clone())
            .await
            .refused(409, "TICKET_USED");
    }
}
