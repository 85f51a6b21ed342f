//! Goal: a cluster backs itself up, deletes only what has expired, reports failures, and can be restored to a point in
//! time.
//!
//! Method: runs of the schedule at chosen times against a node in this process, and real processes for the timer.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use http_client::{Request, bearer};
use jiff::Timestamp;
use ops::backup::scheduled::{self, Job, Report};
use serde_json::{Value, json};
use server::config::{BackupSettings, Config};
use workload::local_cluster::{Cluster, Plan};

use crate::backup_people::sign_in;
use crate::support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event, successor_configs};
use crate::support::{USHER, call, eventually, metrics, succeed, usher};

const DAY_S: i64 = 86_400;

pub fn text(path: &Path) -> &str {
    path.to_str().expect("UTF-8")
}

/// Encrypted backups in `root/backups`.
pub fn settings(root: &Path) -> BackupSettings {
    fs::write(root.join("key"), "ab".repeat(32)).expect("written");
    BackupSettings {
        to: Some(text(&root.join("backups")).to_owned()),
        key_file: Some(root.join("key")),
        ..BackupSettings::default()
    }
}

fn job_at(config: &Config, now_s: i64) -> Job {
    Job {
        settings: config.backup.clone(),
        cluster: config.cluster_id,
        lineage: config.origin_cluster_id(),
        founding: Some(uuid::Uuid::from_u128(1)),
        node: config.node_id,
        source: config.admin.to_string(),
        now_s,
        due_after_s: 1,
        ..Job::default()
    }
}

pub async fn run_at(config: &Config, now_s: i64) -> Report {
    let report = scheduled::run(&job_at(config, now_s)).await;
    assert_eq!(report.warning, None);
    report
}

