//! A buyer's status in the waiting room.

use catalogue::text;
use ledger::Timestamp;
use ledger::queue::beacon::Beacon;
use ledger::queue::{ClosedRoster, WaitingRoomState};
use sale::parts::Position;
use sale::queue::status::answer;

const POLL_MS_MAX: u64 = 30_000;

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
        let position = Position { available, ..WAITING };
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
        let answer = answer(&Position { available, ..WAITING }, Beacon::Test, 0, Timestamp(0));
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
    assert_eq!((again.status, again.admitted_until), ("admitted".into(), None));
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
