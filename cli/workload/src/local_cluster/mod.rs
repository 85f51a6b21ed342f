//! A cluster of child processes on this machine: the nodes and a sandbox payment provider, each with its own
//! files. All of them exit with this process.

mod config_files;
mod error;
pub mod members;
mod node;
pub mod node_monitor;
pub mod ports;
mod provider;
pub mod stall;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Child;
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use http_client::{Connection, Request};
use ledger::payments::DEFAULT_ACCOUNT;
use ops::entropy::{random_hex, random_uuid};
use server::config::{ChallengeMode, RaftTiming, Role};

pub use self::config_files::IMPRINT;
pub use self::error::Error;
pub use self::members::Roles;
pub use self::node::{Node, NodeInfo};
use self::ports::{assign_port, free_address};
pub use self::provider::ProviderProcess;

/// The account of [`Cluster::second_provider`].
const SECOND_ACCOUNT: &str = "second";
const START_TIMEOUT: Duration = Duration::from_secs(60);
const INIT_TIMEOUT: Duration = Duration::from_secs(20);
const PROBE_TIMEOUT: Duration = Duration::from_secs(2);
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub struct Plan {
    pub nodes: u64,
    pub shards: u16,
    /// Directory for configuration, data and logs of all processes.
    pub dir: PathBuf,
    /// HTTP port of the first node. Another one is chosen if it is in use.
    pub first_port: Option<u16>,
    pub limits: RequestLimits,
    /// Whether the nodes send the webhooks of organizers. They allow receivers on loopback.
    pub sends_webhooks: bool,
    /// Whether a second payment provider takes over while the first one is unreachable.
    pub has_second_provider: bool,
}

/// Settings of the nodes that limit buyers.
#[derive(Clone, Copy, Debug)]
pub struct RequestLimits {
    /// Reading requests per second of one person.
    pub person_per_second: u32,
    pub challenge: ChallengeMode,
    /// Whether clients report their addresses with `X-Forwarded-For`, as behind a proxy.
    pub is_behind_proxy: bool,
}

impl RequestLimits {
    /// Simulated buyers of a load generator send more requests than people.
    pub const LOAD: Self = Self {
        person_per_second: 1_000_000,
        challenge: ChallengeMode::Off,
        is_behind_proxy: false,
    };
    /// As in production.
    pub const PEOPLE: Self = Self {
        person_per_second: 20,
        challenge: ChallengeMode::Auto,
        is_behind_proxy: true,
    };
    /// As in production, while many people join: each of them has to solve a challenge, which is an easy one.
    pub const JOINING: Self = Self {
        challenge: ChallengeMode::Trivial,
        is_behind_proxy: false,
        ..Self::PEOPLE
    };
    /// As in production, but all people can sign in and join from one address without a challenge.
    pub const SIGNING_IN: Self = Self {
        challenge: ChallengeMode::Off,
        ..Self::JOINING
    };
}

impl Plan {
    /// A cluster at free ports.
    pub fn new(nodes: u64, shards: u16, dir: impl Into<PathBuf>) -> Self {
        Self {
            nodes,
            shards,
            dir: dir.into(),
            first_port: None,
            limits: RequestLimits::LOAD,
            sends_webhooks: false,
            has_second_provider: false,
        }
    }
}

/// Whether a cluster was started in this directory before.
pub fn exists_in(dir: &Path) -> bool {
    Node::config_file(dir, 1).exists()
}

/// The processes of a cluster. They are killed when it is dropped.
#[derive(Debug)]
pub struct Cluster {
    /// Sorted by id, including nodes that have left the cluster.
    pub nodes: Vec<Node>,
    pub provider: ProviderProcess,
    pub second_provider: Option<ProviderProcess>,
    /// `None` for the defaults.
    pub raft: Option<RaftTiming>,
    sends_webhooks: bool,
    /// The `usher` that nodes run unless [`Node::program`] is set.
    program: PathBuf,
    webhook_secret: String,
    shards: u16,
    limits: RequestLimits,
    id: uuid::Uuid,
    dir: PathBuf,
    worker_threads_per_node: usize,
}

impl Cluster {
    /// Starts a cluster that runs this program, and waits until every node is ready.
    pub async fn start(plan: &Plan) -> Result<Self, Error> {
        Self::start_program(plan, this_program()?).await
    }

