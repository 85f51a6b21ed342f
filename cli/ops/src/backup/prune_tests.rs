//! Goal: pruning deletes what has expired or what a short disk needs, and never the last good copy of anything.
//!
//! Method: stores with small backups whose files are hashed but cannot be replayed, which pruning never does.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;
use uuid::Uuid;

use super::bucket::Bucket;
use super::digest::sha256;
use super::location::Location;
use super::manifest::{FILE, HASH_FILE, Manifest, log_file};
use super::prune::Store;
use super::repository::{erased_file, first_complete};
use super::scheduled::{self, Job, Run};
use super::scheduled_name::{BackupId, ScheduledName};
use super::transfer::Transfer;

const WEEK_S: i64 = 7 * 86_400;
const ARCHIVE: &[u8] = b"an archived event";

#[derive(Clone, Copy, PartialEq)]
enum Has {
    Archive,
    MissingArchive,
    LostShard,
    Violation,
    Logs,
}

fn name(at: i64, chain: i64) -> ScheduledName {
    let id = |second| BackupId {
        at: jiff::Timestamp::from_second(second).expect("in range"),
        node: 1,
    };
    ScheduledName {
        cluster: Uuid::nil(),
        id: id(at),
        chain: id(chain),
    }
}

fn archive(separator: char) -> String {
    format!("archives{separator}{}", &sha256(ARCHIVE)[..32])
}

/// Writes a backup, which continues the full one of its chain. Returns its directory.
fn write(root: &Path, at: i64, chain: i64, has: Has) -> PathBuf {
    let dir = root.join(name(at, chain).to_string());
    fs::create_dir(&dir).expect("created");
    let part = |file: String, bytes: &[u8]| {
        fs::write(dir.join(&file), bytes).expect("written");
        json!({"file": file, "bytes": bytes.len(), "sha256": sha256(bytes)})
    };
    let groups = [0, 1].map(|group| {
        let log = part(log_file(group), b"log");
        json!({"group": group, "index": 1, "term": 1, "digest": "", "log_from": 0, "log": log})
    });
    let mut manifest = json!({
        "format": 3, "created_at": "", "cluster_id": Uuid::nil(), "lineage": Uuid::nil(),
        "release": "", "shards": 1, "groups": groups,
    });
    match has {
        Has::Archive => manifest["files"] = json!([part(archive('-'), ARCHIVE)]),
        Has::MissingArchive => {
            manifest["missing_files"] = json!([{"path": archive('/'), "events": []}]);
        }
        Has::LostShard => manifest["lost_shards"] = json!([1]),
        Has::Violation => {
            manifest["violations"] = json!([{"shard": 1, "invariant": "sums", "detail": ""}]);
        }
        Has::Logs => {}
    }
    if at != chain {
        let full = name(chain, chain).to_string();
        let (_, hash) = Manifest::read(&root.join(&full)).expect("written before");
        manifest["previous"] = json!({"name": full, "sha256": hash});
    }
    let manifest: Manifest = serde_json::from_value(manifest).expect("a manifest");
    manifest.write(&dir).expect("written");
    dir
}

/// Changes the contents of a backup's archived event, but not its size.
fn damage_archive(backup: &Path) {
    fs::write(backup.join(archive('-')), ARCHIVE.to_ascii_uppercase()).expect("written");
}

/// A job of another node, for which the backups until `horizon_s` are a week old.
fn job(horizon_s: i64) -> Job {
    Job {
        now_s: horizon_s + WEEK_S,
        ..Job::default()
    }
}

async fn names(root: &Location) -> Vec<ScheduledName> {
    let folders = root.list().await.expect("listed").folders;
    let names = folders.iter().rev().map(|name| ScheduledName::parse(name));
    names.flatten().collect()
}

/// Prunes a directory that is short while it has more than `space` backups. Returns the times of those that are left,
/// and the number of those that were given up.
async fn prune(root: &Location, job: &Job, space: usize) -> (Vec<i64>, usize) {
    let run = Run {
        job,
        root: root.clone(),
        transfer: Transfer::default(),
    };
    let is_short = |_: u64| match root {
        Location::Dir(dir) => Ok(fs::read_dir(dir).expect("listed").count() > space),
        Location::Bucket(_) => Ok(false),
    };
    let before = names(root).await;
    let newest = first_complete(root, &before).await.expect("listed");
    let given_up = run.clean_up(&before, newest, is_short).await;
    let left = names(root).await.into_iter().rev();
    let left = left.map(|name| name.id.at.as_second()).collect();
    (left, given_up.expect("deleted"))
}

