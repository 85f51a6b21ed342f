//! Observes the entries of all leaders and kills a leader when it reaches a planned step.

mod messages;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, Weak};
use std::time::Duration;

use bytes::Bytes;
use ledger::outcome::Rejection;
use ledger::{BuyerId, Command, Ledger, OrderId, ShardId, Timestamp};
use raft_node::entry_observer::{AppliedEntry, AppliedProposal, EntryObserver, ProposedEntry, RestoredState};
use tokio::sync::mpsc;

use super::World;
use crate::committed_log::CommittedLog;
use crate::history::History;
use crate::platform::elapsed;
use crate::seed::Stream;
use crate::steps::due::{is_due, was_swept};
use crate::steps::message_log::MessageLog;
use crate::steps::messages::MessageSteps;
use crate::steps::planned_crash::{CrashedSide, Moment, PlannedCrash};
use crate::steps::step::Step;

/// Number of crashes by step, killed leader and time.
pub type CrashCounts = BTreeMap<(Step, CrashedSide, Moment), u64>;

/// The planned crashes of a run and their results.
pub struct CrashInjector {
    world: OnceLock<Weak<World>>,
    history: Arc<History>,
    /// Everything that replicas apply.
    pub log: CommittedLog,
    random: Stream,
    /// Percentage of cross-shard orders without a plan that get a random one.
    random_percent: u64,
    actions: mpsc::UnboundedSender<DelayedAction>,
    inner: Mutex<Inner>,
}

/// Work that has to survive the node's process.
pub enum DelayedAction {
    /// Kills a leader after a delay.
    Kill(u64, Duration),
    /// Restarts a node after a delay.
    Restart(usize, Duration),
}

#[derive(Default)]
struct Inner {
    stopped: bool,
    plans: BTreeMap<BuyerId, Vec<PlannedCrash>>,
    orders: BTreeMap<OrderId, Tracked>,
    message_log: MessageLog,
    messages: MessageSteps,
    exchange_crashes: u64,
    delayed_kills: BTreeMap<u64, DelayedKill>,
    next_delayed_kill: u64,
    crash_counts: CrashCounts,
    crash_count: u64,
}

/// An order that spans shards.
#[derive(Default)]
struct Tracked {
    legs: Vec<ShardId>,
    crashes: Vec<PlannedCrash>,
    /// Steps that a proposed tick will carry out.
    due: Vec<Step>,
    hit: bool,
}

/// A leader that will be killed.
struct DelayedKill {
    /// Random bytes of the entry's stamp, which identify the entry.
    draw: [u8; 32],
    victim: usize,
    crashes: Vec<(OrderId, PlannedCrash)>,
}

/// The entry observer of a node.
pub struct CrashObserver {
    pub node: usize,
    pub injector: Arc<CrashInjector>,
}

impl EntryObserver for CrashObserver {
    fn proposed(&self, proposal: ProposedEntry<'_>) {
        self.injector.log.proposed(proposal.stamp.draw);
        self.injector.proposed(self.node, proposal);
    }

    fn applied(&self, applied: AppliedProposal<'_>) {
        self.injector.applied(self.node, applied);
    }

    fn replicated(&self, replication: AppliedEntry<'_>) {
        self.injector.log.replicated(self.node, replication);
    }

    fn restored(&self, restoration: RestoredState<'_>) {
        self.injector.log.restored(self.node, restoration);
    }

    fn elected(&self, group: u32, term: u64) {
        self.injector.log.leader_elected(self.node, group, term);
    }
}

impl CrashInjector {
    /// A crash injector without a world, and its queue of work.
    pub fn new(
        seed: u64,
        random_percent: u64,
        history: Arc<History>,
    ) -> (Arc<Self>, mpsc::UnboundedReceiver<DelayedAction>) {
        let (actions, queue) = mpsc::unbounded_channel();
        let injector = Arc::new(Self {
            world: OnceLock::new(),
            history,
            log: CommittedLog::new(elapsed),
            random: Stream::new(seed, "aims"),
            random_percent,
            actions,
            inner: Mutex::default(),
        });
        (injector, queue)
    }

