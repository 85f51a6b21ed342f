//! Repair of the messages between shards: restarting their numbering (a *fence*), delivering older messages that are
//! still needed, and ending transactions whose decision was lost.

use std::collections::BTreeMap;

use super::apply::survives_fence;
use super::shards::{Round, Shards};
use crate::command::RepairStep;
use crate::ids::{OrderId, ShardId, TicketId};
use crate::messages::Message;
use crate::seats::TicketState;
use crate::shard_generation;
use crate::step::Step;
use crate::transactions::Prepared;

/// Plans the `Fence` steps of a repair. These steps restart the numbering of messages between each shard under repair
/// and every other shard, so that messages from before the repair are ignored.
///
/// If `is_closed` is `true`, the steps are planned for the shards under repair. Otherwise they are planned for the
/// running shards. The running shards must apply their steps first, because they accept outdated messages until then.
pub(super) fn fence(shards: &Shards<'_>, is_closed: bool, round: &mut Round) {
    for ledger in shards.all() {
        for peer in shards.all() {
            let epoch = ledger.generation() + peer.generation();
            if shards.is_closed(ledger.shard) == is_closed
                && shards.may_differ(ledger.shard, peer.shard)
                && shard_generation::of(ledger.received_through(peer.shard)) < epoch
            {
                let step = RepairStep::Fence {
                    peer: peer.shard,
                    epoch,
                    received: peer.received_through(ledger.shard),
                };
                round.steps.push((ledger.shard, step));
            }
        }
    }
}

/// Plans the delivery of undelivered messages to the shards that are under repair.
///
/// If the sending shard is also under repair, all of its messages are delivered. Otherwise, delivery stops before the
/// first message that could undo the repair's corrections (see `survives_fence`).
pub(super) fn deliver(shards: &Shards<'_>, round: &mut Round) {
    for from in shards.all() {
        let is_closed = shards.is_closed(from.shard);
        for to in shards.all() {
            let mut messages = Shards::undelivered(from, to);
            if !shards.is_closed(to.shard) {
                round.waits |= is_closed && messages.next().is_some();
                continue;
            }
            for (number, message) in messages.take_while(|it| is_closed || survives_fence(it.1)) {
                let step = RepairStep::Deliver {
                    from: from.shard,
                    number,
                    message: message.clone(),
                };
                round.steps.push((to.shard, step));
            }
        }
    }
}

/// Plans the end of cross-shard transactions that are still prepared because their `Finish` message was lost. A
/// transaction is committed if another shard already shows one of its effects, and is aborted otherwise.
pub(super) fn finish_transactions(shards: &Shards<'_>, round: &mut Round) {
    let mut transactions = BTreeMap::<_, BTreeMap<ShardId, Vec<&Prepared>>>::new();
    for ledger in shards.all() {
        let steps = ledger.prepared_steps();
        for step in steps.filter(|it| shards.is_closed(it.coordinator) || shards.is_closed(ledger.shard)) {
            let key = (step.coordinator, step.transaction);
            let of_shards = transactions.entry(key).or_default();
            of_shards.entry(ledger.shard).or_default().push(step);
        }
    }
    for ((coordinator, transaction), of_shards) in transactions {
        let mut steps = of_shards.values().flatten();
        let is_committed = steps.any(|step| shows_commit(shards, step));
        for (shard, steps) in of_shards {
            let committed = steps.iter().filter(|_| is_committed).map(|it| it.index);
            let finish = Message::Finish {
                transaction,
                committed: committed.collect(),
            };
            if let Some(ledger) = shards.get(shard) {
                round.handle(coordinator, ledger, finish);
            }
        }
    }
}

fn shows_commit(shards: &Shards<'_>, Prepared { step, grant, .. }: &Prepared) -> bool {
    let is_given_up = |order: OrderId, tickets: &[TicketId]| {
        let order = shards.order(order).filter(|it| it.is_paid());
        tickets.iter().any(|id| {
            let ticket = shards.get(id.shard()).and_then(|it| it.tickets().get(*id));
            ticket.is_some_and(|it| it.state == TicketState::Void)
                || !order.is_some_and(|order| order.tickets().any(|it| it == *id))
        })
    };
    let mut refunds = grant.refunds.iter();
    refunds.any(|refund| is_given_up(refund.order, &refund.tickets))
        || match step {
            Step::TradeIn(exchange) => {
                shards.order(exchange.order).is_some() || is_given_up(exchange.from, &exchange.tickets)
            }
            Step::Sell { hold, .. } => {
                let order = shards.order(hold.leg.order);
                let leg = order.and_then(|it| it.legs.get(usize::from(hold.leg.leg)));
                leg.is_some_and(|leg| leg.generation() == grant.legs.first().map(|it| it.generation))
            }
            _ => false,
        }
}
