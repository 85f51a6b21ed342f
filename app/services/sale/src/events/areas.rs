//! API views of an event's areas and days, and the event's total ticket counts. A place that several areas share is
//! counted only once.

use std::ops::RangeInclusive;

use api_types::events::{
    Amount, Area, AreaKind, Audience, CountsView, Day, PriceTier, SalePeriod, SectionArea, current_tier,
};
use api_types::receipts::TaxRate;
use catalogue::{AreaDetails, EventRecord, Tier, text};
use ledger::events::{self, ALL_PERCENT};
use ledger::seats::Counts;
use ledger::{Money, SectionNo, Timestamp};
use locale::format::known;

pub fn day_view(day: &catalogue::Day) -> Day {
    Day {
        name: day.name.clone(),
        starts_at: text::time(day.starts_at),
        ends_at: text::time(day.ends_at),
        capacity: day.capacity,
    }
}

pub fn kind_view(kind: events::AreaKind) -> AreaKind {
    match kind {
        events::AreaKind::Admission => AreaKind::Ticket,
        events::AreaKind::Extra => AreaKind::Extra,
        events::AreaKind::Donation => AreaKind::Donation,
    }
}

/// The API view of an area. Sending it back in a change request leaves the area unchanged.
pub fn area_view(record: &EventRecord, area: &AreaDetails) -> Area {
    Area {
        name: area.name.clone(),
        description: known(&area.description),
        kind: kind_view(area.kind),
        audience: match area.audience {
            events::Audience::Public => Audience::Public,
            events::Audience::Code => Audience::Code,
            events::Audience::Office => Audience::BoxOffice,
            events::Audience::Closed => Audience::Closed,
        },
        opens_at: area.opens_at.map(text::time),
        ends_at: area.ends_at.map(text::time),
        capacity: area.capacity,
        days: area.days.clone(),
        tiers: area.tiers.iter().map(|it| tier_view(record, it)).collect(),
        needs_ticket: area.needs_ticket,
        max_per_order: area.order_max,
        tax_rate: area.tax_rate.as_ref().map(TaxRate::of),
    }
}

fn tier_view(record: &EventRecord, tier: &Tier) -> PriceTier {
    let plan = record.plan.section(tier.section);
    let further = record.details.ticket_types.iter().skip(1);
    let prices = further.zip(plan.iter().flat_map(|plan| &plan.type_prices));
    let sold = prices.filter(|(kind, _)| kind.is_sold_in(tier.section));
    PriceTier {
        name: known(&tier.name),
        price: plan.map_or(0, |plan| plan.price.0),
        type_prices: sold.map(|(it, price)| (it.name.clone(), Amount(price.0))).collect(),
        quantity: tier.quantity,
        until: tier.until.map(text::time),
    }
}

/// The area and price tier that a section represents, with its sale period and remaining places. `None` for an ordinary
/// section.
pub fn section_area(
    record: &EventRecord,
    section: SectionNo,
    counts: &CountsView,
    now: Timestamp,
) -> Option<SectionArea> {
    let (terms, area) = (record.plan.area(section)?, record.details.area_of(section)?);
    let tier = (0..).zip(&area.tiers).find(|(_, it)| it.section == section);
    Some(SectionArea {
        name: area.name.clone(),
        tier: tier.map(|(number, _)| number),
        period: match terms.audience {
            events::Audience::Closed => SalePeriod::Ended,
            _ if now >= terms.ends_at => SalePeriod::Ended,
            _ if now < terms.opens_at => SalePeriod::Scheduled,
            _ => SalePeriod::Open,
        },
        remaining: counts.available,
        quantity_left: tier.map_or(Some(0), |(_, it)| quantity_left(it, counts, now)),
        allows_resale: terms.allows_resale(),
    })
}

/// How many more places a price tier may sell before the next tier begins: 0 after its end date, and `None` if it has
/// no limit on quantity.
fn quantity_left(tier: &Tier, counts: &CountsView, now: Timestamp) -> Option<u64> {
    if tier.until.is_some_and(|end| end <= now) {
        return Some(0);
    }
    let taken = counts.held + counts.sold;
    tier.quantity.map(|max| u64::from(max).saturating_sub(taken))
}

