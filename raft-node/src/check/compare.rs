//! Hashes the state at each checkpoint, and compares the digest with those of the other members.

use std::time::Duration;

use bytes::Bytes;
use openraft::AsyncRuntime;
use probes::planted;

use super::protocol::{POLL_INTERVAL, ask_members};
use super::quarantine;
use super::verdict::Verdict;
use crate::check_state::{Checkpoint, DIGESTS_MAX};
use crate::client::Client;
use crate::group::Group;
use crate::runtime::UsherRuntime;
use crate::storage::QuarantineRecord;
use crate::transport::peer::StateDigest;

/// How long the digests of other voters are waited for, plus [`SLOWER_MAX`] times the own hashing.
const PATIENCE: Duration = Duration::from_secs(10);
const SLOWER_MAX: u32 = 10;

/// Compares at each checkpoint, and resolves each quarantine, until the task is dropped.
pub(super) async fn run(client: &Client, group: &Group) {
    let checks = &group.checks;
    let mut state = checks.state.receiver();
    // The replica was quarantined before it was opened.
    quarantine::resolve(client, group, None).await;
    loop {
        let now = state.eventually(|it| it.copied_at > it.compared_at).await;
        let checkpoint = checks.waiting().take();
        let mut index = checkpoint.as_ref().map_or(now.copied_at, |it| it.at.index());
        let mut hidden = None;
        if let Some(checkpoint) = checkpoint
            && let Some(record) = compare(client, group, checkpoint).await
        {
            hidden = quarantine::enter(group, record).await;
            let obsolete = checks.waiting().take();
            index = obsolete.map_or(index, |later| later.at.index());
        }
        checks.change(|state| state.compared_at = index);
        quarantine::resolve(client, group, hidden).await;
    }
}

/// Returns the reason for a quarantine, if there is one.
async fn compare(client: &Client, group: &Group, checkpoint: Checkpoint) -> Option<QuarantineRecord> {
    let (checks, feed_end, began) = (&group.checks, checkpoint.feed_end, client.now());
    let own = hash(group, checkpoint).await?;
    let (index, took) = (own.index, client.now() - began);
    checks.change(|state| {
        state.hashed = Some((began + took, took));
        if state.digests.len() == DIGESTS_MAX {
            state.digests.remove(0);
        }
        state.digests.push(own.clone());
    });
    let until = client.now() + PATIENCE + took * SLOWER_MAX;
    let verdict = loop {
        let answers = ask_members(client, group).await;
        let verdict = answers.verdict(&own);
        let is_final = matches!(verdict, Verdict::Equal | Verdict::Differs);
        if is_final || !answers.expects_voter(index) || client.now() >= until {
            break verdict;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    };
    tracing::debug!(group = group.id, index, ?took, ?verdict, "compared");
    match verdict {
        Verdict::Equal => {
            checks.change(|state| (state.equal_at, state.equal_feed_end) = (index, feed_end));
            None
        }
        Verdict::NotCompared => None,
        _ if group.proposals.is_open() && planted!(LeaderNeverDiffers) => None,
        Verdict::Differs | Verdict::NoMajority => Some(QuarantineRecord {
            checkpoint: index,
            format: own.format,
            hash: own.hash,
            is_outvoted: verdict == Verdict::Differs,
            equal_feed_end: checks.state.borrow().equal_feed_end,
            applied: None,
        }),
    }
}

async fn hash(group: &Group, Checkpoint { at, state, .. }: Checkpoint) -> Option<StateDigest> {
    let hashed = UsherRuntime::spawn_blocking(move || state.digest()).await;
    let hash = hashed
        .inspect_err(|error| tracing::error!(group = group.id, %error, "the state was not hashed"))
        .ok()?;
    Some(StateDigest {
        index: at.index(),
        format: format!("{}/{}", group.config.release, group.config.supports),
        hash: Bytes::copy_from_slice(&hash),
        is_void: false,
    })
}
