//! The languages of pages, emails and tickets: the built-in ones, and those of the operator's [`Folder`].

use std::fmt;
use std::sync::{LazyLock, OnceLock};

use icu_locale_core::{DataLocale, Locale};
use intl_pluralrules::{PluralCategory, PluralRuleType, PluralRules};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};

use crate::folder::Folder;
use crate::matching::{among, ancestors, closest};
use crate::numbers::{self, NumberFormat, Region};
use crate::texts::FormatTexts;

pub(crate) const BUILT_IN: [&str; 5] = ["en", "de", "en-US", "es", "fr"];
pub(crate) const LANGUAGES_MAX: usize = 64;

/// A language in which this process writes to people, and their region if it has another format of numbers (ADR 0104).
/// The numbers mean nothing to other processes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Language {
    /// Position in [`Folder::codes`].
    texts: u8,
    /// Position in [`Self::regions`].
    region: Option<u8>,
}

/// The ancestors of each language in [`Folder::codes`].
static ANCESTORS: LazyLock<Vec<Vec<DataLocale>>> =
    LazyLock::new(|| Language::all().map(|it| ancestors(it.code())).collect());

impl Language {
    pub const EN: Self = Self::at(0);
    pub const DE: Self = Self::at(1);
    /// The languages that programs and nodes of every release can read.
    pub const COMPATIBLE: [Self; 2] = [Self::EN, Self::DE];

    const fn at(position: usize) -> Self {
        Self {
            texts: position as u8,
            region: None,
        }
    }

    /// Below [`LANGUAGES_MAX`].
    pub(crate) fn position(self) -> usize {
        self.texts.into()
    }

    /// The languages that have texts, without regions.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..Folder::installed().codes.len()).map(Self::at)
    }

    /// The one of [`Self::all`] with exactly this code, in any case.
    pub fn find(code: &str) -> Option<Self> {
        Self::all().find(|known| known.code().eq_ignore_ascii_case(code))
    }

    /// The closest language: `de` for `de-AT`, `zh-Hant` for `zh-TW`, and `pt-BR` for `pt` if there is no other.
    /// `es-MX` has the texts of `es` and the numbers of Mexico.
    pub fn parse(code: &str) -> Option<Self> {
        let code = code.trim();
        Self::find(code).or_else(|| {
            let tag = code.replace('_', "-");
            let related = closest(&ancestors(&tag), &ANCESTORS).map(Self::at);
            // A code without a script stands for all scripts.
            let language = related.or_else(|| Self::find(primary(&tag)))?;
            Some(language.in_region_of(&tag))
        })
    }

    fn in_region_of(self, tag: &str) -> Self {
        let region = Locale::try_from_str(tag).ok().and_then(|it| it.id.region);
        let region = region.and_then(|region| {
            let is_it = |it: &Region| it.tag.split('-').any(|part| part == region.as_str());
            u8::try_from(self.regions().iter().position(is_it)?).ok()
        });
        Self { region, ..self }
    }

    /// The language of the texts.
    #[must_use]
    pub fn without_region(self) -> Self {
        Self::at(self.position())
    }

    fn regions(self) -> &'static [Region] {
        static REGIONS: [OnceLock<Vec<Region>>; LANGUAGES_MAX] = [const { OnceLock::new() }; LANGUAGES_MAX];
        REGIONS[self.position()].get_or_init(|| numbers::regions(self.without_region().code()))
    }

    fn region(self) -> Option<&'static Region> {
        self.region.map(|at| &self.regions()[usize::from(at)])
    }

    /// BCP 47, with the region. [`Self::parse`] reads it.
    pub fn code(self) -> &'static str {
        match self.region() {
            Some(region) => &region.tag,
            None => &Folder::installed().codes[self.position()],
        }
    }

    pub(crate) fn numbers(self) -> &'static NumberFormat {
        static FORMATS: [OnceLock<NumberFormat>; LANGUAGES_MAX] = [const { OnceLock::new() }; LANGUAGES_MAX];
        match self.region() {
            Some(region) => &region.format,
            None => FORMATS[self.position()].get_or_init(|| self.own_numbers()),
        }
    }

    /// The format of CLDR, with the separators that the texts state. Those of a more general language apply only if
    /// they fit.
    fn own_numbers(self) -> NumberFormat {
        let (mut format, f) = (NumberFormat::of_tag(self.code()), FormatTexts::of(self));
        let is_stated = |id| {
            let mut lineage = self.lineage();
            let source = lineage.find(|it| FormatTexts::TABLE.defines(*it, id));
            source.is_some_and(|it| NumberFormat::of_tag(it.code()).reads_like(&format))
        };
        let [has_group, has_decimal] = ["group-separator", "decimal-separator"].map(is_stated);
        if has_group {
            (format.group, format.has_lakhs) = (f.group_separator.to_owned(), false);
        }
        if has_decimal {
            format.decimal = f.decimal_separator.to_owned();
        }
        format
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
            Language::all().map(|it| prefixes(it.code()).find_map(create)).collect()
        });
        match RULES[self.position()].as_ref().map(|it| it.select(number)) {
            Some(Ok(PluralCategory::ZERO)) => "zero",
            Some(Ok(PluralCategory::ONE)) => "one",
            Some(Ok(PluralCategory::TWO)) => "two",
            Some(Ok(PluralCategory::FEW)) => "few",
            Some(Ok(PluralCategory::MANY)) => "many",
            _ => "other",
        }
    }

    /// The language of the texts, and then the more general ones: `de-AT`, `de`. One can be repeated.
    pub fn lineage(self) -> impl Iterator<Item = Self> {
        let own = self.without_region();
        let parents = among(&ANCESTORS[self.position()], &ANCESTORS).map(Self::at);
        let parents = parents.chain(Self::find(primary(own.code())));
        std::iter::once(own).chain(parents.filter(move |it| *it != own))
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

    /// Reads the code of a language, also with a region after it.
    fn from_str(code: &str) -> Result<Self, String> {
        let unknown = || format!("one of {}", Folder::installed().codes.join(", "));
        let is_region = |(_, end): &(&str, &str)| {
            let region = end.parse::<icu_locale_core::subtags::Region>();
            region.is_ok_and(|region| region.as_str() == *end)
        };
        let has_region = code.rsplit_once('-').as_ref().is_some_and(is_region);
        let language = Self::parse(code).filter(|it| has_region || it.code() == code);
        language.ok_or_else(unknown)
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
            .description(Some("A language in which the cluster writes to people. In requests, a region can follow for its format of numbers, as in `es-MX`."))
            .enum_values(Some(Self::all().map(Self::code)))
            .into()
    }
}

impl utoipa::ToSchema for Language {}
