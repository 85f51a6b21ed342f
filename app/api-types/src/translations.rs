//! Translations of organizers' texts, and the choice of one for a reader.

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::{TranslatedText, Translation};
use locale::Language;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The JSON form of [`Translations`]: for each original text, its translations by the code of their language.
pub type TranslationMap = BTreeMap<String, BTreeMap<String, String>>;

/// The translation of a text into a language or a more general one, or else the text itself.
pub fn translate<'a>(all: &'a [TranslatedText], language: Language, original: &'a str) -> &'a str {
    let known = TranslatedText::find(all, original);
    let found = known.and_then(|text| language.lineage().find_map(|it| text.get(it.code())));
    found.unwrap_or(original)
}

/// The translations of an event or a house. Copies share them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Translations {
    pub(crate) texts: Arc<[TranslatedText]>,
    /// Set by `EventView::translate`. It is not part of the JSON form.
    pub(crate) reader: Option<Language>,
}

impl Translations {
    /// `None` if there are none.
    pub fn of(texts: &[TranslatedText]) -> Option<Self> {
        (!texts.is_empty()).then(|| Self {
            texts: texts.into(),
            reader: None,
        })
    }

    /// Only those of one text, for answers that contain no other.
    pub fn of_text(all: &[TranslatedText], original: &str) -> Option<Self> {
        Self::of(std::slice::from_ref(TranslatedText::find(all, original)?))
    }

    /// The sorted texts of a field that can be absent.
    pub fn texts(field: &Option<Self>) -> &[TranslatedText] {
        match field {
            Some(it) => &it.texts,
            None => &[],
        }
    }

    /// Replaces a text with its translation, if the field has one.
    pub fn replace(field: &Option<Self>, language: Language, text: &mut String) {
        if let Some(it) = field {
            *text = translate(&it.texts, language, text).to_owned();
        }
    }
}

impl From<TranslationMap> for Translations {
    fn from(map: TranslationMap) -> Self {
        let translation = |(language, text)| Translation { language, text };
        let texts = map.into_iter().map(|(original, all)| TranslatedText {
            original,
            translations: all.into_iter().map(translation).collect(),
        });
        Self {
            texts: texts.collect(),
            reader: None,
        }
    }
}

/// The inverse of [`Translations::from`].
pub fn to_map(texts: &[TranslatedText]) -> TranslationMap {
    let entry = |it: &Translation| (it.language.clone(), it.text.clone());
    let text = |it: &TranslatedText| (it.original.clone(), it.translations.iter().map(entry).collect());
    texts.iter().map(text).collect()
}

impl Serialize for Translations {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        to_map(&self.texts).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Translations {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        TranslationMap::deserialize(deserializer).map(Self::from)
    }
}
