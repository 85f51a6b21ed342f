//! Goal: the procedures of the operators' manual work as documented.
//!
//! Method: the commands are read from the pages and run in a shell, procedure by procedure, on a cluster
//! of real processes in the state that the procedure expects. Only addresses are replaced.
//! `every_procedure_is_tested` fails for a procedure without a test.

mod document;
mod environment;

use std::collections::BTreeSet;

use document::procedures;
use environment::Environment;

/// The pages about running a cluster. Those about outside services and accounts are not among them.
const DOCUMENT: &str = concat!(
    include_str!("../../../docs/operators/README.md"),
    include_str!("../../../docs/operators/settings.md"),
    include_str!("../../../docs/operators/deployment.md"),
    include_str!("../../../docs/operators/create-a-cluster.md"),
    include_str!("../../../docs/operators/proxy.md"),
    include_str!("../../../docs/operators/shop.md"),
    include_str!("../../../docs/operators/dashboard.md"),
    include_str!("../../../docs/operators/monitoring.md"),
    include_str!("../../../docs/operators/membership.md"),
    include_str!("../../../docs/operators/upgrades.md"),
    include_str!("../../../docs/operators/report-a-problem.md"),
    include_str!("../../../docs/operators/lost-majority.md"),
    include_str!("../../../docs/operators/backups.md"),
    include_str!("../../../docs/operators/restore.md"),
    include_str!("../../../docs/operators/verify.md"),
    include_str!("../../../docs/operators/alerts.md"),
    include_str!("../../../docs/operators/node-health.md"),
    include_str!("../../../docs/operators/scrub.md"),
    include_str!("../../../docs/operators/clocks.md"),
    include_str!("../../../docs/operators/halted-group.md"),
);
/// The headings of all procedures, in the order of the pages.
const PROCEDURES: [&str; 16] = [
    "Create and check a settings file",
    "Start and initialize the nodes",
    "Show the cluster's status",
    "Add a node",
    "Tolerate two failures",
    "Drain a node for maintenance",
    "Remove a node",
    "Replace a node",
    "Move a leader",
    "Upgrade a cluster",
    "Report a problem",
    "Recover from the surviving nodes",
    "Take a backup",
    "Check a backup",
    "Restore into a new cluster",
    "Run the verification",
];

