//! Random sequences of all commands for two shards, with events in one of them and in both.
//!
//! An *action* reads the ledgers and sends one or a few commands, most of them valid. Each sequence has its own weights for the
//! actions, repeats some in bursts, and keeps returning to one order. So features meet in the same order, and counts reach their
//! limits.

#![allow(dead_code, reason = "each test program uses a part")]

mod archive;
mod checks;
mod events;
mod feed;
mod money;
mod orders;
mod payments;
#[path = "../common/random.rs"]
mod random;
mod repair;
mod reservations;
mod tickets;

use ledger::event::EventPlan;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::*;

use self::checks::Shard;
use self::random::Rng;

const START_MS: u64 = 1_700_000_000_000;
const BUYERS: usize = 4;

/// Returns `None` if there was nothing to act on.
type Action = fn(&mut World) -> Option<()>;

/// All actions but those of the archive and of repairs, with their ordinary weights.
const ACTIONS: [&[(usize, Action)]; 5] = [
    events::ACTIONS,
    orders::ACTIONS,
    payments::ACTIONS,
    tickets::ACTIONS,
    money::ACTIONS,
];

#[derive(Clone, Copy, Debug)]
pub struct Setting {
    pub seed: u64,
    /// See [`probes::limit`].
    pub has_small_limits: bool,
    pub first_version: u16,
    /// The cluster version to which the shards are raised, one after the other.
    pub last_version: u16,
}

/// A command that the shard with the index `shard` has applied.
pub struct Entry {
    pub shard: usize,
    pub stamp: Stamp,
    pub command: Command,
    pub outcome: Outcome,
}

pub struct World {
    setting: Setting,
    rng: Rng,
    shards: [Shard; 2],
    now_ms: u64,
    /// The newest plans, as the catalogue has them.
    plans: Vec<EventPlan>,
    /// The order that actions prefer.
    focus: Option<OrderId>,
    ids_made: u64,
    /// Length of the log when the archive last tried to seal an event.
    archived_at: usize,
    /// An earlier state of a shard, from which it can be repaired.
    copy: Option<Ledger>,
    pub log: Vec<Entry>,
}

impl World {
    pub fn new(setting: Setting) -> Self {
        probes::use_small_limits(setting.has_small_limits);
        Self {
            setting,
            rng: Rng(setting.seed),
            shards: [1, 2].map(|number| Shard::new(ShardId(number))),
            now_ms: START_MS,
            plans: Vec::new(),
            focus: None,
            ids_made: 0,
            archived_at: 0,
            copy: None,
            log: Vec::new(),
        }
    }

    /// Sends at least this number of commands.
    pub fn play(&mut self, commands: usize) {
        let version = self.setting.first_version;
        self.send_to_all(&Command::SetVersion { version });
        events::create(self);
        let mut actions = Vec::new();
        for (weight, action) in [&ACTIONS.concat()[..], archive::ACTIONS, repair::ACTIONS].concat()
        {
            let factor = self.one_of(&[0, 1, 1, 1, 6]);
            actions.extend(std::iter::repeat_n(action, weight * factor));
        }
        while self.log.len() < commands {
            let action = self.one_of(&actions);
            let times = self.one_of(&[1, 1, 1, 1, 1, 1, 1, 2, 3, 18]);
            for _ in 0..times {
                action(self);
            }
            if self.rng.one_in(25) {
                self.focus = None;
            }
            if self.rng.one_in(20) {
                orders::buy(self);
            }
        }
        events::deliver_all(self);
        for plan in &self.plans {
            let wrong = ledger::agreement::disagreements(&self.ledgers(), plan.event);
            assert_eq!(wrong.unwrap_or_default(), [""; 0], "{:?}", self.setting);
        }
    }

    pub fn ledgers(&self) -> [&Ledger; 2] {
        self.shards.each_ref().map(Shard::ledger)
    }

    fn ledger(&self, shard: ShardId) -> &Ledger {
        self.shards[usize::from(shard.0) - 1].ledger()
    }

