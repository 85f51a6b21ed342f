//! The door rules of an event, and the form for one of them. Saving it keeps the present rules of all other doors.

use std::collections::BTreeSet;

use api_types::events::{AreaKind, DoorRules, EventView, SectionView};
use catalogue::text;
use jiff::tz::TimeZone;
use locale::format::fill;
use web::shop::format::event_time;
use web::shop::own_path::encode;
use web::shop::{Form, Language, Refusal};

use crate::organizer::form_state::FormState;
use crate::organizer::times::{from_field, to_field};
use crate::texts::{DoorTexts, OrganizerTexts};

pub struct Rules {
    language: Language,
    zone: String,
    doors_at: Option<String>,
    pub doors: Vec<DoorRules>,
    pub re_entry: bool,
    /// The blocks of the hall plan, the sections or the areas, and any other names that rules have.
    pub parts: Vec<String>,
    /// The blocks or sections that no rule names.
    unnamed: Vec<String>,
    /// Names of the doors that refuse those.
    exclusive: Vec<String>,
    /// The extras that no rule names, and so no door accepts.
    unnamed_extras: BTreeSet<String>,
    /// The parts that are ticked in the form.
    selected: Vec<String>,
}

impl Rules {
    pub fn new(language: Language, event: &EventView) -> Self {
        let doors = event.about.doors.clone().unwrap_or_default();
        let kind = |section: &SectionView| event.area_of(section).map(|area| area.kind);
        let sections = event.sections.iter();
        let parts = sections
            .filter(|it| kind(it) != Some(AreaKind::Donation))
            .map(part_name);
        let parts = parts.chain(doors.iter().flat_map(|door| &door.sections));
        let is_in_rule = |section: &SectionView| {
            let is_own = |name: &String| *name == section.name || name == part_name(section);
            doors.iter().any(|door| door.sections.iter().any(is_own))
        };
        let serves_all = doors.iter().any(|door| door.sections.is_empty());
        let unnamed = event
            .admissions()
            .filter(|it| !serves_all && !is_in_rule(it))
            .map(part_name);
        let extras = event.sections.iter().filter(|it| kind(it) == Some(AreaKind::Extra));
        let unnamed_extras = extras.filter(|it| !is_in_rule(it)).map(part_name).cloned().collect();
        let (mut seen, mut seen_unnamed) = (BTreeSet::new(), BTreeSet::new());
        Self {
            language,
            zone: event.about.time_zone.clone().unwrap_or_default(),
            doors_at: event.about.doors_at.clone(),
            re_entry: event.about.re_entry == Some(true),
            parts: parts.filter(|part| seen.insert(*part)).cloned().collect(),
            unnamed: unnamed.filter(|part| seen_unnamed.insert(*part)).cloned().collect(),
            unnamed_extras,
            exclusive: event.exclusive_doors.clone(),
            doors,
            selected: Vec::new(),
        }
    }

    /// The sections and times of a door, as lines of text.
    pub fn describe(&self, door: &DoorRules) -> Vec<String> {
        let d = DoorTexts::of(self.language);
        let time = |at: &str| event_time(self.language, Some(at), Some(&self.zone));
        let mut lines = vec![if door.sections.is_empty() {
            d.all_sections.to_owned()
        } else {
            door.sections.join(", ")
        }];
        if !self.unnamed.is_empty() && !self.exclusive.contains(&door.name) {
            lines.push(fill(d.also_admits, &[&self.unnamed.join(", ")]));
        }
        let (from, until) = (door.from.as_ref().or(self.doors_at.as_ref()), door.until.as_ref());
        lines.extend(from.map(|at| fill(d.opens_at, &[&time(at)])));
        lines.extend(until.map(|at| fill(d.closes_at, &[&time(at)])));
        lines
    }

    /// A warning about the sections that every door with a rule refuses.
    pub fn uncovered(&self) -> Option<String> {
        let are_exclusive = self.doors.iter().all(|door| self.exclusive.contains(&door.name));
        let is_needed = !self.unnamed.is_empty() && !self.doors.is_empty() && are_exclusive;
        is_needed.then(|| fill(DoorTexts::of(self.language).uncovered, &[&self.unnamed.join(", ")]))
    }

    /// A note about the extras that no door accepts.
    pub fn uncovered_extras(&self) -> Option<String> {
        let names = Vec::from_iter(self.unnamed_extras.iter().cloned());
        let note = DoorTexts::of(self.language).extras_uncovered;
        (!names.is_empty()).then(|| fill(note, &[&names.join(", ")]))
    }

    pub fn edit_query(door: &DoorRules) -> String {
        format!("edit={}", encode(&door.name))
    }

    pub fn delete_question(&self, door: &str) -> String {
        fill(DoorTexts::of(self.language).delete_question, &[door])
    }

    pub fn is_selected(&self, part: &str) -> bool {
        self.selected.iter().any(|known| known == part)
    }

    /// Fills the form with the rule of this door, if it has one.
    pub fn edit(&mut self, name: &str, input: &mut FormState) {
        let Some(door) = self.doors.iter().find(|door| door.name == name) else {
            return;
        };
        input.set("edited", name);
        input.set("name", name);
        input.set("from", to_field(door.from.as_deref(), &self.zone));
        input.set("until", to_field(door.until.as_deref(), &self.zone));
        self.selected.clone_from(&door.sections);
    }

    pub fn without(&self, name: &str) -> Vec<DoorRules> {
        let others = self.doors.iter().filter(|door| door.name != name);
        others.cloned().collect()
    }

    /// All rules with that of the form. `input` gets the form's values and faults.
    pub fn with_form(&mut self, form: &Form, input: &mut FormState) -> Vec<DoorRules> {
        for field in ["edited", "name", "from", "until"] {
            input.set(field, form.get(field));
        }
        self.selected = form.list("part");
        let rule = DoorRules {
            name: input.text("name").to_owned(),
            sections: self.selected.clone(),
            from: self.read_time("from", input),
            until: self.read_time("until", input),
            exclusive: Some(true),
        };
        let edited = form.get("edited");
        let mut doors = self.without(edited);
        if doors.iter().any(|door| door.name == rule.name) {
            input.refuse("name", DoorTexts::of(self.language).name_taken);
        }
        let at = self.doors.iter().position(|door| door.name == edited);
        if at.is_none() && !edited.is_empty() {
            input.refuse("name", OrganizerTexts::of(self.language).removed_meanwhile);
            input.set("edited", "");
        }
        doors.insert(at.unwrap_or(doors.len()), rule);
        doors
    }

    fn read_time(&self, field: &str, input: &mut FormState) -> Option<String> {
        let zone = TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC);
        let time = from_field(input.get(field), &zone);
        if time.is_none() && !input.text(field).is_empty() {
            input.refuse(field, DoorTexts::of(self.language).no_time);
        }
        time.map(text::time)
    }
}

/// The name by which a rule means a section: that of its area, of its block, or its own.
fn part_name(section: &SectionView) -> &String {
    let area = section.area.as_ref().map(|area| &area.name);
    area.or(section.block.as_ref()).unwrap_or(&section.name)
}

/// The form's field and the text for a rule that the API has refused; `None` for other refusals.
pub fn fault(d: &DoorTexts, refusal: &Refusal) -> Option<(&'static str, &'static str)> {
    let field = refusal.text("field")?.strip_prefix("about.doors")?;
    Some(match field.rsplit('.').next()? {
        "name" => ("name", d.no_door),
        "sections" => ("part", d.sections_max),
        "from" => ("from", d.no_time),
        "until" => ("until", d.closes_too_early),
        _ => ("name", d.rules_max),
    })
}
