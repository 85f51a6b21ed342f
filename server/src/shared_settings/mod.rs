//! The settings that all nodes must share (ADR 0138).
//!
//! Every member reports its payment accounts and hashes of the other shared settings to the system group, and follows
//! the accounts that the log has adopted. A front is not registered, so it compares its hashes with those of the core
//! nodes.

mod differences;
mod digests;
mod reporter;

use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;

pub(crate) use self::differences::{differences, differences_of_front};
#[cfg(not(madsim))]
pub(crate) use self::digests::secret_digest;
pub(crate) use self::digests::{digests, key_fingerprint};
pub(crate) use self::reporter::{Reporter, identify_briefly};

pub(crate) fn register_metric(differences: usize, registry: &mut Registry) {
    registry.sub_registry_with_prefix("usher").register(
        "settings_differences",
        "Shared settings that differ between nodes, or from the recorded payment accounts",
        ConstGauge::new(i64::try_from(differences).unwrap_or(i64::MAX)),
    );
}
