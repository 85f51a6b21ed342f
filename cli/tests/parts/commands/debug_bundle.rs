//! Archive of `usher debug bundle`: its format, its directories, and the list of missing information.

use std::io::{Read, Write};
use std::process::{Command, Stdio};

use cli::parts::{Archive, CollectedNode, directory_name, missing, readme};

/// The block size of the tar format.
const BLOCK: usize = 512;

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
    let mut archive = Archive::new(Vec::new(), 1_700_000_000);
    archive
        .add("bundle/README.txt", b"hello\n")
        .expect("memory");
    archive.add("bundle/even", &[b'x'; BLOCK]).expect("memory");
    archive.add("bundle/none", b"").expect("memory");
    assert!(archive.add(&"n".repeat(101), b"").is_err());
    let packed = archive.finish().expect("memory");
    let mut plain = Vec::new();
    let mut reader = flate2::read::GzDecoder::new(&packed[..]);
    reader.read_to_end(&mut plain).expect("gzip");
    // Three headers, two blocks of content, two of the end.
    assert_eq!(plain.len(), 7 * BLOCK);
    assert_eq!(&plain[257..265], b"ustar\x0000");
    assert_eq!(&plain[BLOCK..BLOCK + 6], b"hello\n");

    // Also by the installed program, if there is one.
    let tar = Command::new("tar")
        .args(["-tvf", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn();
    let Ok(mut tar) = tar else { return };
    let mut stdin = tar.stdin.take().expect("a pipe");
    stdin.write_all(&plain).expect("tar reads it");
    drop(stdin);
    let output = tar.wait_with_output().expect("tar exits");
    let listed = String::from_utf8_lossy(&output.stdout).into_owned();
    for name in ["bundle/README.txt", "bundle/even", "bundle/none"] {
        assert!(listed.contains(name), "{listed}");
    }
}
