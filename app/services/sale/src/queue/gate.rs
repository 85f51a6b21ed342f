//! The check that the waiting room has admitted a buyer who wants to hold seats. The queue token must belong to the
//! buyer and be verified. Its roster entry must not have been lost in a rollback. The local replica must show that its
//! position has been admitted.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::keys::queue_token::QueueTicket;
use catalogue::{EventRecord, text};
use ledger::command::QueuePass;
use ledger::events::ALL_PERCENT;
use ledger::limits::PASS_DURATION_MS;
use ledger::queue::RoomView;
use ledger::{BuyerId, EventId};
use probes::planted;

use super::position::{Position, Turn, check_entry};

/// Permission to hold seats, granted to a buyer after admission from the waiting room.
#[derive(Clone, Copy)]
pub(crate) struct Admitted {
    pub(crate) pass: QueuePass,
    /// The percentage up to which the buyer's phase may fill each section.
    pub(crate) ceiling_percent: u8,
}

/// Checks a buyer's queue token, and returns the queue pass with which they may hold seats. `None` if no queue pass is
/// needed, because the event has no waiting room and does not sell in phases.
pub(crate) fn check_pass(
    context: &SaleContext,
    record: &EventRecord,
    buyer: BuyerId,
    token: Option<&str>,
) -> Result<Option<Admitted>, Problem> {
    let now = context.backend.now();
    if record.plan.rules.queue.is_none() && now >= record.plan.rules.phases_until() {
        return Ok(None);
    }
    let token = token.ok_or_else(|| {
        let detail = if now < record.plan.rules.phases_until() {
            "this event sells in phases; join one of them"
        } else {
            "this event has a waiting room"
        };
        Problem::new(Code::PASS_REQUIRED, detail).at("queue_token")
    })?;
    let invalid = |why: &'static str| Problem::new(Code::QUEUE_TOKEN_INVALID, why).at("queue_token");
    let ticket = context
        .queue_tokens
        .verify(token)
        .ok_or_else(|| invalid("this is not a valid queue token"))?;
    let phase = if ticket.event == record.plan.event {
        None
    } else {
        Some(phase_of(context, record, ticket.event)?.ok_or_else(|| invalid("this token is for another event"))?)
    };
    let room = phase.as_deref().unwrap_or(record);
    let rules = &room.plan.rules;
    if ticket.buyer != buyer {
        return Err(invalid("this token belongs to another buyer"));
    }
    let ticket = if ticket.is_verified || planted!(UnverifiedTokenAdmits) {
        QueueTicket {
            is_verified: true,
            ..ticket
        }
    } else {
        return Err(invalid("this token is of an unverified join; join again"));
    };
    if rules.has_phase_ended(now) && !planted!(EndedPhaseAdmits) {
        return Err(Problem::new(Code::PASS_EXPIRED, "the phase of this token has ended"));
    }
    let locate = |room: RoomView<'_>| {
        check_entry(room, &ticket).map(|()| (Position::of(room, rules, &ticket, now), room.is_stopped()))
    };
    let position = match context.read_room(room, locate)? {
        // An old replica may lack the rollback after which the entry was made, or the end of a pause, which would
        // prolong every turn.
        (Some(Err(_) | Ok((_, true))), _) => context.read_current_room(room, locate)?,
        (position, _) => position,
    };
    let position = position.transpose().map_err(|it| it.at("queue_token"))?;
    let position = position.map(|(position, _)| position);
    let until = match position.map_or(Turn::Ahead, |position| position.turn(now)) {
        Turn::Until(until) => until,
        Turn::Again => now.plus_ms(PASS_DURATION_MS),
        Turn::Ahead if position.is_some_and(|it| it.has_lost) => {
            return Err(Problem::new(Code::NOT_SELECTED, "your position is behind the winners"));
        }
        Turn::Ahead => {
            let detail = "your position has not been admitted yet";
            return Err(Problem::new(Code::NOT_ADMITTED_YET, detail).retry_after_s(2));
        }
        Turn::Ended(until) => {
            let detail = "your turn has ended; you can choose again when nobody waits";
            return Err(Problem::new(Code::PASS_EXPIRED, detail).with("ended_at", text::time(until)));
        }
    };
    let pass = QueuePass {
        index: QueuePass::index_in(rules.phase().map_or(0, |it| it.number), ticket.entry.index),
        until,
        nobody_waits: position.is_some_and(|position| position.nobody_waits) || planted!(TurnsNeverEnd),
    };
    let ceiling_percent = rules.phase().map_or(ALL_PERCENT, |it| it.ceiling_percent);
    Ok(Some(Admitted { pass, ceiling_percent }))
}

/// Looks up the sale phase `id`; `None` unless it belongs to the same tour as the event `night`.
fn phase_of(context: &SaleContext, night: &EventRecord, id: EventId) -> Result<Option<Arc<EventRecord>>, Problem> {
    if night.plan.rules.tour.is_none() {
        return Ok(None);
    }
    let found = context.backend.event(id);
    if found.is_none() {
        // A front may lack the view.
        context.core()?;
    }
    Ok(found.filter(|it| it.plan.is_phase() && it.plan.tour_id() == night.plan.tour_id()))
}
