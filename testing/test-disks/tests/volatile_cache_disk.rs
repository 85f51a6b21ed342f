//! Goal: a killed process loses exactly the data that no sync has covered.
//!
//! Method: a few operations through the disk, then a new `VolatileCacheDisk` over the same wrapped disk, as
//! after a restart. The wrapped disk itself loses nothing.

use std::sync::Arc;

use bytes::Bytes;
use raft_node::platform::Disk;
use raft_node::platform::disk::File;
use test_disks::sim_disk::SimDisk;
use test_disks::volatile_cache_disk::{CacheMode, VolatileCacheDisk};

const LOSE_ALL_UNSYNCED: CacheMode = CacheMode::HonestSyncs { early_writes: None };

/// Starts a process on the data that the previous one left.
async fn restart(wrapped: &SimDisk) -> VolatileCacheDisk {
    let disk = VolatileCacheDisk::new(wrapped.mount(), LOSE_ALL_UNSYNCED);
    drop(disk.lock().await.unwrap());
    disk
}

async fn read_all(file: &Arc<dyn File>) -> Bytes {
    let length = file.len().await.unwrap();
    file.read_at(0, length as usize).await.unwrap()
}

async fn write(file: &Arc<dyn File>, offset: u64, bytes: &'static [u8]) {
    let bytes = Bytes::from_static(bytes);
    file.write_at(offset, bytes).await.unwrap();
}

#[tokio::test]
async fn readers_see_all_writes_and_the_next_process_sees_the_synced_ones() {
    let wrapped = SimDisk::new(1);
    let disk = restart(&wrapped).await;
    let file = disk.open("log/a", true).await.unwrap();
    write(&file, 0, b"0123456789").await;
    file.sync().await.unwrap();
    disk.sync_dir("log").await.unwrap();
    write(&file, 8, b"xyz").await;
    file.set_len(4).await.unwrap();
    file.set_len(6).await.unwrap();
    write(&file, 7, b"end").await;
    let again = disk.open("log/a", false).await.unwrap();
    assert_eq!(read_all(&again).await, &b"0123\0\0\0end"[..]);
    assert_eq!(file.read_at(2, 3).await.unwrap(), &b"23\0"[..]);
    assert_eq!(file.read_at(8, 99).await.unwrap(), &b"nd"[..]);
    assert_eq!(file.read_at(99, 1).await.unwrap(), Bytes::new());

    let disk = restart(&wrapped).await;
    let file = disk.open("log/a", false).await.unwrap();
    assert_eq!(read_all(&file).await, &b"0123456789"[..]);
}

#[tokio::test]
async fn changes_of_names_are_lost_until_their_directory_is_synced() {
    let wrapped = SimDisk::new(1);
    let disk = restart(&wrapped).await;
    let file = disk.open("kept/a", true).await.unwrap();
    write(&file, 0, b"a").await;
    file.sync().await.unwrap();
    disk.sync_dir("kept").await.unwrap();
    let lost = disk.open("kept/lost", true).await.unwrap();
    write(&lost, 0, b"lost").await;
    lost.sync().await.unwrap();
    disk.rename("kept/a", "kept/b").await.unwrap();
    assert_eq!(disk.list("kept").await.unwrap(), ["b", "lost"]);
    assert!(disk.open("kept/a", false).await.is_err());

    let disk = restart(&wrapped).await;
    assert_eq!(disk.list("kept").await.unwrap(), ["a"]);
    disk.rename("kept/a", "kept/b").await.unwrap();
    disk.sync_dir("kept").await.unwrap();
    disk.remove("kept/b").await.unwrap();
    assert!(disk.remove("kept/b").await.is_err());
    assert!(disk.list("kept").await.unwrap().is_empty());

    let disk = restart(&wrapped).await;
    assert_eq!(disk.list("kept").await.unwrap(), ["b"]);
    disk.remove("kept/b").await.unwrap();
    // A new file with the name of the removed one.
    let file = disk.open("kept/b", true).await.unwrap();
    assert!(read_all(&file).await.is_empty());
    disk.sync_dir("kept").await.unwrap();

    let disk = restart(&wrapped).await;
    let file = disk.open("kept/b", false).await.unwrap();
    assert!(
        read_all(&file).await.is_empty(),
        "the contents of the removed file do not reappear"
    );
    assert_eq!(wrapped.paths(), ["kept/b"], "no hidden file is left");
}

