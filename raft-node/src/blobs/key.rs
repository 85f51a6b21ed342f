//! The name of a blob, on disk and in frames.

use std::fmt;

use sha2::{Digest, Sha256};

/// Each kind has a directory and a limit of transfers of its own. Sent as a number: never reuse one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum BlobKind {
    Archive = 1,
    Document = 2,
}

impl BlobKind {
    pub const ALL: [Self; 2] = [Self::Archive, Self::Document];

    /// The directory of these blobs within a data directory.
    #[must_use]
    pub fn directory(self) -> &'static str {
        match self {
            Self::Archive => "archives",
            Self::Document => "documents",
        }
    }
}

/// Displayed as the path of the file within a data directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BlobKey {
    pub kind: BlobKind,
    /// The first 16 bytes of the content's SHA-256, big-endian.
    pub id: u128,
}

impl BlobKey {
    pub(super) const ENCODED_BYTES: usize = 17;

    #[must_use]
    pub fn of(kind: BlobKind, content: &[u8]) -> Self {
        Self::of_hash(kind, Sha256::new_with_prefix(content))
    }

    pub(super) fn of_hash(kind: BlobKind, hash: Sha256) -> Self {
        let hash: [u8; 32] = hash.finalize().into();
        let id = u128::from_be_bytes(hash[..16].try_into().expect("16 of 32 bytes"));
        Self { kind, id }
    }

    /// The key of a file in the directory of `kind`; `None` for any other name.
    pub(crate) fn parse(kind: BlobKind, name: &str) -> Option<Self> {
        let id = u128::from_str_radix(name, 16).ok()?;
        (name == format!("{id:032x}")).then_some(Self { kind, id })
    }

    pub(super) fn encode(self, into: &mut Vec<u8>) {
        into.push(self.kind as u8);
        into.extend_from_slice(&self.id.to_be_bytes());
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (number, id) = bytes.split_first()?;
        let mut kinds = BlobKind::ALL.into_iter();
        Some(Self {
            kind: kinds.find(|kind| *kind as u8 == *number)?,
            id: u128::from_be_bytes(id.try_into().ok()?),
        })
    }
}

impl fmt::Display for BlobKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{:032x}", self.kind.directory(), self.id)
    }
}
