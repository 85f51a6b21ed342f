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
pub(super) mod archive;
mod charges;
pub mod checks;
pub mod client_record;
mod confirmation;
pub mod fetch;
pub mod provider;
pub mod replica;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, SystemTime};

pub use checks::{Evidence, check, check_replicas};
pub use client_record::{ClientOrder, OrderOutcome};
use ledger::Timestamp;
use server::config::Role;

use self::archive::{CheckedEvent, Sales};
use super::clock;
pub use super::report::{Promise, Verdict, VerificationReport};
use crate::endpoint::Endpoint;

/// Why a promise is not judged that concerns every step of a sale.
pub const NEEDS_LOG: &str = "needs a log: `usher verify DIR` for a stopped node";

/// Compares running nodes (by their admin addresses) with each other and, if given, with the payment
/// providers' lists: everything that can be verified without the clients' records. The cluster may be selling.
/// Fronts are skipped, because they store nothing.
///
/// All replicas of a group have to be seen at one log index within `patience`, and a finding that a sale can
/// cause for a moment is reported only if it lasts that long.
pub async fn verify_nodes(
    admins: &[impl Into<Endpoint> + Clone],
    providers: impl IntoIterator<Item = SocketAddr>,
    patience: Duration,
) -> Result<VerificationReport, fetch::Error> {
    let providers = &Vec::from_iter(providers);
    let admins = &members(admins).await?;
    let first = &admins[0];
    let mut flawless = BTreeMap::new();
    let read = async || check_sales(first, providers, &mut flawless).await;
    let mut report = confirmation::confirm(read, patience).await?;
    agreement::await_agreement(admins, patience, &mut report).await?;
    let mut replicas = Vec::new();
    for admin in admins {
        replicas.push(fetch::replica(admin.clone()).await?);
    }
    check_replicas(&replicas, &mut report);
    let since_epoch = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH);
    let now = Timestamp(since_epoch.unwrap_or_default().as_millis() as u64);
    for group in &replicas[0].groups {
        if let Some(found) = clock::jump(group.shard, Timestamp(group.now_ms), now) {
            report.add_violation(Promise::P5, found);
        }
    }
    for promise in [Promise::P5, Promise::P6, Promise::P7, Promise::P11] {
        report.not_judged(promise, NEEDS_LOG);
    }
    Ok(report)
}

/// The nodes that have replicas, beginning with a core node.
async fn members(admins: &[impl Into<Endpoint> + Clone]) -> Result<Vec<Endpoint>, fetch::Error> {
    let (mut cores, mut shard_nodes) = (Vec::new(), Vec::new());
    for admin in admins {
        match fetch::role(admin.clone()).await? {
            Role::Core => cores.push(admin.clone().into()),
            Role::Shard => shard_nodes.push(admin.clone().into()),
            Role::Front => {}
        }
    }
    if cores.is_empty() {
        return Err(fetch::Error::NoCoreNode);
    }
    cores.append(&mut shard_nodes);
    Ok(cores)
}

/// One reading of a node's shards and archive. `flawless`, by seal, keeps later readings from checking the same files
/// again.
async fn check_sales(
    admin: &Endpoint,
    providers: &[SocketAddr],
    flawless: &mut BTreeMap<u64, CheckedEvent>,
) -> Result<VerificationReport, fetch::Error> {
    let replica = fetch::replica(admin.clone()).await?;
    let payments = fetch::payments_of_all(providers).await?;
    let archive = fetch::archive(admin.clone()).await?;
    let mut sales = Sales::new(replica.groups, payments);
    for archived in &archive.events {
        if let Some(checked) = flawless.get(&archived.seal) {
            sales.take_out(checked);
        } else if let Some(file) = fetch::archived_file(admin.clone(), &archived.event).await? {
            let checked = sales.check_archived(&archived.event, &file);
            sales.take_out(&checked);
            if !checked.report.is_broken() {
                flawless.insert(archived.seal, checked);
            }
        }
    }
    let mut report = sales.check();
    for mismatch in archive.mismatches {
        report.add_violation(Promise::Invariants, mismatch);
    }
    for path in archive.missing_documents {
        let found = format!("the node lacks the hall plan, picture or list {path}");
        report.add_violation(Promise::Invariants, found);
    }
    Ok(report)
}
