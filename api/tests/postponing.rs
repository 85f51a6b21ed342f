//! Goal: a postponement moves exactly the times that its preview has shown, once, and tells the holders why.
//!
//! Method: a festival and a tour in UTC, whose times are compared in hours.

use catalogue::text;
use serde_json::{Map, Value, json};

use crate::festival::Festival;
use crate::tours::{HOUR_MS, Tour};

const WEEK: u64 = 7 * 24;

fn of_kind<'a>(preview: &'a Value, kind: &str) -> &'a Value {
    let mut times = preview["times"].as_array().expect("times").iter();
    times
        .find(|it| it["kind"] == kind)
        .unwrap_or_else(|| panic!("no {kind}: {preview}"))
}

fn id_of(preview: &Value, kind: &str) -> String {
    crate::tours::id(of_kind(preview, kind), "id")
}

/// The result of each time, by its id.
fn results(preview: &Value) -> Value {
    let times = preview["times"].as_array().expect("times").iter();
    let result = |time: &Value| {
        let field = if time["moves"] == true { "moved_at" } else { "at" };
        (crate::tours::id(time, "id"), time[field].clone())
    };
    Value::Object(times.map(result).collect::<Map<_, _>>())
}

fn weeks_later(at: &Value, weeks: u64) -> String {
    let at = at.as_str().and_then(text::parse_time).expect("a time");
    text::time(at.plus_ms(weeks * WEEK * HOUR_MS))
}

#[tokio::test]
async fn a_festival_moves_as_its_preview_shows() {
    let mut festival = Festival::planned().await;
    let about = json!({
        "time_zone": "UTC", "starts_at": festival.at_hour(100), "doors_at": festival.at_hour(99),
        "doors": [{"name": "Side", "until": festival.at_hour(110)}],
        "after_sale": {"returns": {"kept": 0}, "returns_end_at": festival.at_hour(90)},
    });
    let [camping_ends, parking_ends] = [80, 2].map(|it| json!(festival.at_hour(it)));
    let change = |event: &mut Value| {
        event["about"] = about;
        event["areas"][5]["ends_at"] = camping_ends;
        event["areas"][6]["ends_at"] = parking_ends;
    };
    festival.publish(change).await;
    festival.advance_hours(3).await;
    let (server, olga) = (&festival.server, &festival.olga);
    let voucher =
        json!({"name": "Locals", "code": "LOCALS", "discount": {"share": 1000}, "ends_at": festival.at_hour(70)});
    festival.add_voucher(voucher).await.expect(201);
    festival.buy(&festival.buyer("ann").await, &[("Saturday", 2)]).await;
    let group = json!({"name": "School", "until": festival.at_hour(24), "sections": ["Friday"], "tickets": [{"ticket_type": "Adult", "count": 2}]});
    let reservations = festival.path("/reservations");
    server.post(&reservations, olga, group).await.expect(201);

    let post = async |query: &str, request: &Value| {
        let path = festival.path(&format!("/postponements{query}"));
        server.post(&path, olga, request.clone()).await
    };
    let before = festival.view().await;
    let mut request = json!({"starts_at": festival.at_hour(100 + WEEK), "reason": "The road is closed."});
    let preview = post("?check=true", &request).await.expect(200);
    for (kind, moves, optional) in [
        ("day_starts", true, false),
        ("door_closes", true, false),
        ("sale_ends", true, false),
        ("tier_ends", true, true),
        ("area_ends", true, true),
        ("returns_end", true, true),
        ("voucher_ends", false, true),
        ("reservations_due", false, true),
    ] {
        let time = of_kind(&preview, kind);
        assert_eq!([&time["moves"], &time["optional"]], [moves, optional], "{kind}");
        assert_eq!(time["moved_at"], weeks_later(&time["at"], 1), "{kind}");
    }
    let notified = json!({"holders": 1, "bank_transfers": 0, "reservations": 0, "orders_without_email": 1});
    assert_eq!(preview["notified"], notified);

    let [day, tier, due] = ["day_starts", "tier_ends", "reservations_due"].map(|it| id_of(&preview, it));
    let past = festival.at_hour(1);
    for (field, value) in [
        ("starts_at", json!("Friday")),
        ("starts_at", json!(past)),
        ("reason", json!("x".repeat(501))),
        ("moves", json!({day: false})),
    ] {
        let mut bad = request.clone();
        bad[field] = value;
        assert_eq!(post("", &bad).await.refused(422, "FIELD_INVALID")["field"], field);
    }
    request["moves"] = json!({tier: false, due: true});
    request["expected"] = results(&preview);
    post("", &request).await.refused(409, "VERSION_CONFLICT");
    assert_eq!(festival.view().await, before);

    request["expected"] = json!({});
    request["expected"] = results(&post("?check=true", &request).await.expect(200));
    let saved = post("", &request).await.expect(200);
    assert_eq!(post("", &request).await.expect(200)["version"], saved["version"]);
    let view = festival.view().await;
    for (pointer, hour) in [
        ("/about/doors_at", 99 + WEEK),
        ("/about/ends_at", 162 + WEEK),
        ("/about/doors/0/until", 110 + WEEK),
        ("/about/after_sale/returns_end_at", 90 + WEEK),
        ("/days/1/starts_at", 124 + WEEK),
        ("/areas/2/tiers/1/until", 48),
        ("/areas/5/ends_at", 80 + WEEK),
        ("/areas/6/ends_at", 2),
    ] {
        assert_eq!(view.pointer(pointer), Some(&json!(festival.at_hour(hour))), "{pointer}");
    }
    let after = post("?check=true", &request).await.expect(200);
    assert_eq!(of_kind(&after, "reservations_due")["at"], festival.at_hour(24 + WEEK));
    assert_eq!(of_kind(&after, "voucher_ends")["at"], festival.at_hour(70));

    festival.advance_hours(170).await;
    let bob = festival.buyer("bob").await;
    festival.buy(&bob, &[("Friday", 1), ("Camping", 1)]).await;
}

