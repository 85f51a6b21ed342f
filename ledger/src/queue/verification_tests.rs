//! Tests of a waiting room in which buyers verify their email address only shortly before their admission.

use std::collections::BTreeMap;

use super::tests::{OPENS, digest, draw, people, plan};
use super::*;
use crate::events::EventPlan;
use crate::ids::*;
use crate::limits::{CALL_GRACE_MS, LATE_VERIFICATION_MS};
use crate::outcome::Rejection;
use crate::version::NEWEST;

const MINUTE_MS: u64 = 60_000;

struct Sale {
    plan: EventPlan,
    room: WaitingRoom,
    now: Timestamp,
}

impl Sale {
    /// Creates a waiting room that `buyers` have joined with unverified email addresses, and makes its draw. It admits
    /// 600 buyers per minute.
    fn drawn(buyers: &[BuyerId]) -> Self {
        let mut plan = plan(50_000);
        plan.rules.hold_ms = 10 * MINUTE_MS;
        plan.rules.queue.as_mut().expect("a room").verify_at_turn = true;
        let mut room = WaitingRoom::new(&plan);
        for buyers in buyers.chunks(10_000) {
            let joins: Vec<_> = buyers.iter().map(|buyer| (*buyer, 1)).collect();
            room.join_unverified(&plan.rules, &joins, &[], Timestamp(0))
                .expect("open");
        }
        draw(&mut room, &plan.rules, OPENS);
        let now = room.draw().expect("drawn").at;
        Self { plan, room, now }
    }

    fn wait(&mut self, ms: u64) {
        let (rules, end) = (&self.plan.rules, self.now.plus_ms(ms));
        while let Some(due) = self.room.next_due(rules, NEWEST, self.now).filter(|due| *due <= end) {
            self.now = due;
            self.room.step(rules, NEWEST, due);
        }
        self.now = end;
    }

    fn status(&self) -> WaitingRoomStatus {
        self.room.status(&self.plan.rules)
    }

    fn at(&self, position: u64) -> BuyerId {
        let index = self.room.draw().expect("drawn").index(position);
        self.room.roster()[index.expect("a drawn position") as usize]
    }

    fn verify(&mut self, buyer: BuyerId) -> Entry {
        let joined = self.room.join(&self.plan.rules, &[buyer], &[], self.now);
        Entry::from_number(joined.expect("open")[0])
    }

    fn join_unverified(&mut self, buyer: BuyerId, attempt: u32) -> u64 {
        let joined = self
            .room
            .join_unverified(&self.plan.rules, &[(buyer, attempt)], &[], Timestamp(0));
        joined.expect("open")[0]
    }

    /// Simulates `minutes` of admission, and returns the number of buyers admitted in each minute. Of the buyers who
    /// are asked to verify their email address, one in `one_in` does so, after 10 to 120 s.
    fn play(&mut self, one_in: u64, minutes: u64) -> Vec<u64> {
        let (mut called, mut answers) = (0, BTreeMap::new());
        let mut minute = |_| {
            let before = self.status().admitted;
            for _ in 0..60 {
                self.wait(1_000);
                for position in (called..self.status().called).filter(|it| it % one_in == 0) {
                    let at = self.now.plus_ms(10_000 + position * 7_919 % 110_000);
                    answers.insert((at, position), self.at(position));
                }
                called = self.status().called;
                while let Some(due) = answers.first_entry().filter(|it| it.key().0 <= self.now) {
                    self.verify(due.remove());
                }
            }
            self.status().admitted - before
        };
        (0..minutes).map(&mut minute).collect()
    }
}

#[test]
fn the_rate_counts_verified_people_and_few_more_are_called_than_it_needs() {
    for (one_in, steady_from) in [(1, 2), (2, 4), (10, 10)] {
        let mut sale = Sale::drawn(&people(0, 150_000));
        let minutes = sale.play(one_in, 14);
        assert!(minutes.iter().all(|admitted| *admitted <= 610), "{minutes:?}");
        let is_steady = minutes[steady_from..].iter().all(|admitted| *admitted >= 590);
        assert!(is_steady, "one in {one_in}: {minutes:?}");
        let status = sale.status();
        assert!(status.called / one_in <= status.admitted + 4 * 600, "{status:?}");
        let error = u64::from(status.verified_percent).abs_diff(100 / one_in);
        assert!(error <= 3, "{status:?}");
    }
}

#[test]
fn without_any_email_the_cursor_passes_over_a_small_part_of_the_draw() {
    let mut sale = Sale::drawn(&people(0, 150_000));
    sale.wait(10 * MINUTE_MS);
    let status = sale.status();
    assert_eq!(status.admitted, 0);
    assert!((10_000..70_000).contains(&status.cursor), "{status:?}");
}

