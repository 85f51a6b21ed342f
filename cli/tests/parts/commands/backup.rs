//! Memory limit of scheduled backups, and the guard against forming a cluster that has backups.

use cli::parts::{guard_bootstrap, memory_percent};
use server::config::Config;

#[test]
fn the_page_cache_does_not_count_towards_the_memory_limit() {
    let stat = "anon 500\nfile 400\nshmem 100\nanon_thp 200\n";
    assert_eq!(memory_percent("1000\n", stat), Some(60));
    assert_eq!(memory_percent("max\n", stat), None);
}

#[tokio::test]
async fn a_cluster_that_has_backups_is_not_formed_again() {
    let dir = tempfile::tempdir().expect("a directory");
    let store = dir.path().join("backups");
    let mut config: Config = toml::from_str(server::settings::DEFAULTS).expect("valid settings");
    (config.bootstrap, config.data_dir) = (true, dir.path().join("data"));
    config.backup.to = Some(store.display().to_string());
    guard_bootstrap(&mut config).await;
    assert!(config.bootstrap, "the store does not exist yet");
    for (cluster, forms) in [(uuid::Uuid::max(), true), (config.cluster_id, false)] {
        std::fs::create_dir_all(store.join(format!("{cluster}_20260101T000000Z-n1_full"))).expect("created");
        guard_bootstrap(&mut config).await;
        assert_eq!(config.bootstrap, forms);
    }
}
