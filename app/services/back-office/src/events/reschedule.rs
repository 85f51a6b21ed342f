//! Times that follow the beginning of a rescheduled event.
//!
//! The doors, the end of the event, the ends of its sale, of transfers and of returns, the times of single doors, and the release times
//! of blocked seats keep their distance to the beginning. A delay within the day leaves them as they are, unless the beginning would pass
//! one of them.

use api_types::events::About;
use catalogue::{EventDetails, text};
use ledger::Timestamp;

use super::shift::Shift;

/// The change `about` and the details to which it applies, both with the times moved that the change leaves as they were.
pub(super) fn follow_start(about: &About, before: &EventDetails) -> (About, EventDetails) {
    let mut about = about.clone();
    let Some(shift) = shift_of(&about, before) else {
        return (about, before.clone());
    };
    // `doors` and `after_sale` are replaced as a whole, so a request repeats the times in them that it does not change.
    let follow = |given: &mut Option<String>, known: Option<Timestamp>| {
        if let Some(known) = known.filter(|known| time(given) == Some(*known)) {
            *given = Some(text::time(shift.apply(known)));
        }
    };
    if let Some(rules) = &mut about.after_sale {
        follow(&mut rules.ends_at, end_of_rules(before));
        follow(&mut rules.returns_end_at, before.returns_end_at);
    }
    for door in about.doors.iter_mut().flatten() {
        let mut known = before.doors.iter();
        if let Some(known) = known.find(|known| known.name == door.name.trim()) {
            follow(&mut door.from, known.from);
            follow(&mut door.until, known.until);
        }
    }
    (about, shift.details(before))
}

/// `None` if the other times stay.
fn shift_of(about: &About, before: &EventDetails) -> Option<Shift> {
    let (old, new) = (before.starts_at?, time(&about.starts_at)?);
    let shift = Shift::new(before, old, new);
    let own = [
        before.doors_at.filter(|_| about.doors_at.is_none()),
        before.ends_at.filter(|_| about.ends_at.is_none()),
        before.sale_ends_at.filter(|_| about.sale_ends_at.is_none()),
        before.returns_end_at,
        end_of_rules(before),
    ];
    let of_doors = before.doors.iter().flat_map(|door| [door.from, door.until]);
    let earlier = before.earlier_deadlines.iter().map(|it| it.end);
    let releases = before.blocks.iter().map(|it| it.release_at);
    let times = own.into_iter().chain(of_doors).chain(earlier);
    let mut times = times.chain(releases).flatten();
    let passes_one = times.any(|at| (at <= old) != (at <= new));
    (shift.is_to_another_day() || passes_one).then_some(shift)
}

fn end_of_rules(details: &EventDetails) -> Option<Timestamp> {
    Some(details.after_sale.ends_at).filter(|at| *at > Timestamp(0))
}

/// `None` also for an invalid time, which [`About::apply`] refuses.
fn time(given: &Option<String>) -> Option<Timestamp> {
    given.as_deref().and_then(text::parse_time)
}
