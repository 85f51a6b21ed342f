//! Takes backups during the sale and its faults, as `usher backup create` does: it reads every group's applied
//! index twice, fetches a snapshot and a log of each group, applies them, and extends them to a consistent cut.
//!
//! Two properties are checked at once. `backup_is_consistent`: the groups' states fit together, and every
//! ledger's invariants hold. `backup_has_what_was_acknowledged`: an order that was acknowledged as paid before
//! the backup began is sold in it. A backup that fails because a group has no leader or a node dies is not a
//! violation, because an operator would repeat it.
//!
//! Restores are tested with real nodes (`cli/tests/backup.rs`).

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use ledger::OrderId;
use ops::backup::cluster_state::ClusterState as Restored;
use ops::backup::cut::{self, Dependency};
use raft_node::Node;
use raft_node::backup::LogEntry;

use super::World;
use super::machine::CLUSTER;
use crate::history::{History, SuccessKind};
use crate::seed::Stream;

/// How long a group's leader may take to report its index, and a replica to reach it.
const TIMEOUT: Duration = Duration::from_secs(3);
const PIECE_BYTES: usize = 16 << 10;

/// A group's part of a backup.
struct Pulled {
    base: Vec<u8>,
    log: Vec<LogEntry>,
    first: u64,
}

/// Takes the number of backups that the scenario asks for.
pub async fn keep(world: Arc<World>, history: Arc<History>) {
    let random = Stream::new(world.scenario.entropy, "archivist");
    let backups = world.scenario.backups;
    for number in 0..backups {
        let pause = world.scenario.duration_ms / (backups + 1);
        tokio::time::sleep(Duration::from_millis(random.between(pause / 2, pause))).await;
        let taken = take(&world, &history, random.below(64)).await;
        history.note(&format!("backup {number}: {taken:?}"));
        let row = match taken {
            Some(_) => "a backup is taken",
            None => "a backup cannot be taken",
        };
        world.fault_counts.count(row);
    }
}

/// Returns the number of entries beyond the first indexes that made the cut consistent, or `None` if the backup
/// failed.
async fn take(world: &World, history: &History, at: u64) -> Option<u64> {
    let paid: Vec<OrderId> = history
        .successes()
        .iter()
        .filter(|success| success.kind == SuccessKind::Paid)
        .filter_map(|success| catalogue::text::parse_order(&success.order))
        .collect();
    let running = world.running_member(at)?;
    let node = running.node.clone();
    let pulled = running.run_inside(async move { pull(&node).await }).await??;
    probes::without_counting(|| judge(world, pulled, &paid))
}

async fn marks(node: &Node) -> Option<BTreeMap<u32, u64>> {
    let mut marks = BTreeMap::new();
    for group in node.groups() {
        let index = node.client().read_index(group, TIMEOUT).await.ok()?;
        marks.insert(group, index);
    }
    Some(marks)
}

async fn pull(node: &Node) -> Option<BTreeMap<u32, Pulled>> {
    // Before the indexes are read, because a snapshot that is newer than them contains effects that no other
    // group would have.
    let mut bases = BTreeMap::new();
    for group in node.groups() {
        bases.insert(group, node.backup_snapshot(group).await.ok()?);
    }
    let first = marks(node).await?;
    let second = marks(node).await?;
    if !second.keys().eq(bases.keys()) {
        // Shards were added meanwhile.
        return None;
    }
    let mut pulled = BTreeMap::new();
    for (group, upto) in second {
        let waited = node.client().wait_applied(group, upto, TIMEOUT).await;
        waited.ok()?;
        let (mut log, mut next) = (Vec::new(), bases[&group].as_ref().map_or(0, |base| base.next));
        while next <= upto {
            let more = node.backup_entries(group, next, upto, PIECE_BYTES).ok()?;
            next = more.last()?.at.index + 1;
            log.extend(more);
        }
        let (base, first) = (Vec::new(), first[&group]);
        pulled.insert(group, Pulled { base, log, first });
    }
    for (group, base) in bases {
        let (Some(base), Some(pulled)) = (base, pulled.get_mut(&group)) else {
            continue;
        };
        let bytes = &mut pulled.base;
        while (bytes.len() as u64) < base.bytes {
            let piece = base.read(bytes.len() as u64, PIECE_BYTES).await.ok()?;
            if piece.is_empty() {
                return None;
            }
            bytes.extend_from_slice(&piece);
        }
    }
    Some(pulled)
}

fn judge(world: &World, pulled: BTreeMap<u32, Pulled>, paid: &[OrderId]) -> Option<u64> {
    let wrong = |found: String| world.report_violation("backup_is_consistent", found);
    let mut restored = Restored::empty(pulled.keys().next_back().map_or(0, |last| *last as u16));
    let mut ahead = BTreeMap::new();
    for (group, Pulled { base, mut log, first }) in pulled {
        if !base.is_empty()
            && let Err(error) = restored.load_snapshot(CLUSTER, group, base.into())
        {
            wrong(format!("the base of group {group}: {error}"));
            return None;
        }
        let behind = log.partition_point(|entry| entry.at.index <= cut::last_required_index(first));
        let rest = log.split_off(behind);
        for entry in &log {
            if let Err(error) = restored.apply(group, entry) {
                wrong(format!("group {group}: {error}"));
                return None;
            }
        }
        ahead.insert(group, rest);
    }
    let entries = |restored: &Restored| -> u64 { restored.groups.values().map(|group| group.next()).sum() };
    let before = entries(&restored);
    match cut::make_consistent(&mut restored, &ahead) {
        // Shards were added meanwhile, and this node has not opened them yet.
        Ok(_) if !ahead.contains_key(&restored.shards_in_catalogue().into()) => return None,
        Ok(left) => {
            let strict = left.iter().filter(|dependency| dependency.is_strict());
            strict.for_each(|dependency: &Dependency| wrong(dependency.to_string()));
        }
        Err(error) => wrong(error.to_string()),
    }
    restored.invariant_violation().into_iter().for_each(wrong);
    for order in paid {
        let home = restored.replicas.ledgers.get(order.home())?;
        let sold = home.read(|ledger, _, _| ledger.order(*order).is_some_and(|order| order.is_sold()));
        let has_dropped = home.read(|ledger, _, _| ledger.drops() > 0);
        let is_archived = has_dropped && world.archivable_orders().contains(order) && {
            let catalogue = &restored.replicas.catalogue;
            catalogue.read(|catalogue, _, _| catalogue.archive().events().len() > 0)
        };
        if !sold && !is_archived {
            let found = format!("order {order} was paid before, and is not sold in the backup");
            world.report_violation("backup_has_what_was_acknowledged", found);
        }
    }
    Some(entries(&restored) - before)
}
