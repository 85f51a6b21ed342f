//! Goal: a rehearsal sells out a copy of a tour, nothing of it reaches the real shop or its services, and it leaves
//! nothing behind.
//!
//! Method: one real shop with Stripe's stand-in, a mail server and a webhook. Its tour is rehearsed three times: to the
//! end, until Ctrl-C, and until a real buyer joins a queue.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use http_client::{Connection, Request};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use workload::bench::rehearsal::MailServer;
use workload::client::open_event::{create, rfc3339};
use workload::client::{Buyer, now_ms};

use crate::stripe::{start_stripe, stripe_configs};
use crate::support::in_process::TestCluster;
use crate::support::{USHER, call, eventually};

const DAY_MS: i64 = 86_400_000;
const PHASE_CODE: &str = "PLANTEDCODE";
const KEYS: &str = "/.well-known/usher-ticket-keys.json";

struct Operator<'a> {
    admin: SocketAddr,
    temporary: &'a Path,
}

impl Operator<'_> {
    fn start(&self, arguments: &str) -> Child {
        let mut usher = Command::new(USHER);
        usher.args(["rehearse", "--hurry", "--admin", &self.admin.to_string()]);
        usher.args(arguments.split(' ')).env("TMPDIR", self.temporary);
        usher.stdout(Stdio::piped()).stderr(Stdio::piped());
        usher.kill_on_drop(true).spawn().expect("it starts")
    }

    /// Starts a rehearsal that stays in its lobby. Returns the address of the copy, and the path of the link for
    /// phones.
    async fn start_waiting(&self) -> (Child, SocketAddr, String) {
        let mut child = self.start("the-tour --people 5 --lobby 3600 --phone=127.0.0.1");
        let mut lines = BufReader::new(child.stdout.as_mut().expect("a pipe")).lines();
        let link = loop {
            let line = lines.next_line().await.expect("text").expect("a link");
            if let Some(link) = line.strip_prefix("Phones") {
                break link.trim().trim_start_matches("http://").to_owned();
            }
        };
        let (address, path) = link.split_at(link.find('/').expect("a path"));
        (child, address.parse().expect("an address"), path.to_owned())
    }

    async fn expect(&self, child: Child, code: i32, texts: &[&str]) -> String {
        let output = child.wait_with_output().await.expect("it ends");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert_eq!(output.status.code(), Some(code), "{text}");
        assert!(texts.iter().all(|it| text.contains(it)), "{texts:?}: {text}");
        let files = Vec::from_iter(self.temporary.read_dir().expect("a directory"));
        assert!(files.is_empty(), "{files:?}");
        let processes = std::fs::read_dir("/proc").expect("Linux").flatten();
        let commands = processes.filter_map(|it| std::fs::read_to_string(it.path().join("cmdline")).ok());
        let mut commands = commands.filter(|it| it.contains(self.temporary.to_str().expect("UTF-8")));
        assert_eq!(commands.next(), None);
        text
    }

    /// The last entry of each log, once the shop's own work has ended.
    async fn log_ends(&self) -> Vec<Value> {
        let read = async || {
            let (_, status) = call(self.admin, &Request::get("/admin/status")).await;
            let groups = status["groups"].as_array().expect("groups").iter();
            Vec::from_iter(groups.map(|it| it["last_log"].clone()))
        };
        eventually(async || {
            let before = read().await;
            tokio::time::sleep(Duration::from_secs(2)).await;
            (read().await == before)
                .then_some(before)
                .ok_or_else(|| "the log grows".to_owned())
        })
        .await
    }
}

/// Status, cookies and body.
async fn open(address: SocketAddr, path: &str, cookies: &str) -> (u16, String, String) {
    let (mut connection, headers) = (Connection::new(address), format!("Cookie: {cookies}\r\n"));
    let request = Request::get(path).with_headers(&headers);
    let reply = connection.call(&request, Duration::from_secs(60)).await;
    let reply = reply.expect("an answer");
    let head = String::from_utf8_lossy(reply.head);
    let set = head
        .lines()
        .filter_map(|it| it.strip_prefix("set-cookie: ")?.split(';').next());
    let body = String::from_utf8_lossy(reply.body).into_owned();
    (reply.status, Vec::from_iter(set).join("; "), body)
}

