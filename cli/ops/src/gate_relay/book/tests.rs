//! Tests of the relay's decisions.

use ledger::{ShardId, TicketId};

use super::*;

struct Doors {
    book: Book,
    code: ShortCode,
    scans: u8,
}

impl Doors {
    /// A relay that knows one ticket, of an event where people may come in again.
    fn open() -> Self {
        let event = json!({"event_id": text::id(1), "keys": [], "re_entry": true});
        let code = ShortCode::of(TicketId::new(ShardId(1), 7), 0);
        let list = json!({
            "nonce": "", "hashes": URL_SAFE_NO_PAD.encode(code.hash()), "details": URL_SAFE_NO_PAD.encode([0]),
            "states": [],
        });
        let mut book = Book::new(event).expect("an event");
        book.load(&list).expect("a list");
        Self { book, code, scans: 0 }
    }

    /// The answer to a scan a minute after the one before.
    fn scan(&mut self, kind: &str, undoes: Option<u8>) -> Value {
        self.scans += 1;
        let id = |number: u8| text::id(number.into());
        let request = ScanRequest {
            scan_id: id(self.scans),
            kind: kind.to_owned(),
            code: self.code.text(),
            at: text::time(Timestamp(u64::from(self.scans) * 60_000)),
            offline: false,
            undoes: undoes.map(id),
        };
        self.book.scan("Door 1", &request, None)["result"].clone()
    }

    /// Another door has reported to the cluster.
    fn hear(&mut self, state: &str, at_s: u32) {
        let hash = URL_SAFE_NO_PAD.encode(self.code.hash());
        self.book.apply_change(&json!([hash, state, "Door 2", at_s]));
    }
}

#[test]
fn a_ticket_that_is_newer_than_the_list_has_its_type() {
    let mut book = Doors::open().book;
    let code = ShortCode::of(TicketId::new(ShardId(1), 8), 0);
    let hash = URL_SAFE_NO_PAD.encode(code.hash());
    book.apply_change(&json!([hash, "sold", null, null, null, null, "Reduced"]));
    let request = ScanRequest {
        scan_id: text::id(1),
        kind: entry(),
        code: code.text(),
        at: text::time(Timestamp(0)),
        offline: false,
        undoes: None,
    };
    let answer = book.scan("Door 1", &request, None);
    assert_eq!(answer["result"], "admitted");
    assert_eq!(answer["ticket_type"], "Reduced");
}

#[test]
fn a_search_handle_admits_once_and_only_at_the_door_that_has_searched() {
    let mut doors = Doors::open();
    let event = json!({"event_id": text::id(1), "keys": [], "re_entry": true, "sections": ["A"]});
    doors.book.set_event(event).expect("an event");
    let code = format!("found:{}:0:claims:tag", URL_SAFE_NO_PAD.encode(doors.code.hash()));
    let found = json!({"name": "Ada Quill", "code": code, "has_left": false});
    let found = serde_json::from_value(found).expect("a search result");
    doors.book.remember_search("Door 1", &found);
    let request = ScanRequest {
        scan_id: text::id(99),
        kind: entry(),
        code,
        at: text::time(Timestamp(0)),
        offline: false,
        undoes: None,
    };
    let mut scan = |door| doors.book.scan(door, &request, Some(Timestamp(0)));
    assert_eq!(scan("Door 2")["result"], "unknown");
    let answer = scan("Door 1");
    assert_eq!([&answer["result"], &answer["name"]], ["admitted", "Ada Quill"]);
    assert_eq!(doors.scan("entry", None), "already_in");
}

