//! Describes and changes the members and the leader of a group. Any node can ask; the group's leader answers.
//!
//! A change is a log entry like any other, and asking for it twice has the same result as asking once.

mod bootstrap_client;
mod description;
mod serve;
mod skip_entry;

use std::collections::BTreeSet;
use std::time::Duration;

use bytes::Bytes;
use prost::Message;

pub use self::bootstrap_client::BootstrapError;
pub use self::description::{GroupDescription, ReplicaState};
pub(crate) use self::serve::serve;
use crate::client::{Client, RetryDelay};
use crate::error::{AdminError, ReadError};
use crate::group::Group;
use crate::halt_survey::Survey;
use crate::transport::link::CallError;
use crate::transport::peer::{self, admin_request::Call};
use crate::transport::wire::{self, Kind, Reason};
use crate::types::TypeConfig;

/// Delay before a node is asked again whose link was not connected.
const RECONNECT_DELAY: Duration = Duration::from_millis(50);

/// The options of [`Client::skip_entry`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Skip {
    /// Only checks that the entry can be skipped.
    pub dry_run: bool,
    /// Skips without the proposer's confirmation, so that acknowledged changes may be lost.
    pub accept_loss: bool,
}

/// A change of a group's voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterChange {
    /// The new voters. Each must be a member already.
    pub voters: BTreeSet<u64>,
    /// Whether former voters stay as learners. Otherwise they leave the group.
    pub retain: bool,
    /// Makes the change conditional: it is refused unless [`GroupDescription::membership_index`] still has
    /// this value.
    pub expected: Option<u64>,
}

impl Client {
    /// Adds a learner: a member that receives the log and does not vote. Returns the index of the change,
    /// without waiting until the learner has caught up (see [`Client::describe`]).
    ///
    /// This and the other changes look for the leader, and repeat the request until the `deadline` while it
    /// is certain that it was not received.
    ///
    /// # Errors
    /// [`AdminError::OutcomeUnknown`] when the change may have happened. It is safe to ask again.
    pub async fn add_learner(
        &self,
        group: u32,
        node: u64,
        address: String,
        deadline: Duration,
    ) -> Result<u64, AdminError> {
        let call = Call::AddLearner(peer::Member {
            node,
            address,
            at_once: true,
        });
        Ok(self.administer(group, call, deadline).await?.index)
    }

    /// Removes a learner from a group; returns the index of the change. Voters are refused.
    ///
    /// # Errors
    /// See [`Client::add_learner`].
    pub async fn remove_learner(&self, group: u32, node: u64, deadline: Duration) -> Result<u64, AdminError> {
        let call = Call::RemoveLearner(node);
        Ok(self.administer(group, call, deadline).await?.index)
    }

    /// Replaces the voters of a group by joint consensus; returns the index of the change. Asking again
    /// completes a change that was interrupted.
    ///
    /// # Errors
    /// See [`Client::add_learner`].
    pub async fn change_voters(&self, group: u32, change: VoterChange, deadline: Duration) -> Result<u64, AdminError> {
        let call = Call::ChangeVoters(peer::VoterSet {
            nodes: change.voters.into_iter().collect(),
            retain: change.retain,
            expected: change.expected.unwrap_or(0),
        });
        Ok(self.administer(group, call, deadline).await?.index)
    }

    /// Makes the leader of a group start to transfer its leadership to another voter. [`Client::leader`]
    /// shows whether the transfer succeeds.
    ///
    /// # Errors
    /// [`AdminError::Refused`] when the target does not vote, or is unfit to lead.
    pub async fn transfer_leadership(&self, group: u32, to: u64, deadline: Duration) -> Result<(), AdminError> {
        let call = Call::MoveLeader(to);
        self.administer(group, call, deadline).await.map(|_| ())
    }

    /// Makes all replicas of a group skip the entry at which they have halted, and the commands behind it.
    /// Returns the index of the skip marker. A dry run returns `None`.
    ///
    /// # Errors
    /// [`AdminError::Refused`] unless every member confirms that it has halted at `index`, and its proposer
    /// that none of these commands was acknowledged. After [`AdminError::OutcomeUnknown`] it is safe to ask again.
    pub async fn skip_entry(
        &self,
        group: u32,
        index: u64,
        options: Skip,
        deadline: Duration,
    ) -> Result<Option<u64>, AdminError> {
        let replica = &*self.context.group(group).ok_or(AdminError::Stopped)?;
        let objection = match replica.halted() {
            None => Some("this node's replica has not halted".to_owned()),
            Some(halt) if halt.quarantine.is_some() => Some(halt.reason),
            Some(halt) if halt.index != index => {
                Some(format!("this node's replica has halted at entry {}", halt.index))
            }
            Some(halt) => {
                let survey = Survey::take(self, replica, &halt).await;
                if options.accept_loss {
                    survey.firm_objection()
                } else {
                    survey.objection()
                }
            }
        };
        if let Some(objection) = objection {
            let last = replica.metrics().last_log_index.unwrap_or(0);
            let text = format!("entry {index} of group {group} (of {last}) cannot be skipped: {objection}");
            return Err(AdminError::Refused(text));
        }
        if options.dry_run {
            return Ok(None);
        }
        let written = self.administer(group, Call::SkipEntry(index), deadline);
        Ok(Some(written.await?.index))
    }

