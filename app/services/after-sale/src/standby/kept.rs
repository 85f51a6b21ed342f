//! Sections whose available seats are kept for the waiting list, so that reloading the page does not get them.
//!
//! That is a rule of the event, which the ledger follows. It changes as rarely as possible, because each change is an entry in the log of
//! the shard: a section in which nothing is free stays as it is.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::read_people;
use catalogue::{CatalogueCommand, CatalogueRejection, EventRecord};
use ledger::SectionNo;
use ledger::events::{Area, Audience, EventRules};
use people::StandbyWish;

use super::{fitting, terms};

/// Brings the event's rules in line with what people wait for.
pub(crate) async fn keep_seats(context: &Context, record: &EventRecord) -> Result<(), Problem> {
    let (event, now) = (record.plan.event, context.backend.now());
    let wishes = read_people(&*context.backend, |people, _| {
        let list = people.standby_list(event);
        let list = list.filter(|list| terms::is_open(record, list.rules, now));
        let wishes = list.into_iter().flat_map(|list| list.wishes());
        wishes
            .map(|(wish, _)| wish.clone())
            .collect::<Vec<StandbyWish>>()
    });
    let free = fitting::available(context, record)?;
    let known = &record.plan.rules.standby_sections;
    let is_wanted = |section: &SectionNo| {
        wishes
            .iter()
            .any(|it| fitting::accepts(record, it, *section))
    };
    let wanted: BTreeSet<SectionNo> = fitting::public_sections(record).filter(is_wanted).collect();
    let areas = wanted.iter().filter_map(|it| record.plan.area(*it));
    let pools: BTreeSet<u16> = areas.flat_map(|it| &it.pools).map(|it| it.number).collect();
    // Another member of a pool would sell the same place.
    let shares_places = |area: &Area| {
        matches!(area.audience, Audience::Public | Audience::Code)
            && area.pools.iter().any(|it| pools.contains(&it.number))
    };
    let is_kept = |section: &SectionNo| {
        wanted.contains(section)
            || record.plan.area(*section).is_some_and(shares_places)
            || (known.contains(section) && !free.contains_key(section))
    };
    let all = (0..).map(SectionNo).take(record.plan.sections.len());
    let standby_sections: Vec<SectionNo> = all.filter(is_kept).collect();
    if standby_sections == *known {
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
