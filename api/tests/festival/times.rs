//! The start, doors and end of a festival follow from its days, and a move of the event takes its sale periods along.

use serde_json::{Value, json};

use super::Festival;

const WEEK: u64 = 7 * 24;

async fn with_doors() -> Festival {
    let mut festival = Festival::planned().await;
    let about = json!({"time_zone": "UTC", "starts_at": festival.at_hour(100), "doors_at": festival.at_hour(99)});
    let (friday_ends, parking_ends) = (festival.at_hour(99), festival.at_hour(2));
    let change = |event: &mut Value| {
        event["about"] = about;
        event["areas"][0]["ends_at"] = json!(friday_ends);
        event["areas"][6]["ends_at"] = json!(parking_ends);
    };
    festival.publish(change).await;
    festival
}

/// Doors, start and end, and the start of each day.
fn schedule(view: &Value) -> Vec<Value> {
    let own = ["doors_at", "starts_at", "ends_at"].map(|it| view["about"][it].clone());
    let days = view["days"].as_array().expect("days").iter();
    own.into_iter()
        .chain(days.map(|day| day["starts_at"].clone()))
        .collect()
}

fn hours(festival: &Festival, hours: &[u64]) -> Vec<Value> {
    hours.iter().map(|it| json!(festival.at_hour(*it))).collect()
}

#[tokio::test]
async fn a_day_before_the_first_admits_and_moves_no_other_day() {
    let mut festival = with_doors().await;
    let mut days = festival.view().await["days"].as_array().expect("days").clone();
    let thursday =
        json!({"name": "Thursday", "starts_at": festival.at_hour(76), "ends_at": festival.at_hour(90), "capacity": 5});
    days.insert(0, thursday);
    let area = json!({"name": "Thursday", "days": ["Thursday"], "tiers": [{"price": 1000}]});
    let added = festival.change(json!({"days": days, "areas": [area]})).await;
    assert_eq!(added.expect(200)["announced"], json!([]));
    let expected = hours(&festival, &[75, 76, 162, 76, 100, 124, 148]);
    assert_eq!(schedule(&festival.view().await), expected);

    let start = json!({"about": {"starts_at": festival.at_hour(76)}});
    let corrected = festival.change(start).await.expect(200);
    assert_eq!(corrected["announced"], json!([]));
    assert_eq!(schedule(&festival.view().await), expected);

    // A program that reads, edits and sends repeats the start and the end.
    let about = json!({"starts_at": festival.at_hour(76), "ends_at": festival.at_hour(162)});
    days[3]["ends_at"] = json!(festival.at_hour(155));
    let shorter = festival.change(json!({"days": days, "about": about})).await;
    shorter.expect(200);
    assert_eq!(festival.view().await["about"]["ends_at"], festival.at_hour(155));

    festival.advance_hours(77).await;
    let ann = festival.buyer("ann").await;
    let (_, tickets) = festival.buy(&ann, &[("Thursday", 1)]).await;
    let ticket = festival.ticket(&tickets[0], &ann).await;
    let scanner = festival.scanner("Main").await;
    assert_eq!(festival.enter(&scanner, 1, &ticket).await, "admitted");
}

#[tokio::test]
async fn another_start_on_the_first_day_corrects_only_that_day() {
    let mut festival = Festival::planned().await;
    let at = |day: u8, hour: u8| format!("2040-07-0{day}T{hour}:00:00.000Z");
    let change = |event: &mut Value| {
        event["about"] = json!({"time_zone": "UTC", "starts_at": at(5, 14), "doors_at": at(5, 13)});
        for (day, date) in (0..3).zip(5..) {
            event["days"][day]["starts_at"] = json!(at(date, 14));
            event["days"][day]["ends_at"] = json!(at(date, 23));
        }
    };
    festival.publish(change).await;
    let earlier = json!({"about": {"starts_at": at(5, 11)}});
    festival.change(earlier).await.expect(200);
    let expected = [at(5, 10), at(5, 11), at(7, 23), at(5, 11), at(6, 14), at(7, 14)];
    assert_eq!(schedule(&festival.view().await), expected.map(Value::from));
}

#[tokio::test]
async fn a_corrected_time_zone_keeps_the_local_times_and_names_no_other_previous_start() {
    let mut festival = Festival::planned().await;
    let at = |day: u8, hour: u8| format!("2040-07-0{day}T{hour}:00:00.000Z");
    let change = |event: &mut Value| {
        event["about"] = json!({"time_zone": "America/New_York", "starts_at": at(5, 14), "doors_at": at(5, 13)});
        event["areas"][0]["ends_at"] = json!(at(5, 12));
        for (day, date) in (0..3).zip(5..) {
            event["days"][day]["starts_at"] = json!(at(date, 14));
            event["days"][day]["ends_at"] = json!(at(date, 19));
        }
    };
    festival.publish(change).await;
    let about = json!({"time_zone": "America/Los_Angeles", "starts_at": at(5, 17)});
    festival.change(json!({"about": about})).await.expect(200);
    let view = festival.view().await;
    let expected = [at(5, 16), at(5, 17), at(7, 22), at(5, 17), at(6, 17), at(7, 17)];
    assert_eq!(schedule(&view), expected.map(Value::from));
    assert_eq!(view["days"][0]["ends_at"], at(5, 22));
    assert_eq!(view["areas"][0]["ends_at"], at(5, 15));
    assert_eq!(view["previous_starts_at"], Value::Null);

    // The zone changes back, and the first day starts an hour later on the clock.
    let about = json!({"time_zone": "America/New_York", "starts_at": at(5, 15)});
    festival.change(json!({"about": about})).await.expect(200);
    let view = festival.view().await;
    let expected = [at(5, 14), at(5, 15), at(7, 19), at(5, 15), at(6, 14), at(7, 14)];
    assert_eq!(schedule(&view), expected.map(Value::from));
    assert_eq!(view["previous_starts_at"], at(5, 14));
}

#[tokio::test]
async fn a_moved_festival_sells_until_its_new_dates_and_reopens_nothing() {
    for moves_days in [false, true] {
        let mut festival = with_doors().await;
        festival.advance_hours(49).await;
        let mut view = festival.view().await;
        for (day, hour) in [100, 124, 148].into_iter().enumerate() {
            view["days"][day]["starts_at"] = json!(festival.at_hour(hour + WEEK));
            view["days"][day]["ends_at"] = json!(festival.at_hour(hour + 14 + WEEK));
        }
        let change = if moves_days {
            json!({"days": view["days"], "areas": view["areas"]})
        } else {
            json!({"about": {"starts_at": festival.at_hour(100 + WEEK)}})
        };
        festival.change(change).await.expect(200);
        let view = festival.view().await;
        let moved = [99, 100, 162, 100, 124, 148].map(|it| it + WEEK);
        assert_eq!(schedule(&view), hours(&festival, &moved));
        assert_eq!(view["areas"][0]["ends_at"], festival.at_hour(99 + WEEK));
        assert_eq!(view["areas"][2]["tiers"][1]["until"], festival.at_hour(48));

        festival.advance_hours(100).await;
        let ann = festival.buyer("ann").await;
        let closed = festival.reserve(&ann, &[("Parking", 1)]).await;
        closed.refused(409, "AREA_NOT_ON_SALE");
        festival.buy(&ann, &[("Friday", 1)]).await;
    }
}
