//! Metrics of this node's archives, hall plans and pictures.

use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use raft_node::blobs::{BlobKind, BlobUsage, Blobs};

use super::gauge;
use crate::blobs::SyncStatus;

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct KindLabel {
    kind: &'static str,
}

pub(crate) fn blob_metrics(blobs: &Blobs, sync: &SyncStatus, registry: &mut Registry) {
    register(|kind| blobs.usage(kind), blobs.damage_count(), sync, registry);
}

pub(super) fn register(
    usage: impl Fn(BlobKind) -> BlobUsage,
    damaged: u64,
    sync: &SyncStatus,
    registry: &mut Registry,
) {
    let registry = registry.sub_registry_with_prefix("usher");
    let mut add = |name: &str, help: &str, value: &dyn Fn(BlobKind) -> u64| {
        let family = Family::<KindLabel, Gauge>::default();
        for (kind, label) in [(BlobKind::Archive, "archive"), (BlobKind::Document, "document")] {
            family.get_or_create(&KindLabel { kind: label }).set(gauge(value(kind)));
        }
        registry.register(name, help, family);
    };
    add(
        "blob_files",
        "Archives, or hall plans and pictures, on this node",
        &|kind| usage(kind).files,
    );
    add("blob_size_bytes", "Size of these files", &|kind| usage(kind).bytes);
    add(
        "blob_missing_files",
        "Files that this node still has to fetch from other nodes",
        &|kind| sync.missing(kind),
    );
    registry.register(
        "blob_damaged_files",
        "Archives, hall plans and pictures that a reader or a scrub found damaged or gone",
        ConstCounter::new(damaged),
    );
}
