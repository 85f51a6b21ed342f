//! A simulated machine: a disk, a clock, and a sequence of processes.

use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, OnceLock};

use axum::Router;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::routing::post;
use base::config::ChallengeMode;
use bytes::Bytes;
use catalogue::version::NEWEST;
use madsim::runtime::{Handle, NodeHandle};
use raft_node::Node;
use raft_node::entry_observer::{
    AppliedEntry, AppliedProposal, EntryObserver, ProposedEntry, RestoredState, StoredPromises,
};
use raft_node::health::Service;
use raft_node::machine::Machine as StateMachine;
use server::config::{Config, HealthLimits, LegalSettings, Payments, Peer, PerClient, RaftTiming, Role, Telemetry};
use server::providers::Providers;
use server::{Instruments, RunError, WrapMachine};
use test_disks::sim_disk::{CrashMode, SimDisk};
use tokio::sync::mpsc;

use super::corruptible_machine::CorruptibleMachine;
use super::crash_injector::{CrashInjector, CrashObserver};
use super::faults::Faults;
use super::move_crashes::MoveCrashes;
use super::passkeys::PUBLIC_URL;
use super::rolling_upgrade::EarlierNodes;
use super::supervisor::{Report, Reports};
use super::{PROPOSE, PROPOSE_WITHIN, RunningNode, first_shard_node, rolling_upgrade, run_process_tasks, serve};
use crate::earlier_release::EarlierMachine;
use crate::fault::FaultCounts;
use crate::feed_watch::FeedWatch;
use crate::gateway::{SimAccounts, WEBHOOK_SECRET};
use crate::mailbox::{Mailbox, SimMail};
use crate::phone_wallets::{self, Phones};
use crate::platform::{SimClock, SyncLatency, platform};
use crate::receiver::Receiver;
use crate::scenario::Scenario;

/// Id of the cluster.
pub const CLUSTER: u128 = 0x0190_b1a0_0000_7000_8000_0000_0000_0001;

/// State of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MachineState {
    /// Not started yet; it can join the cluster.
    Absent,
    /// Its process runs or is about to start.
    Up,
    /// Its process died.
    Down,
    /// It has left the cluster or was removed from it.
    Gone,
}

/// Why a machine is replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// A planned replacement.
    Replaced,
    /// Its disk was replaced by an empty one.
    Wiped,
    /// It refused to start because of damaged data.
    Damaged,
}

/// State that a machine shares with its process.
pub struct ProcessState {
    /// `None` until the process serves requests.
    pub running: Mutex<Option<RunningNode>>,
    pub state: Mutex<MachineState>,
    /// Number of started processes.
    pub starts: Mutex<u64>,
    /// The process panics at the next entry of this group.
    pub panics_at: Mutex<Option<u32>>,
    /// The group whose state machine applies this command with its next entry, although it is not in the log.
    pub stray_command: Mutex<Option<(u32, Bytes)>>,
    /// Whether a file on its disk was damaged.
    pub corrupted: Mutex<bool>,
    /// The newest cluster version that the process's release supports, from its next start on.
    pub supports: Mutex<u16>,
    /// From its next start on, the process has `--replace` and this id.
    pub replaces_as: Mutex<Option<u64>>,
    /// From its next start on, the process listens for its peers at this address.
    pub moved_to: Mutex<Option<SocketAddr>>,
    /// From its next start on, its `peers` include this machine, because the founders may all have left.
    pub contact: Mutex<Option<usize>>,
}

/// The environment of all machines.
#[derive(Clone)]
pub struct Environment {
    pub scenario: Arc<Scenario>,
    pub accounts: Arc<SimAccounts>,
    pub mailbox: Arc<Mailbox>,
    pub receiver: Arc<Receiver>,
    pub injector: Arc<CrashInjector>,
    pub fault_counts: Arc<FaultCounts>,
    pub faults: Arc<Faults>,
    pub earlier_nodes: Arc<EarlierNodes>,
    pub feeds: Arc<FeedWatch>,
    pub move_crashes: MoveCrashes,
    /// Receives the reasons why processes ended.
    pub reports: Reports,
}

