//! Sections whose available seats are kept for the waiting list, so that reloading the page does not get them.
//!
//! That is a rule of the event, which the ledger follows. It changes as rarely as possible, because each change is an
//! entry in the log of the shard: a section in which nothing is free stays as it is.

use std::collections::BTreeSet;

use api_types::events::CountsView;
use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::read_people;
use catalogue::{CatalogueCommand, CatalogueRejection, EventRecord};
use ledger::events::{Audience, EventRules};
use ledger::{SectionNo, Timestamp};
use people::StandbyWish;
use sale::events::browse::ledger_counts;

use super::{fitting, terms};

/// Brings the event's rules in line with what people wait for.
pub(crate) async fn keep_seats(context: &Context, record: &EventRecord) -> Result<(), Problem> {
    let (event, now) = (record.plan.event, context.backend.now());
    let is_payable = terms::is_payable(context, record);
    let wishes = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(event);
        let list = list.filter(|list| is_payable && terms::is_open(record, list.rules, now));
        let wishes = list.into_iter().flat_map(|list| list.wishes());
        wishes.map(|(wish, _)| wish.clone()).collect::<Vec<StandbyWish>>()
    });
    let standby_sections = sections_to_keep(record, &wishes, &ledger_counts(context, record)?, now);
    if standby_sections == record.plan.rules.standby_sections {
        return Ok(());
    }
    let command = CatalogueCommand::ChangeRules {
        event,
        expected: record.plan.version,
        rules: Box::new(EventRules {
            standby_sections,
            ..record.plan.rules.clone()
        }),
    };
    let deadline = context.config.limits.deadline;
    let changed = context.backend.propose_own_change(command, deadline);
    match changed.await?.outcome {
        // The event was changed concurrently. The next pass over the list starts from its new version.
        Ok(_) | Err(CatalogueRejection::VersionConflict { .. }) => Ok(()),
        Err(why) => Err(rejections::catalogue(why)),
    }
}

/// The sections that people wait for, and the areas that would sell the places of their offers.
///
/// A pool is kept only if it has no places besides those that can be offered now. For example, a request for a weekend
/// pass keeps a full Friday, and leaves the available places of Saturday on sale. A requested area collects places
/// until they suffice for an offer, unless it is too small for one. A kept area is not released just before an offer
/// that needs one of its pools.
fn sections_to_keep(
    record: &EventRecord,
    wishes: &[StandbyWish],
    counts: &[CountsView],
    now: Timestamp,
) -> Vec<SectionNo> {
    let counts_of = |it: SectionNo| counts.get(usize::from(it.0)).copied().unwrap_or_default();
    let left = fitting::pools_left(record, |it| counts_of(it).held + counts_of(it).sold);
    let mut wanted = BTreeSet::new();
    let (mut scarce, mut offered) = (BTreeSet::new(), BTreeSet::new());
    for section in fitting::public_sections(record) {
        let suited = wishes.iter().filter(|wish| {
            fitting::accepts(record, wish, section)
                && (!wish.is_accessible || fitting::has_wheelchair_space(record, [section]))
        });
        let Some(count_min) = suited.map(|wish| u64::from(wish.count)).min() else {
            continue;
        };
        let available = counts_of(section).available;
        if available == 0 || count_min <= places_max(record, section) {
            wanted.insert(section);
        }
        let offerable = if available >= count_min { available } else { 0 };
        let area = record.plan.area(section).filter(|it| it.is_in_period(now));
        for pool in area.into_iter().flat_map(|it| &it.pools) {
            if left.get(&pool.number).is_some_and(|it| *it <= offerable) {
                scarce.insert(pool.number);
            } else if offerable > 0 {
                offered.insert(pool.number);
            }
        }
    }
    let sells = |section: SectionNo, pools: &BTreeSet<u16>| {
        record.plan.area(section).is_some_and(|area| {
            matches!(area.audience, Audience::Public | Audience::Code)
                && area.pools.iter().any(|it| pools.contains(&it.number))
        })
    };
    let known = &record.plan.rules.standby_sections;
    let is_kept = |section: &SectionNo| {
        wanted.contains(section)
            || sells(*section, &scarce)
            || (known.contains(section) && sells(*section, &offered))
            || (known.contains(section) && counts_of(*section).available == 0)
    };
    let all = (0..).map(SectionNo).take(record.plan.sections.len());
    all.filter(is_kept).collect()
}

/// Maximum number of places of an offer in this section. Only areas have one, because an offer of seats can span
/// sections.
fn places_max(record: &EventRecord, section: SectionNo) -> u64 {
    let (Some(tier), Some(area)) = (record.plan.section(section), record.plan.area(section)) else {
        return u64::MAX;
    };
    let capacities = area.pools.iter().map(|it| it.capacity);
    capacities.fold(tier.layout.capacity(), u32::min).into()
}