#[test]
fn every_procedure_is_tested() {
    let found = procedures(DOCUMENT);
    let mut headings: Vec<&str> = found.iter().map(|found| &*found.heading).collect();
    let tested_elsewhere = [
        crate::halted_group::PROCEDURE,
        crate::clocks::PROCEDURE,
        crate::scrub::PROCEDURE,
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
    let documented = rows.filter_map(|row| row.split('`').nth(1));
    let documented: BTreeSet<&str> = documented
        .filter(|name| name.starts_with("Usher"))
        .collect();
    assert!(alerts.len() > 15);
    assert_eq!(documented, alerts);
}

pub fn commands(heading: &str) -> Vec<String> {
    let mut procedures = procedures(DOCUMENT).into_iter();
    let found = procedures.find(|found| found.heading == heading);
    found.expect("the document has this heading").commands
}

/// The commands that take, check and restore a backup.
pub fn backup_and_restore_commands() -> Vec<String> {
    let headings = PROCEDURES[12..=14].iter().copied();
    headings.flat_map(commands).collect()
}

async fn run_procedure(environment: &mut Environment, heading: &str) {
    for command in commands(heading) {
        environment.run(&command).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_configuration_file_is_created_checked_and_shown() {
    let mut environment = Environment::ready(1).await;
    let all = commands(PROCEDURES[0]);
    let (create, others) = all.split_first().expect("commands");
    environment.run(create).await;
    environment.fill_in("node.toml");
    for command in others {
        environment.run(command).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_is_initialized_and_its_leaders_are_spread() {
    let mut environment = Environment::not_started(3);
    for command in commands(PROCEDURES[1]) {
        if command == "usher init" {
            environment.await_all_alive().await;
        }
        environment.run(&command).await;
    }
    let leads = environment.node_counts("leads").await;
    assert_eq!(leads, [(1, 1), (2, 1), (3, 1)]);
    environment.run("usher init").await;
    environment.await_all_ready().await;
    let placement = &environment.get("/admin/members").await["placement"];
    assert_eq!(placement, 2, "the second init changes nothing");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_are_shown_a_problem_is_reported_and_a_node_is_added() {
    let mut environment = Environment::ready(3).await;
    run_procedure(&mut environment, PROCEDURES[2]).await;
    run_procedure(&mut environment, PROCEDURES[10]).await;
    assert!(environment.dir.path().join("bundle.tar.gz").exists());
    environment.write_config(4);
    run_procedure(&mut environment, PROCEDURES[3]).await;
    let votes = environment.node_counts("votes").await;
    assert_eq!(votes.len(), 4);
    assert!(votes.iter().all(|(_, votes)| *votes > 0), "{votes:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_of_five_nodes_become_voters() {
    let mut environment = Environment::ready(3).await;
    environment.join(4).await;
    environment.join(5).await;
    run_procedure(&mut environment, PROCEDURES[4]).await;
    let votes = environment.node_counts("votes").await;
    assert!(votes.iter().all(|(_, votes)| *votes == 3), "{votes:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_is_drained_and_undrained_and_later_removed() {
    let mut environment = Environment::ready(3).await;
    environment.join(4).await;
    run_procedure(&mut environment, PROCEDURES[5]).await;
    let votes = environment.node_counts("votes").await;
    assert!(votes[2].1 > 0, "it has votes again: {votes:?}");
    run_procedure(&mut environment, PROCEDURES[6]).await;
    assert_eq!(environment.get("/admin/members").await["gone"][0], 3);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_is_replaced() {
    let mut environment = Environment::ready(3).await;
    environment.write_config(4);
    run_procedure(&mut environment, PROCEDURES[7]).await;
    assert_eq!(
        environment.node_counts("votes").await,
        [(1, 3), (2, 3), (4, 3)]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_is_moved_and_an_upgrade_is_finished() {
    let mut environment = Environment::ready(4).await;
    run_procedure(&mut environment, PROCEDURES[8]).await;
    let mut leader = 0;
    for _ in 0..100 {
        let members = environment.get("/admin/members").await;
        leader = members["groups"][2]["leader"].as_u64().unwrap_or(0);
        if leader == 4 {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    }
    assert_eq!(leader, 4);
    run_procedure(&mut environment, PROCEDURES[9]).await;
    let version = environment.get("/admin/version").await["version"].as_u64();
    assert_eq!(version, Some(catalogue::version::NEWEST.into()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_is_recovered_after_the_loss_of_its_majority() {
    let mut environment = Environment::ready(3).await;
    let event = environment.hold_two_seats().await;
    environment.kill_all();
    environment.delete_data(&[2, 3]);
    for command in commands(PROCEDURES[11]) {
        if command.contains("--join") {
            // The new configuration file exists now. A third node joins like the second one in the document.
            environment.await_all_ready().await;
            environment.write_config_like("node-1.recovered.toml", 5);
            environment
                .run("usher start --join --config node-5.toml")
                .await;
            environment.write_config_like("node-1.recovered.toml", 4);
        }
        environment.run(&command).await;
    }
    assert_eq!(environment.held_seats(&event).await, 2);
    let votes = environment.node_counts("votes").await;
    assert_eq!(
        votes.iter().filter(|(_, votes)| *votes == 3).count(),
        3,
        "{votes:?}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_is_backed_up_and_restored_into_a_new_one() {
    let mut environment = Environment::ready(3).await;
    let event = environment.hold_two_seats().await;
    run_procedure(&mut environment, PROCEDURES[12]).await;
    run_procedure(&mut environment, PROCEDURES[13]).await;
    environment.write_successor_configs();
    environment.kill_all();
    run_procedure(&mut environment, PROCEDURES[14]).await;
    environment.await_all_ready().await;
    assert_eq!(environment.held_seats(&event).await, 2);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn running_and_stopped_nodes_are_verified() {
    let mut environment = Environment::ready(3).await;
    environment.hold_two_seats().await;
    let all = commands(PROCEDURES[15]);
    let (running, stopped) = all.split_first().expect("commands");
    environment.run(running).await;
    environment.kill_all();
    for command in stopped {
        environment.run(command).await;
    }
}
