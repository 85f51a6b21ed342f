//! Ends all orders of cancelled events while this node leads their home shard: holds are released, and paid orders are
//! refunded. A reservation of the box office is closed only after its customer's email is in the outbox.
//!
//! What is left to do follows from the orders' states, so a new leader continues where this one stopped. Refunds begin only
//! while few calls to the payment provider are under way, so that buyers of other events can still pay. Refunds that the provider
//! has accepted or refused are no such calls, and do not stop others. Houses take turns.

use std::time::Duration;

use back_office::office::cancelled::record_cancelled_reservation;
use base::Context;
use catalogue::backend::read;
use futures::future::{BoxFuture, join_all};
use ledger::Command;
use ledger::command::CloseReason;
use ledger::outcome::OrderPhase;
use raft_node::{LeaderTask, Leadership};

use super::{ledger_shard, propose};

/// Orders that are ended at once.
const BATCH_MAX: usize = 64;
/// No refund begins while more provider calls than this are under way in the shard.
const CALLS_MAX: usize = 128;
/// Pause between two looks at the orders. An event is cancelled rarely.
const PAUSE: Duration = Duration::from_secs(1);
const PAUSE_BETWEEN_BATCHES: Duration = Duration::from_millis(50);

pub struct CancelledEvents {
    pub context: Context,
}

impl LeaderTask for CancelledEvents {
    fn run(&self, lead: Leadership) -> BoxFuture<'static, ()> {
        let context = self.context.clone();
        Box::pin(async move {
            let Some(shard) = ledger_shard(lead.group) else {
                return;
            };
            loop {
                let Ok(due) = read(&*context.backend, shard, |ledger, _| {
                    match ledger.payment_calls_under_way(ledger.now()) < CALLS_MAX {
                        true => {
                            let orders = context.in_turns_by_house(ledger.orders_to_end());
                            orders.take(BATCH_MAX).collect()
                        }
                        false => Vec::new(),
                    }
                }) else {
                    tokio::time::sleep(PAUSE).await;
                    continue;
                };
                let due = match !due.is_empty() && context.backend.awaits_reconciliation() {
                    true => Vec::new(),
                    false => due,
                };
                // An order that was not ended, or whose outcome is unknown, is found again.
                let (context, client) = (&context, &lead.client);
                let ended = due.iter().map(|&(order, buyer, phase)| async move {
                    let command = match phase {
                        OrderPhase::Paid => Command::StartRefund { order },
                        _ => {
                            if let Err(problem) = record_cancelled_reservation(context, order).await
                            {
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
                let pause = match due.is_empty() {
                    true => PAUSE,
                    false => PAUSE_BETWEEN_BATCHES,
                };
                tokio::time::sleep(pause).await;
            }
        })
    }
}
