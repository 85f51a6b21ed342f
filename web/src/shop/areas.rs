//! Areas as buyers see them: which ones are listed, with which tier, and under which name (ADR 0137).
//!
//! Pages get the view of an event with all areas and all tiers, so pages for buyers must not list its sections
//! unfiltered.

use api_types::events::{Area, AreaKind, Audience, EventView, SalePeriod, SaleState, SectionView};
use api_types::orders::OrderView;

/// Below this, the tickets that are left in a category or an area are counted.
pub const FEW_IN_CATEGORY: u64 = 50;

/// Whether an event gets the festival's page, on which tickets and extras are chosen together.
pub fn is_festival(event: &EventView) -> bool {
    !event.areas.is_empty() && !event.has_seats()
}

/// Whether an area is listed for a buyer whose promo code names the `unlocked` ones.
pub fn is_listed(area: &Area, unlocked: &[String]) -> bool {
    match area.audience {
        Audience::Public => true,
        Audience::Code => unlocked.contains(&area.name),
        Audience::BoxOffice | Audience::Closed => false,
    }
}

/// The period of a tier. Other sections have none of their own.
pub fn period(section: &SectionView) -> SalePeriod {
    let area = section.area.as_ref();
    area.map_or(SalePeriod::Open, |it| it.period)
}

/// Whether a tier has places, now or when it opens.
pub fn is_to_come(section: &SectionView) -> bool {
    period(section) != SalePeriod::Ended && section.remaining() > 0
}

/// The tier whose price stands for an area: the current one, also if a day is full, or else the last.
pub fn shown_tier<'a>(event: &'a EventView, area: &'a Area) -> Option<&'a SectionView> {
    let last = || event.tiers_of(area).last().map(|(_, it)| it);
    event.current_tier(area, 1).or_else(last)
}

/// The shown tier of each public ticket area.
pub fn public_tiers(event: &EventView) -> impl Iterator<Item = &SectionView> {
    let areas = event.areas.iter();
    let public = areas.filter(|it| !it.is_extra() && is_listed(it, &[]));
    public.filter_map(|area| shown_tier(event, area))
}

/// The sections whose prices make the event's range of prices.
pub fn public_admissions(event: &EventView) -> impl Iterator<Item = &SectionView> {
    let plain = event.sections.iter().filter(|it| it.area.is_none());
    plain.chain(public_tiers(event))
}

/// Whether an extra or a donation can be bought now. Buyers in a presale can add them before the general sale.
pub fn sells_extras(event: &EventView, unlocked: &[String]) -> bool {
    let mut extras = event.areas.iter().filter(|it| it.is_extra());
    matches!(
        event.sale(),
        SaleState::Scheduled | SaleState::Open | SaleState::SoldOut
    ) && extras.any(|it| is_listed(it, unlocked) && event.tier_for(it, 1).is_some())
}

/// The name of a section's area, which is the same for all tiers, or else the section's own.
pub fn product_name<'a>(event: &'a EventView, section: &'a str) -> &'a str {
    let known = event.sections.iter().find(|it| it.name == section);
    let area = known.and_then(|it| it.area.as_ref());
    area.map_or(section, |it| &it.name)
}

pub fn is_donation(event: &EventView, section: &str) -> bool {
    let name = product_name(event, section);
    let mut areas = event.areas.iter();
    areas.any(|it| it.name == name && it.kind == AreaKind::Donation)
}

/// `2 × Weekend`. A donation has no quantity, because its places are steps of one amount.
pub fn counted_name(event: &EventView, section: &str, count: usize) -> String {
    let name = event.label(product_name(event, section));
    if is_donation(event, section) {
        name.to_owned()
    } else {
        format!("{count} × {name}")
    }
}

/// The tickets of an order, without extras.
pub fn admission_count(order: &OrderView) -> u16 {
    let admissions = order.seats.iter().filter(|it| !it.is_extra());
    admissions.map(|it| u16::from(it.ticket_count())).sum()
}

/// Whether an order has only donations. Its pages do not speak of tickets.
pub fn is_only_donation(order: &OrderView) -> bool {
    let mut kinds = order.seats.iter().map(|it| it.kind());
    !order.seats.is_empty() && kinds.all(|it| it == Some(AreaKind::Donation))
}
