//! The notice of outdated translations.

use askama::Template;
use web::shop::Language;

use super::originals::Originals;
use crate::texts::TranslationTexts;

/// The warning on the pages that change originals. It is empty without outdated translations.
#[derive(Template)]
#[template(path = "organizer/outdated_translations.html")]
pub struct OutdatedNotice {
    t: &'static TranslationTexts,
    path: Option<String>,
}

impl OutdatedNotice {
    /// `root` is the path of the draft, the event or the house.
    pub fn new(language: Language, originals: &Originals, root: &str) -> Self {
        Self {
            t: TranslationTexts::of(language),
            path: (!originals.outdated().is_empty()).then(|| format!("{root}/translations")),
        }
    }
}
