//! Texts, prices, numbers and times in a person's language, for pages, mails and tickets.

use jiff::tz::AmbiguousOffset;

use crate::language::Language;
use crate::message::Message;
pub use crate::message::fill;
use crate::texts::FormatTexts;

/// `None` for an empty text, as which the catalogue stores what is not known.
pub fn known(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|text| !text.is_empty())
}

/// The names of the weekdays above a calendar, from Monday.
pub fn weekdays_short(language: Language) -> [String; 7] {
    let name = FormatTexts::of(language).weekday_narrow;
    std::array::from_fn(|day| fill(name, &[&(day + 1).to_string()]))
}

/// `February`.
pub fn month(language: Language, month: i8) -> String {
    fill(FormatTexts::of(language).month, &[&month.to_string()])
}

/// `2026-12-18` as tables show it: `18.12.2026` in German. Any other text stays as it is.
pub fn numeric_date(language: Language, iso: &str) -> String {
    match iso.split('-').collect::<Vec<_>>()[..] {
        [year, month, day] => fill(FormatTexts::of(language).date_numeric, &[year, month, day]),
        _ => iso.to_owned(),
    }
}

/// A seat as it is painted in the hall, as in `F 12`. Where rows have numbers too, `words` for row and seat tell them
/// apart: `Row 3, Seat 12`.
///
/// Every page, mail and file that names a seat uses this text. `chairName` in `web/assets/shop/seats.js` writes the
/// same in browsers, and `seatName` in `web/assets/gate/texts.js` on the phones of stewards.
pub fn chair_name(row: &str, seat: &str, [row_word, seat_word]: [&str; 2]) -> String {
    if has_number(row) {
        format!("{row_word}\u{a0}{row}, {seat_word}\u{a0}{seat}")
    } else {
        // The two stay in one line.
        format!("{row}\u{a0}{seat}")
    }
}

/// A seat with its block: `Stalls F 12`, or `Block 135, Row 1, Seat 24`.
pub fn place_name(block: &str, row: &str, seat: &str, words: [&str; 2]) -> String {
    let comma = if has_number(row) { "," } else { "" };
    format!("{block}{comma} {}", chair_name(row, seat, words))
}

/// A list with commas, or with semicolons if its items have commas, as the names of seats do.
pub fn list(items: &[String]) -> String {
    let has_commas = items.iter().any(|item| item.contains(", "));
    items.join(if has_commas { "; " } else { ", " })
}

/// Whether a row's label could be taken for that of a seat.
pub fn has_number(row: &str) -> bool {
    row.chars().all(char::is_numeric)
}

/// A whole number with separators: `20,190`, in German `20.190`.
pub fn number(language: Language, value: u64) -> String {
    language.numbers().whole(value)
}

pub fn decimal_separator(language: Language) -> &'static str {
    &language.numbers().decimal
}

/// `12.5%`, from hundredths of a percent.
pub fn percent(language: Language, basis_points: u32) -> String {
    let (whole, part) = (basis_points / 100, format!("{:02}", basis_points % 100));
    let value = match part.trim_end_matches('0') {
        "" => whole.to_string(),
        part => format!("{whole}{}{part}", decimal_separator(language)),
    };
    fill(FormatTexts::of(language).percent, &[&value])
}

/// Minor units with all decimals and without the currency: `1,234.50`.
pub fn amount(language: Language, amount: u64, currency: &str) -> String {
    let decimals = decimals(currency);
    let unit = 10u64.pow(decimals);
    let (whole, separator) = (number(language, amount / unit), decimal_separator(language));
    match decimals as usize {
        0 => whole,
        width => format!("{whole}{separator}{:0width$}", amount % unit),
    }
}

/// The formats with which `web/assets/shop/page.js` writes numbers and prices, as a JSON array.
pub fn for_scripts(language: Language) -> String {
    let (f, numbers) = (FormatTexts::of(language), language.numbers());
    let (price, with_code) = (f.price.template(), f.price_with_code.template());
    serde_json::json!([
        numbers.group,
        numbers.decimal,
        price,
        with_code,
        f.free,
        numbers.has_lakhs
    ])
    .to_string()
}

