//! Repairs of a shard from an earlier copy of it, with outdated steps in between.

use ledger::repair::next_round;
use ledger::*;

use super::{Action, World, events};

pub const ACTIONS: &[(usize, Action)] = &[(1, keep_copy), (1, repair)];

fn keep_copy(world: &mut World) -> Option<()> {
    let shard = world.shard();
    world.copy = Some(world.ledger(shard).clone());
    Some(())
}

fn repair(world: &mut World) -> Option<()> {
    let mut copy = world.copy.take()?;
    let shard = copy.shard();
    // A repair leaves events alone that only some shards have archived, and the catalogue removes deleted ones again.
    let has_same_events = |it: &Ledger| {
        let ids = |of: &Ledger| of.events().map(|it| it.plan.event).collect::<Vec<_>>();
        it.archive_marks().next().is_none() && (it.shard() != shard || ids(it) == ids(&copy))
    };
    if copy.version() < version::REPAIRS
        || !world.has_version(version::REPAIRS)
        || !world.ledgers().into_iter().all(has_same_events)
    {
        return None;
    }
    let plans: Vec<_> = world
        .ledger(shard)
        .events()
        .map(|it| it.plan.clone())
        .collect();
    copy.begin_generation(world.ledger(shard).generation() + 1);
    world.shards[usize::from(shard.0) - 1].replace(copy);
    for plan in plans {
        world.attempt(shard, Command::InstallEvent(Box::new(plan)));
    }
    let mut sent = Vec::new();
    for _ in 0..100 {
        let round = next_round(&world.ledgers(), &[], |plan, _| plan.first_shard());
        if round.waits {
            events::deliver(world, shard, ShardId(3 - shard.0), 1_000);
        } else if round.steps.is_empty() {
            return Some(());
        }
        for (shard, step) in round.steps {
            sent.push((shard, Command::Repair(Box::new(step))));
            world.attempt(shard, sent.last()?.1.clone());
        }
        // A proposal whose outcome was unknown is applied late.
        if world.ledger(shard).closed_since().is_some() && world.rng.one_in(3) {
            let (shard, command) = world.rng.pick(sent.clone())?;
            world.attempt(shard, command);
        }
    }
    panic!("the repair does not end: {:?}", sent.last());
}
