//! The people in a waiting room, by their prospects.

use api_types::live::LiveQueueView;
use locale::format::fill;
use web::shop::format::number;

use super::bar::Bar;
use super::words::Times;
use crate::texts::{LiveTexts, TimelineTexts, TourLiveTexts};

pub struct Queue {
    /// The large number, and what it counts.
    pub count: String,
    pub counted: String,
    pub bar: Bar,
    /// The class of its part of the bar, the label and the number of each group of people.
    pub groups: Vec<(&'static str, &'static str, String)>,
    /// Sentences about the seats, and about the time at which the queue will be empty.
    pub notes: Vec<String>,
}

/// The figures of a waiting room.
pub struct Room<'a> {
    pub queue: Option<&'a LiveQueueView>,
    /// The people who have joined a phase that is not selling; otherwise `None`.
    pub registered: Option<u64>,
    pub likely_served: Option<u64>,
    /// Available and reserved seats; `None` after the end.
    pub seats: Option<[u64; 2]>,
}

/// The headline of a paused sale with these waiting rooms.
pub fn paused<'a>(times: &Times<'_>, queues: impl IntoIterator<Item = &'a LiveQueueView>) -> String {
    let l = LiveTexts::of(times.language);
    match queues.into_iter().map(|it| it.waiting).sum::<u64>() {
        0 => l.paused.to_owned(),
        waiting => fill(l.paused_waiting, &[&number(times.language, waiting)]),
    }
}

impl Queue {
    pub fn of(times: &Times<'_>, room: &Room<'_>) -> Self {
        let language = times.language;
        let (t, u) = (TimelineTexts::of(language), TourLiveTexts::of(language));
        let (waiting, admitted) = room.queue.map_or((0, 0), |it| (it.waiting, it.admitted));
        let mut groups = vec![("admitted", t.admitted, admitted, false)];
        match (room.likely_served, room.registered) {
            (Some(likely), _) => {
                let is_estimate = 0 < likely && likely < waiting;
                groups.push(("likely", u.likely, likely, is_estimate));
                groups.push(("late", u.maybe_late, waiting.saturating_sub(likely), is_estimate));
            }
            (None, None) => groups.push(("late", t.waiting, waiting, false)),
            (None, Some(registered)) => {
                let others = registered.saturating_sub(admitted);
                groups.push(("late", u.not_admitted, others, false));
            }
        }
        let (count, counted) = match room.registered {
            Some(registered) => (registered, u.people_registered),
            None => (waiting, u.people_waiting),
        };
        let people = groups.iter().map(|it| it.2).sum();
        let shown = |count, is_estimate| {
            let count = number(language, count);
            if is_estimate { fill(u.about, &[&count]) } else { count }
        };
        let seats = room.seats.map(|seats| {
            let [available, reserved] = seats.map(|it| number(language, it));
            fill(u.seats, &[&available, &reserved])
        });
        // The queue does not move after the last ticket.
        let empty = room.queue.filter(|_| room.likely_served == Some(waiting));
        let empty = empty.and_then(|it| it.empty.as_ref());
        let empty = empty.map(|it| times.span(LiveTexts::of(language).empty_between, it));
        Self {
            count: number(language, count),
            counted: fill(counted, &[&count.to_string()]),
            bar: Bar::new(people, groups.iter().map(|it| (it.0, it.2)), None),
            groups: groups
                .into_iter()
                .map(|(class, label, count, is_estimate)| (class, label, shown(count, is_estimate)))
                .collect(),
            notes: seats.into_iter().chain(empty).collect(),
        }
    }
}
