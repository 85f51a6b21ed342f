//! Validation of translations, and their merging into those of an event or a house (ADR 0143).

use api_types::problem::Problem;
use api_types::translations::{Translations, to_map};
use base::Context;
use base::text_fields::{is_line, lines};
use catalogue::{TranslatedText, version};
use ledger::ShardId;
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

/// A translation as it is stored; `None` if it is not valid. A short line stays a line, because it can be a name in an email's subject.
pub fn read(original: &str, given: &str) -> Option<String> {
    let text = lines(given, chars_max(original))?;
    let fits = match is_line(original, SHORT_CHARS_MAX) {
        true => is_line(&text, usize::MAX),
        false => charts::is_visible(&text),
    };
    (fits || text.is_empty()).then_some(text)
}

/// Adds the given translations to the known ones, and removes those that are given as empty.
///
/// # Errors
/// A problem at `field`, or the cluster version is too low.
pub(crate) fn merge(
    context: &Context,
    field: &'static str,
    given: &Option<Translations>,
    known: &mut Vec<TranslatedText>,
    bytes_max: usize,
) -> Result<(), Problem> {
    if Translations::texts(given).is_empty() {
        return Ok(());
    }
    context.require_version(ShardId(1), version::TRANSLATIONS)?;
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
                return Err(refuse(format!(
                    "the language must be one of {}",
                    codes.join(", ")
                )));
            }
            let valid = read(original, &it.text).ok_or_else(|| {
                let max = chars_max(original);
                refuse(format!("at most {max} printable characters, in one line if the original is a short line"))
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
