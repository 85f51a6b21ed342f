//! Backups of a cluster that is selling: created, verified, restored into new clusters.

use std::collections::BTreeMap;
use std::fs::{File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use futures::future::select_all;
use http_client::Request;
use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::reconcile::reconcile;
use ops::backup::restore::restore;
use ops::verify::online::provider::Payment;
use ops::verify::online::{fetch, verify_nodes};
use server::admin::AuditLogView;
use server::admin::ReconcileOptions;
use server::config::Config;
use support::in_process::{
    APPLY, Buyers, PaidOrder, SHARDS, TestCluster, TestProvider, await_ready, configs, open_event, resume_at_start,
    successor_configs,
};
use support::{USHER, call};

use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);

/// Every paid order and its tickets, by the replicas of one node.
async fn paid_orders(cluster: &TestCluster) -> BTreeMap<String, Vec<String>> {
    let replica = fetch::replica(cluster.admin_addresses()[0]).await.unwrap();
    let orders = replica.groups.into_iter().flat_map(|group| group.orders);
    orders
        .filter(|order| order.is_paid())
        .map(|order| (order.order_id, order.tickets))
        .collect()
}

/// Goal: a backup contains everything acknowledged before it began, and is exactly the state that the cluster
/// had at the backup's log indexes; new clusters of any size continue from it. Method: buyers buy across
/// shards all the time, and the digests of all states of all replicas are recorded.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_taken_under_load_is_a_state_of_the_cluster_and_new_clusters_continue_from_it() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 3, provider.address);
    let old_config = old[0].clone();
    let old = TestCluster::start_new(old).await;
    let event = open_event(&old).await.id;
    let buyers = Buyers::start(&old, &event, 12, 1).await;
    buyers.await_paid(150).await;

    let (dir, began) = (root.path().join("backup"), Instant::now());
    let created = create(&dir, &old.admin_names(), None).await.unwrap();
    let mut before = buyers.paid_orders();
    before.retain(|order| order.paid_at < began);
    buyers.await_paid(before.len() + 60).await;
    let all = buyers.stop().await;

    for group in &created.manifest.groups {
        let live = old.digests.at(group.group, group.index);
        assert_eq!(live.as_ref(), Some(&group.digest), "group {}", group.group);
    }
    let mut groups = created.manifest.groups.iter();
    assert!(
        groups.any(|group| group.snapshot.is_some()),
        "the test needs a backup with snapshots"
    );
    let (status, end) = read_feed(&old, "now").await;
    assert_eq!(status, 200, "{end}");
    old.stop().await;
    Chain::open(&dir).unwrap().load().unwrap();

    for (number, size) in [3, 1, 5].into_iter().enumerate() {
        let root = root.path().join(format!("new-{size}"));
        let new = successor_configs(&root, size, &old_config, provider.address);
        let restored = restore(&dir, &new, None, None, &[]).await.unwrap().groups;
        for (restored, expected) in restored.iter().zip(&created.manifest.groups) {
            assert_eq!((restored.index, &restored.digest), (expected.index, &expected.digest));
        }
        assert_eq!(restored.len(), usize::from(SHARDS) + 1);

        if number == 0 {
            check_reconciliation(&new[0], &before, &all, &provider).await;
        } else {
            resume_at_start(&new);
        }
        let new = TestCluster::start(new).await;
        new.await_ready().await;
        check_audit_log(&new, &created.manifest.cluster_id.to_string()).await;
        let (status, rewound) = read_feed(&new, end["next"].as_str().unwrap()).await;
        assert_eq!((status, rewound["error"].as_str()), (410, Some("FEED_REWOUND")));
        let paid = paid_orders(&new).await;
        for order in &before {
            assert_eq!(paid.get(&order.order), Some(&order.tickets), "{order:?}");
        }
        assert!(paid.len() <= all.len());
        let buyers = Buyers::start(&new, &event, 4, 100 + number as u64).await;
        buyers.await_paid(20).await;
        buyers.stop().await;
        let (status, resumed) = read_feed(&new, rewound["cursor"].as_str().unwrap()).await;
        assert_eq!(status, 200, "{resumed}");
        assert_eq!(resumed["facts"][0]["type"], "order_paid", "{resumed}");
        if number == 0 {
            new.await_nothing_outstanding().await;
            let again = reconcile(&new.configs[0], APPLY).await.unwrap_err();
            assert!(again.to_string().contains("already running"), "{again}");
        }
        // The other two clusters are copies of the first one, and share its provider.
        let provider = (number == 0).then_some(provider.address);
        let report = verify_nodes(&new.admin_addresses(), provider, TIMEOUT).await.unwrap();
        assert!(!report.is_broken(), "{:?}", report.lines());
        new.stop().await;
    }
}