fn night(opens_in_ms: i64, section: &Value) -> Value {
    json!({
        "name": "The Tour", "venue": "Barn", "currency": "EUR", "opens_at": rfc3339(now_ms() + opens_in_ms), "max_per_order": 4,
        "max_per_buyer": 4, "queue": {"admit_per_minute": 200, "verify_at_turn": true}, "sections": [section],
        "about": {"starts_at": rfc3339(now_ms() + 90 * DAY_MS), "time_zone": "Europe/Berlin"},
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rehearsal_sells_out_a_copy_and_only_reads_the_real_shop() {
    let [dir, temporary] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let stripe = start_stripe(&Arc::default()).await;
    let mail = MailServer::start().await.expect("a port");
    let receiver = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let mut configs = stripe_configs(dir.path(), 1, &stripe);
    let smtp = json!({"smtp": format!("smtp://{}", mail.address), "from": "Shop <shop@example.org>"});
    configs[0].mail = serde_json::from_value(smtp).expect("settings");
    let webhooks = json!({"send": true, "allow": ["127.0.0.0/8"], "allow_http": true});
    configs[0].webhooks = serde_json::from_value(webhooks).expect("settings");
    configs[0].raft.check_every_s = 0;
    let shop = TestCluster::start_new(configs).await;
    let (http, admin) = (shop.http_addresses(), shop.admin_addresses()[0]);

    let mut first = night(
        9 * DAY_MS,
        &json!({"name": "Stalls", "rows": 2, "seats_per_row": 4, "price": 3_000}),
    );
    first["slug"] = "the-tour".into();
    let first = create(&http, &first).await.expect("an event");
    let standing = json!({"name": "Floor", "capacity": 8, "price": 2_000});
    let mut second = night(9 * DAY_MS, &standing);
    second["night_of"] = first.id.clone().into();
    let second = create(&http, &second).await.expect("an event");
    let presale = json!({
        "name": "Presale", "opens_at": rfc3339(now_ms() + DAY_MS), "ends_at": rfc3339(now_ms() + 2 * DAY_MS), "share_percent": 50,
        "admit_per_minute": 200, "access": "shared_code", "code": PHASE_CODE,
    });
    let webhook = json!({"url": format!("http://{}/", receiver.local_addr().expect("an address"))});
    let phases = format!("/api/v1/events/{}/phases", first.id);
    for (path, body) in [(&*phases, presale), ("/api/v1/organizer/webhooks", webhook)] {
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes()).with_headers(&first.organizer_header);
        let (status, answer) = call(http[0], &request).await;
        assert_eq!(status, 201, "{answer}");
    }
    let (_, original) = call(admin, &Request::get("/admin/events/the-tour/original")).await;
    assert_eq!(original["phases"][0]["access"], "shared_code");
    assert!(!original.to_string().contains(PHASE_CODE));

    let temporary = temporary.path();
    let operator = Operator { admin, temporary };
    let log_ends = operator.log_ends().await;
    // The shop has checked its keys at its start.
    assert!(!std::mem::take(&mut stripe.account().calls).is_empty());
    let unknown = operator.start("no/such --people 5");
    operator.expect(unknown, 2, &["has no event or tour"]).await;
    let nobody = operator.start("the-tour --people 0");
    operator.expect(nobody, 2, &["must be at least 1"]).await;
    // A rehearsal that was killed has left its directory.
    let abandoned = temporary.join("usher-rehearsal-killed");
    std::fs::create_dir(&abandoned).expect("a directory");
    std::fs::write(abandoned.join("rehearsal.lock"), "").expect("a file");
    let too_many = operator.start("the-tour --people 4000000000");
    operator.expect(too_many, 2, &["MiB of memory"]).await;

    let whole = operator.start("the-tour --people 24 --lobby 0");
    let expected = [
        "Presale           sold out after",
        "General sale      sold out after",
        "16 of 16 sold",
        "0 people gave up, 0 buyers got no email",
        "Alerts            none",
        "usher verify      passed",
        "on 1 node;",
        &format!("/organizer/events/{}/ready?people=24", first.id),
    ];
    operator.expect(whole, 0, &expected).await;

    let (waiting, copy, link) = operator.start_waiting().await;
    let unnamed = tokio::net::TcpStream::connect(("127.0.0.2", copy.port())).await;
    assert!(unnamed.is_err(), "it listens at every address");
    assert_eq!(open(copy, "/", "").await.0, 403);
    assert_eq!(open(copy, &format!("{link}0"), "").await.0, 403);
    let (_, cookies, _) = open(copy, &link, "").await;
    for path in ["/e/the-tour", "/organizer"] {
        let (status, _, page) = open(copy, path, &cookies).await;
        assert!(
            status == 200 && page.contains("The Tour") && page.contains("<p>Rehearsal"),
            "{status} {page}"
        );
    }
    let poster = |id: &str| format!("/poster/{id}.svg");
    let (_, _, real) = open(http[0], &poster(&first.id), "").await;
    assert_eq!(open(copy, &poster(&first.id), &cookies).await.2, real);
    assert_eq!(open(copy, &poster(&second.id), &cookies).await.0 / 100, 3);
    // The pages state the end of the lobby as the opening.
    let (_, _, events) = open(copy, "/api/v1/events", &cookies).await;
    let events: Value = serde_json::from_str(&events).expect("JSON");
    let id = events["events"][0]["event_id"].as_str().expect("an id");
    eventually(async || {
        let (_, _, tour) = open(copy, &format!("/api/v1/events/{id}/tour"), &cookies).await;
        let tour: Value = serde_json::from_str(&tour).expect("JSON");
        let opens_at = tour["phases"][0]["opens_at"].as_str().expect("a time");
        let [early, late] = [1_800_000, 3_602_000].map(|ms| rfc3339(now_ms() + ms));
        let is_true = (early.as_str()..late.as_str()).contains(&opens_at);
        is_true.then_some(()).ok_or_else(|| opens_at.to_owned())
    })
    .await;
    let (_, _, live) = open(copy, &format!("/organizer/events/{id}/tour"), &cookies).await;
    assert!(live.contains("If the rehearsal has ended"), "{live}");
    assert_eq!(open(copy, "/dev/mails", &cookies).await.0, 403);
    // Doors accept only codes that a key of their own shop has signed.
    let (status, _, keys) = open(copy, KEYS, &cookies).await;
    assert!(status == 200 && keys != open(http[0], KEYS, "").await.2, "{keys}");
    let pid = waiting.id().and_then(|id| Pid::from_raw(id.cast_signed()));
    kill_process(pid.expect("it runs"), Signal::INT).expect("a signal");
    operator.expect(waiting, 1, &["its copy is deleted"]).await;

    assert_eq!(operator.log_ends().await, log_ends);
    assert_eq!(stripe.account().calls.len(), 0);
    let emails = {
        let mailboxes = mail.mailboxes();
        mailboxes.codes + mailboxes.tickets
    };
    assert_eq!(emails, 0);
    receiver.set_nonblocking(true).expect("a socket");
    assert!(receiver.accept().is_err(), "the webhook was called");

    let soon = create(&http, &night(600_000, &standing)).await.expect("an event");
    let (waiting, ..) = operator.start_waiting().await;
    let mut buyer = Buyer::sign_in(&http, "ann", &soon.id).await.expect("a token");
    let join = format!("/api/v1/queue/join?event_id={}", soon.id);
    assert_eq!(buyer.post(&join, &json!({})).await.status, 200);
    operator
        .expect(waiting, 1, &["real buyers come first", "was stopped"])
        .await;
    let refused = operator.start("the-tour --people 5");
    let text = operator.expect(refused, 1, &["real buyers come first"]).await;
    assert!(!text.contains("The copy is ready"), "{text}");

    let path = format!("/api/v1/events/{}/sale", second.id);
    let cancel = Request {
        method: "PATCH",
        ..Request::post(&path, br#"{"action": "cancel"}"#).with_headers(&first.organizer_header)
    };
    let (status, answer) = call(http[0], &cancel).await;
    assert_eq!(status, 200, "{answer}");
    let (_, remaining) = call(admin, &Request::get("/admin/events/the-tour/original")).await;
    let nights = [original, remaining].map(|it| it["nights"].as_array().map(Vec::len));
    assert_eq!(nights, [Some(2), Some(1)]);
    shop.stop().await;
}
