//! Figures of an event with days: by day, product and price tier.

use std::collections::BTreeMap;

use api_types::festival::{FestivalDay, FestivalFigures, ProductFigures, TierFigures, TierState};
use catalogue::{AreaDetails, Tier, text};
use ledger::events::Audience;
use ledger::reports::Sold;
use ledger::{SectionNo, Timestamp};
use locale::format::{LocalTime, known};
use sale::events::areas::{area_view, tier_for};

use super::areas::Areas;
use super::days::{MINUTE_MS, MINUTES};

const HOUR_MS: u64 = 60 * MINUTE_MS;

/// `sold` has the valid tickets and extras by minute. `positions` has the category of each section with tickets; the
/// first `seated` categories are no areas.
pub(super) fn figures(
    areas: &Areas<'_>,
    sold: &[&[(Timestamp, SectionNo, Sold)]],
    positions: &BTreeMap<SectionNo, usize>,
    seated: usize,
    has_amounts: bool,
) -> FestivalFigures {
    let (details, now) = (&areas.record.details, areas.now);
    let sold = || sold.iter().copied().flatten();
    let (mut revenue, mut last_sold) = (BTreeMap::<SectionNo, u64>::new(), BTreeMap::new());
    for (at, section, sold) in sold() {
        let sum = revenue.entry(*section).or_default();
        *sum = sum.saturating_add(sold.price.0);
        let last = last_sold.entry(*section).or_insert(*at);
        *last = (*last).max(*at);
    }
    let of_area = |area: &AreaDetails| {
        let sums = area.sections().filter_map(|it| revenue.get(&it).copied());
        let sum = sums.fold(0, u64::saturating_add);
        product(areas, area, has_amounts.then_some(sum), &last_sold)
    };
    let (extras, admissions): (Vec<_>, Vec<_>) = details.areas.iter().partition(|it| it.is_extra());
    let unsold = ProductFigures {
        revenue: has_amounts.then_some(0),
        ..ProductFigures::default()
    };
    let mut tickets = vec![unsold; seated];
    for (section, sum) in &revenue {
        if let Some(category) = positions.get(section).and_then(|it| tickets.get_mut(*it)) {
            category.revenue = category.revenue.map(|it| it.saturating_add(*sum));
        }
    }
    tickets.extend(admissions.into_iter().map(of_area));
    let midnight = midnight(&details.time_zone, now);
    let hours = (now.since_ms(midnight) / HOUR_MS) as usize + 1;
    for product in &mut tickets {
        (product.by_hour, product.by_minute) = (vec![0; hours], vec![0; MINUTES]);
    }
    for (at, section, sold) in sold() {
        let Some(product) = positions.get(section).and_then(|it| tickets.get_mut(*it)) else {
            continue;
        };
        // The ledger's clock may be ahead of this node's.
        if *at >= midnight {
            product.by_hour[((at.since_ms(midnight) / HOUR_MS) as usize).min(hours - 1)] += sold.tickets;
        }
        let ago = (now.0 / MINUTE_MS).saturating_sub(at.0 / MINUTE_MS) as usize;
        if ago < MINUTES {
            product.by_minute[MINUTES - 1 - ago] += sold.tickets;
        }
    }
    let days = details.days.iter().map(|day| FestivalDay {
        starts_at: text::time(day.starts_at),
        gauge: areas.gauge(day),
    });
    FestivalFigures {
        days: days.collect(),
        tickets,
        extras: extras.into_iter().map(of_area).collect(),
    }
}

/// The beginning of the present day at the venue.
fn midnight(zone: &str, now: Timestamp) -> Timestamp {
    let today = LocalTime::new(now, zone).civil_date();
    let zone = jiff::tz::TimeZone::get(zone).unwrap_or(jiff::tz::TimeZone::UTC);
    let begin = today.to_zoned_datetime(zone);
    begin.map_or(now, |it| Timestamp(it.timestamp().as_millisecond().unsigned_abs()))
}

fn product(
    areas: &Areas<'_>,
    area: &AreaDetails,
    revenue: Option<u64>,
    last_sold: &BTreeMap<SectionNo, Timestamp>,
) -> ProductFigures {
    let view = area_view(areas.record, area);
    let figures = |tier: &Tier| {
        let (counts, state) = (areas.of_tier(tier), tier_state(areas, area, tier));
        TierFigures {
            name: known(&tier.name),
            price: areas.record.plan.section(tier.section).map_or(0, |it| it.price.0),
            state,
            sold: counts.sold,
            available: if state == TierState::Ended { 0 } else { counts.available },
            last_sold_at: last_sold.get(&tier.section).copied().map(text::time),
        }
    };
    let retired = area.retired_tiers.iter().map(figures);
    let tiers = area.tiers.iter().map(figures).chain(retired.filter(|it| it.sold > 0));
    ProductFigures {
        kind: view.kind,
        audience: view.audience,
        days: view.days,
        opens_at: view.opens_at,
        capacity: areas.limit(area),
        revenue,
        tiers: tiers.collect(),
        by_hour: Vec::new(),
        by_minute: Vec::new(),
    }
}

fn tier_state(areas: &Areas<'_>, area: &AreaDetails, tier: &Tier) -> TierState {
    let (now, counts) = (areas.now, areas.of_tier(tier));
    let Some(terms) = areas.record.plan.area(tier.section) else {
        return TierState::Ended;
    };
    let is_current = tier_for(area, areas.by_section, 1, &[], now) == Some(tier.section);
    let has_ended =
        terms.audience == Audience::Closed || now >= terms.ends_at || tier.until.is_some_and(|end| end <= now);
    if areas.is_taken(tier) {
        TierState::SoldOut
    } else if has_ended {
        TierState::Ended
    } else if !is_current || now < terms.opens_at {
        TierState::Upcoming
    } else if counts.available == 0 {
        TierState::SoldOut
    } else {
        TierState::Current
    }
}
