//! Goal: the audit log has all its records, also those that the state has dropped, and a restored cluster still has
//! them.
//!
//! Method: one node gets more records than its state keeps, and a snapshot without the oldest ones.

use catalogue::AUDIT_RECORDS_MAX;
use futures::StreamExt;
use http_client::Request;
use ops::backup::ErasedPeople;
use ops::backup::create::create;
use ops::backup::restore::restore;
use server::admin::{AuditLogView, AuditRecordView};
use support::call;
use support::in_process::{TestCluster, TestProvider, configs, resume_at_start, successor_configs};

use crate::support;

async fn records(cluster: &TestCluster) -> Vec<AuditRecordView> {
    let (mut records, mut from) = (Vec::new(), 0);
    loop {
        let path = format!("/admin/trail?from={from}");
        let (status, view) = call(cluster.configs[0].admin, &Request::get(&path)).await;
        assert_eq!(status, 200, "{view}");
        let view: AuditLogView = serde_json::from_value(view).expect("a page");
        assert_eq!(view.first, 1);
        records.extend(view.records);
        if !view.more {
            return records;
        }
        from = view.next;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn records_that_the_state_has_dropped_are_shown_and_restored() {
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let old_config = old[0].clone();
    let old = TestCluster::start_new(old).await;
    let admin = old_config.admin;
    let add_record = move |_| async move {
        let body = br#"{"email": "olga@example.org", "role": "gate"}"#;
        let (status, answer) = call(admin, &Request::post("/admin/staff", body)).await;
        assert!((200..300).contains(&status), "{status} {answer}");
    };
    let many = futures::stream::iter(0..AUDIT_RECORDS_MAX);
    many.for_each_concurrent(16, add_record).await;
    // One entry each, which is enough for two more snapshots.
    futures::stream::iter(0..250).for_each(add_record).await;

    let before = records(&old).await;
    assert!(before.len() > AUDIT_RECORDS_MAX + 250);
    assert!((1..).zip(&before).all(|(number, it)| it.number == number));
    assert_eq!(before[0].action, "cluster.init");
    let dir = root.path().join("backup");
    let created = create(&dir, &old.admin_names(), None).await;
    assert!(created.expect("a backup").manifest.audit_log.is_some());
    old.stop().await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    let erased = ErasedPeople::read("none".as_ref()).expect("an empty list");
    let restored = restore(&dir, &new, None, Some(&erased), &[]).await;
    restored.expect("restored");
    resume_at_start(&new);
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    assert!(records(&new).await.starts_with(&before));
    new.stop().await;
}
