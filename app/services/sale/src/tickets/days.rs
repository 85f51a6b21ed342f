//! The days of tickets in words, for pages, emails, documents and wallet passes.

use catalogue::{Day, EarlierFacts, EventDetails};
use ledger::{SectionNo, Timestamp};
use locale::Language;
use locale::format::LocalTime;

const DAY_MS: u64 = 24 * 3_600_000;

/// The days on which a set of tickets is valid. The list is empty if the event is not divided into days; the event's
/// own date applies then.
pub struct Schedule<'a> {
    /// Start and end of each day, sorted.
    days: Vec<(Timestamp, Timestamp)>,
    /// Whether the tickets are valid for one entry at any time of a multi-day event, instead of for specific days.
    is_whole_event: bool,
    zone: &'a str,
}

impl<'a> Schedule<'a> {
    /// Builds a schedule from `own`, the days on which the tickets are valid. If `own` is empty, the schedule uses
    /// `all`, the days of the whole event.
    pub fn new(own: Vec<(Timestamp, Timestamp)>, all: Vec<(Timestamp, Timestamp)>, zone: &'a str) -> Self {
        let is_whole_event = own.is_empty();
        Self {
            days: if is_whole_event { all } else { own },
            is_whole_event,
            zone,
        }
    }

    /// Returns the days on which tickets for these sections are valid. The days of extras, such as parking, are used
    /// only if none of the sections is for admission tickets.
    pub fn of(details: &'a EventDetails, sections: &[SectionNo]) -> Self {
        let is_extra = |it: &SectionNo| details.area_of(*it).is_some_and(|area| area.is_extra());
        let has_admission = !sections.iter().all(is_extra);
        let counted = || sections.iter().filter(|it| !has_admission || !is_extra(it));
        let all_have_days = counted().all(|it| details.days_of(*it).next().is_some());
        let is_own = |day: &&Day| all_have_days && counted().any(|it| details.days_of(*it).any(|own| own == *day));
        let times = |day: &Day| (day.starts_at, day.ends_at);
        let own = details.days.iter().filter(is_own).map(times).collect();
        Self::new(own, details.days.iter().map(times).collect(), &details.time_zone)
    }

    /// The start and end of each day, sorted.
    pub fn days(&self) -> &[(Timestamp, Timestamp)] {
        &self.days
    }

    /// The periods in which the tickets admit: each of their days, or the whole event for tickets without days of their
    /// own.
    pub fn periods(&self) -> Vec<(Timestamp, Timestamp)> {
        if self.is_whole_event {
            Vec::from_iter(self.span())
        } else {
            self.days.clone()
        }
    }

    /// The same days before a change of the event, whose days are now `present`.
    pub fn before<'b>(&self, present: &[Day], earlier: &'b EarlierFacts) -> Schedule<'b> {
        let times = |day: &Day| (day.starts_at, day.ends_at);
        let is_own = |day: &&Day| {
            let same = present.iter().find(|it| it.name == day.name);
            !self.is_whole_event && same.is_some_and(|it| self.days.contains(&times(it)))
        };
        Schedule::new(
            earlier.days.iter().filter(is_own).map(times).collect(),
            earlier.days.iter().map(times).collect(),
            &earlier.time_zone,
        )
    }

    /// The start of the first day and the end of the last one; `None` without days.
    pub fn span(&self) -> Option<(Timestamp, Timestamp)> {
        Some((self.days.first()?.0, self.days.last()?.1))
    }

    /// One line for each day, as in `Sat 3 Jul 2027, 12:00 – 02:00`. Tickets without days of their own get one line for
    /// the whole event.
    pub fn lines(&self, language: Language) -> Vec<String> {
        let line = |(start, end): &(Timestamp, Timestamp)| {
            let [from, until] = [start, end].map(|at| LocalTime::new(*at, self.zone));
            let until = if *end < start.plus_ms(DAY_MS) {
                until.clock(language)
            } else {
                until.short_with_year(language)
            };
            format!("{} – {until}", from.short_with_year(language))
        };
        self.periods().iter().map(line).collect()
    }

    /// Formats the days on which tickets are valid as one text, separated by semicolons. Returns `None` if the list of
    /// days is empty.
    pub fn text(&self, language: Language) -> Option<String> {
        (!self.days.is_empty()).then(|| self.lines(language).join("; "))
    }

    /// Formats the days of tickets briefly: the date and start time for a single day, or the first and last date for
    /// several days. `None` if there are no days.
    pub fn dates(&self, language: Language) -> Option<String> {
        let start = |(at, _): &(Timestamp, Timestamp)| LocalTime::new(*at, self.zone);
        let (first, last) = (start(self.days.first()?), start(self.days.last()?));
        Some(match self.days.len() {
            1 => first.short_with_year(language),
            _ => format!("{} – {}", first.day(language), last.date(language)),
        })
    }
}
