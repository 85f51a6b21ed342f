//! Crashes at random entries of claims and transactions.

use ledger::{Command, OrderId, ShardId};

use super::{CrashInjector, Inner};
use crate::steps::planned_crash::{CrashedSide, Moment, PlannedCrash};
use crate::steps::step::Step;

/// Per run. Each costs an election, and a sale has to go on.
const CRASHES_MAX: u64 = 5;

impl CrashInjector {
    /// `commands`: those of one entry, and whether each was deferred. `proposed`: the random bytes of an entry that is
    /// not applied yet.
    pub(super) fn disturb_messages(
        &self,
        inner: &mut Inner,
        node: usize,
        group: u32,
        commands: impl Iterator<Item = (Command, bool)>,
        proposed: Option<[u8; 32]>,
    ) {
        let Some(world) = self.world().filter(|it| it.scenario.transaction_crash_percent > 0) else {
            return;
        };
        let shard = ShardId(group as u16);
        let steps = commands.flat_map(|(command, is_deferred)| inner.messages.steps_of(shard, &command, is_deferred));
        let steps: Vec<(Step, ShardId)> = steps.collect();
        let Some(&(step, other)) = steps.last() else {
            return;
        };
        // These would otherwise get most crashes.
        let is_frequent = matches!(step, Step::Message(_, "Claim" | "Acknowledge"));
        if inner.exchange_crashes >= CRASHES_MAX
            || !self.random.percent(world.scenario.transaction_crash_percent)
            || is_frequent && self.random.percent(85)
        {
            return;
        }
        inner.exchange_crashes += 1;
        let crash = PlannedCrash::at(step, &self.random);
        let victim = match crash.side {
            CrashedSide::StepShard => node,
            CrashedSide::OtherShard => world.leader(other.0.into()).unwrap_or(node),
        };
        let crashes: Vec<_> = steps
            .iter()
            .map(|&(step, _)| (OrderId(0), PlannedCrash { step, ..crash }))
            .collect();
        match proposed {
            Some(draw) => self.kill_before_applying(inner, victim, crashes, draw),
            None => self.inject(inner, victim, &crashes, Moment::Applied),
        }
    }
}
