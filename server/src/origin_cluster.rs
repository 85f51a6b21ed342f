//! Checks that this node derives its keys from the right cluster id.
//!
//! The keys of payments, tickets and queue tokens are derived from the id of the cluster in which the state
//! was first created, the *origin cluster*. A restore keeps that id in the catalogue. A node takes it from
//! its setting `lineage`, because the HTTP API needs keys before the node has any state. With a different id
//! a buyer could be charged twice, so the two must agree.

use catalogue::Catalogue;
use cluster::SYSTEM_GROUP;
use raft_node::Client;
use uuid::Uuid;

use super::config::Config;
use super::shared_state::SharedState;

/// The setting `lineage` contradicts the cluster's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OriginMismatch {
    #[error(
        "lineage: this cluster's state was created in cluster {0}; set `lineage = \"{0}\"` and that cluster's `secret`"
    )]
    OtherCluster(Uuid),
    #[error("lineage: this cluster's state was created in this cluster; remove the setting")]
    ThisCluster,
}

/// Compares the setting with the state. `None` before the cluster is initialized.
pub fn check(catalogue: &Catalogue, config: &Config) -> Option<Result<(), OriginMismatch>> {
    catalogue.router()?;
    let origin = catalogue.origin_cluster_id().map(Uuid::from_u128);
    let origin = origin.unwrap_or(config.cluster_id);
    Some(match origin {
        _ if origin == config.origin_cluster_id() => Ok(()),
        _ if origin == config.cluster_id => Err(OriginMismatch::ThisCluster),
        _ => Err(OriginMismatch::OtherCluster(origin)),
    })
}

/// Waits until this node's replica of the catalogue is initialized, then compares. Never returns on a node
/// that stops.
pub async fn wait_and_check(
    client: &Client,
    catalogue: &SharedState<Catalogue>,
    config: &Config,
) -> Result<(), OriginMismatch> {
    let Some(mut applied) = client.applied(SYSTEM_GROUP) else {
        return std::future::pending().await;
    };
    loop {
        let index = applied.borrow().index;
        if let Some(checked) = catalogue.read(|catalogue, _, _| check(catalogue, config)) {
            return checked;
        }
        applied.eventually(|now| now.index > index).await;
    }
}
