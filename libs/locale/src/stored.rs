//! Stored form of a language, for `#[serde(flatten, with = "locale::stored")]`.
//!
//! Earlier releases refuse a record whose `language` is neither `en` nor `de`, so any other one is in `locale`. A
//! record also stays readable after the operator has removed its language.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Language;

#[derive(Serialize, Deserialize)]
struct Fields {
    #[serde(default)]
    language: Language,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    locale: Option<String>,
}

pub fn serialize<S: Serializer>(exact: &Language, serializer: S) -> Result<S::Ok, S::Error> {
    let language = exact.compatible();
    let locale = (language != *exact).then(|| exact.code().to_owned());
    Fields { language, locale }.serialize(serializer)
}

pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Language, D::Error> {
    let fields = Fields::deserialize(deserializer)?;
    let exact = fields.locale.as_deref().and_then(Language::parse);
    Ok(exact.unwrap_or(fields.language))
}
