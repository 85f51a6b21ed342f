//! Goal: a person whose data was erased does not come back with a restored backup, and neither does a revoked consent.
//! Everybody else can still sign in. The restore lists who has access, and writes only into the data directory.
//!
//! Method: two people sign in at a node that is backed up. One of them has her data erased before the backup is
//! restored, and the other revokes his consent to news.

use std::fs;
use std::os::unix::fs::MetadataExt;

use http_client::{Request, bearer};
use ledger::{BuyerId, OrderId};
use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::restore::restore;
use ops::backup::{BackupError, ErasedPeople};
use serde_json::{Value, json};
use support::in_process::{TestCluster, TestProvider, configs, resume_at_start, successor_configs};
use support::{call, succeed};

use crate::support;

async fn post(cluster: &TestCluster, path: &str, body: Value) -> (u16, Value) {
    let body = body.to_string();
    call(cluster.configs[0].http, &Request::post(path, body.as_bytes())).await
}

const CONSENTS: &str = "/api/v1/me/news-consents";

async fn send(
    cluster: &TestCluster,
    session: &Value,
    method: &'static str,
    path: &str,
    body: Option<&Value>,
) -> (u16, Value) {
    let headers = bearer(session["token"].as_str().expect("a token"));
    let body = body.map(Value::to_string).unwrap_or_default();
    let request = Request {
        method,
        ..Request::post(path, body.as_bytes()).with_headers(&headers)
    };
    call(cluster.configs[0].http, &request).await
}

/// Returns the answer with token and renewal token.
pub async fn sign_in(cluster: &TestCluster, email: &str) -> Value {
    sign_in_as(cluster, email, "buyer").await
}

