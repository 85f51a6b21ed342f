//! Writes a [skip marker](crate::skip_marker) on the leader of a halted group.

use std::sync::atomic::Ordering;

use openraft::ServerState;
use openraft::error::ClientWriteError;
use openraft::raft::ClientWriteResult;
use tokio::sync::oneshot;

use crate::group::Group;
use crate::machine::Stamp;
use crate::skip_marker;
use crate::transport::wire::{Reason, Refused};
use crate::types::{Batch, Callback, TypeConfig};

/// Commits the marker that names entry `index`, and returns the marker's index.
///
/// A log must never have two markers for one entry: the second would void acknowledged entries between
/// them. Markers of earlier terms are in the leader's log, and it writes one per term and entry.
pub(super) async fn write_marker(group: &Group, index: u64) -> Result<u64, Refused> {
    let metrics = group.metrics();
    if metrics.state != ServerState::Leader || !metrics.vote.committed {
        return Err(Refused::new(Reason::NotLeader).with_leader(metrics.current_leader));
    }
    let term = metrics.vote.leader_id.term;
    // Read before the halt is checked: the log is not purged while the replica is halted.
    let written = skip_marker::ranges(&group.log.read_encoded(index.., usize::MAX));
    if group.halted().is_none_or(|halt| halt.panicked_at() != Some(index)) {
        let text = format!("the leader has not halted at entry {index}");
        return Err(Refused::new(Reason::Rejected).with_text(text));
    }
    // Terms and the entries of halts only grow, so each pair has a higher sum than the one before.
    let attempt = term + index;
    if written.iter().any(|range| *range.start() == index)
        || group.skip_attempt.fetch_max(attempt, Ordering::Relaxed) >= attempt
    {
        return Err(Refused::new(Reason::OutcomeUnknown));
    }
    // No state machine sees it.
    let stamp = Stamp {
        at_ms: group.replica.stamped_ms(),
        draw: [0; 32],
    };
    let marker = Batch::new(stamp, vec![skip_marker::command(index)]);
    let (sender, receiver) = oneshot::channel();
    let respond = Callback(Box::new(move |result: ClientWriteResult<TypeConfig>| {
        // The caller may have stopped waiting.
        let _ = sender.send(result);
    }));
    let write = group.raft.write(marker).with_leader(term);
    let sent = write.responder(respond).await;
    sent.map_err(|fatal| Refused::new(Reason::Stopped).with_text(fatal))?;
    match receiver.await {
        Ok(Ok(response)) => Ok(response.log_id.index()),
        Ok(Err(ClientWriteError::ForwardToLeader(to))) => {
            Err(Refused::new(Reason::NotLeader).with_leader(to.leader_id))
        }
        _ => Err(Refused::new(Reason::OutcomeUnknown)),
    }
}
