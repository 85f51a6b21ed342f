//! Goal: after any crash, every acknowledged vote and entry is still there, and no other data appears (P3).
//!
//! Method: a simulated disk that keeps none, a prefix or any sectors of the unsynced data; power cuts after
//! any operation, also during recovery; then a log truncated at every byte, and with every bit flipped. Each
//! run depends only on its seed; `CRASH_SEEDS=5000` runs more seeds.

use std::collections::BTreeMap;

use bytes::Bytes;
use openraft::storage::RaftLogStorage;
use raft_node::storage::{LogStore, SnapshotStore, Storage, StorageError};
use storage_support::*;
use test_disks::random::SplitMix64;
use test_disks::sim_disk::{CrashMode, SimDisk};

use crate::storage_support;

/// The states that one group's log may have after a crash: the last acknowledged one and all later ones.
struct Model {
    possible: Vec<Contents>,
    /// Number of the first possible state, counted since the last crash.
    first: usize,
    term: u64,
    /// Entries up to here may be in a snapshot. They are committed, so they are never truncated.
    committed: Option<u64>,
}

impl Model {
    fn new() -> Self {
        Self {
            possible: vec![Contents::default()],
            first: 0,
            term: 1,
            committed: None,
        }
    }

    fn latest(&self) -> &Contents {
        self.possible.last().expect("never empty")
    }

    /// Index of an entry in the latest state, if there is one.
    fn random_entry(&self, rng: &mut SplitMix64) -> Option<u64> {
        let entries = &self.latest().entries;
        let (first, last) = (entries.keys().next()?, entries.keys().last()?);
        Some(first + rng.below(last - first + 1))
    }

    /// Adds a state and returns its number.
    fn change(&mut self, change: impl FnOnce(&mut Contents)) -> usize {
        let mut next = self.latest().clone();
        change(&mut next);
        self.possible.push(next);
        self.first + self.possible.len() - 1
    }

    /// The state with this number is durable: earlier ones are impossible from now on.
    fn acknowledge(&mut self, state: usize) {
        if state > self.first {
            self.possible.drain(..state - self.first);
            self.first = state;
        }
    }

    /// Checks the contents after a crash, and continues from them.
    fn recover(&mut self, contents: Contents) {
        assert!(
            self.possible.contains(&contents),
            "found {contents:#?}\nwhich is none of the {} possible states, from {:#?}\nto {:#?}",
            self.possible.len(),
            self.possible[0],
            self.latest()
        );
        self.possible = vec![contents];
        self.first = 0;
        self.term = self
            .latest()
            .last
            .map_or(1, |(term, _)| term)
            .max(self.latest().vote.map_or(1, |(term, _)| term));
    }
}

/// Runs a node until its power is cut: random votes, appends, truncations, snapshots and purges of several
/// groups. Only some of the appends are awaited.
async fn run_until_power_cut(storage: &Storage, models: &mut BTreeMap<u32, Model>, rng: &mut SplitMix64) {
    let mut views: BTreeMap<u32, (LogStore, SnapshotStore)> =
        models.keys().map(|group| (*group, storage.group(*group))).collect();
    let mut pending = Vec::new();
    for step in 0..60 {
        // Group 0 is nearly idle: without compaction its entries would keep all segments alive.
        let group = if rng.below(40) == 0 {
            0
        } else {
            1 + rng.below(models.len() as u64 - 1) as u32
        };
        let model = models.get_mut(&group).expect("every group has a model");
        let (log, snapshots) = views.get_mut(&group).expect("every group has a model");
        match rng.below(10) {
            0 => {
                model.term += 1;
                let term = model.term;
                let state = model.change(|contents| contents.vote = Some((term, 2)));
                if log.save_vote(&vote(term, 2)).await.is_err() {
                    return;
                }
                model.acknowledge(state);
            }
            1 => {
                let after = model.random_entry(rng);
                let Some(after) = after.filter(|_| after >= model.committed) else {
                    continue;
                };
                let term = model.latest().entries[&after].0;
                model.change(|contents| {
                    contents.entries.split_off(&(after + 1));
                    contents.last = Some((term, after));
                });
                log.truncate_after(Some(log_id(term, after))).await.unwrap();
                model.term += 1;
            }
            2 => {
                let Some(upto) = model.random_entry(rng) else {
                    continue;
                };
                let upto_term = model.latest().entries[&upto].0;
                model.committed = model.committed.max(Some(upto));
                if save_snapshot(snapshots, log_id(upto_term, upto)).await.is_err() {
                    return;
                }
                model.change(|contents| {
                    contents.entries = contents.entries.split_off(&(upto + 1));
                    contents.purged = Some(upto);
                    if contents.entries.is_empty() {
                        contents.last = Some((upto_term, upto));
                    }
                });
                log.purge(log_id(upto_term, upto)).await.unwrap();
            }
            3 => log
                .save_committed(model.latest().last.map(|(term, index)| log_id(term, index)))
                .await
                .unwrap(),
            _ => {
                let count = 1 + rng.below(4);
                let mut entries = Vec::new();
                let mut state = 0;
                for _ in 0..count {
                    let index = model.latest().last.map_or(0, |(_, index)| index + 1);
                    let mut command = format!("{group}/{}/{index}/{step}/", model.term).into_bytes();
                    command.resize(command.len() + rng.below(900) as usize, step as u8);
                    let (term, command) = (model.term, Bytes::from(command));
                    entries.push(entry(term, index, command.clone()));
                    state = model.change(|contents| {
                        contents.entries.insert(index, (term, command));
                        contents.last = Some((term, index));
                    });
                }
                let durable = append(log, entries).await.unwrap();
                pending.push((group, state, durable));
            }
        }
        if rng.below(3) == 0 {
            for (group, state, durable) in pending.drain(..) {
                if durable.await.is_err() {
                    return;
                }
                models
                    .get_mut(&group)
                    .expect("every group has a model")
                    .acknowledge(state);
            }
        }
    }
}

