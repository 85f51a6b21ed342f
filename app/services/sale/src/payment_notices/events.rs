//! Processing of payment events from a provider that reports every result by webhook. This module finds the payment
//! that an event is about, and records the event in the ledger (ADR 0138).

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, blocking};
use catalogue::archive::ArchiveKey;
use futures::future::join_all;
use ledger::{OrderId, ShardId, version};
use payments::{Account, EventKind, Notice, ProviderEvent, Resolution};

use super::location::Location;
use super::{SEND_AGAIN, alarm_if_unrecordable, follow, send_again};

/// A replica counts as having no leader if it has not heard from the leader for this many milliseconds. A healthy
/// replica hears from its leader within 2 s. The webhook handler does not wait for a shard without a leader, because
/// that would delay the provider's later webhooks.
const REPLICA_AGE_MS_MAX: u64 = 3_000;
/// How long the search for a payment's order waits for each shard's replica to catch up.
const CATCH_UP_DEADLINE: Duration = Duration::from_millis(500);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    Recorded,
    /// The ledger lacks the payment, refund or dispute that the event is about ([`Resolution::Unmatched`]).
    Unmatched,
    /// The provider may still retry the failed return of a payment ([`Resolution::AwaitsRepetition`]).
    AwaitsRepetition,
    /// The event is about a refund, which the ledger records only from cluster version 8 on.
    AwaitsUpgrade,
}

/// Finds the order that an event of the payment provider is about, and records the event in its ledger.
///
/// # Errors
/// The event may be recorded in part, and has to be applied again.
pub(super) async fn apply(context: &Context, account: &Account, event: &ProviderEvent) -> Result<Progress, Problem> {
    let Some(order) = find_order(context, event).await? else {
        return Ok(Progress::Unmatched);
    };
    record(context, account, event, order).await
}

/// Records an event that stands for a decision in the ledger of `order`.
///
/// # Errors
/// The event may be recorded in part, and has to be applied again.
pub(super) async fn apply_to(
    context: &Context,
    account: &Account,
    event: &ProviderEvent,
    order: OrderId,
) -> Result<(), Problem> {
    match record(context, account, event, order).await? {
        Progress::AwaitsUpgrade => {
            let detail = "refunds wait until the cluster's upgrade is finished";
            Err(Problem::new(Code::NOT_READY, detail))
        }
        _ => Ok(()),
    }
}

async fn record(
    context: &Context,
    account: &Account,
    event: &ProviderEvent,
    order: OrderId,
) -> Result<Progress, Problem> {
    let (home, now) = (order.home(), context.backend.now());
    check_leader(context, home)?;
    if !event.is_step_of_sale() {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(home, deadline).await?;
    }
    let location = Location::find(context, order).await?;
    let resolution = location.context.read(home, |ledger, _| {
        event.resolve(ledger, order, &context.config.cluster, now)
    })?;
    location.confirm()?;
    let notices = match resolution {
        Resolution::Notices(notices) => notices,
        Resolution::AwaitsRepetition => return Ok(Progress::AwaitsRepetition),
        Resolution::Unmatched => return Ok(Progress::Unmatched),
    };
    if notices.iter().any(|it| matches!(it, Notice::Refund(_)))
        && context.read(home, |ledger, _| ledger.version())? < version::REFUND_FACTS
    {
        return Ok(Progress::AwaitsUpgrade);
    }
    for notice in notices {
        match Box::pin(follow(context, account, notice)).await {
            Err(problem) if alarm_if_unrecordable(context, account, &problem) => break,
            followed => followed?,
        }
    }
    Ok(Progress::Recorded)
}

/// Checks that the shard has a leader, as far as the local replica can tell.
///
/// # Errors
/// The local replica has not heard from the shard's leader lately.
pub(super) fn check_leader(context: &Context, shard: ShardId) -> Result<(), Problem> {
    if context.read(shard, |_, freshness| freshness.age_ms)? <= REPLICA_AGE_MS_MAX {
        Ok(())
    } else {
        Err(Problem::new(Code::NO_LEADER, SEND_AGAIN).retry_after_s(1))
    }
}

