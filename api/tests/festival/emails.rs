//! Emails and calendar files have the days of their holder's tickets.

use locale::Language;
use locale::format::{LocalTime, calendar_time};
use serde_json::json;

use super::Festival;
use crate::after_sale::mail_to;
use crate::event_reminders::{names, send_reminders};
use crate::tours::HOUR_MS;

async fn with_sunday() -> Festival {
    Festival::with(|event| {
        let sunday = json!({"name": "Sunday", "days": ["Sunday"], "tiers": [{"price": 5000}]});
        event["areas"].as_array_mut().expect("areas").push(sunday);
    })
    .await
}

#[tokio::test]
async fn a_calendar_file_has_an_entry_for_each_day_and_cancels_that_of_a_returned_one() {
    let festival = with_sunday().await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let (order, tickets) = festival.buy(&ann, &[("Friday", 1), ("Sunday", 1)]).await;
    let values = async |name: &str| {
        let path = format!("/api/v1/orders/{order}/event.ics");
        let file = server.get(&path, &ann).await;
        let file = String::from_utf8_lossy(&file.bytes).into_owned();
        let lines = file.lines().filter_map(|line| line.strip_prefix(name));
        Vec::from_iter(lines.map(str::to_owned))
    };
    let at = |hour: u64| calendar_time(festival.began.plus_ms(hour * HOUR_MS).0);
    assert_eq!(values("DTSTART:").await, [at(100), at(148)]);
    assert_eq!(values("DTEND:").await, [at(114), at(162)]);
    let uids = [order.clone(), format!("{order}-2")];
    assert_eq!(values("UID:").await, uids);

    let friday = if festival.ticket(&tickets[0], &ann).await["area"] == "Friday" {
        &tickets[0]
    } else {
        &tickets[1]
    };
    let refund = format!("/api/v1/orders/{order}/refund");
    let refund = server.post(&refund, &festival.olga, json!({"ticket_ids": [friday]}));
    refund.await.expect(202);
    assert_eq!(values("UID:").await, uids);
    assert_eq!(values("DTSTART:").await, [at(148), at(100)]);
    assert_eq!(values("STATUS:").await, ["CONFIRMED", "CANCELLED"]);
}

#[tokio::test]
async fn the_email_about_a_postponement_has_the_earlier_date_of_the_holders_day() {
    let festival = Festival::new().await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    festival.buy(&ann, &[("Saturday", 1)]).await;
    let later = json!({"starts_at": festival.at_hour(100 + 7 * 24)});
    let path = festival.path("/postponements");
    server.post(&path, &festival.olga, later).await.expect(200);
    let saturday = LocalTime::new(festival.began.plus_ms(124 * HOUR_MS), "Europe/Berlin");
    let before = format!("(instead of {}", saturday.short_with_year(Language::EN));
    mail_to(server, "ann@example.org", &before).await;
}

#[tokio::test]
async fn each_holder_is_reminded_once_before_their_first_day() {
    let mut festival = with_sunday().await;
    for (name, orders) in [
        ("ann", &["Weekend"][..]),
        ("ben", &["Parking", "Saturday", "Sunday"]),
        ("cleo", &["Sunday"]),
        ("dan", &["Donation"]),
    ] {
        let buyer = festival.buyer(name).await;
        for area in orders {
            festival.buy(&buyer, &[(*area, 1)]).await;
        }
    }
    // The first day begins at the hour 100, which is 13:00.
    festival.advance_hours(50).await;
    for expected in [&["ann"][..], &["ben"], &["cleo"], &[]] {
        festival.advance_hours(24).await;
        assert_eq!(names(&send_reminders(&festival.server).await), expected);
    }
}
