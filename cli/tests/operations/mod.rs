//! Goal: the procedures of the operators' manual work as documented.
//!
//! Method: the commands are read from the pages and run in a shell, procedure by procedure, on a cluster
//! of real processes in the state that the procedure expects. Only addresses are replaced.
//! `every_procedure_is_tested` fails for a procedure without a test. Procedures that log in to the nodes' machines are
//! tested in `machines.rs`.

mod document;
mod environment;
mod machines;

use std::collections::BTreeSet;

use document::procedures;
use environment::Environment;

/// The pages about running a cluster. Those of `machines.rs`, and those about outside services and accounts, are not
/// among them.
const DOCUMENT: &str = concat!(
    include_str!("../../../docs/operators/settings.md"),
    include_str!("../../../docs/operators/deployment.md"),
    include_str!("../../../docs/operators/proxy.md"),
    include_str!("../../../docs/operators/shop.md"),
    include_str!("../../../docs/operators/dashboard.md"),
    include_str!("../../../docs/operators/monitoring.md"),
    include_str!("../../../docs/operators/upgrades.md"),
    include_str!("../../../docs/operators/report-a-problem.md"),
    include_str!("../../../docs/operators/backups.md"),
    include_str!("../../../docs/operators/verify.md"),
    include_str!("../../../docs/operators/alerts.md"),
    include_str!("../../../docs/operators/node-health.md"),
    include_str!("../../../docs/operators/scrub.md"),
    include_str!("../../../docs/operators/clocks.md"),
    include_str!("../../../docs/operators/halted-group.md"),
    include_str!("../../../docs/operators/differing-replicas.md"),
    include_str!("../../../docs/operators/lost-shard.md"),
);
const SETTINGS: &str = "Create and check a settings file";
const INITIALIZE: &str = "Initialize a cluster by hand";
const STATUS: &str = "Show the cluster's status";
const UPGRADE: &str = "Upgrade a cluster";
const REPORT: &str = "Report a problem";
const TAKE_BACKUP: &str = "Take a backup";
const CHECK_BACKUP: &str = "Check a backup";
const VERIFY: &str = "Run the verification";
/// The headings of all procedures, in the order of the pages.
const PROCEDURES: [&str; 8] = [
    SETTINGS,
    INITIALIZE,
    STATUS,
    UPGRADE,
    REPORT,
    TAKE_BACKUP,
    CHECK_BACKUP,
    VERIFY,
];

#[test]
fn every_procedure_is_tested() {
    let found = procedures(DOCUMENT);
    let mut headings: Vec<&str> = found.iter().map(|found| &*found.heading).collect();
    let tested_elsewhere = [
        crate::halted_group::PROCEDURE,
        crate::differing_replicas::CHECK,
        crate::differing_replicas::TRUST,
        crate::lost_shard::PROCEDURE,
        crate::clocks::PROCEDURE,
        crate::scrub::PROCEDURE,
        // In `machines.rs`.
        "Change a setting",
    ];
    headings.retain(|heading| !tested_elsewhere.contains(heading));
    assert_eq!(headings, PROCEDURES);
}

/// The manual must explain every alert that Prometheus can send.
#[test]
fn every_alert_is_documented_and_every_documented_alert_exists() {
    let rules = include_str!("../../../deploy/prometheus/alerts.yml").lines();
    let alerts = rules.filter_map(|line| line.trim().strip_prefix("- alert: "));
    let alerts: BTreeSet<&str> = alerts.collect();
    let rows = DOCUMENT.lines().filter(|line| line.starts_with('|'));
    let documented = rows.flat_map(|row| row.split('`').skip(1).step_by(2));
    let documented: BTreeSet<&str> = documented
        .filter(|name| name.starts_with("Usher") && !name.starts_with("Usher-"))
        .collect();
    assert!(alerts.len() > 15);
    assert_eq!(documented, alerts);
}

pub fn commands(heading: &str) -> Vec<String> {
    let mut procedures = procedures(DOCUMENT).into_iter();
    let found = procedures.find(|found| found.heading == heading);
    found.expect("the document has this heading").commands
}

/// The manual's commands that take and check a backup, and the steps of its restore for three nodes on one machine.
pub fn backup_and_restore_commands() -> Vec<String> {
    let restore = [
        "usher backup restore --from backups/tuesday --config new/node-1.toml new/node-2.toml new/node-3.toml",
        "usher backup reconcile --config new/node-1.toml",
        "usher backup reconcile --config new/node-1.toml --apply",
        "usher start --config new/node-1.toml",
        "usher start --config new/node-2.toml",
        "usher start --config new/node-3.toml",
    ];
    let backup = [TAKE_BACKUP, CHECK_BACKUP].into_iter().flat_map(commands);
    backup.chain(restore.map(str::to_owned)).collect()
}

async fn run_procedure(environment: &Environment, heading: &str) {
    for command in commands(heading) {
        environment.run(&command).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_configuration_file_is_created_checked_and_shown() {
    let environment = Environment::not_started(1);
    let all = commands(SETTINGS);
    let (create, others) = all.split_first().expect("commands");
    environment.run(create).await;
    environment.fill_in("example.toml");
    for command in others {
        environment.run(command).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_is_initialized_and_its_leaders_are_spread() {
    let environment = Environment::started(3);
    environment.await_all("/livez").await;
    run_procedure(&environment, INITIALIZE).await;
    let leads = environment.node_counts("leads").await;
    assert_eq!(leads, [(1, 1), (2, 1), (3, 1)]);
    environment.run("usher init").await;
    environment.await_all("/readyz").await;
    let placement = &environment.get("/admin/members").await["placement"];
    assert_eq!(placement, 2, "the second init changes nothing");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_is_shown_reported_upgraded_and_verified() {
    let mut environment = Environment::ready(3).await;
    run_procedure(&environment, STATUS).await;
    run_procedure(&environment, REPORT).await;
    assert!(environment.dir.path().join("bundle.tar.gz").exists());
    run_procedure(&environment, UPGRADE).await;
    let version = environment.get("/admin/version").await["version"].as_u64();
    assert_eq!(version, Some(catalogue::version::NEWEST.into()));

    environment.hold_two_seats().await;
    let all = commands(VERIFY);
    let (running, stopped) = all.split_first().expect("commands");
    environment.run(running).await;
    environment.kill_all();
    for command in stopped {
        environment.run(command).await;
    }
}
