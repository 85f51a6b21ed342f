//! Writes the data directory of a restored node: for each group a snapshot, an empty log that begins behind
//! it, and a vote.
//!
//! The vote is necessary because the entries of the new cluster must have a higher term than those in the
//! snapshot, and a node that has never voted would start an election in term 1. It is an uncommitted vote of
//! the node for itself, as after an election without a winner, so it does not bind other nodes.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use futures::future::BoxFuture;
use openraft::storage::RaftLogStorage;

use super::LogPosition;
use crate::feed::{Facts, write_beginning};
use crate::node_id;
use crate::platform::Platform;
use crate::storage::{EntryId, Storage, StorageError, StorageOptions, VoteRecord, codec};
use crate::types::{Membership, Peer, SnapshotMeta, StoredMembership};

/// The restored state of a group.
pub struct RestoredGroup {
    pub group: u32,
    /// The last entry that the state contains.
    pub last: LogPosition,
    /// The state, as [`crate::Machine::save`] encodes it.
    pub parts: Vec<Bytes>,
    /// [`crate::Machine::feed_end`] of the state.
    pub feed_end: u64,
    /// The earlier facts that the feed of the new cluster has, in ascending order.
    pub facts: Vec<Facts>,
    /// The state must not be continued as it is. The nodes become learners, and [`node_id::LOST`] the only voter.
    pub is_lost: bool,
}

/// Writes the data directory of `node` in a new cluster whose groups have these states and all `peers` as
/// voters. The directory must be empty; it is complete and durable when this returns.
pub fn write_restored_directory<'a>(
    platform: Platform,
    cluster: u128,
    node: u64,
    peers: &'a BTreeMap<u64, String>,
    groups: Vec<RestoredGroup>,
) -> BoxFuture<'a, Result<(), StorageError>> {
    Box::pin(async move {
        let options = StorageOptions::default();
        let storage = Storage::open(platform.clone(), cluster, node, options.clone()).await?;
        let nodes: BTreeMap<u64, Peer> = peers
            .iter()
            .map(|(node, address)| (*node, Peer::new(address)))
            .collect();
        let membership_of = |is_lost: bool| {
            let (mut voters, mut nodes) = (peers.keys().copied().collect(), nodes.clone());
            if is_lost {
                voters = BTreeSet::from([node_id::LOST]);
                nodes.insert(node_id::LOST, Peer::new(""));
            }
            Membership::new(vec![voters], nodes).expect("every voter was given with its address")
        };
        for RestoredGroup {
            group,
            last,
            parts,
            feed_end,
            facts,
            is_lost,
        } in groups
        {
            write_beginning(&*platform.disk, cluster, group, &facts, feed_end).await?;
            let at = EntryId {
                term: last.term,
                index: last.index,
            };
            let id = codec::log_id(at);
            let meta = SnapshotMeta {
                last_log_id: Some(id),
                last_membership: StoredMembership::new(Some(id), membership_of(is_lost)),
            };
            let (mut log, snapshots) = storage.group(group);
            let failed = |source| StorageError::io("write the restored state of", &format!("group {group}"))(source);
            snapshots.save(&meta, parts).await.map_err(failed)?;
            let vote = codec::vote(VoteRecord {
                term: last.term,
                node,
                committed: false,
            });
            log.save_vote(&vote).await.map_err(failed)?;
            log.save_committed(Some(id)).await.map_err(failed)?;
            log.purge(id).await.map_err(failed)?;
            log.sync().await.map_err(failed)?;
        }
        storage.close().await;
        // Checks the whole directory as a start of the node would.
        Storage::open(platform, cluster, node, options).await?.close().await;
        Ok(())
    })
}
