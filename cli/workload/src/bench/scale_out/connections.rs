//! Measures a sale beside people who wait in a queue, each with an open connection.
//!
//! Each front gets one client process, with as many connections as [`connections_per_front`] allows. They come from
//! loopback, to which a node applies no limit per address. The buyers pay for seats of a second event in the same
//! shard, through the same fronts: first alone, and then beside the connections. Every seat and every open order is
//! verified while the connections are still open.
//!
//! When memory does not suffice for the next client process, the sale runs beside those that have started. If it
//! becomes short all the same, the benchmark ends with an error.

use std::time::Duration;

use http_client::Connection;
use server::config::{ListenerLimits, Role};
use server::process_limits::{available_memory, open_files_max};

use super::Plan;
use super::client_process::ClientProcess;
use super::pollers::Assignment;
use super::results::Connections;
use crate::bench::harness::process::Process;
use crate::bench::harness::{CORE_NODES, Error, SETTLE_TIME, Setup, get};
use crate::bench::load::waiting_room::WaitingRoomLoad;
use crate::bench::load::{self, Row, Workload};
use crate::local_cluster::{Cluster, Node};
use crate::progress::Progress;
use crate::statistics::percentiles;

const LOBBY: Duration = Duration::from_secs(2);
/// Clients that join, and clients that buy.
const CLIENTS: usize = 64;
/// As in the example of `docs/operators/sizing.md`.
const PURCHASES_PER_S: f64 = 25.0;
/// Connections of each front that are left for buyers and probes.
const SPARE_CONNECTIONS: usize = 256;
/// Memory that is left to the machine.
const RESERVE_BYTES: u64 = 512 << 20;
/// Memory that is left for the sale when the last client process has started.
const SALE_BYTES: u64 = 256 << 20;
/// An upper estimate for both ends of a connection, with the kernel's part.
const CONNECTION_BYTES: u64 = 40 << 10;
/// The inodes of a connection's sockets, which Linux counts as available although it cannot reclaim them.
const INODE_BYTES: u64 = 2 << 10;
const MEMORY_CHECK_INTERVAL: Duration = Duration::from_millis(100);

pub(super) async fn run(plan: &Plan, progress: &Progress) -> Result<Connections, Error> {
    let wanted = plan.options.connections as usize;
    let fronts = wanted.div_ceil(connections_per_front()?);
    let reserve = RESERVE_BYTES + wanted as u64 * INODE_BYTES;
    let measured = Setup::next(&plan.dir, CORE_NODES, 1)?.run(async |cluster| {
        tokio::select! {
            biased;
            error = memory_shortage(reserve) => Err(error),
            measured = measure(cluster, plan, fronts, reserve, progress) => measured,
        }
    });
    measured.await
}

/// Limited by a front's open files, and by the ephemeral ports, all of which Linux can use again for each front. It
/// takes every second port first, and beyond those each new connection searches the whole range.
fn connections_per_front() -> Result<usize, Error> {
    let range = std::fs::read_to_string("/proc/sys/net/ipv4/ip_local_port_range")?;
    let mut bounds = range.split_whitespace().map(str::parse::<usize>);
    let (Some(Ok(first)), Some(Ok(last))) = (bounds.next(), bounds.next()) else {
        return Err(Error::missing("the range of ephemeral ports"));
    };
    let (files, ports) = (open_files_max(), last + 1 - first);
    let served = ListenerLimits::default().connections_served(files);
    match served.min(ports / 2).saturating_sub(SPARE_CONNECTIONS) {
        0 => Err(Error::Failed(format!(
            "{files} open files (ulimit -Hn) and {ports} ephemeral ports leave no connections for people who wait"
        ))),
        count => Ok(count),
    }
}

