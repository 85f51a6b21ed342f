//! The folder in which the tests of one run leave their reports.

use std::io::ErrorKind;
use std::path::PathBuf;

use crate::files::{at, empty_folder};
use crate::run::target;

/// The file in which tests report that they lack a program, a line each.
pub const SKIPPED: &str = "skipped";

/// Belongs to this process, so that several runs can share a target directory. It is removed when dropped.
pub struct RunFolder(PathBuf);

impl RunFolder {
    pub fn create() -> Result<Self, String> {
        let path = target().join(format!("test-run-{}", std::process::id()));
        empty_folder(&path)?;
        Ok(Self(path))
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// The lines that tests have appended to a file; empty if none has.
    pub fn read(&self, name: &str) -> Result<String, String> {
        let path = self.file(name);
        match std::fs::read_to_string(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
            text => text.map_err(at(&path)),
        }
    }
}

impl Drop for RunFolder {
    fn drop(&mut self) {
        if let Err(error) = std::fs::remove_dir_all(&self.0) {
            eprintln!("{}: {error}", self.0.display());
        }
    }
}
