//! Orders over several shards on an unreliable network (P2). Goal: every order ends complete or without
//! anything, whatever is lost, repeated or reordered, and whichever process stops half way.
//!
//! Method: random runs (`lossy_run.rs`), one per seed, and all short histories of one order over two shards.
//! Safety is checked after each step, and the final state after the faults have ended.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use ledger::command::*;
use ledger::outcome::OrderPhase;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::snapshot::Part;
use ledger::*;
use test_ledger::World;
use test_ledger::commands::{answer, new_order, start_payment};
use test_ledger::names::EVENT;
use test_ledger::plan;

use crate::lossy_run::{HOLD_MS, Run};

#[test]
fn an_order_over_several_shards_is_all_or_nothing_whatever_the_network_does() {
    let runs = 10_000;
    let mut paid = 0;
    for seed in 0..runs {
        let mut run = Run::new(seed);
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            for _ in 0..80 {
                run.step();
                run.check_safety();
            }
            run.end_faults();
            run.check_final_state();
        }));
        if let Err(panic) = result {
            eprintln!("seed {seed} fails");
            std::panic::resume_unwind(panic);
        }
        paid += run
            .orders
            .iter()
            .filter(|(id, _)| run.world.shard(id.home()).order(*id).is_some())
            .count();
    }
    assert!(
        paid > runs as usize / 10,
        "only {paid} orders were paid, so the runs prove little"
    );
}

/// All histories of two shards and one order within a few steps.
#[test]
fn every_short_history_of_one_order_over_two_shards_ends_complete_or_without_anything() {
    let mut world = World::new(2);
    world.now = Timestamp(1_000);
    let mut event = plan::event(vec![plan::seated(1, 1, 2, 10), plan::seated(2, 1, 2, 10)]);
    event.rules.hold_ms = HOLD_MS;
    world.apply_everywhere(&Command::InstallEvent(Box::new(event)));
    let id = OrderId::new(ShardId(1), 77);
    let seats = SeatList::new(&[SeatNo(0)]).unwrap();
    let leg = |shard: u16| LegWant {
        shard: ShardId(shard),
        want: Want::Seats {
            section: SectionNo(shard - 1),
            seats,
        },
    };
    let open = new_order(id, EVENT, BuyerId(1), vec![leg(1), leg(2)]);
    world.apply(ShardId(1), &Command::OpenOrder(Box::new(open))).unwrap();
    let opened = world.clone();
    let mut legs = Vec::new();
    for leg in 0..2 {
        let section = SectionNo(u16::from(leg));
        let key = LegKey { order: id, leg };
        let (want, until) = (Want::Seats { section, seats }, world.now.plus_ms(HOLD_MS));
        let hold = HoldLeg {
            leg: key,
            event: EVENT,
            buyer: BuyerId(1),
            want,
            until,
            phase: 0,
        };
        match world.apply(ShardId(1 + u16::from(leg)), &Command::HoldLeg(Box::new(hold))) {
            Ok(Acceptance::LegHeld(held)) => legs.push(held),
            other => panic!("{other:?}"),
        }
    }
    world
        .apply(ShardId(1), &Command::RecordHeld { order: id, legs })
        .unwrap();

    // Starts from the opened order, and from the moment when the API server has reported it held.
    let mut seen = BTreeSet::new();
    let mut todo = VecDeque::from([(opened, 0), (world, 0)]);
    let depth = 9;
    let mut ends: BTreeMap<bool, usize> = BTreeMap::new();
    while let Some((world, steps)) = todo.pop_front() {
        let states: Vec<String> = world.shards.iter().map(state_of).collect();
        if !seen.insert((states, world.now)) {
            continue;
        }
        *ends.entry(ends_paid(world.clone(), id)).or_default() += 1;
        if steps == depth {
            continue;
        }
        for action in 0..8 {
            let mut world = world.clone();
            act(&mut world, id, action);
            todo.push_back((world, steps + 1));
        }
    }
    assert!(ends.len() == 2 && seen.len() > 300, "{ends:?} of {}", seen.len());
}

/// The state without the number of commands that led to it.
fn state_of(shard: &Ledger) -> String {
    let mut parts: Vec<Part> = shard.parts().collect();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.applied = 0;
    }
    format!("{parts:?}")
}

fn act(world: &mut World, id: OrderId, action: usize) {
    match action {
        // One message of one outbox arrives.
        0..=3 => {
            let (from, to) = (ShardId(1 + action as u16 / 2), ShardId(1 + action as u16 % 2));
            let Some((deliver, first, _)) = world.delivery(from, to, 1) else {
                return;
            };
            let once = world.apply(to, &deliver);
            assert_eq!(
                world.apply(to, &deliver),
                once,
                "a repeated message has no further effect"
            );
            world.apply(from, &Command::Acknowledge { to, through: first }).unwrap();
        }
        4 => {
            let pay = start_payment(id, BuyerId(1), "card");
            let _ = world.apply(ShardId(1), &pay);
        }
        5 | 6 => {
            let Some(due) = world.shard(ShardId(1)).payments_due(1).pop() else {
                return;
            };
            let result = if action == 5 || due.step == PaymentStep::Capture {
                PaymentResult::Done { reference: "r".into() }
            } else {
                PaymentResult::Refused { reason: "no".into() }
            };
            world.apply(ShardId(1), &answer(&due, result)).unwrap();
        }
        _ => {
            // Time passes: enough for the API server's grace period; two steps end an opening or a hold.
            world.now.0 += 10_000;
            world.apply_everywhere(&Command::Tick);
        }
    }
}

fn ends_paid(mut world: World, id: OrderId) -> bool {
    for _ in 0..12 {
        world.now.0 += 30_000;
        world.apply_everywhere(&Command::Tick);
        world.deliver_all();
        for due in world.shard(ShardId(1)).payments_due(9) {
            let result = PaymentResult::Done { reference: "r".into() };
            world.apply(ShardId(1), &answer(&due, result)).unwrap();
        }
    }
    let sold: u32 = world.shards.iter().map(|shard| shard.counts(EVENT).sold).sum();
    let held: u32 = world
        .shards
        .iter()
        .map(|shard| shard.counts(EVENT).held + shard.counts(EVENT).pinned)
        .sum();
    let paid = world
        .shard(ShardId(1))
        .order(id)
        .is_some_and(|order| order.phase() == OrderPhase::Paid);
    assert_eq!((sold, held), (if paid { 2 } else { 0 }, 0));
    paid
}