/// Where unsynced data is kept.
#[derive(Clone, Copy)]
enum Cache {
    /// In the kernel's page cache: what survives depends on the [`CrashMode`].
    Kernel,
    /// In a [`VolatileCacheDisk`](test_disks::volatile_cache_disk::VolatileCacheDisk): it is lost with the
    /// process.
    Process,
}

#[tokio::test]
async fn acknowledged_votes_and_entries_survive_every_crash_and_no_other_data_appears() {
    crash_repeatedly(Cache::Kernel).await;
}

#[tokio::test]
async fn acknowledged_votes_and_entries_survive_a_killed_process_with_a_volatile_cache() {
    crash_repeatedly(Cache::Process).await;
}

async fn crash_repeatedly(cache: Cache) {
    let seeds = std::env::var("CRASH_SEEDS").ok().and_then(|count| count.parse().ok());
    for seed in 0..seeds.unwrap_or(150) {
        let mut rng = SplitMix64(seed);
        let disk = SimDisk::new(seed);
        let mut models: BTreeMap<u32, Model> = (0..4).map(|group| (group, Model::new())).collect();
        let mut longest = 0;
        for round in 0..12 {
            let span = [8, 60, 400][rng.below(3) as usize];
            disk.cut_power_after(rng.below(span));
            let opened = match cache {
                Cache::Kernel => open(&disk).await,
                Cache::Process => {
                    let early_writes = (round % 3 != 0).then(|| rng.below(u64::MAX));
                    open_with_volatile_cache(&disk, early_writes).await
                }
            };
            match opened {
                Ok(storage) => {
                    for (group, model) in &mut models {
                        model.recover(contents(&mut storage.group(*group).0).await);
                    }
                    run_until_power_cut(&storage, &mut models, &mut rng).await;
                }
                // Power was cut during recovery.
                Err(error) if error.to_string().contains("the node has crashed") => {}
                Err(error) => panic!("seed {seed}, round {round}: {error}"),
            }
            longest = longest.max(segments(&disk).len());
            let modes = [
                CrashMode::KeepAll,
                CrashMode::LoseUnsynced,
                CrashMode::KeepPrefix,
                CrashMode::KeepSubset,
            ];
            disk.crash(modes[rng.below(4) as usize]);
        }
        let storage = open(&disk).await.unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        for (group, model) in &mut models {
            model.recover(contents(&mut storage.group(*group).0).await);
        }
        assert!(longest < 50, "seed {seed}: {longest} segments");
    }
}

/// A closed log of a few batches, its contents, and its contents after each batch.
async fn closed_log() -> (SimDisk, Contents, Vec<Contents>) {
    let disk = SimDisk::new(1);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(5);
    let mut states = vec![Contents::default()];
    log.save_vote(&vote(1, 7)).await.unwrap();
    states.push(contents(&mut log).await);
    for index in 0..9 {
        append_durably(&mut log, vec![entry(1, index, format!("command {index}"))])
            .await
            .unwrap();
        states.push(contents(&mut log).await);
    }
    let whole = contents(&mut log).await;
    storage.close().await;
    (disk, whole, states)
}

