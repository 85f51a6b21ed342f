//! Goal: benchmarks repeat requests whose outcome is unknown, and end with an error when their cluster stalls.
//! Method: a scripted server, and `usher bench local` with nodes that are suspended.

use std::process::Stdio;

use http_client::{Connection, Request};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio::process::Command;
use workload::client::Repeat;

use crate::support::{USHER, eventually, read_head, succeed};

#[tokio::test]
async fn a_request_is_repeated_unchanged_until_its_outcome_is_known() {
    // 0 closes the connection without an answer.
    for (repeat, statuses) in [
        (Repeat::Unknown, &[504, 503, 0, 429, 201][..]),
        (Repeat::Unknown, &[0, 409]),
        (Repeat::Unknown, &[503]),
        (Repeat::Unavailable, &[503, 500, 200]),
    ] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut connection = Connection::new(listener.local_addr().unwrap());
        tokio::spawn(async move {
            for status in statuses {
                let (mut client, _) = listener.accept().await.unwrap();
                assert!(read_head(&mut client).await.unwrap().contains("Idempotency-Key: a\r\n"));
                if *status > 0 {
                    let answer = format!("HTTP/1.1 {status} A\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
                    client.write_all(answer.as_bytes()).await.unwrap();
                }
            }
        });
        let request = Request::post("/", b"").with_headers("Idempotency-Key: a\r\n");
        let status = repeat.call(&mut connection, &request, |reply| reply.unwrap().status);
        assert_eq!(Some(&status.await), statuses.last(), "{statuses:?}");
    }
}

/// The benchmark fails by itself unless everybody gets a code and an account.
#[tokio::test]
async fn sign_ins_are_measured_through_the_mail_worker() {
    let report = succeed(&["bench", "sign-ins", "--people", "300", "--json"]).await;
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    assert!(report["log_bytes_each"].as_f64().unwrap() > 200.0, "{report}");
}

/// One mailbox gets at most four seats, so a single draw keeps the bound.
#[tokio::test]
async fn a_mailbox_has_one_entry_and_of_the_honest_groups_only_the_company_loses_some() {
    let words = "bench rush --ring mailbox --draws 1 --json";
    let reports = succeed(&words.split(' ').collect::<Vec<_>>()).await;
    assert_eq!(reports.lines().count(), 2, "{reports}");
    for line in reports.lines() {
        let report: serde_json::Value = serde_json::from_str(line).unwrap();
        let groups = report["groups"].as_array().unwrap();
        let kept = groups.iter().map(|group| group["kept"].as_f64().unwrap());
        // Fans, family, company, university and reseller.
        assert!(kept.eq([200.0, 6.0, 6.0, 20.0, 1.0]), "{report}");
        assert_eq!(report["group_alerts"], 1, "{report}");
    }
}

/// With 1,024 open files, a front has room for 512 people who wait. The second run is killed while they poll.
#[tokio::test]
async fn connections_are_spread_over_processes_that_end_with_the_benchmark() {
    let dir = tempfile::tempdir().unwrap();
    let words = "bench scale-out --only connections --connections 600 --seconds 1 --json";
    let mut bench = Command::new("sh");
    bench.args(["-c", "ulimit -n 1024 && exec \"$0\" \"$@\"", USHER]);
    bench.args(words.split(' ')).env("TMPDIR", dir.path());
    bench.kill_on_drop(true);

    let output = bench.output().await.unwrap();
    assert!(output.status.success(), "{output:?}");
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let count = |path: &str| report["connections"].pointer(path).unwrap().as_u64().unwrap();
    let counts = ["/held", "/fronts", "/client_processes"].map(count);
    assert_eq!(counts, [600, 2, 2], "{report}");
    assert!(count("/files_of_fronts") > 600, "{report}");
    assert!(count("/polls") > 0 && count("/sale/held") > 0, "{report}");

    let mut killed = bench.stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(killed.stderr.take().unwrap()).lines();
    let last = "600 connections are open";
    while !said.next_line().await.unwrap().unwrap().contains(last) {}
    // All processes of both runs have the directory in their environment.
    let running = || {
        let processes = std::fs::read_dir("/proc").unwrap().flatten();
        let environments = processes.filter_map(|it| std::fs::read(it.path().join("environ")).ok());
        let path = dir.path().to_str().unwrap();
        environments
            .filter(|it| String::from_utf8_lossy(it).contains(path))
            .count()
    };
    // The benchmark, the payment provider, three core nodes, two fronts and two client processes.
    assert!(running() >= 9);
    killed.kill().await.unwrap();
    eventually(async || match running() {
        0 => Ok(()),
        left => Err(format!("{left} processes are left")),
    })
    .await;
}

#[tokio::test]
async fn a_benchmark_without_a_majority_fails_and_keeps_the_logs() {
    let dir = tempfile::tempdir().unwrap();
    let words = "bench local --shards 1 --clients 1 --rate 10 --seconds 600 --stall-seconds 6";
    let mut bench = Command::new(USHER);
    bench.args(words.split(' ')).env("TMPDIR", dir.path());
    bench.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut bench = bench.kill_on_drop(true).spawn().unwrap();
    // The head of the table is printed when the cluster is ready.
    let mut table = BufReader::new(bench.stdout.take().unwrap()).lines();
    table.next_line().await.unwrap().unwrap();

    let read = |path| std::fs::read_to_string(path).unwrap_or_default();
    let threads = std::fs::read_dir(format!("/proc/{}/task", bench.id().unwrap())).unwrap();
    let children: String = threads.map(|it| read(it.unwrap().path().join("children"))).collect();
    let is_node = |pid: &&str| read(format!("/proc/{pid}/cmdline").into()).contains("--config");
    let nodes: Vec<_> = children.split_whitespace().filter(is_node).collect();
    let suspend = format!("kill -STOP {} {}", nodes[1], nodes[2]);
    assert!(
        Command::new("sh")
            .args(["-c", &suspend])
            .status()
            .await
            .unwrap()
            .success()
    );

    let output = bench.wait_with_output().await.unwrap();
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(
        !output.status.success() && said.contains("has stalled for 6 s"),
        "{said}"
    );
    let kept = std::fs::read_dir(dir.path()).unwrap().next().unwrap().unwrap().path();
    assert!(said.contains(kept.to_str().unwrap()), "{said}");
    assert!(!read(kept.join("node-1.log")).is_empty());
    assert!(!nodes.iter().any(is_node), "the nodes were killed");
}
