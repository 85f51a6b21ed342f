//! Goal: from any position of the groups' logs a consistent cut can be reached, and a backup can be restored
//! as of any moment at which the cluster was in a consistent state.
//!
//! Method: a full and an incremental backup of one node that keeps its whole log. The cuts and restore points
//! are taken from it.

use crate::support;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::restore::restore;
use ops::backup::{RestorePoint, cut};
use raft_node::platform::Platform;
use server::config::Config;
use server::providers::Providers;
use support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event, successor_configs};
use workload::random::Rng;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A full and an incremental backup of a node after this number of paid orders each; and the node's
/// configuration.
async fn two_backups(root: &Path, provider: &TestProvider, orders: usize) -> (Config, PathBuf, PathBuf) {
    let mut old = configs(&root.join("old"), 1, provider.address);
    old[0].raft.snapshot_every_entries = 100_000;
    let old = TestCluster::start_new(old).await;
    old.digests.record();
    let event = open_event(&old).await.id;
    let buyers = Buyers::start(&old, &event, orders.min(12), 7).await;
    buyers.await_paid(orders).await;
    let (full, incremental) = (root.join("full"), root.join("later"));
    create(&full, &old.admin_names(), None).await.unwrap();
    buyers.await_paid(2 * orders).await;
    let created = create(&incremental, &old.admin_names(), Some(&full)).await;
    let created = created.unwrap();
    assert_eq!(created.full_because, None);
    buyers.stop().await;
    for group in &created.manifest.groups {
        assert!(group.snapshot.is_none());
        let live = old.digests.at(group.group, group.index);
        assert_eq!(live.as_ref(), Some(&group.digest), "group {}", group.group);
    }
    let config = old.configs[0].clone();
    old.stop().await;
    (config, full, incremental)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn any_cut_can_be_made_consistent_and_any_consistent_moment_can_be_restored() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let (old, _, incremental) = two_backups(root.path(), &provider, 50).await;
    let new = successor_configs(&root.path().join("new"), 1, &old, provider.address);
    check_cuts(&Chain::open(&incremental).unwrap());
    check_restore_points(&incremental, &new).await;

    // The end of the incremental backup is a state from which a node can start.
    restore(&incremental, &new, None, None, &[]).await.unwrap();
    let cluster = TestCluster::start(new.clone()).await;
    cluster.await_ready().await;
    cluster.stop().await;

    // With another origin cluster than that of its state, the node stops.
    let mut wrong = new[0].clone();
    wrong.lineage = None;
    let platform = Platform::os(&wrong.data_dir).unwrap();
    let providers = Providers::new(&wrong).unwrap();
    let node = server::run(wrong, platform, providers).await;
    let stopped = tokio::time::timeout(TIMEOUT, node.unwrap().serve(std::future::pending()));
    let stopped = stopped.await.expect("it stops").unwrap_err().to_string();
    assert!(stopped.contains("lineage"), "{stopped}");
}

/// Cuts all groups at about the same moment, as if their positions had been read one after the other.
fn check_cuts(chain: &Chain) {
    let mut rng = Rng::from_seed(4);
    let all = chain.all_entries().unwrap();
    let (mut inconsistent, rounds) = (0, 25);
    for _ in 0..rounds {
        let mut state = chain.load_snapshots().unwrap();
        let mut remaining = BTreeMap::new();
        let moment = rng.below(1_000) as usize;
        for (&group, entries) in &all {
            let count = entries.len() * moment / 1_000 + rng.index(6);
            let (applied, later) = entries.split_at(count.min(entries.len()));
            for entry in applied {
                state.apply(group, entry).unwrap();
            }
            remaining.insert(group, later.to_vec());
        }
        inconsistent += usize::from(!cut::unmet_dependencies(&state.replicas).is_empty());
        let unmet = cut::make_consistent(&mut state, &remaining).unwrap();
        assert_eq!(unmet, []);
        assert_eq!(state.invariant_violation(), None);
    }
    assert!(
        inconsistent > rounds / 2,
        "only {inconsistent} of {rounds} cuts were inconsistent at first"
    );
}

/// Restores to a point in the middle, or to the next possible one that the refusal names; a point after the
/// end is refused.
async fn check_restore_points(backup: &Path, configs: &[Config]) {
    let data_dir = &configs[0].data_dir;
    let last = &Chain::open(backup).unwrap().newest().manifest.groups[1].clone();
    let at = |index| RestorePoint::Entry { group: 1, index };
    let middle = last.index / 2;
    let restored = match restore(backup, configs, Some(at(middle)), None, &[]).await {
        Ok(restored) => restored,
        Err(refused) => {
            let text = refused.to_string();
            let next = text.rsplit(' ').next().unwrap().parse().unwrap();
            assert!(next > middle, "{text}");
            restore(backup, configs, Some(at(next)), None, &[]).await.unwrap()
        }
    };
    assert!(restored.groups[1].index < last.index);
    std::fs::remove_dir_all(data_dir).unwrap();
    let refused = restore(backup, configs, Some(at(last.index + 1)), None, &[]).await;
    let refused = refused.unwrap_err().to_string();
    assert!(refused.contains("can be restored at entries 0 to"), "{refused}");
    assert!(!data_dir.exists());
}

/// Writes new golden files for `cli/ops/tests/backup_files.rs` into the directory `USHER_GOLDEN`. Run it after a
/// change of [`ops::backup::manifest::FORMAT`].
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "writes golden files"]
async fn write_golden_backups() {
    let dir = std::env::var_os("USHER_GOLDEN").expect("USHER_GOLDEN is set");
    let (root, provider) = (tempfile::tempdir().unwrap(), TestProvider::start().await);
    let (_, full, incremental) = two_backups(root.path(), &provider, 4).await;
    for backup in [full, incremental] {
        let to = Path::new(&dir).join(backup.file_name().unwrap());
        std::fs::create_dir_all(&to).unwrap();
        for file in std::fs::read_dir(backup).unwrap() {
            let file = file.unwrap();
            std::fs::copy(file.path(), to.join(file.file_name())).unwrap();
        }
    }
}
