//! `POST /api/v1/queue/join`: joins a waiting room.
//!
//! Millions of people join within minutes, so joins are batched: one task per event proposes everyone who
//! arrived while its previous proposal was in flight. A single join is proposed at once, and batches grow with
//! the load.

use std::sync::Arc;

use axum::extract::State;
use catalogue::EventRecord;
use http::HeaderMap;
use ledger::command::Command;
use ledger::outcome::Receipt;
use ledger::{BuyerId, Rejection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::challenge::Subject;
use super::joins::JoinResult;
use super::position::Position;
use super::token::QueueTicket;
use super::{challenge, human_check};
use crate::auth::Caller;
use crate::events::sale::check_end;
use crate::extract::Query;
use crate::problem::{Code, Problem};
use crate::rejections::{self, unexpected_receipt};
use crate::state::AppState;
use catalogue::text;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JoinQuery {
    event_id: String,
}

#[derive(Serialize, ToSchema)]
pub struct JoinAnswer {
    /// Identifies the buyer's position. Polls and reservations need it.
    queue_token: String,
    /// Counts from 1; null before the draw.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    queue_position: Option<u64>,
    /// At the present rate; null before the draw and while no one is admitted.
    estimated_wait_minutes: Option<f64>,
}

/// Joins an event's waiting room. Joining again gives the same position.
///
/// While many people join at once, it takes proof of work: the answer is `CHALLENGE_REQUIRED` with a `challenge` (ALTCHA's
/// protocol v2), and the request is repeated with the solution in the header `altcha`. Instead of computing, a client can send
/// the challenge without a solution from `wait_until` on. If the answer has the member `human_check`, the solution does not
/// count, and the answer of the service's widget is sent in the header `human-check`.
#[utoipa::path(post, path = "/api/v1/queue/join", tag = "queue",
    params(("event_id" = String, Query), ("altcha" = Option<String>, Header), ("human-check" = Option<String>, Header)),
    responses((status = 200, body = JoinAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn join(
    State(state): State<AppState>,
    caller: Caller,
    headers: HeaderMap,
    Query(query): Query<JoinQuery>,
) -> Result<axum::Json<JoinAnswer>, Problem> {
    let buyer = caller.require_buyer()?;
    let event = text::parse_event(&query.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = state.event(event)?;
    check_end(&state, &record)?;
    if record.plan.rules.queue.is_none() {
        return Err(Problem::new(
            Code::QUEUE_NONE,
            "this event has no waiting room",
        ));
    }
    let room_shard = record.plan.rules.waiting_room_shard;
    // The index of a buyer never changes, so only the first join needs a log entry.
    let known = state.read(room_shard, |ledger, _| {
        ledger.waiting_room(event)?.index_of(buyer)
    });
    let index = match known.ok().flatten() {
        Some(index) => index,
        None => {
            let mut entropy = [0; 36];
            state.backend.entropy(&mut entropy);
            let solution = headers.get(challenge::HEADER);
            let solution = solution.map(|value| value.to_str().unwrap_or_default());
            let now = state.backend.now();
            let challenges = &state.challenges;
            let refused = challenges.check((event, buyer), solution, &entropy, now);
            if let Err(refusal) = refused {
                let Some(service) = &state.config.human_check else {
                    return Err(refusal);
                };
                let subject = Subject::joining(event, buyer);
                human_check::verify(&**service, &subject, &headers, refusal).await?;
            }
            join_in_batch(&state, &record, buyer).await?
        }
    };
    let position = state.read(room_shard, |ledger, _| {
        let room = ledger.waiting_room(event)?;
        Some(Position::of(room, &record.plan.rules, index))
    });
    let position = position.ok().flatten();
    let joined_at = state.backend.now();
    let queue_token = state.queue_tokens.sign(&QueueTicket {
        event,
        buyer,
        index,
        joined_at,
    });
    Ok(axum::Json(JoinAnswer {
        queue_token,
        queue_position: position
            .and_then(|position| position.number)
            .map(|number| number + 1),
        estimated_wait_minutes: position.and_then(|position| position.wait_minutes()),
    }))
}

async fn join_in_batch(state: &AppState, record: &Arc<EventRecord>, buyer: BuyerId) -> JoinResult {
    let (result, is_first) = state.joins.enqueue(record.plan.event, buyer)?;
    if is_first {
        let batches = propose_batches(state.clone(), record.clone());
        // Never within this request: its client may disconnect, and then the joins of the event would wait for
        // ever. There is at most one such task per event.
        state.tasks.spawn_always(batches);
    }
    match tokio::time::timeout(state.config.limits.deadline * 2, result).await {
        Ok(Ok(result)) => result,
        Ok(Err(_)) | Err(_) => {
            let detail = "join again; the position stays the same";
            Err(Problem::new(Code::OUTCOME_UNKNOWN, detail))
        }
    }
}

/// Proposes an event's joins, batch by batch, until none wait.
async fn propose_batches(state: AppState, record: Arc<EventRecord>) {
    let event = record.plan.event;
    let mut previous = 0;
    loop {
        let batch = state.joins.next_batch(event, previous).await;
        if batch.is_empty() {
            return;
        }
        previous = batch.len();
        let buyers = batch.iter().map(|join| join.buyer).collect();
        let command = Command::JoinQueue { event, buyers };
        let deadline = state.config.limits.deadline;
        let committed = state
            .backend
            .propose(record.plan.rules.waiting_room_shard, command, deadline)
            .await;
        state.metrics.join_batches.inc();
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
            state.metrics.joins.inc_by(indexes.len() as u64);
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
