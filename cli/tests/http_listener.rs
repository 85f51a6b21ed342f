//! Goal: clients that misuse their connections to a node do not keep others from using it, and a refused client can
//! read why.
//!
//! Method: a real node, and clients that write to sockets directly.

use crate::support;

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use support::USHER;
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event, requests};
use workload::local_cluster::{Cluster, Plan};

/// Only detects that something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);
const PROBE: &str = "GET /livez HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
const EVENTS: &str = "GET /api/v1/events HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
const HALF_A_REQUEST: &str = "GET /api/v1/events HTTP/1.1\r\n";

/// A cluster of one node that runs with these settings, and this hard limit of open files above a lower soft one.
async fn node(dir: &Path, settings: &[&str], open_files_max: Option<u32>) -> Cluster {
    let plan = Plan::new(1, 1, dir);
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    if let Some(max) = open_files_max {
        let script = dir.join("usher-with-few-files");
        let text = format!("#!/bin/sh\nulimit -n {max}\nulimit -Sn 200\nexec \"{USHER}\" \"$@\"\n");
        std::fs::write(&script, text).expect("a script");
        let mode = std::fs::Permissions::from_mode(0o755);
        std::fs::set_permissions(&script, mode).expect("executable");
        cluster.nodes[0].program = Some(script);
    }
    let settings = settings.iter().flat_map(|setting| ["--set", setting]);
    let settings: Vec<String> = settings.map(str::to_owned).collect();
    cluster.start_node_with(0, &settings).expect("a node");
    cluster.initialize().await.expect("the node is ready");
    cluster
}

/// Opens a connection and sends this text.
fn send(node: SocketAddr, text: &str) -> TcpStream {
    let mut stream = TcpStream::connect(node).expect("a connection");
    stream.set_read_timeout(Some(TIMEOUT)).expect("a time-out");
    stream.write_all(text.as_bytes()).expect("sent");
    stream
}

async fn connect_from(address: &str, node: SocketAddr) -> TcpStream {
    let socket = tokio::net::TcpSocket::new_v4().expect("a socket");
    let local = SocketAddr::new(address.parse().expect("an address"), 0);
    socket.bind(local).expect("loopback has many addresses");
    let stream = socket.connect(node).await.expect("a connection");
    let stream = stream.into_std().expect("a socket");
    stream.set_nonblocking(false).expect("a socket");
    stream.set_read_timeout(Some(TIMEOUT)).expect("a time-out");
    stream
}

/// Sends a request on an open connection, and reads the whole response.
fn exchange(stream: &mut TcpStream, request: &str) -> String {
    stream.write_all(request.as_bytes()).expect("sent");
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        let mut byte = [0];
        stream.read_exact(&mut byte).expect("a response");
        head.push(byte[0].into());
    }
    let length = head.lines().find_map(|it| it.strip_prefix("content-length: "));
    let mut body = vec![0; length.expect("a length").parse().expect("a number")];
    stream.read_exact(&mut body).expect("a body");
    head
}

/// The status and the text of the response to a request on a connection of its own.
fn ask(node: SocketAddr, text: &str) -> (u16, String) {
    response(send(node, text))
}

fn response(mut stream: TcpStream) -> (u16, String) {
    let mut bytes = Vec::new();
    let read = stream.read_to_end(&mut bytes);
    let text = String::from_utf8_lossy(&bytes).into_owned();
    read.unwrap_or_else(|error| panic!("{error} after {text:?}"));
    let status = text.split(' ').nth(1).and_then(|status| status.parse().ok());
    (status.unwrap_or_else(|| panic!("no response: {text:?}")), text)
}

/// Keeps this number of connections open until the node refuses a request on a further one. Returns them, and the
/// status and the text of the refusal. Meanwhile, the node must answer health probes.
fn fill(node: SocketAddr, count: usize) -> (Vec<TcpStream>, u16, String) {
    let start = Instant::now();
    loop {
        let idle: Vec<_> = (0..count).map(|_| send(node, HALF_A_REQUEST)).collect();
        assert_eq!(ask(node, PROBE).0, 200);
        let (status, text) = ask(node, EVENTS);
        if status != 200 {
            return (idle, status, text);
        }
        // On a slow machine the node may have given up the first connections already.
        assert!(start.elapsed() < TIMEOUT, "there is no limit");
    }
}

