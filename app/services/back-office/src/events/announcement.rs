//! The differences of a changed event about which ticket holders get an email, and the earlier values that it states.

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::{ChangeDetails, Day, EarlierFacts, EventDetails, EventRecord, version};
use ledger::Timestamp;
use sale::events::about::place_line;
use sale::receipts::facts;

use super::production;
use super::shift::same_clock;

/// The change from `record` to this name, venue and details; `None` if they do not differ.
///
/// # Errors
/// The event's production already has the new date.
pub(crate) fn announced_change(
    context: &Context,
    record: &EventRecord,
    name: String,
    venue: String,
    mut details: EventDetails,
) -> Result<Option<ChangeDetails>, Problem> {
    let before = &record.details;
    let has_other_start = details.starts_at != before.starts_at;
    if has_other_start {
        production::check_date(context, record.plan.event, &venue, &details)?;
    }
    let has_moved = |day: &Day| {
        let mut known = before.days.iter();
        known.any(|it| it.name == day.name && it.starts_at != day.starts_at)
    };
    let stays = |day: &Day| before.days.iter().any(|it| it.starts_at == day.starts_at);
    let has_moved_day = details.days.iter().any(has_moved);
    // A day that is added before the first one changes the start and the doors, but no ticket.
    let keeps_days = has_other_start && !has_moved_day && details.days.iter().any(stays);
    // In another time zone, the same instant can be another time than the one on the tickets.
    let reads_otherwise = |at| same_clock(at, &before.time_zone, &details.time_zone) != at;
    let is_new = |old: Option<Timestamp>, new| (old != new || old.is_some_and(reads_otherwise)) && !keeps_days;
    let has_new_start = is_new(before.starts_at, details.starts_at);
    let has_new_doors = is_new(before.doors_at, details.doors_at);
    if has_new_start {
        details.previous_starts_at = before.starts_at;
    }
    if has_new_doors {
        details.previous_doors_at = before.doors_at;
    }
    if details.time_zone != before.time_zone {
        // Previous times are shown in the present zone, and have to read as they do on earlier tickets.
        for (previous, present) in [
            (&mut details.previous_starts_at, details.starts_at),
            (&mut details.previous_doors_at, details.doors_at),
        ] {
            let shown = previous.map(|at| same_clock(at, &before.time_zone, &details.time_zone));
            *previous = shown.filter(|_| shown != present);
        }
    }
    if name != record.name {
        details.previous_name.clone_from(&record.name);
    }
    let place = place_line([&record.venue, &before.address, &before.town].map(Some));
    if place_line([&venue, &details.address, &details.town].map(Some)) != place {
        details.previous_place.clone_from(&place);
    }
    facts::keep(context, record, &name, &venue, &mut details)?;
    let changed = [
        ("name", name != record.name),
        ("venue", venue != record.venue),
        ("town", details.town != before.town),
        ("address", details.address != before.address),
        ("starts_at", has_new_start),
        ("doors_at", has_new_doors),
        ("days", has_moved_day && !has_other_start),
    ];
    let changed = changed.into_iter().filter(|(_, differs)| *differs);
    let changed: Vec<String> = changed.map(|(field, _)| field.to_owned()).collect();
    if changed.is_empty() && details == *before {
        return Ok(None);
    }
    let is_announced = !changed.is_empty();
    if is_announced {
        details.changed = changed;
        details.change_reason.clear();
    }
    let cluster_version = read_catalogue(&*context.backend, |it| it.version());
    if is_announced && cluster_version >= version::EARLIER_FACTS {
        details.keep_earlier_facts(EarlierFacts {
            until: context.backend.now(),
            name: record.name.clone(),
            place,
            starts_at: before.starts_at,
            doors_at: before.doors_at,
            time_zone: before.time_zone.clone(),
            days: before.days.clone(),
        });
    }
    Ok(Some(ChangeDetails {
        event: record.plan.event,
        expected: record.plan.version,
        name,
        venue,
        details,
        is_announced,
    }))
}
