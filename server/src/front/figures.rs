//! The metrics that only a front has.

use std::time::Duration;

use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::{Registry, Unit};

#[derive(Default)]
pub(crate) struct FrontFigures {
    pub(super) core_nodes: usize,
    pub(super) core_nodes_ready: usize,
    pub(super) views: usize,
    pub(super) view_age: Duration,
    /// Forwarded requests that a core node has answered, and the others.
    pub(super) answered: u64,
    pub(super) failed: u64,
}

impl FrontFigures {
    pub(crate) fn register(&self, registry: &mut Registry) {
        let front = registry.sub_registry_with_prefix("usher_front");
        let mut gauge = |name, help, value| front.register(name, help, ConstGauge::new(value as i64));
        gauge("core_nodes", "Core nodes of the cluster", self.core_nodes);
        let help = "Core nodes that answer this front and are ready";
        gauge("core_nodes_ready", help, self.core_nodes_ready);
        let help = "Events that this front answers for itself";
        gauge("views", help, self.views);
        let help = "Upper bound of the age of the oldest view";
        let age = ConstGauge::new(self.view_age.as_secs_f64());
        front.register_with_unit("view_age", help, Unit::Seconds, age);
        let forwarded = Family::<Vec<(&str, &str)>, Counter>::default();
        for (outcome, count) in [("answered", self.answered), ("failed", self.failed)] {
            let labels = vec![("outcome", outcome)];
            forwarded.get_or_create(&labels).inc_by(count);
        }
        let help = "Requests that were forwarded to core nodes";
        front.register("forwarded", help, forwarded);
    }
}
