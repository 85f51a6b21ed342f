//! Encodings of single fields that differ from the usual one of their type. Declarations name them:
//! `applied as counter`.

use super::Wire;
use crate::DecodeError;

/// Numbers that a restored ledger increments. They are refused above half of their range: no real ledger gets there,
/// and a damaged snapshot must not cause an overflow later.
pub mod counter {
    use super::*;

    pub fn encode<T: Wire<u64>>(value: &T) -> u64 {
        value.encode()
    }

    pub fn decode<T: Wire<u64>>(wire: u64, field: &'static str) -> Result<T, DecodeError> {
        if wire > u64::MAX / 2 {
            return Err(DecodeError::Range(field));
        }
        T::decode(wire, field)
    }
}

/// Cluster versions. The oldest one is left out, because replicas of releases without the field write the same bytes.
pub mod cluster_version {
    use ledger::version::OLDEST;

    use super::*;

    pub fn encode(version: &u16) -> u32 {
        match *version {
            ..=OLDEST => 0,
            later => later.into(),
        }
    }

    pub fn decode(wire: u32, field: &'static str) -> Result<u16, DecodeError> {
        u16::decode(wire, field).map(|version| version.max(OLDEST))
    }
}

/// Messages that are left out while they have their default value, because earlier releases do not have them.
pub mod unless_default {
    use super::*;

    pub fn encode<T: Wire<W> + Default + PartialEq, W>(value: &T) -> Option<W> {
        (*value != T::default()).then(|| value.encode())
    }

    pub fn decode<T: Wire<W> + Default, W>(wire: Option<W>, field: &'static str) -> Result<T, DecodeError> {
        wire.map_or_else(|| Ok(T::default()), |wire| T::decode(wire, field))
    }
}
