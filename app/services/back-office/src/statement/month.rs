//! The month of a statement, in the time zone of a house.

use std::ops::Range;

use api_types::problem::{Code, Problem};
use base::archive::AnyEvent;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::LocalTime;

pub struct Month {
    /// As in `2027-03`.
    pub name: String,
    /// IANA name.
    pub time_zone: String,
    pub period: Range<Timestamp>,
}

impl Month {
    /// The month `name`, or the present one. Its time zone is that of the earliest event, so new events do not change
    /// past months.
    ///
    /// # Errors
    /// `QUERY_INVALID` if the name is not that of a month.
    pub(super) fn parse(name: Option<&str>, events: &[AnyEvent], now: Timestamp) -> Result<Self, Problem> {
        let known = events.iter().filter(|event| !event.time_zone().is_empty());
        let zones = known.map(|it| (it.starts_at().unwrap_or(Timestamp(u64::MAX)), it.time_zone()));
        let zone = zones.min().map_or("UTC", |(_, zone)| zone);
        let first = match name {
            Some(name) => first_day(name),
            None => Some(LocalTime::new(now, zone).civil_date().first_of_month()),
        };
        let month = first.and_then(|first| Self::beginning(first, zone));
        month.ok_or_else(|| Problem::new(Code::QUERY_INVALID, "a month such as 2027-03").at("month"))
    }

    pub fn beginning(first: Date, time_zone: &str) -> Option<Self> {
        let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
        let midnight = |day: Date| {
            let ms = day.to_zoned_datetime(zone.clone()).ok()?.timestamp().as_millisecond();
            u64::try_from(ms).ok().map(Timestamp)
        };
        Some(Self {
            name: first.strftime("%Y-%m").to_string(),
            time_zone: time_zone.to_owned(),
            period: midnight(first)?..midnight(first.last_of_month().tomorrow().ok()?)?,
        })
    }
}

pub fn first_day(month: &str) -> Option<Date> {
    let day: Date = format!("{month}-01").parse().ok()?;
    (month.len() == 7 && (2000..9000).contains(&day.year())).then_some(day)
}
