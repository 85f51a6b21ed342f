//! The timer of scheduled backups in `usher start` (ADR 0109).
//!
//! The system group's leader takes a backup after each interval. The other core nodes look into the store after two
//! intervals, and take one if they find no newer one. That covers a leader that cannot reach the store, and a directory
//! that each node has for itself.
//!
//! A node with which the cluster stops takes a last backup. In a rolling restart, the schedule goes on without it.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use base::alarms::AlarmKind;
use cluster::SYSTEM_GROUP;
use futures::FutureExt as _;
use ops::backup::scheduled::{self, Report};
use raft_node::GroupStatus;
use server::admin::Admin;
use server::backup_status::{Attempt, BackupStatus};
use server::config::{Config, Role};
use server::{LastStep, RunError, Server};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout_at};

use super::history::History;
use super::worker::{self, Due, ShopBackups};
use crate::CliError;

const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Pause after a failure. It doubles with each further one, up to the interval.
const RETRY_PAUSE_MIN: Duration = Duration::from_secs(15);
const LIST_TIMEOUT: Duration = Duration::from_secs(15);
/// From the beginning of a stop to the end of its backup. systemd, Docker and Kubernetes are set to kill a node after
/// 60 seconds.
const STOP_TIME_MAX: Duration = Duration::from_secs(50);
/// Long enough for an election.
const MAJORITY_TIMEOUT: Duration = Duration::from_secs(3);

fn is_enabled(config: &Config) -> bool {
    config.role == Role::Core && config.backup.place().is_some()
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
    let reason =
        match tokio::time::timeout(LIST_TIMEOUT, scheduled::has_backups(&config.backup, config.cluster_id)).await {
            Ok(Ok(false)) => return,
            Ok(Ok(true)) => {
                "has backups of this cluster. If all nodes have lost their data, run `usher backup restore`".to_owned()
            }
            Ok(Err(error)) => {
                format!("cannot be read ({error}). For a new cluster, correct that and start this node again")
            }
            Err(_) => "does not answer. For a new cluster, correct that and start this node again".to_owned(),
        };
    tracing::warn!("this empty node can join its cluster but does not form it, because backup.to {reason}");
    (config.bootstrap, config.replace) = (false, config.peers.len() > 1);
}

/// Takes backups until the result is dropped, or is called to take the last one.
pub(crate) fn start(server: &Server, shop: Option<ShopBackups>) -> Option<LastStep> {
    let admin = server.admin();
    if !is_enabled(&admin.config) {
        return None;
    }
    let (status, every_s) = (admin.backups.clone(), admin.config.backup.every_s);
    admin
        .api
        .metrics
        .add(move |registry| status.register(every_s, registry));
    let (status, alarms) = (admin.backups.clone(), &admin.context.alarms);
    alarms.add_check(move || status.alarms(every_s, Instant::now()));
    let is_plain = admin.config.backup.key_file.is_none() && !admin.config.dev;
    let cause = is_plain.then(|| "the setting backup.key_file is missing".to_owned());
    alarms.report(AlarmKind::BackupsUnencrypted, "", cause);
    let history = History::open(&admin.config.data_dir);
    let (status, config, listed) = (admin.backups.clone(), admin.config.clone(), history.clone());
    alarms.add_check(move || {
        let (place, record) = (place(&status, &config), listed.record());
        if record.place == place {
            record.alarms(now_s())
        } else {
            Vec::new()
        }
    });
    let (admin, shop) = (Arc::new(admin), shop.map(Arc::new));
    let mut task = JoinSet::new();
    task.spawn(run(admin.clone(), shop.clone(), history.clone()));
    Some(Box::new(move |stopping_since: Instant| {
        async move {
            // A backup that is being taken lacks the last requests.
            task.shutdown().await;
            admin.backups.expect_backups(false, Instant::now());
            let last = take_last(&admin, shop.as_deref(), &history);
            let late = || format!("it did not end within {} s", STOP_TIME_MAX.as_secs());
            let taken = timeout_at(stopping_since + STOP_TIME_MAX, last).await;
            let Err(why) = taken.unwrap_or_else(|_| Err(late())) else {
                return Ok(());
            };
            let failure = Some((now_s(), why.clone()));
            history.change(|it| it.failed_stop = failure).await;
            Err(RunError::LastBackup(why))
        }
        .boxed()
    }))
}

fn now_s() -> i64 {
    jiff::Timestamp::now().as_second()
}

/// Differs after a restore, and after a move of the backups.
fn place(status: &BackupStatus, config: &Config) -> String {
    let settings = status.settings(config);
    let [endpoint, to] = [settings.s3_endpoint, settings.to].map(Option::unwrap_or_default);
    format!("{} {endpoint} {to}", config.cluster_id)
}

/// A closed shop may be a copy, and leaves the store alone.
fn is_open(admin: &Admin) -> bool {
    server::closed_shop::is_open(&*admin.api.backend)
}

