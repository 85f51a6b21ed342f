//! Texts, prices, numbers and times in a person's language, for pages, mails and tickets.

use jiff::tz::AmbiguousOffset;
use ledger::Timestamp;

use crate::language::{Language, Translated};

#[rustfmt::skip] // one language a line
const WEEKDAYS: Translated<[&str; 7]> = Translated {
    en: ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"],
    de: ["Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag", "Samstag", "Sonntag"],
};
#[rustfmt::skip] // one language a line
const MONTHS: Translated<[&str; 12]> = Translated {
    en: ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"],
    de: ["Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober", "November", "Dezember"],
};

#[rustfmt::skip] // one language a line
const MONTHS_SHORT: Translated<[&str; 12]> = Translated {
    en: ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"],
    de: ["Jan.", "Feb.", "März", "Apr.", "Mai", "Juni", "Juli", "Aug.", "Sept.", "Okt.", "Nov.", "Dez."],
};
const FREE: Translated<&str> = Translated {
    en: "free",
    de: "kostenlos",
};

/// `None` for an empty text, as which the catalogue stores what is not known.
pub fn known(text: &str) -> Option<String> {
    Some(text.to_owned()).filter(|text| !text.is_empty())
}

/// The names of the weekdays, from Monday, in their first two letters.
pub fn weekdays_short(language: Language) -> [&'static str; 7] {
    WEEKDAYS.get(language).map(|name| &name[..2])
}

/// `February`.
pub fn month(language: Language, month: i8) -> &'static str {
    MONTHS.get(language)[usize::from(month.unsigned_abs()) - 1]
}

/// Tells the first of two equal times from the second, in the night in which clocks go back.
#[rustfmt::skip] // one language a line
const TWICE: Translated<[&str; 2]> = Translated {
    en: ["before the clocks go back", "after the clocks go back"],
    de: ["vor der Zeitumstellung", "nach der Zeitumstellung"],
};

/// Replaces `{0}`, `{1}`, ... by the values.
pub fn fill(text: &str, values: &[&str]) -> String {
    let mut filled = String::with_capacity(text.len() + 16);
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(before);
        let Some((number, after)) = after.split_once('}') else {
            break;
        };
        let value = number.parse().ok().and_then(|at: usize| values.get(at));
        filled.push_str(value.copied().unwrap_or_default());
        rest = after;
    }
    filled + rest
}

/// A seat as it is painted in the hall, as in `F 12`. Where rows have numbers too, `words` for row and seat tell them apart:
/// `Row 3 Seat 12`.
///
/// Every page, mail and file that names a seat uses this text. `chairName` in `web/assets/shop/seats.js` writes the same in
/// browsers, and `seatName` in `web/assets/gate/texts.js` on the phones of stewards.
pub fn chair_name(row: &str, seat: &str, [row_word, seat_word]: [&str; 2]) -> String {
    match has_number(row) {
        true => format!("{row_word}\u{a0}{row} {seat_word}\u{a0}{seat}"),
        // The two stay in one line.
        false => format!("{row}\u{a0}{seat}"),
    }
}

/// A seat with its block: `Stalls F 12`.
pub fn place_name(block: &str, row: &str, seat: &str, words: [&str; 2]) -> String {
    format!("{block} {}", chair_name(row, seat, words))
}

/// Whether a row's label could be taken for that of a seat.
pub fn has_number(row: &str) -> bool {
    row.chars().all(char::is_numeric)
}

/// A whole number with separators: `20,190`, in German `20.190`.
pub fn number(language: Language, value: u64) -> String {
    let separator = match language {
        Language::En => ',',
        Language::De => '.',
    };
    let digits = value.to_string();
    let mut text = String::with_capacity(digits.len() * 4 / 3);
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(separator);
        }
        text.push(digit);
    }
    text
}

/// A price, for example `€68`, `€68.50` or `68,50 €`. Whole amounts have no decimals.
///
/// `amount` is in the currency's minor units, `currency` its ISO 4217 code. `price` in `web/assets/shop/page.js` writes the same
/// in browsers.
pub fn price(language: Language, amount: u64, currency: &str) -> String {
    let decimals = decimals(currency);
    let unit = 10u64.pow(decimals);
    let mut text = number(language, amount / unit);
    if !amount.is_multiple_of(unit) {
        text.push(match language {
            Language::En => '.',
            Language::De => ',',
        });
        let width = decimals as usize;
        text.push_str(&format!("{:0width$}", amount % unit));
    }
    let symbol = match currency {
        "EUR" => "€",
        "GBP" => "£",
        "USD" => "$",
        "JPY" => "¥",
        other => other,
    };
    match (language, symbol.len()) {
        // A code of three letters needs a space.
        (Language::En, 3) if symbol == currency => format!("{symbol}\u{a0}{text}"),
        (Language::En, _) => format!("{symbol}{text}"),
        (Language::De, _) => format!("{text}\u{a0}{symbol}"),
    }
}

