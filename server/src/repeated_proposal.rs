//! The repetition of a purchase's commands when their leader fails before it answers (ADR 0107).
//!
//! The buyer would be told to repeat the request, which proposes the same command again.

use std::time::Duration;

use catalogue::backend::{BackendError, Committed};
use ledger::{Acceptance, Command, Outcome, Rejection, ShardId};
use tokio::time::Instant;

type Proposed = Result<Committed<Outcome>, BackendError>;

/// Whether the ledger recognizes a repetition of the command by its order or buyer.
fn is_repeatable(command: &Command) -> bool {
    matches!(
        command,
        Command::JoinQueue { .. }
            | Command::JoinWithCodes { .. }
            | Command::JoinUnverified { .. }
            | Command::ClaimHomes { .. }
            | Command::LinkMailbox { .. }
            | Command::OpenOrder(_)
            | Command::HoldLeg(_)
            | Command::RecordHeld { .. }
            | Command::StartPayment { .. }
    )
}

/// Calls `propose` with the time that is left: once, or twice after an unknown outcome.
pub(crate) async fn propose<F: Future<Output = Proposed>>(
    shard: ShardId,
    command: &Command,
    deadline: Duration,
    propose: impl Fn(Duration) -> F,
) -> Proposed {
    let end = Instant::now() + deadline;
    // A shard that is being repaired has decided nothing, so callers must not take its answer for a refusal.
    let decided = |proposed: Proposed| match proposed? {
        Committed {
            outcome: Err(Rejection::Repairing),
            ..
        } => Err(BackendError::NoLeader { shard }),
        committed => Ok(committed),
    };
    match propose(deadline).await {
        Err(BackendError::OutcomeUnknown) if is_repeatable(command) && Instant::now() < end => {}
        known => return decided(known),
    }
    let repeated = propose(end.saturating_duration_since(Instant::now())).await;
    // A refusal or an error says nothing about the first attempt.
    let is_success = |it: &Committed<Outcome>| match it.outcome {
        Err(Rejection::OrderInPayment) => matches!(command, Command::StartPayment { .. }),
        Err(_) | Ok(Acceptance::OrderRefused(_)) => false,
        Ok(_) => true,
    };
    repeated.ok().filter(is_success).ok_or(BackendError::OutcomeUnknown)
}
