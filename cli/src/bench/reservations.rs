//! `usher bench rush` and `usher bench local`: reservations, with a check that no seat is granted twice.

use std::net::SocketAddr;
use std::path::Path;

use super::{Error, Program, positive, print_row, start_program};
use crate::print_line;
use crate::verify::parse_address;
use workload::load::row::TABLE_HEAD;
use workload::load::{self, Plan, Row, Workload, on_one_thread};
use workload::local_cluster::node_monitor::NodeMonitor;
use workload::local_cluster::{Cluster, RequestLimits};

#[derive(Clone, Debug, clap::Args)]
pub struct Rush {
    /// Requests of each client.
    #[arg(long, value_enum, default_value = "hold")]
    pub workload: Workload,
    /// HTTP APIs of the nodes, as http://IP:PORT. Clients are distributed over them.
    #[arg(long, required_unless_present_any = ["attackers", "scalper"], value_delimiter = ',', value_name = "URL", value_parser = parse_address)]
    pub target: Vec<SocketAddr>,
    /// Instead: sell an event in a temporary cluster, with this percentage of attackers and without any, and compare.
    #[arg(long, conflicts_with_all = ["target", "workload"], value_name = "PERCENT", value_parser = clap::value_parser!(u8).range(1..=90))]
    pub attackers: Option<u8>,
    /// Instead: sell events in a temporary cluster to a reseller with this number of accounts, and say what the rules leave of the profit.
    #[arg(long, conflicts_with_all = ["target", "workload", "attackers"], value_name = "ACCOUNTS", value_parser = clap::value_parser!(u16).range(5..=200))]
    pub scalper: Option<u16>,
    /// Processes of the nodes, if they run on this machine, to measure their CPU time.
    #[arg(long, value_delimiter = ',', value_name = "PID")]
    pub pids: Vec<u32>,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    pub label: String,
    #[command(flatten)]
    pub load: Load,
}

#[derive(Clone, Debug, clap::Args)]
pub struct Local {
    /// Requests of each client.
    #[arg(long, value_enum, default_value = "hold")]
    pub workload: Workload,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub nodes: u64,
    /// Number of shards.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub shards: u16,
    /// Nodes to which clients send their requests.
    #[arg(long, alias = "doors", value_enum, default_value = "all")]
    pub entrypoints: Entrypoints,
    #[command(flatten)]
    pub program: Program,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    pub label: String,
    #[command(flatten)]
    pub load: Load,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Entrypoints {
    /// All nodes in turn. Most requests are forwarded to another node, as behind a load balancer.
    All,
    /// Only the node that leads most groups. Most requests are not forwarded.
    Leader,
}

#[derive(Clone, Debug, clap::Args)]
pub struct Load {
    /// Number of concurrent clients. Several numbers, separated by commas, make several runs.
    #[arg(long, value_delimiter = ',', value_name = "COUNT")]
    pub clients: Vec<usize>,
    /// Duration of each run, after one second of warm-up.
    #[arg(long, default_value_t = 8.0)]
    pub seconds: f64,
    /// Start this number of orders per second, regardless of the responses (open loop).
    #[arg(long, value_name = "PER_SECOND")]
    pub rate: Option<f64>,
    /// Number of shards of the event. Default: 1.
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub spread: Option<u16>,
    /// Number of organizers who watch the sale meanwhile. `--json` also prints how old their figures were.
    #[arg(long, default_value_t = 0, value_name = "COUNT")]
    pub watchers: usize,
    /// Print one JSON object per run instead of a table.
    #[arg(long)]
    pub json: bool,
}

pub(super) async fn rush(args: Rush, dir: &Path) -> Result<(), Error> {
    if let Some(percent) = args.attackers {
        return super::attackers::measure(percent, args.load.json, dir).await;
    }
    if let Some(accounts) = args.scalper {
        return super::scalper::measure(accounts, args.load.json, dir).await;
    }
    let plan = plan(
        args.label,
        args.workload,
        &args.load,
        args.target,
        args.pids,
    );
    run_all(&plan, &args.load, &[64]).await
}

pub(super) async fn local(args: Local, dir: &Path) -> Result<(), Error> {
    let cluster = start_program(
        dir,
        args.nodes,
        args.shards,
        RequestLimits::LOAD,
        &args.program,
    )
    .await?;
    let pids = cluster.node_pids();
    let targets = match args.entrypoints {
        Entrypoints::All => cluster.http_addresses(),
        Entrypoints::Leader => vec![api_of_main_leader(&cluster).await],
    };
    let plan = plan(args.label, args.workload, &args.load, targets, pids);
    let done = run_all(&plan, &args.load, &[16, 64, 256]).await;
    cluster.stop().await;
    done
}

async fn api_of_main_leader(cluster: &Cluster) -> SocketAddr {
    let apis = cluster.http_addresses();
    let monitor = NodeMonitor::new(cluster);
    monitor.refresh().await;
    let leading = monitor.busiest_leader().map_or(0, |(index, _)| index);
    apis[leading]
}

fn plan(
    label: String,
    workload: Workload,
    load: &Load,
    targets: Vec<SocketAddr>,
    pids: Vec<u32>,
) -> Plan {
    let time = positive(load.seconds).unwrap_or_default();
    Plan {
        label,
        targets,
        workload,
        clients: 0,
        time,
        rate: load.rate,
        spread: load.spread.unwrap_or(1),
        pids,
        watchers: load.watchers,
    }
}

async fn run_all(plan: &Plan, load: &Load, default_clients: &[usize]) -> Result<(), Error> {
    let clients = if load.clients.is_empty() {
        default_clients
    } else {
        &load.clients[..]
    };
    let checks = [
        ("clients", clients.iter().all(|&count| count > 0)),
        ("seconds", !plan.time.is_zero()),
        (
            "rate",
            load.rate.is_none_or(|rate| rate > 0.0 && rate.is_finite()),
        ),
    ];
    if let Some((option, _)) = checks.into_iter().find(|(_, valid)| !valid) {
        return Err(Error::Option { option });
    }
    if !load.json {
        print_line(TABLE_HEAD);
    }
    for &clients in clients {
        let plan = Plan {
            clients,
            ..plan.clone()
        };
        let row: Row = on_one_thread(move || async move { load::run(&plan).await }).await?;
        print_row(&row, load.json);
    }
    Ok(())
}