#[tokio::test]
async fn syncing_the_target_directory_makes_a_rename_between_directories_durable() {
    let wrapped = SimDisk::new(1);
    let disk = restart(&wrapped).await;
    let file = disk.open("here/a", true).await.unwrap();
    write(&file, 0, b"a").await;
    file.sync().await.unwrap();
    disk.open("here/z", true).await.unwrap();
    disk.open("there/x", true).await.unwrap();
    disk.rename("here/a", "there/a").await.unwrap();
    disk.sync_dir("there").await.unwrap();

    let disk = restart(&wrapped).await;
    let file = disk.open("there/a", false).await.unwrap();
    assert_eq!(read_all(&file).await, &b"a"[..]);
    assert!(disk.open("here/a", false).await.is_err());
}

#[tokio::test]
async fn with_a_seed_some_data_is_written_back_early_and_readers_see_no_difference() {
    let mut early = 0;
    for seed in 0..50 {
        let wrapped = SimDisk::new(seed);
        let early_writes = Some(seed);
        let mode = CacheMode::HonestSyncs { early_writes };
        let disk = VolatileCacheDisk::new(wrapped.mount(), mode);
        let file = disk.open("a", true).await.unwrap();
        disk.sync_dir("").await.unwrap();
        write(&file, 0, &[7; 4096]).await;
        file.set_len(600).await.unwrap();
        write(&file, 1_000, &[9; 2000]).await;
        let seen = read_all(&file).await;
        let mut expected = [0; 3000];
        expected[..600].fill(7);
        expected[1_000..].fill(9);
        assert_eq!(seen, &expected[..]);
        let on_disk = wrapped.read("a").unwrap();
        early += u32::from(on_disk.iter().any(|byte| *byte != 0));
        file.sync().await.unwrap();
        assert_eq!(wrapped.read("a").unwrap(), seen);
    }
    assert!((10..50).contains(&early), "{early}");
}

#[tokio::test]
async fn a_disk_that_ignores_syncs_loses_data_that_it_reported_as_synced() {
    for seed in 0..5 {
        let wrapped = SimDisk::new(1);
        let disk = VolatileCacheDisk::new(wrapped.mount(), CacheMode::IgnoredSyncs { seed });
        let file = disk.open("a", true).await.unwrap();
        disk.sync_dir("").await.unwrap();
        for number in 0..500 {
            let bytes = Bytes::from_static(&[1]);
            file.write_at(number, bytes).await.unwrap();
            file.sync().await.unwrap();
        }
        assert_eq!(file.len().await.unwrap(), 500);
        let durable = wrapped.read("a").map_or(0, |bytes| bytes.len());
        assert!(durable < 300, "{durable}");
    }
}

#[test]
fn cache_modes_are_parsed_from_text() {
    let parse = |text: &str| text.parse::<CacheMode>().ok();
    let early_writes = Some(7);
    assert_eq!(parse("lose-unsynced"), Some(LOSE_ALL_UNSYNCED));
    assert_eq!(parse("lose-unsynced:7"), Some(CacheMode::HonestSyncs { early_writes }));
    assert_eq!(parse("ignore-syncs:7"), Some(CacheMode::IgnoredSyncs { seed: 7 }));
    for text in ["", "ignore-syncs", "lose-unsynced:", "lose-unsynced:x", "other"] {
        assert_eq!(parse(text), None, "{text}");
    }
}
