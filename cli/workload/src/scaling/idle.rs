//! Measures clusters without load: the cost of a node and of a shard.

use super::measurements::IdleCluster;
use super::resource_usage::ResourceUsage;
use super::{Error, Measurements, Plan, start_cluster};
use crate::progress::Progress;

/// Time for elections and the first ticks.
const SETTLE_TIME: std::time::Duration = std::time::Duration::from_secs(5);

pub(super) async fn measure(
    plan: &Plan,
    measurements: &mut Measurements,
    progress: &Progress,
) -> Result<(), Error> {
    for &nodes in &plan.nodes {
        for &shards in &plan.shards {
            let (cluster, ready_s) = start_cluster(&plan.dir, nodes, shards).await?;
            tokio::time::sleep(SETTLE_TIME).await;
            let before = ResourceUsage::read(&cluster).await?;
            tokio::time::sleep(plan.time).await;
            let after = ResourceUsage::read(&cluster).await?;
            let used = after.since(&before);
            let per_node_second = |what: f64| what / used.nodes / used.seconds;
            let idle = IdleCluster {
                nodes,
                shards,
                ready_s,
                rss_mib: after.mean(|process| process.rss_bytes as f64) / f64::from(1 << 20),
                cpu_percent: per_node_second(used.cpu_s) * 100.0,
                syncs_per_s: per_node_second(used.syncs),
                frames_per_s: per_node_second(used.frames),
                link_bytes_per_s: per_node_second(used.link_bytes),
                threads: after.mean(|process| process.threads as f64),
                files: after.mean(|process| process.files as f64),
            };
            progress.print(&format!(
                "{nodes} nodes, {shards} shards, no load: {:.0} MiB and {:.1} % of a core per node",
                idle.rss_mib, idle.cpu_percent
            ));
            measurements.idle.push(idle);
            cluster.stop().await;
        }
    }
    Ok(())
}
