//! One run: sales under faults; then, without faults, the end of all sales and the checks; then a power failure
//! and the same checks again; finally `usher verify` over each node's data.
//!
//! At the end of the sales, all buyers have finished, all short holds have ended, and no payment is in progress. Holds
//! of ten minutes, which the box office and voucher buyers get at side events, may remain until their deadline.
//!
//! `never_falls_over` is violated if a node exits by itself or does not return within a minute, and `heals` if no
//! request succeeds for a minute.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use ops::verify::offline;
use ops::verify::report::Promise;
use raft_node::platform::Platform;
use tokio::task::JoinHandle;
use workload::local_cluster::Error;

use super::evidence::{EvidenceSources, collect};
use super::holds;
use super::http_endpoint::HttpEndpoints;
use super::machine::{Setup, TestCluster};
use super::plan::{Killed, NODES, Round, rounds};
use super::sales::Sales;
use crate::checker::{self, Evidence, Violation};
use crate::fault::Target;
use crate::history::SuccessKind;

/// How many observations the cluster may take after a fault until a buyer succeeds again. Counting observations
/// instead of time tolerates pauses of the whole machine.
const SUCCESS_WITHIN_POLLS: u64 = 3_000;
/// Interval between observations.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// How long buyers may take to finish after the last fault.
const FINISH_WITHIN: Duration = Duration::from_secs(180);
/// How many observations a cluster without faults may take until no order is in progress.
const SETTLE_WITHIN_POLLS: u64 = 300;
/// Interval between these observations.
const SETTLE_POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Number of rounds between two lines of progress.
const LINE_EVERY: usize = 10;

/// Parameters of a run.
#[derive(Clone, Debug)]
pub struct Options {
    /// Seed of the fault schedule.
    pub seed: u64,
    /// Rounds in which one or two nodes are killed.
    pub kills: u64,
    /// Rounds in which all nodes are killed.
    pub power_cuts: u64,
    pub setup: Setup,
}

/// The result of a run.
#[derive(Debug, Default)]
pub struct Verdict {
    pub violations: Vec<Violation>,
    /// Number of injected faults by kind.
    pub faults: BTreeMap<String, u64>,
    /// Number of completed rounds.
    pub rounds: usize,
    /// Time from the first sale to the checks.
    pub took: Duration,
    /// Number of events.
    pub sales: usize,
    /// Successes by kind: held, paid, cancelled.
    pub successes: [usize; 3],
    /// Number of requests of any kind without an answer, including repetitions and those to killed nodes.
    pub unknown: u64,
    /// Numbers of paid orders and of sold seats at the end; `None` if the cluster did not settle.
    pub totals: Option<(usize, u64)>,
}

/// `say` receives lines of progress.
pub async fn run(options: &Options, say: &dyn Fn(&str)) -> Result<Verdict, Error> {
    let platform = Platform::os(&options.setup.dir).map_err(|source| Error::File {
        path: options.setup.dir.clone(),
        source,
    })?;
    let mut machine = TestCluster::start(&options.setup, options.seed).await?;
    let endpoints = HttpEndpoints::new(machine.cluster.http_addresses(), platform.clock.clone());
    let sales = Sales::new(options.seed, endpoints.clone());
    let selling = tokio::spawn(sales.clone().run());
    say("the cluster is ready; sales begin");

    let mut run = Run {
        endpoints,
        verdict: Verdict::default(),
        sales,
        backup_dir: options.setup.dir.join("backup"),
    };
    let plan = rounds(options.seed, options.kills, options.power_cuts);
    let done = run.run_rounds(&mut machine, &plan, say).await;
    if let Err(error) = &done {
        run.broken("never_falls_over", error.to_string());
    } else {
        machine.links.heal();
        say("faults have ended; the last sales continue");
        run.check_results(&mut machine, selling, say).await?;
    }
    Ok(run.finish())
}

struct Run {
    endpoints: Arc<HttpEndpoints>,
    verdict: Verdict,
    sales: Arc<Sales>,
    backup_dir: PathBuf,
}

