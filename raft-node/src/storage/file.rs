//! Reading and replacing whole files, such as the identity file.

use std::io;

use bytes::Bytes;

use super::error::{StorageError, attempt};
use crate::platform::Disk;

/// The contents of a file; `None` when it does not exist.
pub(crate) async fn read_whole(disk: &dyn Disk, path: &str) -> Result<Option<Bytes>, StorageError> {
    let file = match attempt("open", path, disk.open(path, false)).await {
        Err(StorageError::Io { source, .. }) if source.kind() == io::ErrorKind::NotFound => {
            return Ok(None);
        }
        opened => opened?,
    };
    let length = attempt("measure", path, file.len()).await?;
    let contents = attempt("read", path, file.read_at(0, length as usize)).await?;
    Ok(Some(contents))
}

/// The path under which [`replace_atomically`] writes a file before it is renamed.
pub(crate) fn temporary_path(path: &str) -> String {
    format!("{path}.tmp")
}

/// Writes a file so that a crash leaves either the previous or the new contents, never a mixture. On return
/// the new contents are durable under their name: the temporary file is synced, renamed, and `directory` is
/// synced.
///
/// # Errors
/// Either contents may be there, but nothing in between. The temporary file may be left over.
pub(crate) async fn replace_atomically(
    disk: &dyn Disk,
    directory: &str,
    path: &str,
    pieces: Vec<Bytes>,
) -> Result<(), StorageError> {
    let temporary = temporary_path(path);
    let file = attempt("create", &temporary, disk.open(&temporary, true)).await?;
    attempt("empty", &temporary, file.set_len(0)).await?;
    let mut offset = 0;
    for piece in pieces {
        let length = piece.len() as u64;
        attempt("write", &temporary, file.write_at(offset, piece)).await?;
        offset += length;
    }
    attempt("sync", &temporary, file.sync()).await?;
    attempt("rename", &temporary, disk.rename(&temporary, path)).await?;
    attempt("sync the directory of", path, disk.sync_dir(directory)).await
}
