//! Archive of `usher debug bundle`: its format, its directories, and the list of missing information.

use std::process::Command;

use cli::parts::{CollectedNode, directory_name, missing, readme, write_archive};

fn node(address: &str, id: Option<u64>, missing: &[&str], members: &[u64]) -> CollectedNode {
    CollectedNode {
        address: address.to_owned(),
        id,
        files: Vec::new(),
        missing: missing.iter().map(ToString::to_string).collect(),
        members: members.to_vec(),
    }
}

#[test]
fn missing_information_is_listed_with_the_reason_and_a_remedy() {
    let nodes = [
        node("a:1", Some(1), &["log.txt: 404"], &[1, 2, 3]),
        node("b:1", None, &["everything: b:1: refused"], &[]),
    ];
    let lines = missing(&nodes);
    assert_eq!(lines.len(), 4, "{lines:?}");
    assert_eq!(lines[0], "node 1 at a:1: log.txt: 404");
    assert!(lines[1].starts_with("b:1: everything"));
    assert!(lines[2].starts_with("node 2:") && lines[3].contains("--admin"));
    let readme = readme(&nodes, 1_700_000_000);
    assert!(
        readme.contains("2023-11-14T22:13:20") && readme.contains(&lines[3]),
        "{readme}"
    );
    assert!(missing(&[node("a:1", Some(1), &[], &[1])]).is_empty());
}

#[test]
fn a_node_with_two_addresses_has_two_directories() {
    let mut used_ids = Vec::new();
    assert_eq!(directory_name(1, &mut used_ids), "node-1");
    assert_eq!(directory_name(2, &mut used_ids), "node-2");
    assert_eq!(directory_name(1, &mut used_ids), "node-1-again-1");
}

#[test]
fn an_archive_can_be_read_by_tar() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut nodes = [node("a:1", Some(1), &[], &[1])];
    nodes[0].files = vec![("log.txt".into(), vec![b'x'; 512]), ("metrics.txt".into(), Vec::new())];
    let file = std::fs::File::create(dir.path().join("bundle.tar.gz")).expect("a file");
    write_archive(file, &nodes, 1_700_000_000).expect("it is written");

    let mut tar = Command::new("tar");
    let status = tar.args(["-xzf", "bundle.tar.gz"]).current_dir(&dir).status();
    assert!(status.expect("tar is installed").success());
    let read = |name| std::fs::read_to_string(dir.path().join("usher-debug").join(name));
    let files = ["README.txt", "node-1/log.txt", "node-1/metrics.txt"];
    assert_eq!(
        files.map(|name| read(name).expect("it was in the archive")),
        [readme(&nodes, 1_700_000_000), "x".repeat(512), String::new()]
    );
}
