//! A buyer's status in the waiting room, read from the memory of the local replica.

use api_types::problem::Problem;
use api_types::queue::{QueueSale, QueueStatusAnswer, tag_text};
use base::SaleContext;
use base::keys::queue_token::QueueTicket;
use catalogue::{EventRecord, Lookup, text};
use ledger::Timestamp;
use ledger::events::NEVER;
use ledger::queue::beacon::Beacon;
use ledger::queue::{RoomView, WaitingRoomState};

use super::document::{sale, shown_state};
use super::position::{Position, Turn, Verification, check_entry};

const POLL_MS_MIN: u64 = 1_000;

const POLL_MS_MAX: u64 = 30_000;

/// Returns the status and the position in the waiting room of a queue token's holder.
pub async fn status(context: &SaleContext, token: &str) -> Result<QueueStatusAnswer, Problem> {
    let ticket = context.queue_tokens.authenticate(token)?;
    let record = context.event_or_phase(ticket.event)?;
    let (rules, now) = (&record.plan.rules, context.backend.now());
    let position = |room: RoomView<'_>| check_entry(room, &ticket).map(|()| Position::of(room, rules, &ticket, now));
    let position = context.read_current_room(&record, position)?.transpose()?;
    let group = tag_text(ticket.group);
    let Some(position) = position else {
        return Ok(before_draw(group));
    };
    let position = within_session(context, &record, &ticket, position).await?;
    let phase_end = rules.phase().map_or(NEVER, |it| it.ends_at);
    let position = Position {
        state: shown_state(&record, position.state, now),
        admitted_until: position.admitted_until.map(|it| it.min(phase_end)),
        ..position
    };
    let beacon = rules.public_draw().map_or(Beacon::Test, |(beacon, _)| beacon);
    Ok(QueueStatusAnswer {
        group,
        sale: sale(&record, position.state, position.available),
        ..answer(&position, beacon, ticket.entry.index, now)
    })
}

/// Corrects the deadline until which a buyer who was admitted from the waiting room may reserve seats. If the buyer's
/// home shard has recorded an earlier deadline, the returned position has that deadline. The home shard does so when
/// the buyer gets a cooldown for repeatedly holding seats without paying.
async fn within_session(
    context: &SaleContext,
    record: &EventRecord,
    ticket: &QueueTicket,
    position: Position,
) -> Result<Position, Problem> {
    let Some(until) = position.admitted_until else {
        return Ok(position);
    };
    let (event, buyer) = (ticket.event, ticket.buyer);
    let Some(home) = context.look_up_home(&record.plan, buyer).await? else {
        return Ok(position);
    };
    let end = context.backend.look_up(home, Lookup::TurnEnd { event, buyer });
    let end = end.await?.map(Timestamp);
    Ok(Position {
        admitted_until: Some(end.map_or(until, |end| until.min(end))),
        ..position
    })
}

/// The queue status "waiting", without a position. It is returned while the local replica does not have the waiting
/// room yet.
fn before_draw(group: Option<String>) -> QueueStatusAnswer {
    QueueStatusAnswer {
        status: "waiting".into(),
        queue_position: None,
        people_ahead: None,
        estimated_wait_minutes: None,
        admitted_until: None,
        odds: None,
        chance_in_20: None,
        roster_root: None,
        draw_at: None,
        verification: None,
        verify_until: None,
        group,
        sale: QueueSale::default(),
        poll_after_ms: 5_000,
    }
}

#[doc(hidden)]
pub fn answer(position: &Position, beacon: Beacon, index: u64, now: Timestamp) -> QueueStatusAnswer {
    let turn = position.turn(now);
    let (verification, verify_until) = match position.verification {
        None => (None, None),
        Some(Verification::Later) => (Some("later"), None),
        Some(Verification::Now) => (Some("due"), None),
        Some(Verification::Until(until)) => (Some("due"), Some(until)),
    };
    let has_lapsed = verify_until.is_some_and(|until| now >= until);
    let status = match (position.state, turn) {
        (WaitingRoomState::Closed, _) => "closed",
        _ if position.has_lost => "not_selected",
        (_, Turn::Ended(_)) => "expired",
        (_, Turn::Until(_) | Turn::Again) => "admitted",
        (WaitingRoomState::SoldOut, Turn::Ahead) => "sold_out",
        (_, Turn::Ahead) if has_lapsed => "lapsed",
        (_, Turn::Ahead) => "waiting",
    };
    let waiting = status == "waiting";
    let awaited = position.awaited_draw.filter(|_| position.number.is_none());
    let draw_at = awaited.map(|roster| beacon.published_at(roster.round));
    QueueStatusAnswer {
        status: status.into(),
        queue_position: position.number.map(|number| number + 1),
        people_ahead: position.people_ahead,
        estimated_wait_minutes: position.wait_minutes().filter(|_| waiting),
        admitted_until: match turn {
            Turn::Until(until) | Turn::Ended(until) => Some(text::time(until)),
            Turn::Ahead | Turn::Again => None,
        },
        odds: position.odds().filter(|_| waiting).map(Into::into),
        chance_in_20: position.chance_in_20().filter(|_| waiting),
        roster_root: awaited.map(|roster| text::hex(&roster.root)),
        draw_at: draw_at.map(text::time),
        verification: verification.filter(|_| waiting).map(Into::into),
        verify_until: verify_until.filter(|_| waiting).map(text::time),
        group: None,
        sale: QueueSale::default(),
        poll_after_ms: match (waiting, draw_at) {
            (true, Some(at)) => after_draw_ms(at, index, now),
            // Everyone's next poll comes while the closed roster is published and its draw is awaited.
            (true, None) if position.number.is_none() => beacon.delay_ms() / 2,
            // The winner of a ballot that has not opened.
            _ if position.state == WaitingRoomState::Lobby => POLL_MS_MAX,
            _ => poll_after_ms(position, status),
        },
    }
}

/// Milliseconds until a client should poll for the queue position that the draw gives it. The delay varies with
/// `index`, the client's index in the roster, so that clients do not all poll at once.
fn after_draw_ms(draw_at: Timestamp, index: u64, now: Timestamp) -> u64 {
    let spread = index / 64 % (POLL_MS_MAX / 3);
    (draw_at.since_ms(now) + spread).clamp(POLL_MS_MIN, POLL_MS_MAX)
}

/// Milliseconds until a client should poll its position in the waiting room again. The interval is a fortieth of the
/// expected wait, within fixed limits. Buyers near the front thus get frequent updates, and buyers far back poll
/// rarely.
fn poll_after_ms(position: &Position, status: &str) -> u64 {
    let rate = u64::from(position.admit_per_minute);
    match (status, position.admitted_ahead()) {
        ("waiting", Some(ahead)) if rate > 0 => (ahead.saturating_mul(1_500) / rate).clamp(POLL_MS_MIN, POLL_MS_MAX),
        ("waiting", _) => 2 * POLL_MS_MIN,
        // The turn's clock runs again as soon as the pause ends.
        ("admitted", _) if position.state == WaitingRoomState::Paused => 2 * POLL_MS_MIN,
        _ => POLL_MS_MAX,
    }
}
