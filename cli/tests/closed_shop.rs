//! Goal: a restored shop sells and sends nothing until it is resumed, but its doors work and an admin can sign in once
//! with the printed link. Access that was withdrawn after the restored time stays withdrawn.
//!
//! Method: a node takes scheduled backups before and after withdrawals. The earlier state is restored, and started with
//! a front.

use std::fs;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use http_client::{Request, bearer};
use jiff::Timestamp;
use serde_json::{Value, json};
use server::config::Webhooks;
use tokio::net::TcpListener;

use crate::backup_people::{sign_in, sign_in_as};
use crate::backup_schedule::{next_second, run_at, settings, text};
use crate::support::front_process::FrontProcess;
use crate::support::in_process::{TestCluster, TestProvider, configs, successor_configs};
use crate::support::purchases::{TestBuyer, best};
use crate::support::{call, eventually, succeed};

const ADMIN: &str = "olga@example.org";
const MEMBERS: &str = "/api/v1/house/members";

/// A caller at one listener.
struct Client(SocketAddr, String);

impl Client {
    fn of_session(node: SocketAddr, session: &Value) -> Self {
        Self(node, bearer(session["token"].as_str().expect("a token")))
    }

    async fn send(&self, method: &str, path: &str, body: Value) -> (u16, Value) {
        let body = Some(body).filter(|it| !it.is_null());
        let body = body.map(|it| it.to_string()).unwrap_or_default();
        let request = Request::post(path, body.as_bytes()).with_headers(&self.1);
        call(self.0, &Request { method, ..request }).await
    }

    async fn get(&self, path: &str) -> (u16, Value) {
        call(self.0, &Request::get(path).with_headers(&self.1)).await
    }

    async fn change(&self, method: &str, path: &str, body: Value) -> Value {
        let (status, answer) = self.send(method, path, body).await;
        assert!((200..300).contains(&status), "{path}: {status} {answer}");
        answer
    }

    /// Sends what the page behind a sign-in link sends.
    async fn use_link(&self, printed: &str) -> (u16, Value) {
        let (_, query) = printed.split_once("/signin/link?").expect("a link");
        let mut values = query.split('&').filter_map(|it| it.split_once('='));
        let mut next = || values.next().expect("an id and a code").1;
        let body = json!({"sign_in_id": next(), "code": next(), "role": "organizer"});
        self.send("POST", "/api/v1/signin/sessions", body).await
    }
}

fn assert_closed((status, answer): (u16, Value)) {
    assert_eq!((status, &answer["error"]), (503, &json!("SHOP_CLOSED")));
}