    /// Sets the world in which it acts.
    pub fn enter(&self, world: &Arc<World>) {
        let fresh = self.world.set(Arc::downgrade(world)).is_ok();
        assert!(fresh, "an injector acts in one world");
    }

    /// Sets the crashes for this buyer's next order that spans shards.
    pub fn plan(&self, buyer: BuyerId, crashes: Vec<PlannedCrash>) {
        self.lock().plans.insert(buyer, crashes);
    }

    /// Stops injecting crashes.
    pub fn stop(&self) {
        let mut inner = self.lock();
        inner.stopped = true;
        inner.delayed_kills.clear();
    }

    /// The steps that were hit, the number of crashes, and messages whose content changed between deliveries.
    pub fn results(&self) -> (CrashCounts, u64, Vec<String>) {
        let inner = self.lock();
        (
            inner.crash_counts.clone(),
            inner.crash_count,
            inner.message_log.changed.clone(),
        )
    }

    /// Every order that spanned shards, and whether a crash hit it.
    pub fn orders(&self) -> Vec<(OrderId, bool)> {
        let inner = self.lock();
        inner.orders.iter().map(|(id, of)| (*id, of.hit)).collect()
    }

    /// Carries out the queued work outside of all nodes.
    pub async fn run(self: Arc<Self>, mut queue: mpsc::UnboundedReceiver<DelayedAction>) {
        while let Some(action) = queue.recv().await {
            let injector = self.clone();
            tokio::spawn(async move {
                match action {
                    DelayedAction::Kill(kill, after) => {
                        tokio::time::sleep(after).await;
                        let mut inner = injector.lock();
                        if let Some(kill) = inner.delayed_kills.remove(&kill) {
                            injector.inject(&mut inner, kill.victim, &kill.crashes, Moment::Appended);
                        }
                    }
                    DelayedAction::Restart(node, after) => {
                        tokio::time::sleep(after).await;
                        if let Some(world) = injector.world() {
                            injector
                                .history
                                .note(&format!("planned crash: node {} restarts", node + 1));
                            world.restart(node);
                        }
                    }
                }
            });
        }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of the lock panics")
    }

    fn world(&self) -> Option<Arc<World>> {
        self.world.get().and_then(Weak::upgrade)
    }

    fn proposed(&self, node: usize, proposal: ProposedEntry<'_>) {
        let Some(world) = self.world().filter(|world| !world.is_down(node)) else {
            return;
        };
        let mut inner = self.lock();
        if inner.stopped {
            return;
        }
        let now = Timestamp(proposal.stamp.at_ms);
        let group = proposal.group;
        let mut touched = Vec::new();
        for command in decoded(group, proposal.commands) {
            if let Command::OpenOrder(open) = &command {
                self.opened(&mut inner, open);
            }
            match &command {
                Command::Deliver { from, first, messages } => {
                    let delivered = inner.message_log.deliver(from.0.into(), group, *first, messages);
                    touched.extend(delivered.into_iter().map(|(id, kind)| (id, Step::Deliver(kind))));
                }
                Command::Acknowledge { to, through } => {
                    let delivered = inner.message_log.acknowledged(group, to.0.into(), *through);
                    let step = |(id, kind)| (id, Step::Acknowledge(kind));
                    touched.extend(delivered.into_iter().map(step));
                }
                Command::Tick => {
                    read_replica(&world, node, group, |ledger| touched.extend(inner.due_in(ledger, now)));
                }
                command => touched.extend(Step::of(command)),
            }
        }
        let commands = decoded(group, proposal.commands).into_iter().map(|it| (it, false));
        self.disturb_messages(&mut inner, node, group, commands, Some(proposal.stamp.draw));
        let crashes = inner.matching(&touched, Moment::Appended);
        let Some((victim, crashes)) = self.resolve(&world, &inner, node, crashes) else {
            return;
        };
        self.kill_before_applying(&mut inner, victim, crashes, proposal.stamp.draw);
    }

