//! A disk with a volatile write cache in the memory of its process: killing the process (`kill -9`) loses
//! exactly the data that a power cut would lose.
//!
//! The disk wraps another one and holds back every write, new length and created, renamed or removed name
//! until a sync covers it. Readers see the held-back operations; the wrapped disk does not.
//!
//! ```text
//!  node ──► unsynced operations, in memory ──(sync, sync_dir)──► wrapped disk
//!           └── visible to readers               └── all that a restarted node finds
//! ```
//!
//! With a seed, random sectors of random writes and a prefix of the name changes also reach the wrapped disk
//! before a sync, as in every page cache. A kill then leaves torn and reordered writes, not only lost ones.
//!
//! A new file is stored under a hidden name (`unsynced/N`) until its directory is synced; [`Disk::lock`]
//! deletes the hidden files of an earlier process. Directories themselves are durable at once. Files that are
//! not accessed through the `Disk` port (the read model) are not covered.

mod cached_file;
mod mode;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use futures::future::BoxFuture;
use futures::lock::Mutex;
use raft_node::platform::Disk;
use raft_node::platform::disk::{DiskCapacity, File};

use self::cached_file::{Inode, OpenFile};
pub use self::mode::CacheMode;
use self::mode::Policy;
use crate::directory;

/// Directory of the files that have no durable name yet.
const HIDDEN: &str = "unsynced";
/// Name of a file that is created and removed at once, to create its directory.
const PROBE: &str = ".unsynced";

/// A disk that loses unsynced data when its process is killed.
pub struct VolatileCacheDisk {
    wrapped: Arc<dyn Disk>,
    names: Mutex<Names>,
    policy: Arc<Policy>,
}

/// The differences between the directory as readers see it and that of the wrapped disk.
#[derive(Default)]
struct Names {
    /// Files that were opened or created here, by the name that readers use.
    visible: BTreeMap<String, Arc<Inode>>,
    /// Names that only the wrapped disk still has.
    removed: BTreeSet<String>,
    unsynced: Vec<NameOp>,
    /// Number of files created, for unique hidden names.
    created: u64,
    /// Directories that are known to exist.
    directories: BTreeSet<String>,
}

enum NameOp {
    Move { from: String, to: String },
    Remove(String),
}

impl VolatileCacheDisk {
    pub fn new(wrapped: Arc<dyn Disk>, mode: CacheMode) -> Self {
        Self {
            wrapped,
            names: Mutex::default(),
            policy: Arc::new(Policy::new(mode)),
        }
    }

    async fn existing(&self, names: &mut Names, path: &str) -> io::Result<Arc<Inode>> {
        if let Some(inode) = names.visible.get(path) {
            return Ok(inode.clone());
        }
        if names.removed.contains(path) {
            return Err(io::ErrorKind::NotFound.into());
        }
        let inode = Inode::new(self.wrapped.open(path, false).await?);
        names.visible.insert(path.to_owned(), inode.clone());
        Ok(inode)
    }

    async fn create(&self, names: &mut Names, path: &str) -> io::Result<Arc<Inode>> {
        let parent = directory(path);
        if !parent.is_empty() && names.directories.insert(parent.to_owned()) {
            let probe = format!("{parent}/{PROBE}");
            self.wrapped.open(&probe, true).await?;
            self.wrapped.remove(&probe).await?;
        }
        names.created += 1;
        let hidden = format!("{HIDDEN}/{}", names.created);
        let inode = Inode::new(self.wrapped.open(&hidden, true).await?);
        names.visible.insert(path.to_owned(), inode.clone());
        let (from, to) = (hidden, path.to_owned());
        self.change_names(names, NameOp::Move { from, to }).await?;
        Ok(inode)
    }

    /// Holds back a change of names. With early write-back, some of those held back are written at random.
    async fn change_names(&self, names: &mut Names, op: NameOp) -> io::Result<()> {
        names.unsynced.push(op);
        let early = self.policy.random_index(2 * names.unsynced.len());
        if let Some(count) = early.filter(|count| *count < names.unsynced.len()) {
            for op in names.unsynced.drain(..count) {
                op.write_back(&*self.wrapped).await?;
            }
        }
        Ok(())
    }

