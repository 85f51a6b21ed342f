//! `usher bench export`: time and memory of the first copy of a node's record to PostgreSQL.

mod orders;

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use futures::future::LocalBoxFuture;
use ops::backup::chain::Chain;
use ops::backup::files::Files;
use ops::backup::{BackupError, create, restore};
use serde::Serialize;
use serde_json::{Value, json};
use server::config::{Config, ConfigError};

use crate::client::open_event;
use crate::local_cluster::{self, Cluster};
use crate::progress::Progress;

/// Each order has two seats, so an event takes 50,000 orders.
const SECTIONS: u32 = 50;
const ROWS: u32 = 40;
const SEATS_PER_ROW: u32 = 50;
const START_TIMEOUT: Duration = Duration::from_secs(600);
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Backup(#[from] BackupError),
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error("{0}")]
    Failed(String),
}

/// Memory is resident memory in MiB.
#[derive(Clone, Debug, Serialize)]
pub struct Measured {
    pub orders: u32,
    pub seconds: f64,
    pub exporter_peak_mib: u64,
    pub node_before_mib: u64,
    pub node_peak_mib: u64,
}

/// Gives the single node of a new cluster this number of paid orders. They are applied to a backup of it, which then replaces its data.
pub fn fill<'a>(
    cluster: &'a mut Cluster,
    count: u32,
    progress: &'a Progress,
) -> LocalBoxFuture<'a, Result<(), Error>> {
    Box::pin(async move {
        progress.print(&format!("creating {count} paid orders"));
        let section = |number| json!({"name": format!("S{number}"), "rows": ROWS, "seats_per_row": SEATS_PER_ROW, "price": 4_500});
        let sections: Value = (0..SECTIONS).map(section).collect();
        let event = open_event::event_on_sale("Export", "Stadium", 600, (2, 2), sections);
        let events = count.div_ceil(SECTIONS * ROWS * SEATS_PER_ROW / 2) as usize;
        for _ in 0..events {
            open_event::create(&cluster.http_addresses(), &event).await?;
        }
        let node = &cluster.nodes[0];
        let (dir, admin) = (node.dir.clone(), [node.admin.to_string()]);
        let backup = dir.with_extension("backup");
        // Shards install an event a moment after it was created.
        let started = Instant::now();
        let mut state = loop {
            create::create(&backup, &admin, None).await?;
            let state = Chain::open(&backup)?.load()?;
            std::fs::remove_dir_all(&backup)?;
            if orders::has_installed(&state, events) {
                break state;
            } else if started.elapsed() > START_TIMEOUT {
                return Err(Error::Failed("the events were not installed".to_owned()));
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        };
        cluster.kill_node(0);
        orders::add(&mut state, count).map_err(Error::Failed)?;
        std::fs::remove_dir_all(&dir)?;
        let config = Config::load(&dir.with_extension("toml"))?;
        let contents = restore::Contents {
            state: &state,
            files: &Files::default(),
            origin: &restore::origin_of(&state, &config, "generated orders".to_owned()),
            lagging_shards: &std::collections::BTreeSet::new(),
        };
        restore::write_data_dir(&config, &contents).await?;
        drop(state);
        progress.print("starting the node");
        cluster.start_node(0)?;
        Ok(cluster.await_all_ready(START_TIMEOUT).await?)
    })
}

/// Runs `usher export postgres --once` with `program`, for a schema that does not exist yet.
pub async fn measure(
    cluster: &Cluster,
    program: &Path,
    (url, schema): (&str, &str),
    orders: u32,
) -> Result<Measured, Error> {
    let node = &cluster.nodes[0];
    let of_node = || node.pid().map_or(0, |pid| mebibytes(pid, "VmRSS:"));
    let (node_before_mib, started) = (of_node(), Instant::now());
    let mut command = Command::new(program);
    command.args(["export", "postgres", "--once", "--schema", schema]);
    command.args(["--admin", &node.admin.to_string()]);
    command.env("USHER_POSTGRES_URL", url).stdin(Stdio::null());
    let mut exporter = command.spawn()?;
    let (mut exporter_peak_mib, mut node_peak_mib) = (0, node_before_mib);
    let status = loop {
        exporter_peak_mib = exporter_peak_mib.max(mebibytes(exporter.id(), "VmHWM:"));
        node_peak_mib = node_peak_mib.max(of_node());
        match exporter.try_wait()? {
            Some(status) => break status,
            None => tokio::time::sleep(SAMPLE_INTERVAL).await,
        }
    };
    if !status.success() {
        return Err(Error::Failed(format!("the exporter failed: {status}")));
    }
    Ok(Measured {
        orders,
        seconds: started.elapsed().as_secs_f64(),
        exporter_peak_mib,
        node_before_mib,
        node_peak_mib,
    })
}

/// A field of a process's status; 0 after it has exited.
pub(crate) fn mebibytes(pid: u32, field: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    let value = status.lines().find_map(|line| line.strip_prefix(field));
    let kibibytes = value.and_then(|value| value.trim_end_matches("kB").trim().parse::<u64>().ok());
    kibibytes.unwrap_or(0) / 1_024
}
