//! Clusters in the test's own process, on real sockets and files, and simulated buyers.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use base::config::ChallengeMode;
use http_client::{Request, bearer};
use raft_node::entry_observer::{AppliedEntry, AppliedProposal, EntryObserver, ProposedEntry, RestoredState};
use raft_node::platform::{Clock, Platform};
use serde_json::{Value, json};
use server::closed_shop::RECONCILED_FILE;
use server::config::{Config, HealthLimits, LegalSettings, Payments, Peer, PerClient, RaftTiming, Telemetry};
use server::providers::Providers;
use server::{Instruments, run_with};
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use uuid::Uuid;
use workload::client::open_event::{self, OpenedEvent};
use workload::client::{Buyer, ClusterClient, requests};
use workload::local_cluster::ports::free_address;
use workload::random::Rng;
use workload::sandbox::{Options, Provider};

use super::call;

pub const SHARDS: u16 = 4;
const WEBHOOK_SECRET: &str = "whsec_0123456789";
const TIMEOUT: Duration = Duration::from_secs(60);

/// The digest of every state that a replica had, by group and log index.
#[derive(Default)]
pub struct StateDigests {
    by_index: Mutex<BTreeMap<(u32, u64), [u8; 32]>>,
    is_recording: AtomicBool,
}

impl StateDigests {
    /// Records the digests from now on. Several nodes do so from their start, and are compared. A single node does not,
    /// because each digest reads the whole state.
    pub fn record(&self) {
        self.is_recording.store(true, Ordering::Relaxed);
    }

    fn add(&self, group: u32, index: u64, digest: &dyn Fn() -> [u8; 32]) {
        if !self.is_recording.load(Ordering::Relaxed) {
            return;
        }
        let digest = digest();
        let before = self.by_index.lock().unwrap().insert((group, index), digest);
        assert!(
            before.is_none_or(|before| before == digest),
            "replicas differ at {index} of group {group}"
        );
    }

    /// Hex.
    pub fn at(&self, group: u32, index: u64) -> Option<String> {
        let all = self.by_index.lock().unwrap();
        let digest = all.get(&(group, index))?;
        Some(digest.iter().map(|byte| format!("{byte:02x}")).collect())
    }
}