    /// `draw` identifies the proposed entry.
    fn kill_before_applying(
        &self,
        inner: &mut Inner,
        victim: usize,
        crashes: Vec<(OrderId, PlannedCrash)>,
        draw: [u8; 32],
    ) {
        let delay_us = crashes[0].1.delay_us;
        if delay_us < 1_000 {
            self.inject(inner, victim, &crashes, Moment::Appended);
            return;
        }
        let number = inner.next_delayed_kill;
        inner.next_delayed_kill += 1;
        let kill = DelayedKill { draw, victim, crashes };
        inner.delayed_kills.insert(number, kill);
        // The receiver outlives every node.
        let _ = self
            .actions
            .send(DelayedAction::Kill(number, Duration::from_micros(delay_us)));
    }

    fn applied(&self, node: usize, applied: AppliedProposal<'_>) {
        let Some(world) = self.world().filter(|world| !world.is_down(node)) else {
            return;
        };
        let mut inner = self.lock();
        if inner.stopped {
            return;
        }
        let group = applied.group;
        // The entry was applied before the delay had passed. The leader is killed nevertheless.
        let draw = applied.entry.stamp.draw;
        let pending = inner.delayed_kills.iter().find(|(_, kill)| kill.draw == draw);
        if let Some(number) = pending.map(|(number, _)| *number) {
            let kill = inner.delayed_kills.remove(&number).expect("found a moment ago");
            self.inject(&mut inner, kill.victim, &kill.crashes, Moment::Applied);
            return;
        }
        let mut touched = Vec::new();
        let commands = decoded(group, applied.entry.commands);
        for (command, outcome) in commands.iter().zip(applied.outcomes) {
            let Ok(outcome) = proto::decode_outcome(outcome) else {
                continue;
            };
            match (command, outcome) {
                (Command::HoldLeg(hold), Err(why)) if why != Rejection::LegEnded => {
                    touched.push((hold.leg.order, Step::RefuseLeg));
                }
                (_, Err(_)) => {}
                (Command::Deliver { from, first, messages }, Ok(_)) => {
                    let delivered = inner.message_log.deliver(from.0.into(), group, *first, messages);
                    touched.extend(delivered.into_iter().map(|(id, kind)| (id, Step::Deliver(kind))));
                }
                (Command::Acknowledge { to, through }, Ok(_)) => {
                    let delivered = inner.message_log.acknowledged(group, to.0.into(), *through);
                    let step = |(id, kind)| (id, Step::Acknowledge(kind));
                    touched.extend(delivered.into_iter().map(step));
                    inner.message_log.forget(group, to.0.into(), *through);
                }
                (Command::Tick, Ok(_)) => {
                    read_replica(&world, node, group, |ledger| touched.extend(inner.swept_in(ledger)));
                }
                (command, Ok(_)) => touched.extend(Step::of(command)),
            }
        }
        let is_deferred = |it: &Bytes| matches!(proto::decode_outcome(it), Ok(Ok(ledger::Acceptance::Deferred { .. })));
        let commands = commands.into_iter().zip(applied.outcomes.iter().map(is_deferred));
        self.disturb_messages(&mut inner, node, group, commands, None);
        let crashes = inner.matching(&touched, Moment::Applied);
        if let Some((victim, crashes)) = self.resolve(&world, &inner, node, crashes) {
            self.inject(&mut inner, victim, &crashes, Moment::Applied);
        }
    }

    /// Assigns planned or random crashes to a new order.
    fn opened(&self, inner: &mut Inner, open: &ledger::command::OpenOrder) {
        let home = open.order.home();
        if open.legs.iter().all(|leg| leg.shard == home) || inner.orders.contains_key(&open.order) {
            return;
        }
        let crashes = match inner.plans.remove(&open.buyer) {
            Some(crashes) => crashes,
            None if self.random_percent > 0 && self.random.percent(self.random_percent) => {
                vec![PlannedCrash::anywhere(&self.random)]
            }
            None => Vec::new(),
        };
        let tracked = Tracked {
            legs: open.legs.iter().map(|leg| leg.shard).collect(),
            crashes,
            ..Tracked::default()
        };
        inner.orders.insert(open.order, tracked);
    }

