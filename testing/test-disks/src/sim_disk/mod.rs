//! A disk in memory that loses unsynced data as POSIX allows and power cuts do.
//!
//! Each file exists twice: as readers see it (the page cache) and as it is durable, with the ordered
//! operations between the two. The directory is kept in the same way. [`SimDisk::crash`] decides from the
//! seed which of those operations survive, and which bytes of a torn write.
//!
//! A node works on a [`SimDisk::mount`]. A crash invalidates the mount, its open files and its lock, so that
//! a task that outlives its node cannot write into the data of the next one.
//!
//! Not simulated: a lost change of the directory followed by one that survives. Journaling file systems
//! exclude it.

mod contents;
mod mount;

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::Waker;

use raft_node::platform::Disk;

use self::contents::{Inode, contents};
use self::mount::Mount;
use crate::directory;
use crate::random::SplitMix64;

/// What a crash leaves of the operations that no sync has covered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashMode {
    /// None: power was cut before the cache was written back.
    LoseUnsynced,
    /// A prefix; the write after it is torn at some byte.
    KeepPrefix,
    /// Any subset, in units of sectors: the cache was written back in any order.
    KeepSubset,
    /// All, still unsynced: the process died and the machine kept running.
    KeepAll,
}

/// What a crash destroyed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CrashLoss {
    /// Operations that were lost, in whole or in part.
    pub operations: usize,
    /// Of these, writes that were lost in part.
    pub torn: usize,
}

/// How durable data is damaged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Corruption {
    /// One bit is inverted.
    BitFlip,
    /// A sector holds the contents of another one.
    Misdirected,
    /// A sector never received its last write, although a sync reported success.
    Stale,
    /// The file does not exist any more.
    Missing,
    /// The end of the file is cut off.
    Short,
}

/// The disk. Clones share their contents.
#[derive(Clone)]
pub struct SimDisk {
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// Number of crashes. Mounts and files of an earlier epoch are invalid.
    epoch: u64,
    locked: bool,
    rng: SplitMix64,
    names: BTreeMap<String, Inode>,
    durable_names: BTreeMap<String, Inode>,
    unsynced_names: Vec<NameOp>,
    fail_next_sync: bool,
    /// Syncs that wait; `None` while syncs work.
    hung_syncs: Option<Vec<Waker>>,
    quota_bytes: Option<u64>,
    /// Space that other programs use, outside the quota.
    foreign_bytes: u64,
    operations_until_power_cut: Option<u64>,
    syncs: u64,
}

/// One atomic change of the directory: a creation, a removal, or both (a rename).
#[derive(Clone)]
struct NameOp {
    removed: Option<String>,
    created: Option<(String, Inode)>,
}

impl SimDisk {
    /// An empty disk. Equal seeds make equal crashes.
    pub fn new(seed: u64) -> Self {
        let state = State {
            rng: SplitMix64(seed),
            ..State::default()
        };
        Self {
            state: Arc::new(Mutex::new(state)),
        }
    }

    /// The disk as a node uses it, valid until the next crash.
    pub fn mount(&self) -> Arc<dyn Disk> {
        let epoch = self.state().epoch;
        Arc::new(Mount {
            disk: self.clone(),
            epoch,
        })
    }

    /// Invalidates the present mounts and loses unsynced operations as `mode` says.
    pub fn crash(&self, mode: CrashMode) -> CrashLoss {
        let mut loss = CrashLoss::default();
        let mut state = self.state();
        let state = &mut *state;
        state.epoch += 1;
        state.locked = false;
        state.fail_next_sync = false;
        state.operations_until_power_cut = None;
        let survivors = match mode {
            CrashMode::KeepAll => return loss,
            CrashMode::LoseUnsynced => 0,
            CrashMode::KeepPrefix | CrashMode::KeepSubset => state.rng.index(state.unsynced_names.len() + 1),
        };
        loss.operations += state.unsynced_names.len() - survivors;
        for op in state.unsynced_names.drain(..).take(survivors) {
            op.apply(&mut state.durable_names);
        }
        state.names = state.durable_names.clone();
        for inode in state.names.values() {
            contents(inode).crash(mode, &mut state.rng, &mut loss);
        }
        loss
    }

    /// Damages a file durably, at a position in its used part that `seed` selects. False when there was
    /// nothing to damage.
    pub fn corrupt(&self, path: &str, corruption: Corruption, seed: u64) -> bool {
        let mut state = self.state();
        let Some(inode) = state.names.get(path).cloned() else {
            return false;
        };
        if corruption == Corruption::Missing {
            state.delete(path);
            return true;
        }
        contents(&inode).corrupt(corruption, seed)
    }