impl EntryObserver for StateDigests {
    fn proposed(&self, _: ProposedEntry<'_>) {}

    fn applied(&self, _: AppliedProposal<'_>) {}

    fn replicated(&self, seen: AppliedEntry<'_>) {
        self.add(seen.group, seen.index, seen.digest);
    }

    fn restored(&self, seen: RestoredState<'_>) {
        if seen.index > 0 {
            self.add(seen.group, seen.index, seen.digest);
        }
    }
}

/// A clock that is ahead of the system's.
struct ClockAhead {
    clock: Arc<dyn Clock>,
    ahead_ms: Arc<AtomicU64>,
}

impl Clock for ClockAhead {
    fn now_ms(&self) -> u64 {
        self.clock.now_ms() + self.ahead_ms.load(Ordering::Relaxed)
    }

    fn monotonic(&self) -> Duration {
        self.clock.monotonic() + Duration::from_millis(self.ahead_ms.load(Ordering::Relaxed))
    }
}

fn free() -> SocketAddr {
    free_address().expect("a free port")
}

/// Configurations of a new cluster with this number of nodes, whose data directories are in `root`.
pub fn configs(root: &Path, nodes: u64, provider: SocketAddr) -> Vec<Config> {
    static NEXT_CLUSTER: AtomicU64 = AtomicU64::new(1);
    let number: u128 = NEXT_CLUSTER.fetch_add(1, Ordering::Relaxed).into();
    let cluster_id = Uuid::from_u128(u128::from_be_bytes(*b"backup test \0\0\0\0") ^ number);
    let peers = (1..=nodes).map(|id| Peer {
        id,
        addr: free().to_string(),
    });
    let peers: Vec<Peer> = peers.collect();
    let config = |peer: &Peer| Config {
        role: server::config::Role::Core,
        cluster_id,
        lineage: None,
        node_id: peer.id,
        data_dir: root.join(format!("node-{}", peer.id)),
        http: free(),
        peer: peer.addr.parse().unwrap(),
        admin: free(),
        admin_names: Vec::new(),
        trusted_proxies: None,
        allowed_origins: Vec::new(),
        public_metrics: false,
        outgoing_proxy: false,
        challenge: ChallengeMode::Off,
        human_check: None,
        beacon_urls: Vec::new(),
        public_url: None,
        texts_dir: None,
        shop_name: "Tickets".to_owned(),
        legal: LegalSettings::default(),
        https: None,
        acme: None,
        mail: None,
        oidc: Vec::new(),
        domains: Vec::new(),
        apple_wallet: None,
        google_wallet: None,
        shards: SHARDS,
        peers: peers.clone(),
        zone: String::new(),
        join: false,
        bootstrap: false,
        replace: false,
        host_name: None,
        health: HealthLimits::default(),
        feed: Default::default(),
        retention: Default::default(),
        archive: Default::default(),
        scrub: Default::default(),
        mail_domains: Default::default(),
        backup: Default::default(),
        listener: Default::default(),
        webhooks: server::config::Webhooks {
            send: false,
            ..Default::default()
        },
        clients: PerClient {
            person_per_second: 1_000_000,
            program_per_second: Some(1_000_000),
            ..PerClient::default()
        },
        telemetry: Telemetry::default(),
        tls: None,
        secret: Some("0123456789abcdef".repeat(4)),
        dev: true,
        insecure: false,
        payments: Payments::sandbox(format!("http://{provider}"), WEBHOOK_SECRET),
        raft: RaftTiming {
            // Frequent snapshots, so that backups contain some, and logs are purged during a backup.
            snapshot_every_entries: 100,
            ..RaftTiming::default()
        },
    };
    peers.iter().map(config).collect()
}

/// Configurations of a new cluster that continues the keys of the cluster to which `old` belongs.
pub fn successor_configs(root: &Path, nodes: u64, old: &Config, provider: SocketAddr) -> Vec<Config> {
    let mut configs = configs(root, nodes, provider);
    for config in &mut configs {
        config.lineage = Some(old.origin_cluster_id());
    }
    configs
}

/// Leaves the order of `usher backup reconcile --apply --force` at the first of these restored nodes.
pub fn resume_at_start(configs: &[Config]) {
    let (dir, cluster) = (&configs[0].data_dir, configs[0].cluster_id);
    std::fs::write(dir.join(RECONCILED_FILE), format!("{cluster}\nforce\n")).unwrap();
}

/// `usher backup reconcile --apply`.
pub const APPLY: server::admin::ReconcileOptions = server::admin::ReconcileOptions {
    apply: true,
    force: false,
};

/// The sandbox payment provider. Dropping it stops it.
pub struct TestProvider {
    pub address: SocketAddr,
    task: JoinHandle<()>,
}

impl TestProvider {
    pub async fn start() -> Self {
        let options = Options {
            listen: "127.0.0.1:0".parse().unwrap(),
            webhooks: Vec::new(),
            secret: WEBHOOK_SECRET.to_owned(),
            ledger: None,
        };
        let provider = Provider::bind(options).await.unwrap();
        Self {
            address: provider.address(),
            task: tokio::spawn(provider.serve()),
        }
    }
}

impl Drop for TestProvider {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// Running nodes.
pub struct TestCluster {
    pub configs: Vec<Config>,
    pub digests: Arc<StateDigests>,
    running: Vec<(oneshot::Sender<()>, JoinHandle<()>)>,
}

impl TestCluster {
    /// Starts nodes on their existing data directories.
    pub async fn start(configs: Vec<Config>) -> Self {
        Self::start_ahead(configs, Arc::default()).await
    }

    /// Like [`Self::start`]. The clocks of all nodes are `ahead_ms` ahead, which a test can increase.
    pub async fn start_ahead(configs: Vec<Config>, ahead_ms: Arc<AtomicU64>) -> Self {
        let digests = Arc::new(StateDigests::default());
        if configs.len() > 1 {
            digests.record();
        }
        let mut running = Vec::new();
        for config in &configs {
            let mut platform = Platform::os(&config.data_dir).unwrap();
            platform.clock = Arc::new(ClockAhead {
                clock: platform.clock,
                ahead_ms: ahead_ms.clone(),
            });
            let instruments = Instruments {
                entry_observer: Some(digests.clone()),
                ..Instruments::default()
            };
            let server = run_with(config.clone(), platform, Providers::new(config).unwrap(), instruments);
            let server = server.await.unwrap();
            let (stop, stopped) = oneshot::channel::<()>();
            let serving = tokio::spawn(async move {
                let stop = async {
                    let _ = stopped.await;
                };
                server.serve(stop).await.unwrap();
            });
            running.push((stop, serving));
        }
        Self {
            configs,
            digests,
            running,
        }
    }

    /// Starts new nodes and initializes their cluster.
    pub async fn start_new(configs: Vec<Config>) -> Self {
        Self::start_new_ahead(configs, Arc::default()).await
    }

    /// Like [`Self::start_new`], with clocks as in [`Self::start_ahead`].
    pub async fn start_new_ahead(configs: Vec<Config>, ahead_ms: Arc<AtomicU64>) -> Self {
        let cluster = Self::start_ahead(configs, ahead_ms).await;
        let mut status = 0;
        for _ in 0..20 {
            let request = Request::post("/admin/init", b"");
            (status, _) = call(cluster.configs[0].admin, &request).await;
            if status == 200 {
                break;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
        assert_eq!(status, 200, "the cluster was not initialized");
        cluster.await_ready().await;
        cluster
    }

    pub async fn await_ready(&self) {
        await_ready(&self.configs, TIMEOUT).await;
    }

    pub fn http_addresses(&self) -> Vec<SocketAddr> {
        self.configs.iter().map(|config| config.http).collect()
    }

    pub fn admin_addresses(&self) -> Vec<SocketAddr> {
        self.configs.iter().map(|config| config.admin).collect()
    }

    pub fn admin_names(&self) -> Vec<String> {
        self.admin_addresses().iter().map(ToString::to_string).collect()
    }

    /// Waits until all messages between shards are delivered and all payments are settled.
    pub async fn await_nothing_outstanding(&self) {
        let start = Instant::now();
        loop {
            let mut outstanding = 0;
            for group in 1..=SHARDS {
                let path = format!("/admin/audit?group={group}");
                let (status, view) = call(self.admin_addresses()[0], &Request::get(&path)).await;
                assert_eq!(status, 200);
                outstanding += view["owed"].as_u64().unwrap();
            }
            if outstanding == 0 {
                return;
            }
            assert!(start.elapsed() < 2 * TIMEOUT, "{outstanding} still outstanding");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Stops the first node as SIGTERM does, and removes it from [`Self::configs`].
    pub async fn stop_first(&mut self) {
        self.configs.remove(0);
        let (stop, task) = self.running.remove(0);
        drop(stop);
        task.await.unwrap();
    }

    /// Stops all nodes as SIGTERM does.
    pub async fn stop(self) {
        let (stops, tasks): (Vec<_>, Vec<_>) = self.running.into_iter().unzip();
        drop(stops);
        for task in tasks {
            task.await.unwrap();
        }
    }
}

/// Waits until all nodes of these configurations are ready.
pub async fn await_ready(configs: &[Config], timeout: Duration) {
    let start = Instant::now();
    for config in configs {
        loop {
            let (status, body) = call(config.http, &Request::get("/readyz")).await;
            if status == 200 {
                break;
            }
            assert!(start.elapsed() < timeout, "node {}: {body}", config.node_id);
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

/// Creates an event that is on sale and whose sections are distributed over all shards.
pub async fn open_event(cluster: &TestCluster) -> OpenedEvent {
    open_event_at(&cluster.http_addresses()).await
}

/// [`open_event`] for any cluster with [`SHARDS`] shards, by the addresses of its public API.
pub async fn open_event_at(apis: &[SocketAddr]) -> OpenedEvent {
    let section = |number: u32| json!({"name": format!("S{number}"), "rows": 10, "seats_per_row": 20, "price": 1_000});
    let event = json!({
        "name": "Rush", "venue": "Test",
        "opens_at": "2020-01-01T00:00:00Z",
        "currency": "EUR",
        "hold_seconds": 600,
        "max_per_order": 4,
        "max_per_buyer": 65_535,
        "queue": null,
        "spread": SHARDS,
        "sections": (0..8).map(section).collect::<Value>(),
    });
    let opened = open_event::create(apis, &event).await.unwrap();
    for &api in apis {
        let path = format!("/api/v1/events/{}", opened.id);
        let start = Instant::now();
        loop {
            let (_, body) = call(api, &Request::get(&path)).await;
            if body["sale"] == "open" {
                break;
            }
            assert!(start.elapsed() < TIMEOUT, "{body}");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
    opened
}

/// An order whose payment was confirmed to its buyer.
#[derive(Clone, Debug)]
pub struct PaidOrder {
    pub order: String,
    pub paid_at: Instant,
    pub tickets: Vec<String>,
}

/// Buyers who reserve and pay for two seats in two sections, again and again until they are stopped.
pub struct Buyers {
    stop: Arc<AtomicBool>,
    paid: Arc<Mutex<Vec<PaidOrder>>>,
    tasks: Vec<JoinHandle<()>>,
}

impl Buyers {
    pub async fn start(cluster: &TestCluster, event: &str, count: usize, seed: u64) -> Self {
        Self::start_at(&cluster.http_addresses(), event, count, seed).await
    }

    /// Each buyer stays with one of these addresses.
    pub async fn start_at(apis: &[SocketAddr], event: &str, count: usize, seed: u64) -> Self {
        let (stop, paid) = (Arc::new(AtomicBool::new(false)), Arc::default());
        let all_apis = ClusterClient::new(apis, 1);
        let mut tasks = Vec::new();
        for number in 0..count {
            let subject = format!("buyer-{seed}-{number}");
            let token = open_event::token(&all_apis, &subject, "buyer").await;
            let node = apis[number % apis.len()];
            let buyer = PairBuyer {
                buyer: Buyer::new(node, bearer(&token.unwrap()), event),
                rng: Rng::from_seed(seed * 1_000 + number as u64),
                stop: stop.clone(),
                paid: Arc::clone(&paid),
            };
            tasks.push(tokio::spawn(buyer.run()));
        }
        Self { stop, paid, tasks }
    }

    pub fn paid_orders(&self) -> Vec<PaidOrder> {
        self.paid.lock().unwrap().clone()
    }

    /// Waits until this number of orders is paid.
    pub async fn await_paid(&self, count: usize) {
        let start = Instant::now();
        loop {
            let paid = self.paid.lock().unwrap().len();
            if paid >= count {
                return;
            }
            assert!(start.elapsed() < 3 * TIMEOUT, "{paid} paid");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }

    pub async fn stop(self) -> Vec<PaidOrder> {
        self.stop.store(true, Ordering::Relaxed);
        for task in self.tasks {
            task.await.unwrap();
        }
        let paid = self.paid.lock().unwrap();
        paid.clone()
    }
}

struct PairBuyer {
    buyer: Buyer,
    rng: Rng,
    stop: Arc<AtomicBool>,
    paid: Arc<Mutex<Vec<PaidOrder>>>,
}

impl PairBuyer {
    async fn run(mut self) {
        while !self.stop.load(Ordering::Relaxed) {
            let first = self.rng.below(8);
            let second = (first + 1 + self.rng.below(7)) % 8;
            let seat = |rng: &mut Rng, section: u64| format!("S{section}-{}-{}", rng.below(10) + 1, rng.below(20) + 1);
            let seats = [seat(&mut self.rng, first), seat(&mut self.rng, second)];
            let wanted = requests::seats(&self.buyer.event, seats.into());
            let granted = self.buyer.reserve(&wanted).await;
            // One buyer in four does not pay.
            let pays = granted.status == 201 && self.rng.below(4) != 0;
            if let Some(order) = granted.order().filter(|_| pays) {
                self.pay(order).await;
            }
        }
    }

    async fn pay(&mut self, order: String) {
        let answer = self.buyer.pay(&order, "pm_ok").await.json();
        if answer["status"] == "paid" {
            let tickets = answer["ticket_ids"].as_array().cloned().unwrap_or_default();
            let tickets = tickets.iter().filter_map(Value::as_str);
            self.paid.lock().unwrap().push(PaidOrder {
                order,
                paid_at: Instant::now(),
                tickets: tickets.map(str::to_owned).collect(),
            });
        }
    }
}
