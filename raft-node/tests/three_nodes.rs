//! A cluster in one process, with real sockets and files: without faults, when its leader dies, when a node
//! was down for long, and when the network loses messages.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::link_faults::{FrameInfo, LinkFaults, Verdict};
use raft_node::{InitializeError, LeaderTask, Leadership, ProposeError, ReadError, Role, VoterChange};
use toy::{Adjust, Cluster, commit, eventually};

use crate::toy;

const SOON: Duration = Duration::from_secs(60);

fn defaults() -> Adjust {
    Arc::new(|_| {})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_commands_are_read_everywhere_and_survive_the_death_of_their_leader() {
    let mut cluster = Cluster::start(3, vec![0, 1], defaults()).await;
    for group in [0, 1] {
        commit(&cluster.client(2), group, "the first command").await;
    }
    let again = cluster.nodes[&2].initialize().await;
    assert_eq!(again, Err(InitializeError::AlreadyInitialized));

    // Every node accepts commands, and shows what was acknowledged through another node.
    let mut firsts = Vec::new();
    for (through, reader) in [(1, 2), (2, 3), (3, 1)] {
        let first = commit(&cluster.client(through), 0, &format!("by {through}")).await;
        let client = cluster.client(reader);
        let index = client.read_index(0, SOON).await.unwrap();
        assert!(index >= first, "read index {index}, written at {first}");
        client.wait_applied(0, index, SOON).await.unwrap();
        assert!(cluster.status(reader, 0).applied >= first);
        firsts.push(first);
    }
    assert!(firsts.is_sorted(), "later commands lie later in the log");
    commit(&cluster.client(2), 1, "another group").await;

    // An orderly leadership transfer, and then the death of the new leader.
    let old = cluster.leader(0).await;
    let target = if old == 3 { 1 } else { old + 1 };
    cluster.nodes[&old].transfer_leadership(0, target).await.unwrap();
    eventually("the transfer target leads", || {
        (cluster.status(target, 0).role == Role::Leader).then_some(())
    })
    .await;
    commit(&cluster.client(old), 0, "after the transfer").await;
    cluster.kill(target);
    let survivor = *cluster.nodes.keys().next().unwrap();
    let before = commit(&cluster.client(survivor), 0, "after the death").await;
    let repeated = commit(&cluster.client(survivor), 0, "after the death").await;
    assert_eq!(before, repeated, "the same command has the same outcome");

    cluster.open(target).await;
    let index = cluster.client(target).read_index(0, SOON).await.unwrap();
    assert!(index >= before);
    commit(&cluster.client(target), 0, "by the returned").await;
    commit(&cluster.client(target), 1, "by the returned").await;
    for group in [0, 1] {
        let status = cluster.converge(group).await;
        assert_eq!(status.voters, BTreeSet::from([1, 2, 3]));
        assert_eq!(status.stopped, None);
    }

    // The whole state is restored from the files.
    let digest = cluster.status(1, 0).digest.unwrap();
    for node in [1, 2, 3] {
        cluster.nodes.remove(&node).unwrap().shutdown().await;
    }
    for node in [1, 2, 3] {
        cluster.open(node).await;
    }
    let index = cluster.client(1).read_index(0, SOON).await.unwrap();
    assert!(index > digest.0);
    assert_eq!(commit(&cluster.client(1), 0, "by 1").await, firsts[0]);
    cluster.converge(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_was_down_until_the_log_was_purged_catches_up_with_a_snapshot() {
    let adjust: Adjust = Arc::new(|config| {
        config.snapshot_every_entries = 40;
        config.keep_log_entries = 5;
    });
    let mut cluster = Cluster::start(3, vec![0], adjust).await;
    commit(&cluster.client(1), 0, "before").await;
    let leader = cluster.leader(0).await;
    let away = if leader == 1 { 2 } else { 1 };
    let held = cluster.status(away, 0).last_log_index;
    cluster.kill(away);
    for number in 0..150 {
        // One after the other, so that each has its own entry.
        commit(&cluster.client(leader), 0, &format!("while away {number}")).await;
    }
    eventually("a snapshot past what the absent node holds", || {
        (cluster.status(leader, 0).snapshot_index > held + 5).then_some(())
    })
    .await;

    cluster.open(away).await;
    commit(&cluster.client(away), 0, "back").await;
    let status = cluster.converge(0).await;
    assert!(status.applied > 150);
    let returned = cluster.status(away, 0);
    assert!(returned.snapshot_index > held, "it received a snapshot: {returned:?}");

    let feed = cluster.feed(leader, 0).await;
    assert!(feed.len() > 150);
    assert!(cluster.feed(away, 0).await.starts_with(&feed), "it was fetched");

    // It restarts from its own snapshot and the log behind it.
    cluster.kill(away);
    cluster.open(away).await;
    commit(&cluster.client(away), 0, "back again").await;
    cluster.converge(0).await;
    assert!(cluster.feed(away, 0).await.starts_with(&feed));
}

/// Records the terms in which it runs, and proposes one command in each.
#[derive(Default)]
struct CountingTask {
    terms: Mutex<Vec<u64>>,
    ended: Arc<AtomicU64>,
}

struct CountOnDrop(Arc<AtomicU64>);

impl Drop for CountOnDrop {
    fn drop(&mut self) {
        self.0.fetch_add(1, Ordering::SeqCst);
    }
}

impl LeaderTask for CountingTask {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        self.terms.lock().unwrap().push(lead.term);
        let count_end = CountOnDrop(self.ended.clone());
        Box::pin(async move {
            let command = Bytes::from(format!("leader task of term {}", lead.term));
            let _ = lead.client.propose(lead.group, command, SOON).await;
            std::future::pending::<()>().await;
            drop(count_end);
        })
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn due_commands_are_proposed_in_time_and_leader_tasks_end_with_the_leadership() {
    let task = Arc::new(CountingTask::default());
    let mut cluster = Cluster::prepare(3, vec![0], defaults(), vec![task.clone()]);
    for node in [1, 2, 3] {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    let client = cluster.client(1);
    assert!(commit(&client, 0, "hello").await > 1);

    let mut applied = client.applied(0).unwrap();
    let started = tokio::time::Instant::now();
    commit(&client, 0, "due:400").await;
    assert!(
        applied.borrow().next_due_ms.is_some(),
        "known when the command is acknowledged"
    );
    let handled = applied.until(|at| at.next_due_ms.is_none());
    tokio::time::timeout(SOON, handled).await.unwrap().unwrap();
    let took = started.elapsed();
    assert!(took >= Duration::from_millis(360), "never early: {took:?}");

    let first_term = task.terms.lock().unwrap()[0];
    let old = cluster.leader(0).await;
    let target = if old == 3 { 1 } else { old + 1 };
    cluster.nodes[&old].transfer_leadership(0, target).await.unwrap();
    eventually("the leader task of a later term", || {
        let terms = task.terms.lock().unwrap();
        (terms.len() > 1 && task.ended.load(Ordering::SeqCst) == terms.len() as u64 - 1)
            .then(|| assert!(terms.is_sorted() && terms[1] > first_term))
    })
    .await;
    cluster.converge(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_error_but_outcome_unknown_means_that_the_command_was_not_proposed() {
    let mut cluster = Cluster::start(3, vec![0], Arc::new(|c| c.command_bytes_max = 100)).await;
    let client = cluster.client(1);
    commit(&client, 0, "fine").await;
    let at_the_edge = Bytes::from(vec![b'x'; 100]);
    client.propose(0, at_the_edge, SOON).await.unwrap();
    let too_large = client.propose(0, Bytes::from(vec![b'x'; 101]), SOON).await;
    assert_eq!(too_large, Err(ProposeError::TooLarge { bytes: 101, max: 100 }));
    let elsewhere = client.propose(9, Bytes::from("x"), SOON).await;
    assert_eq!(elsewhere, Err(ProposeError::Stopped));

    // Without a quorum there is no outcome, and the error must not claim that the command was not applied.
    let leader = cluster.leader(0).await;
    let followers: Vec<u64> = [1, 2, 3].into_iter().filter(|n| *n != leader).collect();
    cluster.kill(followers[0]);
    cluster.kill(followers[1]);
    let alone = cluster.client(leader);
    let short = Duration::from_millis(300);
    let lost = alone.propose(0, Bytes::from("lost?"), short).await;
    assert!(
        matches!(lost, Err(ProposeError::OutcomeUnknown | ProposeError::NoLeader)),
        "{lost:?}"
    );
    let read = alone.read_index(0, short).await;
    assert_eq!(read, Err(ReadError::NoLeader));
    tokio::time::sleep(Duration::from_millis(1_500)).await;
    let expired = alone.propose(0, Bytes::from("late"), short).await;
    assert!(expired.is_err());

    cluster.open(followers[0]).await;
    commit(&alone, 0, "again").await;
    cluster.converge(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn requests_of_another_clusters_nodes_are_refused() {
    let home = Cluster::start(1, vec![0], defaults()).await;
    commit(&home.client(1), 0, "ours").await;
    let addresses = home.peers.clone();

    // A node of another cluster that has our node configured as its second member.
    let mut foreign = Cluster::prepare(2, vec![0], Arc::new(|c| c.cluster_id = 78), Vec::new());
    foreign.peers.insert(2, addresses[&1].clone());
    foreign.open(1).await;
    let refused = foreign.nodes[&1].initialize().await.unwrap_err();
    assert!(refused.to_string().contains("nodes [2]"), "{refused}");
    assert_ne!(foreign.status(1, 0).role, Role::Leader);
    assert_eq!(home.status(1, 0).role, Role::Leader);
    commit(&home.client(1), 0, "still ours").await;
}

/// Drops, duplicates and delays messages in a fixed pattern.
struct Lossy {
    count: AtomicU64,
}

impl LinkFaults for Lossy {
    fn judge(&self, _: FrameInfo) -> Verdict {
        match self.count.fetch_add(1, Ordering::SeqCst) * 7919 % 100 {
            0..6 => Verdict::Drop,
            6..12 => Verdict::Duplicate,
            12..20 => Verdict::Delay(Duration::from_millis(30)),
            _ => Verdict::Deliver,
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lost_duplicated_and_delayed_messages_change_no_outcome() {
    let adjust: Adjust = Arc::new(|config| {
        config.append_timeout_ms = 300;
        config.faults = Some(Arc::new(Lossy {
            count: AtomicU64::new(config.node_id),
        }));
    });
    let cluster = Cluster::start(3, vec![0], adjust).await;
    let mut callers = Vec::new();
    for node in [1, 2, 3] {
        let client = cluster.client(node);
        callers.push(tokio::spawn(async move {
            let mut firsts = Vec::new();
            for number in 0..30 {
                firsts.push(commit(&client, 0, &format!("{node}-{number}")).await);
            }
            firsts
        }));
    }
    for caller in callers {
        let firsts = caller.await.unwrap();
        assert!(firsts.is_sorted(), "each caller's commands keep their order");
    }
    cluster.converge(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_commands_share_entries_and_have_their_own_outcomes() {
    let cluster = Cluster::start(1, vec![0], defaults()).await;
    let client = cluster.client(1);
    commit(&client, 0, "first").await;
    let before = cluster.status(1, 0).last_log_index;
    let together = (0..500).map(|number| {
        let client = client.clone();
        async move {
            let command = Bytes::from(format!("concurrent {number}"));
            client.propose(0, command, SOON).await.unwrap()
        }
    });
    let committed = futures::future::join_all(together).await;
    let entries = cluster.status(1, 0).last_log_index - before;
    assert!(entries < 250, "{entries} entries for 500 commands");
    for one in &committed {
        assert_eq!(one.outcome, Bytes::from(one.index.to_string()));
        assert!(one.at_ms > 0 && one.term > 0);
    }
}

/// A leader that joined later is not in the configuration of the other nodes, and those that never led have
/// never dialled it. They answered that there is no leader, for as long as it led. Found by the simulator
/// (seed 25).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_that_never_dialled_a_leader_that_joined_later_find_it() {
    let adjust: Adjust = Arc::new(|config| {
        if config.node_id != 4 {
            config.peers.remove(&4);
        }
    });
    let mut cluster = Cluster::prepare(4, vec![0], adjust, Vec::new());
    for node in 1..=4 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    commit(&cluster.client(1), 0, "three").await;
    let old = cluster.leader(0).await;
    let client = cluster.client(old);
    let address = cluster.peers[&4].clone();
    client.add_learner(0, 4, address, SOON).await.unwrap();
    // A voter without a log would count as one whose data was lost.
    eventually("it has the log", || {
        (cluster.status(4, 0).last_log_index > 0).then_some(())
    })
    .await;
    let voters = BTreeSet::from([1, 2, 3, 4]);
    let change = VoterChange {
        voters,
        retain: false,
        expected: None,
    };
    client.change_voters(0, change, SOON).await.unwrap();
    // A transfer may fail: the target may not have caught up, or the leader may have changed.
    for _ in 0..40 {
        let leader = cluster.leader(0).await;
        if leader == 4 {
            break;
        }
        let moved = cluster.nodes[&leader].transfer_leadership(0, 4).await;
        if moved.is_err() {
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }
    eventually("the new member leads", || {
        (cluster.status(4, 0).role == Role::Leader).then_some(())
    })
    .await;
    for through in [1, 2, 3] {
        commit(&cluster.client(through), 0, &format!("by {through}")).await;
        let index = cluster.client(through).read_index(0, SOON).await.unwrap();
        assert!(index > 0);
    }
    cluster.converge(0).await;
}

/// A leader that receives no answers cannot know whether another node leads by now, so its own replica
/// becomes stale like any other. Found by the simulator (seeds 39, 44 and 87).
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_staleness_of_a_replica_grows_while_no_quorum_confirms_the_leader() {
    let mut cluster = Cluster::start(3, vec![0], defaults()).await;
    commit(&cluster.client(1), 0, "fresh").await;
    let is_fresh = |cluster: &Cluster, node: u64| {
        let staleness_ms = cluster.nodes[&node].staleness_ms(0);
        (staleness_ms < 1_000).then_some(())
    };
    for node in [1, 2, 3] {
        eventually("a replica is fresh", || is_fresh(&cluster, node)).await;
    }
    assert_eq!(cluster.nodes[&1].staleness_ms(9), u64::MAX, "an unknown group");

    let leader = cluster.leader(0).await;
    let followers: Vec<u64> = [1, 2, 3].into_iter().filter(|n| *n != leader).collect();
    cluster.kill(followers[0]);
    cluster.kill(followers[1]);
    tokio::time::sleep(Duration::from_millis(2_000)).await;
    let staleness_ms = cluster.nodes[&leader].staleness_ms(0);
    assert!(staleness_ms >= 1_500, "a leader without followers: {staleness_ms} ms");

    cluster.open(followers[0]).await;
    commit(&cluster.client(leader), 0, "again").await;
    for node in [leader, followers[0]] {
        eventually("it is fresh again", || is_fresh(&cluster, node)).await;
    }
}