#[test]
fn a_token_and_the_typed_code_admit_once_and_a_calculated_code_never() {
    let key = base::config::TicketKey {
        key_id: "k".to_owned(),
        seed: [1; 32],
    };
    let keys = base::keys::TicketKeys::new(&[key]).expect("a key");
    let mut doors = Doors::open();
    let event = json!({"event_id": text::id(1), "keys": keys.published().keys});
    doors.book.set_event(event).expect("an event");
    let ticket = TicketId::new(ShardId(1), 7);
    let token = keys.sign(&base::keys::TicketFacts {
        ticket,
        order: ledger::OrderId(2),
        event: ledger::EventId(1),
        label: "A-1-2",
    });
    // The shop is upgraded, and refuses old typed codes: the ticket gets another row.
    let (old, keyed) = (doors.code, ShortCode([9; 10]));
    let list = json!({
        "hashes": URL_SAFE_NO_PAD.encode(keyed.hash()), "links": URL_SAFE_NO_PAD.encode(old.link()),
        "details": URL_SAFE_NO_PAD.encode([0]),
    });
    doors.book.load(&list).expect("a list");
    assert_eq!(doors.book.changes("r-0", Timestamp(0)), None, "phones load it again");
    assert_eq!(doors.scan("entry", None), "unknown");
    let request = ScanRequest {
        scan_id: text::id(99),
        kind: entry(),
        code: token,
        at: text::time(Timestamp(0)),
        offline: false,
        undoes: None,
    };
    assert_eq!(doors.book.scan("Door 1", &request, None)["result"], "admitted");
    doors.code = keyed;
    assert_eq!(doors.scan("entry", None), "already_in");
}

#[test]
fn a_picture_of_a_code_that_changes_admits_nobody() {
    let mut doors = Doors::open();
    let key = CodeKey([7; 32]);
    let event = json!({"event_id": text::id(1), "keys": [], "code_key": key.text()});
    doors.book.set_event(event).expect("an event");
    let (secret, now) = (key.secret(doors.code), Timestamp(1_800_000_000_000));
    let short = doors.code.text();
    let mut scan = |digits: &str, scan_id: u8, offline| {
        let request = ScanRequest {
            scan_id: text::id(scan_id.into()),
            kind: "entry".to_owned(),
            code: format!("{short}{digits}"),
            at: text::time(now),
            offline,
            undoes: None,
        };
        doors.book.scan("Door 1", &request, Some(now))["result"].clone()
    };
    assert_eq!(scan("", 1, false), "copied");
    let earlier = secret.digits(Timestamp(now.0 - 600_000));
    assert_eq!(scan(&earlier, 2, false), "copied");
    assert_eq!(scan(&secret.digits(now), 3, false), "admitted");
    assert_eq!(scan(&secret.printed(), 4, false), "already_in");
    assert_eq!(scan(&earlier, 5, true), "clash", "the person is in");
}

#[test]
fn an_unpaid_ticket_stays_unused_until_its_money_is_back_or_a_steward_admits_it() {
    let (mut doors, now) = (Doors::open(), Timestamp(60_000));
    let unpaid = json!([URL_SAFE_NO_PAD.encode(doors.code.hash())]);
    let code = doors.code.text();
    let scan = |book: &mut Book, scan_id: u8, offline| {
        let request = ScanRequest {
            scan_id: text::id(scan_id.into()),
            kind: entry(),
            code: code.clone(),
            at: text::time(now),
            offline,
            undoes: None,
        };
        book.scan("Door 1", &request, Some(now))["result"].clone()
    };
    let book = &mut doors.book;
    book.set_unpaid(&json!({"unpaid": unpaid}));
    assert_eq!(scan(book, 1, false), "unpaid");
    assert_eq!(book.tickets()["unpaid"], unpaid);
    assert_eq!(book.changes("r-0", now).expect("its cursor")["unpaid"], unpaid);
    assert_eq!(scan(book, 2, true), "admitted");
    assert_eq!(scan(book, 3, false), "already_in");

    let book = &mut Doors::open().book;
    book.set_unpaid(&json!({"unpaid": unpaid}));
    book.set_unpaid(&json!({"changes": []}));
    assert_eq!(scan(book, 1, false), "admitted");
}

/// Phones were told that the ticket was unused, and let a copy in while they had no connection.
#[test]
fn phones_learn_that_somebody_is_inside_whose_exit_was_undone() {
    let mut doors = Doors::open();
    assert_eq!(doors.scan("entry", None), "admitted");
    assert_eq!(doors.scan("exit", None), "left");
    assert_eq!(doors.scan("undo", Some(2)), "undone");
    let changes = doors.book.changes("r-0", Timestamp(0)).expect("the first changes");
    let changes = changes["changes"].as_array().expect("a list");
    let states: Vec<&Value> = changes.iter().map(|change| &change[1]).collect();
    assert_eq!(states, ["used", "left", "used"]);
}

