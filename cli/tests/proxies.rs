//! Goal: event streams work through the proxies that operators use, with the configurations in `deploy/`, and the nodes
//! see the addresses of the clients behind them. nginx caches what is the same for all visitors.
//!
//! Method: real proxies in front of a real node. Only addresses are replaced in the configurations.

use crate::support;

use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use http_client::{Connection, Request, bearer};
use serde_json::json;
use support::purchases::TestBuyer;
use support::{USHER, call};
use test_programs::debian;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket};
use tokio::task::JoinHandle;
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

/// Only detects that something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A running proxy. It is killed when it is dropped.
pub struct Proxy {
    process: Child,
    address: SocketAddr,
}

impl Drop for Proxy {
    fn drop(&mut self) {
        // Fails if the process has exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Proxy {
    /// Starts a proxy that listens at this address. Its output goes to a file in `dir`.
    fn start(command: &mut Command, dir: &Path, address: SocketAddr) -> Self {
        let log = dir.join("proxy.log");
        let output = File::create(&log).expect("a file");
        command.stdin(Stdio::null());
        command.stdout(output.try_clone().expect("a file")).stderr(output);
        let process = command.spawn();
        let mut proxy = Self {
            process: process.expect("the proxy starts"),
            address,
        };
        let start = Instant::now();
        while TcpStream::connect(address).is_err() {
            if let Some(exited) = proxy.process.try_wait().expect("its status") {
                let log = std::fs::read_to_string(&log).unwrap_or_default();
                panic!("the proxy exited, {exited}: {log}");
            }
            assert!(start.elapsed() < TIMEOUT, "the proxy does not listen");
            std::thread::sleep(Duration::from_millis(20));
        }
        proxy
    }
}

/// Reads a configuration from `deploy/` and replaces each of these texts, which it must contain.
fn configuration(name: &str, replaced: &[(&str, &str)]) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy").join(name);
    let mut text = std::fs::read_to_string(path).expect("it is in deploy/");
    for (from, to) in replaced {
        assert!(text.contains(from), "{name} has no {from}");
        text = text.replace(from, to);
    }
    text
}

fn start_nginx(nginx: &Path, dir: &Path, nodes: &[SocketAddr]) -> Proxy {
    start_nginx_at(free_address().expect("a free port"), nginx, dir, nodes)
}

pub fn start_nginx_at(address: SocketAddr, nginx: &Path, dir: &Path, nodes: &[SocketAddr]) -> Proxy {
    let site = configuration(
        "nginx/usher.conf",
        &[
            ("listen 443 ssl", &format!("listen {address}")),
            ("/var/cache/nginx-usher", "cache"),
            ("ssl_certificate /etc/ssl/tickets.example.pem;", ""),
            ("ssl_certificate_key /etc/ssl/tickets.example.key;", ""),
        ],
    );
    // In each list of servers, the nodes get the options of the first one.
    let mut lines = Vec::new();
    for line in site.lines() {
        if let Some(options) = line.trim().strip_prefix("server n1.example:8080") {
            lines.extend(nodes.iter().map(|node| format!("server {node}{options}")));
        } else if !line.contains(".example:8080") {
            lines.push(line.to_owned());
        }
    }
    run_nginx(nginx, dir, address, &lines.join("\n"))
}

/// Runs nginx with default settings and this configuration of a site, which listens at `address`.
fn run_nginx(nginx: &Path, dir: &Path, address: SocketAddr, site: &str) -> Proxy {
    std::fs::write(dir.join("usher.conf"), site).expect("a file");
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let temporary = temporary.map(|name| format!("{name}_temp_path {name};\n"));
    let main = format!(
        "daemon off;\nmaster_process off;\npid nginx.pid;\nevents {{}}\n\
         http {{\naccess_log off;\n{}include usher.conf;\n}}\n",
        temporary.concat()
    );
    std::fs::write(dir.join("nginx.conf"), main).expect("a file");
    let mut command = Command::new(nginx);
    command.arg("-p").arg(dir).args(["-c", "nginx.conf", "-e", "stderr"]);
    Proxy::start(&mut command, dir, address)
}

