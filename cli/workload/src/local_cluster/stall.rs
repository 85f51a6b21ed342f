//! Detection of a local cluster that has stalled, for benchmarks.
//!
//! The nodes are found by their settings files, so one watch covers all clusters that a benchmark starts in its
//! directory. A node that refuses connections was stopped on purpose, or fails the benchmark's own requests.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use futures::future::{BoxFuture, join_all};
use ops::verify::online::fetch;
use server::admin::{GroupView, StatusView};

use super::{Error, config_files};

const POLLS_PER_LIMIT: u32 = 6;

/// A state that must not last, with the index of the last applied entry.
type Troubles = BTreeMap<String, (u64, &'static str)>;

/// Resolves when a group of a cluster in `dir` has been in trouble for `limit`, without applying an entry.
pub fn watch(dir: &Path, limit: Duration) -> BoxFuture<'_, Error> {
    Box::pin(async move {
        let interval = limit / POLLS_PER_LIMIT;
        let mut since = BTreeMap::new();
        loop {
            tokio::time::sleep(interval).await;
            let polled_at = Instant::now();
            let troubles = poll(config_files::admin_addresses(dir), interval).await;
            since.retain(|what, (applied, _)| troubles.get(what).is_some_and(|now| now.0 == *applied));
            for (what, (applied, reason)) in troubles {
                let (_, start) = since.entry(what.clone()).or_insert((applied, polled_at));
                if start.elapsed() >= limit {
                    let seconds = limit.as_secs();
                    return Error::Stalled { what, seconds, reason };
                }
            }
        }
    })
}

async fn poll(admins: Vec<SocketAddr>, timeout: Duration) -> Troubles {
    let status = |admin| fetch::json::<StatusView>(admin, "/admin/status", timeout);
    let answers = join_all(admins.into_iter().map(status)).await;
    let mut groups = BTreeMap::<u32, Vec<(u64, &GroupView)>>::new();
    for status in answers.iter().flatten() {
        // A group has no voters before it is initialized, which has a timeout of its own.
        for replica in status.groups.iter().filter(|it| !it.voters.is_empty()) {
            groups.entry(replica.group).or_default().push((status.node_id, replica));
        }
    }
    let mut errors = answers.iter().filter_map(|answer| answer.as_ref().err());
    if groups.is_empty() && errors.any(fetch::Error::is_timeout) {
        return [("the cluster".to_owned(), (0, "no node answers"))].into();
    }
    let named = |(group, replicas): (u32, Vec<_>)| Some((format!("group {group}"), trouble(&replicas)?));
    groups.into_iter().filter_map(named).collect()
}

/// `replicas`: those of one group that have answered, with their nodes.
fn trouble(replicas: &[(u64, &GroupView)]) -> Option<(u64, &'static str)> {
    let (_, newest) = replicas
        .iter()
        .max_by_key(|(_, it)| (it.term, it.role == "leader", it.applied))?;
    let answering: BTreeSet<u64> = replicas.iter().map(|(node, _)| *node).collect();
    let voters = newest.voters.iter().filter(|voter| answering.contains(voter));
    let reason = if voters.count() <= newest.voters.len() / 2 {
        "no majority of its voters answers"
    } else if newest.role != "leader" {
        "it has no leader"
    } else if newest.applied < newest.last_log {
        "its leader does not apply its log"
    } else {
        return None;
    };
    let applied = replicas.iter().map(|(_, it)| it.applied).max()?;
    Some((applied, reason))
}
