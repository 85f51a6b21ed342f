//! The languages of pages, emails and tickets: the built-in ones, and those of the operator's [`Folder`].

use std::fmt;
use std::sync::LazyLock;

use intl_pluralrules::{PluralCategory, PluralRuleType, PluralRules};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};

use crate::folder::Folder;
use crate::texts::FormatTexts;

pub(crate) const BUILT_IN: [&str; 5] = ["en", "de", "en-US", "es", "fr"];
pub(crate) const LANGUAGES_MAX: usize = 64;

/// A language in which this process writes to people. The number means nothing to other processes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Language(pub(crate) u8);

impl Language {
    pub const EN: Self = Self(0);
    pub const DE: Self = Self(1);
    /// The languages that programs and nodes of every release can read.
    pub const COMPATIBLE: [Self; 2] = [Self::EN, Self::DE];

    pub fn all() -> impl Iterator<Item = Self> {
        (0..=u8::MAX)
            .take(Folder::installed().codes.len())
            .map(Self)
    }

    /// The language with exactly this code, in any case.
    pub fn find(code: &str) -> Option<Self> {
        Self::all().find(|known| known.code().eq_ignore_ascii_case(code))
    }

    /// The closest language: `de` for `de-AT`, and `pt-BR` for `pt` if there is no other.
    pub fn parse(code: &str) -> Option<Self> {
        let code = code.trim();
        let is_related = |it: &Self| primary(it.code()).eq_ignore_ascii_case(primary(code));
        let general = prefixes(code).find_map(Self::find);
        general.or_else(|| Self::all().find(is_related))
    }

    /// BCP 47.
    pub fn code(self) -> &'static str {
        &Folder::installed().codes[usize::from(self.0)]
    }

    /// In the language itself.
    pub fn name(self) -> &'static str {
        FormatTexts::of(self).language_name
    }

    /// The closest one of [`Self::COMPATIBLE`].
    #[must_use]
    pub fn compatible(self) -> Self {
        let mut lineage = self.lineage();
        lineage.find(|it| *it == Self::DE).unwrap_or(Self::EN)
    }

    /// The category of a number by the rules of CLDR; `other` in a language that has none there.
    pub(crate) fn plural_category(self, number: u32) -> &'static str {
        static RULES: LazyLock<Vec<Option<PluralRules>>> = LazyLock::new(|| {
            let create = |code: &str| {
                let id: unic_langid::LanguageIdentifier = code.parse().ok()?;
                PluralRules::create(id, PluralRuleType::CARDINAL).ok()
            };
            Language::all()
                .map(|it| prefixes(it.code()).find_map(create))
                .collect()
        });
        match RULES[usize::from(self.0)]
            .as_ref()
            .map(|it| it.select(number))
        {
            Some(Ok(PluralCategory::ZERO)) => "zero",
            Some(Ok(PluralCategory::ONE)) => "one",
            Some(Ok(PluralCategory::TWO)) => "two",
            Some(Ok(PluralCategory::FEW)) => "few",
            Some(Ok(PluralCategory::MANY)) => "many",
            _ => "other",
        }
    }

    /// This language, and then the more general ones: `de-AT`, `de`.
    pub(crate) fn lineage(self) -> impl Iterator<Item = Self> {
        prefixes(self.code()).filter_map(Self::find)
    }
}

fn prefixes(code: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(code), |code| Some(code.rsplit_once(['-', '_'])?.0))
}

fn primary(code: &str) -> &str {
    code.split(['-', '_']).next().unwrap_or(code)
}

impl fmt::Debug for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

impl std::str::FromStr for Language {
    type Err = String;

    fn from_str(code: &str) -> Result<Self, String> {
        let unknown = || format!("one of {}", Folder::installed().codes.join(", "));
        Self::all().find(|it| it.code() == code).ok_or_else(unknown)
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let unknown = |known| D::Error::custom(format!("unknown language, expected {known}"));
        String::deserialize(deserializer)?.parse().map_err(unknown)
    }
}

impl utoipa::PartialSchema for Language {
    fn schema() -> RefOr<Schema> {
        ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some("A language in which the cluster writes to people."))
            .enum_values(Some(Self::all().map(Self::code)))
            .into()
    }
}

impl utoipa::ToSchema for Language {}
