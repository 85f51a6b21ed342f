//! Metrics of what a node reaches: other members and external services.

use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::registry::Registry;
use raft_node::health::{Connectivity, Service};

use super::gauge;
use crate::node_identity::host_of;

#[derive(Clone, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct MemberLabels {
    peer: u64,
    host: String,
}

#[derive(Clone, Copy, Debug, Hash, PartialEq, Eq, EncodeLabelSet)]
struct ServiceLabel {
    service: &'static str,
}

pub(super) fn reachability_metrics(
    connectivity: &Connectivity,
    reaches: impl Fn(Service) -> bool,
    registry: &mut Registry,
) {
    let registry = registry.sub_registry_with_prefix("usher");
    let members = Family::<MemberLabels, Gauge>::default();
    for member in connectivity.members.values() {
        // The encoder does not escape labels.
        let host = host_of(&member.address).replace(['"', '\\', '\n'], "");
        members
            .get_or_create(&MemberLabels {
                peer: member.node,
                host,
            })
            .set(member.answers().into());
    }
    registry.register(
        "peer_reachable",
        "1 if this node gets answers from the member, else 0",
        members,
    );
    registry.register(
        "cut_off",
        "1 if this node has no links in both directions with a majority, else 0",
        ConstGauge::new(i64::from(connectivity.is_cut_off)),
    );
    registry.register(
        "broken_links",
        "Running members with which this node has no link in one direction or both",
        ConstGauge::new(gauge(connectivity.broken.len() as u64)),
    );
    let services = Family::<ServiceLabel, Gauge>::default();
    for (service, label) in [(Service::Payments, "payments"), (Service::Mail, "mail")] {
        services
            .get_or_create(&ServiceLabel { service: label })
            .set(reaches(service).into());
    }
    registry.register(
        "service_reachable",
        "0 if this node cannot connect to the payment provider or the mail server, else 1",
        services,
    );
}
