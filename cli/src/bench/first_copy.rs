//! `usher bench export`: the first copy of many orders to PostgreSQL.

use std::path::Path;

use workload::first_copy::{self, Measured};
use workload::local_cluster::Cluster;
use workload::progress::Progress;

use super::{Error, start};
use crate::print_line;

/// A node with paid orders of two seats each is started on this machine.
#[derive(Clone, Debug, clap::Args)]
pub struct FirstCopy {
    /// Number of orders.
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=4_000_000))]
    pub orders: u32,
    /// A database for tests, as for `usher export postgres`.
    #[arg(long)]
    pub url: String,
    /// A schema that does not exist yet. It is left in the database.
    #[arg(long, default_value = "bench", value_name = "NAME")]
    pub schema: String,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: FirstCopy, dir: &Path) -> Result<(), Error> {
    let mut cluster = start(dir, 1, 8).await?;
    let measured = fill_and_copy(&mut cluster, &args).await;
    cluster.stop().await;
    let measured = measured?;
    print_line(&match args.json {
        true => serde_json::to_string(&measured).expect("plain data under plain keys"),
        false => format!(
            "{} orders in {:.1} s; exporter: at most {} MiB; node: {} MiB before, at most {} MiB",
            measured.orders,
            measured.seconds,
            measured.exporter_peak_mib,
            measured.node_before_mib,
            measured.node_peak_mib
        ),
    });
    Ok(())
}

async fn fill_and_copy(
    cluster: &mut Cluster,
    args: &FirstCopy,
) -> Result<Measured, first_copy::Error> {
    first_copy::fill(cluster, args.orders, &Progress::plain_lines()).await?;
    let program = std::env::current_exe()?;
    first_copy::measure(cluster, &program, (&args.url, &args.schema), args.orders).await
}
