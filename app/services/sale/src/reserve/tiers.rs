//! Selection of an area's price tier: the tier in which the box office sells, and the next tier to offer a buyer when
//! the requested tier is sold out.

use api_types::events::CountsView;
use api_types::problem::{Code, Problem};
use base::SaleContext;
use catalogue::{AreaDetails, EventRecord};
use ledger::command::{LegWant, Want};
use ledger::events::{ALL_PERCENT, Audience};
use ledger::orders::Order;
use ledger::{Rejection, SectionNo};
use serde_json::json;

use super::refusal::{problem_of, within_share};
use crate::events::areas::{places_left, tier_for};
use crate::events::browse::{counts_by_section, ledger_counts};

/// Returns the section from which the box office sells `count` tickets that were requested for `section`. Each price
/// tier of an area is a separate section, so for an area the result is the section of the current tier.
///
/// The function does not check capacities that several areas share (capacity pools). The ledger checks those, because
/// the same command may release places in them, as in a change of seats.
///
/// # Errors
/// `AREA_NOT_ON_SALE` if the area is closed.
pub fn present_tier(
    context: &SaleContext,
    record: &EventRecord,
    section: SectionNo,
    count: usize,
) -> Result<SectionNo, Problem> {
    tier_instead_of(context, record, section, count, &[])
}

/// Chooses an area's price tier like [`present_tier`], for an order that replaces an earlier order. `own` lists the
/// section of each ticket in the earlier order. If the earlier order already has at least `count` tickets in the
/// requested tier, that tier is kept.
pub(super) fn tier_instead_of(
    context: &SaleContext,
    record: &EventRecord,
    section: SectionNo,
    count: usize,
    own: &[SectionNo],
) -> Result<SectionNo, Problem> {
    let is_kept = own.iter().filter(|it| **it == section).count() >= count;
    let Some(area) = record.details.area_of(section).filter(|_| !is_kept) else {
        return Ok(section);
    };
    if area.audience == Audience::Closed {
        return Err(problem_of(Rejection::AreaNotOnSale { section }, record));
    }
    let (counts, now) = (ledger_counts(context, record)?, context.backend.now());
    Ok(tier_for(area, &counts, count as u64, own, now).unwrap_or(section))
}

/// How many tickets the box office can still sell in an area. This is the number available in the area's last price
/// tier, because that tier is limited only by the area's capacity.
pub fn office_places(area: &AreaDetails, by_section: &[CountsView]) -> u64 {
    let last = area.tiers.last().filter(|_| area.audience != Audience::Closed);
    let counts = last.and_then(|tier| by_section.get(usize::from(tier.section.0)));
    counts.map_or(0, |it| it.available)
}

/// Adds two details to the error of a refused hold: the price tier that has too few tickets left, and the next tier
/// that has enough. For example, if the tier at €40 is sold out, the buyer can be offered the tier at €50. The ticket
/// counts are read from the local replicas.
///
/// `percent` is the percentage of the seats that may be sold in the buyer's sale phase.
pub(super) fn explain(
    context: &SaleContext,
    record: &EventRecord,
    problem: Problem,
    legs: &[LegWant],
    replaced: Option<&Order>,
    percent: u8,
) -> Problem {
    let is_short = problem.code() == Code::NOT_ENOUGH_SEATS;
    let by_share = |problem| {
        if percent < ALL_PERCENT {
            within_share(problem)
        } else {
            problem
        }
    };
    if record.details.areas.is_empty() || !(is_short || problem.code() == Code::AREA_NOT_ON_SALE) {
        return by_share(problem);
    }
    // The refusal is right without these members.
    let Ok(counts) = counts_by_section(context, record) else {
        return by_share(problem);
    };
    let (plan, now) = (&record.plan, context.backend.now());
    let standing = legs.iter().filter_map(|leg| match leg.want {
        Want::Standing { section, count } => Some(std::iter::repeat_n(section, count.into())),
        _ => None,
    });
    let wanted: Vec<SectionNo> = standing.flatten().collect();
    let own: Vec<SectionNo> = replaced
        .into_iter()
        .flat_map(Order::held_seats)
        .map(|it| it.0)
        .collect();
    let added = |is_meant: &dyn Fn(SectionNo) -> bool| {
        let count = |all: &[SectionNo]| all.iter().filter(|it| is_meant(**it)).count() as i64;
        count(&wanted) - count(&own)
    };
    let left = |section| {
        if plan.area(section).is_none_or(|it| it.is_in_period(now)) {
            places_left(record, &counts, percent, |it| it == section) as i64
        } else {
            0
        }
    };
    let tightest = wanted
        .iter()
        .copied()
        .min_by_key(|&section| left(section) - added(&|it| it == section));
    let Some((section, area)) = tightest.and_then(|it| Some((it, record.details.area_of(it)?))) else {
        return by_share(problem);
    };
    let pools = |section| plan.area(section).map_or(&[][..], |it| &it.pools[..]);
    let needed = added(&|other| pools(other).iter().any(|it| pools(section).contains(it)));
    // The ledger has named the section of a closed, hidden or ended area.
    let has_ended = plan
        .area(section)
        .is_some_and(|it| now >= it.ends_at || it.audience == Audience::Closed);
    let is_sold = matches!(area.audience, Audience::Public | Audience::Code) && (is_short || has_ended);
    let position = area.tiers.iter().position(|it| it.section == section);
    let mut later = area
        .tiers
        .iter()
        .skip(position.map_or(0, |at| at + 1))
        .map(|it| it.section);
    let is_open = |tier| plan.area(tier).is_some_and(|it| it.is_in_period(now));
    let next = later.find(|tier| is_sold && is_open(*tier) && left(*tier) >= needed);
    let problem = if is_short {
        problem.with("section", record.section_name(section))
    } else {
        problem
    };
    match next.and_then(|it| Some((record.section_name(it), plan.section(it)?.price))) {
        Some((name, price)) => problem.with("next_tier", json!({"section": name, "price": price.0})),
        None if area.is_extra() => problem,
        None => by_share(problem),
    }
}
