//! Goal: the operator console shows the same state to all browsers, its actions have the documented effects,
//! and pages of other sites cannot use it.
//!
//! Method: a node in the test's process. Requests with a browser's headers go directly to its routers, in one
//! test through its listener.

use std::net::SocketAddr;

use axum::Router;
use axum::body::{Body, BodyDataStream};
use axum::http::{Method, Request, StatusCode};
use axum::response::Response;
use futures::StreamExt;
use http_body_util::BodyExt;
use raft_node::platform::Platform;
use serde_json::{Value, json};
use server::Server;
use server::config::Config;
use server::providers::Providers;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tower::ServiceExt;
use workload::local_cluster::ports::free_address;

const OWN_HOST: &str = "127.0.0.1:8091";
const PROVIDER: &str = "http://127.0.0.1:9";

/// A cluster of one node.
struct TestNode {
    server: Server,
    /// Routes of the admin listener.
    admin_router: Router,
    admin: SocketAddr,
    _dir: tempfile::TempDir,
}

impl TestNode {
    async fn start() -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let [http, peer, admin] = [(); 3].map(|()| free_address().expect("a free port"));
        let file = format!(
            "cluster_id = \"0190b1a0-0000-7000-8000-000000000001\"\nnode_id = 1\ndata_dir = {:?}\n\
             http = \"{http}\"\npeer = \"{peer}\"\nadmin = \"{admin}\"\nadmin_names = [\"ops.example\"]\n\
             shards = 2\ndev = true\npeers = [{{ id = 1, addr = \"{peer}\" }}]\n\
             [payments]\ngateway = \"sandbox\"\nurl = \"{PROVIDER}\"\nwebhook_secret = \"whsec_0123\"\n",
            dir.path()
        );
        let config: Config = toml::from_str(&file).expect("a good file");
        let platform = Platform::os(&config.data_dir).expect("a platform");
        let providers = Providers::new(&config).expect("good settings");
        let server = server::run(config, platform, providers).await;
        let server = server.expect("a node");
        let node = Self {
            admin_router: server.admin_router(),
            server,
            admin,
            _dir: dir,
        };
        let init = node.console(Method::POST, "/admin/init", "").await;
        assert_eq!(init.status(), StatusCode::OK);
        node
    }

    /// Sends a request as the console does.
    async fn console(&self, method: Method, path: &str, body: &str) -> Response {
        let headers = [("host", OWN_HOST), ("sec-fetch-site", "same-origin")];
        send(self.admin_router.clone(), method, path, &headers, body).await
    }

    /// Creates an event that is on sale, with a waiting room. Returns its id.
    async fn create_event(&self, name: &str) -> String {
        let body = json!({"subject": "ann", "role": "organizer"}).to_string();
        let token = self.post_to_api("/dev/token", "", &body).await;
        let bearer = format!("Bearer {}", token["token"].as_str().expect("a token"));
        let event = json!({
            "name": name, "venue": "Globe", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
            "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 8,
            "queue": {"admit_per_minute": 60},
            "sections": [{"name": "S", "rows": 4, "seats_per_row": 10, "price": 1_000}],
        });
        let made = self.post_to_api("/api/v1/events", &bearer, &event.to_string()).await;
        made["event_id"].as_str().unwrap_or_else(|| panic!("{made}")).to_owned()
    }

    async fn post_to_api(&self, path: &str, bearer: &str, body: &str) -> Value {
        let headers = [("authorization", bearer)];
        json_of(send(self.server.router(), Method::POST, path, &headers, body).await).await
    }

    async fn open_stream(&self) -> LiveStream {
        let answer = self.console(Method::GET, "/admin/live", "").await;
        assert_eq!(answer.status(), StatusCode::OK);
        assert_eq!(answer.headers()["content-type"], "text/event-stream");
        LiveStream {
            stream: answer.into_body().into_data_stream(),
        }
    }
}

/// An open event stream of the console.
struct LiveStream {
    stream: BodyDataStream,
}

