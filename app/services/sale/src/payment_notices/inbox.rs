//! Inbox for events of a payment provider that cannot be recorded in the ledger yet, and the worker that retries them
//! (ADR 0138).
//!
//! While the provider Adyen retries a refused webhook, it holds back all later webhooks. One shard without a leader
//! would thus stop the sales of all shards. To avoid that, an event that cannot be recorded is stored in the system
//! group and acknowledged.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::{CatalogueCommand, InboxItem};
use futures::future::join_all;
use payments::{Account, ProviderEvent};
use sha2::{Digest, Sha256};
use tokio::time::{Instant, timeout};

use super::events::{Progress, apply};
use super::{SEND_AGAIN, follow, send_again};

/// How long the node tries to record the events of one webhook before it stores them in the inbox for later. Adyen
/// waits 10 s for the answer.
pub(super) const APPLY_WITHIN: Duration = Duration::from_secs(2);
const STORE_WITHIN: Duration = Duration::from_secs(5);
/// Timeout for one attempt to record a stored webhook of the payment provider. It includes the time to restore the
/// order's event from the archive, if that is needed.
const RETRY_WITHIN: Duration = Duration::from_secs(30);
/// Most payments whose provider events from the inbox are applied concurrently.
const PAYMENTS_AT_ONCE: usize = 64;
const PAUSE_MAX: Duration = Duration::from_secs(10);
const ALARM_AFTER: Duration = Duration::from_mins(15);
/// How long the inbox keeps a provider event that matches no known payment, refund or dispute. Webhooks can arrive out
/// of order, so the event that it depends on may still come.
const UNMATCHED_KEPT: Duration = Duration::from_hours(1);

/// Records an event of the payment provider in the ledger. If that has not succeeded by `deadline`, the event is stored
/// in the inbox for a later attempt.
///
/// # Errors
/// The event was neither recorded nor stored, and the provider has to send it again.
pub(super) async fn apply_or_store(
    context: &Context,
    account: &Account,
    event: &ProviderEvent,
    deadline: Instant,
) -> Result<(), Problem> {
    let applied = Box::pin(apply(context, account, event));
    let progress = timeout(deadline.saturating_duration_since(Instant::now()), applied).await;
    match progress.unwrap_or_else(|_| Err(send_again())) {
        Ok(Progress::Recorded) => Ok(()),
        Ok(Progress::Unmatched) => {
            let alarm = event.alarm("matches no payment or dispute");
            follow(context, account, alarm).await?;
            // The sales of another program at the same account must not fill the inbox, or be refused because it is
            // full.
            if !event.is_step_of_sale()
                && let Err(problem) = store(context, account, event).await
            {
                tracing::warn!(?problem, "a webhook that matches nothing is not kept");
            }
            Ok(())
        }
        Ok(Progress::AwaitsRepetition) => {
            let alarm = event.alarm("has not returned a payment without a sale; the provider or Usher will retry it");
            follow(context, account, alarm).await?;
            store(context, account, event).await
        }
        Ok(Progress::AwaitsUpgrade) => store(context, account, event).await,
        Err(problem) => {
            tracing::debug!(?problem, payment = %event.payment, "a webhook is stored");
            store(context, account, event).await
        }
    }
}

async fn store(context: &Context, account: &Account, event: &ProviderEvent) -> Result<(), Problem> {
    let content = serde_json::to_vec(event).expect("an event has only texts and numbers");
    let hash = Sha256::digest(&content);
    let id = hash[..16].iter();
    let item = InboxItem {
        account: account.name.clone(),
        id: id.fold(0, |all, it| all << 8 | u128::from(*it)),
        received_at: context.backend.now(),
        content: content.into(),
    };
    change_inbox(context, CatalogueCommand::StoreInboxItem(item)).await
}

async fn change_inbox(context: &Context, command: CatalogueCommand) -> Result<(), Problem> {
    let changed = context.backend.propose_own_change(command, STORE_WITHIN);
    changed.await?.outcome.map(drop).map_err(|rejection| {
        tracing::error!(%rejection, "a webhook of a payment provider cannot be stored");
        Problem::new(Code::OVERLOADED, SEND_AGAIN)
    })
}

/// Returns the items of the local replica's inbox, oldest first, each with its event. The event is `None` if only a
/// newer release can read it.
pub(super) fn stored_events(context: &Context) -> Vec<(Arc<InboxItem>, Option<ProviderEvent>)> {
    let mut items: Vec<Arc<InboxItem>> = read_catalogue(&*context.backend, |it| it.inbox().cloned().collect());
    items.sort_by_key(|it| it.received_at);
    let with_event = |item: Arc<InboxItem>| {
        let event = serde_json::from_slice(&item.content).ok();
        (item, event)
    };
    items.into_iter().map(with_event).collect()
}