    /// The node that has to be killed for these crashes, and the crashes that this serves.
    fn resolve(
        &self,
        world: &World,
        inner: &Inner,
        node: usize,
        crashes: Vec<(OrderId, PlannedCrash)>,
    ) -> Option<(usize, Vec<(OrderId, PlannedCrash)>)> {
        let victim = |(id, crash): &(OrderId, PlannedCrash)| match crash.side {
            CrashedSide::StepShard => node,
            CrashedSide::OtherShard => {
                let legs = &inner.orders[id].legs;
                let shard = if crash.step.is_home() {
                    let away: Vec<_> = legs.iter().filter(|leg| **leg != id.home()).collect();
                    *away[id.0 as usize % away.len()]
                } else {
                    id.home()
                };
                world.leader(shard.0.into()).unwrap_or(node)
            }
        };
        let first = victim(crashes.first()?);
        let served = crashes.into_iter().filter(|crash| victim(crash) == first);
        Some((first, served.collect()))
    }

    fn inject(&self, inner: &mut Inner, victim: usize, crashes: &[(OrderId, PlannedCrash)], moment: Moment) {
        let Some(world) = self.world() else { return };
        if inner.stopped || world.is_down(victim) {
            return;
        }
        inner.crash_count += 1;
        for (id, crash) in crashes {
            *inner.crash_counts.entry((crash.step, crash.side, moment)).or_default() += 1;
            if let Some(tracked) = inner.orders.get_mut(id) {
                tracked.hit = true;
            }
        }
        let (id, crash) = crashes[0];
        self.history.note(&format!(
            "planned crash: node {} is killed at {} {moment:?} {:?} of {id} (power {})",
            victim + 1,
            crash.step,
            crash.side,
            crash.power
        ));
        world.kill(victim, crash.power);
        let down = Duration::from_millis(crash.down_ms);
        let _ = self.actions.send(DelayedAction::Restart(victim, down));
    }
}

impl Inner {
    /// Removes the crashes that are planned for these steps.
    fn matching(&mut self, touched: &[(OrderId, Step)], moment: Moment) -> Vec<(OrderId, PlannedCrash)> {
        let mut matching = Vec::new();
        for (id, step) in touched {
            let Some(tracked) = self.orders.get_mut(id) else {
                continue;
            };
            let hit = |crash: &PlannedCrash| crash.step == *step && crash.moment == moment;
            if let Some(at) = tracked.crashes.iter().position(hit) {
                tracked.due.retain(|due| due != step);
                matching.push((*id, tracked.crashes.remove(at)));
            }
        }
        matching
    }

    /// Planned orders and legs that a tick at `now` would expire.
    fn due_in(&mut self, ledger: &Ledger, now: Timestamp) -> Vec<(OrderId, Step)> {
        let now = now.max(ledger.now());
        let mut due = Vec::new();
        for (id, tracked) in &mut self.orders {
            for crash in &tracked.crashes {
                if is_due(ledger, *id, tracked.legs.len(), crash.step, now) {
                    tracked.due.push(crash.step);
                    due.push((*id, crash.step));
                }
            }
        }
        due
    }

    /// Those that it has expired.
    fn swept_in(&self, ledger: &Ledger) -> Vec<(OrderId, Step)> {
        let mut swept = Vec::new();
        for (id, tracked) in &self.orders {
            let done = |step: &&Step| was_swept(ledger, *id, &tracked.legs, **step);
            swept.extend(tracked.due.iter().filter(done).map(|step| (*id, *step)));
        }
        swept
    }
}

/// Decodes the commands of a ledger's entry.
fn decoded(group: u32, commands: &[Bytes]) -> Vec<Command> {
    if group == cluster::SYSTEM_GROUP {
        return Vec::new();
    }
    commands
        .iter()
        .filter_map(|bytes| proto::decode_command(bytes).ok())
        .collect()
}

/// Reads a node's replica; does nothing if the node is not running.
fn read_replica(world: &World, node: usize, group: u32, read: impl FnOnce(&Ledger)) {
    let Some(running) = world.running_node(node) else {
        return;
    };
    let shard = u16::try_from(group).map(ShardId).ok();
    if let Some(replica) = shard.and_then(|shard| running.replicas.ledgers.get(shard)) {
        replica.read(|ledger, _, _| read(ledger));
    }
}
