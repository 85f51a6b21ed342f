//! Goal: a ticket admits once on each of its days and names them, and an extra admits no person.

use catalogue::text;
use ledger::Timestamp;
use locale::Language;
use locale::format::{LocalTime, calendar_time};
use serde_json::{Value, json};

use super::Festival;
use crate::after_sale::mail_to;
use crate::tours::{HOUR_MS, id};

impl Festival {
    pub(super) async fn ticket(&self, ticket: &str, caller: &str) -> Value {
        let path = format!("/api/v1/tickets/{ticket}");
        self.server.get(&path, caller).await.expect(200)
    }

    pub(super) async fn scanner(&self, door: &str) -> String {
        let setup = self
            .server
            .post(&self.path("/gate/setups"), &self.olga, json!({"door": door}))
            .await;
        let request = json!({"setup_code": setup.expect(201)["setup_code"], "device": "7a".repeat(32)});
        let device = self.server.post("/api/v1/gate/devices", "", request).await;
        id(&device.expect(201), "token")
    }

    /// `fields` replace those of an online entry.
    async fn scan(&self, scanner: &str, number: u128, ticket: &Value, fields: Value) -> Value {
        let at = text::time(Timestamp(self.server.now_s() * 1_000));
        let mut scan = json!({"scan_id": text::id(number), "code": ticket["code"], "at": at});
        for (field, value) in fields.as_object().into_iter().flatten() {
            scan[field] = value.clone();
        }
        let answer = self
            .server
            .post("/api/v1/gate/scans", scanner, json!({"scans": [scan]}))
            .await;
        answer.expect(200)["results"][0].take()
    }

    pub(super) async fn enter(&self, scanner: &str, number: u128, ticket: &Value) -> Value {
        self.scan(scanner, number, ticket, Value::Null).await["result"].take()
    }

    /// Tickets, missing ones and people inside, for each day.
    async fn attendance(&self) -> Value {
        let all = self.server.get(&self.path("/attendance"), &self.olga).await.expect(200);
        let days = all["days"].as_array().expect("days").iter();
        days.map(|day| json!([day["tickets"], day["missing"], day["people_in"]]))
            .collect()
    }
}

