//! Compression with gzip.

use std::io::{Read as _, Write as _};

use bytes::Bytes;
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;

/// Compresses with gzip.
pub fn gzip(plain: &[u8], level: Compression) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::with_capacity(plain.len() / 6), level);
    encoder.write_all(plain).expect("memory can be written");
    encoder.finish().expect("memory can be written").into()
}

/// Decompresses the output of [`gzip`].
pub fn gunzip(compressed: &[u8]) -> Bytes {
    let mut plain = Vec::new();
    let read = GzDecoder::new(compressed).read_to_end(&mut plain);
    read.expect("this program has compressed it");
    plain.into()
}
