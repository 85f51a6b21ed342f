//! Products without numbered seats, their price tiers, and the days of an event (ADR 0137).
//!
//! Each tier is a section. What shards need of this is in the section's [`ledger::events::Area`].

use ledger::events::{AreaKind, Audience};
use ledger::{SectionNo, Timestamp};

use super::{EventDetails, EventRecord, TaxRate};

/// A period in which a ticket admits once. The days of an event are sorted and do not overlap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Day {
    pub name: String,
    pub starts_at: Timestamp,
    pub ends_at: Timestamp,
    /// Maximum for the admissions of all areas that include the day.
    pub capacity: Option<u32>,
}

/// A product. Areas are closed, never removed, so their indexes are stable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AreaDetails {
    /// Never changes, as the kind.
    pub name: String,
    pub description: String,
    pub kind: AreaKind,
    pub audience: Audience,
    pub opens_at: Option<Timestamp>,
    pub ends_at: Option<Timestamp>,
    /// Of all tiers together. `None`: only its days limit it.
    pub capacity: Option<u32>,
    /// Names of the days on which a ticket admits, in their order. Empty: it admits once, at any time.
    pub days: Vec<String>,
    /// In the order of their sale; at least one.
    pub tiers: Vec<Tier>,
    /// Tiers that the organizer has removed. Their tickets stay valid.
    pub retired_tiers: Vec<Tier>,
    /// Of an extra: whether only holders of an admission can buy it.
    pub needs_ticket: bool,
    /// Of an extra.
    pub order_max: Option<u8>,
    /// `None`: the rate of the ticket type.
    pub tax_rate: Option<TaxRate>,
}

/// A price of an area. It ends when its quantity is taken or its time has passed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tier {
    pub section: SectionNo,
    /// Can be empty in an area with one tier.
    pub name: String,
    pub quantity: Option<u32>,
    pub until: Option<Timestamp>,
}

impl AreaDetails {
    pub fn is_extra(&self) -> bool {
        self.kind != AreaKind::Admission
    }

    pub fn all_tiers(&self) -> impl Iterator<Item = &Tier> {
        self.tiers.iter().chain(&self.retired_tiers)
    }

    /// The sections of all tiers, retired ones included.
    pub fn sections(&self) -> impl Iterator<Item = SectionNo> {
        self.all_tiers().map(|tier| tier.section)
    }

    /// Empty for a tier without a name, and for a section of another area.
    pub fn tier_name(&self, section: SectionNo) -> &str {
        let tier = self.all_tiers().find(|tier| tier.section == section);
        tier.map_or("", |tier| &tier.name)
    }

    /// The oldest section has the name of the area, and each later one also that of its tier.
    pub fn section_name(&self, tier: &Tier) -> String {
        if self.sections().min() == Some(tier.section) {
            self.name.clone()
        } else {
            format!("{} – {}", self.name, tier.name)
        }
    }
}

impl EventDetails {
    pub fn area_of(&self, section: SectionNo) -> Option<&AreaDetails> {
        let mut areas = self.areas.iter();
        areas.find(|area| area.sections().any(|it| it == section))
    }

    pub fn area_named(&self, name: &str) -> Option<&AreaDetails> {
        self.areas.iter().find(|area| area.name == name)
    }

    pub fn days_of_area(&self, area: &AreaDetails) -> impl Iterator<Item = &Day> {
        self.days.iter().filter(|day| area.days.contains(&day.name))
    }

    /// The days on which a ticket of a section admits. None: it admits once, at any time.
    pub fn days_of(&self, section: SectionNo) -> impl Iterator<Item = &Day> {
        let area = self.area_of(section).into_iter();
        area.flat_map(|area| self.days_of_area(area))
    }

    /// The names of `count` sections: the `known` ones, and those of the tiers after them. `None` if one is no tier.
    pub fn section_names(&self, known: &[String], count: usize) -> Option<Vec<String>> {
        let added = (known.len()..count).map(|number| {
            let section = SectionNo(u16::try_from(number).ok()?);
            let area = self.area_of(section)?;
            let tier = area.all_tiers().find(|tier| tier.section == section)?;
            Some(area.section_name(tier))
        });
        known.iter().cloned().map(Some).chain(added).collect()
    }

    /// Takes places from the tier, area and days of a section, as a repair does in the plan. Otherwise the next change
    /// of an area would put them on sale again.
    pub(crate) fn lower_capacities(&mut self, section: SectionNo, places: u32) {
        let mut areas = self.areas.iter_mut();
        let Some(area) = areas.find(|area| area.sections().any(|it| it == section)) else {
            return;
        };
        let is_limiting = |day: &&mut Day| !area.is_extra() && area.days.contains(&day.name);
        let days = self.days.iter_mut().filter(is_limiting);
        let mut capacities: Vec<_> = days.map(|day| &mut day.capacity).collect();
        let tiers = area.tiers.iter_mut().filter(|tier| tier.section == section);
        capacities.extend(tiers.map(|tier| &mut tier.quantity));
        capacities.push(&mut area.capacity);
        for capacity in capacities.into_iter().flatten() {
            *capacity = capacity.saturating_sub(places).max(1);
        }
    }

    /// Whether a field of [`crate::version::AREAS`] is set.
    pub fn has_area_fields(&self) -> bool {
        let mut types = self.ticket_types.iter();
        let mut questions = self.questions.iter();
        !self.areas.is_empty()
            || !self.days.is_empty()
            || types.any(|it| it.needs_adult || !it.excluded.is_empty())
            || questions.any(|it| it.kind == crate::QuestionKind::Date || !it.areas.is_empty())
    }
}

impl EventRecord {
    /// The name of a section's area, which is the same for all tiers, or else that of the section.
    pub fn product_name(&self, section: SectionNo) -> &str {
        let area = self.details.area_of(section);
        area.map_or_else(|| self.section_name(section), |area| &area.name)
    }
}
