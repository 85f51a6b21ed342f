//! Parser of typed amounts of money: `65`, `65.00`, `65,00 €`, `1.250`.

use locale::format::{decimal, decimals};

/// Reads an amount in minor units. `None` if it is no amount, or has more decimals than the currency.
///
/// Of several separators the last one begins the decimals. A single one with three digits behind it separates thousands, except in
/// currencies with three decimals.
pub fn read(input: &str, currency: &str) -> Option<u64> {
    let decimals = decimals(currency) as usize;
    // Alone, these letters are mistyped digits: 9O is not 9.
    let has_name = input.contains(|it: char| it.is_alphabetic() && !"OoIl".contains(it));
    let is_currency = |letter: char| has_name && letter.is_alphabetic() || "€£$¥".contains(letter);
    let text = input.trim().trim_matches(is_currency).trim();
    let is_space = |letter: char| matches!(letter, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’');
    let text: String = text.chars().filter(|letter| !is_space(*letter)).collect();
    // As in 65,-
    let text = text.trim_end_matches(['-', '–', '—']);
    let text = text.strip_suffix(['.', ',']).unwrap_or(text);
    let separators = || text.match_indices(['.', ',']);
    let last = separators().next_back();
    let splits_decimals = last.is_some_and(|(at, separator)| {
        let behind = text.len() - at - 1;
        let same = separators()
            .filter(|(_, other)| *other == separator)
            .count();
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
    let has_lakhs =
        matches!(&groups[..], [_, middle @ .., last] if last.len() == 3 && has_size(middle, 2));
    let is_grouped = has_size(&groups[1..], 3) || (has_lakhs && !whole.contains('.'));
    let whole = groups.concat();
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty()
        || !is_grouped
        || !is_number(&whole)
        || !is_number(fraction)
        || fraction.len() > decimals
    {
        return None;
    }
    format!("{whole}{fraction:0<decimals$}").parse().ok()
}

/// Reads a whole number, such as `1250`, `1.250` or `1,250`.
pub fn whole(input: &str) -> Option<u64> {
    let has_letters = input.chars().any(char::is_alphabetic);
    // A currency without decimals.
    read(input, "JPY").filter(|_| !has_letters)
}

/// An amount as it stands in a form: whole ones without decimals.
pub fn write(amount: u64, currency: &str) -> String {
    let text = decimal(amount, currency);
    let whole = text.strip_suffix(&format!(".{}", "0".repeat(decimals(currency) as usize)));
    whole.unwrap_or(&text).to_owned()
}
