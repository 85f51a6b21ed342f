//! A waiting room from the first join to the end of the sale.

use super::beacon::{Beacon, test_value};
use super::*;
use crate::Money;
use crate::digest::Digest;
use crate::events::{DrawRules, EventPlan, EventRules, Layout, QueueRules, Sale};
use crate::examples;
use crate::ids::*;
use crate::outcome::Rejection;
use crate::seats::Stock;
use crate::version::NEWEST;

pub(super) const OPENS: Timestamp = Timestamp(100_000);
const PSEUDONYM_KEY: [u8; 32] = [5; 32];

pub(super) fn plan(capacity: u32) -> EventPlan {
    let section = |shard| examples::section(ShardId(shard), Layout::Standing { capacity }, Money(1));
    let mut plan = examples::event(EventId(1), vec![section(1), section(2)]);
    plan.rules.sale = Sale::Scheduled;
    plan.rules.opens_at = OPENS;
    plan.rules.queue = Some(QueueRules {
        admit_per_minute: 600,
        verify_at_turn: false,
        draw: DrawRules::Public {
            beacon: Beacon::Test,
            pseudonym_key: PSEUDONYM_KEY,
        },
    });
    plan
}

pub(super) fn people(from: u128, to: u128) -> Vec<BuyerId> {
    (from..to)
        .map(|n| BuyerId(n.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)))
        .collect()
}

pub(super) fn digest(room: &WaitingRoom) -> [u8; 32] {
    let mut digest = Digest::new();
    room.digest(&mut digest);
    digest.finish()
}

/// Closes the roster at `closed_at` and draws with the beacon's value.
pub(super) fn draw(room: &mut WaitingRoom, rules: &EventRules, closed_at: Timestamp) {
    room.step(rules, NEWEST, closed_at);
    let round = Beacon::Test.deciding_round(closed_at);
    let drawn_at = Beacon::Test.published_at(round);
    room.draw_with(rules, round, &test_value(round), drawn_at)
        .expect("the beacon's value");
}

#[test]
fn a_waiting_room_draws_and_admits_and_the_draw_can_be_verified_from_published_data() {
    let plan = plan(5_000);
    let rules = &plan.rules;
    let mut room = WaitingRoom::new(&plan);
    let indexes = room
        .join(rules, &people(0, 1_000), &[], Timestamp(0))
        .expect("the lobby is open");
    assert_eq!(indexes, (0..1_000).collect::<Vec<u64>>());
    assert_eq!(
        room.join(rules, &people(7, 9), &[], Timestamp(0)),
        Ok(vec![7, 8]),
        "a second join gives the same index"
    );
    assert_eq!(
        (room.state(rules), room.position(0), room.proof(0)),
        (WaitingRoomState::Lobby, None, None)
    );

    // Nothing happens before the sale opens. Then the roster is closed.
    assert_eq!(room.next_due(rules, NEWEST, Timestamp(5)), Some(OPENS));
    assert_eq!(room.step(rules, NEWEST, Timestamp(99_999)), 0);
    assert!(room.closed_roster().is_none());
    assert_eq!(room.step(rules, NEWEST, OPENS), 0);
    assert_eq!(room.state(rules), WaitingRoomState::Drawing);
    assert_eq!(room.next_due(rules, NEWEST, OPENS), None);
    let closed = *room.closed_roster().expect("the sale has opened");
    assert_eq!((closed.people, closed.round), (1_000, 102));

    // People who join before the draw are behind everyone in the roster.
    assert_eq!(
        room.join(rules, &people(2_000, 2_001), &[], Timestamp(0)),
        Ok(vec![1_000])
    );
    assert_eq!((room.position(1_000), room.position(0)), (Some(1_000), None));

    // The draw follows at the time of the round, and admissions at the rate.
    let drawn_at = Timestamp(101_000);
    room.draw_with(rules, 102, &test_value(102), drawn_at)
        .expect("the beacon's value");
    assert_eq!(room.state(rules), WaitingRoomState::Open);
    assert_eq!(room.next_due(rules, NEWEST, drawn_at), Some(Timestamp(101_250)));
    assert_eq!(room.step(rules, NEWEST, Timestamp(102_000)), 10);

    // The draw can be repeated from published data.
    let seed = draw::seed(false, &closed.root, closed.people, &test_value(102));
    let shuffle = draw::Permutation::new(&seed, closed.people);
    for (index, buyer) in people(0, 1_000).into_iter().enumerate().step_by(37) {
        let proof = room.proof(index as u64).expect("in the draw");
        assert_eq!(Some(proof.position), shuffle.position(proof.index));
        assert_eq!(Some(proof.position), room.position(index as u64));
        let leaf = merkle::leaf(pseudonym(&PSEUDONYM_KEY, buyer), None);
        let (count, path) = (closed.people, &proof.path);
        assert!(merkle::verify(leaf, proof.index, count, path, &closed.root));
    }

    // Buyers who join later follow in order of arrival, and no position changes.
    let before: Vec<_> = (0..1_000).map(|index| room.position(index)).collect();
    assert_eq!(
        room.join(rules, &people(2_001, 2_003), &[], Timestamp(0)),
        Ok(vec![1_001, 1_002])
    );
    assert_eq!((room.position(1_001), room.position(1_003)), (Some(1_001), None));
    assert_eq!(before, (0..1_000).map(|index| room.position(index)).collect::<Vec<_>>());
    assert_eq!(room.reached(9, Timestamp(102_000)), Some(Timestamp(102_000)));
    assert_eq!(room.reached(10, Timestamp(102_000)), None);
}

