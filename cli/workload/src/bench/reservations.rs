//! `usher bench rush` and `usher bench local`: reservations, with a check that no seat is granted twice.
//!
//! The event has 70 sections of 1,000 seats. Each client reserves four random seats of one section, all or none, and
//! releases its oldest order once 5 % of the seats are held. Requests go to all nodes in turn, so two of three are
//! forwarded to the leader; `--entrypoints leader` sends them to the leader only, as etcd's benchmark can.
//!
//! At full load the read models fall behind. The rates do not wait for them, but CPU time is counted until they are
//! complete; `--json` prints the wait as `read_model_wait_ms`.

use std::net::SocketAddr;
use std::path::Path;

use ops::address::parse_address;

use super::harness::{Error, Program, Setup, positive, print};
use super::load::{self, Plan, Row, Workload};
use super::ring::{self, Ring};
use super::{attackers, scalper};
use crate::local_cluster::Cluster;
use crate::local_cluster::node_monitor::NodeMonitor;

#[derive(Clone, Debug, clap::Args)]
pub struct Rush {
    /// Requests of each client.
    #[arg(long, value_enum, default_value = "hold")]
    workload: Workload,
    /// HTTP APIs of the nodes, as http://IP:PORT. Clients are distributed over them.
    #[arg(long, required_unless_present_any = ["attackers", "scalper", "bot_addresses", "ring"], value_delimiter = ',', value_name = "URL", value_parser = parse_address)]
    target: Vec<SocketAddr>,
    /// Instead: sell an event in a temporary cluster, with this percentage of attackers and without any, and compare.
    #[arg(long, conflicts_with_all = ["target", "workload"], value_name = "PERCENT", value_parser = clap::value_parser!(u8).range(1..=90))]
    attackers: Option<u8>,
    /// Instead: sell events in a temporary cluster to a reseller with this number of accounts, and say what the rules
    /// leave of the profit.
    #[arg(long, conflicts_with_all = ["target", "workload", "attackers"], value_name = "ACCOUNTS", value_parser = clap::value_parser!(u16).range(5..=200))]
    scalper: Option<u16>,
    /// Instead: sell an event with verification at the turn, at which bots join with this number of addresses, and say
    /// what they gain.
    #[arg(long, conflicts_with_all = ["target", "workload", "attackers", "scalper"], value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=5_000))]
    bot_addresses: Option<u16>,
    /// Instead: draw the queues of events in a temporary cluster, at which a reseller has 200 email addresses of this
    /// kind, and print the share of each group of buyers. Fails if the reseller gets too much, or if honest buyers are
    /// harmed.
    #[arg(long, conflicts_with_all = ["target", "workload", "attackers", "scalper", "bot_addresses"], value_enum, value_name = "KIND")]
    ring: Option<Ring>,
    /// Number of draws over which `--ring` averages. With few draws, chance can exceed the bounds. Default: 20.
    #[arg(long, requires = "ring", conflicts_with_all = ["target", "attackers", "scalper", "bot_addresses"], value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=200))]
    draws: Option<u16>,
    /// Processes of the nodes, if they run on this machine, to measure their CPU time.
    #[arg(long, value_delimiter = ',', value_name = "PID")]
    pids: Vec<u32>,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    label: String,
    #[command(flatten)]
    load: Load,
}

