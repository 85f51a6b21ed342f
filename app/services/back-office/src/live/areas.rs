//! Figures of areas, their tiers and the days of an event. Areas share places, so their counts do not add up (ADR
//! 0137).

use api_types::events::CountsView;
use api_types::gauge::Gauge;
use api_types::live::{CategoryView, NamedCounts};
use base::halls::Places;
use catalogue::{AreaDetails, Day, EventRecord, Tier};
use ledger::events::{ALL_PERCENT, Area, Audience};
use ledger::reports::Sold;
use ledger::{SectionNo, Timestamp};
use sale::events::areas::places_left;

use super::days::{MINUTE_MS, MINUTES, SoldOverTime};
use super::figures::prices;
use super::forecast::{self, Span};

pub(crate) struct Areas<'a> {
    pub record: &'a EventRecord,
    pub by_section: &'a [CountsView],
    pub now: Timestamp,
}

impl Areas<'_> {
    pub fn view(&self, places: &Places<'_>, area: &AreaDetails) -> CategoryView {
        let sections: Vec<SectionNo> = area.sections().collect();
        let tier = |tier: &Tier| NamedCounts {
            name: tier.name.clone(),
            counts: self.counts(&[tier.section], |it| self.has_sale_left(it)),
        };
        let names = sections.iter().map(|it| self.record.section_name(*it));
        let tiers = area.all_tiers().filter(|_| sections.len() > 1);
        let (price_min, price_max) = prices(self.record, &sections);
        CategoryView {
            price_min,
            price_max,
            revenue: None,
            zone: sections.first().map_or(0, |it| places.zone(*it)),
            name: Some(area.name.clone()),
            sections: names.map(str::to_owned).collect(),
            counts: self.counts(&sections, |it| self.has_sale_left(it)),
            tiers: tiers.map(tier).collect(),
        }
    }

    /// Places of its capacity that no area can sell count as blocked.
    pub fn day(&self, day: &Day) -> NamedCounts {
        let mut counts = self.counts(&self.sections_of(day), |it| self.has_sale_left(it));
        let capacity = day.capacity.map_or(0, u64::from).max(counts.capacity);
        counts.blocked += capacity - counts.capacity;
        counts.capacity = capacity;
        NamedCounts {
            name: day.name.clone(),
            counts,
        }
    }

    /// The tickets that admit on a day. A day without a capacity has the limits of its areas.
    pub fn gauge(&self, day: &Day) -> Gauge {
        let counts = self.day(day).counts;
        let areas = self.record.details.areas.iter();
        let own = areas.filter(|area| !area.is_extra() && area.days.contains(&day.name));
        let limits = own.filter_map(|area| self.limit(area));
        Gauge {
            day: Some(day.name.clone()),
            sold: counts.sold,
            held: counts.held,
            available: counts.available,
            capacity: day.capacity.map_or_else(|| limits.sum(), u64::from),
        }
    }

    /// The most that an area can sell if no other one sells anything; `None` without a limit.
    pub fn limit(&self, area: &AreaDetails) -> Option<u64> {
        let days = self.record.details.days_of_area(area);
        let days = days.filter_map(|day| day.capacity.filter(|_| !area.is_extra()));
        let quantities = area.tiers.iter().map(|tier| tier.quantity.map(u64::from));
        let limits = days.chain(area.capacity).map(u64::from);
        limits.chain(quantities.sum::<Option<u64>>()).min()
    }

    pub fn of_tier(&self, tier: &Tier) -> CountsView {
        let counts = self.by_section.get(usize::from(tier.section.0));
        counts.copied().unwrap_or_default()
    }

    /// Whether the whole quantity of a tier is sold or reserved.
    pub fn is_taken(&self, tier: &Tier) -> bool {
        let counts = self.of_tier(tier);
        (tier.quantity).is_some_and(|quantity| counts.sold + counts.held >= u64::from(quantity))
    }

    /// When the last of the days with a capacity, and all other sections, will be sold out. A pass uses a place on each
    /// of its days.
    pub(super) fn sold_out(&self, sold: &[(Timestamp, SectionNo, Sold)]) -> Option<Span> {
        let (plan, details, now) = (&self.record.plan, &self.record.details, self.now);
        let days = details.days.iter().filter(|day| day.capacity.is_some());
        let mut groups: Vec<_> = days.map(|day| self.sections_of(day)).collect();
        let others = (0..plan.sections.len() as u16).map(SectionNo);
        let others = others.filter(|it| !plan.is_extra(*it) && !groups.iter().flatten().any(|own| own == it));
        let others = others.collect();
        groups.push(others);
        let recent = sold
            .iter()
            .filter(|(at, ..)| now.since_ms(*at) <= MINUTES as u64 * MINUTE_MS);
        let recent: Vec<_> = recent.collect();
        let mut latest: Option<Span> = None;
        for sections in groups {
            let counts = self.counts(&sections, |it| it.is_on_public_sale(now));
            if counts.available + counts.held == 0 {
                continue;
            }
            let mut own = SoldOverTime::new(&details.time_zone, now);
            for (at, _, tickets) in recent.iter().filter(|(_, it, _)| sections.contains(it)) {
                own.add(*at, 0, *tickets);
            }
            let span = forecast::sold_out(counts.available + counts.held, &own.by_minute, now)?;
            latest = Some(latest.map_or(span, |it| Span {
                from: it.from.max(span.from),
                to: it.to.max(span.to),
            }));
        }
        latest
    }

    /// The tiers whose tickets admit on a day.
    fn sections_of(&self, day: &Day) -> Vec<SectionNo> {
        let areas = self.record.details.areas.iter();
        let own = areas.filter(|area| !area.is_extra() && area.days.contains(&day.name));
        own.flat_map(AreaDetails::sections).collect()
    }

    /// Whether any audience can buy a tier, now or later.
    fn has_sale_left(&self, tier: &Area) -> bool {
        tier.audience != Audience::Closed && self.now < tier.ends_at
    }

    /// The taken places of some sections, and those that the offered ones can sell together.
    fn counts(&self, sections: &[SectionNo], is_offered: impl Fn(&Area) -> bool) -> CountsView {
        let mut total = CountsView::default();
        let own = sections.iter().filter_map(|it| self.by_section.get(usize::from(it.0)));
        own.for_each(|counts| total.add(*counts));
        let is_offered = |it| sections.contains(&it) && self.record.plan.area(it).is_none_or(&is_offered);
        let available = places_left(self.record, self.by_section, ALL_PERCENT, is_offered);
        CountsView {
            capacity: total.capacity - total.available + available,
            available,
            ..total
        }
    }
}
