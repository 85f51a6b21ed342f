//! Parser of typed amounts of money, percentages and whole numbers: `65`, `65.00`, `65,00 €`, `1.250`.

use locale::format::{decimal, decimals};

/// Signs and names in lower case that people write instead of a code, and the currencies that each can mean.
const UNITS: &[(&str, &str)] = &[
    ("€ euro euros", "EUR"),
    ("£ pound pounds", "GBP"),
    ("$ dollar dollars", "USD AUD CAD HKD NZD SGD TWD"),
    ("$ peso pesos", "ARS CLP COP MXN"),
    ("us$", "USD"),
    ("a$ au$", "AUD"),
    ("c$ ca$", "CAD"),
    ("hk$", "HKD"),
    ("nz$", "NZD"),
    ("s$", "SGD"),
    ("nt$", "TWD"),
    ("mx$", "MXN"),
    ("r$ reais", "BRL"),
    ("¥ ￥", "JPY CNY"),
    ("円 yen", "JPY"),
    ("元", "CNY TWD"),
    ("₩ 원", "KRW"),
    ("₹", "INR"),
    ("rs rs.", "INR LKR NPR PKR"),
    ("r rand", "ZAR"),
    ("kr kr. kroner kronor", "DKK ISK NOK SEK"),
    ("fr fr. sfr sfr. franken francs", "CHF"),
    ("zł zl", "PLN"),
    ("kč kc", "CZK"),
    ("ft", "HUF"),
    ("lei", "RON MDL"),
    ("₺ tl", "TRY"),
];

/// Reads an amount in minor units, with or without the currency's code or sign. `None` if it is no amount, has another
/// unit, as `50p` and `2k` do, or has more decimals than the currency.
pub fn read(input: &str, currency: &str) -> Option<u64> {
    let text = input.trim().to_lowercase();
    let code = currency.to_lowercase();
    let known = UNITS
        .iter()
        .filter(|(_, codes)| codes.split(' ').any(|it| it == currency));
    let units = known.flat_map(|(units, _)| units.split(' '));
    let units = units.chain([&*code, ""]);
    let mut starts = units.clone().filter_map(|unit| text.strip_prefix(unit));
    starts.find_map(|rest| {
        let mut numbers = units.clone().filter_map(|unit| rest.strip_suffix(unit));
        numbers.find_map(|it| number(it, decimals(currency) as usize))
    })
}

/// Reads a percentage, with or without `%`, in hundredths of a percent.
pub fn percent(input: &str) -> Option<u64> {
    number(input.trim().trim_end_matches('%'), 2)
}

/// Reads a whole number, such as `1250`, `1.250` or `1,250`.
pub fn whole(input: &str) -> Option<u64> {
    number(input, 0)
}

/// Reads a number without a unit, as a multiple of its last decimal.
///
/// Of several separators the last one begins the decimals. A single one with three digits behind it separates
/// thousands, unless `decimals` is three.
fn number(text: &str, decimals: usize) -> Option<u64> {
    let text = text.trim();
    let is_space = |letter: char| matches!(letter, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’');
    let text: String = text.chars().filter(|letter| !is_space(*letter)).collect();
    // As in 65,-
    let text = text.trim_end_matches(['-', '–', '—']);
    let text = text.strip_suffix(['.', ',']).unwrap_or(text);
    let separators = || text.match_indices(['.', ',']);
    let last = separators().next_back();
    let splits_decimals = last.is_some_and(|(at, separator)| {
        let behind = text.len() - at - 1;
        let same = separators().filter(|(_, other)| *other == separator).count();
        let is_thousands = behind == 3 && decimals != 3 && separators().count() == same;
        same == 1 && !is_thousands
    });
    let (whole, fraction) = match last.filter(|_| splits_decimals) {
        Some((at, _)) => (&text[..at], &text[at + 1..]),
        None => (text, ""),
    };
    let groups: Vec<&str> = whole.split(['.', ',']).collect();
    let has_size = |groups: &[&str], size: usize| groups.iter().all(|group| group.len() == size);
    // As in India: 1,25,000.
    let has_lakhs = matches!(&groups[..], [_, middle @ .., last] if last.len() == 3 && has_size(middle, 2));
    let is_grouped = has_size(&groups[1..], 3) || (has_lakhs && !whole.contains('.'));
    let whole = groups.concat();
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !is_grouped || !is_number(&whole) || !is_number(fraction) || fraction.len() > decimals {
        return None;
    }
    format!("{whole}{fraction:0<decimals$}").parse().ok()
}

/// An amount as it stands in a form: whole ones without decimals.
pub fn write(amount: u64, currency: &str) -> String {
    let text = decimal(amount, currency);
    let whole = text.strip_suffix(&format!(".{}", "0".repeat(decimals(currency) as usize)));
    whole.unwrap_or(&text).to_owned()
}
