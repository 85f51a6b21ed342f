//! Ends all orders of cancelled events while this node leads their home shard: holds are released, and paid orders are
//! refunded. A reservation of the box office is closed only after its customer's email is in the outbox.
//!
//! What is left to do follows from the orders' states, so a new leader continues where this one stopped. Refunds begin
//! only while few calls to the payment provider are under way, so that buyers of other events can still pay. Refunds
//! that the provider has accepted or refused are no such calls, and do not stop others. Houses take turns.
//!
//! Online money that an exchange has brought goes back to the earlier order's payment (`sale::cancelled_exchange`).
//! That order can be in a shard that a shard node lacks, so the leader of the system group does it.

use std::collections::BTreeSet;
use std::time::Duration;

use back_office::office::cancelled::record_cancelled_reservation;
use base::Context;
use catalogue::Catalogue;
use catalogue::backend::{read, read_catalogue};
use futures::future::{BoxFuture, join_all};
use ledger::command::CloseReason;
use ledger::outcome::OrderPhase;
use ledger::{Command, OrderId, ShardId};
use raft_node::{LeaderTask, Leadership};
use sale::cancelled_exchange;

use super::{ledger_shard, propose};

/// Orders that are ended at once.
const BATCH_MAX: usize = 64;
/// Orders that are looked at for one batch, while some have to wait for a reconciliation.
const LOOKED_AT_MAX: usize = 1_024;
/// No refund begins while more provider calls than this are under way in the shard.
const CALLS_MAX: usize = 128;
/// Pause between two looks at the orders. An event is cancelled rarely.
const PAUSE: Duration = Duration::from_secs(1);
const PAUSE_BETWEEN_BATCHES: Duration = Duration::from_millis(50);

pub struct CancelledEvents {
    pub context: Context,
}

/// The accounts whose payments can be refunded while a reconciliation is pending; `None` if none is pending.
fn reconciled_accounts(context: &Context) -> Option<BTreeSet<String>> {
    let mut names: BTreeSet<_> = context.accounts.iter().map(|it| it.name.clone()).collect();
    read_catalogue(&*context.backend, |catalogue| {
        names.retain(|name| catalogue.is_account_reconciled(name));
        catalogue.awaits_reconciliation().then_some(names)
    })
}

impl LeaderTask for CancelledEvents {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        Box::pin(async move {
            match ledger_shard(lead.group) {
                Some(shard) => end_orders(&context, &lead, shard).await,
                None => refund_exchanges(&context).await,
            }
        })
    }
}

async fn end_orders(context: &Context, lead: &Leadership, shard: ShardId) {
    loop {
        // A repair compares the bank's records with the shard after it has opened.
        let is_repaired = read_catalogue(&*context.backend, |it| {
            it.repairs().is_running && it.repairs().generations.contains_key(&shard)
        });
        if is_repaired {
            tokio::time::sleep(PAUSE).await;
            continue;
        }
        let reconciled = reconciled_accounts(context);
        let Ok(due) = read(&*context.backend, shard, |ledger, _| {
            let may_end = |(order, ..): &(OrderId, _, _)| {
                reconciled.as_ref().is_none_or(|reconciled| {
                    let needed = ledger.payment_accounts_of(*order);
                    needed.is_some_and(|it| it.is_subset(reconciled))
                })
            };
            if ledger.payment_calls_under_way(ledger.now()) < CALLS_MAX {
                let orders = context.in_turns_by_house(ledger.orders_to_end());
                orders.take(LOOKED_AT_MAX).filter(may_end).take(BATCH_MAX).collect()
            } else {
                Vec::new()
            }
        }) else {
            tokio::time::sleep(PAUSE).await;
            continue;
        };
        // An order that was not ended, or whose outcome is unknown, is found again.
        let client = &lead.client;
        let ended = due.iter().map(|&(order, buyer, phase)| async move {
            let command = match phase {
                OrderPhase::Paid => {
                    if let Err(problem) = cancelled_exchange::suspend(context, order).await {
                        let why = problem.code();
                        tracing::debug!(?why, "the order of an exchange is refunded later");
                        return;
                    }
                    Command::StartRefund { order }
                }
                _ => {
                    if let Err(problem) = record_cancelled_reservation(context, order).await {
                        let why = problem.code();
                        tracing::debug!(?why, "a cancelled reservation is ended later");
                        return;
                    }
                    let why = CloseReason::Cancelled;
                    Command::CloseOrder { order, buyer, why }
                }
            };
            propose(client, shard, &command).await;
        });
        join_all(ended).await;
        let pause = if due.is_empty() { PAUSE } else { PAUSE_BETWEEN_BATCHES };
        tokio::time::sleep(pause).await;
    }
}

async fn refund_exchanges(context: &Context) {
    loop {
        tokio::time::sleep(PAUSE).await;
        let mut waiting = Vec::new();
        for shard in context.backend.router().into_iter().flat_map(|it| it.shards()) {
            match read(&*context.backend, shard, |ledger, _| {
                cancelled_exchange::waiting(ledger)
            }) {
                Ok(found) => waiting.extend(found),
                Err(error) => tracing::debug!(%error, "its exchanges are read in a later round"),
            }
        }
        // A repair or a restore may have lost a refund of the earlier order.
        let is_unsettled = |it: &Catalogue| it.repairs().is_running || it.awaits_reconciliation();
        if waiting.is_empty() || read_catalogue(&*context.backend, is_unsettled) {
            continue;
        }
        for batch in waiting.chunks(BATCH_MAX) {
            let refunded = batch.iter().map(|&order| async move {
                if let Err(problem) = cancelled_exchange::refund(context, order).await {
                    tracing::warn!(%order, ?problem, "exchanged money is refunded later");
                }
            });
            join_all(refunded).await;
        }
    }
}
