//! Goal: `usher backup create` uses whichever listed node answers, and names every problem if none does.
//!
//! Method: one real node, and stand-ins for nodes that are down, silent, starting, or fail during the download.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::http::{StatusCode, Uri};
use ops::admin_client::AdminClient;
use ops::backup::chain::Chain;
use ops::backup::create::create;
use tokio::net::TcpListener;
use workload::local_cluster::ports::free_address;

use crate::support::in_process::{TestCluster, TestProvider, configs};
use crate::support::usher;

type Answer = (u16, Vec<u8>);

/// A proxy for `node`. `change` gets the number of each request, and the node's answer.
async fn proxy(node: SocketAddr, change: fn(usize, Answer) -> Answer) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    let count = Arc::new(AtomicUsize::new(0));
    let router = axum::Router::new().fallback(move |uri: Uri| async move {
        let client = AdminClient::new(&node.to_string()).expect("an address");
        let answer = client.get_bytes(&uri.to_string()).await.expect("an answer");
        let (status, body) = change(count.fetch_add(1, Ordering::Relaxed), answer);
        (StatusCode::from_u16(status).expect("a status"), body)
    });
    tokio::spawn(axum::serve(listener, router).into_future());
    address.to_string()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_comes_from_whichever_node_answers() {
    let root = tempfile::tempdir().expect("a directory");
    let provider = TestProvider::start().await;
    let cluster = TestCluster::start_new(configs(root.path(), 1, provider.address)).await;
    let node = cluster.admin_addresses()[0];
    let [down, also_down] = [(); 2].map(|()| free_address().expect("a port").to_string());
    let silent = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let silent = silent.local_addr().expect("an address").to_string();
    let failing = proxy(node, |number, answer| {
        if number < 3 {
            answer
        } else {
            (500, Vec::new())
        }
    })
    .await;
    let starting = proxy(node, |number, (status, body)| {
        if number > 0 {
            return (status, body);
        }
        let mut marks: serde_json::Value = serde_json::from_slice(&body).expect("JSON");
        marks["shards"] = 0.into();
        (status, marks.to_string().into_bytes())
    })
    .await;

    let succeeds = async |name: &str, addresses: Vec<String>| {
        let dir = root.path().join(name);
        create(&dir, &addresses, None).await.expect(name);
        Chain::open(&dir).expect(name).load().expect(name);
    };
    let names_both = async {
        let to = root.path().join("none").display().to_string();
        let both = format!("{down},{also_down}");
        let (code, said) = usher(&["backup", "create", "--to", &to, "--admin", &both]).await;
        assert!(
            code == 3 && said.contains(&down) && said.contains(&also_down),
            "{code}: {said}"
        );
    };
    futures::future::join4(
        succeeds("silent", vec![down.clone(), silent, node.to_string()]),
        succeeds("failing", vec![failing, node.to_string()]),
        succeeds("starting", vec![starting]),
        names_both,
    )
    .await;
    cluster.stop().await;
}
