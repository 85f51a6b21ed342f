//! Metrics of this node's replicas of the feeds.

use std::collections::BTreeMap;

use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use raft_node::feed::FeedStatus;

use super::{GaugeOf, GroupLabel, gauge};

const GAUGES: [GaugeOf<FeedStatus>; 4] = [
    (
        "feed_size_bytes",
        "Size of the segments of the group's feed on this node",
        |feed| gauge(feed.bytes),
    ),
    (
        "feed_missing_facts",
        "Facts that this node still has to fetch from other nodes",
        |feed| gauge(feed.missing),
    ),
    ("feed_first_number", "Number of the oldest fact that is kept", |feed| {
        gauge(feed.first)
    }),
    (
        "feed_next_number",
        "Number of the next fact that this node will add",
        |feed| gauge(feed.end),
    ),
];

pub(super) fn feed_metrics(feeds: &BTreeMap<u32, FeedStatus>, registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher");
    for (name, help, value) in GAUGES {
        let family = Family::<GroupLabel, Gauge>::default();
        for (&group, status) in feeds {
            family.get_or_create(&GroupLabel { group }).set(value(status));
        }
        registry.register(name, help, family);
    }
    let damaged = Family::<GroupLabel, Counter>::default();
    for (&group, status) in feeds {
        damaged.get_or_create(&GroupLabel { group }).inc_by(status.damaged);
    }
    let help = "Segments that were found damaged or missing on this node's disk";
    registry.register("feed_damaged_segments", help, damaged);
}
