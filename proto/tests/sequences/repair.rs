//! Repairs of a shard from an earlier copy of it, with outdated steps in between.

use ledger::repair::next_round;
use ledger::*;
use test_ledger::commands::install;
use test_ledger::{Action, Scenario};

use super::{CopyStep, Sequence};

pub const ACTIONS: &[(usize, Action<Sequence>)] = &[(1, keep_copy), (1, repair)];

fn keep_copy(sequence: &mut Sequence) -> Option<()> {
    let shard = sequence.any_shard();
    sequence.log_copy_step(CopyStep::Keep(shard));
    sequence.copy = Some(sequence.shard(shard).clone());
    Some(())
}

fn repair(sequence: &mut Sequence) -> Option<()> {
    if sequence.copy.is_none() {
        keep_copy(sequence);
        super::archive::others(sequence, 8);
    }
    let mut copy = sequence.copy.take()?;
    let shard = copy.shard();
    // A repair leaves events alone that only some shards have archived, and the catalogue removes deleted ones again.
    let has_same_events = |it: &Ledger| {
        let ids = |of: &Ledger| of.events().map(|it| it.plan.event).collect::<Vec<_>>();
        it.archive_marks().next().is_none() && (it.shard() != shard || ids(it) == ids(&copy))
    };
    if copy.version() < version::REPAIRS
        || !sequence.has_version(version::REPAIRS)
        || !sequence.ledgers().into_iter().all(has_same_events)
    {
        return None;
    }
    let plans: Vec<_> = sequence.shard(shard).events().map(|it| it.plan.clone()).collect();
    copy.begin_generation(sequence.shard(shard).generation() + 1);
    sequence.replace(copy);
    for plan in plans {
        sequence.attempt(shard, install(plan));
    }
    let mut sent = Vec::new();
    for _ in 0..100 {
        let round = next_round(&sequence.ledgers(), &[], |plan, _| plan.first_shard());
        if round.waits {
            sequence.deliver(shard, ShardId(3 - shard.0), 1_000);
        } else if round.steps.is_empty() {
            return Some(());
        }
        for (shard, step) in round.steps {
            sent.push((shard, Command::Repair(Box::new(step))));
            sequence.attempt(shard, sent.last()?.1.clone());
        }
        // A proposal whose outcome was unknown is applied late.
        if sequence.shard(shard).closed_since().is_some() && sequence.rng.one_in(3) {
            let (shard, command) = sequence.rng.pick(sent.clone())?;
            sequence.attempt(shard, command);
        }
    }
    panic!("the repair does not end: {:?}", sent.last());
}
