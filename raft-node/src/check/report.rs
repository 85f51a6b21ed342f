//! A check that an operator starts, and the operator's choice in a group without a majority of equal replicas.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;

use super::protocol::{self, POLL_INTERVAL, ask_members};
use super::verdict::{Answers, Verdict};
use crate::client::Client;
use crate::error::AdminError;
use crate::transport::link::CallError;
use crate::transport::peer::check_request::Call;

/// How long a member that does not answer is waited for.
const SILENCE_MAX: Duration = Duration::from_secs(2);

/// The comparison of a group's replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckReport {
    /// Index of the checkpoint.
    pub index: u64,
    /// All members, by node id.
    pub replicas: BTreeMap<u64, ReplicaReport>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaReport {
    pub is_voter: bool,
    pub digest: Option<Bytes>,
    pub finding: Finding,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// It is equal to a majority of the voters.
    Equal,
    /// It differs from a majority of the voters, and is rebuilt.
    Differs,
    /// It differs from a voter, and no majority is equal.
    NoMajority,
    /// Too few voters have a digest of the same release.
    NotCompared,
    /// It is behind, has halted, or has received a snapshot in place of the checkpoint.
    NoDigest,
    NoAnswer,
}

impl Client {
    /// Compares the replicas of a group now. A replica that differs acts on it as after a periodic check. Of a group
    /// that has halted without a majority, it returns the comparison that halted it.
    ///
    /// Members whose digests have not come by the `deadline` are reported as such.
    ///
    /// # Errors
    /// The group has no leader that appends a checkpoint.
    pub fn check(&self, group: u32, deadline: Duration) -> BoxFuture<'_, Result<CheckReport, AdminError>> {
        Box::pin(async move {
            let group = &*self.context.group(group).ok_or(AdminError::Stopped)?;
            let until = self.now() + deadline;
            let index = loop {
                let request = protocol::request(Call::Checkpoint(true));
                let left = until.saturating_sub(self.now());
                let error = match self.administer(group.id, request, left).await {
                    Ok(appended) => break appended.index,
                    Err(error) => error,
                };
                let answers = ask_members(self, group).await;
                let quarantines = answers.replies().filter_map(|(_, it)| it.quarantined_at);
                let index = quarantines.max().ok_or(error)?;
                // Otherwise a quarantined leader is handing over.
                if answers.serving_voters().is_empty() || self.now() >= until {
                    return Ok(answers.report(index));
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            };
            let silent_until = self.now() + SILENCE_MAX;
            loop {
                let answers = ask_members(self, group).await;
                let is_awaited = |(node, reply): (&u64, &Option<_>)| {
                    answers.expects(*node, index) && (reply.is_some() || self.now() < silent_until)
                };
                if !answers.members.iter().any(is_awaited) || self.now() >= until {
                    return Ok(answers.report(index));
                }
                tokio::time::sleep(POLL_INTERVAL / 4).await;
            }
        })
    }

    /// Resumes a group that has halted without a majority of equal replicas: voter `node` goes on with the state in its
    /// files, and the quarantined members copy it.
    ///
    /// # Errors
    /// [`AdminError::Refused`] if no replica waits for a decision, or this one is known to be wrong. After
    /// [`AdminError::OutcomeUnknown`] the replica may still be restoring its state.
    pub fn trust_replica(&self, group: u32, node: u64, deadline: Duration) -> BoxFuture<'_, Result<(), AdminError>> {
        Box::pin(async move {
            let group = &*self.context.group(group).ok_or(AdminError::Stopped)?;
            let answers = ask_members(self, group).await;
            let undecided = answers.replies().filter(|(_, it)| !it.is_outvoted);
            let index = undecided.filter_map(|(_, it)| it.quarantined_at).max();
            let refuse = |reason: &str| {
                let text = format!("node {node} cannot be trusted in group {}: {reason}", group.id);
                Err(AdminError::Refused(text))
            };
            if index.is_none_or(|index| answers.is_overruled(index)) {
                return refuse("no replica waits for a decision");
            }
            if !answers.voters.contains(&node) {
                return refuse("it is no voter");
            }
            match protocol::ask(self, group, node, Call::Trust(true), deadline).await {
                Ok(_) => Ok(()),
                Err(CallError::Refused(refused)) => refuse(&refused.text),
                Err(CallError::Unreachable(_) | CallError::Full(_)) => refuse("it is unreachable"),
                Err(_) => Err(AdminError::OutcomeUnknown),
            }
        })
    }
}

impl Answers {
    fn report(&self, index: u64) -> CheckReport {
        let replicas = self.members.iter().map(|(node, reply)| {
            let mut digests = reply.iter().flat_map(|reply| &reply.digests);
            let digest = digests.find(|digest| digest.index == index);
            let finding = match (reply, digest.map(|digest| self.verdict(digest))) {
                (None, _) => Finding::NoAnswer,
                (_, Some(Verdict::Equal)) => Finding::Equal,
                (_, Some(Verdict::Differs)) => Finding::Differs,
                (Some(reply), _) if reply.is_outvoted => Finding::Differs,
                (_, Some(Verdict::NoMajority)) => Finding::NoMajority,
                (Some(reply), _) if reply.quarantined_at.is_some() => Finding::NoMajority,
                (_, Some(Verdict::NotCompared)) => Finding::NotCompared,
                (_, None) => Finding::NoDigest,
            };
            let report = ReplicaReport {
                is_voter: self.voters.contains(node),
                digest: digest.map(|digest| digest.hash.clone()),
                finding,
            };
            (*node, report)
        });
        let replicas = replicas.collect();
        CheckReport { index, replicas }
    }
}
