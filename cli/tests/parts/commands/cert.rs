//! Certificates that `usher cert` creates, and their acceptance by nodes.

use std::path::Path;
use std::process::Command;

use raft_node::platform::tls::{Tls, TlsFiles, node_name};
use rcgen::{KeyPair, PKCS_ECDSA_P256_SHA256};
use uuid::Uuid;

use crate::support::USHER;

const CLUSTER: Uuid = Uuid::from_u128(0x0190_b1a0);

/// Runs `usher cert`. The error is its standard error.
fn cert(dir: &Path, words: &str) -> Result<(), String> {
    let words = words.replace("CLUSTER", &format!("--cluster-id {CLUSTER}"));
    let mut command = Command::new(USHER);
    command.arg("cert").args(words.split_whitespace());
    let output = command.arg("--dir").arg(dir).output().expect("usher starts");
    let error = String::from_utf8_lossy(&output.stderr).into_owned();
    match output.status.code() {
        Some(0) => Ok(()),
        Some(1 | 2) => Err(error),
        _ => panic!("{words}: {}: {error}", output.status),
    }
}

fn files(dir: &Path, stem: &str) -> TlsFiles {
    TlsFiles {
        ca: dir.join("ca.pem"),
        cert: dir.join(format!("{stem}.pem")),
        key: dir.join(format!("{stem}.key")),
    }
}

#[test]
fn a_certificate_is_accepted_only_for_its_own_names() {
    let root = tempfile::tempdir().unwrap();
    let dir = root.path();
    cert(dir, "create-ca").unwrap();
    cert(dir, "create-node CLUSTER --node 2 --host 127.0.0.1 --host n2.example").unwrap();
    cert(dir, "create-client CLUSTER --role operator --name anna").unwrap();

    let load = |name: &str| Tls::load(files(dir, "node-2"), name, &["h2"]).map(drop);
    load(&node_name(CLUSTER.as_u128(), 2)).unwrap();
    load("127.0.0.1").unwrap();
    load("n2.example").unwrap();
    let expiries = Tls::load(files(dir, "node-2"), "127.0.0.1", &["h2"]).unwrap().expiry();
    let expiries: Vec<_> = expiries
        .iter()
        .map(|expiry| (expiry.path.clone(), expiry.at_s))
        .collect();
    let platform = raft_node::platform::Platform::os(dir).unwrap();
    let now_s = platform.clock.now_ms() / 1_000;
    assert_eq!(expiries.len(), 2, "{expiries:?}");
    assert_eq!(
        (&expiries[0].0, &expiries[1].0),
        (&dir.join("ca.pem"), &dir.join("node-2.pem"))
    );
    let day_s = 86_400;
    assert!(
        (now_s + 20 * day_s..now_s + 4_000 * day_s).contains(&expiries[1].1),
        "{expiries:?}"
    );
    assert!(
        expiries[0].1 >= expiries[1].1,
        "the authority expires last: {expiries:?}"
    );
    let other = load(&node_name(CLUSTER.as_u128(), 3)).unwrap_err();
    assert!(other.to_string().contains("node-3."), "{other}");
    Tls::load_client(files(dir, "anna"), &["http/1.1"]).map(drop).unwrap();
    let as_node = Tls::load(files(dir, "anna"), "127.0.0.1", &["h2"]).map(drop);
    assert!(as_node.is_err(), "a client certificate is not accepted for a node");

    use std::os::unix::fs::PermissionsExt;
    for key in ["ca.key", "node-2.key", "anna.key"] {
        let mode = std::fs::metadata(dir.join(key)).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600, "{key}");
    }
}

#[test]
fn existing_files_are_not_replaced_and_invalid_arguments_create_none() {
    let root = tempfile::tempdir().unwrap();
    let dir = root.path();
    let refused = |words: &str, reason: &str| {
        let error = cert(dir, words).unwrap_err();
        assert!(error.contains(reason), "{words}: {error}");
    };
    refused("create-node CLUSTER --node 1 --host 127.0.0.1", "ca.key");
    cert(dir, "create-ca").unwrap();
    let before = std::fs::read(dir.join("ca.key")).unwrap();
    refused("create-ca", "ca.pem exists");
    assert_eq!(std::fs::read(dir.join("ca.key")).unwrap(), before);
    refused("create-node CLUSTER --node 0 --host 127.0.0.1", "--node");
    refused("create-node CLUSTER --node 1", "--host");
    refused("create-node CLUSTER --node 1 --host http://n1", "--host http://n1");
    refused("create-node CLUSTER --node 1 --host 127.0.0.1 --days 0", "--days");
    refused("create-client CLUSTER --role king --name anna", "king");
    refused("create-client CLUSTER --role reader --name ca", "--name");
    refused("create-client CLUSTER --role reader --name ../anna", "--name");
    let files: Vec<_> = std::fs::read_dir(dir).unwrap().collect();
    assert_eq!(files.len(), 2, "only those of the authority: {files:?}");
}

/// The library's default curve differs between its releases.
#[test]
fn keys_are_on_p256() {
    let root = tempfile::tempdir().unwrap();
    cert(root.path(), "create-ca --days 1").expect("an authority");
    let pem = std::fs::read_to_string(root.path().join("ca.key")).unwrap();
    let key = KeyPair::from_pem(&pem).expect("its key");
    assert_eq!(key.algorithm(), &PKCS_ECDSA_P256_SHA256);
}
