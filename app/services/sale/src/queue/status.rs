//! A buyer's status in the waiting room, read from the memory of the local replica.

use api_types::problem::Problem;
use api_types::queue::QueueStatusAnswer;
use base::SaleContext;
use base::keys::queue_token::QueueTicket;
use catalogue::{EventRecord, Lookup, text};
use ledger::Timestamp;
use ledger::events::NEVER;
use ledger::queue::beacon::Beacon;
use ledger::queue::{RoomView, WaitingRoomState};

use super::document::shown_state;
use super::position::{Position, Turn, Verification};

const POLL_MS_MIN: u64 = 1_000;

const POLL_MS_MAX: u64 = 30_000;

/// The position that a queue token stands for.
pub async fn status(context: &SaleContext, token: &str) -> Result<QueueStatusAnswer, Problem> {
    let ticket = context.queue_tokens.authenticate(token)?;
    let record = context.event_or_phase(ticket.event)?;
    let rules = &record.plan.rules;
    let position = |room: RoomView<'_>| Position::of(room, rules, &ticket);
    let position = context.read_current_room(&record, position)?;
    let Some(position) = position else {
        return Ok(before_draw());
    };
    let now = context.backend.now();
    let position = within_session(context, &record, &ticket, position).await?;
    let phase_end = rules.phase().map_or(NEVER, |it| it.ends_at);
    let position = Position {
        state: shown_state(&record, position.state, now),
        admitted_until: position.admitted_until.map(|it| it.min(phase_end)),
        ..position
    };
    let beacon = rules
        .public_draw()
        .map_or(Beacon::Test, |(beacon, _)| beacon);
    Ok(answer(&position, beacon, ticket.entry.index, now))
}

/// The position of a buyer who has held seats. A pause because of unpaid orders ends their turn (ADR 0031), which only
/// their home shard knows.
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
    let end = context
        .backend
        .look_up(home, Lookup::TurnEnd { event, buyer });
    let end = end.await?.map(Timestamp);
    Ok(Position {
        admitted_until: Some(end.map_or(until, |end| until.min(end))),
        ..position
    })
}

/// The answer of a replica that does not have the waiting room yet.
fn before_draw() -> QueueStatusAnswer {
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
        poll_after_ms: 5_000,
    }
}

