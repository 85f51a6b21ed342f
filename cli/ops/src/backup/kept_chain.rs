//! A local copy of the state of the newest chain in a bucket, so that a backup need not download the chain that it
//! continues.
//!
//! A run moves the copy into its temporary directory, and moves it back only after it has succeeded.

use std::fs;
use std::io;
use std::path::Path;

use super::chain::Chain;
use super::location::Location;
use super::manifest::{HASH_FILE, Manifest};
use super::transfer::{Transfer, is_state};

/// Deletes a directory that may be missing.
pub(super) fn discard(dir: &Path) -> io::Result<()> {
    match fs::remove_dir_all(dir) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}

/// Whether `copy` is intact, has `length` backups, and ends with the one that this key reads at `stored`.
pub(super) async fn is_usable(copy: &Path, length: usize, stored: &Location, transfer: &Transfer) -> bool {
    let mut hash = Vec::new();
    Chain::open_state(copy).is_ok_and(|chain| chain.backups().len() == length)
        && transfer.read(stored, HASH_FILE, &mut hash).await.is_ok()
        && fs::read(copy.join(HASH_FILE)).is_ok_and(|own| own == hash)
}

/// Moves the state of the backup `new`, and of those beside it that it continues, to `kept`. There, it is called
/// `name`.
pub(super) fn keep(new: &Path, name: &str, manifest: &Manifest, kept: &Path) -> io::Result<()> {
    for part in manifest.parts().filter(|part| !is_state(&part.file)) {
        fs::remove_file(new.join(&part.file))?;
    }
    match new.parent().filter(|_| manifest.previous.is_some()) {
        Some(chain) => {
            fs::rename(new, chain.join(name))?;
            fs::rename(chain, kept)
        }
        None => {
            fs::create_dir_all(kept)?;
            fs::rename(new, kept.join(name))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_kept_chain_is_used_only_while_it_is_the_stored_one() {
        let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/backup-v1");
        let [full, later] = ["full", "later"].map(|name| Location::Dir(golden.join(name)));
        let (dir, transfer) = (tempfile::tempdir().expect("a directory"), Transfer::default());
        let (chain, kept) = (dir.path().join("chain"), dir.path().join("kept"));
        let new = transfer.download_chain(&later, &chain, |_| true).await;
        let new = new.expect("complete");
        let (manifest, _) = Manifest::read(&new).expect("intact");
        keep(&new, "next", &manifest, &kept).expect("moved");

        let copy = kept.join("next");
        assert!(is_usable(&copy, 2, &later, &transfer).await);
        assert!(!is_usable(&copy, 1, &later, &transfer).await);
        assert!(!is_usable(&copy, 2, &full, &transfer).await);
        discard(&kept.join("full")).expect("deleted");
        assert!(!is_usable(&copy, 2, &later, &transfer).await);
    }
}
