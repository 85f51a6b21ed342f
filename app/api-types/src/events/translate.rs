//! The views of an event in a reader's language.

use locale::Language;

use super::browse::{EventSummary, EventView};
use crate::translations::{Translations, translate};

impl EventView {
    /// Turns the view into a reader's language. Names that requests refer to stay as they are; pages show them with
    /// [`Self::label`].
    pub fn translate(&mut self, language: Language) {
        let about = &mut self.about;
        let Some(translations) = &mut about.translations else {
            return;
        };
        translations.reader = Some(language);
        let areas = self.areas.iter_mut().filter_map(|it| it.description.as_mut());
        let optional = [&mut self.previous_name, &mut about.description, &mut about.refund_rules];
        let texts = optional.into_iter().flatten().chain([&mut self.name]);
        for text in texts.chain(areas) {
            Translations::replace(&about.translations, language, text);
        }
    }

    /// A question, or the name of a ticket type, area, tier, day or option, in the language of [`Self::translate`], or
    /// else as it is.
    pub fn label<'a>(&'a self, name: &'a str) -> &'a str {
        match &self.about.translations {
            Some(Translations {
                texts,
                reader: Some(language),
            }) => translate(texts, *language, name),
            _ => name,
        }
    }
}

impl EventSummary {
    /// Turns the name into a reader's language.
    pub fn translate(&mut self, language: Language) {
        Translations::replace(&self.translations, language, &mut self.name);
    }
}
