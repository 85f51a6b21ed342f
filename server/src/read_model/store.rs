//! The read model's database on disk. It can be built again from the feeds and the state, so any doubt
//! about it ends in a new one.
//!
//! sled may panic on damaged files (ADR 0001), so every call runs under `catch_unwind`. Each database has a
//! numbered directory of its own: one that was given up cannot write into its successor. A marker file exists
//! while a database is opened; if the process dies in the meantime, that database is not opened again.
//!
//! sled writes its files itself, not through the `Disk` port. The simulator therefore runs without a read
//! model.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use std::{fs, io};

use proto::facts::Reader;
use raft_node::storage::is_out_of_space;

use super::holds::Holds;
use super::keys;

/// sled counts the size of its pages on disk. In memory they take about three times as much.
const CACHE_BYTES: u64 = 8 << 20;
/// Exists while a database is being opened.
const OPENING_MARKER: &str = "opening";
/// Locked by the process that uses the directory.
const LOCK_FILE: &str = "lock";
/// In a database's directory. sled keeps it locked.
const SLED_FILE: &str = "db";

/// Locks `root` for this process until the file is dropped. The lock of the data directory is not enough: the
/// writer ends after the node has released it.
pub fn lock_directory(root: &Path) -> Result<fs::File, StoreError> {
    fs::create_dir_all(root)?;
    let file = fs::File::create(root.join(LOCK_FILE))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(fs::TryLockError::Error(error)) => Err(error.into()),
        Err(fs::TryLockError::WouldBlock) => {
            let reason = "another process uses this directory";
            Err(io::Error::new(io::ErrorKind::ResourceBusy, reason).into())
        }
    }
}

/// The node that a database belongs to. A database with another owner is not used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Owner {
    pub cluster: u128,
    pub node: u64,
}

impl Owner {
    fn encode(self) -> Vec<u8> {
        let mut bytes = keys::FORMAT.to_be_bytes().to_vec();
        bytes.extend_from_slice(&self.cluster.to_be_bytes());
        bytes.extend_from_slice(&self.node.to_be_bytes());
        bytes
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let mut reader = Reader(bytes);
        let format = reader.u32()?;
        let owner = Self {
            cluster: reader.u128()?,
            node: reader.u64()?,
        };
        (format == keys::FORMAT).then_some(owner)
    }
}

/// Why a database cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum StoreError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Sled(#[from] sled::Error),
    #[error("the database panicked: {0}")]
    Panicked(String),
    #[error("damaged: {0}")]
    Damaged(&'static str),
}

impl StoreError {
    /// Whether the disk is full, and the database itself intact.
    pub fn is_disk_full(&self) -> bool {
        match self {
            Self::Io(error) | Self::Sled(sled::Error::Io(error)) => is_out_of_space(error),
            _ => false,
        }
    }
}

/// An open database.
pub struct Store {
    pub(super) db: sled::Db,
    pub(super) holds: Holds,
    /// Number of its directory.
    number: u64,
    closed: AtomicBool,
    disk_full: AtomicBool,
}

impl Store {
    pub fn number(&self) -> u64 {
        self.number
    }

    /// Inserts keys and values. After a crash the database has a prefix of them.
    ///
    /// These inserts are buffered until the next flush, whereas each of sled's atomic batches causes a write to disk
    /// and wakes all of sled's threads.
    pub(super) fn insert_in_order(
        &self,
        lines: impl IntoIterator<Item = (Vec<u8>, Vec<u8>)>,
    ) -> Result<(), StoreError> {
        for (key, value) in lines {
            self.db.insert(key, value)?;
        }
        Ok(())
    }

    /// Closes it after an error, because sled returns the same error from then on. After a full disk, the
    /// files can be opened again.
    fn close(&self, error: &StoreError) {
        self.disk_full.store(error.is_disk_full(), Ordering::Relaxed);
        self.closed.store(true, Ordering::Relaxed);
    }

    fn is_open(&self) -> bool {
        !self.closed.load(Ordering::Relaxed)
    }
}

/// Runs `work` and returns a panic as an error. The caller then gives the database up, with whatever is half
/// done in it.
pub fn catch_panic<T>(work: impl FnOnce() -> Result<T, StoreError>) -> Result<T, StoreError> {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|panic| {
        let text = panic
            .downcast_ref::<String>()
            .cloned()
            .or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned()));
        Err(StoreError::Panicked(text.unwrap_or_default()))
    })
}

