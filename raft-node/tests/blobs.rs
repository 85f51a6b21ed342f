//! Goal: a blob is stored on as many nodes as were asked for, a damaged copy is never returned or counted, and a blob
//! that is stored again is not removed.
//!
//! Method: three nodes in one process with real sockets and files, which the tests change behind the nodes' backs.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::blobs::{BlobError, BlobKey, BlobKind, BlobUsage, Blobs, Checked, Copies, offline};
use raft_node::platform::disk::{DiskCapacity, File};
use raft_node::platform::{Disk, Platform};

use crate::toy::{Cluster, commit, eventually};

/// More than two pieces.
const SIZE: usize = 600_000;

fn content(seed: u8) -> Bytes {
    (0..SIZE).map(|at| (at % 251) as u8 ^ seed).collect()
}

fn prepared() -> Cluster {
    Cluster::prepare(3, vec![0], Arc::new(|_| {}), Vec::new())
}

async fn started(mut cluster: Cluster) -> Cluster {
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    commit(&cluster.client(1), 0, "started").await;
    cluster.converge(0).await;
    for node in 1..=3 {
        await_links(&cluster, node).await;
    }
    cluster
}

async fn await_links(cluster: &Cluster, node: u64) {
    let key = BlobKey::of(BlobKind::Archive, b"any");
    for peer in cluster.nodes.keys() {
        let mut attempts = 0;
        while blobs(cluster, node).held_by(*peer, &[key]).await.is_none() {
            attempts += 1;
            assert!(attempts < 400, "node {node} does not reach node {peer}");
            tokio::time::sleep(std::time::Duration::from_millis(50)).await;
        }
    }
}

fn blobs(cluster: &Cluster, node: u64) -> Blobs {
    cluster.nodes[&node].blobs().clone()
}

fn path(cluster: &Cluster, node: u64, key: BlobKey) -> PathBuf {
    cluster.directory(node).join(key.to_string())
}