#[tokio::test]
async fn a_log_truncated_at_any_byte_keeps_exactly_the_records_before() {
    let (disk, _, states) = closed_log().await;
    let path = segments(&disk).pop().unwrap();
    let bytes = disk.read(&path).unwrap();
    let used = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
    let mut reached = 0;
    for zeroed in [true, false] {
        for cut in 64..=used {
            let torn = disk.fork(cut as u64);
            let mut left = bytes[..cut].to_vec();
            if zeroed {
                left.resize(bytes.len(), 0);
            }
            torn.put(&path, &left);
            let storage = open(&torn)
                .await
                .unwrap_or_else(|error| panic!("cut at {cut}: {error}"));
            let (mut log, _) = storage.group(5);
            let found = contents(&mut log).await;
            let at = states.iter().position(|state| *state == found);
            let at = at.unwrap_or_else(|| panic!("cut at {cut}: found {found:#?}"));
            if cut > 64 {
                assert!(
                    at == reached || at == reached + 1,
                    "truncation at {cut} lost earlier records"
                );
            }
            reached = at;
            // The torn record never reappears, not even after later records.
            let next = found.last.map_or(0, |(_, index)| index + 1);
            append_durably(&mut log, vec![entry(2, next, "after the torn one")])
                .await
                .unwrap();
            let expected = contents(&mut log).await;
            torn.crash(CrashMode::LoseUnsynced);
            let storage = open(&torn).await.unwrap();
            assert_eq!(contents(&mut storage.group(5).0).await, expected);
        }
        assert_eq!(reached, states.len() - 1, "the untouched log is complete");
    }
}

#[tokio::test]
async fn any_flipped_bit_is_refused_or_changes_nothing() {
    let (disk, whole, _) = closed_log().await;
    let path = segments(&disk).pop().unwrap();
    let used = disk.read(&path).unwrap().iter().rposition(|byte| *byte != 0).unwrap() + 1;
    let mut refused = 0;
    for bit in 0..used * 8 {
        let damaged = disk.fork(bit as u64);
        damaged.flip_bit(&path, bit / 8, (bit % 8) as u8);
        match open(&damaged).await {
            Ok(storage) => {
                assert_eq!(
                    contents(&mut storage.group(5).0).await,
                    whole,
                    "bit {bit} changed the contents"
                );
            }
            Err(StorageError::Damaged { .. } | StorageError::UnsupportedVersion { .. }) => refused += 1,
            Err(error) => panic!("bit {bit}: {error}"),
        }
    }
    assert!(
        refused * 10 > used * 8 * 8,
        "only {refused} of {} flips were refused",
        used * 8
    );
}

#[tokio::test]
async fn an_idle_group_does_not_keep_the_segments_of_a_busy_one_alive() {
    let disk = SimDisk::new(3);
    let storage = open(&disk).await.unwrap();
    let (mut idle, _) = storage.group(1);
    let (mut busy, snapshots) = storage.group(2);
    idle.save_vote(&vote(9, 9)).await.unwrap();
    append_durably(&mut idle, vec![entry(9, 0, "once"), entry(9, 1, "twice")])
        .await
        .unwrap();
    for index in 0..400 {
        append_durably(&mut busy, vec![entry(1, index, vec![1; 300])])
            .await
            .unwrap();
        if index % 10 == 9 {
            save_snapshot(&snapshots, log_id(1, index - 5)).await.unwrap();
            busy.purge(log_id(1, index - 5)).await.unwrap();
        }
    }
    run_other_tasks().await;
    assert!(segments(&disk).len() <= 8, "{:?}", segments(&disk));
    let (idle, busy) = (contents(&mut idle).await, contents(&mut busy).await);
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    assert_eq!(contents(&mut storage.group(1).0).await, idle);
    let found = contents(&mut storage.group(2).0).await;
    assert_eq!(found.last, busy.last);
}