async fn measure(
    cluster: &mut Cluster,
    plan: &Plan,
    fronts: usize,
    reserve: u64,
    progress: &Progress,
) -> Result<Connections, Error> {
    let wanted = plan.options.connections as usize;
    // People join at the core nodes, so that the fronts have no freed memory to use again.
    let room = WaitingRoomLoad::new(cluster, LOBBY).await?;
    let buyers = room.create_buyers(wanted).await?;
    let tokens = room.enter(&buyers, CLIENTS).await?;
    drop(buyers);
    progress.print(&format!("{wanted} people wait; starting {fronts} fronts"));
    for _ in 0..fronts {
        cluster.add_node(Role::Front).await?;
    }
    tokio::time::sleep(SETTLE_TIME).await;
    let sale_alone = sell(cluster, plan).await?;

    let (mut clients, mut used_fronts, mut opened) = (Vec::new(), Vec::new(), 0_usize);
    let (available_before, mut rss_before) = (available()?, 0_u64);
    let parts = tokens.chunks(wanted.div_ceil(fronts));
    for (front, part) in cluster.with_role(Role::Front).zip(parts) {
        if available()? < reserve + SALE_BYTES + part.len() as u64 * CONNECTION_BYTES {
            break;
        }
        let assignment = Assignment {
            front: front.http,
            document_path: room.document_request().path,
            queue_tokens: part.to_vec(),
        };
        // The first request creates the event's view.
        get(&mut Connection::new(front.http), &assignment.document_path).await?;
        rss_before += process(front)?.rss_bytes;
        clients.push(ClientProcess::start(&assignment, &plan.dir).await?);
        used_fronts.push(front);
        opened += part.len();
        progress.print(&format!("{opened} connections are open"));
    }
    if opened == 0 {
        return Err(Error::missing("memory for the first client process"));
    }

    // The next reports begin here.
    for client in &mut clients {
        client.report().await?;
    }
    let sale = sell(cluster, plan).await?;
    let (mut held, mut failed_polls, mut polls_us) = (0, 0, Vec::new());
    for client in &mut clients {
        let report = client.report().await?;
        held += report.open_min;
        failed_polls += report.failed_polls;
        polls_us.extend(report.polls_us);
    }
    let (mut files_of_fronts, mut rss) = (0, 0);
    for front in used_fronts {
        let process = process(front)?;
        files_of_fronts += process.files;
        rss += process.rss_bytes;
    }
    cluster.check_running()?;
    let each = |higher: u64, lower: u64| higher.saturating_sub(lower) / opened as u64;
    Ok(Connections {
        wanted,
        opened,
        held,
        fronts,
        client_processes: clients.len(),
        files_of_fronts,
        front_bytes_each: each(rss, rss_before),
        machine_bytes_each: each(available_before, available()?),
        polls: polls_us.len(),
        failed_polls,
        poll_p99_us: percentiles(polls_us, [99])[0],
        sale_alone,
        sale,
    })
}

/// Sells seats of a new event through the fronts, and verifies them.
async fn sell(cluster: &Cluster, plan: &Plan) -> Result<Row, Error> {
    let load = load::Plan {
        workload: Workload::Flow,
        rate: Some(PURCHASES_PER_S),
        pids: cluster.node_pids(),
        ..load::Plan::holds(cluster.http_addresses(), CLIENTS, plan.time)
    };
    load::run(load).await
}

fn process(node: &Node) -> Result<Process, Error> {
    Process::of(node.pid().ok_or_else(|| Error::missing(&node.name()))?)
}

fn available() -> Result<u64, Error> {
    available_memory().ok_or_else(|| Error::missing("MemAvailable in /proc/meminfo"))
}

/// Resolves when less than `reserve` bytes are available.
async fn memory_shortage(reserve: u64) -> Error {
    loop {
        match available() {
            Ok(bytes) if bytes >= reserve => tokio::time::sleep(MEMORY_CHECK_INTERVAL).await,
            Ok(_) => {
                return Error::Failed(format!(
                    "less than {} MiB of memory are available. Lower --connections",
                    reserve >> 20
                ));
            }
            Err(error) => return error,
        }
    }
}
