//! The times of a running sale, as texts.

use api_types::live::SpanView;
use catalogue::text;
use ledger::Timestamp;
use locale::Message;
use locale::format::{LocalTime, fill};
use web::shop::Language;

/// Times at the venue of the event in the page's path.
pub struct Times<'a> {
    pub language: Language,
    pub zone: &'a str,
    pub now: Timestamp,
}

impl<'a> Times<'a> {
    /// `at` is the time of the figures.
    pub fn new(language: Language, zone: Option<&'a str>, at: &str) -> Self {
        Self {
            language,
            zone: zone.unwrap_or_default(),
            now: parse(at),
        }
    }

    /// Fills both ends of a span into a text.
    pub fn span(&self, words: Message<2>, span: &SpanView) -> String {
        let [from, to] = [&span.from, &span.to].map(|at| self.clock(parse(at)));
        fill(words, &[&from, &to])
    }

    pub fn middle(&self, span: &SpanView) -> String {
        self.clock(Timestamp(parse(&span.from).0.midpoint(parse(&span.to).0)))
    }

    pub fn year(&self) -> i16 {
        LocalTime::new(self.now, self.zone).civil_date().year()
    }

    pub fn clock(&self, at: Timestamp) -> String {
        LocalTime::new(at, self.zone).clock(self.language)
    }

    /// The time of the figures. It names the zone of all times on the page.
    pub fn as_of(&self) -> String {
        LocalTime::new(self.now, self.zone).with_zone(self.clock(self.now))
    }

    pub fn date(&self, at: Timestamp) -> String {
        LocalTime::new(at, self.zone).short_date(self.language, self.year())
    }

    /// The clock for a time of today, and otherwise the date with it.
    pub fn short(&self, at: Timestamp) -> String {
        let (time, now) = (LocalTime::new(at, self.zone), LocalTime::new(self.now, self.zone));
        if time.civil_date() == now.civil_date() {
            time.clock(self.language)
        } else {
            time.short(self.language, self.year())
        }
    }
}

/// A time of the API.
pub fn parse(at: &str) -> Timestamp {
    text::parse_time(at).unwrap_or_default()
}
