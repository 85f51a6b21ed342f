//! Measures reservations that fronts send to shard nodes.

use server::config::Role;

use super::results::{BusyShard, CpuPerOperation, ShardNodes};
use super::usage::{Start, Used};
use super::{CORE_NODES, Plan, SETTLE_TIME, start_cluster};
use crate::load::simultaneous_sales::SimultaneousSales;
use crate::load::{self, Workload};
use crate::local_cluster::{Cluster, Roles};
use crate::scaling::Error;

/// Enough that one slow answer does not delay the next reservation of an event.
const CLIENTS_PER_EVENT: usize = 8;
/// Enough to keep one shard as busy as this machine allows.
const CLIENTS_OF_BUSY_SHARD: usize = 256;

/// Sells one event in every shard at the plan's rate.
pub(super) async fn at_fixed_rate(plan: &Plan, shard_nodes: u64) -> Result<ShardNodes, Error> {
    let roles = Roles {
        shard_nodes,
        fronts: 2,
    };
    let cluster = start_cluster(plan, plan.shards, roles).await?;
    let load = load::Plan {
        rate: Some(plan.rate / f64::from(plan.shards)),
        ..reservations(plan, &cluster, CLIENTS_PER_EVENT)
    };
    let (operations, used) = sell(cluster, load, plan.shards.into()).await?;
    Ok(ShardNodes {
        shard_nodes,
        operations,
        busiest: used.of_shard_nodes(Used::highest),
        total: used.of_shard_nodes(Used::total),
        cpu_us: cpu_per_operation(&used, operations),
    })
}

/// Sells one event as fast as possible. Its log entries then carry many commands each, as they do in a large sale.
pub(super) async fn in_busy_shard(plan: &Plan) -> Result<BusyShard, Error> {
    let roles = Roles {
        shard_nodes: 3,
        fronts: 1,
    };
    let cluster = start_cluster(plan, 1, roles).await?;
    let load = reservations(plan, &cluster, CLIENTS_OF_BUSY_SHARD);
    let (operations, used) = sell(cluster, load, 1).await?;
    let per_operation = |total: f64| total / operations.max(1) as f64;
    Ok(BusyShard::new(
        operations as f64 / plan.time.as_secs_f64(),
        cpu_per_operation(&used, operations),
        per_operation(used.highest(Role::Core, |node| node.log_bytes)),
    ))
}

fn reservations(plan: &Plan, cluster: &Cluster, clients: usize) -> load::Plan {
    load::Plan {
        label: "usher".to_owned(),
        targets: cluster.http_addresses(),
        workload: Workload::Hold,
        clients,
        time: plan.time,
        rate: None,
        spread: 1,
        pids: Vec::new(),
        watchers: 0,
    }
}

/// Returns the number of operations and what the nodes used for them, and stops the cluster.
async fn sell(cluster: Cluster, load: load::Plan, events: usize) -> Result<(u64, Used), Error> {
    let mut sales = SimultaneousSales::prepare(load, events).await?;
    tokio::time::sleep(SETTLE_TIME).await;
    let start = Start::now(&cluster).await?;
    let operations = sales.sell().await?;
    let used = start.end(&cluster).await?;
    sales.verify().await?;
    cluster.stop().await;
    Ok((operations, used))
}

fn cpu_per_operation(used: &Used, operations: u64) -> CpuPerOperation {
    let micros = |role| used.total(role, |node| node.cpu_s) * 1e6 / operations.max(1) as f64;
    CpuPerOperation {
        fronts: micros(Role::Front),
        shard_nodes: micros(Role::Shard),
        each_core_node: micros(Role::Core) / CORE_NODES as f64,
    }
}