#[test]
fn only_the_beacons_value_of_the_assigned_round_draws_and_not_before_its_time() {
    let plan = plan(5_000);
    let rules = &plan.rules;
    let mut room = WaitingRoom::new(&plan);
    room.join(rules, &people(0, 10), &[], Timestamp(0))
        .expect("the lobby is open");
    let (value, drawn_at) = (test_value(102), Timestamp(101_000));
    assert_eq!(room.draw_with(rules, 102, &value, drawn_at), Err(Rejection::RosterOpen));
    room.step(rules, NEWEST, OPENS);
    let refused = [
        (
            101,
            test_value(101),
            Timestamp(200_000),
            Rejection::BeaconRoundWrong { expected: 102 },
        ),
        (102, value, Timestamp(100_999), Rejection::BeaconRoundEarly),
        (102, test_value(101), drawn_at, Rejection::BeaconSignatureWrong),
        (102, [0; 48], drawn_at, Rejection::BeaconSignatureWrong),
    ];
    for (round, value, at, why) in refused {
        assert_eq!(room.draw_with(rules, round, &value, at), Err(why));
        assert!(room.draw().is_none());
    }
    assert_eq!(room.draw_with(rules, 102, &value, drawn_at), Ok(()));
    let seed = room.draw().expect("drawn").seed;
    assert_eq!(room.draw_with(rules, 102, &value, Timestamp(300_000)), Ok(()));
    assert_eq!(room.draw().expect("drawn").seed, seed, "a repetition");
}

/// Tests of an attack on the draw. An operator, or a person who reads the log, wants a friend to get an early queue
/// position. The attacker joins last, and picks from many accounts the one that is expected to give the friend the best
/// position.
mod trying_out_the_last_joiner {
    use super::*;

    const HONEST: u64 = 99;
    const ACCOUNTS: u128 = 50;
    /// Roster index of the attacker's friend, who was the first to join.
    const FRIEND: u64 = 0;
    const DRAWS: u64 = 200;

    /// Simulates an attempt to manipulate the draw, and returns the queue position that the attacker's friend actually
    /// gets.
    ///
    /// The attacker has many accounts and is the last to join. For each account, the attacker predicts the draw, and
    /// then joins with the account that gives the friend the best predicted position. `known` computes the predicted
    /// seed from the roster's Merkle root and size.
    fn attack(plan: &EventPlan, opens_at: Timestamp, known: impl Fn(&merkle::Hash, u64) -> merkle::Hash) -> u64 {
        let mut room = WaitingRoom::new(plan);
        let from = u128::from(opens_at.0) * 1_000;
        room.join(&plan.rules, &people(from, from + u128::from(HONEST)), &[], Timestamp(0))
            .expect("the lobby is open");
        let with = |account: u128| {
            let mut room = room.clone();
            let last = people(from + 500 + account, from + 501 + account);
            room.join(&plan.rules, &last, &[], Timestamp(0))
                .expect("the lobby is open");
            room
        };
        let expected_position = |account: &u128| {
            let root = with(*account).roster.tree_root();
            let seed = known(&root, HONEST + 1);
            draw::Permutation::new(&seed, HONEST + 1).position(FRIEND)
        };
        let best = (0..ACCOUNTS).min_by_key(expected_position);
        let mut room = with(best.expect("there are accounts"));
        match plan.rules.queue.as_ref().map(|queue| &queue.draw) {
            Some(DrawRules::Public { .. }) => draw(&mut room, &plan.rules, opens_at),
            _ => drop(room.step(&plan.rules, NEWEST, opens_at)),
        }
        room.position(FRIEND).expect("the draw has taken place")
    }

    /// Repeats an attack on the draw `DRAWS` times, and counts how often the attacker's friend gets one of the first
    /// ten queue positions.
    fn successes(draw: impl Fn(Timestamp) -> u64) -> usize {
        let draws = (0..DRAWS).map(|number| Timestamp(OPENS.0 + number * 10_000));
        draws.filter(|opens_at| draw(*opens_at) < 10).count()
    }

