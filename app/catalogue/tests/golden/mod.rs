//! Goal: a newer release decodes what an older one wrote about events, nodes, keys and people, and replicas of both
//! releases encode identically.
//!
//! Method: text files with the encoding of each example in hexadecimal digits, one a line. New examples are added at
//! the end of their list. If a line does not match any more, the format has changed: revert the change.

mod alarms;
mod archive;
mod areas;
mod blocks;
mod catalogue;
mod document_files;
mod inbox;
mod people;
mod repairs;
mod roles;
mod settings;
mod slugs;
mod subscriptions;
mod tours;
mod translations;

use std::fmt::Debug;
use std::path::PathBuf;

use bytes::Bytes;
use proto::DecodeError;

/// The text of a golden file and what it is about, one item a line.
struct Lines {
    file: &'static str,
    encoded: Vec<(String, Bytes)>,
}

/// Encodes examples, which decoding has to return.
fn lines<T: Debug + PartialEq>(
    file: &'static str,
    examples: Vec<T>,
    encode: impl Fn(&T) -> Bytes,
    decode: impl Fn(&[u8]) -> Result<T, DecodeError>,
) -> Lines {
    let encoded = examples.into_iter().map(|example| {
        let bytes = encode(&example);
        let about = format!("{example:?}");
        assert_eq!(decode(&bytes), Ok(example));
        (about, bytes)
    });
    Lines {
        file,
        encoded: encoded.collect(),
    }
}

fn all() -> [Lines; 6] {
    [
        catalogue::command_lines(),
        catalogue::outcome_lines(),
        catalogue::snapshot_lines(),
        people::command_lines(),
        people::outcome_lines(),
        people::snapshot_lines(),
    ]
}

impl Lines {
    fn path(&self) -> PathBuf {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden");
        PathBuf::from(folder).join(self.file).with_extension("txt")
    }
}

fn hex(bytes: &Bytes) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn everything_is_encoded_and_decoded_as_before() {
    for lines in all() {
        let golden = std::fs::read_to_string(lines.path()).expect("the file is in the repository");
        assert_eq!(golden.lines().count(), lines.encoded.len(), "{}", lines.file);
        for (golden, (about, bytes)) in golden.lines().zip(&lines.encoded) {
            assert_eq!(hex(bytes), golden, "{about}");
        }
    }
}

#[test]
#[ignore = "writes the golden files; run it only to add examples, never to make a test pass"]
fn regenerate() {
    for lines in all() {
        let text = lines.encoded.iter().map(|(_, bytes)| hex(bytes) + "\n");
        std::fs::write(lines.path(), text.collect::<String>()).expect("the folder is writable");
    }
}
