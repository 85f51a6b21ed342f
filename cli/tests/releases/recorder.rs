//! Runs the program of a release, and writes the recordings with which later releases are compared.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use serde_json::Value;
use server::config::RaftTiming;
use tempfile::TempDir;
use toml::Table;
use workload::client::now_ms;
use workload::local_cluster::{Cluster, Plan};

use super::answers::{self, Recorded};
use super::api::{Api, POLL_INTERVAL, STATE_TIMEOUT};
use super::folder::{Folder, Identity, SHARDS};
use super::open_work::{OpenWork, open_transactions};
use super::peer_ports::PeerPorts;
use super::sale::{Records, Sale};
use super::{command_line, metrics, openapi, settings, stored_files};

const CLUSTER_ID: &str = "0190b1a0-0000-7000-8000-0000000000c1";
/// Few, so that the data contains both snapshots and logs.
const SNAPSHOT_EVERY_ENTRIES: u64 = 40;
/// If the machine stalls until a payment has ended, or during all reservations, the recording is repeated.
const KILLS_MAX: usize = 5;

/// Records the interfaces of a release, and a node that is stopped after a sale.
pub async fn record_stopped(program: &Path, to: &Folder) {
    let interfaces = to.interfaces();
    interfaces.write_lines("commands.jsonl", &command_line::describe(program));
    settings::record(program, &interfaces);
    let (mut run, mut api) = Run::start(program, Origin::NewNode).await;
    let document = api.get("/openapi.json", None).await.body;
    // The document describes itself.
    api.take_observed();
    interfaces.write("openapi.json", &openapi::without_descriptions(&document));
    let records = Sale::new(&mut api, program).await.run().await;
    let answers = settled_answers(&api, &document, &records).await;
    answers::read_operators_documents(&api).await;
    interfaces.write_lines("fields.jsonl", &api.take_observed());
    interfaces.write_lines("metrics.jsonl", &metrics::parse(&api.metrics().await));
    run.back_up(&api);
    run.cluster.stop_node(0).await.expect("an orderly stop");
    run.store(api, &answers, records, None, to);
}

/// Records a cluster that is killed while payments and transactions are open.
pub async fn record_killed(program: &Path, origin: Origin<'_>, to: &Folder) {
    for _ in 0..KILLS_MAX {
        let (mut run, mut api) = Run::start(program, origin).await;
        let document = api.get("/openapi.json", None).await.body;
        let sale = Sale::new(&mut api, program).await;
        let records = sale.run_with_archive().await;
        let mut answers = settled_answers(&api, &document, &records).await;
        answers.retain(Recorded::is_essential);
        let work = OpenWork::begin(&run.cluster, &mut api).await;
        run.back_up(&api);
        let are_payments_open = work.are_payments_open(&api).await;
        work.kill(&mut run.cluster, &api).await;
        run.store(api, &answers, records, Some(work), to);
        // After the copy, because reading repairs a torn log.
        let mut open = Vec::new();
        for node in &run.cluster.nodes {
            open.push(open_transactions(&node.dir).await);
        }
        let name = &to.name;
        eprintln!("{name}: open payments: {are_payments_open}; open transactions on each node: {open:?}");
        if are_payments_open && !open.contains(&0) {
            return;
        }
        std::fs::remove_dir_all(&to.path).expect("it was written");
    }
    panic!("no kill has interrupted both payments and transactions");
}

/// The cluster with which a recording begins.
#[derive(Clone, Copy)]
pub enum Origin<'a> {
    NewNode,
    ThreeNewNodes,
    /// The stopped node of an earlier release. The upgrade is not finished, so the program writes data of that cluster
    /// version.
    DataOf(&'a Folder),
}

/// The processes and files of a recording.
struct Run<'a> {
    program: &'a Path,
    origin: Origin<'a>,
    cluster: Cluster,
    peers: PeerPorts,
    dir: TempDir,
}