#[tokio::test]
async fn one_sync_completes_the_appends_of_all_groups() {
    let disk = SimDisk::new(4);
    let storage = open(&disk).await.unwrap();
    let before = storage.counters().syncs();
    let mut pending = Vec::new();
    for group in 0..16 {
        let (mut log, _) = storage.group(group);
        pending.push(
            append(&mut log, vec![entry(1, 0, "x"), entry(1, 1, "y")])
                .await
                .unwrap(),
        );
    }
    for durable in pending {
        durable.await.unwrap();
    }
    assert_eq!(storage.counters().syncs() - before, 1);
    assert!(storage.counters().records() >= 32 && storage.counters().bytes() > 0);

    // Commit marks and purges cause no sync of their own.
    let (mut log, snapshots) = storage.group(3);
    log.save_committed(Some(log_id(1, 1))).await.unwrap();
    save_snapshot(&snapshots, log_id(1, 0)).await.unwrap();
    log.purge(log_id(1, 0)).await.unwrap();
    run_other_tasks().await;
    assert_eq!(storage.counters().syncs() - before, 1);
    disk.crash(CrashMode::KeepAll);
    let storage = open(&disk).await.unwrap();
    assert_eq!(
        storage.group(3).0.read_committed().await.unwrap(),
        Some(log_id(1, 1)),
        "the kernel has it after the process was killed"
    );
}

#[tokio::test]
async fn a_commit_mark_never_exceeds_the_durable_log() {
    let disk = SimDisk::new(6);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(&mut log, vec![entry(1, 0, "a"), entry(1, 1, "b")])
        .await
        .unwrap();
    log.save_committed(Some(log_id(1, 1))).await.unwrap();
    append_durably(&mut log, vec![entry(1, 2, "c")]).await.unwrap();
    // A quorum of other nodes may have synced entries that this node has yet to write.
    log.save_committed(Some(log_id(1, 9))).await.unwrap();
    append_durably(&mut log, vec![entry(1, 3, "d")]).await.unwrap();
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    assert_eq!(log.read_committed().await.unwrap(), Some(log_id(1, 1)));
    log.save_committed(Some(log_id(1, 3))).await.unwrap();
    storage.close().await;
    let storage = open(&disk).await.unwrap();
    let committed = storage.group(1).0.read_committed().await.unwrap();
    assert_eq!(committed, Some(log_id(1, 3)), "closing the log writes the last mark");
}

#[tokio::test]
async fn after_a_failed_sync_nothing_is_acknowledged() {
    let disk = SimDisk::new(5);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(&mut log, vec![entry(1, 0, "kept")]).await.unwrap();
    let kept = contents(&mut log).await;

    disk.fail_next_sync();
    let error = append_durably(&mut log, vec![entry(1, 1, "lost")]).await.unwrap_err();
    assert!(error.to_string().contains("injected"), "{error}");
    // The next sync would succeed without covering the lost pages.
    append_durably(&mut log, vec![entry(1, 2, "refused")])
        .await
        .unwrap_err();
    log.save_vote(&vote(4, 4)).await.unwrap_err();
    storage.group(2).0.save_vote(&vote(4, 4)).await.unwrap_err();

    // After a power cut, the pages of the failed sync are gone.
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    assert_eq!(contents(&mut storage.group(1).0).await, kept);

    // After a restart without a power cut, the pages are still readable. Recovery must make them durable
    // before it relies on them.
    disk.fail_next_sync();
    append_durably(&mut storage.group(1).0, vec![entry(2, 1, "in memory")])
        .await
        .unwrap_err();
    disk.crash(CrashMode::KeepAll);
    let storage = open(&disk).await.unwrap();
    let found = contents(&mut storage.group(1).0).await;
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    assert_eq!(contents(&mut storage.group(1).0).await, found);
}

#[tokio::test]
async fn on_a_full_disk_an_append_fails_and_acknowledged_entries_remain() {
    let disk = SimDisk::new(6);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    disk.set_quota(Some(20_000));
    let mut kept = contents(&mut log).await;
    let mut index = 0;
    while append_durably(&mut log, vec![entry(1, index, vec![2; 500])])
        .await
        .is_ok()
    {
        kept = contents(&mut log).await;
        index += 1;
    }
    assert!(index > 5, "the first appends had space");
    disk.crash(CrashMode::KeepSubset);
    disk.set_quota(None);
    let storage = open(&disk).await.unwrap();
    let found = contents(&mut storage.group(1).0).await;
    assert!(
        kept.entries
            .iter()
            .all(|kept| found.entries.get(kept.0) == Some(kept.1))
    );
}