/// A price, for example `€68`, `€68.50` or `68,50 €`. Whole amounts have no decimals.
///
/// `amount` is in the currency's minor units, `currency` its ISO 4217 code. `price` in `web/assets/shop/page.js` writes
/// the same in browsers.
pub fn price(language: Language, amount: u64, currency: &str) -> String {
    let (f, unit) = (FormatTexts::of(language), 10u64.pow(decimals(currency)));
    let text = if amount.is_multiple_of(unit) {
        number(language, amount / unit)
    } else {
        self::amount(language, amount, currency)
    };
    let (pattern, sign) = match currency {
        "EUR" => (f.price, "€"),
        "GBP" => (f.price, "£"),
        "USD" => (f.price, "$"),
        "JPY" => (f.price, "¥"),
        code => (f.price_with_code, code),
    };
    fill(pattern, &[&text, sign])
}

/// A balance or a difference: as [`price`], with a minus sign if it is negative. The currency's code may be in lower
/// case.
pub fn signed_price(language: Language, amount: i128, currency: &str) -> String {
    let sign = if amount < 0 { "-" } else { "" };
    let size = u64::try_from(amount.unsigned_abs()).unwrap_or(u64::MAX);
    format!("{sign}{}", price(language, size, &currency.to_ascii_uppercase()))
}

/// The price of a ticket: as [`price`], or `free`. `ticketPrice` in `web/assets/shop/page.js` writes the same in
/// browsers.
pub fn ticket_price(language: Language, amount: u64, currency: &str) -> String {
    match amount {
        0 => FormatTexts::of(language).free.to_owned(),
        _ => price(language, amount, currency),
    }
}

/// An amount as programs read it: `68.50`.
pub fn decimal(amount: u64, currency: &str) -> String {
    let decimals = decimals(currency);
    let unit = 10u64.pow(decimals);
    match decimals as usize {
        0 => amount.to_string(),
        width => format!("{}.{:0width$}", amount / unit, amount % unit),
    }
}

