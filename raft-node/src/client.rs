//! Proposes commands and reads linearizably from any node, by finding the leader and forwarding to it.
//!
//! A command is tried again only while it is certain that no node proposed it. After that the caller receives
//! its outcome or [`ProposeError::OutcomeUnknown`], and only the caller can repeat it, because it chose the
//! ids in the command.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use tokio::sync::oneshot;

use crate::applier::Applied;
use crate::cadence;
use crate::config::NodeConfig;
use crate::context::NodeContext;
use crate::error::{ProposeError, ReadError};
use crate::feed::Feed;
use crate::group::{Group, Leader};
use crate::halt_survey::Survey;
use crate::proposal_queue::{Answer, Committed, NotCommitted, ReplyTo};
use crate::traced_request::TracedRequest;
use crate::transport::link::{CallError, Link};
use crate::transport::peer;
use crate::transport::wire::{Kind, Reason, Refused};
use crate::watch;

/// Delay before the first retry. It doubles with each retry. A new leader accepts commands a few milliseconds
/// after its election, and no event announces that; with a constant 50 ms, this wait was most of the pause of
/// a leadership transfer.
const RETRY_DELAY_MIN: Duration = Duration::from_millis(4);
const RETRY_DELAY_MAX: Duration = Duration::from_millis(50);

/// Proposes commands, reads and administers groups. Cheap to clone.
#[derive(Clone)]
pub struct Client {
    pub(crate) context: Arc<NodeContext>,
}

/// The delays between the attempts of one call.
pub(crate) struct RetryDelay(Duration);

impl RetryDelay {
    pub(crate) fn new() -> Self {
        Self(RETRY_DELAY_MIN)
    }

    pub(crate) fn next(&mut self) -> Duration {
        let now = self.0;
        self.0 = (now * 2).min(RETRY_DELAY_MAX);
        now
    }
}

impl Client {
    /// Commits a command to a group's log and returns the outcome of the group's state machine, which may be
    /// a rejection.
    ///
    /// `deadline` covers the whole call: the search for a leader, retries, the queue and the replication. The
    /// command is sent again to another leader as long as it is certain that it was not proposed.
    ///
    /// # Errors
    /// [`ProposeError::OutcomeUnknown`] means that the command may have been applied, or may still be. After
    /// every other error it is certain that it was not and will not be applied.
    pub async fn propose(&self, group: u32, command: Bytes, deadline: Duration) -> Result<Committed, ProposeError> {
        let (bytes, max) = (command.len(), self.context.config.command_bytes_max);
        if bytes > max {
            return Err(ProposeError::TooLarge { bytes, max });
        }
        let until = self.now() + deadline;
        if self.context.remote_groups.knows(group) {
            return Box::pin(self.propose_by_directory(group, command, until)).await;
        }
        let group = &*self.context.group(group).ok_or(ProposeError::Stopped)?;
        let (mut hint, mut delay) = (None, RetryDelay::new());
        loop {
            if group.halt.borrow().is_some() {
                return Err(ProposeError::Halted);
            }
            let leader = *group.leader.borrow();
            let own = self.context.config.node_id;
            // The leader named in a refusal takes precedence over the known one: a leader that transfers its
            // leadership refuses commands and is still the known one. Asking it again at once would spin
            // until the next one is elected.
            let named = hint.take().filter(|node| *node != own);
            let answer = match named.or(leader.node) {
                _ if named.is_none() && group.proposals.is_open() => {
                    self.propose_locally(group, command.clone(), until).await
                }
                Some(node) if node != own => self.forward(group, node, command.clone(), until).await,
                _ => Err(NotCommitted::NotLeader(None)),
            };
            match answer {
                Ok(committed) => return Ok(committed),
                Err(NotCommitted::Error(error)) => return Err(error),
                Err(NotCommitted::NotLeader(named)) => {
                    self.before_retry(group, leader, named, until, &mut delay)
                        .await
                        .ok_or(ProposeError::NoLeader)?;
                    hint = named;
                }
            }
        }
    }

    /// A replica that is being added to its group, or removed from it, does not know the leader. So only a leading one
    /// is used.
    async fn propose_by_directory(&self, id: u32, command: Bytes, until: Duration) -> Result<Committed, ProposeError> {
        let locally = |command| {
            let group = self.context.group(id);
            let group = group.filter(|group| group.proposals.is_open())?;
            Some(async move { self.propose_locally(&group, command, until).await })
        };
        let groups = &self.context.remote_groups;
        groups.propose(id, command, until, locally).await
    }

