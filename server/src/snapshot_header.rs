//! The first part of every snapshot: the index and the time stamp (ms) of the last entry applied.
//! Persisted as two big-endian 64-bit words, in this order; the format must not change.

use bytes::{BufMut, Bytes, BytesMut};
use raft_node::machine::{PartReader, RestoreError};

pub fn header(applied: u64, at_ms: u64) -> Bytes {
    let mut bytes = BytesMut::with_capacity(16);
    bytes.put_u64(applied);
    bytes.put_u64(at_ms);
    bytes.freeze()
}

/// Reads `(applied, at_ms)` from a snapshot's parts.
pub fn read_header(parts: &[Bytes]) -> Result<(u64, u64), RestoreError> {
    let word = |bytes: &[u8]| bytes.try_into().map(u64::from_be_bytes).ok();
    parts
        .first()
        .filter(|part| part.len() == 16)
        .and_then(|part| Some((word(&part[..8])?, word(&part[8..])?)))
        .ok_or(RestoreError {
            part: 0,
            reason: "no header of 16 bytes".to_owned(),
        })
}

/// Reads the header, and passes the other parts to `restore`. Returns its state, `applied` and `at_ms`.
///
/// # Errors
/// Also if a part cannot be read, although `restore` has accepted those before it.
pub(crate) fn decode<T, E: ToString>(
    parts: &mut PartReader<'_>,
    restore: impl FnOnce(&mut dyn Iterator<Item = Bytes>) -> Result<T, (usize, E)>,
) -> Result<(T, u64, u64), RestoreError> {
    let (applied, at_ms) = read_header(parts.next().transpose()?.as_slice())?;
    let mut unreadable = None;
    let readable = parts.map_while(|part| part.map_err(|error| unreadable = Some(error)).ok());
    let restored = restore(&mut readable.fuse());
    match (unreadable, restored) {
        (Some(error), _) => Err(error),
        (None, Ok(state)) => Ok((state, applied, at_ms)),
        (None, Err((part, reason))) => Err(RestoreError {
            part: part + 1,
            reason: reason.to_string(),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_is_refused_if_a_part_behind_those_that_it_was_restored_from_is_unreadable() {
        let count = |last: Result<Bytes, RestoreError>| {
            let mut parts = [Ok(header(7, 8)), Ok(Bytes::new()), last].into_iter();
            decode(&mut parts, |parts| Ok::<_, (usize, String)>(parts.count()))
        };
        assert_eq!(count(Ok(Bytes::new())).unwrap(), (2, 7, 8));
        let (part, reason) = (2, "unreadable".to_owned());
        assert_eq!(count(Err(RestoreError { part, reason })).unwrap_err().part, 2);
    }
}
