//! Validation of translations, and their merging into those of an event or a house.

use api_types::problem::Problem;
use api_types::translations::{Translations, to_map};
use base::text_fields::lines;
use catalogue::{EventDetails, TranslatedText};
use locale::Language;

/// Of one event, with the originals. Every node keeps them in memory.
pub const EVENT_BYTES_MAX: usize = 256 << 10;
/// Every translation may have this many characters, or else [`GROWTH_MAX`] times those of its original.
const SHORT_CHARS_MAX: usize = 200;
const GROWTH_MAX: usize = 3;

/// The most characters that a translation of this text may have.
pub fn chars_max(original: &str) -> usize {
    SHORT_CHARS_MAX.max(original.chars().count() * GROWTH_MAX)
}

/// A translation as it is stored; `None` if it is not valid.
pub fn read(original: &str, given: &str) -> Option<String> {
    lines(given, chars_max(original)).filter(|text| text.is_empty() || charts::is_visible(text))
}

/// Whether a translation can take the place of a name. Names appear in places of one line, such as an email's subject.
pub fn fits_name(name: &str, translation: &str) -> bool {
    name.contains('\n') || !translation.contains(char::is_control)
}

/// Checks the translations of an event's names with [`fits_name`]. `sections` are the names of its sections.
pub(crate) fn check_names(name: &str, sections: &[String], details: &EventDetails) -> Result<(), Problem> {
    let areas = details.areas.iter();
    let tiers = areas.clone().flat_map(|it| it.all_tiers());
    let questions = details.questions.iter();
    let names = sections
        .iter()
        .chain(details.ticket_types.iter().map(|it| &it.name))
        .chain(areas.map(|it| &it.name))
        .chain(tiers.map(|it| &it.name))
        .chain(details.days.iter().map(|it| &it.name))
        .chain(questions.flat_map(|it| it.options.iter().chain([&it.text])));
    for name in names.map(String::as_str).chain([name]) {
        let known = TranslatedText::find(&details.translations, name);
        let mut all = known.into_iter().flat_map(|it| &it.translations);
        if let Some(it) = all.find(|it| !fits_name(name, &it.text)) {
            let detail = format!("{name:?}: its translation into {} must be one line", it.language);
            return Err(Problem::field("about.translations", detail));
        }
    }
    Ok(())
}

/// Adds the given translations to the known ones, and removes those that are given as empty.
///
/// # Errors
/// A problem at `field`.
pub(crate) fn merge(
    field: &'static str,
    given: &Option<Translations>,
    known: &mut Vec<TranslatedText>,
    bytes_max: usize,
) -> Result<(), Problem> {
    if Translations::texts(given).is_empty() {
        return Ok(());
    }
    let mut merged = to_map(known);
    for text in Translations::texts(given) {
        let original = text.original.trim();
        let entry = merged.entry(original.to_owned()).or_default();
        for it in &text.translations {
            if it.text.trim().is_empty() {
                entry.remove(&it.language);
                continue;
            }
            let refuse = |why: String| {
                let start: String = original.chars().take(40).collect();
                Problem::field(field, format!("{start:?}: {why}"))
            };
            if original.is_empty() {
                return Err(refuse("the original must not be empty".to_owned()));
            }
            if !Language::all().any(|known| known.code() == it.language) {
                let codes: Vec<&str> = Language::all().map(Language::code).collect();
                return Err(refuse(format!("the language must be one of {}", codes.join(", "))));
            }
            let valid = read(original, &it.text).ok_or_else(|| {
                let max = chars_max(original);
                refuse(format!("at most {max} printable characters"))
            })?;
            entry.insert(it.language.clone(), valid);
        }
    }
    merged.retain(|_, translations| !translations.is_empty());
    *known = Translations::texts(&Some(merged.into())).to_vec();
    if known.iter().map(TranslatedText::bytes).sum::<usize>() > bytes_max {
        let detail = format!(
            "at most {} KiB with their originals; remove those of earlier texts",
            bytes_max >> 10
        );
        return Err(Problem::field(field, detail));
    }
    Ok(())
}