pub async fn next_second() -> i64 {
    let next = Timestamp::now().as_second() + 1;
    while Timestamp::now().as_second() < next {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    next
}

async fn refused(args: &[&str], why: &str) {
    let (code, said) = usher(args).await;
    assert!(code != 0 && said.contains(why), "{why}: {said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn chains_are_continued_replaced_when_damaged_and_pruned() {
    let root = tempfile::tempdir().expect("a directory");
    let (store, key) = (root.path().join("backups"), root.path().join("key"));
    let provider = TestProvider::start().await;
    let mut nodes = configs(root.path(), 1, provider.address);
    nodes[0].backup = settings(root.path());
    let cluster = TestCluster::start_new(nodes).await;
    let config = &cluster.configs[0];
    let take = async |now_s| store.join(run_at(config, now_s).await.taken.expect("due"));
    let is_full = |backup: &Path| text(backup).ends_with("_full");

    let (first, second) = (take(10).await, take(20).await);
    assert!(is_full(&first) && !is_full(&second));
    let early = run_at(config, 20).await;
    assert_eq!((early.newest_s, early.taken), (Some(20), None));
    let formed_again = Job {
        founding: Some(uuid::Uuid::max()),
        ..job_at(config, 30 * DAY_S)
    };
    let report = scheduled::run(&formed_again).await;
    assert_eq!((report.newest_s, report.taken), (None, None));
    assert!(report.warning.expect("refused").contains("an earlier cluster"));
    let long_lived = Job {
        founding: None,
        ..job_at(config, 20)
    };
    assert_eq!(scheduled::run(&long_lived).await.newest_s, Some(20));
    let verify = ["backup", "verify", text(&store), "--key-file", text(&key)];
    assert!(succeed(&verify).await.contains("in 2 backups"));
    refused(&verify[..3], "it is encrypted").await;

    let log = first.join("group-0000.log");
    let mut bytes = fs::read(&log).expect("a log");
    *bytes.last_mut().expect("a tag") ^= 1;
    fs::write(&log, bytes).expect("written");
    refused(&verify, "damaged or changed").await;
    fs::write(&log, "plain").expect("written");
    refused(&verify, "it is not encrypted").await;
    let interrupted = take(30).await;
    assert!(is_full(&interrupted), "a damaged chain is not continued");
    fs::remove_file(interrupted.join("manifest.json.sha256")).expect("removed");
    let third = take(40).await;
    assert!(is_full(&third) && !interrupted.exists());
    fs::write(&key, "cd".repeat(32)).expect("written");
    refused(&verify, "another key").await;
    fs::write(&key, format!("{}\n{}\n", "cd".repeat(32), "ab".repeat(32))).expect("written");
    assert!(!is_full(&take(50).await), "the old key still decrypts");

    let other = text(&first).replace(&config.cluster_id.to_string(), &uuid::Uuid::max().to_string());
    let foreign = [
        Path::new(&other).join("manifest.json.sha256"),
        store.join("monday/group-0000.log"),
        first.join("notes.txt"),
    ];
    for file in &foreign {
        fs::create_dir_all(file.parent().expect("a parent")).expect("created");
        fs::write(file, "").expect("written");
    }
    assert!(is_full(&take(7 * DAY_S + 39).await) && second.exists());
    assert!(!is_full(&take(7 * DAY_S + 40).await));
    assert!(!second.exists() && !log.exists() && third.exists());
    assert!(foreign.iter().all(|file| file.exists()));
    refused(&verify, "Choose one with --cluster").await;
    succeed(&[&verify[..], &["--cluster", &config.cluster_id.to_string()]].concat()).await;
    // Backups that a wrong clock has dated ahead do not suspend the schedule.
    assert!(!is_full(&take(60).await));

    // A stop in the second of the newest backup takes another one. It is incremental for speed.
    let mut last = job_at(config, 60);
    (last.is_last, last.settings.full_every_s) = (true, 1);
    let report = scheduled::run(&last).await;
    assert_eq!((report.newest_s, report.warning), (Some(61), None));
    let last = store.join(report.taken.expect("a last backup"));
    assert!(!is_full(&last));
    fs::remove_file(last.join("group-0001.log")).expect("removed");
    let report = run_at(config, 70).await;
    assert!(report.damage.expect("found").contains("it is missing"));
    assert!(report.taken.expect("due").ends_with("_full"));
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_point_in_time_is_restored_without_people_who_were_erased_later() {
    let root = tempfile::tempdir().expect("a directory");
    let store = root.path().join("backups");
    let provider = TestProvider::start().await;
    let mut nodes = configs(&root.path().join("old"), 1, provider.address);
    nodes[0].backup = settings(root.path());
    nodes[0].raft = Default::default();
    let config = nodes[0].clone();
    let old = TestCluster::start_new(nodes).await;
    let event = open_event(&old).await.id;
    let path = format!("/api/v1/events/{event}");
    let sold = async |cluster: &TestCluster| {
        call(cluster.configs[0].http, &Request::get(&path)).await.1["counts"]["sold"].clone()
    };
    let sell = async |seed| {
        let buyers = Buyers::start(&old, &event, 2, seed).await;
        buyers.await_paid(3).await;
        let seats = 2 * buyers.stop().await.len();
        old.await_nothing_outstanding().await;
        seats
    };
    let (ann, bob, cy) = (
        sign_in(&old, "ann@example.org").await,
        sign_in(&old, "bob@example.org").await,
        sign_in(&old, "cy@example.org").await,
    );
    run_at(&config, Timestamp::now().as_second()).await;
    let before = sell(1).await;
    let (location, transfer) = scheduled::open(&config.backup).expect("valid settings");
    let taken = transfer
        .create(&location.join("manual"), &old.admin_names(), None)
        .await;
    taken.expect("a manual backup");
    let manual = store.join("manual");
    let time = Timestamp::now().to_string();
    let after = sell(2).await;
    for (session, path) in [(&ann, "/api/v1/me"), (&cy, "/api/v1/me/session")] {
        let headers = bearer(session["token"].as_str().expect("a token"));
        let delete = Request {
            method: "DELETE",
            ..Request::get(path).with_headers(&headers)
        };
        assert_eq!(call(config.http, &delete).await.0, 204);
    }
    run_at(&config, next_second().await).await;
    old.stop().await;

    for (name, from, flags, seats) in [
        ("earlier", &store, &["--time", &time][..], before),
        ("newest", &store, &[], before + after),
        ("manual", &manual, &[], before),
        ("manual-with-list", &manual, &["--erased", "none"][..], before),
    ] {
        let mut new = successor_configs(&root.path().join(name), 1, &config, provider.address);
        new[0].backup = config.backup.clone();
        let file = root.path().join("node.toml");
        fs::write(&file, toml::to_string(&new[0]).expect("plain data")).expect("written");
        let restore = ["backup", "restore", "--from", text(from), "--config", text(&file)];
        for (time, why) in [
            ("2001-01-01T00:00:00Z", "did not exist yet"),
            ("2999-01-01T00:00:00Z", "the backup ends at"),
        ] {
            refused(&[&restore[..], &["--time", time]].concat(), why).await;
        }
        let settings = fs::read_to_string(&file).expect("written above");
        let others = settings.lines().filter(|line| !line.starts_with("secret ="));
        let others = others.collect::<Vec<_>>().join("\n");
        let secret: String = (0..32_u8)
            .map(|byte| format!("{:02x}", byte.wrapping_mul(byte) ^ byte.wrapping_mul(157)))
            .collect();
        fs::write(&file, format!("secret = \"{secret}\"\n{others}")).expect("written");
        refused(&restore, "encrypted with another one").await;
        fs::write(&file, settings).expect("written");
        // The list of a former cluster, which this key cannot read, may have erasures that the others lack.
        let (lineage, former) = (config.origin_cluster_id(), uuid::Uuid::from_u128(7));
        let list = store.join(format!("erased_{lineage}_{former}.json"));
        fs::write(&list, "[]").expect("written");
        refused(&restore, "you can move the file").await;
        let check = || ops::backup::repository::check_erasures(&location, lineage, &transfer);
        assert!(check().await.is_err());
        fs::remove_file(list).expect("written above");
        check().await.expect("the others are readable");
        let said = succeed(&[&restore, flags].concat()).await;
        assert!(said.contains(", 1 erased people"), "{name}: {said}");
        let new = TestCluster::start(new).await;
        new.await_ready().await;
        assert_eq!(sold(&new).await, seats, "{name}");
        let renew = async |session: &Value| {
            let body = json!({ "renewal_token": session["renewal_token"] }).to_string();
            let request = Request::post("/api/v1/sessions/renewals", body.as_bytes());
            call(new.configs[0].http, &request).await.0
        };
        assert_eq!((renew(&ann).await, renew(&bob).await), (401, 200));
        assert_eq!(renew(&cy).await, 401, "{name}");
        new.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_earlier_time_of_a_manual_backup_lacks_what_the_backup_has_as_erased_or_withdrawn() {
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let mut nodes = configs(&root.path().join("old"), 1, provider.address);
    nodes[0].raft = Default::default();
    let config = nodes[0].clone();
    let old = TestCluster::start_new(nodes).await;
    let (admin, backup) = (config.admin.to_string(), root.path().join("manual"));
    let ann = sign_in(&old, "ann@example.org").await;
    let staff =
        async |verb: &str, email: &str| succeed(&["staff", verb, email, "--role", "operator", "--admin", &admin]).await;
    staff("add", "olga@example.org").await;
    staff("add", "otto@example.org").await;
    let time = next_second().await;
    let time = Timestamp::from_second(time).expect("the present").to_string();
    next_second().await;
    staff("remove", "otto@example.org").await;
    let headers = bearer(ann["token"].as_str().expect("a token"));
    let erase = Request {
        method: "DELETE",
        ..Request::get("/api/v1/me").with_headers(&headers)
    };
    assert_eq!(call(config.http, &erase).await.0, 204);
    succeed(&["backup", "create", "--to", text(&backup), "--admin", &admin]).await;
    old.stop().await;

    let new = successor_configs(&root.path().join("new"), 1, &config, provider.address);
    let file = root.path().join("node.toml");
    fs::write(&file, toml::to_string(&new[0]).expect("plain data")).expect("written");
    let restore = ["backup", "restore", "--from", text(&backup), "--config", text(&file)];
    let said = succeed(&[&restore[..], &["--time", &time, "--erased", "none"]].concat()).await;
    assert!(said.contains(", 1 erased people"), "{said}");
    assert!(said.contains("olga@") && !said.contains("otto@"), "{said}");
}

/// Each node reaches the store through a link of its own. At first, a file is in the place of each link.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_node_steps_in_while_the_leader_cannot_reach_the_store() {
    let root = tempfile::tempdir().expect("a directory");
    let store = root.path().join("store");
    fs::create_dir(&store).expect("created");
    let link = |index: usize| root.path().join(format!("link-{index}"));
    let mut cluster = Cluster::prepare(&Plan::new(3, 1, root.path()), USHER.into()).expect("ports");
    cluster.write_configs().expect("written");
    for (setting, value) in [
        ("backup.to", "ftp://a"),
        ("backup.key_file", "/dev/null"),
        ("backup.every_s", "0"),
    ] {
        let mut check = Command::new(USHER);
        check.args(["config", "check", "--set", &format!("{setting}={value}")]);
        let output = check
            .arg(root.path().join("node-1.toml"))
            .env("USHER_BACKUP__TO", &store)
            .output()
            .expect("usher starts");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(2) && said.contains(setting), "{said}");
    }
    for index in 0..3 {
        fs::write(link(index), "").expect("written");
        let to = format!("USHER_BACKUP__TO={}", link(index).display());
        cluster.nodes[index].wrapper = ["env", &to, "USHER_BACKUP__EVERY_S=1"].map(Into::into).into();
        cluster.start_node(index).expect("started");
    }
    cluster.initialize().await.expect("initialized");
    let admins = cluster.admin_addresses();
    let metric =
        async |index: usize, name: &str| metrics(admins[index]).await.sum(&format!("usher_backup_{name}"), &[]);
    let exceeds = async |index, name: &str, value| {
        eventually(async || {
            (metric(index, name).await > value)
                .then_some(())
                .ok_or(format!("{name} of {index}"))
        })
        .await;
    };
    let status = async |index: usize| call(admins[index], &Request::get("/admin/status")).await.1;
    let failed = "the scheduled backup failed";
    let warns = async |index| status(index).await["health"]["warnings"].to_string().contains(failed);
    let repair = |index| {
        let new = root.path().join("new-link");
        std::os::unix::fs::symlink(&store, &new).expect("linked");
        fs::rename(new, link(index)).expect("renamed");
    };
    let leader = eventually(async || {
        status(0).await["groups"][0]["leader"]
            .as_u64()
            .ok_or("no leader".to_owned())
    })
    .await;
    let (leader, follower) = (leader as usize - 1, leader as usize % 3);
    let success = "last_success_timestamp_seconds";

    repair(follower);
    exceeds(follower, success, 0.0).await;
    exceeds(leader, "failures_total", 1.0).await;
    assert!(warns(leader).await && !warns(follower).await);
    assert_eq!(
        (metric(leader, success).await, metric(leader, "interval_seconds").await),
        (0.0, 1.0)
    );
    let log = fs::read_to_string(root.path().join(format!("node-{}.log", leader + 1))).expect("a log");
    // The first failure, and the beginning of the problem.
    assert!((1..=2).contains(&log.matches(failed).count()), "{log}");

    cluster.kill_node(follower);
    let killed_s = Timestamp::now().as_second() as f64;
    repair(leader);
    exceeds(leader, success, killed_s).await;
    assert!(!warns(leader).await);
    // With the follower gone, the cluster stops with the leader. The third node then has no majority, and still stops
    // in good order.
    for (index, expected) in [
        (leader, "took and verified a backup"),
        (3 - leader - follower, "takes no last backup"),
    ] {
        cluster.stop_node(index).await.expect("a clean stop");
        let log = root.path().join(format!("node-{}.log", index + 1));
        let log = fs::read_to_string(log).expect("a log");
        let at_stop = log.split_once("taking a last backup").map(|(_, rest)| rest);
        assert_eq!(at_stop.is_some(), index == leader, "{log}");
        assert!(at_stop.unwrap_or(&log).contains(expected), "{log}");
    }
    let verified = succeed(&["backup", "verify", text(&store)]).await;
    assert!(
        verified.contains(&format!("-n{}_after-", leader + 1)),
        "it continues the other node's chain: {verified}"
    );
}
