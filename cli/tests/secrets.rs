//! Goal: logs and output for operators have no secrets, every route of the admin listener checks the caller's
//! role, and every change is recorded with its author.
//!
//! Method: a real node with node secrets.

use crate::support;

use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use http_client::{Pool, Request, bearer};
use serde_json::{Value, json};
use server::admin::{KeyView, Permission, token};
use support::{USHER, succeed, usher};
use workload::local_cluster::{Cluster, Plan};

const TIMEOUT: Duration = Duration::from_secs(60);
const SECRET: &str = "5ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e7aaaa";
const WEBHOOK_SECRET: &str = "whsec_that_must_stay_private";

/// Adds all files below a directory to `found`.
fn files(dir: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files(&path, found);
        } else {
            found.push(path);
        }
    }
}

/// A cluster of one node with the secrets above.
struct TestNode {
    root: tempfile::TempDir,
    cluster: Cluster,
    config: String,
}

impl TestNode {
    async fn start() -> Self {
        Self::start_with(true).await
    }

    async fn start_with(is_dev: bool) -> Self {
        let root = tempfile::tempdir().unwrap();
        let plan = Plan::new(1, 1, root.path());
        let mut cluster = Cluster::prepare(&plan, USHER.into()).unwrap();
        cluster.write_configs().unwrap();
        let config = root.path().join("node-1.toml");
        let text = std::fs::read_to_string(&config).unwrap();
        let mut file: toml::Table = toml::from_str(&text).unwrap();
        file.insert("secret".to_owned(), SECRET.into());
        file.insert("dev".to_owned(), is_dev.into());
        file.insert("beacon_urls".to_owned(), toml::Value::Array(Vec::new()));
        let payments = file["payments"].as_table_mut().unwrap();
        payments.insert("webhook_secret".to_owned(), WEBHOOK_SECRET.into());
        std::fs::write(&config, toml::to_string(&file).unwrap()).unwrap();
        cluster.start_node(0).unwrap();
        cluster.await_probe(0, "/livez", "alive", TIMEOUT).await.unwrap();
        let config = config.display().to_string();
        let mut node = Self { root, cluster, config };
        succeed(&["init", "--admin", &node.admin()]).await;
        node.cluster.await_all_ready(TIMEOUT).await.unwrap();
        node
    }

    fn process(&self) -> &workload::local_cluster::Node {
        self.cluster.members().next().unwrap()
    }

    fn admin(&self) -> String {
        self.process().admin.to_string()
    }

    /// Creates an API key. Returns the output of `usher key create --json`.
    async fn create_key(&self, role: &str, name: &str) -> Value {
        let to = self.admin();
        let args = ["key", "create", "--role", role, "--name", name, "--expires", "30d"];
        let args = [&args[..], &["--json", "--admin", &to]].concat();
        serde_json::from_str(&succeed(&args).await).unwrap()
    }
}

/// The key that a program sends.
fn text_of(key: &Value) -> String {
    key["key"].as_str().unwrap().to_owned()
}

