//! Translations of the texts that organizers write.
//!
//! A translation is found by the wording of its original, so it stops applying when the original changes.
//!
//! A map of languages in each field would change released fields, and let a translation contradict a changed original.
//! The table is part of `about` and `face`, so drafts, copies, fronts and the archive need no case for it. Readers
//! translate, so the API's answers and caches are the same in every language. Invoices are not translated. In return,
//! one wording has one translation, a corrected typo loses it, and the language of an original is unknown.

/// A text with its translations. Lists of them are sorted by `original`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TranslatedText {
    pub original: String,
    /// Sorted by language.
    pub translations: Vec<Translation>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Translation {
    /// BCP 47. The operator may have removed the language since.
    pub language: String,
    pub text: String,
}

impl TranslatedText {
    /// What a string counts besides its content: about its size in memory.
    const STRING_BYTES: usize = 32;

    pub fn find<'a>(all: &'a [Self], original: &str) -> Option<&'a Self> {
        let at = all.binary_search_by(|it| it.original.as_str().cmp(original));
        all.get(at.ok()?)
    }

    /// The translation into the language with exactly this code.
    pub fn get(&self, language: &str) -> Option<&str> {
        let found = self.translations.iter().find(|it| it.language == language);
        found.map(|it| it.text.as_str())
    }

    /// What it counts towards the limit of its event or house.
    pub fn bytes(&self) -> usize {
        let all = self.translations.iter();
        let strings = all.flat_map(|it| [&it.language, &it.text]).chain([&self.original]);
        strings.map(|it| it.len() + Self::STRING_BYTES).sum()
    }
}