fn answer(position: &Position, beacon: Beacon, index: u64, now: Timestamp) -> QueueStatusAnswer {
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

/// When to ask for the drawn position. People who were drawn together do not all ask at the same moment.
fn after_draw_ms(draw_at: Timestamp, index: u64, now: Timestamp) -> u64 {
    let spread = index / 64 % (POLL_MS_MAX / 3);
    (draw_at.since_ms(now) + spread).clamp(POLL_MS_MIN, POLL_MS_MAX)
}

/// A fortieth of the expected wait, so that the displayed position keeps changing and distant buyers poll
/// rarely.
fn poll_after_ms(position: &Position, status: &str) -> u64 {
    let rate = u64::from(position.admit_per_minute);
    match (status, position.admitted_ahead()) {
        ("waiting", Some(ahead)) if rate > 0 => {
            (ahead.saturating_mul(1_500) / rate).clamp(POLL_MS_MIN, POLL_MS_MAX)
        }
        ("waiting", _) => 2 * POLL_MS_MIN,
        _ => POLL_MS_MAX,
    }
}

#[cfg(test)]
mod tests {
    use ledger::queue::ClosedRoster;

    use super::*;

    const WAITING: Position = Position {
        number: Some(99),
        has_lost: false,
        awaited_draw: None,
        people_ahead: Some(59),
        late_ahead: 0,
        verified_percent: 100,
        verification: None,
        admit_per_minute: 60,
        admitted_until: None,
        nobody_waits: false,
        state: WaitingRoomState::Open,
        available: 100,
    };

    #[test]
    fn a_waiting_buyer_gets_position_people_ahead_wait_and_odds() {
        let answer = answer(&WAITING, Beacon::Test, 0, Timestamp(0));
        assert_eq!(
            (answer.status, answer.queue_position, answer.people_ahead),
            ("waiting".into(), Some(100), Some(59))
        );
        assert_eq!(
            (answer.estimated_wait_minutes, answer.odds),
            (Some(1.0), Some("fair".into()))
        );
        assert_eq!(answer.poll_after_ms, 1_475);
        let behind_late_people = Position {
            late_ahead: 39,
            verified_percent: 10,
            ..WAITING
        };
        assert_eq!(behind_late_people.admitted_ahead(), Some(39 + 2));
    }

    #[test]
    fn the_chance_as_a_number_agrees_with_its_word() {
        let mut before = 0;
        for available in 0..400 {
            let position = Position {
                available,
                ..WAITING
            };
            let chance = position.chance_in_20().expect("a place");
            let expected = match position.odds().expect("a place") {
                "good" => 17..=19,
                "fair" => 3..=16,
                _ => 1..=2,
            };
            assert!(expected.contains(&chance), "{available} seats: {chance}");
            assert!(chance >= before);
            before = chance;
        }
        let next = Position {
            people_ahead: Some(0),
            available: 0,
            ..WAITING
        };
        assert_eq!(next.chance_in_20(), Some(1), "seats may come back");
    }

    /// The estimate was 14 minutes for a position that was never admitted, because 20 people ahead shared 5 seats.
    #[test]
    fn a_position_that_the_remaining_seats_cannot_serve_gets_no_estimate() {
        let scarce = |available| {
            let answer = answer(
                &Position {
                    available,
                    ..WAITING
                },
                Beacon::Test,
                0,
                Timestamp(0),
            );
            (answer.estimated_wait_minutes, answer.odds)
        };
        assert_eq!(
            scarce(30),
            (Some(1.0), Some("poor".into())),
            "two people are admitted per seat"
        );
        assert_eq!(scarce(29), (None, Some("poor".into())));
        assert_eq!(scarce(0), (None, Some("poor".into())));
    }

    #[test]
    fn a_pass_turns_from_admitted_to_expired_at_its_end() {
        let admitted = Position {
            admitted_until: Some(Timestamp(10)),
            people_ahead: Some(0),
            ..WAITING
        };
        let answer = |position, at| answer(position, Beacon::Quicknet, 0, Timestamp(at));
        assert_eq!(answer(&admitted, 9).status, "admitted");
        assert_eq!(answer(&admitted, 10).status, "expired");
        let nobody_waits = Position {
            nobody_waits: true,
            ..admitted
        };
        let again = answer(&nobody_waits, 10);
        assert_eq!(
            (again.status, again.admitted_until),
            ("admitted".into(), None)
        );
        let sold_out = Position {
            state: WaitingRoomState::SoldOut,
            ..WAITING
        };
        assert_eq!(answer(&sold_out, 0).status, "sold_out");
        let undrawn = Position {
            number: None,
            people_ahead: None,
            ..WAITING
        };
        assert_eq!(answer(&undrawn, 0).people_ahead, None);
    }

    /// Goal: every page that is open when the roster is closed receives its root before the random value exists.
    #[test]
    fn all_polls_of_the_lobby_fall_into_the_time_before_the_draw() {
        let lobby = Position {
            number: None,
            people_ahead: None,
            state: WaitingRoomState::Lobby,
            ..WAITING
        };
        // Pages wait up to a fifth longer than they are told (`queue.js`).
        let poll = answer(&lobby, Beacon::Quicknet, 0, Timestamp(0)).poll_after_ms;
        assert!(poll * 6 / 5 < Beacon::Quicknet.delay_ms());

        let closed_at = Timestamp(1_800_000_000_000);
        let round = Beacon::Quicknet.deciding_round(closed_at);
        let closed = ClosedRoster {
            at: closed_at,
            people: 1_000,
            root: [7; 32],
            round,
        };
        let drawing = Position {
            awaited_draw: Some(closed),
            ..lobby
        };
        let answer = answer(&drawing, Beacon::Quicknet, 5, closed_at);
        assert_eq!(answer.roster_root, Some(text::hex(&[7; 32])));
        let draw_at = Beacon::Quicknet.published_at(round);
        assert_eq!(answer.draw_at, Some(text::time(draw_at)));
        assert_eq!(answer.poll_after_ms, POLL_MS_MAX);
    }
}
