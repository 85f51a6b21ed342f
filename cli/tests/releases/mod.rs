//! Goal: programs can use the routes, fields, commands, settings and metrics of the previous release. The data of every
//! release opens whole, and the tickets, links and tokens that it has issued stay valid.
//!
//! Method: each release has a folder that was written by its own program (`folder`, `recorder`; ADR 0015). The tests
//! compare the present program with them. Intended changes are listed in `cli/releases/intended.toml`.
//!
//! `cargo xtask record` writes the folder of a release. It runs the tests `..._can_be_recorded...` with a program in
//! `RECORD_PROGRAM` and a folder in `RECORD_TO`.

mod answers;
mod api;
mod archived_sale;
mod archiving;
mod command_line;
mod differences;
mod fields;
mod folder;
mod held;
mod issuing;
mod metrics;
mod open_work;
mod openapi;
mod pausing;
mod peer_ports;
mod recorder;
mod sale;
mod settings;
mod stored_data;
mod stored_files;
mod waiting;
use crate::support;

use std::env::var_os;
use std::path::{Path, PathBuf};

use folder::{Folder, KILLED, KILLED_IN_UPGRADE};
use futures::{StreamExt, stream};
use recorder::Origin;
use support::USHER;

/// Recordings that a test opens at the same time.
const CONCURRENT: usize = 3;

/// The changes of one kind in one release.
struct Changes {
    scope: String,
    found: Vec<String>,
}

impl Changes {
    fn new(release: &Folder, kind: &str, found: Vec<String>) -> Self {
        let scope = release.scope(kind);
        Self { scope, found }
    }
}

/// Fails with all changes that are not intended.
#[track_caller]
fn check(changes: impl IntoIterator<Item = Changes>) {
    let changes = changes.into_iter();
    let wrong = changes.flat_map(|Changes { scope, found }| differences::unexpected(&scope, &found));
    let wrong: Vec<String> = wrong.collect();
    let text = wrong.join("\n");
    assert!(wrong.is_empty(), "{} changes:\n{text}", wrong.len());
}

/// Opens each recording with `compare`.
async fn check_data(recordings: &[Folder], compare: impl AsyncFn(&Folder) -> Vec<String>) {
    let changes = stream::iter(recordings).map(async |recording| {
        eprintln!("opening {}", recording.name);
        let found = compare(recording).await;
        eprintln!("finished {}", recording.name);
        Changes::new(recording, "data", found)
    });
    let changes = changes.buffer_unordered(CONCURRENT);
    check(changes.collect::<Vec<_>>().await);
}

/// The program and the folder that `cargo xtask record` has named.
fn requested_recording() -> Option<(PathBuf, Folder)> {
    let (program, to) = (var_os("RECORD_PROGRAM")?, var_os("RECORD_TO")?);
    Some((program.into(), Folder::new(to.into())))
}

#[test]
fn commands_and_arguments_of_the_previous_release_are_accepted() {
    let old = Folder::previous_release().interfaces();
    let changes = command_line::compare(&old.read_lines("commands.jsonl"));
    check([Changes::new(&old, "commands", changes)]);
}

#[test]
fn settings_of_the_previous_release_have_the_same_values() {
    let old = Folder::previous_release().interfaces();
    check([Changes::new(&old, "settings", settings::compare(&old))]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_directories_of_all_releases_open_and_their_events_can_be_archived() {
    check_data(&Folder::releases(), stored_data::compare_data).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_of_all_releases_can_be_restored() {
    check_data(&Folder::releases(), stored_data::compare_backup).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_clusters_open_and_finish_their_payments_and_transactions() {
    check_data(&Folder::killed(), stored_data::compare_data).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_with_open_payments_and_archives_can_be_restored() {
    check_data(&Folder::killed(), stored_data::compare_backup).await;
}

/// The recording of this program shows what it offers, and that `cargo xtask record` works.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_release_can_be_recorded_and_offers_what_the_previous_one_has_offered() {
    if let Some((program, to)) = requested_recording() {
        return recorder::record_stopped(&program, &to).await;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let present = Folder::new(dir.path().join("present"));
    recorder::record_stopped(Path::new(USHER), &present).await;
    assert_eq!(stored_data::compare_data(&present).await, [""; 0]);
    let (old, new) = (Folder::previous_release().interfaces(), present.interfaces());
    let (routes, fields, metrics) = ("openapi.json", "fields.jsonl", "metrics.jsonl");
    let routes = openapi::compare(&old.read_json(routes), &new.read_json(routes));
    let fields = fields::compare(&old.read_lines(fields), &new.read_lines(fields));
    let metrics = metrics::compare(&old.read_lines(metrics), &new.read_lines(metrics));
    let all = [("routes", routes), ("fields", fields), ("metrics", metrics)];
    check(all.map(|(kind, found)| Changes::new(&old, kind, found)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_killed_cluster_can_be_recorded() {
    record_killed(KILLED, Origin::ThreeNewNodes).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_is_killed_in_an_upgrade_can_be_recorded() {
    let previous = Folder::previous_release();
    record_killed(KILLED_IN_UPGRADE, Origin::DataOf(&previous)).await;
}

/// Writes the requested recording, or else opens one of this program.
async fn record_killed(name: &str, origin: Origin<'_>) {
    if let Some((program, to)) = requested_recording() {
        return recorder::record_killed(&program, origin, &to.join(name)).await;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let present = Folder::new(dir.path().join("present"));
    recorder::record_killed(Path::new(USHER), origin, &present).await;
    check_data(&[present], stored_data::compare_data).await;
}
