//! Destroys the voters of a shard during a sale, and repairs the shard as an operator does. A second event in another
//! shard sells throughout.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use api_types::reserve::ReserveAnswer;
use catalogue::text::parse_order;
use ops::verify::online::client_record::OrderSeats;
use ops::verify::online::{ClientOrder, OrderOutcome, Promise, fetch};
use serde_json::json;
use server::admin::{GroupPlacementView, MembersView, RepairRequest, RepairView};

use super::Error;
use super::maintenance::MaintenanceLog;
use super::payment::read_outcome;
use super::sale::Sale;
use crate::client::requests::TicketLimits;
use crate::client::{Buyer, open_event, requests};
use crate::local_cluster::Cluster;
use crate::local_cluster::node_monitor::NodeMonitor;
use crate::progress::Progress;

/// The only section of the second event.
const AREA: &str = "Floor";
/// For how long the sale is observed without the shard.
const OUTAGE: Duration = Duration::from_secs(3);
const PURCHASE_INTERVAL: Duration = Duration::from_millis(200);
const TIMEOUT: Duration = Duration::from_secs(90);

/// The nodes that are to be destroyed.
pub struct Loss {
    voters: Vec<u64>,
    /// All shards that have no majority without them.
    shards: Vec<u32>,
    other_event: String,
}

/// Creates the second event, and chooses a shard whose voters that event can do without.
pub async fn prepare(cluster: &Cluster) -> Result<Loss, Error> {
    let sections = vec![requests::standing_section(AREA.to_owned(), 10_000, 1_000)];
    let event = requests::event_on_fewest_shards(
        "Usher demo: next door",
        "Demo Club",
        600,
        TicketLimits {
            per_order: 1,
            per_buyer: 1_000,
        },
        sections,
    );
    let other_event = open_event::submit(&cluster.http_addresses(), &event).await?.id;
    let admin = cluster.newest().admin;
    let mut replicas = fetch::replica(admin).await?.groups.into_iter();
    let other = replicas.find(|it| it.sections.iter().any(|it| it.event_id == other_event));
    let members: MembersView = fetch::json(admin, "/admin/members", TIMEOUT).await?;
    let groups = &members.groups;
    let lost_with = |victim: &GroupPlacementView| -> Vec<u32> {
        let has_lost = |it: &&GroupPlacementView| {
            let lost = it.voters.iter().filter(|node| victim.voters.contains(node));
            2 * lost.count() >= it.voters.len()
        };
        groups.iter().filter(has_lost).map(|it| it.group).collect()
    };
    let needed = [0, other.map_or(0, |it| it.shard)];
    let choices = groups.iter().map(|it| (it.voters.clone(), lost_with(it)));
    let choices = choices.filter(|(_, lost)| !needed.iter().any(|it| lost.contains(it)));
    let (voters, shards) = choices.min_by_key(|(_, lost)| lost.len()).ok_or_else(|| {
        Error::Invalid("--lose-shard needs two shards with different voters, as with --shard-nodes 6".to_owned())
    })?;
    Ok(Loss {
        voters,
        shards,
        other_event,
    })
}

pub async fn destroy_and_repair(
    cluster: &mut Cluster,
    sale: &Sale,
    monitor: &NodeMonitor,
    loss: &Loss,
    progress: &Progress,
) -> Result<MaintenanceLog, Error> {
    let mut buyer = Buyer::sign_in(&cluster.http_addresses(), "next-door", &loss.other_event).await?;
    let mut log = MaintenanceLog::start(sale).await;
    let is_repaired = AtomicBool::new(false);
    let buy = async {
        let (mut count, mut longest) = (0, Duration::ZERO);
        while !is_repaired.load(Ordering::Relaxed) {
            let start = Instant::now();
            let order = buy(&mut buyer, &loss.other_event).await?;
            sale.record().other_orders.push(order);
            (count, longest) = (count + 1, longest.max(start.elapsed()));
            tokio::time::sleep(PURCHASE_INTERVAL).await;
        }
        Ok(format!(
            "meanwhile an event in another shard has sold all {count} tickets that were wanted, each within {} ms",
            longest.as_millis()
        ))
    };
    let repair = async {
        destroy(cluster, monitor, loss)?;
        let (voters, shards) = (&loss.voters, &loss.shards);
        log.add(
            progress,
            format!("nodes {voters:?} and their disks are destroyed: shards {shards:?} are lost"),
        );
        tokio::time::sleep(OUTAGE).await;
        let exposed = exposed_orders(sale, loss);
        let findings = repair(cluster, loss).await?;
        is_repaired.store(true, Ordering::Relaxed);
        log.add(
            progress,
            format!(
                "usher cluster repair-shard: they sell again, with {} findings",
                findings.len()
            ),
        );
        findings.iter().for_each(|finding| progress.print(finding));
        let lost = forget_lost_orders(sale, exposed, &findings).await;
        log.add(progress, format!("{lost} orders were lost with the newest log entries"));
        if findings.iter().any(|it| it.starts_with("paused")) {
            let path = format!("/admin/events/{}/sale", sale.nights[0]);
            cluster
                .admin_request("PATCH", &path, &json!({"action": "resume"}))
                .await?;
        }
        Ok::<_, Error>(())
    };
    let (sold, ()) = tokio::try_join!(buy, repair)?;
    log.add(progress, sold);
    Ok(log)
}

