//! Reader for a folder of Fluent files.

use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};

/// Levels of folders that are searched. It ends cycles of symbolic links.
const DEPTH_MAX: usize = 4;

pub struct File {
    pub path: PathBuf,
    /// Name of the language's subfolder.
    pub language: String,
    /// For example `shop/account`.
    pub table: String,
    /// Without a byte order mark, and with Unix line ends.
    pub source: String,
}

#[derive(Debug, thiserror::Error)]
#[error("{}: {reason}", path.display())]
pub struct FileError {
    pub path: PathBuf,
    pub reason: String,
}

impl FileError {
    pub fn new(path: &Path, reason: impl Display) -> Self {
        Self {
            path: path.to_owned(),
            reason: reason.to_string(),
        }
    }
}

/// All `.ftl` files, sorted by path. Hidden files and folders are skipped.
///
/// # Errors
/// A file cannot be read, is not UTF-8, or is outside of a language's folder.
pub fn read_folder(folder: &Path) -> Result<Vec<File>, FileError> {
    let mut files = Vec::new();
    collect(folder, &[], &mut files)?;
    files.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(files)
}

fn collect(folder: &Path, parents: &[&str], files: &mut Vec<File>) -> Result<(), FileError> {
    let unreadable = |error| FileError::new(folder, error);
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let entry = entry.map_err(unreadable)?;
        let (path, name) = (entry.path(), entry.file_name());
        let name = name.to_string_lossy();
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() && parents.len() < DEPTH_MAX {
            collect(&path, &[parents, &[&name]].concat(), files)?;
        } else if let Some(stem) = name.strip_suffix(".ftl") {
            let Some((language, folders)) = parents.split_first() else {
                let reason = "the file must be in a language's folder, such as en/";
                return Err(FileError::new(&path, reason));
            };
            files.push(File {
                language: (*language).to_owned(),
                table: [folders, &[stem]].concat().join("/"),
                source: read_text(&path)?,
                path,
            });
        }
    }
    Ok(())
}

fn read_text(path: &Path) -> Result<String, FileError> {
    let bytes = fs::read(path).map_err(|error| FileError::new(path, error))?;
    let text = String::from_utf8(bytes).ok().filter(|it| !it.contains('\0'));
    let text = text.ok_or_else(|| FileError::new(path, "save the file as UTF-8"))?;
    let text = text.trim_start_matches('\u{feff}');
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}
