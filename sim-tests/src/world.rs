//! Nodes that run `server::run`, each on a simulated machine that can be killed, disconnected and restarted.
//! Requests reach a node's axum router through a channel.
//!
//! There are more machines than members; spare ones replace members whose disk was wiped or damaged. At most a
//! minority of members may lose durable data, including those that are being replaced, because no promise could
//! hold otherwise.

pub mod accounts;
mod adyen_webhooks;
pub mod archivist;
pub mod backups;
mod captures;
pub mod connectivity;
pub mod corrupted_state;
mod corruptible_machine;
pub mod crash_injector;
mod domains;
pub mod drills;
pub mod faults;
pub mod formation;
pub mod fronts;
pub mod groups;
pub mod lost_shard;
pub mod machine;
mod move_crashes;
mod news;
pub mod operator;
mod passing_on;
mod passkeys;
pub mod phases;
pub mod providers;
pub mod refused_addresses;
pub mod reminders;
mod repeated_mails;
pub mod rolling_upgrade;
pub mod route_calls;
pub mod scale_out;
pub mod supervisor;
pub mod unverified;
pub mod webhooks;

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use api::clients::Peer;
use axum::Router;
use bytes::Bytes;
use futures::future::{BoxFuture, join_all};
use http::Request;
use http_body_util::{BodyExt, Full};
use ledger::{BuyerId, Command, OrderId};
use madsim::runtime::Handle;
use raft_node::Node;
use raft_node::platform::Clock;
use server::machines::Replicas;
use test_disks::sim_disk::{self, CrashMode, SimDisk};
use tokio::sync::{mpsc, oneshot};
use tower::ServiceExt;

use self::connectivity::{Connectivity, Link};
use self::crash_injector::CrashInjector;
use self::faults::{Faults, Rates};
use self::fronts::FrontMachine;
use self::machine::{Environment, Machine, MachineState, Why};
use self::move_crashes::MoveCrashes;
use self::rolling_upgrade::EarlierNodes;
use self::route_calls::RouteCalls;
use self::supervisor::{Replacement, Supervisor};
use crate::checker::Violation;
use crate::endpoint::{Answer, Endpoint};
use crate::fault::{Corruption, FaultCounts, FileKind};
use crate::feed_watch::FeedWatch;
use crate::gateway::SimAccounts;
use crate::history::History;
use crate::mailbox::Mailbox;
use crate::platform::{elapsed, world_now_ms};
use crate::receiver::Receiver;
use crate::scenario::Scenario;
use crate::seed::Stream;

const PROPOSE_WITHIN: Duration = Duration::from_secs(3);
/// Spare machines.
const SPARE_MACHINES: usize = 2;
/// How long a client waits for an answer.
const TIMEOUT: Duration = Duration::from_secs(15);

/// Path under which a node accepts an encoded command: `PROPOSE/shard`.
pub const PROPOSE: &str = "/simulator/propose";

/// The index of the first shard node. The machines before it are core nodes and their spares, and fronts follow the
/// shard nodes.
pub fn first_shard_node(scenario: &Scenario) -> usize {
    scenario.nodes + SPARE_MACHINES
}

/// A request to a node, and the channel for its answer.
pub type Call = (Request<Full<Bytes>>, oneshot::Sender<Answer>);

/// Work that a node's process carries out.
pub type ProcessTask = BoxFuture<'static, ()>;

/// A running node.
#[derive(Clone)]
pub struct RunningNode {
    /// Its node id.
    pub id: u64,
    /// Requests to its HTTP API.
    pub inbox: mpsc::Sender<Call>,
    /// Work for its process, see [`RunningNode::run_inside`].
    pub process_tasks: mpsc::UnboundedSender<ProcessTask>,
    pub node: Arc<Node>,
    pub replicas: Arc<Replicas>,
}

const TASK_WITHIN: Duration = Duration::from_secs(25);

impl RunningNode {
    /// Runs `task` inside the node's process and waits for its result; `None` if the process dies or takes too
    /// long. Everything that opens connections has to run inside the process: madsim attributes connections that
    /// are opened outside to a machine without a network, and the node would keep them.
    pub async fn run_inside<R: Send + 'static>(&self, task: impl Future<Output = R> + Send + 'static) -> Option<R> {
        let (done, result) = oneshot::channel();
        let task = async move {
            // The caller may have given up.
            let _ = done.send(task.await);
        };
        self.process_tasks.send(Box::pin(task)).ok()?;
        let result = tokio::time::timeout(TASK_WITHIN, result);
        result.await.ok()?.ok()
    }
}

