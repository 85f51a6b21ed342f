//! Reading of stored files for the [scrubber](crate::scrub), past the page cache.

use std::io;

use bytes::Bytes;

use crate::platform::Disk;

/// The contents of a file as the device has them.
///
/// # Errors
/// [`is_damage`] holds if the file is missing, or if it can be opened and not read, as with a bad sector. Other
/// errors, such as a lack of file descriptors, imply nothing about the file.
pub(crate) async fn read_back(disk: &dyn Disk, path: &str) -> io::Result<Bytes> {
    let file = disk.open(path, false).await?;
    let length = file.len().await?;
    file.evict_cache();
    file.read_at(0, length as usize).await.map_err(damage)
}

/// An error for which [`is_damage`] holds.
pub(crate) fn damage(reason: impl ToString) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, reason.to_string())
}

/// Whether an error proves that a file is damaged or missing.
pub(crate) fn is_damage(error: &io::Error) -> bool {
    matches!(error.kind(), io::ErrorKind::InvalidData | io::ErrorKind::NotFound)
}
