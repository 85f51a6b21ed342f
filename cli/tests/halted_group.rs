//! Goal: the procedure of docs/operators/halted-group.md works as printed, for a shard and for the system group.
//! Meanwhile the node stays ready, sells in its other shards, and can be backed up.
//!
//! Method: a real node that is restarted with a panic planted a few entries ahead. `raft-node/tests/halts.rs` has the
//! cases with several nodes.

use crate::support;

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use http_client::{Connection, Request, bearer};
use serde_json::{Value, json};
use support::{USHER, call, succeed, usher};
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};
use workload::local_cluster::{Cluster, Plan};

/// Heading in docs/operators/halted-group.md.
pub const PROCEDURE: &str = "Resume the group";
/// Only detects that something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);

struct Sale {
    cluster: Cluster,
    /// The buyer's `Authorization` header line.
    bearer: String,
    requested: usize,
}

impl Sale {
    fn admin(&self) -> SocketAddr {
        self.cluster.nodes[0].admin
    }

    async fn create_event(&self, name: &str) -> String {
        let sections = json!([{"name": "A", "rows": 10, "seats_per_row": 50, "price": 1_000}]);
        let event = open_event::event_on_sale(
            name,
            "Here",
            600,
            TicketLimits {
                per_order: 8,
                per_buyer: 1_000,
            },
            sections,
        );
        let created = open_event::create(&self.cluster.http_addresses(), &event).await;
        created.expect("an event").id
    }