impl LiveStream {
    /// The next event: its name and its data. `None` at the end of the stream.
    async fn next(&mut self) -> Option<(String, String)> {
        let frame = self.stream.next().await?.expect("a frame");
        let text = String::from_utf8(frame.to_vec()).expect("text");
        let text = text.strip_suffix("\n\n").expect("a complete event");
        let (event, data) = text.split_once('\n').expect("two lines");
        let name = event.strip_prefix("event: ").expect("a name").to_owned();
        Some((name, data.strip_prefix("data: ").expect("data").to_owned()))
    }

    /// The next state that fulfils the condition.
    async fn await_state(&mut self, condition: impl Fn(&Value) -> bool) -> Value {
        loop {
            let (name, data) = self.next().await.expect("an open stream");
            let state: Value = serde_json::from_str(&data).expect("JSON");
            if name == "picture" && condition(&state) {
                return state;
            }
        }
    }
}

async fn send(router: Router, method: Method, path: &str, headers: &[(&str, &str)], body: &str) -> Response {
    let request = Request::builder().method(method).uri(path);
    let request = headers
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .fold(request, |request, (name, value)| request.header(*name, *value));
    let request = request.header("content-type", "application/json");
    let request = request.body(Body::from(body.to_owned())).expect("a request");
    router.oneshot(request).await.expect("an answer")
}

async fn text_of(answer: Response) -> String {
    let bytes = answer.into_body().collect().await.expect("a body").to_bytes();
    String::from_utf8(bytes.to_vec()).expect("text")
}

