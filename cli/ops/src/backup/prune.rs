//! Deletion of a cluster's scheduled backups: the expired ones, and the oldest others while their disk is short.
//!
//! A chain expires when a verified full backup that follows all of it is itself older than the retention period. So the
//! whole period can be restored, and neither a long series of failures nor a clock that jumps ahead deletes the newest
//! chain.
//!
//! The last good copy of anything stays: the newest intact chain, each chain with a file or a shard that newer ones
//! lack, and the last one from before a violated invariant.

use std::collections::BTreeMap;

use super::BackupError;
use super::digest::Hasher;
use super::files::is_hash_of;
use super::location::Location;
use super::manifest::{self, HASH_FILE, Manifest};
use super::repository::{first_complete, is_complete};
use super::scheduled_name::{BackupId, ScheduledName};
use super::stored_chain::{StoredChain, open_backup};
use super::transfer::Transfer;

/// Expired backups deleted in one run, so that a shortened period does not delay the next backup.
const DELETIONS_MAX: usize = 100;

/// The backups of a chain, newest first; at least one.
type Names = Vec<ScheduledName>;

pub(super) struct Store<'a> {
    pub(super) root: &'a Location,
    pub(super) transfer: &'a Transfer,
}

impl Store<'_> {
    /// Deletes the chains that no restore to `horizon_s` or later needs, and then others as long as `is_short`. Without
    /// a horizon, none has expired. `names` are those of one cluster, newest first.
    ///
    /// `is_short` gets the bytes that can still be deleted, and says whether that would help.
    ///
    /// Returns the number of backups that were deleted before they had expired.
    pub(super) async fn prune(
        &self,
        names: &[ScheduledName],
        horizon_s: Option<i64>,
        is_short: impl Fn(u64) -> Result<bool, BackupError>,
    ) -> Result<usize, BackupError> {
        let oldest_kept = self.oldest_kept(names, horizon_s).await?;
        let is_expired = |chain: &Names| oldest_kept.is_some_and(|kept| chain[0].id < kept.id);

        let (chains, was_short) = (chains(names), is_short(u64::MAX)?);
        let is_unwanted = |chain: &&Names| was_short || is_expired(chain);
        let unwanted = chains.iter().take_while(is_unwanted).count();
        let mut surplus = self.surplus(&chains, unwanted, false).await?;
        // Reading a whole chain from an object store is expensive, so it is done only if no second one may stay.
        let mut staying = chains[unwanted..].concat();
        staying.retain(|name| name.is_full() && Some(*name) != oldest_kept);
        if !surplus.is_empty() && first_complete(self.root, &staying).await?.is_none() {
            surplus = self.surplus(&chains, unwanted, true).await?;
        }

        let (mut deleted, mut given_up) = (0, 0);
        let mut sizes = Vec::new();
        for chain in &surplus {
            sizes.push(self.bytes_on_disk(chain).await?);
        }
        for (index, chain) in surplus.into_iter().enumerate() {
            let is_due = is_expired(chain) && deleted < DELETIONS_MAX;
            if !is_due && !is_short(sizes[index..].iter().sum())? {
                break;
            }
            if is_deleted(self.root, chain).await? {
                continue;
            }
            let count = delete_chain(self.root, chain).await?;
            deleted += count;
            given_up += if is_expired(chain) { 0 } else { count };
        }
        Ok(given_up)
    }

    /// Deletes `former` backups in `place`, newest first, if this store covers the whole period since `horizon_s`
    /// without them: its chains at both ends are intact, and lack nothing.
    pub(super) async fn expire_former(
        &self,
        names: &[ScheduledName],
        horizon_s: Option<i64>,
        place: &Location,
        former: &[ScheduledName],
    ) -> Result<(), BackupError> {
        let Some(last) = former.first() else {
            return Ok(());
        };
        let oldest = self.oldest_kept(names, horizon_s).await?;
        let Some(oldest) = oldest.filter(|oldest| last.id.at < oldest.id.at) else {
            return Ok(());
        };
        let mut stored = Vec::new();
        for chain in chains(former) {
            if !is_deleted(place, &chain).await? {
                stored.push(chain);
            }
        }
        if stored.is_empty() {
            return Ok(());
        }
        let newest = first_complete(self.root, names).await?.unwrap_or(oldest);
        for reads_files in [false, true] {
            for end in [newest, oldest] {
                let intact = self.newest_intact(&[vec![end]], reads_files).await?;
                if !intact.is_some_and(|(_, manifest)| is_whole(&manifest)) {
                    return Ok(());
                }
            }
        }
        let mut deleted = 0;
        for chain in &stored {
            if deleted < DELETIONS_MAX {
                deleted += delete_chain(place, chain).await?;
            }
        }
        Ok(())
    }

    /// The size of these backups; 0 in an object store.
    pub(super) async fn bytes_on_disk(&self, names: &[ScheduledName]) -> Result<u64, BackupError> {
        let mut bytes = 0;
        if matches!(self.root, Location::Dir(_)) {
            for name in names {
                let listing = self.location(name).list().await?;
                bytes += listing.sizes.values().sum::<u64>();
            }
        }
        Ok(bytes)
    }

    /// The full backup that a restore to `horizon_s` needs.
    async fn oldest_kept(
        &self,
        names: &[ScheduledName],
        horizon_s: Option<i64>,
    ) -> Result<Option<ScheduledName>, BackupError> {
        let mut old_full = names.to_vec();
        old_full.retain(|name| name.is_full() && Some(name.id.at.as_second()) <= horizon_s);
        first_complete(self.root, &old_full).await
    }

    fn location(&self, name: &ScheduledName) -> Location {
        self.root.join(&name.to_string())
    }

    /// Those of the first `unwanted` chains that have no last copy.
    async fn surplus<'c>(
        &self,
        chains: &'c [Names],
        unwanted: usize,
        reads_files: bool,
    ) -> Result<Vec<&'c Names>, BackupError> {
        let mut surplus = Vec::new();
        if unwanted == 0 {
            return Ok(surplus);
        }
        let Some((kept, manifest)) = self.newest_intact(chains, reads_files).await? else {
            return Ok(surplus);
        };
        for (index, chain) in chains[..unwanted].iter().enumerate() {
            let later = &chains[index + 1..];
            if chain[0].id < kept && !self.has_last_copy(chain, later, &manifest).await? {
                surplus.push(chain);
            }
        }
        Ok(surplus)
    }

    /// The id and the last manifest of the newest chain that can be restored.
    async fn newest_intact(
        &self,
        chains: &[Names],
        reads_files: bool,
    ) -> Result<Option<(BackupId, Manifest)>, BackupError> {
        for chain in chains.iter().rev() {
            let Some(last) = first_complete(self.root, chain).await? else {
                continue;
            };
            let checked = async {
                let stored = StoredChain::open(self.root, &last.to_string(), self.transfer).await?;
                if reads_files {
                    stored.read_all().await?;
                }
                Ok::<_, BackupError>(stored.newest().clone())
            };
            if let Some(manifest) = if_readable(checked.await)? {
                return Ok(Some((last.chain, manifest)));
            }
        }
        Ok(None)
    }

    /// Whether `chain` has something that the backup `newest` lacks, and the next of the `later` chains lacks it too.
    async fn has_last_copy(
        &self,
        chain: &[ScheduledName],
        later: &[Names],
        newest: &Manifest,
    ) -> Result<bool, BackupError> {
        if is_whole(newest) {
            return Ok(false);
        }
        let mut next = None;
        for names in later {
            if is_complete(&self.location(&names[names.len() - 1])).await? {
                next = Some(names);
                break;
            }
        }
        let Some(next) = next else {
            return Ok(true);
        };
        if let Some(first) = self.first_manifest(chain).await? {
            let following = self.first_manifest(next).await?;
            let following = following.as_ref().unwrap_or(newest);
            let is_sound = |manifest: &Manifest| manifest.violations.is_empty();
            if (is_sound(&first) && !is_sound(following) && !is_sound(newest))
                || !(&newest.lost_shards & &following.lost_shards).is_subset(&first.lost_shards)
            {
                return Ok(true);
            }
        }
        let (own, others) = (self.files(chain).await?, self.files(next).await?);
        for missing in &newest.missing_files {
            let file = missing.file();
            let Some(key) = manifest::blob_key(&file).filter(|_| own.contains_key(&file)) else {
                continue;
            };
            let Some(backup) = others.get(&file) else {
                return Ok(true);
            };
            let mut hasher = Hasher::default();
            let read = self.transfer.read(backup, &file, &mut hasher).await;
            if if_readable(read)?.is_none() || !is_hash_of(key, &hasher.finish().1) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The manifest of a chain's full backup; `None` if that cannot be restored.
    async fn first_manifest(&self, chain: &[ScheduledName]) -> Result<Option<Manifest>, BackupError> {
        let full = self.location(&chain[chain.len() - 1]);
        let opened = if_readable(open_backup(&full, self.transfer).await)?;
        Ok(opened.map(|(manifest, _)| manifest))
    }

    /// The names of a chain's files, each with a backup that has it.
    async fn files(&self, chain: &[ScheduledName]) -> Result<BTreeMap<String, Location>, BackupError> {
        let mut files = BTreeMap::new();
        for backup in chain.iter().map(|name| self.location(name)) {
            let names = backup.list().await?.files;
            files.extend(names.into_iter().map(|name| (name, backup.clone())));
        }
        Ok(files)
    }
}

/// Whether no earlier backup can have anything that this one lacks.
fn is_whole(manifest: &Manifest) -> bool {
    manifest.missing_files.is_empty() && manifest.lost_shards.is_empty() && manifest.violations.is_empty()
}

/// The chains, in the order in which they end.
fn chains(names: &[ScheduledName]) -> Vec<Names> {
    let mut chains: BTreeMap<BackupId, Names> = BTreeMap::new();
    for name in names {
        chains.entry(name.chain).or_default().push(*name);
    }
    let mut chains: Vec<_> = chains.into_values().collect();
    chains.sort_by_key(|chain| chain[0].id);
    chains
}

/// `None` for a copy that is damaged, unreadable or under another key. A failure of the object store shows nothing
/// about the copy.
fn if_readable<T>(read: Result<T, BackupError>) -> Result<Option<T>, BackupError> {
    match read {
        Err(error @ BackupError::Cluster(_)) => Err(error),
        read => Ok(read.ok()),
    }
}

/// Whether a bucket lists only the folders of a deleted chain, as MinIO does while it keeps old versions.
async fn is_deleted(place: &Location, chain: &[ScheduledName]) -> Result<bool, BackupError> {
    if matches!(place, Location::Dir(_)) {
        return Ok(false);
    }
    for end in [chain[0], chain[chain.len() - 1]] {
        if !place.join(&end.to_string()).list().await?.files.is_empty() {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns the number of backups that still had files. Folders can outlast them, and must not use up [`DELETIONS_MAX`].
async fn delete_chain(place: &Location, chain: &[ScheduledName]) -> Result<usize, BackupError> {
    let mut deleted = 0;
    // Newest first: what an interruption leaves of a chain can still be restored.
    for name in chain {
        deleted += usize::from(delete(&place.join(&name.to_string())).await?);
    }
    Ok(deleted)
}

/// Deletes a backup, beginning with the file that marks it as complete. Files that no backup has are left alone.
/// Returns whether it had any files.
pub(super) async fn delete(backup: &Location) -> Result<bool, BackupError> {
    let mut files = backup.list().await?.files;
    files.retain(|name| manifest::is_file_name(name) || name.starts_with(server::durable_file::PARTIAL));
    files.sort_by_key(|name| name != HASH_FILE);
    backup.delete(&files).await?;
    Ok(!files.is_empty())
}
