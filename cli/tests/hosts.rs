//! Goal: a cluster on separate hosts keeps selling through both proxies while one host fails, and loses nothing.
//!
//! Method: two scenarios of `cargo xtask hosts`, with short faults and without the criteria that depend on time.

use std::path::Path;
use std::process::Command;

use test_programs::{debian, python, skip};

use crate::support::USHER;

const LINTERS: &str = "ruff==0.17.9 mypy==2.5.0";

/// Programs and their Debian packages.
const PROGRAMS: [(&str, &str); 8] = [
    ("python3", "python3"),
    ("ip", "iproute2"),
    ("nft", "nftables"),
    ("cc", "gcc"),
    ("openssl", "openssl"),
    ("nginx", "nginx"),
    ("caddy", "caddy"),
    ("prometheus", "prometheus"),
];

/// Runs a command in `sim-tests/hosts/`. It has to succeed.
fn run(command: &mut Command) {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../sim-tests/hosts");
    let output = command.current_dir(dir).output().expect("it starts");
    assert!(
        output.status.success(),
        "{command:?}\n{}\n{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    );
}

fn module(name: &str) -> Command {
    let mut command = Command::new("python3");
    command.args(["-B", "-m", name]);
    command
}

/// If not, the calling test is skipped.
fn can_create_hosts() -> bool {
    let mut probe = Command::new("unshare");
    probe.args(["--net", "--pid", "--fork", "--mount-proc", "true"]);
    if !probe.output().is_ok_and(|output| output.status.success()) {
        skip("needs root, for network namespaces");
        return false;
    }
    PROGRAMS.iter().all(|(name, package)| debian(name, package).is_some())
}

/// The logs remain if the scenario fails.
fn scenario(name: &str) {
    if can_create_hosts() {
        let logs = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("hosts-{name}"));
        let flags = ["--short", "--program", USHER, "--logs"];
        run(module("rig").arg(name).args(flags).arg(&logs));
        std::fs::remove_dir_all(logs).expect("the logs can be removed");
    }
}

#[test]
fn sales_continue_while_the_peer_port_of_the_leader_is_closed() {
    scenario("port-closed");
}

#[test]
fn a_leader_that_has_lost_its_disk_is_replaced_on_its_own_host() {
    scenario("empty-disk");
}

#[test]
fn proxies_repeat_only_requests_that_are_safe_to_repeat() {
    if can_create_hosts() {
        let dir = tempfile::tempdir().expect("a directory");
        run(module("rig.test_proxies").arg(dir.path()));
    }
}

#[test]
fn scenarios_are_judged_by_the_documented_criteria() {
    if debian("python3", "python3").is_some() {
        run(module("unittest").arg("rig.test_verdict"));
    }
}

#[test]
fn python_files_are_linted_formatted_and_typed() {
    let Some(ruff) = python("ruff", LINTERS) else {
        return;
    };
    run(Command::new(&ruff).args(["check", "--no-cache", "."]));
    run(Command::new(&ruff).args(["format", "--no-cache", "--diff", "."]));
    let mypy = ruff.with_file_name("mypy");
    run(Command::new(mypy).args(["--strict", "--cache-dir=/dev/null", "."]));
}
