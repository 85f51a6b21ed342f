//! Goal: a receiver that uses the package `standardwebhooks` and fails half of the time verifies and gets every fact,
//! also when the sending node is killed. Method: three real nodes, and `receiver.mjs` on loopback, which also checks
//! Ed25519 with Node's `crypto`.

use std::process::Stdio;
use std::time::Duration;

use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::process::Command;
use tokio::time::timeout;
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};
use workload::local_cluster::node_monitor::group_leaders;
use workload::local_cluster::{Cluster, Plan};

use crate::support::USHER;

const PATIENCE: Duration = Duration::from_secs(120);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_flaky_receiver_verifies_every_fact_across_a_killed_leader() {
    let packages = tokio::task::spawn_blocking(|| test_programs::npm_packages("standardwebhooks@1.4.2"));
    let Some(packages) = packages.await.expect("no panic") else {
        return;
    };
    // `node` looks for packages in the folders above a script.
    let script = packages.join("receiver.mjs");
    std::fs::write(&script, include_str!("receiver.mjs")).expect("the build directory can be written");
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan {
        sends_webhooks: true,
        ..Plan::new(3, 2, dir.path().join("cluster"))
    };
    let mut cluster = Cluster::start_program(&plan, USHER.into()).await.expect("a cluster");
    let nodes = cluster.http_addresses();
    let sections = json!([{"name": "Stalls", "rows": 10, "seats_per_row": 20, "price": 4_000}]);
    let event = open_event::event_on_sale(
        "Concert",
        "Club",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 65_535,
        },
        sections,
    );
    let event = open_event::create(&nodes, &event).await.expect("an event on sale");
    let client = ClusterClient::new(&nodes, 1);
    let token = open_event::token(&client, open_event::ORGANIZER, "organizer")
        .await
        .expect("a token");

    let admins = cluster.admin_addresses();
    let leader = async || Some(*group_leaders(&admins).await.get(&0)? as usize - 1);
    let survivor = (leader().await.unwrap_or(0) + 1) % nodes.len();
    let mut receiver = Command::new("node");
    receiver
        .arg(script)
        .args([format!("http://{}", nodes[survivor]), event.id, token]);
    receiver.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut receiver = receiver.kill_on_drop(true).spawn().expect("node is installed");
    let mut input = receiver.stdin.take().expect("it is piped");
    let mut output = BufReader::new(receiver.stdout.take().expect("it is piped")).lines();
    let mut next_line = async || {
        let line = timeout(PATIENCE, output.next_line())
            .await
            .expect("the receiver makes progress");
        line.expect("text").expect("the receiver has failed")
    };

    assert_eq!(next_line().await, "kill");
    // The leadership may have moved to the node that the script uses.
    let victim = leader().await.filter(|leader| *leader != survivor);
    cluster.kill_node(victim.unwrap_or((survivor + 1) % nodes.len()));
    input.write_all(b"killed\n").await.expect("the receiver waits");
    let result = next_line().await;
    assert!(result.starts_with("verified "), "{result}");
    cluster.stop().await;
}
