//! Goal: one start with another secret or a wrong clock does no lasting harm.
//!
//! Method: a single node is started again and again on its data directory, with the checks of a real start.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use http_client::{Request, bearer};
use raft_node::platform::{Clock, Platform};
use serde_json::json;
use server::config::Config;
use server::providers::Providers;
use server::{RunError, secret_fingerprint};
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use workload::client::ClusterClient;
use workload::client::open_event::{self, rfc3339};

use crate::support::in_process::{TestProvider, await_ready, configs};
use crate::support::{call, eventually, succeed, usher};

const DAY_MS: u64 = 86_400_000;
const TIMEOUT: Duration = Duration::from_secs(60);

struct DaysAhead(Arc<dyn Clock>, u64);

impl Clock for DaysAhead {
    fn now_ms(&self) -> u64 {
        self.0.now_ms() + self.1 * DAY_MS
    }

    fn monotonic(&self) -> Duration {
        self.0.monotonic()
    }
}

struct Running {
    stop: oneshot::Sender<()>,
    serving: JoinHandle<Result<(), RunError>>,
}

impl Running {
    async fn start(config: &Config, day: u64) -> Result<Self, RunError> {
        let mut platform = Platform::os(&config.data_dir).unwrap();
        platform.clock = Arc::new(DaysAhead(platform.clock, day));
        let providers = Providers::new(config).unwrap();
        let server = server::run(config.clone(), platform, providers).await?;
        let (stop, stopped) = oneshot::channel();
        let serving = tokio::spawn(server.serve(async { stopped.await.unwrap_or_default() }));
        Ok(Self { stop, serving })
    }

    async fn ready(config: &Config, day: u64) -> Self {
        let running = Self::start(config, day).await.unwrap();
        await_ready(std::slice::from_ref(config), TIMEOUT).await;
        running
    }

    async fn stop(self) {
        drop(self.stop);
        self.serving.await.unwrap().unwrap();
    }
}

fn single_node(root: &Path, provider: &TestProvider) -> Config {
    let mut config = configs(root, 1, provider.address).remove(0);
    config.bootstrap = true;
    config
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_secret_is_refused_until_an_operator_replaces_it() {
    let (root, provider) = (tempfile::tempdir().unwrap(), TestProvider::start().await);
    let old = single_node(root.path(), &provider);
    let new = Config {
        secret: Some("7b".repeat(32)),
        ..old.clone()
    };
    let file = root.path().join("node.toml");
    std::fs::write(&file, toml::to_string(&new).unwrap()).unwrap();
    let file = file.to_str().unwrap();
    let is_refusal = |text: &str| text.contains("usher secret replace");

    let node = Running::ready(&old, 0).await;
    // The backup has no profile, so only the node's report of its settings tells the secret.
    let mut restored = new.clone();
    restored.lineage = Some(old.cluster_id);
    restored.cluster_id = uuid::Uuid::from_u128(7);
    restored.data_dir = root.path().join("restored");
    let mut attempts = 0;
    eventually(async || {
        attempts += 1;
        let backup = root.path().join(format!("backup-{attempts}"));
        let (to, admin) = (backup.to_str().unwrap(), old.admin.to_string());
        succeed(&["backup", "create", "--to", to, "--admin", &admin]).await;
        restored.data_dir.set_extension(attempts.to_string());
        let nodes = std::slice::from_ref(&restored);
        match ops::backup::restore::restore(&backup, nodes, None, None, &[]).await {
            Err(error) if error.to_string().starts_with("secret:") => Ok(()),
            other => Err(format!("{other:?}")),
        }
    })
    .await;
    node.stop().await;

    let refused = Running::start(&new, 0).await.err().expect("a refusal");
    assert!(is_refusal(&refused.to_string()), "{refused}");
    let (code, text) = usher(&["config", "check", file]).await;
    assert!(code == 2 && is_refusal(&text), "{text}");

    // The data of an earlier release has no fingerprint file. A refused start must not make the next one pass.
    std::fs::remove_file(old.data_dir.join(secret_fingerprint::FILE)).unwrap();
    for _ in 0..2 {
        let node = Running::start(&new, 0).await.unwrap();
        let ended = tokio::time::timeout(TIMEOUT, node.serving).await;
        let refused = ended.expect("it stops").unwrap().unwrap_err();
        assert!(is_refusal(&refused.to_string()), "{refused}");
    }
    Running::ready(&old, 0).await.stop().await;

    let replace = ["secret", "replace", "--config", file, "--apply"];
    let text = succeed(&replace[..4]).await;
    assert!(text.contains("the codes of all sold tickets"), "{text}");
    assert!(Running::start(&new, 0).await.is_err(), "only a list");
    succeed(&replace).await;
    assert_eq!(usher(&replace).await.0, 2, "nothing is left to replace");
    Running::ready(&new, 0).await.stop().await;
    assert!(Running::start(&old, 0).await.is_err());
}

/// The event's `status` in the archive.
async fn archive_status(config: &Config, event: &str) -> String {
    let token = open_event::token(&ClusterClient::new(&[config.http], 1), "olga", "operator").await;
    let (path, headers) = (format!("/api/v1/events/{event}/archive"), bearer(&token.unwrap()));
    let (_, body) = call(config.http, &Request::get(&path).with_headers(&headers)).await;
    body["status"].as_str().unwrap_or_default().to_owned()
}

async fn await_archive_status(config: &Config, event: &str, wanted: &str) {
    eventually(async || match archive_status(config, event).await {
        status if status == wanted => Ok(()),
        status => Err(status),
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wrong_clock_archives_nothing_for_a_day_and_its_correction_is_followed() {
    let (root, provider) = (tempfile::tempdir().unwrap(), TestProvider::start().await);
    let config = single_node(root.path(), &provider);
    let admin = config.admin.to_string();
    let reset = ["cluster", "reset-clock", "--admin", &admin, "--dry-run"];

    let node = Running::ready(&config, 0).await;
    let starts_at_ms = Platform::os_clock().now_ms() + 40 * DAY_MS;
    let event = json!({
        "name": "Gala", "venue": "Test", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR", "hold_seconds": 600,
        "max_per_order": 4, "max_per_buyer": 4, "queue": null, "about": {"starts_at": rfc3339(starts_at_ms.cast_signed())},
        "sections": [{"name": "A", "rows": 1, "seats_per_row": 4, "price": 1_000}],
    });
    let event = open_event::create(&[config.http], &event).await.unwrap().id;
    node.stop().await;

    let node = Running::ready(&config, 744).await;
    // The search for events that are due begins with the node's jobs.
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert_eq!(archive_status(&config, &event).await, "live");
    node.stop().await;
    let node = Running::ready(&config, 14).await;
    assert_eq!(usher(&reset).await.0, 0, "all groups have followed");
    node.stop().await;

    // After a day the clock is believed, and only an operator takes it back.
    Running::ready(&config, 744).await.stop().await;
    let node = Running::ready(&config, 746).await;
    await_archive_status(&config, &event, "archived").await;
    node.stop().await;
    let node = Running::ready(&config, 14).await;
    assert_eq!(usher(&reset).await.0, 1);
    succeed(&reset[..4]).await;
    await_archive_status(&config, &event, "live").await;
    node.stop().await;
}