/// Finds the order that a payment provider's event is about, by the payment's id. If no order has that payment, returns
/// the order that the event itself names. The ledger may not know the payment's id yet, because this event can be the
/// first to report it.
async fn find_order(context: &Context, event: &ProviderEvent) -> Result<Option<OrderId>, Problem> {
    let hinted = match event.hinted_order() {
        Some(order) if context.has_shard(order.home()).await? => order,
        _ => return search(context, &event.payment).await?.conclusive(),
    };
    let home = hinted.home();
    let has_payment = |context: &Context| context.read(home, |ledger, _| event.attempt_in(ledger, hinted).is_some());
    if matches!(event.kind, EventKind::Authorized { .. }) || has_payment(context)? {
        return Ok(Some(hinted));
    }
    check_leader(context, home)?;
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(home, deadline).await?;
    let location = Location::find(context, hinted).await?;
    if has_payment(&location.context)? {
        return Ok(Some(hinted));
    }
    location.confirm()?;
    Ok(search(context, &event.payment).await?.found.or(Some(hinted)))
}

/// The result of searching all shards and the archive for the order of a payment.
struct Search {
    found: Option<OrderId>,
    /// Whether the local replicas of all searched shards were up to date.
    is_complete: bool,
}

impl Search {
    fn conclusive(self) -> Result<Option<OrderId>, Problem> {
        if self.found.is_some() || self.is_complete {
            Ok(self.found)
        } else {
            Err(send_again())
        }
    }
}

/// Searches all shards for the order of a payment. Unfinished payments are searched first, because most provider events
/// during a sale are about them. Events about finished payments are rare, so scanning all payments is acceptable for
/// those events.
async fn search(context: &Context, payment: &str) -> Result<Search, Problem> {
    let shards: Vec<ShardId> = context.router()?.shards().collect();
    let mut search = search_unfinished(context, &shards, payment);
    if search.found.is_some() {
        return Ok(search);
    }
    let caught_up = join_all(shards.iter().map(|shard| has_caught_up(context, *shard))).await;
    search = search_unfinished(context, &shards, payment);
    search.is_complete &= !caught_up.contains(&false);
    for shard in &shards {
        if search.found.is_some() {
            break;
        }
        let Ok(ledger) = context.read(*shard, |ledger, _| ledger.clone()) else {
            search.is_complete = false;
            continue;
        };
        let payment = payment.to_owned();
        let found = blocking::run(move || ledger.order_of_payment(&payment)).await;
        search.found = found.ok_or_else(send_again)?;
    }
    if search.found.is_none() && context.has_archive() {
        search.found = search_archive(context, payment).await?;
    }
    Ok(search)
}

/// It follows the search of the shards, so an event that is being archived is not missed.
async fn search_archive(context: &Context, payment: &str) -> Result<Option<OrderId>, Problem> {
    let keys = vec![ArchiveKey::payment(payment)];
    let found = context.backend.find_archived(keys, CATCH_UP_DEADLINE).await;
    for (_, event) in found.hits {
        let archived = context.backend.archived_event(event).ok_or_else(send_again)?;
        let in_archive = context.in_archive(&archived).await?;
        for shard in in_archive.router()?.shards() {
            if let Some(order) = in_archive.read(shard, |ledger, _| ledger.order_of_payment(payment))? {
                return Ok(Some(order));
            }
        }
    }
    found.is_complete.then_some(None).ok_or_else(send_again)
}

fn search_unfinished(context: &Context, shards: &[ShardId], payment: &str) -> Search {
    let (mut found, mut is_complete) = (None, true);
    for shard in shards {
        match context.read(*shard, |it, _| it.order_of_unfinished_payment(payment)) {
            Ok(order) => found = order,
            Err(_) => is_complete = false,
        }
        if found.is_some() {
            break;
        }
    }
    Search { found, is_complete }
}

async fn has_caught_up(context: &Context, shard: ShardId) -> bool {
    if check_leader(context, shard).is_err() {
        return false;
    }
    let caught_up = context.backend.catch_up(shard, CATCH_UP_DEADLINE);
    caught_up.await.is_ok()
}
