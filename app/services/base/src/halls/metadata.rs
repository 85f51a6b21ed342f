//! Removal of metadata from a picture's file, such as the location in Exif or XMP data.
//!
//! Only the parts that are known to describe pixels, colours or an animation are kept, unchanged. Nothing is decoded,
//! so no quality is lost, and a picture that an earlier release has stored can be cleaned for each response.

use bytes::Bytes;
use image::metadata::Orientation;

const PNG_SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
#[rustfmt::skip]
const PNG_CHUNKS: [&[u8]; 15] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"cICP", b"sBIT", b"pHYs", b"acTL", b"fcTL", b"fdAT",
];

const WEBP_HEADER_BYTES: usize = 12;
const WEBP_CHUNKS: [&[u8]; 7] = [b"VP8X", b"VP8 ", b"VP8L", b"ALPH", b"ANIM", b"ANMF", b"ICCP"];
/// The bits of the chunk `VP8X` that announce Exif and XMP data (RFC 9649, section 2.7).
const WEBP_METADATA_FLAGS: u8 = 0b1100;

/// A JPEG segment with Exif data that has only the orientation, whose value is at [`ORIENTATION_INDEX`].
const ORIENTATION_SEGMENT: [u8; 36] =
    *b"\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x01\0\0\0\0\0\0";
const ORIENTATION_INDEX: usize = 29;

/// `picture` must be a JPEG, PNG or WebP file. One without metadata is returned as it is, and takes no further memory.
pub fn without_metadata(picture: Bytes) -> Bytes {
    let cleaned = match &picture[..] {
        file if file.starts_with(PNG_SIGNATURE) => png(file),
        file if file.starts_with(b"RIFF") && file.len() >= WEBP_HEADER_BYTES => webp(file),
        file => jpeg(file),
    };
    if picture == cleaned { picture } else { cleaned.into() }
}

/// Splits off up to `count` bytes; a truncated file has fewer.
fn take<'a>(rest: &mut &'a [u8], count: usize) -> &'a [u8] {
    let taken;
    (taken, *rest) = rest.split_at(count.min(rest.len()));
    taken
}

fn png(mut rest: &[u8]) -> Vec<u8> {
    let mut file = take(&mut rest, PNG_SIGNATURE.len()).to_vec();
    while let Some(&[a, b, c, d, ref kind @ ..]) = rest.first_chunk::<8>() {
        // Length, type, content and checksum.
        let chunk = take(&mut rest, 12 + u32::from_be_bytes([a, b, c, d]) as usize);
        if PNG_CHUNKS.contains(&&kind[..]) {
            file.extend_from_slice(chunk);
        }
        if kind == b"IEND" {
            break;
        }
    }
    file
}

fn webp(mut rest: &[u8]) -> Vec<u8> {
    let mut file = take(&mut rest, WEBP_HEADER_BYTES).to_vec();
    while let Some(&[ref kind @ .., a, b, c, d]) = rest.first_chunk::<8>() {
        let size = u32::from_le_bytes([a, b, c, d]) as usize;
        let (start, chunk) = (file.len(), take(&mut rest, 8 + size.next_multiple_of(2)));
        if WEBP_CHUNKS.contains(&&kind[..]) {
            file.extend_from_slice(chunk);
        }
        if let Some(flags) = file.get_mut(start + 8).filter(|_| kind == b"VP8X") {
            *flags &= !WEBP_METADATA_FLAGS;
        }
    }
    let size = (file.len() - 8) as u32;
    file[4..8].copy_from_slice(&size.to_le_bytes());
    file
}

/// Segments and their markers are described in ITU-T T.81, annex B.
fn jpeg(mut rest: &[u8]) -> Vec<u8> {
    // The other bytes after 0xff are padding, or belong to the start of the file or to a scan.
    let is_marker = |it: &[u8]| it[0] == 0xff && !matches!(it[1], 0 | 1 | 0xd0..=0xd8 | 0xff);
    let mut file = Vec::with_capacity(rest.len());
    loop {
        let scan_bytes = rest.windows(2).position(is_marker).unwrap_or(rest.len());
        file.extend_from_slice(take(&mut rest, scan_bytes));
        let segment = match *rest {
            // Phones append further pictures after the end, each with its metadata.
            [_, 0xd9, ..] => return [&file[..], &rest[..2]].concat(),
            [_, _, a, b, ..] => take(&mut rest, 2 + usize::from(u16::from_be_bytes([a, b]))),
            _ => return file,
        };
        let content = segment.get(4..).unwrap_or_default();
        let is_kept = match segment[1] {
            0xe0 => content.starts_with(b"JFIF\0"),
            0xe2 => content.starts_with(b"ICC_PROFILE\0"),
            0xee => content.starts_with(b"Adobe"),
            0xe1..=0xef | 0xfe => false,
            _ => true,
        };
        if is_kept {
            file.extend_from_slice(segment);
        } else if let Some(exif) = content.strip_prefix(b"Exif\0\0")
            && let Some(orientation) = Orientation::from_exif_chunk(exif)
        {
            let mut segment = ORIENTATION_SEGMENT;
            segment[ORIENTATION_INDEX] = orientation.to_exif();
            file.extend_from_slice(&segment);
        }
    }
}
