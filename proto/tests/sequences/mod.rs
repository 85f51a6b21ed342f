//! Random sequences of all commands for two shards, with events in one of them and in both. The actions of the archive
//! and of repairs are here, because they encode slices and replace replicas.

mod archive;
mod checks;
mod feed;
mod repair;

use std::ops::Deref;

use ledger::*;
use test_ledger::{Mix, Scenario, World, actions};

use self::checks::Replica;

/// A change of a shard's state that is no command.
#[derive(Clone, Copy)]
pub enum CopyStep {
    /// A copy of the shard is kept, in place of an earlier one.
    Keep(ShardId),
    /// The copy replaces its shard, and begins the next generation.
    Continue,
}

pub struct Sequence {
    pub world: World,
    /// Each with the length of the log at that moment.
    pub copy_steps: Vec<(usize, CopyStep)>,
    replicas: [Replica; 2],
    first_version: u16,
    /// Length of the log when the archive last tried to seal an event.
    archived_at: usize,
    /// An earlier state of a shard, from which it can be repaired.
    copy: Option<Ledger>,
}

impl Sequence {
    /// The shards begin at the cluster version `first_version`, and are raised to the newest one after the other.
    pub fn new(seed: u64, first_version: u16) -> Self {
        let mut world = World::seeded(2, seed, Mix::FULL);
        world.shards.iter_mut().for_each(|it| it.keep_changes(true));
        Self {
            world,
            copy_steps: Vec::new(),
            replicas: [1, 2].map(|number| Replica::new(ShardId(number))),
            first_version,
            archived_at: 0,
            copy: None,
        }
    }

    /// Sends at least this number of commands.
    pub fn play(&mut self, commands: usize) {
        let version = self.first_version;
        self.send_to_all(&Command::SetVersion { version });
        actions::play_all(self, &[archive::ACTIONS, repair::ACTIONS].concat(), commands);
        self.relay_all();
        for plan in &self.plans {
            let differences = ledger::agreement::disagreements(&self.ledgers(), plan.event);
            assert_eq!(differences.unwrap_or_default(), [""; 0]);
        }
    }

    fn log_copy_step(&mut self, step: CopyStep) {
        self.copy_steps.push((self.world.entries().len(), step));
    }

    /// Continues a shard from another state.
    fn replace(&mut self, mut ledger: Ledger) {
        self.log_copy_step(CopyStep::Continue);
        let at = usize::from(ledger.shard().0) - 1;
        self.replicas[at].replica = ledger.clone();
        ledger.keep_changes(true);
        self.world.shards[at] = ledger;
    }
}

impl Scenario for Sequence {
    fn world(&self) -> &World {
        &self.world
    }

    fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    fn send(&mut self, shard: ShardId, command: Command) -> Outcome {
        let (stamp, at) = (self.world.next_stamp(), usize::from(shard.0) - 1);
        let outcome = self.world.apply_at(shard, stamp, &command);
        self.replicas[at].follow(&mut self.world.shards[at], stamp, &command, &outcome);
        outcome
    }
}

impl Deref for Sequence {
    type Target = World;

    fn deref(&self) -> &World {
        &self.world
    }
}
