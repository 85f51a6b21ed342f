//! The part of an event's view that is public.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::areas::Audience;
use super::browse::EventView;
use crate::schema::IntoParams;
use crate::translations::Translations;

#[derive(Clone, Default, Serialize, Deserialize, IntoParams)]
pub struct EventQuery {
    /// A promo code. The answer then also has the areas that it unlocks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

impl EventView {
    /// The view without the areas that are neither public nor `unlocked`, and without the translations of texts that it
    /// does not contain. `None` if nothing has to be left out.
    pub fn public(&self, unlocked: &[String]) -> Option<Self> {
        if self.areas.is_empty() && self.about.translations.is_none() {
            return None;
        }
        let mut view = self.clone();
        view.hide_areas(unlocked);
        let texts = view.texts();
        let all = Translations::texts(&self.about.translations);
        let current = all.iter().filter(|it| texts.contains(it.original.as_str()));
        let current = Vec::from_iter(current.cloned());
        view.about.translations = Translations::of(&current);
        (view.areas.len() < self.areas.len() || current.len() < all.len()).then_some(view)
    }

    fn hide_areas(&mut self, unlocked: &[String]) {
        let hidden = self.areas.extract_if(.., |area| match area.audience {
            Audience::Public => false,
            Audience::Code => !unlocked.contains(&area.name),
            Audience::BoxOffice | Audience::Closed => true,
        });
        let mut names: BTreeSet<String> = hidden.map(|area| area.name).collect();
        let tiers = self.sections.extract_if(.., |section| {
            (section.area.as_ref()).is_some_and(|it| names.contains(&it.name))
        });
        let tiers: Vec<String> = tiers.map(|section| section.name).collect();
        names.extend(tiers);
        // An empty list stands for all, so a rule or a question that names only hidden areas is left out.
        let keeps = |list: &mut Vec<String>| {
            let is_for_all = list.is_empty();
            list.retain(|name| !names.contains(name));
            is_for_all || !list.is_empty()
        };
        if let Some(questions) = &mut self.about.questions {
            questions.retain_mut(|question| keeps(&mut question.areas));
        }
        if let Some(doors) = &mut self.about.doors {
            doors.retain_mut(|door| keeps(&mut door.sections));
            let is_shown = |name: &String| doors.iter().any(|door| door.name == *name);
            self.exclusive_doors.retain(is_shown);
        }
    }

    /// The texts that can have a translation.
    fn texts(&self) -> BTreeSet<&str> {
        let about = &self.about;
        let mut texts = vec![&self.name];
        texts.extend(
            [&self.previous_name, &about.description, &about.refund_rules]
                .into_iter()
                .flatten(),
        );
        texts.extend(self.ticket_types.iter().map(|it| &it.name));
        texts.extend(self.sections.iter().map(|it| &it.name));
        texts.extend(self.days.iter().map(|it| &it.name));
        for area in &self.areas {
            texts.push(&area.name);
            texts.extend(&area.description);
            texts.extend(area.tiers.iter().filter_map(|it| it.name.as_ref()));
        }
        for question in about.questions.iter().flatten() {
            texts.push(&question.text);
            texts.extend(&question.options);
        }
        texts.into_iter().map(String::as_str).collect()
    }
}
