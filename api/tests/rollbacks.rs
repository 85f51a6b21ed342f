//! Goal: what has left the cluster before a restore or a repair admits no stranger afterwards, and a repair finds every
//! event in a core node's replica. Method: a second server continues the state under another cluster id, and replicas
//! are made to lag.

use std::time::Duration;

use base::keys::code::ShortCode;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::archive::{ArchiveCommand, ArchiveStatus};
use catalogue::backend::Backend;
use catalogue::{CatalogueCommand, text};
use ledger::EventId;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::gate::Evening;

async fn restore(evening: Evening, cluster: &str) -> Evening {
    let backend = evening.server.backend.clone();
    drop(evening.server);
    backend.begin_code_series();
    let server = TestServer::with_backend(backend, |config| {
        cluster.clone_into(&mut config.present_cluster);
    });
    Evening {
        server: server.await,
        ..evening
    }
}

/// The path of the changes after the present list.
async fn changes_after_list(evening: &Evening, phone: &str) -> String {
    let list = evening.server.get("/api/v1/gate/tickets", phone).await;
    let list = list.expect(200);
    let cursor = list["cursor"].as_str().expect("a cursor");
    format!("/api/v1/gate/changes?after={cursor}")
}

#[tokio::test]
async fn every_restore_ends_the_cursors_of_scanners_and_the_setup_codes() {
    let mut evening = Evening::new().await;
    let phone = evening.phone("North").await;
    for cluster in ["restored", "restored again"] {
        let changes = changes_after_list(&evening, &phone).await;
        evening.server.get(&changes, &phone).await.expect(200);
        let device = json!({"setup_code": evening.setup("South").await, "device": "0b".repeat(32)});

        evening = restore(evening, cluster).await;
        let server = &evening.server;
        server.get(&changes, &phone).await.refused(410, "FEED_GONE");
        let paired = server.post("/api/v1/gate/devices", "", device).await;
        assert_eq!(paired.error(), "SETUP_CODE_EXPIRED");
        evening.phone("South").await;
    }
}

#[tokio::test]
async fn scanners_learn_that_a_code_of_an_earlier_series_was_replaced() {
    let evening = restore(Evening::new().await, "restored").await;
    let (server, old) = (&evening.server, &evening.tickets[0]);
    let phone = evening.phone("North").await;
    let changes = changes_after_list(&evening, &phone).await;
    let id = old["ticket_id"].as_str().expect("an id");
    let path = format!("/api/v1/tickets/{id}/renew");
    let new = server.post(&path, &evening.buyer, json!({"revision": 0}));
    let new = new.await.expect(200);
    assert_eq!(new["revision"], 2049);

    let changes = server.get(&changes, &phone).await.expect(200);
    let changes = changes["changes"].as_array().expect("changes");
    let state = |ticket: &Value| {
        let short = ShortCode::read(ticket["short_code"].as_str().expect("a code"));
        let hash = URL_SAFE_NO_PAD.encode(short.hash());
        changes.iter().find(|it| it[0] == hash)?[1].as_str()
    };
    assert_eq!([state(old), state(&new)], [Some("renewed"), Some("sold")]);
    let code = new["code"].as_str().expect("a code");
    let scan = evening.scan(&phone, 1, code, json!({})).await;
    assert_eq!(scan["result"], "admitted");
}

#[tokio::test]
async fn a_second_restore_of_a_backup_repeats_no_code_of_the_first() {
    let mut evening = Evening::new().await;
    let phone = evening.phone("North").await;
    let backend = evening.server.backend.clone();
    let backup = backend.back_up();
    let id = evening.tickets[0]["ticket_id"].as_str().expect("an id");
    let path = format!("/api/v1/tickets/{id}/renew");
    let mut renewed = Vec::new();
    for _ in 0..2 {
        evening.server.stop();
        backend.restore_backup(&backup);
        let resume = CatalogueCommand::HoldReturns { are_held: false };
        let resumed = backend.propose_own_change(resume, Duration::from_secs(5));
        assert!(resumed.await.is_ok_and(|it| it.outcome.is_ok()));
        evening.server = TestServer::with_backend(backend.clone(), |_| ()).await;
        let new = evening.server.post(&path, &evening.buyer, json!({"revision": 0}));
        renewed.push(new.await.expect(200));
    }
    assert_eq!(renewed[0]["revision"], renewed[1]["revision"]);
    let scans = [
        (&renewed[0]["code"], "unknown"),
        (&renewed[0]["short_code"], "unknown"),
        (&renewed[1]["code"], "admitted"),
        (&evening.tickets[1]["code"], "admitted"),
    ];
    for (id, (code, result)) in (1..).zip(scans) {
        let code = code.as_str().expect("a code");
        assert_eq!(
            evening.scan(&phone, id, code, json!({})).await["result"],
            result,
            "{id}"
        );
    }
}

#[tokio::test]
async fn an_event_leaves_the_archive_only_after_the_local_replicas_have_it() {
    let evening = Evening::new().await;
    let backend = &evening.server.backend;
    evening.server.archive(&evening.event).await;
    let event = EventId(text::parse_id(&evening.event).expect("an id"));
    let archived = backend.copy().1.archive().event(event).cloned();
    let archived = archived.expect("it is archived");
    let shard = archived.contents.shards[0];
    backend.lag(shard, 0);
    let begin = CatalogueCommand::Archive(ArchiveCommand::BeginRestore {
        event,
        seal: archived.seal,
        ignores_caps: false,
    });
    let begun = backend.propose_own_change(begin, Duration::from_secs(5));
    assert!(begun.await.is_ok_and(|it| it.outcome.is_ok()));

    let status = || backend.copy().1.archive().status(event);
    let jobs = &evening.server.context.metrics.archive_jobs;
    let failures = || jobs.get_or_create(&base::metrics::Kind { kind: "failed" }).get();
    let before = failures();
    while failures() == before && status() == ArchiveStatus::Restoring {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert!(backend.read_ledger(shard, |it| it.event(event).is_some()));
    assert_eq!(status(), ArchiveStatus::Restoring);
    backend.has_caught_up(shard);
    while status() != ArchiveStatus::Live {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}
