//! Fast failover after a leader process has exited (ADR 0014).
//!
//! A follower normally waits for the leader's lease plus an election timeout, because a silent leader may
//! only be slow. A refused connection proves that the process is gone: each follower then ends the lease and
//! starts an election. The followers take turns, in a different order in each group, so that the groups of
//! the dead node are spread over the remaining ones.
//!
//! Safety: a false detection (only this node cannot reach the leader) is harmless. The other voters still
//! receive heartbeats and reject the pre-vote. The lease of the leader returns with its next append
//! ([`EndedLease`]).

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use openraft::raft::{TransferLeaderRequest, VoteRequest, VoteResponse};
use tokio::time::Instant;

use crate::client::Client;
use crate::group::{Group, Leader};
use crate::types::{TypeConfig, Vote};
use crate::watch;

/// Time between the elections of two followers in the first round: some round trips and a sync. It doubles with each
/// round, because elections take longer on slow or busy machines and would interrupt each other again and again.
const TURN: Duration = Duration::from_millis(60);
/// Turns of each follower. After them the election timeout decides, as usual.
const ROUNDS: u32 = 6;
/// How long a new leader is watched, because an election that began before its own may still end its leadership.
const CONFIRMED_AFTER: Duration = Duration::from_millis(500);

/// A lease that this follower has ended although the leader may be alive.
///
/// openraft does not renew such a lease before there is a new leader. Until then it would vote for every
/// candidate, also while the leader sends appends. So this type renews it, and requests for votes are refused
/// before they reach openraft.
#[derive(Default)]
pub(crate) struct EndedLease(Mutex<Option<Ended>>);

struct Ended {
    /// The leader's vote, which identifies it and its term.
    leader: Vote,
    /// Arrival of the leader's last append since then; `None` before the first.
    renewed_at: Option<Instant>,
}

impl EndedLease {
    fn lock(&self) -> MutexGuard<'_, Option<Ended>> {
        self.0.lock().expect("no holder of the lock panics")
    }

    fn end(&self, leader: Vote) {
        let renewed_at = None;
        *self.lock() = Some(Ended { leader, renewed_at });
    }

    /// Records an append of `leader`.
    pub(crate) fn renew(&self, leader: &Vote) {
        if let Some(ended) = self.lock().as_mut().filter(|ended| ended.leader == *leader) {
            ended.renewed_at = Some(Instant::now());
        }
    }

    /// Whether `leader` has sent an append since its lease was ended, and within the last `lease`.
    fn is_renewed(&self, leader: &Vote, lease: Duration) -> bool {
        let ended = self.lock();
        let ended = ended.as_ref().filter(|ended| ended.leader == *leader);
        let renewed_at = ended.and_then(|ended| ended.renewed_at);
        renewed_at.is_some_and(|at| at.elapsed() <= lease)
    }
}

/// The answer to a candidate while a renewed lease has to be respected; `None` if openraft has to answer.
pub(crate) fn refuse_candidate(group: &Group, request: &VoteRequest<TypeConfig>) -> Option<VoteResponse<TypeConfig>> {
    // The leader itself has asked for this election.
    if request.leadership_transfer_from.is_some() {
        return None;
    }
    let vote = group.raft.metrics().borrow().vote;
    is_alive(group, &vote).then(|| VoteResponse::new(vote, None, false))
}

fn is_alive(group: &Group, leader: &Vote) -> bool {
    // The same length as that of openraft's lease.
    let lease = Duration::from_millis(group.config.election_max_ms);
    group.ended_lease.is_renewed(leader, lease)
}

/// Watches the leader of one group until the task is dropped.
pub(crate) async fn watch_leader(client: Client, group: Arc<Group>) {
    let mut refusing = client.context.links.refusing();
    let mut leader = group.leader.clone();
    loop {
        let (known, dead) = (*leader.borrow(), refusing.borrow().clone());
        if let Some(dead_leader) = known.node.filter(|node| dead.contains(node)) {
            replace_leader(&client, &group, known, dead_leader, &refusing).await;
        }
        tokio::select! {
            biased;
            _ = leader.eventually(|now| *now != known) => {}
            _ = refusing.eventually(|now| *now != dead) => {}
        }
    }
}

/// Ends the lease of a dead leader and starts elections until the group has a new one.
async fn replace_leader(
    client: &Client,
    group: &Group,
    known: Leader,
    dead_leader: u64,
    refusing: &watch::Receiver<BTreeSet<u64>>,
) {
    let metrics = group.metrics();
    let voters: BTreeSet<u64> = metrics.membership_config.membership().voter_ids().collect();
    let remaining: Vec<u64> = voters.into_iter().filter(|v| *v != dead_leader).collect();
    let me = client.context.config.node_id;
    let Some(position) = remaining.iter().position(|voter| *voter == me) else {
        return;
    };
    let vote = metrics.vote;
    if !vote.committed || vote.leader_id.voted_for != dead_leader {
        return;
    }
    tracing::info!(
        group = group.id,
        leader = dead_leader,
        "the leader's process has exited: starting an election"
    );
    probes::reached(probes::Mark::DeadLeaderReplaced);
    group.ended_lease.end(vote);
    // openraft ends the lease on any transfer request. This one names another node as the target, so it does
    // not start an election here.
    let request = TransferLeaderRequest::new(vote, dead_leader, None);
    if group.raft.handle_transfer_leader(request).await.is_err() {
        return; // Consensus has stopped; the group's supervisor reports it.
    }
    let turn = u32::try_from((position + group.id as usize) % remaining.len()).unwrap_or(0);
    let turns = u32::try_from(remaining.len()).unwrap_or(1);
    let (mut interval, mut term) = (TURN, known.term);
    tokio::time::sleep(TURN / 2 + TURN * turn).await;
    for _ in 0..ROUNDS {
        let restarted = !refusing.borrow().contains(&dead_leader);
        let now = *group.leader.borrow();
        if restarted || is_alive(group, &vote) {
            return;
        }
        // An election that has begun since the last turn gets time to succeed. It may also fail: then no leader is
        // known, and the next turn has to start another one.
        let in_progress = std::mem::replace(&mut term, now.term) != now.term;
        if now.node.is_some_and(|leader| leader != dead_leader) {
            if !is_lost_soon(group).await {
                return;
            }
            term = group.leader.borrow().term;
        } else if !in_progress && group.raft.trigger().elect(true).await.is_err() {
            return;
        }
        // The next round begins after the last turn of this one, and its turns are twice as long.
        tokio::time::sleep(interval * (turns + turn)).await;
        interval *= 2;
    }
}

/// Whether the new leader loses its leadership within [`CONFIRMED_AFTER`].
///
/// An overlapping election with a higher term can end a leadership that has just begun. Its candidate may lack the
/// entry that this leader has appended, and then only the former leader can win the next election.
async fn is_lost_soon(group: &Group) -> bool {
    let mut leader = group.leader.clone();
    let lost = leader.until(|leader| leader.node.is_none());
    tokio::time::timeout(CONFIRMED_AFTER, lost).await.is_ok()
}
