//! Initializes a cluster: makes the configured peers the first voters of every group.
//!
//! A majority of the first members must be reachable, and is admitted first (see [`crate::admission`]). The
//! node that initializes the cluster records the others on its disk, and admits them when they appear.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use openraft::error::{InitializeError as RaftInitializeError, RaftError};

use crate::admission::{ASK_INTERVAL, call};
use crate::client::Client;
use crate::error::InitializeError;
use crate::group::Group;
use crate::transport::peer::HealthReport;
use crate::transport::wire::{Kind, KnownRole};
use crate::types::Peer;

/// How long the initialization waits for members that are not reachable yet.
const MEMBERS_TIMEOUT: Duration = Duration::from_secs(4);

/// See [`crate::Node::initialize`].
pub(crate) async fn initialize(client: &Client) -> Result<(), InitializeError> {
    let context = &client.context;
    let configured = context.config.groups.iter();
    let groups: Vec<_> = configured.filter_map(|id| context.groups.get(*id)).collect();
    let lacks_voters = |group: &Arc<Group>| group.raft.voter_ids().next().is_none();
    // In a cluster that exists some members may be down, which must not change the answer.
    if groups.iter().any(lacks_voters) {
        let until = client.now() + MEMBERS_TIMEOUT;
        if groups.iter().all(lacks_voters) && exists_without_this_node(client, until).await {
            return Err(InitializeError::ClusterExists);
        }
        admit_majority(client, until).await?;
    }
    let mut created = false;
    for group in groups {
        let initialized = initialize_group(&group, &context.config.peers).await;
        let group = group.id;
        created |= initialized.map_err(|reason| InitializeError::Group { group, reason })?;
    }
    if created {
        Ok(())
    } else {
        Err(InitializeError::AlreadyInitialized)
    }
}

/// Whether a peer has a cluster of which this node, which has no log, is not a founder that still awaits its first
/// entry.
async fn exists_without_this_node(client: &Client, until: Duration) -> bool {
    let admission = &client.context.admission;
    let mut reports = client.reports_of_peers().await;
    // The links of a node that has just started are not connected yet.
    while reports.len() < client.peers().len() && client.now() < until && !admission.needs_id() {
        tokio::time::sleep(ASK_INTERVAL).await;
        reports = client.reports_of_peers().await;
    }
    let role = |report: &HealthReport| KnownRole::from_number(report.part);
    let has_cluster = |report: &HealthReport| !report.is_new && !report.is_empty;
    let is_told = |told| reports.values().any(|report| role(report) == told);
    let is_founder = is_told(KnownRole::ExpectedVoter) || (is_told(KnownRole::Voter) && admission.is_admitted());
    admission.needs_id() || (!is_founder && (is_told(KnownRole::Voter) || reports.values().any(has_cluster)))
}

/// Makes `members` the voters of a group. Returns false, and changes nothing, if the replica has a vote or a log.
pub(crate) async fn initialize_group(group: &Group, members: &BTreeMap<u64, String>) -> Result<bool, String> {
    let members = members.iter().map(|(node, at)| (*node, Peer::new(at)));
    let members: BTreeMap<u64, Peer> = members.collect();
    match group.raft.initialize(members).await {
        Ok(()) => Ok(true),
        Err(RaftError::APIError(RaftInitializeError::NotAllowed(_))) => Ok(false),
        Err(error) => Err(error.to_string()),
    }
}

/// Admits a majority of the first members, and records the others before any group is created.
async fn admit_majority(client: &Client, until: Duration) -> Result<(), InitializeError> {
    let members = client.context.config.peers.len();
    let mut absent: BTreeSet<u64> = client.peers().into_iter().collect();
    loop {
        absent = admit(client, absent).await;
        if absent.is_empty() || client.now() >= until {
            break;
        }
        tokio::time::sleep(ASK_INTERVAL).await;
    }
    if 2 * absent.len() >= members {
        let nodes = absent.into_iter().collect();
        return Err(InitializeError::MembersUnreachable { nodes });
    }
    let context = &client.context;
    let written = context.admission.write(&*context.platform.disk, absent);
    written
        .await
        .map_err(|reason| InitializeError::Group { group: 0, reason })
}

/// Admits the members that were absent when this node initialized the cluster; returns when none is left.
pub(crate) async fn admit_absent_members(client: &Client) {
    let admission = &client.context.admission;
    loop {
        let absent = admission.absent();
        if absent.is_empty() {
            return;
        }
        tokio::time::sleep(ASK_INTERVAL).await;
        let left = admit(client, absent.clone()).await;
        if left != absent
            && let Err(error) = admission.write(&*client.context.platform.disk, left).await
        {
            tracing::warn!(error, "cannot write the admission file");
        }
    }
}

/// Requests each node to record its admission; returns those that did not confirm it.
async fn admit(client: &Client, nodes: BTreeSet<u64>) -> BTreeSet<u64> {
    let asked = nodes.iter().map(|node| call(client, *node, Kind::Admit));
    let answers = join_all(asked).await;
    let left = nodes.iter().zip(answers);
    left.filter(|(_, answer)| !matches!(answer, Some(Ok(_))))
        .map(|(node, _)| *node)
        .collect()
}
