//! Goal: stewards can admit people with nothing but the page, and codes are read in bad light and on paper. Method: the
//! tests of the page's scripts, in Chromium with a camera that sees real codes (`web/tests/gate/`), and a ticket of a
//! real node that was printed.

use crate::support;

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use http_client::{Connection, Request, bearer};
use serde_json::{Value, json};
use support::in_process::{TestCluster, TestProvider, configs};
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};

const PACKAGES: &str = "playwright-core@1.66.1 qrcode@1.5.4 axe-core@4.14.2";

#[tokio::test]
async fn the_gate_page_and_its_decoder_pass_their_tests() {
    let Some((packages, chromium)) = support::browser(PACKAGES).await else {
        return;
    };
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).parent();
    let folder = project.expect("the workspace").join("web/tests/gate");
    let packages = packages.join("node_modules");
    let run = move || {
        let mut node = Command::new("node");
        node.args(["--test", "--test-concurrency=1", "--test-reporter=spec"])
            .current_dir(folder)
            .env("NODE_PATH", &packages)
            .env("NODE_MODULES", &packages)
            .env("CHROMIUM", chromium);
        node.output()
    };
    let told = tokio::task::spawn_blocking(run).await.expect("no panic");
    let told = told.expect("node runs");
    let text = String::from_utf8_lossy(&told.stdout);
    // The report ends with the failures, which a log that is cut short must still show.
    let failures = text.rsplit("failing tests:").next().unwrap_or_default();
    assert!(told.status.success(), "{failures}");
    assert!(text.contains("ℹ fail 0"), "{text}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_phone_admits_the_ticket_that_somebody_has_printed() {
    let Some((packages, chromium)) = support::browser(PACKAGES).await else {
        return;
    };
    let pdftoppm = || test_programs::debian("pdftoppm", "poppler-utils");
    let pdftoppm = tokio::task::spawn_blocking(pdftoppm).await;
    let Some(pdftoppm) = pdftoppm.expect("no panic") else {
        return;
    };
    let root = tempfile::tempdir().expect("a folder");
    let provider = TestProvider::start().await;
    let cluster = TestCluster::start_new(configs(root.path(), 1, provider.address)).await;
    let addresses = cluster.http_addresses();
    let sections = json!([{"name": "Hall", "capacity": 5, "price": 0, "tier": 0}]);
    let event = open_event::event_on_sale(
        "Evening",
        "Hall",
        600,
        TicketLimits {
            per_order: 1,
            per_buyer: 1,
        },
        sections,
    );
    let event = open_event::create(&addresses, &event).await;
    let event = event.expect("an event");
    let client = ClusterClient::new(&addresses, 1);
    let buyer = open_event::token(&client, "ann", "buyer").await;
    let buyer = bearer(&buyer.expect("a token"));
    let post = async |path: &str, headers: &str, body: Value| {
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes());
        let (status, answer) = support::call(addresses[0], &request.with_headers(headers)).await;
        assert!((200..300).contains(&status), "{path}: {answer}");
        answer
    };
    let want = json!({"event_id": event.id, "best_available": {"count": 1}});
    let order = post("/api/v1/seats/reserve", &buyer, want).await;
    let order = text(&order["order_id"]);
    post(&format!("/api/v1/orders/{order}/pay"), &buyer, json!({})).await;

    let path = format!("/api/v1/orders/{order}/tickets.pdf");
    let mut connection = Connection::new(addresses[0]);
    let file = Request::get(&path).with_headers(&buyer);
    let file = connection.call(&file, Duration::from_secs(60)).await;
    let pdf = root.path().join("ticket.pdf");
    std::fs::write(&pdf, file.expect("a file").body).expect("it can be written");
    let paper = root.path().join("paper");
    let mut print = Command::new(pdftoppm);
    print.args(["-gray", "-r", "100", "-singlefile"]).args([&pdf, &paper]);
    assert!(print.status().expect("pdftoppm starts").success());

    let admin = &cluster.admin_names()[0];
    let set_up = ["gate-setup", "Door 1", "--event", "evening", "--admin"];
    let setup = support::succeed(&[&set_up[..], &[admin, "--json"]].concat()).await;
    let setup: Value = serde_json::from_str(&setup).expect("JSON");
    assert_eq!(
        (&setup["event_id"], &setup["door"]),
        (&json!(event.id), &json!("Door 1"))
    );
    let wrong = ["gate-setup", "Door 1", "--event", "matinee", "--admin"];
    let (code, told) = support::usher(&[&wrong[..], &[admin]].concat()).await;
    assert!(code == 1 && told.contains("no event with this name"), "{told}");
    let link = format!("http://{}/gate#{}", addresses[0], text(&setup["setup_code"]));
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/tests/gate/page/paper.mjs");
    let scan = move || {
        let mut node = Command::new("node");
        node.arg(script).arg(link).arg(paper.with_extension("pgm"));
        node.env("NODE_PATH", packages.join("node_modules"))
            .env("CHROMIUM", chromium);
        node.output().expect("node runs")
    };
    let scanned = tokio::task::spawn_blocking(scan).await.expect("no panic");
    let told = String::from_utf8_lossy(&[scanned.stdout, scanned.stderr].concat()).into_owned();
    cluster.stop().await;
    assert!(scanned.status.success(), "{told}");
    assert_eq!(told.trim(), "Hall");
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
