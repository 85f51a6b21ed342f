//! Pictures of events.

/// Photographs of phones have up to 12 MB.
pub const FILE_BYTES_MAX: usize = 16 << 20;
