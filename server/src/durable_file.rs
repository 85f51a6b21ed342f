//! Atomic and durable replacement of files outside of the Raft groups, such as settings, certificates and backups.
//!
//! All functions block their thread.

use std::fs::{DirBuilder, File, Permissions};
use std::io::{self, Read};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

/// Prefix of a file that is being written. Only a crash leaves one behind.
pub const PARTIAL: &str = ".usher-partial-";
/// Mode of a file that only its owner can read.
pub const PRIVATE: u32 = 0o600;
/// Mode of a file that everyone can read.
pub const PUBLIC: u32 = 0o644;

/// Like [`replace_from`], for a file that only its owner can read. It creates missing directories, which are private
/// too.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    create_dirs(&directory_of(path)?, 0o700)?;
    replace_from(path, bytes, PRIVATE)
}

/// Replaces or creates a file in an existing directory. The umask applies to `mode`. Readers see either the old or the
/// new content, also after an error or a power loss.
pub fn replace_from(path: &Path, mut content: impl Read, mode: u32) -> io::Result<()> {
    let directory = directory_of(path)?;
    let mut file = tempfile::Builder::new()
        .prefix(PARTIAL)
        .permissions(Permissions::from_mode(mode))
        .tempfile_in(&directory)?;
    io::copy(&mut content, file.as_file_mut())?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    sync_dir(&directory)
}

/// Creates a directory and its missing parents, durably. The umask applies to `mode`.
pub fn create_dirs(path: &Path, mode: u32) -> io::Result<()> {
    let path = std::path::absolute(path)?;
    let missing = path.ancestors().take_while(|it| !it.is_dir()).count();
    DirBuilder::new().recursive(true).mode(mode).create(&path)?;
    let parents = path.ancestors().skip(1);
    parents.take(missing).try_for_each(sync_dir)
}

/// Makes the creation, renaming and removal of files in a directory durable.
pub fn sync_dir(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

fn directory_of(file: &Path) -> io::Result<PathBuf> {
    let file = std::path::absolute(file)?;
    Ok(file.parent().ok_or(io::ErrorKind::IsADirectory)?.to_owned())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn mode(path: &Path) -> u32 {
        fs::metadata(path).expect("it exists").permissions().mode() & 0o777
    }

    #[test]
    fn a_private_file_gets_private_directories() {
        let root = tempfile::tempdir().expect("a directory");
        let file = root.path().join("a/b/key");
        replace(&file, b"old").expect("it is created");
        replace(&file, b"new").expect("it is replaced");
        assert_eq!(fs::read(&file).expect("it exists"), b"new");
        let modes = ["a", "a/b", "a/b/key"].map(|name| mode(&root.path().join(name)));
        assert_eq!(modes, [0o700, 0o700, 0o600]);
    }

    #[test]
    fn a_source_that_fails_leaves_the_old_file_and_no_other() {
        let root = tempfile::tempdir().expect("a directory");
        let file = root.path().join("list");
        replace(&file, b"old").expect("it is created");
        let unreadable = File::open(root.path()).expect("a directory can be opened");
        let failed = replace_from(&file, b"new".as_slice().chain(unreadable), PUBLIC);
        assert_eq!(failed.map_err(|it| it.kind()), Err(io::ErrorKind::IsADirectory));
        assert_eq!(fs::read(&file).expect("it exists"), b"old");
        assert_eq!(fs::read_dir(root.path()).expect("a directory").count(), 1);
    }
}
