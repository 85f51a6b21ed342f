//! Opens the stored data of a release with the present program, at the time at which it was stored.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use catalogue::version::{NEWEST, PREVIOUS};
use futures::future::join_all;
use ops::backup::ErasedPeople;
use ops::backup::restore::restore;
use raft_node::platform::{Clock, Platform};
use server::config::{Config, Role};
use server::providers::Providers;
use server::{Front, FrontPlatform, Instruments};
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use workload::sandbox::{Options, Provider};

use super::answers::{self, Recorded};
use super::api::{Api, POLL_INTERVAL};
use super::differences::{are_intended, unexpected};
use super::folder::{Folder, Identity};
use super::held::{self, Use};
use super::peer_ports::PeerPorts;
use super::support::in_process::configs;
use super::support::succeed;
use super::{archiving, stored_files};

/// Lists of orders are built in the background after a start.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(10);

/// A clock that continues at the time of the data, when its holds and tokens were valid.
struct ClockOfData {
    start_ms: u64,
    system: Arc<dyn Clock>,
    system_start: Duration,
}

impl Clock for ClockOfData {
    fn now_ms(&self) -> u64 {
        let since_start = self.system.monotonic() - self.system_start;
        self.start_ms + since_start.as_millis() as u64
    }

    fn monotonic(&self) -> Duration {
        self.system.monotonic()
    }
}

fn clock_of_data(now_ms: u64) -> Arc<dyn Clock> {
    let system = Platform::os_clock();
    Arc::new(ClockOfData {
        start_ms: now_ms,
        system_start: system.monotonic(),
        system,
    })
}

fn platform(data: &Path, now_ms: u64) -> Platform {
    let mut platform = Platform::os(data).expect("the data directory can be used");
    platform.clock = clock_of_data(now_ms);
    platform
}

/// What a client finds changed when nodes of this release open the data directories.
pub async fn compare_data(recording: &Folder) -> Vec<String> {
    let site = Site::new(recording).await;
    let peers = PeerPorts::take(&site.identity.peer_ports).await;
    // In a copy, because the verification repairs a torn log.
    site.verify(&site.unpack("unopened", &peers)).await;
    let configs = site.unpack("opened", &peers);
    site.compare(&recording.answers(), &configs).await
}

/// The same for a new cluster into which the backup is restored.
pub async fn compare_backup(recording: &Folder) -> Vec<String> {
    let site = Site::new(recording).await;
    let mut configs = site.configs("restored", &PeerPorts::default());
    configs[0].lineage = Some(site.identity.cluster_id);
    configs[0].cluster_id = uuid::Uuid::from_u128(site.identity.cluster_id.as_u128() ^ 1);
    let backup = site.dir.path().join("backup");
    stored_files::restore(&recording.path.join("backup"), &backup).expect("a copy of the backup");
    let erased = ErasedPeople::read(Path::new("none")).expect("an empty list");
    let restored = restore(&backup, &configs, None, Some(&erased), &[]);
    restored.await.expect("the backup can be restored");
    crate::support::in_process::resume_at_start(&configs);
    let mut answers = recording.answers();
    answers.retain(|answer| !answer.is_feed());
    site.compare(&answers, &configs).await
}

/// The directory and the payment provider with which a recording is opened.
pub struct Site<'a> {
    recording: &'a Folder,
    pub identity: Identity,
    pub dir: TempDir,
    pub provider: SocketAddr,
}

impl<'a> Site<'a> {
    pub async fn new(recording: &'a Folder) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let stored = recording.path.join("provider");
        if stored.exists() {
            stored_files::restore(&stored, dir.path()).expect("a copy");
        }
        let options = Options {
            listen: SocketAddr::from(([127, 0, 0, 1], 0)),
            webhooks: Vec::new(),
            secret: String::new(),
            ledger: Some(dir.path().join("ledger.jsonl")),
        };
        let provider = Provider::bind(options).await.expect("a valid ledger");
        let site = Self {
            recording,
            identity: recording.read_json("identity.json"),
            dir,
            provider: provider.address(),
        };
        // It ends with the test's runtime.
        tokio::spawn(provider.serve());
        site
    }

    /// The settings of nodes whose data directories are in the folder `name`.
    fn configs(&self, name: &str, peers: &PeerPorts) -> Vec<Config> {
        let dir = self.dir.path().join(name);
        let mut configs = configs(&dir, peers.nodes() as u64, self.provider);
        for (config, own) in configs.iter_mut().zip(peers.addresses()) {
            config.peer = own;
            for (peer, address) in config.peers.iter_mut().zip(peers.addresses()) {
                peer.addr = address.to_string();
            }
        }
        for config in &mut configs {
            config.cluster_id = self.identity.cluster_id;
            config.shards = self.identity.shards;
            config.secret = None;
            // As in the recording: the email of a waiting code is written with the present name.
            config.shop_name = "Lindhaven Tickets".to_owned();
        }
        configs
    }

    /// The same, with the recorded data in the directories.
    pub fn unpack(&self, name: &str, peers: &PeerPorts) -> Vec<Config> {
        let configs = self.configs(name, peers);
        for config in &configs {
            let data = self.recording.data(config.node_id, configs.len());
            stored_files::restore(&data, &config.data_dir).expect("a copy of the data");
        }
        configs
    }

    /// Runs `usher verify` on the directories of stopped nodes.
    async fn verify(&self, configs: &[Config]) {
        let provider = format!("--provider=http://{}", self.provider);
        let dirs = configs.iter().map(|it| it.data_dir.to_str().expect("UTF-8"));
        let provider = self.identity.has_all_payments.then_some(&*provider);
        succeed(&["verify"].into_iter().chain(dirs).chain(provider).collect::<Vec<_>>()).await;
    }

