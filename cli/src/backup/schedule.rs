//! The timer of scheduled backups in `usher start` (ADR 0109).
//!
//! The system group's leader takes a backup after each interval. The other core nodes look into the store after two intervals, and
//! take one if they find no newer one. That covers a leader that cannot reach the store, and a directory that each node has for
//! itself.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use ops::backup::scheduled::{self, Report};
use server::Server;
use server::admin::Admin;
use server::config::{Config, Role};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use super::worker::{self, Preparation};
use crate::CliError;

const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Pause after a failure. It doubles with each further one, up to the interval.
const RETRY_PAUSE_MIN: Duration = Duration::from_secs(15);
const LIST_TIMEOUT: Duration = Duration::from_secs(15);

fn is_enabled(config: &Config) -> bool {
    config.role == Role::Core && config.backup.to.is_some()
}

/// Refuses an invalid location or key. A store that is down does not keep a node from starting.
pub(crate) fn check(config: &Config) -> Result<(), CliError> {
    if is_enabled(config) {
        scheduled::open(&config.backup)?;
    }
    Ok(())
}

/// Whether a data directory belongs to a member of a cluster.
pub(crate) fn has_data(data_dir: &Path) -> bool {
    let snapshots = data_dir.join("snapshots").read_dir();
    // A restored node has only the second.
    data_dir.join("admitted").exists() || snapshots.is_ok_and(|mut files| files.next().is_some())
}

/// Keeps an empty node from forming a cluster that has existed before. Buyers would find an empty shop.
pub async fn guard_bootstrap(config: &mut Config) {
    if !config.bootstrap || !is_enabled(config) || has_data(&config.data_dir) {
        return;
    }
    let reason = match tokio::time::timeout(LIST_TIMEOUT, scheduled::has_backups(&config.backup, config.cluster_id)).await {
  Ok(Ok(false)) => return,
  Ok(Ok(true)) => "has backups of this cluster. If all nodes have lost their data, run `usher backup restore`".to_owned(),
  Ok(Err(error)) => format!("cannot be read ({error}). For a new cluster, correct that and start this node again"),
  Err(_) => "does not answer. For a new cluster, correct that and start this node again".to_owned(),
 };
    tracing::warn!(
        "this empty node can join its cluster but does not form it, because backup.to {reason}"
    );
    (config.bootstrap, config.replace) = (false, config.peers.len() > 1);
}

/// Takes backups until the result is dropped.
pub(crate) fn start(server: &Server, preparation: Option<Preparation>) -> Option<JoinSet<()>> {
    let admin = server.admin();
    if !is_enabled(&admin.config) {
        return None;
    }
    let (status, every_s) = (admin.backups.clone(), admin.config.backup.every_s);
    admin
        .api
        .metrics
        .add(move |registry| status.register(every_s, registry));
    let mut task = JoinSet::new();
    task.spawn(run(Arc::new(admin), preparation));
    Some(task)
}

/// Whether this node leads the system group; `None` while it cannot take a backup, or cannot date it. A closed shop may be a copy,
/// and leaves the store alone.
fn is_leader(admin: &Admin) -> Option<bool> {
    server::closed_shop::is_open(&*admin.api.backend).then_some(())?;
    let leader = admin.node.client().leader(SYSTEM_GROUP)?.borrow().node?;
    (!admin.node.health().clock_is_far()).then_some(leader == admin.config.node_id)
}

async fn run(admin: Arc<Admin>, preparation: Option<Preparation>) {
    let every = Duration::from_secs(admin.config.backup.every_s.into());
    // Staggered, so that usually only one node steps in.
    let follower_delay = every * (20 + (admin.config.node_id % 5) as u32) / 10;
    let (mut ready_at, mut retry_pause) = (None, RETRY_PAUSE_MIN);
    loop {
        sleep(POLL_INTERVAL).await;
        let Some(is_leader) = is_leader(&admin) else {
            continue;
        };
        let ready_for = ready_at.get_or_insert_with(Instant::now).elapsed();
        let due_after_s = match is_leader {
            true => every.as_secs(),
            false if ready_for < follower_delay => continue,
            false => follower_delay.as_secs(),
        };
        let now_s = jiff::Timestamp::now().as_second();
        // The absolute difference, because the clock may have been set back.
        if now_s.abs_diff(admin.backups.newest_s()) < due_after_s {
            continue;
        }
        let started_at = Instant::now();
        let report = worker::supervise(
            &admin,
            preparation.as_ref(),
            now_s,
            due_after_s.cast_signed(),
        )
        .await;
        let report = report.unwrap_or_else(Report::failed);
        if let Some(name) = &report.taken {
            let (seconds, full_because) = (started_at.elapsed().as_secs(), report.full_because);
            tracing::info!(name, seconds, full_because, "took and verified a backup");
            for shard in &report.lost_shards {
                tracing::warn!(
                    name,
                    shard,
                    "the shard has no majority, so the backup has its longest copy"
                );
            }
        }
        let has_failed = report.warning.is_some() && report.taken.is_none();
        admin.backups.record(report.newest_s, report.warning);
        if has_failed {
            sleep(retry_pause.min(every)).await;
            retry_pause = retry_pause.saturating_mul(2);
        } else {
            retry_pause = RETRY_PAUSE_MIN;
        }
    }
}
