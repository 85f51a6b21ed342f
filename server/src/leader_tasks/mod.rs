//! Tasks that only a group's leader runs. Each reads from the replicated state what is left to do and keeps
//! nothing else, so the next leader continues where this one stopped.

mod alarm_mails;
mod archive;
mod cancelled_events;
mod catalogue_sync;
mod corrected_addresses;
mod document_files;
mod draws;
mod mails;
mod outbox_relay;
mod pass_notices;
mod payment_inbox;
mod payments;
mod pending_consents;
mod placement_reconciler;
mod reconciliation;
mod resale_watch;
mod retention;
mod standby;
mod timed_release;
mod webhooks;

use std::time::Duration;

pub use alarm_mails::AlarmMailTask;
pub use archive::ArchiveTask;
pub use cancelled_events::CancelledEvents;
pub use catalogue_sync::CatalogueSync;
pub use corrected_addresses::CorrectedAddressTask;
pub use document_files::DocumentFilesTask;
pub use draws::DrawTask;
use ledger::{Command, ShardId};
pub use mails::MailTask;
pub use outbox_relay::OutboxRelay;
pub use pass_notices::PassNoticeTask;
pub use payment_inbox::PaymentInboxTask;
pub use pending_consents::PendingConsentTask;
pub use placement_reconciler::PlacementReconciler;
use raft_node::{Client, ProposeError};
pub use reconciliation::ReconciliationTask;
pub use resale_watch::ResaleWatchTask;
pub use retention::RetentionTask;
pub use standby::StandbyTask;
pub use timed_release::TimedReleaseTask;
pub use webhooks::WebhookTask;

pub use self::payments::PaymentTask;

/// How long a task waits for one proposal before it reads the state again.
const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(3);

/// Pause after a failed proposal, so that tasks do not flood a cluster that is electing a leader.
const RETRY_PAUSE: Duration = Duration::from_millis(100);

/// The shard whose ledger a group runs; `None` for the `system` group.
fn ledger_shard(group: u32) -> Option<ShardId> {
    let shard = u16::try_from(group).ok().map(ShardId);
    shard.filter(|_| group != cluster::SYSTEM_GROUP)
}

/// Proposes a command; `None` when its outcome is unknown.
async fn propose(client: &Client, shard: ShardId, command: &Command) -> Option<ledger::Outcome> {
    try_propose(client, shard, command).await.ok()
}

/// Proposes a command.
///
/// # Errors
/// See [`ProposeError`] for which errors mean "not applied".
async fn try_propose(client: &Client, shard: ShardId, command: &Command) -> Result<ledger::Outcome, ProposeError> {
    let bytes = proto::encode_command(command);
    let committed = client.propose(u32::from(shard.0), bytes, PROPOSAL_TIMEOUT).await?;
    proto::decode_outcome(&committed.outcome).map_err(|_| ProposeError::OutcomeUnknown)
}