fn start_caddy(caddy: &Path, dir: &Path, nodes: &[SocketAddr]) -> Proxy {
    let address = free_address().expect("a free port");
    let nodes: Vec<String> = nodes.iter().map(SocketAddr::to_string).collect();
    let site = configuration(
        "caddy/Caddyfile",
        &[
            ("\ntickets.example {", &format!("\nhttp://{address} {{")),
            ("n1.example:8080 n2.example:8080 n3.example:8080", &nodes.join(" ")),
        ],
    );
    let file = dir.join("Caddyfile");
    std::fs::write(&file, format!("{{\n\tadmin off\n}}\n{site}")).expect("a file");
    let mut command = Command::new(caddy);
    command
        .args(["run", "--adapter", "caddyfile", "--config"])
        .arg(file)
        .env("HOME", dir)
        .env("XDG_DATA_HOME", dir)
        .env("XDG_CONFIG_HOME", dir);
    Proxy::start(&mut command, dir, address)
}

/// Opens a stream of the changes of section A, as a client with this address. Returns the status and the connection.
async fn open_stream(proxy: SocketAddr, client: &str, event: &str) -> (u16, BufReader<TcpStream>) {
    let socket = TcpSocket::new_v4().expect("a socket");
    let local = SocketAddr::new(client.parse().expect("an address"), 0);
    socket.bind(local).expect("loopback has many addresses");
    let stream = socket.connect(proxy).await.expect("a connection");
    let mut stream = stream.into_std().expect("a socket");
    stream.set_nonblocking(false).expect("a socket");
    stream.set_read_timeout(Some(TIMEOUT)).expect("a time-out");
    write!(
        stream,
        "GET /api/v1/events/{event}/seats?section=A HTTP/1.1\r\nHost: {proxy}\r\nAccept: text/event-stream\r\n\r\n"
    )
    .expect("sent");
    let mut stream = BufReader::new(stream);
    let mut line = String::new();
    stream.read_line(&mut line).expect("a response");
    let status = line.split(' ').nth(1).and_then(|status| status.parse().ok());
    (status.unwrap_or_else(|| panic!("{line:?}")), stream)
}

/// Reads until a line contains `wanted`.
fn await_line(stream: &mut BufReader<TcpStream>, wanted: &str) {
    let mut line = String::new();
    while !line.contains(wanted) {
        line.clear();
        let read = stream.read_line(&mut line);
        let read = read.unwrap_or_else(|error| panic!("{wanted} does not arrive: {error}"));
        assert!(read > 0, "the stream ended before {wanted}");
    }
}

/// A node with an event whose sections A and B have 500 seats each.
struct Sale {
    cluster: Cluster,
    node: SocketAddr,
    event: String,
    /// The buyer's `Authorization` header line.
    bearer: String,
    /// Number of seats that were requested.
    requested: usize,
}

impl Sale {
    async fn start(dir: &Path) -> Self {
        let plan = Plan::new(1, 1, dir);
        let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
        cluster.write_configs().expect("files");
        let settings = [
            "--set",
            "trusted_proxies=[\"127.0.0.1\"]",
            "--set",
            "clients.streams_max=1",
        ];
        let started = cluster.start_node_with(0, &settings.map(str::to_owned));
        started.expect("a node");
        cluster.initialize().await.expect("the node is ready");
        let node = cluster.http_addresses()[0];
        let section = |name| json!({"name": name, "rows": 10, "seats_per_row": 50, "price": 1_000});
        let sections = json!([section("A"), section("B")]);
        let event = open_event::event_on_sale(
            "By proxy",
            "Here",
            600,
            TicketLimits {
                per_order: 8,
                per_buyer: 1_000,
            },
            sections,
        );
        let event = open_event::create(&[node], &event).await;
        let client = ClusterClient::new(&[node], 1);
        let token = open_event::token(&client, "ann", "buyer").await;
        let mut sale = Self {
            cluster,
            node,
            event: event.expect("an event").id,
            bearer: bearer(&token.expect("a token")),
            requested: 0,
        };
        // Returns when the event is on sale.
        sale.reserve("B").await;
        sale
    }

    /// Reserves another seat of a section.
    async fn reserve(&mut self, section: &str) {
        let (row, seat) = (self.requested / 50 + 1, self.requested % 50 + 1);
        self.requested += 1;
        let seats = json!([format!("{section}-{row}-{seat}")]);
        let buyer = TestBuyer::new(self.node, &self.bearer);
        buyer.reserve(&self.event, seats).await;
    }
}

