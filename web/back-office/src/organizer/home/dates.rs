//! Days and times in few words, as the clock at the venue shows them.

use api_types::home::VenueTime;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, fill};
use web::shop::Language;

use crate::texts::HomeTexts;

#[derive(Clone, Copy)]
pub struct Dates {
    pub language: Language,
    pub now: Timestamp,
}

impl Dates {
    /// An RFC 3339 time, and the present time in the same zone.
    fn local(self, at: &str, zone: Option<&str>) -> [LocalTime; 2] {
        let at = text::parse_time(at).unwrap_or_default();
        [at, self.now].map(|at| LocalTime::new(at, zone.unwrap_or_default()))
    }

    /// `tomorrow`, or `Sat 20 Mar`.
    pub fn day(self, at: &str, zone: Option<&str>) -> String {
        let (s, [at, now]) = (HomeTexts::of(self.language), self.local(at, zone));
        let today = now.civil_date();
        match at.civil_date() {
            day if day == today => s.today.to_owned(),
            day if today.tomorrow().is_ok_and(|next| next == day) => s.tomorrow.to_owned(),
            _ => at.short_date(self.language, today.year()),
        }
    }

    /// `tomorrow, 23:00`, or `Sat 20 Mar, 20:00`.
    pub fn day_and_clock(self, at: &str, zone: Option<&str>) -> String {
        let [time, _] = self.local(at, zone);
        format!("{}, {}", self.day(at, zone), time.clock(self.language))
    }

    /// `4 Jan`, with the year unless it is the present one.
    pub fn day_of_month(self, at: &str, zone: Option<&str>) -> String {
        let [at, now] = self.local(at, zone);
        let day = at.short_day_of_month(self.language);
        match at.civil_date().year() {
            year if year == now.civil_date().year() => day,
            year => format!("{day} {year}"),
        }
    }

    /// `4 to 19 Jun`, or `19 Feb to 14 Mar`.
    pub fn period(self, first: &VenueTime, last: &VenueTime) -> String {
        let [begin, end] = [first, last].map(|it| self.local(&it.at, it.time_zone.as_deref())[0].civil_date());
        let [from, to] = [first, last].map(|it| self.day_of_month(&it.at, it.time_zone.as_deref()));
        if begin == end {
            return to;
        }
        // Where the day precedes the month, one month needs to be named only once.
        let day = from
            .split(' ')
            .next()
            .filter(|it| it.starts_with(|c: char| c.is_ascii_digit()));
        let day = day.filter(|_| begin.first_of_month() == end.first_of_month());
        fill(HomeTexts::of(self.language).from_to, &[day.unwrap_or(&from), &to])
    }
}
