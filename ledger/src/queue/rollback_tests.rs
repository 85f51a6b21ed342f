//! Roster entries and draws after a rollback. A clone of the waiting room stands for the backup.

use super::beacon::{Beacon, test_value};
use super::tests::{OPENS, digest, draw, people, plan};
use super::*;
use crate::events::{ALL_PERCENT, Ballot, EventPlan, EventRules, NEVER, Phase, Tour};
use crate::ids::*;
use crate::outcome::Rejection;
use crate::version::NEWEST;

const CLOSES: Timestamp = Timestamp(50_000);
const RESTARTS: Timestamp = Timestamp(70_000);

fn ballot(closes_at: Timestamp) -> EventPlan {
    let mut plan = plan(50);
    let phase = Some(Phase {
        number: 1,
        ends_at: NEVER,
        share_percent: None,
        ceiling_percent: ALL_PERCENT,
        ballot: Some(Ballot { closes_at, winners: 3 }),
    });
    plan.rules.tour = Some(Tour {
        phase,
        ..Tour::beginning_with(&plan)
    });
    plan
}

fn join(room: &mut WaitingRoom, rules: &EventRules, from: u128, to: u128) -> Vec<Entry> {
    let numbers = room.join(rules, &people(from, to), &[], Timestamp(0));
    let numbers = numbers.expect("people can join");
    numbers.into_iter().map(Entry::from_number).collect()
}

fn with_ten_people(plan: &EventPlan) -> WaitingRoom {
    let mut room = WaitingRoom::new(plan);
    join(&mut room, &plan.rules, 0, 10);
    room
}

/// Simulates a restore from a backup. Returns a copy of the waiting room `backup` that has recorded the rollback `mark`
/// and has then been advanced to the time `now`.
fn restored(backup: &WaitingRoom, rules: &EventRules, mark: u16, now: Timestamp) -> WaitingRoom {
    let mut room = backup.clone();
    room.roll_back(mark);
    room.doubt_closing();
    room.step(rules, NEWEST, now);
    room
}

/// Closes the roster of a ballot 20 ms after the end of its registration, and makes the draw. Returns the draw's public
/// inputs: the roster's Merkle root and the round of the randomness beacon.
fn close_and_draw(room: &mut WaitingRoom, rules: &EventRules) -> PublishedDraw {
    room.step(rules, NEWEST, CLOSES.plus_ms(20));
    let ClosedRoster { root, round, .. } = *room.closed_roster().expect("closed");
    room.draw_with(rules, round, &test_value(round), RESTARTS)
        .expect("the beacon's value");
    PublishedDraw { root, round }
}

fn positions(room: &WaitingRoom) -> Vec<Option<u64>> {
    (0..room.joined()).map(|index| room.position(index)).collect()
}

#[test]
fn an_entry_is_lost_unless_it_has_survived_every_later_rollback() {
    let plan = plan(50);
    let (rules, mut room) = (&plan.rules, WaitingRoom::new(&plan));
    let kept = join(&mut room, rules, 0, 1)[0];
    let backup = room.clone();
    let lost = join(&mut room, rules, 1, 2)[0];

    let mut first = restored(&backup, rules, 0xabcd, Timestamp(1));
    let successor = join(&mut first, rules, 2, 3)[0];
    assert_eq!((successor.index, successor.mark), (lost.index, 0xabcd));
    assert_eq!(join(&mut first, rules, 0, 1), [kept]);
    let verdicts = |room: &WaitingRoom| {
        // A front has only such a copy.
        let copy = RoomCopy::new(&plan, room.view().image(0, false), None);
        [kept, lost, successor].map(|entry| copy.view().has_lost(entry))
    };
    assert_eq!(verdicts(&first), [false, true, false]);
    let later_backup = restored(&first, rules, 7, Timestamp(2));
    assert_eq!(verdicts(&later_backup), [false, true, false]);
    let same_backup = restored(&backup, rules, 7, Timestamp(2));
    assert_eq!(verdicts(&same_backup), [false, true, true]);
    assert_ne!(digest(&same_backup), digest(&backup));

    // Another person gets the lost place among those who were verified late.
    assert!(first.has_lost(Entry { late: Some(0), ..kept }));
    let late = first.entry(kept.index, Some(0));
    assert_eq!(Entry::from_number(late.to_number()), late);
    assert!(!first.has_lost(late));
}

#[test]
fn entries_without_a_mark_have_the_numbers_of_earlier_releases() {
    let entry = Entry {
        index: 9_999_999,
        late: Some(9_999_999),
        mark: 0,
    };
    assert_eq!(entry.to_number(), 10_000_000 << 32 | 9_999_999);
    let marked = Entry {
        mark: u16::MAX,
        ..entry
    };
    assert_eq!(Entry::from_number(marked.to_number()), marked);
}

