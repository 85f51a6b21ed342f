//! Determinism. Goal: the same commands give the same answers and the same state on every replica, and
//! through a snapshot at any point. Method: the log of random runs over several shards and two events is
//! replayed from the beginning, and from snapshots on the way.

use ledger::command::*;
use ledger::events::{DrawRules, EventPlan, QueueRules, Sale};
use ledger::seat_list::SeatList;
use ledger::*;
use test_ledger::{plan, restored};

use crate::lossy_run::{Run, SHARDS};

/// An event with a waiting room, in addition to the run's own event.
const QUEUED: EventId = EventId(0xbeef);

fn queued_event() -> EventPlan {
    let mut event = plan::event((1..=SHARDS).map(|shard| plan::seated(shard, 3, 5, 20)).collect());
    event.event = QUEUED;
    event.rules.sale = Sale::Scheduled;
    event.rules.opens_at = Timestamp(5_000);
    event.rules.hold_ms = 30_000;
    event.rules.waiting_room_shard = ShardId(2);
    event.rules.queue = Some(QueueRules {
        admit_per_minute: 600,
        verify_at_turn: false,
        draw: DrawRules::Secret {
            secret: [9; 32],
            public_value: b"draw".to_vec(),
        },
    });
    event
}

/// A run whose commands were logged.
fn played(seed: u64) -> Run {
    let mut run = Run::new(seed);
    run.world.log = Some(Vec::new());
    run.world
        .apply_everywhere(&Command::InstallEvent(Box::new(queued_event())));
    for _ in 0..150 {
        match run.rng.below(6) {
            0 => {
                let buyers = (0..3).map(|_| BuyerId(u128::from(run.rng.next() % 40))).collect();
                run.world
                    .apply(
                        ShardId(2),
                        &Command::JoinQueue {
                            event: QUEUED,
                            buyers,
                            mailboxes: Vec::new(),
                        },
                    )
                    .unwrap();
            }
            1 => open_with_a_pass(&mut run),
            _ => run.step(),
        }
    }
    run
}

fn open_with_a_pass(run: &mut Run) {
    let shard = run.any_shard();
    let index = run.rng.next() % 3;
    let until = Timestamp(1_000_000_000);
    let seats = SeatList::new(&[SeatNo((run.rng.next() % 15) as u16)]).unwrap();
    let want = Want::Seats {
        section: SectionNo(shard.0 - 1),
        seats,
    };
    let open = OpenOrder {
        order: OrderId::new(shard, u128::from(run.rng.next())),
        event: QUEUED,
        buyer: BuyerId(u128::from(run.rng.next() % 4)),
        pass: Some(QueuePass {
            index,
            until,
            nobody_waits: run.rng.next().is_multiple_of(2),
        }),
        legs: vec![LegWant { shard, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::NONE,
    };
    let _ = run.world.apply(shard, &Command::OpenOrder(Box::new(open)));
}

/// A shard in the state in which `Run::new` leaves it.
fn fresh(seed: u64, shard: ShardId) -> Ledger {
    Run::new(seed).world.shard(shard).clone()
}

#[test]
fn the_same_commands_give_the_same_answers_and_digest_also_through_snapshots_anywhere() {
    for seed in 0..40 {
        let run = played(seed);
        let log = run.world.log.as_ref().unwrap();
        for shard in (1..=SHARDS).map(ShardId) {
            let mine: Vec<_> = log.iter().filter(|(to, ..)| *to == shard).collect();
            let mut straight = fresh(seed, shard);
            let mut by_snapshots = fresh(seed, shard);
            for (number, (_, stamp, command, outcome)) in mine.iter().enumerate() {
                assert_eq!(straight.apply(*stamp, command), *outcome, "seed {seed}: {command:?}");
                if (number + seed as usize).is_multiple_of(7) {
                    by_snapshots = restored(&by_snapshots);
                }
                assert_eq!(
                    by_snapshots.apply(*stamp, command),
                    *outcome,
                    "seed {seed} after a snapshot: {command:?}"
                );
                if number.is_multiple_of(10) {
                    assert_eq!(
                        straight.digest(),
                        by_snapshots.digest(),
                        "seed {seed} after {number} commands"
                    );
                }
            }
            let original = run.world.shard(shard).digest();
            assert_eq!(
                (straight.digest(), by_snapshots.digest()),
                (original, original),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_rejection_changes_nothing_but_the_clock() {
    let mut rejected = 0;
    for seed in 100..115 {
        let run = played(seed);
        let log = run.world.log.as_ref().unwrap();
        for shard in (1..=SHARDS).map(ShardId) {
            let mut ledger = fresh(seed, shard);
            for (_, stamp, command, outcome) in log.iter().filter(|(to, ..)| *to == shard) {
                if let Err(why) = outcome {
                    rejected += 1;
                    // Every command moves the clock, so a command without effect moves it first.
                    let nothing = Command::Acknowledge {
                        to: ShardId(999),
                        through: 1,
                    };
                    ledger.apply(*stamp, &nothing).unwrap_err();
                    let before: Vec<_> = ledger.parts().skip(1).collect();
                    ledger.apply(*stamp, command).unwrap_err();
                    let after: Vec<_> = ledger.parts().skip(1).collect();
                    assert!(
                        before == after,
                        "seed {seed}: {command:?} was rejected ({why}) but changed the state"
                    );
                } else {
                    ledger.apply(*stamp, command).unwrap();
                }
            }
        }
    }
    assert!(rejected > 200, "only {rejected} rejections");
}

#[test]
fn two_different_states_have_different_digests() {
    let run = played(1);
    let mut seen = std::collections::BTreeSet::new();
    for shard in &run.world.shards {
        assert!(seen.insert(shard.digest()));
        let mut other = shard.clone();
        other
            .apply(
                Stamp {
                    at: Timestamp(u64::MAX / 2),
                    entropy: [0; 32],
                },
                &Command::Tick,
            )
            .unwrap();
        assert!(seen.insert(other.digest()));
    }
}