    /// Whether all shards decide by this cluster version or a newer one.
    fn has_version(&self, version: u16) -> bool {
        let mut ledgers = self.ledgers().into_iter();
        ledgers.all(|ledger| ledger.version() >= version)
    }

    fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        self.now_ms += self.rng.next() % 50;
        let mut entropy = [0; 32];
        entropy[..8].copy_from_slice(&self.rng.next().to_be_bytes());
        // The clocks of two leaders differ a little.
        let at = Timestamp(self.now_ms - self.rng.next() % 100);
        let (stamp, shard) = (Stamp { at, entropy }, usize::from(shard.0) - 1);
        let report = FailureReport {
            setting: self.setting,
            log: &self.log,
            command: &command,
        };
        let outcome = self.shards[shard].apply(stamp, &command);
        drop(report);
        self.log.push(Entry {
            shard,
            stamp,
            command,
            outcome: outcome.clone(),
        });
        outcome
    }

    /// Sends a command for which every outcome is allowed.
    fn attempt(&mut self, shard: ShardId, command: Command) -> Option<()> {
        if let Receipt::Deferred { .. } = self.send(shard, command).ok()?
            && !self.rng.one_in(3)
        {
            events::deliver_all(self);
        }
        Some(())
    }

    fn send_to_all(&mut self, command: &Command) {
        for shard in [ShardId(1), ShardId(2)] {
            self.attempt(shard, command.clone());
        }
    }

    fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.rng.below(all.len())]
    }

    fn shard(&mut self) -> ShardId {
        self.one_of(&[ShardId(1), ShardId(2)])
    }

    fn buyer(&mut self) -> BuyerId {
        BuyerId(1 + self.rng.below(BUYERS) as u128)
    }

    /// Usually the given buyer.
    fn mostly(&mut self, buyer: BuyerId) -> BuyerId {
        match self.rng.one_in(20) {
            true => self.buyer(),
            false => buyer,
        }
    }

    fn now(&self) -> Timestamp {
        Timestamp(self.now_ms)
    }

    fn new_order_id(&mut self, home: ShardId) -> OrderId {
        self.ids_made += 1;
        OrderId::new(home, self.ids_made.into())
    }

    fn plan(&mut self) -> Option<EventPlan> {
        let at = self.rng.below(self.plans.len());
        self.plans.get(at).cloned()
    }

    fn plan_of(&self, event: EventId) -> Option<EventPlan> {
        self.plans.iter().find(|plan| plan.event == event).cloned()
    }

    /// An order in this phase, and now and then in any other.
    fn order(&mut self, phase: OrderPhase) -> Option<Order> {
        let is_any = self.rng.one_in(15);
        let is_wanted = |order: &&Order| is_any || order.phase() == phase;
        let focus = self.focus.and_then(|id| self.ledger(id.home()).order(id));
        if let Some(order) = focus.filter(is_wanted).cloned()
            && !self.rng.one_in(10)
        {
            return Some(order);
        }
        let all = self.shards.iter().flat_map(|shard| shard.ledger().orders());
        let order = self.rng.pick(all.filter(is_wanted).collect())?.clone();
        self.focus.get_or_insert(order.id);
        Some(order)
    }

    /// A part of a list: often one entry or all of them.
    fn some_of<T>(&mut self, mut all: Vec<T>) -> Vec<T> {
        match self.rng.below(4) {
            0 | 1 => self.rng.pick(all).into_iter().collect(),
            2 => all,
            _ => {
                all.retain(|_| self.rng.one_in(2));
                all
            }
        }
    }
}

/// Prints the seed and the latest commands if it is dropped by a panic.
struct FailureReport<'a> {
    setting: Setting,
    log: &'a [Entry],
    command: &'a Command,
}

impl Drop for FailureReport<'_> {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        for entry in &self.log[self.log.len().saturating_sub(40)..] {
            let (shard, at) = (entry.shard + 1, entry.stamp.at.0);
            eprintln!("{shard} {at} {:?} -> {:?}", entry.command, entry.outcome);
        }
        let (setting, number) = (self.setting, self.log.len());
        eprintln!("{setting:?} fails at command {number}: {:?}", self.command);
    }
}
