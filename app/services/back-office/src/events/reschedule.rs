//! Times that follow when a change of an event moves its start or its days.
//!
//! A move to another day takes along all times in the event's details, except those that the request changes itself. A
//! delay within the day leaves them as they are, unless the start would pass one of them. At an event with days, it
//! corrects only the first day. If the time zone changes together with the start, these rules apply to local times.

use api_types::events::{About, Area, ChangeRequest, TimeKind};
use api_types::problem::Problem;
use catalogue::{Day, EventDetails, text};
use ledger::Timestamp;

use super::areas::days;
use super::shift::{Shift, same_clock};
use super::times::{is_of_area, visit_times};

/// The parts of a request that repeat times, and the details to which they apply. The details have the requested days.
pub(super) struct Rescheduled {
    pub about: Option<About>,
    pub areas: Vec<Area>,
    pub details: EventDetails,
}

/// Moves the times that the request leaves as they were.
///
/// # Errors
/// The requested days are not valid.
pub(super) fn follow_start(
    request: &ChangeRequest,
    before: &EventDetails,
    now: Timestamp,
) -> Result<Rescheduled, Problem> {
    let (mut about, mut areas) = (request.about.clone(), request.areas.clone());
    let mut details = before.clone();
    let mut requested = request.days.as_deref().map(days::read).transpose()?;
    let start = about.as_ref().and_then(|it| time(&it.starts_at));
    let start = start.filter(|at| Some(*at) != before.starts_at);
    let new_zone = about.as_ref().and_then(|it| it.time_zone.as_ref());
    let new_zone = new_zone.filter(|_| start.is_some() && requested.is_none());
    let zone = new_zone.unwrap_or(&before.time_zone).clone();
    let in_zone = |at| same_clock(at, &before.time_zone, &zone);
    let mut local = before.clone();
    local.time_zone.clone_from(&zone);
    visit_times(&mut local, |_, _, at| *at = in_zone(*at));
    let shift = match (local.days.first(), requested.as_deref(), start) {
        (None, ..) | (_, Some([]), _) => about.as_ref().and_then(|it| shift_of(it, &local)),
        (Some(_), Some(days), _) => shift_of_days(&local, days),
        (Some(_), None, None) => None,
        (Some(first), None, Some(start)) if is_correction(&local, first, start) => {
            let corrected = requested.insert(local.days.clone());
            corrected[0].starts_at = start;
            None
        }
        (Some(first), None, Some(start)) => Some(Shift::new(&local, first.starts_at, start)),
    };
    if shift.is_some() || zone != before.time_zone {
        visit_times(&mut details, |key, _, at| {
            let moved = in_zone(*at);
            let moved = shift.as_ref().map_or(moved, |it| it.apply(moved));
            // A tier or an area that has ended never opens again.
            if !is_of_area(key.kind) || *at > now || moved <= *at {
                *at = moved;
            }
        });
        follow_repeated(about.as_mut(), &mut areas, before, &details);
    }
    if let Some(days) = requested {
        days::replace(&mut details, days);
    }
    if let Some(about) = about.as_mut().filter(|_| !details.days.is_empty()) {
        yield_to_days(about, before, request.days.is_some());
    }
    Ok(Rescheduled { about, areas, details })
}

/// Whether a new start is another time of the first day.
fn is_correction(details: &EventDetails, first: &Day, start: Timestamp) -> bool {
    start < first.ends_at && !Shift::between(details, first.starts_at, start).is_to_another_day()
}

/// The shift of an event whose days all move, the first one to another date. `None` if the request adds, removes or
/// corrects days.
fn shift_of_days(before: &EventDetails, days: &[Day]) -> Option<Shift> {
    let named = |known: &Day| days.iter().find(|day| day.name == known.name);
    let stays = |known: &Day| match named(known) {
        Some(day) => day.starts_at == known.starts_at,
        None => days.iter().any(|day| day.starts_at == known.starts_at),
    };
    let first = before.days.first()?;
    let successor = named(first).or(days.first())?;
    let shift = Shift::between(before, first.starts_at, successor.starts_at);
    (shift.is_to_another_day() && !before.days.iter().any(stays)).then_some(shift)
}

/// The shift of an event without days; `None` if the other times stay.
fn shift_of(about: &About, before: &EventDetails) -> Option<Shift> {
    let (old, new) = (before.starts_at?, time(&about.starts_at)?);
    let shift = Shift::new(before, old, new);
    let mut passes_one = false;
    visit_times(&mut before.clone(), |key, _, at| {
        let counts = match key.kind {
            TimeKind::Starts | TimeKind::DayStarts | TimeKind::DayEnds => false,
            TimeKind::DoorsOpen => about.doors_at.is_none(),
            TimeKind::Ends => about.ends_at.is_none(),
            TimeKind::SaleEnds => about.sale_ends_at.is_none(),
            kind => !is_of_area(kind),
        };
        passes_one |= counts && (*at <= old) != (*at <= new);
    });
    (shift.is_to_another_day() || passes_one).then_some(shift)
}

/// `doors`, `after_sale` and areas are replaced as a whole, so a request repeats the times in them that it does not
/// change.
fn follow_repeated(about: Option<&mut About>, areas: &mut [Area], before: &EventDetails, after: &EventDetails) {
    let follow = |given: &mut Option<String>, [known, moved]: [Option<Timestamp>; 2]| {
        if known.is_some() && time(given) == known {
            *given = moved.map(text::time);
        }
    };
    for area in areas {
        let [known, moved] = [before, after].map(|it| it.area_named(area.name.trim()));
        let Some((known, moved)) = known.zip(moved) else {
            continue;
        };
        follow(&mut area.opens_at, [known.opens_at, moved.opens_at]);
        follow(&mut area.ends_at, [known.ends_at, moved.ends_at]);
        for tier in &mut area.tiers {
            let name = tier.name.as_deref().unwrap_or_default().trim();
            let mut pairs = known.tiers.iter().zip(&moved.tiers);
            if let Some((known, moved)) = pairs.find(|(known, _)| known.name == name) {
                follow(&mut tier.until, [known.until, moved.until]);
            }
        }
    }
    let Some(about) = about else {
        return;
    };
    if let Some(rules) = &mut about.after_sale {
        let ends = [before, after].map(|it| Some(it.after_sale.ends_at));
        follow(&mut rules.ends_at, ends);
        let ends = [before, after].map(|it| it.returns_end_at);
        follow(&mut rules.returns_end_at, ends);
    }
    for door in about.doors.iter_mut().flatten() {
        let mut pairs = before.doors.iter().zip(&after.doors);
        if let Some((known, moved)) = pairs.find(|(known, _)| known.name == door.name.trim()) {
            follow(&mut door.from, [known.from, moved.from]);
            follow(&mut door.until, [known.until, moved.until]);
        }
    }
}

/// Drops the start, doors and end that a request only repeats, because they follow from the days.
fn yield_to_days(about: &mut About, before: &EventDetails, has_days: bool) {
    for (given, known) in [
        (&mut about.starts_at, before.starts_at),
        (&mut about.doors_at, before.doors_at),
        (&mut about.ends_at, before.ends_at),
    ] {
        if known.is_some() && time(given) == known {
            *given = None;
        }
    }
    // A requested door time is still compared with the requested start.
    if has_days && about.doors_at.is_none() && time(&about.starts_at).is_some() {
        about.starts_at = None;
    }
}

/// `None` also for an invalid time, which the validation of its field refuses.
fn time(given: &Option<String>) -> Option<Timestamp> {
    given.as_deref().and_then(text::parse_time)
}
