//! The port to the blob store: immutable files that are named by their hash and kept on every node (ADR 0096).
//!
//! A file is stored first, and then a command of the catalogue refers to it. Nodes fetch the files of
//! [`Catalogue::blobs`] that they lack, and remove the others after a day.

use std::ops::Range;

use bytes::Bytes;
use futures::future::BoxFuture;
use sha2::{Digest, Sha256};

use crate::{Catalogue, DocumentId, text};

/// The first 16 bytes of a file's SHA-256.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlobId(pub u128);

impl BlobId {
    pub fn of(bytes: &[u8]) -> Self {
        Self(text::id_of(Sha256::digest(bytes).into()))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BlobKind {
    /// An archived event.
    Archive,
    /// A hall plan or a picture.
    Document,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlobKey {
    pub kind: BlobKind,
    pub id: BlobId,
}

impl BlobKey {
    pub fn archive(id: BlobId) -> Self {
        let kind = BlobKind::Archive;
        Self { kind, id }
    }

    pub fn document(document: DocumentId) -> Self {
        let (kind, id) = (BlobKind::Document, BlobId(document.0));
        Self { kind, id }
    }
}

/// The number of nodes that have synced a file when [`BlobStore::store`] returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copies {
    /// A majority of the system group's voters.
    Majority,
    /// Three nodes, or all nodes of a smaller cluster.
    Three,
}

/// A file was not stored or not read. Every call can be repeated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BlobError {
    /// This node has no intact copy, and no other node has sent one.
    #[error("no reachable node has an intact copy of the file")]
    Unavailable,
    /// Nodes are down, or their disks are full.
    #[error("the file is stored on {stored} of the {required} required nodes")]
    TooFewCopies { stored: usize, required: usize },
    #[error("the disk of this node is full")]
    DiskFull,
    /// An error of this node's disk, as text.
    #[error("{0}")]
    Disk(String),
}

/// The files of the cluster, through this node. Calls have no deadline: they fail when a transfer makes no progress.
pub trait BlobStore: Send + Sync {
    /// Stores a file on this node and on as many others as `copies` requires.
    fn store(&self, kind: BlobKind, bytes: Bytes, copies: Copies) -> BoxFuture<'_, Result<BlobId, BlobError>>;

    /// A whole file, verified against its hash. A missing or damaged copy is replaced from another node first.
    fn read(&self, key: BlobKey) -> BoxFuture<'_, Result<Bytes, BlobError>>;

    /// A part of a file, not verified, and shorter at the end of the file. A missing file is fetched first.
    fn read_range(&self, key: BlobKey, range: Range<u64>) -> BoxFuture<'_, Result<Bytes, BlobError>>;
}

impl Catalogue {
    /// All files that the state refers to.
    pub fn blobs(&self) -> impl Iterator<Item = BlobKey> {
        let documents = self.documents.files().map(|(id, _)| BlobKey::document(id));
        documents.chain(self.archive().files().map(BlobKey::archive))
    }
}
