//! Goal: the memory of a group's log is limited also when its entries are large, and purged entries can be removed from
//! the disk.
//!
//! Method: three nodes in one process with a small limit, and far fewer entries than lead to a snapshot.

use crate::toy;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use toy::{Adjust, Cluster, commit, eventually};

const LOG_BYTES_MAX: u64 = 200_000;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_log_of_few_large_entries_is_purged_on_all_replicas() {
    let adjust: Adjust = Arc::new(|config| config.log_bytes_max = LOG_BYTES_MAX);
    let mut cluster = Cluster::start(3, vec![0], adjust).await;
    let mut first = 0;
    for number in 0..30 {
        let command = format!("{number}{}", "x".repeat(50_000));
        let index = commit(&cluster.client(1), 0, &command).await;
        first = if number == 0 { index } else { first };
    }
    for node in [1, 2, 3] {
        eventually("a log below the limit", || {
            let status = cluster.status(node, 0);
            let purged = status.snapshot_index > first && status.log_bytes <= LOG_BYTES_MAX;
            purged.then_some(())
        })
        .await;
    }
    cluster.kill(3);
    cluster.open(3).await;
    let repeated = format!("0{}", "x".repeat(50_000));
    assert_eq!(commit(&cluster.client(3), 0, &repeated).await, first);
    cluster.converge(0).await;
}

/// Whether any file below `dir` contains `text`.
fn is_stored(dir: &Path, text: &str) -> bool {
    let mut paths = std::fs::read_dir(dir).unwrap().map(|it| it.unwrap().path());
    paths.any(|path| {
        if path.is_dir() {
            is_stored(&path, text)
        } else {
            // A spare segment can be renamed at any time.
            std::fs::read(&path).is_ok_and(|bytes| bytes.windows(text.len()).any(|it| it == text.as_bytes()))
        }
    })
}

/// Segments that were purged earlier become spares with their records, and the open one is never deleted by a purge.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn entries_that_are_purged_by_their_time_leave_every_file_of_the_log() {
    let mut cluster = Cluster::prepare(1, vec![0, 1], Arc::new(|_| {}), Vec::new());
    cluster.storage.segment_bytes = 16 << 10;
    cluster.open(1).await;
    cluster.nodes[&1].initialize().await.unwrap();
    let (client, wal) = (cluster.client(1), cluster.directory(1).join("wal"));
    let mut last = 0;
    for number in 0..20 {
        last = commit(&client, 0, &format!("{number}{}", "erased".repeat(500))).await;
    }
    let node = &cluster.nodes[&1];
    let until_ms = node.applied(0).unwrap().borrow().at_ms;
    tokio::time::sleep(Duration::from_millis(5)).await;
    let later = commit(&client, 0, "later").await;
    commit(&client, 1, "other group").await;

    node.purge_until(0, until_ms).await.unwrap();
    assert!(is_stored(&wal, "erased"));
    node.rewrite_log().await.unwrap();
    assert!(!is_stored(&wal, "erased"));
    assert!(node.backup_entries(0, last, last, usize::MAX).is_err());
    assert_eq!(node.backup_entries(0, later, later, usize::MAX).unwrap().len(), 1);
    assert!(is_stored(&wal, "later") && is_stored(&wal, "other group"));

    cluster.kill(1);
    cluster.open(1).await;
    assert_eq!(commit(&cluster.client(1), 0, "later").await, later);
}
