//! Comparison of a [halted](crate::halt) replica with the other members of its group.
//!
//! A defect of the rules halts all replicas at the same entry. If the entry panicked when its proposer first
//! applied it, no change in it or behind it was acknowledged: their state is current, and the entry may be
//! skipped. That is not so if an earlier release has applied it and a defective one replays it. Replicas can
//! also halt alone, for example during an upgrade. Then the others go on, and one of them has to lead.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;

use crate::applier::index_of;
use crate::client::Client;
use crate::group::Group;
use crate::halt::Halt;
use crate::skip_marker;

const INTERVAL: Duration = Duration::from_millis(500);
/// A member that takes longer to answer counts as unknown.
const ANSWER_TIMEOUT: Duration = Duration::from_millis(500);
/// A snapshot that takes longer is not waited for.
const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(60);

/// The members of a group that have not halted at the same entry as this replica.
#[derive(Default)]
pub(crate) struct Survey {
    /// Members that have applied the entry.
    ahead: BTreeSet<u64>,
    /// Members that did not answer, or have not reached the entry.
    unknown: BTreeSet<u64>,
    /// Whether the leader of a later term has proposed commands. It had applied the entry then, even if it
    /// was downgraded and has halted since.
    was_passed: bool,
    /// Whether the proposer of the entry confirms that it has answered neither this entry nor a later one.
    is_unanswered: bool,
}

impl Survey {
    /// Asks all members, including this node.
    pub(crate) async fn take(client: &Client, group: &Group, halt: &Halt) -> Self {
        let metrics = group.metrics();
        let members = metrics.membership_config.membership().nodes();
        let members: Vec<u64> = members.map(|(node, _)| *node).collect();
        let ask = |node: &u64| client.describe_replica(*node, group.id, ANSWER_TIMEOUT);
        let answers = join_all(members.iter().map(ask)).await;
        let mut survey = Self::default();
        for (node, answer) in members.into_iter().zip(answers) {
            match answer {
                Ok(replica) if replica.halted_at == Some(halt.index) => {
                    survey.is_unanswered |= replica.is_unanswered;
                }
                Ok(replica) if replica.applied >= halt.index && !replica.is_quarantined => {
                    survey.ahead.insert(node);
                }
                _ => {
                    survey.unknown.insert(node);
                }
            }
        }
        if survey.ahead.is_empty() {
            let later = group.log.read_encoded(halt.index.., usize::MAX);
            let later = later.iter().filter(|(id, _)| id.term > halt.term);
            let mut batches = later.filter_map(|(_, payload)| skip_marker::batch(payload));
            survey.was_passed = batches.any(|batch| skip_marker::named_entry(&batch).is_none());
        }
        survey
    }

    /// The reason why the entry or a later one may have been acknowledged; `None` if none was.
    pub(crate) fn objection(&self) -> Option<String> {
        self.firm_objection().or_else(|| {
            (!self.is_unanswered).then(|| {
                "it may have been acknowledged, with the entries behind it: go back to the release that has applied it, or install a corrected one".into()
            })
        })
    }

    /// An [objection](Self::objection) that an operator cannot overrule.
    pub(crate) fn firm_objection(&self) -> Option<String> {
        if !self.ahead.is_empty() {
            return Some(format!("nodes {:?} have applied it", self.ahead));
        }
        if self.was_passed {
            return Some("an earlier leader has applied it and accepted further commands".into());
        }
        (!self.unknown.is_empty()).then(|| {
            format!(
                "nodes {:?} do not confirm that they have halted there: start them, or replace them",
                self.unknown
            )
        })
    }
}

/// Surveys the group whenever this replica is halted, until the task is dropped.
pub(crate) async fn run(client: Client, group: Arc<Group>) {
    let mut halts = group.halt.receiver();
    loop {
        halts.eventually(Option::is_some).await;
        while let Some(halt) = group.halted() {
            if halt.quarantine.is_none() {
                compare(&client, &group, &halt).await;
            }
            let resumed = halts.eventually(Option::is_none);
            // After the timeout the members are asked again.
            let _ = tokio::time::timeout(INTERVAL, resumed).await;
        }
        tokio::select! {
            biased;
            _ = halts.eventually(Option::is_some) => {}
            () = purge_skipped(&group) => {}
        }
    }
}

async fn compare(client: &Client, group: &Group, halt: &Halt) {
    let asked = client.now();
    let survey = Survey::take(client, group, halt).await;
    if halt.has_state && survey.objection().is_none() {
        group.freshness.confirm(asked);
    }
    let voters: BTreeSet<u64> = group.raft.voter_ids().collect();
    let running: Vec<u64> = voters.intersection(&survey.ahead).copied().collect();
    group.halt.publish_if(|halt| {
        if let Some(halt) = halt.as_mut().filter(|halt| halt.quarantine.is_none()) {
            halt.is_left_behind = 2 * running.len() > voters.len();
        }
        // No task waits for this field.
        false
    });
    let leads = group.leader.borrow().node == Some(client.context.config.node_id);
    if let (true, Some(&to)) = (leads, running.first()) {
        tracing::warn!(group = group.id, to, "halted: transferring leadership");
        if let Err(fatal) = group.raft.trigger().transfer_leader(to).await {
            tracing::debug!(group = group.id, %fatal, "leadership was not transferred");
        }
    }
}

/// Replaces the log by a snapshot, so that new members never meet the skipped entries. After a
/// quarantine, it also makes openraft learn of the replica's snapshot.
async fn purge_skipped(group: &Group) {
    let applied = group.applied.borrow().index;
    let mut metrics = group.raft.data_metrics();
    let purge = async {
        // openraft includes only entries that it knows to be applied.
        let known = metrics.until(|now| index_of(&now.last_applied) >= applied);
        known.await;
        group.raft.trigger().snapshot().await?;
        metrics.until(|now| index_of(&now.snapshot) >= applied).await;
        group.raft.trigger().purge_log(applied).await
    };
    if !matches!(tokio::time::timeout(SNAPSHOT_TIMEOUT, purge).await, Ok(Ok(()))) {
        tracing::warn!(group = group.id, "the log still has the skipped entries");
    }
}
