//! Goal: when a leader's process has exited, its followers elect a new leader without waiting for the lease.
//!
//! Method: three nodes in one process with real sockets, as in `three_nodes.rs`, and election timeouts far
//! longer than the test.

use crate::toy;

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raft_node::link_faults::{FrameInfo, LinkFaults, Verdict};
use toy::{Adjust, Cluster, commit, eventually, free_addresses};

const ELECTION_TIMEOUT_MS: u64 = 600_000;
const GROUPS: [u32; 4] = [0, 1, 2, 3];

/// A cluster whose first node leads all groups, and whose election timeout is ten minutes.
async fn cluster_without_timeouts() -> Cluster {
    let adjust: Adjust = Arc::new(|config| {
        config.heartbeat_ms = 200;
        config.election_min_ms = ELECTION_TIMEOUT_MS;
        config.election_max_ms = ELECTION_TIMEOUT_MS + 1;
        config.append_timeout_ms = 1_000;
    });
    let cluster = Cluster::start(3, GROUPS.to_vec(), adjust).await;
    for group in GROUPS {
        // The first election may have failed because the links were not connected yet.
        while cluster.status(1, group).leader.is_none() {
            cluster.nodes[&1].start_election(group).await.unwrap();
            tokio::time::sleep(Duration::from_millis(300)).await;
        }
        commit(&cluster.client(1), group, "before").await;
        // A follower that lacks the group's first entry does not know that it is a voter, and would wait for the
        // timeout.
        cluster.converge(group).await;
    }
    cluster
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_groups_of_a_dead_leader_are_taken_over_at_once_and_spread_over_the_other_nodes() {
    // On a busy machine, one follower may notice the death so late that the other one already leads all groups. That
    // costs nothing but balance, so up to two repetitions are allowed.
    for _ in 0..3 {
        if leaders_after_death().await == 2 {
            return;
        }
    }
    panic!("one node has taken over all groups three times");
}

/// Kills the leader of all groups. Returns how many nodes lead them afterwards.
async fn leaders_after_death() -> usize {
    let mut cluster = cluster_without_timeouts().await;
    let dead = cluster.leader(0).await;
    let led: Vec<u32> = {
        let led = GROUPS.into_iter();
        led.filter(|group| cluster.status(dead, *group).leader == Some(dead))
            .collect()
    };
    assert_eq!(led.len(), GROUPS.len(), "the first node leads all groups");
    cluster.kill(dead);
    let other = *cluster.nodes.keys().next().expect("two are left");
    for group in led {
        commit(&cluster.client(other), group, "after").await;
    }
    let mut leaders = Vec::new();
    for group in GROUPS {
        leaders.push(cluster.leader(group).await);
        cluster.converge(group).await;
    }
    leaders.sort_unstable();
    leaders.dedup();
    leaders.len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_death_of_a_follower_starts_no_election() {
    let mut cluster = cluster_without_timeouts().await;
    let leader = cluster.leader(1).await;
    let term = cluster.status(leader, 1).term;
    let follower = (1..=3).find(|node| *node != leader).expect("a follower");
    cluster.kill(follower);
    for number in 0..20 {
        commit(&cluster.client(leader), 1, &format!("on {number}")).await;
        tokio::time::sleep(Duration::from_millis(25)).await;
    }
    cluster.open(follower).await;
    eventually("the follower has caught up", || {
        let caught_up = cluster.status(follower, 1).applied >= cluster.status(leader, 1).applied;
        caught_up.then_some(())
    })
    .await;
    assert_eq!(cluster.status(leader, 1).term, term);
}

/// Requests as the transport numbers them.
const APPEND: u32 = 1;
const VOTE: u32 = 2;
const PRE_VOTE: u32 = 3;
const HEALTH: u32 = 9;
const ANSWER: u32 = 1 << 31;

/// Records the messages of elections. Can keep the appends of node 1 from node 3.
#[derive(Default)]
struct Elections {
    silent: AtomicBool,
    /// Sender, receiver and kind.
    frames: Mutex<Vec<(u64, u64, u32)>>,
}

impl Elections {
    fn count(&self, from: u64, to: u64, kind: u32) -> usize {
        let frames = self.frames.lock().unwrap();
        let same = frames.iter().filter(|frame| **frame == (from, to, kind));
        same.count()
    }
}

impl LinkFaults for Elections {
    fn judge(&self, frame: FrameInfo) -> Verdict {
        // The leader would give way by itself if it learned that node 2 cannot reach it.
        if (frame.from, frame.to, frame.kind) == (2, 1, HEALTH | ANSWER) {
            return Verdict::Drop;
        }
        if frame.kind == APPEND {
            let lost = self.silent.load(Ordering::Relaxed) && (frame.from, frame.to) == (1, 3);
            return if lost { Verdict::Drop } else { Verdict::Deliver };
        }
        let frame = (frame.from, frame.to, frame.kind);
        self.frames.lock().unwrap().push(frame);
        Verdict::Deliver
    }
}

/// Node 2 cannot connect to the leader, and takes it for dead. But the leader's own connection to node 2 works. When
/// node 3 does not hear the leader any more, node 2 must not help to replace it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_refuses_connections_and_sends_appends_gets_its_lease_back() {
    let elections = Arc::new(Elections::default());
    let refused = Arc::new(AtomicBool::new(false));
    let adjust: Adjust = {
        let (elections, refused) = (elections.clone(), refused.clone());
        let nowhere = free_addresses(1)[&1].clone();
        Arc::new(move |config| {
            config.election_min_ms = 1_500;
            config.election_max_ms = 2_000;
            config.faults = Some(elections.clone());
            if config.node_id == 2 && refused.load(Ordering::Relaxed) {
                config.peers.insert(1, nowhere.clone());
            }
        })
    };
    let mut cluster = Cluster::start(3, vec![0], adjust).await;
    while cluster.leader(0).await != 1 {
        cluster.nodes[&1].start_election(0).await.unwrap();
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    commit(&cluster.client(1), 0, "before").await;
    // Without a log, node 2 would not know that it votes.
    cluster.converge(0).await;
    let term = cluster.status(1, 0).term;
    elections.frames.lock().unwrap().clear();
    refused.store(true, Ordering::Relaxed);
    cluster.kill(2);
    cluster.open(2).await;
    eventually("node 2 asks for an election", || {
        (elections.count(2, 3, PRE_VOTE) > 0).then_some(())
    })
    .await;
    commit(&cluster.client(1), 0, "an append to node 2").await;

    elections.frames.lock().unwrap().clear();
    elections.silent.store(true, Ordering::Relaxed);
    // If node 2 agrees, node 3 sends a request for votes after the first answer, not a second pre-vote.
    eventually("node 3 asks twice", || {
        let again = elections.count(3, 2, PRE_VOTE) >= 2;
        (again || elections.count(3, 2, VOTE) > 0).then_some(())
    })
    .await;
    assert!(elections.count(2, 3, PRE_VOTE | ANSWER) > 0);
    let status = cluster.status(2, 0);
    assert_eq!((status.leader, status.term), (Some(1), term));
    assert_eq!(elections.count(3, 2, VOTE), 0);
}

/// Drops all frames to the node with this id.
#[derive(Default)]
struct NothingArrivesAt(AtomicU64);

impl LinkFaults for NothingArrivesAt {
    fn judge(&self, frame: FrameInfo) -> Verdict {
        if frame.to == self.0.load(Ordering::Relaxed) {
            Verdict::Drop
        } else {
            Verdict::Deliver
        }
    }
}

/// An entry that the leader repeated after each timeout would renew its lease at the followers.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_receives_nothing_is_replaced_although_it_has_entries_to_repeat() {
    let fault = Arc::new(NothingArrivesAt::default());
    let faults = fault.clone();
    let adjust: Adjust = Arc::new(move |config| {
        config.election_min_ms = 1_500;
        config.election_max_ms = 2_000;
        config.append_timeout_ms = 500;
        config.faults = Some(faults.clone());
    });
    let cluster = Cluster::start(3, vec![0], adjust).await;
    commit(&cluster.client(1), 0, "before").await;
    let leader = cluster.leader(0).await;
    fault.0.store(leader, Ordering::Relaxed);
    let client = cluster.client(leader);
    let unanswered = client.propose(0, "unanswered".into(), Duration::from_millis(300));
    assert!(unanswered.await.is_err());
    let follower = leader % 3 + 1;
    eventually("another node leads", || {
        cluster.status(follower, 0).leader.filter(|it| *it != leader)
    })
    .await;
    commit(&cluster.client(follower), 0, "after").await;
}