/// The price of a ticket: as [`price`], or `free`. `ticketPrice` in `web/assets/shop/page.js` writes the same in browsers.
pub fn ticket_price(language: Language, amount: u64, currency: &str) -> String {
    match amount {
        0 => (*FREE.get(language)).to_owned(),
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
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX"
        | "UYI" | "VND" | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

/// A time as the clock at the venue shows it.
#[derive(Clone, Debug)]
pub struct LocalTime {
    time: jiff::Zoned,
    /// Whether the venue's time zone is unknown, so that the time is in UTC.
    is_utc: bool,
}

impl LocalTime {
    /// `zone` is an IANA name, as in `Europe/Berlin`, or empty. Times after the year 9999 are shown as its end.
    pub fn new(at: Timestamp, zone: &str) -> Self {
        let ms = i64::try_from(at.0).unwrap_or(i64::MAX);
        let time = jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX);
        let zone = Some(zone).filter(|zone| !zone.is_empty());
        let zone = zone.and_then(|zone| jiff::tz::TimeZone::get(zone).ok());
        Self {
            is_utc: zone.is_none(),
            time: time.to_zoned(zone.unwrap_or(jiff::tz::TimeZone::UTC)),
        }
    }

    /// `Friday 18 December`, in German `Freitag, 18. Dezember`.
    pub fn day(&self, language: Language) -> String {
        let weekday = usize::from(self.time.weekday().to_monday_zero_offset().unsigned_abs());
        let month = usize::from(self.time.month().unsigned_abs()) - 1;
        let (weekday, month) = (WEEKDAYS.get(language)[weekday], MONTHS.get(language)[month]);
        match language {
            Language::En => format!("{weekday} {} {month}", self.time.day()),
            Language::De => format!("{weekday}, {}. {month}", self.time.day()),
        }
    }

    /// What the clock at the venue shows, in milliseconds since 1970 as if it showed UTC: for spreadsheets, which know no time zones.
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
        let weekday = usize::from(self.time.weekday().to_monday_zero_offset().unsigned_abs());
        let month = usize::from(self.time.month().unsigned_abs()) - 1;
        let (weekday, month) = (
            WEEKDAYS.get(language)[weekday],
            MONTHS_SHORT.get(language)[month],
        );
        let (day, clock) = (self.time.day(), self.clock(language));
        let day = match language {
            Language::En => format!("{} {day} {month}", &weekday[..3]),
            Language::De => format!("{} {day}. {month}", &weekday[..2]),
        };
        match self.time.year() {
            known if known == year => format!("{day}, {clock}"),
            other => format!("{day} {other}, {clock}"),
        }
    }

    /// `Friday 18 December 2026`.
    pub fn date(&self, language: Language) -> String {
        format!("{} {}", self.day(language), self.time.year())
    }

    /// `20:10`, or `20:10 UTC`. If the clock shows the same time twice in that night, words follow that say which one it is.
    pub fn clock(&self, language: Language) -> String {
        let zone = match self.number_of_two() {
            _ if self.is_utc => " UTC".to_owned(),
            Some(number) => format!(" ({})", TWICE.get(language)[number]),
            None => String::new(),
        };
        format!("{:02}:{:02}{zone}", self.time.hour(), self.time.minute())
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
        format!("{}, {}", self.date(language), self.clock(language))
    }
}

/// A time in a header of HTTP: `Fri, 18 Dec 2026 20:10:00 GMT`.
pub fn http_time(at: Timestamp) -> String {
    let time = LocalTime::new(at, "").time;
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
            assert_eq!(price(Language::En, amount, currency), english);
            assert_eq!(price(Language::De, amount, currency), german);
            assert_eq!(ticket_price(Language::En, amount, currency), english);
        }
        assert_eq!(ticket_price(Language::En, 0, "EUR"), "free");
        assert_eq!(ticket_price(Language::De, 0, "EUR"), "kostenlos");
    }

    #[test]
    fn times_are_those_of_the_venue() {
        let at = |text: &str| {
            let time: jiff::Timestamp = text.parse().expect("a time");
            Timestamp(time.as_millisecond().unsigned_abs())
        };
        let winter = LocalTime::new(at("2026-12-18T20:10:00Z"), "Europe/Berlin");
        assert_eq!(
            winter.date_and_clock(Language::En),
            "Friday 18 December 2026, 21:10"
        );
        assert_eq!(winter.day(Language::De), "Freitag, 18. Dezember");
        assert_eq!(winter.rfc3339(), "2026-12-18T21:10:00+01:00");
        assert_eq!(winter.short(Language::En, 2026), "Fri 18 Dec, 21:10");
        assert_eq!(winter.short(Language::De, 2027), "Fr 18. Dez. 2026, 21:10");
        let summer = LocalTime::new(at("2027-07-01T17:30:00Z"), "Europe/Berlin");
        assert_eq!(summer.clock(Language::En), "19:30");
        assert_eq!(
            LocalTime::new(at("2027-07-01T17:30:00Z"), "").clock(Language::En),
            "17:30 UTC"
        );
        // 02:30 comes twice in the night in which summer time ends.
        let night = |text| LocalTime::new(at(text), "Europe/Berlin").clock(Language::De);
        let twice = [
            "2027-10-31T00:30:00Z",
            "2027-10-31T01:30:00Z",
            "2027-10-31T02:30:00Z",
        ];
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