    async fn propose_locally(&self, group: &Group, command: Bytes, until: Duration) -> Answer {
        let (sender, mut receiver) = oneshot::channel();
        let (node, clock) = (self.context.config.node_id, &self.context.platform.clock);
        let traced = TracedRequest::begin(trace::current(), node, clock);
        let reply = ReplyTo::Local(sender, traced);
        let ticket = group.proposals.submit(command, until, reply);
        let left = until.saturating_sub(self.now());
        let unknown = NotCommitted::Error(ProposeError::OutcomeUnknown);
        match tokio::time::timeout(left, &mut receiver).await {
            Ok(answer) => answer.unwrap_or(Err(unknown)),
            Err(_) if ticket.is_some_and(|ticket| group.proposals.withdraw(ticket)) => {
                probes::reached(probes::Mark::Withdrawn);
                Err(NotCommitted::Error(ProposeError::Expired))
            }
            // The answer may have arrived since the timeout.
            Err(_) => receiver.try_recv().unwrap_or(Err(unknown)),
        }
    }

    /// Sends a command to one node, which proposes it if it leads the group.
    pub(crate) async fn forward(&self, group: &Group, node: u64, command: Bytes, until: Duration) -> Answer {
        let link = self.link(group, node);
        let link = link.ok_or(NotCommitted::NotLeader(None))?;
        let left = until.saturating_sub(self.now());
        forward(&self.context.config, &link, group.id, command, left).await
    }

    /// Returns the index that a replica must have applied to show every command that was acknowledged before
    /// this call. Together with [`Client::wait_applied`] this makes a linearizable read.
    ///
    /// `deadline` covers the whole call. Any failed attempt is retried until then.
    ///
    /// # Errors
    /// See [`ReadError`].
    pub async fn read_index(&self, group: u32, deadline: Duration) -> Result<u64, ReadError> {
        let group = &*self.context.group(group).ok_or(ReadError::Stopped)?;
        let until = self.now() + deadline;
        let (mut hint, mut delay) = (None, RetryDelay::new());
        loop {
            if let Some(halt) = group.halted() {
                // Without an objection, nothing after the entry before was acknowledged.
                let survey = Survey::take(self, group, &halt).await;
                return if halt.has_state && survey.objection().is_none() {
                    Ok(halt.index - 1)
                } else {
                    Err(ReadError::Halted)
                };
            }
            let leader = *group.leader.borrow();
            let node = hint.take().or(leader.node);
            let answer = match node {
                None => Err(None),
                Some(node) => self.ask_read_index(group, node, until).await,
            };
            match answer {
                Ok(index) => return Ok(index),
                Err(named) => {
                    self.before_retry(group, leader, named, until, &mut delay)
                        .await
                        .ok_or(ReadError::NoLeader)?;
                    hint = named;
                }
            }
        }
    }

    /// Asks the application on a group's leader once, as a front does: see [`crate::front::FrontService::query`].
    ///
    /// # Errors
    /// A text for the log: no other node is known to lead, or it has refused or not answered.
    pub async fn query_leader(&self, group: u32, query: Bytes, deadline: Duration) -> Result<Bytes, String> {
        let group = &*self.context.group(group).ok_or("the group is not open")?;
        let leader = group.leader.borrow().node;
        let link = leader.and_then(|node| self.link(group, node));
        let link = link.ok_or("the group has no leader")?;
        let answer = link.call(group.id, Kind::Query, query, deadline).await;
        answer.map_err(|error| error.to_string())
    }

    /// Asks one node. The error is the leader that it named.
    async fn ask_read_index(&self, group: &Group, node: u64, until: Duration) -> Result<u64, Option<u64>> {
        // A leader that has lost its quorum cannot answer, and another node may be elected long before
        // `until`.
        let election = Duration::from_millis(self.context.config.election_max_ms);
        let left = until.saturating_sub(self.now()).min(election);
        if node == self.context.config.node_id {
            let asked = tokio::time::timeout(left, group.read_index()).await;
            // The time-out comes before the refusal of openraft, which waits for a quorum as long.
            let asked = asked.inspect_err(|_| probes::reached(probes::Mark::ReadRefused));
            return asked.map_err(|_| None)?.map_err(|refused| refused.leader);
        }
        let link = self.link(group, node).ok_or(None)?;
        let answer = link.call(group.id, Kind::ReadIndex, Bytes::new(), left).await;
        match answer {
            Ok(payload) => match peer::ReadIndexReply::decode(payload) {
                Ok(reply) => Ok(reply.index),
                Err(_) => Err(None),
            },
            Err(CallError::Refused(Refused { leader, .. })) => Err(leader),
            Err(_) => Err(None),
        }
    }

    /// Waits until this node's replica has applied `index`.
    ///
    /// # Errors
    /// [`ReadError::Lagging`] after the deadline, [`ReadError::Stopped`] when there is no running replica
    /// here.
    pub async fn wait_applied(&self, group: u32, index: u64, deadline: Duration) -> Result<(), ReadError> {
        let group = &*self.context.group(group).ok_or(ReadError::Stopped)?;
        if group.halted().is_some_and(|halt| halt.index <= index) {
            return Err(ReadError::Halted);
        }
        match tokio::time::timeout(deadline, group.wait_applied(index)).await {
            Ok(true) => Ok(()),
            Ok(false) => Err(ReadError::Stopped),
            Err(_) => Err(ReadError::Lagging),
        }
    }

