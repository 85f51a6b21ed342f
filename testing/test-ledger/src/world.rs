//! Several shards with a common clock and reliable delivery of messages.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};

use ledger::events::EventPlan;
use ledger::snapshot::Part;
use ledger::*;

use crate::{Mix, Rng};

/// A command that a shard has applied.
pub type Entry = (ShardId, Stamp, Command, Outcome);

#[derive(Clone)]
pub struct World {
    /// From shard 1 on.
    pub shards: Vec<Ledger>,
    pub now: Timestamp,
    /// All commands, if a test sets it to `Some`.
    pub log: Option<Vec<Entry>>,
    /// The newest plans, as the catalogue has them.
    pub plans: Vec<EventPlan>,
    pub rng: Rng,
    pub mix: Mix,
    /// The order that actions prefer; see [`Mix::has_focus`].
    pub focus: Cell<Option<OrderId>>,
}

impl World {
    /// Empty shards that decide by the newest cluster version.
    pub fn new(shards: u16) -> Self {
        Self::at_version(shards, version::NEWEST)
    }

    /// Empty shards that decide by the cluster version `version`.
    pub fn at_version(shards: u16, version: u16) -> Self {
        let mut world = Self::seeded(shards, 0, Mix::FULL);
        (world.now, world.log) = (Timestamp(0), None);
        if version > version::OLDEST {
            world.apply_everywhere(&Command::SetVersion { version });
        }
        world
    }

    /// Empty shards at the oldest cluster version, with a log, for random commands.
    pub fn seeded(shards: u16, seed: u64, mix: Mix) -> Self {
        Self {
            shards: (1..=shards).map(ShardId).map(Ledger::new).collect(),
            now: Timestamp(10_000),
            log: Some(Vec::new()),
            plans: Vec::new(),
            rng: Rng::new(seed),
            mix,
            focus: Cell::new(None),
        }
    }

    /// When a payment attempt was started, as the provider's answers state it; 0 if it is unknown.
    pub fn opened_s(&self, order: OrderId, attempt: u8) -> Option<u32> {
        let attempt = self.shard(order.home()).attempt(order, attempt);
        attempt.map(|attempt| attempt.opened_s.seconds())
    }

    pub fn shard_ids(&self) -> impl Iterator<Item = ShardId> + use<> {
        (1..=self.shards.len() as u16).map(ShardId)
    }

    pub fn shard(&self, shard: ShardId) -> &Ledger {
        &self.shards[usize::from(shard.0) - 1]
    }

    pub fn shard_mut(&mut self, shard: ShardId) -> &mut Ledger {
        &mut self.shards[usize::from(shard.0) - 1]
    }

    pub fn ledgers(&self) -> Vec<&Ledger> {
        self.shards.iter().collect()
    }

    /// The log; empty if none is kept.
    pub fn entries(&self) -> &[Entry] {
        self.log.as_deref().unwrap_or_default()
    }

    /// Whether all shards decide by this cluster version or a newer one.
    pub fn has_version(&self, version: u16) -> bool {
        self.shards.iter().all(|it| it.version() >= version)
    }

    pub fn apply(&mut self, shard: ShardId, command: &Command) -> Outcome {
        let (at, entropy) = (self.now, [7; 32]);
        self.apply_at(shard, Stamp { at, entropy }, command)
    }

    pub fn apply_at(&mut self, shard: ShardId, stamp: Stamp, command: &Command) -> Outcome {
        let ledger = self.shard_mut(shard);
        let outcome = catch_unwind(AssertUnwindSafe(|| ledger.apply(stamp, command)))
            .unwrap_or_else(|_| panic!("shard {shard} has panicked at {command:?}"));
        if let Some(log) = &mut self.log {
            log.push((shard, stamp, command.clone(), outcome.clone()));
        }
        outcome
    }

    pub fn apply_everywhere(&mut self, command: &Command) -> Vec<Outcome> {
        let shards = self.shard_ids();
        shards.map(|shard| self.apply(shard, command)).collect()
    }

    /// Sender, receiver and length of each outbox that has messages.
    pub fn outboxes(&self) -> Vec<(ShardId, ShardId, usize)> {
        let all = self.shards.iter().flat_map(|from| {
            let outboxes = from.outboxes();
            outboxes.map(|(to, outbox)| (from.shard(), to, outbox.messages().count()))
        });
        all.filter(|(.., count)| *count > 0).collect()
    }

    /// The command with the first `limit` messages of an outbox, and the numbers of its first and last message.
    pub fn delivery(&self, from: ShardId, to: ShardId, limit: usize) -> Option<(Command, u64, u64)> {
        let (first, messages) = self.shard(from).outbox(to)?.from(0, limit);
        let messages: Vec<_> = messages.cloned().collect();
        let last = first + (messages.len() as u64).checked_sub(1)?;
        let command = Command::Deliver { from, first, messages };
        Some((command, first, last))
    }

    /// Delivers and acknowledges at most `limit` messages from one shard to another. Returns their number.
    pub fn deliver_some(&mut self, from: ShardId, to: ShardId, limit: usize) -> usize {
        let Some((command, first, through)) = self.delivery(from, to, limit) else {
            return 0;
        };
        assert_eq!(self.apply(to, &command), Ok(Acceptance::Delivered { through }));
        self.apply(from, &Command::Acknowledge { to, through })
            .expect("delivered messages were sent");
        (through - first) as usize + 1
    }

    /// Delivers and acknowledges the present messages of all outboxes. Returns their number.
    pub fn deliver_once(&mut self) -> usize {
        let outboxes = self.outboxes().into_iter();
        let counts = outboxes.map(|(from, to, count)| self.deliver_some(from, to, count));
        counts.sum()
    }

    /// Delivers messages until all outboxes are empty. Returns their number.
    pub fn deliver_all(&mut self) -> usize {
        let mut delivered = 0;
        loop {
            match self.deliver_once() {
                0 => return delivered,
                some => delivered += some,
            }
        }
    }

    /// Sends every shard through a snapshot; see [`restored`].
    pub fn through_a_snapshot(&mut self) {
        for shard in &mut self.shards {
            *shard = restored(shard);
        }
    }
}

/// A copy of the shard restored from a snapshot, which must have the same state.
pub fn restored(shard: &Ledger) -> Ledger {
    let parts: Vec<Part> = shard.parts().collect();
    let copy = Ledger::from_parts(parts.clone()).expect("the parts come from a ledger");
    assert_eq!(parts, copy.parts().collect::<Vec<_>>(), "a snapshot changed the state");
    assert_eq!(shard.digest(), copy.digest(), "a snapshot changed the digest");
    assert_eq!(
        shard.next_due(),
        copy.next_due(),
        "a snapshot changed the next deadline"
    );
    copy.check_invariants().expect("a snapshot preserves the invariants");
    copy
}
