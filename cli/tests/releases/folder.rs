//! The folder of a release, `releases/VERSION-COMMIT`.
//!
//! | file | content |
//! |---|---|
//! | `openapi.json` | the document that its nodes serve |
//! | `fields.jsonl` | the fields of all answers during a small sale |
//! | `commands.jsonl` | every command, argument and flag that its help shows |
//! | `settings/N.toml`, `N.printed.toml` | every setting in some file, and the values that `usher config print` shows for it |
//! | `metrics.jsonl` | name, type and labels of every metric |
//! | `data/`, `backup/` | a node's data directory and a backup after the sale, each file compressed |
//! | `answers.jsonl` | what the node answered about all records of the sale |
//! | `identity.json` | the cluster of that node, and the tokens that it has issued |

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::answers::Recorded;

/// What a node needs to open the stored data, and the tokens that the release has issued.
#[derive(Debug, Serialize, Deserialize)]
pub struct Identity {
    /// The time at which the data was stored. Later, holds and tokens have expired.
    pub recorded_at_ms: u64,
    pub cluster_id: Uuid,
    pub shards: u16,
    pub tokens: BTreeMap<String, String>,
}

#[derive(Clone, Debug)]
pub struct Folder {
    pub path: PathBuf,
}

impl Folder {
    /// The folders of all releases.
    pub fn all() -> Vec<Self> {
        let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("releases");
        let entries = fs::read_dir(releases).expect("the folder exists");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        let mut all: Vec<Self> = paths
            .filter(|path| path.is_dir())
            .map(|path| Self { path })
            .collect();
        all.sort_by(|one, other| one.path.cmp(&other.path));
        assert!(!all.is_empty(), "no release is recorded");
        all
    }

    /// `VERSION-COMMIT`.
    fn name(&self) -> &str {
        let name = self.path.file_name().and_then(|name| name.to_str());
        name.expect("the folder has a name")
    }

    /// How the lines begin that name changes of one kind, such as `settings`.
    pub fn scope(&self, kind: &str) -> String {
        format!("{} {kind}: ", self.name())
    }

    pub fn read(&self, file: &str) -> String {
        let path = self.path.join(file);
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    pub fn write(&self, file: &str, text: &str) {
        let path = self.path.join(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(path, format!("{}\n", text.trim_end())).expect("the folder can be written");
    }

    /// A file with a JSON document in each line.
    pub fn read_lines<T: DeserializeOwned>(&self, file: &str) -> Vec<T> {
        let text = self.read(file);
        let parse = |line| serde_json::from_str(line).expect("valid JSON");
        text.lines().map(parse).collect()
    }

    pub fn write_lines<T: Serialize>(&self, file: &str, lines: &[T]) {
        let text = lines
            .iter()
            .map(|line| serde_json::to_string(line).expect("plain data"));
        self.write(file, &text.collect::<Vec<_>>().join("\n"));
    }

    pub fn identity(&self) -> Identity {
        serde_json::from_str(&self.read("identity.json")).expect("valid JSON")
    }

    pub fn answers(&self) -> Vec<Recorded> {
        self.read_lines("answers.jsonl")
    }
}
