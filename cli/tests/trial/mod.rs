//! Goal: `usher try` sells its samples once and correctly, each link of its welcome page works, and no other command
//! runs its data.
//!
//! Method: one trial, whose first run is killed. `welcome.mjs` visits the second one in Chromium, and the third one
//! continues it.

use std::path::Path;
use std::process::Stdio;

use ops::entropy::random_uuid;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use workload::local_cluster::ports::free_address;

use crate::support::{USHER, browser, eventually, succeed, usher};

const PACKAGES: &str = "playwright-core@1.66.1 axe-core@4.14.2";

struct Trial {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
    shop: String,
    admin: String,
}

impl Trial {
    async fn start(dir: &str) -> Self {
        let mut command = Command::new(USHER);
        command.args(["try", "--port", "0", "--dir", dir]);
        let command = command.stdout(Stdio::piped()).kill_on_drop(true);
        let mut process = command.spawn().expect("it starts");
        let mut output = BufReader::new(process.stdout.take().expect("a pipe")).lines();
        let mut address = async || {
            let line = output.next_line().await.expect("text").expect("a line");
            let word = line.split(' ').find(|word| word.contains("127.0.0.1:"));
            word.expect("an address").to_owned()
        };
        Self {
            shop: address().await.replace("/try", ""),
            admin: address().await,
            process,
            output,
        }
    }

    async fn expect(&mut self, start: &str) {
        let line = self.output.next_line().await.expect("text");
        let line = line.expect("a line");
        assert!(line.starts_with(start), "{line}");
    }

    /// The number of paid orders, which the verification reports if all promises are kept.
    async fn verified_orders(&self) -> u32 {
        let report = succeed(&["verify", &self.admin]).await;
        let (before, _) = report.split_once(" orders are paid").expect("a summary");
        let count = before.rsplit(' ').next().expect("a word");
        count.parse().expect("a number")
    }

    async fn stop(mut self) {
        let pid = self.process.id().and_then(|id| Pid::from_raw(id.cast_signed()));
        kill_process(pid.expect("it runs"), Signal::TERM).expect("a signal");
        assert!(self.process.wait().await.expect("it ends").success());
    }
}

async fn visit(shop: &str, packages: &Path, chromium: &Path) {
    // From there the script finds the npm packages.
    let script = packages.join("trial-welcome.mjs");
    std::fs::write(&script, include_str!("welcome.mjs")).expect("it can be written");
    let mut node = Command::new("node");
    let status = node.arg(script).arg(shop).arg(chromium).status().await;
    assert!(status.expect("node runs").success(), "a check failed");
}

async fn assert_refused(args: &[&str], cause: &str) {
    let (code, output) = usher(args).await;
    assert!(code != 0 && output.contains(cause), "{args:?}: {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_trial_sells_its_samples_once_and_shows_them_in_a_browser() {
    let browser = browser(PACKAGES).await;
    let root = tempfile::tempdir().expect("a directory");
    let path = |name: &str| root.path().join(name).display().to_string();
    let (dir, data) = (&path("trial"), &path("trial/data"));

    let mut killed = Trial::start(dir).await;
    eventually(async || match std::fs::read(path("trial/provider.jsonl")) {
        Ok(payments) if !payments.is_empty() => Ok(()),
        other => Err(format!("no payment: {other:?}")),
    })
    .await;
    killed.process.kill().await.expect("it ends");

    let mut trial = Trial::start(dir).await;
    assert_refused(&["try", "--port", "0", "--dir", dir], "another `usher try`").await;
    trial.expect("The sample tickets are being sold").await;
    if let Some((packages, chromium)) = browser {
        visit(&trial.shop, &packages, &chromium).await;
    }
    trial.expect("The samples are ready").await;
    succeed(&["payments", "reconcile", "--admin", &trial.admin]).await;
    let orders = trial.verified_orders().await;
    assert!((490..=510).contains(&orders), "{orders} orders");
    trial.stop().await;

    let mut trial = Trial::start(dir).await;
    trial.expect("The samples are ready").await;
    assert_eq!(trial.verified_orders().await, orders);
    trial.stop().await;
    succeed(&["verify", data]).await;

    assert_refused(&["try", "--port", "0", "--dir", &path("")], "not empty").await;
    other_commands_refuse(root.path(), dir, data).await;
}

async fn other_commands_refuse(root: &Path, dir: &str, data: &str) {
    let refusal = "only `usher try` can run";
    let [http, peer, admin, provider] = [(); 4].map(|()| free_address().expect("a port").to_string());
    let id = std::fs::read_to_string(Path::new(dir).join("usher-trial")).expect("the marker");
    let mut settings = json!({
        "cluster_id": random_uuid(), "node_id": 1, "data_dir": data, "dev": true,
        "http": http, "peer": peer, "admin": admin, "peers": [{"id": 1, "addr": peer}],
        "payments": {"gateway": "sandbox", "url": format!("http://{provider}"), "webhook_secret": "whsec_0123"},
    });
    let file = root.join("node.toml").display().to_string();
    let start = async |settings: &Value| {
        let text = toml::to_string(settings).expect("plain values");
        std::fs::write(&file, text).expect("it can be written");
        assert_refused(&["start", "--config", &file], refusal).await;
    };
    start(&settings).await;
    // The settings of a cluster that is restored from a backup of the trial.
    settings["data_dir"] = json!(root.join("restored"));
    settings["lineage"] = json!(id);
    start(&settings).await;

    let listeners = ["--listen", &http, "--peer", &peer, "--admin", &admin];
    let serve = ["serve", "tickets.test", "--behind-proxy", "--dir", dir];
    assert_refused(&[&serve[..], &listeners].concat(), refusal).await;
    assert_refused(&["dev", "--port", "0", "--dir", dir], refusal).await;
}
