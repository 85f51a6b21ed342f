//! Kills nodes with SIGKILL during a sale: repeatedly the node that leads the most groups, and finally all
//! nodes at once. Each node is restarted with its data and must become ready again.

use std::time::{Duration, Instant};

use serde::Serialize;

use super::rate_limiter::Disturbances;
use super::sale::Sale;
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::local_cluster::{Cluster, Error};
use crate::progress::Progress;
use crate::random::Rng;
use crate::statistics::{longest_gap_around, millis};

const RESTART_TIMEOUT: Duration = Duration::from_secs(60);
/// Time without faults between a restart and the next kill.
const RECOVERY_TIME: Duration = Duration::from_millis(2_500);
/// A pause counts as caused by a kill if it begins within this time.
const PAUSE_WINDOW: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug)]
pub struct NodeKill {
    pub at: Instant,
    /// `None` if all nodes were killed.
    pub node: Option<u64>,
    /// Number of groups that the node led.
    pub led: usize,
}

/// A kill and its effect, as the report shows it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct KillReport {
    /// Seconds since the sale began.
    pub at_s: f64,
    /// The longest time after the kill in which no reservation was granted.
    pub pause_ms: u64,
    /// `None` if all nodes were killed.
    pub node: Option<u64>,
    /// Number of groups that the node led.
    pub led: usize,
}

/// Kills `planned` leaders and then all nodes. Stops when the sale is over.
pub async fn kill_nodes(
    planned: u64,
    cluster: &mut Cluster,
    sale: &Sale,
    monitor: &NodeMonitor,
    disturbances: &Disturbances,
    progress: &Progress,
) -> Result<Vec<NodeKill>, Error> {
    let mut rng = Rng::from_entropy();
    let mut kills = Vec::new();
    tokio::time::sleep(RECOVERY_TIME).await;
    for _ in 0..planned {
        if sale.is_over() {
            return Ok(kills);
        }
        monitor.refresh().await;
        let Some((index, led)) = monitor.busiest_leader() else {
            break;
        };
        let (node, name) = (cluster.nodes[index].id, cluster.nodes[index].name());
        progress.print(&format!("kill -9 {name}, the leader of {led} groups"));
        let at = Instant::now();
        cluster.kill_node(index);
        monitor.set_running(index, false);
        kills.push(NodeKill {
            at,
            node: Some(node),
            led,
        });
        tokio::time::sleep(Duration::from_millis(1_000 + rng.below(2_000))).await;
        cluster.restart_node(index, RESTART_TIMEOUT).await?;
        monitor.set_running(index, true);
        let seconds = at.elapsed().as_secs_f64();
        progress.print(&format!("{name} is ready again after {seconds:.1} s"));
        disturbances.kill_done();
        tokio::time::sleep(RECOVERY_TIME).await;
    }
    if !sale.is_over() {
        kills.push(kill_all(cluster, monitor, progress).await?);
        tokio::time::sleep(RECOVERY_TIME).await;
    }
    Ok(kills)
}

async fn kill_all(cluster: &mut Cluster, monitor: &NodeMonitor, progress: &Progress) -> Result<NodeKill, Error> {
    progress.print("kill -9 all nodes at once");
    let at = Instant::now();
    let nodes = cluster.remaining();
    for &index in &nodes {
        cluster.kill_node(index);
        monitor.set_running(index, false);
    }
    tokio::time::sleep(Duration::from_millis(500)).await;
    for &index in &nodes {
        cluster.start_node(index)?;
    }
    cluster.await_all_ready(RESTART_TIMEOUT).await?;
    for index in nodes {
        monitor.set_running(index, true);
    }
    let seconds = at.elapsed().as_secs_f64();
    progress.print(&format!("all nodes are ready again after {seconds:.1} s"));
    Ok(NodeKill { at, node: None, led: 0 })
}

/// Measures the pause that each kill caused. `grants` are the times of all granted reservations of the sale,
/// which lasted from `start` to `end`.
pub fn measure_pauses(kills: &[NodeKill], grants: &[Instant], start: Instant, end: Instant) -> Vec<KillReport> {
    let next = |index: usize| kills.get(index + 1).map_or(end, |kill| kill.at);
    let report = |(index, kill): (usize, &NodeKill)| {
        let until = next(index).min(kill.at + PAUSE_WINDOW);
        KillReport {
            at_s: ((kill.at - start).as_secs_f64() * 10.0).round() / 10.0,
            pause_ms: millis(longest_gap_around(grants, start, kill.at, until)),
            node: kill.node,
            led: kill.led,
        }
    };
    kills.iter().enumerate().map(report).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pause_is_the_longest_gap_between_grants_after_the_kill() {
        let start = Instant::now();
        let at = |ms| start + Duration::from_millis(ms);
        let kill = |ms| NodeKill {
            at: at(ms),
            node: Some(1),
            led: 3,
        };
        let grants: Vec<_> = [0, 100, 900, 1000, 2700, 2800, 2900, 20_000].map(at).into();
        let reports = measure_pauses(&[kill(1_050)], &grants, start, at(3_000));
        assert_eq!((reports[0].pause_ms, reports[0].at_s), (1_700, 1.1));
        // A longer gap before the kill does not count.
        let reports = measure_pauses(&[kill(2_750)], &grants[..7], start, at(2_950));
        assert_eq!(reports[0].pause_ms, 100);
        // Nothing was granted after the kill.
        let reports = measure_pauses(&[kill(2_950)], &grants[..7], start, at(9_000));
        assert_eq!(reports[0].pause_ms, 6_100);
        assert!(measure_pauses(&[kill(10)], &[], start, at(5_000))[0].pause_ms >= 4_990);
    }
}