    #[test]
    fn succeeds_if_the_operators_secret_decides() {
        let (secret, public_value) = ([5; 32], b"lottery 4 8 15".to_vec());
        let mut plan = plan(5_000);
        plan.rules.queue.as_mut().expect("a waiting room").draw = DrawRules::Secret {
            secret,
            public_value: public_value.clone(),
        };
        let friend_is_first = successes(|opens_at| {
            attack(&plan, opens_at, |root, people| {
                draw::secret_seed(&secret, root, people, &public_value)
            })
        });
        assert!(friend_is_first > 190, "{friend_is_first} of {DRAWS}");
    }

    /// An attacker tries to improve a friend's queue position, and predicts the draw from the newest beacon value that
    /// is public when the sale opens. The friend must not do better than by chance: in the first tenth of the queue in
    /// about 20 of 200 draws, with a standard deviation of 4.2.
    #[test]
    fn gains_nothing_if_a_later_value_of_the_beacon_decides() {
        let plan = plan(5_000);
        let friend_is_first = successes(|opens_at| {
            let newest = test_value(opens_at.0 / 1_000);
            attack(&plan, opens_at, |root, people| draw::seed(false, root, people, &newest))
        });
        assert!((5..=36).contains(&friend_is_first), "{friend_is_first} of {DRAWS}");
    }
}

/// Goal: the positions over 1,000 draws are uniform. Method: a chi-square test of how often each person gets each tenth
/// of the queue, and a serial test of the positions of neighbours in the roster. The bounds are five standard
/// deviations.
#[test]
fn the_positions_of_a_thousand_draws_are_uniform() {
    const DRAWS: u64 = 1_000;
    const PEOPLE: u64 = 50;
    const CELLS: u64 = 10;
    let plan = plan(5_000);
    let mut tenths = vec![0u64; (PEOPLE * CELLS) as usize];
    let mut pairs = vec![0u64; (CELLS * CELLS) as usize];
    for number in 0..DRAWS {
        let mut room = WaitingRoom::new(&plan);
        let buyers = people(u128::from(number) * 100, u128::from(number) * 100 + u128::from(PEOPLE));
        room.join(&plan.rules, &buyers, &[], Timestamp(0))
            .expect("the lobby is open");
        draw(&mut room, &plan.rules, Timestamp(OPENS.0 + number * 7_000));
        let tenth = |index: u64| {
            let position = room.position(index).expect("the draw has taken place");
            position * CELLS / PEOPLE
        };
        for index in 0..PEOPLE {
            tenths[(index * CELLS + tenth(index)) as usize] += 1;
        }
        for index in (0..PEOPLE).step_by(2) {
            pairs[(tenth(index) * CELLS + tenth(index + 1)) as usize] += 1;
        }
    }
    let chi_square = |counts: &[u64], expected: &dyn Fn(usize) -> f64| -> f64 {
        let terms = counts
            .iter()
            .enumerate()
            .map(|(cell, count)| (*count as f64 - expected(cell)).powi(2) / expected(cell));
        terms.sum()
    };
    let bound = |freedom: f64| freedom + 5.0 * (2.0 * freedom).sqrt();
    let chi = chi_square(&tenths, &|_| (DRAWS / CELLS) as f64);
    assert!(chi < bound(((PEOPLE - 1) * (CELLS - 1)) as f64), "{chi}");
    // Two people cannot have the same position, so pairs in the same tenth are a little rarer.
    let per_cell = PEOPLE / CELLS;
    let all = (PEOPLE * (PEOPLE - 1)) as f64;
    let chi = chi_square(&pairs, &|cell| {
        let is_same = cell as u64 / CELLS == cell as u64 % CELLS;
        let combinations = per_cell * (per_cell - u64::from(is_same));
        (DRAWS * PEOPLE / 2) as f64 * combinations as f64 / all
    });
    assert!(chi < bound((CELLS * CELLS - 1) as f64), "{chi}");
}