/// `urllib` reported a broken pipe for each refused body of 5 MB, because the node closed the connection while the
/// client was still writing.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_client_that_writes_its_whole_body_before_it_reads_gets_the_refusal() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = node(dir.path(), &[], None).await;
    let node = cluster.http_addresses()[0];
    let client = ClusterClient::new(&[node], 1);
    let organizer = open_event::token(&client, "olga", "organizer").await;
    let organizer = organizer.expect("a token");
    let body = vec![b' '; 5_000_000];
    for (path, token, status, error) in [
        ("/api/v1/events", &organizer[..], 413, "BODY_TOO_LARGE"),
        ("/api/v1/events", "wrong", 401, "UNAUTHENTICATED"),
        ("/api/nowhere", "", 404, "NOT_FOUND"),
    ] {
        for length in [1_000, 100_000, body.len()] {
            // Smaller bodies are accepted, and then refused for other reasons.
            if status == 413 && length < body.len() {
                continue;
            }
            let head = format!(
                "POST {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer {token}\r\n\
                 Content-Type: application/json\r\nContent-Length: {length}\r\n\r\n"
            );
            for _ in 0..10 {
                let mut stream = send(node, &head);
                // The refusal is on its way before the body.
                std::thread::sleep(Duration::from_millis(5));
                let written = stream.write_all(&body[..length]);
                written.unwrap_or_else(|error| panic!("{path}, {length} bytes: {error}"));
                let (answered, text) = response(stream);
                assert_eq!(answered, status, "{text}");
                assert!(text.contains(error), "{text}");
            }
        }
    }
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_without_free_connections_answers_probes_and_stops_when_asked() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut cluster = node(dir.path(), &[], Some(400)).await;
    let node = cluster.http_addresses()[0];
    let (idle, status, text) = fill(node, 600);
    assert_eq!(status, 503, "{text}");
    assert!(text.contains("OVERLOADED"), "{text}");
    let pid = cluster.node_pids()[0].to_string();
    let killed = Command::new("kill").arg(pid).status();
    assert!(killed.expect("kill runs").success());
    let start = Instant::now();
    let exit = loop {
        if let Err(exited) = cluster.check_running() {
            break exited.to_string();
        }
        assert!(start.elapsed() < TIMEOUT, "it does not stop");
        tokio::time::sleep(Duration::from_millis(20)).await;
    };
    assert!(exit.contains("exit status: 0"), "{exit}");
    drop(idle);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_few_open_files_uses_its_hard_limit_and_gives_one_address_only_a_part() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = node(dir.path(), &["trusted_proxies=[]"], Some(400)).await;
    let node = cluster.http_addresses()[0];
    let (idle, status, text) = fill(node, 320);
    assert_eq!(status, 429, "{text}");
    let mut other = connect_from("127.0.0.2", node).await;
    other.write_all(EVENTS.as_bytes()).expect("sent");
    assert_eq!(response(other).0, 200);
    drop(idle);
    let settings = dir.path().join("node-1.toml");
    let (_, said) = support::usher(&["doctor", "--config", settings.to_str().expect("UTF-8")]).await;
    assert!(said.contains("leaves only 300 of"), "{said}");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_number_of_connections_is_a_setting() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = node(dir.path(), &["listener.connections_max=30"], None).await;
    let (idle, status, text) = fill(cluster.http_addresses()[0], 40);
    assert_eq!(status, 503, "{text}");
    drop(idle);
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_address_cannot_take_all_connections_if_the_proxies_are_known() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = ["trusted_proxies=[\"127.0.0.9\"]", "clients.connections_max=20"];
    let cluster = node(dir.path(), &settings, None).await;
    let node = cluster.http_addresses()[0];
    let (idle, status, text) = fill(node, 40);
    assert_eq!(status, 429, "{text}");
    assert!(text.contains("CLIENT_LIMIT_EXCEEDED"), "{text}");
    // Another address, and a proxy with any number of connections.
    for address in ["127.0.0.2", "127.0.0.9"] {
        let count = if address == "127.0.0.9" { 40 } else { 1 };
        let mut open = Vec::new();
        for _ in 0..count {
            open.push(connect_from(address, node).await);
        }
        let mut last = open.pop().expect("a connection");
        last.write_all(EVENTS.as_bytes()).expect("sent");
        assert_eq!(response(last).0, 200, "{address}");
    }
    drop(idle);
    let start = Instant::now();
    while ask(node, EVENTS).0 != 200 {
        assert!(start.elapsed() < TIMEOUT, "closed connections still count");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    cluster.stop().await;
}

