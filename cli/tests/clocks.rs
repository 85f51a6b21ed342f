//! Wrong clocks as an operator meets them: readiness, the metric, `usher verify` and `usher cluster reset-clock`.

use crate::support;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use http_client::{Connection, Request};
use support::in_process::{Buyers, SHARDS, TestCluster, TestProvider, configs, open_event};
use support::{call, succeed, usher};

/// Heading in docs/operators/clocks.md.
pub const PROCEDURE: &str = "Reset the clocks";

fn a_day_ahead() -> Arc<AtomicU64> {
    Arc::new(AtomicU64::new(86_400_000))
}

/// Number of groups whose clock is more than an hour ahead, according to a node's metrics.
async fn groups_ahead(admin: SocketAddr) -> usize {
    let mut connection = Connection::new(admin);
    let request = Request::get("/metrics");
    let reply = connection.call(&request, Duration::from_secs(60)).await;
    let text = String::from_utf8_lossy(reply.unwrap().body).into_owned();
    let lines = text.lines();
    let lines = lines.filter(|line| line.starts_with("usher_ledger_clock_ahead_seconds{"));
    let values = lines.map(|line| line.rsplit(' ').next().unwrap().parse::<f64>().unwrap());
    values.filter(|seconds| *seconds > 3_600.0).count()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_a_wrong_clock_is_not_ready_and_the_others_sell() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut right = configs(root.path(), 3, provider.address);
    let wrong = TestCluster::start_ahead(right.split_off(2), a_day_ahead()).await;
    let right = TestCluster::start_new(right).await;
    let event = open_event(&right).await.id;
    let buyers = Buyers::start(&right, &event, 2, 1).await;
    buyers.await_paid(1).await;
    buyers.stop().await;

    let is_refused = async {
        loop {
            let (status, body) = call(wrong.configs[0].http, &Request::get("/readyz")).await;
            if status == 503 && body.to_string().contains("clock is far") {
                return;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    let refused = tokio::time::timeout(Duration::from_secs(60), is_refused).await;
    refused.expect("the node is not ready because of its clock");
    assert_eq!(groups_ahead(right.configs[0].admin).await, 0);
    tokio::join!(wrong.stop(), right.stop());
}

/// Without the beacon, a single node cannot tell a clock that is a day ahead from an outage.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_jump_of_the_clocks_is_reported_and_an_operator_resets_them() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let configs = configs(root.path(), 1, provider.address);
    let (admin, dir) = (configs[0].admin, configs[0].data_dir.clone());
    let (address, dir) = (admin.to_string(), dir.to_str().unwrap());
    let cluster = TestCluster::start_new_ahead(configs.clone(), a_day_ahead()).await;
    open_event(&cluster).await;
    cluster.stop().await;
    let (code, text) = usher(&["verify", dir]).await;
    assert!(code == 1 && text.contains("P5 BROKEN"), "{text}");

    let cluster = TestCluster::start(configs.clone()).await;
    cluster.await_ready().await;
    assert_eq!(groups_ahead(admin).await, usize::from(SHARDS) + 1);
    let (code, text) = usher(&["verify", &address]).await;
    assert!(code == 1 && text.contains("has jumped"), "{text}");
    let text = succeed(&["cluster", "status", "--admin", &address]).await;
    assert!(text.contains("the clock of group 0 is off"), "{text}");
    let reset = async |more: &[&str]| usher(&[&["cluster", "reset-clock", "--admin", &address], more].concat()).await;
    assert_eq!(reset(&["--group", "99"]).await.0, 1);
    assert_eq!(reset(&["--group", "1"]).await.0, 0);
    assert_eq!(groups_ahead(admin).await, usize::from(SHARDS));
    let mut codes = Vec::new();
    for command in crate::operations::commands(PROCEDURE) {
        let words = command.split(' ').skip(1).chain(["--admin", address.as_str()]);
        codes.push(usher(&words.collect::<Vec<_>>()).await.0);
    }
    assert_eq!(codes, [1, 0], "the dry run changes nothing");
    assert_eq!(groups_ahead(admin).await, 0);
    cluster.stop().await;

    let cluster = TestCluster::start(configs).await;
    cluster.await_ready().await;
    let event = open_event(&cluster).await.id;
    let buyers = Buyers::start(&cluster, &event, 1, 1).await;
    buyers.await_paid(1).await;
    buyers.stop().await;
    assert_eq!(groups_ahead(admin).await, 0, "also after a restart");
    cluster.stop().await;
    let text = succeed(&["verify", dir]).await;
    assert!(text.contains("P5 not judged"), "{text}");
}
