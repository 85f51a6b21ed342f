//! Identity of the node and cluster that own a data directory: the file `identity`, and a copy in every log segment.
//!
//! A node refuses the directory of another one: it would continue that node's votes and entries as its own.

use std::io;
use std::sync::Arc;

use bytes::{Buf, BufMut, Bytes, BytesMut};

use super::error::{StorageError, attempt};
use super::file::{read_whole, replace_atomically};
use super::read_back::{damage, read_back};
use crate::platform::Disk;

pub(crate) const PATH: &str = "identity";

// Persisted.
const MAGIC: &[u8; 8] = b"USHERDIR";
/// Format 2 adds the cluster version that the directory needs (ADR 0015). It is written only when that is
/// above [`NEEDS_MIN`]; releases that do not know format 2 then refuse the directory.
const VERSION: u32 = 2;
/// Length of a file in format 1.
const BYTES: usize = 8 + 4 + 16 + 8 + 4;

/// The cluster version that a directory with an identity file in format 1 needs.
pub(crate) const NEEDS_MIN: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Identity {
    pub(crate) cluster: u128,
    pub(crate) node: u64,
}

impl Identity {
    /// Checks the identity that was read from the file `path`.
    ///
    /// # Errors
    /// [`StorageError::ForeignDirectory`] when it is another one.
    pub(crate) fn check(self, found: Self, path: &str) -> Result<(), StorageError> {
        if self == found {
            return Ok(());
        }
        Err(StorageError::ForeignDirectory {
            path: path.to_owned(),
            found_cluster: found.cluster,
            found_node: found.node,
            expected_cluster: self.cluster,
            expected_node: self.node,
        })
    }

    /// Reads the identity file: the owner, and the cluster version that the directory needs. `None` when
    /// there is no such file.
    pub(crate) async fn read(disk: &dyn Disk) -> Result<Option<(Self, u32)>, StorageError> {
        match read_whole(disk, PATH).await? {
            Some(bytes) => {
                // The process before this one may have been killed between renaming the file and syncing its
                // directory.
                attempt("sync the directory of", PATH, disk.sync_dir("")).await?;
                decode(bytes).map(Some)
            }
            None => Ok(None),
        }
    }

    /// Writes the identity file, durably. `needs` is the cluster version that a release must support to open
    /// the directory.
    pub(crate) async fn write(self, disk: &dyn Disk, needs: u32) -> Result<(), StorageError> {
        let mut out = BytesMut::with_capacity(BYTES + 4);
        out.put_slice(MAGIC);
        out.put_u32_le(if needs > NEEDS_MIN { VERSION } else { 1 });
        out.put_u128_le(self.cluster);
        out.put_u64_le(self.node);
        if needs > NEEDS_MIN {
            out.put_u32_le(needs);
        }
        let sum = crc32fast::hash(&out);
        out.put_u32_le(sum);
        replace_atomically(disk, "", PATH, vec![out.freeze()]).await
    }
}

/// The identity file of an open directory. Its contents are kept in memory, so that it can be repaired.
pub(crate) struct IdentityFile {
    disk: Arc<dyn Disk>,
    identity: Identity,
    /// The cluster version that the directory needs. Held while the file is read or written.
    needs: futures::lock::Mutex<u32>,
}

impl IdentityFile {
    pub(super) fn new(disk: Arc<dyn Disk>, identity: Identity, needs: u32) -> Arc<Self> {
        let needs = needs.into();
        Arc::new(Self { disk, identity, needs })
    }

    /// Records, durably, that only releases that support this cluster version may open the directory (ADR
    /// 0015). Never lowers the version.
    pub(crate) async fn require_version(&self, version: u32) -> Result<(), StorageError> {
        let mut needs = self.needs.lock().await;
        if *needs < version {
            self.identity.write(&*self.disk, version).await?;
            *needs = version;
        }
        Ok(())
    }

    /// Returns the size of the file.
    ///
    /// # Errors
    /// `InvalidData` if it is damaged, `NotFound` if it is missing.
    pub(crate) async fn verify(&self) -> io::Result<u64> {
        let needs = self.needs.lock().await;
        let bytes = read_back(&*self.disk, PATH).await?;
        let length = bytes.len() as u64;
        match decode(bytes) {
            Ok((identity, found)) if identity == self.identity && found >= *needs => Ok(length),
            _ => Err(damage("its contents have changed")),
        }
    }

    pub(crate) async fn rewrite(&self) -> io::Result<()> {
        let needs = self.needs.lock().await;
        let written = self.identity.write(&*self.disk, *needs).await;
        written.map_err(StorageError::into_io)
    }
}

fn decode(mut bytes: Bytes) -> Result<(Identity, u32), StorageError> {
    let damaged = |reason: &str| StorageError::damaged(PATH, 0, None, reason);
    if bytes.len() < 12 || &bytes[..8] != MAGIC {
        return Err(damaged("it does not begin as an identity file does"));
    }
    let whole = bytes.clone();
    bytes.advance(8);
    let version = bytes.get_u32_le();
    if version > VERSION {
        return Err(StorageError::UnsupportedVersion {
            path: PATH.to_owned(),
            found: version,
            supported: VERSION,
        });
    }
    let needs_bytes = if version >= 2 { 4 } else { 0 };
    if whole.len() != BYTES + needs_bytes {
        return Err(damaged("its length is wrong"));
    }
    let identity = Identity {
        cluster: bytes.get_u128_le(),
        node: bytes.get_u64_le(),
    };
    let needs = match version {
        0 | 1 => NEEDS_MIN,
        _ => bytes.get_u32_le(),
    };
    if crc32fast::hash(&whole[..whole.len() - 4]) != bytes.get_u32_le() {
        return Err(damaged("its checksum does not match"));
    }
    Ok((identity, needs))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_identity_file_of_a_newer_format_is_refused_and_the_message_names_its_version() {
        let mut out = BytesMut::new();
        out.put_slice(MAGIC);
        out.put_u32_le(VERSION + 1);
        out.put_slice(&[7; 60]);
        let refused = decode(out.freeze()).expect_err("the format is unknown");
        let message = refused.to_string();
        let start = format!("identity has format version {}", VERSION + 1);
        assert!(message.starts_with(&start), "{message}");
        assert!(message.contains("Run the release that wrote it"), "{message}");
    }
}
