//! A replica whose state differs from the majority's, or may differ, until it has a state that is right.
//!
//! It is [halted](crate::halt) without a state. So it serves no read, proposes nothing, and neither builds nor sends a
//! snapshot. It still votes and stores entries, because its log is not in doubt and the group may need it for a quorum.
//! It can therefore be elected, and then hands the leadership on.

use std::time::Duration;

use tokio::time::sleep;

use super::protocol::{self, ANSWER_TIMEOUT, POLL_INTERVAL, ask_members};
use super::verdict::{Answers, Remedy};
use crate::client::Client;
use crate::group::Group;
use crate::storage::{HiddenState, QuarantineRecord};
use crate::transport::peer::check_request::Call;
use crate::transport::wire::{Reason, Refused};

/// Least time between two requests for a checkpoint or for a copy, and after a failed attempt to resume.
const RETRY_INTERVAL: Duration = Duration::from_secs(5);
/// How soon the alarm ends after an operator has removed the evidence.
const EVIDENCE_INTERVAL: Duration = Duration::from_secs(5);

/// Quarantines the replica. Returns its state; `None` if consensus has stopped.
pub(super) async fn enter(group: &Group, record: QuarantineRecord) -> Option<HiddenState> {
    let index = record.checkpoint;
    if record.is_outvoted {
        tracing::error!(
            group = group.id,
            index,
            "this replica differs from the majority, and will be rebuilt"
        );
    } else {
        tracing::error!(
            group = group.id,
            index,
            "replicas differ, and no majority is equal: this group halts"
        );
    }
    let raft = &group.raft;
    let entered = raft.with_state_machine(|applier| Box::pin(applier.quarantine(record)));
    entered.await.ok()
}

/// Returns when the replica is not quarantined. `hidden` is the state that it had in memory.
pub(super) async fn resolve(client: &Client, group: &Group, hidden: Option<HiddenState>) {
    let Some(record) = group.checks.quarantine() else {
        return;
    };
    let (checks, index) = (&group.checks, record.checkpoint);
    let mut resolver = Resolver::default();
    // A leader must not wait for the files before it hands over.
    resolver
        .hand_over(client, group, &ask_members(client, group).await)
        .await;
    let (snapshots, log) = (group.snapshots.clone(), group.log.clone());
    if let Err(error) = checks.files.keep_evidence(index, hidden, snapshots, log).await {
        tracing::error!(group = group.id, %error, "the evidence of the difference is incomplete");
    }
    checks.change(|state| state.evidence_at = Some(index));
    while let Some(record) = checks.quarantine() {
        resolver.step(client, group, record).await;
        sleep(POLL_INTERVAL).await;
    }
}

/// The times at which requests may be repeated, by the monotonic clock.
#[derive(Default)]
struct Resolver {
    next_checkpoint: Duration,
    next_copy: Duration,
    next_transfer: Duration,
    /// Makes each request go to another member than the one before.
    attempts: usize,
}

impl Resolver {
    async fn step(&mut self, client: &Client, group: &Group, record: QuarantineRecord) {
        let answers = ask_members(client, group).await;
        self.hand_over(client, group, &answers).await;
        match answers.remedy(&record) {
            Remedy::Resume => match resume(group).await {
                Ok(()) => group.checks.files.remove_evidence(record.checkpoint).await,
                Err(refused) => {
                    tracing::error!(group = group.id, reason = refused.text, "this replica cannot resume");
                    sleep(RETRY_INTERVAL).await;
                }
            },
            Remedy::Copy(sources) => {
                if !record.is_outvoted {
                    let raft = &group.raft;
                    // An error means that consensus has stopped; the group's supervisor reports it.
                    let _ = raft.with_state_machine(|it| Box::pin(it.outvote())).await;
                }
                self.request_copy(client, group, &record, &answers, &sources).await;
            }
            Remedy::Wait if answers.is_majority(answers.serving_voters().len()) => {
                self.request_checkpoint(client, group).await;
            }
            Remedy::Wait => {}
        }
    }