/// Whether this node leads the system group; `None` while it cannot take a backup, or cannot date it.
fn is_leader(admin: &Admin) -> Option<bool> {
    is_open(admin).then_some(())?;
    let leader = admin.node.client().leader(SYSTEM_GROUP)?.borrow().node?;
    (!admin.node.health().clock_is_far()).then_some(leader == admin.config.node_id)
}

async fn run(admin: Arc<Admin>, shop: Option<Arc<ShopBackups>>, history: Arc<History>) {
    let every = Duration::from_secs(admin.config.backup.every_s.into());
    // Staggered, so that usually only one node steps in.
    let follower_delay = every * (20 + (admin.config.node_id % 5) as u32) / 10;
    let (mut ready_at, mut retry_pause) = (None, RETRY_PAUSE_MIN);
    // The end of the pause after a run, and the number of moves to another place before it. A move ends the pause.
    let (mut paused_until, mut moves) = (Instant::now(), 0);
    loop {
        sleep(POLL_INTERVAL).await;
        admin.backups.expect_backups(is_open(&admin), Instant::now());
        let Some(is_leader) = is_leader(&admin) else {
            continue;
        };
        let ready_for = ready_at.get_or_insert_with(Instant::now).elapsed();
        let due_after_s = if is_leader {
            every.as_secs()
        } else if ready_for < follower_delay {
            continue;
        } else {
            follower_delay.as_secs()
        };
        // The absolute difference, because the clock may have been set back.
        let age_s = now_s().abs_diff(admin.backups.newest_s());
        // While orders are refused, pruning does not wait for the next backup.
        let is_full = !admin.node.has_disk_space();
        let is_paused = Instant::now() < paused_until && moves == admin.backups.moves();
        if is_paused || (age_s < due_after_s && !is_full) {
            continue;
        }
        moves = admin.backups.moves();
        let due = Due::After(due_after_s.cast_signed());
        let report = attempt(&admin, shop.as_deref(), &history, due).await;
        if moves != admin.backups.moves() {
            continue;
        }
        let is_replaced = report.taken.is_some();
        if !is_replaced && (report.warning.is_some() || is_full) {
            paused_until = Instant::now() + retry_pause.min(every);
            retry_pause = retry_pause.saturating_mul(2);
        } else {
            retry_pause = RETRY_PAUSE_MIN;
        }
        let outcome = Attempt {
            newest_s: report.newest_s,
            warning: report.warning,
            damage: report.damage.filter(|_| !is_replaced),
        };
        admin.backups.record(outcome, Instant::now());
    }
}

/// The backup after the last request, if the cluster stops with this node.
async fn take_last(admin: &Arc<Admin>, shop: Option<&ShopBackups>, history: &Arc<History>) -> Result<(), String> {
    if !is_open(admin) || !admin.node.stop_ends_majority(SYSTEM_GROUP) {
        return Ok(());
    }
    let client = admin.node.client();
    if let Err(error) = client.read_index(SYSTEM_GROUP, MAJORITY_TIMEOUT).await {
        let is_alone = |group: &GroupStatus| group.voters.len() == 1;
        if admin.node.status().iter().all(is_alone) {
            return Err(error.to_string());
        }
        // No failure: the last nodes of a cluster always stop like this.
        tracing::warn!(%error, "this node takes no last backup, because it reaches no majority");
        return Ok(());
    }
    if admin.node.health().clock_is_far() {
        return Err("this node's clock differs from the others'".to_owned());
    }
    tracing::info!("taking a last backup");
    let report = attempt(admin, shop, history, Due::Last).await;
    match (report.taken, report.warning) {
        (None, warning) => return Err(warning.unwrap_or_default()),
        (Some(_), Some(warning)) => tracing::warn!("{warning}"),
        (Some(_), None) => {}
    }
    Ok(())
}

/// Runs a worker, and records and logs what it has done.
async fn attempt(admin: &Arc<Admin>, shop: Option<&ShopBackups>, history: &Arc<History>, due: Due) -> Report {
    let started_at = Instant::now();
    let place = place(&admin.backups, &admin.config);
    let record = history.change(|it| it.enter(&place, now_s())).await;
    let report = worker::supervise(admin, shop, &record, due).await;
    let report = report.unwrap_or_else(Report::failed);
    history.change(|it| it.note(&report, now_s())).await;
    if report.given_up > 0 {
        tracing::warn!(
            backups = report.given_up,
            "deleted the oldest backups before backup.keep_days, because their disk is short"
        );
    }
    if let Some(name) = &report.taken {
        let (seconds, full_because) = (started_at.elapsed().as_secs(), &report.full_because);
        tracing::info!(name, seconds, full_because, "took and verified a backup");
        if let Some(damage) = &report.damage {
            tracing::warn!(damage, "a full backup has replaced a damaged chain");
        }
        for shard in &report.lost_shards {
            tracing::warn!(
                name,
                shard,
                "the shard has no majority, so the backup has its longest copy"
            );
        }
    }
    report
}
