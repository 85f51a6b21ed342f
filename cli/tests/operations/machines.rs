//! Goal: the pages about creating, changing and restoring a cluster work as printed, with TLS.
//!
//! Method: the stories in `sim-tests/hosts/manual/` run each code block unchanged, against machines in Linux namespaces
//! that have the manual's host names. A story fails if one of its pages has a block that it did not run.
//!
//! `ssh`, `apt-get` and systemd are substitutes: nodes run as the user `usher` with the commands of the shipped unit,
//! but without its sandbox. Steps in the browser are made through the API.

use std::process::Command;

use crate::manual::project;
use crate::support::USHER;

/// Programs and their Debian packages.
const PROGRAMS: [(&str, &str); 4] = [
    ("python3", "python3"),
    ("ip", "iproute2"),
    ("openssl", "openssl"),
    ("curl", "curl"),
];

fn run_story(story: &str) {
    let namespaces = Command::new("unshare").args(["--net", "--mount", "true"]).output();
    if !namespaces.is_ok_and(|output| output.status.success()) {
        return test_programs::skip("needs root and Linux namespaces");
    }
    for (name, package) in PROGRAMS {
        if test_programs::debian(name, package).is_none() {
            return;
        }
    }
    let folder = tempfile::tempdir().expect("a directory");
    let output = Command::new("python3")
        .args(["-B", "-m", "manual", story, USHER])
        .arg(folder.path())
        .current_dir(project().join("sim-tests/hosts"))
        .output()
        .expect("Python starts");
    let text = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&text));
}

#[test]
fn a_cluster_is_created_recovered_and_restored() {
    run_story("disasters");
}

#[test]
fn nodes_are_replaced_moved_added_and_removed_and_get_new_certificates() {
    run_story("members");
}
