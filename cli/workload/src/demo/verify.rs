//! Verifies a sale after it has ended: waits until no hold or payment is open, resolves unknown outcomes, and
//! compares the clients' record with the replicas and with the payment provider's ledger.

use std::time::{Duration, Instant};

use api_types::events::CountsView;
use ops::verify::online::provider::Payment;
use ops::verify::online::replica::Replica;
use ops::verify::online::{
    ClientOrder, Evidence, NEEDS_LOG, OrderOutcome, Promise, VerificationReport, agreement, check, check_replicas,
    fetch,
};

use super::payment::{read_outcome, verify_tickets};
use super::sale::Sale;
use crate::client::now_ms;
use crate::local_cluster::Cluster;
use crate::progress::Progress;

const PAYMENTS_TIMEOUT: Duration = Duration::from_secs(60);
const AGREEMENT_TIMEOUT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// A hold ends up to this long after its deadline (P5), and the public pages may lag a little.
const HOLD_GRACE: Duration = Duration::from_secs(5);

/// Returns the findings and the final seat counts. `seats` is the number of seats that each night was created
/// with.
pub async fn verify_sale(
    sale: &Sale,
    cluster: &Cluster,
    seats: u64,
    progress: &Progress,
) -> Result<(VerificationReport, CountsView), fetch::Error> {
    progress.print("waiting until no hold or payment is open");
    await_no_holds(sale).await;
    await_no_open_payments(cluster).await?;
    resolve_unknown_outcomes(sale).await;
    progress.print("reading every order that was not paid");
    let lost = lost_orders(sale).await;

    progress.print("comparing the replicas, the clients' record and the payment provider's ledger");
    let mut findings = std::mem::take(&mut sale.record().findings);
    for order in lost {
        findings.lost_acks += 1;
        let what = format!("order {order} was granted, but its buyer cannot read it");
        findings.add_violation(Promise::P3, what);
    }
    let admins = cluster.admin_addresses();
    agreement::await_agreement(&admins, AGREEMENT_TIMEOUT, &mut findings).await?;
    let mut replicas = Vec::new();
    for &admin in &admins {
        replicas.push(fetch::replica(admin).await?);
    }
    check_replicas(&replicas, &mut findings);
    let payments = all_payments(cluster).await?;
    let claims = sale.record().claims();
    let all_claims = [&claims[..], &sale.record().other_orders].concat();
    let evidence = Evidence {
        orders: Some(&all_claims),
        replica: &replicas[0],
        payments: Some(&payments),
        settled: true,
    };
    check(&evidence, &mut findings);
    if sale.tour.is_none() {
        findings.not_judged(Promise::P7, NEEDS_LOG);
    }
    findings.not_judged(Promise::P11, "nobody has come yet");
    let counts = sale.read_counts().await;
    let counts = counts.unwrap_or_else(|| vec![CountsView::default(); sale.nights.len()]);
    // The areas of a festival share their places, and have their own audit.
    for (night, counts) in sale.nights.iter().zip(&counts).filter(|_| sale.festival.is_none()) {
        check_seat_counts(night, *counts, &replicas, seats, &mut findings);
    }
    check_ticket_count(sale, &claims, &mut findings);
    Ok((findings, CountsView::total(&counts)))
}

async fn all_payments(cluster: &Cluster) -> Result<Vec<Payment>, fetch::Error> {
    let providers: Vec<_> = cluster.providers().map(|it| it.address).collect();
    Ok(fetch::payments_of_all(&providers).await?.unwrap_or_default())
}

