//! The coordinator of a transaction across shards. The coordinator is the shard that received the command. It asks the
//! other shards to prepare their parts of the command, and then decides whether the transaction commits.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use super::state::{Lock, Run, subject};
use super::{AskedStep, Decided, Pending};
use crate::command::Command;
use crate::ids::{OrderId, ShardId, Timestamp};
use crate::journal::Cause;
use crate::limits::{DEADLINES_PER_TICK_MAX, TRANSACTION_TIMEOUT_MS, TRANSACTIONS_MAX};
use crate::messages::Message;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::step::{Answer, Grant, Step};
use crate::version;

impl Ledger {
    /// The outcome of a command across shards that was answered with [`Acceptance::Deferred`]. Returns `None` while the
    /// command is undecided. The outcome is kept for one minute after the decision, and then this returns `None` again.
    pub fn outcome_of(&self, transaction: u64) -> Option<&Decided> {
        self.transactions.decided.get(&transaction)
    }

    /// The commands of this shard that wait for other shards, oldest first.
    pub fn pending_transactions(&self) -> impl Iterator<Item = &Pending> + '_ {
        self.transactions.pending.values()
    }

    pub(crate) fn has_transactions(&self) -> bool {
        self.version >= version::TRANSACTIONS
    }

    /// Asks other shards to prepare these steps, and returns their answers (grants) in the same order. The calling
    /// command is run again when the answers arrive, and must then ask for the same steps.
    ///
    /// # Errors
    /// The rejection of the first refused step, or `Busy` while an answer is missing. The command's handler must return
    /// the error without changing any state.
    pub(crate) fn ask(&mut self, steps: impl IntoIterator<Item = (ShardId, Step)>) -> Result<Vec<Grant>, Rejection> {
        let run = &mut self.transactions.run;
        let mut answers = Vec::new();
        for (shard, step) in steps {
            let known = run.steps.iter().position(|it| it.shard == shard && it.step == step);
            let index = known.unwrap_or_else(|| {
                let answer = None;
                run.steps.push(AskedStep { shard, step, answer });
                run.steps.len() - 1
            });
            run.used.insert(index as u32);
            answers.push(run.steps[index].answer.clone());
        }
        let answers = answers.into_iter();
        answers.map(|it| it.unwrap_or(Err(Rejection::Busy))).collect()
    }

    /// Asks one shard to prepare one step, and returns its grant. The errors are those of [`Self::ask`].
    pub(crate) fn ask_one(&mut self, shard: ShardId, step: Step) -> Answer {
        self.ask([(shard, step)])?.pop().ok_or(Rejection::Malformed)
    }

    /// The time by which the command that is being applied must be decided if it needs other shards. Such a command is
    /// applied again when the other shards have answered, and it then keeps its original deadline.
    pub(crate) fn transaction_deadline(&self) -> Timestamp {
        match self.transactions.run.transaction {
            Some((_, deadline)) => deadline,
            None => self.clock.now.plus_ms(TRANSACTION_TIMEOUT_MS),
        }
    }

    /// Commits the present command's transaction: tells the other shards to carry out the steps that they have
    /// prepared. Each of those shards does so before it handles any later message from this shard.
    pub(crate) fn commit_steps(&mut self) {
        let run = &mut self.transactions.run;
        let Some((number, _)) = run.transaction else {
            return;
        };
        let (steps, used) = (mem::take(&mut run.steps), mem::take(&mut run.used));
        for asked in &steps {
            if let Step::Quota { event, limits, .. } = &asked.step {
                // The keeper counts the whole grant until it learns how much was used.
                let counters = limits.iter().map(|(counter, _)| (*event, *counter));
                self.quotas.changed.extend(counters);
            }
        }
        probes::reached(probes::Mark::TransactionCommitted);
        self.send_finish(number, &steps, &used);
    }

    /// Completes one attempt to decide a command. If the command still waits for answers from other shards, its
    /// transaction is begun or continued. Otherwise, the steps that the command has not committed are aborted.
    pub(crate) fn end_run(&mut self, command: &Command, outcome: Outcome) -> Outcome {
        if self.transactions.run.steps.is_empty() {
            return outcome;
        }
        let deadline = self.transaction_deadline();
        let Run {
            transaction,
            steps,
            used,
        } = mem::take(&mut self.transactions.run);
        // A step that is no longer asked for could be in the way of the one that replaces it.
        let goes_on = outcome == Err(Rejection::Busy)
            && used.len() == steps.len()
            && steps.iter().any(|asked| asked.answer.is_none());
        let number = match (transaction, goes_on) {
            (None, false) => return outcome,
            (None, true) => self.begin_transaction(command, &steps)?,
            (Some((number, _)), true) => number,
            (Some((number, _)), false) => {
                self.send_finish(number, &steps, &BTreeSet::new());
                return outcome;
            }
        };
        for (index, asked) in (0..).zip(&steps).filter(|(_, it)| it.answer.is_none()) {
            let step = Box::new(asked.step.clone());
            self.outboxes.send(
                asked.shard,
                Message::Prepare {
                    transaction: number,
                    index,
                    step,
                },
            );
        }
        let command = command.clone();
        self.transactions.add_pending(Pending {
            number,
            command,
            deadline,
            steps,
        });
        Ok(Acceptance::Deferred { transaction: number })
    }

    fn begin_transaction(&mut self, command: &Command, steps: &[AskedStep]) -> Result<u64, Rejection> {
        let all = &mut self.transactions;
        if subject(command).is_none_or(|subject| all.subjects.contains_key(&subject)) {
            return Err(Rejection::Busy);
        }
        let is_behind = steps.iter().any(|asked| self.outboxes.is_full(asked.shard));
        if is_behind || all.pending.len() >= probes::limit(TRANSACTIONS_MAX, 4) {
            return Err(Rejection::Overloaded);
        }
        all.last += 1;
        Ok(all.last)
    }

    /// Handles [`Message::Prepared`]: stores another shard's answer to a step, and runs the command again once all
    /// answers have arrived. An answer for an aborted transaction is ignored, because the other shard has already been
    /// sent `Finish`.
    pub(crate) fn step_prepared(&mut self, number: u64, index: u32, answer: &Answer) {
        let Some(pending) = self.transactions.pending.get_mut(&number) else {
            return;
        };
        if let Some(asked) = pending.steps.get_mut(index as usize) {
            asked.answer = Some(answer.clone());
        }
        if pending.steps.iter().any(|asked| asked.answer.is_none()) {
            return;
        }
        if pending.deadline <= self.clock.now {
            return self.abort(number);
        }
        let Some(pending) = self.transactions.take_pending(number) else {
            return;
        };
        let shards = pending.shards();
        let run = Run {
            transaction: Some((number, pending.deadline)),
            steps: pending.steps,
            used: BTreeSet::new(),
        };
        match self.run_inside(&pending.command, run) {
            Ok(Acceptance::Deferred { .. }) => {}
            outcome => self.record_outcome(number, outcome, shards),
        }
    }

    /// Runs `command` in the middle of applying another command. The caller must not reject the outer command
    /// afterwards, because a rejection would not undo the changes that `command` has made.
    pub(crate) fn run_inside(&mut self, command: &Command, run: Run) -> Outcome {
        self.complete_changes(Cause::default());
        let outer = mem::replace(&mut self.transactions.run, run);
        let now = self.clock.now;
        let outcome = self.run(command, now, now);
        self.transactions.run = outer;
        outcome
    }

    /// Aborts a bounded number of transactions whose deadline has passed, and returns that number.
    pub(crate) fn abort_overdue(&mut self, now: Timestamp) -> usize {
        let pending = self.pending_transactions().take(DEADLINES_PER_TICK_MAX);
        let overdue = pending.take_while(|it| it.deadline <= now);
        let numbers: Vec<u64> = overdue.map(|it| it.number).collect();
        numbers.iter().for_each(|number| self.abort(*number));
        numbers.len()
    }

    /// Aborts the transaction about an order, if there is one.
    pub(crate) fn abort_transaction_of(&mut self, order: OrderId) {
        if let Some(number) = self.transactions.subjects.get(&Lock::Order(order)) {
            self.abort(*number);
        }
    }

    /// Aborts all pending transactions that this shard coordinates and that have a step in the shard `shard`.
    pub(crate) fn abort_transactions_with(&mut self, shard: ShardId) {
        let pending = self.pending_transactions();
        let pending = pending.filter(|it| it.shards().contains(&shard));
        let numbers: Vec<u64> = pending.map(|it| it.number).collect();
        numbers.iter().for_each(|number| self.abort(*number));
    }

    fn abort(&mut self, number: u64) {
        if let Some(pending) = self.transactions.take_pending(number) {
            self.send_finish(number, &pending.steps, &BTreeSet::new());
            self.record_outcome(number, Err(Rejection::Busy), pending.shards());
        }
    }

    fn record_outcome(&mut self, number: u64, outcome: Outcome, shards: BTreeSet<ShardId>) {
        let at = self.clock.now;
        self.transactions.decided.insert(
            number,
            Decided {
                number,
                at,
                outcome,
                shards,
            },
        );
    }

    fn send_finish(&mut self, transaction: u64, steps: &[AskedStep], committed: &BTreeSet<u32>) {
        let mut shards: BTreeMap<ShardId, Vec<u32>> = BTreeMap::new();
        for (index, asked) in (0..).zip(steps) {
            // A shard keeps nothing of a step that it has refused.
            if !matches!(asked.answer, Some(Err(_))) {
                shards.entry(asked.shard).or_default().extend(committed.get(&index));
            }
        }
        for (shard, committed) in shards {
            self.outboxes.send(shard, Message::Finish { transaction, committed });
        }
    }
}
