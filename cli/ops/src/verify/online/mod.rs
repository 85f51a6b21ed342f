//! Verifies a running cluster from outside (`usher verify URL`).
//!
//! What clients were told ([`client_record`]), what every replica holds ([`replica`]), and what the payment
//! provider charged ([`provider`]) are fetched ([`fetch`]) and compared with each other ([`checks`]).
//! [`agreement`] compares the replicas' digests. The result is a [`VerificationReport`].

#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "observes a cluster from outside, in real time"
)]

pub mod agreement;
mod charges;
pub mod checks;
pub mod client_record;
mod confirmation;
pub mod fetch;
pub mod provider;
pub mod replica;

#[cfg(test)]
mod tests;

use std::net::SocketAddr;
use std::time::{Duration, SystemTime};

pub use checks::{Evidence, check, check_replicas};
pub use client_record::{ClientOrder, OrderOutcome};
use http_client::Target;
use ledger::Timestamp;

use super::clock;
pub use super::report::{Promise, Verdict, VerificationReport};

/// Why a promise is not judged that concerns every step of a sale.
pub const NEEDS_LOG: &str = "needs a log: `usher verify DIR` for a stopped node";

/// Compares running nodes (by their admin addresses) with each other and, if given, with the payment
/// provider's list: everything that can be verified without the clients' records. The cluster may be selling.
///
/// All replicas of a group have to be seen at one log index within `patience`, and a finding that a sale can
/// cause for a moment is reported only if it lasts that long.
pub async fn verify_nodes(
    admins: &[impl Into<Target> + Clone],
    provider: Option<SocketAddr>,
    patience: Duration,
) -> Result<VerificationReport, fetch::Error> {
    let first = admins.first().expect("the caller names at least one node");
    let read = async || {
        let replica = fetch::replica(first.clone()).await?;
        let payments = match provider {
            Some(provider) => Some(fetch::payments(provider).await?),
            None => None,
        };
        let mut report = VerificationReport::default();
        let evidence = Evidence {
            orders: None,
            replica: &replica,
            payments: payments.as_deref(),
            settled: false,
        };
        check(&evidence, &mut report);
        Ok(report)
    };
    let mut report = confirmation::confirm(read, patience).await?;
    agreement::await_agreement(admins, patience, &mut report).await?;
    let mut replicas = Vec::new();
    for admin in admins {
        replicas.push(fetch::replica(admin.clone()).await?);
    }
    check_replicas(&replicas, &mut report);
    let since_epoch = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH);
    let now = Timestamp(since_epoch.unwrap_or_default().as_millis() as u64);
    for (shard, group) in (1..).zip(replicas.iter().take(1).flat_map(|node| &node.groups)) {
        if let Some(found) = clock::jump(shard, Timestamp(group.now_ms), now) {
            report.add_violation(Promise::P5, found);
        }
    }
    for promise in [Promise::P5, Promise::P6, Promise::P7, Promise::P11] {
        report.not_judged(promise, NEEDS_LOG);
    }
    Ok(report)
}
