//! Measures clusters without load: the cost of a node and of a shard.

use std::time::{Duration, Instant};

use super::measurements::IdleCluster;
use super::{Measurements, Plan};
use crate::bench::harness::usage::ResourceUsage;
use crate::bench::harness::{Error, Setup};

/// Time for elections and the first ticks.
const SETTLE_TIME: Duration = Duration::from_secs(5);

pub(super) async fn measure(plan: &Plan<'_>, results: &mut Measurements) -> Result<(), Error> {
    for &nodes in &plan.options.nodes {
        for &shards in &plan.options.shards {
            let (setup, start) = (Setup::next(plan.dir, nodes, shards)?, Instant::now());
            let measured = setup.run(async |cluster| {
                let ready_s = start.elapsed().as_secs_f64();
                tokio::time::sleep(SETTLE_TIME).await;
                let before = ResourceUsage::read(cluster).await?;
                tokio::time::sleep(plan.time).await;
                Ok((ready_s, before, ResourceUsage::read(cluster).await?))
            });
            let (ready_s, before, after) = measured.await?;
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
            plan.progress.print(&format!(
                "{nodes} nodes, {shards} shards, no load: {:.0} MiB and {:.1} % of a core per node",
                idle.rss_mib, idle.cpu_percent
            ));
            results.idle.push(idle);
        }
    }
    Ok(())
}
