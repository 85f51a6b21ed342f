//! The status and metrics of all nodes at one moment.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use ops::admin_client::AdminClient;
use server::admin::StatusView;
use server::metric_rates::{Scrape, ScrapePair};

/// A node that does not answer within this time is shown as down.
const NODE_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Debug)]
pub struct Sample {
    pub at: Instant,
    /// By the address of the admin listener; `None` where no node answered.
    pub nodes: Vec<(String, Option<NodeSample>)>,
}

#[derive(Debug)]
pub struct NodeSample {
    pub status: StatusView,
    pub metrics: Scrape,
}

impl Sample {
    /// Asks all nodes at the same time.
    pub async fn take(clients: &[AdminClient]) -> Self {
        let requests = clients.iter().map(|client| async move {
            let node = tokio::time::timeout(NODE_TIMEOUT, fetch(client)).await;
            (client.name().to_owned(), node.ok().flatten())
        });
        Self {
            at: Instant::now(),
            nodes: futures::future::join_all(requests).await,
        }
    }

    /// The nodes that answered.
    pub fn answered(&self) -> impl Iterator<Item = &NodeSample> {
        self.nodes.iter().filter_map(|(_, node)| node.as_ref())
    }

    /// A metric by shard. Each replica reports it as of its last applied entry, so the highest value is the
    /// newest.
    pub fn by_shard(&self, name: &str, labels: &[(&str, &str)]) -> BTreeMap<u32, f64> {
        let mut shards = BTreeMap::new();
        for node in self.answered() {
            for (shard, value) in node.metrics.by_number(name, "shard", labels) {
                let highest: &mut f64 = shards.entry(shard).or_default();
                *highest = highest.max(value);
            }
        }
        shards
    }
}

async fn fetch(client: &AdminClient) -> Option<NodeSample> {
    let status: StatusView = client.get_json("/admin/status").await.ok()?;
    let (_, text) = client.get_bytes("/metrics").await.ok()?;
    let metrics = Scrape::parse(&String::from_utf8_lossy(&text));
    Some(NodeSample { status, metrics })
}

/// The metrics of all nodes that answered both times.
pub fn pairs<'a>(before: &'a Sample, now: &'a Sample) -> Vec<ScrapePair<'a>> {
    let nodes = before.nodes.iter().zip(&now.nodes);
    let both = nodes.filter_map(|((_, before), (_, now))| {
        Some(ScrapePair {
            before: &before.as_ref()?.metrics,
            now: &now.as_ref()?.metrics,
        })
    });
    both.collect()
}
