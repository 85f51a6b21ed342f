//! Measures reservations that fronts send to shard nodes.
//!
//! Three core nodes, two fronts, and 24 shards with one event each get 480 reservations a second for 10 s. At this rate
//! nearly every log entry has one command and idle work counts, so the CPU time per reservation rises with the number
//! of shard nodes.

use server::config::Role;

use super::Plan;
use super::results::{BusyShard, CpuPerOperation, ShardNodes, Work};
use crate::bench::harness::usage::{self, ByNode};
use crate::bench::harness::{CORE_NODES, Error, SETTLE_TIME, Setup, settled};
use crate::bench::load;
use crate::bench::load::simultaneous_sales::SimultaneousSales;

/// Enough that one slow answer does not delay the next reservation of an event.
const CLIENTS_PER_EVENT: usize = 8;
/// Enough to keep one shard as busy as this machine allows.
const CLIENTS_OF_BUSY_SHARD: usize = 256;

/// Sells one event in every shard at the plan's rate.
pub(super) async fn at_fixed_rate(plan: &Plan, shard_nodes: u64) -> Result<ShardNodes, Error> {
    let shards = plan.options.shards;
    let setup = Setup::next(&plan.dir, CORE_NODES, shards)?.roles(shard_nodes, 2);
    let load = load::Plan {
        rate: Some(f64::from(plan.options.rate) / f64::from(shards)),
        ..load::Plan::holds(Vec::new(), CLIENTS_PER_EVENT, plan.time)
    };
    let (operations, used) = sell(setup, load, shards.into()).await?;
    Ok(ShardNodes {
        shard_nodes,
        operations,
        busiest: Work::of_shard_nodes(&used, ByNode::highest),
        total: Work::of_shard_nodes(&used, ByNode::total),
        cpu_us: cpu_per_operation(&used, operations),
    })
}

/// Sells one event as fast as possible. Its log entries then carry many commands each, as they do in a large sale.
pub(super) async fn in_busy_shard(plan: &Plan) -> Result<BusyShard, Error> {
    let setup = Setup::next(&plan.dir, CORE_NODES, 1)?.roles(3, 1);
    let load = load::Plan::holds(Vec::new(), CLIENTS_OF_BUSY_SHARD, plan.time);
    let (operations, used) = sell(setup, load, 1).await?;
    let per_operation = |total: f64| total / operations.max(1) as f64;
    Ok(BusyShard::new(
        operations as f64 / plan.time.as_secs_f64(),
        cpu_per_operation(&used, operations),
        per_operation(used.highest(Role::Core, |node| node.log_bytes)),
    ))
}

/// Sends the load to the fronts of a new cluster. Returns the number of operations and what the nodes used for them.
async fn sell(setup: Setup, mut load: load::Plan, events: usize) -> Result<(u64, ByNode), Error> {
    let sold = setup.run(async move |cluster| {
        load.targets = cluster.http_addresses();
        let mut sales = settled(SETTLE_TIME, SimultaneousSales::prepare(load, events)).await?;
        let sold = usage::by_node(cluster, sales.sell()).await?;
        sales.verify().await?;
        Ok(sold)
    });
    sold.await
}

fn cpu_per_operation(used: &ByNode, operations: u64) -> CpuPerOperation {
    let micros = |role| used.total(role, |node| node.cpu_s) * 1e6 / operations.max(1) as f64;
    CpuPerOperation {
        fronts: micros(Role::Front),
        shard_nodes: micros(Role::Shard),
        each_core_node: micros(Role::Core) / CORE_NODES as f64,
    }
}
