//! Goal: a person whose data was erased does not come back with a restored backup, and everybody else can still sign in.
//!
//! Method: two people sign in at a node that is backed up. One of them has her data erased before the backup is restored.

use http_client::{Request, bearer};
use ops::backup::create::create;
use ops::backup::restore::restore;
use ops::backup::{BackupError, ErasedPeople};
use serde_json::{Value, json};
use support::call;
use support::in_process::{TestCluster, TestProvider, configs, successor_configs};

use crate::support;

async fn post(cluster: &TestCluster, path: &str, body: Value) -> (u16, Value) {
    let body = body.to_string();
    call(
        cluster.configs[0].http,
        &Request::post(path, body.as_bytes()),
    )
    .await
}

/// Returns the answer with token and renewal token.
pub async fn sign_in(cluster: &TestCluster, email: &str) -> Value {
    let (_, requested) = post(cluster, "/api/v1/signin/codes", json!({ "email": email })).await;
    let (_, mails) = call(cluster.configs[0].http, &Request::get("/dev/mails")).await;
    let code = &mails["mails"][0]["subject"].as_str().expect("a mail")[..6];
    let body = json!({ "sign_in_id": requested["sign_in_id"], "code": code });
    let (status, session) = post(cluster, "/api/v1/signin/sessions", body).await;
    assert_eq!(status, 201, "{session}");
    session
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
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None)
        .await
        .expect("a backup");

    let headers = bearer(ann["token"].as_str().expect("a token"));
    let erase = Request {
        method: "DELETE",
        ..Request::get("/api/v1/me").with_headers(&headers)
    };
    assert_eq!(call(old.configs[0].http, &erase).await.0, 204);
    let list = root.path().join("erased.json");
    let erased = ErasedPeople::fetch(&old.admin_names()[0])
        .await
        .expect("a list");
    erased.write(&list).expect("a file");
    assert_eq!(erased.len(), 1);
    old.stop().await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    let refused = restore(&dir, &new, None, None).await;
    assert!(
        matches!(&refused, Err(BackupError::Invalid(why)) if why.contains("--erased")),
        "{refused:?}"
    );
    let erased = ErasedPeople::read(&list).expect("the list that was written");
    restore(&dir, &new, None, Some(&erased))
        .await
        .expect("restored");
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let renew = async |session: &Value| {
        let body = json!({ "renewal_token": session["renewal_token"] });
        post(&new, "/api/v1/sessions/renewals", body).await.0
    };
    assert_eq!((renew(&ann).await, renew(&bob).await), (401, 200));
    new.stop().await;
}