#[derive(Clone, Debug, clap::Args)]
pub struct Local {
    /// Requests of each client.
    #[arg(long, value_enum, default_value = "hold")]
    workload: Workload,
    /// Number of nodes.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    nodes: u64,
    /// Number of shards.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=64))]
    shards: u16,
    /// Nodes to which clients send their requests.
    #[arg(long, value_enum, default_value = "all")]
    entrypoints: Entrypoints,
    #[command(flatten)]
    program: Program,
    /// Label of the rows in the output.
    #[arg(long, default_value = "usher")]
    label: String,
    #[command(flatten)]
    load: Load,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Entrypoints {
    /// All nodes in turn. Most requests are forwarded to another node, as behind a load balancer.
    All,
    /// Only the node that leads most groups. Most requests are not forwarded.
    Leader,
}

#[derive(Clone, Debug, clap::Args)]
struct Load {
    /// Number of concurrent clients. Several numbers, separated by commas, make several runs.
    #[arg(long, value_delimiter = ',', value_name = "COUNT")]
    clients: Vec<usize>,
    /// Duration of each run, after one second of warm-up.
    #[arg(long, default_value_t = 8.0)]
    seconds: f64,
    /// Start this number of orders per second, regardless of the responses (open loop).
    #[arg(long, value_name = "PER_SECOND")]
    rate: Option<f64>,
    /// Number of shards of the event. Default: 1.
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=64))]
    spread: Option<u16>,
    /// Number of organizers who watch the sale meanwhile. `--json` also prints how old their figures were.
    #[arg(long, default_value_t = 0, value_name = "COUNT")]
    watchers: usize,
    /// Print one JSON object per run instead of a table.
    #[arg(long)]
    json: bool,
}

pub async fn rush(options: Rush, dir: &Path) -> Result<(), Error> {
    if let Some(percent) = options.attackers {
        return attackers::run(percent, options.load.json, dir).await;
    }
    if let Some(count) = options.bot_addresses {
        return attackers::unverified::run(count.into(), options.load.json, dir).await;
    }
    if let Some(accounts) = options.scalper {
        return scalper::run(accounts, options.load.json, dir).await;
    }
    if let Some(kind) = options.ring {
        let draws = options.draws.unwrap_or(ring::DRAWS);
        return ring::run(kind, draws, options.load.json, dir).await;
    }
    let plan = Plan {
        label: options.label,
        workload: options.workload,
        read_models: if options.pids.is_empty() {
            Vec::new()
        } else {
            options.target.clone()
        },
        pids: options.pids,
        ..options.load.plan(options.target)?
    };
    options.load.run(plan, &[64]).await
}

pub async fn local(options: Local, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, options.nodes, options.shards).program(&options.program);
    let measured = setup.run(async |cluster| {
        let targets = match options.entrypoints {
            Entrypoints::All => cluster.http_addresses(),
            Entrypoints::Leader => vec![api_of_main_leader(cluster).await],
        };
        let plan = Plan {
            label: options.label,
            workload: options.workload,
            pids: cluster.node_pids(),
            read_models: cluster.http_addresses(),
            ..options.load.plan(targets)?
        };
        options.load.run(plan, &[16, 64, 256]).await
    });
    measured.await
}

async fn api_of_main_leader(cluster: &Cluster) -> SocketAddr {
    let apis = cluster.http_addresses();
    let monitor = NodeMonitor::new(cluster);
    monitor.refresh().await;
    let leading = monitor.busiest_leader().map_or(0, |(index, _)| index);
    apis[leading]
}

impl Load {
    /// Checks the options. The plan has no clients yet.
    fn plan(&self, targets: Vec<SocketAddr>) -> Result<Plan, Error> {
        if self.clients.contains(&0) {
            return Err(Error::NotPositive("clients"));
        }
        let time = positive(self.seconds)?;
        if !self.rate.is_none_or(|rate| rate > 0.0 && rate.is_finite()) {
            return Err(Error::NotPositive("rate"));
        }
        Ok(Plan {
            rate: self.rate,
            spread: self.spread.unwrap_or(1),
            watchers: self.watchers,
            ..Plan::holds(targets, 0, time)
        })
    }

    /// Runs the plan with each number of clients.
    async fn run(&self, mut plan: Plan, default_clients: &[usize]) -> Result<(), Error> {
        let counts = match &self.clients[..] {
            [] => default_clients,
            counts => counts,
        };
        Row::print_head(self.json);
        for &clients in counts {
            plan.clients = clients;
            print(self.json, &load::run(plan.clone()).await?);
        }
        Ok(())
    }
}
