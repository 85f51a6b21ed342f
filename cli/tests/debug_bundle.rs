//! Goal: a debug bundle has all documented files, lists what is missing, and has neither secrets nor data
//! about buyers.
//!
//! Method: a real node with known secrets, valid and invalid requests with API keys of every role, and a
//! buyer who reserves and pays. Then the bundle is unpacked and searched for all of these values.

use crate::support;

use std::collections::BTreeMap;
use std::io::Read;
use std::path::Path;
use std::time::Duration;

use http_client::{Pool, Request, bearer};
use serde_json::{Value, json};
use server::settings::{KEYS, Key};
use support::purchases::TestBuyer;
use support::{USHER, succeed, usher};
use workload::client::ClusterClient;
use workload::client::open_event;
use workload::local_cluster::{Cluster, Plan};

const TIMEOUT: Duration = Duration::from_secs(60);
/// The values of all secret settings.
const SECRET_SETTINGS: [(&str, &str); 2] = [
    (
        "secret",
        "5ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e75ec7e7bbbb",
    ),
    ("payments.webhook_secret", "whsec_planted_in_the_settings"),
];
/// The key of the account at the payment provider, which a file contains. The node sends it with every call.
const PROVIDER_KEY: &str = "sk_test_planted_in_a_file";
/// A password in the URL of the payment provider.
const URL_PASSWORD: &str = "planted-password";

/// The files of an archive, by name.
fn unpack(path: &Path) -> BTreeMap<String, String> {
    let packed = std::fs::File::open(path).expect("an archive");
    let mut plain = Vec::new();
    let mut reader = flate2::read::GzDecoder::new(packed);
    reader.read_to_end(&mut plain).expect("gzip");
    let (mut files, mut rest) = (BTreeMap::new(), &plain[..]);
    while rest[0] != 0 {
        let (header, behind) = rest.split_at(512);
        let name = header[..100].split(|byte| *byte == 0).next().expect("a name");
        let octal = std::str::from_utf8(&header[124..135]).expect("digits");
        let length = usize::from_str_radix(octal, 8).expect("a length");
        let text = String::from_utf8_lossy(&behind[..length]).into_owned();
        files.insert(String::from_utf8_lossy(name).into_owned(), text);
        rest = &behind[length.next_multiple_of(512)..];
    }
    files
}

/// Starts and initializes a node with all secrets above.
async fn start_node(dir: &Path) -> Cluster {
    let plan = Plan::new(1, 1, dir);
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    let config = dir.join("node-1.toml");
    let text = std::fs::read_to_string(&config).expect("a file");
    let mut file: toml::Table = toml::from_str(&text).expect("TOML");
    for (key, value) in SECRET_SETTINGS {
        match key.split_once('.') {
            None => file.insert(key.to_owned(), value.into()),
            Some((section, name)) => {
                let section = file[section].as_table_mut().expect("a section");
                section.insert(name.to_owned(), value.into())
            }
        };
    }
    let payments = file["payments"].as_table_mut().expect("a section");
    let url = payments["url"].as_str().expect("an address");
    let url = url.replacen("http://", &format!("http://anna:{URL_PASSWORD}@"), 1);
    payments.insert("url".to_owned(), url.into());
    let key_file = dir.join("provider-key");
    std::fs::write(&key_file, PROVIDER_KEY).expect("written");
    let key_file = key_file.display().to_string();
    for (name, value) in [
        ("gateway", "stripe"),
        ("secret_key_file", &key_file),
        ("publishable_key", "pk_test_1"),
    ] {
        payments.insert(name.to_owned(), value.into());
    }
    std::fs::write(&config, toml::to_string(&file).expect("TOML")).expect("written");
    cluster.start_node(0).expect("a node");
    let alive = cluster.await_probe(0, "/livez", "alive", TIMEOUT);
    alive.await.expect("alive");
    succeed(&["init", "--admin", &cluster.admin_addresses()[0].to_string()]).await;
    cluster.await_all_ready(TIMEOUT).await.expect("ready");
    cluster
}

