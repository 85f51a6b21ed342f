//! The panel and the controls of one event. Its own waiting room admits buyers after its sale phases.

use api_types::events::SaleState;
use api_types::live::LiveSale;
use locale::format::fill;
use web::shop::format::number;

use super::chart::{Chart, Sales};
use super::controls::{Controls, MessageBox, Rate, Switch, Target};
use super::health::Strip;
use super::panel::Panel;
use super::queue::{Queue, Room};
use super::words::Times;
use crate::organizer::events::Sold;
use crate::organizer::form_state::FormState;
use crate::organizer::rate::suggest;
use crate::texts::{LiveTexts, OrganizerTexts};

/// The value of the field `room` while phases precede the waiting room.
const AFTER_PHASES: &str = "after_phases";

pub fn sells_in_phases(live: &LiveSale) -> bool {
    live.tour.as_ref().is_some_and(|it| it.sells_in_phases)
}

/// Whether the event has a waiting room that no phase without an end keeps closed.
pub fn has_own_room(live: &LiveSale) -> bool {
    live.queue.is_some() && live.phase_queues.iter().all(|it| it.ends_at.is_some())
}

/// Whether a phase was added since a form with this `room` was shown, so that its waiting room no longer admits the
/// buyers.
pub fn is_outdated(live: &LiveSale, room: &str) -> bool {
    room != AFTER_PHASES && !live.phase_queues.is_empty()
}

/// The controls for a member with the right `sale`.
pub fn controls(times: &Times<'_>, live: &LiveSale, path: String) -> Controls {
    let language = times.language;
    let (o, l) = (OrganizerTexts::of(language), LiveTexts::of(language));
    let (action, label) = match live.sale() {
        SaleState::Scheduled if !sells_in_phases(live) => ("open", o.open_sale),
        SaleState::Scheduled | SaleState::Open | SaleState::SoldOut => ("pause", o.pause_sale),
        SaleState::Paused => ("resume", o.resume_sale),
        SaleState::Closed | SaleState::Cancelled => return Controls::default(),
    };
    let is_after_phases = !live.phase_queues.is_empty();
    let room = if is_after_phases { AFTER_PHASES } else { "" }.to_owned();
    let target = Target { path, room };
    let queue = live.queue.as_ref().filter(|_| has_own_room(live));
    let mut switch = Switch::new(language, &target, action, label);
    match (action, queue) {
        ("open", _) => o.open_sale_question.clone_into(&mut switch.question),
        (_, Some(_)) => switch.more = l.pause_keeps_positions,
        (_, None) => switch.more = l.pause_keeps_seats,
    }
    let mut rate = queue.map(|it| Rate::of(language, it, live.served_per_minute));
    if let Some(rate) = &mut rate {
        let suggested = number(language, suggest(live.counts.capacity));
        rate.notes.push(fill(o.rate_suggested, &[&suggested]));
        rate.notes
            .extend(is_after_phases.then(|| l.opens_after_phases.to_owned()));
    }
    Controls {
        target,
        rate,
        switch: Some(switch),
        message: MessageBox::of(times, queue.filter(|_| !is_after_phases)),
    }
}

/// `refused` is empty, or a form that was not saved.
pub fn panel(times: &Times<'_>, live: &LiveSale, controls: Controls, refused: &FormState) -> Panel {
    let (language, counts) = (times.language, live.counts);
    let mut panel = Panel::new(language, controls, refused);
    let phase = live.phase_queues.first().map(|it| &it.queue);
    let queue = phase.or(live.queue.as_ref());
    let has_opened = match phase {
        Some(phase) => !matches!(&*phase.state, "lobby" | "drawing"),
        None => live.sale() != SaleState::Scheduled,
    };
    let health = live.health.as_ref().filter(|_| has_opened);
    panel.strip = health.map(|it| Strip::of(times, it));
    panel.queue = queue.map(|queue| {
        let room = Room {
            queue: Some(queue),
            registered: None,
            likely_served: live.likely_served,
            seats: Some([counts.available, counts.held]),
        };
        Queue::of(times, &room)
    });
    // A festival has a chart and counts of its own.
    if live.festival.is_none() {
        let limit = counts.capacity.saturating_sub(counts.blocked);
        let sales = Sales {
            steps: &live.over_time,
            sold: counts.sold,
            limit,
            limit_label: fill(LiveTexts::of(language).places, &[&number(language, limit)]),
            has_ended: !matches!(live.sale(), SaleState::Open | SaleState::Paused),
            sold_out: live.sold_out.as_ref(),
        };
        panel.chart = Some(Chart::of(times, sales));
        panel.sold = queue.is_none().then(|| Sold::of(language, counts));
    }
    panel
}