    async fn hand_over(&mut self, client: &Client, group: &Group, answers: &Answers) {
        let (leader, targets) = (group.leader.borrow().node, answers.serving_voters());
        if leader != Some(group.config.node_id)
            || targets.is_empty()
            || client.now() < self.next_transfer
            || !group.checks.is_quarantined()
        {
            return;
        }
        self.next_transfer = client.now() + Duration::from_millis(group.config.election_max_ms);
        let to = self.choose(&targets);
        tracing::warn!(group = group.id, to, "quarantined: transferring leadership");
        if let Err(fatal) = group.raft.trigger().transfer_leader(to).await {
            tracing::debug!(group = group.id, %fatal, "leadership was not transferred");
        }
    }

    async fn request_copy(
        &mut self,
        client: &Client,
        group: &Group,
        record: &QuarantineRecord,
        answers: &Answers,
        sources: &[u64],
    ) {
        let me = group.config.node_id;
        let is_sent = answers.replies().any(|(_, it)| it.sending_to.contains(&me));
        if sources.is_empty() || is_sent || client.now() < self.next_copy {
            return;
        }
        let own = record.applied.map_or(0, |applied| applied.index);
        let ahead = answers.serving().filter(|(_, it)| it.applied > own);
        let ahead = ahead.map(|(node, _)| node);
        let ahead: Vec<u64> = ahead.filter(|node| sources.contains(node)).collect();
        if ahead.is_empty() {
            // Only a later snapshot can replace the own one, and an idle group needs an entry for that.
            return self.request_checkpoint(client, group).await;
        }
        let sender = self.choose(&ahead);
        match protocol::ask(client, group, sender, Call::SendStateTo(me), ANSWER_TIMEOUT).await {
            Ok(_) => self.next_copy = client.now() + RETRY_INTERVAL,
            Err(error) => tracing::debug!(group = group.id, %error, "no copy was requested"),
        }
    }

    async fn request_checkpoint(&mut self, client: &Client, group: &Group) {
        if client.now() < self.next_checkpoint {
            return;
        }
        let request = protocol::request(Call::Checkpoint(true));
        match client.administer(group.id, request, ANSWER_TIMEOUT).await {
            Ok(_) => self.next_checkpoint = client.now() + RETRY_INTERVAL,
            Err(error) => tracing::debug!(group = group.id, %error, "no checkpoint was appended"),
        }
    }

    fn choose(&mut self, nodes: &[u64]) -> u64 {
        self.attempts += 1;
        nodes[self.attempts % nodes.len()]
    }
}

/// Ends the quarantine with the state that follows from the replica's own files.
async fn resume(group: &Group) -> Result<(), Refused> {
    let raft = &group.raft;
    let resumed = raft.with_state_machine(|applier| Box::pin(applier.reinstate(None)));
    let failed = |error: &dyn std::fmt::Display| Refused::new(Reason::Rejected).with_text(error.to_string());
    let resumed = resumed.await.map_err(|fatal| failed(&fatal))?;
    resumed.map_err(|error| failed(&error))
}

/// Makes this replica's state the one that the quarantined members copy.
pub(super) async fn trust(group: &Group) -> Result<(), Refused> {
    if group.checks.quarantine().is_some_and(|it| it.is_outvoted) {
        let text = "it differs from the majority";
        return Err(Refused::new(Reason::Rejected).with_text(text));
    }
    // Set first, so that the choice also holds if the request ends while the state is restored. It counts once the
    // replica serves.
    let last = group.metrics().last_log_index.unwrap_or(0);
    group.checks.change(|state| state.trusted_through = last);
    tracing::warn!(group = group.id, "an operator has chosen this replica's state");
    let resumed = resume(group).await;
    resumed.inspect_err(|_| group.checks.change(|state| state.trusted_through = 0))
}

/// Keeps the alarm about a past difference up for as long as its evidence is on the disk, until the task is dropped.
pub(super) async fn watch_evidence(group: &Group) {
    let checks = &group.checks;
    let mut state = checks.state.receiver();
    loop {
        let before = state.borrow().evidence_at;
        match checks.files.newest_evidence().await {
            Ok(found) => checks.change(|state| {
                if state.evidence_at == before {
                    state.evidence_at = found;
                }
            }),
            Err(error) => tracing::warn!(group = group.id, %error, "evidence cannot be listed"),
        }
        state.eventually(|state| state.evidence_at.is_some()).await;
        sleep(EVIDENCE_INTERVAL).await;
    }
}
