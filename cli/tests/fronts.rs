//! Goal: buyers cannot tell a front from a core node, and a front answers the busy routes without one.
//!
//! Method: real processes. The nodes' own request counters show who has answered.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::calls;
use api_types::events::CreateRequest;
use api_types::queue::JoinQuery;
use http_client::{Connection, FORM, Request, bearer};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use workload::client::requests::TicketLimits;
use workload::client::{Buyer, ClusterClient, open_event, requests};
use workload::local_cluster::{Cluster, Plan};

use crate::support::front_process::FrontProcess;
use crate::support::purchases::TestBuyer;
use crate::support::{USHER, call, eventually, metrics, succeed, usher};

const TIMEOUT: Duration = Duration::from_secs(60);
/// Settings whose files a front does not have.
const SECRETS_OF_CORE_NODES: &str = "
    payments = { gateway = 'stripe', secret_key_file = 'absent' }
    mail = { smtp = 'smtps://user@localhost', from = 'a@example.org', password_file = 'absent' }
    apple_wallet = { certificate = 'absent', key = 'absent', issuer = 'absent', push = true }
    google_wallet = { issuer_id = '1', key_file = 'absent' }
    backup = { to = 'absent', key_file = 'absent' }";

/// Status and body.
async fn get(node: SocketAddr, path: &str) -> (u16, String) {
    let mut connection = Connection::new(node);
    let reply = connection.call(&Request::get(path), TIMEOUT).await.unwrap();
    (reply.status, String::from_utf8_lossy(reply.body).into())
}

/// The same without what depends on the moment of the answer, or on the node's address.
async fn lasting_answer(node: SocketAddr, path: &str) -> (u16, String) {
    let (status, body) = get(node, path).await;
    let Ok(serde_json::Value::Object(mut fields)) = serde_json::from_str(&body) else {
        let lines = body.lines().filter(|line| !line.starts_with("<body data-now"));
        let page = lines.collect::<String>().replace(&node.to_string(), "");
        return (status, page);
    };
    fields.retain(|name, _| !["as_of", "age_ms", "now", "instance"].contains(&name.as_str()));
    (status, serde_json::Value::from(fields).to_string())
}

/// Returns the result of `work`, and the number of requests that the front has forwarded meanwhile.
async fn with_forwarded<T>(front: &FrontProcess, work: impl Future<Output = T>) -> (T, f64) {
    let total = async || {
        let metrics = metrics(front.admin).await;
        metrics.sum("usher_front_forwarded_total", &[])
    };
    let before = total().await;
    (work.await, total().await - before)
}

/// Joins the waiting room, and reserves a seat as soon as the buyer is admitted. Returns the order's id.
async fn wait_and_reserve(buyer: &mut Buyer, node: SocketAddr, seat: &str) -> String {
    let event_id = buyer.event.clone();
    let join = calls::queue_join().query(&JoinQuery { event_id, code: None });
    let joined = eventually(async || {
        let answer = buyer.call(&join).await;
        answer.of(&join).ok_or(answer.json().to_string())
    });
    let token = joined.await.queue_token;
    let mut waiting = Buyer::new(node, bearer(&token), &buyer.event);
    eventually(async || {
        let status = waiting.call(&calls::queue_status()).await.json();
        let is_admitted = status["status"] == "admitted";
        is_admitted.then_some(()).ok_or(status.to_string())
    })
    .await;
    let wanted = json!({"seat_ids": [seat], "queue_token": token});
    TestBuyer::new(node, &buyer.headers).reserve(&buyer.event, wanted).await
}

