//! Writes a tar archive (POSIX ustar, regular files only) with gzip compression. A dependency would not be
//! worth the forty lines.

use std::io::{self, Write};

use flate2::Compression;
use flate2::write::GzEncoder;

const BLOCK: usize = 512;
const NAME_BYTES_MAX: usize = 100;

pub struct Archive<W: Write> {
    out: GzEncoder<W>,
    /// Modification time of all files, in seconds since 1970.
    at_s: u64,
}

impl<W: Write> Archive<W> {
    pub fn new(out: W, at_s: u64) -> Self {
        let out = GzEncoder::new(out, Compression::default());
        Self { out, at_s }
    }

    pub fn add(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.out
            .write_all(&header(name, bytes.len() as u64, self.at_s)?)?;
        self.out.write_all(bytes)?;
        let padding = bytes.len().next_multiple_of(BLOCK) - bytes.len();
        self.out.write_all(&[0; BLOCK][..padding])
    }

    /// Writes the end of the archive, and returns the underlying writer.
    pub fn finish(mut self) -> io::Result<W> {
        self.out.write_all(&[0; 2 * BLOCK])?;
        self.out.finish()
    }
}

fn header(name: &str, length: u64, at_s: u64) -> io::Result<[u8; BLOCK]> {
    if name.len() > NAME_BYTES_MAX {
        let what = format!("{name}: file names in an archive have at most {NAME_BYTES_MAX} bytes");
        return Err(io::Error::new(io::ErrorKind::InvalidInput, what));
    }
    let mut header = [0; BLOCK];
    let mut put = |at: usize, bytes: &[u8]| header[at..at + bytes.len()].copy_from_slice(bytes);
    put(0, name.as_bytes());
    put(100, b"0000644\0");
    put(108, b"0000000\0");
    put(116, b"0000000\0");
    // Both numbers have eleven octal digits: up to 8 GiB, and until the year 2242.
    put(
        124,
        format!("{:011o}\0", length.min((1 << 33) - 1)).as_bytes(),
    );
    put(
        136,
        format!("{:011o}\0", at_s.min((1 << 33) - 1)).as_bytes(),
    );
    // The checksum is computed with blanks in its own field.
    put(148, b"        ");
    put(156, b"0");
    put(257, b"ustar\x0000");
    let sum: u32 = header.iter().map(|byte| u32::from(*byte)).sum();
    header[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    Ok(header)
}
