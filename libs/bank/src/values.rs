//! Dates, amounts and marks in the cells of banks' tables.

use jiff::civil::Date;
use unicode_normalization::UnicodeNormalization;

use crate::Iban;
use crate::columns::{is_listed, key};
use crate::mapping::DateOrder;
use crate::statement::Amount;

const DEBITS: &str =
    "d s db dr af dbit debit debet soll debe debito dare belastung ausgang out outflow outgoing withdrawal";
const CREDITS: &str =
    "c h k cr bij crdt credit kredit haben haber credito avere gutschrift eingang in inflow incoming deposit";
const NOT_BOOKED: &str = "pending pdng declined failed reverted reversed rejected denied cancelled canceled scheduled processing \
    reserved vorgemerkt umsatzvorgemerkt offen ausstehend storniert abgelehnt attente enattente avenir annule refuse rejete \
    pendiente cancelado rechazado behandeling inbehandeling geweigerd geannuleerd attesa inattesa annullato rifiutato \
    autorizzato noncontabilizzato";
const BOOKED: &str = "book booked completed complete posted settled cleared executed processed done ok success successful paid \
    gebucht umsatzgebucht abgeschlossen ausgefuhrt execute comptabilise termine effectue valide accepte completado realizado \
    contabilizado geboekt voltooid uitgevoerd verwerkt geaccepteerd contabilizzato eseguito completato";
const CURRENCY_CODES: &str = "eur chf gbp usd dkk sek nok pln czk huf ron bgn isk try uah rsd cad aud nzd jpy sgd hkd inr zar brl \
    mxn ils aed";
/// Signs that several currencies share, or that are no ISO code.
const CURRENCY_SIGNS: &str = "euro euros kr fr sfr z kc ft lei r rs us";
/// Beginnings of the months' names. Slavic names are missing where they mean different months in two languages.
const MONTHS: [&str; 12] = [
    "jan ene gen ian sty tammi oca",
    "feb fev lut helmi sub",
    "mar mrz maa mrt",
    "apr avr abr kwi huhti nis",
    "may mai mei mag maj touko",
    "jun juin giu iun cze kesa haz",
    "jul juil lug iul lipc lipi heina tem",
    "aug aou ago sie elo agu",
    "sep set wrz sze syys eyl",
    "oct okt ott out paz loka eki",
    "nov noi marras kas",
    "dec dez dic des gru joulu ara",
];
/// Words that a date can have beside its three parts.
const DATE_WORDS: &str = "de of st nd rd th er mon tue wed thu fri sat sun mo di mi do fr sa so monday tuesday wednesday thursday \
    friday saturday sunday";
const DATE_BYTES_MAX: usize = 48;
const AMOUNT_BYTES_MAX: usize = 48;

/// The Latin letters of a cell's beginning, in lower case and without accents.
pub(crate) fn letters(cell: &str) -> String {
    let lower = cell.chars().take(60).flat_map(char::to_lowercase);
    lower.nfd().filter(char::is_ascii_lowercase).collect()
}

/// Whether a usual mark such as `D` or `Bij` means money out. `None` for other texts.
pub(crate) fn is_out(cell: &str) -> Option<bool> {
    match (cell, letters(cell)) {
        ("-", _) => Some(true),
        ("+", _) => Some(false),
        _ if cell.contains(|it: char| it.is_ascii_digit()) => None,
        (_, word) if is_listed(DEBITS, &word) => Some(true),
        (_, word) => is_listed(CREDITS, &word).then_some(false),
    }
}

/// Whether a usual status means that the bank has booked the line. `None` for other texts.
pub(crate) fn is_booked(cell: &str) -> Option<bool> {
    let word = letters(cell);
    if is_listed(NOT_BOOKED, &word) {
        Some(false)
    } else {
        (cell.is_empty() || is_listed(BOOKED, &word)).then_some(true)
    }
}

/// A file whose only special character is the pound sign can be taken for Central European or Cyrillic.
fn with_pounds(cell: &str) -> String {
    match cell.chars().filter(|it| it.is_alphabetic()).take(2).count() {
        1 => cell.replace(['Ł', 'Ј'], "£"),
        _ => cell.to_owned(),
    }
}

