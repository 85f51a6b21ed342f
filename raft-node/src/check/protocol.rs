//! The requests of a check between the members of a group.

use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use prost::Message;

use super::verdict::Answers;
use super::{checkpoint, quarantine};
use crate::client::Client;
use crate::group::Group;
use crate::storage::QuarantineRecord;
use crate::transport::link::CallError;
use crate::transport::peer::check_request::Call;
use crate::transport::peer::{self, CheckReply, CheckRequest, StateDigest, admin_request};
use crate::transport::wire::{self, DecodeError, Refused};

/// Time between two rounds of asking the members.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// A member that takes longer counts as not answering in this round.
pub(super) const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

impl QuarantineRecord {
    pub(super) fn digest(&self) -> StateDigest {
        StateDigest {
            index: self.checkpoint,
            format: self.format.clone(),
            hash: self.hash.clone(),
            is_void: self.is_outvoted,
        }
    }
}

pub(crate) async fn serve(group: &Group, request: CheckRequest) -> Result<Bytes, Refused> {
    match request.call.ok_or(DecodeError::Missing("call"))? {
        Call::Checkpoint(_) => {
            return Ok(wire::encode(&peer::AdminReply {
                index: checkpoint::append(group).await?,
                description: None,
            }));
        }
        Call::Digests(_) => {}
        Call::SendStateTo(node) => group.checks.change(|state| {
            state.sending_to.insert(node);
        }),
        Call::Trust(_) => quarantine::trust(group).await?,
    }
    Ok(wire::encode(&reply(group)))
}

fn reply(group: &Group) -> CheckReply {
    // Read first: a checkpoint is submitted before its index is published as applied.
    let (applied, is_serving) = (group.applied.borrow().index, group.halted().is_none());
    let state = group.checks.state.borrow();
    let mut digests = state.digests.clone();
    let record = state.quarantine.as_ref();
    // After a restart only the record has the digest.
    let recorded = record.filter(|it| digests.iter().all(|own| own.index != it.checkpoint));
    digests.extend(recorded.map(QuarantineRecord::digest));
    CheckReply {
        digests,
        applied,
        copied_at: state.copied_at,
        compared_at: state.compared_at,
        is_serving,
        quarantined_at: record.map(|record| record.checkpoint),
        is_outvoted: record.is_some_and(|record| record.is_outvoted),
        trusted_through: state.trusted_through,
        sending_to: state.sending_to.iter().copied().collect(),
    }
}

pub(super) fn request(call: Call) -> admin_request::Call {
    admin_request::Call::Check(CheckRequest { call: Some(call) })
}

/// Sends any request but that for a checkpoint to one member, which may be this node.
pub(super) async fn ask(
    client: &Client,
    group: &Group,
    node: u64,
    call: Call,
    timeout: Duration,
) -> Result<CheckReply, CallError> {
    let call = Some(request(call));
    let payload = wire::encode(&peer::AdminRequest { call });
    let reply = client.request_admin(group, node, payload, timeout).await?;
    CheckReply::decode(reply).map_err(|error| CallError::Refused(DecodeError::from(error).into()))
}

pub(super) async fn ask_members(client: &Client, group: &Group) -> Answers {
    let stored = group.metrics().membership_config;
    let ask = async |node: u64| {
        let reply = ask(client, group, node, Call::Digests(true), ANSWER_TIMEOUT);
        (node, reply.await.ok())
    };
    let members: Vec<u64> = stored.membership().nodes().map(|(node, _)| *node).collect();
    let members = join_all(members.into_iter().map(ask)).await;
    Answers {
        voters: stored.membership().voter_ids().collect(),
        members: members.into_iter().collect(),
    }
}
