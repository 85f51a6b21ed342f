//! The participant's side of a command across shards. A participating shard prepares its step of the command, and then
//! carries it out or undoes it, as the coordinator decides.

use super::Prepared;
use crate::ids::ShardId;
use crate::journal::Cause;
use crate::messages::Message;
use crate::state::Ledger;
use crate::step::Step;

impl Ledger {
    /// The steps of cross-shard commands that this shard has prepared, and that their coordinators have not yet
    /// committed or aborted.
    pub fn prepared_steps(&self) -> impl Iterator<Item = &Prepared> + '_ {
        self.transactions.prepared.values()
    }

    /// Handles [`Message::Prepare`]: checks a step, locks what it needs, and sends the answer to the coordinator.
    pub(crate) fn prepare_step(&mut self, coordinator: ShardId, transaction: u64, index: u32, step: &Step) {
        self.complete_changes(Cause::default());
        let answer = self.prepare(step, self.clock.now);
        if let Ok(grant) = &answer {
            let (step, grant) = (step.clone(), grant.clone());
            self.transactions.add_prepared(Prepared {
                coordinator,
                transaction,
                index,
                step,
                grant,
            });
        }
        // Changed counters are reported first, because the coordinator may be their keeper.
        self.complete_changes(Cause::default());
        let answer = Box::new(answer);
        self.outboxes.send(
            coordinator,
            Message::Prepared {
                transaction,
                index,
                answer,
            },
        );
    }

    /// Handles [`Message::Finish`]: carries out a transaction's steps that are in `committed`, and undoes the others.
    pub(crate) fn finish_steps(&mut self, coordinator: ShardId, transaction: u64, committed: &[u32]) {
        let now = self.clock.now;
        for prepared in self.transactions.take_prepared(coordinator, transaction) {
            if committed.contains(&prepared.index) {
                self.carry_out(&prepared, now);
            } else {
                self.undo(&prepared, now);
            }
        }
        self.complete_changes(Cause::default());
    }
}