/// Full backups at the times 10, 20, and so on.
fn store(backups: &[Has]) -> (tempfile::TempDir, Location, Vec<PathBuf>) {
    let dir = tempfile::tempdir().expect("a directory");
    let times = (10..).step_by(10).zip(backups);
    let backups = times.map(|(at, has)| write(dir.path(), at, at, *has));
    let (root, backups) = (Location::Dir(dir.path().into()), backups.collect());
    (dir, root, backups)
}

#[tokio::test]
async fn only_whole_chains_expire_and_never_the_last_verified_one() {
    let (dir, local, _) = store(&[]);
    let bucket = Location::Bucket(Bucket::in_memory());
    // Two nodes wrote the chains 30 and 40 side by side. The backup 70 was interrupted.
    let times = [10, 20, 30, 40, 45, 60, 65, 70];
    for (at, chain) in times.into_iter().zip([10, 10, 30, 40, 30, 60, 60, 70]) {
        let backup = write(dir.path(), at, chain, Has::Logs);
        if at == 70 {
            fs::remove_file(backup.join(HASH_FILE)).expect("removed");
        }
        let copy = bucket.join(&name(at, chain).to_string());
        for file in Location::Dir(backup.clone()).list().await.expect("listed").files {
            copy.put(&file, &backup.join(&file)).await.expect("stored");
        }
    }
    for root in [local, bucket] {
        for (horizon_s, deleted) in [(29, 0), (30, 2), (59, 2), (WEEK_S, 5)] {
            let left = prune(&root, &job(horizon_s), usize::MAX).await;
            assert_eq!(left, (times[deleted..].to_vec(), 0), "{horizon_s}");
        }
    }
}

#[tokio::test]
async fn the_folders_of_deleted_backups_do_not_stop_pruning() {
    let (dir, local, _) = store(&[]);
    let bucket = Location::Bucket(Bucket::in_memory());
    for at in [200, 300] {
        let backup = write(dir.path(), at, at, Has::Logs);
        let copy = bucket.join(&name(at, at).to_string());
        for file in Location::Dir(backup.clone()).list().await.expect("listed").files {
            copy.put(&file, &backup.join(&file)).await.expect("stored");
        }
    }
    for root in [local, bucket] {
        for at in 1..=100 {
            let foreign = root.join(&name(at, 1).to_string()).join("thumbnails");
            foreign.write("index", Vec::new()).await.expect("stored");
        }
        let (left, given_up) = prune(&root, &job(300), usize::MAX).await;
        assert_eq!((left[100..].to_vec(), given_up), (vec![300], 0), "{root}");
    }
}

#[tokio::test]
async fn with_a_doubtful_clock_nothing_expires_but_a_short_disk_gives_up_the_oldest_chains() {
    let (_dir, root, _) = store(&[Has::Logs; 4]);
    let mut job = Job {
        is_clock_doubtful: true,
        ..job(WEEK_S)
    };
    assert_eq!(prune(&root, &job, 4).await, (vec![10, 20, 30, 40], 0));
    assert_eq!(prune(&root, &job, 3).await, (vec![20, 30, 40], 1));
    job.settings.keep_days = 0;
    assert_eq!(prune(&root, &job, 0).await, (vec![20, 30, 40], 0));
    job.settings.keep_days = 7;
    assert_eq!(prune(&root, &job, 0).await, (vec![40], 2));
}

#[tokio::test]
async fn the_newest_intact_chain_stays_while_newer_ones_are_damaged() {
    for (horizon_s, space) in [(WEEK_S, usize::MAX), (0, 0)] {
        let (_dir, root, backups) = store(&[Has::Archive; 4]);
        fs::write(backups[2].join(FILE), "").expect("written");
        damage_archive(&backups[3]);
        assert_eq!(prune(&root, &job(horizon_s), space).await.0, [20, 30, 40]);
    }
}

#[tokio::test]
async fn a_chain_stays_while_newer_ones_lack_its_files_or_shards() {
    use Has::{Archive, Logs, LostShard, MissingArchive};
    for (horizon_s, space) in [(WEEK_S, usize::MAX), (0, 0)] {
        let job = job(horizon_s);
        let (dir, root, backups) = store(&[Archive, Archive, Archive, MissingArchive, MissingArchive]);
        damage_archive(&backups[2]);
        assert_eq!(prune(&root, &job, space).await.0, [20, 30, 50]);
        write(dir.path(), 60, 60, Archive);
        assert_eq!(prune(&root, &job, space).await.0, [60], "it was replaced");

        let (_dir, root, _) = store(&[Logs, Logs, LostShard, LostShard]);
        assert_eq!(prune(&root, &job, space).await.0, [20, 40]);
    }
}