#[tokio::test]
async fn an_entry_larger_than_a_segment_gets_a_larger_segment() {
    let disk = SimDisk::new(7);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(
        &mut log,
        vec![entry(1, 0, "small"), entry(1, 1, vec![8; 50_000]), entry(1, 2, "small")],
    )
    .await
    .unwrap();
    let whole = contents(&mut log).await;
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    assert_eq!(contents(&mut storage.group(1).0).await, whole);
}

#[tokio::test]
async fn the_rest_of_a_torn_write_does_not_reappear_after_a_later_record() {
    // Two entries are written at once, and a power cut keeps only the second. Then an entry with the size of
    // the first takes its place, so that the second stands exactly where the next record is expected.
    let disk = SimDisk::new(8);
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(&mut log, vec![entry(1, 0, "zero")]).await.unwrap();
    append_durably(&mut log, vec![entry(1, 1, "one"), entry(1, 2, "two")])
        .await
        .unwrap();
    storage.close().await;
    let path = segments(&disk).pop().unwrap();
    let mut bytes = disk.read(&path).unwrap();
    let used = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
    let at = |index: u64| {
        let id = [1u64.to_le_bytes(), index.to_le_bytes()].concat();
        bytes.windows(16).position(|window| window == id).unwrap() - 24
    };
    let (first, second) = (at(1), at(2));
    // A sync mark ends the log; a torn write has none.
    let mark = second + (second - first);
    assert!(mark < used && used <= mark + 24);
    bytes[first..second].fill(0);
    bytes[mark..mark + 24].fill(0);
    disk.put(&path, &bytes);

    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    assert_eq!(
        contents(&mut log).await.last,
        Some((1, 0)),
        "all of the torn write is gone"
    );
    append_durably(&mut log, vec![entry(2, 1, "own")]).await.unwrap();
    disk.crash(CrashMode::LoseUnsynced);
    let storage = open(&disk).await.unwrap();
    assert_eq!(contents(&mut storage.group(1).0).await.last, Some((2, 1)));
}

#[tokio::test]
async fn no_snapshot_is_durable_before_an_earlier_truncation() {
    // A follower has entries that a new leader does not have, and installs that leader's snapshot instead. If
    // only the snapshot survived a power cut, entry 7 would be another one in the log than in the snapshot, and
    // openraft would refuse to start.
    let modes = [CrashMode::LoseUnsynced, CrashMode::KeepPrefix, CrashMode::KeepSubset];
    for mode in modes {
        let mut operations = 0;
        loop {
            let disk = SimDisk::new(operations);
            let storage = open(&disk).await.unwrap();
            let (mut log, snapshots) = storage.group(1);
            let entries = (0..10).map(|index| entry(1, index, "of the old leader"));
            append_durably(&mut log, entries.collect()).await.unwrap();
            disk.cut_power_after(operations);
            log.truncate_after(Some(log_id(1, 4))).await.unwrap();
            let saved = save_snapshot(&snapshots, log_id(2, 7)).await;
            disk.crash(mode);

            let storage = open(&disk).await.unwrap();
            let (mut log, snapshots) = storage.group(1);
            let found = contents(&mut log).await;
            if snapshots.newest().is_some() {
                assert_eq!(found.entries.get(&7), None, "{mode:?} after {operations} operations");
            }
            if saved.is_ok() {
                assert!(snapshots.newest().is_some());
                break;
            }
            operations += 1;
        }
        assert!(operations > 3, "power was cut during the installation");
    }
}

#[tokio::test]
async fn a_log_that_ends_before_its_snapshot_continues_after_it() {
    // Power was cut after the snapshot was installed and before the log was purged up to it. The entries in the
    // log are of a later term than the snapshot's last one: their leader never committed them.
    let disk = SimDisk::new(9);
    let storage = open(&disk).await.unwrap();
    let (mut log, snapshots) = storage.group(1);
    let entries = vec![entry(1, 0, "kept"), entry(3, 1, "never committed")];
    append_durably(&mut log, entries).await.unwrap();
    save_snapshot(&snapshots, log_id(2, 5)).await.unwrap();
    disk.crash(CrashMode::LoseUnsynced);
    for _ in 0..2 {
        let storage = open(&disk).await.unwrap();
        let (mut log, _) = storage.group(1);
        let expected = Contents {
            purged: Some(5),
            last: Some((2, 5)),
            ..Contents::default()
        };
        assert_eq!(contents(&mut log).await, expected);
        disk.crash(CrashMode::LoseUnsynced);
    }
    let storage = open(&disk).await.unwrap();
    let (mut log, _) = storage.group(1);
    append_durably(&mut log, vec![entry(4, 6, "next")]).await.unwrap();
}

