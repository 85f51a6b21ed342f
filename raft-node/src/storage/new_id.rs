//! The file `node-id`, which gives an empty data directory to the node that replaces the configured one (ADR 0108).

use std::io;

use super::error::attempt;
use super::{ADMISSION_MARKER, StorageError, file, identity, wal, write_admission_marker};
use crate::platform::Disk;

/// It contains the id in decimal digits.
pub const NODE_ID_FILE: &str = "node-id";

/// Admits the stopped node of this directory under the unused id `node`. After a crash, the directory is either
/// admitted under that id, or still empty and not admitted.
///
/// # Errors
/// Also if the directory was admitted, because it may have data.
pub async fn assign_id(disk: &dyn Disk, node: u64) -> Result<(), StorageError> {
    let _lock = disk.lock().await.map_err(|source| StorageError::InUse { source })?;
    if file::read_whole(disk, ADMISSION_MARKER).await?.is_some() {
        return Err(StorageError::io("create", ADMISSION_MARKER)(
            io::ErrorKind::AlreadyExists.into(),
        ));
    }
    // The identity file and the empty log name the former id.
    attempt("remove", identity::PATH, disk.remove(identity::PATH)).await?;
    attempt("sync the directory of", identity::PATH, disk.sync_dir("")).await?;
    let log = wal::segment::DIRECTORY;
    for name in attempt("list", log, disk.list(log)).await?.iter().rev() {
        let path = format!("{log}/{name}");
        attempt("remove", &path, disk.remove(&path)).await?;
        attempt("sync", log, disk.sync_dir(log)).await?;
    }
    file::replace_atomically(disk, "", NODE_ID_FILE, vec![format!("{node}\n").into()]).await?;
    write_admission_marker(disk, "admitted\n".to_owned()).await
}
