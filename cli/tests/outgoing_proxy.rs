//! Goal: with `outgoing_proxy`, payments and webhooks pass through the proxy, and the rule for webhook destinations
//! still applies. Commands use it for a shop if they are told to, and never for a node.
//! Method: one real node, a receiver, and a proxy that records its requests and connects only to ports of 127.0.0.1.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use api_types::client::calls;
use http::{Method, StatusCode, Uri};
use serde_json::json;
use tokio::io::{AsyncWriteExt, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use workload::client::requests::TicketLimits;
use workload::client::{Buyer, open_event, requests};
use workload::local_cluster::{Cluster, Plan};

use crate::support::{USHER, eventually, read_head};

/// `user:p@ss`.
const CREDENTIALS: &str = "\r\nProxy-Authorization: Basic dXNlcjpwQHNz\r\n";

type Targets = Arc<Mutex<Vec<String>>>;

async fn start_proxy() -> (String, Targets) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://user:p%40ss@{}", listener.local_addr().unwrap());
    let targets = Targets::default();
    let log = targets.clone();
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let Some(head) = read_head(&mut client).await else {
                continue;
            };
            assert!(head.starts_with("CONNECT ") && head.contains(CREDENTIALS), "{head}");
            let target = head.split(' ').nth(1).unwrap();
            log.lock().unwrap().push(target.to_owned());
            let port: u16 = target.rsplit_once(':').unwrap().1.parse().unwrap();
            let mut server = TcpStream::connect(("127.0.0.1", port)).await.unwrap();
            client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await.unwrap();
            tokio::spawn(async move { copy_bidirectional(&mut client, &mut server).await });
        }
    });
    (url, targets)
}

/// Answers the first request of each connection with 204. Returns its port.
async fn start_receiver() -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            if let Some(head) = read_head(&mut client).await {
                assert!(head.contains("\r\nHost: localhost:"), "{head}");
                client
                    .write_all(b"HTTP/1.1 204 OK\r\nConnection: close\r\n\r\n")
                    .await
                    .unwrap();
                tokio::spawn(async move { tokio::io::copy(&mut client, &mut tokio::io::sink()).await });
            }
        }
    });
    port
}

/// Refuses every request with the same problem document. Returns its address, and the first lines of the requests.
async fn start_refusing_server() -> (SocketAddr, Targets) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (address, requests) = (listener.local_addr().unwrap(), Targets::default());
    let log = requests.clone();
    let refuse = move |method: Method, uri: Uri| {
        log.lock().unwrap().push(format!("{method} {}", uri.path()));
        let problem = json!({"error": "FORBIDDEN", "detail": "the server was reached"});
        std::future::ready((StatusCode::FORBIDDEN, axum::Json(problem)))
    };
    tokio::spawn(async { axum::serve(listener, axum::Router::new().fallback(refuse)).await });
    (address, requests)
}

/// Runs a command in a new directory, with a proxy for all hosts in its environment. Returns its exit code and all that
/// it prints.
async fn run_with_proxy(proxy: &str, command: &str) -> (Option<i32>, String) {
    let dir = tempfile::tempdir().unwrap();
    let mut usher = tokio::process::Command::new(USHER);
    usher.args(command.split(' ')).current_dir(&dir);
    let output = usher.env_clear().env("HTTP_PROXY", proxy).output();
    let output = output.await.unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat());
    (output.status.code(), text.unwrap())
}

#[tokio::test]
async fn the_relay_and_the_check_of_a_draw_use_the_proxy_only_with_the_option() {
    let ((proxy, tunnels), (shop, _)) = (start_proxy().await, start_refusing_server().await);
    let relay = "gate-relay --setup-code code --dir relay --door A --host 127.0.0.1 --listen 127.0.0.1:0";
    for command in [
        format!("{relay} --shop http://{shop}"),
        format!("verify-draw http://{shop}/queue/draw"),
    ] {
        for (option, expected) in [("", vec![]), (" --outgoing-proxy", vec![shop.to_string()])] {
            let (_, text) = run_with_proxy(&proxy, &format!("{command}{option}")).await;
            assert!(text.contains("the server was reached"), "{text}");
            assert_eq!(std::mem::take(&mut *tunnels.lock().unwrap()), expected);
        }
        let command = format!("{command} --outgoing-proxy");
        let (code, text) = run_with_proxy("socks5://127.0.0.1:1", &command).await;
        assert_eq!(code, Some(2), "{text}");
        assert!(text.contains("HTTP_PROXY must be http://"), "{text}");
    }
}