    /// Length of all files together.
    pub fn used_bytes(&self) -> u64 {
        self.state().used_bytes()
    }

    /// Cuts power after this many more changes and syncs: everything later fails, until [`SimDisk::crash`]
    /// decides what is left.
    pub fn cut_power_after(&self, operations: u64) {
        self.state().operations_until_power_cut = Some(operations);
    }

    /// A separate disk with the same contents, all of them durable.
    pub fn fork(&self, seed: u64) -> Self {
        let fork = Self::new(seed);
        for (path, inode) in &self.state().names {
            fork.put(path, contents(inode).cached());
        }
        fork
    }

    /// Makes the next sync of a file fail. The data it should have written is never written, and later syncs
    /// report success all the same, as on Linux (Rebello et al., ATC'20).
    pub fn fail_next_sync(&self) {
        self.state().fail_next_sync = true;
    }

    /// With `true`, syncs do not return any more, as on a disk whose controller has failed; with `false`,
    /// they all do.
    pub fn hang_syncs(&self, hang: bool) {
        let mut state = self.state();
        let hung = std::mem::replace(&mut state.hung_syncs, hang.then(Vec::new));
        drop(state);
        hung.into_iter().flatten().for_each(Waker::wake);
    }

    /// Limits the length of all files together; `None` lifts the limit.
    pub fn set_quota(&self, bytes: Option<u64>) {
        self.state().quota_bytes = bytes;
    }

    /// Fills a disk of about `size` bytes with data of other programs, except for `free` bytes.
    pub fn fill(&self, size: u64, free: u64) {
        let mut state = self.state();
        state.quota_bytes = Some(state.used_bytes() + free);
        state.foreign_bytes = size - free;
    }

    /// Ends every fault: syncs work and the quota is lifted.
    pub fn clear_faults(&self) {
        let mut state = self.state();
        state.fail_next_sync = false;
        state.quota_bytes = None;
        state.foreign_bytes = 0;
        drop(state);
        self.hang_syncs(false);
    }

    /// Inverts one bit of a file, durably. Panics when there is no such byte.
    pub fn flip_bit(&self, path: &str, offset: usize, bit: u8) {
        let inode = self.state().names.get(path).cloned();
        contents(&inode.expect("the caller names an existing file")).flip_bit(offset, bit);
    }

    /// Creates or replaces a file, durably, without a mount.
    pub fn put(&self, path: &str, bytes: &[u8]) {
        let inode = contents::durable(bytes);
        let mut state = self.state();
        state.names.insert(path.to_owned(), inode.clone());
        state.durable_names.insert(path.to_owned(), inode);
    }

    /// Deletes a file, durably, without a mount.
    pub fn delete(&self, path: &str) {
        self.state().delete(path);
    }

    /// A file as readers see it.
    pub fn read(&self, path: &str) -> Option<Vec<u8>> {
        let inode = self.state().names.get(path).cloned()?;
        let bytes = contents(&inode).cached().to_vec();
        Some(bytes)
    }

    /// All paths, sorted.
    pub fn paths(&self) -> Vec<String> {
        self.state().names.keys().cloned().collect()
    }

    /// Number of file syncs so far.
    pub fn syncs(&self) -> u64 {
        self.state().syncs
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no code panics while it holds the disk")
    }
}

impl State {
    fn change_names(&mut self, op: NameOp) {
        op.apply(&mut self.names);
        self.unsynced_names.push(op);
    }

    fn sync_names(&mut self, dir: &str) {
        let ops = self.unsynced_names.drain(..);
        let (synced, rest): (Vec<NameOp>, _) = ops.partition(|op| op.touches(dir));
        self.unsynced_names = rest;
        for op in synced {
            op.apply(&mut self.durable_names);
        }
    }

    fn delete(&mut self, path: &str) {
        self.names.remove(path);
        self.durable_names.remove(path);
    }

    fn used_bytes(&self) -> u64 {
        let lengths = self.names.values().map(|inode| contents(inode).len());
        lengths.sum()
    }

    fn check_quota(&self, growth: u64) -> io::Result<()> {
        match self.quota_bytes {
            Some(quota) if self.used_bytes() + growth > quota => Err(io::ErrorKind::StorageFull.into()),
            _ => Ok(()),
        }
    }
}

impl NameOp {
    fn apply(&self, names: &mut BTreeMap<String, Inode>) {
        if let Some(removed) = &self.removed {
            names.remove(removed);
        }
        if let Some((path, inode)) = &self.created {
            names.insert(path.clone(), inode.clone());
        }
    }

    fn touches(&self, dir: &str) -> bool {
        let created = self.created.as_ref().map(|(path, _)| path);
        let mut paths = self.removed.iter().chain(created);
        paths.any(|path| directory(path) == dir)
    }
}
