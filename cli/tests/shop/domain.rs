//! Goal: people buy at a house's own domain, and see neither the operator nor another house.
//!
//! Method: Chromium, the shipped nginx, a front and one node. The checks are in `domain.mjs`.

use std::path::Path;
use std::process::{Command, Stdio};

use base::config::OWN_ISSUER;
use base::identity::person_id;
use catalogue::text;
use serde_json::json;
use test_programs::debian;
use toml::Table;
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

use super::{PACKAGES, copy_scripts, event};
use crate::proxies::start_nginx_at;
use crate::support::front_process::FrontProcess;
use crate::support::{USHER, browser};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_buy_at_the_domain_of_a_house_behind_nginx_and_a_front() {
    let programs = || debian("nginx", "nginx").zip(debian("pdftotext", "poppler-utils"));
    let programs = tokio::task::spawn_blocking(programs).await.expect("no panic");
    let Some(((packages, chromium), (nginx, pdftotext))) = browser(PACKAGES).await.zip(programs) else {
        return;
    };
    let dir = tempfile::tempdir().expect("a directory");
    let address = free_address().expect("a free port");
    // Browsers treat these names as secure, as they do with https.
    let [operator, domain] = ["megatix", "harbour"].map(|name| format!("http://{name}.localhost:{}", address.port()));
    let house = text::id(person_id(OWN_ISSUER, "olga").0);

    let mut cluster = Cluster::prepare(&Plan::new(1, 1, dir.path()), USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    let file = dir.path().join("node-1.toml");
    let mut settings: Table = std::fs::read_to_string(&file)
        .expect("it was written")
        .parse()
        .expect("TOML");
    let own = format!(
        "public_url = '{operator}'\nshop_name = 'Megatix'\ndomains = [{{ house = '{house}', url = '{domain}' }}]"
    );
    settings.extend(own.parse::<Table>().expect("TOML"));
    std::fs::write(&file, settings.to_string()).expect("a file");
    cluster.start_node_with(0, &[]).expect("a node");
    cluster.initialize().await.expect("the node is ready");
    let front = FrontProcess::start(&file, "");
    let rival = event(&cluster, "Rival Revue", 600, -60_000, None).await;
    front.await_readiness(200, "").await;
    let proxy = start_nginx_at(address, &nginx, dir.path(), &[front.http]);

    let config = json!({
        "nodes": [format!("http://{}", cluster.http_addresses()[0])],
        "provider": format!("http://{}", cluster.provider.address),
        "chromium": chromium, "pdftotext": pdftotext,
        "operator": operator, "domain": domain, "rival": rival,
    });
    let folder = packages.join("shop-domain");
    copy_scripts(&folder);
    let run = move || run_script(&folder, &config.to_string());
    let has_passed = tokio::task::spawn_blocking(run).await.expect("no panic");
    drop((proxy, front));
    cluster.stop().await;
    assert!(has_passed, "a check failed");
}

fn run_script(folder: &Path, config: &str) -> bool {
    let mut node = Command::new("node");
    node.arg(folder.join("main.mjs")).args([config, "domain"]);
    node.stdin(Stdio::null()).status().expect("node starts").success()
}
