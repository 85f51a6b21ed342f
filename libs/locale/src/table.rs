//! Tables of messages, and the choice of a translation for each message.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use text_tables::Definition;

use crate::folder::Folder;
use crate::language::{LANGUAGES_MAX, Language};
use crate::message::Translation;

type Definitions = BTreeMap<&'static str, Definition<'static>>;

/// One Fluent file in all built-in languages. `text-tables` generates it.
pub struct Table {
    /// Path without language and extension, such as `shop/account`.
    pub name: &'static str,
    /// Ids, each with its variables in the order of the values.
    pub messages: &'static [(&'static str, &'static [&'static str])],
    /// Language codes, each with the file's content.
    pub files: &'static [(&'static str, &'static str)],
}

impl Table {
    /// Whether the language, or a more general one, has this file.
    pub fn is_translated(&self, language: Language) -> bool {
        language.lineage().any(|it| self.sources(it).next().is_some())
    }

    /// Differences between a built-in translation and the English file: missing and unknown messages, and wrong
    /// variables.
    pub fn differences(&self, code: &str) -> Vec<String> {
        let [english, translated] = ["en", code].map(|it| parse(self.built_in(it).unwrap_or("")));
        let unusable = translated.iter().filter_map(|(id, it)| self.check(id, it).err());
        let incomplete = english.iter().filter_map(|(id, original)| {
            let Some(translation) = translated.get(id) else {
                return Some(format!("{id}: the message is missing"));
            };
            let unused = original.variables.difference(&translation.variables).next();
            unused.map(|name| format!("{id}: ${name} is not used"))
        });
        let all = unusable.chain(incomplete);
        all.map(|it| format!("{code}/{}.ftl: {it}", self.name)).collect()
    }

    /// Checks that a definition can replace the English one.
    pub(crate) fn check(&self, id: &str, definition: &Definition<'_>) -> Result<(), String> {
        let known = self.messages.iter().find(|(known, _)| *known == id);
        let (_, variables) = known.ok_or_else(|| format!("{id}: there is no such message"))?;
        let unknown = definition.variables.iter().find(|it| !variables.contains(it));
        unknown.map_or(Ok(()), |name| Err(format!("{id}: there is no variable ${name}")))
    }

    /// Whether a file of exactly this language has the message.
    pub(crate) fn defines(&self, language: Language, id: &str) -> bool {
        let mut files = self.sources(language).map(parse);
        files.any(|file| file.get(id).is_some_and(|it| self.check(id, it).is_ok()))
    }

    fn built_in(&self, code: &str) -> Option<&'static str> {
        let mut files = self.files.iter();
        files.find_map(|(of, source)| (*of == code).then_some(*source))
    }

    /// The operator's file, and then the built-in one.
    fn sources(&self, language: Language) -> impl Iterator<Item = &'static str> {
        let own = Folder::installed().source(language.code(), self.name);
        own.into_iter().chain(self.built_in(language.code()))
    }

    /// The first usable definition of each message. English is the last resort.
    fn translate(&self, language: Language) -> Vec<Translation> {
        let languages = language.lineage().filter(|it| *it != Language::EN);
        let mut files: Vec<(Language, Definitions)> = languages
            .chain([Language::EN])
            .flat_map(|it| self.sources(it).map(move |source| (it, parse(source))))
            .collect();
        let translations = self.messages.iter().map(|&(id, variables)| {
            let usable = files.iter_mut().find_map(|(language, file)| {
                let definition = file.remove(id).filter(|it| self.check(id, it).is_ok())?;
                Some(Translation {
                    language: *language,
                    pattern: definition.pattern,
                    variables,
                    template: OnceLock::new(),
                })
            });
            usable.expect("the table was generated from the English file")
        });
        translations.collect()
    }
}

fn parse(source: &'static str) -> Definitions {
    text_tables::parse(source).expect("it was parsed by the build, or with its folder")
}

/// The generated struct of a table for each language, built at its first use.
pub struct TableCache<T>([OnceLock<Box<T>>; LANGUAGES_MAX]);

impl<T> TableCache<T> {
    pub const fn empty() -> Self {
        Self([const { OnceLock::new() }; LANGUAGES_MAX])
    }

    pub fn get(&self, table: &Table, language: Language, build: fn(&'static [Translation]) -> T) -> &T {
        let cached = &self.0[language.position()];
        cached.get_or_init(|| Box::new(build(table.translate(language).leak())))
    }
}
