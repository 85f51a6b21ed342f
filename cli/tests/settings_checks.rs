//! Goal: before a sale, an operator finds out whether the settings for the services of others work.
//!
//! Method: `usher mail check` with a mail server of others, and nodes on a machine without certificates of authorities,
//! which the environment imitates.

use crate::support;

use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::Duration;

use http_client::{Connection, Request};
use support::{USHER, usher};
use test_passes::Chain;
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

/// A cluster of one node whose settings are written, and which is not started.
fn prepare(dir: &Path) -> Cluster {
    let plan = Plan::new(1, 1, dir);
    let cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    cluster
}

fn path(path: &Path) -> &str {
    path.to_str().expect("a path in UTF-8")
}

struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mail_check_names_each_step_and_what_to_do() {
    let dir = tempfile::tempdir().expect("a directory");
    let install = || test_programs::python("aiosmtpd", "aiosmtpd==1.4.6");
    let program = tokio::task::spawn_blocking(install).await;
    let Some(program) = program.expect("nothing is missing") else {
        return;
    };
    prepare(&dir.path().join("cluster"));
    let config = dir.path().join("cluster/node-1.toml");
    let config = path(&config);
    let server = free_address().expect("a port");
    let check = async |smtp: &str, from: &str| {
        let (smtp, from) = (format!("mail.smtp={smtp}"), format!("mail.from={from}"));
        let settings = ["--config", config, "--set", &smtp, "--set", &from];
        usher(&[&["mail", "check", "ann@example.net"][..], &settings].concat()).await
    };
    let url = format!("smtp://{server}");
    let sender = "Old Theatre <tickets@example.org>";

    let (code, said) = check(&url, sender).await;
    assert_eq!(code, 1);
    assert!(said.contains("\nconnection  FAILED: "), "{said}");
    assert!(said.contains("To do: "), "{said}");

    let mails = dir.path().join("mails");
    let mut command = Command::new(program);
    command.args(["-n", "-c", "aiosmtpd.handlers.Mailbox"]);
    command.arg(&mails).args(["-l", &server.to_string()]);
    let _server = Process(command.spawn().expect("it starts"));
    while tokio::net::TcpStream::connect(server).await.is_err() {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    let (code, said) = check(&url, sender).await;
    assert_eq!(code, 0, "{said}");
    let steps = said.lines().map(|line| line.split(' ').next().unwrap_or_default());
    let steps: Vec<&str> = steps.collect();
    assert_eq!(
        steps,
        [
            "sender",
            "server",
            "connection",
            "encryption",
            "login",
            "mail",
            "spf",
            "dmarc"
        ]
    );
    assert!(said.contains("\ndmarc       not checked: "), "{said}");
    let delivery = said.lines().find(|line| line.starts_with("mail "));
    assert!(delivery.is_some_and(|line| !line.contains("To do")), "{said}");
    let delivered = std::fs::read_dir(mails.join("new")).expect("a mailbox").count();
    assert_eq!(delivered, 1);

    for (smtp, from, expected) in [
        (&*url, "tickets@localhost", "sender      FAILED: "),
        (&url, "Old Theatre", "settings    FAILED: mail.from"),
        (
            &format!("smtp://user:hunter22@{server}"),
            sender,
            "login       FAILED: ",
        ),
        (&format!("smtps://{server}"), sender, "encryption  FAILED: "),
        (&format!("smtp://{server}?tls=required"), sender, "encryption  FAILED: "),
    ] {
        let (code, said) = check(smtp, from).await;
        assert_eq!(code, 1, "{smtp} {from}");
        assert!(said.contains(expected), "{expected}: {said}");
        assert!(!said.contains("hunter22"), "{said}");
    }
    let (code, said) = usher(&["mail", "check", "ann@example.net", "--config", config]).await;
    assert_eq!(code, 1);
    assert!(said.contains("mail: is missing"), "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn files_for_wallets_that_do_not_fit_together_are_named() {
    let chain = tokio::task::spawn_blocking(Chain::new).await;
    let Some(chain) = chain.expect("nothing is missing") else {
        return;
    };
    chain.write("account.json", b"{}");
    let dir = tempfile::tempdir().expect("a directory");
    prepare(&dir.path().join("cluster"));
    let config = dir.path().join("cluster/node-1.toml");
    let file = |name: &str| path(&chain.path().join(name)).to_owned();
    let check = async |key: &str, google: Option<&str>| {
        let mut settings = vec![
            format!("apple_wallet.certificate={}", file("pass.pem")),
            format!("apple_wallet.key={}", file(key)),
            format!("apple_wallet.issuer={}", file("wwdr.pem")),
            "apple_wallet.push=true".to_owned(),
        ];
        settings.extend(google.into_iter().flat_map(|google| {
            let file = format!("google_wallet.key_file={}", file(google));
            [file, "google_wallet.issuer_id=17".to_owned()]
        }));
        let settings = settings.iter().flat_map(|setting| ["--set", setting]);
        let command = ["config", "check", path(&config)].into_iter();
        usher(&command.chain(settings).collect::<Vec<_>>()).await
    };
    let (code, said) = check("pass.key", None).await;
    assert_eq!(code, 0, "{said}");
    for (key, google, expected) in [
        ("wwdr.key", None, "apple_wallet.key: the key does not belong to"),
        ("no.key", None, "apple_wallet.key: "),
        ("pass.key", Some("account.json"), "google_wallet.key_file: this is not"),
    ] {
        let (code, said) = check(key, google).await;
        assert_ne!(code, 0, "{said}");
        assert!(said.contains(expected), "{expected}: {said}");
    }
}

#[tokio::test]
async fn config_check_names_every_refusal_and_changes_nothing() {
    let dir = tempfile::tempdir().expect("a directory");
    let cluster = prepare(dir.path());
    let config = dir.path().join("node-1.toml");
    let text = std::fs::read_to_string(&config).expect("settings");
    std::fs::write(&config, format!("long_ticket_codes = true\n{text}")).expect("written");
    let settings = [
        "dev=false",
        "http=192.0.2.1:8080",
        "admin=192.0.2.1:8091",
        "shards=0",
        "mail.smtp=smtp://mail.invalid",
        "mail.from=tickets@example.org",
        "mail.password_file=no.password",
    ];
    let settings = settings.into_iter().flat_map(|setting| ["--set", setting]);
    let command = ["config", "check", path(&config)].into_iter();
    let (code, said) = usher(&command.chain(settings).collect::<Vec<_>>()).await;
    assert_eq!(code, 2, "{said}");
    for expected in [
        "unknown key `long_ticket_codes`",
        "\n- shards: ",
        "\n- secret: ",
        "\n- tls: ",
        "\n- trusted_proxies: ",
        "\n- mail.password_file: ",
        "warning: mail.smtp: ",
        "only with the role buyer",
    ] {
        assert_eq!(said.matches(expected).count(), 1, "{expected}: {said}");
    }
    let data = std::fs::read_dir(&cluster.nodes[0].dir);
    assert_eq!(data.map_or(0, Iterator::count), 0);
}

/// The program on a machine without certificates of authorities.
fn program_without_authorities(dir: &Path) -> PathBuf {
    let script = dir.join("usher-without-authorities");
    let nothing = dir.join("nothing");
    std::fs::create_dir(&nothing).expect("a directory");
    let nothing = path(&nothing);
    let text =
        format!("#!/bin/sh\nexport SSL_CERT_FILE={nothing}/ca.pem SSL_CERT_DIR={nothing}\nexec {USHER} \"$@\"\n");
    std::fs::write(&script, text).expect("a script");
    let mode = std::fs::Permissions::from_mode(0o755);
    std::fs::set_permissions(&script, mode).expect("executable");
    script
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_says_that_certificates_of_authorities_are_missing() {
    let dir = tempfile::tempdir().expect("a directory");
    let program = program_without_authorities(dir.path());
    let mut cluster = prepare(&dir.path().join("cluster"));
    let config = dir.path().join("cluster/node-1.toml");
    let run = |command: &[&str], settings: &[&str]| {
        let settings = settings.iter().flat_map(|setting| ["--set", setting]);
        let output = Command::new(&program)
            .args(command)
            .args(settings)
            .output()
            .expect("it starts");
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8_lossy(&text).into_owned();
        eprintln!("$ usher {}\n{text}", command.join(" "));
        (output.status.code(), text)
    };
    let (check, start) = (["config", "check", path(&config)], ["start", "--config", path(&config)]);
    // Draws need the servers of the beacon.
    let secret = format!("secret={}", "01".repeat(32));
    let beacon = "beacon_urls=[\"https://beacon.invalid\"]";
    let production = ["dev=false", &secret, beacon];
    for command in [&check, &start] {
        let (code, said) = run(command, &production);
        assert_eq!(code, Some(2), "{said}");
        assert!(said.contains("Install the package ca-certificates"), "{said}");
        assert!(said.contains("beacon_urls"), "{said}");
    }
    assert!(!cluster.nodes[0].dir.join("identity").exists());
    // A house without waiting rooms has not chosen any.
    let (code, said) = run(&check, &["dev=false", &secret]);
    assert_eq!(code, Some(0));
    assert!(said.contains("warning: "), "{said}");

    // `usher dev` and `usher demo` run such nodes.
    cluster.nodes[0].program = Some(program.clone());
    cluster.start_node(0).expect("a node");
    cluster.initialize().await.expect("the node is ready");
    cluster.kill_node(0);

    // A node with data starts, and says what fails. No mail is due, so the server is not called.
    let mail = ["mail.smtp=smtps://mail.invalid", "mail.from=tickets@example.org"];
    let (code, said) = run(&check, &mail);
    assert_eq!(code, Some(0));
    assert!(said.contains("warning: ") && said.contains("mail.smtp"), "{said}");
    let settings = mail.iter().flat_map(|one| ["--set".to_owned(), (*one).to_owned()]);
    let settings: Vec<String> = settings.collect();
    cluster.nodes[0].program = Some(program);
    cluster.start_node_with(0, &settings).expect("a node");
    cluster.await_all_ready(Duration::from_secs(60)).await.expect("ready");
    let mut connection = Connection::new(cluster.nodes[0].admin);
    let metrics = connection
        .call(&Request::get("/metrics"), Duration::from_secs(20))
        .await;
    let metrics = String::from_utf8_lossy(metrics.expect("an answer").body).into_owned();
    assert!(metrics.contains("usher_authorities_missing 1\n"), "{metrics}");
    cluster.stop().await;
}
