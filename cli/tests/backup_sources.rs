//! Goal: `usher backup create` uses whichever listed node answers, and names every problem if none does. The backup of
//! a shard that lags behind the other groups can be restored, and that shard does not sell.
//!
//! Method: one real node, and stand-ins for nodes that are down, silent, starting, fail during the download, or have a
//! short copy.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::http::{StatusCode, Uri};
use ops::admin_client::AdminClient;
use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::reconcile::reconcile;
use ops::backup::restore::restore;
use server::admin::backup::CommitIndexesView;
use server::admin::{MembersView, StatusView};
use tokio::net::TcpListener;
use workload::local_cluster::ports::free_address;

use crate::support::in_process::{APPLY, Buyers, TestCluster, TestProvider, configs, open_event, successor_configs};
use crate::support::{eventually, usher};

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
    let mut configs = configs(root.path(), 1, provider.address);
    // The logs keep all entries.
    configs[0].raft.snapshot_every_entries = 20_000;
    let cluster = TestCluster::start_new(configs).await;
    let node = cluster.admin_addresses()[0];
    let [down, also_down] = [(); 2].map(|()| free_address().expect("a port").to_string());
    let silent = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let silent = silent.local_addr().expect("an address").to_string();
    let failing = proxy(
        node,
        |number, answer| {
            if number < 3 { answer } else { (500, Vec::new()) }
        },
    )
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
    check_lagging_copy(&cluster, root.path(), provider.address).await;
    cluster.stop().await;
}

async fn check_lagging_copy(cluster: &TestCluster, root: &Path, provider: SocketAddr) {
    let buyers = Buyers::start(cluster, &open_event(cluster).await.id, 4, 1).await;
    buyers.await_paid(8).await;
    buyers.stop().await;
    let node = cluster.admin_addresses()[0];
    // Shard 1 has no majority, and its copy ends before the event.
    let lagging = proxy(node, |_, (status, body)| {
        let Ok(mut marks) = serde_json::from_slice::<CommitIndexesView>(&body) else {
            return (status, body);
        };
        (marks.groups[1].index, marks.groups[1].is_unconfirmed) = (1, true);
        (status, serde_json::to_vec(&marks).expect("JSON"))
    })
    .await;
    let whole = create(&root.join("whole"), &[lagging.clone(), node.to_string()], None).await;
    assert!(
        whole
            .expect("another node reaches the shard")
            .manifest
            .lost_shards
            .is_empty()
    );

    let dir = root.join("marked");
    let marked = create(&dir, &[lagging], None).await.expect("a backup");
    assert_eq!(marked.manifest.lost_shards, [1].into());
    let new = successor_configs(&root.join("new"), 1, &cluster.configs[0], provider);
    let restored = restore(&dir, &new, None, None, &[]).await.expect("restored");
    assert_eq!(restored.lagging_shards, [1].into());
    let found = reconcile(&new[0], APPLY).await.expect("reconciled");
    assert!(!found.payments.is_empty(), "{found:?}");
    let new = TestCluster::start(new).await;
    let admin = AdminClient::new(&new.admin_names()[0]).expect("an address");
    eventually(async || {
        let status: StatusView = admin
            .get_json("/admin/status")
            .await
            .map_err(|error| error.to_string())?;
        let led = status
            .groups
            .iter()
            .filter(|group| group.leader.is_some())
            .map(|group| group.group);
        let is_named = status
            .health
            .warnings
            .iter()
            .any(|it| it.contains("repair-shard --shard 1"));
        (led.eq([0, 2, 3, 4]) && is_named)
            .then_some(())
            .ok_or(format!("{status:?}"))
    })
    .await;
    let members: MembersView = admin.get_json("/admin/members").await.expect("the members");
    assert_eq!(members.groups[1].wanted_voters, [1]);
    let core = &new.admin_names()[0];
    let repair = ["cluster", "repair-shard", "--shard", "1", "--yes"];
    let (code, said) = usher(&[&repair[..], &["--admin", core]].concat()).await;
    assert!(code == 0 && said.contains("returned: payment"), "{said}");
    new.await_ready().await;
    new.stop().await;
}
