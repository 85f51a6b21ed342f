//! Alphabetical order by the rules of a language (Unicode Collation Algorithm with CLDR's tailorings).

use icu_collator::options::CollatorOptions;
use icu_collator::preferences::CollationNumericOrdering;
use icu_collator::{Collator, CollatorBorrowed, CollatorPreferences};
use icu_locale_core::Locale;

pub struct Collation(CollatorBorrowed<'static>);

/// The root order, which English, German and French share.
impl Default for Collation {
    fn default() -> Self {
        Self::of("und")
    }
}

impl Collation {
    /// `language` is a BCP 47 code. An unknown one gets the root order.
    pub fn of(language: &str) -> Self {
        let locale = Locale::try_from_str(language).unwrap_or(Locale::UNKNOWN);
        let mut preferences = CollatorPreferences::from(&locale);
        preferences.numeric_ordering = Some(CollationNumericOrdering::True);
        let collator = Collator::try_new(preferences, CollatorOptions::default());
        Self(collator.expect("the compiled data falls back to the root order"))
    }

    /// Sort key of a text. Numbers sort by value: `F 2` before `F 10`.
    pub fn key(&self, text: &str) -> Vec<u8> {
        let mut key = Vec::new();
        let Ok(()) = self.0.write_sort_key_to(text, &mut key);
        key
    }

    /// Sort key of a person, by last name. Missing names sort last.
    pub fn name_key(&self, name: Option<&str>) -> (bool, Vec<u8>) {
        let name = name.unwrap_or_default();
        let key = match name.rsplit_once(' ') {
            Some((first, last)) if !name.contains(',') => self.key(&format!("{last} {first}")),
            _ => self.key(&name.replace(", ", " ")),
        };
        (name.is_empty(), key)
    }
}
