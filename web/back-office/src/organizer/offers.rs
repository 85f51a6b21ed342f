//! The choices of a clerk: the price categories of an event, and each of its areas at its current tier.
//!
//! The box office also sells areas that the shop hides, and outside their online sale period.

use api_types::events::{Area, AreaKind, Audience, EventView, SectionView};
use catalogue::text;
use ledger::Timestamp;
use locale::Language;
use locale::format::{fill, number};
use web::shop::categories::{self, Category, letter};

use crate::texts::CounterTexts;

/// The categories of the sections that are not areas.
pub fn categories(event: &EventView) -> Vec<Category<'_>> {
    let mut all = categories::categories(event);
    all.retain(|it| it.first().area.is_none());
    all
}

/// An area that the box office can sell.
pub struct AreaOffer<'a> {
    /// Its value in forms.
    pub key: String,
    event: &'a EventView,
    pub area: &'a Area,
    /// The tiers whose time has not passed, in the order of their sale. Not empty.
    pub tiers: Vec<&'a SectionView>,
}

impl<'a> AreaOffer<'a> {
    /// The current tier for a party of `count`, if it has that many places.
    pub fn tier_for(&self, count: usize) -> Option<&'a SectionView> {
        let count = count.max(1) as u64;
        let tier = self.event.current_tier(self.area, count);
        tier.filter(|it| it.remaining() >= count)
    }

    /// The tier whose price is shown.
    pub fn current(&self) -> &'a SectionView {
        let current = self.event.current_tier(self.area, 1);
        current.unwrap_or(self.tiers[self.tiers.len() - 1])
    }

    pub fn remaining(&self) -> u64 {
        self.tiers.iter().map(|it| it.remaining()).max().unwrap_or(0)
    }

    /// The message for a clerk who has asked for more than the `places` of its largest tier.
    pub fn too_few(&self, language: Language, places: u64) -> String {
        let pattern = CounterTexts::of(language).too_few;
        fill(pattern, &[&self.area.name, &number(language, places)])
    }
}

/// The areas that are neither closed nor past their last day, tickets first.
pub fn areas(event: &EventView, now: Timestamp) -> Vec<AreaOffer<'_>> {
    let has_passed = |at: &String| text::parse_time(at).is_some_and(|at| at <= now);
    let mut offers = Vec::new();
    for (number, area) in event.areas.iter().enumerate() {
        let last_day = event.days.iter().rfind(|it| area.days.contains(&it.name));
        let is_over = last_day.is_some_and(|it| has_passed(&it.ends_at));
        let tiers = event
            .tiers_of(area)
            .filter(|(tier, _)| !tier.until.as_ref().is_some_and(has_passed));
        let tiers: Vec<_> = tiers.map(|(_, section)| section).collect();
        if area.audience != Audience::Closed && !is_over && !tiers.is_empty() {
            offers.push(AreaOffer {
                key: format!("area-{number}"),
                event,
                area,
                tiers,
            });
        }
    }
    offers.sort_by_key(|it| it.area.is_extra());
    offers
}

/// The categories and the areas but donations, for forms in which the clerk chooses one. `sections` selects an area's
/// tiers.
pub fn choices<'a>(
    event: &'a EventView,
    now: Timestamp,
    sections: impl Fn(&AreaOffer<'a>) -> Vec<&'a SectionView>,
) -> Vec<Category<'a>> {
    let offers = areas(event, now).into_iter();
    let offers = offers.filter(|it| it.area.kind != AreaKind::Donation);
    let mut all = categories(event);
    all.extend(offers.map(|offer| Category {
        letter: letter(offer.current().zone),
        sections: sections(&offer),
        name: Some(offer.area.name.as_str()),
        key: offer.key,
    }));
    all
}

/// The event as the list of a move shows it: of each area for tickets, the tier for `count` of them as an ordinary
/// standing section.
pub fn for_moves(event: &EventView, now: Timestamp, count: usize) -> EventView {
    let offers = areas(event, now);
    let tickets = offers.iter().filter(|it| !it.area.is_extra());
    let tiers: Vec<&str> = tickets
        .map(|it| &*it.tier_for(count).unwrap_or(it.current()).name)
        .collect();
    let mut shown = event.clone();
    shown.areas.clear();
    for section in &mut shown.sections {
        if let Some(area) = section.area.take() {
            section.counts.available = if tiers.contains(&&*section.name) {
                area.remaining
            } else {
                0
            };
        }
    }
    shown
}
