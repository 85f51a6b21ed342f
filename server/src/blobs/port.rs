//! The application's port to the blob store, bound to a node's blobs.

use std::ops::Range;

use bytes::Bytes;
use catalogue::blobs::{BlobError, BlobId, BlobKey, BlobKind, BlobStore, Copies};
use futures::future::BoxFuture;
use raft_node::blobs::{self as node, Blobs};

pub(crate) struct NodeBlobs(pub(crate) Blobs);

/// The key of the catalogue's file in [`raft_node::blobs`].
pub fn node_key(key: BlobKey) -> node::BlobKey {
    node::BlobKey {
        kind: node_kind(key.kind),
        id: key.id.0,
    }
}

pub fn node_kind(kind: BlobKind) -> node::BlobKind {
    match kind {
        BlobKind::Archive => node::BlobKind::Archive,
        BlobKind::Document => node::BlobKind::Document,
    }
}

fn port_error(error: node::BlobError) -> BlobError {
    match error {
        node::BlobError::Unavailable => BlobError::Unavailable,
        node::BlobError::TooFewCopies { stored, required } => BlobError::TooFewCopies { stored, required },
        node::BlobError::DiskFull => BlobError::DiskFull,
        node::BlobError::Disk(reason) => {
            tracing::error!(reason, "a file cannot be read or written");
            BlobError::Disk(reason)
        }
    }
}

impl BlobStore for NodeBlobs {
    fn store(&self, kind: BlobKind, bytes: Bytes, copies: Copies) -> BoxFuture<'_, Result<BlobId, BlobError>> {
        let copies = match copies {
            Copies::Majority => node::Copies::Majority,
            Copies::Three => node::Copies::Three,
        };
        Box::pin(async move {
            let stored = self.0.store(node_kind(kind), bytes, copies).await;
            stored.map(|key| BlobId(key.id)).map_err(port_error)
        })
    }

    fn read(&self, key: BlobKey) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move { self.0.read(node_key(key)).await.map_err(port_error) })
    }

    fn read_range(&self, key: BlobKey, range: Range<u64>) -> BoxFuture<'_, Result<Bytes, BlobError>> {
        Box::pin(async move {
            let read = self.0.read_range(node_key(key), range).await;
            read.map_err(port_error)
        })
    }
}