/// The URL of a house's webhook, and the number of connections to it.
async fn receiver() -> (String, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    let calls = Arc::new(AtomicUsize::new(0));
    let counted = calls.clone();
    tokio::spawn(async move {
        while listener.accept().await.is_ok() {
            counted.fetch_add(1, Ordering::Relaxed);
        }
    });
    (url, calls)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_shop_is_closed_until_it_is_resumed_and_withdrawn_access_stays_withdrawn() {
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let mut nodes = configs(&root.path().join("old"), 1, provider.address);
    (nodes[0].backup, nodes[0].raft) = (settings(root.path()), Default::default());
    nodes[0].webhooks = Webhooks {
        send: true,
        allow: vec!["127.0.0.0/8".to_owned()],
        allow_http: true,
    };
    let config = nodes[0].clone();
    let old = TestCluster::start_new(nodes).await;
    let operate = async |node: SocketAddr, line: &str| {
        let line = format!("{line} --admin {node}");
        succeed(&Vec::from_iter(line.split(' '))).await
    };
    operate(config.admin, "staff add olga@example.org --role organizer").await;
    operate(config.admin, "staff add otto@example.org --role operator").await;
    let mut keys = Vec::new();
    for name in ["kept", "leaked"] {
        let line = format!("key create --role operator --name {name}");
        let printed = operate(config.admin, &line).await;
        let key = printed.split_whitespace().find(|it| it.starts_with("usher_"));
        keys.push(key.expect("a key").to_owned());
    }
    let otto = sign_in_as(&old, "otto@example.org", "operator").await;
    let session = sign_in_as(&old, ADMIN, "organizer").await;
    let olga = Client::of_session(config.http, &session);
    let name = json!({"revision": 0, "face": {"name": "Globe"}});
    olga.change("PATCH", "/api/v1/house", name).await;
    let mut members = Vec::new();
    for email in ["gone@example.org", "demoted@example.org"] {
        let invitation = json!({"email": email, "role": "sale"});
        let member = olga.change("POST", MEMBERS, invitation).await;
        let id = member["member_id"].as_str().expect("an id");
        members.push(format!("{MEMBERS}/{id}"));
    }
    let event = json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "sections": [{"name": "A", "rows": 2, "seats_per_row": 5, "price": 3000}],
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 12, "queue": null,
    });
    let event = olga.change("POST", "/api/v1/events", event).await;
    let event = event["event_id"].as_str().expect("an id");
    let ann = TestBuyer::sign_in(config.http, "ann").await;
    let order = format!("/api/v1/orders/{}", ann.buy(event, best(1)).await);
    old.await_nothing_outstanding().await;
    let ticket = olga.get(&order).await.1["ticket_ids"][0].take();
    let ticket = format!("/api/v1/tickets/{}", ticket.as_str().expect("an id"));
    let code = olga.get(&ticket).await.1["code"].take();
    let (url, calls) = receiver().await;
    let webhook = json!({ "url": url });
    let webhooks = "/api/v1/organizer/webhooks";
    let rotated = olga.change("POST", webhooks, webhook).await["webhook_id"].take();
    let secret = format!("{webhooks}/{}/secret", rotated.as_str().expect("an id"));
    let moved = json!({"url": url, "description": "redirected"});
    let moved = olga.change("POST", webhooks, moved).await["webhook_id"].take();
    let moved = format!("{webhooks}/{}", moved.as_str().expect("an id"));
    let (signed_out, signed_in) = (
        sign_in(&old, "ben@example.org").await,
        sign_in(&old, "cem@example.org").await,
    );
    let deleted = json!({"url": url, "description": "deleted"});
    let deleted = olga.change("POST", webhooks, deleted).await["webhook_id"].take();
    let deleted = format!("{webhooks}/{}", deleted.as_str().expect("an id"));
    let recipients = format!("/api/v1/events/{event}/settlement/recipients");
    let agents = json!({"emails": ["agent@example.org", "former@example.org"]});
    olga.change("PATCH", &recipients, agents).await;
    run_at(&config, Timestamp::now().as_second()).await;

    let time = Timestamp::now().to_string();
    let at_s = next_second().await + 1;
    let leaked = keys[1].split('_').nth(1).expect("its id");
    operate(config.admin, &format!("key revoke {leaked}")).await;
    operate(config.admin, "staff remove otto@example.org --role operator").await;
    olga.change("DELETE", &members[0], Value::Null).await;
    olga.change("DELETE", &deleted, Value::Null).await;
    olga.change("PATCH", &members[1], json!({"role": "numbers"})).await;
    let agents = json!({"emails": ["agent@example.org"]});
    olga.change("PATCH", &recipients, agents.clone()).await;
    let other_url = json!({"url": format!("{url}?other")});
    olga.change("PATCH", &moved, other_url).await;
    let rotate = format!("{secret}/rotate");
    let rotated = olga.change("POST", &rotate, Value::Null).await["key"].take();
    Client::of_session(config.http, &signed_out)
        .change("DELETE", "/api/v1/me/session", Value::Null)
        .await;
    run_at(&config, at_s).await;
    old.stop().await;
    calls.store(0, Ordering::Relaxed);

    let mut new = successor_configs(&root.path().join("new"), 1, &config, provider.address);
    (new[0].backup, new[0].webhooks) = (config.backup.clone(), config.webhooks.clone());
    let (http, admin, file) = (new[0].http, new[0].admin, root.path().join("node.toml"));
    fs::write(&file, toml::to_string(&new[0]).expect("plain data")).expect("written");
    let store = root.path().join("backups");
    let from = ["backup", "restore", "--from", text(&store), "--time", &time];
    let printed = succeed(&[&from[..], &["--config", text(&file)]].concat()).await;
    for (holder, is_listed) in [
        ("\"demoted@example.org\": reports only", true),
        ("\"kept\"", true),
        ("gone@", false),
        ("otto@", false),
        ("\"leaked\"", false),
        ("\"deleted\"", false),
        ("\"redirected\"", false),
    ] {
        assert_eq!(printed.contains(holder), is_listed, "{holder}: {printed}");
    }
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let front = FrontProcess::start(&file, "");
    front.await_readiness(200, "").await;

    let anyone = Client(http, String::new());
    let renewal = json!({"renewal_token": session["renewal_token"]});
    let renewed = anyone.send("POST", "/api/v1/sessions/renewals", renewal);
    assert_eq!(renewed.await.0, 401);
    assert_eq!(Client::of_session(http, &otto).get(&order).await.0, 401);
    assert_eq!(Client(http, bearer(&keys[0])).get(&order).await.0, 200);
    assert_eq!(Client(http, bearer(&keys[1])).get(&order).await.0, 401);
    let wanted = json!({"event_id": event, "best_available": {"count": 1}});
    for node in [http, front.http] {
        let buyer = Client(node, ann.bearer.clone());
        assert_closed(buyer.send("POST", "/api/v1/seats/reserve", wanted.clone()).await);
        assert_closed(buyer.get(&order).await);
        assert_closed(
            buyer
                .send("POST", "/api/v1/signin/codes", json!({"email": ADMIN}))
                .await,
        );
        assert_eq!(call(node, &Request::get("/")).await.0, 503);
        assert_eq!(call(node, &Request::get("/gate")).await.0, 200);
    }
    assert!(operate(admin, "cluster status").await.contains("is closed"));

    let (status, session) = anyone.use_link(&printed).await;
    assert_eq!((status, &session["email"]), (201, &json!(ADMIN)));
    assert_eq!(anyone.use_link(&printed).await.1["error"], "CODE_EXPIRED");
    let olga = Client::of_session(http, &session);
    assert_eq!(olga.get(&order).await.1["status"], "paid");
    assert_closed(olga.send("POST", &format!("{order}/refund"), json!({})).await);
    let scan = json!({"scan_id": uuid::Uuid::max(), "code": code, "at": time});
    let scans = json!({"event_id": event, "door": "North", "scans": [scan]});
    let scanned = olga.change("POST", "/api/v1/gate/scans", scans).await;
    assert_eq!(scanned["results"][0]["result"], "admitted");
    let print_link = ["backup", "sign-in-link", ADMIN, "--config", text(&file)];
    assert_eq!(anyone.use_link(&succeed(&print_link).await).await.0, 201);
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert_eq!(calls.load(Ordering::Relaxed), 0, "the scan is not reported");

    operate(admin, "backup reconcile --apply").await;
    assert!(rotated.is_string());
    assert_eq!(olga.get(&secret).await.1["key"], rotated);
    assert_eq!(olga.get(&recipients).await.1["emails"], agents["emails"]);
    for (session, status) in [(signed_out, 401), (signed_in, 200)] {
        let renewal = json!({"renewal_token": session["renewal_token"]});
        let renewed = anyone.send("POST", "/api/v1/sessions/renewals", renewal);
        assert_eq!(renewed.await.0, status);
    }
    let unused = succeed(&print_link).await;
    assert_eq!(anyone.use_link(&unused).await.1["error"], "CODE_EXPIRED");
    let was_called = || calls.load(Ordering::Relaxed) > 0;
    eventually(async || was_called().then_some(()).ok_or("no webhook".to_owned())).await;
    TestBuyer::new(front.http, &ann.bearer).buy(event, best(1)).await;
    drop(front);
    new.stop().await;
}