pub async fn sign_in_as(cluster: &TestCluster, email: &str, role: &str) -> Value {
    let (_, requested) = post(cluster, "/api/v1/signin/codes", json!({ "email": email })).await;
    let (_, mails) = call(cluster.configs[0].http, &Request::get("/dev/mails")).await;
    let mut mails = mails["mails"].as_array().expect("a list").iter();
    let mail = mails.find(|mail| mail["to"] == email).expect("a mail");
    let subject = mail["subject"].as_str().expect("a subject");
    let code = subject.split(' ').next().expect("a code");
    let body = json!({ "sign_in_id": requested["sign_in_id"], "code": code, "role": role });
    let (status, session) = post(cluster, "/api/v1/signin/sessions", body).await;
    assert_eq!(status, 201, "{session}");
    session
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_address_survives_the_repeated_erasure_of_the_mistyped_one() {
    const ORDERS: &str = "/api/v1/organizer/orders";
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let old = TestCluster::start_new(configs(&root.path().join("old"), 1, provider.address)).await;
    let admin = old.admin_names().remove(0);
    let line = format!("staff add olga@example.org --role organizer --admin {admin}");
    succeed(&Vec::from_iter(line.split(' '))).await;
    let olga = sign_in_as(&old, "olga@example.org", "organizer").await;
    let stranger = sign_in(&old, "bne@example.org").await;
    let change = async |method: &'static str, path: &str, body: Value| {
        let (status, answer) = send(&old, &olga, method, path, Some(&body)).await;
        assert!((200..300).contains(&status), "{path}: {status} {answer}");
        answer
    };
    let name = json!({"revision": 0, "face": {"name": "Globe"}});
    change("PATCH", "/api/v1/house", name).await;
    let event = json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "sections": [{"name": "A", "rows": 2, "seats_per_row": 5, "price": 3000}],
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 12, "queue": null,
    });
    let event = change("POST", "/api/v1/events", event).await;
    old.await_nothing_outstanding().await;
    let wanted = json!({
        "event_id": event["event_id"], "seat_ids": ["A-1-1", "A-1-2"], "email": "bne@example.org", "name": "Ben Lind",
    });
    let sold = change("POST", ORDERS, wanted).await;
    let order = format!("{ORDERS}/{}", sold["order_id"].as_str().expect("an id"));
    change("POST", &format!("{order}/pay"), json!({"method": "cash"})).await;
    old.await_nothing_outstanding().await;
    let corrected = json!({"email": "ben@example.org"});
    change("PATCH", &format!("{order}/mail-address"), corrected).await;
    let (before, after) = (root.path().join("before"), root.path().join("after"));
    create(&before, &old.admin_names(), None).await.expect("a backup");
    assert_eq!(send(&old, &stranger, "DELETE", "/api/v1/me", None).await.0, 204);
    let erased = ErasedPeople::fetch(&admin).await.expect("a list");
    assert_eq!(erased.len(), 1);
    let new = successor_configs(&root.path().join("new"), 1, &old.configs[0], provider.address);
    old.stop().await;

    restore(&before, &new, None, Some(&erased), &[])
        .await
        .expect("restored");
    resume_at_start(&new);
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    create(&after, &new.admin_names(), None).await.expect("a backup");
    new.stop().await;
    let [entered, kept] = [before, after].map(|dir| {
        let state = Chain::open(&dir).expect("a backup").load().expect("a state");
        state.replicas.people.read(|people, _, _| {
            let files = people.order_files_from((BuyerId(0), OrderId(0)));
            Vec::from_iter(files.map(|(_, file)| file.mail_to.clone()))
        })
    });
    assert_eq!((entered.len(), &entered), (1, &kept));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erased_person_does_not_come_back_with_a_backup() {
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let old_config = old[0].clone();
    let old = TestCluster::start_new(old).await;
    let (ann, bob) = (
        sign_in(&old, "ann@example.org").await,
        sign_in(&old, "bob@example.org").await,
    );
    let admin = old.admin_names().remove(0);
    succeed(&[
        "staff",
        "add",
        "olga@example.org",
        "--role",
        "organizer",
        "--admin",
        &admin,
    ])
    .await;
    succeed(&[
        "key", "create", "--role", "operator", "--name", "monitor", "--admin", &admin,
    ])
    .await;
    let olga = sign_in_as(&old, "olga@example.org", "organizer").await;
    let headers = bearer(olga["token"].as_str().expect("a token"));
    let rename = Request {
        method: "PATCH",
        ..Request::post("/api/v1/house", br#"{"revision":0,"face":{"name":"Globe"}}"#).with_headers(&headers)
    };
    assert_eq!(call(old.configs[0].http, &rename).await.0, 200);
    let path = "/api/v1/house/members";
    let body = json!({ "email": "clerk@example.org", "role": "box_office" }).to_string();
    let (status, invited) = call(
        old.configs[0].http,
        &Request::post(path, body.as_bytes()).with_headers(&headers),
    )
    .await;
    assert_eq!(status, 201, "{invited}");
    let event = json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2027-06-01T10:00:00Z", "currency": "EUR",
        "sections": [{"name": "Floor", "capacity": 10, "price": 3000, "tier": 0}],
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 12, "queue": null,
    });
    let (status, event) = send(&old, &olga, "POST", "/api/v1/events", Some(&event)).await;
    assert_eq!(status, 201, "{event}");
    let event = event["event_id"].as_str().expect("an id");
    let path = format!("/api/v1/events/{event}/news-consent");
    let (_, offer) = send(&old, &bob, "GET", &path, None).await;
    let given = send(&old, &bob, "POST", &path, Some(&offer["request"])).await;
    assert_eq!(given.0, 204, "{}", given.1);
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.expect("a backup");

    let headers = bearer(ann["token"].as_str().expect("a token"));
    let erase = Request {
        method: "DELETE",
        ..Request::get("/api/v1/me").with_headers(&headers)
    };
    assert_eq!(call(old.configs[0].http, &erase).await.0, 204);
    let (_, mine) = send(&old, &bob, "GET", CONSENTS, None).await;
    let house = mine["consents"][0]["house_id"].as_str().expect("an id");
    let path = format!("{CONSENTS}/{house}");
    assert_eq!(send(&old, &bob, "DELETE", &path, None).await.0, 204);
    let (_, revoked) = send(&old, &bob, "GET", CONSENTS, None).await;
    assert!(revoked["consents"][0]["revoked_at"].is_string());
    let list = root.path().join("erased.json");
    let erased = ErasedPeople::fetch(&old.admin_names()[0]).await.expect("a list");
    erased.write(&list).expect("a file");
    assert_eq!(erased.len(), 1);
    old.stop().await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    let refused = restore(&dir, &new, None, None, &[]).await;
    assert!(
        matches!(&refused, Err(BackupError::Invalid(why)) if why.contains("--erased")),
        "{refused:?}"
    );
    let erased = ErasedPeople::read(&list).expect("the list that was written");
    // Like a mount point, it cannot be replaced.
    let volume = new[0].data_dir.clone();
    fs::create_dir_all(volume.join("lost+found")).expect("a directory");
    let inode = volume.metadata().expect("it exists").ino();
    let restored = restore(&dir, &new, None, Some(&erased), &[]).await.expect("restored");
    assert_eq!(volume.metadata().expect("it exists").ino(), inode);
    assert_eq!(fs::read_dir(root.path().join("new")).expect("the parent").count(), 1);
    let access = restored.access.to_string();
    for holder in [
        "staff \"olga@example.org\": organizer",
        "member \"clerk@example.org\": box office",
        "\"monitor\": operator",
    ] {
        assert!(access.contains(holder), "{access}");
    }
    let mut again = new.clone();
    let none = ErasedPeople::read("none".as_ref()).expect("an empty list");
    for (name, list, is_same) in [("same", &erased, true), ("other", &none, false)] {
        again[0].data_dir = root.path().join(name);
        let origin = restore(&dir, &again, None, Some(list), &[])
            .await
            .expect("restored")
            .origin;
        assert_eq!(origin.id == restored.origin.id, is_same, "{origin}");
    }
    resume_at_start(&new);
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let renew = async |session: &Value| {
        let body = json!({ "renewal_token": session["renewal_token"] });
        post(&new, "/api/v1/sessions/renewals", body).await.0
    };
    assert_eq!((renew(&ann).await, renew(&bob).await), (401, 200));
    assert_eq!(send(&new, &bob, "GET", CONSENTS, None).await.1, revoked);
    new.stop().await;
}
