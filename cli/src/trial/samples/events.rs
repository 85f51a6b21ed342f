//! The events of the invented house. Their dates are relative to today.

use api_types::client::calls;
use axum::body::Bytes;
use charts::halls::Example;
use serde_json::{Value, from_value, json};
use workload::client::now_ms;
use workload::client::open_event::rfc3339;

use super::house::{self, organizer_token};
use super::plan::{Calendar, DAY_MS, DAYS, PASS, PROMO_CODE, STANDING};
use crate::dev::events::{evening_in, play};
use crate::trial::api::{Api, Error};
use crate::trial::shared::{Sample, Samples};

const HOUR_MS: i64 = 3_600_000;
const TIME_ZONE: &str = "Europe/Berlin";
/// Venue, town, and days from today.
const NIGHTS: [(&str, &str, i64); 4] = [
    ("The Boathouse", "Lindhaven", 96),
    ("Corn Exchange", "Portham", 98),
    ("Riverside Hall", "Oakby", 101),
    ("The Old Quarry", "Eastmere", 103),
];

/// Publishes the season, the tour and the festival. Also returns the id of the tour's presale.
pub async fn publish(api: &Api, calendar: &Calendar) -> Result<(Samples, String), Error> {
    let token = &organizer_token(api).await?;
    let hall = serde_json::to_vec(&Example::Theatre.chart())?;
    let hall = api.send(calls::chart_create(hall.into()).token(token));
    let hall = hall.await?.chart_id.unwrap_or_default();

    let dates = [16, 17, 23].map(|days| date(&hall, calendar, days));
    let poster = include_bytes!("posters/season.png");
    let season = publish_sample(api, poster, dates.into(), &["date_of"]).await?;
    let code = from_value(
        json!({"name": "Newsletter offer", "code": PROMO_CODE, "discount": {"share": 2_000}, "all_dates": true}),
    )?;
    let code = calls::voucher_create(&season.events[0], &code);
    api.send(code.token(token)).await?;

    let nights = NIGHTS.map(|(venue, town, days)| night(calendar, venue, town, days));
    let poster = include_bytes!("posters/tour.png");
    let tour = publish_sample(api, poster, nights.into(), &["date_of", "night_of"]).await?;
    let presale = from_value(json!({
        "name": "Fan presale", "opens_at": time(calendar.presale_ms), "ends_at": time(calendar.general_sale_ms),
        "admit_per_minute": 6_000,
    }))?;
    let presale = api.send(calls::phase_create(&tour.events[0], &presale).token(token));
    let presale = presale.await?.phase_id;

    let poster = include_bytes!("posters/festival.png");
    let festival = publish_sample(api, poster, vec![festival(calendar)], &[]).await?;
    let samples = Samples {
        door_event: season.events[0].clone(),
        season,
        tour,
        festival,
        on_sale: None,
    };
    Ok((samples, presale))
}

/// Publishes a concert whose waiting room is open, and draws in `opens_in_ms`. Returns its id.
pub async fn open_waiting_room(api: &Api, opens_in_ms: i64, admit_per_minute: u32) -> Result<String, Error> {
    let concert = json!({
        "name": "Juno Park: One Night Only", "venue": "Harbour Hall", "currency": "EUR",
        "opens_at": rfc3339(now_ms() + opens_in_ms), "queue": {"admit_per_minute": admit_per_minute},
        "max_per_order": 4, "max_per_buyer": 4, "sections": [{"name": STANDING, "capacity": 4_000, "price": 3_900}],
        // Every crowd has its own concert, and they would fill the shop's list.
        "about": {"starts_at": rfc3339(evening_in(45)), "time_zone": TIME_ZONE, "town": "Lindhaven", "unlisted": true},
    });
    create(api, concert).await
}

/// Publishes a concert whose waiting room opens in two weeks. Returns its slug.
pub async fn publish_on_sale(api: &Api) -> Result<String, Error> {
    let slug = "homecoming";
    let concert = json!({
        "name": "Ida Halden: Homecoming", "slug": slug, "venue": "Harbour Hall", "currency": "EUR",
        "opens_at": rfc3339(evening_in(14)), "queue": {"admit_per_minute": 200},
        "max_per_order": 4, "max_per_buyer": 4, "sections": [{"name": STANDING, "capacity": 1_000, "price": 5_900}],
        "about": {"starts_at": rfc3339(evening_in(130)), "time_zone": TIME_ZONE, "town": "Lindhaven", "unlisted": true},
    });
    create(api, concert).await?;
    Ok(slug.to_owned())
}

