//! `usher bench overload`: purchases while many more clients send requests than the cluster can answer.

use std::path::Path;

use super::{Error, positive, start};
use crate::print_line;
use workload::overload;

#[derive(Clone, Debug, clap::Args)]
pub struct Overload {
    /// Duration of each of the four phases.
    #[arg(long, default_value_t = 10.0)]
    pub seconds: f64,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Overload, dir: &Path) -> Result<(), Error> {
    let time = positive(args.seconds)?;
    let cluster = start(dir, args.nodes, 8).await?;
    let phases = overload::run(&cluster, time).await;
    cluster.stop().await;
    for phase in phases? {
        print_line(&match args.json {
            true => serde_json::to_string(&phase).expect("plain data under plain keys"),
            false => phase.to_string(),
        });
    }
    Ok(())
}
