//! Goal: a running node finds and repairs a flipped bit in each kind of file, and starts afterwards.
//! Method: three nodes on real files, one of which has every kind damaged at once.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::NodeConfig;
use raft_node::blobs::{BlobKey, BlobKind, Copies};
use raft_node::platform::Clock;
use raft_node::scrub::{Checked, Kind, ScrubOptions, ScrubStatus, Scrubber, Source};

use crate::toy::{Cluster, commit, eventually};

const GROUP: u32 = 1;
const OPTIONS: ScrubOptions = ScrubOptions {
    bytes_per_s: 1 << 30,
    state_interval_ms: 3_600_000,
    history_interval_ms: 3_600_000,
};

/// Paths of the files in a folder whose names have this ending, sorted.
fn files(root: &Path, folder: &str, ending: &str) -> Vec<String> {
    let entries = std::fs::read_dir(root.join(folder)).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let names = names.filter(|name| name.ends_with(ending));
    let mut paths: Vec<String> = names.map(|name| format!("{folder}/{name}")).collect();
    paths.sort();
    paths
}

/// Changes one byte in place, because the node may be appending to the file.
fn flip_bit(path: &Path, offset: u64) {
    use std::os::unix::fs::FileExt;
    let mut options = std::fs::OpenOptions::new();
    let file = options.read(true).write(true).open(path).unwrap();
    let mut byte = [0];
    file.read_exact_at(&mut byte, offset).unwrap();
    file.write_all_at(&[byte[0] ^ 0x10], offset).unwrap();
}

async fn pass(scrubber: &Scrubber) -> Vec<ScrubStatus> {
    scrubber.request_pass();
    let ended = || Some(scrubber.status()).filter(|all| all.iter().all(|it| !it.is_running));
    let all = eventually("the end of the pass", ended).await;
    for status in &all {
        let progress = &status.progress;
        assert!(progress.unrepaired.is_empty(), "{status:?}");
        assert!(progress.files > 0, "{status:?}");
    }
    all
}

fn damage_by_kind(all: &[ScrubStatus]) -> BTreeMap<&'static str, u64> {
    let damaged = all.iter().filter(|status| status.totals.damaged > 0);
    let counts = damaged.map(|status| (status.kind.name(), status.totals.damaged));
    counts.collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_flipped_bit_in_each_kind_of_file_is_repaired_without_a_restart() {
    let supports = Arc::new(|config: &mut NodeConfig| config.supports = 5);
    let mut cluster = Cluster::prepare(3, vec![GROUP], supports, Vec::new());
    cluster.storage.segment_bytes = 1 << 16;
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    let client = cluster.client(1);
    for number in 0..3 {
        commit(&client, GROUP, &format!("in the snapshot {number}")).await;
    }
    cluster.converge(GROUP).await;
    let node = &cluster.nodes[&2];
    node.rewrite_snapshot(GROUP).await.unwrap();
    node.require_version(5).await.unwrap();
    let last = commit(&client, GROUP, "only in the log").await;
    let content = Bytes::from(vec![7; 1_000]);
    let mut blobs = Vec::new();
    for kind in BlobKind::ALL {
        let stored = node.blobs().store(kind, content.clone(), Copies::Three);
        blobs.push(stored.await.unwrap());
    }
    cluster.converge(GROUP).await;
    let scrubber = Scrubber::start(node, OPTIONS, Vec::new());
    assert!(damage_by_kind(&pass(&scrubber).await).is_empty());

    let root = cluster.directory(2);
    let identity = std::fs::read(root.join("identity")).unwrap();
    let open_segment = files(&root, "wal", ".seg").pop().unwrap();
    let damaged = [
        (open_segment.clone(), 70),
        (files(&root, "snapshots", ".snap").remove(0), 30),
        (files(&root, "feed", ".seg").remove(0), 40),
        (blobs[0].to_string(), 500),
        (blobs[1].to_string(), 999),
        ("identity".to_owned(), 20),
        ("admitted".to_owned(), 3),
    ];
    for (path, offset) in &damaged {
        flip_bit(&root.join(path), *offset);
    }
    std::fs::write(root.join("feed/00000001.first"), [1; 12]).unwrap();
    let expected = BTreeMap::from([
        ("archive", 1),
        ("document", 1),
        ("feed", 1),
        ("log", 1),
        ("metadata", 3),
        ("snapshot", 1),
    ]);
    let report = pass(&scrubber).await;
    assert_eq!(damage_by_kind(&report), expected);
    assert_eq!(report[0].progress.repaired, [open_segment]);
    assert_eq!(damage_by_kind(&pass(&scrubber).await), expected, "no more");
    assert_eq!(std::fs::read(root.join("identity")).unwrap(), identity);
    for key in &blobs {
        assert_eq!(std::fs::read(root.join(key.to_string())).unwrap(), content);
    }

    // The spare segment is deleted too.
    for path in files(&root, "wal", "") {
        std::fs::remove_file(root.join(path)).unwrap();
    }
    assert!(!pass(&scrubber).await[0].progress.repaired.is_empty());

    // A file that this node should have, and never had.
    let lost = BlobKey::of(BlobKind::Archive, b"lost");
    node.blobs().set_referenced([lost].into());
    scrubber.request_pass();
    let ended = || Some(scrubber.status()).filter(|all| all.iter().all(|it| !it.is_running));
    let report = eventually("the end of the pass", ended).await;
    let unrepaired = report.iter().flat_map(|it| it.progress.unrepaired.keys());
    assert_eq!(unrepaired.cloned().collect::<Vec<_>>(), [lost.to_string()]);

    drop(scrubber);
    cluster.nodes[&2].shutdown().await;
    cluster.kill(2);
    cluster.open(2).await;
    assert!(cluster.status(2, GROUP).last_log_index >= last);
    commit(&client, GROUP, "after the restart").await;
    cluster.converge(GROUP).await;
    let (own, other) = (cluster.feed(2, GROUP).await, cluster.feed(1, GROUP).await);
    assert!(own.len() >= 5 && other.starts_with(&own), "{own:?}");
}

