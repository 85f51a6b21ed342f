//! The waiting rooms that admit an event's buyers: those of its sale phases, and afterwards its own.

use api_types::client::calls;
use api_types::events::SaleRequest;
use api_types::live::{LiveSale, PhaseQueueView};
use api_types::phases::PhaseChange;
use locale::format::fill;
use web::shop::{Failure, Visitor};

use super::words::{Clock, waiting_room};
use crate::organizer::form_state::FormState;
use crate::organizer::limits::{RATE_MAX, count};
use crate::texts::{LiveTexts, OrganizerTexts};

/// The value of the field `room` for the event's own waiting room while phases precede it.
const AFTER_PHASES: &str = "after_phases";

pub struct Room {
    /// The value of the form's field `room`: a phase's id, [`AFTER_PHASES`], or empty.
    pub key: String,
    pub is_phase: bool,
    pub title: String,
    pub state: String,
    /// The form for the admission rate.
    pub input: FormState,
}

impl Room {
    /// In the order in which they open. The event's own room is left out if a phase without an end keeps it closed.
    pub fn all(clock: &Clock<'_>, live: &LiveSale, own_title: &str) -> Vec<Self> {
        let l = LiveTexts::of(clock.language);
        let form = |rate: u32| {
            let mut input = FormState::default();
            input.set("rate", rate.to_string());
            input
        };
        let of_phase = |phase: &PhaseQueueView| Self {
            key: phase.phase_id.clone(),
            is_phase: true,
            title: fill(l.room_of_phase, &[&phase.name]),
            // One night's sell-out time says nothing about a tour.
            state: waiting_room(clock, &phase.queue, None),
            input: form(phase.queue.admit_per_minute),
        };
        let mut rooms: Vec<Self> = live.phase_queues.iter().map(of_phase).collect();
        let will_open = live.phase_queues.iter().all(|it| it.ends_at.is_some());
        if let Some(queue) = live.queue.as_ref().filter(|_| will_open) {
            let (key, title, state) = match rooms.is_empty() {
                true => (
                    "",
                    own_title,
                    waiting_room(clock, queue, live.sold_out.as_ref()),
                ),
                false => (
                    AFTER_PHASES,
                    l.room_after_phases,
                    l.opens_after_phases.to_owned(),
                ),
            };
            rooms.push(Self {
                key: key.to_owned(),
                is_phase: false,
                title: title.to_owned(),
                state,
                input: form(queue.admit_per_minute),
            });
        }
        rooms
    }
}

/// The result of a form with a rate.
pub enum RateChange {
    Saved,
    /// The reason is noted at the form's field.
    Refused,
    /// A phase has ended or was added since the form was shown, so its waiting room does not admit the buyers.
    Outdated,
}

/// Sets the rate of the waiting room that the form names.
pub async fn set_rate(
    visitor: &Visitor,
    live: &LiveSale,
    input: &mut FormState,
) -> Result<RateChange, Failure> {
    let (id, key) = (&live.event_id, input.get("room"));
    let phase = live.phase_queues.iter().find(|it| it.phase_id == key);
    let is_own = key == AFTER_PHASES || key.is_empty() && live.phase_queues.is_empty();
    if phase.is_none() && !is_own {
        return Ok(RateChange::Outdated);
    }
    let o = OrganizerTexts::of(visitor.language);
    let rate = count(o, input, "rate", RATE_MAX);
    let Some(rate) = rate.and_then(|rate| u32::try_from(rate).ok()) else {
        input.refuse("rate", o.no_number);
        return Ok(RateChange::Refused);
    };
    let caller = visitor.person()?;
    let saved = if let Some(phase) = phase {
        let change = PhaseChange {
            admit_per_minute: Some(rate),
            ..PhaseChange::default()
        };
        let call = calls::phase_change(id, &phase.number.to_string(), &change);
        caller.send(call).await.map(drop)
    } else {
        let change = SaleRequest {
            admit_per_minute: Some(rate),
            ..SaleRequest::default()
        };
        caller.send(calls::sale_change(id, &change)).await.map(drop)
    };
    match saved {
        Ok(()) => Ok(RateChange::Saved),
        Err(refusal) if refusal.text("field") == Some("admit_per_minute") => {
            input.refuse("rate", o.rate_high);
            Ok(RateChange::Refused)
        }
        Err(refusal) => Err(refusal.into()),
    }
}
