//! The blobs in the data directory of a node that is not running. These functions block on the disk.

use bytes::Bytes;

use super::{BlobKey, BlobKind};
use crate::platform::Disk;
use crate::storage::StorageError;
use crate::storage::error::attempt;
use crate::storage::file::{read_whole, replace_atomically};

/// Writes a blob durably.
pub async fn write(disk: &dyn Disk, kind: BlobKind, content: Bytes) -> Result<BlobKey, StorageError> {
    let key = BlobKey::of(kind, &content);
    replace_atomically(disk, kind.directory(), &key.to_string(), vec![content]).await?;
    Ok(key)
}

/// A verified blob; `None` if the directory has no intact copy.
pub async fn read(disk: &dyn Disk, key: BlobKey) -> Result<Option<Bytes>, StorageError> {
    let content = read_whole(disk, &key.to_string()).await?;
    Ok(content.filter(|content| BlobKey::of(key.kind, content) == key))
}

/// All blobs in the order of their keys, not verified.
pub async fn list(disk: &dyn Disk) -> Result<Vec<BlobKey>, StorageError> {
    let mut keys = Vec::new();
    for kind in BlobKind::ALL {
        let names = attempt("list", kind.directory(), disk.list(kind.directory())).await?;
        keys.extend(names.iter().filter_map(|name| BlobKey::parse(kind, name)));
    }
    Ok(keys)
}