impl Run {
    fn broken(&mut self, property: &'static str, found: String) {
        self.verdict.violations.push(Violation { property, found });
    }

    fn count(&mut self, what: &str) {
        *self.verdict.faults.entry(what.to_owned()).or_default() += 1;
    }

    /// Carries out all rounds.
    async fn run_rounds(&mut self, machine: &mut TestCluster, plan: &[Round], say: &dyn Fn(&str)) -> Result<(), Error> {
        self.await_success(0).await;
        for (number, round) in plan.iter().enumerate() {
            self.inject(machine, round).await?;
            self.verdict.rounds = number + 1;
            if self.verdict.rounds.is_multiple_of(LINE_EVERY) {
                say(&self.progress(plan.len()));
            }
            if !self.verdict.violations.is_empty() {
                break;
            }
        }
        Ok(())
    }

    async fn inject(&mut self, machine: &mut TestCluster, round: &Round) -> Result<(), Error> {
        machine.cluster.check_running()?;
        let victims = self.victims(machine, &round.killed).await;
        let until = round.network_fault.as_ref().map(|network_fault| {
            machine.links.inject(network_fault);
            self.count(network_fault.kind.name());
            self.endpoints.elapsed() + Duration::from_millis(network_fault.for_ms)
        });
        let mut helper = None;
        if let Some(stall) = round.stall {
            let node = machine.find(stall.node).await;
            if !victims.contains(&node) {
                let stall = machine.stall(node, stall.for_ms);
                helper = stall.map_err(|source| Error::Spawn {
                    what: "kill -STOP".to_owned(),
                    source,
                })?;
                self.count("SIGSTOP");
            }
        }
        tokio::time::sleep(Duration::from_millis(round.after_ms)).await;
        machine.kill(&victims);
        tokio::time::sleep(Duration::from_millis(round.down_ms)).await;
        let before = self.endpoints.successes();
        for node in &victims {
            machine.restart(*node)?;
        }
        if let Some(mut helper) = helper {
            // The helper exits by itself.
            let _ = helper.wait().await;
        }
        machine.await_alive().await?;
        if let Some(until) = until {
            let left = until.saturating_sub(self.endpoints.elapsed());
            tokio::time::sleep(left).await;
            machine.links.heal();
        }
        if round.until_success {
            self.await_success(before).await;
        }
        Ok(())
    }

    /// The nodes to kill.
    async fn victims(&mut self, machine: &TestCluster, killed: &Killed) -> Vec<usize> {
        let Killed::Kill(targets) = killed else {
            self.count("power cut of all nodes");
            return (0..NODES).collect();
        };
        self.count("kill -9 loop");
        let mut victims = Vec::new();
        for target in targets {
            let node = machine.find(*target).await;
            if !victims.contains(&node) {
                victims.push(node);
            }
            if matches!(target, Target::Leader(_)) {
                self.count("kill -9 of a leader");
            }
        }
        if victims.len() > 1 {
            self.count("two killed at once");
        }
        victims
    }

