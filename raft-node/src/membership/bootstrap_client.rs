//! Reaches the leader of a group to which this node does not belong yet, through any member that answers. A
//! node that joins a cluster registers itself this way.

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use prost::Message;

use super::GroupDescription;
use crate::client::Client;
use crate::error::ProposeError;
use crate::proposal_queue::{Committed, NotCommitted};
use crate::transport::link::CallError;
use crate::transport::peer::{self, admin_request::Call};
use crate::transport::wire::{self, ANOTHER_CLUSTER, Kind, Reason};

/// How long one member may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_millis(300);
const RETRY_INTERVAL: Duration = Duration::from_millis(100);

/// Why [`Client::propose_via_any_member`] has no outcome.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BootstrapError {
    /// Not applied: a configured address belongs to another cluster.
    #[error("node {node} belongs to another cluster: compare cluster_id and peers on both")]
    AnotherCluster { node: u64 },
    /// Not applied: no member that answered before the deadline knew a leader.
    #[error("no peer answered with a leader")]
    NoLeader,
    #[error(transparent)]
    Propose(#[from] ProposeError),
}

impl Client {
    /// Commits a command to the log of a group to which this node need not belong. Works like
    /// [`Client::propose`] if this node has a known leader; otherwise it asks the configured peers for the
    /// leader.
    ///
    /// # Errors
    /// As with [`Client::propose`], only [`ProposeError::OutcomeUnknown`] means that the command may have
    /// been applied.
    pub async fn propose_via_any_member(
        &self,
        group: u32,
        command: Bytes,
        deadline: Duration,
    ) -> Result<Committed, BootstrapError> {
        let until = self.now() + deadline;
        let own = &*self.context.group(group).ok_or(ProposeError::Stopped)?;
        while own.leader.borrow().node.is_none() {
            match self.find_leader(group).await? {
                Some((leader, address)) => {
                    self.context.links.get_or_dial(leader, &address);
                    match self.forward(own, leader, command.clone(), until).await {
                        Ok(committed) => return Ok(committed),
                        Err(NotCommitted::Error(error)) => return Err(error.into()),
                        Err(NotCommitted::NotLeader(_)) => {}
                    }
                }
                None if self.now() >= until => return Err(BootstrapError::NoLeader),
                None => {}
            }
            if self.now() >= until {
                return Err(BootstrapError::NoLeader);
            }
            tokio::time::sleep(RETRY_INTERVAL).await;
        }
        let left = until.saturating_sub(self.now());
        Ok(self.propose(group, command, left).await?)
    }

    /// Finds and dials the leader of a group in which this node has no leader. The leader of the system group
    /// may not be a member of every group yet, and must reach their leaders to change that.
    pub(super) async fn find_and_dial_leader(&self, group: u32) -> Option<u64> {
        let (leader, address) = self.find_leader(group).await.ok()??;
        if leader != self.context.config.node_id {
            self.context.links.get_or_dial(leader, &address);
        }
        Some(leader)
    }

    /// Asks one peer after the other for the leader and its address.
    async fn find_leader(&self, group: u32) -> Result<Option<(u64, String)>, BootstrapError> {
        let me = self.context.config.node_id;
        // The configured peers may have left the cluster, so all nodes that were dialled since are asked as
        // well.
        let mut others: BTreeSet<u64> = self.context.config.peers.keys().copied().collect();
        others.extend(self.context.links.dialled());
        others.remove(&me);
        for node in others {
            let Some(link) = self.context.links.get(node) else {
                continue;
            };
            let call = Some(Call::Describe(peer::Describe { any_node: true }));
            let request = wire::encode(&peer::AdminRequest { call });
            let answer = link.call(group, Kind::Admin, request, ANSWER_TIMEOUT).await;
            let answer = match answer {
                Ok(bytes) => peer::AdminReply::decode(bytes).ok(),
                Err(CallError::Refused(refused))
                    if refused.reason == Reason::Foreign && refused.text == ANOTHER_CLUSTER =>
                {
                    return Err(BootstrapError::AnotherCluster { node });
                }
                Err(_) => None,
            };
            let known = answer.and_then(|reply| Some(GroupDescription::from_wire(reply.description?, reply.index)));
            let known = known.unwrap_or_default();
            let found = known.leader.and_then(|leader| {
                let replica = known.replicas.get(&leader)?;
                Some((leader, replica.address.clone()))
            });
            if found.is_some() {
                return Ok(found);
            }
        }
        Ok(None)
    }
}