/// The retry schedule of one payment provider's event in the inbox. An event that matches no payment is discarded after
/// some time. The schedule uses this node's monotonic clock, so that a wrong wall clock cannot make that happen too
/// early.
#[derive(Clone, Copy)]
struct Tries {
    first: Instant,
    next: Instant,
    has_alarmed: bool,
}

type Key = (String, u128);
type Due = (Arc<InboxItem>, Option<ProviderEvent>, Tries);

/// The worker that retries the provider events in the inbox. It runs on the leader of the system group, and its only
/// state is the retry schedule of each event.
#[derive(Default)]
pub struct InboxWorker {
    tries: BTreeMap<Key, Tries>,
}

impl InboxWorker {
    /// Tries once to record each payment provider's event in the inbox whose retry is due. The events of one payment
    /// are applied one after the other, oldest first.
    pub async fn apply_stored(&mut self, context: &Context) {
        let (now, before) = (Instant::now(), std::mem::take(&mut self.tries));
        let new = Tries {
            first: now,
            next: now,
            has_alarmed: false,
        };
        let (mut payments, mut positions) = (Vec::<Vec<Due>>::new(), BTreeMap::new());
        for (item, event) in stored_events(context) {
            let key = (item.account.clone(), item.id);
            let tries = before.get(&key).copied().unwrap_or(new);
            if tries.next > now {
                self.tries.insert(key, tries);
                continue;
            }
            let payment = event.as_ref().map(|it| it.payment.clone());
            let position = *positions.entry(payment).or_insert(payments.len());
            payments.resize_with(payments.len().max(position + 1), Vec::new);
            payments[position].push((item, event, tries));
        }
        for some in payments.chunks(PAYMENTS_AT_ONCE) {
            let left = join_all(some.iter().map(|due| retry_in_turn(context, due))).await;
            self.tries.extend(left.into_iter().flatten());
        }
    }
}

/// Retries the inbox's due provider events for one payment, one after the other. Returns the new retry schedules of the
/// events that stay in the inbox.
async fn retry_in_turn(context: &Context, due: &[Due]) -> Vec<(Key, Tries)> {
    let mut left = Vec::new();
    for (item, event, tries) in due {
        let (mut tries, waited) = (*tries, tries.first.elapsed());
        let pause = match retry(context, item, event.as_ref(), waited).await {
            Ok(Progress::Recorded) => continue,
            // The pause grows faster here, because a try of an unmatched event can scan all payments.
            Ok(Progress::Unmatched) => waited / 2,
            Ok(Progress::AwaitsRepetition | Progress::AwaitsUpgrade) => {
                // This wait does not count towards the alarm, or towards the time after which an event is discarded.
                tries.first = Instant::now();
                PAUSE_MAX
            }
            Err(problem) => {
                if waited >= ALARM_AFTER && !std::mem::replace(&mut tries.has_alarmed, true) {
                    context.metrics.payments.count_alarm();
                    tracing::error!(?problem, ?event, "a stored webhook cannot be recorded");
                }
                (waited / 4).min(PAUSE_MAX)
            }
        };
        tries.next = Instant::now() + pause;
        left.push(((item.account.clone(), item.id), tries));
    }
    left
}

/// Tries to record one payment provider's event from the inbox in the ledger. Returns [`Progress::Recorded`] if the
/// event has left the inbox. That includes an event that was discarded because it matched nothing for
/// [`UNMATCHED_KEPT`].
async fn retry(
    context: &Context,
    item: &InboxItem,
    event: Option<&ProviderEvent>,
    waited: Duration,
) -> Result<Progress, Problem> {
    let not_ready = |why: &str| Problem::new(Code::NOT_READY, why.to_owned());
    let event = event.ok_or_else(|| not_ready("this release cannot read the event"))?;
    let progress = match context.accounts.get(&item.account) {
        Some(account) => {
            let applied = timeout(RETRY_WITHIN, Box::pin(apply(context, account, event))).await;
            applied.map_err(|_| send_again())??
        }
        None if context.accounts.is_removed(&item.account) => Progress::Unmatched,
        None => return Err(not_ready("payments.accounts lacks its account")),
    };
    match progress {
        Progress::Recorded => {}
        Progress::Unmatched if waited >= UNMATCHED_KEPT => {
            context.metrics.payments.count_alarm();
            tracing::error!(?event, "a stored webhook matches nothing, and is discarded");
        }
        _ => return Ok(progress),
    }
    let (account, id) = (item.account.clone(), item.id);
    change_inbox(context, CatalogueCommand::RemoveInboxItem { account, id }).await?;
    Ok(Progress::Recorded)
}
