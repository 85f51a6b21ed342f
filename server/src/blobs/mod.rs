//! The files to which the catalogue refers, on this node: archives, hall plans and pictures (ADR 0096).
//!
//! [`raft_node::blobs`] stores and transfers them. This module decides which ones a node needs.

mod port;
mod resident_documents;
mod sync;

use std::collections::BTreeSet;
use std::sync::Arc;

use base::Context;
use raft_node::Node;
use raft_node::blobs::BlobKey;
use tokio::task::JoinHandle;

pub(crate) use self::port::NodeBlobs;
pub use self::port::{node_key, node_kind};
pub(crate) use self::sync::SyncStatus;
use crate::machines::Replicas;

/// The background work about files that every node does, until this is dropped.
pub(crate) struct BlobTasks([JoinHandle<()>; 3]);

impl BlobTasks {
    /// Returns when the hall plans and logos on this node's disk are in memory.
    pub(crate) async fn start(node: &Arc<Node>, replicas: &Arc<Replicas>, context: &Context) -> Self {
        let status = Arc::new(SyncStatus::default());
        let (blobs, shown) = (node.blobs().clone(), status.clone());
        context
            .metrics
            .add(move |registry| crate::metrics::blob_metrics(&blobs, &shown, registry));
        let resident = resident_documents::ResidentDocuments::load(node, replicas, context).await;
        let sync = sync::BlobSync::new(node, replicas, status);
        let context = context.clone();
        let expiry = async move { context.archives.run_expiry().await };
        Self([
            tokio::spawn(resident.run()),
            tokio::spawn(sync.run()),
            tokio::spawn(expiry),
        ])
    }
}

impl Drop for BlobTasks {
    fn drop(&mut self) {
        self.0.iter().for_each(JoinHandle::abort);
    }
}

/// The files to which this node's catalogue refers.
pub fn referenced(replicas: &Replicas) -> BTreeSet<BlobKey> {
    let keys: Vec<_> = replicas.catalogue.read(|catalogue, _, _| catalogue.blobs().collect());
    keys.into_iter().map(node_key).collect()
}