/// A log of several segments, and the contents of its groups. Group 1 has only a vote and one old entry. Group 2 has
/// a vote, a purged part and later entries.
async fn running_log(disk: &SimDisk) -> (Storage, [Contents; 2]) {
    let storage = open(disk).await.unwrap();
    let ((mut idle, _), (mut busy, snapshots)) = (storage.group(1), storage.group(2));
    idle.save_vote(&vote(9, 3)).await.unwrap();
    append_durably(&mut idle, vec![entry(9, 0, "old")]).await.unwrap();
    for index in 0..14 {
        append_durably(&mut busy, vec![entry(1, index, vec![index as u8; 600])])
            .await
            .unwrap();
    }
    save_snapshot(&snapshots, log_id(1, 2)).await.unwrap();
    busy.purge(log_id(1, 2)).await.unwrap();
    busy.save_vote(&vote(2, 7)).await.unwrap();
    run_other_tasks().await;
    (storage, [contents(&mut idle).await, contents(&mut busy).await])
}

async fn both_groups(storage: &Storage) -> [Contents; 2] {
    [
        contents(&mut storage.group(1).0).await,
        contents(&mut storage.group(2).0).await,
    ]
}

#[tokio::test]
async fn a_crash_at_any_step_of_a_repair_loses_no_vote_and_no_entry() {
    /// Inside the first record of a segment.
    const OFFSET: usize = 70;
    let modes = [
        CrashMode::KeepAll,
        CrashMode::LoseUnsynced,
        CrashMode::KeepPrefix,
        CrashMode::KeepSubset,
    ];
    // The oldest segment, one in the middle, and the open one.
    for position in 0..3 {
        for operations in 0.. {
            let disk = SimDisk::new(operations);
            let (storage, expected) = running_log(&disk).await;
            let (files, paths) = (storage.log_files(), segments(&disk));
            assert!(paths.len() >= 3, "{paths:?}");
            let path = &paths[[0, 1, paths.len() - 1][position]];
            disk.flip_bit(path, OFFSET, 3);
            let error = files.verify(path).await.unwrap_err();
            assert_eq!(error.kind(), std::io::ErrorKind::InvalidData);

            disk.cut_power_after(operations);
            let is_repaired = files.replace(path).await.is_ok();
            disk.crash(modes[operations as usize % modes.len()]);
            let case = format!("{path} after {operations} operations");
            if segments(&disk).contains(path) {
                assert!(!is_repaired, "{case}");
                let refused = open(&disk.fork(0)).await.err();
                assert!(
                    matches!(refused, Some(StorageError::Damaged { .. })),
                    "{case}: {refused:?}"
                );
                // The flipped bit is the only thing that is wrong with the log.
                disk.flip_bit(path, OFFSET, 3);
            }
            let reopened = open(&disk).await;
            let reopened = reopened.unwrap_or_else(|error| panic!("{case}: {error}"));
            assert_eq!(both_groups(&reopened).await, expected, "{case}");
            if is_repaired {
                assert!(operations > 3, "power was cut during the repair");
                break;
            }
            assert!(operations < 500, "the repair does not end");
        }
    }
}

#[tokio::test]
async fn a_missing_segment_is_replaced_while_the_log_is_truncated_and_appended_to() {
    let disk = SimDisk::new(10);
    let (storage, _) = running_log(&disk).await;
    let files = storage.log_files();
    let paths = files.list().await.unwrap();
    assert_eq!(paths, segments(&disk));
    disk.delete(&paths[1]);
    for path in &paths {
        assert_eq!(files.verify(path).await.is_ok(), *path != paths[1], "{path}");
    }

    let (mut log, _) = storage.group(2);
    let changes = async {
        log.truncate_after(Some(log_id(1, 4))).await.unwrap();
        append_durably(&mut log, vec![entry(2, 5, "of the next leader")]).await
    };
    let (replaced, appended) = futures::future::join(files.replace(&paths[1]), changes).await;
    replaced.and(appended).unwrap();
    assert_eq!(files.verify(&paths[1]).await.unwrap(), 0, "it is obsolete");
    for path in files.list().await.unwrap() {
        assert_eq!(files.verify(&path).await.unwrap(), 4096, "{path}");
    }
    let expected = both_groups(&storage).await;
    disk.crash(CrashMode::LoseUnsynced);
    assert_eq!(both_groups(&open(&disk).await.unwrap()).await, expected);
}
