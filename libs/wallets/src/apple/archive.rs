//! The archive of a ticket, and archives with the tickets of an order.

use std::collections::BTreeMap;
use std::io::{Cursor, Write};

use ring::digest;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// Media type of a ticket's file.
pub const PASS_TYPE: &str = "application/vnd.apple.pkpass";
/// Media type of several tickets in one file.
pub const PASSES_TYPE: &str = "application/vnd.apple.pkpasses";
/// Apple's limit for one such file ("Distributing and updating a pass").
pub const BUNDLE_PASSES_MAX: usize = 10;

/// The list of all files with their SHA-1 hashes, which the format prescribes. The signature of the list uses SHA-256.
pub(super) fn manifest(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    let hashes = files.iter().map(|(name, content)| {
        let hash = digest::digest(&digest::SHA1_FOR_LEGACY_USE_ONLY, content);
        let hash = hash.as_ref().iter().map(|byte| format!("{byte:02x}"));
        (name.as_str(), hash.collect())
    });
    let hashes: BTreeMap<&str, String> = hashes.collect();
    serde_json::to_vec(&hashes).expect("texts are JSON")
}

/// Files are stored as they are: pictures are compressed already, and the rest is small.
pub(super) fn zip(files: &[(String, Vec<u8>)]) -> Vec<u8> {
    const INFALLIBLE: &str = "memory can be written, and names are short";
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, content) in files {
        archive.start_file(name, options).expect(INFALLIBLE);
        archive.write_all(content).expect(INFALLIBLE);
    }
    archive.finish().expect(INFALLIBLE).into_inner()
}

/// One file with up to [`BUNDLE_PASSES_MAX`] tickets, which a phone adds in one step.
pub fn bundle(passes: Vec<Vec<u8>>) -> Vec<u8> {
    let passes = (1..).zip(passes);
    let files: Vec<_> = passes
        .map(|(number, pass)| (format!("ticket-{number}.pkpass"), pass))
        .collect();
    zip(&files)
}
