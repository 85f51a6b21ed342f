//! A state machine that can be made to apply a command that is not in the log.

use std::sync::Arc;

use bytes::Bytes;
use raft_node::machine::{Entry, Facts, FrozenState, Machine, PartReader, RestoreError, UnsupportedEntry};

use super::machine::ProcessState;

pub(super) struct CorruptibleMachine {
    pub(super) process: Arc<ProcessState>,
    pub(super) group: u32,
    pub(super) machine: Box<dyn Machine>,
}

impl Machine for CorruptibleMachine {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let stray = self.process.stray_command.lock();
        let stray = stray
            .expect("no holder of the lock panics")
            .take_if(|(group, _)| *group == self.group);
        let Some((_, stray)) = stray else {
            return self.machine.apply(entry);
        };
        let commands = &[entry.commands, &[stray]].concat();
        let mut outcomes = self.machine.apply(Entry { commands, ..entry })?;
        outcomes.pop();
        Ok(outcomes)
    }

    fn take_facts(&mut self) -> Option<Facts> {
        self.machine.take_facts()
    }

    fn feed_end(&self) -> u64 {
        self.machine.feed_end()
    }

    fn next_due_ms(&self) -> Option<u64> {
        self.machine.next_due_ms()
    }

    fn stamped_ms(&self) -> u64 {
        self.machine.stamped_ms()
    }

    fn tick_command(&self) -> Bytes {
        self.machine.tick_command()
    }

    fn first_command(&self) -> Option<Bytes> {
        self.machine.first_command()
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        self.machine.reset_clock_command()
    }

    fn digest(&self) -> [u8; 32] {
        self.machine.digest()
    }

    fn is_checkable(&self) -> bool {
        self.machine.is_checkable()
    }

    fn save(&self) -> Vec<Bytes> {
        self.machine.save()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        self.machine.freeze()
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        self.machine.restore(parts)
    }

    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        self.machine.restore_from(parts)
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        self.machine.discard()
    }
}