/// Sends a request to every route with a key of every role, with an invalid key, and without any. Commands find the
/// node's token.
#[tokio::test]
async fn every_route_of_the_admin_listener_requires_the_role_in_the_route_table() {
    let node = TestNode::start_with(false).await;
    let pool = Pool::new(node.process().admin, 1);
    let roles = [
        ("operator", Some(Permission::Write)),
        ("read-only", Some(Permission::Read)),
        ("gate", None),
        ("organizer", None),
    ];
    let mut keys = Vec::new();
    for (role, permitted) in roles {
        let key = text_of(&node.create_key(role, role).await);
        keys.push((role, permitted, key));
    }
    let invalid = bearer(&keys[0].2.replace("usher_", "usher_f"));
    let wrong_token = bearer(&format!("{}@{}", "0".repeat(32), node.admin()));
    let table = server::admin::table();
    assert!(table.len() >= 20, "{}", table.len());
    for (method, path, least) in &table {
        let path = path.replace("{node}", "99").replace("{id}", "0000000000000000");
        // Without the parameter the response does not end.
        let path = match path.as_str() {
            "/admin/live" => "/admin/live?pictures=0".to_owned(),
            _ => path,
        };
        for (role, permitted, key) in &keys {
            let headers = bearer(key);
            let request = Request {
                method: method.as_str(),
                path: &path,
                headers: &headers,
                body: if *method == "GET" { b"" } else { b"{}" },
            };
            let answer = pool.call(&request, TIMEOUT).await.unwrap();
            let body = String::from_utf8_lossy(&answer.body).into_owned();
            let refused = answer.status == 403 && body.contains("ROLE_MISSING");
            let line = format!("{method} {path} as {role}: {} {body}", answer.status);
            assert_eq!(!refused, *permitted >= Some(*least), "{line}");
            assert_ne!(answer.status, 405, "{line}");
        }
        let request = Request {
            method: method.as_str(),
            path: &path,
            headers: &invalid,
            body: b"",
        };
        let answer = pool.call(&request, TIMEOUT).await.unwrap();
        // Status 429 after too many invalid keys in a second.
        assert!(matches!(answer.status, 401 | 429), "{path}: {}", answer.status);
        for headers in ["", wrong_token.as_str()] {
            let answer = pool.call(&Request { headers, ..request }, TIMEOUT).await;
            let is_refused = answer.unwrap().status == 401;
            assert_eq!(is_refused, path.starts_with("/admin/"), "{method} {path}");
        }
    }
    let metrics = pool.call(&Request::get("/metrics"), TIMEOUT).await;
    assert_eq!(metrics.unwrap().status, 200);

    let (file, admin) = (node.process().dir.join("operator-token"), node.process().admin);
    assert_eq!(file.metadata().unwrap().mode() & 0o777, 0o600);
    assert!(token::read(&file, admin).is_ok());
    let of_other_listener = token::read(&file, node.process().http);
    assert!(of_other_listener.is_err());
    succeed(&["verify", &node.admin()]).await;
}

#[tokio::test]
async fn logs_and_output_for_operators_have_no_secrets() {
    let mut node = TestNode::start().await;
    let to = node.admin();
    let config = node.config.clone();

    let mut outputs = vec![
        succeed(&["config", "print", &config]).await,
        succeed(&["config", "check", &config]).await,
    ];
    assert!(outputs[0].contains("secret = \"<redacted>\""), "{}", outputs[0]);

    let organizer = node.create_key("organizer", "Box office").await;
    let reader = node.create_key("read-only", "Dashboard").await;
    let api = Pool::new(node.process().http, 1);
    let event = json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2027-06-01T10:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 12, "queue": null,
        "sections": [{"name": "Floor", "capacity": 100, "price": 3000}],
    })
    .to_string();
    let create_event = async |key: &str| {
        let headers = bearer(key);
        let request = Request::post("/api/v1/events", event.as_bytes()).with_headers(&headers);
        api.call(&request, TIMEOUT).await.unwrap().status
    };
    assert_eq!(create_event(&text_of(&organizer)).await, 201);
    assert_eq!(create_event(&text_of(&reader)).await, 403);
    let wrong = text_of(&organizer).replace("usher_", "usher_ab");
    assert_eq!(create_event(&wrong).await, 401);

    // A read-only key also limits what its owner can do at the admin listener.
    let file = node.root.path().join("reader.key");
    std::fs::write(&file, text_of(&reader)).unwrap();
    let reader_file = file.display().to_string();
    let id = organizer["id"].as_str().unwrap().to_owned();
    let as_reader = ["--api-key-file", &reader_file, "--admin", &to];
    succeed(&[&["key", "list"][..], &as_reader].concat()).await;
    let (code, text) = usher(&[&["key", "revoke", &id][..], &as_reader].concat()).await;
    assert!(code != 0 && text.contains("ROLE_MISSING"), "{code} {text}");
    assert_eq!(create_event(&text_of(&organizer)).await, 201);

    succeed(&["key", "revoke", &id, "--admin", &to]).await;
    assert_eq!(create_event(&text_of(&organizer)).await, 401);
    let list = succeed(&["key", "list", "--admin", &to]).await;
    assert!(list.contains("revoked") && list.contains("Dashboard"), "{list}");

    let log = succeed(&["audit-log", "--json", "--since", "1h", "--admin", &to]).await;
    let lines = log.lines().map(|line| serde_json::from_str(line).unwrap());
    let records: Vec<Value> = lines.collect();
    let actions: Vec<_> = records
        .iter()
        .map(|record| record["action"].as_str().unwrap())
        .collect();
    let expected = [
        "cluster.init",
        "key.create",
        "key.create",
        "event.create",
        "event.create",
        "key.revoke",
    ];
    assert_eq!(actions, expected);
    assert_eq!(
        (&records[3]["by"], &records[3]["name"]),
        (&json!("key"), &json!("Box office"))
    );
    assert_eq!(records[5]["by"], "unproven");
    let table = succeed(&["audit-log", "--admin", &to]).await;
    assert!(table.contains("by key Box office (organizer)"), "{table}");

    // The name stays taken, and only a declared successor gets its events.
    let create = async |more: &[&str]| usher(&[&["key", "create", "--json", "--admin", &to][..], more].concat()).await;
    for role in ["organizer", "operator"] {
        let (code, text) = create(&["--role", role, "--name", "Box office"]).await;
        let remedy = format!("--replaces {id}");
        assert!(code != 0 && text.contains(&remedy), "{text}");
    }
    let (code, text) = create(&["--replaces", &id, "--role", "operator"]).await;
    assert!(code != 0 && text.contains("the same role"), "{text}");
    let successor = succeed(&["key", "create", "--json", "--replaces", &id, "--admin", &to]).await;
    let successor: Value = serde_json::from_str(&successor).unwrap();
    let headers = bearer(&text_of(&successor));
    let own = Request::get("/api/v1/organizer/events").with_headers(&headers);
    let (_, own) = support::call(node.process().http, &own).await;
    assert_eq!(own["events"][0]["name"], "Gala", "{own}");
    let (code, text) = create(&["--replaces", &id]).await;
    let remedy = format!("--replaces {}", successor["id"].as_str().unwrap());
    assert!(code != 0 && text.contains(&remedy), "{text}");
    let gala = own["events"][0]["event_id"].as_str().unwrap();
    rotate_and_revoke(&node, &successor, gala).await;

    outputs.extend([list, log, succeed(&["config", "defaults"]).await]);
    node.cluster.kill_node(0);
    let mut logs = Vec::new();
    files(node.root.path(), &mut logs);
    logs.retain(|path| path.extension().is_some_and(|extension| extension == "log"));
    assert!(!logs.is_empty());
    for log in logs {
        outputs.push(String::from_utf8_lossy(&std::fs::read(log).unwrap()).into_owned());
    }
    let secret = |key: &Value| text_of(key).rsplit('_').next().unwrap().to_owned();
    for secret in [SECRET, WEBHOOK_SECRET, &secret(&organizer), &secret(&reader)] {
        assert!(!outputs.iter().any(|text| text.contains(secret)), "{secret} was found");
    }
}