impl<'a> Run<'a> {
    async fn start(program: &'a Path, origin: Origin<'a>) -> (Self, Api) {
        let dir = tempfile::tempdir().expect("a directory");
        let peers = match origin {
            Origin::ThreeNewNodes => PeerPorts::choose(3).await,
            _ => PeerPorts::default(),
        };
        let plan = Plan::new(peers.nodes() as u64, SHARDS, dir.path());
        let mut cluster = Cluster::prepare(&plan, program.to_owned()).expect("a provider");
        cluster.raft = Some(RaftTiming {
            snapshot_every_entries: SNAPSHOT_EVERY_ENTRIES,
            ..RaftTiming::default()
        });
        for (node, address) in cluster.nodes.iter_mut().zip(peers.addresses()) {
            (node.peer, node.advertised_peer) = (address, address);
        }
        for node in &mut cluster.nodes {
            node.program = Some(program.to_owned());
        }
        if let Origin::DataOf(release) = origin {
            stored_files::restore(&release.data(1, 1), &cluster.nodes[0].dir).expect("a copy");
        }
        cluster.write_configs().expect("files");
        for index in 0..peers.nodes() {
            let file = dir.path().join(format!("node-{}.toml", index + 1));
            let text = std::fs::read_to_string(&file).expect("the file was written");
            let mut table: Table = text.parse().expect("TOML");
            table.insert("cluster_id".to_owned(), CLUSTER_ID.into());
            std::fs::write(&file, table.to_string()).expect("a file");
            cluster.start_node(index).expect("the program starts");
        }
        let started = match origin {
            // `usher init` would raise the version.
            Origin::DataOf(_) => cluster.await_all_ready(STATE_TIMEOUT).await,
            _ => cluster.initialize().await,
        };
        started.expect("a cluster");
        let node = &cluster.nodes[0];
        let api = Api::new(node.http, node.admin, BTreeMap::new());
        let run = Self {
            program,
            origin,
            cluster,
            peers,
            dir,
        };
        (run, api)
    }

    fn back_up(&self, api: &Api) {
        let mut create = Command::new(self.program);
        create.args(["backup", "create", "--admin", &api.admin.to_string()]);
        let created = create.arg("--to").arg(self.dir.path().join("backup"));
        let created = created.output().expect("the program starts");
        assert!(created.status.success(), "{created:?}");
    }

    /// Writes the recording. No node is running.
    fn store(&self, api: Api, answers: &[Recorded], records: Records, open_work: Option<OpenWork>, to: &Folder) {
        let identity = Identity {
            recorded_at_ms: now_ms().cast_unsigned(),
            cluster_id: CLUSTER_ID.parse().expect("an id"),
            shards: SHARDS,
            peer_ports: self.peers.addresses().map(|it| it.port()).collect(),
            has_all_payments: !matches!(self.origin, Origin::DataOf(_)),
            tokens: api.tokens,
            uses: records.uses,
            open_work,
        };
        to.write_json("identity.json", &identity);
        to.write_lines("answers.jsonl", answers);
        let provider = tempfile::tempdir().expect("a directory");
        let ledger = provider.path().join("ledger.jsonl");
        std::fs::copy(&self.cluster.provider.ledger, ledger).expect("a copy");
        stored_files::store(provider.path(), &to.path.join("provider")).expect("a copy");
        for node in &self.cluster.nodes {
            stored_files::store(&node.dir, &to.data(node.id, self.peers.nodes())).expect("a copy");
        }
        let backup = self.dir.path().join("backup");
        stored_files::store(&backup, &to.path.join("backup")).expect("a copy");
    }
}

/// The answers after everything that is done in the background: two equal readings.
async fn settled_answers(api: &Api, document: &Value, records: &Records) -> Vec<Recorded> {
    let mut last = answers::record(api, document, records).await;
    let (start, mut readings) = (Instant::now(), 1);
    loop {
        let answers = answers::record(api, document, records).await;
        if answers == last {
            return answers;
        }
        readings += 1;
        let changed = last.iter().zip(&answers).find(|(old, new)| old != new);
        // On busy cores, one reading can take all of the time.
        assert!(
            readings < 4 || start.elapsed() < STATE_TIMEOUT,
            "an answer keeps changing: {changed:?}"
        );
        last = answers;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
