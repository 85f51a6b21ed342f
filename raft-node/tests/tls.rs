//! Mutual TLS between nodes: only a node with its own certificate, signed by the right authority, takes part
//! in a cluster.

use crate::certificates;
use crate::toy;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use certificates::{Authority, CLUSTER, TlsDirectory};
use raft_node::platform::tls::{Tls, node_name};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use toy::{Adjust, Cluster, commit, eventually};

/// Configures each node with its certificates.
fn with(certificates: BTreeMap<u64, Option<Arc<Tls>>>) -> Adjust {
    Arc::new(move |config| config.tls.clone_from(&certificates[&config.node_id]))
}

fn tls_directories(root: &std::path::Path, authority: &Authority) -> BTreeMap<u64, TlsDirectory> {
    let directory = |node: u64| {
        let directory = TlsDirectory::new(root, &node.to_string());
        directory.set_authorities(&[authority]);
        directory.set_certificate(authority.sign(&node_name(CLUSTER, node), false));
        (node, directory)
    };
    (1..=3).map(directory).collect()
}

#[test]
fn a_node_refuses_its_own_certificate_when_its_peers_would() {
    let root = tempfile::tempdir().unwrap();
    let (ours, theirs) = (Authority::new("ours"), Authority::new("theirs"));
    let directory = TlsDirectory::new(root.path(), "1");
    let name = node_name(CLUSTER, 1);
    directory
        .set_authorities(&[&ours])
        .set_certificate(ours.sign(&name, false));
    directory.load_as(1).map(drop).unwrap();

    let refused = |directory: &TlsDirectory, says: &str| {
        let error = directory.load_as(1).map(drop).unwrap_err().to_string();
        assert!(error.contains(says), "{says}: {error}");
    };
    directory.set_certificate(ours.sign(&node_name(CLUSTER, 2), false));
    refused(&directory, "node-1.");
    directory.set_certificate(ours.sign(&node_name(CLUSTER + 1, 1), false));
    refused(&directory, "not a valid certificate of `node-1.");
    directory.set_certificate(ours.sign(&name, true));
    refused(&directory, "expired");
    directory.set_certificate(theirs.sign(&name, false));
    refused(&directory, "signed by an authority in ");
    let (cert, _) = ours.sign(&name, false);
    let (_, key) = ours.sign(&name, false);
    directory.set_certificate((cert.clone(), key));
    refused(&directory, "key.pem");
    directory.set_certificate((cert, "no PEM".to_owned()));
    refused(&directory, "key.pem");
    directory.set_certificate((String::new(), String::new()));
    refused(&directory, "cert.pem: holds no certificate in PEM");
    std::fs::remove_file(directory.files().ca).unwrap();
    refused(&directory, "ca.pem: ");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_with_certificates_replicate_and_a_connection_without_tls_is_closed() {
    let root = tempfile::tempdir().unwrap();
    let directories = tls_directories(root.path(), &Authority::new("ours"));
    let tls = directories.iter().map(|(n, directory)| (*n, Some(directory.load(*n))));
    let cluster = Cluster::start(3, vec![0], with(tls.collect())).await;
    for node in [1, 2, 3] {
        commit(&cluster.client(node), 0, &format!("by {node}")).await;
    }
    cluster.converge(0).await;

    let mut stream = TcpStream::connect(&cluster.peers[&1]).await.unwrap();
    stream.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").await.unwrap();
    let mut answer = Vec::new();
    let ended = tokio::time::timeout(Duration::from_secs(10), stream.read_to_end(&mut answer));
    // The connection may also be reset.
    let _ = ended.await.expect("the connection is closed");
    assert!(answer.len() < 16, "no more than an alert: {answer:?}");
}

/// Starts a cluster whose third node has the given certificates; the other two must exclude it and keep their
/// leader.
async fn assert_excluded(third: Option<Arc<Tls>>) {
    let root = tempfile::tempdir().unwrap();
    let ours = Authority::new("ours");
    let directories = tls_directories(root.path(), &ours);
    let mut tls = BTreeMap::from([1, 2].map(|node| (node, Some(directories[&node].load(node)))));
    tls.insert(3, third);
    let cluster = Cluster::start(3, vec![0], with(tls)).await;
    commit(&cluster.client(1), 0, "without the third").await;
    let index = commit(&cluster.client(2), 0, "and again").await;
    eventually("both have applied it", || {
        [1, 2]
            .iter()
            .all(|node| cluster.status(*node, 0).applied >= index)
            .then_some(())
    })
    .await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    let excluded = cluster.status(3, 0);
    assert_eq!((excluded.last_log_index, excluded.leader), (0, None));
    let terms = [1, 2].map(|node| cluster.status(node, 0).term);
    assert_eq!(terms, [cluster.status(1, 0).term; 2]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_without_certificates_takes_no_part() {
    assert_excluded(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_a_certificate_of_another_authority_takes_no_part() {
    let root = tempfile::tempdir().unwrap();
    let theirs = Authority::new("theirs");
    let directory = TlsDirectory::new(root.path(), "3");
    directory.set_authorities(&[&theirs]);
    directory.set_certificate(theirs.sign(&node_name(CLUSTER, 3), false));
    assert_excluded(Some(directory.load(3))).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_of_another_cluster_under_the_same_authority_takes_no_part() {
    let root = tempfile::tempdir().unwrap();
    let theirs = Authority::new("shared");
    let directory = TlsDirectory::new(root.path(), "3");
    directory.set_authorities(&[&theirs]);
    let name = node_name(CLUSTER + 1, 3);
    directory.set_certificate(theirs.sign(&name, false));
    let tls = Tls::load(directory.files(), &name, &["h2"]).unwrap();
    assert_excluded(Some(Arc::new(tls))).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_cannot_use_the_certificate_of_another_one() {
    let root = tempfile::tempdir().unwrap();
    let ours = Authority::new("ours");
    let directories = tls_directories(root.path(), &ours);
    // The third node has the second's certificate, which is signed by the trusted authority.
    let tls = BTreeMap::from([
        (1, Some(directories[&1].load(1))),
        (2, Some(directories[&2].load(2))),
        (3, Some(directories[&2].load(2))),
    ]);
    let cluster = Cluster::start(3, vec![0], with(tls)).await;
    commit(&cluster.client(1), 0, "without the third").await;
    tokio::time::sleep(Duration::from_secs(3)).await;
    let excluded = cluster.status(3, 0);
    assert_eq!((excluded.last_log_index, excluded.leader), (0, None));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_authority_and_all_certificates_can_be_replaced_while_the_cluster_runs() {
    let root = tempfile::tempdir().unwrap();
    let (old, new) = (Authority::new("old"), Authority::new("new"));
    let directories = tls_directories(root.path(), &old);
    let tls: BTreeMap<u64, Arc<Tls>> = directories.iter().map(|(n, d)| (*n, d.load(*n))).collect();
    let some = tls.iter().map(|(n, tls)| (*n, Some(tls.clone())));
    let mut cluster = Cluster::start(3, vec![0], with(some.collect())).await;
    commit(&cluster.client(1), 0, "with the old one").await;

    // Invalid files are reported and change nothing.
    directories[&1].set_certificate((String::new(), String::new()));
    assert!(tls[&1].reload().is_err());
    directories[&1].set_certificate(old.sign(&node_name(CLUSTER, 1), false));
    assert!(tls[&1].reload().unwrap());
    assert!(!tls[&1].reload().unwrap(), "nothing has changed since");

    let step = |authorities: &[&Authority], signer: Option<&Authority>| {
        for (node, directory) in &directories {
            directory.set_authorities(authorities);
            if let Some(signer) = signer {
                directory.set_certificate(signer.sign(&node_name(CLUSTER, *node), false));
            }
            assert!(tls[node].reload().unwrap());
        }
    };
    // Each step is completed on all nodes before the next. After each, a restarted node must connect again.
    step(&[&old, &new], None);
    cluster.kill(2);
    cluster.open(2).await;
    commit(&cluster.client(2), 0, "both are trusted").await;
    step(&[&old, &new], Some(&new));
    cluster.kill(3);
    cluster.open(3).await;
    commit(&cluster.client(3), 0, "the new one signs").await;
    step(&[&new], None);
    cluster.kill(1);
    cluster.open(1).await;
    commit(&cluster.client(1), 0, "only the new one is trusted").await;
    cluster.converge(0).await;
}

/// Keeps a connection open that never sends anything, and opens it again whenever it is closed.
async fn stay_silent(address: String) {
    loop {
        if let Ok(mut stream) = TcpStream::connect(&address).await {
            // Ends when the node closes the connection.
            let _ = stream.read(&mut [0]).await;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn silent_connections_do_not_keep_peers_out() {
    let root = tempfile::tempdir().unwrap();
    let directories = tls_directories(root.path(), &Authority::new("ours"));
    let tls = directories.iter().map(|(n, directory)| (*n, Some(directory.load(*n))));
    let mut cluster = Cluster::prepare(2, vec![0], with(tls.collect()), Vec::new());
    cluster.open(1).await;
    let mut silent = JoinSet::new();
    for _ in 0..300 {
        silent.spawn(stay_silent(cluster.peers[&1].clone()));
    }
    // Long enough for the first ones to be accepted.
    tokio::time::sleep(Duration::from_secs(1)).await;
    cluster.open(2).await;
    // Both voters are needed, and only node 2 has the first entry.
    cluster.nodes[&2].initialize().await.unwrap();
    commit(&cluster.client(2), 0, "in spite of them").await;
}