/// Rotates an organizer's key that lasts 30 days, and then revokes the last key of its house.
async fn rotate_and_revoke(node: &TestNode, old: &Value, event: &str) {
    let to = node.admin();
    let key = async |words: &[&str]| succeed(&[&["key"][..], words, &["--admin", &to]].concat()).await;
    let create = async |words: &[&str]| {
        let created = key(&[&["create", "--json"][..], words].concat()).await;
        let created: Value = serde_json::from_str(&created).unwrap();
        created["id"].as_str().unwrap().to_owned()
    };
    let listed = async |id: &str| {
        let keys: Vec<KeyView> = serde_json::from_str(&key(&["list", "--json"]).await).unwrap();
        keys.into_iter().find(|it| it.id == id).unwrap()
    };
    let headers = bearer(&text_of(old));
    let send = async |method: &str, path: &str, body: Value| {
        let body = body.to_string();
        let request = Request {
            method,
            path,
            headers: &headers,
            body: body.as_bytes(),
        };
        let (status, answer) = support::call(node.process().http, &request).await;
        assert!((200..300).contains(&status), "{path}: {answer}");
        answer
    };
    send(
        "PATCH",
        "/api/v1/house",
        json!({"revision": 0, "face": {"name": "Opera"}}),
    )
    .await;
    let invitation = json!({"email": "eve@example.org", "role": "everything"});
    send("POST", "/api/v1/house/members", invitation).await;
    // Like a scanner from below cluster version 8, it names no member and no key.
    let earlier = [
        "--role",
        "gate",
        "--name",
        "North",
        "--event",
        event,
        "--expires",
        "12h",
    ];
    let earlier = create(&earlier).await;

    let old = old["id"].as_str().unwrap();
    let new = listed(&create(&["--replaces", old]).await).await;
    let time = |text: &str| catalogue::text::parse_time(text).unwrap();
    let lifetime_ms = time(new.expires_at.as_deref().unwrap()).since_ms(time(&new.created_at));
    assert_eq!(lifetime_ms, 30 * 86_400_000);

    let setups = format!("/api/v1/events/{event}/gate/setups");
    let setup = send("POST", &setups, json!({"door": "South"})).await;
    let phone = json!({"setup_code": setup["setup_code"], "device": "7a".repeat(32)});
    let phone = send("POST", "/api/v1/gate/devices", phone).await;
    let late = phone["token"].as_str().unwrap().split('_').nth(1).unwrap();
    let said = key(&["revoke", old]).await;
    for expected in [
        format!("ended: scanner {late} \"South\""),
        format!("stays: scanner {earlier} \"North\""),
        "\"eve@example.org\" (everything)".to_owned(),
    ] {
        assert!(said.contains(&expected), "{expected}: {said}");
    }
    assert_eq!(said.matches("stays: member").count(), 1, "{said}");
    assert_eq!(listed(&earlier).await.state, "good");

    let said = key(&["revoke", &new.id]).await;
    assert!(said.contains(&format!("ended: scanner {earlier}")), "{said}");
    assert_eq!(listed(&earlier).await.state, "revoked");
}