#[tokio::test]
async fn the_last_chain_from_before_a_violated_invariant_stays() {
    use Has::{Logs, Violation};
    for (horizon_s, space) in [(WEEK_S, usize::MAX), (0, 0)] {
        let (dir, root, _) = store(&[Logs, Logs, Violation, Violation]);
        assert_eq!(prune(&root, &job(horizon_s), space).await.0, [20, 40]);
        write(dir.path(), 50, 50, Logs);
        assert_eq!(prune(&root, &job(horizon_s), space).await.0, [50]);
    }
}

#[tokio::test]
async fn former_backups_of_the_lineage_expire_once_the_present_place_covers_the_period() {
    let (present, root, backups) = store(&[Has::Archive; 2]);
    let own = tempfile::tempdir().expect("a directory");
    let leave = |place: &Path, cluster, lineage, at| {
        let (cluster, lineage) = (Uuid::from_u128(cluster), Uuid::from_u128(lineage));
        let dir = place.join(
            ScheduledName {
                cluster,
                ..name(at, at)
            }
            .to_string(),
        );
        fs::create_dir(&dir).expect("created");
        fs::write(dir.join(HASH_FILE), "").expect("written");
        fs::write(place.join(erased_file(lineage, cluster)), "").expect("written");
        dir
    };
    let names = names(&root).await;
    let [moved, restored, parallel, foreign] = [
        leave(own.path(), 0, 0, 5),
        leave(present.path(), 1, 0, 5),
        leave(present.path(), 2, 0, 9),
        leave(present.path(), 3, 3, 5),
    ];
    let left = async |horizon_s, is_clock_doubtful| {
        let job = Job {
            used_since_s: Some(8),
            former_dir: Some(own.path().into()),
            is_clock_doubtful,
            ..job(horizon_s)
        };
        let run = Run {
            job: &job,
            root: root.clone(),
            transfer: Transfer::default(),
        };
        run.expire_former(&names).await.expect("deleted");
        [&moved, &restored, &parallel, &foreign].map(|dir| dir.exists())
    };
    assert_eq!(left(9, false).await, [true; 4], "the period is not covered");
    assert_eq!(left(10, true).await, [true; 4], "the clock may be wrong");
    for backup in &backups {
        damage_archive(backup);
        assert_eq!(left(10, false).await, [true; 4], "a chain is damaged");
        fs::write(backup.join(archive('-')), ARCHIVE).expect("written");
    }
    assert_eq!(left(10, false).await, [false, false, true, true]);
    assert!(backups.iter().all(|backup| backup.exists()));
}

#[tokio::test]
async fn former_backups_expire_although_the_newest_is_only_a_listed_folder() {
    let (_dir, root, _) = store(&[Has::Logs]);
    let (place, former) = (Location::Bucket(Bucket::in_memory()), [name(6, 6), name(5, 5)]);
    let older = place.join(&former[1].to_string());
    older.write(HASH_FILE, Vec::new()).await.expect("stored");
    let (names, transfer) = (names(&root).await, Transfer::default());
    let present = Store {
        root: &root,
        transfer: &transfer,
    };
    let expired = present.expire_former(&names, Some(10), &place, &former).await;
    expired.expect("deleted");
    assert!(older.list().await.expect("listed").files.is_empty());
}

#[tokio::test]
async fn a_store_without_the_known_backup_is_noticed() {
    let (_dir, root, _) = store(&[Has::Logs; 2]);
    // The clock was set back before the second backup.
    for (known_s, has_vanished) in [(20, false), (21, true)] {
        let mut job = Job {
            known_s: Some(known_s),
            now_s: -45,
            due_after_s: 1,
            ..Job::default()
        };
        job.settings.to = Some(root.to_string());
        let report = scheduled::run(&job).await;
        assert_eq!((report.newest_s, report.has_vanished), (Some(10), has_vanished));
    }
}

#[tokio::test]
async fn damage_to_a_file_of_an_earlier_backup_is_found_in_the_newest_chain() {
    let (dir, root, backups) = store(&[Has::Archive]);
    write(dir.path(), 20, 10, Has::Logs);
    let mut settings = Job::default().settings;
    settings.to = Some(root.to_string());
    let check = async || scheduled::check_newest(&settings, Uuid::nil(), 20).await;
    let finds = async |why: &str| {
        let error = check().await.expect_err(why);
        assert!(error.is_damage() && error.to_string().contains(why), "{error}");
    };
    assert_eq!(check().await.expect("intact"), Some(2));
    damage_archive(&backups[0]);
    finds("its SHA-256 is").await;
    let file = backups[0].join(archive('-'));
    fs::write(&file, "short").expect("written");
    finds("it has 5 bytes").await;
    fs::remove_file(file).expect("removed");
    finds("it is missing").await;
}
