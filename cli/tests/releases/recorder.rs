//! Runs the program of a release, and writes the folder with which later releases are compared.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use serde_json::Value;
use server::config::RaftTiming;
use toml::Table;
use workload::client::now_ms;
use workload::local_cluster::{Cluster, Plan};

use super::answers::{self, Recorded};
use super::api::{Api, POLL_INTERVAL, STATE_TIMEOUT};
use super::folder::{Folder, Identity};
use super::sale::{Records, Sale};
use super::{command_line, metrics, openapi, settings, stored_files};

const CLUSTER_ID: &str = "0190b1a0-0000-7000-8000-0000000000c1";
const SHARDS: u16 = 2;
/// Few, so that the data contains both snapshots and logs.
const SNAPSHOT_EVERY_ENTRIES: u64 = 40;

/// Records the release of this program in the folder `to`.
pub async fn record(program: &Path, to: &Path) -> Folder {
    let folder = Folder {
        path: to.to_owned(),
    };
    folder.write_lines("commands.jsonl", &command_line::describe(program));
    settings::record(program, &folder);

    let dir = tempfile::tempdir().expect("a directory");
    let (cluster, mut api) = start(program, dir.path()).await;
    let data = cluster.nodes[0].dir.clone();
    let document = api.get("/openapi.json", None).await.body;
    // The document describes itself.
    api.take_observed();
    folder.write("openapi.json", &openapi::without_descriptions(&document));
    let records = Sale::run(&mut api, &document, program).await;
    let answers = settled_answers(&api, &document, &records).await;
    folder.write_lines("answers.jsonl", &answers);
    answers::read_operators_documents(&api).await;
    folder.write_lines("fields.jsonl", &api.take_observed());
    folder.write_lines("metrics.jsonl", &metrics::parse(&api.metrics().await));
    let backup = dir.path().join("backup");
    let mut create = Command::new(program);
    create.args(["backup", "create", "--to"]).arg(&backup);
    let created = create.arg("--admin").arg(api.admin.to_string()).output();
    let created = created.expect("the program starts");
    assert!(created.status.success(), "{created:?}");
    cluster.stop().await;

    let identity = Identity {
        recorded_at_ms: now_ms().cast_unsigned(),
        cluster_id: CLUSTER_ID.parse().expect("an id"),
        shards: SHARDS,
        tokens: api.tokens,
    };
    let identity = serde_json::to_string_pretty(&identity).expect("plain data");
    folder.write("identity.json", &identity);
    stored_files::store(&data, &to.join("data")).expect("a copy of the data");
    stored_files::store(&backup, &to.join("backup")).expect("a copy of the backup");
    folder
}

/// Starts a node whose settings are restricted to those that the release knows.
async fn start(program: &Path, dir: &Path) -> (Cluster, Api) {
    let plan = Plan::new(1, SHARDS, dir);
    let mut cluster = Cluster::prepare(&plan, program.to_owned()).expect("ports and a provider");
    cluster.raft = Some(RaftTiming {
        snapshot_every_entries: SNAPSHOT_EVERY_ENTRIES,
        ..RaftTiming::default()
    });
    cluster.nodes[0].program = Some(program.to_owned());
    cluster.write_configs().expect("a file");
    let file = dir.join("node-1.toml");
    let text = std::fs::read_to_string(&file).expect("the file was written");
    let mut table: Table = text.parse().expect("TOML");
    table.insert("cluster_id".to_owned(), CLUSTER_ID.into());
    let known = settings::names(program);
    table.retain(|name, _| known.contains(name));
    std::fs::write(&file, table.to_string()).expect("a file");
    cluster.start_node(0).expect("the program starts");
    cluster.initialize().await.expect("a cluster");
    let node = &cluster.nodes[0];
    let api = Api::new(node.http, node.admin, BTreeMap::new());
    (cluster, api)
}

/// The answers after everything that is done in the background: two equal readings.
async fn settled_answers(api: &Api, document: &Value, records: &Records) -> Vec<Recorded> {
    let (start, mut last) = (Instant::now(), Vec::new());
    loop {
        let answers = answers::record(api, document, records).await;
        if answers == last {
            return answers;
        }
        assert!(start.elapsed() < STATE_TIMEOUT, "the answers keep changing");
        last = answers;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