/// A buyer joins the waiting room, reserves and tries to pay. Returns all values that are private to the
/// buyer.
async fn plant_private_values(cluster: &Cluster) -> Vec<String> {
    let apis = cluster.http_addresses();
    let event = json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 8,
        "queue": {"admit_per_minute": 600},
        "sections": [{"name": "S", "rows": 4, "seats_per_row": 10, "price": 1_000}],
    });
    let opened = open_event::create(&apis, &event).await.expect("an event");
    let subject = "planted-buyer@example.org";
    let token = open_event::token(&ClusterClient::new(&apis, 1), subject, "buyer").await;
    let token = token.expect("a token");
    let pool = Pool::new(apis[0], 1);
    let post = async |path: &str, body: Value| -> (u16, Value) {
        let headers = bearer(&token);
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes()).with_headers(&headers);
        let answer = pool.call(&request, TIMEOUT).await.expect("an answer");
        (
            answer.status,
            serde_json::from_slice(&answer.body).unwrap_or(Value::Null),
        )
    };
    let join = format!("/api/v1/queue/join?event_id={}", opened.id);
    let (status, joined) = post(&join, json!({})).await;
    assert!(status < 300, "{joined}");
    let queue_token = joined["queue_token"].as_str().expect("a token").to_owned();
    let wanted = json!({"best_available": {"count": 2}, "queue_token": queue_token});
    let buyer = TestBuyer::new(apis[0], &bearer(&token));
    let order = buyer.reserve(&opened.id, wanted).await;
    let method = "pm_planted_card_4242";
    let pay = format!("/api/v1/orders/{order}/pay");
    let (status, _) = post(&pay, json!({"payment_method": method})).await;
    assert!(status < 500 || status == 503, "{status}");
    [subject, &token, &queue_token, method].map(str::to_owned).to_vec()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_bundle_has_all_documented_files_and_no_private_values() {
    // A new secret setting has to be added above.
    let secret = KEYS.iter().filter(|key| key.is_secret()).map(Key::path);
    assert!(secret.eq(SECRET_SETTINGS.map(|(key, _)| key)));
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = start_node(dir.path()).await;
    let to = cluster.admin_addresses()[0].to_string();

    let mut hidden: Vec<String> = SECRET_SETTINGS.map(|(_, value)| value.to_owned()).to_vec();
    hidden.extend([URL_PASSWORD, PROVIDER_KEY].map(str::to_owned));
    let api = Pool::new(cluster.http_addresses()[0], 1);
    let admin = Pool::new(cluster.admin_addresses()[0], 1);
    for role in ["organizer", "operator", "gate", "read-only"] {
        let made = succeed(&[
            "key", "create", "--role", role, "--name", role, "--json", "--admin", &to,
        ])
        .await;
        let made: Value = serde_json::from_str(&made).expect("JSON");
        let key = made["key"].as_str().expect("a key").to_owned();
        // Valid and invalid keys, on permitted and forbidden paths, and as part of a path.
        let wrong = key.replace("usher_", "usher_ab");
        for sent in [&key, &wrong] {
            let headers = bearer(sent);
            for (pool, path) in [
                (&api, "/api/v1/orders"),
                (&admin, "/admin/status"),
                (&admin, "/admin/members/99/undrain"),
                (&admin, &*format!("/admin/{sent}")),
            ] {
                let request = Request::post(path, b"{}").with_headers(&headers);
                pool.call(&request, TIMEOUT).await.expect("an answer");
            }
        }
        hidden.push(key.rsplit('_').next().expect("a secret").to_owned());
        hidden.push(key);
    }
    hidden.extend(plant_private_values(&cluster).await);

    let out = dir.path().join("bundle.tar.gz");
    let path = out.display().to_string();
    succeed(&["debug", "bundle", "--out", &path, "--admin", &to]).await;
    let files = unpack(&out);
    let names: Vec<&str> = files.keys().map(String::as_str).collect();
    let expected = [
        "README.txt",
        "node-1/audit-log.json",
        "node-1/digests.json",
        "node-1/files.txt",
        "node-1/log.txt",
        "node-1/members.json",
        "node-1/metrics.txt",
        "node-1/process.json",
        "node-1/settings.toml",
        "node-1/status.json",
        "node-1/version.json",
    ];
    assert_eq!(names, expected.map(|name| format!("usher-debug/{name}")));
    for secret in &hidden {
        for (name, text) in &files {
            assert!(!text.contains(secret.as_str()), "{secret} is in {name}");
        }
    }
    let file = |name: &str| &files[&format!("usher-debug/node-1/{name}")];
    assert!(file("settings.toml").contains("secret = \"<redacted>\""));
    assert!(file("settings.toml").contains("heartbeat_ms = "));
    assert!(file("log.txt").contains("serving") && file("log.txt").contains("operator request"));
    assert!(file("log.txt").contains("stripe does not accept"));
    assert!(file("audit-log.json").contains("key.create"));
    assert!(file("metrics.txt").contains("usher_raft_term{group=\"0\"}"));
    assert!(file("files.txt").contains("identity"));
    let process: Value = serde_json::from_str(file("process.json")).expect("JSON");
    for fact in ["threads", "resident_bytes", "open_files", "uptime_s"] {
        assert!(
            process[fact].as_f64().is_some_and(|number| number > 0.0),
            "{fact}: {process}"
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_that_do_not_answer_are_listed_and_without_any_answer_no_bundle_is_written() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = start_node(dir.path()).await;
    let to = cluster.admin_addresses()[0].to_string();
    // A port at which no process listens.
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let closed = listener.local_addr().expect("its address").to_string();
    drop(listener);
    let bundle = async |name: &str, admin: &str| {
        let out = dir.path().join(name);
        let path = out.display().to_string();
        let (code, text) = usher(&["debug", "bundle", "--out", &path, "--admin", admin]).await;
        (out, code, text)
    };

    let (out, code, text) = bundle("part.tar.gz", &format!("{to},{closed}")).await;
    assert_eq!(code, 1, "{text}");
    assert!(text.contains(&closed), "{text}");
    let readme = unpack(&out).remove("usher-debug/README.txt").expect("it is there");
    assert!(readme.contains(&format!("{closed}: everything")), "{readme}");

    // An existing file is not replaced, and a missing directory is not created.
    let before = std::fs::read(&out).expect("a file");
    let (_, code, text) = bundle("part.tar.gz", &to).await;
    assert!(code == 1 && text.contains("part.tar.gz: File exists"), "{code} {text}");
    assert_eq!(std::fs::read(&out).expect("a file"), before);
    let (_, code, text) = bundle("nowhere/all.tar.gz", &to).await;
    assert!(code == 1 && text.contains("all.tar.gz: No such file"), "{code} {text}");

    let (out, code, text) = bundle("none.tar.gz", &closed).await;
    assert_eq!(code, 3, "{text}");
    assert!(text.contains("no node answered") && !out.exists(), "{text}");
    let (_, code, _) = bundle("none.tar.gz", "no address").await;
    assert_eq!(code, 2);
}
