//! `usher bench stadium`: measures one event on many shards, with real processes on this machine (ADR 0106).
//!
//! Like [`scale_out`](crate::scale_out), it counts the work at a fixed load. Every sale has a cluster of its own, so that all of
//! the cluster's commands belong to it.

mod promo_code;
mod results;
mod sale;

use std::path::PathBuf;

use futures::future::BoxFuture;

pub use self::results::Results;
pub use self::sale::ORDERS_MAX;
use self::sale::Sale;
use crate::local_cluster::{Cluster, Roles};
use crate::progress::Progress;
use crate::scale_out::results::Work;
use crate::scale_out::usage::{Start, Used};
use crate::scale_out::{CORE_NODES, SETTLE_TIME};
use crate::scaling::resource_usage::ResourceUsage;
use crate::scaling::{self, Error};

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

impl Experiment {
    pub const ALL: [Self; 3] = [Self::Commands, Self::ShardNodes, Self::PromoCode];
}

#[derive(Clone, Debug)]
pub struct Plan {
    pub experiments: Vec<Experiment>,
    /// Directory for the clusters, of which only one exists at a time.
    pub dir: PathBuf,
    /// Orders that begin in a second; at least 1.
    pub rate: u32,
    /// Orders of each sale; 1 to [`ORDERS_MAX`].
    pub orders: u32,
    /// People who use the promo code; 10 to [`ORDERS_MAX`].
    pub people: u32,
}

pub fn run<'a>(plan: &'a Plan, progress: &'a Progress) -> BoxFuture<'a, Result<Results, Error>> {
    Box::pin(async move {
        let mut results = Results::default();
        if plan.experiments.contains(&Experiment::Commands) {
            for spread in SPREADS {
                let (orders_per_s, commands) = count_commands(plan, spread).await?;
                progress.print(&format!("spread {spread}: {commands} commands"));
                results.add_spread(spread, orders_per_s, commands / f64::from(plan.orders));
            }
        }
        if plan.experiments.contains(&Experiment::ShardNodes) {
            for count in SHARD_NODES {
                let (orders_per_s, busiest) = measure_shard_nodes(plan, count).await?;
                let commands = busiest.commands;
                progress.print(&format!(
                    "{count} shard nodes: the busiest one applied {commands} commands"
                ));
                results.add_shard_nodes(count, orders_per_s, busiest);
            }
        }
        if plan.experiments.contains(&Experiment::PromoCode) {
            let cluster = start_cluster(plan, 0).await?;
            let sale = Sale::prepare(&cluster, SHARDS, plan.people).await?;
            results.promo_code = Some(promo_code::rush(&sale).await?);
            cluster.stop().await;
        }
        Ok(results)
    })
}

/// Returns the paid orders per second, and the commands of all shards.
async fn count_commands(plan: &Plan, spread: u16) -> Result<(f64, f64), Error> {
    let cluster = start_cluster(plan, 0).await?;
    let sale = Sale::prepare(&cluster, spread, plan.orders).await?;
    let before = ResourceUsage::read(&cluster).await?;
    let orders_per_s = sale.sell(plan.rate).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let used = ResourceUsage::read(&cluster).await?.since(&before);
    cluster.stop().await;
    Ok((orders_per_s, used.commands))
}

/// Returns the paid orders per second, and the highest figures of any shard node.
async fn measure_shard_nodes(plan: &Plan, count: u64) -> Result<(f64, Work), Error> {
    let cluster = start_cluster(plan, count).await?;
    let sale = Sale::prepare(&cluster, SHARDS, plan.orders).await?;
    let start = Start::now(&cluster).await?;
    let orders_per_s = sale.sell(plan.rate).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let used = start.end(&cluster).await?;
    cluster.stop().await;
    Ok((orders_per_s, used.of_shard_nodes(Used::highest)))
}

/// Starts a cluster whose leaders are spread. With shard nodes, it also has fronts.
async fn start_cluster(plan: &Plan, shard_nodes: u64) -> Result<Cluster, Error> {
    let (mut cluster, _) = scaling::start_cluster(&plan.dir, CORE_NODES, SHARDS).await?;
    if shard_nodes == 0 {
        cluster.rebalance().await?;
    } else {
        let roles = Roles {
            shard_nodes,
            fronts: FRONTS,
        };
        cluster.add_roles(roles).await?;
    }
    Ok(cluster)
}
