//! `/organizer/takings`: today's takings of the box office, by clerk and payment method.

use api_types::client::calls;
use api_types::events::ListQuery;
use api_types::office::{Taken, TakingsQuery};
use askama::Template;
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::{fill, number, price};
use web::shop::{Caller, Frame, Language, PageResult, Refusal, Visitor, private_html};

use crate::texts::{CounterTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/takings.html")]
struct TakingsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    k: &'static CounterTexts,
    lines: Vec<Line>,
}

struct Line {
    clerk: String,
    way: &'static str,
    taken: String,
    more: Vec<String>,
}

pub async fn show(visitor: &Visitor) -> PageResult {
    let caller = visitor.person()?;
    let since = midnight(visitor.shop.now(), &zone(caller).await?);
    let query = TakingsQuery {
        since: Some(text::time(since)),
        until: None,
    };
    let takings = caller.send(calls::takings().query(&query)).await?;
    let k = CounterTexts::of(visitor.language);
    let line = |taken| Line::new(visitor.language, k, taken);
    Ok(private_html(&TakingsPage {
        frame: visitor.frame(k.takings),
        o: OrganizerTexts::of(visitor.language),
        k,
        lines: takings.takings.into_iter().map(line).collect(),
    }))
}

/// The time zone of one of the caller's events; empty without any.
pub async fn zone(caller: &Caller) -> Result<String, Refusal> {
    let query = ListQuery {
        limit: Some(1),
        order: Some("start".to_owned()),
        ..ListQuery::default()
    };
    let events = caller.send(calls::own_events().query(&query)).await?;
    let mut events = events.events.into_iter();
    let zone = events.next().and_then(|event| event.time_zone);
    Ok(zone.unwrap_or_default())
}

/// When the day began by the clock of a place.
pub fn midnight(now: Timestamp, zone: &str) -> Timestamp {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let ms = i64::try_from(now.0).unwrap_or(i64::MAX);
    let now = jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX);
    let begin = now.to_zoned_datetime(zone).start_of_day();
    let ms = begin.map(|begin| begin.timestamp().as_millisecond());
    Timestamp(ms.ok().and_then(|ms| u64::try_from(ms).ok()).unwrap_or(0))
}

impl Line {
    fn new(language: Language, k: &'static CounterTexts, taken: Taken) -> Self {
        let amount = |amount| price(language, amount, &taken.currency);
        let mut more = vec![fill(k.payments, &[&number(language, taken.payments.into())])];
        if taken.returned > 0 {
            more.push(fill(k.returned, &[&amount(taken.returned)]));
        }
        Self {
            way: match &*taken.method {
                "cash" => k.cash,
                "card" => k.card,
                _ => k.transfer,
            },
            taken: amount(taken.taken),
            more,
            clerk: taken.clerk.unwrap_or_else(|| k.program.to_owned()),
        }
    }
}
