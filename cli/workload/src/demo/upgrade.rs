//! A rolling upgrade during a sale: every node is restarted with this release, then with the old one, and with this one
//! again, before the cluster's version is raised. Some buyers hold their seats during a restart and pay after it.
//!
//! If this release supports a newer version than the old one, the upgrade also verifies what must be refused:
//! raising the version while a node runs the old release, and starting the old release afterwards.

use std::path::Path;
use std::time::{Duration, Instant};

use catalogue::version::NEWEST;
use ops::verify::online::fetch;
use serde_json::json;
use server::version::Survey;

use super::maintenance::MaintenanceLog;
use super::sale::Sale;
use crate::local_cluster::members::admin_request;
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::local_cluster::{Cluster, Error};
use crate::progress::Progress;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
const RESTART_TIMEOUT: Duration = Duration::from_secs(60);
/// Time between two restarts, so that the other nodes recover and every mixture of releases serves requests
/// for a while.
const RECOVERY_TIME: Duration = Duration::from_secs(3);
/// Estimated duration of the baseline measurement and of each restart.
const SECONDS_BASELINE: u64 = 12;
const SECONDS_PER_RESTART: u64 = 10;

/// Estimated duration of the upgrade of a cluster with this number of nodes.
pub fn estimated_seconds(nodes: u64) -> u64 {
    SECONDS_BASELINE + SECONDS_PER_RESTART * (3 * nodes + 1)
}

/// Upgrades all nodes from the program at `old_release` to this one.
pub async fn upgrade(
    cluster: &mut Cluster,
    sale: &Sale,
    monitor: &NodeMonitor,
    old_release: &Path,
    progress: &Progress,
) -> Result<MaintenanceLog, Error> {
    let log = MaintenanceLog::start(sale).await;
    let admin = cluster.newest().admin;
    let survey: Survey = fetch::json(admin, "/admin/version", REQUEST_TIMEOUT)
        .await
        .map_err(|error| Error::Refused {
            request: "GET /admin/version".to_owned(),
            answer: error.to_string(),
        })?;
    let mut upgrade = Upgrade {
        cluster,
        sale,
        monitor,
        old_release,
        // At this time all nodes run the old release.
        raises_version: survey.common < NEWEST,
        log,
        progress,
    };
    sale.steps.begin();
    let upgraded = upgrade.run().await;
    sale.steps.end();
    upgraded.map(|()| upgrade.log)
}

#[derive(Clone, Copy, PartialEq)]
enum Release {
    Old,
    New,
}

impl Release {
    fn name(self) -> &'static str {
        match self {
            Self::Old => "old",
            Self::New => "new",
        }
    }
}

struct Upgrade<'a> {
    cluster: &'a mut Cluster,
    sale: &'a Sale,
    monitor: &'a NodeMonitor,
    old_release: &'a Path,
    /// Whether this release supports a newer cluster version than the old one.
    raises_version: bool,
    log: MaintenanceLog,
    progress: &'a Progress,
}

impl Upgrade<'_> {
    async fn run(&mut self) -> Result<(), Error> {
        self.restart_all(Release::New).await?;
        self.restart_all(Release::Old).await?;
        self.restart_all(Release::New).await?;
        if !self.raises_version {
            let step = format!("both releases support version {NEWEST}, which the cluster has already");
            self.complete(step);
            return Ok(());
        }
        self.cluster.admin_request("POST", "/admin/version", &json!({})).await?;
        self.complete("the cluster's version is raised".to_owned());
        let last = self.cluster.nodes.len() - 1;
        self.check_old_release_exits(last).await?;
        let id = self.cluster.nodes[last].id;
        self.complete(format!(
            "the old release refused the data of node {id}, which runs the new one again"
        ));
        Ok(())
    }

    /// Restarts one node after the other. Between the restarts, a node that runs the new release is asked to raise the
    /// version.
    async fn restart_all(&mut self, release: Release) -> Result<(), Error> {
        let last = self.cluster.nodes.len() - 1;
        for index in 0..=last {
            self.restart(index, release).await?;
            let id = self.cluster.nodes[index].id;
            self.complete(format!("node {id} runs the {} release", release.name()));
            if index < last {
                let newest = match release {
                    Release::New => index,
                    Release::Old => last,
                };
                self.check_raise_is_refused(newest).await?;
            }
        }
        Ok(())
    }

    fn complete(&mut self, step: String) {
        self.log.add(self.progress, step);
        self.sale.steps.complete_one();
    }

    /// Stops a node gracefully, starts it with a release and waits until it is ready.
    async fn restart(&mut self, index: usize, release: Release) -> Result<(), Error> {
        self.stop_and_start(index, release).await?;
        self.await_ready(index).await
    }

    async fn stop_and_start(&mut self, index: usize, release: Release) -> Result<(), Error> {
        self.monitor.set_running(index, false);
        self.cluster.stop_node(index).await?;
        let program = (release == Release::Old).then(|| self.old_release.to_owned());
        self.cluster.nodes[index].program = program;
        self.cluster.start_node(index)
    }

    async fn await_ready(&mut self, index: usize) -> Result<(), Error> {
        self.cluster
            .await_probe(index, "/readyz", "ready again", RESTART_TIMEOUT)
            .await?;
        self.monitor.set_running(index, true);
        tokio::time::sleep(RECOVERY_TIME).await;
        Ok(())
    }

    /// Checks that a node refuses to raise the cluster's version while another one runs the old release.
    async fn check_raise_is_refused(&self, index: usize) -> Result<(), Error> {
        if !self.raises_version {
            return Ok(());
        }
        let admin = self.cluster.nodes[index].admin;
        match admin_request(admin, "POST", "/admin/version", &json!({})).await {
            Err(Error::Refused { answer, .. }) if answer.contains("NODES_TOO_OLD") => Ok(()),
            Err(error) => Err(error),
            Ok(()) => Err(Error::NotRefused(
                "the cluster's version was raised while a node ran the old release".to_owned(),
            )),
        }
    }

    /// Checks that the old release exits when it finds the data of a cluster whose version was raised.
    async fn check_old_release_exits(&mut self, index: usize) -> Result<(), Error> {
        self.stop_and_start(index, Release::Old).await?;
        let start = Instant::now();
        while self.cluster.check_running().is_ok() {
            if start.elapsed() > RESTART_TIMEOUT {
                return Err(Error::NotRefused(
                    "the old release still runs after the cluster's version was raised".to_owned(),
                ));
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        self.cluster.kill_node(index);
        self.cluster.nodes[index].program = None;
        self.cluster.start_node(index)?;
        self.await_ready(index).await
    }
}
