//! Goal: old data is not served until every member runs this release, and meanwhile an operator can see why, save the
//! data, and change the members.
//!
//! Method: two of the three nodes of the oldest killed cluster start. The third imitates the previous release, then
//! stays down, and at last starts too.

use std::time::{Duration, Instant};

use catalogue::version::PREVIOUS;
use futures::future::join_all;
use http_client::{Connection, Request};
use serde_json::Value;
use server::config::Config;

use super::api::{Api, POLL_INTERVAL};
use super::folder::Folder;
use super::peer_ports::PeerPorts;
use super::stored_data::{Site, start, start_previous};
use super::support::{metrics, succeed, usher};

const TIMEOUT: Duration = Duration::from_secs(60);

/// Status and body of one attempt; `None` while the node does not listen.
async fn get(address: std::net::SocketAddr, path: &str) -> Option<(u16, String)> {
    let (mut connection, request) = (Connection::new(address), Request::get(path));
    let answer = connection.call(&request, TIMEOUT).await.ok()?;
    Some((answer.status, String::from_utf8_lossy(answer.body).into()))
}

async fn until(what: &str, is_done: impl AsyncFn() -> bool) {
    let start = Instant::now();
    while !is_done().await {
        assert!(start.elapsed() < TIMEOUT, "{what}");
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Returns when each node gives `obstacle` as its reason, and refuses buyers.
async fn expect_waiting(nodes: &[Config], obstacle: &str) {
    for node in nodes {
        until(obstacle, async || {
            let answer = get(node.http, "/readyz").await;
            answer.is_some_and(|(status, body)| status == 503 && body.contains(obstacle))
        })
        .await;
        let (status, body) = get(node.http, "/api/v1/events").await.expect("an answer");
        assert!(status == 503 && body.contains("NOT_READY"), "{body}");
        let (_, status) = get(node.admin, "/admin/status").await.expect("an answer");
        assert!(status.contains(obstacle), "{status}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn old_data_waits_for_an_older_or_silent_member() {
    let recording = &Folder::killed()[0];
    let site = Site::new(recording).await;
    let peers = PeerPorts::take(&site.identity.peer_ports).await;
    let (configs, now_ms) = (site.unpack("opened", &peers), site.identity.recorded_at_ms);
    let (new, third) = (&configs[..2], &configs[2]);
    let api = Api::new(new[0].http, new[0].admin, site.identity.tokens.clone());
    let version = async || api.admin("GET", "/admin/version").await.body["version"].clone();
    let provider_books = || std::fs::read(site.dir.path().join("ledger.jsonl")).expect("the books");
    let books = provider_books();

    let _running = join_all(new.iter().map(|it| start(it.clone(), now_ms))).await;
    let (stop, stopped) = start_previous(third.clone(), now_ms).await;
    expect_waiting(new, "node 3 runs release").await;
    until("the older member leads", async || {
        let status = api.admin("GET", "/admin/status").await.body;
        let groups = status["groups"].as_array().expect("groups");
        groups.iter().all(|group| group["leader"] == 3)
    })
    .await;

    drop(stop);
    stopped.await.expect("the node stops in good order");
    expect_waiting(new, "node 3 does not answer").await;
    let admin = format!("--admin={}", new[0].admin);
    let backup = site.dir.path().join("backup");
    succeed(&["backup", "create", &admin, "--to", backup.to_str().expect("UTF-8")]).await;
    let (code, reason) = usher(&["key", "create", &admin, "--name=key", "--role=read-only"]).await;
    assert!(code == 1 && reason.contains("node 3 does not answer"));
    assert_eq!(usher(&["cluster", "status", &admin]).await.0, 1);
    assert_eq!(metrics(new[0].admin).await.sum("usher_upgrade_waiting", &[]), 1.0);
    assert_eq!(version().await, Value::from(5));
    assert_eq!(provider_books(), books, "the open payments wait");

    let removal = api.admin("DELETE", "/admin/members/3?dry_run=true").await;
    assert_eq!(removal.body["error"], "TOO_FEW_NODES", "it is planned");

    let _third = start(third.clone(), now_ms).await;
    api.await_ready().await;
    assert_eq!(version().await, Value::from(PREVIOUS));
    let work = site.identity.open_work.as_ref().expect("open payments");
    work.finish_sales(&api, site.provider).await;
    api.admin("POST", "/admin/version").await;
    work.finish_refund(&api, site.provider).await;
}
