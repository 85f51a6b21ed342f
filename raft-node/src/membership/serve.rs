//! Serves membership requests on the group's leader.

use std::collections::BTreeSet;

use bytes::Bytes;
use openraft::ChangeMembers;
use openraft::raft::Precondition;
use prost::Message;

use super::description::describe;
use super::skip_entry::write_marker;
use crate::group::Group;
use crate::health::Health;
use crate::transport::peer::{self, admin_request::Call};
use crate::transport::wire::{self, Reason, Refused};
use crate::types::{Peer, TypeConfig};

pub(crate) async fn serve(group: &Group, health: &Health, payload: Bytes) -> Result<Bytes, Refused> {
    let request = peer::AdminRequest::decode(payload).map_err(wire::DecodeError::from)?;
    let call = request.call.ok_or(wire::DecodeError::Missing("call"))?;
    let raft = &group.raft;
    let done = match call {
        Call::AddLearner(member) => {
            let wait = !member.at_once;
            raft.add_learner(member.node, Peer::new(member.address), wait).await
        }
        Call::RemoveLearner(node) => {
            let removal = ChangeMembers::RemoveNodes(BTreeSet::from([node]));
            raft.change_membership(removal, true).await
        }
        Call::ChangeVoters(change) => {
            let voters: BTreeSet<u64> = change.nodes.into_iter().collect();
            let precondition = match change.expected {
                0 => None,
                expected => Some(require_membership(group, expected)?),
            };
            raft.change_membership_if(voters, change.retain, precondition).await
        }
        Call::MoveLeader(to) => return transfer_leadership(group, health, to).await,
        Call::Check(request) => return Box::pin(crate::check::serve(group, request)).await,
        Call::SkipEntry(index) => {
            return Ok(wire::encode(&peer::AdminReply {
                index: write_marker(group, index).await?,
                description: None,
            }));
        }
        Call::Describe(request) => {
            let description = describe(group, request.any_node)?;
            return Ok(wire::encode(&peer::AdminReply {
                index: group.applied.borrow().index,
                description: Some(description),
            }));
        }
    };
    match done {
        Ok(written) => Ok(wire::encode(&peer::AdminReply {
            index: written.log_id.index(),
            description: None,
        })),
        Err(error) => Err(refused(error)),
    }
}

/// The condition that the membership is still that of the entry `expected`, for openraft to check.
fn require_membership(group: &Group, expected: u64) -> Result<Precondition<TypeConfig>, Refused> {
    let metrics = group.metrics();
    let last = *metrics.membership_config.log_id();
    let index = last.map_or(0, |id| id.index());
    if index != expected {
        let text = format!("the members changed at index {index}, after index {expected}");
        return Err(Refused::new(Reason::Rejected).with_text(text));
    }
    Ok(Precondition::LastMembershipLogId {
        last_membership_log_id: last,
    })
}

async fn transfer_leadership(group: &Group, health: &Health, to: u64) -> Result<Bytes, Refused> {
    let leader = *group.leader.borrow();
    let voters: BTreeSet<u64> = group.raft.voter_ids().collect();
    if leader.node != Some(*group.raft.node_id()) {
        return Err(Refused::new(Reason::NotLeader).with_leader(leader.node));
    }
    if !voters.contains(&to) {
        let text = format!("node {to} is not a voter of group {}", group.id);
        return Err(Refused::new(Reason::Rejected).with_text(text));
    }
    if let Some(reason) = health
        .problems_of(to)
        .and_then(|target| target.beyond(&health.problems()))
    {
        let text = format!("node {to} should not lead: {reason}");
        return Err(Refused::new(Reason::Rejected).with_text(text));
    }
    if leader.node != Some(to) {
        let started = group.raft.trigger().transfer_leader(to).await;
        started.map_err(|fatal| Refused::new(Reason::Stopped).with_text(fatal))?;
    }
    let index = group.applied.borrow().index;
    Ok(wire::encode(&peer::AdminReply {
        index,
        description: None,
    }))
}

type WriteError = openraft::error::RaftError<TypeConfig, openraft::error::ClientWriteError<TypeConfig>>;

fn refused(error: WriteError) -> Refused {
    use openraft::error::{ClientWriteError, RaftError};
    match error {
        RaftError::APIError(ClientWriteError::ForwardToLeader(to)) => {
            Refused::new(Reason::NotLeader).with_leader(to.leader_id)
        }
        RaftError::APIError(ClientWriteError::LogEntryDiscarded(_)) => Refused::new(Reason::OutcomeUnknown),
        RaftError::APIError(error) => Refused::new(Reason::Rejected).with_text(error),
        RaftError::Fatal(fatal) => Refused::new(Reason::Stopped).with_text(fatal),
    }
}