impl Environment {
    pub fn providers(&self, node: usize) -> Providers {
        let reaches = |service| {
            let faults = self.faults.clone();
            Box::new(move || faults.change(|rates| !rates.no_way_out.contains(&(node, service))))
        };
        let cluster = uuid::Uuid::from_u128(CLUSTER).to_string();
        let accounts = self
            .accounts
            .connect(&self.scenario, cluster, node, reaches(Service::Payments));
        Providers {
            mail: Some(Arc::new(SimMail {
                mailbox: self.mailbox.clone(),
                is_reachable: reaches(Service::Mail),
            })),
            wallets: phone_wallets::keys(),
            pass_pushes: Some(Arc::new(Phones::new(self.scenario.entropy, node))),
            webhooks: Some(self.receiver.clone()),
            ..Providers::without_mail(accounts)
        }
    }
}

pub struct Machine {
    /// Index from 0.
    pub node: usize,
    pub disk: SimDisk,
    pub clock: Arc<SimClock>,
    /// Latency of its disk.
    pub sync_latency: Arc<SyncLatency>,
    pub process: Arc<ProcessState>,
    handle: OnceLock<NodeHandle>,
    environment: Environment,
}

pub fn address(node: usize, port: u16) -> SocketAddr {
    SocketAddr::new(ip(node), port)
}

pub fn ip(node: usize) -> IpAddr {
    IpAddr::from([10, 0, 0, node as u8 + 1])
}

impl Machine {
    /// A machine whose process has not been started.
    pub fn new(node: usize, environment: Environment) -> Self {
        let scenario = &environment.scenario;
        let at = |knob: &[i64]| knob.get(node).copied().unwrap_or(0);
        let process = ProcessState {
            running: Mutex::new(None),
            state: Mutex::new(MachineState::Absent),
            starts: Mutex::new(0),
            panics_at: Mutex::new(None),
            stray_command: Mutex::new(None),
            corrupted: Mutex::new(false),
            replaces_as: Mutex::new(None),
            moved_to: Mutex::new(None),
            contact: Mutex::new(None),
            supports: Mutex::new(rolling_upgrade::at_first(scenario, node)),
        };
        Self {
            node,
            disk: SimDisk::new(scenario.entropy ^ (node as u64 + 1)),
            clock: Arc::new(SimClock::new(at(&scenario.skew_ms), at(&scenario.drift_ppm))),
            sync_latency: Arc::new(SyncLatency::new(scenario, node, environment.fault_counts.clone())),
            process: Arc::new(process),
            handle: OnceLock::new(),
            environment,
        }
    }

    /// The madsim node; `None` before the first start.
    pub fn handle(&self) -> Option<&NodeHandle> {
        self.handle.get()
    }

    /// Starts its process.
    pub fn start(&self) {
        self.process.set_state(MachineState::Up);
        if let Some(handle) = self.handle.get() {
            Handle::current().restart(handle.id());
            return;
        }
        let (environment, process) = (self.environment.clone(), self.process.clone());
        let (node, disk) = (self.node, self.disk.clone());
        let (clock, sync_latency) = (self.clock.clone(), self.sync_latency.clone());
        let handle = Handle::current()
            .create_node()
            .name(format!("node-{}", node + 1))
            .ip(ip(node))
            .restart_on_panic_matching(PLANNED_PANIC)
            .init(move || {
                // The process has panicked, so no other task has recorded its end.
                disk.crash(CrashMode::KeepAll);
                let wanted = process.state() != MachineState::Gone;
                let number = if wanted { process.begin() } else { 0 };
                let scenario = &environment.scenario;
                let platform = platform(scenario, node, number, disk.mount(), &clock, &sync_latency);
                let living = live(node, number, platform, process.clone(), environment.clone());
                async move {
                    if wanted {
                        living.await;
                    }
                }
            })
            .build();
        let fresh = self.handle.set(handle).is_ok();
        assert!(fresh, "a machine is switched on once");
    }