/// Opens the newest database under `root`. Creates an empty one if there is none, or if it is damaged,
/// belongs to another node or made the process die when it was opened. Databases with numbers up to
/// `given_up` are not opened.
pub fn open(root: &Path, owner: Owner, given_up: u64) -> Result<Store, StoreError> {
    let marker = root.join(OPENING_MARKER);
    let survived = !marker.exists();
    let numbers = database_numbers(root)?;
    let newest = numbers.last().copied().filter(|number| *number > given_up);
    fs::write(&marker, b"")?;
    let existing = newest.map(|number| {
        if survived {
            catch_panic(|| open_number(root, number, owner))
        } else {
            Err(StoreError::Damaged("the process died when it was opened last"))
        }
    });
    let opened = match existing {
        Some(Ok(store)) => Ok(store),
        Some(Err(error)) if error.is_disk_full() => Err(error),
        other => {
            if let Some(Err(error)) = other {
                tracing::warn!(%error, "the read model cannot be used and is rebuilt");
            }
            let number = newest.unwrap_or(given_up) + 1;
            catch_panic(|| open_number(root, number, owner))
        }
    };
    // Also after an error: the process survived.
    fs::remove_file(&marker)?;
    let store = opened?;
    for number in numbers {
        if number != store.number {
            remove(&database_path(root, number));
        }
    }
    Ok(store)
}

/// Whether readers or sled's own threads still have the database with this number open. Other errors show when it is
/// opened.
pub fn is_in_use(root: &Path, number: u64) -> bool {
    let file = fs::File::open(database_path(root, number).join(SLED_FILE));
    file.is_ok_and(|file| matches!(file.try_lock(), Err(fs::TryLockError::WouldBlock)))
}

fn remove(directory: &Path) {
    if let Err(error) = fs::remove_dir_all(directory)
        && error.kind() != io::ErrorKind::NotFound
    {
        tracing::warn!(%error, directory = %directory.display(), "cannot remove an old read model");
    }
}

fn open_number(root: &Path, number: u64, owner: Owner) -> Result<Store, StoreError> {
    // The writer flushes: a panic in sled's own flusher thread could not be caught.
    let config = sled::Config::new()
        .path(database_path(root, number))
        .cache_capacity(CACHE_BYTES);
    let db = config.flush_every_ms(None).open()?;
    let store = Store {
        db,
        holds: Holds::default(),
        number,
        closed: AtomicBool::new(false),
        disk_full: AtomicBool::new(false),
    };
    match store.db.get(keys::OWNER)? {
        None if store.db.is_empty() => {
            store.db.insert(keys::OWNER, owner.encode())?;
        }
        Some(bytes) if Owner::decode(&bytes) == Some(owner) => {}
        Some(_) | None => return Err(StoreError::Damaged("it belongs to another node")),
    }
    Ok(store)
}

fn database_path(root: &Path, number: u64) -> PathBuf {
    root.join(format!("{number:08}"))
}

/// Numbers of all databases, ascending.
fn database_numbers(root: &Path) -> io::Result<Vec<u64>> {
    let mut numbers = Vec::new();
    for entry in fs::read_dir(root)? {
        let name = entry?.file_name();
        numbers.extend(name.to_str().and_then(|name| name.parse::<u64>().ok()));
    }
    numbers.sort_unstable();
    Ok(numbers)
}

/// The database in use, if there is one. The writer replaces it while readers use it.
#[derive(Default)]
pub struct Slot {
    store: RwLock<Option<Arc<Store>>>,
    complete: AtomicBool,
}

impl Slot {
    /// Calls `work` with the database; `None` if there is none or it failed. An error or a panic closes the
    /// database.
    pub fn with<T>(&self, work: impl FnOnce(&Store) -> Result<T, StoreError>) -> Option<T> {
        let store = self.lock().clone().filter(|store| store.is_open())?;
        let result = catch_panic(|| work(&store));
        if let Err(error) = &result {
            if error.is_disk_full() {
                tracing::warn!(%error, "the read model waits for disk space");
            } else {
                tracing::warn!(%error, "the read model is damaged and will be rebuilt");
            }
            store.close(error);
        }
        discard(store);
        result.ok()
    }

    /// Replaces the database. The old one is closed when its last reader has finished.
    pub fn replace(&self, store: Option<Store>) {
        let store = store.map(Arc::new);
        let old = std::mem::replace(&mut *self.store.write().unwrap_or_else(PoisonError::into_inner), store);
        if let Some(old) = old {
            discard(old);
        }
    }

    /// Whether the database was closed because the disk is full.
    pub fn is_disk_full(&self) -> bool {
        self.lock()
            .as_ref()
            .is_some_and(|store| !store.is_open() && store.disk_full.load(Ordering::Relaxed))
    }

    pub fn is_open(&self) -> bool {
        self.lock().as_ref().is_some_and(|store| store.is_open())
    }

    /// Whether the buyers' lists include every change of every shard.
    pub fn is_complete(&self) -> bool {
        self.complete.load(Ordering::Relaxed)
    }

    pub fn set_complete(&self, complete: bool) {
        self.complete.store(complete, Ordering::Relaxed);
    }

    fn lock(&self) -> RwLockReadGuard<'_, Option<Arc<Store>>> {
        self.store.read().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Drops a reference to a database. The last one closes sled, which may panic.
fn discard(store: Arc<Store>) {
    let _ = catch_panic(|| {
        drop(store);
        Ok(())
    });
}
