//! The DNS names by which certificates identify nodes and roles (RFC 6125, section 6.4).
//!
//! DNS names are used because every TLS library verifies them. No public authority signs names under
//! `.usher`.

use rustls::pki_types::{CertificateDer, ServerName};
use rustls::server::ParsedCertificate;

/// The name of a node, unique among all nodes of all clusters.
#[must_use]
pub fn node_name(cluster: u128, node: u64) -> String {
    format!("node-{node}.{cluster:032x}.usher")
}

/// The name shared by all certificates that grant `role`: `operator` or `reader`.
#[must_use]
pub fn role_name(cluster: u128, role: &str) -> String {
    format!("{role}.role.{cluster:032x}.usher")
}

/// For the name of a node, that of the [first node](crate::node_id::first) on its host.
pub(super) fn first_name(name: &str) -> Option<String> {
    let (node, cluster) = name.strip_prefix("node-")?.strip_suffix(".usher")?.split_once('.')?;
    let cluster = u128::from_str_radix(cluster, 16).ok()?;
    Some(node_name(cluster, crate::node_id::first(node.parse().ok()?)))
}

pub(super) fn has_name(certificate: &CertificateDer<'_>, name: &str) -> bool {
    let Ok(parsed) = ParsedCertificate::try_from(certificate) else {
        return false;
    };
    let Ok(name) = ServerName::try_from(name) else {
        return false;
    };
    rustls::client::verify_server_name(&parsed, &name).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_valid_dns_names_and_unique_per_node_and_cluster() {
        let name = node_name(0xab, 7);
        assert_eq!(name, "node-7.000000000000000000000000000000ab.usher");
        assert!(ServerName::try_from(name).is_ok());
        assert!(ServerName::try_from(role_name(u128::MAX, "operator")).is_ok());
        assert_ne!(node_name(1, 7), node_name(2, 7));
        assert_ne!(node_name(1, 7), node_name(1, 71));
    }
}