/// `usher payments check` calls both a node and the provider, in one process.
#[tokio::test]
async fn a_command_that_uses_the_proxy_calls_a_node_directly() {
    let ((proxy, tunnels), (node, requests)) = (start_proxy().await, start_refusing_server().await);
    let (provider, _) = start_refusing_server().await;
    let settings = format!(
        "cluster_id=00000000-0000-4000-8000-000000000001 node_id=1 data_dir=data dev=true shards=1 outgoing_proxy=true \
         http={node} admin=127.0.0.1:8091 peer=127.0.0.1:8090 peers=[{{id=1,addr='127.0.0.1:8090'}}] \
         payments.gateway=sandbox payments.url=http://{provider} payments.webhook_secret=whsec_0123456789abcdef"
    );
    let command = format!("payments check --set {}", settings.replace(' ', " --set "));
    let (_, text) = run_with_proxy(&proxy, &command).await;
    assert_eq!(*requests.lock().unwrap(), ["GET /api/v1/events"], "{text}");
    let mut tunnels = tunnels.lock().unwrap();
    tunnels.dedup();
    assert_eq!(*tunnels, [provider.to_string()], "{text}");
}

/// Starts the node again with these variables.
async fn restart(cluster: &mut Cluster, variables: &[&str]) -> Result<(), String> {
    cluster.kill_node(0);
    let words = ["env", "NO_PROXY=", "HTTPS_PROXY=", "ALL_PROXY="]
        .iter()
        .chain(variables);
    cluster.nodes[0].wrapper = words.map(Into::into).collect();
    cluster.start_node(0).unwrap();
    let ready = cluster.await_all_ready(std::time::Duration::from_secs(60));
    ready.await.map_err(|error| error.to_string())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn payments_and_webhooks_use_the_proxy_only_with_the_setting() {
    let dir = tempfile::tempdir().unwrap();
    let plan = Plan {
        sends_webhooks: true,
        ..Plan::new(1, 1, dir.path())
    };
    let mut cluster = Cluster::start_program(&plan, USHER.into()).await.unwrap();
    let ((proxy, targets), receiver) = (start_proxy().await, start_receiver().await);
    let (proxy, enabled) = (format!("HTTP_PROXY={proxy}"), "USHER_OUTGOING_PROXY=true");
    let tunnels = || {
        let mut tunnels = std::mem::take(&mut *targets.lock().unwrap());
        tunnels.sort();
        tunnels.dedup();
        tunnels
    };
    let nodes = cluster.http_addresses();
    let section = requests::seated_section("A".to_owned(), 1, 9, 1_000);
    let event = requests::event(
        "Gala",
        "Hall",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 9,
        },
        vec![section],
    );
    let event = open_event::submit(&nodes, &event).await.unwrap();
    let buy = async || {
        let mut buyer = Buyer::sign_in(&nodes, "anna", &event.id).await.unwrap();
        let order = eventually(async || buyer.reserve_best(1).await.order().ok_or("no seat".to_owned())).await;
        assert_eq!(buyer.pay(&order, "pm_ok").await.json()["status"], "paid");
    };
    // Sends a test message to a new webhook, and waits for a text in its delivery log.
    let deliver = async |expected: &str| {
        let mut organizer = Buyer::new(nodes[0], event.organizer_header.clone(), "");
        let webhook = json!({"url": format!("http://localhost:{receiver}"), "types": ["ticket_imported"]});
        let created = organizer.post("/api/v1/organizer/webhooks", &webhook).await.json();
        let id = created["webhook_id"].as_str().unwrap_or_else(|| panic!("{created}"));
        organizer.call(&calls::subscription_test(id)).await;
        eventually(async || {
            let log = organizer
                .call(&calls::subscription_deliveries(id))
                .await
                .json()
                .to_string();
            log.contains(expected).then_some(()).ok_or(log)
        })
        .await;
    };

    restart(&mut cluster, &[&proxy]).await.unwrap();
    buy().await;
    assert_eq!(tunnels(), [""; 0], "the variable alone has no effect");

    // The proxy gets the name of the provider, and the checked address of the receiver.
    let provider = format!("localhost:{}", cluster.provider.address.port());
    let url = format!("USHER_PAYMENTS__URL=http://{provider}");
    let allow = "USHER_WEBHOOKS__ALLOW=['127.0.0.1']";
    restart(&mut cluster, &[&proxy, enabled, &url, allow]).await.unwrap();
    buy().await;
    deliver(":204").await;
    assert_eq!(tunnels(), [format!("127.0.0.1:{receiver}"), provider]);

    let exempt = [&proxy, enabled, "NO_PROXY=127.0.0.0/8", "USHER_WEBHOOKS__ALLOW=[]"];
    restart(&mut cluster, &exempt).await.unwrap();
    tunnels();
    buy().await;
    deliver("destination_refused").await;
    assert_eq!(tunnels(), [""; 0]);

    let socks = "HTTPS_PROXY=socks5://user:hunter2@127.0.0.1:1";
    let refusal = restart(&mut cluster, &[enabled, socks]).await.unwrap_err();
    assert!(
        refusal.contains("outgoing_proxy: HTTPS_PROXY must be http://"),
        "{refusal}"
    );
    assert!(!refusal.contains("hunter2"), "{refusal}");
}