async fn json_of(answer: Response) -> Value {
    serde_json::from_str(&text_of(answer).await).expect("JSON")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_console_is_complete_and_loads_nothing_from_other_sites() {
    let node = TestNode::start().await;
    let page = node.console(Method::GET, "/", "").await;
    assert_eq!(page.headers()["content-type"], "text/html; charset=utf-8");
    let policy = page.headers()["content-security-policy"]
        .to_str()
        .expect("text")
        .to_owned();
    assert!(
        policy.starts_with("default-src 'self';") && !policy.contains("unsafe"),
        "{policy}"
    );
    let html = text_of(page).await;
    for inline in ["<style", " style=", " onclick=", "javascript:", "http://", "https://"] {
        assert!(!html.contains(inline), "{inline}");
    }
    assert!(html.contains("<noscript>"));
    // All files that it refers to exist, and it has no inline scripts.
    let mut referenced: Vec<String> = quoted(&html, "/page/");
    assert!(
        referenced.len() >= 3 && html.matches("<script").count() == 1,
        "{referenced:?}"
    );
    let mut seen = Vec::new();
    while let Some(path) = referenced.pop() {
        let file = node.console(Method::GET, &path, "").await;
        assert_eq!(file.status(), StatusCode::OK, "{path}");
        assert!(file.headers().contains_key("content-security-policy"));
        let text = text_of(file).await;
        assert!(
            !text.contains("innerHTML") && !text.contains("insertAdjacentHTML"),
            "{path}"
        );
        assert!(
            !text.contains("localStorage") && !text.contains("document.cookie"),
            "{path}"
        );
        seen.push(path);
        let imports = quoted(&text, "./")
            .into_iter()
            .map(|name| name.replacen("./", "/page/", 1));
        let new = imports.filter(|path| !seen.contains(path));
        referenced.extend(new.collect::<Vec<_>>());
        referenced.sort();
        referenced.dedup();
    }
    assert!(seen.iter().any(|path| path == "/page/act.js"), "{seen:?}");
}

/// All quoted strings that begin with `prefix`.
fn quoted(text: &str, prefix: &str) -> Vec<String> {
    let parts = text.split('"').skip(1).step_by(2);
    parts
        .filter(|part| part.starts_with(prefix))
        .map(str::to_owned)
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_browsers_receive_the_same_states_and_their_number_is_limited() {
    let node = TestNode::start().await;
    let event = node.create_event("Hamlet <script>").await;
    let mut first = node.open_stream().await;
    let (name, hello) = first.next().await.expect("a greeting");
    assert_eq!(name, "hello");
    assert_eq!(hello, r#"{"changes":true,"who":"unproven"}"#);

    let is_complete = |state: &Value| {
        let members = state["members"]["nodes"].as_array().map_or(0, Vec::len);
        state["events"].as_array().is_some_and(|events| !events.is_empty())
            && state["api"]["reserves_per_s"].is_number()
            && members == 1
    };
    let state = first.await_state(is_complete).await;
    let shown = &state["events"][0];
    assert_eq!(
        (&shown["event_id"], &shown["name"]),
        (&json!(event), &json!("Hamlet <script>"))
    );
    assert_eq!(
        (&shown["sale"], &shown["counts"]["available"]),
        (&json!("open"), &json!(40))
    );
    assert_eq!(shown["queue"]["admit_per_minute"], 60);
    assert_eq!(state["node"]["node_id"], 1);
    let groups = state["groups"].as_array().expect("groups");
    assert_eq!(groups.len(), 3);
    for group in groups {
        assert_eq!(
            (&group["leader"], &group["replicas"][0]["votes"]),
            (&json!(1), &json!(true))
        );
    }
    assert_eq!(state["releases"]["nodes"][0]["release"], env!("CARGO_PKG_VERSION"));

    // A second browser receives identical bytes, because each state is serialized only once.
    let mut second = node.open_stream().await;
    second.next().await.expect("a greeting");
    let mut seen = [Vec::new(), Vec::new()];
    for _ in 0..3 {
        seen[0].push(first.next().await.expect("a state"));
        seen[1].push(second.next().await.expect("a state"));
    }
    let common = seen[0].iter().filter(|state| seen[1].contains(state));
    assert!(common.count() >= 2);

    let mut rest = Vec::new();
    let refused = loop {
        let answer = node.console(Method::GET, "/admin/live", "").await;
        match answer.status() {
            StatusCode::OK => rest.push(answer),
            _ => break answer,
        }
        assert!(rest.len() < 1_000, "there is no limit");
    };
    assert_eq!(refused.status(), StatusCode::SERVICE_UNAVAILABLE);
    assert_eq!(json_of(refused).await["error"], "WATCHERS_MAX");
    // A closed stream makes room for another one.
    rest.pop();
    drop((first, second, rest));
    let again = node.console(Method::GET, "/admin/live?pictures=1", "").await;
    let all = text_of(again).await;
    assert_eq!(all.matches("event: picture\n").count(), 1, "{all}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_operators_changes_of_a_sale_follow_the_rules_for_organizers_and_are_recorded() {
    let node = TestNode::start().await;
    let event = node.create_event("Hamlet").await;
    let path = format!("/admin/events/{event}/sale");
    let change = async |body: &str| {
        let answer = node.console(Method::PATCH, &path, body).await;
        (answer.status().as_u16(), json_of(answer).await)
    };
    let (status, answer) = change(r#"{"action": "pause"}"#).await;
    assert_eq!((status, &answer["sale"]), (200, &json!("paused")), "{answer}");
    let (status, answer) = change(r#"{"admit_per_minute": 7}"#).await;
    assert_eq!((status, &answer["admit_per_minute"]), (200, &json!(7)), "{answer}");
    assert_eq!(change(r#"{"action": "close"}"#).await.0, 200);
    // The errors are the same as for organizers.
    for (body, error) in [
        (r#"{"action": "open"}"#, "TRANSITION_ILLEGAL"),
        (r#"{"action": "burn"}"#, "FIELD_INVALID"),
        (r#"{"turbo": true}"#, "BODY_INVALID"),
        ("{}", "FIELD_INVALID"),
    ] {
        let (status, answer) = change(body).await;
        assert!((400..500).contains(&status), "{body}: {status}");
        assert_eq!(answer["error"], error, "{body}: {answer}");
    }
    let unknown = "/admin/events/nobody/sale";
    let unknown = node.console(Method::PATCH, unknown, r#"{"action": "open"}"#).await;
    assert_eq!(json_of(unknown).await["error"], "EVENT_UNKNOWN");

    let log = node.console(Method::GET, "/admin/trail", "").await;
    let log = json_of(log).await;
    let records = log["records"].as_array().expect("records").iter();
    let changes = records.map(|record| (record["action"].as_str(), record["by"].as_str()));
    let changes: Vec<_> = changes.map(|(action, by)| (action.unwrap(), by.unwrap())).collect();
    let by_operator = ["sale.pause", "sale.rate", "sale.close"].map(|action| (action, "unproven"));
    let expected = [("cluster.init", "unproven"), ("event.create", "person")];
    assert_eq!(changes, [&expected[..], &by_operator[..]].concat());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn pages_of_other_sites_cannot_use_any_route() {
    let node = TestNode::start().await;
    let foreign: [&[(&str, &str)]; 4] = [
        &[("host", OWN_HOST), ("origin", "http://evil.example")],
        &[("host", OWN_HOST), ("origin", "null")],
        &[("host", OWN_HOST), ("sec-fetch-site", "cross-site")],
        &[("host", "rebound.example:8091")],
    ];
    let table = server::admin::table();
    for (method, path, _) in table {
        let path = path.replace("{node}", "99").replace("{id}", "0000000000000000");
        for headers in foreign {
            let router = node.admin_router.clone();
            let answer = send(router, method.clone(), &path, headers, "{}").await;
            assert_eq!(answer.status(), StatusCode::FORBIDDEN, "{method} {path} {headers:?}");
            assert_eq!(json_of(answer).await["error"], "ORIGIN_FOREIGN");
        }
    }
    let permitted: [(&str, &[(&str, &str)]); 4] = [
        ("/admin/status", &[("host", "ops.example:8091")]),
        ("/admin/status", &[]),
        (
            "/admin/status",
            &[("host", OWN_HOST), ("origin", "http://127.0.0.1:8091")],
        ),
        // Metrics are public: the HTTP API has them as well.
        ("/metrics", &[("host", "node-1.monitoring")]),
    ];
    for (path, headers) in permitted {
        let answer = send(node.admin_router.clone(), Method::GET, path, headers, "").await;
        assert_eq!(answer.status(), StatusCode::OK, "{path} {headers:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn streams_are_closed_properly_when_the_node_stops() {
    let node = TestNode::start().await;
    let (stop, stopped) = tokio::sync::oneshot::channel::<()>();
    let (started, ready) = tokio::sync::oneshot::channel::<()>();
    let TestNode {
        server, admin, _dir, ..
    } = node;
    let started = std::sync::Mutex::new(Some(started));
    let running = tokio::spawn(async move {
        let stop = async {
            let _ = stopped.await;
        };
        let notify = move |_| {
            // The first notification means that the node serves requests.
            if let Some(started) = started.lock().expect("no panic").take() {
                started.send(()).expect("the test waits for it");
            }
        };
        server.serve_and_report(stop, notify, None).await
    });
    ready.await.expect("the node serves requests");
    let mut connection = tokio::net::TcpStream::connect(admin).await.expect("connected");
    let request = format!("GET /admin/live HTTP/1.1\r\nHost: {admin}\r\n\r\n");
    connection.write_all(request.as_bytes()).await.expect("sent");
    let mut answer = vec![0; 64];
    let read = connection.read(&mut answer).await.expect("an answer");
    assert!(answer[..read].starts_with(b"HTTP/1.1 200"));
    stop.send(()).expect("the node runs");
    running.await.expect("no panic").expect("a regular stop");
    connection.read_to_end(&mut answer).await.expect("the rest");
    // The last chunk shows that the stream was not interrupted.
    assert!(answer.ends_with(b"0\r\n\r\n"));
}