/// The cluster and its environment.
pub struct World {
    pub scenario: Arc<Scenario>,
    pub accounts: Arc<SimAccounts>,
    pub mailbox: Arc<Mailbox>,
    pub receiver: Arc<Receiver>,
    /// People who got a ticket by mail, with their orders.
    pub ticket_holders: Mutex<Vec<(String, OrderId)>>,
    /// How many mails about an order there must be at least, after its buyer has asked for another one.
    pub mails_promised: Mutex<BTreeMap<OrderId, usize>>,
    /// The addresses of the people who may have registered for a ballot.
    ballot_entrants: Mutex<BTreeMap<BuyerId, String>>,
    /// Orders of the events that are archived during the run.
    archivable_orders: Mutex<BTreeSet<OrderId>>,
    /// Injects crashes between the steps of orders.
    pub injector: Arc<CrashInjector>,
    /// Counts injected faults.
    pub fault_counts: Arc<FaultCounts>,
    pub route_calls: RouteCalls,
    pub feeds: Arc<FeedWatch>,
    /// Connectivity between nodes.
    pub connectivity: Connectivity,
    /// Lost frames and answers.
    pub faults: Arc<Faults>,
    machines: Vec<Machine>,
    fronts: Vec<FrontMachine>,
    /// The core nodes.
    members: Mutex<BTreeSet<usize>>,
    shard_nodes: Mutex<BTreeSet<usize>>,
    has_faults: AtomicBool,
    is_healed: AtomicBool,
    /// Members that have lost durable data or are being replaced.
    damaged: Mutex<BTreeSet<usize>>,
    replacements: mpsc::UnboundedSender<Replacement>,
    /// Replacements in progress.
    replacements_left: Mutex<usize>,
    reported_violations: Mutex<Vec<Violation>>,
    random: Stream,
}

impl World {
    /// Starts all nodes. The cluster is not initialized yet.
    pub fn new(scenario: Scenario, injector: Arc<CrashInjector>, history: Arc<History>) -> Arc<Self> {
        let scenario = Arc::new(scenario);
        let fault_counts = Arc::new(FaultCounts::default());
        let (accounts, start_providers) = providers::create(&scenario, &fault_counts);
        let mailbox = Mailbox::new(&scenario);
        let receiver = Arc::new(Receiver::new(scenario.entropy));
        let rates = Rates {
            any_percent: scenario.frame_fault_percent,
            lost_reply_percent: scenario.lost_reply_percent,
            ..Rates::default()
        };
        let frames = Stream::new(scenario.entropy, "frames");
        let faults = Faults::new(rates, frames, fault_counts.clone());
        let (reports, reported) = mpsc::unbounded_channel();
        let (replacements, queue) = mpsc::unbounded_channel();
        let feeds = Arc::new(FeedWatch::default());
        let (move_crashes, move_steps) = MoveCrashes::new();
        let environment = Environment {
            move_crashes,
            scenario: scenario.clone(),
            accounts: accounts.clone(),
            mailbox: mailbox.clone(),
            receiver: receiver.clone(),
            injector: injector.clone(),
            fault_counts: fault_counts.clone(),
            faults: faults.clone(),
            earlier_nodes: EarlierNodes::observe(),
            feeds: feeds.clone(),
            reports,
        };
        let first_front = first_shard_node(&scenario) + scenario.shard_nodes;
        let fronts = (first_front..first_front + scenario.fronts)
            .map(|node| FrontMachine::start(node, environment.clone()))
            .collect();
        let machines = (0..first_front)
            .map(|node| Machine::new(node, environment.clone()))
            .collect();
        let world = Arc::new(Self {
            random: Stream::new(scenario.entropy, "world"),
            members: Mutex::new((0..scenario.nodes).collect()),
            scenario,
            accounts,
            mailbox,
            receiver,
            ticket_holders: Mutex::default(),
            mails_promised: Mutex::default(),
            ballot_entrants: Mutex::default(),
            archivable_orders: Mutex::default(),
            injector,
            fault_counts,
            route_calls: RouteCalls::default(),
            feeds,
            connectivity: Connectivity::default(),
            faults,
            machines,
            fronts,
            shard_nodes: Mutex::default(),
            has_faults: AtomicBool::new(false),
            is_healed: AtomicBool::new(false),
            damaged: Mutex::default(),
            replacements,
            replacements_left: Mutex::new(0),
            reported_violations: Mutex::default(),
        });
        world.injector.enter(&world);
        captures::watch(&world);
        for front in &world.fronts {
            world.connectivity.connect(front.node, front.handle.id());
        }
        tokio::spawn(move_crashes::run(Arc::downgrade(&world), history.clone(), move_steps));
        let supervisor = Supervisor::new(&world, history);
        tokio::spawn(supervisor.clone().listen(reported));
        tokio::spawn(supervisor.run_replacements(queue));
        start_providers(Arc::downgrade(&world));
        world.count_clocks();
        for node in world.members() {
            world.switch_on(node);
        }
        world
    }

