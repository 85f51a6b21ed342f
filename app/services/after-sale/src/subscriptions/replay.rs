//! Messages on request: a replay of the feed, skipping a fact, one fact again, and a test message.

use api_types::problem::{Code, Problem};
use api_types::subscriptions::{QueuedMessage, ReplayRequest, ResendRequest, SubscriptionView};
use base::Context;
use base::auth::AuditContext;
use base::identity::Caller;
use base::input::id_of_key;
use catalogue::backend::SYSTEM;
use catalogue::deliveries::{FactNumber, Message};
use catalogue::feed::{FeedError, FeedLine};
use catalogue::subscriptions::Subscription;
use catalogue::{CatalogueCommand, text};
use ledger::{ShardId, Timestamp};

use super::manage::{about, commit, current, find, request_id, update};
use super::message::test_id;
use super::view::{cursor_of, position_of, subscription_view};
use crate::feed::{self, ClusterMark, Cursor, ReadError, ReadLimits, Scope, fact_type};

/// Moves the subscription's cursor. A disabled subscription stays disabled.
pub async fn replay(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    id: &str,
    request: ReplayRequest,
) -> Result<SubscriptionView, Problem> {
    let known = find(context, &caller, id).await?;
    let cursor = match (request.since, request.cursor, request.skip) {
        (None, None, Some(message_id)) => return skip(context, &audit, &known, &message_id).await,
        (Some(since), None, None) => {
            let malformed = || Problem::field("since", "a time as in 2030-05-17T19:30:00+02:00");
            cursor_at(context, text::parse_time(&since).ok_or_else(malformed)?).await?
        }
        (None, Some(cursor), None) => checked_cursor(context, &cursor).await?,
        _ => {
            return Err(Problem::field(
                "since",
                "exactly one of since, cursor and skip is required",
            ));
        }
    };
    let command = CatalogueCommand::ReplayFeed {
        subscription: known.id,
        request: request_id(context, "webhook replay", known.id.0, key),
        position: position_of(&cursor),
    };
    update(context, &audit, "webhook.replay", &known, command).await?;
    subscription_view(context, &*current(context, known.id).await?)
}

/// Moves the cursor behind the fact that has failed, if that is `message_id`. The earlier facts of its group have been
/// delivered.
async fn skip(
    context: &Context,
    audit: &AuditContext,
    known: &Subscription,
    message_id: &str,
) -> Result<SubscriptionView, Problem> {
    let malformed = || Problem::field("skip", "the failing_message_id of the webhook");
    let fact = parse_fact_id(context, message_id).ok_or_else(malformed)?;
    let request = id_of_key("webhook skip", known.id.0, message_id);
    if known.replay == Some(request) {
        return subscription_view(context, known);
    }
    let mut cursor = cursor_of(&known.position);
    let has_failed = known.failed_attempt().is_some_and(|it| it.message_id == message_id);
    if !has_failed || cursor.next_of(fact.group) > fact.number {
        let detail = "nothing was skipped: this is not the message that is failing now";
        return Err(Problem::new(Code::WEBHOOK_CHANGED, detail).at("skip"));
    }
    cursor.pass(fact.group, fact.number);
    let command = CatalogueCommand::ReplayFeed {
        subscription: known.id,
        request,
        position: position_of(&cursor),
    };
    let about = format!("{}, message {message_id}", about(known.id, known.house.0));
    commit(context, audit.entry(context, "webhook.skip", about), command).await?;
    subscription_view(context, &*current(context, known.id).await?)
}

/// Queues a kept fact of the subscription's house, whatever the filter is.
pub async fn resend(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    id: &str,
    request: ResendRequest,
) -> Result<QueuedMessage, Problem> {
    let known = find(context, &caller, id).await?;
    let message_id = request.message_id;
    let unknown = || Problem::field("message_id", "the id of a fact of this house that is still kept");
    let fact = parse_fact_id(context, &message_id).ok_or_else(unknown)?;
    if fact.group != SYSTEM && !context.has_shard(fact.group).await? {
        return Err(unknown());
    }
    let line = match read_fact(context, fact).await {
        Ok(line) => line,
        Err(FeedError::Gone { .. }) => None,
        Err(FeedError::Unavailable) => return Err(ReadError::Unavailable.into()),
    };
    let scope = Scope::House(known.house);
    if !line.is_some_and(|line| fact_type(&line).is_some() && scope.contains(context, &line)) {
        return Err(unknown());
    }
    queue(context, &audit, "webhook.resend", &known, key, Some(fact)).await?;
    Ok(QueuedMessage { message_id })
}

pub async fn test(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    id: &str,
) -> Result<QueuedMessage, Problem> {
    let known = find(context, &caller, id).await?;
    let queued = queue(context, &audit, "webhook.test", &known, key, None).await?;
    let message_id = test_id(queued);
    Ok(QueuedMessage { message_id })
}

async fn queue(
    context: &Context,
    audit: &AuditContext,
    action: &str,
    subscription: &Subscription,
    key: Option<String>,
    fact: Option<FactNumber>,
) -> Result<u128, Problem> {
    let id = request_id(context, action, subscription.id.0, key);
    let command = CatalogueCommand::QueueMessage {
        subscription: subscription.id,
        message: Message { id, fact },
    };
    update(context, audit, action, subscription, command).await?;
    Ok(id)
}

/// `None` if the local replica has not reached the fact.
pub(super) async fn read_fact(context: &Context, fact: FactNumber) -> Result<Option<FeedLine>, FeedError> {
    let lines = context.backend.read_feed(fact.group, fact.number, 1);
    let lines = tokio::time::timeout(context.config.limits.deadline, lines).await;
    Ok(lines.map_err(|_| FeedError::Unavailable)??.pop())
}

fn parse_fact_id(context: &Context, id: &str) -> Option<FactNumber> {
    let mut parts = id.split('-').skip(1);
    let group = ShardId(parts.next()?.parse().ok()?);
    let number = parts.next()?.parse().ok()?;
    let is_own = ClusterMark::of(context).fact_id(group, number) == id;
    (number > 0 && is_own).then_some(FactNumber { group, number })
}

/// The cursor with a number for every group.
async fn checked_cursor(context: &Context, text: &str) -> Result<Cursor, Problem> {
    let malformed = || Problem::new(Code::CURSOR_INVALID, "a cursor of the feed").at("cursor");
    let mut cursor = Cursor::parse(text).ok_or_else(malformed)?;
    let limits = ReadLimits { facts: 1, scanned: 1 };
    let batch = feed::read(context, &cursor, limits, |_, _| false).await?;
    cursor.next.resize(batch.cursor.next.len(), 1);
    Ok(cursor)
}

/// The cursor before the oldest kept fact from `since` on, by binary search in each group.
async fn cursor_at(context: &Context, since: Timestamp) -> Result<Cursor, ReadError> {
    let mut cursor = Cursor::oldest(context);
    for (group, low) in (0..=u16::MAX).map(ShardId).zip(&mut cursor.next) {
        let mut high = context.backend.feed_range(group).end;
        while *low < high {
            let number = u64::midpoint(*low, high);
            match read_fact(context, FactNumber { group, number }).await {
                Ok(Some(line)) if line.at >= since => high = number,
                Ok(Some(_)) | Err(FeedError::Gone { .. }) => *low = number + 1,
                Ok(None) | Err(FeedError::Unavailable) => return Err(ReadError::Unavailable),
            }
        }
    }
    Ok(cursor)
}
