//! The state of one history, and the way of a command: apply, crash, compare with the records, and perhaps repeat.

use std::fmt;

use ledger::event::EventPlan;
use ledger::snapshot::Part;
use ledger::*;

use super::provider::Provider;
use super::records::{Applied, Records};
use super::setting::{PEOPLE, START, draw_event};
use super::tally::{Kind, Tally};
use crate::common::rng::Rng;

pub struct History {
    pub rng: Rng,
    pub now: Timestamp,
    /// From shard 1 on.
    pub ledgers: Vec<Ledger>,
    /// The event of each shard.
    pub plans: Vec<EventPlan>,
    pub provider: Provider,
    pub records: Records,
    pub tally: Tally,
    /// Commands that may arrive late, for the first time or again.
    pub in_transit: Vec<(ShardId, Command)>,
    log: Vec<Entry>,
}

struct Entry {
    at: Timestamp,
    shard: ShardId,
    command: Command,
    /// `None` if the ledger has panicked.
    outcome: Option<Outcome>,
}

impl History {
    /// A quarter of the histories have two shards.
    pub fn new(seed: u64) -> Self {
        let mut rng = Rng(seed);
        let shards = (1..=1 + u16::from(rng.one_in(4))).map(ShardId);
        let plans = shards.clone().map(|shard| draw_event(&mut rng, shard));
        Self {
            plans: plans.collect(),
            ledgers: shards.map(Ledger::new).collect(),
            rng,
            now: START,
            provider: Provider::default(),
            records: Records::default(),
            tally: Tally::default(),
            in_transit: Vec::new(),
            log: Vec::with_capacity(64),
        }
    }

    pub fn shards(&self) -> impl Iterator<Item = ShardId> + use<> {
        (1..=self.ledgers.len() as u16).map(ShardId)
    }

    pub fn ledger(&self, shard: ShardId) -> &Ledger {
        &self.ledgers[index(shard)]
    }

    pub fn plan(&self, shard: ShardId) -> &EventPlan {
        &self.plans[index(shard)]
    }

    pub fn any_shard(&mut self) -> ShardId {
        ShardId(1 + self.rng.below(self.ledgers.len()) as u16)
    }

    pub fn any_person(&mut self) -> BuyerId {
        BuyerId(self.rng.below(PEOPLE) as u128)
    }

    pub fn other_person(&mut self, than: BuyerId) -> BuyerId {
        BuyerId((than.0 + 1 + self.rng.below(PEOPLE - 1) as u128) % PEOPLE as u128)
    }

    /// Applies a command whose answer may be lost, so that it is sent again at once or later. Returns the first outcome.
    pub fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        match self.rng.below(16) {
            0 => {
                self.tally.count(Kind::RepeatedAtOnce);
                let outcome = self.apply(shard, command.clone());
                let _ = self.apply(shard, command);
                return outcome;
            }
            1..=4 => self.in_transit.push((shard, command.clone())),
            _ => {}
        }
        self.apply(shard, command)
    }

    /// Applies a command once, replaces the shard by its snapshot, and checks all codes.
    pub fn apply(&mut self, shard: ShardId, command: Command) -> Outcome {
        let (at, entropy) = (self.now, [7; 32]);
        self.log.push(Entry {
            at,
            shard,
            command,
            outcome: None,
        });
        let entry = self.log.last_mut().expect("it was just added");
        let ledger = &mut self.ledgers[index(shard)];
        let outcome = ledger.apply(Stamp { at, entropy }, &entry.command);
        entry.outcome = Some(outcome.clone());

        let mut tickets = Vec::new();
        let parts = ledger.parts().inspect(|part| {
            if let Part::Tickets(part) = part {
                tickets.extend_from_slice(part);
            }
        });
        let restored = Ledger::from_parts(parts).expect("the parts come from a ledger");
        let crashed = std::mem::replace(ledger, restored);
        self.tally.count(Kind::Crash);

        let applied = Applied {
            command: &entry.command,
            receipt: outcome.as_ref().ok(),
            plan: &self.plans[index(shard)],
            ledger,
            tickets: &tickets,
        };
        self.records.follow(&applied, &mut self.tally);
        super::codes::check(crashed, &self.records);
        outcome
    }
}

pub fn index(shard: ShardId) -> usize {
    usize::from(shard.0) - 1
}

/// One of the candidates; `None` if there is none.
pub fn pick<T>(rng: &mut Rng, mut candidates: impl Iterator<Item = T> + Clone) -> Option<T> {
    let count = candidates.clone().count();
    candidates.nth(rng.below(count))
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.log.iter().try_for_each(|entry| {
            let (at, shard, command) = (entry.at.0, entry.shard, &entry.command);
            write!(f, "\n{at} ms, shard {shard}: {command:?}\n    -> ")?;
            match &entry.outcome {
                Some(outcome) => write!(f, "{outcome:?}"),
                None => write!(f, "panic"),
            }
        })
    }
}
