//! Clusters that are started for one measurement.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use super::{Error, Program};
use crate::local_cluster::{Cluster, Node, Plan, RequestLimits, Roles};

/// Core nodes of a cluster whose size is not an option.
pub const CORE_NODES: u64 = 3;
/// Time until snapshots, elections and the work of earlier requests are over.
pub const SETTLE_TIME: Duration = Duration::from_secs(2);

pub struct Setup {
    plan: Plan,
    program: Option<PathBuf>,
    wrapper: Vec<OsString>,
    settings: toml::Table,
    roles: Roles,
}

impl Setup {
    /// The only cluster of a benchmark.
    pub fn new(dir: &Path, nodes: u64, shards: u16) -> Self {
        Self {
            plan: Plan::new(nodes, shards, dir),
            program: None,
            wrapper: Vec::new(),
            settings: toml::Table::new(),
            roles: Roles::default(),
        }
    }

    /// One of several clusters that follow each other. Deletes the files of the previous one.
    pub fn next(dir: &Path, nodes: u64, shards: u16) -> Result<Self, Error> {
        // `local_cluster::stall` also looks for nodes in this folder.
        let dir = dir.join("cluster");
        if dir.exists() {
            std::fs::remove_dir_all(&dir)?;
        }
        Ok(Self::new(&dir, nodes, shards))
    }

    pub fn limits(mut self, limits: RequestLimits) -> Self {
        self.plan.limits = limits;
        self
    }

    pub fn program(mut self, option: &Program) -> Self {
        self.program.clone_from(&option.program);
        self
    }

    /// A command that runs each node, such as a profiler.
    pub fn wrapper(self, wrapper: Vec<OsString>) -> Self {
        Self { wrapper, ..self }
    }

    /// Further settings of each node.
    pub fn settings(self, settings: toml::Table) -> Self {
        Self { settings, ..self }
    }

    pub fn roles(mut self, shard_nodes: u64, fronts: u64) -> Self {
        self.roles = Roles { shard_nodes, fronts };
        self
    }

    /// Starts the cluster, measures, and stops the cluster, also after an error.
    pub async fn run<T>(self, measure: impl AsyncFnOnce(&mut Cluster) -> Result<T, Error>) -> Result<T, Error> {
        let mut cluster = self.start().await?;
        let measured = measure(&mut cluster).await;
        cluster.stop().await;
        measured
    }

    async fn start(&self) -> Result<Cluster, Error> {
        let adapt = |node: &mut Node| {
            node.program.clone_from(&self.program);
            node.wrapper.clone_from(&self.wrapper);
            node.settings.clone_from(&self.settings);
        };
        let mut cluster = Cluster::start_adapted(&self.plan, adapt).await?;
        cluster.add_roles_adapted(self.roles, adapt).await?;
        Ok(cluster)
    }
}

/// Kills and restarts the first node, and returns the time until it was ready.
pub async fn time_restart(cluster: &mut Cluster, timeout: Duration) -> Result<Duration, Error> {
    cluster.kill_node(0);
    let start = Instant::now();
    cluster.restart_node(0, timeout).await?;
    Ok(start.elapsed())
}
