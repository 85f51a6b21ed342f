//! Goal: changed payment accounts apply once every node has them, and until then the status and a metric name each
//! difference.
//!
//! Method: three nodes, of which the third has another shop name. It is the last to get a new account for all houses.

use http_client::Request;
use server::config::{Config, Payments};

use crate::support::in_process::{Buyers, TestCluster, TestProvider, configs, open_event};
use crate::support::{call, eventually, metrics, succeed};

/// Waits until every node has these warnings about settings and no others.
async fn await_differences(cluster: &TestCluster, expected: &[&str]) {
    for admin in cluster.admin_addresses() {
        eventually(async || {
            let count = metrics(admin).await.sum("usher_settings_differences", &[]);
            let is_expected = count as usize == expected.len();
            is_expected.then_some(()).ok_or(format!("{count} differences"))
        })
        .await;
    }
    let status = succeed(&["cluster", "status", "--admin", &cluster.admin_names()[2]]).await;
    assert!(expected.iter().all(|it| status.contains(it)), "{status}");
}

/// Sells at least one order at node 1, and returns the number of payments at `provider`.
async fn sell(cluster: &TestCluster, event: &str, seed: u64, provider: &TestProvider) -> usize {
    let buyers = Buyers::start_at(&cluster.http_addresses()[..1], event, 1, seed).await;
    buyers.await_paid(1).await;
    buyers.stop().await;
    let (_, books) = call(provider.address, &Request::get("/v1/ledger")).await;
    books["payments"].as_array().expect("a list").len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_is_used_once_all_nodes_have_it_and_differences_are_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let (default, opera) = (TestProvider::start().await, TestProvider::start().await);
    let secret_file = dir.path().join("webhook-secret");
    std::fs::write(&secret_file, "whsec_of_the_opera").expect("it can be written");
    let change = |config: &mut Config| {
        config.payments.accounts = vec![Payments {
            name: Some("opera".to_owned()),
            houses: vec!["*".to_owned()],
            webhook_secret: None,
            webhook_secret_file: Some(secret_file.clone()),
            ..Payments::sandbox(format!("http://{}", opera.address), "")
        }];
    };
    let mut configs = configs(dir.path(), 3, default.address);
    "Opera".clone_into(&mut configs[2].shop_name);
    let cluster = TestCluster::start_new(configs.clone()).await;
    let event = open_event(&cluster).await.id;
    let shop_name = "the setting `shop_name` differs between nodes 1, 2 and node 3";
    await_differences(&cluster, &[shop_name]).await;
    // The first accounts are adopted with the first placement.
    succeed(&["cluster", "watch", "--admin", &cluster.admin_names()[0]]).await;
    cluster.stop().await;

    configs[..2].iter_mut().for_each(change);
    let cluster = TestCluster::start(configs.clone()).await;
    cluster.await_ready().await;
    let account = "the payment account `opera` differs between the settings of nodes 1, 2 and node 3";
    // The default account loses the houses that the new one takes.
    let former = account.replace("`opera`", "`default`");
    await_differences(&cluster, &[account, &former, shop_name]).await;
    assert_eq!(sell(&cluster, &event, 1, &opera).await, 0);
    cluster.stop().await;

    change(&mut configs[2]);
    configs[2].shop_name = configs[0].shop_name.clone();
    let cluster = TestCluster::start(configs).await;
    cluster.await_ready().await;
    await_differences(&cluster, &[]).await;
    assert_ne!(sell(&cluster, &event, 2, &opera).await, 0);
    cluster.stop().await;
}
