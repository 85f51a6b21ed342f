//! Metrics of the scrubber, by kind of file.

use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use raft_node::scrub::ScrubStatus;

use super::{GaugeOf, gauge};

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct KindLabel {
    kind: &'static str,
}

type CounterOf = (&'static str, &'static str, fn(&ScrubStatus) -> u64);

const COUNTERS: [CounterOf; 2] = [
    ("scrub_read_bytes", "Bytes that were read back", |status| {
        status.totals.bytes
    }),
    (
        "scrub_damaged_files",
        "Files that a scrub found damaged or missing, repaired or not",
        |status| status.totals.damaged,
    ),
];

const GAUGES: [GaugeOf<ScrubStatus>; 3] = [
    (
        "scrub_unrepaired_files",
        "Files that could not be checked or repaired so far",
        |status| gauge(status.progress.unrepaired.len() as u64),
    ),
    (
        "scrub_finished_seconds",
        "End of the last complete pass, in seconds since 1970; 0 before the first",
        |status| gauge(status.progress.finished_ms.unwrap_or(0) / 1_000),
    ),
    (
        "scrub_overdue_seconds",
        "Time without a complete pass beyond twice the configured interval",
        |status| gauge(status.overdue_ms / 1_000),
    ),
];

pub fn scrub_metrics(kinds: &[ScrubStatus], registry: &mut Registry) {
    let registry = registry.sub_registry_with_prefix("usher");
    let label = |status: &ScrubStatus| KindLabel {
        kind: status.kind.name(),
    };
    for (name, help, value) in COUNTERS {
        let family = Family::<KindLabel, Counter>::default();
        for status in kinds {
            family.get_or_create(&label(status)).inc_by(value(status));
        }
        registry.register(name, help, family);
    }
    for (name, help, value) in GAUGES {
        let family = Family::<KindLabel, Gauge>::default();
        for status in kinds {
            family.get_or_create(&label(status)).set(value(status));
        }
        registry.register(name, help, family);
    }
}