/// Returns the section of an area's first price tier that can still sell `count` places, see [`current_tier`].
///
/// When an existing order is changed, the places that it already has count as available. `own` lists the section of
/// each of these places.
pub fn tier_for(
    area: &AreaDetails,
    by_section: &[CountsView],
    count: u64,
    own: &[SectionNo],
    now: Timestamp,
) -> Option<SectionNo> {
    let tiers = area.tiers.iter().map(|tier| {
        let counts = by_section.get(usize::from(tier.section.0));
        let left = quantity_left(tier, &counts.copied().unwrap_or_default(), now);
        let own = own.iter().filter(|it| **it == tier.section).count() as u64;
        (tier.section, left.map(|left| left + own))
    });
    current_tier(tiers, count)
}

/// Whether a section sells admission tickets, rather than extras such as parking, and is on public sale at `now`. The
/// result is always true for a section that belongs to no area.
pub fn is_public_admission(record: &EventRecord, section: SectionNo, now: Timestamp) -> bool {
    let area = record.plan.area(section);
    area.is_none_or(|it| it.is_public_admission() && it.is_in_period(now))
}

/// Whether a section is offered now to buyers without a promo code. In an area, only the current price tier is offered.
pub fn is_offered(record: &EventRecord, section: SectionNo, by_section: &[CountsView], now: Timestamp) -> bool {
    record.plan.area(section).is_none_or(|terms| {
        let area = record.details.area_of(section);
        let current = area.and_then(|area| tier_for(area, by_section, 1, &[], now));
        terms.is_on_public_sale(now) && current == Some(section)
    })
}

/// The total number of places that can still be sold in the sections that `is_offered` selects, if each section may be
/// filled up to `percent`. A capacity pool that several sections share is counted only once.
///
/// `by_section` must have the counts of all sections of the event. See [`ledger::events::EventPlan::places_left`] for
/// the calculation.
pub fn places_left(
    record: &EventRecord,
    by_section: &[CountsView],
    percent: u8,
    is_offered: impl Fn(SectionNo) -> bool,
) -> u64 {
    let counts = |section: SectionNo| {
        let counts = by_section.get(usize::from(section.0)).copied().unwrap_or_default();
        Counts {
            available: counts.available as u32,
            held: counts.held as u32,
            sold: counts.sold as u32,
            ..Counts::default()
        }
    };
    record.plan.places_left(counts, percent, is_offered).into()
}

/// An event's total counts of admission tickets, without extras. A place that several areas share counts once. An
/// unsold place that is not on public sale now counts as blocked.
pub fn total(record: &EventRecord, by_section: &[CountsView], now: Timestamp) -> CountsView {
    if record.details.areas.is_empty() {
        return CountsView::total(by_section);
    }
    let (plan, mut total) = (&record.plan, CountsView::default());
    let numbered = (0..).map(SectionNo).zip(by_section);
    for (_, counts) in numbered.filter(|(section, _)| !plan.is_extra(*section)) {
        total.add(*counts);
    }
    let is_public = |it| is_public_admission(record, it, now);
    let available = places_left(record, by_section, ALL_PERCENT, is_public);
    let unsold = places_left(record, by_section, ALL_PERCENT, |it| !plan.is_extra(it));
    let blocked = total.blocked + unsold.saturating_sub(available);
    CountsView {
        capacity: available + total.held + total.sold + blocked,
        available,
        blocked,
        ..total
    }
}

/// Whether a section's price is that of an admission ticket on public sale. Of an area, only the current price tier has
/// one.
pub(super) fn has_public_price(
    record: &EventRecord,
    section: SectionNo,
    by_section: &[CountsView],
    now: Timestamp,
) -> bool {
    record.plan.area(section).is_none_or(|terms| {
        let area = record.details.area_of(section);
        let shown = area.and_then(|area| tier_for(area, by_section, 1, &[], now));
        terms.is_public_admission() && shown == Some(section)
    })
}

/// The range from the lowest to the highest price of an admission ticket on public sale. An area counts with its
/// current price tier: if the tier at €40 is sold out and the next costs €50, the area counts with €50. `by_section` is
/// only read for areas.
pub fn price_range(record: &EventRecord, by_section: &[CountsView], now: Timestamp) -> RangeInclusive<Money> {
    let sections = (0..).map(SectionNo).zip(&record.plan.sections);
    let prices = sections
        .filter(|(it, _)| has_public_price(record, *it, by_section, now))
        .map(|(_, plan)| plan.price);
    let range = prices.fold(None, |range: Option<(Money, Money)>, price| {
        Some(range.map_or((price, price), |(min, max)| (min.min(price), max.max(price))))
    });
    let (min, max) = range.unwrap_or_default();
    min..=max
}
