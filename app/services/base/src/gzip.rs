//! Compression with gzip.

use std::cell::RefCell;
use std::io::{Read as _, Write as _};

use bytes::Bytes;
use flate2::read::GzDecoder;
use flate2::write::{DeflateEncoder, GzEncoder};
use flate2::{Compression, Crc};

/// Deflate, without a name or a time, from an unknown system (RFC 1952).
const GZIP_HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];

thread_local! {
    /// Making an encoder costs more than compressing a page, and a `GzEncoder` cannot be used twice.
    static ENCODER: RefCell<DeflateEncoder<Vec<u8>>> =
        RefCell::new(DeflateEncoder::new(Vec::new(), Compression::fast()));
}

/// For answers to single requests.
pub fn gzip_fast(plain: &[u8]) -> Bytes {
    let compressed = ENCODER.with_borrow_mut(|encoder| {
        encoder.get_mut().extend(GZIP_HEADER);
        encoder.write_all(plain)?;
        encoder.reset(Vec::new())
    });
    let (mut compressed, mut crc) = (compressed.expect("memory can be written"), Crc::new());
    crc.update(plain);
    compressed.extend(crc.sum().to_le_bytes());
    compressed.extend(crc.amount().to_le_bytes());
    compressed.into()
}

/// For seat maps, which change all the time. The fastest level has fixed codes, which double the size of a text of few
/// letters.
pub fn gzip_medium(plain: &[u8]) -> Bytes {
    gzip(plain, Compression::new(4))
}

/// For content that is compressed once and sent often.
pub fn gzip_best(plain: &[u8]) -> Bytes {
    gzip(plain, Compression::best())
}

fn gzip(plain: &[u8], level: Compression) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::with_capacity(plain.len() / 6), level);
    encoder.write_all(plain).expect("memory can be written");
    encoder.finish().expect("memory can be written").into()
}

/// Decompresses what this module has compressed.
pub fn gunzip(compressed: &[u8]) -> Bytes {
    let mut plain = Vec::new();
    let read = GzDecoder::new(compressed).read_to_end(&mut plain);
    read.expect("this program has compressed it");
    plain.into()
}