#[tokio::test]
async fn a_pass_admits_once_a_day_and_an_extra_only_at_its_door() {
    let doors = json!([{"name": "Car park", "sections": ["Parking"]}, {"name": "Passes", "sections": ["Weekend"]}]);
    let mut festival = Festival::with(|it| {
        it["about"]["doors"] = doors;
        it["about"]["re_entry"] = true.into();
    })
    .await;
    let (main, passes) = (festival.scanner("Main").await, festival.scanner("Passes").await);
    let car_park = festival.scanner("Car park").await;
    let list = festival.server.get("/api/v1/gate/tickets", &main).await;
    let cursor = id(&list.expect(200), "cursor");
    let (ann, bob) = (festival.buyer("ann").await, festival.buyer("bob").await);
    festival.buy(&bob, &[("Weekend", 3)]).await;
    let mut tickets = Vec::new();
    for section in ["Weekend – Regular", "Saturday", "Parking", "Donation"] {
        let (_, ids) = festival.buy(&ann, &[(section, 1)]).await;
        tickets.push(festival.ticket(&ids[0], &ann).await);
    }
    let [pass, saturday, parking, _] = &tickets[..] else {
        unreachable!("four were bought")
    };
    let path = format!("/api/v1/gate/changes?after={cursor}");
    let changes = festival.server.get(&path, &main).await.expect(200);
    let sold = changes["changes"].as_array().expect("changes").iter();
    let mut sections: Vec<_> = sold.map(|it| it[5].as_u64().expect("a section")).collect();
    sections.sort_unstable();
    assert_eq!(sections, [1, 2, 2, 2, 3, 8], "without the donation");

    festival.advance_hours(99).await;
    let early = festival.scan(&main, 1, pass, Value::Null).await;
    assert_eq!(early["result"], "too_early");
    assert_eq!(early["opens_at"], festival.at_hour(100));

    // Friday.
    festival.advance_hours(2).await;
    assert_eq!(festival.enter(&passes, 2, pass).await, "admitted");
    assert_eq!(festival.enter(&main, 3, pass).await, "already_in");
    let wrong = festival.scan(&main, 4, saturday, Value::Null).await;
    assert_eq!(
        json!([wrong["result"], wrong["days"]]),
        json!(["wrong_day", ["Saturday"]])
    );
    let extra = festival.scan(&main, 5, parking, Value::Null).await;
    assert_eq!(
        json!([extra["result"], extra["doors"]]),
        json!(["no_admission", ["Car park"]])
    );
    let extra = festival.scan(&car_park, 6, parking, Value::Null).await;
    assert_eq!(json!([extra["result"], extra["extra"]]), json!(["admitted", "Parking"]));
    assert_eq!(festival.attendance().await, json!([[4, 3, 1], [5, 5, 0], [4, 4, 0]]));
    assert_eq!(
        festival.ticket(&id(pass, "ticket_id"), &festival.olga).await["status"],
        "used"
    );

    // The day lasts 14 hours, and re-entry is possible until its end.
    festival.advance_hours(12).await;
    let exit = json!({"kind": "exit"});
    assert_eq!(festival.scan(&main, 7, pass, exit.clone()).await["result"], "left");
    assert_eq!(festival.enter(&main, 8, pass).await, "admitted");

    // Saturday. The holder has not scanned out, and the scanner's clock still shows Friday.
    festival.advance_hours(12).await;
    let slow = json!({"at": festival.at_hour(101)});
    assert_eq!(festival.scan(&main, 9, pass, slow).await["result"], "admitted");
    assert_eq!(festival.enter(&passes, 10, pass).await, "already_in");
    assert_eq!(festival.enter(&passes, 2, pass).await, "admitted", "a repetition");
    assert_eq!(festival.enter(&passes, 11, saturday).await, "wrong_door");

    // On Sunday, a door reports what it has decided on Saturday.
    festival.advance_hours(24).await;
    let offline = json!({"offline": true, "at": festival.at_hour(137)});
    let clash = festival.scan(&passes, 12, pass, offline.clone()).await;
    assert_eq!(json!([clash["result"], clash["first_door"]]), json!(["clash", "Main"]));
    assert_eq!(
        festival.scan(&passes, 13, saturday, offline).await["result"],
        "admitted"
    );
    assert_eq!(festival.enter(&main, 14, saturday).await, "wrong_day");
    assert_eq!(festival.enter(&main, 15, pass).await, "admitted");
    let undo = json!({"kind": "undo", "undoes": text::id(13)});
    assert_eq!(festival.scan(&main, 16, saturday, undo).await["result"], "undone");
    assert_eq!(festival.scan(&main, 17, pass, exit).await["result"], "left");
    assert_eq!(festival.attendance().await, json!([[4, 3, 1], [5, 4, 2], [4, 3, 0]]));

    let list = festival.server.get("/api/v1/gate/tickets", &main).await.expect(200);
    let states = list["states"].as_array().expect("states").iter();
    let mut states: Vec<_> = states
        .map(|it| format!("{} {}", it[2], it[1]).replace('"', ""))
        .collect();
    states.sort();
    assert_eq!(states, ["Car park used", "Main left", "Main used", "Passes used"]);
    assert_eq!(list["count"], 6);
    for (query, count) in [("", 5), ("?day=Friday", 4), ("?day=Saturday", 5)] {
        let path = festival.path(&format!("/attendees{query}"));
        let list = festival.server.get(&path, &festival.olga).await.expect(200);
        assert_eq!(list["attendees"].as_array().map(Vec::len), Some(count), "{query}");
    }
    let path = festival.path("/attendees?day=Monday");
    assert_eq!(
        festival.server.get(&path, &festival.olga).await.expect(422)["field"],
        "day"
    );
}

