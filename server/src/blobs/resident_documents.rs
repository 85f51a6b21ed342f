//! Loading of the hall plans and logos that requests read without waiting for a disk.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use base::Context;
use base::caches::documents::DocumentPin;
use catalogue::DocumentId;
use catalogue::blobs::BlobKey;
use cluster::SYSTEM_GROUP;
use futures::stream::{FuturesUnordered, StreamExt};
use raft_node::{Applied, Node, watch};
use tokio::time::Instant;

use super::node_key;
use crate::machines::Replicas;

/// Pause before a document that no node has sent is asked for again.
const RETRY_PAUSE: Duration = Duration::from_millis(500);
/// Least time between two walks over the catalogue's documents.
const WALK_INTERVAL: Duration = Duration::from_millis(20);

/// Pins [`catalogue::Catalogue::resident_documents`].
pub(super) struct ResidentDocuments {
    context: Context,
    replicas: Arc<Replicas>,
    applied: watch::Receiver<Applied>,
    pins: BTreeMap<DocumentId, DocumentPin>,
}

impl ResidentDocuments {
    /// Loads those that are on this node's disk, so that its first requests find them.
    pub(super) async fn load(node: &Node, replicas: &Arc<Replicas>, context: &Context) -> Self {
        let applied = node.applied(SYSTEM_GROUP);
        let mut resident = Self {
            context: context.clone(),
            replicas: replicas.clone(),
            applied: applied.expect("every node has a replica of the system group"),
            pins: BTreeMap::new(),
        };
        for id in resident.wanted() {
            // `run` tries the others, and those that fail.
            if node.blobs().has(node_key(BlobKey::document(id)))
                && let Ok(Some(pin)) = context.load_document(id).await
            {
                resident.pins.insert(id, pin);
            }
        }
        resident
    }

    fn wanted(&self) -> BTreeSet<DocumentId> {
        self.replicas
            .catalogue
            .read(|catalogue, _, _| catalogue.resident_documents())
    }

    /// Follows the catalogue until the task is dropped. A document that cannot be fetched does not delay the others.
    pub(super) async fn run(mut self) {
        let (mut seen, mut next_walk) = (None, Instant::now());
        let (mut wanted, mut started) = (BTreeSet::new(), BTreeSet::new());
        let mut loading = FuturesUnordered::new();
        loop {
            tokio::select! {
                biased;
                Some((id, pin)) = loading.next(), if !loading.is_empty() => {
                    match (wanted.contains(&id), pin) {
                        (true, None) => loading.push(try_load(self.context.clone(), id)),
                        (is_wanted, pin) => {
                            started.remove(&id);
                            self.pins.extend(pin.filter(|_| is_wanted).map(|pin| (id, pin)));
                        }
                    }
                }
                now = next_revision(&mut self.applied, &self.replicas, seen, next_walk) => {
                    (seen, next_walk) = (Some(now), Instant::now() + WALK_INTERVAL);
                    wanted = self.wanted();
                    self.pins.retain(|id, _| wanted.contains(id));
                    for id in &wanted {
                        if !self.pins.contains_key(id) && started.insert(*id) {
                            loading.push(try_load(self.context.clone(), *id));
                        }
                    }
                }
            }
        }
    }
}

/// Waits until the catalogue has another revision than `seen`, and at least until `earliest`.
async fn next_revision(
    applied: &mut watch::Receiver<Applied>,
    replicas: &Replicas,
    seen: Option<(u64, u64)>,
    earliest: Instant,
) -> (u64, u64) {
    tokio::time::sleep_until(earliest).await;
    replicas.next_catalogue_revision(applied, seen).await
}

/// Returns `None`, after a pause, if the document was not loaded.
async fn try_load(context: Context, id: DocumentId) -> (DocumentId, Option<DocumentPin>) {
    let pin = context.load_document(id).await.unwrap_or_else(|problem| {
        // The task that fetches files reports those that stay missing.
        tracing::debug!(?id, ?problem, "a document is not loaded yet");
        None
    });
    if pin.is_none() {
        tokio::time::sleep(RETRY_PAUSE).await;
    }
    (id, pin)
}
