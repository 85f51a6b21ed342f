//! Sections whose available seats are kept for the waiting list, so that reloading the page does not get them.
//!
//! That is a rule of the event, which the ledger follows. It changes as rarely as possible, because each change is an entry in the log of
//! the shard: a section in which nothing is free stays as it is.

use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::read_people;
use catalogue::{CatalogueCommand, CatalogueRejection, EventRecord};
use ledger::SectionNo;
use ledger::events::EventRules;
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
    let is_kept = |section: &SectionNo| {
        wishes.iter().any(|wish| wish.accepts(*section))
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
