//! The wait for commands that need other shards (ADR 0105). Backends call it, so services see only final outcomes.

use std::time::Duration;

use catalogue::backend::{BackendError, Committed, NoReplica, Shards, read};
use ledger::{Acceptance, Ledger, Outcome, Rejection, ShardId};
use tokio::time::{Instant, sleep, timeout};

type Proposed = Result<Committed<Outcome>, BackendError>;

const FIRST_PAUSE_MS: u64 = 10;
const PAUSE_MS_MAX: u64 = 250;
/// A busy shard applies thousands of entries a second, and is not read after each of them.
const READ_INTERVAL: Duration = Duration::from_millis(2);
/// How long an answer waits until the local replicas of the other shards show its result.
const VISIBLE_WITHIN: Duration = Duration::from_secs(2);

/// Proposes a command until it is neither deferred nor refused as busy. `propose` gets the time that is left.
///
/// # Errors
/// `OutcomeUnknown` also after the deadline has passed with `Busy`, because the other transaction can be the same
/// command.
pub async fn wait_for<F: Future<Output = Proposed>>(
    shards: &dyn Shards,
    shard: ShardId,
    deadline: Duration,
    propose: impl Fn(Duration) -> F,
) -> Proposed {
    let end = Instant::now() + deadline;
    let first = propose(deadline).await?;
    if !matches!(first.outcome, Ok(Acceptance::Deferred { .. }) | Err(Rejection::Busy)) {
        return Ok(first);
    }
    let decided = Box::pin(repeat(shards, shard, first, end, propose)).await;
    decided.map_err(|_| BackendError::OutcomeUnknown)
}

async fn repeat<F: Future<Output = Proposed>>(
    shards: &dyn Shards,
    shard: ShardId,
    mut committed: Committed<Outcome>,
    end: Instant,
    propose: impl Fn(Duration) -> F,
) -> Proposed {
    let left = || end.saturating_duration_since(Instant::now());
    let mut pause_ms = FIRST_PAUSE_MS;
    loop {
        committed = match committed.outcome {
            Ok(Acceptance::Deferred { transaction }) => outcome(shards, shard, transaction, left()).await?,
            Err(Rejection::Busy) => {
                // Uneven, so that two commands do not keep refusing each other.
                let pause = Duration::from_millis(pause_ms + committed.index % pause_ms);
                if left() <= pause {
                    return Err(BackendError::OutcomeUnknown);
                }
                sleep(pause).await;
                pause_ms = (pause_ms * 2).min(PAUSE_MS_MAX);
                propose(left()).await?
            }
            _ => return Ok(committed),
        };
    }
}

async fn outcome(shards: &dyn Shards, shard: ShardId, transaction: u64, within: Duration) -> Proposed {
    let decided = watch(shards, shard, |ledger| {
        let decided = ledger.outcome_of(transaction)?.clone();
        let sent = decided
            .shards
            .iter()
            .filter_map(|to| Some((*to, ledger.outbox(*to)?.next() - 1)));
        Some((sent.collect::<Vec<_>>(), decided))
    });
    let ((sent, decided), index) = timeout(within, decided)
        .await
        .map_err(|_| BackendError::OutcomeUnknown)??;
    let received = sent.into_iter().map(|(to, last)| {
        watch(shards, to, move |ledger| {
            (ledger.received_through(shard) >= last).then_some(())
        })
    });
    // The decision holds in any case. A shard node lacks most replicas.
    if timeout(VISIBLE_WITHIN, futures::future::join_all(received))
        .await
        .is_err()
    {
        tracing::debug!(%shard, transaction, "another shard has not applied a decision yet");
    }
    Ok(Committed {
        index,
        at: decided.at,
        outcome: decided.outcome,
    })
}

/// Waits until `find` has a result in the local replica, and returns it with an index at which the replica has it.
async fn watch<T>(
    shards: &dyn Shards,
    shard: ShardId,
    find: impl Fn(&Ledger) -> Option<T>,
) -> Result<(T, u64), NoReplica> {
    loop {
        let (found, index) = read(shards, shard, |ledger, it| (find(ledger), it.index))?;
        if let Some(found) = found {
            return Ok((found, index));
        }
        futures::future::join(shards.changed(shard, index), sleep(READ_INTERVAL)).await;
    }
}
