//! Keeps a link to every member of this node's groups, before it is needed.
//!
//! A candidate must receive votes from a majority at once. A link that is dialled only then costs an election
//! timeout.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use crate::client::Client;
use crate::transport::link::Link;

const CHECK_INTERVAL: Duration = Duration::from_millis(500);

/// Dials members that have no link yet, until the task is dropped.
pub(crate) async fn run(client: Client) {
    loop {
        links_to_members(&client);
        client.wait_for_round(CHECK_INTERVAL).await;
    }
}

/// Links to all other members of this node's groups; dials those that have none.
pub(crate) fn links_to_members(client: &Client) -> Vec<(u64, Arc<Link>)> {
    let mut seen = BTreeSet::from([client.context.config.node_id]);
    let mut links = Vec::new();
    for group in &client.context.groups.all() {
        let stored = group.raft.metrics().borrow().membership_config.clone();
        for (member, _) in stored.membership().nodes() {
            if seen.insert(*member)
                && let Some(link) = client.link(group, *member)
            {
                links.push((*member, link));
            }
        }
    }
    links
}
