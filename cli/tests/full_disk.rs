//! Goal: nodes with full disks refuse new reservations with `DISK_FULL`, still serve reads, lose nothing that
//! was acknowledged, and accept reservations again when space becomes free.
//!
//! Method: real processes, each with its data on a small memory file system of its own (`unshare --mount`),
//! which the test fills through `/proc/PID/root` and empties again. Where the system does not permit this,
//! the test counts as skipped; `raft-node/tests/node_health.rs` tests the same on simulated disks.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::net::SocketAddr;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use http_client::Request;
use serde_json::{Value, json};
use support::purchases::{TestBuyer, best};
use support::{USHER, call};
use workload::client::requests::TicketLimits;
use workload::client::{Buyer, open_event};
use workload::local_cluster::{Cluster, Plan};

use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);
/// Enough for a few log segments.
const DISK_MIB: u32 = 160;

/// The options of `unshare` with which this user can mount a file system, if there are any.
pub fn unshare_options() -> Option<&'static str> {
    let candidates = ["--mount", "--user --map-root-user --mount"];
    candidates.into_iter().find(|options| {
        let dir = tempfile::tempdir().expect("a directory");
        let script = format!("unshare {options} mount -t tmpfs -o size=1m tmpfs \"$0\"");
        let output = Command::new("sh").arg("-c").arg(script).arg(dir.path()).output();
        output.is_ok_and(|output| output.status.success())
    })
}

/// Writes a script that runs `usher` with a small file system at the node's data directory.
pub fn with_small_disk(options: &str, dir: &Path, node: &Path) -> PathBuf {
    let name = node.file_name().expect("a name").to_string_lossy();
    let path = dir.join(format!("usher-of-{name}"));
    let text = format!(
        "#!/bin/sh\nmkdir -p '{node}'\nexec unshare {options} sh -c 'mount -t tmpfs -o size={DISK_MIB}m tmpfs \
         \"{node}\" && exec \"{USHER}\" \"$@\"' usher \"$@\"\n",
        node = node.display()
    );
    std::fs::write(&path, text).expect("a script");
    let mode = std::fs::Permissions::from_mode(0o755);
    std::fs::set_permissions(&path, mode).expect("executable");
    path
}

/// The path of a file on the node's disk that takes up its space.
fn filler(cluster: &Cluster, index: usize) -> PathBuf {
    let node = &cluster.nodes[index];
    let pid = node.pid().expect("it is running");
    let inside = node.dir.strip_prefix("/").expect("an absolute path");
    Path::new("/proc")
        .join(pid.to_string())
        .join("root")
        .join(inside)
        .join("filler")
}

/// Writes to the disk until it is full.
pub fn fill_disk(cluster: &Cluster, index: usize) {
    let mut file = File::options().create(true).append(true).open(filler(cluster, index));
    let file = file.as_mut().expect("a file");
    for size in [1 << 20, 4_096] {
        loop {
            match file.write(&vec![0; size]) {
                Ok(_) => {}
                Err(error) if error.kind() == ErrorKind::StorageFull => break,
                Err(error) => panic!("{error}"),
            }
        }
    }
}

pub fn free_disk(cluster: &Cluster, index: usize) {
    std::fs::remove_file(filler(cluster, index)).expect("the disk was filled");
}

async fn held(buyer: &mut Buyer) -> u64 {
    let path = format!("/api/v1/events/{}", buyer.event);
    let event = buyer.get(&path).await;
    assert_eq!(event.status, 200, "{}", event.json());
    event.json()["counts"]["held"].as_u64().expect("counts")
}

/// The reasons why a node is not ready.
async fn missing(api: SocketAddr) -> BTreeSet<String> {
    let (_, ready) = call(api, &Request::get("/readyz")).await;
    let missing = ready["missing"].as_array().cloned().unwrap_or_default();
    let words = missing.iter().filter_map(Value::as_str);
    words.map(str::to_owned).collect()
}