    /// Whether `node` is a member of a group, linearizably: a leader's description may be outdated without its knowing.
    ///
    /// # Errors
    /// As [`Client::read_index`] and [`Client::wait_applied`].
    pub async fn is_member(&self, group: u32, node: u64, deadline: Duration) -> Result<bool, ReadError> {
        let index = self.read_index(group, deadline).await?;
        self.wait_applied(group, index, deadline).await?;
        let group = self.context.group(group).ok_or(ReadError::Stopped)?;
        let has_node = move |state: &openraft::RaftState<TypeConfig>| {
            let memberships = &state.membership_state;
            let mut both = [memberships.committed(), memberships.effective()].into_iter();
            both.any(|stored| stored.membership().get_node(&node).is_some())
        };
        let found = group.raft.with_raft_state(has_node).await;
        found.map_err(|_| ReadError::Stopped)
    }

    /// Describes a group in the view of its leader.
    pub async fn describe(&self, group: u32, deadline: Duration) -> Result<GroupDescription, AdminError> {
        let call = Call::Describe(peer::Describe { any_node: false });
        described(self.administer(group, call, deadline).await?)
    }

    /// Describes a group in the view of the replica on `node`, which need not lead, and what that node
    /// supports.
    pub async fn describe_replica(
        &self,
        node: u64,
        group: u32,
        deadline: Duration,
    ) -> Result<GroupDescription, AdminError> {
        let group = &*self.context.group(group).ok_or(AdminError::Stopped)?;
        let call = Some(Call::Describe(peer::Describe { any_node: true }));
        let payload = wire::encode(&peer::AdminRequest { call });
        let until = self.now() + deadline;
        let bytes = loop {
            let left = until.saturating_sub(self.now());
            match self.request_admin(group, node, payload.clone(), left).await {
                Ok(bytes) => break bytes,
                Err(CallError::Unreachable(_) | CallError::Full(_)) if left > RECONNECT_DELAY => {
                    tokio::time::sleep(RECONNECT_DELAY).await;
                }
                Err(error) => return Err(AdminError::Refused(error.to_string())),
            }
        };
        described(peer::AdminReply::decode(bytes).map_err(|_| AdminError::OutcomeUnknown)?)
    }

    pub(crate) async fn administer(
        &self,
        group: u32,
        call: Call,
        deadline: Duration,
    ) -> Result<peer::AdminReply, AdminError> {
        let group = &*self.context.group(group).ok_or(AdminError::Stopped)?;
        let payload = wire::encode(&peer::AdminRequest { call: Some(call) });
        let until = self.now() + deadline;
        let (mut hint, mut delay) = (None, RetryDelay::new());
        loop {
            let leader = *group.leader.borrow();
            let node = match hint.take().or(leader.node) {
                Some(node) => Some(node),
                None => self.find_and_dial_leader(group.id).await,
            };
            let left = until.saturating_sub(self.now());
            let named = match node {
                None => None,
                Some(node) => match self.request_admin(group, node, payload.clone(), left).await {
                    Ok(bytes) => {
                        let reply = peer::AdminReply::decode(bytes);
                        return reply.map_err(|_| AdminError::OutcomeUnknown);
                    }
                    Err(CallError::Unreachable(_) | CallError::Full(_)) => None,
                    Err(CallError::Refused(refused)) => match refused.reason {
                        Reason::NotLeader => refused.leader,
                        Reason::OutcomeUnknown => return Err(AdminError::OutcomeUnknown),
                        _ => return Err(AdminError::Refused(refused.text)),
                    },
                    Err(_) => return Err(AdminError::OutcomeUnknown),
                },
            };
            self.before_retry(group, leader, named, until, &mut delay)
                .await
                .ok_or(AdminError::NoLeader)?;
            hint = named;
        }
    }

    pub(crate) async fn request_admin(
        &self,
        group: &Group,
        node: u64,
        payload: Bytes,
        time: Duration,
    ) -> Result<Bytes, CallError> {
        if node == self.context.config.node_id {
            return match tokio::time::timeout(time, serve(group, &self.context.health, payload)).await {
                Ok(served) => served.map_err(CallError::Refused),
                Err(_) => Err(CallError::TimedOut(node)),
            };
        }
        match self.link(group, node) {
            Some(link) => link.call(group.id, Kind::Admin, payload, time).await,
            None => Err(CallError::Unreachable(node)),
        }
    }
}

fn described(reply: peer::AdminReply) -> Result<GroupDescription, AdminError> {
    let description = reply.description.ok_or(AdminError::OutcomeUnknown)?;
    Ok(GroupDescription::from_wire(description, reply.index))
}