    fn count_clocks(&self) {
        let off = self.scenario.skew_ms.iter().filter(|skew| skew.unsigned_abs() > 1_000);
        self.fault_counts
            .count_many("24 a clock is off by seconds", off.count() as u64);
        let drifting = self.scenario.drift_ppm.iter().filter(|ppm| **ppm != 0);
        self.fault_counts
            .count_many("25 a clock drifts", drifting.count() as u64);
    }

    fn switch_on(&self, node: usize) {
        let machine = &self.machines[node];
        machine.start();
        if let Some(handle) = machine.handle() {
            self.connectivity.connect(node, handle.id());
        }
    }

    fn archivable_orders(&self) -> std::sync::MutexGuard<'_, BTreeSet<OrderId>> {
        self.archivable_orders.lock().expect("no holder of the lock panics")
    }

    /// Counts a fault that was injected.
    pub fn count(&self, row: &'static str) {
        self.fault_counts.count(row);
    }

    /// The core nodes and the shard nodes.
    pub fn nodes_with_disks(&self) -> Vec<usize> {
        let mut nodes = self.members();
        nodes.extend(self.lock(&self.shard_nodes).iter());
        nodes
    }

    /// The events exist, and the faults begin.
    pub fn begin_faults(&self) {
        self.has_faults.store(true, Ordering::Relaxed);
    }

    pub fn has_faults(&self) -> bool {
        self.has_faults.load(Ordering::Relaxed)
    }

    pub fn is_healed(&self) -> bool {
        self.is_healed.load(Ordering::Relaxed)
    }

    /// The front that a random `at` stands for, in two of three cases. Small numbers name core nodes.
    fn front_at(&self, at: u64, path: &str) -> Option<&FrontMachine> {
        let choice = (at >> 32) as usize;
        let is_public = !path.starts_with("/operator/") && !path.starts_with(PROPOSE);
        let is_used = !self.fronts.is_empty() && is_public && !choice.is_multiple_of(3);
        is_used.then(|| &self.fronts[choice / 3 % self.fronts.len()])
    }

    /// The core nodes that the operator has configured.
    pub fn members(&self) -> Vec<usize> {
        self.lock(&self.members).iter().copied().collect()
    }

    /// A running member that follows from any number; `None` if that member is down.
    pub fn running_member(&self, at: u64) -> Option<RunningNode> {
        let members = self.members();
        self.running_node(members[(at % members.len() as u64) as usize])
    }

    /// The node, if it is running.
    pub fn running_node(&self, node: usize) -> Option<RunningNode> {
        self.lock(&self.machines[node].process.running).clone()
    }

    /// The nodes with disks that are running, with their indexes.
    pub fn running_members(&self) -> Vec<(usize, Arc<Node>)> {
        let running = |node: usize| Some((node, self.running_node(node)?.node));
        self.nodes_with_disks().into_iter().filter_map(running).collect()
    }

    /// The leader of a group according to the running node with the highest term.
    pub fn leader(&self, group: u32) -> Option<usize> {
        let reported = self.nodes_with_disks().into_iter().filter_map(|node| {
            let status = self.running_node(node)?.node.status().into_iter();
            let status = status.filter(|status| status.group == group).next()?;
            Some((status.term, status.leader? as usize - 1))
        });
        reported.max_by_key(|(term, _)| *term).map(|(_, leader)| leader)
    }

    /// Kills the process. With `power`, unsynced writes are lost or torn.
    pub fn kill(&self, node: usize, power: bool) {
        let mode = match (power, self.random.below(3)) {
            (false, _) => CrashMode::KeepAll,
            (true, 0) => CrashMode::LoseUnsynced,
            (true, 1) => CrashMode::KeepPrefix,
            (true, _) => CrashMode::KeepSubset,
        };
        self.crash(node, mode);
    }

    /// Kills the process. `mode` determines what its disk keeps.
    pub fn crash(&self, node: usize, mode: CrashMode) {
        let machine = &self.machines[node];
        if machine.process.state() == MachineState::Up {
            machine.process.set_state(MachineState::Down);
        }
        machine.stop(mode);
    }

    /// Starts a killed node unless it has been started or retired meanwhile.
    pub fn restart(&self, node: usize) {
        if self.machines[node].process.state() == MachineState::Down {
            self.machines[node].start();
        }
    }

    pub fn is_down(&self, node: usize) -> bool {
        self.machines[node].process.state() != MachineState::Up
    }

    /// Stops the process for a while.
    pub fn pause(&self, node: usize) {
        if let Some(handle) = self.machines[node].handle() {
            Handle::current().pause(handle.id());
        }
    }

    pub fn resume(&self, node: usize) {
        if let Some(handle) = self.machines[node].handle() {
            Handle::current().resume(handle.id());
        }
    }

    /// The node panics when it applies the next entry that it has proposed in this group.
    pub fn panic_at(&self, node: usize, group: u32) {
        *self.lock(&self.machines[node].process.panics_at) = Some(group);
    }

    pub fn disk(&self, node: usize) -> &SimDisk {
        &self.machines[node].disk
    }

    /// Delays all syncs of a machine, or those of one kind of file.
    pub fn stall(&self, node: usize, file: Option<FileKind>, for_ms: u64) {
        let folder = file.map(|file| folder(file).0);
        let sync_latency = &self.machines[node].sync_latency;
        sync_latency.stall(folder, Duration::from_millis(for_ms));
    }

    pub fn unstall(&self, node: usize) {
        self.machines[node].sync_latency.end_stall();
    }

    /// Lets one delayed sync complete.
    pub fn let_one_sync_pass(&self, node: usize) {
        self.machines[node].sync_latency.let_one_pass();
    }

    pub fn shift_clock(&self, node: usize, by_ms: i64) {
        self.machines[node].clock.shift(by_ms);
    }

    /// Until when at most one machine's clock has jumped. Nodes remember the clocks of failed ones, so two jumps can
    /// form a majority although they do not overlap.
    pub fn one_wrong_clock_until(&self) -> Duration {
        let machines = self.machines.iter();
        let shifts = machines.filter_map(|machine| machine.clock.first_shift());
        let mut shifts: Vec<Duration> = shifts.collect();
        shifts.sort_unstable();
        shifts.get(1).copied().unwrap_or(Duration::MAX)
    }

    /// All links to a node (`inbound`) and from it (`outbound`).
    pub fn links_of(&self, node: usize, inbound: bool, outbound: bool) -> Vec<Link> {
        let others = (0..self.machines.len() + self.fronts.len()).filter(|other| *other != node);
        let links = others.flat_map(|other| {
            let heard = inbound.then_some((other, node));
            heard.into_iter().chain(outbound.then_some((node, other)))
        });
        links.collect()
    }

    /// Whether one more member may lose durable data: a majority must not, and a spare machine has to exist. If
    /// so, the member is recorded as damaged.
    pub fn may_lose(&self, node: usize) -> bool {
        let mut damaged = self.lock(&self.damaged);
        let spare = self.machines[..first_shard_node(&self.scenario)]
            .iter()
            .filter(|machine| machine.process.state() == MachineState::Absent);
        let minority = (self.scenario.nodes - 1) / 2;
        let room = damaged.len() < minority.min(spare.count());
        room && self.lock(&self.members).contains(&node) && damaged.insert(node)
    }

    /// Damages a file of a node that is down. Returns its path, or `None` if there is no such file.
    pub fn corrupt(&self, node: usize, corruption: Corruption, file: FileKind, position: u64) -> Option<String> {
        let (folder, ending) = folder(file);
        let disk = self.disk(node);
        let files = disk.paths().into_iter();
        let files: Vec<String> = files
            .filter(|path| path.starts_with(folder) && path.ends_with(ending))
            .collect();
        let corruption = match corruption {
            Corruption::BitFlip => sim_disk::Corruption::BitFlip,
            Corruption::Misdirected => sim_disk::Corruption::Misdirected,
            Corruption::Stale => sim_disk::Corruption::Stale,
            Corruption::Missing => sim_disk::Corruption::Missing,
            Corruption::Short => sim_disk::Corruption::Short,
        };
        let path = match file {
            FileKind::Tail => files.last(),
            FileKind::Log | FileKind::Snapshot => files.get(position as usize % files.len().max(1)),
        }?;
        if !disk.corrupt(path, corruption, position) {
            return None;
        }
        *self.lock(&self.machines[node].process.corrupted) = true;
        Some(path.clone())
    }

    /// Requests the replacement of a member.
    pub fn retire(&self, node: usize, why: Why) {
        if why != Why::Replaced {
            // The node is not started again, because its data is missing or damaged.
            self.machines[node].process.set_state(MachineState::Gone);
        }
        *self.lock(&self.replacements_left) += 1;
        // The supervisor lives as long as the world.
        let _ = self.replacements.send(Replacement { node, why });
    }

    /// Makes a node propose a command without effect, if it leads the shard. Does not wait for the outcome.
    pub fn send_tick(&self, node: usize, shard: u32) {
        let tick = proto::encode_command(&Command::Tick);
        let request = Request::post(format!("{PROPOSE}/{shard}")).body(Full::new(tick));
        let (reply, _) = oneshot::channel();
        if let Some(running) = self.running_node(node) {
            // A node with a full queue has enough commands to propose.
            let _ = running.inbox.try_send((request.expect("a well formed request"), reply));
        }
    }

    /// Sends many concurrent requests to one node. Returns how many were sent and how many were shed.
    pub async fn send_burst(&self, node: usize, requests: u64) -> (u64, u64) {
        let Some(running) = self.running_node(node) else {
            return (0, 0);
        };
        let tick = proto::encode_command(&Command::Tick);
        let mut answers = Vec::new();
        for number in 0..requests {
            let request = match number % 4 {
                0 => Request::get("/api/v1/events").body(Full::default()),
                _ => {
                    let shard = number % u64::from(self.scenario.shards) + 1;
                    Request::post(format!("{PROPOSE}/{shard}")).body(Full::new(tick.clone()))
                }
            };
            let (reply, answer) = oneshot::channel();
            let request = request.expect("a well formed request");
            if running.inbox.try_send((request, reply)).is_ok() {
                answers.push(tokio::time::timeout(Duration::from_secs(15), answer));
            }
        }
        let sent = answers.len() as u64;
        let shed = |answer: &Result<Result<Answer, _>, _>| matches!(answer, Ok(Ok(answer)) if matches!(answer.status, 429 | 503));
        let shed = join_all(answers).await.iter().filter(|answer| shed(answer)).count();
        (sent, shed as u64)
    }

    /// Records the violation of a property that is checked during the run.
    pub fn report_violation(&self, property: &'static str, found: String) {
        self.lock(&self.reported_violations).push(Violation { property, found });
    }

    pub fn reported_violations(&self) -> Vec<Violation> {
        self.lock(&self.reported_violations).clone()
    }

    /// Whether a member is being replaced.
    pub fn is_changing(&self) -> bool {
        *self.lock(&self.replacements_left) > 0
    }

    /// Ends all faults.
    pub fn heal(&self) {
        self.is_healed.store(true, Ordering::Relaxed);
        self.injector.stop();
        self.accounts.heal();
        self.mailbox.heal();
        self.receiver.heal();
        self.faults.change(|rates| *rates = Rates::default());
        self.connectivity.restore_all();
        for machine in &self.machines {
            *self.lock(&machine.process.panics_at) = None;
            machine.disk.clear_faults();
            machine.sync_latency.end_stall();
            machine.clock.correct();
            self.resume(machine.node);
            self.restart(machine.node);
        }
    }

    fn lock<'a, T>(&self, mutex: &'a Mutex<T>) -> std::sync::MutexGuard<'a, T> {
        mutex.lock().expect("no holder of the lock panics")
    }
}

