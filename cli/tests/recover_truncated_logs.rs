//! Goal: whatever the logs of a survivor lack, the recovered groups are consistent with each other.
//!
//! Method: buyers buy across four shards. Then entries are removed from the ends of a survivor's logs, as if
//! it had not received them, and its data is recovered in memory.

use crate::support;

use ops::backup::cut;
use ops::recover::{RecoverError, SurvivingGroup, inspect, inspect_truncated};
use support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event};
use workload::random::Rng;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn groups_are_rolled_back_only_until_they_are_consistent() {
    let dir = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut configs = configs(dir.path(), 3, provider.address);
    for config in &mut configs {
        // The logs keep all entries.
        config.raft.snapshot_every_entries = 20_000;
    }
    let cluster = TestCluster::start_new(configs.clone()).await;
    let event = open_event(&cluster).await.id;
    let buyers = Buyers::start(&cluster, &event, 6, 7).await;
    buyers.await_paid(15).await;
    buyers.stop().await;
    cluster.stop().await;
    let survivor = configs[0].clone();

    let majority = inspect(survivor.clone(), &[configs[1].data_dir.clone()]).await;
    assert!(matches!(majority, Err(RecoverError::NotNeeded { .. })));
    let complete = inspect(survivor.clone(), &[]).await.unwrap();
    assert!(
        complete.groups.iter().all(|group| group.left_out == 0),
        "{:?}",
        complete.groups
    );

    let mut rng = Rng::from_seed(11);
    let mut rolled_back = 0;
    for round in 0..7 {
        // Many entries of one group are missing, or a few of each.
        let missing: Vec<usize> = (0..complete.groups.len())
            .map(|group| {
                if round < 4 {
                    if group == round as usize + 1 { 60 } else { 0 }
                } else {
                    rng.below(40) as usize
                }
            })
            .collect();
        let truncate = |group: u32, mut data: SurvivingGroup| {
            let kept = data.entries.len().saturating_sub(missing[group as usize]);
            data.entries.truncate(kept);
            data.last = data.entries.last().map(|entry| entry.at).or(data.snapshot);
            data
        };
        let recovery = inspect_truncated(survivor.clone(), &[], &truncate).await;
        let recovery = recovery.unwrap();
        let mut unmet = cut::unmet_dependencies(&recovery.state().replicas);
        unmet.retain(cut::Dependency::is_strict);
        assert!(unmet.is_empty(), "{missing:?}: {unmet:?}");
        assert_eq!(recovery.state().invariant_violation(), None);
        let dropped: Vec<u64> = recovery.groups.iter().map(|group| group.left_out).collect();
        eprintln!(
            "missing {missing:?}: dropped {dropped:?}, warnings {:?}",
            recovery.warnings
        );
        rolled_back += usize::from(dropped.iter().any(|count| *count > 0));
    }
    assert!(
        rolled_back > 1,
        "the test needs rounds in which groups depend on missing entries: {rolled_back}"
    );
}
