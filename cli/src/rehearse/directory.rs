//! The temporary directory of a copy. Its rehearsal holds a lock in it, so a later one can tell that it was left
//! behind.

use std::fs::{self, File};
use std::io;

use tempfile::TempDir;

use crate::{CliError, failed};

const PREFIX: &str = "usher-rehearsal-";
const LOCK: &str = "rehearsal.lock";

/// Returns the lock and the directory.
pub fn create() -> io::Result<(File, TempDir)> {
    let dir = tempfile::Builder::new().prefix(PREFIX).tempdir()?;
    // The file gets its name only when it is locked.
    let lock = tempfile::NamedTempFile::new_in(dir.path())?;
    lock.as_file().lock()?;
    Ok((lock.persist(dir.path().join(LOCK))?, dir))
}

/// Deletes the copies of rehearsals that were killed. Only their user can open the lock.
pub fn remove_abandoned() -> Result<(), CliError> {
    let entries = fs::read_dir(std::env::temp_dir()).map_err(failed)?;
    for entry in entries.flatten() {
        let path = entry.path();
        let lock = path.join(LOCK);
        let is_abandoned = entry.file_name().to_string_lossy().starts_with(PREFIX)
            && lock.is_file()
            && File::options()
                .write(true)
                .open(lock)
                .is_ok_and(|it| it.try_lock().is_ok());
        if is_abandoned {
            fs::remove_dir_all(&path).map_err(|source| CliError::File { path, source })?;
        }
    }
    Ok(())
}
