//! Times, state and headline of a running sale, as texts.

use api_types::events::SaleState;
use api_types::live::{LiveSale, SpanView};
use catalogue::text;
use ledger::Timestamp;
use locale::Message;
use locale::format::{LocalTime, fill};
use web::shop::Language;
use web::shop::format::number;

use super::festival::Festival;
use super::rooms::sells_in_phases;
use crate::organizer::events;
use crate::texts::{LiveTexts, OrganizerTexts, TourLiveTexts};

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

    pub fn date(&self, at: Timestamp) -> String {
        LocalTime::new(at, self.zone).short_date(self.language, self.year())
    }

    /// The clock for a time of today, and otherwise the date with it.
    pub fn short(&self, at: Timestamp) -> String {
        let (time, now) = (
            LocalTime::new(at, self.zone),
            LocalTime::new(self.now, self.zone),
        );
        match time.civil_date() == now.civil_date() {
            true => time.clock(self.language),
            false => time.short(self.language, self.year()),
        }
    }
}

/// A time of the API.
pub fn parse(at: &str) -> Timestamp {
    text::parse_time(at).unwrap_or_default()
}

/// The markup of the sentence before the time of the figures.
pub fn state(times: &Times<'_>, live: &LiveSale, festival: Option<&Festival>) -> String {
    let (opens_at, in_phases) = (parse(&live.opens_at), sells_in_phases(live));
    // The organizer can have opened the sale early.
    let is_on_sale = live.sale() == SaleState::Open && !in_phases && opens_at <= times.now;
    match festival {
        Some(festival) if is_on_sale => format!("{}.", festival.on_sale_since),
        None if is_on_sale => {
            let words = TourLiveTexts::of(times.language).on_sale_since;
            fill(words, &[&times.short(opens_at)])
        }
        _ => events::state(times.language, live.sale(), &live.opens_at, in_phases) + ".",
    }
}

/// The most important fact about a sale that is not in trouble.
pub fn headline(times: &Times<'_>, live: &LiveSale, festival: Option<&Festival>) -> String {
    let language = times.language;
    let (o, l) = (OrganizerTexts::of(language), LiveTexts::of(language));
    match (live.sale(), &live.sold_out, festival) {
        (SaleState::Scheduled, ..) if !sells_in_phases(live) => {
            let at = parse(&live.opens_at);
            fill(l.opens, &[&times.date(at), &times.clock(at)])
        }
        (.., Some(festival)) => festival.headline.clone(),
        (SaleState::Open, Some(span), _) => fill(l.sells_out, &[&times.middle(span)]),
        (SaleState::SoldOut, ..) => o.sold_out.to_owned(),
        _ => fill(o.sold, &[&number(language, live.counts.sold)]),
    }
}