    /// Kills its process. `mode` determines what the disk keeps.
    pub fn stop(&self, mode: CrashMode) {
        let lost = self.disk.crash(mode);
        let fault_counts = &self.environment.fault_counts;
        fault_counts.count_many("16 an unsynced write is lost", (lost.operations - lost.torn) as u64);
        fault_counts.count_many("17 a write is torn", lost.torn as u64);
        *self.process.running.lock().expect(POISONED) = None;
        if let Some(handle) = self.handle.get() {
            Handle::current().kill(handle.id());
        }
    }
}

const POISONED: &str = "no holder of the lock panics";
const PLANNED_PANIC: &str = "a task panics, as planned";

impl ProcessState {
    pub fn state(&self) -> MachineState {
        *self.state.lock().expect(POISONED)
    }

    pub fn set_state(&self, state: MachineState) {
        *self.state.lock().expect(POISONED) = state;
    }

    fn begin(&self) -> u64 {
        *self.running.lock().expect(POISONED) = None;
        *self.panics_at.lock().expect(POISONED) = None;
        self.set_state(MachineState::Up);
        let mut starts = self.starts.lock().expect(POISONED);
        *starts += 1;
        *starts
    }
}

/// Runs a process until it fails or is killed.
async fn live(
    node: usize,
    number: u64,
    platform: raft_node::platform::Platform,
    process: Arc<ProcessState>,
    environment: Environment,
) {
    let report = |reported| {
        // The supervisor outlives every node.
        let _ = environment.reports.send((node, number, reported));
    };
    let supports = *process.supports.lock().expect(POISONED);
    let is_earlier = supports < NEWEST;
    environment.earlier_nodes.record(is_earlier);
    let entry_observer: Arc<dyn EntryObserver> = Arc::new(ProcessObserver {
        node,
        crashes: CrashObserver {
            node,
            injector: environment.injector.clone(),
        },
        process: process.clone(),
        fault_counts: environment.fault_counts.clone(),
        feeds: environment.feeds.clone(),
        move_crashes: environment.move_crashes.clone(),
    });
    let (knobs, move_crashes) = (environment.scenario.clone(), environment.move_crashes.clone());
    let mut instruments = Instruments {
        faults: Some(environment.faults.clone()),
        entry_observer: Some(entry_observer),
        tune: Some(Arc::new(move |config, storage| {
            config.keep_log_entries = knobs.keep_entries.min(config.snapshot_every_entries);
            config.log_bytes_max = knobs.log_kib_max << 10;
            config.batch_commands_max = knobs.batch_max;
            config.queue_commands_max = knobs.queue_max;
            config.command_bytes_max = knobs.command_bytes_max;
            config.proposals_in_flight = knobs.in_flight;
            config.proposal_spacing_ms = knobs.entry_spacing_ms;
            config.feed.segment_bytes = knobs.feed_segment_kib << 10;
            storage.segment_bytes = knobs.segment_kib << 10;
            storage.segments_before_rewrite = knobs.segments_before_rewrite;
        })),
        supports: Some(supports),
        step_observer: Some(Arc::new(move |step| move_crashes.before(node, step))),
        machines: Some(wrap_machines(is_earlier, process.clone())),
    };
    let mut config = config(&environment.scenario, node);
    if let Some(contact) = *process.contact.lock().expect(POISONED)
        && contact >= environment.scenario.nodes
    {
        config.peers.push(Peer {
            id: contact as u64 + 1,
            addr: address(contact, 8090).to_string(),
        });
    }
    if let Some(address) = *process.moved_to.lock().expect(POISONED) {
        config.peer = address;
        let own = config.peers.iter_mut().find(|it| it.id == config.node_id);
        own.expect("a node is among its peers").addr = address.to_string();
    }
    if let Some(id) = *process.replaces_as.lock().expect(POISONED) {
        config.set_id(id);
        config.replace = true;
        // The observers know each machine under one id, with one history.
        instruments.entry_observer = None;
    }
    let (id, replaces, disk) = (config.node_id, config.replace, platform.disk.clone());
    let server = match server::run_with(config, platform, environment.providers(node), instruments).await {
        Ok(server) => server,
        Err(error) => {
            let reported = match &error {
                RunError::Start(start) if start.refuses_data() => Report::Refuses(error.to_string()),
                _ => Report::Failed(error.to_string()),
            };
            report(reported);
            return std::future::pending().await;
        }
    };
    environment.feeds.started(node, server.node());
    let (inbox, calls) = mpsc::channel(1_024);
    let (process_tasks, queue) = mpsc::unbounded_channel();
    tokio::spawn(run_process_tasks(queue));
    *process.running.lock().expect(POISONED) = Some(RunningNode {
        id,
        inbox,
        process_tasks,
        node: server.node().clone(),
        replicas: server.replicas().clone(),
    });
    let admin = server.admin_router();
    let bare = command_router(server.node().clone());
    let public = server.router();
    server.serve_forwarded(public.clone());
    let router = public.merge(admin_only(admin)).merge(bare);
    let serving = serve(router, calls, environment.faults.clone());
    let failing = server.node().failed();
    tokio::select! {
        biased;
        // The replica of an added shard is opened, and can be refused, after the start.
        failure = failing => report(if failure.refuses_data {
            Report::Refuses(failure.reason)
        } else {
            Report::Failed(failure.reason)
        }),
        error = server.unregistered(), if replaces => {
            if let RunError::NewId(id) = error {
                server.node().shutdown().await;
                raft_node::storage::assign_id(&*disk, id).await.expect("the disk has no faults");
                *process.replaces_as.lock().expect(POISONED) = Some(id);
            }
            report(Report::Failed(error.to_string()));
        }
        () = serving => {}
    }
    std::future::pending().await
}

