//! The public state of a waiting room. It is the same for all clients and cacheable for a second, so that a CDN can
//! answer most polls and pages can compute the buyer's position themselves.

use api_types::problem::{Code, Problem};
use api_types::queue::{QueueDocument, QueueSale};
use base::SaleContext;
use catalogue::{EventRecord, text};
use ledger::events::{Area, NEVER, Sale};
use ledger::queue::WaitingRoomState;
use ledger::{SectionNo, Timestamp};

use super::published::draw_document;

/// The waiting room's state as it is shown to buyers. An event is shown as sold out if all of its available seats are
/// kept for the waiting list. A ticket lottery (ballot) that has been drawn keeps the state `Lobby` until its sale
/// opens.
pub(super) fn shown_state(record: &EventRecord, state: WaitingRoomState, now: Timestamp) -> WaitingRoomState {
    let rules = &record.plan.rules;
    let public = |section: &SectionNo| record.plan.area(*section).is_none_or(Area::is_public_admission);
    let all = (0..).map(SectionNo).take(record.plan.sections.len());
    let kept = rules.standby_sections.iter().copied().filter(public).count();
    let are_all_kept = kept > 0 && kept == all.filter(public).count();
    match state {
        _ if rules.has_phase_ended(now) => WaitingRoomState::Closed,
        WaitingRoomState::Open | WaitingRoomState::SoldOut if rules.ballot().is_some() && now < rules.opens_at => {
            WaitingRoomState::Lobby
        }
        WaitingRoomState::Open | WaitingRoomState::Paused if are_all_kept => WaitingRoomState::SoldOut,
        other => other,
    }
}

/// `state` is the shown one, and `available` the waiting room's count.
pub(super) fn sale(record: &EventRecord, state: WaitingRoomState, available: u64) -> QueueSale {
    let rules = &record.plan.rules;
    let opens_at = match rules.sale {
        // A night that was opened early waits only for the phases.
        Sale::Open if rules.phases_until() > Timestamp(0) => rules.phases_until(),
        _ => rules.opens_at.max(rules.phases_until()),
    };
    QueueSale {
        is_paused: state == WaitingRoomState::Paused,
        // The count includes seats that are kept for the waiting list.
        has_tickets: available > 0 && rules.standby_sections.is_empty(),
        opens_at: (opens_at < NEVER).then(|| text::time(opens_at)),
        message: record.details.room_message.as_ref().map(Into::into),
    }
}

pub fn state_name(state: WaitingRoomState) -> &'static str {
    match state {
        WaitingRoomState::Lobby => "lobby",
        WaitingRoomState::Drawing => "drawing",
        WaitingRoomState::Open => "open",
        WaitingRoomState::Paused => "paused",
        WaitingRoomState::SoldOut => "sold_out",
        WaitingRoomState::Closed => "closed",
    }
}

pub fn document(context: &SaleContext, record: &EventRecord) -> Result<QueueDocument, Problem> {
    let rules = &record.plan.rules;
    let none = || Problem::new(Code::QUEUE_NONE, "this event has no waiting room");
    rules.queue.as_ref().ok_or_else(none)?;
    let found = context.read_current_room(record, |room| {
        (room.status(rules), draw_document(room, rules), room.lost_draw())
    })?;
    let (status, draw, lost_draw) =
        found.ok_or_else(|| Problem::new(Code::NOT_READY, "the event is being installed"))?;
    let state = shown_state(record, status.state, context.backend.now());
    Ok(QueueDocument {
        event_id: text::id(record.plan.event.0),
        state: state_name(state).into(),
        joined: status.joined,
        admitted: status.cursor,
        admit_per_minute: status.admit_per_minute,
        available: status.available,
        called: status.called,
        late: status.late,
        verified_percent: status.verified_percent,
        beacon: rules.public_draw().map(|(beacon, _)| beacon.name()).map(Into::into),
        draw,
        winners: rules.ballot().map(|ballot| ballot.winners),
        lost_draw: lost_draw.map(Into::into),
        sale: sale(record, state, status.available),
    })
}