/// The paid orders after `cursor`, as an operator reads them.
async fn read_feed(cluster: &TestCluster, cursor: &str) -> (u16, serde_json::Value) {
    let addresses = cluster.http_addresses();
    let client = workload::client::ClusterClient::new(&addresses, 1);
    let token = workload::client::open_event::token(&client, "reader", "operator").await;
    let headers = http_client::bearer(&token.unwrap());
    let path = format!("/api/v1/feed?types=order_paid&cursor={cursor}");
    call(addresses[0], &Request::get(&path).with_headers(&headers)).await
}

/// The audit log continues that of the old cluster, and names the restore.
async fn check_audit_log(new: &TestCluster, old_cluster: &str) {
    let (_, view) = call(new.admin_addresses()[0], &Request::get("/admin/trail")).await;
    let view: AuditLogView = serde_json::from_value(view).unwrap();
    let actions: Vec<_> = view.records.iter().map(|r| r.action.as_str()).collect();
    assert_eq!(actions[..2], ["cluster.init", "event.create"], "{view:?}");
    // The reconciliation may have followed already.
    let mut records = view.records.iter();
    let later = ["cluster.reconcile", "cluster.return_lost_payments"];
    let restored = records.rfind(|r| !later.contains(&r.action.as_str())).unwrap();
    assert_eq!(restored.action, "cluster.restore", "{view:?}");
    assert_eq!(restored.by, "command line");
    assert!(restored.about.contains(old_cluster));
}

/// Money captured after the cut is listed. The later verification checks that the started node has returned it.
async fn check_reconciliation(config: &Config, before: &[PaidOrder], all: &[PaidOrder], provider: &TestProvider) {
    let charges = async || {
        let payments = fetch::payments(provider.address).await.unwrap();
        let charged = |payment: &&Payment| payment.is_charge() || payment.is_open();
        payments.iter().filter(charged).count()
    };
    let charges_before = charges().await;
    let listed = reconcile(config, ReconcileOptions::default()).await.unwrap();
    let lost = listed.payments.len();
    // Orders paid before the backup are kept. Of the others, up to one for each buyer can be within the cut
    // as well.
    assert!(lost > 0 && lost <= all.len() - before.len() + 12, "{lost}");
    assert!(
        before
            .iter()
            .all(|kept| listed.payments.iter().all(|it| it.order != kept.order))
    );
    assert_eq!(reconcile(config, APPLY).await.unwrap().payments.len(), lost);
    assert_eq!(charges().await, charges_before, "only a node moves money");
}

