//! Check of a chain in its store, without a local copy and without a replay.
//!
//! A scheduled backup was replayed before it was completed, so it can be restored as long as its files have their
//! hashes. Opening a chain reads only its manifests and the sizes of its files. Callers choose how much more they read.

use super::BackupError;
use super::digest::Hasher;
use super::location::Location;
use super::manifest::{self, FILE, HASH_FILE, Manifest, Part};
use super::transfer::{Transfer, is_plain_name};

/// Archived events, hall plans and pictures of this size are read in one turn.
const TURN_BYTES: u64 = 16 << 20;

/// A backup and those it continues. All their files exist, and have the right size.
pub(super) struct StoredChain<'a> {
    transfer: &'a Transfer,
    /// Newest first; at least one.
    backups: Vec<(Location, Manifest)>,
}

impl<'a> StoredChain<'a> {
    pub(super) async fn open(root: &Location, newest: &str, transfer: &'a Transfer) -> Result<Self, BackupError> {
        let mut backups = Vec::new();
        let mut location = root.join(newest);
        let (mut manifest, _) = open_backup(&location, transfer).await?;
        while let Some(previous) = manifest.previous.clone() {
            let broken = BackupError::Chain {
                path: location.to_path(),
                reason: format!("it continues another backup than {:?}", previous.name),
            };
            if !is_plain_name(&previous.name) {
                return Err(broken);
            }
            backups.push((location, manifest));
            location = root.join(&previous.name);
            let (earlier, hash) = open_backup(&location, transfer).await?;
            if hash != previous.sha256 {
                return Err(broken);
            }
            manifest = earlier;
        }
        backups.push((location, manifest));
        Ok(Self { transfer, backups })
    }

    pub(super) fn newest(&self) -> &Manifest {
        &self.backups[0].1
    }

    pub(super) fn length(&self) -> usize {
        self.backups.len()
    }

    /// Reads every file.
    pub(super) async fn read_all(&self) -> Result<(), BackupError> {
        for (backup, manifest) in &self.backups {
            let parts: Vec<_> = manifest.parts().collect();
            for part in parts {
                self.read(backup, part).await?;
            }
        }
        Ok(())
    }

    /// Reads a share of the files that an incremental backup does not need. The chain's length selects it, so a chain
    /// that gets `turns_max` more backups has each of them read, if this is called for every `stride`th one.
    pub(super) async fn read_share(&self, turns_max: u64, stride: usize) -> Result<(), BackupError> {
        let mut parts = Vec::new();
        for (backup, manifest) in self.backups.iter().rev() {
            parts.extend(manifest.other_parts().map(|part| (backup, part)));
        }
        let bytes = parts.iter().map(|(_, part)| part.bytes).sum();
        let (first, step) = share(bytes, self.length() / stride, turns_max / stride as u64);
        for (backup, part) in parts.into_iter().skip(first).step_by(step) {
            self.read(backup, part).await?;
        }
        Ok(())
    }

    async fn read(&self, backup: &Location, part: &Part) -> Result<(), BackupError> {
        // Reading from a directory never waits, and would overrun the caller's time limit.
        tokio::task::yield_now().await;
        let mut hasher = Hasher::default();
        self.transfer.read(backup, &part.file, &mut hasher).await?;
        part.check(&backup.join(&part.file).to_path(), hasher.finish())
    }
}

/// The position of the first file of a turn, and the distance between its files.
fn share(bytes: u64, turn: usize, turns_max: u64) -> (usize, usize) {
    let turns = bytes.div_ceil(TURN_BYTES).min(turns_max).max(1) as usize;
    (turn % turns, turns)
}

/// The manifest and its hash, if the backup has exactly its files, with their sizes.
pub(super) async fn open_backup(backup: &Location, transfer: &Transfer) -> Result<(Manifest, String), BackupError> {
    let (listing, dir) = (backup.list().await?, backup.to_path());
    if !listing.has_file(FILE) || !listing.has_file(HASH_FILE) {
        return Err(BackupError::NoManifest(dir));
    }
    let (mut text, mut hash) = (Vec::new(), Vec::new());
    transfer.read(backup, FILE, &mut text).await?;
    transfer.read(backup, HASH_FILE, &mut hash).await?;
    let (manifest, hash) = Manifest::parse(&dir, &text, &hash)?;
    manifest.check_names(&dir, &listing.files)?;
    for part in manifest.parts() {
        let path = dir.join(&part.file);
        let Some(bytes) = listing.sizes.get(&part.file) else {
            return Err(BackupError::part(&path, "it is missing"));
        };
        manifest::check_size(&path, *bytes, transfer.stored_bytes(part.bytes))?;
    }
    Ok((manifest, hash))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_archive_is_read_once_in_the_life_of_a_chain_and_a_small_one_each_time() {
        assert_eq!(share(0, 5, 71), (0, 1));
        assert_eq!(share(TURN_BYTES, 5, 71), (0, 1));
        assert_eq!(share(3 * TURN_BYTES, 5, 71), (2, 3));
        assert_eq!(share(3 * TURN_BYTES, 5, 0), (0, 1));
        let mut turns: Vec<_> = (1..=71).map(|turn| share(1 << 40, turn, 71)).collect();
        turns.sort_unstable();
        assert!(turns.into_iter().eq((0..71).map(|first| (first, 71))));
    }
}