    /// Waits until more buyers have succeeded than before.
    async fn await_success(&mut self, before: u64) {
        for _ in 0..SUCCESS_WITHIN_POLLS {
            if self.endpoints.successes() > before {
                return;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let what = "no buyer succeeded within a minute after a round";
        self.broken("heals", what.to_owned());
    }

    /// Waits for the buyers, checks the result, cuts the power of all nodes, and checks again.
    async fn check_results(
        &mut self,
        machine: &mut TestCluster,
        selling: JoinHandle<()>,
        say: &dyn Fn(&str),
    ) -> Result<(), Error> {
        self.sales.close();
        match tokio::time::timeout(FINISH_WITHIN, selling).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => self.broken("buyers", error.to_string()),
            Err(_) => self.broken("heals", "buyers did not finish after the end of all faults".to_owned()),
        }
        self.check_holds();
        say("all buyers have finished; waiting until the cluster has settled");
        let before = self.verdict_now(machine).await;
        say("a last power cut");
        machine.kill(&[0, 1, 2]);
        for node in 0..NODES {
            machine.restart(node)?;
        }
        machine.await_alive().await?;
        let after = self.verdict_now(machine).await;
        self.verdict.totals = after;
        if let Some((before, after)) = before.zip(after)
            && before != after
        {
            let found = format!("before the last power cut {before:?}, after it {after:?}");
            self.broken("acked_is_durable", found);
        }
        machine.kill(&[0, 1, 2]);
        say("replaying each node's log");
        let dirs = machine.cluster.nodes.iter().map(|node| node.dir.clone());
        match offline::verify(&dirs.collect::<Vec<_>>(), None).await {
            Ok(report) => {
                for promise in Promise::ALL {
                    for found in report.verdicts.violations(promise) {
                        self.broken("usher_verify", format!("{promise:?}: {found}"));
                    }
                }
            }
            Err((dir, error)) => self.broken("usher_verify", format!("{}: {error}", dir.display())),
        }
        Ok(())
    }

    /// Checks that no hold was denied before its deadline.
    fn check_holds(&mut self) {
        let began_ms = self.endpoints.now_ms() - self.endpoints.elapsed().as_millis() as u64;
        let sales = self.sales.all();
        let early = sales.iter().flat_map(|sale| holds::check(&sale.history, began_ms));
        let early: Vec<String> = early.collect();
        drop(sales);
        for found in early {
            self.broken("hold_respected", found);
        }
    }

    /// Waits until the cluster has settled and checks it. Returns the numbers of paid orders and sold seats.
    async fn verdict_now(&mut self, machine: &mut TestCluster) -> Option<(usize, u64)> {
        let evidence = self.settle(machine).await?;
        let violations = checker::check(&evidence);
        self.verdict.violations.extend(violations);
        let orders = evidence.shards.values().flat_map(|shard| &shard.orders);
        let paid = orders.filter(|order| order.phase == "paid").count();
        let sections = evidence.shards.values().flat_map(|shard| &shard.sections);
        let sold = sections.map(|section| u64::from(section.sold)).sum();
        Some((paid, sold))
    }

    async fn settle(&mut self, machine: &mut TestCluster) -> Option<Evidence> {
        let mut why = String::new();
        for _ in 0..SETTLE_WITHIN_POLLS {
            tokio::time::sleep(SETTLE_POLL_INTERVAL).await;
            if let Err(error) = machine.cluster.check_running() {
                self.broken("never_falls_over", error.to_string());
                return None;
            }
            let sources = EvidenceSources {
                admins: machine.cluster.admin_addresses(),
                provider: machine.cluster.provider.address,
                backup_dir: &self.backup_dir,
            };
            let sales = std::mem::take(&mut *self.sales.all());
            let collected = collect(&sources, &sales).await;
            *self.sales.all() = sales;
            match collected {
                Ok(evidence) => return Some(evidence),
                Err(unsettled) => why = unsettled,
            }
        }
        self.broken("heals", format!("a healed cluster did not settle: {why}"));
        None
    }

    fn progress(&self, all: usize) -> String {
        let count = |name| self.verdict.faults.get(name).copied().unwrap_or(0);
        format!(
            "{}/{all}: {} kills, {} power cuts; {} sales, {} yes, {} requests without an answer",
            self.verdict.rounds,
            count("kill -9 loop"),
            count("power cut of all nodes"),
            self.sales.all().len(),
            self.endpoints.successes(),
            self.endpoints.unknown()
        )
    }

    fn finish(mut self) -> Verdict {
        self.verdict.took = self.endpoints.elapsed();
        self.verdict.unknown = self.endpoints.unknown();
        let sales = self.sales.all();
        self.verdict.sales = sales.len();
        for success in sales.iter().flat_map(super::sales::Sale::successes) {
            let kind = match success.kind {
                SuccessKind::Held => 0,
                SuccessKind::Paid => 1,
                SuccessKind::Cancelled => 2,
                SuccessKind::RefundRequested | SuccessKind::AmountRefundRequested | SuccessKind::MoveRequested => {
                    continue;
                }
            };
            self.verdict.successes[kind] += 1;
        }
        drop(sales);
        self.verdict
    }
}
