//! `usher verify` claims only what it has judged.

use crate::support;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use axum::routing::get;
use axum::{Json, Router};
use ops::verify::offline;
use ops::verify::online::{fetch, verify_nodes};
use ops::verify::report::{Promise, Verdict};
use serde_json::{Value, json};
use server::archive_view::ArchiveView;
use support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event};
use support::usher;

const TIMEOUT: Duration = Duration::from_secs(60);

/// An operators' API with one empty shard, which reports `broken` as its ledger's violated invariant.
async fn node_that_reports(broken: Value) -> SocketAddr {
    let digests = json!([{"group": 1, "applied": 7, "digest": "aa"}]);
    let shard = json!({"applied": 7, "now_ms": 0, "digest": "aa", "orders": [], "sections": [], "broken": broken});
    let status = json!({"node_id": 1, "groups": []});
    let routes = Router::new()
        .route("/admin/status", get(async || Json(status)))
        .route("/admin/archive", get(async || Json(ArchiveView::default())))
        .route("/admin/digests", get(async || Json(digests)))
        .route("/admin/audit", get(async || Json(shard)));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async { axum::serve(listener, routes).await });
    address
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_violated_invariant_that_a_node_reports_fails_the_verification() {
    let broken = node_that_reports(json!("every deadline is in the due index: order 7")).await;
    let (code, text) = usher(&["verify", &broken.to_string()]).await;
    assert!(text.contains("every deadline is in the due index"), "{text}");
    assert_eq!(code, 1, "{text}");

    let sound = node_that_reports(Value::Null).await;
    let (code, text) = usher(&["verify", &sound.to_string()]).await;
    assert_eq!(code, 0, "{text}");
    for promise in ["P3", "P4", "P5", "P6", "P7"] {
        assert!(text.contains(&format!("{promise} not judged")), "{text}");
    }
}

/// Zeroes the last 40 % of a stopped node's log, as a lost page cache or an incomplete copy can leave it.
fn zero_end_of_log(data_dir: &Path) {
    let segments = std::fs::read_dir(data_dir.join("wal")).unwrap();
    let segments = segments.map(|entry| entry.unwrap().path());
    let segment = segments.filter(|path| path.extension().is_some_and(|kind| kind == "seg"));
    let segment = segment.max().unwrap();
    let mut bytes = std::fs::read(&segment).unwrap();
    let used = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
    bytes[used * 6 / 10..].fill(0);
    std::fs::write(&segment, bytes).unwrap();
}

/// Goal: the verification finds no violation in a healthy cluster, while it sells and after it was stopped, and it does
/// not claim that promises held beyond the end of a damaged log.
///
/// Method: buyers pay for orders across shards all the time, so at every moment some of them are between two steps.
/// Then the ends of the logs are zeroed, on one node after the other.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sale_is_verified_while_it_runs_and_from_damaged_logs_afterwards() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut configs = configs(root.path(), 3, provider.address);
    for config in &mut configs {
        // The logs keep all entries.
        config.raft.snapshot_every_entries = 20_000;
    }
    let mut cluster = TestCluster::start_new(configs).await;
    let event = open_event(&cluster).await.id;
    let buyers = Buyers::start(&cluster, &event, 12, 1).await;
    for round in 1..=4 {
        buyers.await_paid(round * 20).await;
        let admins = cluster.admin_addresses();
        let report = verify_nodes(&admins, Some(provider.address), TIMEOUT).await;
        let report = report.unwrap();
        assert!(!report.is_broken(), "{:#?}", report.lines());
        assert!(report.held(Promise::P4) && report.orders_paid > 0);
    }
    let dirs = cluster.configs.iter().map(|config| config.data_dir.clone());
    let dirs: Vec<PathBuf> = dirs.collect();
    // Without the first node, every committed entry is in both other logs.
    buyers.stop().await;
    cluster.stop_first().await;
    let buyers = Buyers::start(&cluster, &event, 12, 2).await;
    buyers.await_paid(20).await;
    // The nodes stop in the middle of the sale.
    cluster.stop().await;
    buyers.stop().await;

    let payments = fetch::payments(provider.address).await.unwrap();
    let all = offline::verify(&dirs, Some(&payments)).await.unwrap();
    assert!(!all.verdicts.is_broken(), "{:#?}", all.lines());
    assert!(all.verdicts.held(Promise::P4) && all.are_majority);

    zero_end_of_log(&dirs[0]);
    let damaged = offline::verify(&dirs[..1], None).await.unwrap();
    let last = |report: &offline::Report| report.nodes[0].logs.iter().map(|log| log.last).sum::<u64>();
    assert!(last(&damaged) < last(&all), "{:#?}", damaged.lines());
    assert!(damaged.verdicts.orders_paid < all.verdicts.orders_paid);
    for promise in [Promise::P3, Promise::P4] {
        assert!(!damaged.verdicts.held(promise), "{:#?}", damaged.lines());
    }

    let (dir, url) = (dirs[0].to_str().unwrap(), provider.address.to_string());
    let (code, text) = usher(&["verify", dir, "--provider", &url]).await;
    assert!(code == 1 && text.contains("was charged and is not paid"), "{text}");

    let with_another = offline::verify(&dirs[..2], Some(&payments)).await.unwrap();
    let text = with_another.lines().join("\n");
    assert!(!with_another.verdicts.is_broken(), "{text}");
    assert!(text.contains("; node 2 has "), "{text}");

    zero_end_of_log(&dirs[1]);
    let lost = offline::verify(&dirs, None).await.unwrap();
    assert_eq!(lost.verdicts.verdict(Promise::P3), Verdict::Broken);
}

/// The demo audits a tour or a festival from outside, and exits with 0 only if it has sold out.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_demo_of_a_tour_or_a_festival_keeps_its_limits_and_its_log_is_verified() {
    let sell = async |show: &str, audited: &str| {
        let root = tempfile::tempdir().unwrap();
        let dir = root.path().to_str().unwrap();
        let demo = format!("demo {show} --nodes 1 --shards 2 --buyers 12 --hold-seconds 5 --dir");
        let demo: Vec<&str> = demo.split(' ').chain([dir]).collect();
        let (code, text) = usher(&demo).await;
        assert!(code == 0 && text.contains(audited), "{text}");
        let (code, text) = usher(&["verify", &format!("{dir}/node-1")]).await;
        assert!(
            code == 0 && text.contains("P1 held") && text.contains("P7 held"),
            "{text}"
        );
    };
    tokio::join!(
        sell("--tour --seats 150", "P7 held"),
        sell("--festival --seats 40", "Sunday: sold 40 of 40")
    );
}