fn wrap_machines(is_earlier: bool, process: Arc<ProcessState>) -> WrapMachine {
    Arc::new(move |group, machine| -> Box<dyn StateMachine> {
        if is_earlier {
            Box::new(EarlierMachine { group, machine })
        } else {
            Box::new(CorruptibleMachine {
                process: process.clone(),
                group,
                machine,
            })
        }
    })
}

pub fn config(scenario: &Scenario, node: usize) -> Config {
    let mut members: Vec<usize> = (0..scenario.nodes).collect();
    if node >= scenario.nodes {
        members.push(node);
    }
    Config {
        texts_dir: None,
        cluster_id: uuid::Uuid::from_u128(CLUSTER),
        role: if node >= first_shard_node(scenario) {
            Role::Shard
        } else {
            Role::Core
        },
        lineage: None,
        node_id: node as u64 + 1,
        data_dir: "data".into(),
        http: address(node, 8080),
        peer: address(node, 8090),
        admin: address(node, 8091),
        admin_names: Vec::new(),
        trusted_proxies: None,
        allowed_origins: Vec::new(),
        public_metrics: false,
        outgoing_proxy: false,
        challenge: ChallengeMode::Off,
        human_check: None,
        beacon_urls: Vec::new(),
        public_url: Some(PUBLIC_URL.to_owned()),
        shop_name: "Tickets".to_owned(),
        legal: LegalSettings::default(),
        https: None,
        acme: None,
        mail: None,
        oidc: Vec::new(),
        domains: super::domains::settings(),
        apple_wallet: None,
        google_wallet: None,
        feed: Default::default(),
        retention: Default::default(),
        archive: Default::default(),
        scrub: Default::default(),
        mail_domains: Default::default(),
        backup: Default::default(),
        listener: Default::default(),
        webhooks: Default::default(),
        shards: scenario.shards,
        peers: members
            .into_iter()
            .map(|node| Peer {
                id: node as u64 + 1,
                addr: address(node, 8090).to_string(),
            })
            .collect(),
        zone: String::new(),
        join: node >= scenario.nodes,
        bootstrap: scenario.bootstraps() && node < scenario.nodes,
        replace: false,
        host_name: None,
        secret: None,
        dev: true,
        insecure: false,
        payments: Payments {
            calls_max: scenario.payment_calls_max,
            ..Payments::sandbox("http://provider".to_owned(), WEBHOOK_SECRET)
        },
        health: HealthLimits {
            clock_lead_max_ms: scenario.clock_lead_max_ms,
            ..HealthLimits::default()
        },
        clients: PerClient {
            person_per_second: 1_000_000,
            program_per_second: Some(1_000_000),
            ..PerClient::default()
        },
        telemetry: Telemetry::default(),
        tls: None,
        raft: RaftTiming {
            heartbeat_ms: scenario.heartbeat_ms,
            election_min_ms: 4 * scenario.heartbeat_ms,
            election_max_ms: 8 * scenario.heartbeat_ms,
            snapshot_every_entries: scenario.snapshot_every,
            check_every_s: 10,
        },
    }
}

