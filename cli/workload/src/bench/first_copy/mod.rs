//! `usher bench export`: time and memory of the first copy of a node's record to PostgreSQL.
//!
//! Each order has two tickets. The node has just been restored, so its memory includes the rebuild of its read model.

mod orders;

use std::fmt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use ops::backup::chain::Chain;
use ops::backup::files::Files;
use ops::backup::{create, restore};
use serde::Serialize;
use server::config::Config;

use super::harness::{Error, Grid, Setup, Wait, print, process};
use crate::client::requests::TicketLimits;
use crate::client::{open_event, requests};
use crate::local_cluster::Cluster;
use crate::progress::Progress;

/// Each order has two seats, so an event takes 50,000 orders.
const SECTIONS: u32 = 50;
const GRID: Grid = Grid::new(40, 50, 4_500);
const START_TIMEOUT: Duration = Duration::from_secs(600);
const INSTALL_PAUSE: Duration = Duration::from_millis(200);
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);

/// A node with paid orders of two seats each is started on this machine.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Number of orders.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=4_000_000))]
    orders: u32,
    /// A database for tests, as for `usher export postgres`.
    #[arg(long)]
    url: String,
    /// A schema that does not exist yet. It is left in the database.
    #[arg(long, default_value = "bench", value_name = "NAME")]
    schema: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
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

impl fmt::Display for Measured {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} orders in {:.1} s; exporter: at most {} MiB; node: {} MiB before, at most {} MiB",
            self.orders, self.seconds, self.exporter_peak_mib, self.node_before_mib, self.node_peak_mib
        )
    }
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let measured = Setup::new(dir, 1, 8).run(async |cluster| {
        fill(cluster, options.orders).await?;
        measure(cluster, &options).await
    });
    print(options.json, &measured.await?);
    Ok(())
}

/// Gives the single node of a new cluster this number of paid orders. They are applied to a backup of it, which then
/// replaces its data.
async fn fill(cluster: &mut Cluster, count: u32) -> Result<(), Error> {
    let progress = Progress::plain_lines();
    progress.print(&format!("creating {count} paid orders"));
    let event = requests::event(
        "Export",
        "Stadium",
        600,
        TicketLimits {
            per_order: 2,
            per_buyer: 2,
        },
        GRID.sections(SECTIONS),
    );
    let events = count.div_ceil(SECTIONS * GRID.seats() / 2) as usize;
    for _ in 0..events {
        open_event::submit(&cluster.http_addresses(), &event).await?;
    }
    let node = &cluster.nodes[0];
    let (dir, admin) = (node.dir.clone(), [node.admin.to_string()]);
    let backup = dir.with_extension("backup");
    // Shards install an event a moment after it was created.
    let wait = Wait::new(START_TIMEOUT, INSTALL_PAUSE);
    let mut state = loop {
        create::create(&backup, &admin, None).await?;
        let state = Chain::open(&backup)?.load()?;
        std::fs::remove_dir_all(&backup)?;
        if orders::has_installed(&state, events) {
            break state;
        }
        wait.pause("the events to be installed").await?;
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
}

/// Runs `usher export postgres --once` for a schema that does not exist yet.
async fn measure(cluster: &Cluster, options: &Options) -> Result<Measured, Error> {
    let node = &cluster.nodes[0];
    let of_node = || node.pid().map_or(0, process::memory_mib);
    let (node_before_mib, started) = (of_node(), Instant::now());
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["export", "postgres", "--once", "--schema", &options.schema]);
    command.args(["--admin", &node.admin.to_string()]);
    command.env("USHER_POSTGRES_URL", &options.url).stdin(Stdio::null());
    let mut exporter = command.spawn()?;
    let (mut exporter_peak_mib, mut node_peak_mib) = (0, node_before_mib);
    let status = loop {
        exporter_peak_mib = exporter_peak_mib.max(process::memory_peak_mib(exporter.id()));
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
        orders: options.orders,
        seconds: started.elapsed().as_secs_f64(),
        exporter_peak_mib,
        node_before_mib,
        node_peak_mib,
    })
}
