//! Goal: after a power cut, a file that a command replaces has its old or its new content.
//! Method: `strace` records the command's system calls. The file has to be synced before it is renamed, and its
//! directory afterwards.

use std::path::Path;

use tokio::net::TcpListener;
use tokio::process::Command;

use crate::support::USHER;

/// Runs a command in `dir`, and names its syncs and renames in their order.
async fn steps(strace: &Path, dir: &Path, command: &str) -> Vec<&'static str> {
    let mut traced = Command::new(strace);
    traced.args(["-f", "-y", "-o", "calls", "-e", "trace=/sync|rename", USHER]);
    let output = traced.args(command.split(' ')).current_dir(dir).output();
    let output = output.await.unwrap();
    assert!(output.status.success(), "{output:?}");
    let directory = format!("<{}>", dir.canonicalize().unwrap().display());
    let step = |line: &str| {
        if line.split_once('(')?.0.contains("rename") {
            Some("rename")
        } else if line.contains(&directory) {
            Some("sync the directory")
        } else {
            Some("sync the file")
        }
    };
    let calls = std::fs::read_to_string(dir.join("calls")).unwrap();
    calls.lines().filter_map(step).collect()
}

#[tokio::test]
async fn the_list_of_erased_people_and_certificates_are_synced() {
    const REPLACEMENT: [&str; 3] = ["sync the file", "rename", "sync the directory"];
    let Some(strace) = test_programs::debian("strace", "strace") else {
        return;
    };
    let dir = tempfile::tempdir().unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let admin = listener.local_addr().unwrap();
    let node = axum::Router::new().route("/admin/erased", axum::routing::get(async || "[]"));
    tokio::spawn(async { axum::serve(listener, node).await });

    let erased = format!("backup erased --to erased.json --admin {admin}");
    assert_eq!(steps(&strace, dir.path(), &erased).await, REPLACEMENT);
    assert_eq!(std::fs::read(dir.path().join("erased.json")).unwrap(), b"[]");
    let key_and_certificate = steps(&strace, dir.path(), "cert create-ca --dir .").await;
    assert_eq!(key_and_certificate, REPLACEMENT.repeat(2));
}