/// Operators' routes that the public API does not have.
fn admin_only(admin: Router) -> Router {
    Router::new().nest_service("/operator", admin)
}

/// A router that proposes a command and does nothing else.
fn command_router(node: Arc<Node>) -> Router {
    let propose = move |Path(shard): Path<u32>, command: Bytes| async move {
        let proposed = node.client().propose(shard, command, PROPOSE_WITHIN).await;
        match proposed {
            Ok(committed) => Ok(committed.outcome),
            Err(error) => Err((StatusCode::SERVICE_UNAVAILABLE, error.to_string())),
        }
    };
    Router::new().route(&format!("{PROPOSE}/{{shard}}"), post(propose))
}

/// A process's entry observer, with its planned panic.
struct ProcessObserver {
    node: usize,
    crashes: CrashObserver,
    process: Arc<ProcessState>,
    fault_counts: Arc<FaultCounts>,
    feeds: Arc<FeedWatch>,
    move_crashes: MoveCrashes,
}

impl EntryObserver for ProcessObserver {
    fn proposed(&self, proposal: ProposedEntry<'_>) {
        self.crashes.proposed(proposal);
    }

    fn applied(&self, applied: AppliedProposal<'_>) {
        let planned = {
            let mut panics_at = self.process.panics_at.lock().expect(POISONED);
            panics_at.take_if(|group| *group == applied.group)
        };
        if planned.is_some() && self.process.state() == MachineState::Up {
            self.fault_counts.count("6 a task panics");
            *self.process.running.lock().expect(POISONED) = None;
            self.process.set_state(MachineState::Down);
            panic!("{PLANNED_PANIC}: node {}", self.node + 1);
        }
        self.crashes.applied(applied);
    }

    fn replicated(&self, replication: AppliedEntry<'_>) {
        self.feeds.applied(self.node, replication.group, replication.index);
        self.crashes.replicated(replication);
    }

    fn restored(&self, restoration: RestoredState<'_>) {
        self.feeds.restored(self.node, restoration.group, restoration.index);
        self.crashes.restored(restoration);
    }

    fn elected(&self, group: u32, term: u64) {
        self.crashes.elected(group, term);
    }

    fn quarantined(&self, group: u32, checkpoint: u64) {
        let log = &self.crashes.injector.log;
        log.quarantined(self.node, group, checkpoint);
    }

    fn opening(&self, group: u32, stored: StoredPromises) {
        self.crashes.injector.log.opening(self.node, group, stored);
        self.move_crashes.at(self.node, "36 a crash while a replica is opened");
    }

    fn closed(&self, group: u32, stored: StoredPromises) {
        self.crashes.injector.log.closed(self.node, group, stored);
        self.move_crashes.at(self.node, "36 a crash after a replica was closed");
    }
}
