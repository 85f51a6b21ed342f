//! The texts of a draft, an event or a house that can be translated, and their stored translations.

use api_types::translations::TranslationMap;
use base::legal::LegalPage;
use serde::Deserialize;
use serde_json::Value;
use web::shop::Language;

use crate::texts::{HouseTexts, OrganizerTexts, TranslationTexts};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Its translation has one line.
    Name,
    Text,
    Markdown,
}

pub struct Original {
    pub label: &'static str,
    pub text: String,
    pub kind: Kind,
}

pub struct Originals {
    /// Each wording once, because it has one translation.
    pub texts: Vec<Original>,
    pub stored: TranslationMap,
}

impl Originals {
    /// `event` is the JSON of a draft or of a published event, which have these members in common.
    pub fn of_event(language: Language, event: &Value) -> Self {
        let (o, t) = (OrganizerTexts::of(language), TranslationTexts::of(language));
        let about = &event["about"];
        let mut all = Self::with_stored(&about["translations"]);
        all.add(o.name, &event["name"], Kind::Name);
        all.add(o.description, &about["description"], Kind::Markdown);
        all.add(o.refund_rules, &about["refund_rules"], Kind::Text);
        for ticket_type in items(&event["ticket_types"]) {
            all.add(t.ticket_type, &ticket_type["name"], Kind::Name);
        }
        // Without seats, the shop lists sections like areas. Otherwise they have the names on the signs in the hall.
        let sections = items(&event["sections"]);
        if sections.iter().all(|it| it["rows"].is_null()) {
            for section in sections.iter().filter(|it| it["area"].is_null()) {
                all.add(t.area, &section["name"], Kind::Name);
            }
        }
        for area in items(&event["areas"]) {
            all.add(t.area, &area["name"], Kind::Name);
            all.add(o.description, &area["description"], Kind::Markdown);
            for tier in items(&area["tiers"]) {
                all.add(t.tier, &tier["name"], Kind::Name);
            }
        }
        for day in items(&event["days"]) {
            all.add(t.day, &day["name"], Kind::Name);
        }
        for question in items(&about["questions"]) {
            all.add(t.question, &question["text"], Kind::Name);
            for option in items(&question["options"]) {
                all.add(t.choice, option, Kind::Name);
            }
        }
        all
    }

    /// `face` is the JSON of an organizer profile.
    pub fn of_house(language: Language, face: &Value) -> Self {
        let mut all = Self::with_stored(&face["translations"]);
        for page in LegalPage::ALL {
            all.add(page.title(language), &face[page.name()], Kind::Markdown);
        }
        all.add(HouseTexts::of(language).email_text, &face["email_text"], Kind::Markdown);
        all
    }

    /// A draft can contain anything, and its preview reports what is malformed.
    fn with_stored(translations: &Value) -> Self {
        Self {
            texts: Vec::new(),
            stored: TranslationMap::deserialize(translations).unwrap_or_default(),
        }
    }

    fn add(&mut self, label: &'static str, text: &Value, kind: Kind) {
        let text = text.as_str().unwrap_or_default().trim();
        if !text.is_empty() && self.find(text).is_none() {
            let text = text.to_owned();
            self.texts.push(Original { label, text, kind });
        }
    }

    pub fn find(&self, text: &str) -> Option<&Original> {
        self.texts.iter().find(|it| it.text == text)
    }

    /// The translations whose original has been changed or removed.
    pub fn outdated(&self) -> TranslationMap {
        let mut outdated = self.stored.clone();
        outdated.retain(|original, _| self.find(original).is_none());
        outdated
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}
