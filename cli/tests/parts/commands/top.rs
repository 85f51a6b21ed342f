//! Aggregation of the nodes' metrics in `usher top`.

use std::collections::BTreeMap;
use std::time::Instant;

use cli::parts::{NodeSample, Sample, pairs};
use server::admin::StatusView;
use server::metric_rates::{Scrape, ScrapePair};

fn sample(metrics: &[Option<&str>]) -> Sample {
    let node = |text: &&str| NodeSample {
        status: StatusView {
            payment_keys: None,
            role: server::config::Role::Core,
            node_id: 1,
            cluster_id: uuid::Uuid::nil(),
            version: "0".to_owned(),
            http: ([127, 0, 0, 1], 1).into(),
            groups: Vec::new(),
            health: Default::default(),
        },
        metrics: Scrape::parse(text),
    };
    let nodes = metrics.iter();
    Sample {
        at: Instant::now(),
        nodes: nodes.map(|text| (String::new(), text.as_ref().map(node))).collect(),
    }
}

#[test]
fn metrics_are_compared_only_of_nodes_that_answered_twice() {
    let before = sample(&[Some("a 10\n"), Some("a 5\n"), None]);
    let now = sample(&[Some("a 12\n"), None, Some("a 7\n")]);
    let both = pairs(&before, &now);
    let increase = |pair: &ScrapePair<'_>| pair.now.sum("a", &[]) - pair.before.sum("a", &[]);
    assert_eq!(both.iter().map(increase).collect::<Vec<_>>(), [2.0]);
}

#[test]
fn a_shards_metric_is_not_added_up_over_its_replicas() {
    let now = sample(&[Some("w{shard=\"1\"} 4\n"), Some("w{shard=\"1\"} 5\nw{shard=\"2\"} 1\n")]);
    let shards = now.by_shard("w", &[]);
    assert_eq!(shards, BTreeMap::from([(1, 5.0), (2, 1.0)]));
}