/// A front accepts a session that has just begun at a core node, and refuses it by itself after it has ended there.
async fn check_sign_out(front: &FrontProcess, core: SocketAddr, event: &str) {
    let post = async |path: &str, body: serde_json::Value| {
        let body = body.to_string();
        call(core, &Request::post(path, body.as_bytes())).await.1
    };
    let asked = post("/api/v1/signin/codes", json!({"email": "dora@example.org"})).await;
    let code = eventually(async || {
        let (_, list) = call(core, &Request::get("/dev/mails")).await;
        // Until this node has applied the request, the newest code is that of an earlier visitor.
        let own = Some(&list["mails"][0]).filter(|mail| mail["to"] == "dora@example.org");
        let subject = own.and_then(|mail| mail["subject"].as_str());
        let subject = subject.unwrap_or_default();
        let code = subject.split_once(' ').map(|(code, _)| code.to_owned());
        code.ok_or(list.to_string())
    });
    let entered = json!({"sign_in_id": asked["sign_in_id"], "code": code.await});
    let session = post("/api/v1/signin/sessions", entered).await;
    let headers = bearer(session["token"].as_str().unwrap());
    let path = format!("/api/v1/queue/join?event_id={event}");
    let join = Request::post(&path, b"").with_headers(&headers);
    let (_, joined) = call(front.http, &join).await;
    assert!(joined["queue_token"].is_string(), "{joined}");

    let sign_out = Request {
        method: "DELETE",
        ..Request::get("/api/v1/me/session").with_headers(&headers)
    };
    assert_eq!(call(core, &sign_out).await.0, 204);
    eventually(async || {
        let ((status, _), count) = with_forwarded(front, call(front.http, &join)).await;
        let is_refused = status == 401 && count == 0.0;
        is_refused.then_some(()).ok_or(format!("status {status}"))
    })
    .await;
}

/// Creates an event in a hall, with a picture and a waiting room that admits no one.
async fn event_in_hall(core: SocketAddr, other: &open_event::OpenedEvent) -> String {
    let plan = succeed(&["chart", "example", "theatre"]).await;
    let chart = open_event::store_chart(&[core], &plan).await.unwrap();
    // A debug build needs seconds for each copy of a large picture.
    let dot = include_bytes!("../../sim-tests/src/workload/dot.png");
    let upload = Request::post("/api/v1/pictures", dot);
    let (_, picture) = call(core, &upload.with_headers(&other.organizer_header)).await;
    let mut event = open_event::event_on_sale(
        "Play",
        "Theatre",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 4,
        },
        json!(null),
    );
    event["chart"] = chart.into();
    event["prices"] = json!({"A": 5_000, "B": 4_000, "C": 3_000, "D": 2_000, "E": 1_000});
    event["about"] = json!({"picture": picture["picture_id"].as_str().unwrap()});
    event["queue"] = json!(requests::waiting_room(0));
    open_event::create(&[core], &event).await.unwrap().id
}