impl Endpoint for World {
    async fn exchange(&self, at: u64, request: Request<Bytes>) -> Option<Answer> {
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let inbox = match self.front_at(at, uri.path()) {
            Some(front) => front.inbox(),
            None => self.running_member(at).map(|running| running.inbox),
        };
        let Some(inbox) = inbox else {
            // Connection refused: a real client would notice it as quickly.
            tokio::time::sleep(Duration::from_millis(at % 20 + 1)).await;
            return None;
        };
        let (reply, answer) = oneshot::channel();
        inbox.send((request.map(Full::new), reply)).await.ok()?;
        let answer: Answer = tokio::time::timeout(TIMEOUT, answer).await.ok()?.ok()?;
        self.route_calls.count(&method, uri.path(), answer.status);
        Some(answer)
    }

    fn nodes(&self) -> u64 {
        self.members().len() as u64
    }

    fn cut_off(&self) -> Option<u64> {
        let members = self.members();
        let meets = |a: usize, b: usize| a == b || !self.connectivity.is_cut(a, b);
        let alone = members.iter().position(|node| {
            let met = members.iter().filter(|other| meets(*node, **other));
            met.count() <= members.len() / 2 && self.running_node(*node).is_some()
        });
        alone.map(|at| at as u64)
    }

    fn home_leader(&self, order: OrderId) -> Option<(u64, u64)> {
        let leader = self.leader(order.home().0.into())?;
        let at = self.members().iter().position(|node| *node == leader)?;
        Some((at as u64, self.machines[leader].clock.now_ms()))
    }