/// The currency that a heading or an amount names.
pub(crate) fn currency_in(cell: &str) -> Option<String> {
    let mut codes = cell.split(|it: char| !it.is_ascii_uppercase()).take(60);
    let is_code = |it: &&str| it.len() == 3 && is_listed(CURRENCY_CODES, &it.to_lowercase());
    key(&with_pounds(cell))
        .1
        .or_else(|| codes.find(is_code).map(Into::into))
}

/// An IBAN in a cell such as `Account: DE02 1203 0000 0000 2020 51 / Main`.
pub(crate) fn iban_in(cell: &str) -> Option<Iban> {
    let mut parts = cell.split([':', '/', ',', '(', ')', '|']).chain(cell.split(' '));
    parts.find_map(|part| Iban::parse(part.trim().trim_start_matches("IBAN")))
}

/// The last separator of an amount, unless three digits follow it.
pub(crate) fn decimal_point(cell: &str) -> Option<char> {
    let number = cell.trim_end_matches(|it: char| !it.is_ascii_digit());
    let number = number.trim_start_matches(char::is_alphabetic);
    let (at, point) = number.char_indices().rfind(|(_, it)| matches!(it, '.' | ','))?;
    let fraction = &number[at + 1..];
    (fraction.len() != 3 && fraction.bytes().all(|it| it.is_ascii_digit())).then_some(point)
}

/// Reads amounts such as `-1.234,50`, `1,234.50 EUR`, `12,00 S`, `12.00-` and `(12.00)`. `1.234` needs the table's
/// `point`.
pub(crate) fn signed(cell: &str, point: Option<char>) -> Option<i64> {
    let is_digit = |it: char| it.is_ascii_digit();
    let first = cell.find(is_digit).filter(|_| cell.len() <= AMOUNT_BYTES_MAX)?;
    // The point of `.50` belongs to the number, and that of `Fr.50` does not.
    let before = cell[..first].strip_suffix(['.', ',']);
    let before = before.filter(|it| !it.ends_with(char::is_alphabetic));
    let number = cell.get(before.map_or(first, str::len)..=cell.rfind(is_digit)?)?;
    let around = with_pounds(cell).replacen(number, " ", 1);
    // In `50.-`, the dash stands for the cents.
    let around = around.replace(" .-", " ").replace(" ,-", " ");
    let mut is_negative = around.contains(['-', '\u{2212}', '\u{2013}', '\u{2014}', '(']);
    let words = around.split(|it: char| !it.is_alphabetic());
    for word in words.filter(|it| !it.is_empty()) {
        let is_currency = |list| is_listed(list, &letters(word));
        if !is_currency(CURRENCY_CODES) && !is_currency(CURRENCY_SIGNS) {
            is_negative |= is_out(word)?;
        }
    }
    let has_separator = number.contains(['.', ',']);
    let point = decimal_point(number).or(point).or((!has_separator).then_some('.'))?;
    let (whole, fraction) = number.rsplit_once(point).unwrap_or((number, ""));
    let groups: Vec<&str> = whole.split(['.', ',', ' ', '\'', '’', '\u{a0}', '\u{202f}']).collect();
    // India groups the digits above a thousand in pairs.
    let is_grouped = groups[1..]
        .split_last()
        .is_none_or(|(last, inner)| last.len() == 3 && inner.iter().all(|group| matches!(group.len(), 2 | 3)));
    if whole.contains(point) || !is_grouped {
        return None;
    }
    // A workbook's 50.3 can be 50.299999999999997.
    let is_binary = fraction.len() > 9 && fraction.bytes().all(|it| it.is_ascii_digit());
    let kept = if is_binary { &fraction[..5] } else { fraction };
    let Amount(amount) = Amount::of_digits(&groups.concat(), kept)?;
    let amount = amount + i64::from(is_binary && fraction.as_bytes()[5] >= b'5');
    Some(if is_negative { -amount } else { amount })
}

