//! The folder of a release, `releases/VERSION-COMMIT`.
//!
//! Only the previous release has its interfaces:
//!
//! | file | content |
//! |---|---|
//! | `interfaces/openapi.json` | the document that its nodes serve |
//! | `interfaces/fields.jsonl` | the fields of all answers during a small sale |
//! | `interfaces/commands.jsonl` | every command, argument and flag that its help shows |
//! | `interfaces/settings/N.toml`, `N.printed.toml` | every setting in some file, and its `usher config print` |
//! | `interfaces/metrics.jsonl` | name, type and labels of every metric |
//!
//! The folder itself is a recording of a node that was stopped. Its folders `killed` and `killed-in-upgrade` are
//! further recordings (`recorder`).
//!
//! | file | content |
//! |---|---|
//! | `data/`, `backup/` | the data directory, or one for each node, and a backup, each file compressed |
//! | `answers.jsonl` | what the cluster answered about all records of the sale |
//! | `identity.json` | the cluster, its issued tokens, links and codes, and what was in progress when it was killed |
//! | `provider/` | the ledger of the sandbox payment provider, compressed; from 0.6.0 on, and for killed clusters |

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::answers::Recorded;
use super::held::Use;
use super::open_work::OpenWork;

pub const SHARDS: u16 = 2;
pub const KILLED: &str = "killed";
pub const KILLED_IN_UPGRADE: &str = "killed-in-upgrade";

/// What a node needs to open the stored data, and what people hold who have used the release.
#[derive(Debug, Serialize, Deserialize)]
pub struct Identity {
    /// The time at which the data was stored. Later, holds and tokens have expired.
    pub recorded_at_ms: u64,
    pub cluster_id: Uuid,
    pub shards: u16,
    /// The loopback ports at which several nodes expect each other. Empty for a single node.
    #[serde(default)]
    pub peer_ports: Vec<u16>,
    /// Whether `provider/` has the payments of all orders.
    #[serde(default)]
    pub has_all_payments: bool,
    pub tokens: BTreeMap<String, String>,
    #[serde(default)]
    pub uses: Vec<Use>,
    pub open_work: Option<OpenWork>,
}

#[derive(Clone, Debug)]
pub struct Folder {
    pub path: PathBuf,
    /// `VERSION-COMMIT`, followed by the path of a folder in it.
    pub name: String,
}

impl Folder {
    pub fn new(path: PathBuf) -> Self {
        let name = path.file_name().expect("a name").display().to_string();
        Self { path, name }
    }

    pub fn join(&self, name: &str) -> Self {
        Self {
            path: self.path.join(name),
            name: format!("{}/{name}", self.name),
        }
    }

    /// The folders of all releases.
    pub fn releases() -> Vec<Self> {
        let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("releases");
        let entries = fs::read_dir(releases).expect("the folder exists");
        let paths = entries.map(|entry| entry.expect("an entry").path());
        let mut all: Vec<Self> = paths.filter(|path| path.is_dir()).map(Self::new).collect();
        all.sort_by(|one, other| one.path.cmp(&other.path));
        assert!(!all.is_empty(), "no release is recorded");
        all
    }

    /// The recordings of killed clusters, of all releases.
    pub fn killed() -> Vec<Self> {
        let inner = |release: Self| [KILLED, KILLED_IN_UPGRADE].map(|name| release.join(name));
        let all = Self::releases().into_iter().flat_map(inner);
        let all: Vec<Self> = all.filter(|it| it.path.is_dir()).collect();
        assert!(!all.is_empty(), "no killed cluster is recorded");
        all
    }

    pub fn previous_release() -> Self {
        let mut all = Self::releases();
        all.retain(|release| release.interfaces().path.is_dir());
        assert_eq!(all.len(), 1, "only one release has interfaces: {all:?}");
        all.remove(0)
    }

    pub fn interfaces(&self) -> Self {
        Self {
            path: self.path.join("interfaces"),
            name: self.name.clone(),
        }
    }

    /// How the lines begin that name changes of one kind, such as `settings`.
    pub fn scope(&self, kind: &str) -> String {
        format!("{} {kind}: ", self.name)
    }

    /// The stored data directory of a node. `nodes` is their number.
    pub fn data(&self, node: u64, nodes: usize) -> PathBuf {
        match nodes {
            1 => self.path.join("data"),
            _ => self.path.join(format!("data/node-{node}")),
        }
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

    pub fn read_json<T: DeserializeOwned>(&self, file: &str) -> T {
        serde_json::from_str(&self.read(file)).expect("valid JSON")
    }

    pub fn write_json(&self, file: &str, value: &impl Serialize) {
        self.write(file, &serde_json::to_string_pretty(value).expect("plain data"));
    }

    pub fn answers(&self) -> Vec<Recorded> {
        self.read_lines("answers.jsonl")
    }
}
