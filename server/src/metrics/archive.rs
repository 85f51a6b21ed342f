//! Metrics of the archive and of this node's index of it.

use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;

pub(crate) fn archive_metrics(archived: usize, unindexed: usize, registry: &mut Registry) {
    let value = |count: usize| ConstGauge::new(i64::try_from(count).unwrap_or(i64::MAX));
    registry.register("usher_archived_events", "Events in the archive", value(archived));
    let help = "Archived events whose orders this node cannot find yet";
    registry.register("usher_archive_unindexed_events", help, value(unindexed));
}