pub(crate) fn is_amount(cell: &str) -> bool {
    ['.', ','].iter().any(|it| signed(cell, Some(*it)).is_some())
}

/// Whether a cell is a date of this century in any order.
pub(crate) fn is_date(cell: &str) -> bool {
    let mut dates = DateOrder::ALL.iter().filter_map(|it| date(cell, it.0));
    dates.any(|date| (2000..2100).contains(&date.year()))
}

/// Runs of digits and runs of Latin letters.
fn tokens(mut text: &str) -> impl Iterator<Item = &str> {
    let is_letter = |it: char| it.is_alphabetic() && it < '\u{250}';
    std::iter::from_fn(move || {
        text = text.trim_start_matches(|it: char| !it.is_ascii_digit() && !is_letter(it));
        let is_number = text.chars().next()?.is_ascii_digit();
        let end = text.find(|it: char| {
            if is_number {
                !it.is_ascii_digit()
            } else {
                !is_letter(it)
            }
        });
        let (token, rest) = text.split_at(end.unwrap_or(text.len()));
        text = rest;
        Some(token)
    })
}

fn month_named(word: &str) -> Option<i8> {
    let names = (1..).zip(MONTHS);
    let names = names.flat_map(|(number, names)| names.split(' ').map(move |it| (it, number)));
    let found = names.filter(|(name, _)| word.starts_with(name));
    found.max_by_key(|(name, _)| name.len()).map(|(_, number)| number)
}

/// A time may follow the date. `order` only decides what neither a year with four digits nor a month's name shows.
pub(crate) fn date(cell: &str, order: DateOrder) -> Option<Date> {
    if cell.len() > DATE_BYTES_MAX || cell.contains([';', '\t', '|']) {
        return None;
    }
    let cell = cell.trim_start_matches(['\'', '=', '"']);
    let rest = cell.trim_start_matches(|it: char| it.is_ascii_digit());
    let digits = &cell[..cell.len() - rest.len()];
    if matches!(digits.len(), 6 | 8 | 12 | 14) && !rest.starts_with(['.', ',']) {
        return compact(digits, order);
    }
    let (mut numbers, mut named) = (Vec::new(), None);
    for token in tokens(cell) {
        if numbers.len() + usize::from(named.is_some()) == 3 {
            break;
        }
        match letters(token) {
            _ if token.starts_with(|it: char| it.is_ascii_digit()) => numbers.push(token),
            word if is_listed(DATE_WORDS, &word) => {}
            word => named = Some(month_named(&word)?),
        }
    }
    match (&numbers[..], named) {
        ([first, last], Some(month)) => {
            if first.len() == 4 || order == DateOrder::YearFirst && last.len() < 4 {
                civil(first, month, last)
            } else {
                civil(last, month, first)
            }
        }
        ([first, second, third], None) => ordered([first, second, third], order),
        _ => None,
    }
}

/// A date without separators. Where the year comes last, its `20` is no month.
fn compact(digits: &str, order: DateOrder) -> Option<Date> {
    let parts = |a: usize, b: usize, end: usize| [&digits[..a], &digits[a..b], &digits[b..end]];
    match digits.len() {
        6 => ordered(parts(2, 4, 6), order),
        _ => ordered(parts(4, 6, 8), order).or_else(|| ordered(parts(2, 4, 8), order)),
    }
}

fn ordered([first, second, third]: [&str; 3], order: DateOrder) -> Option<Date> {
    let (year, month, day) = match order {
        _ if first.len() == 4 => (first, second, third),
        DateOrder::YearFirst => (first, second, third),
        DateOrder::DayFirst => (third, second, first),
        DateOrder::MonthFirst => (third, first, second),
    };
    civil(year, month.parse().ok().filter(|_| month.len() < 3)?, day)
}

fn civil(year: &str, month: i8, day: &str) -> Option<Date> {
    let year = match (year.len(), year.parse::<i16>().ok()?) {
        (2, year) => 2000 + year,
        (4, year) => year,
        _ => return None,
    };
    Date::new(year, month, day.parse().ok().filter(|_| day.len() < 3)?).ok()
}