fn flip_bit(cluster: &Cluster, node: u64, key: BlobKey) {
    let mut bytes = std::fs::read(path(cluster, node, key)).unwrap();
    bytes[SIZE / 2] ^= 1;
    std::fs::write(path(cluster, node, key), bytes).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_damaged_copy_is_replaced_from_a_peer_or_kept_aside() {
    let cluster = started(prepared()).await;
    let [one, two, three] = [1, 2, 3].map(|node| blobs(&cluster, node));
    let store = || one.store(BlobKind::Archive, content(1), Copies::Three);
    let key = store().await.unwrap();
    let (files, bytes) = (1, SIZE as u64);
    assert_eq!(three.usage(BlobKind::Archive), BlobUsage { files, bytes });
    assert_eq!(three.check(key).await, Ok(Checked::Intact { bytes }));
    let end = three.read_range(key, bytes - 10..bytes + 10).await;
    assert_eq!(end, Ok(content(1).slice(SIZE - 10..)));

    flip_bit(&cluster, 2, key);
    assert_eq!(two.check(key).await, Ok(Checked::Repaired { bytes }));
    flip_bit(&cluster, 3, key);
    assert!(three.read(key).await == Ok(content(1)));
    assert_eq!((three.damage_count(), three.damaged()), (1, Vec::new()));

    // No intact copy is left. The senders learn of their damage from the receiver.
    std::fs::remove_file(path(&cluster, 1, key)).unwrap();
    flip_bit(&cluster, 2, key);
    flip_bit(&cluster, 3, key);
    assert_eq!(one.read(key).await.err(), Some(BlobError::Unavailable));
    eventually("copies that are set aside", || {
        (two.damaged() == [key] && three.damaged() == [key]).then_some(())
    })
    .await;
    assert_eq!(one.held_by(2, &[key]).await, Some(vec![false]));
    let aside = path(&cluster, 2, key).with_extension("damaged");
    assert!(aside.exists());

    store().await.unwrap();
    assert!(two.read(key).await == Ok(content(1)));
    assert!(!aside.exists());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_was_down_is_no_copy_and_fetches_what_it_reads() {
    let mut cluster = started(prepared()).await;
    let one = blobs(&cluster, 1);
    cluster.nodes[&3].shutdown().await;
    cluster.kill(3);
    let store = |copies| one.store(BlobKind::Document, content(2), copies);
    let key = store(Copies::Majority).await.unwrap();
    let (stored, required) = (2, 3);
    let too_few = BlobError::TooFewCopies { stored, required };
    let refused = one.store(BlobKind::Archive, content(5), Copies::Three);
    assert_eq!(refused.await, Err(too_few));
    for node in [1, 2] {
        assert_eq!(blobs(&cluster, node).usage(BlobKind::Archive).files, 0);
    }
    assert_eq!(one.held_by(3, &[key]).await, None);

    // The stopped node gets a blob from a restore, and has the remains of an interrupted write.
    let disk = Platform::os(&cluster.directory(3)).unwrap().disk;
    let restored = offline::write(&*disk, BlobKind::Document, content(3));
    let restored = restored.await.unwrap();
    let unfinished = cluster.directory(3).join("documents/0.tmp");
    std::fs::write(&unfinished, b"half").unwrap();
    assert_eq!(offline::list(&*disk).await.unwrap(), [restored]);
    assert!(offline::read(&*disk, restored).await.unwrap() == Some(content(3)));
    cluster.open(3).await;
    await_links(&cluster, 3).await;
    let three = blobs(&cluster, 3);
    assert!(three.has(restored) && !three.has(key) && !unfinished.exists());
    assert_eq!(three.read_range(key, 1..3).await, Ok(content(2).slice(1..3)));
    three.rescan().await.unwrap();
    assert_eq!(three.usage(BlobKind::Document).bytes, 2 * SIZE as u64);

    // Storing a blob again voids the decision to remove it, on every node that is counted.
    await_links(&cluster, 1).await;
    let two = blobs(&cluster, 2);
    let listed = [(&one, one.list()[0]), (&two, two.list()[0])];
    store(Copies::Three).await.unwrap();
    for (node, blob) in listed {
        assert_eq!(node.remove(blob).await, Ok(false));
        assert_eq!(node.remove(node.list()[0]).await, Ok(true));
    }
    assert!(!path(&cluster, 1, key).exists() && !two.has(key));
}

/// A disk with more free space than a node keeps for its log, but less than twice as much.
struct AlmostFull(Arc<dyn Disk>);

impl Disk for AlmostFull {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        self.0.open(path, create)
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        self.0.list(dir)
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.0.rename(from, to)
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.0.remove(path)
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.0.sync_dir(dir)
    }

    fn capacity(&self) -> BoxFuture<'_, io::Result<Option<DiskCapacity>>> {
        let (free, total) = (700 << 20, 100 << 30);
        Box::pin(async move { Ok(Some(DiskCapacity { free, total })) })
    }

    fn lock(&self) -> BoxFuture<'_, io::Result<Box<dyn Send + Sync>>> {
        self.0.lock()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_almost_full_disk_takes_no_new_blobs_but_those_that_it_needs() {
    let mut cluster = prepared();
    cluster.adjust_platform = Arc::new(|node: u64, platform: &mut Platform| {
        if node == 3 {
            platform.disk = Arc::new(AlmostFull(platform.disk.clone()));
        }
    });
    let cluster = started(cluster).await;
    let [one, three] = [1, 3].map(|node| blobs(&cluster, node));
    let refused = three.store(BlobKind::Document, content(4), Copies::Majority);
    assert_eq!(refused.await, Err(BlobError::DiskFull));
    let (stored, required) = (2, 3);
    let refused = one.store(BlobKind::Document, content(4), Copies::Three);
    assert_eq!(refused.await, Err(BlobError::TooFewCopies { stored, required }));
    assert!(three.read(one.list()[0].key).await == Ok(content(4)));
}