    /// Starts the single node that an earlier process has left in the plan's directory, with its data and payments. The
    /// node keeps its peer and admin ports if they are free.
    pub fn resume<'a>(plan: &'a Plan) -> BoxFuture<'a, Result<Self, Error>> {
        Box::pin(async move {
            let stored = config_files::Stored::read(plan)?;
            let [peer, admin] = [stored.peer, stored.admin].map(|address| {
                let is_requested = plan.first_port == Some(address.port());
                assign_port(address.port()).filter(|_| !is_requested)
            });
            let mut cluster = Self::prepare(plan, this_program()?)?;
            cluster.id = stored.cluster_id;
            let node = &mut cluster.nodes[0];
            node.peer = peer.unwrap_or(node.peer);
            node.advertised_peer = node.peer;
            node.admin = admin.unwrap_or(node.admin);
            cluster.start_all().await
        })
    }

    /// Starts a cluster that runs the `usher` at `program`, for callers that are another program.
    pub fn start_program<'a>(plan: &'a Plan, program: PathBuf) -> BoxFuture<'a, Result<Self, Error>> {
        Box::pin(async move { Self::prepare(plan, program)?.start_all().await })
    }

    /// Starts a cluster whose nodes run another release of `usher` until [`Node::program`] is reset.
    pub fn start_release<'a>(plan: &'a Plan, release: &'a Path) -> BoxFuture<'a, Result<Self, Error>> {
        Self::start_adapted(plan, |node| node.program = Some(release.to_owned()))
    }

    /// Starts a cluster after `adapt` has changed each node.
    pub fn start_adapted<'a>(
        plan: &'a Plan,
        adapt: impl Fn(&mut Node) + Send + 'a,
    ) -> BoxFuture<'a, Result<Self, Error>> {
        Box::pin(async move {
            let mut cluster = Self::prepare(plan, this_program()?)?;
            cluster.nodes.iter_mut().for_each(adapt);
            cluster.start_all().await
        })
    }

    async fn start_all(mut self) -> Result<Self, Error> {
        self.write_configs()?;
        for index in 0..self.nodes.len() {
            self.start_node(index)?;
        }
        self.initialize().await?;
        Ok(self)
    }

    /// Chooses ports and starts the payment provider. The caller then writes the configurations, starts the
    /// nodes and [initializes](Self::initialize) the cluster.
    pub fn prepare(plan: &Plan, program: PathBuf) -> Result<Self, Error> {
        std::fs::create_dir_all(&plan.dir).map_err(|source| Error::File {
            path: plan.dir.clone(),
            source,
        })?;
        let mut requested = plan.first_port.and_then(assign_port);
        let mut free = || {
            let address = requested.take().or_else(free_address);
            address.ok_or(Error::NoPort)
        };
        let mut nodes = Vec::new();
        for id in 1..=plan.nodes {
            nodes.push(Node::new(&plan.dir, id, free()?, free()?, free()?));
        }
        let webhook_secret = format!("whsec_{}", random_hex(16));
        let start = |account| ProviderProcess::start(&program, plan, &nodes, account, &webhook_secret);
        let provider = start(DEFAULT_ACCOUNT)?;
        let second_provider = plan.has_second_provider.then(|| start(SECOND_ACCOUNT)).transpose()?;
        // The nodes share the cores of this machine.
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Ok(Self {
            worker_threads_per_node: (cores / nodes.len().max(1)).max(1),
            nodes,
            provider,
            second_provider,
            raft: None,
            sends_webhooks: plan.sends_webhooks,
            program,
            webhook_secret,
            shards: plan.shards,
            limits: plan.limits,
            id: random_uuid(),
            dir: plan.dir.clone(),
        })
    }

    /// Writes the configuration of each node. All of them are initial members.
    pub fn write_configs(&self) -> Result<(), Error> {
        let write = |node| config_files::write(self, node, self.nodes.iter());
        self.nodes.iter().try_for_each(write)
    }

    /// Initializes the cluster once every node is alive, and waits until every node is ready.
    pub fn initialize<'a>(&'a mut self) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            for index in 0..self.nodes.len() {
                self.await_probe(index, "/livez", "alive", START_TIMEOUT).await?;
            }
            let start = Instant::now();
            let node = &self.nodes[0];
            while let Err(last) = call(node.admin, "POST", "/admin/init", "", INIT_TIMEOUT).await {
                if start.elapsed() > START_TIMEOUT {
                    return Err(Error::Timeout {
                        what: node.name(),
                        wanted: "initialized",
                        seconds: START_TIMEOUT.as_secs(),
                        last,
                    });
                }
                tokio::time::sleep(Duration::from_millis(200)).await;
            }
            self.await_all_ready(START_TIMEOUT).await
        })
    }

    /// Starts a node that is down.
    pub fn start_node(&mut self, index: usize) -> Result<(), Error> {
        self.start_node_with(index, &[])
    }

    /// Starts a node that is down, with further arguments for `usher start`.
    pub fn start_node_with(&mut self, index: usize, arguments: &[String]) -> Result<(), Error> {
        self.nodes[index].spawn(&self.program, self.worker_threads_per_node, arguments)
    }

    /// Starts a node that is down, and waits until it is ready.
    pub async fn restart_node(&mut self, index: usize, timeout: Duration) -> Result<(), Error> {
        self.start_node(index)?;
        self.await_probe(index, "/readyz", "ready again", timeout).await
    }

    /// Kills a node with SIGKILL and waits until it has exited.
    pub fn kill_node(&mut self, index: usize) {
        self.kill_nodes(&[index]);
    }

    /// Kills nodes with SIGKILL, as simultaneously as possible, and waits until they have exited.
    pub fn kill_nodes(&mut self, indexes: &[usize]) {
        let children = indexes.iter().filter_map(|&index| self.nodes[index].child.take());
        let mut children: Vec<Child> = children.collect();
        for child in &mut children {
            // This fails if the process has already exited.
            let _ = child.kill();
        }
        for mut child in children {
            let _ = child.wait();
        }
    }

    /// Waits until `/readyz` of every node answers 200.
    pub fn await_all_ready<'a>(&'a mut self, timeout: Duration) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(async move {
            for index in self.remaining() {
                self.await_probe(index, "/readyz", "ready", timeout).await?;
            }
            Ok(())
        })
    }

    /// Waits until a health endpoint of a node answers 200.
    ///
    /// # Errors
    /// [`Error::Exited`] as soon as the node's process has exited, [`Error::Timeout`] otherwise. `wanted`
    /// names the awaited state in the message.
    pub async fn await_probe(
        &mut self,
        index: usize,
        path: &str,
        wanted: &'static str,
        timeout: Duration,
    ) -> Result<(), Error> {
        let start = Instant::now();
        let node = &mut self.nodes[index];
        loop {
            node.check_running()?;
            let Err(last) = call(node.http, "GET", path, "", PROBE_TIMEOUT).await else {
                return Ok(());
            };
            if start.elapsed() > timeout {
                return Err(Error::Timeout {
                    what: node.name(),
                    wanted,
                    seconds: timeout.as_secs(),
                    last,
                });
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Fails if a node exited although it was not stopped.
    pub fn check_running(&mut self) -> Result<(), Error> {
        self.nodes.iter_mut().try_for_each(Node::check_running)
    }

    /// The provider of the default account first.
    pub fn providers(&self) -> impl Iterator<Item = &ProviderProcess> {
        std::iter::once(&self.provider).chain(&self.second_provider)
    }

    /// Admin addresses of the members.
    pub fn admin_addresses(&self) -> Vec<SocketAddr> {
        self.members().map(|node| node.admin).collect()
    }

    /// The addresses to which a load balancer sends requests: those of the fronts, or without fronts those of the core
    /// nodes.
    pub fn http_addresses(&self) -> Vec<SocketAddr> {
        let role = match self.with_role(Role::Front).next() {
            Some(_) => Role::Front,
            None => Role::Core,
        };
        self.with_role(role).map(|node| node.http).collect()
    }

    pub fn shards(&self) -> u16 {
        self.shards
    }

    /// Core nodes and shard nodes that have not left the cluster.
    pub fn members(&self) -> impl Iterator<Item = &Node> {
        let nodes = self.nodes.iter();
        nodes.filter(|node| !node.removed && node.role != Role::Front)
    }

    /// Nodes with this role that have not left the cluster.
    pub fn with_role(&self, role: Role) -> impl Iterator<Item = &Node> {
        let nodes = self.nodes.iter();
        nodes.filter(move |node| !node.removed && node.role == role)
    }

    /// Indexes of the nodes that have not left the cluster.
    pub fn remaining(&self) -> Vec<usize> {
        let indexes = 0..self.nodes.len();
        indexes.filter(|&it| !self.nodes[it].removed).collect()
    }

    /// Process ids of the running nodes.
    pub fn node_pids(&self) -> Vec<u32> {
        self.nodes.iter().filter_map(Node::pid).collect()
    }

    pub fn node_infos(&self) -> Vec<NodeInfo> {
        let remaining = self.nodes.iter().filter(|node| !node.removed);
        remaining.map(Node::info).collect()
    }

    /// Stops all nodes gracefully. Those that still run after ten seconds are killed.
    pub async fn stop(mut self) {
        for node in &mut self.nodes {
            drop(node.child.as_mut().and_then(|child| child.stdin.take()));
        }
        let start = Instant::now();
        let stopped = |node: &mut Node| match &mut node.child {
            Some(child) => !matches!(child.try_wait(), Ok(None)),
            None => true,
        };
        while start.elapsed() < STOP_TIMEOUT && !self.nodes.iter_mut().all(stopped) {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let children = self.nodes.iter_mut().filter_map(|node| node.child.as_mut());
        for child in children {
            // This fails if the process has already exited.
            let _ = child.kill();
            let _ = child.wait();
        }
        let providers = std::iter::once(&mut self.provider).chain(&mut self.second_provider);
        providers.for_each(ProviderProcess::kill);
    }
}

fn this_program() -> Result<PathBuf, Error> {
    std::env::current_exe().map_err(|source| Error::Spawn {
        what: "this program".to_owned(),
        source,
    })
}

/// Sends one request, which must be answered with a 2xx status. The error is the status and the body of
/// another answer, or the reason why there is none.
pub(crate) async fn call(
    address: SocketAddr,
    method: &str,
    path: &str,
    body: &str,
    timeout: Duration,
) -> Result<(), String> {
    let request = Request {
        method,
        ..Request::post(path, body.as_bytes())
    };
    let mut connection = Connection::new(address);
    match connection.call(&request, timeout).await {
        Ok(reply) if (200..300).contains(&reply.status) => Ok(()),
        Ok(reply) => {
            let body = String::from_utf8_lossy(reply.body);
            Err(format!("{} {body}", reply.status))
        }
        Err(error) => Err(error.to_string()),
    }
}