/// Waits until the last hold has expired.
async fn await_no_holds(sale: &Sale) {
    let last = sale.record().entries().iter().map(|entry| entry.held_until_ms).max();
    let remaining = last.map_or(0, |until| until - now_ms()).max(0);
    let timeout = Duration::from_millis(remaining.unsigned_abs()) + HOLD_GRACE;
    let start = Instant::now();
    while start.elapsed() < timeout {
        let counts = sale.read_counts().await;
        if counts.is_some_and(|counts| CountsView::total(&counts).held == 0) {
            return;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Waits until every authorized payment is captured or cancelled.
async fn await_no_open_payments(cluster: &Cluster) -> Result<(), fetch::Error> {
    let start = Instant::now();
    while start.elapsed() < PAYMENTS_TIMEOUT {
        let payments = all_payments(cluster).await?;
        if !payments.iter().any(|payment| payment.is_open()) {
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(())
}

/// Reads the orders whose outcome is still unknown until all are final.
async fn resolve_unknown_outcomes(sale: &Sale) {
    let start = Instant::now();
    loop {
        let unknown = orders_where(sale, |outcome| *outcome == OrderOutcome::Unknown);
        if unknown.is_empty() || start.elapsed() > PAYMENTS_TIMEOUT {
            return;
        }
        for entry in unknown {
            let Some(outcome) = read_outcome(sale, 0, entry).await else {
                continue;
            };
            sale.record().set_outcome(entry, outcome.clone());
            if let OrderOutcome::Paid { tickets } = outcome {
                verify_tickets(sale, 0, entry, &tickets).await;
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Ids of unpaid orders that their buyers cannot read any more. Paid orders are looked up in the replicas
/// instead.
async fn lost_orders(sale: &Sale) -> Vec<String> {
    let mut lost = Vec::new();
    for entry in orders_where(sale, |outcome| !matches!(outcome, OrderOutcome::Paid { .. })) {
        let first_node = entry % sale.client.node_count();
        if read_outcome(sale, first_node, entry).await.is_none() {
            lost.push(sale.record().entries()[entry].claim.order.clone());
        }
    }
    lost
}

/// Indexes of the orders whose last known outcome meets a condition.
fn orders_where(sale: &Sale, condition: impl Fn(&OrderOutcome) -> bool) -> Vec<usize> {
    let record = sale.record();
    let matching = record.kept().filter(|(_, entry)| condition(&entry.claim.outcome));
    matching.map(|(index, _)| index).collect()
}

/// Checks that the public pages and every core node account for all seats. Otherwise P1 is broken.
fn check_seat_counts(
    event: &str,
    counts: CountsView,
    replicas: &[Replica],
    seats: u64,
    findings: &mut VerificationReport,
) {
    let sum = counts.sold + counts.held + counts.available + counts.blocked;
    if sum != seats || counts.capacity != seats {
        let what = format!("the event has {seats} seats, but the API reports {sum} ({counts:?})");
        findings.add_violation(Promise::P1, what);
    }
    for replica in replicas.iter().filter(|replica| !replica.is_shard_node) {
        let sections = replica.groups.iter().flat_map(|group| &group.sections);
        let (mut sum, mut sold, mut listed) = (0, 0, 0);
        for section in sections.filter(|section| section.event_id == event) {
            sum += section.available + section.held + section.pinned + section.sold;
            sum += section.blocked;
            sold += section.sold;
            listed += section.sold_seats.len() as u64;
        }
        if (sum, sold, listed) != (seats, counts.sold, counts.sold) {
            let node = &replica.node;
            let what = format!("{node} has {sum} seats, {sold} of them sold, and lists {listed} sales");
            findings.add_violation(Promise::P1, what);
        }
    }
}

fn check_ticket_count(sale: &Sale, claims: &[ClientOrder], findings: &mut VerificationReport) {
    let tickets = |claim: &ClientOrder| match &claim.outcome {
        OrderOutcome::Paid { tickets } => tickets.len() as u64,
        _ => 0,
    };
    let issued: u64 = claims.iter().map(tickets).sum();
    let verified = sale.record().tickets_verified;
    // If a ticket failed its verification, P2 is already recorded as broken.
    if verified != issued && findings.held(Promise::P2) {
        let what = format!("{issued} tickets issued, {verified} verified");
        findings.add_violation(Promise::P2, what);
    }
}
