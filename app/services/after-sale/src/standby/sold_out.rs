//! The sold-out sections of an event, for which buyers can join its waiting list.
//!
//! An offer needs no turn in the waiting room, so the list must not accept a request for tickets that are on sale.

use api_types::events::CountsView;
use api_types::problem::Problem;
use base::Context;
use catalogue::{AreaDetails, EventRecord};
use ledger::{SectionNo, Timestamp};
use sale::events::areas::{is_public_admission, total};
use sale::events::browse::{counts_by_section, sale_state};

use super::fitting::{pools_left, public_sections};

/// All public sections of a sold-out event. While other tickets are on sale, the sections of its sold-out areas.
pub(super) fn sections(context: &Context, record: &EventRecord) -> Result<Vec<SectionNo>, Problem> {
    let (counts, now) = (counts_by_section(context, record)?, context.backend.now());
    let public = public_sections(record);
    let state = sale_state(record, now, &total(record, &counts, now), &counts);
    Ok(match state {
        "sold_out" => public.collect(),
        "open" => {
            let areas = sold_out_areas(record, &counts, now);
            let sections: Vec<SectionNo> = areas.flat_map(|it| it.sections()).collect();
            public.filter(|it| sections.contains(it)).collect()
        }
        _ => Vec::new(),
    })
}

/// The public areas in their sale period whose places are all sold, or kept for the waiting list. Places that are only
/// reserved can become available within minutes, so they do not count as sold.
fn sold_out_areas<'a>(
    record: &'a EventRecord,
    counts: &'a [CountsView],
    now: Timestamp,
) -> impl Iterator<Item = &'a AreaDetails> {
    let plan = &record.plan;
    let sold = move |section: SectionNo| counts.get(usize::from(section.0)).map_or(0, |it| it.sold);
    let left = pools_left(record, sold);
    let is_gone = move |section: SectionNo| {
        let (Some(tier), Some(terms)) = (plan.section(section), plan.area(section)) else {
            return true;
        };
        let mut pools = terms.pools.iter();
        now >= terms.ends_at
            || plan.rules.standby_sections.contains(&section)
            || sold(section) >= tier.layout.capacity().into()
            || pools.any(|it| left.get(&it.number) == Some(&0))
    };
    record.details.areas.iter().filter(move |area| {
        let tiers = || area.tiers.iter().map(|it| it.section);
        tiers().any(|it| is_public_admission(record, it, now)) && tiers().all(&is_gone)
    })
}