/// Goal: the documented commands work under load. Method: the commands are read from the manual and
/// run with the real program; only the address of the cluster is replaced.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_documented_commands_back_up_and_restore_a_cluster_under_load() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut old = configs(&root.path().join("old"), 3, provider.address);
    // The second backup is incremental only if no log is purged before it.
    old.iter_mut().for_each(|it| it.raft = Default::default());
    let old = TestCluster::start_new(old).await;
    let event = open_event(&old).await.id;
    let mut buyers = Some(Buyers::start(&old, &event, 6, 9).await);
    buyers.as_ref().unwrap().await_paid(30).await;
    let new = root.path().join("new");
    let new_configs = successor_configs(&new, 3, &old.configs[0], provider.address);
    std::fs::create_dir(&new).unwrap();
    std::fs::create_dir(root.path().join("backups")).unwrap();
    for config in &new_configs {
        let path = new.join(format!("node-{}.toml", config.node_id));
        std::fs::write(path, toml::to_string(config).unwrap()).unwrap();
    }
    let (admin, mut old) = (old.admin_names()[0].clone(), Some(old));
    let (mut nodes, mut output) = (Vec::new(), String::new());
    for line in crate::operations::backup_and_restore_commands() {
        let line = line.replace("127.0.0.1:8091", &admin);
        let words: Vec<&str> = line.split_whitespace().collect();
        assert_eq!(words[0], "usher", "{line}");
        // Readable for all users, unless the program prevents it.
        let mut command = tokio::process::Command::new("sh");
        command
            .args(["-c", "umask 022; exec \"$0\" \"$@\"", USHER])
            .args(&words[1..])
            .current_dir(root.path())
            .kill_on_drop(true);
        if words[1] == "start" {
            // As an earlier release created it.
            let config = &new_configs[nodes.len()];
            std::fs::set_permissions(&config.data_dir, Permissions::from_mode(0o755)).unwrap();
            let log = File::create(root.path().join(format!("node-{}.log", nodes.len()))).unwrap();
            command.stdout(Stdio::null()).stderr(log);
            nodes.push(command.spawn().unwrap());
            continue;
        }
        if words[2] == "restore" {
            if let Some(buyers) = buyers.take() {
                buyers.await_paid(buyers.paid_orders().len() + 5).await;
                buyers.stop().await;
            }
            old.take().unwrap().stop().await;
        }
        let done = command.output().await.unwrap();
        let text = [done.stdout, done.stderr].concat();
        let text = String::from_utf8_lossy(&text);
        // Without --apply there are payments left to return.
        let expected = i32::from(words[2] == "reconcile" && !words.contains(&"--apply"));
        assert_eq!(done.status.code(), Some(expected), "{line}\n{text}");
        output.push_str(&text);
    }
    for words in [
        "incremental",
        "complete, consistent and restorable",
        ": €20: the order is lost",
        "resumes the shop",
    ] {
        assert!(output.contains(words), "{words}: {output}");
    }
    let exits = nodes.iter_mut().map(|node| Box::pin(node.wait()));
    tokio::select! {
        () = await_ready(&new_configs, 2 * TIMEOUT) => {}
        (status, node, _) = select_all(exits) => {
            let log = std::fs::read_to_string(root.path().join(format!("node-{node}.log")));
            panic!("node {} ended, {status:?}: {log:?}", node + 1);
        }
    }
    let admins: Vec<_> = new_configs.iter().map(|config| config.admin).collect();
    let report = verify_nodes(&admins, None, TIMEOUT).await.unwrap();
    assert!(!report.is_broken(), "{:?}", report.lines());
    for mut node in nodes {
        node.kill().await.unwrap();
    }
    for config in &new_configs {
        let files = check_private(&config.data_dir);
        for part in ["wal/", "snapshots/", "read-model/"] {
            assert!(files.iter().any(|file| file.contains(part)), "{files:?}");
        }
    }
    for backup in std::fs::read_dir(root.path().join("backups")).unwrap() {
        assert!(check_private(&backup.unwrap().path()).len() > 2);
    }
}

/// Checks that only the owner can access a directory and everything in it. Returns the paths of the files.
fn check_private(path: &Path) -> Vec<String> {
    let metadata = std::fs::metadata(path).unwrap();
    let mode = metadata.permissions().mode() & 0o777;
    if metadata.is_file() {
        assert_eq!(mode, 0o600, "{}", path.display());
        return vec![path.display().to_string()];
    }
    assert_eq!(mode, 0o700, "{}", path.display());
    let entries = std::fs::read_dir(path).unwrap();
    let files = entries.flat_map(|entry| check_private(&entry.unwrap().path()));
    files.collect()
}