#[test]
fn a_waiting_room_stops_when_paused_closed_or_sold_out_and_reports_it() {
    let mut plan = plan(5);
    let mut room = WaitingRoom::new(&plan);
    room.join(&plan.rules, &people(0, 1_000), &[], Timestamp(0))
        .expect("the lobby is open");
    plan.rules.sale = Sale::Open;
    assert_eq!(
        room.next_due(&plan.rules, NEWEST, Timestamp(10)),
        Some(Timestamp(10)),
        "opened by the organizer"
    );
    draw(&mut room, &plan.rules, Timestamp(10));

    plan.rules.sale = Sale::Paused;
    assert_eq!(room.state(&plan.rules), WaitingRoomState::Paused);
    assert_eq!(
        (
            room.step(&plan.rules, NEWEST, Timestamp(50_000)),
            room.next_due(&plan.rules, NEWEST, OPENS)
        ),
        (0, None)
    );
    assert!(
        room.join(&plan.rules, &people(1_000, 1_001), &[], Timestamp(0)).is_ok(),
        "buyers may join while the sale is paused"
    );

    plan.rules.sale = Sale::Open;
    let nothing = Stock {
        available: 0,
        held: 3,
        ..Stock::default()
    };
    room.update_stock(ShardId(1), nothing);
    room.update_stock(ShardId(2), Stock::default());
    assert_eq!(
        room.step(&plan.rules, NEWEST, Timestamp(60_000)),
        0,
        "held seats may become available again"
    );
    assert_eq!(room.next_due(&plan.rules, NEWEST, Timestamp(60_000)), None);
    assert_eq!(room.state(&plan.rules), WaitingRoomState::Open);

    room.update_stock(ShardId(1), Stock::default());
    assert_eq!(room.state(&plan.rules), WaitingRoomState::SoldOut);
    assert_eq!(
        room.join(&plan.rules, &people(5_000, 5_001), &[], Timestamp(0)),
        Err(Rejection::QueueClosed)
    );
    assert_eq!(
        room.join(&plan.rules, &people(3, 4), &[], Timestamp(0)),
        Ok(vec![3]),
        "a buyer who has joined keeps the index"
    );

    // A refund frees a seat, so the waiting room opens again.
    room.update_stock(
        ShardId(2),
        Stock {
            available: 1,
            held: 0,
            ..Stock::default()
        },
    );
    assert_eq!(room.state(&plan.rules), WaitingRoomState::Open);
    let due = room
        .next_due(&plan.rules, NEWEST, Timestamp(60_000))
        .expect("buyers are waiting");
    assert_eq!(room.step(&plan.rules, NEWEST, due), 2, "two buyers per available seat");

    plan.rules.sale = Sale::Closed;
    assert_eq!(room.state(&plan.rules), WaitingRoomState::Closed);
    assert_eq!(
        room.join(&plan.rules, &people(5_000, 5_001), &[], Timestamp(0)),
        Err(Rejection::QueueClosed)
    );
    assert_eq!(room.cursor(), 2);
}

#[test]
fn a_draw_without_buyers_is_followed_by_first_come_first_served() {
    let mut plan = plan(5);
    plan.rules.sale = Sale::Open;
    let mut room = WaitingRoom::new(&plan);
    assert_eq!(room.step(&plan.rules, NEWEST, Timestamp(10)), 0);
    assert_eq!(
        room.next_due(&plan.rules, NEWEST, Timestamp(10)),
        None,
        "no buyer is waiting"
    );
    assert_eq!(room.join(&plan.rules, &people(0, 2), &[], Timestamp(0)), Ok(vec![0, 1]));
    assert_eq!(room.position(1), Some(1));
    let due = room
        .next_due(&plan.rules, NEWEST, Timestamp(90_000))
        .expect("buyers are waiting");
    assert_eq!(
        due,
        Timestamp(90_000),
        "a buyer who joins an idle waiting room is admitted at once"
    );
    assert_eq!(room.step(&plan.rules, NEWEST, due), 2);
}

#[test]
fn a_waiting_room_survives_a_snapshot_at_any_point() {
    let plan = plan(5_000);
    let mut room = WaitingRoom::new(&plan);
    for step in 0..40u64 {
        let from = u128::from(step) * 10;
        room.join(&plan.rules, &people(from, from + 10), &[], Timestamp(0))
            .expect("it is open");
        let now = Timestamp(95_000 + step * 300);
        room.step(&plan.rules, NEWEST, now);
        if let Some(closed) = room.closed_roster().copied()
            && now >= Beacon::Test.published_at(closed.round)
        {
            let value = test_value(closed.round);
            room.draw_with(&plan.rules, closed.round, &value, now)
                .expect("the beacon's value");
        }
        let mut restored = WaitingRoom::restore(&plan, room.save());
        for part in room.roster_parts(64) {
            restored.restore_people(&part);
        }
        assert_eq!(digest(&restored), digest(&room));
        assert_eq!(restored.save(), room.save());
        assert_eq!(restored.position(3), room.position(3));
        room = restored;
    }
    assert!(room.cursor() > 0);
}

#[test]
fn a_waiting_room_of_two_hundred_thousand_takes_at_most_128_bytes_per_buyer() {
    let plan = plan(5_000);
    let mut room = WaitingRoom::new(&plan);
    for from in (0..200_000).step_by(10_000) {
        room.join(&plan.rules, &people(from, from + 10_000), &[], Timestamp(0))
            .expect("it is open");
    }
    let bytes = room.heap_bytes() as u64 / room.joined();
    assert!(bytes <= 128, "{bytes}");
}