#[tokio::test]
async fn documents_name_the_days_of_their_tickets_and_a_donation_has_none() {
    let festival = Festival::new().await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let (order, ids) = festival
        .buy(&ann, &[("Saturday", 1), ("Parking", 1), ("Donation", 1)])
        .await;
    let mut tickets = Vec::new();
    for ticket in &ids {
        tickets.push(festival.ticket(ticket, &ann).await);
    }
    let of = |kind| tickets.iter().find(|it| it["kind"] == kind).expect(kind);
    assert_eq!(of("ticket")["days"][0]["starts_at"], festival.at_hour(124));
    assert_eq!(of("extra")["area"], "Parking");
    let donation = of("donation");
    assert_eq!(
        [&donation["code"], &donation["short_code"], &donation["token"]],
        ["", "", ""]
    );

    let [start, end] = [124, 138].map(|hour| festival.began.plus_ms(hour * HOUR_MS));
    let calendar = server.get(&format!("/api/v1/orders/{order}/event.ics"), &ann).await;
    let calendar = String::from_utf8_lossy(&calendar.bytes).into_owned();
    let [from, until] = [start, end].map(|at| calendar_time(at.0));
    assert!(
        calendar.contains(&format!("DTSTART:{from}\r\nDTEND:{until}")),
        "{calendar}"
    );

    let mail = mail_to(server, "ann@example.org", "Lakeside").await;
    let date = |at| LocalTime::new(at, "Europe/Berlin").short_with_year(Language::EN);
    for part in [
        &*date(start),
        "Your ticket: Lakeside",
        "Saturday, Valid on: Saturday",
        "Parking, Extra: Not valid for entry",
    ] {
        assert!(mail.contains(part), "{part}: {mail}");
    }
    for part in [&*date(festival.began.plus_ms(100 * HOUR_MS)), "Block", "Donation"] {
        assert!(!mail.contains(part), "{part}: {mail}");
    }

    let bob = festival.buyer("bob").await;
    festival.buy(&bob, &[("Donation", 2)]).await;
    let mail = mail_to(server, "bob@example.org", "Lakeside").await;
    assert!(mail.contains("Thank you for your donation."), "{mail}");
    assert!(!mail.to_lowercase().contains("your ticket"), "{mail}");

    festival.buy(&ann, &[("Parking", 2)]).await;
    let mail = mail_to(server, "ann@example.org", "Your 2 extras: Lakeside").await;
    assert!(mail.contains("Show the code of each extra"), "{mail}");
    assert!(!mail.contains("Show your tickets"), "{mail}");
}

#[tokio::test]
async fn imported_tickets_take_places_of_their_days_and_admit_only_then() {
    let mut festival = Festival::new().await;
    let import = async |sections: [&str; 2]| {
        let ticket = |at: usize| json!({"code": format!("OLD-{at}"), "section": sections[at]});
        let list = json!({"tickets": [ticket(0), ticket(1)]});
        let path = festival.path("/imported-tickets");
        let answer = festival.server.post(&path, &festival.olga, list).await;
        assert_eq!(answer.expect(201)["valid"], 2);
        [festival.remaining("Friday").await, festival.remaining("Saturday").await]
    };
    assert_eq!(import(["Friday", "Weekend"]).await, [8, 9]);
    assert_eq!(import(["Saturday", "Weekend"]).await, [9, 8]);
    assert_eq!(festival.view().await["sections"][1]["blocked"], 1);
    let request = festival.request();
    for (pointer, value, field) in [
        ("/days/1/capacity", json!(1), "days[1].capacity"),
        ("/areas/1/days/0", json!("Sunday"), "areas[1].days"),
    ] {
        let mut bad = json!({"areas": request["areas"], "days": request["days"]});
        *bad.pointer_mut(pointer).expect("a field") = value;
        assert_eq!(festival.change(bad).await.expect(422)["field"], field);
    }

    festival.advance_hours(101).await;
    let main = festival.scanner("Main").await;
    let (saturday, pass) = (json!({"code": "OLD-0"}), json!({"code": "OLD-1"}));
    assert_eq!(festival.enter(&main, 1, &saturday).await, "wrong_day");
    assert_eq!(festival.enter(&main, 2, &pass).await, "admitted");
    festival.advance_hours(24).await;
    let main = festival.scanner("Main").await;
    assert_eq!(festival.enter(&main, 3, &saturday).await, "admitted");
    assert_eq!(festival.enter(&main, 4, &pass).await, "admitted");
}
