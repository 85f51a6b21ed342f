//! Goal: a data directory that no crash can have left behind is refused, and the error names the file, the
//! problem and how to recover.
//!
//! Method: create an intact directory, damage it in one way, and open it.

use crate::storage_support;

use openraft::storage::RaftLogStorage;
use raft_node::platform::Platform;
use raft_node::storage::{Storage, StorageError, StorageOptions};
use test_disks::sim_disk::{CrashMode, SimDisk};

use storage_support::*;

/// A closed directory with three segments or more, entries of group 1, and a snapshot of group 2.
async fn intact_directory() -> SimDisk {
    let disk = SimDisk::new(1);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    for index in 0..30 {
        append_durably(&mut log, vec![entry(1, index, vec![9; 300])])
            .await
            .unwrap();
    }
    let (mut log, snapshots) = storage.group(2);
    append_durably(&mut log, vec![entry(1, 0, "a"), entry(1, 1, "b"), entry(1, 2, "c")])
        .await
        .unwrap();
    save_snapshot(&snapshots, log_id(1, 1)).await.unwrap();
    log.purge(log_id(1, 1)).await.unwrap();
    storage.close().await;
    assert!(segments(&disk).len() >= 3);
    open(&disk).await.expect("the directory is intact").close().await;
    disk
}

async fn open_error(disk: &SimDisk) -> StorageError {
    let opened = open(disk).await;
    opened.err().expect("the directory was not refused")
}

/// Asserts that an error matches a pattern, and shows it otherwise.
macro_rules! assert_error {
    ($error:expr, $($pattern:tt)+) => {{
        let error = $error;
        assert!(matches!(&error, $($pattern)+), "{error:?}");
    }};
}

/// Offset of the record of entry `index` (term 1) in a segment.
fn record_offset(segment: &[u8], index: u64) -> usize {
    let id = [1u64.to_le_bytes(), index.to_le_bytes()].concat();
    let at = segment.windows(16).position(|window| window == id);
    at.expect("the entry is in this segment") - 24
}

#[tokio::test]
async fn damage_before_valid_records_is_refused_and_reported_with_file_offset_and_group() {
    let disk = intact_directory().await;
    let path = segments(&disk)[1].clone();
    let segment = disk.read(&path).unwrap();
    let index = (0..30).find(|index| {
        let id = [1u64.to_le_bytes(), u64::to_le_bytes(*index)].concat();
        segment.windows(16).any(|window| window == id)
    });
    let offset = record_offset(&segment, index.unwrap() + 1);
    disk.flip_bit(&path, offset + 100, 3);
    let error = open_error(&disk).await;
    let message = error.to_string();
    assert_error!(error, StorageError::Damaged { path: at, offset: reported, group: Some(1), .. }
        if *at == path && *reported == offset as u64);
    assert!(
        message.contains(&path) && message.contains("group 1") && message.contains("usher start --replace"),
        "{message}"
    );

    // The failed attempt has not changed the directory.
    disk.crash(CrashMode::KeepAll);
    assert_eq!(open_error(&disk).await.to_string(), message);
}

#[tokio::test]
async fn a_damaged_head_of_a_segment_is_refused() {
    for offset in [0, 20, 70, 90] {
        let disk = intact_directory().await;
        let path = segments(&disk).pop().unwrap();
        disk.flip_bit(&path, offset, 0);
        assert_error!(open_error(&disk).await, StorageError::Damaged { path: at, .. } if *at == path);
    }
}

#[tokio::test]
async fn a_missing_segment_is_refused_at_every_position() {
    let disk = intact_directory().await;
    let paths = segments(&disk);
    let middle = disk.fork(1);
    middle.delete(&paths[1]);
    assert_error!(open_error(&middle).await, StorageError::MissingSegment { path } if *path == paths[1]);

    let first = disk.fork(2);
    first.delete(&paths[0]);
    assert_error!(
        open_error(&first).await,
        StorageError::MissingEntries { group: 1, index: 0 }
    );

    let all = disk.fork(3);
    paths.iter().for_each(|path| all.delete(path));
    assert_error!(open_error(&all).await, StorageError::MissingLog { .. });
    // Without the identity file, the snapshots still prove that there was a log.
    all.delete("identity");
    assert_error!(open_error(&all).await, StorageError::MissingLog { .. });
}

#[tokio::test]
async fn the_directory_of_another_node_or_another_cluster_is_refused() {
    let disk = intact_directory().await;
    for (cluster, node) in [(CLUSTER, NODE + 1), (CLUSTER + 1, NODE)] {
        for without_identity in [false, true] {
            let disk = disk.fork(1);
            if without_identity {
                disk.delete("identity");
            }
            let error = Storage::open(sim_platform(&disk), cluster, node, small_segments())
                .await
                .err()
                .unwrap();
            assert_error!(
                error,
                StorageError::ForeignDirectory {
                    found_cluster: CLUSTER,
                    found_node: NODE,
                    ..
                }
            );
        }
    }
    disk.flip_bit("identity", 20, 1);
    assert_error!(open_error(&disk).await, StorageError::Damaged { .. });
}