    async fn reserve(&mut self, event: &str) -> (u16, Value) {
        let seat = format!("A-{}-{}", self.requested / 50 + 1, self.requested % 50 + 1);
        self.requested += 1;
        let body = json!({"event_id": event, "seat_ids": [seat]}).to_string();
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes());
        call(self.cluster.nodes[0].http, &request.with_headers(&self.bearer)).await
    }

    /// Reserves as soon as the event's shard works. Returns the order's id.
    async fn await_reserved(&mut self, event: &str) -> String {
        let start = Instant::now();
        loop {
            let (status, answer) = self.reserve(event).await;
            if status == 201 {
                return answer["order_id"].as_str().expect("an id").to_owned();
            }
            assert!(start.elapsed() < TIMEOUT, "{status} {answer}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    async fn group(&self, group: u16) -> Value {
        let (_, status) = call(self.admin(), &Request::get("/admin/status")).await;
        status["groups"][usize::from(group)].clone()
    }

    async fn restart(&mut self, group: u16, entry: u64) {
        self.cluster.kill_node(0);
        let planted = [format!("--plant-panic={group}={entry}")];
        self.cluster.start_node_with(0, &planted).expect("a node");
        let ready = self.cluster.await_all_ready(TIMEOUT).await;
        ready.expect("the node is ready");
    }

    /// Restarts the node with a panic at an entry behind those of its election, and returns that entry.
    async fn plant(&mut self, group: u16) -> u64 {
        let entry = self.group(group).await["last_log"].as_u64();
        let entry = entry.expect("an index") + 8;
        self.restart(group, entry).await;
        entry
    }

    /// Runs the commands of the manual for this group and entry, and returns their exit codes.
    async fn skip(&self, group: u16, entry: u64) -> Vec<i32> {
        let own = format!("--group {group} --entry {entry} --admin {}", self.admin());
        let mut codes = Vec::new();
        for command in crate::operations::commands(PROCEDURE) {
            let command = command.replace("--group 3 --entry 81422", &own);
            let words: Vec<&str> = command.split(' ').skip(1).collect();
            codes.push(usher(&words).await.0);
        }
        codes
    }

    async fn metrics(&self) -> String {
        let mut connection = Connection::new(self.admin());
        let reply = connection.call(&Request::get("/metrics"), TIMEOUT).await;
        String::from_utf8_lossy(reply.expect("metrics").body).into_owned()
    }
}

fn shard_of(order: &str) -> u16 {
    let id = catalogue::text::parse_id(order).expect("an id");
    ledger::OrderId(id).home().0
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_halted_group_stops_nothing_else_and_is_restored_by_skipping_its_entry() {
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(1, 2, dir.path());
    let cluster = Cluster::start_program(&plan, USHER.into()).await;
    let cluster = cluster.expect("a cluster");
    let client = ClusterClient::new(&cluster.http_addresses(), 1);
    let token = open_event::token(&client, "ann", "buyer").await;
    let mut sale = Sale {
        cluster,
        bearer: bearer(&token.expect("a token")),
        requested: 0,
    };
    let (http, admin) = (sale.cluster.nodes[0].http, sale.admin().to_string());
    let halting = sale.create_event("Halting").await;
    let mut orders = vec![sale.await_reserved(&halting).await];
    let shard = shard_of(&orders[0]);
    let other = loop {
        let event = sale.create_event(&format!("Other {}", sale.requested)).await;
        if shard_of(&sale.await_reserved(&event).await) != shard {
            break event;
        }
    };

    let entry = sale.plant(shard).await;
    let unacknowledged = loop {
        let (status, answer) = sale.reserve(&halting).await;
        let order = answer["order_id"].as_str().expect("an id").to_owned();
        if status != 201 {
            assert_eq!(answer["error"], "OUTCOME_UNKNOWN");
            break order;
        }
        orders.push(order);
        assert!(orders.len() < 20, "the planted entry was passed");
    };
    for is_restarted in [false, true] {
        if is_restarted {
            sale.restart(shard, entry).await;
        }
        assert_eq!(call(http, &Request::get("/readyz")).await.0, 200);
        let (status, refusal) = sale.reserve(&halting).await;
        assert_eq!(status, 503, "{refusal}");
        sale.await_reserved(&other).await;
        let (code, status) = usher(&["cluster", "status", "--admin", &admin]).await;
        let warning = format!("group {shard} has halted at entry {entry}: a planted panic");
        assert!(code == 1 && status.contains(&warning), "{status}");
        let metric = format!("usher_raft_halted_entry{{group=\"{shard}\"}} {entry}\n");
        assert!(sale.metrics().await.contains(&metric));
    }
    assert_eq!(call(http, &Request::get("/api/v1/events")).await.0, 200);
    let backup = |name: &str| dir.path().join(name).display().to_string();
    succeed(&["backup", "create", "--to", &backup("halted"), "--admin", &admin]).await;

    assert_eq!(sale.skip(shard, entry - 1).await, [1, 1], "it was acknowledged");
    assert_eq!(sale.skip(shard, entry).await, [0, 0]);
    orders.push(sale.await_reserved(&halting).await);
    let (_, event) = call(http, &Request::get(&format!("/api/v1/events/{halting}"))).await;
    assert!(event["counts"]["held"].as_u64() <= Some(orders.len() as u64), "{event}");
    for order in &orders {
        let path = format!("/api/v1/orders/{order}");
        let (status, order) = call(http, &Request::get(&path).with_headers(&sale.bearer)).await;
        assert_eq!((status, &order["status"]), (200, &json!("pending")));
    }

    let path = format!("/api/v1/orders/{unacknowledged}");
    let skipped = call(http, &Request::get(&path).with_headers(&sale.bearer)).await;
    assert_eq!(skipped.0, 404, "the half-changed state had this order");

    // Without the system group, nothing new is set up, and events stay on sale.
    let entry = sale.plant(0).await;
    // It changes nothing but the audit log.
    let change = Request::post("/admin/move-leader?anyway=true", br#"{"group": 1, "to": 1}"#);
    for created in 0.. {
        if !sale.group(0).await["halted_at"].is_null() {
            break;
        }
        let answer = call(sale.admin(), &change).await;
        assert!(created < 20, "{answer:?}");
    }
    sale.await_reserved(&other).await;
    assert_eq!(call(http, &Request::get("/readyz")).await.0, 200);
    assert_eq!(sale.skip(0, entry).await, [0, 0]);
    succeed(&["cluster", "status", "--admin", &admin]).await;
    let (_, audit_log) = call(sale.admin(), &Request::get("/admin/trail")).await;
    assert_eq!(audit_log.to_string().matches("entry.skip").count(), 2);

    let (earlier, later) = (backup("halted"), backup("restored"));
    succeed(&[
        "backup", "create", "--to", &later, "--since", &earlier, "--admin", &admin,
    ])
    .await;
    succeed(&["backup", "verify", &later]).await;
    let data = sale.cluster.nodes[0].dir.display().to_string();
    sale.cluster.stop().await;
    succeed(&["verify", &data]).await;

    let config = dir.path().join("node-1.toml").display().to_string();
    let secret = format!("--set=secret={}", "0123456789abcdef".repeat(4));
    let start = ["start", "--exit-with-parent", "--config", &config, &secret];
    let (code, said) = usher(&[&start[..], &["--set=dev=false", "--plant-panic=1=5"]].concat()).await;
    assert!(code == 2 && said.contains("only for nodes with dev"), "{said}");
}
