//! Goal: a cluster whose state violates an invariant can be backed up and restored. The backup is marked, and the nodes
//! raise an alarm.
//!
//! Method: a node is started on the state of a recorded backup, from which one part of a shard's snapshot was removed.

use crate::support;

use std::path::Path;
use std::time::Duration;

use http_client::{Connection, Request};
use ledger::{Ledger, ShardId};
use ops::backup::chain::Chain;
use ops::backup::manifest::Manifest;
use raft_node::Machine;
use raft_node::backup::{RestoredGroup, write_restored_directory};
use raft_node::platform::Platform;
use server::config::Config;
use support::in_process::{TestCluster, TestProvider, configs, successor_configs};
use support::succeed;

/// Writes a data directory in which shard 1 violates an invariant, and returns the invariant.
async fn write_damaged_state(config: &Config) -> &'static str {
    let recorded = Path::new(env!("CARGO_MANIFEST_DIR")).join("ops/tests/golden/backup-v1/later");
    let state = Chain::open(&recorded).unwrap().load().unwrap();
    let groups = state.groups.iter().map(|(&group, replica)| RestoredGroup {
        group,
        last: replica.last().unwrap(),
        parts: replica.machine().save(),
        feed_end: replica.machine().feed_end(),
        facts: Vec::new(),
        is_lost: false,
    });
    let mut groups: Vec<RestoredGroup> = groups.collect();
    let (whole, ..) = state
        .replicas
        .ledgers
        .get(ShardId(1))
        .expect("a core node has every shard")
        .copy();
    let without = |removed: usize| {
        let parts = whole.parts().enumerate();
        let parts = parts.filter_map(|(index, part)| (index != removed).then_some(part));
        let damaged = Ledger::from_parts(parts).ok()?;
        let violation = damaged.check_invariants().err()?;
        Some((damaged, violation.invariant))
    };
    let found = (1..whole.parts().count()).find_map(without);
    let (damaged, invariant) = found.expect("a part that matters");
    // The first part is the position in the log.
    groups[1].parts.splice(1.., proto::snapshot::save(&damaged));
    let platform = Platform::os(&config.data_dir).unwrap();
    let (cluster, peers) = (config.cluster_id.as_u128(), config.peer_map());
    let written = write_restored_directory(platform, cluster, 1, &peers, groups);
    written.await.unwrap();
    invariant
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_that_violates_an_invariant_is_written_marked_and_restored() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let invariant = write_damaged_state(&old[0]).await;
    let old = TestCluster::start(old).await;
    old.await_ready().await;
    let path = |name: &str| root.path().join(name).display().to_string();
    let (backup, admin) = (path("backup"), old.admin_names().remove(0));
    let warning = format!("WARNING: shard 1 violates the invariant \"{invariant}\"");

    let created = succeed(&["backup", "create", "--to", &backup, "--admin", &admin]).await;
    assert!(created.contains(&warning), "{created}");
    let (manifest, _) = Manifest::read(Path::new(&backup)).unwrap();
    assert_eq!(manifest.violations[0].invariant, invariant);
    let mut connection = Connection::new(old.configs[0].admin);
    let request = Request::get("/metrics");
    let metrics = connection.call(&request, Duration::from_secs(60)).await;
    let metrics = String::from_utf8_lossy(metrics.unwrap().body).into_owned();
    let alarm = format!("usher_backup_violation{{shard=\"1\",invariant=\"{invariant}\"}} 1\n");
    assert!(metrics.contains(&alarm), "{metrics}");

    let new = successor_configs(&root.path().join("new"), 1, &old.configs[0], provider.address);
    let file = path("new.toml");
    std::fs::write(&file, toml::to_string(&new[0]).unwrap()).unwrap();
    old.stop().await;
    for command in [
        &["backup", "verify", &backup][..],
        &["backup", "show", &backup],
        &["backup", "restore", "--from", &backup, "--config", &file],
    ] {
        let said = succeed(command).await;
        assert!(said.contains(&warning), "{said}");
    }
    assert!(new[0].data_dir.join("identity").exists());
}