/// Pages were not counted while they waited for a form, and a head could fill 400 kB.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unfinished_forms_count_for_the_client_behind_a_proxy_and_heads_are_limited() {
    let dir = tempfile::tempdir().expect("a directory");
    let settings = ["trusted_proxies=[\"127.0.0.1\"]", "clients.connections_max=1"];
    let cluster = node(dir.path(), &settings, None).await;
    let node = cluster.http_addresses()[0];
    let head = |line: &str, client: u8, further: &str| {
        format!("{line} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX-Forwarded-For: 192.0.2.{client}\r\n{further}\r\n")
    };
    let status = |line, client| ask(node, &head(line, client, "")).0;
    let form = "Origin: http://x\r\nSec-Fetch-Site: same-origin\r\nExpect: 100-continue\r\n\
                Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 3\r\n";
    let mut unfinished = send(node, &head("POST /signin", 1, form));
    let mut interim = [0; 25];
    unfinished.read_exact(&mut interim).expect("a response");
    assert_eq!(&interim, b"HTTP/1.1 100 Continue\r\n\r\n");
    for line in ["GET /", "GET /api/v1/events", "POST /api/v1/seats/reserve"] {
        assert_eq!(status(line, 1), 429, "{line}");
    }
    assert_eq!(status("GET /livez", 1), 200);
    assert_eq!(status("GET /", 2), 200, "a page and its calls count once");
    unfinished.write_all(b"a=b").expect("sent");
    response(unfinished);
    assert_eq!(status("GET /api/v1/events", 1), 200);

    for (kib, expected) in [(64, 200), (73, 431)] {
        let cookie = format!("Cookie: a={}\r\n", "b".repeat(kib << 10));
        assert_eq!(ask(node, &head("GET /", 1, &cookie)).0, expected);
    }
    cluster.stop().await;
}

/// A proxy keeps idle connections to send the next request on them. The node closed them after ten seconds, and a
/// payment that was sent at that moment failed. Waiting buyers poll even less often.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn idle_connections_of_a_proxy_and_of_waiting_buyers_outlive_those_of_others() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = node(dir.path(), &["trusted_proxies=[\"127.0.0.1\"]"], None).await;
    let node = cluster.http_addresses()[0];
    let mut proxy = send(node, "");
    let section = requests::seated_section("A".to_owned(), 1, 10, 1_000);
    let mut event = requests::event(
        "Gala",
        "Opera",
        600,
        TicketLimits {
            per_order: 2,
            per_buyer: 2,
        },
        vec![section],
    );
    event.queue = Some(serde_json::from_str(r#"{"admit_per_minute": 1}"#).expect("a queue"));
    let event = open_event::submit(&[node], &event).await.expect("an event");
    let path = format!("/api/v1/events/{}/queue", event.id);
    let poll = format!("GET {path} HTTP/1.1\r\nHost: x\r\n\r\n");
    let (mut waiting, start) = (connect_from("127.0.0.2", node).await, Instant::now());
    while !exchange(&mut waiting, &poll).starts_with("HTTP/1.1 200") {
        assert!(start.elapsed() < TIMEOUT, "the event is not installed");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    // Only the latest request counts.
    let mut other = connect_from("127.0.0.2", node).await;
    exchange(&mut other, &poll);
    exchange(&mut other, "GET /api/v1/events HTTP/1.1\r\nHost: x\r\n\r\n");
    let closed = other.read(&mut [0; 64]).expect("the node closes it");
    assert_eq!(closed, 0);
    waiting.write_all(PROBE.as_bytes()).expect("it is open");
    assert_eq!(response(waiting).0, 200);
    proxy.write_all(PROBE.as_bytes()).expect("it is open");
    assert_eq!(response(proxy).0, 200);
    cluster.stop().await;
}
