//! The panel and the controls of a tour: those of the selected phase, and after all phases those of the whole tour.

use api_types::events::SaleState;
use api_types::tour_live::{LivePhase, LiveTour};
use api_types::tours::PhaseState;
use locale::format::fill;
use web::shop::format::number;

use crate::organizer::form_state::FormState;
use crate::organizer::live::chart::{Chart, Sales};
use crate::organizer::live::controls::{Controls, MessageBox, Rate, Switch, Target};
use crate::organizer::live::health::Strip;
use crate::organizer::live::panel::Panel;
use crate::organizer::live::queue::{Queue, Room};
use crate::organizer::live::words::Times;
use crate::texts::TourLiveTexts;

fn has_no_phase_left(tour: &LiveTour) -> bool {
    (tour.phases.iter()).all(|it| it.phase.state == PhaseState::Ended)
}

fn has_night(tour: &LiveTour, state: SaleState) -> bool {
    tour.nights.iter().any(|it| it.night.sale() == state)
}

/// Whether the page shows the sale that is running now, to which the tour's health belongs.
pub fn is_running(tour: &LiveTour, selected: Option<&LivePhase>) -> bool {
    if has_no_phase_left(tour) {
        return has_night(tour, SaleState::Open) || has_night(tour, SaleState::Paused);
    }
    // Times of the API can be compared as texts.
    selected.is_some_and(|it| it.phase.opens_at <= tour.at && it.phase.state != PhaseState::Ended)
}

/// Whether the running sale stands still, because its phase or every night is paused.
pub fn is_paused(tour: &LiveTour, selected: Option<&LivePhase>) -> bool {
    let selling = [SaleState::Scheduled, SaleState::Open, SaleState::SoldOut];
    let are_nights_paused = has_night(tour, SaleState::Paused) && !selling.into_iter().any(|it| has_night(tour, it));
    is_running(tour, selected) && (are_nights_paused || selected.is_some_and(|it| it.phase.state == PhaseState::Paused))
}

/// The controls for a member with the right `sale` for all nights.
pub fn controls(times: &Times<'_>, tour: &LiveTour, selected: Option<&LivePhase>, path: String) -> Controls {
    let (language, u) = (times.language, TourLiveTexts::of(times.language));
    let switch = |target: &Target, is_paused, [pause, resume]: [&'static str; 2], question| {
        let (action, label, question) = if is_paused {
            ("resume", resume, String::new())
        } else {
            ("pause", pause, question)
        };
        let mut switch = Switch::new(language, target, action, label);
        (switch.question, switch.more) = (question, u.pause_more);
        switch
    };
    if let Some(live) = selected.filter(|it| it.phase.state != PhaseState::Ended) {
        let (phase, queue) = (&live.phase, live.queue.as_ref());
        let (room, is_paused) = (phase.phase_id.clone(), phase.state == PhaseState::Paused);
        let (target, question) = (Target { path, room }, fill(u.pause_question, &[&phase.name]));
        return Controls {
            rate: queue.map(|it| Rate::of(language, it, tour.served_per_minute)),
            switch: Some(switch(&target, is_paused, [u.pause, u.resume], question)),
            message: MessageBox::of(times, queue),
            target,
        };
    }
    if !has_no_phase_left(tour) {
        return Controls::default();
    }
    let (room, question) = (String::new(), u.pause_tour_question.to_owned());
    let (target, is_paused) = (Target { path, room }, !has_night(tour, SaleState::Open));
    let labels = [u.pause_tour, u.resume_tour];
    Controls {
        rate: None,
        switch: is_running(tour, selected).then(|| switch(&target, is_paused, labels, question)),
        message: MessageBox::of(times, tour.nights.iter().flat_map(|it| &it.queue)),
        target,
    }
}

/// `refused` is empty, or a form that was not saved.
pub fn panel(
    times: &Times<'_>,
    tour: &LiveTour,
    selected: Option<&LivePhase>,
    controls: Controls,
    refused: &FormState,
) -> Panel {
    let (language, u) = (times.language, TourLiveTexts::of(times.language));
    let mut panel = Panel::new(language, controls, refused);
    let health = tour.health.as_ref().filter(|_| is_running(tour, selected));
    panel.strip = health.map(|it| Strip::of(times, it));
    let Some(live) = selected else {
        return panel;
    };
    let (sold, has_ended) = (live.sold.iter().sum(), live.phase.state == PhaseState::Ended);
    let seats @ [available, reserved] = [super::available(live), super::reserved(tour, live)];
    let limit = sold + reserved + available;
    let limit_label = if has_ended { u.sold_in_phase } else { u.limit };
    let sales = Sales {
        steps: &live.over_time,
        sold,
        limit,
        limit_label: fill(limit_label, &[&number(language, limit)]),
        has_ended,
        sold_out: live.sold_out.as_ref(),
    };
    let is_selling = matches!(live.phase.state, PhaseState::Open | PhaseState::Paused);
    let room = Room {
        queue: live.queue.as_ref(),
        registered: (!is_selling).then_some(live.registered),
        likely_served: live.likely_served,
        seats: (!has_ended).then_some(seats),
    };
    panel.chart = Some(Chart::of(times, sales));
    panel.queue = Some(Queue::of(times, &room));
    panel
}
