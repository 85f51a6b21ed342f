//! Prices, numbers and times in the visitor's language.

use api_types::vouchers::DiscountView;
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, percent};
pub use locale::format::{number, price, ticket_price};

use super::texts::{Language, fill};
use crate::texts::PageTexts;

/// Day and time of an event as the clock at the venue shows them; empty if they are not known.
pub fn event_time(language: Language, starts_at: Option<&str>, zone: Option<&str>) -> String {
    let at = starts_at.and_then(text::parse_time);
    let time = at.map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    time.map_or(String::new(), |time| time.date_and_clock(language))
}

/// An RFC 3339 time in venue time, with its zone.
pub fn deadline(language: Language, at: &str, zone: Option<&str>) -> String {
    let time = text::parse_time(at).map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    time.map_or(String::new(), |time| time.deadline(language))
}

/// `20% off`; `None` if the ordinary price is paid.
pub fn discount_words(language: Language, discount: DiscountView, currency: &str) -> Option<String> {
    let t = PageTexts::of(language);
    let amount = |amount| price(language, amount, currency);
    match (discount.amount, discount.share, discount.price) {
        (Some(less), ..) => Some(fill(t.less, &[&amount(less)])),
        (_, Some(10_000), _) | (.., Some(0)) => Some(t.free_tickets.to_owned()),
        (_, Some(share), _) => Some(fill(t.less, &[&percent(language, share.into())])),
        (.., Some(fixed)) => Some(fill(t.any_for, &[&amount(fixed)])),
        _ => None,
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Show {
    /// `Friday 18 December`.
    Day,
    /// `20:10`.
    Clock,
    /// `Fri 18 Dec, 20:10`.
    Short,
}

/// A time in UTC, which a script replaces by the visitor's own time. `{{ time|safe }}` writes it into a page.
#[derive(Template)]
#[template(
    source = r#"<time datetime="{{ iso }}" data-show="{{ show }}">{{ text }}</time>"#,
    ext = "html"
)]
pub struct Time {
    iso: String,
    show: &'static str,
    pub text: String,
}

/// Up to which distance the clock alone says when something ends. Beyond, it could be that of another day.
const DAYLESS_MS_MAX: u64 = 6 * 3_600_000;

impl Time {
    /// Until when seats are held.
    pub fn of_hold(language: Language, until: Timestamp, now: Timestamp) -> Self {
        if until.since_ms(now) <= DAYLESS_MS_MAX {
            Self::new(language, until, Show::Clock)
        } else {
            Self::new(language, until, Show::Short)
        }
    }

    pub fn new(language: Language, at: Timestamp, show: Show) -> Self {
        let time = LocalTime::new(at, "");
        let (name, text) = match show {
            Show::Day => ("day", time.day(language)),
            Show::Clock => ("clock", time.clock(language)),
            Show::Short => {
                let year = time.civil_date().year();
                ("short", time.short(language, year))
            }
        };
        Self {
            iso: text::time(at),
            show: name,
            text,
        }
    }
}