    async fn open_file(&self, path: &str, create: bool) -> io::Result<Arc<dyn File>> {
        let mut names = self.names.lock().await;
        let inode = match self.existing(&mut names, path).await {
            Err(error) if error.kind() == io::ErrorKind::NotFound && create => self.create(&mut names, path).await?,
            other => other?,
        };
        let policy = self.policy.clone();
        Ok(Arc::new(OpenFile { inode, policy }))
    }

    async fn list_files(&self, dir: &str) -> io::Result<Vec<String>> {
        let names = self.names.lock().await;
        let path = |name: &String| match dir {
            "" => name.clone(),
            _ => format!("{dir}/{name}"),
        };
        let wrapped = self.wrapped.list(dir).await?.into_iter();
        let wrapped = wrapped.filter(|name| name != PROBE && !names.removed.contains(&path(name)));
        let visible = names.visible.keys().filter(|path| directory(path) == dir);
        let visible = visible.map(|path| path.rsplit('/').next().unwrap_or(path).to_owned());
        let all: BTreeSet<String> = wrapped.chain(visible).collect();
        Ok(all.into_iter().collect())
    }

    async fn rename_file(&self, from: &str, to: &str) -> io::Result<()> {
        let mut names = self.names.lock().await;
        let inode = self.existing(&mut names, from).await?;
        names.visible.remove(from);
        names.visible.insert(to.to_owned(), inode);
        names.removed.insert(from.to_owned());
        let (from, to) = (from.to_owned(), to.to_owned());
        self.change_names(&mut names, NameOp::Move { from, to }).await
    }

    async fn remove_file(&self, path: &str) -> io::Result<()> {
        let mut names = self.names.lock().await;
        self.existing(&mut names, path).await?;
        names.visible.remove(path);
        names.removed.insert(path.to_owned());
        self.change_names(&mut names, NameOp::Remove(path.to_owned())).await
    }

    /// Writes back the changes of names in `dir`, and those in other directories that they depend on, in
    /// order.
    async fn sync_names(&self, dir: &str) -> io::Result<()> {
        if self.policy.ignores_sync() {
            return Ok(());
        }
        let mut names = self.names.lock().await;
        let mut dirs = BTreeSet::from([dir.to_owned()]);
        let mut due = vec![false; names.unsynced.len()];
        for (op, due) in names.unsynced.iter().zip(&mut due).rev() {
            *due = op.directories().any(|one| dirs.contains(one));
            if *due {
                dirs.extend(op.directories().map(str::to_owned));
            }
        }
        let ops = std::mem::take(&mut names.unsynced);
        for (op, due) in ops.into_iter().zip(due) {
            if due {
                op.write_back(&*self.wrapped).await?;
            } else {
                names.unsynced.push(op);
            }
        }
        for dir in &dirs {
            self.wrapped.sync_dir(dir).await?;
        }
        names.removed.retain(|path| !dirs.contains(directory(path)));
        Ok(())
    }

    async fn take_lock(&self) -> io::Result<Box<dyn Send + Sync>> {
        let lock = self.wrapped.lock().await?;
        for name in self.wrapped.list(HIDDEN).await? {
            self.wrapped.remove(&format!("{HIDDEN}/{name}")).await?;
        }
        Ok(lock)
    }
}

impl NameOp {
    /// The directories that it changes, as readers see them.
    fn directories(&self) -> impl Iterator<Item = &str> {
        let (first, second) = match self {
            Self::Move { from, to } => (directory(to), Some(directory(from))),
            Self::Remove(path) => (directory(path), None),
        };
        let visible = second.filter(|second| *second != HIDDEN);
        std::iter::once(first).chain(visible)
    }

    async fn write_back(&self, disk: &dyn Disk) -> io::Result<()> {
        match self {
            Self::Move { from, to } => disk.rename(from, to).await,
            Self::Remove(path) => disk.remove(path).await,
        }
    }
}

impl Disk for VolatileCacheDisk {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        Box::pin(self.open_file(path, create))
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        Box::pin(self.list_files(dir))
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.rename_file(from, to))
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.remove_file(path))
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.sync_names(dir))
    }

    fn capacity<'a>(&'a self) -> BoxFuture<'a, io::Result<Option<DiskCapacity>>> {
        self.wrapped.capacity()
    }

    fn lock<'a>(&'a self) -> BoxFuture<'a, io::Result<Box<dyn Send + Sync>>> {
        Box::pin(self.take_lock())
    }
}