    async fn keep_busy(&self, order: OrderId, for_ms: u64) {
        let nothing = Command::RecordHeld {
            order,
            legs: Vec::new(),
        };
        let nothing = proto::encode_command(&nothing);
        let until = elapsed() + Duration::from_millis(for_ms);
        while elapsed() < until {
            let Some(running) = self.home_leader(order).and_then(|(at, _)| self.running_member(at)) else {
                return;
            };
            let request = Request::post(format!("{PROPOSE}/{}", order.home().0))
                .body(Full::new(nothing.clone()))
                .expect("a well formed request");
            let (reply, _) = oneshot::channel();
            // The answer is not needed.
            let _ = running.inbox.try_send((request, reply));
            tokio::time::sleep(Duration::from_millis(3)).await;
        }
    }

    fn has_accounts(&self) -> bool {
        self.scenario.second_account.is_some()
    }

    fn page_result(&self, url: &str) -> Option<String> {
        self.accounts.adyen.as_ref()?.result_of(url)
    }

    fn now_ms(&self) -> u64 {
        world_now_ms()
    }

    fn elapsed(&self) -> Duration {
        elapsed()
    }
}

/// Folder and file name suffix of a kind of file.
fn folder(file: FileKind) -> (&'static str, &'static str) {
    match file {
        FileKind::Log | FileKind::Tail => ("wal/", ".seg"),
        FileKind::Snapshot => ("snapshots/", ""),
    }
}

