//! The directory of a trial: its marker, the node's data, the provider's payments, and the list of the finished
//! samples.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use server::durable_file;
use tempfile::TempDir;
use uuid::Uuid;

use super::shared::Samples;
use crate::{CliError, demo, dev, failed, trial_marker};

const SAMPLES: &str = "samples.json";

pub struct TrialDir {
    root: PathBuf,
    pub cluster_id: Uuid,
    _lock: File,
    /// Removes the directory when it is dropped.
    temporary: Option<TempDir>,
}

impl TrialDir {
    /// Opens the directory of a trial, or makes one of an empty directory. Without a path it is temporary.
    pub fn open(wanted: Option<&Path>) -> Result<Self, CliError> {
        let (root, temporary) = demo::directory(wanted, "usher-try-").map_err(failed)?;
        let lock = dev::lock(&root, "try").map_err(failed)?;
        let marker = root.join(trial_marker::FILE);
        if !marker.exists() {
            if fs::read_dir(&root).map_err(at(&root))?.next().is_some() {
                return Err(CliError::Invalid(format!(
                    "{} is not empty, and not the directory of a trial. Name a new directory",
                    root.display()
                )));
            }
            let id = trial_marker::new_cluster_id().to_string();
            crate::write_private(&marker, id.as_bytes()).map_err(at(&marker))?;
        }
        let parse = |text: String| text.trim().parse().map_err(io::Error::other);
        let cluster_id = fs::read_to_string(&marker).and_then(parse);
        Ok(Self {
            root,
            cluster_id: cluster_id.map_err(at(&marker))?,
            _lock: lock,
            temporary,
        })
    }

    pub fn is_temporary(&self) -> bool {
        self.temporary.is_some()
    }

    pub fn data(&self) -> PathBuf {
        self.root.join("data")
    }

    pub fn payments(&self) -> PathBuf {
        self.root.join("provider.jsonl")
    }

    /// `None` until a run has finished the samples.
    pub fn samples(&self) -> Result<Option<Samples>, CliError> {
        let path = self.root.join(SAMPLES);
        let parse = |bytes: Vec<u8>| Ok(serde_json::from_slice(&bytes)?);
        unless_absent(fs::read(&path).and_then(parse)).map_err(at(&path))
    }

    pub fn store(&self, samples: &Samples) -> Result<(), CliError> {
        let path = self.root.join(SAMPLES);
        let write = || durable_file::replace(&path, &serde_json::to_vec(samples)?);
        write().map_err(at(&path))
    }

    /// Removes all orders and payments.
    pub fn clear(&self) -> Result<(), CliError> {
        let (data, payments) = (self.data(), self.payments());
        unless_absent(fs::remove_dir_all(&data)).map_err(at(&data))?;
        unless_absent(fs::remove_file(&payments)).map_err(at(&payments))?;
        Ok(())
    }
}

fn unless_absent<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

pub fn at(path: &Path) -> impl FnOnce(io::Error) -> CliError {
    |source| CliError::File {
        path: path.to_owned(),
        source,
    }
}
