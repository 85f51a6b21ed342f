//! The requests about blobs between nodes, and their answers. Numbers are big-endian.

use std::time::Duration;

use bytes::Bytes;

use super::{BlobError, BlobKey, Blobs, NEW_BLOB_RESERVES};
use crate::transport::wire::{Reason, Refused};

/// Bytes of one piece. It is small, because it shares the link with heartbeats.
const PIECE_BYTES: u64 = 256 << 10;
/// Keys in one [`Request::Holds`], for the same reason.
pub(super) const KEYS_MAX: usize = 8_192;
/// How long the answer to a [`Request::Copy`] waits for the end of the work.
const COPY_WAIT: Duration = Duration::from_millis(500);

/// Sent with the number in its first byte: never reuse one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Request {
    /// 1. The answer has a byte for each key, which is 1 if the receiver has the blob.
    Holds(Vec<BlobKey>),
    /// 2. The answer is the size of the blob in 8 bytes, then a piece from the offset on.
    Read(BlobKey, u64),
    /// 3. The receiver verifies its copy, or fetches one. The answer is empty once it has an intact one; until then it
    ///    is a counter in 8 bytes that grows while the receiver makes progress.
    Copy(BlobKey),
}

impl Request {
    pub(super) fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        match self {
            Self::Holds(keys) => {
                bytes.push(1);
                keys.iter().for_each(|key| key.encode(&mut bytes));
            }
            Self::Read(key, offset) => {
                bytes.push(2);
                bytes.extend_from_slice(&offset.to_be_bytes());
                key.encode(&mut bytes);
            }
            Self::Copy(key) => {
                bytes.push(3);
                key.encode(&mut bytes);
            }
        }
        bytes.into()
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        match bytes.split_first()? {
            (1, keys) if keys.len() <= KEYS_MAX * BlobKey::ENCODED_BYTES => {
                let keys = keys.chunks(BlobKey::ENCODED_BYTES).map(BlobKey::decode);
                keys.collect::<Option<_>>().map(Self::Holds)
            }
            (2, rest) => {
                let (offset, key) = rest.split_first_chunk()?;
                Some(Self::Read(BlobKey::decode(key)?, u64::from_be_bytes(*offset)))
            }
            (3, key) => BlobKey::decode(key).map(Self::Copy),
            _ => None,
        }
    }
}

/// The size of the blob and the piece in the answer to a [`Request::Read`].
pub(super) fn decode_piece(answer: &Bytes) -> Option<(u64, Bytes)> {
    let size = u64::from_be_bytes(*answer.first_chunk()?);
    Some((size, answer.slice(8..)))
}

impl Blobs {
    /// Answers the request of a peer.
    pub(crate) async fn serve(&self, request: Bytes) -> Result<Bytes, Refused> {
        let request = Request::decode(&request).ok_or_else(|| Refused::new(Reason::Foreign))?;
        let answer = self.answer(request).await;
        answer.map_err(|error| Refused::new(Reason::Rejected).with_text(error))
    }

    async fn answer(&self, request: Request) -> Result<Bytes, BlobError> {
        let files = &self.0.files;
        match request {
            Request::Holds(keys) => Ok(keys.iter().map(|key| u8::from(self.has(*key))).collect()),
            Request::Read(key, offset) => {
                let range = offset..offset.saturating_add(PIECE_BYTES);
                let read = files.run(move |files| async move { files.read_range(key, range).await });
                let (piece, size) = read.await?.ok_or(BlobError::Unavailable)?;
                Ok([&size.to_be_bytes()[..], &piece[..]].concat().into())
            }
            Request::Copy(key) => {
                if !self.has(key) {
                    files.require_space(0, NEW_BLOB_RESERVES)?;
                }
                match tokio::time::timeout(COPY_WAIT, self.confirm(key)).await {
                    Ok(confirmed) => confirmed.map(|()| Bytes::new()),
                    Err(_) => Ok(Bytes::copy_from_slice(&files.progress().to_be_bytes())),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::blobs::BlobKind;

    #[test]
    fn requests_are_decoded_as_they_were_encoded_and_truncated_ones_are_refused() {
        let [archive, document] = BlobKind::ALL.map(|kind| BlobKey::of(kind, b"content"));
        for request in [
            Request::Holds(vec![archive, document]),
            Request::Read(archive, 1 << 40),
            Request::Copy(document),
        ] {
            let bytes = request.encode();
            assert_eq!(Request::decode(&bytes), Some(request));
            assert_eq!(Request::decode(&bytes[..bytes.len() - 1]), None);
        }
        assert_eq!(Request::decode(&[]), None);
        assert_eq!(Request::decode(&[4]), None);
    }
}
