//! Joining a waiting room.
//!
//! Millions of people join within minutes, so joins are batched: one task per event proposes everyone who
//! arrived while its previous proposal was in flight. A single join is proposed at once, and batches grow with
//! the load.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::queue::JoinAnswer;
use base::SaleContext;
use base::identity::Caller;
use base::keys::queue_token::QueueTicket;
use base::rejections::{self, unexpected_acceptance};
use catalogue::{EventRecord, Lookup, text};
use ledger::command::Command;
use ledger::outcome::Acceptance;
use ledger::{BuyerId, EventId, Rejection};

use super::challenge::{ChallengeResponse, Challenges, Subject};
use super::human_check;
use super::joins::{JoinResult, Joins};
use super::position::Position;
use crate::events::sale_state::check_end;

/// Adds the caller to an event's waiting room. Joining again gives the same position.
pub async fn join(
    context: &SaleContext,
    joins: &Arc<Joins>,
    challenges: &Challenges,
    caller: Caller,
    event_id: &str,
    response: ChallengeResponse<'_>,
) -> Result<JoinAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    let event = text::parse_event(event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = context.event_on_sale(event)?;
    check_end(&record, context.backend.now())?;
    if record.plan.rules.queue.is_none() {
        return Err(Problem::new(
            Code::QUEUE_NONE,
            "this event has no waiting room",
        ));
    }
    let room_shard = record.plan.rules.waiting_room_shard;
    // The index of a buyer never changes, so only the first join needs a log entry.
    let lookup = Lookup::RosterIndex { event, buyer };
    let known = context.backend.look_up(room_shard, lookup).await?;
    let index = match known {
        Some(index) => index,
        None => {
            check_challenge(context, challenges, event, buyer, response).await?;
            join_in_batch(context, joins, &record, buyer).await?
        }
    };
    let rules = &record.plan.rules;
    let (position, _) = context.read_room(&record, |room| Position::of(room, rules, index))?;
    let joined_at = context.backend.now();
    let queue_token = context.queue_tokens.sign(&QueueTicket {
        event,
        buyer,
        index,
        joined_at,
    });
    Ok(JoinAnswer {
        queue_token,
        queue_position: position
            .and_then(|position| position.number)
            .map(|number| number + 1),
        estimated_wait_minutes: position.and_then(|position| position.wait_minutes()),
    })
}

/// Demands proof of work while many people join. A CAPTCHA counts instead, if one is configured.
async fn check_challenge(
    context: &SaleContext,
    challenges: &Challenges,
    event: EventId,
    buyer: BuyerId,
    response: ChallengeResponse<'_>,
) -> Result<(), Problem> {
    let mut entropy = [0; 36];
    context.backend.entropy(&mut entropy);
    let now = context.backend.now();
    let checked = challenges.check((event, buyer), response.solution, &entropy, now);
    match (checked, &context.config.human_check) {
        (Err(refusal), Some(service)) => {
            let subject = Subject::joining(event, buyer);
            human_check::verify(&**service, &subject, response.captcha, refusal).await
        }
        (checked, _) => checked,
    }
}

async fn join_in_batch(
    context: &SaleContext,
    joins: &Arc<Joins>,
    record: &Arc<EventRecord>,
    buyer: BuyerId,
) -> JoinResult {
    let (result, is_first) = joins.enqueue(record.plan.event, buyer)?;
    if is_first {
        let batches = propose_batches(context.clone(), joins.clone(), record.clone());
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
async fn propose_batches(context: SaleContext, joins: Arc<Joins>, record: Arc<EventRecord>) {
    let event = record.plan.event;
    let mut previous = 0;
    loop {
        let batch = joins.next_batch(event, previous).await;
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
            Ok(Ok(Acceptance::QueueJoined { indexes })) => Ok(indexes),
            Ok(Ok(_)) => Err(unexpected_acceptance()),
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
                index.ok_or_else(unexpected_acceptance)
            });
            // Fails when the request has timed out. The buyer has joined all the same.
            let _ = join.result.send(index);
        }
    }
}
