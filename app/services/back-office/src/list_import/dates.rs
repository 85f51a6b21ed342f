//! Recognition of dates in subheadings and cells. Dates are only told apart, never parsed.

use charts::formats::words;

use super::content::{has_digit, is_digits, is_listed};

const WEEKDAYS: &str = "monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag freitag samstag \
    sonntag lundi mardi mercredi jeudi vendredi samedi dimanche lunes martes miercoles jueves viernes sabado domingo maandag dinsdag \
    woensdag donderdag vrijdag zaterdag zondag lunedi martedi mercoledi giovedi venerdi sabato domenica";
const MONTHS: &str = "jan feb mar apr jun jul aug sep sept oct okt nov dec dez january february march april may june july august \
    september october november december januar februar marz mai juni juli oktober dezember janvier fevrier mars avril juin juillet \
    aout septembre octobre novembre decembre enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre \
    januari februari maart mei augustus gennaio febbraio aprile maggio giugno luglio settembre ottobre dicembre";
const OTHER_WORDS: &str =
    "mon tue wed thu fri sat sun mo di mi do fr sa so de den le at am pm um uhr h matinee evening";

/// Whether a text has a date in it, or is the name of a weekday.
pub fn has_date(text: &str) -> bool {
    let words = words(text);
    let has = |list| words.iter().any(|word| is_listed(list, word));
    if has_digit(text) {
        has(WEEKDAYS) || has(MONTHS) || text.split([' ', ',']).any(is_numeric_date)
    } else {
        has(WEEKDAYS) && words.iter().all(|word| is_date_word(word))
    }
}

/// As in `Reds v Blues`.
pub fn is_fixture(text: &str) -> bool {
    [" v ", " vs ", " vs. ", " gegen "]
        .iter()
        .any(|sign| text.contains(sign))
}

/// The part of a text that names an event by its date, its weekday or its teams.
pub fn event_key(text: &str) -> Option<String> {
    let mut words = words(text);
    let has_weekday = words.iter().any(|word| is_listed(WEEKDAYS, word));
    if !is_fixture(text) {
        words.retain(|word| is_date_word(word));
    }
    (is_fixture(text) || has_weekday || has_date(text)).then(|| words.join(" "))
}

/// Whether a cell names an event, and cannot be the date of an order.
pub fn is_occasion(cell: &str) -> bool {
    let is_bare_date = has_digit(cell) && is_date(cell);
    is_start(cell) || !is_bare_date && !is_timestamp(cell) && event_key(cell).is_some()
}

/// As in `2.30pm` and `19.30 Uhr`, which are no amounts.
pub fn is_time(text: &str) -> bool {
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || ". ".contains(it));
    is_listed(OTHER_WORDS, &unit.to_lowercase())
}

/// Whether a text has a time such as `18:10` in it.
pub fn has_time(text: &str) -> bool {
    let mut parts = text.as_bytes().windows(4);
    parts.any(|part| matches!(part, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']))
}

/// Whether a text is a date and nothing else.
pub fn is_date(text: &str) -> bool {
    words(text).iter().all(|word| is_date_word(word)) && has_date(text)
}

fn is_date_word(word: &str) -> bool {
    word.len() <= "19h30".len() && word.starts_with(|first: char| first.is_ascii_digit())
        || [WEEKDAYS, MONTHS, OTHER_WORDS].iter().any(|list| is_listed(list, word))
}

/// As in `12/3`, `12.3.`, `12.03.27` and `2027-03-12`.
fn is_numeric_date(word: &str) -> bool {
    let is_short = |part: &str| is_digits(part) && part.len() <= 2;
    let is_year = |part: &str| is_digits(part) && part.len() == 4 && part.starts_with("20");
    match word.splitn(4, ['.', '/', '-']).collect::<Vec<_>>()[..] {
        [day, month] => word.contains('/') && is_short(day) && is_short(month),
        [year, month, day] if is_year(year) => is_short(month) && is_short(day),
        [day, month, year] => is_short(day) && is_short(month) && (year.is_empty() || is_short(year) || is_year(year)),
        _ => false,
    }
}

/// Whether a cell has a date, and a time at which events start. Workbooks give plain dates the time 00:00.
pub fn is_start(cell: &str) -> bool {
    cell.contains(':') && !cell.contains(" 00:00") && !is_timestamp(cell) && is_date(cell)
}

/// Whether a cell has a time at which no event starts, such as `14:23` or `14:20:07`.
pub fn is_timestamp(cell: &str) -> bool {
    let mut parts = cell.split(':').skip(1).map(|part| part.get(..2)?.parse::<u8>().ok());
    let (minutes, seconds) = (parts.next().flatten(), parts.next().flatten());
    minutes.is_some_and(|minutes| !minutes.is_multiple_of(5)) || seconds > Some(0)
}