#[tokio::test]
async fn the_email_gives_the_reason_until_the_next_change() {
    let festival = Festival::new().await;
    let (server, olga) = (&festival.server, &festival.olga);
    let (order, _) = festival.buy(&festival.buyer("ann").await, &[("Saturday", 1)]).await;
    let order = text::parse_order(&order).expect("an id");
    let change_mail = || {
        let found = server
            .context
            .read(order.home(), |ledger, _| ledger.order(order).cloned());
        let order = found.expect("a replica").expect("the order");
        let reason = ledger::mail::MailReason::Change;
        let Ok(message) = sale::mails::order_message(&server.context, &order, reason) else {
            panic!("no email");
        };
        message.text
    };
    let request = json!({"starts_at": festival.at_hour(100 + WEEK), "reason": "The road is closed"});
    let path = festival.path("/postponements");
    server.post(&path, olga, request.clone()).await.expect(200);
    assert!(change_mail().contains("The road is closed. The event has changed."));
    festival.change(json!({"venue": "Hillside"})).await.expect(200);
    assert!(!change_mail().contains("The road"));

    let cancel = json!({"action": "cancel"});
    server.patch(&festival.path("/sale"), olga, cancel).await.expect(200);
    server
        .post(&path, olga, request)
        .await
        .refused(409, "TRANSITION_ILLEGAL");
}

