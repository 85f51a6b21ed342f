//! Cluster-wide lock on one person's tickets for an event with [conditions](super::conditions) or
//! [companion tickets](super::companions).
//!
//! A condition can span several orders and shards, so no ledger can check it. The lock lasts from the check to the
//! commit of a change. It is stored like an idempotency key, which only one request can bind (ADR 0085).

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, idempotency};
use catalogue::KeyBinding;
use catalogue::backend::read_catalogue;
use ledger::{BuyerId, EventId};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep};

use super::conditions::Need;

/// After this time, another request takes over a lock whose node has failed to release it.
const LEASE_MS: u64 = 60_000;
/// The time for the last proposal of a cancelled request to commit, before its lock is released.
const CANCELLED_WAIT: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Runs `change` while no other request changes the tickets of `holders`, which have to be sorted.
///
/// # Errors
/// `NOT_READY` if another request keeps a lock for too long. `change` has not run then.
pub async fn locked<T>(
    context: &Context,
    holders: &[(BuyerId, EventId)],
    change: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    let (mut leases, mut records) = (Vec::new(), Vec::new());
    for &(holder, event) in holders {
        let record = context.event(event)?;
        let has_companions = record.details.ticket_types.iter().any(|it| it.is_companion);
        if has_companions || Need::ALL.iter().any(|it| it.exists_at(&record)) {
            let secret = &context.config.idempotency_key;
            leases.push(KeyBinding {
                caller: idempotency::hash(secret, &[b"holder lock".as_slice(), &holder.0.to_be_bytes()]),
                key: idempotency::hash(secret, &[&event.0.to_be_bytes()]),
                request: u128::from_be_bytes(context.random_bytes()),
                at: context.backend.now(),
            });
            records.push(record);
        }
    }
    let finished = (!leases.is_empty()).then(|| release_if_cancelled(context, leases.clone()));
    let prepare = async {
        acquire(context, &leases).await?;
        // The previous change may have gone through another node.
        for record in &records {
            context.catch_up_event(&record.plan).await?;
        }
        Ok::<(), Problem>(())
    };
    let result = match Box::pin(prepare).await {
        Ok(()) => change.await,
        Err(problem) => Err(problem),
    };
    // Also after a failed `acquire`, whose outcome can be unknown. The lease of another request stays.
    for lease in leases {
        idempotency::release(context, lease).await;
    }
    if let Some(finished) = finished {
        // The task is missing only while the node stops.
        let _ = finished.send(());
    }
    result
}

/// Releases `leases` if the result is dropped unused. That happens when a client disconnects, as after a double click.
fn release_if_cancelled(context: &Context, leases: Vec<KeyBinding>) -> oneshot::Sender<()> {
    let (finished, end) = oneshot::channel();
    let live = context.live();
    context.tasks.spawn_always(async move {
        if end.await.is_err() {
            sleep(CANCELLED_WAIT).await;
            for lease in leases {
                idempotency::release(&live, lease).await;
            }
        }
    });
    finished
}

async fn acquire(context: &Context, leases: &[KeyBinding]) -> Result<(), Problem> {
    let deadline = Instant::now() + context.config.limits.deadline;
    for lease in leases {
        loop {
            match read_catalogue(&*context.backend, |it| it.key_binding(lease)) {
                None => match idempotency::bind(context, *lease).await {
                    Ok(_) => break,
                    Err(problem) if problem.code() == Code::IDEMPOTENCY_KEY_REUSED => {}
                    Err(problem) => return Err(problem),
                },
                Some(other) if other.at.0.abs_diff(lease.at.0) > LEASE_MS => idempotency::release(context, other).await,
                Some(_) => {}
            }
            if Instant::now() >= deadline {
                let detail = "another request is changing these tickets";
                return Err(Problem::new(Code::NOT_READY, detail).retry_after_s(1));
            }
            sleep(POLL_INTERVAL).await;
        }
    }
    Ok(())
}