/// Buys a ticket of the second event. No request may fail.
async fn buy(buyer: &mut Buyer, event: &str) -> Result<ClientOrder, Error> {
    let failed = |answer| Error::Repair(format!("an event in another shard has answered {answer}"));
    let wanted =
        serde_json::from_value(json!({"event_id": event, "general_admission": [{"section": AREA, "count": 1}]}));
    let answer = buyer.reserve(&wanted.map_err(open_event::Error::from)?).await;
    let held: ReserveAnswer = answer.read().ok_or_else(|| failed(answer.json()))?;
    loop {
        let answer = buyer.pay(&held.order_id, "pm_ok").await;
        let paid = answer.payment().ok_or_else(|| failed(answer.json()))?;
        if paid.status == "paid" {
            return Ok(ClientOrder {
                order: held.order_id,
                event: event.to_owned(),
                seats: OrderSeats {
                    numbered: Vec::new(),
                    standing: vec![(AREA.to_owned(), 1)],
                },
                amount: held.price.amount,
                currency: held.price.currency,
                outcome: OrderOutcome::Paid {
                    tickets: paid.ticket_ids,
                },
            });
        }
        tokio::time::sleep(PURCHASE_INTERVAL).await;
    }
}

fn destroy(cluster: &mut Cluster, monitor: &NodeMonitor, loss: &Loss) -> Result<(), Error> {
    let mut indexes = cluster.remaining();
    indexes.retain(|index| loss.voters.contains(&cluster.nodes[*index].id));
    cluster.kill_nodes(&indexes);
    for index in indexes {
        monitor.set_running(index, false);
        let node = &mut cluster.nodes[index];
        node.removed = true;
        let path = node.dir.clone();
        std::fs::remove_dir_all(&path).map_err(|source| Error::File { path, source })?;
    }
    Ok(())
}

/// The orders of the lost shards. The repair may end their holds early.
fn exposed_orders(sale: &Sale, loss: &Loss) -> BTreeSet<usize> {
    let mut record = sale.record();
    let home = |order: &str| parse_order(order).map_or(0, |it| u32::from(it.home().0));
    let entries = record.entries().iter().enumerate();
    let entries = entries.filter(|(_, it)| loss.shards.contains(&home(&it.claim.order)));
    let exposed: BTreeSet<usize> = entries.map(|(entry, _)| entry).collect();
    exposed.iter().for_each(|entry| record.allow_early_release(*entry));
    exposed
}

async fn repair(cluster: &Cluster, loss: &Loss) -> Result<Vec<String>, Error> {
    for shard in &loss.shards {
        let request = json!(RepairRequest { shard: *shard as u16 });
        cluster.admin_request("POST", "/admin/repair", &request).await?;
    }
    let start = Instant::now();
    while start.elapsed() < TIMEOUT {
        let repair: RepairView = fetch::json(cluster.newest().admin, "/admin/repair", TIMEOUT).await?;
        if !repair.is_running {
            return Ok(repair.findings);
        }
        tokio::time::sleep(PURCHASE_INTERVAL).await;
    }
    Err(Error::Repair("it has not ended".to_owned()))
}

/// Takes the orders that no longer exist out of the clients' record, and returns their number. A paid one has to be
/// listed.
async fn forget_lost_orders(sale: &Sale, exposed: BTreeSet<usize>, findings: &[String]) -> usize {
    let mut lost = 0;
    for entry in exposed {
        let claim = sale.record().entries()[entry].claim.clone();
        let is_listed = findings.iter().any(|it| it.contains(&claim.order));
        if is_listed || read_outcome(sale, 0, entry).await.is_none() {
            let mut record = sale.record();
            if !is_listed && matches!(claim.outcome, OrderOutcome::Paid { .. }) {
                let what = format!(
                    "the paid order {} is lost, and the repair does not list it",
                    claim.order
                );
                record.findings.add_violation(Promise::P3, what);
            }
            record.forget(entry);
            lost += 1;
        }
    }
    lost
}
