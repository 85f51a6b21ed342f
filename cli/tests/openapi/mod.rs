//! Goal: the OpenAPI document is valid, describes what the API does, and clients that are generated from it can buy a
//! ticket. Method: one node with a payment provider, and the usual tools: Redocly's linter, Schemathesis, and
//! generators for Python and TypeScript.

use crate::support;

use std::path::{Path, PathBuf};
use std::process::Command;

use http_client::Request;
use serde_json::json;
use support::{USHER, call};
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};
use workload::local_cluster::{Cluster, Plan};

const SCRIPTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/openapi");

/// A node with an event on sale, and its OpenAPI document in a file.
struct Api {
    url: String,
    event: String,
    document: PathBuf,
    cluster: Cluster,
    dir: tempfile::TempDir,
}

impl Api {
    async fn start() -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        // Generated requests create webhooks with invented URLs, which the node must not call.
        let plan = Plan {
            sends_webhooks: false,
            ..Plan::new(1, 2, dir.path().join("cluster"))
        };
        let cluster = Cluster::start_program(&plan, USHER.into()).await;
        let cluster = cluster.expect("a node");
        let sections = json!([
            {"name": "Stalls", "rows": 10, "seats_per_row": 20, "price": 4_000},
            {"name": "Standing", "capacity": 500, "price": 2_500},
        ]);
        let event = open_event::event_on_sale(
            "Concert",
            "Club",
            600,
            TicketLimits {
                per_order: 4,
                per_buyer: 65_535,
            },
            sections,
        );
        let event = open_event::create(&cluster.http_addresses(), &event).await;
        let address = cluster.http_addresses()[0];
        let (status, text) = call(address, &Request::get("/openapi.json")).await;
        assert_eq!(status, 200);
        let document = dir.path().join("openapi.json");
        std::fs::write(&document, text.to_string()).expect("the directory can be written");
        Self {
            url: format!("http://{address}"),
            event: event.expect("an event on sale").id,
            document,
            cluster,
            dir,
        }
    }

    async fn token(&self, role: &str) -> String {
        let client = ClusterClient::new(&self.cluster.http_addresses(), 1);
        let token = open_event::token(&client, "tester", role).await;
        token.expect("a token")
    }
}

/// Runs a program that must succeed, and returns its output.
async fn run(mut command: Command) -> String {
    let output = tokio::task::spawn_blocking(move || command.output());
    let output = output.await.expect("no panic").expect("it starts");
    let text = [output.stdout, output.stderr].concat();
    let text = String::from_utf8_lossy(&text).into_owned();
    assert!(output.status.success(), "{text}");
    text
}

async fn install(find: impl FnOnce() -> Option<PathBuf> + Send + 'static) -> Option<PathBuf> {
    tokio::task::spawn_blocking(find).await.expect("nothing is missing")
}

fn copy(script: &str, to: &Path) {
    std::fs::copy(Path::new(SCRIPTS).join(script), to.join(script)).expect("the script exists");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_document_has_no_error() {
    let redocly = install(|| test_programs::npm("redocly", "@redocly/cli@2.101.1"));
    let Some(redocly) = redocly.await else {
        return;
    };
    let api = Api::start().await;
    let mut lint = Command::new(redocly);
    lint.args(["lint", "--extends=recommended"]).arg(&api.document);
    run(lint).await;
    api.cluster.stop().await;
}

/// The operations that only other roles can call. They refuse a request before they read it.
fn operations_of_others(role: &str) -> impl Iterator<Item = &'static str> {
    const ROUTES: &str = include_str!("../../../api/tests/routes.txt");
    ROUTES.lines().filter_map(move |line| {
        let (operation, row) = line.split_once(": ")?;
        let roles: Vec<_> = row.split(", ").nth(2)?.split(' ').collect();
        let needs_role = roles.contains(&"buyer") || roles.contains(&"organizer");
        (needs_role && !roles.contains(&role)).then_some(operation)
    })
}

/// Sends generated requests to every route that a role can call.
async fn compare_answers(role: &str) {
    let schemathesis = install(|| test_programs::python("schemathesis", "schemathesis==4.32.5"));
    let Some(schemathesis) = schemathesis.await else {
        return;
    };
    let api = Api::start().await;
    let token = api.token(role).await;
    let mut test = Command::new(&schemathesis);
    let settings = concat!(env!("CARGO_MANIFEST_DIR"), "/../schemathesis.toml");
    test.current_dir(api.dir.path()).args(["--config-file", settings]);
    test.arg("run").arg(&api.document).args(["--url", &api.url]);
    test.args(["--phases", "examples,coverage,fuzzing,stateful"]);
    let examples = std::env::var("OPENAPI_EXAMPLES").unwrap_or_else(|_| "10".to_owned());
    test.args(["--max-examples", &examples, "--seed", "1", "--no-color"]);
    test.args(["--generation-database", "none"]);
    for operation in operations_of_others(role) {
        test.args(["--exclude-operation-id", operation]);
    }
    test.args(["-H", &format!("Authorization: Bearer {token}")]);
    run(test).await;
    api.cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_document_describes_every_answer_to_buyers() {
    compare_answers("buyer").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_document_describes_every_answer_to_organizers() {
    compare_answers("organizer").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn generated_clients_buy_a_ticket() {
    let generator = install(|| {
        let package = "openapi-python-client==0.29.1 ruff==0.17.9";
        test_programs::python("openapi-python-client", package)
    });
    let compiler = install(|| {
        let packages = "typescript@5.9.3 openapi-typescript@7.13.0 openapi-fetch@0.17.0";
        test_programs::npm("tsc", packages)
    });
    let (Some(generator), Some(compiler)) = (generator.await, compiler.await) else {
        return;
    };
    let api = Api::start().await;
    let root = api.dir.path();

    let mut generate = Command::new(&generator);
    generate
        .args(["generate", "--meta", "none", "--path"])
        .arg(&api.document);
    generate.arg("--output-path").arg(root.join("usher_client"));
    run(generate).await;
    copy("buy.py", root);
    let mut buy = Command::new(generator.with_file_name("python"));
    buy.arg(root.join("buy.py")).args([&api.url, &api.event]);
    assert!(run(buy).await.ends_with(" valid\n"));

    // `node` looks for packages in the folders above a script.
    let packages = compiler.ancestors().nth(3).expect("it is in node_modules/.bin");
    let folder = packages.join("buy");
    std::fs::create_dir_all(&folder).expect("the build directory can be written");
    let mut generate = Command::new(compiler.with_file_name("openapi-typescript"));
    generate.arg(&api.document).arg("-o").arg(folder.join("usher.d.ts"));
    run(generate).await;
    copy("buy.mts", &folder);
    let mut compile = Command::new(&compiler);
    compile.args([
        "--strict",
        "--module",
        "nodenext",
        "--target",
        "es2022",
        "--skipLibCheck",
    ]);
    compile.arg(folder.join("buy.mts"));
    run(compile).await;
    let mut buy = Command::new("node");
    buy.arg(folder.join("buy.mjs")).args([&api.url, &api.event]);
    assert!(run(buy).await.ends_with(" valid\n"));
    api.cluster.stop().await;
}
