//! Verified copies of the files to which a state refers: archived events, hall plans and pictures (ADR 0096).

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use catalogue::DocumentId;
use catalogue::archive::ArchivedEvent;
use catalogue::archive::file::EventFile;
use raft_node::blobs::{BlobKey, BlobKind};
use server::blobs::node_key;

use super::cluster_state::ClusterState;
use super::manifest::{MissingFile, sync_dir};
use super::{BackupError, digest};

/// The path of each file, in a backup or in a data directory.
#[derive(Clone, Debug, Default)]
pub struct Files(BTreeMap<BlobKey, PathBuf>);

impl FromIterator<(BlobKey, PathBuf)> for Files {
    fn from_iter<I: IntoIterator<Item = (BlobKey, PathBuf)>>(paths: I) -> Self {
        Self(paths.into_iter().collect())
    }
}

/// Whether a SHA-256, in hex, is that of the file with this key.
pub(super) fn is_hash_of(key: BlobKey, sha256: &str) -> bool {
    sha256.starts_with(&format!("{:032x}", key.id))
}

pub(crate) fn archive_key(archived: &ArchivedEvent) -> BlobKey {
    node_key(catalogue::blobs::BlobKey::archive(archived.contents.file))
}

/// The manifest's entry for a file that a backup lacks.
pub(super) fn missing_file(state: &ClusterState, key: BlobKey) -> MissingFile {
    let is_document = |id: DocumentId| key.kind == BlobKind::Document && id.0 == key.id;
    let events: Vec<String> = state.replicas.catalogue.read(|catalogue, _, _| {
        let mut events = Vec::new();
        for record in catalogue.events() {
            if record.details.documents().any(is_document) {
                events.push(catalogue::text::id(record.plan.event.0));
            }
        }
        for archived in catalogue.archive().events() {
            let mut documents = archived.documents.iter().copied();
            if archive_key(archived) == key || documents.any(is_document) {
                events.push(catalogue::text::id(archived.event.0));
            }
        }
        events
    });
    let path = key.to_string();
    MissingFile { path, events }
}

impl Files {
    /// For each key, the first intact copy in these data directories. Keys without one are left out.
    pub(crate) fn in_data_dirs(dirs: &[PathBuf], keys: impl IntoIterator<Item = BlobKey>) -> Result<Self, BackupError> {
        let mut files = Self::default();
        for key in keys {
            for path in dirs.iter().map(|dir| dir.join(key.to_string())) {
                match digest::of_file(&path) {
                    Ok((_, sha256)) if is_hash_of(key, &sha256) => {
                        files.0.insert(key, path);
                        break;
                    }
                    Ok(_) => {}
                    Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                    Err(error) => return Err(BackupError::file(&path)(error)),
                }
            }
        }
        Ok(files)
    }

    pub(super) fn path(&self, key: BlobKey) -> Option<&PathBuf> {
        self.0.get(&key)
    }

    pub(crate) fn contains(&self, key: BlobKey) -> bool {
        self.0.contains_key(&key)
    }

    /// Those of `keys` of which there is no copy.
    pub(crate) fn missing<'a>(&'a self, keys: &'a BTreeSet<BlobKey>) -> impl Iterator<Item = BlobKey> + 'a {
        keys.iter().copied().filter(|key| !self.contains(*key))
    }

    /// The contents of an archived event.
    ///
    /// # Errors
    /// Its file is missing or cannot be read.
    pub(crate) fn read_archive(&self, archived: &ArchivedEvent) -> Result<EventFile, BackupError> {
        let key = archive_key(archived);
        let Some(path) = self.0.get(&key) else {
            let event = catalogue::text::id(archived.event.0);
            let reason = format!("this file of the archived event {event} is missing or damaged");
            return Err(BackupError::part(Path::new(&key.to_string()), reason));
        };
        let bytes = fs::read(path).map_err(BackupError::file(path))?;
        EventFile::decode(bytes.into()).map_err(|error| BackupError::part(path, error))
    }

    /// Copies those of `keys` that exist into a new data directory, durably.
    pub(super) fn copy_to(&self, dir: &Path, keys: &BTreeSet<BlobKey>) -> Result<(), BackupError> {
        for kind in BlobKind::ALL {
            let folder = dir.join(kind.directory());
            fs::create_dir_all(&folder).map_err(BackupError::file(&folder))?;
            for key in keys.iter().filter(|key| key.kind == kind) {
                let Some(from) = self.0.get(key) else {
                    continue;
                };
                let to = dir.join(key.to_string());
                let mut source = File::open(from).map_err(BackupError::file(from))?;
                let copied = File::create_new(&to).and_then(|mut copy| {
                    io::copy(&mut source, &mut copy)?;
                    copy.sync_all()
                });
                copied.map_err(BackupError::file(&to))?;
            }
            sync_dir(&folder)?;
        }
        sync_dir(dir)
    }
}
