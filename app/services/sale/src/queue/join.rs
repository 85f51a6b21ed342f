//! Joining a waiting room.
//!
//! Millions of people join within minutes, so joins are batched: one task per event proposes everyone who
//! arrived while its previous proposal was in flight. A single join is proposed at once, and batches grow with
//! the load.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::queue::{JoinAnswer, JoinQuery, UnverifiedJoin, tag_text};
use base::SaleContext;
use base::identity::Caller;
use base::keys::queue_token::QueueTicket;
use base::rejections::{self, unexpected_acceptance};
use catalogue::{EventRecord, Lookup, text};
use ledger::command::Command;
use ledger::events::NEVER;
use ledger::outcome::Acceptance;
use ledger::queue::{Entry, GroupTag, JoinRefusal, Mailbox, RoomView};
use ledger::{BuyerId, EventId, Rejection};
use people::address::Address;

use super::challenge::{ChallengeResponse, Challenges, Subject};
use super::document::shown_state;
use super::joins::{JoinKind, JoinResult, Joins, PendingJoin};
use super::position::Position;
use super::{access, human_check};
use crate::events::sale_state::check_end;

/// Adds the caller to the waiting room of an event or a phase, or verifies their position in it. Joining again gives
/// the same position.
pub async fn join(
    context: &SaleContext,
    joins: &Arc<Joins>,
    challenges: &Challenges,
    caller: Caller,
    query: &JoinQuery,
    response: ChallengeResponse<'_>,
) -> Result<JoinAnswer, Problem> {
    let buyer = caller.require_buyer()?;
    let record = event_with_room(context, &query.event_id)?;
    let (event, room_shard) = (record.plan.event, record.plan.rules.waiting_room_shard);
    let mailbox = caller.address.in_room(&record.plan.rules);
    // The entry of a buyer never changes, so only the first join needs a log entry.
    let lookup = Lookup::RosterIndex { event, buyer };
    let known = context.backend.look_up(room_shard, lookup).await?;
    let entry = match known {
        Some(entry) => entry,
        None => {
            let code = match &record.details.access {
                Some(access) => {
                    Box::pin(access::check(context, &record, access, &caller, query.code.as_deref())).await?
                }
                None => None,
            };
            check_challenge(context, challenges, event, buyer, false, response).await?;
            let kind = code.map_or(JoinKind::Verified, JoinKind::WithCode);
            join_in_batch(context, joins, &record, buyer, mailbox, kind).await?
        }
    };
    answer(context, &record, buyer, mailbox.group, entry, true)
}

/// Adds a person who has not signed in to a waiting room. They give an email address, and verify it by signing in when
/// their turn is near. Only a keyed hash of the address is stored.
///
/// `count_join` applies the rate limit of the client's network.
pub async fn join_unverified(
    context: &SaleContext,
    joins: &Arc<Joins>,
    challenges: &Challenges,
    request: &UnverifiedJoin,
    response: ChallengeResponse<'_>,
    count_join: impl FnOnce() -> Result<(), Problem>,
) -> Result<JoinAnswer, Problem> {
    let address = match Address::typed(&request.email) {
        // Only a core node can look up whether an account has this address.
        Ok(address) if address.check_deliverable().is_err() => context.core()?.recipient(&request.email),
        typed => typed,
    };
    let address = address.map_err(|why| Problem::field("email", why.to_string()))?;
    let record = event_with_room(context, &request.event_id)?;
    if !record.plan.rules.verifies_at_turn() {
        let detail = "this event verifies addresses on joining; sign in and join";
        return Err(Problem::new(Code::FORBIDDEN, detail));
    }
    let (event, buyer) = (record.plan.event, context.config.people.person_id(&address));
    let attempt = check_challenge(context, challenges, event, buyer, true, response).await?;
    count_join()?;
    let keys = context.config.address_keys(&address);
    let mailbox = keys.in_room(&record.plan.rules);
    let kind = JoinKind::Unverified(attempt.max(1));
    let entry = join_in_batch(context, joins, &record, buyer, mailbox, kind).await?;
    answer(context, &record, buyer, mailbox.group, entry, false)
}

fn event_with_room(context: &SaleContext, event_id: &str) -> Result<Arc<EventRecord>, Problem> {
    let event =
        text::parse_event(event_id).ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = context
        .event_or_phase(event)
        .or_else(|_| context.event_on_sale(event))?;
    if record.plan.rules.phases_until() == NEVER {
        return Err(Problem::new(
            Code::QUEUE_NONE,
            "this event sells in phases; join one of them",
        ));
    }
    check_end(&record, context.backend.now())?;
    match record.plan.rules.queue {
        Some(_) => Ok(record),
        None => Err(Problem::new(Code::QUEUE_NONE, "this event has no waiting room")),
    }
}

