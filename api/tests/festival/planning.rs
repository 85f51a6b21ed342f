//! Creation, changes, copies and postponement of areas and days.

use serde_json::{Value, json};

use super::Festival;
use crate::tours::id;

#[track_caller]
fn assert_cause(answer: test_server::server::Answer, field: &str, cause: &str) {
    let problem = answer.refused(422, "FIELD_INVALID");
    assert_eq!(
        (&problem["field"], &problem["cause"]["code"]),
        (&json!(field), &json!(cause)),
        "{problem}"
    );
}

#[tokio::test]
async fn bad_areas_and_days_are_refused_with_their_cause_at_creation_and_later() {
    let festival = Festival::new().await;
    let (request, before) = (festival.request(), festival.view().await);
    let tier = |number: u8, field: &str| format!("areas[2].tiers[{number}].{field}");
    let early = json!({"name": "Early", "price": 1, "until": festival.at_hour(49)});
    let faults = [
        (
            "/areas/2/tiers/0/quantity",
            Value::Null,
            tier(0, "quantity"),
            "tier_never_ends",
        ),
        ("/areas/2/tiers/0", early, tier(1, "until"), "tier_ends_too_early"),
        (
            "/areas/2/tiers/2",
            json!({"name": "Late", "price": 1, "quantity": 5}),
            tier(2, "quantity"),
            "last_tier_ends",
        ),
        (
            "/areas/2/tiers/2/price",
            json!(12_899),
            tier(2, "price"),
            "tier_is_cheaper",
        ),
        (
            "/areas/2/days/2",
            json!("Monday"),
            "areas[2].days".to_owned(),
            "day_unknown",
        ),
        (
            "/areas/4/capacity",
            Value::Null,
            "areas[4].capacity".to_owned(),
            "capacity_missing",
        ),
        (
            "/areas/1/name",
            json!("Friday"),
            "areas[1].name".to_owned(),
            "name_taken",
        ),
        (
            "/days/1/starts_at",
            json!(festival.at_hour(113)),
            "days[1].starts_at".to_owned(),
            "days_overlap",
        ),
        (
            "/days/1/ends_at",
            json!(festival.at_hour(124)),
            "days[1].ends_at".to_owned(),
            "day_ends_before_start",
        ),
    ];
    for (pointer, value, field, cause) in faults {
        let mut bad = request.clone();
        *bad.pointer_mut(pointer).expect("a field") = value;
        let change = json!({"areas": bad["areas"], "days": bad["days"]});
        assert_cause(festival.create(|it| *it = bad).await, &field, cause);
        assert_cause(festival.change(change).await, &field, cause);
    }
    let days = request["days"].as_array().expect("days");
    assert_cause(festival.change(json!({"days": days[..2]})).await, "days", "day_in_use");
    let parking = json!({"name": "Parking", "capacity": 20, "tiers": [{"price": 1000}]});
    assert_cause(
        festival.change(json!({"areas": [parking]})).await,
        "areas[0].kind",
        "cannot_change",
    );
    assert_eq!(festival.view().await, before);
}

#[tokio::test]
async fn areas_are_added_changed_and_closed_during_the_sale_but_not_below_what_is_sold() {
    let festival = Festival::new().await;
    let ann = festival.buyer("ann").await;
    festival
        .buy(&ann, &[("Weekend", 3), ("Friday", 2), ("Camping", 2)])
        .await;
    let (request, before) = (festival.request(), festival.view().await);
    for (pointer, value, field, cause) in [
        ("/days/0/capacity", json!(4), "days[0].capacity", "capacity_below_sold"),
        (
            "/areas/2/tiers/0/quantity",
            json!(2),
            "areas[2].tiers[0].quantity",
            "capacity_below_sold",
        ),
        (
            "/areas/5/capacity",
            json!(1),
            "areas[5].capacity",
            "capacity_below_sold",
        ),
        ("/areas/0/days/0", json!("Sunday"), "areas[0].days", "days_sold"),
    ] {
        let mut bad = json!({"areas": request["areas"], "days": request["days"]});
        *bad.pointer_mut(pointer).expect("a field") = value;
        assert_cause(festival.change(bad).await, field, cause);
    }
    assert_eq!(festival.view().await, before);

    let voucher = json!({"name": "Local", "code": "LOCAL", "discount": {"amount": 500}, "categories": ["Saturday"]});
    festival.add_voucher(voucher).await.expect(201);
    let mut days = request["days"].clone();
    days[0]["capacity"] = json!(6);
    let areas = json!([
        {"name": "Sunday", "days": ["Sunday"], "tiers": [{"price": 4000}]},
        {"name": "Saturday", "days": ["Saturday"], "tiers": [{"name": "First", "price": 6000, "quantity": 1}, {"name": "Second", "price": 7000}]},
        {"name": "Parking", "kind": "extra", "audience": "closed", "capacity": 20, "tiers": [{"price": 1000}]},
    ]);
    festival.change(json!({"days": days, "areas": areas})).await.expect(200);
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Sunday").await],
        [1, 7]
    );
    let ben = festival.buyer("ben").await;
    let places = [("Sunday", 1), ("Saturday – Second", 1)];
    let order = festival.reserve_with(&ben, &places, json!({"voucher": "LOCAL"})).await;
    assert_eq!(order.expect(201)["price"]["amount"], 4_000 + 6_500);
    let closed = festival.reserve(&ben, &[("Parking", 1)]).await;
    assert_eq!(closed.refused(409, "AREA_NOT_ON_SALE")["section"], "Parking");
}