/// A steward elsewhere had scanned the wrong phone and undone it. The relay refused the ticket all evening.
#[test]
fn an_entry_that_was_undone_elsewhere_does_not_use_the_ticket() {
    let mut doors = Doors::open();
    doors.hear("used", 10);
    assert_eq!(doors.scan("entry", None), "already_in");
    doors.hear("valid", 0);
    assert_eq!(doors.scan("entry", None), "admitted");
}

/// The relay believed that the person was still outside, and admitted a copy.
#[test]
fn somebody_who_came_in_again_elsewhere_is_inside() {
    let mut doors = Doors::open();
    assert_eq!(doors.scan("entry", None), "admitted");
    assert_eq!(doors.scan("exit", None), "left");
    doors.hear("used", 60);
    doors.hear("left", 120);
    doors.hear("used", 130);
    assert_eq!(doors.scan("entry", None), "already_in");
}

/// The relay has had no connection since Friday, and a phone of another network has reported once.
#[test]
fn a_pass_admits_once_on_each_day_and_an_extra_is_no_person() {
    let examples = include_str!("../../../../../web/tests/gate/page/door-rules.json");
    let mut event = serde_json::from_str::<Value>(examples).expect("JSON")["festival"].take();
    (event["event_id"], event["keys"]) = (text::id(1).into(), json!([]));
    let [pass, parking, newer] = [7, 8, 9].map(|it| ShortCode::of(TicketId::new(ShardId(1), it), 0));
    let list = json!({
        "hashes": URL_SAFE_NO_PAD.encode(pass.hash()), "details": URL_SAFE_NO_PAD.encode([0]),
        "sections": URL_SAFE_NO_PAD.encode([0, 1]),
    });
    let mut book = Book::new(event).expect("an event");
    book.load(&list).expect("a list");
    let hash = |code: ShortCode| URL_SAFE_NO_PAD.encode(code.hash());
    book.apply_change(&json!([hash(parking), "sold", null, null, null, 4]));
    book.apply_change(&json!([hash(newer), "sold", null, null, null, 40]));
    let time = |at: &str| text::parse_time(&format!("2027-07-{at}:00:00Z")).expect("a time");
    let mut number = 0;
    let mut scan = |book: &mut Book, door, code: ShortCode, now| {
        number += 1;
        // The phone's clock has stopped.
        let mut request = ScanRequest {
            scan_id: text::id(number),
            kind: entry(),
            code: code.text(),
            at: text::time(time("02T11")),
            offline: false,
            undoes: None,
        };
        book.correct_time(&mut request, time(now));
        book.scan(door, &request, Some(time(now)))["result"].take()
    };
    assert_eq!(scan(&mut book, "Main", pass, "02T12"), "admitted");
    assert_eq!(scan(&mut book, "Main", parking, "02T12"), "no_admission");
    assert_eq!(scan(&mut book, "Car park", parking, "02T12"), "admitted");
    assert_eq!(scan(&mut book, "Main", newer, "02T12"), NEW_AREA);
    assert_eq!(scan(&mut book, "Main", pass, "03T01"), "already_in");
    assert_eq!(["03T01", "03T11"].map(|at| book.people_in(time(at))), [1, 0]);

    let [saturday, sunday] = ["03T11", "04T11"].map(|at| time(at).0 / 1_000);
    book.apply_change(&json!([hash(pass), "used", "Passes", saturday]));
    assert_eq!(scan(&mut book, "Main", pass, "03T12"), "already_in");
    book.apply_change(&json!([hash(pass), "used", "Passes", sunday]));
    book.apply_change(&json!([hash(pass), "valid", "Passes", sunday]));
    assert_eq!(scan(&mut book, "Main", pass, "03T12"), "already_in");
    assert_eq!(scan(&mut book, "Main", pass, "04T12"), "admitted");

    let for_phones = book.tickets();
    assert_eq!(for_phones["sections"], list["sections"]);
    assert_eq!(for_phones["states"].as_array().map(Vec::len), Some(3));
}