/// A new visitor's way to the waiting room, with all files that the pages link. Returns the paths of these.
async fn arrive(front: SocketAddr, core: SocketAddr, event: &str, name: &str) -> Vec<String> {
    let (mut browser, mut linked) = (Connection::new(front), Vec::new());
    // The session stands for the code in the email.
    let session = open_event::token(&ClusterClient::new(&[core], 1), name, "buyer").await;
    let mut cookies = format!("usher_session={}", session.unwrap());
    let (page, queue) = (format!("/e/{event}"), format!("/e/{event}/queue"));
    let address = format!("action=address&email={name}%40example.org&key={name}");
    let steps = [
        (Request::get(&page), 200),
        (Request::get("/imprint"), 200),
        (Request::post("/signin", address.as_bytes()), 303),
        (Request::get("/resume"), 303),
        (Request::post(&queue, b"action=join"), 303),
        (Request::get(&queue), 200),
    ];
    for (request, status) in steps {
        let headers = format!("{FORM}Sec-Fetch-Site: same-origin\r\nCookie: {cookies}\r\n");
        let request = request.with_headers(&headers);
        let reply = browser.call(&request, TIMEOUT).await.unwrap();
        let html = String::from_utf8_lossy(reply.body);
        assert_eq!(reply.status, status, "{}: {html}", request.path);
        if let Some(cookie) = reply.header("set-cookie") {
            cookies = format!("{cookies}; {}", cookie.split(';').next().unwrap());
        }
        let is_file = |tag: &&str| ["link", "script", "img"].iter().any(|it| tag.starts_with(it));
        let values = html.split('<').filter(is_file).flat_map(|it| it.split('"'));
        // A `srcset` has several addresses, each followed by a space and a width.
        let words = values.flat_map(|it| it.split(' '));
        linked.extend(words.filter(|it| it.starts_with('/')).map(str::to_owned));
    }
    for path in &linked {
        assert_eq!(get(front, path).await.0, 200, "{path}");
    }
    linked
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_front_sells_like_a_core_node_and_needs_one_only_for_the_rest() {
    let dir = tempfile::tempdir().unwrap();
    let plan = Plan::new(3, 2, dir.path());
    let mut cluster = Cluster::start_program(&plan, USHER.into()).await.unwrap();
    let config = dir.path().join("node-1.toml");
    let front = FrontProcess::start(&config, SECRETS_OF_CORE_NODES);
    let stranger = FrontProcess::start(&config, &format!("secret = '{}'", "7b".repeat(32)));
    front.await_readiness(200, "").await;
    stranger.await_readiness(503, "another `secret`").await;
    drop(stranger);

    // Only the nodes with a catalogue can check an API key.
    let key = bearer(&format!("usher_{}_{}", "0".repeat(16), "0".repeat(64)));
    let with_key = Request::get("/admin/status").with_headers(&key);
    let (status, problem) = call(front.admin, &with_key).await;
    assert_eq!(problem["error"], "CORE_NODE_NEEDED", "{status}");

    let section = |name: &str| requests::seated_section(name.to_owned(), 3, 5, 1_000);
    let event = CreateRequest {
        queue: Some(requests::waiting_room(6_000)),
        spread: Some(2),
        ..requests::event(
            "Gala",
            "Hall",
            600,
            TicketLimits {
                per_order: 4,
                per_buyer: 4,
            },
            vec![section("A"), section("B")],
        )
    };
    let gala = open_event::submit(&[front.http], &event).await.unwrap();
    let event = gala.id.clone();
    let seats = format!("/api/v1/events/{event}/seats");
    let mut anna = Buyer::sign_in(&[front.http], "anna", &event).await.unwrap();
    let order = wait_and_reserve(&mut anna, front.http, "A-1-1").await;
    assert_eq!(anna.pay(&order, "pm_ok").await.json()["status"], "paid");

    // A reservation for an event without a view passes the guards of the front and of a core node.
    let elsewhere = calls::reserve(&requests::best_seats(&"7".repeat(32), 1));
    let request = Request::post(elsewhere.target(), elsewhere.body()).with_headers(&anna.headers);
    let mut connection = Connection::new(front.http);
    let reply = connection.call(&request, TIMEOUT).await.unwrap();
    let head = String::from_utf8_lossy(reply.head);
    assert_eq!(head.matches("\nratelimit:").count(), 1, "{head}");

    let core = cluster.nodes[1].http;
    let busy_paths = [
        format!("/api/v1/events/{event}"),
        calls::queue_document(&event).target().to_owned(),
        format!("{seats}?section=A"),
        format!("{seats}?section=none"),
        format!("/e/{event}"),
        format!("/poster/{event}.svg"),
        format!("/embed/e/{event}"),
        "/e/gala".to_owned(),
        "/embed/e/gala".to_owned(),
        calls::house_of_event(&event).target().to_owned(),
        calls::standby_show(&event).target().to_owned(),
        "/api/v1/events".to_owned(),
    ];
    for path in &busy_paths {
        eventually(async || {
            let (own, count) = with_forwarded(&front, lasting_answer(front.http, path)).await;
            let is_own = count == 0.0;
            let expected = lasting_answer(core, path).await;
            let difference = format!("{path}, without a core node: {is_own}\n{own:?}\n{expected:?}");
            (is_own && own == expected).then_some(()).ok_or(difference)
        })
        .await;
    }
    // The core nodes learn of this visit only from the front's report.
    let mut visits = 0;
    let source = eventually(async || {
        visits += 1;
        let source = format!("poster{visits}");
        let path = format!("/e/{event}?src={source}");
        let ((status, _), count) = with_forwarded(&front, get(front.http, &path)).await;
        let is_own = status == 200 && count == 0.0;
        is_own.then_some(source).ok_or(format!("status {status}"))
    })
    .await;
    let unknown = "/api/v1/events/0190b1a0-0000-7000-8000-000000000001";
    for path in ["/openapi.json", "/no-such-page", unknown] {
        let answers = (lasting_answer(front.http, path), lasting_answer(core, path));
        assert_eq!(answers.0.await, answers.1.await, "{path}");
    }

    // The front learns a slug from the first answer of a core node.
    let matinee = requests::event(
        "Matinee",
        "Hall",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 4,
        },
        vec![section("A")],
    );
    open_event::submit(&[core], &matinee).await.unwrap();
    eventually(async || {
        let ((status, _), count) = with_forwarded(&front, get(front.http, "/embed/e/matinee")).await;
        let is_own = status == 200 && count == 0.0;
        is_own.then_some(()).ok_or(format!("status {status}"))
    })
    .await;

    // Of an arrival, only the sign-in is forwarded. The join goes to the shard's leader.
    let (play, mut visitors) = (event_in_hall(core, &gala).await, 0);
    let linked = eventually(async || {
        visitors += 1;
        let name = format!("visitor{visitors}");
        let (linked, count) = with_forwarded(&front, arrive(front.http, core, &play, &name)).await;
        (count == 1.0).then_some(linked).ok_or(format!("{count} forwarded"))
    })
    .await;
    for start in ["/hall/", "/api/v1/charts/", "/api/v1/pictures/"] {
        let path = linked.iter().find(|it| it.starts_with(start)).expect(start);
        assert!(get(front.http, path).await == get(core, path).await, "{path}");
    }

    // A stream from the front shows a seat that was reserved at a core node.
    let mut stream = TcpStream::connect(front.http).await.unwrap();
    let query = "snapshot=true&sections=%5B%22A%22,%22B%22%5D";
    let request = format!("GET {seats}?{query} HTTP/1.1\r\nHost: x\r\nAccept: text/event-stream\r\n\r\n");
    stream.write_all(request.as_bytes()).await.unwrap();
    let mut lines = BufReader::new(stream).lines();
    let mut await_line = async |text: &str| {
        let found = async { while !lines.next_line().await.unwrap().unwrap().contains(text) {} };
        tokio::time::timeout(TIMEOUT, found).await.expect(text);
    };
    for text in ["event: snapshot", r#""name":"A""#, r#""name":"B""#] {
        await_line(text).await;
    }
    let mut ben = Buyer::sign_in(&[core], "ben", &event).await.unwrap();
    wait_and_reserve(&mut ben, core, "B-2-2").await;
    await_line(r#"["B-2-2","H"]"#).await;

    let sources = format!("/api/v1/organizer/lists/sources?events={event}");
    let sources = Request::get(&sources).with_headers(&gala.organizer_header);
    eventually(async || {
        let (_, list) = call(core, &sources).await;
        let mut lines = list["lines"].as_array().into_iter().flatten();
        let is_counted = lines.any(|line| line[0] == source && line[1] == 1);
        is_counted.then_some(()).ok_or(list.to_string())
    })
    .await;

    check_sign_out(&front, core, &event).await;

    cluster.kill_node(0);
    let mut cem = Buyer::sign_in(&[front.http], "cem", &event).await.unwrap();
    let order = wait_and_reserve(&mut cem, front.http, "B-3-3").await;
    assert_eq!(cem.pay(&order, "pm_ok").await.json()["status"], "paid");

    // Without any core node, the front says so.
    cluster.kill_nodes(&[1, 2]);
    front.await_readiness(503, "core node 2").await;
    let (status, problem) = call(front.http, &Request::get(unknown)).await;
    assert_eq!((status, problem["error"].as_str()), (503, Some("NOT_READY")));
    let mut browser = Connection::new(front.http);
    let page = Request::get("/signin").with_headers("Accept: text/html\r\n");
    let page = browser.call(&page, TIMEOUT).await.unwrap();
    assert!(page.status == 503 && page.body.starts_with(b"<!doctype html>"));
    let (status, problem) = call(front.admin, &Request::get("/admin/members")).await;
    assert_eq!(problem["error"], "CORE_NODE_NEEDED", "{status}");
}

#[tokio::test]
async fn only_a_front_accepts_an_identity_provider_without_its_secret() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("node.toml");
    let settings = "
        cluster_id = '0190b1a0-0000-7000-8000-000000000001'
        http = '127.0.0.1:8080'
        admin = '127.0.0.1:8091'
        dev = true
        public_url = 'https://tickets.example'
        peers = [{ id = 1, addr = '127.0.0.1:8090' }]
        payments = { gateway = 'sandbox', webhook_secret_file = 'absent' }
        oidc = [{ id = 'a', name = 'A', issuer = 'https://localhost', client_id = 'u', secret_file = 'absent' }]";
    let core = "node_id = 1\ndata_dir = 'data'\npeer = '127.0.0.1:8090'";
    for (role, expected) in [(core, "oidc.secret_file"), ("role = 'front'", "valid (front)")] {
        std::fs::write(&file, format!("{role}{settings}")).unwrap();
        let (_, said) = usher(&["config", "check", file.to_str().unwrap()]).await;
        assert!(said.contains(expected), "{said}");
    }
}