/// Publishes events with one poster. The later ones name the first one in the members `links`.
async fn publish_sample(api: &Api, poster: &'static [u8], events: Vec<Value>, links: &[&str]) -> Result<Sample, Error> {
    let upload = calls::picture_create(Bytes::from_static(poster));
    let upload = upload.token(&organizer_token(api).await?);
    let mut sample = Sample {
        name: from_value(events[0]["name"].clone())?,
        events: Vec::new(),
        picture: Some(api.send(upload).await?.picture_id),
    };
    for mut event in events {
        event["about"]["picture"] = json!(sample.picture);
        event["about"]["seller"] = json!(house::NAME);
        for link in links {
            event[*link] = json!(sample.events.first());
        }
        sample.events.push(create(api, event).await?);
    }
    Ok(sample)
}

async fn create(api: &Api, event: Value) -> Result<String, Error> {
    let call = calls::event_create(&from_value(event)?);
    let call = call.token(&organizer_token(api).await?);
    Ok(api.send(call).await?.event_id)
}

fn time(at_ms: u64) -> String {
    rfc3339(at_ms.cast_signed())
}

/// The play of `usher dev`, in this number of days.
fn date(hall: &str, calendar: &Calendar, days: i64) -> Value {
    let mut date = play(hall, days);
    date["opens_at"] = json!(time(calendar.start_ms));
    date
}

fn night(calendar: &Calendar, venue: &str, town: &str, days: i64) -> Value {
    json!({
        "name": "Ida Halden: All the Lights", "venue": venue, "currency": "EUR", "opens_at": time(calendar.general_sale_ms),
        "max_per_order": 4, "max_per_buyer": 4, "queue": null, "sections": [{"name": STANDING, "capacity": 150, "price": 5_400}],
        "about": {
            "starts_at": rfc3339(evening_in(days)), "time_zone": TIME_ZONE, "town": town,
            "description": "The new album from start to finish, in four small halls.",
        },
    })
}

fn festival(calendar: &Calendar) -> Value {
    // Day 1 of the Unix epoch was a Friday.
    let day_ms = DAY_MS.cast_signed();
    let friday = (now_ms() / day_ms + 150) / 7 * 7 + 1;
    let days = (friday..).zip(DAYS).map(|(day, name)| {
        let at = |hour: i64| rfc3339(day * day_ms + hour * HOUR_MS);
        json!({"name": name, "starts_at": at(10), "ends_at": at(22), "capacity": 400})
    });
    let pass = json!({"name": PASS, "days": DAYS, "tiers": [
        {"name": "Early bird", "price": 9_900, "until": time(calendar.early_bird_end_ms)},
        {"name": "Regular", "price": 12_900, "quantity": 220},
        {"name": "Last chance", "price": 14_900},
    ]});
    let day_tickets = DAYS.into_iter().zip([5_900, 6_900, 4_900]);
    let day_tickets = day_tickets.map(|(day, price)| json!({"name": day, "days": [day], "tiers": [{"price": price}]}));
    let extras = [
        json!({"name": "Camping", "kind": "extra", "capacity": 200, "needs_ticket": true, "tiers": [{"price": 3_500}]}),
        json!({"name": "Parking", "kind": "extra", "capacity": 80, "tiers": [{"price": 1_500}]}),
    ];
    let areas: Value = [pass].into_iter().chain(day_tickets).chain(extras).collect();
    json!({
        "name": "Moorlight Festival", "venue": "Aldmoor Heath", "currency": "EUR", "opens_at": time(calendar.start_ms),
        "max_per_order": 8, "max_per_buyer": 8, "queue": null, "days": days.collect::<Value>(), "areas": areas,
        "about": {
            "time_zone": TIME_ZONE, "town": "Oakby",
            "description": "Three days of music on the heath, with twenty bands, a forest cinema and a lake.",
        },
    })
}
