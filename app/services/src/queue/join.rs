//! `POST /api/v1/queue/join`: joins a waiting room.
//!
//! Millions of people join within minutes, so joins are batched: one task per event proposes everyone who
//! arrived while its previous proposal was in flight. A single join is proposed at once, and batches grow with
//! the load.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use ledger::command::Command;
use ledger::outcome::Receipt;
use ledger::{BuyerId, Rejection};

use super::joins::JoinResult;
use crate::rejections::unexpected_receipt;
use crate::{Context, rejections};

pub async fn join_in_batch(
    context: &Context,
    record: &Arc<EventRecord>,
    buyer: BuyerId,
) -> JoinResult {
    let (result, is_first) = context.joins.enqueue(record.plan.event, buyer)?;
    if is_first {
        let batches = propose_batches(context.clone(), record.clone());
        // Never within this request: its client may disconnect, and then the joins of the event would wait for
        // ever. There is at most one such task per event.
        context.tasks.spawn_always(batches);
    }
    match tokio::time::timeout(context.config.limits.deadline * 2, result).await {
        Ok(Ok(result)) => result,
        Ok(Err(_)) | Err(_) => {
            let detail = "join again; the position stays the same";
            Err(Problem::new(Code::OUTCOME_UNKNOWN, detail))
        }
    }
}

/// Proposes an event's joins, batch by batch, until none wait.
async fn propose_batches(context: Context, record: Arc<EventRecord>) {
    let event = record.plan.event;
    let mut previous = 0;
    loop {
        let batch = context.joins.next_batch(event, previous).await;
        if batch.is_empty() {
            return;
        }
        previous = batch.len();
        let buyers = batch.iter().map(|join| join.buyer).collect();
        let command = Command::JoinQueue { event, buyers };
        let deadline = context.config.limits.deadline;
        let committed = context
            .backend
            .propose(record.plan.rules.waiting_room_shard, command, deadline)
            .await;
        context.metrics.join_batches.inc();
        let indexes = match committed.map(|committed| committed.outcome) {
            Ok(Ok(Receipt::QueueJoined { indexes })) => Ok(indexes),
            Ok(Ok(_)) => Err(unexpected_receipt()),
            Ok(Err(Rejection::EventUnknown)) => Err(Problem::new(
                Code::NOT_READY,
                "the event is being installed",
            )),
            Ok(Err(why)) => Err(rejections::problem(why)),
            Err(error) => Err(error.into()),
        };
        if let Ok(indexes) = &indexes {
            context.metrics.joins.inc_by(indexes.len() as u64);
        }
        for (number, join) in batch.into_iter().enumerate() {
            let index = indexes.as_ref().map_err(Clone::clone).and_then(|indexes| {
                let index = indexes.get(number).copied();
                index.ok_or_else(unexpected_receipt)
            });
            // Fails when the request has timed out. The buyer has joined all the same.
            let _ = join.result.send(index);
        }
    }
}
