//! Goal: a sale on three nodes continues when a leader is killed, and keeps every order that was acknowledged as paid
//! (P1 to P4).
//!
//! Method: buyers pay for orders across shards all the time. The node that leads the most groups gets SIGKILL, and is
//! restarted after further orders were paid. Its replicas must then have all of them, and `usher verify` compares all
//! nodes with the provider.

use std::time::Duration;

use ops::verify::online::{fetch, verify_nodes};
use ops::verify::report::Promise;
use workload::local_cluster::node_monitor::group_leaders;
use workload::local_cluster::{Cluster, Plan};

use crate::support::in_process::{Buyers, SHARDS, open_event_at};
use crate::support::{USHER, eventually};

const TIMEOUT: Duration = Duration::from_secs(60);
const ORDERS_PER_STAGE: usize = 15;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sale_continues_and_keeps_its_paid_orders() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = Cluster::start_program(&Plan::new(3, SHARDS, dir.path()), USHER.into()).await;
    let mut cluster = cluster.expect("a cluster");
    let (mut apis, admins) = (cluster.http_addresses(), cluster.admin_addresses());
    let event = open_event_at(&apis).await.id;
    let leaders = group_leaders(&admins).await;
    let led = |index: &usize| leaders.values().filter(|id| **id == cluster.nodes[*index].id).count();
    let leader = (0..3).max_by_key(led).expect("three nodes");
    assert!(led(&leader) >= 2, "it leads a shard: {leaders:?}");

    apis.remove(leader);
    let buyers = Buyers::start_at(&apis, &event, 6, 1).await;
    buyers.await_paid(ORDERS_PER_STAGE).await;
    cluster.kill_node(leader);
    buyers.await_paid(buyers.paid_orders().len() + ORDERS_PER_STAGE).await;
    let paid = buyers.stop().await;

    cluster.restart_node(leader, TIMEOUT).await.expect("it is ready");
    eventually(async || {
        let replica = fetch::replica(admins[leader]).await;
        let groups = replica.map_err(|error| error.to_string())?.groups;
        let stored: Vec<_> = groups.iter().flat_map(|group| &group.orders).collect();
        let lost = paid.iter().find(|sold| {
            let mut stored = stored.iter().filter(|it| it.is_paid());
            !stored.any(|it| it.order_id == sold.order && it.tickets == sold.tickets)
        });
        lost.map_or(Ok(()), |lost| Err(format!("the restarted node lacks {lost:?}")))
    })
    .await;
    let report = verify_nodes(&admins, Some(cluster.provider.address), TIMEOUT).await;
    let report = report.expect("all nodes answer");
    let has_held = report.held(Promise::P1) && report.held(Promise::P4);
    assert!(has_held && !report.is_broken(), "{:#?}", report.lines());
    cluster.stop().await;
}