#[test]
fn a_ballot_whose_closing_was_lost_waits_and_accepts_only_the_published_draw() {
    let plan = ballot(CLOSES);
    let (rules, mut old) = (&plan.rules, with_ten_people(&plan));
    let backup = old.clone();
    let published = close_and_draw(&mut old, rules);

    let mut room = restored(&backup, rules, 1, RESTARTS);
    room.step(rules, NEWEST, OPENS);
    assert!(room.awaits_decision(rules, OPENS) && room.closed_roster().is_none());
    assert_eq!(room.next_due(rules, NEWEST, OPENS), None);
    let mut decide = |published| room.decide_lost_draw(rules, published, OPENS);
    let root = [0; 32];
    assert_eq!(
        decide(Some(PublishedDraw { root, ..published })),
        Err(Rejection::DrawRosterDiffers)
    );
    for round in [published.round - 1, published.round + 1] {
        assert_eq!(
            decide(Some(PublishedDraw { round, ..published })),
            Err(Rejection::DrawRoundDiffers)
        );
    }
    assert_eq!([decide(Some(published)), decide(Some(published))], [Ok(()); 2]);
    assert_eq!(decide(None), Err(Rejection::DrawNotLost));
    let value = test_value(published.round);
    room.draw_with(rules, published.round, &value, OPENS)
        .expect("the published round");
    assert_eq!(room.lost_draw(), Some(LostDraw::Repeated));
    assert_eq!(room.closed_roster(), old.closed_roster());
    assert_eq!(positions(&room), positions(&old));
}

#[test]
fn no_other_roster_is_drawn_with_a_known_value() {
    let plan = ballot(CLOSES);
    let (rules, mut old) = (&plan.rules, with_ten_people(&plan));
    let backup = old.clone();
    join(&mut old, rules, 10, 11);
    let published = close_and_draw(&mut old, rules);

    let mut room = restored(&backup, rules, 1, RESTARTS);
    let differs = Err(Rejection::DrawRosterDiffers);
    assert_eq!(room.decide_lost_draw(rules, Some(published), RESTARTS), differs);
    // People who register after the rollback know the value, even if they form the published roster.
    let reopened = &ballot(Timestamp(90_000)).rules;
    join(&mut room, reopened, 10, 11);
    assert_eq!(room.decide_lost_draw(reopened, Some(published), RESTARTS), differs);

    assert_eq!(room.decide_lost_draw(reopened, None, RESTARTS), Ok(()));
    assert_eq!(room.next_due(reopened, NEWEST, RESTARTS), Some(Timestamp(90_000)));
    room.step(reopened, NEWEST, Timestamp(95_000));
    let closed = room.closed_roster().expect("the registration has ended");
    assert!(Beacon::Test.published_at(closed.round) > Timestamp(95_000));
    assert_eq!((closed.people, room.lost_draw()), (11, Some(LostDraw::Redrawn)));
    assert_eq!(
        room.decide_lost_draw(reopened, Some(published), OPENS),
        Err(Rejection::DrawNotLost)
    );
}

#[test]
fn only_a_closing_in_the_lost_time_makes_a_ballot_wait() {
    let plan = ballot(CLOSES);
    let (rules, mut backup) = (&plan.rules, with_ten_people(&plan));
    let mut early = restored(&backup, rules, 1, Timestamp(CLOSES.0 - 1));
    close_and_draw(&mut early, rules);
    // The lost entries may have closed the registration early, so the draw does not pass for the first one.
    assert_eq!(early.lost_draw(), Some(LostDraw::Possible));
    let empty = restored(&WaitingRoom::new(&plan), rules, 1, Timestamp(0));
    assert_eq!(empty.lost_draw(), None);

    backup.step(rules, NEWEST, CLOSES);
    let closed = restored(&backup, rules, 1, RESTARTS);
    assert_eq!(
        (closed.lost_draw(), closed.closed_roster()),
        (None, backup.closed_roster())
    );
}

#[test]
fn another_waiting_room_is_drawn_again_with_a_future_round() {
    let plan = plan(50);
    let (rules, now) = (&plan.rules, OPENS.plus_ms(60_000));
    let mut room = restored(&with_ten_people(&plan), rules, 1, now);
    draw(&mut room, rules, now);
    assert_eq!(room.lost_draw(), Some(LostDraw::Redrawn));
    assert_eq!(room.decide_lost_draw(rules, None, now), Err(Rejection::DrawNotLost));
}
