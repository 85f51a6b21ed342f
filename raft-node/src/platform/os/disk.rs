//! A directory of the file system.

use std::io::{self, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::FileExt;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use futures::future::BoxFuture;

use crate::platform::Disk;
use crate::platform::disk::{DiskCapacity, File};

/// The file that is locked while a process uses the directory. It contains the id of that process.
const LOCK: &str = "lock";

pub(super) struct OsDisk {
    root: PathBuf,
}

impl OsDisk {
    /// Creates `root`, durably, when it does not exist.
    pub(super) fn new(root: &Path) -> io::Result<Self> {
        create_directory(root)?;
        Ok(Self {
            root: root.canonicalize()?,
        })
    }

    /// The absolute path of a file. Refuses paths that lead out of the directory.
    fn locate(&self, path: &str) -> io::Result<PathBuf> {
        let relative = Path::new(path);
        let mut components = relative.components();
        if components.any(|component| !matches!(component, Component::Normal(_))) {
            return Err(io::Error::new(
                io::ErrorKind::InvalidInput,
                format!("{path} leads out of the data directory"),
            ));
        }
        Ok(self.root.join(relative))
    }

    fn open_now(&self, path: &str, create: bool) -> io::Result<Arc<dyn File>> {
        let path = self.locate(path)?;
        if create && let Some(parent) = path.parent() {
            create_directory(parent)?;
        }
        Ok(Arc::new(OsFile(open(&path, create)?)))
    }

    fn list_now(&self, dir: &str) -> io::Result<Vec<String>> {
        let entries = match std::fs::read_dir(self.locate(dir)?) {
            Ok(entries) => entries,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            Err(error) => return Err(error),
        };
        let mut names = Vec::new();
        for entry in entries {
            let entry = entry?;
            if entry.file_type()?.is_file() {
                names.push(entry.file_name().to_string_lossy().into_owned());
            }
        }
        names.sort_unstable();
        Ok(names)
    }

    fn lock_now(&self) -> io::Result<Box<dyn Send + Sync>> {
        let mut file = open(&self.root.join(LOCK), true)?;
        match file.try_lock() {
            Ok(()) => {
                // The process id only serves error messages: a full disk must not keep a node from starting.
                if let Err(error) = write_process_id(&mut file) {
                    tracing::warn!(%error, "cannot write the process id into the lock file");
                }
                Ok(Box::new(Lock(file)))
            }
            Err(std::fs::TryLockError::Error(error)) => Err(error),
            Err(std::fs::TryLockError::WouldBlock) => {
                let mut holder = String::new();
                file.read_to_string(&mut holder)?;
                let root = self.root.display();
                Err(io::Error::new(
                    io::ErrorKind::ResourceBusy,
                    format!("{root} is in use by process {holder}"),
                ))
            }
        }
    }
}

impl Disk for OsDisk {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        Box::pin(async move { self.open_now(path, create) })
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        Box::pin(async move { self.list_now(dir) })
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { std::fs::rename(self.locate(from)?, self.locate(to)?) })
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { std::fs::remove_file(self.locate(path)?) })
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { sync_directory(&self.locate(dir)?) })
    }

    fn capacity<'a>(&'a self) -> BoxFuture<'a, io::Result<Option<DiskCapacity>>> {
        Box::pin(async move {
            let stat = rustix::fs::statvfs(&self.root)?;
            let bytes = |blocks: u64| blocks.saturating_mul(stat.f_frsize);
            Ok(Some(DiskCapacity {
                // Not `f_bfree`, which includes the blocks reserved for the superuser.
                free: bytes(stat.f_bavail),
                total: bytes(stat.f_blocks),
            }))
        })
    }

    fn lock<'a>(&'a self) -> BoxFuture<'a, io::Result<Box<dyn Send + Sync>>> {
        Box::pin(async move { self.lock_now() })
    }
}

fn open(path: &Path, create: bool) -> io::Result<std::fs::File> {
    std::fs::OpenOptions::new()
        .read(true)
        .write(true)
        .create(create)
        .truncate(false)
        .open(path)
}

fn write_process_id(lock: &mut std::fs::File) -> io::Result<()> {
    lock.set_len(0)?;
    lock.seek(SeekFrom::Start(0))?;
    write!(lock, "{}", std::process::id())
}

/// Creates a directory and its parents, and makes each name durable in its parent.
fn create_directory(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        return Ok(());
    }
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty());
    if let Some(parent) = parent {
        create_directory(parent)?;
    }
    match std::fs::create_dir(path) {
        Err(error) if error.kind() != io::ErrorKind::AlreadyExists => Err(error),
        _ => sync_directory(parent.unwrap_or(Path::new("."))),
    }
}

fn sync_directory(path: &Path) -> io::Result<()> {
    std::fs::File::open(path)?.sync_all()
}

/// A locked file. Closing it is not enough to unlock it: a child process that another thread is starting shares the
/// lock until it has loaded its program.
struct Lock(std::fs::File);

impl Drop for Lock {
    fn drop(&mut self) {
        if let Err(error) = self.0.unlock() {
            tracing::warn!(%error, "cannot unlock the data directory");
        }
    }
}

struct OsFile(std::fs::File);

impl OsFile {
    fn read_now(&self, offset: u64, count: usize) -> io::Result<Bytes> {
        // `count` may exceed the file by far: the buffer never does.
        let left = self.0.metadata()?.len().saturating_sub(offset);
        let mut bytes = vec![0; count.min(usize::try_from(left).unwrap_or(usize::MAX))];
        let mut read = 0;
        while read < bytes.len() {
            match self.0.read_at(&mut bytes[read..], offset + read as u64) {
                Ok(0) => break,
                Ok(more) => read += more,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        bytes.truncate(read);
        Ok(Bytes::from(bytes))
    }
}

impl File for OsFile {
    fn len<'a>(&'a self) -> BoxFuture<'a, io::Result<u64>> {
        Box::pin(async move { Ok(self.0.metadata()?.len()) })
    }

    fn read_at<'a>(&'a self, offset: u64, count: usize) -> BoxFuture<'a, io::Result<Bytes>> {
        Box::pin(async move { self.read_now(offset, count) })
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: Bytes) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.0.write_all_at(&bytes, offset) })
    }

    fn set_len<'a>(&'a self, len: u64) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.0.set_len(len) })
    }

    fn sync<'a>(&'a self) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.0.sync_data() })
    }

    #[cfg(target_os = "linux")]
    fn evict_cache(&self) {
        if let Err(error) = rustix::fs::fadvise(&self.0, 0, None, rustix::fs::Advice::DontNeed) {
            tracing::debug!(%error, "cannot evict a file from the page cache");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_of_its_descriptor_does_not_keep_a_lock() {
        let directory = tempfile::tempdir().unwrap();
        let file = || open(&directory.path().join(LOCK), true).unwrap();
        let lock = Lock(file());
        lock.0.try_lock().unwrap();
        let _inherited = lock.0.try_clone().unwrap();
        assert!(file().try_lock().is_err());
        drop(lock);
        file().try_lock().unwrap();
    }
}
