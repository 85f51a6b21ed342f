//! Paid orders that are proposed to a running node in batches, with the commands that the API and the workers would
//! propose.

use std::time::Instant;

use bytes::Bytes;
use futures::future::try_join_all;
use ledger::{Command, EventId, OrderId, SectionKey, ShardId};
use raft_node::{Node, ProposeError};
use server::ledgers::SharedLedger;

use super::{GRID, POLL_INTERVAL, TIMEOUT};
use crate::bench::harness::{Error, paid_orders};

/// The batches of all events that are sold at once fit into one group's queue.
const ORDERS_PER_BATCH: u32 = 500;

pub(super) struct Shard<'a> {
    pub(super) id: ShardId,
    pub(super) node: &'a Node,
    pub(super) ledger: SharedLedger,
}

pub(super) fn id(shard: ShardId, event: EventId, number: u32) -> OrderId {
    paid_orders::id(shard, event.0.wrapping_add(number.into()))
}

/// Sells orders of two seats, each to another buyer.
pub(super) async fn sell(shard: &Shard<'_>, event: EventId, count: u32) -> Result<(), Error> {
    let sections: Vec<SectionKey> = shard.ledger.read(|ledger, _, _| {
        let sections = ledger.seats().sections(event);
        sections.map(|section| section.key()).collect()
    });
    for first in (0..count).step_by(ORDERS_PER_BATCH as usize) {
        let numbers = first..count.min(first + ORDERS_PER_BATCH);
        let orders = || numbers.clone().map(|number| id(shard.id, event, number));
        let opens = numbers.clone().zip(orders());
        let opens = opens.map(|(number, order)| {
            let (section, first) = (2 * number / GRID.seats(), 2 * number % GRID.seats());
            paid_orders::open(order, sections[section as usize], first as u16)
        });
        shard.commit(opens).await?;
        let payments = orders().map(paid_orders::start_payment);
        shard.commit(payments).await?;
        for step in paid_orders::STEPS {
            let results = orders().map(|order| paid_orders::record(order, step));
            shard.commit(results).await?;
        }
        let (are_paid, mails) = shard.ledger.read(|ledger, _, _| {
            let are_paid = orders().all(|order| paid_orders::is_paid(ledger, order));
            (are_paid, paid_orders::record_mails(ledger, event))
        });
        if !are_paid {
            return Err(Error::Failed("an order was not paid".to_owned()));
        }
        shard.commit([mails]).await?;
    }
    Ok(())
}

impl Shard<'_> {
    /// Proposes all commands at once. Each must be accepted.
    async fn commit(&self, commands: impl IntoIterator<Item = Command>) -> Result<(), Error> {
        let commit = |command: Command| async move {
            let bytes = proto::encode_command(&command);
            let outcome = propose(self.node, self.id.0.into(), bytes).await?;
            match proto::decode_outcome(&outcome) {
                Ok(Ok(_)) => Ok(()),
                other => Err(Error::Failed(format!("{command:?} failed: {other:?}"))),
            }
        };
        try_join_all(commands.into_iter().map(commit)).await?;
        Ok(())
    }
}

/// Commits a command, and returns its outcome. Waits while the group's queue is full.
pub(super) async fn propose(node: &Node, group: u32, command: Bytes) -> Result<Bytes, Error> {
    let (client, started) = (node.client(), Instant::now());
    loop {
        match client.propose(group, command.clone(), TIMEOUT).await {
            Ok(committed) => return Ok(committed.outcome),
            Err(ProposeError::Overloaded | ProposeError::Expired) if started.elapsed() < TIMEOUT => {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            Err(error) => return Err(Error::Failed(format!("group {group}: {error}"))),
        }
    }
}