/// Changes and comments arrive, and the node tells the clients apart.
async fn streams_work_through(start: impl FnOnce(&Path, SocketAddr) -> Proxy) {
    let dir = tempfile::tempdir().expect("a directory");
    let mut sale = Sale::start(dir.path()).await;
    let proxy = start(dir.path(), sale.node);
    let (status, mut stream) = open_stream(proxy.address, "127.0.0.2", &sale.event).await;
    assert_eq!(status, 200);
    await_line(&mut stream, ": open");
    sale.reserve("A").await;
    await_line(&mut stream, "changes");

    let (status, _) = open_stream(proxy.address, "127.0.0.2", &sale.event).await;
    assert_eq!(status, 429, "the client's second stream");
    let (status, _other) = open_stream(proxy.address, "127.0.0.3", &sale.event).await;
    assert_eq!(status, 200, "another client");

    // Comments keep the stream open while only seats of other sections change.
    let waiting = tokio::task::spawn_blocking(move || await_line(&mut stream, ": keep-alive"));
    while !waiting.is_finished() {
        sale.reserve("B").await;
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
    waiting.await.expect("comments arrive");
    drop(proxy);
    sale.cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn event_streams_work_through_nginx() {
    if let Some(nginx) = debian("nginx", "nginx") {
        streams_work_through(|dir, node| start_nginx(&nginx, dir, &[node])).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn event_streams_work_through_caddy() {
    if let Some(caddy) = debian("caddy", "caddy") {
        streams_work_through(|dir, node| start_caddy(&caddy, dir, &[node])).await;
    }
}

/// Nothing arrived before: by default, nginx waits for the end of a response or a full buffer.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn events_arrive_through_nginx_with_its_default_settings() {
    let Some(nginx) = debian("nginx", "nginx") else {
        return;
    };
    let dir = tempfile::tempdir().expect("a directory");
    let mut sale = Sale::start(dir.path()).await;
    let address = free_address().expect("a free port");
    let node = sale.node;
    let site = format!("server {{ listen {address}; location / {{ proxy_pass http://{node}; }} }}");
    let proxy = run_nginx(&nginx, dir.path(), address, &site);
    let (status, mut stream) = open_stream(proxy.address, "127.0.0.2", &sale.event).await;
    assert_eq!(status, 200);
    await_line(&mut stream, ": open");
    sale.reserve("A").await;
    await_line(&mut stream, "changes");
    drop(proxy);
    sale.cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nginx_serves_public_files_without_a_node_and_no_page() {
    let Some(nginx) = debian("nginx", "nginx") else {
        return;
    };
    let dir = tempfile::tempdir().expect("a directory");
    let mut sale = Sale::start(dir.path()).await;
    let proxy = start_nginx(&nginx, dir.path(), &[sale.node]);
    let get = async |path: &str, coding: &str| {
        let headers = format!("Accept-Encoding: {coding}\r\n");
        let request = Request::get(path).with_headers(&headers);
        let mut connection = Connection::new(proxy.address);
        let reply = connection.call(&request, TIMEOUT).await.expect("a reply");
        (reply.status, reply.body.to_vec())
    };
    let poster = format!("/poster/{}.svg", sale.event);
    let (plain, compressed) = (get(&poster, "identity").await, get(&poster, "gzip").await);
    assert!(plain.1.starts_with(b"<svg"));
    assert_eq!(base::gzip::gunzip(&compressed.1), plain.1);
    let token = open_event::token(&ClusterClient::new(&[sale.node], 1), "olga", "organizer").await;
    let headers = bearer(&token.expect("a token"));
    let upload = Request::post("/api/v1/pictures", support::PICTURE).with_headers(&headers);
    let (_, picture) = call(sale.node, &upload).await;
    let picture = picture["picture_id"].as_str().expect("an id");
    let copy = format!("/api/v1/pictures/{picture}/small");
    assert_eq!(get(&copy, "gzip").await.0, 200);
    let uncached = [&format!("/e/{}", sale.event), "/assets/older/shop.css"];
    for path in uncached {
        assert_eq!(get(path, "gzip").await.0, 200, "{path}");
    }

    sale.cluster.kill_node(0);
    assert_eq!(get(&poster, "identity").await, plain);
    assert_eq!(get(&poster, "gzip").await, compressed);
    assert_eq!(get(&copy, "gzip").await.0, 200);
    for path in uncached {
        assert_eq!(get(path, "gzip").await.0, 502, "{path}");
    }
}

/// A server that answers everything with status 200, except `GET /bad` with no HTTP at all, until its task is aborted.
async fn upstream() -> (SocketAddr, JoinHandle<()>) {
    let listener = TcpListener::bind("127.0.0.1:0").await;
    let listener = listener.expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    let server = tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let mut request = Vec::new();
            // Bodies are `{}` here. Closing before the whole request was read would reset the connection.
            while !(request.ends_with(b"{}") || request.starts_with(b"GET") && request.ends_with(b"\r\n\r\n")) {
                if stream.read_buf(&mut request).await.unwrap_or(0) == 0 {
                    break;
                }
            }
            let answer = "HTTP/1.1 200 OK\r\ncontent-length: 0\r\nconnection: close\r\n\r\n";
            let answer = if request.starts_with(b"GET /bad ") { "" } else { answer };
            let _ = stream.write_all(answer.as_bytes()).await;
        }
    });
    (address, server)
}

/// Caddy answered with status 502 until its next health check. Its Debian release cannot send a body again.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn requests_are_sent_to_another_node_when_one_has_just_failed() {
    let (nginx, caddy) = (debian("nginx", "nginx"), debian("caddy", "caddy"));
    for number in 0..2 {
        let dir = tempfile::tempdir().expect("a directory");
        let ((first, _running), (second, stopping)) = (upstream().await, upstream().await);
        let nodes = [first, second];
        let proxy = match (number, &nginx, &caddy) {
            (0, Some(nginx), _) => start_nginx(nginx, dir.path(), &nodes),
            (1, _, Some(caddy)) => start_caddy(caddy, dir.path(), &nodes),
            _ => continue,
        };
        // The proxy has found both.
        assert_eq!(call(proxy.address, &Request::get("/")).await.0, 200);
        stopping.abort();
        assert!(stopping.await.is_err_and(|ended| ended.is_cancelled()));
        for _ in 0..20 {
            let request = match number {
                0 => Request::post("/api/v1/orders/1/pay", b"{}"),
                _ => Request::get("/my"),
            };
            let (status, _) = call(proxy.address, &request).await;
            let log = std::fs::read_to_string(dir.path().join("proxy.log"));
            assert_eq!(status, 200, "{}", log.unwrap_or_default());
        }
    }
}

