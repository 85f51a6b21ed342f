//! Paid orders that are applied to a stopped cluster's state, without requests and without a log.

use ledger::{Command, EventId, SectionKey, ShardId};
use ops::backup::cluster_state::ClusterState;
use raft_node::Stamp;
use raft_node::backup::{LogEntry, LogPosition};

use super::GRID;
use crate::bench::harness::paid_orders;

/// Each event is small enough to have one shard.
pub(super) fn has_installed(state: &ClusterState, events: usize) -> bool {
    let ledgers = state.replicas.ledgers.values();
    let installed = ledgers.map(|ledger| ledger.read(|ledger, _, _| ledger.events().count()));
    installed.sum::<usize>() == events
}

/// Adds orders of two seats each.
pub(super) fn add(state: &mut ClusterState, count: u32) -> Result<(), String> {
    let mut sections: Vec<(ShardId, SectionKey)> = Vec::new();
    for (shard, ledger) in state.replicas.ledgers.iter() {
        ledger.read(|ledger, _, _| {
            let events: Vec<EventId> = ledger.seats().event_ids();
            let own = events.into_iter().flat_map(|it| ledger.seats().sections(it));
            sections.extend(own.map(|section| (shard, section.key())));
        });
    }
    let firsts = (0..GRID.seats() as u16).step_by(2);
    let pairs = sections
        .into_iter()
        .flat_map(|section| firsts.clone().map(move |first| (section, first)));
    for (number, ((shard, section), first)) in (0..count).zip(pairs) {
        buy(state, shard, section, first, number)?;
    }
    Ok(())
}

fn buy(state: &mut ClusterState, shard: ShardId, key: SectionKey, first: u16, number: u32) -> Result<(), String> {
    let order = paid_orders::id(shard, u128::from(number) + 1);
    apply(state, shard, &paid_orders::open(order, key, first))?;
    apply(state, shard, &paid_orders::start_payment(order))?;
    for step in paid_orders::STEPS {
        apply(state, shard, &paid_orders::record(order, step))?;
    }
    let ledger = state.replicas.ledgers.get(shard);
    let ledger = ledger.expect("a core node has every shard");
    let mails = ledger.read(|ledger, _, _| paid_orders::record_mails(ledger, key.event));
    if ledger.read(|ledger, _, _| paid_orders::is_paid(ledger, order)) {
        apply(state, shard, &mails)
    } else {
        Err(format!("order {number} was refused"))
    }
}

fn apply(state: &mut ClusterState, shard: ShardId, command: &Command) -> Result<(), String> {
    let group = state.group(shard.0.into());
    let last = group.last().ok_or("a shard has no entries")?;
    let stamp = Stamp {
        at_ms: group.stamped_ms(),
        draw: [0; 32],
    };
    let index = last.index + 1;
    let entry = LogEntry::with_command(LogPosition { index, ..last }, stamp, proto::encode_command(command));
    let applied = state.apply(shard.0.into(), &entry);
    applied.map_err(|error| error.to_string())
}