#[tokio::test]
async fn the_phases_of_a_tour_move_on_request_and_keep_their_order() {
    let tour = Tour::new().await;
    tour.phase(json!({"opens_at": tour.in_hours(10), "ends_at": tour.in_hours(20)}))
        .await;
    let post = async |query: &str, request: &Value| {
        let path = format!("/api/v1/events/{}/postponements{query}", tour.nights[0]);
        tour.server.post(&path, &tour.olga, request.clone()).await
    };
    let path = format!("/api/v1/events/{}", tour.nights[0]);
    let night = tour.server.get(&path, "").await.expect(200);
    let mut request = json!({"starts_at": weeks_later(&night["about"]["starts_at"], 1)});
    let preview = post("?check=true", &request).await.expect(200);
    let opens = of_kind(&preview, "phase_opens");
    assert_eq!([&opens["moves"], &opens["optional"]], [false, true]);
    assert_eq!(of_kind(&preview, "sale_opens")["moves"], true);

    request["moves"][id_of(&preview, "phase_opens")] = json!(true);
    let crossed = post("?check=true", &request).await.expect(200);
    assert_eq!(of_kind(&crossed, "phase_ends")["conflicts"], true);
    post("", &request).await.refused(422, "FIELD_INVALID");

    request["moves"][id_of(&preview, "phase_ends")] = json!(true);
    let expected = results(&post("?check=true", &request).await.expect(200));
    request["expected"] = expected.clone();
    // An earlier attempt has moved the phase, and failed before the event.
    let [opens_at, ends_at] = ["phase_opens", "phase_ends"].map(|it| &of_kind(&preview, it)["moved_at"]);
    let moved = json!({"opens_at": opens_at, "ends_at": ends_at});
    tour.change_phase(1, moved).await.expect(200);
    post("", &request).await.expect(200);
    assert_eq!(results(&post("?check=true", &request).await.expect(200)), expected);

    request["expected"] = json!({});
    request["starts_at"] = json!(weeks_later(&night["about"]["starts_at"], 2));
    post("", &request).await.expect(200);
    let after = post("?check=true", &request).await.expect(200);
    assert_eq!(of_kind(&after, "phase_opens")["at"], weeks_later(opens_at, 1));
}

#[tokio::test]
async fn an_earlier_date_leaves_no_sale_behind_and_shows_shortened_deadlines() {
    let tour = Tour::new().await;
    tour.phase(json!({"opens_at": tour.in_hours(60)})).await;
    let path = format!("/api/v1/events/{}/postponements", tour.nights[0]);
    let request = json!({"starts_at": tour.in_hours(50)});
    let check = format!("{path}?check=true");
    let preview = tour.server.post(&check, &tour.olga, request.clone()).await.expect(200);
    for kind in ["sale_opens", "phase_opens"] {
        assert_eq!(of_kind(&preview, kind)["conflicts"], true, "{kind}");
    }
    tour.server
        .post(&path, &tour.olga, request)
        .await
        .refused(422, "FIELD_INVALID");

    let mut festival = Festival::planned().await;
    let rules = json!({"returns": {"kept": 0}, "returns_end_at": festival.at_hour(90)});
    festival.publish(|it| it["about"] = json!({"after_sale": rules})).await;
    let (server, olga) = (&festival.server, &festival.olga);
    let group = json!({"name": "School", "until": festival.at_hour(150), "sections": ["Friday"], "tickets": [{"ticket_type": "Adult", "count": 1}]});
    server
        .post(&festival.path("/reservations"), olga, group)
        .await
        .expect(201);
    let check = festival.path("/postponements?check=true");
    let mut request = json!({"starts_at": festival.at_hour(76)});
    let preview = server.post(&check, olga, request.clone()).await.expect(200);
    assert_eq!(of_kind(&preview, "returns_end")["conflicts"], false);
    let due = of_kind(&preview, "reservations_due");
    assert_eq!(
        [&due["moves"], &due["moved_at"]],
        [&json!(true), &json!(festival.at_hour(138))]
    );
    request["moves"][id_of(&preview, "returns_end")] = json!(false);
    let preview = server.post(&check, olga, request).await.expect(200);
    assert_eq!(of_kind(&preview, "returns_end")["conflicts"], true);
}

#[tokio::test]
async fn reasons_have_the_limit_of_announcements() {
    let festival = Festival::new().await;
    let path = festival.path("/postponements");
    let postpone = async |number: u64, reason: &str| {
        let request = json!({"starts_at": festival.at_hour(101 + number % 2), "reason": reason});
        festival.server.post(&path, &festival.olga, request).await
    };
    for number in 0..100 {
        postpone(number, "Rain").await.expect(200);
    }
    postpone(100, "Rain").await.refused(409, "LETTERS_MAX");
    postpone(100, "").await.expect(200);
}
