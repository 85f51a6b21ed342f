//! Folders of a node as they are kept in the repository: each file compressed, so that a change of one shows in the
//! history.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;

const SUFFIX: &str = ".gz";

/// Copies all files of `from` into the new folder `to`, compressed.
pub fn store(from: &Path, to: &Path) -> io::Result<()> {
    for file in files(from)? {
        let name = file.strip_prefix(from).expect("it is below `from`");
        let target = to.join(format!("{}{SUFFIX}", name.display()));
        fs::create_dir_all(target.parent().expect("it is below `to`"))?;
        let mut compressed = GzEncoder::new(File::create(target)?, Compression::best());
        io::copy(&mut File::open(&file)?, &mut compressed)?;
        compressed.finish()?;
    }
    Ok(())
}

/// The reverse of [`store`].
pub fn restore(from: &Path, to: &Path) -> io::Result<()> {
    for file in files(from)? {
        let name = file.strip_prefix(from).expect("it is below `from`");
        let name = name.to_str().and_then(|name| name.strip_suffix(SUFFIX));
        let target = to.join(name.ok_or(io::ErrorKind::InvalidFilename)?);
        fs::create_dir_all(target.parent().expect("it is below `to`"))?;
        let mut bytes = Vec::new();
        GzDecoder::new(File::open(&file)?).read_to_end(&mut bytes)?;
        fs::write(target, bytes)?;
    }
    Ok(())
}

/// Copies all files of `from` into the folder `to`, as they are.
pub fn copy(from: &Path, to: &Path) -> io::Result<()> {
    for file in files(from)? {
        let target = to.join(file.strip_prefix(from).expect("it is below `from`"));
        fs::create_dir_all(target.parent().expect("it is below `to`"))?;
        fs::copy(&file, target)?;
    }
    Ok(())
}

/// All files below a folder, sorted.
fn files(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}
