//! Collects the checkers' input from real nodes: the operators' API of all nodes, a backup, the provider's ledger,
//! and the answers that buyers received.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use ops::verify::online::fetch;
use ops::verify::online::provider::Payment as Entry;
use payments::ProviderState;
use server::admin::{DigestView, StatusView};
use server::verification_view::{OrderView, SectionView, VerificationView};
use uuid::Uuid;

use super::ledgers::Ledgers;
use super::plan::SHARDS;
use super::sales::Sale;
use crate::cancellations::may_be_cancelled;
use crate::checker::Evidence;
use crate::gateway::Payment;

/// Deadline of a request to a healthy node.
const WITHIN: Duration = Duration::from_secs(30);

/// Final phases of orders.
const SETTLED: [&str; 2] = ["paid", "refunded"];

/// Sources of the evidence.
pub struct EvidenceSources<'a> {
    /// Addresses of the nodes' operators' APIs.
    pub admins: Vec<SocketAddr>,
    pub provider: SocketAddr,
    /// Where the backup is written.
    pub backup_dir: &'a Path,
}

/// # Errors
/// Why the cluster has not settled yet.
pub async fn collect(sources: &EvidenceSources<'_>, sales: &[Sale]) -> Result<Evidence, String> {
    let admins = &sources.admins;
    led(admins).await?;
    let mut digests: BTreeMap<u16, Vec<(u64, [u8; 32])>> = BTreeMap::new();
    for admin in admins {
        let views: Vec<DigestView> = get(*admin, "/admin/digests").await?;
        for view in views {
            let digest = catalogue::text::parse_hex(&view.digest)
                .and_then(|bytes| bytes.try_into().ok())
                .ok_or("a digest is no digest")?;
            let shard = u16::try_from(view.group).map_err(|error| error.to_string())?;
            let replicas = digests.entry(shard).or_default();
            replicas.push((view.applied, digest));
        }
    }
    for (shard, replicas) in &digests {
        if replicas.len() != admins.len() || replicas.iter().any(|(at, _)| *at != replicas[0].0) {
            return Err(format!("replicas of shard {shard} are at different indexes"));
        }
    }
    let is_side_event = |event: Uuid| {
        let event = event.to_string();
        sales.iter().any(|sale| sale.has_side_event(&event))
    };
    let (mut shards, mut broken) = (BTreeMap::new(), Vec::new());
    for shard in 1..=SHARDS {
        let mut own: Option<VerificationView> = None;
        for admin in admins {
            let view: VerificationView = get(*admin, &format!("/admin/audit?group={shard}")).await?;
            quiet(shard, &view, is_side_event)?;
            broken.extend(view.broken.iter().map(|what| format!("shard {shard}: {what}")));
            own.get_or_insert(view);
        }
        let mut own = own.ok_or("no node was asked")?;
        // An event that was created to be deleted remains if its client got no final answer in time.
        own.sections.retain(|section| {
            let event = section.event_id.to_string();
            is_side_event(section.event_id) || sales.iter().any(|sale| sale.event.event_id == event)
        });
        shards.insert(shard, own);
    }
    let ledgers = Ledgers::fetch(admins, sources.backup_dir).await?;
    ledgers.quiet()?;
    for section in shards.values_mut().flat_map(|view| &mut view.sections) {
        let event = section.event_id.simple().to_string();
        for sold in &mut section.sold_seats {
            sold.seat = format!("{event}/{}", sold.seat);
        }
    }
    let payments = fetch::payments(sources.provider).await;
    let payments = payments.map_err(|error| error.to_string())?;
    let cancellations = |sale: &Sale| may_be_cancelled(&sale.history.ops()).into_keys();
    let mut evidence = Evidence {
        successes: sales.iter().flat_map(Sale::successes).collect(),
        digests,
        shards,
        broken,
        payments: payments.iter().map(payment).collect::<Result<_, _>>()?,
        capacity: sales
            .iter()
            .map(|sale| sale.event.capacity + sale.event.other_capacity + sale.event.published.capacity())
            .sum(),
        may_be_cancelled: sales.iter().flat_map(cancellations).collect(),
        ..Evidence::default()
    };
    ledgers.add_to(&mut evidence);
    Ok(evidence)
}

/// Whether every group has a leader that all replicas follow and has applied its whole log.
async fn led(admins: &[SocketAddr]) -> Result<(), String> {
    let mut groups = Vec::new();
    for admin in admins {
        let status: StatusView = get(*admin, "/admin/status").await?;
        groups.extend(status.groups);
    }
    for group in &groups {
        let number = group.group;
        let leader = groups
            .iter()
            .find(|other| (other.group, other.term) == (number, group.term) && other.role == "leader");
        let leader = leader.ok_or_else(|| format!("group {number} has no leader"))?;
        if group.applied != leader.last_log {
            return Err(format!("group {number} has not applied everything"));
        }
    }
    Ok(())
}

/// Whether no order of a shard is in progress and no seat is held, except at events with long holds. [`Ledgers::quiet`]
/// checks the deadlines of those.
fn quiet(shard: u16, view: &VerificationView, has_long_holds: impl Fn(Uuid) -> bool) -> Result<(), String> {
    if view.owed > 0 {
        return Err(format!("shard {shard} still owes messages or payments"));
    }
    let is_settled = |order: &OrderView| match order.phase.as_str() {
        "held" => has_long_holds(order.event_id),
        phase => SETTLED.contains(&phase),
    };
    if let Some(order) = view.orders.iter().find(|order| !is_settled(order)) {
        return Err(format!("order {} is {}", order.order_id, order.phase));
    }
    let held = |section: &&SectionView| section.pinned > 0 || (section.held > 0 && !has_long_holds(section.event_id));
    match view.sections.iter().find(held) {
        Some(section) => Err(format!(
            "section {} of {} has {} held and {} pinned",
            section.section, section.event_id, section.held, section.pinned
        )),
        None => Ok(()),
    }
}

async fn get<T: serde::de::DeserializeOwned>(admin: SocketAddr, path: &str) -> Result<T, String> {
    let answer = fetch::json(admin, path, WITHIN).await;
    answer.map_err(|error| error.to_string())
}

/// Converts a line of the provider's ledger.
fn payment(entry: &Entry) -> Result<Payment, String> {
    let state =
        ProviderState::parse(&entry.status).ok_or_else(|| format!("payment {} is {:?}", entry.id, entry.status))?;
    // Number of times the whole amount was moved; a partial amount counts as one.
    let times = |moved: u64| moved.div_ceil(entry.amount.max(1));
    Ok(Payment {
        by_people: Default::default(),
        dispute: None,
        key: entry.id.clone(),
        order: entry.order.clone(),
        amount: entry.amount.saturating_sub(entry.refunded_amount),
        state,
        captures: times(entry.captured_amount),
        refunds: times(entry.refunded_amount),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shard_is_quiet_when_its_orders_are_paid_or_refunded_and_not_while_one_is_under_way() {
        let with = |phase: &str| VerificationView {
            orders: vec![OrderView {
                phase: phase.to_owned(),
                ..OrderView::default()
            }],
            ..VerificationView::default()
        };
        for phase in SETTLED {
            assert_eq!(quiet(1, &with(phase), |_| false), Ok(()));
        }
        for phase in ["held", "paying", "refunding"] {
            assert!(quiet(1, &with(phase), |_| false).is_err(), "{phase}");
            let with_long_holds = quiet(1, &with(phase), |_| true);
            assert_eq!(with_long_holds.is_ok(), phase == "held", "{phase}");
        }
    }
}
