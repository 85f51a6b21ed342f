//! File operations for packages and archives, with the path in every error.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

/// Creates a folder, or removes its contents.
pub fn empty_folder(path: &Path) -> Result<(), String> {
    if path.exists() {
        fs::remove_dir_all(path).map_err(at(path))?;
    }
    fs::create_dir_all(path).map_err(at(path))
}

/// Writes a file, and creates its folder.
pub fn put(path: &Path, bytes: &[u8], mode: u32) -> Result<(), String> {
    let parent = path.parent().expect("it is in the tree");
    fs::create_dir_all(parent).map_err(at(parent))?;
    fs::write(path, bytes).map_err(at(path))?;
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).map_err(at(path))
}

/// Copies a folder. All users can read the files, and run those that are executable.
pub fn copy_folder(from: &Path, to: &Path) -> Result<(), String> {
    for path in listed(from)? {
        let copy = to.join(path.file_name().expect("an entry has a name"));
        if path.is_dir() {
            copy_folder(&path, &copy)?;
        } else {
            let mode = fs::metadata(&path).map_err(at(&path))?.permissions().mode();
            let mode = if mode & 0o100 == 0 { 0o644 } else { 0o755 };
            put(&copy, &fs::read(&path).map_err(at(&path))?, mode)?;
        }
    }
    Ok(())
}

/// The entries of a folder, sorted by name.
pub fn listed(dir: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = fs::read_dir(dir).map_err(at(dir))?;
    let paths = entries.map(|entry| entry.map(|entry| entry.path()));
    let mut paths: Vec<_> = paths.collect::<Result<_, _>>().map_err(at(dir))?;
    paths.sort();
    Ok(paths)
}

/// Adds the path to an error.
pub fn at(path: &Path) -> impl Fn(std::io::Error) -> String + '_ {
    move |error| format!("{}: {error}", path.display())
}