#[test]
fn admission_waits_for_a_called_position_and_a_late_one_goes_next() {
    let mut sale = Sale::drawn(&people(0, 5_000));
    let first = sale.at(0);
    let others: Vec<_> = (1..1_000).map(|at| sale.verify(sale.at(at))).collect();
    sale.wait(CALL_GRACE_MS - 1_000);
    assert_eq!((sale.status().called, sale.status().cursor), (1_800, 0));
    sale.wait(20_000);
    let late = sale.verify(first);
    assert_eq!((sale.room.position(late.index), late.late), (Some(0), Some(0)));
    assert!(sale.room.is_admitted(others[0].index) && !sale.room.is_admitted(late.index));
    let (before, copy) = (sale.status(), sale.room.view().image(0, false));
    let copy = RoomCopy::new(&sale.plan, copy, None);
    assert_eq!(copy.view().status(&sale.plan.rules).late, 1);

    // With one admission in a step, the cursor stays where it is. A copy has to learn of it all the same.
    sale.plan.rules.queue.as_mut().expect("a room").admit_per_minute = 60;
    while !sale.room.is_admitted(late.index) {
        sale.wait(250);
    }
    assert_eq!(
        (sale.status().cursor, sale.status().admitted),
        (before.cursor, before.admitted + 1)
    );
    let image = sale.room.view().image(copy.view().progress(), true);
    assert_eq!(image.saved.marks.len(), 1);
    let copy = RoomCopy::new(&sale.plan, image, Some(copy));
    assert!(copy.view().late_turn(0, Timestamp(0)).1.is_some());
    assert_eq!(sale.verify(first), late, "a repetition");
}

#[test]
fn a_strangers_join_reveals_no_position_and_takes_none() {
    let mut sale = Sale::drawn(&people(0, 100));
    let [ann, bob, cem] = [0, 1, 2].map(|position| sale.at(position));
    let repeated = sale.join_unverified(ann, 1);
    assert_eq!(sale.room.position(repeated), Some(0), "a repeated attempt");
    let again = [2, 3, 2].map(|attempt| sale.join_unverified(ann, attempt));
    assert_eq!(again, [100, 101, 100]);
    let anns = sale.verify(ann);
    assert_eq!(sale.room.position(anns.index), Some(0), "her best one");
    assert_eq!(sale.join_unverified(ann, 4), 102);
    assert_eq!(sale.verify(ann), anns);

    // The drawn positions of Bob and Cem lapse. Bob has joined since, and Cem has not.
    sale.wait(2 * CALL_GRACE_MS);
    sale.plan.rules.queue.as_mut().expect("a room").admit_per_minute = 0;
    assert_eq!([5, 6].map(|attempt| sale.join_unverified(bob, attempt)), [103, 104]);
    sale.wait(LATE_VERIFICATION_MS);
    let entries = [bob, cem, bob, cem].map(|buyer| sale.verify(buyer).to_number());
    assert_eq!(entries, [103, 105, 103, 105]);
    let is_verified = |claim: &&Claim| matches!(claim.standing, Standing::Verified | Standing::Late(_));
    assert_eq!(sale.room.claims().iter().filter(is_verified).count(), 3);

    let mut restored = WaitingRoom::restore(&sale.plan, sale.room.save());
    for part in sale.room.roster_parts(64) {
        restored.restore_people(&part);
    }
    assert_eq!(digest(&restored), digest(&sale.room));
    restored
        .join(&sale.plan.rules, &[sale.at(3)], &[], Timestamp(0))
        .expect("open");
    assert_ne!(digest(&restored), digest(&sale.room));

    sale.plan.rules.queue.as_mut().expect("a room").verify_at_turn = false;
    let refused = sale
        .room
        .join_unverified(&sale.plan.rules, &[(ann, 9)], &[], Timestamp(0));
    assert_eq!(refused, Err(Rejection::QueueFull));
}

/// A room that is paused for an hour again and again goes through the same states as one that never is: no call runs
/// out, no position lapses and no turn ends during a pause, and each does so as soon afterwards as it would have.
#[test]
fn pauses_postpone_admissions_calls_and_lapses_by_their_length() {
    const PAUSE_MS: u64 = 60 * MINUTE_MS;
    let mut both = [(); 2].map(|()| Sale::drawn(&people(0, 2_000)));
    for round in 0..50 {
        let [_, paused] = &mut both;
        let since = paused.now;
        paused.room.set_pause(Some(Pause { since }), since);
        paused.wait(PAUSE_MS);
        assert_eq!(paused.status().state, WaitingRoomState::Paused);
        // One of them verifies during the pause: in time at first, then late, and at last after the lapse.
        let [plain, paused] = both.each_mut().map(|sale| {
            let entry = sale.verify(sale.at(round));
            let copy = RoomCopy::new(&sale.plan, sale.room.view().image(0, false), None);
            let reached = copy.view().reached(0, sale.now);
            sale.room.set_pause(None, sale.now);
            let age_ms = reached.map(|at| sale.now.since_ms(at));
            sale.wait(MINUTE_MS);
            (entry, age_ms, sale.status())
        });
        assert_eq!(paused, plain, "round {round}");
        assert_eq!(plain.0.index >= 2_000, round > 31, "round {round}");
    }
}
