//! The contents of one simulated file: cached, durable, and the operations between the two.

use std::sync::{Arc, Mutex, MutexGuard};

use super::{Corruption, CrashLoss, CrashMode};
use crate::file_op::{FileOp, SECTOR_BYTES};
use crate::random::SplitMix64;

/// A file, whatever its name.
pub(super) type Inode = Arc<Mutex<Contents>>;

#[derive(Default)]
pub(super) struct Contents {
    cached: Vec<u8>,
    durable: Vec<u8>,
    unsynced: Vec<FileOp>,
}

pub(super) fn contents(inode: &Inode) -> MutexGuard<'_, Contents> {
    inode
        .lock()
        .expect("only a bad offset in a test panics while it holds a file")
}

/// A file whose contents are durable.
pub(super) fn durable(bytes: &[u8]) -> Inode {
    Arc::new(Mutex::new(Contents {
        cached: bytes.to_vec(),
        durable: bytes.to_vec(),
        unsynced: Vec::new(),
    }))
}

impl Contents {
    pub(super) fn cached(&self) -> &[u8] {
        &self.cached
    }

    pub(super) fn len(&self) -> u64 {
        self.cached.len() as u64
    }

    pub(super) fn change(&mut self, op: FileOp) {
        op.apply(&mut self.cached);
        self.unsynced.push(op);
    }

    pub(super) fn sync(&mut self) {
        for op in self.unsynced.drain(..) {
            op.apply(&mut self.durable);
        }
    }

    /// Drops the pages that a failed sync should have written: they stay readable and never become durable.
    pub(super) fn fail_sync(&mut self) {
        self.unsynced.clear();
    }

    pub(super) fn flip_bit(&mut self, offset: usize, bit: u8) {
        self.cached[offset] ^= 1 << bit;
        if let Some(byte) = self.durable.get_mut(offset) {
            *byte ^= 1 << bit;
        }
    }

    /// Damages the used part of the file (up to its last byte that is not 0).
    pub(super) fn corrupt(&mut self, corruption: Corruption, seed: u64) -> bool {
        let Some(last_used) = self.cached.iter().rposition(|byte| *byte != 0) else {
            return false;
        };
        let used = last_used + 1;
        // Without the last used one.
        let sectors = last_used / SECTOR_BYTES;
        let pick = |bound: usize, salt: u64| SplitMix64(seed ^ salt).index(bound);
        let sector = |number: usize| number * SECTOR_BYTES..(number + 1) * SECTOR_BYTES;
        match corruption {
            Corruption::BitFlip => self.cached[pick(used, 1)] ^= 1 << pick(8, 2),
            // The last used sector is spared: a lost one cannot be told from one that was never written.
            Corruption::Misdirected | Corruption::Stale if sectors < 2 => return false,
            Corruption::Misdirected => {
                let (from, to) = (pick(sectors, 1), pick(sectors, 2));
                if self.cached[sector(from)] == self.cached[sector(to)] {
                    return false;
                }
                self.cached.copy_within(sector(from), to * SECTOR_BYTES);
            }
            Corruption::Stale => {
                let sector = &mut self.cached[sector(pick(sectors, 1))];
                if sector.iter().all(|byte| *byte == 0) {
                    return false;
                }
                sector.fill(0);
            }
            Corruption::Short => self.cached.truncate(pick(used, 1)),
            Corruption::Missing => return false,
        }
        self.durable.clone_from(&self.cached);
        self.unsynced.clear();
        true
    }

    pub(super) fn crash(&mut self, mode: CrashMode, rng: &mut SplitMix64, loss: &mut CrashLoss) {
        let ops = std::mem::take(&mut self.unsynced);
        match mode {
            CrashMode::LoseUnsynced | CrashMode::KeepAll => loss.operations += ops.len(),
            CrashMode::KeepPrefix => {
                let survivors = rng.index(ops.len() + 1);
                loss.operations += ops.len() - survivors;
                for op in &ops[..survivors] {
                    op.apply(&mut self.durable);
                }
                if let Some(FileOp::Write { offset, bytes }) = ops.get(survivors) {
                    let (offset, bytes) = (*offset, bytes.slice(..rng.index(bytes.len() + 1)));
                    loss.torn += usize::from(!bytes.is_empty());
                    FileOp::Write { offset, bytes }.apply(&mut self.durable);
                }
            }
            CrashMode::KeepSubset => {
                for op in ops {
                    let sectors = op.sectors();
                    let mut survivors = 0;
                    for sector in &sectors {
                        if rng.index(2) == 0 {
                            sector.apply(&mut self.durable);
                            survivors += 1;
                        }
                    }
                    loss.operations += usize::from(survivors < sectors.len());
                    loss.torn += usize::from(0 < survivors && survivors < sectors.len());
                }
            }
        }
        self.cached.clone_from(&self.durable);
    }
}

impl FileOp {
    fn apply(&self, file: &mut Vec<u8>) {
        match self {
            Self::Write { offset, bytes } => {
                let start = *offset as usize;
                let end = start + bytes.len();
                if file.len() < end {
                    file.resize(end, 0);
                }
                file[start..end].copy_from_slice(bytes);
            }
            Self::SetLen(length) => file.resize(*length as usize, 0),
        }
    }
}