#[tokio::test]
async fn a_missing_truncated_or_changed_snapshot_is_refused() {
    let disk = intact_directory().await;
    let paths = disk.paths();
    let path = paths.iter().find(|path| path.starts_with("snapshots/")).unwrap();

    let missing = disk.fork(1);
    missing.delete(path);
    assert_error!(
        open_error(&missing).await,
        StorageError::MissingSnapshot {
            group: 2,
            needed: 1,
            found: None
        }
    );

    let bytes = disk.read(path).unwrap();
    for cut in 0..bytes.len() {
        let truncated = disk.fork(2);
        truncated.put(path, &bytes[..cut]);
        assert_error!(open_error(&truncated).await, StorageError::Damaged { path: at, .. } if at == path);
    }
    for at in 0..bytes.len() {
        let flipped = disk.fork(3);
        flipped.flip_bit(path, at, (at % 8) as u8);
        assert_error!(
            open_error(&flipped).await,
            StorageError::Damaged { .. } | StorageError::UnsupportedVersion { .. }
        );
    }
}

#[tokio::test]
async fn a_newer_snapshot_replaces_the_older_one_and_an_older_one_is_not_saved() {
    let disk = intact_directory().await;
    let storage = open(&disk).await.unwrap();
    let (_, snapshots) = storage.group(2);
    save_snapshot(&snapshots, log_id(1, 2)).await.unwrap();
    save_snapshot(&snapshots, log_id(1, 1)).await.unwrap();
    let loaded = snapshots.load().await.unwrap().unwrap();
    assert_eq!(loaded.meta.last_log_id, Some(log_id(1, 2)));
    assert_eq!(loaded.snapshot.len(), 3);
    assert_eq!(
        (loaded.snapshot[0].as_ref(), loaded.snapshot[2].len()),
        (&b"state"[..], 700)
    );
    assert_eq!(
        disk.paths()
            .iter()
            .filter(|path| path.starts_with("snapshots/"))
            .count(),
        1
    );
    assert!(storage.group(9).1.load().await.unwrap().is_none());
}

#[tokio::test]
async fn a_directory_in_use_is_refused_and_the_error_names_the_other_process() {
    let root = tempfile::tempdir().unwrap();
    let storage = open_os(root.path(), StorageOptions::default()).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(&mut log, vec![entry(1, 0, "first")]).await.unwrap();

    let error = open_os(root.path(), StorageOptions::default()).await.err().unwrap();
    let message = error.to_string();
    assert_error!(error, StorageError::InUse { .. });
    assert!(message.contains(&std::process::id().to_string()), "{message}");

    storage.close().await;
    let storage = open_os(root.path(), StorageOptions::default()).await.unwrap();
    let (mut log, _) = storage.group(1);
    assert_eq!(contents(&mut log).await.entries.len(), 1);
    storage.close().await;
    let error = append_durably(&mut log, vec![entry(1, 1, "late")]).await.unwrap_err();
    assert_eq!(error.kind(), std::io::ErrorKind::BrokenPipe, "{error}");
}

#[tokio::test]
async fn a_path_that_leads_out_of_the_data_directory_is_refused() {
    let root = tempfile::tempdir().unwrap();
    let platform = Platform::os(&root.path().join("made/on/demand")).unwrap();
    for path in ["../outside", "/etc/outside", "wal/../../outside"] {
        assert!(platform.disk.open(path, true).await.is_err(), "{path}");
    }
    assert!(platform.disk.list("nothing/here").await.unwrap().is_empty());
}

#[tokio::test]
async fn invalid_options_are_refused_by_name() {
    for bytes in [0, 1000, 4097] {
        let options = StorageOptions {
            segment_bytes: bytes,
            ..small_segments()
        };
        let error = Storage::open(sim_platform(&SimDisk::new(1)), CLUSTER, NODE, options)
            .await
            .err()
            .unwrap();
        assert_error!(
            error,
            StorageError::BadOption {
                option: "segment_bytes",
                ..
            }
        );
    }
}

/// The last entry and the mark that it was durable could be lost with one sector. The log then looked like one with a
/// torn write, so a node came back without an entry that it had acknowledged.
#[tokio::test]
async fn a_lost_last_sector_of_acknowledged_entries_is_refused() {
    const SECTOR_BYTES: usize = 512;
    let options = StorageOptions {
        segment_bytes: 1 << 20,
        ..small_segments()
    };
    let disk = SimDisk::new(1);
    let storage = Storage::open(sim_platform(&disk), CLUSTER, NODE, options.clone());
    let storage = storage.await.expect("the disk is empty");
    let (mut log, _) = storage.group(1);
    // The sizes move the end of the log over all positions in a sector.
    for index in 0..100 {
        let payload = vec![9; 600 + 8 * index as usize];
        let last_byte = payload.len() - 1 + 24 + 16;
        append_durably(&mut log, vec![entry(1, index, payload)])
            .await
            .expect("the disk works");
        let damaged = disk.fork(index);
        damaged.crash(CrashMode::KeepAll);
        let path = segments(&damaged).pop().expect("a segment");
        let mut bytes = damaged.read(&path).expect("the segment");
        let sector = (record_offset(&bytes, index) + last_byte) / SECTOR_BYTES * SECTOR_BYTES;
        bytes[sector..sector + SECTOR_BYTES].fill(0);
        damaged.put(&path, &bytes);
        let opened = Storage::open(sim_platform(&damaged), CLUSTER, NODE, options.clone()).await;
        let error = opened.err().expect("an acknowledged entry is missing");
        assert_error!(error, StorageError::Damaged { .. });
    }
}
