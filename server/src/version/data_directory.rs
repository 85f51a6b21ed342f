//! Records the cluster's version in the data directory, so that a release which does not support it refuses
//! to start there.

use std::sync::Arc;
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use raft_node::Node;
use tokio::task::JoinHandle;

use crate::machines::Replicas;

const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Records every new version in the background until it is dropped.
pub struct VersionRecorder(JoinHandle<()>);

impl VersionRecorder {
    pub fn spawn(node: &Arc<Node>, replicas: &Arc<Replicas>) -> Self {
        // A strong reference would keep a stopping node alive.
        let (node, replicas) = (Arc::downgrade(node), replicas.clone());
        Self(tokio::spawn(async move {
            let applied = node.upgrade().and_then(|node| node.applied(SYSTEM_GROUP));
            let Some(mut applied) = applied else { return };
            let mut recorded = catalogue::version::OLDEST;
            loop {
                let index = applied.borrow().index;
                let version = replicas.catalogue.read(|catalogue, _, _| catalogue.version());
                if version > recorded {
                    let Some(node) = node.upgrade() else { return };
                    match node.require_version(version.into()).await {
                        Ok(()) => {
                            recorded = version;
                            tracing::info!(version, "older releases can no longer use this data directory");
                        }
                        Err(error) => {
                            tracing::error!(%error, "cannot record the cluster's version");
                            drop(node);
                            tokio::time::sleep(RETRY_PAUSE).await;
                        }
                    }
                } else if applied.until(|now| now.index > index).await.is_none() {
                    return;
                }
            }
        }))
    }
}

impl Drop for VersionRecorder {
    fn drop(&mut self) {
        self.0.abort();
    }
}