/// Three answers that nginx could not read made it avoid all nodes, and it refused uploads above 4 MB.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proxies_pass_the_largest_requests_and_bad_answers_harm_no_other_request() {
    /// The limit of the form that uploads a hall plan.
    const BODY_BYTES: usize = (32 << 20) + (64 << 10);
    let (nginx, caddy) = (debian("nginx", "nginx"), debian("caddy", "caddy"));
    for number in 0..2 {
        let dir = tempfile::tempdir().expect("a directory");
        let running = [upstream().await, upstream().await, upstream().await];
        let nodes = running.each_ref().map(|(address, _)| *address);
        let proxy = match (number, &nginx, &caddy) {
            (0, Some(nginx), _) => start_nginx(nginx, dir.path(), &nodes),
            (1, _, Some(caddy)) => start_caddy(caddy, dir.path(), &nodes),
            _ => continue,
        };
        let mut body = vec![b' '; BODY_BYTES - 2];
        body.extend(b"{}");
        let upload = Request::post("/organizer/halls", &body);
        assert_eq!(call(proxy.address, &upload).await.0, 200);
        let path = format!("/?rows={}", "a".repeat(30_000));
        let cookies = format!("Cookie: a={}\r\n", "a".repeat(30_000));
        let long = Request::get(&path).with_headers(&cookies);
        assert_eq!(call(proxy.address, &long).await.0, 200);
        // Caddy marks no node after a bad answer.
        if number == 0 {
            for _ in 0..3 {
                assert_eq!(call(proxy.address, &Request::get("/bad")).await.0, 502);
            }
            assert_eq!(call(proxy.address, &Request::get("/")).await.0, 200);
        }
    }
}

/// Between the end of a node and Caddy's next health check, whoever paid got a status 502.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_fails_while_a_node_is_stopped() {
    let Some(caddy) = debian("caddy", "caddy") else {
        return;
    };
    let dir = tempfile::tempdir().expect("a directory");
    let mut sale = Sale::start(dir.path()).await;
    let (other, _running) = upstream().await;
    let proxy = start_caddy(&caddy, dir.path(), &[sale.node, other]);
    let pay = async || {
        let pay = Request::post("/api/v1/orders/1/pay", b"{}");
        let (status, answer) = call(proxy.address, &pay).await;
        // The node wants to know who pays. The other server accepts everything.
        assert!([401, 200].contains(&status), "{status} {answer}");
    };
    let paying = async {
        loop {
            pay().await;
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::select! {
        biased;
        stopped = sale.cluster.stop_node(0) => stopped.expect("in good order"),
        () = paying => {}
    }
    for _ in 0..20 {
        pay().await;
    }
}
