//! Runs sequences, shrinks those that fail, and reports them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use super::oracle::Violation;
use super::steps::{Method, Sequence, Step};
use super::world::World;

/// The environment variable with a sequence in JSON, which is run instead of the random ones.
pub const SEQUENCE: &str = "OUTFLOW_SEQUENCE";

pub struct Run {
    pub result: Result<(), Violation>,
    /// The steps up to a violation, without those that were impossible or refused.
    pub taken: Vec<Step>,
    /// The steps of the enumeration that are possible after the last one, and after each further `Webhook(0)` that
    /// this run has also checked. Empty if a step has violated an invariant.
    choices: Vec<Vec<Step>>,
    pub trace: Vec<String>,
}

fn command(sequence: &Sequence) -> String {
    let json = serde_json::to_string(sequence).expect("a sequence is JSON");
    format!("{SEQUENCE}='{json}' cargo xtask check api outflows::random")
}

/// Runs a sequence on one thread with a paused clock, so that its result depends on nothing else.
pub fn run(sequence: &Sequence) -> Run {
    let steps = async {
        let mut world = Box::pin(World::after_purchase(sequence.method)).await;
        let (mut taken, mut choices) = (Vec::new(), Vec::new());
        let result = async {
            for &step in &sequence.steps {
                let has_happened = world.take(step).await;
                taken.extend((has_happened != Ok(false)).then_some(step));
                has_happened?;
            }
            choices.push(world.choices());
            choices.extend(Box::pin(world.come_to_rest()).await?);
            Ok(())
        };
        Run {
            result: result.await,
            taken,
            choices,
            trace: world.trace,
        }
    };
    let mut runtime = tokio::runtime::Builder::new_current_thread();
    let runtime = runtime.enable_time().start_paused(true).build();
    let runtime = runtime.expect("a runtime");
    catch_unwind(AssertUnwindSafe(|| runtime.block_on(steps))).unwrap_or_else(|panic| {
        eprintln!("The panic repeats with: {}", command(sequence));
        resume_unwind(panic)
    })
}

/// A search continues after a violation, so that a frequent fault does not hide the others.
#[derive(Default)]
pub struct Search {
    sequence_count: usize,
    failure_count: usize,
    /// For shrinking, which meets the same short sequences again and again.
    results: BTreeMap<Sequence, Result<(), Violation>>,
    /// The printed violations without their numbers, so that another ticket or amount is no further finding.
    findings: BTreeSet<String>,
}

impl Search {
    /// Runs a sequence, and prints a new violation. `origin` names the seed.
    pub fn check(&mut self, sequence: &Sequence, origin: &str) -> Run {
        let run = run(sequence);
        self.sequence_count += 1;
        self.results.insert(sequence.clone(), run.result.clone());
        if let Err(violation) = &run.result {
            self.failure_count += 1;
            let mut shrunk = (sequence.clone(), violation.clone());
            self.try_steps(&mut shrunk, run.taken.clone());
            self.shrink(&mut shrunk);
            let (sequence, Violation { invariant, detail }) = shrunk;
            let Sequence { method, steps } = &sequence;
            let finding = format!("{method:?} {steps:?} violates {invariant:?}");
            if self.findings.insert(finding.replace(char::is_numeric, "")) {
                let (number, command) = (self.sequence_count, command(&sequence));
                eprintln!("{origin}, sequence {number}: {finding}: {detail}\n  {command}");
            }
        }
        run
    }

    /// Replaces the steps of a failure, if the new ones violate the same invariant.
    fn try_steps(&mut self, failure: &mut (Sequence, Violation), steps: Vec<Step>) -> bool {
        let method = failure.0.method;
        let sequence = Sequence { method, steps };
        let result = self.results.entry(sequence.clone());
        match result.or_insert_with_key(|it| run(it).result) {
            Err(violation) if violation.invariant == failure.1.invariant => {
                *failure = (sequence, violation.clone());
                true
            }
            _ => false,
        }
    }

    /// Removes single steps until each is needed.
    fn shrink(&mut self, failure: &mut (Sequence, Violation)) {
        let mut has_shrunk = true;
        while std::mem::take(&mut has_shrunk) {
            for at in (0..failure.0.steps.len()).rev() {
                let mut steps = failure.0.steps.clone();
                steps.remove(at);
                has_shrunk |= self.try_steps(failure, steps);
            }
        }
    }

    /// Checks all sequences of up to `length` steps, with the webhooks in every order and at every position between
    /// them. A sequence is not continued after a step that has not happened, or that has violated an invariant.
    ///
    /// The sequences that are equal up to their second step other than a webhook form a numbered branch. Only
    /// those in `branches` are checked, so a run can be divided or continued.
    pub fn enumerate(&mut self, method: Method, length: usize, branches: &Range<usize>) {
        let is_webhook = |step: &Step| matches!(step, Step::Webhook(_));
        let (mut stack, mut branch_count) = (vec![Vec::new()], 0);
        while let Some(steps) = stack.pop() {
            let step_count = steps.iter().filter(|it| !is_webhook(it)).count();
            if step_count == 2 && !steps.last().is_some_and(is_webhook) {
                let branch = branch_count;
                branch_count += 1;
                if !branches.contains(&branch) {
                    continue;
                }
                eprintln!("{method:?}: branch {branch} {steps:?} begins; {}", self.summary());
            }
            let sequence = Sequence { method, steps };
            let (run, steps) = (self.check(&sequence, "enumeration"), sequence.steps);
            if run.taken != steps {
                continue;
            }
            let left = length - step_count;
            let is_new = |step: &Step| match step {
                Step::Webhook(_) => true,
                _ if left == 0 || !step.suits(method) => false,
                // The tickets are alike until a step has named one.
                _ if step.ticket() == Some(1) => steps.iter().any(|it| it.ticket().is_some()),
                // These matter only after another step, or before one.
                Step::Crash | Step::ExpireKeys => !steps.is_empty(),
                Step::Backup => !steps.is_empty() && left > 1,
                Step::LoseAnswer => left > 1,
                // Otherwise it is a plain refund, or one that is followed by a payout.
                Step::RefundAndPay(_) => method == Method::Transfer,
                _ => true,
            };
            let checked = run.choices.len().saturating_sub(1);
            self.sequence_count += checked;
            for (delivered, choices) in run.choices.into_iter().enumerate().rev() {
                let start = [steps.clone(), vec![Step::Webhook(0); delivered]].concat();
                let is_unchecked = |step: &Step| *step != Step::Webhook(0) || delivered == checked;
                let next = choices.into_iter().filter(is_new).filter(is_unchecked);
                stack.extend(next.rev().map(|step| [&start[..], &[step]].concat()));
            }
        }
        eprintln!("{method:?} has {branch_count} branches; {}", self.summary());
    }

    fn summary(&self) -> String {
        let (failed, all) = (self.failure_count, self.sequence_count);
        format!("{failed} of {all} sequences violate an invariant")
    }

    #[track_caller]
    pub fn assert_no_violation(&self) {
        let (summary, kinds) = (self.summary(), self.findings.len());
        assert!(self.failure_count == 0, "{summary}; {kinds} are shrunk above");
    }
}
