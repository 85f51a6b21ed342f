//! `usher bench stadium`: measures one event on many shards, with real processes on this machine (ADR 0106).
//!
//! Like [`scale_out`](crate::bench::scale_out), it counts the work at a fixed load. Every sale has a cluster of its
//! own, so that all of the cluster's commands belong to it.
//!
//! The event has 64 sections. Signed-in buyers take them in turn at a fixed rate, reserve two named seats, and pay with
//! their own card. All commands of all 16 shards count, until 2 s after the last payment. Leaders cannot be divided
//! evenly: of 3, 6 and 12 shard nodes, the busiest leads 6, 3 and 2 shards. On an overloaded machine, slow payments add
//! clock ticks and payment records, and distort the ratios.

mod promo_code;
mod results;
mod sale;

use std::path::Path;

use self::results::Results;
use self::sale::{ORDERS_MAX, Sale};
use super::harness::usage::{self, ByNode};
use super::harness::{CORE_NODES, Error, SETTLE_TIME, Setup, all_if_empty, print, settled};
use super::scale_out::Work;
use crate::local_cluster::Cluster;
use crate::one_thread::on_one_thread;
use crate::progress::Progress;

const SHARDS: u16 = 16;
const SPREADS: [u16; 3] = [1, 8, SHARDS];
const SHARD_NODES: [u64; 3] = [3, 6, 12];
const FRONTS: u64 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Experiment {
    /// Commands per paid order of an event on 1, 8 and 16 shards
    Commands,
    /// The work of the busiest of 3, 6 and 12 shard nodes
    ShardNodes,
    /// Many people use one promo code at once
    PromoCode,
}

#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Measurements to make. Default: all.
    #[arg(long, value_enum, value_delimiter = ',')]
    only: Vec<Experiment>,
    /// Orders that begin per second.
    #[arg(long, default_value_t = 128, value_parser = clap::value_parser!(u32).range(1..))]
    rate: u32,
    /// Number of orders in each sale. A multiple of 64 fills all sections evenly.
    #[arg(long, default_value_t = 1_280, value_parser = clap::value_parser!(u32).range(1..=i64::from(ORDERS_MAX)))]
    orders: u32,
    /// Number of people who use the promo code, which is good for a tenth of them. Each needs an open file
    /// (`ulimit -n`).
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(10..=10_000))]
    people: u32,
    /// Print JSON instead of tables.
    #[arg(long)]
    json: bool,
}

pub async fn run(options: Options, dir: &Path) -> Result<(), Error> {
    let (json, dir) = (options.json, dir.to_owned());
    let results = on_one_thread(move || async move { measure(&options, &dir).await }).await?;
    print(json, &results);
    Ok(())
}

async fn measure(options: &Options, dir: &Path) -> Result<Results, Error> {
    let (mut results, progress) = (Results::default(), Progress::plain_lines());
    let experiments = all_if_empty(&options.only);
    let (rate, orders) = (options.rate, options.orders);
    if experiments.contains(&Experiment::Commands) {
        for spread in SPREADS {
            let sold = with_sale(dir, 0, spread, orders, async |cluster, sale| {
                usage::during(cluster, settled(SETTLE_TIME, sale.sell(rate))).await
            });
            let (orders_per_s, used) = sold.await?;
            progress.print(&format!("spread {spread}: {} commands", used.commands));
            results.add_spread(spread, orders_per_s, used.commands / f64::from(orders));
        }
    }
    if experiments.contains(&Experiment::ShardNodes) {
        for count in SHARD_NODES {
            let sold = with_sale(dir, count, SHARDS, orders, async |cluster, sale| {
                usage::by_node(cluster, settled(SETTLE_TIME, sale.sell(rate))).await
            });
            let (orders_per_s, used) = sold.await?;
            let busiest = Work::of_shard_nodes(&used, ByNode::highest);
            progress.print(&format!(
                "{count} shard nodes: the busiest one applied {} commands",
                busiest.commands
            ));
            results.add_shard_nodes(count, orders_per_s, busiest);
        }
    }
    if experiments.contains(&Experiment::PromoCode) {
        let rush = async |_: &Cluster, sale: &Sale| promo_code::rush(sale).await;
        results.promo_code = Some(with_sale(dir, 0, SHARDS, options.people, rush).await?);
    }
    Ok(results)
}

/// Measures a sale in a new cluster whose leaders are spread. With shard nodes, it also has fronts.
async fn with_sale<T>(
    dir: &Path,
    shard_nodes: u64,
    spread: u16,
    buyers: u32,
    measure: impl AsyncFnOnce(&Cluster, &Sale) -> Result<T, Error>,
) -> Result<T, Error> {
    let fronts = if shard_nodes == 0 { 0 } else { FRONTS };
    let setup = Setup::next(dir, CORE_NODES, SHARDS)?.roles(shard_nodes, fronts);
    let measured = setup.run(async |cluster| {
        // Adding shard nodes has spread the leaders already.
        if shard_nodes == 0 {
            cluster.rebalance().await?;
        }
        let sale = Sale::prepare(cluster, spread, buyers).await?;
        measure(cluster, &sale).await
    });
    measured.await
}
