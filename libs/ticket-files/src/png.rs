//! Pictures of few colours in the format PNG (ISO/IEC 15948). They need no more than three or four chunks.

use std::io::Write as _;

use flate2::Compression;
use flate2::write::ZlibEncoder;

/// What the pixels of a line contain.
pub enum Pixels<'a> {
    /// Eight pixels in a byte, the first one in the highest bit; 1 is white.
    BlackAndWhite,
    /// A byte for each pixel: the number of its colour. At most 256 colours.
    Palette(&'a [[u8; 3]]),
}

/// Writes a picture, line by line from the top.
pub fn png<'a>(
    [width, height]: [u32; 2],
    pixels: &Pixels<'_>,
    lines: impl Iterator<Item = &'a [u8]>,
) -> Vec<u8> {
    let mut data = ZlibEncoder::new(Vec::new(), Compression::default());
    for line in lines {
        // Each line begins with its filter: none.
        data.write_all(&[0]).expect("memory can be written");
        data.write_all(line).expect("memory can be written");
    }
    let data = data.finish().expect("memory can be written");
    let (depth, colours, palette) = match pixels {
        Pixels::BlackAndWhite => (1, 0, None),
        Pixels::Palette(palette) => (8, 3, Some(palette.concat())),
    };
    let (width, height) = (width.to_be_bytes(), height.to_be_bytes());
    let header = [&width[..], &height, &[depth, colours, 0, 0, 0]].concat();
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    chunk(&mut png, b"IHDR", &header);
    if let Some(palette) = palette {
        chunk(&mut png, b"PLTE", &palette);
    }
    chunk(&mut png, b"IDAT", &data);
    chunk(&mut png, b"IEND", &[]);
    png
}

fn chunk(png: &mut Vec<u8>, kind: &[u8; 4], data: &[u8]) {
    png.extend((data.len() as u32).to_be_bytes());
    let start = png.len();
    png.extend(kind);
    png.extend(data);
    let checksum = crc32fast::hash(&png[start..]);
    png.extend(checksum.to_be_bytes());
}
