//! Goal: a log's time is that of the majority of the clocks, whichever node leads.
//!
//! Method: three nodes with real sockets and adjustable wall clocks. Times are compared to within an hour, and
//! clocks are wrong by a day.

use crate::toy;

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use raft_node::platform::{Clock, Platform};
use toy::{Cluster, eventually};

const HOUR_MS: i64 = 3_600_000;

struct AdjustableClock {
    clock: Arc<dyn Clock>,
    ahead_hours: AtomicI64,
}

impl Clock for AdjustableClock {
    fn now_ms(&self) -> u64 {
        let ahead_ms = self.ahead_hours.load(Ordering::SeqCst) * HOUR_MS;
        self.clock.now_ms().saturating_add_signed(ahead_ms)
    }

    fn monotonic(&self) -> Duration {
        self.clock.monotonic()
    }
}

struct Nodes {
    cluster: Cluster,
    clocks: Vec<Arc<AdjustableClock>>,
}

impl Nodes {
    async fn start(ahead_hours: [i64; 3]) -> Self {
        let mut cluster = Cluster::prepare(3, vec![1], Arc::new(|_| {}), Vec::new());
        let clock = Platform::os(cluster.directory.path()).unwrap().clock;
        let clocks = ahead_hours.map(|hours| {
            Arc::new(AdjustableClock {
                clock: clock.clone(),
                ahead_hours: hours.into(),
            })
        });
        let clock_of = clocks.clone();
        cluster.adjust_platform = Arc::new(move |node, platform: &mut Platform| {
            platform.clock = clock_of[node as usize - 1].clone();
        });
        for node in 1..=3 {
            cluster.open(node).await;
        }
        cluster.nodes[&1].initialize().await.unwrap();
        let clocks = clocks.into();
        Self { cluster, clocks }
    }

    fn set_clock(&self, node: u64, ahead_hours: i64) {
        let clock = &self.clocks[node as usize - 1];
        clock.ahead_hours.store(ahead_hours, Ordering::SeqCst);
    }

    /// By how many hours a time is ahead of the true one, rounded.
    fn hours_ahead(&self, at_ms: u64) -> i64 {
        let ahead_ms = at_ms as i64 - self.clocks[0].clock.now_ms() as i64;
        (ahead_ms + HOUR_MS / 2).div_euclid(HOUR_MS)
    }

    /// Commits a command through node 1, and returns by how many hours its stamp is ahead.
    async fn commit(&self, command: &'static str) -> i64 {
        let client = self.cluster.client(1);
        for _ in 0..200 {
            let proposed = client.propose(1, Bytes::from(command), Duration::from_secs(1));
            match proposed.await {
                Ok(committed) => return self.hours_ahead(committed.at_ms),
                Err(_) => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
        panic!("{command}: no outcome");
    }

    /// Waits until every node has measured the present clocks of all others.
    async fn await_measurements(&self) {
        let hours = |node: u64| self.hours_ahead(self.clocks[node as usize - 1].now_ms());
        eventually("measured clocks", || {
            let mut nodes = self.cluster.nodes.iter();
            let all = nodes.all(|(id, node)| {
                let clocks = node.health().clocks().into_iter();
                let current = clocks.filter(|(peer, clock)| {
                    (clock.ahead_ms - (hours(*peer) - hours(*id)) * HOUR_MS).abs() < HOUR_MS / 2
                });
                current.count() == 2
            });
            all.then_some(())
        })
        .await;
    }

    async fn change_leader(&self) {
        for _ in 0..100 {
            let leader = self.cluster.leader(1).await;
            let node = &self.cluster.nodes[&leader];
            if node.transfer_leadership(1, leader % 3 + 1).await.is_ok() {
                return;
            }
            // The target's last report may still say that its clock is wrong.
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        panic!("the leadership does not move");
    }
}

/// A follower whose clock was a day ahead won an election, and the log's time jumped for good.
#[tokio::test(flavor = "multi_thread")]
async fn a_leader_with_a_wrong_clock_stamps_the_time_of_the_others_also_with_one_node_down() {
    let run = async |hours| {
        // Node 1 leads first, before it has measured any clock.
        let mut nodes = Nodes::start([hours, 0, 0]).await;
        assert_eq!(nodes.commit("first").await, 0);
        nodes.cluster.converge(1).await;
        nodes.cluster.kill(2);
        assert_eq!(nodes.commit("without node 2").await, 0);
        // Only node 1 can be elected now, because its log is longer. Neither node knows the third clock.
        nodes.cluster.kill(3);
        nodes.cluster.kill(1);
        nodes.cluster.open(1).await;
        nodes.cluster.open(2).await;
        assert_eq!(nodes.commit("after a restart without node 3").await, 0);
        assert!(!nodes.cluster.nodes[&2].health().clock_is_far());
    };
    tokio::join!(run(24), run(-24));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_time_follows_a_majority_forwards_by_itself_and_backwards_only_on_command() {
    let nodes = Nodes::start([0, 0, 0]).await;
    assert_eq!(nodes.commit("first").await, 0);
    (1..=3).for_each(|node| nodes.set_clock(node, 24));
    nodes.await_measurements().await;
    assert_eq!(nodes.commit("all clocks are ahead").await, 24);

    (1..=3).for_each(|node| nodes.set_clock(node, 0));
    nodes.await_measurements().await;
    assert_eq!(nodes.commit("all clocks are corrected").await, 24);
    eventually("every node reports the log's clock", || {
        let mut all = nodes.cluster.nodes.values();
        all.all(|node| node.clock_ahead_ms(1) > Some(23 * HOUR_MS))
            .then_some(())
    })
    .await;

    assert_eq!(nodes.commit("reset clock").await, 0);
    assert_eq!(nodes.commit("after the reset").await, 0);
    nodes.cluster.converge(1).await;
    nodes.change_leader().await;
    assert_eq!(nodes.commit("in the next term").await, 0);
}
