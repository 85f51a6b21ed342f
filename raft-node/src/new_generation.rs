//! The start of a [generation](crate::generation) on one replica.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use futures::SinkExt;
use futures::future::BoxFuture;
use openraft::raft::AppendEntriesRequest;

use crate::error::AdminError;
use crate::feed::Facts;
use crate::generation::{NO_LEADER, base, of};
use crate::group::Group;
use crate::machine::FrozenState;
use crate::node::Node;
use crate::storage::{EntryId, SnapshotData, codec};
use crate::types::{LogId, Membership, Peer, SnapshotMeta, SnapshotOf, StoredMembership, Vote};

const APPLY_TIMEOUT: Duration = Duration::from_secs(30);

/// The founder's part in the start of a generation.
pub struct Founding {
    /// With their addresses. The founder is one of them.
    pub voters: BTreeMap<u64, String>,
    /// Makes the first state of the generation from the replica's present one. Its next fact has the number `base + 1`.
    pub state: Box<dyn FnOnce() -> Box<dyn FrozenState> + Send>,
}

impl Node {
    /// Ends this replica's part in earlier generations. Only one node may ever pass `founding` for a generation: it
    /// applies its whole log, also entries that are not known to be committed, and starts the generation from that
    /// state.
    ///
    /// It does nothing if the replica is in this generation or a later one, and can be repeated after an error or a
    /// crash.
    pub fn enter_generation(
        &self,
        group: u32,
        generation: u8,
        founding: Option<Founding>,
    ) -> BoxFuture<'static, Result<(), AdminError>> {
        let group = self.context.group(group);
        let is_admitted = self.context.admission.is_admitted();
        Box::pin(async move {
            let group = group.filter(|_| is_admitted).ok_or(AdminError::Stopped)?;
            let entered = enter(&group, generation, founding).await;
            entered.map_err(|error| AdminError::Refused(error.to_string()))
        })
    }
}

type Failure = Box<dyn std::error::Error + Send + Sync>;

async fn enter(group: &Group, generation: u8, founding: Option<Founding>) -> Result<(), Failure> {
    let metrics = group.metrics();
    let term = metrics.current_term;
    let has_entered = of(metrics.last_log_index.unwrap_or(0)) >= generation;
    if has_entered || of(term) > generation || of(term) == generation && founding.is_none() {
        return Ok(());
    }
    let vote = Vote::new_committed(term.max(base(generation)), NO_LEADER);
    commit_through(group, vote, None).await?;
    tracing::warn!(group = group.id, generation, "this replica is superseded");
    let Some(Founding { voters, state }) = founding else {
        return Ok(());
    };
    group.log.sync().await?;
    let last = group.log.last_id().ok_or("the log is empty")?;
    commit_through(group, vote, Some(codec::log_id(last))).await?;
    let applied = tokio::time::timeout(APPLY_TIMEOUT, group.wait_applied(last.index)).await;
    if applied != Ok(true) {
        return Err("the log cannot be applied".into());
    }
    fill_feed(group, generation).await?;

    let at = codec::log_id(EntryId {
        term: base(generation),
        index: base(generation),
    });
    let nodes = voters.iter().map(|(node, peer)| (*node, Peer::new(peer)));
    let nodes: BTreeMap<u64, Peer> = nodes.collect();
    let membership = Membership::new(vec![voters.into_keys().collect()], nodes)?;
    let meta = SnapshotMeta {
        last_log_id: Some(at),
        last_membership: StoredMembership::new(Some(at), membership),
    };
    let snapshot = write_snapshot(group, &meta, &*state()).await?;
    let snapshot = SnapshotOf { meta, snapshot };
    let installed = group.raft.install_full_snapshot(vote, snapshot).await?;
    if installed.vote != vote {
        return Err("another vote has come first".into());
    }
    tracing::warn!(
        group = group.id,
        generation,
        last = last.index,
        "began a generation from this replica"
    );
    Ok(())
}

/// Has the replica accept `vote`, and commit its log up to `last`.
async fn commit_through(group: &Group, vote: Vote, last: Option<LogId>) -> Result<(), Failure> {
    let request = AppendEntriesRequest {
        vote,
        prev_log_id: last,
        entries: Vec::new(),
        leader_commit: last,
    };
    let answer = group.raft.append_entries(request).await?;
    answer.map_err(|error| error.to_string())?;
    Ok(())
}

/// Adds the numbers up to the new generation to the feed, so that other replicas can tell them from facts that they
/// lack.
async fn fill_feed(group: &Group, generation: u8) -> std::io::Result<()> {
    let (index, at_ms) = (base(generation), group.applied.borrow().at_ms);
    group.feed.seal();
    let mut first = group.feed.range().end;
    while first <= index {
        let filler = Facts {
            first,
            count: u32::try_from(index + 1 - first).unwrap_or(u32::MAX),
            index,
            at_ms,
            bytes: Bytes::new(),
        };
        first = filler.end();
        group.feed.append(filler).await?;
    }
    Ok(())
}

async fn write_snapshot(group: &Group, meta: &SnapshotMeta, state: &dyn FrozenState) -> Result<SnapshotData, Failure> {
    let parts: Vec<Bytes> = state.parts().collect();
    let count = u32::try_from(parts.len())?;
    let (mut sender, written) = group.snapshots.receive(meta.clone(), count);
    for part in parts {
        if sender.send(part).await.is_err() {
            break; // `written` tells the reason.
        }
    }
    Ok(SnapshotData::Received(written.await?))
}