async fn run_process_tasks(mut process_tasks: mpsc::UnboundedReceiver<ProcessTask>) {
    while let Some(task) = process_tasks.recv().await {
        tokio::spawn(task);
    }
}

/// The address from which all people come, as in a mobile network.
const CLIENTS: Peer = Peer(IpAddr::V4(Ipv4Addr::new(198, 51, 100, 7)));

async fn serve(router: Router, mut calls: mpsc::Receiver<Call>, faults: Arc<Faults>) {
    while let Some((request, reply)) = calls.recv().await {
        let router = router.clone();
        let faults = faults.clone();
        tokio::spawn(async move {
            let mut request = request.map(axum::body::Body::new);
            request.extensions_mut().insert(CLIENTS);
            let serving = router.oneshot(request);
            let response = match faults.disconnects_after() {
                None => serving.await,
                Some(after) => match tokio::time::timeout(after, serving).await {
                    Ok(response) => response,
                    // As when a connection is closed: the request's future is dropped where it waits.
                    Err(_) => return,
                },
            };
            let response = response.expect("the router is infallible");
            let status = response.status().as_u16();
            let headers = response.headers().clone();
            let Ok(body) = response.into_body().collect().await else {
                return;
            };
            if faults.loses_reply() {
                return;
            }
            // The caller may have given up.
            let _ = reply.send(Answer {
                status,
                headers,
                body: body.to_bytes(),
            });
        });
    }
}
