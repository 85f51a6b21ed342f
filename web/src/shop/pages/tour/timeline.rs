//! The sale dates of a tour: its phases, and then the nights' own sale.

use api_types::events::EventView;
use api_types::tours::{PhaseState, PhaseView, TourView};
use askama::Template;
use locale::format::LocalTime;

use super::nights::upcoming;
use super::sale::{Sale, first_own_sale};
use crate::shop::Visitor;
use crate::shop::pages::phases::{button, has_passed, is_closed_ballot, room_path, terms, this_year, venue_time};
use crate::shop::texts::fill;
use crate::texts::{PageTexts, TourTexts};

#[derive(Template)]
#[template(path = "shop/tour_timeline.html")]
pub struct Timeline {
    r: &'static TourTexts,
    /// Empty if each time names its zone.
    zone: String,
    lines: Vec<Line>,
    /// Whether a waiting room will be drawn at its opening.
    has_draw: bool,
}

struct Line {
    /// Class of the mark: `ended`, `now` or `coming`.
    stage: &'static str,
    name: String,
    when: String,
    note: String,
    /// Paths and texts.
    links: Vec<(String, &'static str)>,
}

/// Writes times as the clock at a night's venue shows them.
struct Clock<'a> {
    visitor: &'a Visitor,
    night: &'a EventView,
    names_zone: bool,
}

impl Clock<'_> {
    /// `at` is an RFC 3339 time.
    fn time(&self, at: &str) -> String {
        let time = venue_time(self.night, at);
        let text = time.short(self.visitor.language, this_year(self.visitor, self.night));
        if self.names_zone { time.with_zone(text) } else { text }
    }
}

impl Timeline {
    /// Times are those at the venue of `first`. The link into `main` is left to the page's main action.
    pub fn of(visitor: &Visitor, first: &EventView, tour: &TourView, main: Sale) -> Self {
        let (r, now) = (TourTexts::of(visitor.language), visitor.shop.now());
        let zone = common_zone(visitor, first, tour);
        let clock = Clock {
            visitor,
            night: first,
            names_zone: zone.is_none(),
        };
        let mut lines = Vec::new();
        if !matches!(main, Sale::None(_)) && !tour.phases.is_empty() {
            let line = |phase| Line::of_phase(&clock, phase, main.is_phase(phase));
            lines.extend(tour.phases.iter().map(line));
            lines.extend(Line::of_own_sale(&clock, tour, main));
        }
        let is_drawn_later =
            |it: &PhaseView| it.state != PhaseState::Ended && it.ballot.is_none() && !has_passed(&it.opens_at, now);
        Self {
            r,
            zone: zone.map_or(String::new(), |zone| fill(r.times_in, &[&zone])),
            lines,
            has_draw: tour.phases.iter().any(is_drawn_later),
        }
    }
}

/// The name of the zone of all coming times. `None` if there is none, or if the clocks change between them.
fn common_zone(visitor: &Visitor, first: &EventView, tour: &TourView) -> Option<String> {
    let phases = tour.phases.iter();
    let phases = phases.filter(|it| it.state != PhaseState::Ended);
    let times = phases.flat_map(|it| {
        let closes_at = it.ballot.as_ref().map(|it| it.closes_at.as_str());
        [closes_at, Some(it.opens_at.as_str()), it.ends_at.as_deref()]
    });
    let times = times.chain([first_own_sale(tour).map(|(_, at)| at)]).flatten();
    let coming = times.filter(|at| !has_passed(at, visitor.shop.now()));
    let name = |time: LocalTime| time.with_zone(String::new()).trim().to_owned();
    let mut zones = coming.map(|at| name(venue_time(first, at)));
    let zone = zones.next().filter(|it| !it.is_empty())?;
    zones.all(|it| it == zone).then_some(zone)
}

impl Line {
    fn of_phase(clock: &Clock, phase: &PhaseView, is_main: bool) -> Self {
        let visitor = clock.visitor;
        let (language, now) = (visitor.language, visitor.shop.now());
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let mut line = Self {
            stage: "ended",
            name: phase.name.clone(),
            when: r.ended.to_owned(),
            note: String::new(),
            links: Vec::new(),
        };
        if phase.state == PhaseState::Ended {
            return line;
        }
        let has_opened = has_passed(&phase.opens_at, now);
        (line.stage, line.when) = match phase.state {
            PhaseState::Paused if has_opened => ("now", t.paused.to_owned()),
            _ if has_opened => ("now", r.now.to_owned()),
            _ => ("coming", clock.time(&phase.opens_at)),
        };
        let mut note = vec![terms(language, phase)];
        let path = format!("/e/{}", phase.phase_id);
        if !is_main {
            line.links.push((room_path(phase), button(visitor, phase)));
        }
        if let Some(ballot) = phase.ballot.as_ref().filter(|_| !is_closed_ballot(phase, now)) {
            note.push(fill(r.register_by, &[&clock.time(&ballot.closes_at)]));
            let closing = format!("{path}/closing.ics");
            line.links.push((closing, r.closing_to_calendar));
        } else if !has_opened {
            let opening = format!("{path}/opening.ics");
            line.links.push((opening, t.to_calendar));
        }
        // The main action says when an open sale ends.
        let ends_at = phase.ends_at.as_deref().filter(|_| !(is_main && has_opened));
        note.extend(ends_at.map(|at| fill(r.ends_at, &[&clock.time(at)])));
        Self {
            note: note.join(" "),
            ..line
        }
    }

    /// `None` if the phases last until the nights begin.
    fn of_own_sale(clock: &Clock, tour: &TourView, main: Sale) -> Option<Self> {
        let (language, now) = (clock.visitor.language, clock.visitor.shop.now());
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let is_single = upcoming(tour, now).count() == 1;
        let mut line = Self {
            stage: "now",
            name: r.general_sale.to_owned(),
            when: r.now.to_owned(),
            note: if is_single {
                r.for_everybody.to_owned()
            } else {
                format!("{} {}", r.for_everybody, r.own_sales)
            },
            links: Vec::new(),
        };
        if matches!(main, Sale::Own) {
            return Some(line);
        }
        let (night, at) = first_own_sale(tour)?;
        let path = format!("/e/{}", night.event_id);
        if is_single && clock.night.queue.is_some() {
            line.links.push((format!("{path}/queue"), t.join_queue));
        }
        let opening = format!("{path}/opening.ics");
        line.links.push((opening, t.to_calendar));
        Some(Self {
            stage: "coming",
            when: clock.time(at),
            ..line
        })
    }
}