#[tokio::test]
async fn copies_that_go_on_sale_with_the_original_share_the_times_of_its_areas() {
    let mut festival = Festival::planned().await;
    let opens_at = json!(festival.at_hour(40));
    let change = |it: &mut Value| {
        it["about"]["time_zone"] = json!("UTC");
        it["areas"][2]["opens_at"] = opens_at;
    };
    festival.publish(change).await;
    // The copy's start and opening, and the opening of its area. The second sale is a later one; the third date is too
    // early.
    for (start, opening, area) in [(200, 0, 40), (400, 300, 340), (39, 0, -21)] {
        let [start, opening] = [start, opening].map(|it| festival.at_hour(it));
        let copy = json!({"copy_of": festival.event, "starts_at": start, "opens_at": opening});
        let draft = festival.server.post("/api/v1/drafts", &festival.olga, copy);
        let draft = draft.await.expect(201);
        let hour = |at: &str| {
            let at = catalogue::text::parse_time(at).expect("a time");
            at.0 as i64 / 3_600_000
        };
        let weekend = &draft["event"]["areas"][2];
        let times = [&weekend["opens_at"], &weekend["tiers"][1]["until"]];
        let hours = times.map(|it| hour(it.as_str().expect("a time")) - hour(&festival.at_hour(0)));
        assert_eq!(hours, [area, area + 8], "{start}");
    }
}

#[tokio::test]
async fn copies_and_postponements_move_the_days_and_each_date_keeps_its_times() {
    const WEEK: u64 = 7 * 24;
    let festival = Festival::with(|it| it["about"]["time_zone"] = json!("UTC")).await;
    let series = json!({"dates": [festival.at_hour(100 + WEEK)], "publish": true});
    let series = festival
        .server
        .post(&festival.path("/series"), &festival.olga, series)
        .await
        .expect(200);
    let copy = format!("/api/v1/events/{}", id(&series["dates"][0], "event_id"));
    let times = |view: &Value| {
        [
            view["days"][2]["ends_at"].clone(),
            view["areas"][2]["tiers"][1]["until"].clone(),
        ]
    };
    let hours = |hours: [u64; 2]| hours.map(|it| json!(festival.at_hour(it)));
    let (original, copied) = (
        festival.view().await,
        festival.server.get(&copy, &festival.olga).await.expect(200),
    );
    assert_eq!(times(&copied), hours([162 + WEEK, 48 + WEEK]));
    assert_eq!(
        (&copied["sections"], &copied["ticket_types"]),
        (&original["sections"], &original["ticket_types"])
    );

    let mut weekend = original["areas"][2].clone();
    (weekend["tiers"][1]["price"], weekend["tiers"][1]["until"]) = (json!(13_900), json!(festival.at_hour(40)));
    weekend["ends_at"] = json!(festival.at_hour(110));
    let change = json!({"all_dates": true, "areas": [weekend], "days": original["days"]});
    festival.change(change).await.expect(200);
    let copied = festival.server.get(&copy, "").await.expect(200);
    assert_eq!(times(&copied), hours([162 + WEEK, 48 + WEEK]));
    assert_eq!(copied["areas"][2]["ends_at"], festival.at_hour(110 + WEEK));
    assert_eq!(copied["areas"][2]["tiers"][1]["price"], 13_900);

    let later = json!({"about": {"starts_at": festival.at_hour(100 + 2 * WEEK)}});
    festival.change(later).await.expect(200);
    assert_eq!(times(&festival.view().await), hours([162 + 2 * WEEK, 40 + 2 * WEEK]));
    let mut festival = festival;
    festival.advance_hours(200).await;
    festival.buy(&festival.buyer("ann").await, &[("Friday", 1)]).await;
}
