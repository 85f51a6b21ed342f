//! The state of one history, and the path of a command: apply, crash, compare with the records, and perhaps repeat.

use ledger::credit::Credit;
use ledger::events::EventPlan;
use ledger::snapshot::Part;
use ledger::*;
use test_ledger::commands::ISSUER;
use test_ledger::{Rng, Scenario, World};

use super::provider::Provider;
use super::records::{Applied, Records};
use super::setting::{MIX, START, draw_event};
use super::tally::{Kind, Tally};

pub struct History {
    /// Its plans are the events of the shards, in their order.
    pub world: World,
    pub provider: Provider,
    pub records: Records,
    pub tally: Tally,
    /// Commands that may arrive late, for the first time or again.
    pub in_transit: Vec<(ShardId, Command)>,
}

impl Scenario for History {
    fn world(&self) -> &World {
        &self.world
    }

    fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    fn send(&mut self, shard: ShardId, mut command: Command) -> Outcome {
        self.expect_by_records(&mut command);
        let outcome = self.send_unreliably(shard, command.clone());
        self.tally.count(match (command, &outcome) {
            (Command::ReturnTickets { .. }, Err(Rejection::PriceChanged { .. })) => {
                panic!("the ledger offers another amount")
            }
            (Command::CloseOrder { .. }, Ok(_)) => Kind::OrderClosed,
            (Command::SplitOrder(_), Ok(_)) => Kind::OrderSplit,
            (Command::Acknowledge { .. }, Ok(_)) => Kind::CreditDelivered,
            (Command::PayOut(_), Ok(_)) => Kind::DebtPaidOut,
            (Command::AcceptTicket { .. }, Err(_)) => Kind::AcceptRefused,
            _ => return outcome,
        });
        outcome
    }
}

impl History {
    /// A quarter of the histories have two shards.
    pub fn new(seed: u64) -> Self {
        let shards = 1 + u16::from(Rng::new(!seed).one_in(4));
        let mut world = World::seeded(shards, seed, MIX);
        let plans = world.shard_ids().map(|shard| draw_event(&world.rng, shard));
        (world.plans, world.now) = (plans.collect(), START);
        Self {
            world,
            provider: Provider::default(),
            records: Records::default(),
            tally: Tally::default(),
            in_transit: Vec::new(),
        }
    }

    pub fn plan(&self, shard: ShardId) -> &EventPlan {
        &self.world.plans[index(shard)]
    }

    /// A buyer who returns tickets expects what the records say, and the ledger must agree.
    fn expect_by_records(&self, command: &mut Command) {
        let Command::ReturnTickets {
            order,
            tickets,
            refund,
            credit,
            ..
        } = command
        else {
            return;
        };
        let terms = self.plan(order.home()).rules.after_sale.returns;
        let named = self.records.valid_of(*order);
        let named = named.filter(|ticket| tickets.contains(&ticket.id));
        let worth = named.map(|ticket| ticket.worth(terms.unwrap_or_default()));
        let (money, amount) = worth.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
        let issuer = ISSUER;
        (*refund, *credit) = (
            Money(money),
            (amount > 0).then_some(Credit {
                issuer,
                amount: Money(amount),
            }),
        );
    }

    /// Applies a command whose answer may be lost, so that it is sent again at once or later. Returns the first
    /// outcome.
    fn send_unreliably(&mut self, shard: ShardId, command: Command) -> Outcome {
        match self.world.rng.below(16) {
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
        let outcome = self.world.apply(shard, &command);
        let ledger = &mut self.world.shards[index(shard)];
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
            command: &command,
            acceptance: outcome.as_ref().ok(),
            plan: &self.world.plans[index(shard)],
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