    /// Compares before and after `usher cluster upgrade --finish`, with which decisions of the present release begin,
    /// and through a front. Then goes on with the sale, and verifies the result.
    async fn compare(&self, recorded: &[Recorded], configs: &[Config]) -> Vec<String> {
        let (scope, now_ms) = (&self.recording.scope("data"), self.identity.recorded_at_ms);
        let (first, is_restored) = (&configs[0], configs[0].lineage.is_some());
        let nodes = join_all(configs.iter().map(|it| start(it.clone(), now_ms))).await;
        let api = |config: &Config| Api::new(config.http, config.admin, self.identity.tokens.clone());
        for config in configs {
            api(config).await_ready().await;
        }
        let api = api(first);
        let shown = api.admin("GET", "/admin/version").await.body;
        assert!(shown["version"].as_u64() >= Some(PREVIOUS.into()), "{shown}");
        // Some intended changes begin with the upgrade.
        let mut changes = compare_until(&api, recorded, |found| are_intended(scope, found)).await;
        if let Some(work) = &self.identity.open_work {
            work.finish_sales(&api, self.provider).await;
        }
        let finished = api.admin("POST", "/admin/version").await.body;
        assert_eq!(finished["version"], NEWEST, "{finished}");
        if let Some(work) = &self.identity.open_work {
            work.finish_refund(&api, self.provider).await;
        }
        changes.extend(compare_settled(&api, recorded, scope).await);
        if !is_restored {
            let front = Config {
                role: Role::Front,
                node_id: 0,
                ..first.clone()
            };
            changes.extend(compare_through_front((front, now_ms), &api, recorded, scope).await);
        }
        let uses = self.identity.uses.iter();
        for request in uses.filter(|it| !(is_restored && it.ends_with_restore)) {
            changes.extend(use_settled(&api, request).await);
        }
        if !is_restored {
            archiving::archive_and_restore(&api, recorded).await;
        }
        held::scan_tickets(&api, recorded).await;
        let (stops, nodes): (Vec<_>, Vec<_>) = nodes.into_iter().unzip();
        drop(stops);
        for node in nodes {
            node.await.expect("the node stops in good order");
        }
        self.verify(configs).await;
        changes
    }
}

/// Asks twice, because a front forwards the requests about an event until it has a view of it.
async fn compare_through_front(
    (config, now_ms): (Config, u64),
    core: &Api,
    recorded: &[Recorded],
    scope: &str,
) -> Vec<String> {
    let platform = FrontPlatform {
        clock: clock_of_data(now_ms),
        entropy: Platform::os_entropy(),
    };
    let providers = Providers::new(&config).expect("valid settings");
    let front = Front::start_with(config, platform, providers, Instruments::default());
    let front = front.expect("valid settings");
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let http = listener.local_addr().expect("its address");
    let api = Api::new(http, core.admin, core.tokens.clone());
    let serving = tokio::spawn(axum::serve(listener, front.router()).into_future());
    api.await_ready().await;
    let mut changes = compare_settled(&api, recorded, scope).await;
    changes.extend(compare_settled(&api, recorded, scope).await);
    serving.abort();
    changes
}

/// Returns as soon as there are exactly the intended changes.
async fn compare_settled(api: &Api, recorded: &[Recorded], scope: &str) -> Vec<String> {
    compare_until(api, recorded, |found| unexpected(scope, found).is_empty()).await
}

async fn compare_until(api: &Api, recorded: &[Recorded], is_settled: impl Fn(&[String]) -> bool) -> Vec<String> {
    let start = Instant::now();
    loop {
        let changes = answers::compare(api, recorded).await;
        if is_settled(&changes) || start.elapsed() > SETTLE_TIMEOUT {
            return changes;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// How the answer differs from the expected one. Reads are repeated, because lists follow a change in the background.
async fn use_settled(api: &Api, request: &Use) -> Option<String> {
    let start = Instant::now();
    loop {
        let answer = request.attempt(api).await;
        let change = request.difference(&answer)?;
        if request.method != "GET" || start.elapsed() > SETTLE_TIMEOUT {
            eprintln!("{change}: {}", answer.content);
            return Some(change);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// The node runs until the sender is dropped.
pub async fn start(config: Config, now_ms: u64) -> (oneshot::Sender<()>, JoinHandle<()>) {
    let platform = platform(&config.data_dir, now_ms);
    let providers = Providers::new(&config).expect("valid settings");
    let node = server::run(config, platform, providers).await;
    serve(node.expect("the data can be opened"))
}

/// As [`start`], for a node that imitates the previous release.
pub async fn start_previous(config: Config, now_ms: u64) -> (oneshot::Sender<()>, JoinHandle<()>) {
    let platform = platform(&config.data_dir, now_ms);
    let providers = Providers::new(&config).expect("valid settings");
    let instruments = Instruments {
        supports: Some(PREVIOUS),
        ..Instruments::default()
    };
    let node = server::run_with(config, platform, providers, instruments).await;
    serve(node.expect("the data can be opened"))
}

fn serve(node: server::Server) -> (oneshot::Sender<()>, JoinHandle<()>) {
    let (stop, stopped) = oneshot::channel::<()>();
    let serving = tokio::spawn(async move {
        let stopped = async {
            // The sender is dropped.
            let _ = stopped.await;
        };
        node.serve(stopped).await.expect("the node does not fail");
    });
    (stop, serving)
}
