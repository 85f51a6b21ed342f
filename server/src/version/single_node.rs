//! The end of an upgrade of a cluster that has only one node. No other member can hold it back, and refunds wait for
//! the newest version.

use std::sync::Arc;

use catalogue::version::NEWEST;
use cluster::SYSTEM_GROUP;
use raft_node::Client;

use super::raise::{Raise, SURVEY_PAUSE, catch_up, propose_raise};
use super::survey::survey;
use crate::machines::Replicas;

/// Returns when the version is the newest one, or the cluster has several members.
pub(crate) async fn finish_if_alone(client: Client, replicas: Arc<Replicas>, raise: Arc<Raise>) {
    raise.wait_for(SYSTEM_GROUP).await;
    while replicas.catalogue.read(|it, _, _| it.version()) < NEWEST {
        let attempt = async {
            catch_up(&client).await?;
            match survey(&client, &replicas).await?.nodes.len() {
                1 => propose_raise(&client, NEWEST).await,
                _ => Ok(()),
            }
        };
        match attempt.await {
            Ok(()) => return,
            Err(reason) => tracing::debug!(reason, "the upgrade is finished later"),
        }
        tokio::time::sleep(SURVEY_PAUSE).await;
    }
}