/// Number of decimals of a currency's minor unit (ISO 4217).
pub fn decimals(currency: &str) -> u32 {
    match currency {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "UYI" | "VND"
        | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

/// A time as the clock at the venue shows it.
#[derive(Clone, Debug)]
pub struct LocalTime {
    time: jiff::ZonedDateTime,
    /// Whether the venue's time zone is unknown, so that the time is in UTC.
    is_utc: bool,
}

impl LocalTime {
    /// `ms` counts from the Unix epoch, and `zone` is an IANA name, as in `Europe/Berlin`, or empty. Times after the
    /// year 9999 are shown as its end.
    pub fn new(ms: impl Into<u64>, zone: &str) -> Self {
        let ms = i64::try_from(ms.into()).unwrap_or(i64::MAX);
        let time = jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX);
        let zone = Some(zone).filter(|zone| !zone.is_empty());
        let zone = zone.and_then(|zone| jiff::tz::TimeZone::get(zone).ok());
        Self {
            is_utc: zone.is_none(),
            time: time.to_zoned_datetime(zone.unwrap_or(jiff::tz::TimeZone::UTC)),
        }
    }

    /// `Friday 18 December`, in German `Freitag, 18. Dezember`.
    pub fn day(&self, language: Language) -> String {
        let f = FormatTexts::of(language);
        self.named_day(f.day, f.weekday, f.month)
    }

    /// `Fri`.
    pub fn weekday_short(&self, language: Language) -> String {
        let number = self.time.weekday().to_monday_one_offset().to_string();
        fill(FormatTexts::of(language).weekday_short, &[&number])
    }

    fn named_day(&self, pattern: Message<3>, weekday: Message<1>, month: Message<1>) -> String {
        let weekday = fill(weekday, &[&self.time.weekday().to_monday_one_offset().to_string()]);
        let month = fill(month, &[&self.time.month().to_string()]);
        fill(pattern, &[&weekday, &self.time.day().to_string(), &month])
    }

    /// What the clock at the venue shows, in milliseconds since 1970 as if it showed UTC: for spreadsheets, which know
    /// no time zones.
    pub fn clock_ms(&self) -> u64 {
        let offset = i64::from(self.time.offset().seconds()) * 1_000;
        let shown = self.time.timestamp().as_millisecond() + offset;
        u64::try_from(shown).unwrap_or(0)
    }

    /// The day at the venue.
    pub fn civil_date(&self) -> jiff::civil::Date {
        self.time.date()
    }

    /// `Fri 18 Dec, 20:10`, in German `Fr 18. Dez., 20:10`. With the year if it is not `year`.
    pub fn short(&self, language: Language, year: i16) -> String {
        let (date, clock) = (self.short_date(language, year), self.clock(language));
        fill(FormatTexts::of(language).date_and_clock, &[&date, &clock])
    }

    /// `Fri 18 Dec`. With the year if it is not `year`.
    pub fn short_date(&self, language: Language, year: i16) -> String {
        let f = FormatTexts::of(language);
        let day = self.named_day(f.day_short, f.weekday_short, f.month_short);
        match self.time.year() {
            known if known == year => day,
            other => fill(f.date, &[&day, &other.to_string()]),
        }
    }

    /// `18 December`. With the year if it is not `year`.
    pub fn day_of_month(&self, language: Language, year: i16) -> String {
        let f = FormatTexts::of(language);
        let month = month(language, self.time.month());
        let day = fill(f.day_of_month, &[&self.time.day().to_string(), &month]);
        match self.time.year() {
            known if known == year => day,
            other => fill(f.date, &[&day, &other.to_string()]),
        }
    }

    /// `18 Dec`.
    pub fn short_day_of_month(&self, language: Language) -> String {
        let f = FormatTexts::of(language);
        let month = fill(f.month_short, &[&self.time.month().to_string()]);
        let day = self.time.day().to_string();
        fill(f.day_of_month_short, &[&day, &month])
    }

    /// `Friday 18 December 2026`.
    pub fn date(&self, language: Language) -> String {
        let year = self.time.year().to_string();
        fill(FormatTexts::of(language).date, &[&self.day(language), &year])
    }

    /// `20:10`, or `20:10 UTC`. If the clock shows the same time twice in that night, words follow that say which one
    /// it is.
    pub fn clock(&self, language: Language) -> String {
        let f = FormatTexts::of(language);
        let parts = ["%H", "%M", "%-I", "%p"].map(|part| self.time.strftime(part).to_string());
        let clock = fill(f.clock, &parts.each_ref().map(String::as_str));
        match self.number_of_two() {
            _ if self.is_utc => format!("{clock} UTC"),
            Some(0) => format!("{clock} ({})", f.before_clock_change),
            Some(_) => format!("{clock} ({})", f.after_clock_change),
            None => clock,
        }
    }

    /// If clocks go back over this time: 0 before they do, and 1 after it.
    fn number_of_two(&self) -> Option<usize> {
        let zone = self.time.time_zone();
        let shown = zone.to_ambiguous_timestamp(self.time.datetime());
        match shown.offset() {
            AmbiguousOffset::Fold { before, .. } => Some(usize::from(self.time.offset() != before)),
            _ => None,
        }
    }

    /// For programs, with the offset from UTC: `2026-12-18T20:10:00+01:00` (RFC 3339).
    pub fn rfc3339(&self) -> String {
        self.time.strftime("%Y-%m-%dT%H:%M:%S%:z").to_string()
    }

    /// `Friday 18 December 2026, 20:10`.
    pub fn date_and_clock(&self, language: Language) -> String {
        let pattern = FormatTexts::of(language).date_and_clock;
        fill(pattern, &[&self.date(language), &self.clock(language)])
    }

    /// `Friday 18 December 2026, 20:10 CET`. A deadline names its zone, because the reader may be far from the venue.
    pub fn deadline(&self, language: Language) -> String {
        self.with_zone(self.date_and_clock(language))
    }

    /// Appends the zone to a text that ends with [`Self::clock`]: its abbreviation, or else its offset from UTC.
    pub fn with_zone(&self, text: String) -> String {
        let name = self.time.strftime("%Z").to_string();
        if self.is_utc {
            text
        } else if name.starts_with(char::is_alphabetic) {
            format!("{text} {name}")
        } else {
            format!("{text} UTC{}", self.time.strftime("%:z"))
        }
    }

    /// `Fri 18 Dec 2026, 20:10`.
    pub fn short_with_year(&self, language: Language) -> String {
        self.short(language, i16::MIN)
    }
}

/// A time in a header of HTTP: `Fri, 18 Dec 2026 20:10:00 GMT`. `ms` counts from the Unix epoch.
pub fn http_time(ms: impl Into<u64>) -> String {
    let time = LocalTime::new(ms, "").time;
    time.strftime("%a, %d %b %Y %H:%M:%S GMT").to_string()
}

/// A time in a calendar file: `20261218T201000Z`. `ms` counts from the Unix epoch.
pub fn calendar_time(ms: u64) -> String {
    let seconds = i64::try_from(ms / 1_000).unwrap_or(i64::MAX);
    let time = jiff::Timestamp::from_second(seconds).unwrap_or(jiff::Timestamp::MAX);
    time.strftime("%Y%m%dT%H%M%SZ").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prices_follow_language_and_currency() {
        for (amount, currency, english, german) in [
            (6_800, "EUR", "€68", "68\u{a0}€"),
            (6_850, "EUR", "€68.50", "68,50\u{a0}€"),
            (5, "EUR", "€0.05", "0,05\u{a0}€"),
            (123_456_700, "USD", "$1,234,567", "1.234.567\u{a0}$"),
            (6_800, "CHF", "CHF\u{a0}68", "68\u{a0}CHF"),
            (6_800, "JPY", "¥6,800", "6.800\u{a0}¥"),
            (6_800, "KWD", "KWD\u{a0}6.800", "6,800\u{a0}KWD"),
        ] {
            assert_eq!(price(Language::EN, amount, currency), english);
            assert_eq!(price(Language::DE, amount, currency), german);
            assert_eq!(ticket_price(Language::EN, amount, currency), english);
        }
        assert_eq!(signed_price(Language::EN, -6_850, "eur"), "-€68.50");
        assert_eq!(ticket_price(Language::EN, 0, "EUR"), "free");
        assert_eq!(ticket_price(Language::DE, 0, "EUR"), "kostenlos");
    }

    #[test]
    fn a_region_has_its_own_numbers_where_those_of_the_language_would_be_misread() {
        for (tag, code, expected) in [
            ("es", "es", "1.234.567,50"),
            ("es-ES", "es", "1.234.567,50"),
            ("es-AR", "es", "1.234.567,50"),
            ("es-mx", "es-MX", "1,234,567.50"),
            ("es-419", "es-419", "1,234,567.50"),
            ("es_US", "es-US", "1,234,567.50"),
            ("de-AT", "de", "1.234.567,50"),
            ("de-CH", "de-CH", "1'234'567.50"),
            ("en-GB", "en", "1,234,567.50"),
            ("en-US", "en-US", "1,234,567.50"),
            ("en-IN", "en-IN", "12,34,567.50"),
            ("fr-CA", "fr", "1\u{a0}234\u{a0}567,50"),
        ] {
            let language = Language::parse(tag).expect("a built-in language");
            assert_eq!(language.code(), code);
            assert_eq!(code.parse(), Ok(language));
            assert_eq!(amount(language, 123_456_750, "MXN"), expected, "{tag}");
        }
        assert_eq!("de-AT".parse(), Ok(Language::DE));
        for refused in ["DE", "de-", "de-at", "nl-BE", "en-US-x"] {
            assert!(refused.parse::<Language>().is_err(), "{refused}");
        }
    }

    #[test]
    fn times_are_those_of_the_venue() {
        let at = |text: &str| {
            let time: jiff::Timestamp = text.parse().expect("a time");
            time.as_millisecond().unsigned_abs()
        };
        let winter = LocalTime::new(at("2026-12-18T20:10:00Z"), "Europe/Berlin");
        assert_eq!(winter.date_and_clock(Language::EN), "Friday 18 December 2026, 21:10");
        assert_eq!(winter.day(Language::DE), "Freitag, 18. Dezember");
        assert_eq!(winter.rfc3339(), "2026-12-18T21:10:00+01:00");
        assert_eq!(winter.short(Language::EN, 2026), "Fri 18 Dec, 21:10");
        assert_eq!(winter.short(Language::DE, 2027), "Fr 18. Dez. 2026, 21:10");
        for (zone, end) in [
            ("Europe/Berlin", ", 21:10 CET"),
            ("America/Sao_Paulo", ", 17:10 UTC-03:00"),
            ("", ", 20:10 UTC"),
        ] {
            let deadline = LocalTime::new(at("2026-12-18T20:10:00Z"), zone).deadline(Language::EN);
            assert!(deadline.ends_with(end), "{deadline}");
        }
        let summer = LocalTime::new(at("2027-07-01T17:30:00Z"), "Europe/Berlin");
        assert_eq!(summer.clock(Language::EN), "19:30");
        assert_eq!(
            LocalTime::new(at("2027-07-01T17:30:00Z"), "").clock(Language::EN),
            "17:30 UTC"
        );
        // 02:30 comes twice in the night in which summer time ends.
        let night = |text| LocalTime::new(at(text), "Europe/Berlin").clock(Language::DE);
        let twice = ["2027-10-31T00:30:00Z", "2027-10-31T01:30:00Z", "2027-10-31T02:30:00Z"];
        assert_eq!(
            twice.map(night),
            [
                "02:30 (vor der Zeitumstellung)",
                "02:30 (nach der Zeitumstellung)",
                "03:30"
            ]
        );
        // An evening in America is the next day in UTC.
        let evening = LocalTime::new(at("2027-01-02T01:00:00Z"), "America/Los_Angeles");
        assert_eq!(evening.rfc3339(), "2027-01-01T17:00:00-08:00");
    }
}
