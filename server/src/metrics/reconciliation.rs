//! Metrics of a repair or restore that has not ended.

use catalogue::Catalogue;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::registry::Registry;

use crate::repair_wait;

pub(super) fn register(catalogue: &Catalogue, registry: &mut Registry) {
    let help = "1 while refunds wait until a restored cluster is reconciled with its payment provider";
    let is_pending = ConstGauge::new(i64::from(catalogue.awaits_reconciliation()));
    registry.register("usher_reconciliation_pending", help, is_pending);

    let help = "1 while a restored shop is closed, and keeps the money of lost orders";
    let are_held = ConstGauge::new(i64::from(catalogue.is_closed()));
    registry.register("usher_lost_payments_held", help, are_held);

    // A family without a series would not be listed at all.
    let cause = repair_wait::cause(catalogue);
    let waiting = Family::<Vec<(&str, String)>, Gauge>::default();
    let value = i64::from(cause.is_some());
    waiting
        .get_or_create(&vec![("cause", cause.unwrap_or_default())])
        .set(value);
    let help = "1 while a shard is closed for its repair, with what the repair waits for";
    registry.register("usher_repair_waiting", help, waiting);
}