/// The node's clock, which a test can move forward.
struct ClockAhead(Arc<dyn Clock>, Arc<AtomicU64>);

impl Clock for ClockAhead {
    fn now_ms(&self) -> u64 {
        self.0.now_ms() + self.1.load(Ordering::Relaxed)
    }

    fn monotonic(&self) -> Duration {
        self.0.monotonic() + Duration::from_millis(self.1.load(Ordering::Relaxed))
    }
}

/// Three files whose checks are recorded. Each takes a minute, and that of the last never ends.
struct SlowFiles {
    checked: Mutex<Vec<String>>,
    ahead_ms: Arc<AtomicU64>,
}

impl Source for SlowFiles {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        Box::pin(async { Ok(["c", "a", "b"].map(str::to_owned).into()) })
    }

    fn check<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Checked> {
        Box::pin(async move {
            self.checked.lock().unwrap().push(name.to_owned());
            if name == "c" {
                std::future::pending::<()>().await;
            }
            self.ahead_ms.fetch_add(60_000, Ordering::Relaxed);
            Checked::default()
        })
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_pass_begins_by_itself_and_continues_after_a_restart() {
    let ahead_ms = Arc::new(AtomicU64::new(0));
    let without_watchdog = Arc::new(|config: &mut NodeConfig| config.stuck_after_ms = 0);
    let mut cluster = Cluster::prepare(1, vec![GROUP], without_watchdog, Vec::new());
    let ahead = ahead_ms.clone();
    cluster.adjust_platform = Arc::new(move |_, platform| {
        platform.clock = Arc::new(ClockAhead(platform.clock.clone(), ahead.clone()));
    });
    for expected in [vec!["a", "b", "c"], vec!["c"]] {
        cluster.open(1).await;
        let files = Arc::new(SlowFiles {
            checked: Mutex::default(),
            ahead_ms: ahead_ms.clone(),
        });
        let others: Vec<(Kind, Arc<dyn Source>)> = vec![(Kind::ArchiveIndex, files.clone())];
        let scrubber = Scrubber::start(&cluster.nodes[&1], OPTIONS, others);
        let checked = eventually("the last file", || {
            // Past the delay after a start.
            ahead_ms.fetch_add(5_000, Ordering::Relaxed);
            let checked = files.checked.lock().unwrap().clone();
            checked.contains(&"c".to_owned()).then_some(checked)
        });
        assert_eq!(checked.await, expected);
        drop(scrubber);
        cluster.nodes[&1].shutdown().await;
        cluster.kill(1);
    }
}
