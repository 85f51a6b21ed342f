//! Paid orders that are proposed to a running node in batches, with the commands that the API and the workers would propose.

use std::time::Instant;

use bytes::Bytes;
use futures::future::try_join_all;
use ledger::command::{LegWant, OpenOrder, Want};
use ledger::mail::MailResult;
use ledger::payment::{PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::{BuyerId, Command, EventId, OrderId, SeatNo, SectionKey, ShardId};
use raft_node::{Node, ProposeError};
use server::ledgers::SharedLedger;

use super::{Error, POLL_INTERVAL, SEATS_PER_SECTION, TIMEOUT};

/// The batches of all events that are sold at once fit into one group's queue.
const ORDERS_PER_BATCH: u32 = 500;

pub(super) struct Shard<'a> {
    pub(super) id: ShardId,
    pub(super) node: &'a Node,
    pub(super) ledger: SharedLedger,
}

/// Spread over all bits, as real ids are.
pub(super) fn id(shard: ShardId, event: EventId, number: u32) -> OrderId {
    let seed = event.0.wrapping_add(number.into());
    OrderId::new(
        shard,
        seed.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835),
    )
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
        let opens = opens.map(|(number, order)| open(order, &sections, number));
        shard.commit(opens).await?;
        shard.commit(orders().map(start_payment)).await?;
        for step in [PaymentStep::Authorize, PaymentStep::Capture] {
            shard.commit(orders().map(|it| record(it, step))).await?;
        }
        let (are_paid, results) = shard.ledger.read(|ledger, _, _| {
            let due = ledger.mails_due().filter(|(order, _)| order.event == event);
            let sent = due.map(|(order, reason)| MailResult {
                order: order.id,
                reason,
                number: order.mail_number,
                is_sent: true,
            });
            let is_paid = |order| ledger.order(order).is_some_and(|it| it.is_paid());
            (orders().all(is_paid), sent.collect())
        });
        if !are_paid {
            return Err(Error::Failed("an order was not paid".to_owned()));
        }
        shard.commit([Command::RecordMails { results }]).await?;
    }
    Ok(())
}

fn open(order: OrderId, sections: &[SectionKey], number: u32) -> Command {
    let key = sections[(2 * number / SEATS_PER_SECTION) as usize];
    let first = (2 * number % SEATS_PER_SECTION) as u16;
    let seats = SeatList::new(&[SeatNo(first), SeatNo(first + 1)]).expect("two seats fit");
    let (shard, section) = (order.home(), key.section);
    let want = Want::Seats { section, seats };
    Command::OpenOrder(Box::new(OpenOrder {
        order,
        event: key.event,
        buyer: BuyerId(order.0),
        pass: None,
        legs: vec![LegWant { shard, want }],
        instead_of: None,
        voucher: None,
        office: None,
    }))
}

fn start_payment(order: OrderId) -> Command {
    Command::StartPayment {
        order,
        buyer: BuyerId(order.0),
        method: "pm_ok".to_owned(),
        instrument: None,
        price: None,
    }
}

fn record(order: OrderId, step: PaymentStep) -> Command {
    let reference = format!("pi_{:024x}", order.0 >> 32);
    Command::RecordPayment {
        order,
        step,
        attempt: 1,
        opened_s: None,
        result: PaymentResult::Done { reference },
    }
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
            Err(ProposeError::Overloaded | ProposeError::Expired)
                if started.elapsed() < TIMEOUT =>
            {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            Err(error) => return Err(Error::Failed(format!("group {group}: {error}"))),
        }
    }
}
