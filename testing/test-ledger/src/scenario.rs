//! The interface between actions and a test's checks.

use std::ops::{Deref, DerefMut};

use ledger::events::EventPlan;
use ledger::*;

use crate::World;

/// Returns `None` if there was nothing to act on.
pub type Action<S = dyn Scenario> = fn(&mut S) -> Option<()>;

pub trait Scenario: 'static {
    fn world(&self) -> &World;

    fn world_mut(&mut self) -> &mut World;

    /// Applies a command, with the test's faults and checks.
    fn send(&mut self, shard: ShardId, command: Command) -> Outcome;

    /// The home shard of a buyer's new order, whose first leg is in `_first_leg`.
    fn home(&mut self, plan: &EventPlan, buyer: BuyerId, _first_leg: ShardId) -> ShardId {
        let at = buyer.0 as usize % plan.base_section_count().max(1);
        let tour = plan.rules.tour.as_ref();
        tour.map_or(plan.sections[at].shard, |tour| tour.registrars[at])
    }

    /// Sends a command for which every outcome is allowed. `None` if it is rejected.
    fn attempt(&mut self, shard: ShardId, command: Command) -> Option<()> {
        if let Acceptance::Deferred { .. } = self.send(shard, command).ok()?
            && self.world().mix.has_focus
            && !self.world().rng.one_in(3)
        {
            self.relay_all();
        }
        Some(())
    }

    fn send_to_all(&mut self, command: &Command) {
        for shard in self.world().shard_ids() {
            self.attempt(shard, command.clone());
        }
    }

    /// Delivers the first `limit` messages of an outbox, and returns their acknowledgement. `None` if there are none.
    fn deliver(&mut self, from: ShardId, to: ShardId, limit: usize) -> Option<Command> {
        let (command, _, last) = self.world().delivery(from, to, limit)?;
        match self.send(to, command) {
            Ok(Acceptance::Delivered { through }) => {
                // The receiver can be ahead of a sender that has lost entries.
                let through = through.min(last);
                Some(Command::Acknowledge { to, through })
            }
            other => panic!("messages are delivered without gaps: {other:?}"),
        }
    }

    /// Delivers and acknowledges messages until all outboxes are empty.
    fn relay_all(&mut self) {
        while let Some(&(from, to, count)) = self.world().outboxes().first() {
            if let Some(acknowledgement) = self.deliver(from, to, count.min(100)) {
                self.attempt(from, acknowledgement);
            }
        }
    }
}

impl Deref for dyn Scenario {
    type Target = World;

    fn deref(&self) -> &World {
        self.world()
    }
}

impl DerefMut for dyn Scenario {
    fn deref_mut(&mut self) -> &mut World {
        self.world_mut()
    }
}

/// A scenario without checks, for tests that need only the resulting state or log.
impl Scenario for World {
    fn world(&self) -> &World {
        self
    }

    fn world_mut(&mut self) -> &mut World {
        self
    }

    fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        let stamp = self.next_stamp();
        self.apply_at(shard, stamp, &command)
    }
}
