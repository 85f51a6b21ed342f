//! Goal: losses of backups stay listed although later ones succeed, and so do the risks of their place.

use std::path::Path;

use base::alarms::AlarmKind::{self, BackupDamaged, DiskLow};
use cli::parts::{BackupHistory as History, BackupRecord as Record, compare_mount, place_risk, without_bucket};
use ops::backup::data_dir::MOUNT_FILE;
use ops::backup::scheduled::Report;

fn taken(at_s: i64) -> Report {
    Report {
        newest_s: Some(at_s),
        taken: Some("a backup".to_owned()),
        is_short: Some(false),
        ..Report::default()
    }
}

fn kinds(record: &Record, now_s: i64) -> Vec<AlarmKind> {
    record.alarms(now_s).iter().map(|it| it.kind).collect()
}

#[test]
fn lost_backups_are_listed_for_a_day_although_later_ones_succeed() {
    let damage = Some("a file is missing".to_owned());
    for (report, kind) in [
        (Report { damage, ..taken(0) }, BackupDamaged),
        (
            Report {
                has_vanished: true,
                ..taken(0)
            },
            BackupDamaged,
        ),
        (
            Report {
                given_up: 1,
                ..taken(0)
            },
            DiskLow,
        ),
    ] {
        let mut record = Record::default();
        record.note(&report, 0);
        record.note(&taken(300), 300);
        assert_eq!(kinds(&record, 86_399), [kind]);
        assert!(kinds(&record, 86_400).is_empty());
        record.enter("another place", 600);
        assert!(kinds(&record, 600).is_empty() && record.known_s.is_none());
    }
}

#[test]
fn a_short_store_is_listed_until_it_has_space() {
    let mut record = Record::default();
    record.note(
        &Report {
            is_short: Some(true),
            ..taken(0)
        },
        0,
    );
    record.note(&Report::failed("no memory"), 1);
    assert_eq!(kinds(&record, 1), [DiskLow]);
    record.note(&taken(2), 2);
    assert!(kinds(&record, 2).is_empty());
}

#[tokio::test]
async fn a_failed_last_backup_outlasts_the_node_until_the_next_backup() {
    let dir = tempfile::tempdir().expect("a directory");
    let saved = || Record::read(dir.path()).expect("readable").failed_stop;
    let failure = Some((10, "no space".to_owned()));
    let stopping = History::open(dir.path());
    stopping.change(|it| it.failed_stop = failure.clone()).await;
    let started = History::open(dir.path());
    let not_due = Report {
        taken: None,
        ..taken(5)
    };
    started.change(|it| it.note(&not_due, 20)).await;
    assert_eq!(saved(), failure);
    started.change(|it| it.note(&taken(30), 30)).await;
    assert_eq!(saved(), None);
}

#[test]
#[cfg(target_os = "linux")]
fn a_place_in_memory_or_in_a_temporary_directory_is_a_risk() {
    let risk = |to| place_risk(to, Path::new("/proc")).expect("readable");
    for to in ["/dev/shm/usher/backups", "/tmp/usher/backups"] {
        assert!(risk(to).is_some_and(|it| it.contains("a restart")), "{to}");
    }
    assert_eq!(risk("s3://backups/usher"), None);
}

#[test]
fn a_disk_is_missed_until_it_is_mounted_again_or_the_place_changes() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join(MOUNT_FILE);
    for (to, mount, is_missed) in [
        ("/mnt/b/usher", "/", false),
        ("/mnt/b/usher", "/mnt/b", false),
        ("/mnt/b/usher", "/", true),
        ("/mnt/b/usher", "/", true),
        ("/mnt/b/usher", "/mnt/b", false),
        ("/srv/usher", "/", false),
    ] {
        let cause = compare_mount(to, mount.into(), &file).expect("readable");
        assert_eq!(cause.is_some(), is_missed, "{to} on {mount}");
    }
}

#[test]
fn an_endpoint_loses_only_a_path_that_is_the_bucket() {
    let origin = "https://r2.example";
    assert_eq!(without_bucket("https://r2.example/shop", "shop/backups"), origin);
    assert_eq!(without_bucket(origin, "r2.example"), origin);
    assert_eq!(without_bucket("https://r2.example/s3", "shop"), "https://r2.example/s3");
}
