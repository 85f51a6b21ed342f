//! Opens the stored data of a release with the present program, at the time at which it was stored.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use catalogue::version::{NEWEST, RESTORES};
use ops::backup::ErasedPeople;
use ops::backup::restore::restore;
use raft_node::platform::{Clock, Platform};
use server::config::{Config, Role};
use server::providers::Providers;
use server::{Front, FrontPlatform, Instruments};
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

use super::answers::{self, Recorded};
use super::api::{Api, Listener, POLL_INTERVAL};
use super::differences::{are_intended, unexpected};
use super::folder::{Folder, Identity};
use super::support::in_process::{TestProvider, configs};
use super::{archiving, stored_files};

/// Lists of orders are built in the background after a start.
const SETTLE_TIMEOUT: Duration = Duration::from_secs(5);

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

/// What a client finds changed when a node of this release opens the data directory.
pub async fn compare_data(release: &Folder) -> Vec<String> {
    let dir = tempfile::tempdir().expect("a directory");
    let identity = release.identity();
    let provider = TestProvider::start().await;
    let config = config(&identity, dir.path(), &provider);
    let data = release.path.join("data");
    stored_files::restore(&data, &config.data_dir).expect("a copy of the data");
    compare(&release.scope("data"), &release.answers(), identity, config).await
}

/// The same for a new cluster into which the backup is restored.
pub async fn compare_backup(release: &Folder) -> Vec<String> {
    let dir = tempfile::tempdir().expect("a directory");
    let identity = release.identity();
    let provider = TestProvider::start().await;
    let mut config = config(&identity, dir.path(), &provider);
    config.lineage = Some(identity.cluster_id);
    config.cluster_id = uuid::Uuid::from_u128(identity.cluster_id.as_u128() ^ 1);
    let backup = dir.path().join("backup");
    stored_files::restore(&release.path.join("backup"), &backup).expect("a copy of the backup");
    let erased = ErasedPeople::read(Path::new("none")).expect("an empty list");
    let restored = restore(&backup, std::slice::from_ref(&config), None, Some(&erased));
    restored.await.expect("the backup can be restored");
    let mut answers = release.answers();
    answers.retain(|answer| !answer.is_feed());
    compare(&release.scope("data"), &answers, identity, config).await
}

fn config(identity: &Identity, dir: &Path, provider: &TestProvider) -> Config {
    let mut configs = configs(dir, 1, provider.address);
    let mut config = configs.remove(0);
    config.cluster_id = identity.cluster_id;
    config.shards = identity.shards;
    config.secret = None;
    // As in the recording: the email of a waiting code is written with the present name.
    config.shop_name = "Lindhaven Tickets".to_owned();
    config
}

/// Compares before and after `usher cluster upgrade --finish`, with which decisions of the present release begin, and
/// through a front.
async fn compare(
    scope: &str,
    recorded: &[Recorded],
    identity: Identity,
    config: Config,
) -> Vec<String> {
    let api = Api::new(config.http, config.admin, identity.tokens);
    let is_restored = config.lineage.is_some();
    let front_config = Config {
        role: Role::Front,
        node_id: 0,
        ..config.clone()
    };
    let (stop, node) = start(config, identity.recorded_at_ms).await;
    api.await_ready().await;
    // Some intended changes begin with the upgrade.
    let mut changes = compare_until(&api, recorded, |found| are_intended(scope, found)).await;
    let (finish, nothing) = (("POST", "/admin/version"), ("application/json", &b""[..]));
    if is_restored {
        let show = ("GET", "/admin/version");
        let shown = api.send(Listener::Admin, show, nothing, None).await;
        let why = "a lower version would repeat receipt numbers";
        let version = shown.body["version"].as_u64();
        assert!(version >= Some(RESTORES.into()), "{why}: {}", shown.body);
    }
    let finished = api.send(Listener::Admin, finish, nothing, None).await;
    assert_eq!(finished.body["version"], NEWEST, "{}", finished.body);
    changes.extend(compare_settled(&api, recorded, scope).await);
    if !is_restored {
        let front = (front_config, identity.recorded_at_ms);
        changes.extend(compare_through_front(front, &api, recorded, scope).await);
        archiving::archive_and_restore(&api, recorded, identity.shards).await;
    }
    drop(stop);
    node.await.expect("the node stops in good order");
    changes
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

async fn compare_until(
    api: &Api,
    recorded: &[Recorded],
    is_settled: impl Fn(&[String]) -> bool,
) -> Vec<String> {
    let start = Instant::now();
    loop {
        let changes = answers::compare(api, recorded).await;
        if is_settled(&changes) || start.elapsed() > SETTLE_TIMEOUT {
            return changes;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// The node runs until the sender is dropped.
async fn start(config: Config, now_ms: u64) -> (oneshot::Sender<()>, JoinHandle<()>) {
    let platform = platform(&config.data_dir, now_ms);
    let providers = Providers::new(&config).expect("valid settings");
    let node = server::run(config, platform, providers).await;
    let node = node.expect("the data can be opened");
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