async fn is_leader(admin: SocketAddr) -> bool {
    let (_, status) = call(admin, &Request::get("/admin/status")).await;
    let groups = status["groups"].as_array().expect("groups").clone();
    groups.iter().any(|group| group["role"] == "leader")
}

async fn await_condition(what: &str, mut condition: impl AsyncFnMut() -> bool) {
    let start = Instant::now();
    while !condition().await {
        assert!(start.elapsed() < TIMEOUT, "{what}: not within {TIMEOUT:?}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn full_disks_stop_only_new_reservations_until_space_is_free_again() {
    let Some(options) = unshare_options() else {
        return test_programs::skip("needs to mount a file system");
    };
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(3, 2, dir.path());
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    for index in 0..3 {
        let node = &mut cluster.nodes[index];
        node.program = Some(with_small_disk(options, dir.path(), &node.dir));
        cluster.start_node(index).expect("a node");
    }
    cluster.initialize().await.expect("all nodes are ready");
    let (apis, admins) = (cluster.http_addresses(), cluster.admin_addresses());
    let sections = json!([{ "name": "A", "rows": 20, "seats_per_row": 50, "price": 1_000 }]);
    let event = open_event::event_on_sale(
        "Full house",
        "Here",
        3_600,
        TicketLimits {
            per_order: 8,
            per_buyer: 1_000,
        },
        sections,
    );
    let opened = open_event::create(&apis, &event).await.expect("an event");
    let mut buyers = Vec::new();
    for api in &apis {
        let buyer = Buyer::sign_in(&[*api], "ann", &opened.id).await;
        buyers.push(buyer.expect("a token"));
    }
    let ann = buyers[0].headers.clone();
    let mut granted = 0;
    while granted < 20 {
        let answer = buyers[granted % 3].reserve_best(1).await;
        assert_eq!(answer.status, 201, "{}", answer.json());
        granted += 1;
    }

    // One node is full: it transfers its leaderships and is not ready. The others accept reservations.
    fill_disk(&cluster, 0);
    await_condition("the full node transfers its leaderships", async || {
        !is_leader(admins[0]).await && missing(apis[0]).await.contains("disk")
    })
    .await;
    let at = |node: usize| TestBuyer::new(apis[node], &ann);
    at(1).reserve(&opened.id, best(1)).await;
    granted += 1;
    assert!(held(&mut buyers[0]).await >= 20, "reads are served");

    // All nodes are full.
    fill_disk(&cluster, 1);
    fill_disk(&cluster, 2);
    let start = Instant::now();
    let mut refusals = 0;
    while refusals < 20 {
        let answer = buyers[refusals % 3].reserve_best(1).await;
        let (status, body) = (answer.status, answer.json());
        match status {
            201 => granted += 1,
            503 if body["error"] == "DISK_FULL" => refusals += 1,
            // The disk became full while the request was processed.
            503 | 504 => {}
            _ => panic!("{status} {body}"),
        }
        assert!(start.elapsed() < TIMEOUT, "not refused with DISK_FULL: {status} {body}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    cluster.check_running().expect("all nodes run");
    for (buyer, &api) in buyers.iter_mut().zip(&apis) {
        assert!(held(buyer).await >= 20, "reads are served");
        await_condition("no node is better off, so all stay in use", async || {
            !missing(api).await.contains("disk")
        })
        .await;
    }

    (0..3).for_each(|index| free_disk(&cluster, index));
    await_condition("all nodes are ready again", async || {
        let mut ready = 0;
        for &api in &apis {
            ready += usize::from(missing(api).await.is_empty());
        }
        ready == 3
    })
    .await;
    // The nodes learn of each other's free space a little later.
    at(0).reserve(&opened.id, best(1)).await;
    granted += 1;
    // Requests without a response may have been granted as well.
    await_condition("all nodes show all granted seats", async || {
        let mut least = u64::MAX;
        for buyer in &mut buyers {
            least = least.min(held(buyer).await);
        }
        least >= granted as u64
    })
    .await;
    cluster.check_running().expect("all nodes run");
}