/// Personal data is encrypted before it is replicated, so not even the data directory contains it in readable form.
#[tokio::test]
async fn addresses_names_codes_and_tokens_are_in_no_log_metric_or_file() {
    const EMAIL: &str = "canary.person@example.org";
    const NAME: &str = "Canary Surname";
    let mut node = TestNode::start().await;
    let (to, api) = (node.admin(), Pool::new(node.process().http, 1));
    let send = async |method: &str, path: &str, token: &str, body: Value| {
        let (headers, body) = (bearer(token), body.to_string());
        let headers = if token.is_empty() { "" } else { &headers };
        let request = Request {
            method,
            path,
            headers,
            body: body.as_bytes(),
        };
        let answer = api.call(&request, TIMEOUT).await.unwrap();
        assert!(answer.status < 300, "{path}: {}", String::from_utf8_lossy(&answer.body));
        answer.json::<Value>().unwrap_or_default()
    };
    let requested = send("POST", "/api/v1/signin/codes", "", json!({"email": EMAIL})).await;
    let mails = send("GET", "/dev/mails", "", Value::Null).await;
    let subject = mails["mails"][0]["subject"].as_str().unwrap().to_owned();
    let entered = json!({"sign_in_id": requested["sign_in_id"], "code": subject[..6]});
    let session = send("POST", "/api/v1/signin/sessions", "", entered).await;
    let text = |member: &str| session[member].as_str().unwrap().to_owned();
    let (token, renewal) = (text("token"), text("renewal_token"));
    send("PATCH", "/api/v1/me", &token, json!({"name": NAME})).await;
    succeed(&["staff", "add", EMAIL, "--role", "organizer", "--admin", &to]).await;
    let staff = succeed(&["staff", "list", "--admin", &to]).await;
    assert!(staff.contains(EMAIL) && staff.contains(NAME), "{staff}");

    let bundle = node.root.path().join("bundle.tar.gz").display().to_string();
    let mut outputs = vec![
        succeed(&["audit-log", "--json", "--admin", &to]).await.into_bytes(),
        succeed(&["debug", "bundle", "--admin", &to, "--out", &bundle])
            .await
            .into_bytes(),
    ];
    let metrics = Pool::new(node.process().admin, 1);
    let metrics = metrics.call(&Request::get("/metrics"), TIMEOUT).await.unwrap();
    outputs.push(metrics.body);
    node.cluster.kill_node(0);
    let mut paths = Vec::new();
    files(node.root.path(), &mut paths);
    outputs.extend(paths.iter().map(|path| std::fs::read(path).unwrap()));
    let bundle = std::fs::File::open(bundle).unwrap();
    let mut unpacked = Vec::new();
    std::io::Read::read_to_end(&mut flate2::read::GzDecoder::new(bundle), &mut unpacked).unwrap();
    outputs.push(unpacked);
    for canary in [EMAIL, "canary.person", NAME, &subject, &token, &renewal] {
        let found = outputs.iter().any(|text| {
            let mut windows = text.windows(canary.len());
            windows.any(|part| part == canary.as_bytes())
        });
        assert!(!found, "{canary} was found");
    }
}
