//! Damaged databases, killed processes and full disks.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use super::*;
use crate::read_model::progress::Progress;
use crate::read_model::store::{Store, StoreError};

fn files(root: &Path) -> Vec<std::path::PathBuf> {
    let mut found = Vec::new();
    let mut open = vec![root.to_owned()];
    while let Some(directory) = open.pop() {
        for entry in fs::read_dir(directory).expect("readable") {
            let path = entry.expect("readable").path();
            if path.is_dir() {
                open.push(path)
            } else {
                found.push(path)
            }
        }
    }
    found.sort();
    found
}

fn copy(from: &Path, to: &Path) {
    for file in files(from) {
        let target = to.join(file.strip_prefix(from).expect("under it"));
        fs::create_dir_all(target.parent().expect("has one")).expect("writable");
        // Files may vanish under a running database.
        let _ = fs::copy(&file, target);
    }
}

/// Number of databases, plus 1 for the lock.
fn entries_in(root: &Path) -> usize {
    fs::read_dir(root.join("read-model")).expect("readable").count()
}

/// Number of the database in use.
fn database(model: &ReadModel) -> u64 {
    model.slot.with(|store| Ok(store.number())).expect("a database")
}

#[tokio::test]
async fn a_model_that_lost_its_last_writes_reads_the_facts_again() {
    let (root, killed) = (directory(), directory());
    let replica = Replica::with_event(LARGE_FEED).await;
    let model = replica.model(root.path());
    replica.open_orders(0..10).await;
    replica.expect_consistent(&model).await;
    tokio::time::sleep(SCHEDULE.flush_interval * 2).await;
    // Copied while the database is open, like the files of a killed process.
    copy(root.path(), killed.path());
    replica.open_orders(10..20).await;
    let bought = replica.buy_and_renew(20).await;
    let model = replica.model(killed.path());
    replica.expect_consistent(&model).await;
    assert!(has_history(&model, bought));
}

#[tokio::test]
async fn damage_found_while_running_leads_to_a_new_database() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(root.path());
    replica.open_orders(0..20).await;
    let bought = replica.buy_and_renew(20).await;
    replica.expect_consistent(&model).await;
    // A query finds an invalid value.
    let garbage = |store: &Store| {
        store.db.insert(keys::orders_of(open(1).buyer), &b"\x01"[..])?;
        Ok(())
    };
    model.slot.with(garbage).expect("a database");
    let listed = model.orders_of(open(1).buyer, PageRequest::first(10));
    assert_eq!(listed, Err(HistoryError::NotReady));
    replica.expect_consistent(&model).await;
    assert_eq!(database(&model), 2);
    // A query panics.
    let panics = |_: &Store| -> Result<(), StoreError> { panic!("planted") };
    assert!(model.slot.with(panics).is_none());
    replica.open_orders(21..25).await;
    replica.expect_consistent(&model).await;
    assert!(has_history(&model, bought));
    assert_eq!(entries_in(root.path()), 2, "the database in use, and the lock");
}

/// Regression: when all disks were full, every node treated its database as damaged, removed it and retried a
/// minute later. All nodes lost their histories and were not ready in the meantime.
#[tokio::test]
async fn after_a_full_disk_the_same_database_continues() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let schedule = Schedule {
        flush_interval: Duration::from_secs(3_600),
        retry_interval: Duration::from_millis(50),
        ..SCHEDULE
    };
    let model = replica.model_with(root.path(), schedule);
    let bought = replica.buy_and_renew(20).await;
    for (from, full) in [(0, ErrorKind::StorageFull), (10, ErrorKind::QuotaExceeded)] {
        replica.caught_up(&model).await;
        let disk_full = move |_: &Store| -> Result<(), StoreError> { Err(sled::Error::Io(full.into()).into()) };
        // sled's own threads can keep the files open like this, after the last reader has finished.
        let still_open = model.slot.with(|store| Ok(store.db.clone()));
        assert!(still_open.is_some() && model.slot.with(disk_full).is_none());
        let closed_at = model.control.pauses();
        replica.open_orders(from..from + 10).await;
        tokio::time::sleep(schedule.retry_interval).await;
        eventually("some rounds", || model.control.pauses() > closed_at + 2).await;
    }
    replica.expect_consistent(&model).await;
    assert!(has_history(&model, bought));
    assert_eq!((database(&model), entries_in(root.path())), (1, 2));
}

#[tokio::test]
async fn the_model_recovers_from_damage_to_any_of_its_files() {
    let (intact, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(intact.path());
    replica.open_orders(0..300).await;
    let bought = replica.buy_and_renew(300).await;
    replica.expect_consistent(&model).await;
    model.stop().await;
    let names = files(intact.path());
    assert!(names.len() >= 2, "{names:?}");
    let has_everything = |root: &Path| {
        let probe = directory();
        copy(root, probe.path());
        let read = || Progress::read(&store::open(&probe.path().join("read-model"), OWNER, 0)?, SHARD);
        store::catch_panic(read).is_ok_and(|progress| progress.last + 1 == replica.feed(SHARD).range().end)
    };
    assert!(has_everything(intact.path()), "a copy without damage");
    let mut losses = 0;
    for name in &names {
        let size = fs::metadata(name).expect("readable").len() as usize;
        let name = name.strip_prefix(intact.path()).expect("under it");
        let flips = [0, 3, size / 7, size / 3, size / 2, size.saturating_sub(9)];
        let flips = flips.into_iter().filter(|at| *at < size).map(Some);
        for damage in flips.chain([None]) {
            let root = directory();
            copy(intact.path(), root.path());
            let file = root.path().join(name);
            let mut bytes = fs::read(&file).expect("readable");
            match damage {
                Some(at) => bytes[at..(at + 8).min(size)].iter_mut().for_each(|byte| *byte ^= 0x5a),
                None => bytes.truncate(size / 2),
            }
            fs::write(&file, bytes).expect("writable");
            losses += usize::from(!has_everything(root.path()));
            let model = replica.model(root.path());
            replica.expect_consistent(&model).await;
            assert!(has_history(&model, bought), "{name:?} {damage:?}");
            model.stop().await;
        }
    }
    assert!(losses > 0, "no damage had an effect");
}

#[tokio::test]
async fn a_database_that_killed_the_process_is_not_opened_again() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(root.path());
    replica.open_orders(0..20).await;
    replica.expect_consistent(&model).await;
    model.stop().await;
    let models = root.path().join("read-model");
    fs::write(models.join("opening"), b"").expect("writable");
    let model = replica.model(root.path());
    replica.expect_consistent(&model).await;
    assert_eq!(database(&model), 2);
    model.stop().await;
    assert!(!models.join("opening").exists());

    // The directory cannot be created: there is no model, and nothing else fails.
    fs::remove_dir_all(&models).expect("writable");
    fs::write(&models, b"").expect("writable");
    let model = replica.model(root.path());
    eventually("some rounds", || model.control.pauses() > 2).await;
    let listed = model.orders_of(open(1).buyer, PageRequest::first(1));
    assert_eq!(listed, Err(HistoryError::NotReady));
    // Once it can be created, the model is built.
    fs::remove_file(&models).expect("writable");
    replica.expect_consistent(&model).await;
}
