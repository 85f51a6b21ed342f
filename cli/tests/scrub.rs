//! A scrub as an operator meets it: the manual's commands, their report, and the metrics.
//! Repairs of every kind of file are tested in `raft-node/tests/scrub.rs`.

use std::time::Duration;

use http_client::{Connection, Request};

use crate::support::in_process::{TestCluster, TestProvider, configs};
use crate::support::{succeed, usher};

/// Heading in docs/operators/scrub.md.
pub const PROCEDURE: &str = "Scrub a node now";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_operator_starts_a_scrub_and_is_told_what_was_repaired() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut configs = configs(root.path(), 1, provider.address);
    configs[0].scrub.mib_per_s = 1_000;
    let (admin, dir) = (configs[0].admin, configs[0].data_dir.clone());
    let cluster = TestCluster::start_new(configs).await;
    std::fs::write(dir.join("admitted"), "edmitted\n").unwrap();

    let commands = crate::operations::commands(PROCEDURE);
    assert_eq!(commands.len(), 2);
    for command in commands {
        let command = command.replace("10.0.0.1:8091", &admin.to_string());
        let report = succeed(&command.split(' ').skip(1).collect::<Vec<_>>()).await;
        assert!(report.contains("  repaired: admitted\n"), "{report}");
        assert!(!report.contains("running"), "{report}");
    }
    let mut connection = Connection::new(admin);
    let request = Request::get("/metrics");
    let reply = connection.call(&request, Duration::from_secs(60)).await;
    let metrics = String::from_utf8_lossy(reply.unwrap().body).into_owned();
    for line in [
        "usher_scrub_damaged_files_total{kind=\"metadata\"} 1\n",
        "usher_scrub_damaged_files_total{kind=\"log\"} 0\n",
        "usher_scrub_unrepaired_files{kind=\"metadata\"} 0\n",
    ] {
        assert!(metrics.contains(line), "{line}{metrics}");
    }

    // A folder in its place can be neither read nor replaced.
    std::fs::remove_file(dir.join("admitted")).unwrap();
    std::fs::create_dir(dir.join("admitted")).unwrap();
    let (code, report) = usher(&["cluster", "scrub", "--admin", &admin.to_string()]).await;
    assert!(code == 1 && report.contains("NOT REPAIRED: admitted"), "{report}");
    cluster.stop().await;
}
