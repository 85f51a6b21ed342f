//! `usher bench stadium`: one event on many shards.

use std::path::Path;

use super::Error;
use crate::print_line;
use workload::load::on_one_thread;
use workload::progress::Progress;
use workload::stadium::{self, Experiment, ORDERS_MAX};

#[derive(Clone, Debug, clap::Args)]
pub struct Stadium {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    pub only: Vec<Experiment>,
    /// Orders that begin per second.
    #[arg(long, default_value_t = 128, value_parser = clap::value_parser!(u32).range(1..))]
    pub rate: u32,
    /// Number of orders in each sale. A multiple of 64 fills all sections evenly.
    #[arg(long, default_value_t = 1_280, value_parser = clap::value_parser!(u32).range(1..=i64::from(ORDERS_MAX)))]
    pub orders: u32,
    /// Number of people who use the promo code, which is good for a tenth of them. Each needs an open file (`ulimit -n`).
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(10..=10_000))]
    pub people: u32,
    /// Print JSON instead of tables.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn measure(args: Stadium, dir: &Path) -> Result<(), Error> {
    let plan = stadium::Plan {
        experiments: match args.only.is_empty() {
            true => Experiment::ALL.to_vec(),
            false => args.only,
        },
        dir: dir.to_owned(),
        rate: args.rate,
        orders: args.orders,
        people: args.people,
    };
    let run = move || async move { stadium::run(&plan, &Progress::plain_lines()).await };
    let results = on_one_thread(run).await?;
    print_line(&match args.json {
        true => serde_json::to_string(&results).expect("plain data under plain keys"),
        false => results.text(),
    });
    Ok(())
}