/// The entry that the ledger has returned for a join, or the reason why it has returned none.
fn entry_of(number: u64) -> Result<Entry, Problem> {
    Err(match JoinRefusal::from_number(number) {
        Some(JoinRefusal::CodeUsed) => {
            let detail = "another person has joined with this code";
            Problem::new(Code::PHASE_CODE_USED, detail).at("code")
        }
        Some(JoinRefusal::MailboxJoined) => {
            let detail = "another spelling of this address has joined; sign in with that one";
            Problem::new(Code::MAILBOX_JOINED, detail)
        }
        Some(JoinRefusal::GroupFull) => {
            let detail = "several addresses of this domain have joined; sign in and join";
            Problem::new(Code::QUEUE_FULL, detail)
        }
        None => return Ok(Entry::from_number(number)),
    })
}

fn answer(
    context: &SaleContext,
    record: &EventRecord,
    buyer: BuyerId,
    group: GroupTag,
    entry: u64,
    is_verified: bool,
) -> Result<JoinAnswer, Problem> {
    let mut ticket = QueueTicket {
        event: record.plan.event,
        buyer,
        entry: entry_of(entry)?,
        is_verified,
        joined_at: context.backend.now(),
        group,
    };
    let rules = &record.plan.rules;
    let look = |room: RoomView<'_>| {
        (
            Position::of(room, rules, &ticket, ticket.joined_at),
            room.people_in_draw(),
        )
    };
    let (position, people) = context.read_room(record, look)?.0.unzip();
    // Anyone can name any domain in an unverified join, and would find its lines in the draw file by its tag.
    if !is_verified && people.flatten().is_some() {
        ticket.group = GroupTag::NONE;
    }
    let position = position.map(|it| Position {
        state: shown_state(record, it.state, ticket.joined_at),
        ..it
    });
    Ok(JoinAnswer {
        queue_token: context.queue_tokens.sign(&ticket),
        queue_position: position.and_then(|position| position.number).map(|number| number + 1),
        estimated_wait_minutes: position.and_then(|position| position.wait_minutes()),
        group: tag_text(ticket.group),
    })
}

/// Requires proof of work from a person who joins a waiting room, under high load or if `is_required` is set. If a
/// CAPTCHA is configured, solving it is accepted instead.
///
/// Returns an id of the solved challenge. A solution that is sent again has the same id, so it gains no second entry in
/// the waiting room.
async fn check_challenge(
    context: &SaleContext,
    challenges: &Challenges,
    event: EventId,
    buyer: BuyerId,
    is_required: bool,
    response: ChallengeResponse<'_>,
) -> Result<u32, Problem> {
    let (entropy, now) = (context.random_bytes(), context.backend.now());
    let checked = challenges.check(event, buyer, is_required, response.solution, &entropy, now);
    match (checked, &context.config.human_check) {
        (Err(refusal), Some(service)) => {
            let subject = Subject::joining(event, buyer);
            human_check::verify(&**service, &subject, response.captcha, refusal).await?;
            let attempt = human_check::attempt(&subject, response.captcha.unwrap_or_default());
            Ok(attempt.0 as u32)
        }
        (checked, _) => checked,
    }
}

async fn join_in_batch(
    context: &SaleContext,
    joins: &Arc<Joins>,
    record: &Arc<EventRecord>,
    buyer: BuyerId,
    mailbox: Mailbox,
    kind: JoinKind,
) -> JoinResult {
    let (result, is_first) = joins.enqueue(record.plan.event, buyer, mailbox, kind)?;
    if is_first {
        let batches = propose_batches(context.clone(), joins.clone(), record.clone());
        // The batches must not run within this request: if its client disconnected, the event's other joins would wait
        // for ever. There is at most one such task per event.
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
        let command = command_of(event, &batch);
        let deadline = context.config.limits.deadline;
        let committed = context
            .backend
            .propose(record.plan.rules.waiting_room_shard, command, deadline)
            .await;
        context.metrics.join_batches.inc();
        let indexes = match committed.map(|committed| committed.outcome) {
            Ok(Ok(Acceptance::QueueJoined { indexes })) => Ok(indexes),
            Ok(Ok(_)) => Err(unexpected_acceptance()),
            Ok(Err(Rejection::EventUnknown)) => Err(Problem::new(Code::NOT_READY, "the event is being installed")),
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

fn command_of(event: EventId, batch: &[PendingJoin]) -> Command {
    let (mut buyers, mut with_codes, mut unverified) = (Vec::new(), Vec::new(), Vec::new());
    for join in batch {
        match join.kind {
            JoinKind::Verified => buyers.push(join.buyer),
            JoinKind::WithCode(code) => with_codes.push((join.buyer, code)),
            JoinKind::Unverified(attempt) => unverified.push((join.buyer, attempt)),
        }
    }
    let mut mailboxes = Vec::from_iter(batch.iter().map(|join| join.mailbox));
    while mailboxes.pop_if(|it| *it == Mailbox::default()).is_some() {}
    match batch.first().map(|join| join.kind) {
        Some(JoinKind::WithCode(_)) => Command::JoinWithCodes {
            event,
            joins: with_codes,
            mailboxes,
        },
        Some(JoinKind::Unverified(_)) => Command::JoinUnverified {
            event,
            joins: unverified,
            mailboxes,
        },
        Some(JoinKind::Verified) | None => Command::JoinQueue {
            event,
            buyers,
            mailboxes,
        },
    }
}
