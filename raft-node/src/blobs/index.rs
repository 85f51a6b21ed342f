//! The list of a node's blobs, in memory.

use std::collections::{BTreeMap, BTreeSet};

use super::{BlobKey, BlobKind};

/// A blob that is durable on this node and not known to be damaged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StoredBlob {
    pub key: BlobKey,
    /// 0 between the start of the node and the first [`Blobs::rescan`](super::Blobs::rescan).
    pub bytes: u64,
    /// Changes whenever the blob is stored again, so that a decision about the earlier copy is not applied to the new
    /// one.
    pub(super) generation: u64,
}

/// The blobs of one kind on this node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BlobUsage {
    pub files: u64,
    pub bytes: u64,
}

#[derive(Default)]
pub(super) struct Index {
    blobs: BTreeMap<BlobKey, StoredBlob>,
    usage: BTreeMap<BlobKind, BlobUsage>,
    /// The blobs whose damaged copy is kept aside.
    pub(super) damaged: BTreeSet<BlobKey>,
    /// The blobs that this node should have.
    pub(super) referenced: BTreeSet<BlobKey>,
    /// Copies that were found damaged or gone since the node started.
    pub(super) damage_count: u64,
    generation: u64,
}

impl Index {
    pub(super) fn get(&self, key: BlobKey) -> Option<StoredBlob> {
        self.blobs.get(&key).copied()
    }

    pub(super) fn list(&self) -> Vec<StoredBlob> {
        self.blobs.values().copied().collect()
    }

    pub(super) fn usage(&self, kind: BlobKind) -> BlobUsage {
        self.usage.get(&kind).copied().unwrap_or_default()
    }

    /// Adds a blob, or gives it a new generation.
    pub(super) fn insert(&mut self, key: BlobKey, bytes: u64) {
        if let Some(known) = self.get(key) {
            self.remove(known);
        }
        self.generation += 1;
        let generation = self.generation;
        self.blobs.insert(key, StoredBlob { key, bytes, generation });
        let usage = self.usage.entry(key.kind).or_default();
        usage.files += 1;
        usage.bytes += bytes;
    }

    /// Gives a blob a new generation. Returns whether it is present.
    pub(super) fn renew(&mut self, key: BlobKey) -> bool {
        let known = self.get(key);
        known.inspect(|known| self.insert(key, known.bytes)).is_some()
    }

    pub(super) fn set_size(&mut self, key: BlobKey, bytes: u64) {
        if let Some(known) = self.blobs.get_mut(&key) {
            let usage = self.usage.entry(key.kind).or_default();
            usage.bytes = usage.bytes - known.bytes + bytes;
            known.bytes = bytes;
        }
    }

    /// Removes a blob unless it has another generation by now. Returns whether it did.
    pub(super) fn remove(&mut self, blob: StoredBlob) -> bool {
        let known = self.get(blob.key);
        let Some(known) = known.filter(|known| known.generation == blob.generation) else {
            return false;
        };
        self.blobs.remove(&blob.key);
        let usage = self.usage.entry(blob.key.kind).or_default();
        usage.files -= 1;
        usage.bytes -= known.bytes;
        true
    }
}