    /// How far this node's replica has applied the log; `None` without a running replica.
    #[must_use]
    pub fn applied(&self, group: u32) -> Option<watch::Receiver<Applied>> {
        Some(self.context.group(group)?.applied.clone())
    }

    /// As [`crate::Node::feed`].
    #[must_use]
    pub fn feed(&self, group: u32) -> Option<Feed> {
        Some(self.context.groups.get(group)?.feed.clone())
    }

    /// The checkpoint at which this node's replica has differed, from its rebuild until an operator removes the
    /// evidence.
    #[must_use]
    pub fn rebuilt_after(&self, group: u32) -> Option<u64> {
        let group = self.context.groups.get(group)?;
        let state = group.checks.state.borrow();
        state.evidence_at.filter(|_| state.quarantine.is_none())
    }

    /// The leader of a group in the view of this node; `None` without a running replica.
    #[must_use]
    pub fn leader(&self, group: u32) -> Option<watch::Receiver<Leader>> {
        Some(self.context.group(group)?.leader.clone())
    }

    /// Tells this node a member's present address. One that differs from the address with which the member has joined
    /// is dialled in turn with the configured one.
    pub fn set_address(&self, node: u64, address: &str) {
        let config = &self.context.config;
        let group = config.groups.first().and_then(|id| self.context.group(*id));
        let Some(group) = group.filter(|_| node != config.node_id) else {
            return;
        };
        let stored = group.raft.metrics().borrow().membership_config.clone();
        let joined_at = stored.membership().get_node(&node);
        if joined_at.is_some_and(|peer| peer.addr != address) {
            self.context.links.get_or_dial(node, address).add_address(address);
        }
    }

    /// The other configured members.
    pub(crate) fn peers(&self) -> Vec<u64> {
        let config = &self.context.config;
        let others = config.peers.keys().filter(|node| **node != config.node_id);
        others.copied().collect()
    }

    /// The link to a member of a group; `None` for other nodes. A member that joined later is not configured
    /// here, so its address is taken from the group's membership.
    pub(crate) fn link(&self, group: &Group, node: u64) -> Option<Arc<Link>> {
        let links = &self.context.links;
        links.get(node).or_else(|| {
            let metrics = group.metrics();
            let peer = metrics.membership_config.membership().get_node(&node)?;
            Some(links.get_or_dial(node, &peer.addr))
        })
    }

    /// Monotonic time.
    pub(crate) fn now(&self) -> Duration {
        self.context.platform.clock.monotonic()
    }

    /// Pauses a periodic task for at most `interval`, which must not be zero. The node's tasks that pause this way
    /// wake up together.
    pub async fn wait_for_round(&self, interval: Duration) {
        cadence::wait_for_round(self.context.links.started(), interval).await;
    }

    /// Waits before the next attempt, unless a node `named` a new leader. `None` after the deadline.
    pub(crate) async fn before_retry(
        &self,
        group: &Group,
        seen: Leader,
        named: Option<u64>,
        until: Duration,
        delay: &mut RetryDelay,
    ) -> Option<()> {
        let left = until.saturating_sub(self.now());
        if left.is_zero() {
            return None;
        }
        if named.is_none() || named == seen.node {
            group.wait_leader_change(seen, delay.next().min(left)).await;
        }
        Some(())
    }
}

/// Sends a command over a link, and waits for at most `left`.
pub(crate) async fn forward(config: &NodeConfig, link: &Link, group: u32, command: Bytes, left: Duration) -> Answer {
    let answer = link.call(group, Kind::Propose, command, left).await;
    let error = match answer.map(peer::Committed::decode) {
        Ok(Ok(committed)) => {
            return Ok(Committed {
                group,
                index: committed.index,
                term: committed.term,
                at_ms: committed.at_ms,
                outcome: committed.outcome,
            });
        }
        Ok(Err(_)) => ProposeError::OutcomeUnknown,
        Err(CallError::Unreachable(_)) => return Err(NotCommitted::NotLeader(None)),
        Err(CallError::Full(_)) => ProposeError::Overloaded,
        Err(CallError::Lost(_) | CallError::TimedOut(_)) => {
            probes::reached(probes::Mark::ForwardLost);
            ProposeError::OutcomeUnknown
        }
        Err(CallError::Refused(refused)) => match refused.reason {
            Reason::NotLeader | Reason::Stopped | Reason::Foreign => {
                return Err(NotCommitted::NotLeader(refused.leader));
            }
            Reason::Overloaded => ProposeError::Overloaded,
            Reason::Expired => ProposeError::Expired,
            Reason::DiskFull => ProposeError::DiskFull,
            Reason::TooLarge => ProposeError::TooLarge {
                bytes: 0,
                max: config.command_bytes_max,
            },
            Reason::OutcomeUnknown | Reason::Rejected => ProposeError::OutcomeUnknown,
        },
    };
    Err(NotCommitted::Error(error))
}
