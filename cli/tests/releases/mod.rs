//! Goal: whatever was released goes on working. Programs can use the routes, fields, commands, settings and metrics of every
//! earlier release, and the data that it has stored opens.
//!
//! Method: each release has a folder that was written by its own program (`folder`, `recorder`; ADR 0039). The tests
//! compare the present program with all of them. Intended changes are listed in `cli/releases/intended.toml`.
//!
//! `cargo xtask record` writes the folder of a release. It runs `a_release_can_be_recorded_...` with a program in
//! `RECORD_PROGRAM` and a folder in `RECORD_TO`.

mod answers;
mod api;
mod archiving;
mod command_line;
mod differences;
mod fields;
mod folder;
mod metrics;
mod openapi;
mod recorder;
mod sale;
mod settings;
mod stored_data;
mod stored_files;
use crate::support;

use std::env::var_os;
use std::path::{Path, PathBuf};

use folder::Folder;
use serde_json::Value;
use support::USHER;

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
    let wrong =
        changes.flat_map(|Changes { scope, found }| differences::unexpected(&scope, &found));
    let wrong: Vec<String> = wrong.collect();
    let text = wrong.join("\n");
    assert!(wrong.is_empty(), "{} changes:\n{text}", wrong.len());
}

#[test]
fn commands_and_arguments_of_all_releases_are_accepted() {
    check(Folder::all().iter().map(|release| {
        let changes = command_line::compare(&release.read_lines("commands.jsonl"));
        Changes::new(release, "commands", changes)
    }));
}

#[test]
fn settings_of_all_releases_have_the_same_values() {
    let releases = Folder::all();
    check(
        releases
            .iter()
            .map(|release| Changes::new(release, "settings", settings::compare(release))),
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn data_directories_of_all_releases_open_and_their_events_can_be_archived() {
    let mut changes = Vec::new();
    for release in Folder::all() {
        let found = stored_data::compare_data(&release).await;
        changes.push(Changes::new(&release, "data", found));
    }
    check(changes);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_of_all_releases_can_be_restored() {
    let mut changes = Vec::new();
    for release in Folder::all() {
        let found = stored_data::compare_backup(&release).await;
        changes.push(Changes::new(&release, "data", found));
    }
    check(changes);
}

/// The recording of this program shows what it offers, and that `cargo xtask record` works.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_release_can_be_recorded_and_offers_what_all_others_have_offered() {
    let program = var_os("RECORD_PROGRAM").map(PathBuf::from);
    if let (Some(program), Some(to)) = (program, var_os("RECORD_TO")) {
        recorder::record(&program, Path::new(&to)).await;
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let present = recorder::record(Path::new(USHER), &dir.path().join("present")).await;
    assert_eq!(stored_data::compare_data(&present).await, [""; 0]);
    let document = |release: &Folder| -> Value {
        serde_json::from_str(&release.read("openapi.json")).expect("valid JSON")
    };
    let offered = document(&present);
    let (fields, metrics) = ("fields.jsonl", "metrics.jsonl");
    let (answered, measured) = (present.read_lines(fields), present.read_lines(metrics));
    check(Folder::all().iter().flat_map(|old| {
        [
            ("routes", openapi::compare(&document(old), &offered)),
            (
                "fields",
                fields::compare(&old.read_lines(fields), &answered),
            ),
            (
                "metrics",
                metrics::compare(&old.read_lines(metrics), &measured),
            ),
        ]
        .map(|(kind, found)| Changes::new(old, kind, found))
    }));
}
