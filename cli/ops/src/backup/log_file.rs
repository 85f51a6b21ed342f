//! A group's log in a backup: 8 magic bytes, a version (`u32`, little endian), then entries as
//! [`raft_node::backup::LogEntry`] encodes them.
//!
//! Persisted: any change needs a new version.

use std::fs::File;
use std::io::{self, BufReader, BufWriter, Read, Write};
use std::path::{Path, PathBuf};

use bytes::BytesMut;
use raft_node::backup::{EntryError, LogEntry};

use super::BackupError;

const MAGIC: &[u8; 8] = b"USHERLOG";
const VERSION: u32 = 1;
const HEADER_BYTES: u64 = 12;

pub(super) struct Writer {
    path: PathBuf,
    file: BufWriter<File>,
    next: u64,
    buffer: BytesMut,
}

impl Writer {
    /// Creates a file for entries from index `from` on.
    pub(super) fn create(path: &Path, from: u64) -> Result<Self, BackupError> {
        let create = || {
            let file = File::options().write(true).create_new(true).open(path)?;
            let mut file = BufWriter::new(file);
            file.write_all(MAGIC)?;
            file.write_all(&VERSION.to_le_bytes())?;
            Ok(file)
        };
        Ok(Self {
            path: path.to_owned(),
            file: create().map_err(BackupError::file(path))?,
            next: from,
            buffer: BytesMut::new(),
        })
    }

    /// Index of the entry to add next.
    pub(super) fn next(&self) -> u64 {
        self.next
    }

    pub(super) fn add(&mut self, entry: &LogEntry) -> Result<(), BackupError> {
        self.buffer.clear();
        entry.encode_to(&mut self.buffer);
        self.next += 1;
        let written = self.file.write_all(&self.buffer);
        written.map_err(BackupError::file(&self.path))
    }

    /// Flushes to the file system. [`truncate`] syncs the file.
    pub(super) fn finish(self) -> Result<(), BackupError> {
        let flushed = self.file.into_inner().map_err(io::Error::from);
        flushed.map(drop).map_err(BackupError::file(&self.path))
    }
}

/// Removes all entries after index `last`, and syncs the file.
pub(super) fn truncate(path: &Path, last: u64) -> Result<(), BackupError> {
    let (mut log, mut end) = (Reader::open(path)?, HEADER_BYTES);
    while let Some(entry) = log.next()? {
        if entry.at.index > last {
            break;
        }
        end += entry.encoded_len() as u64;
    }
    let truncate = || {
        let file = File::options().write(true).open(path)?;
        file.set_len(end)?;
        file.sync_all()
    };
    truncate().map_err(BackupError::file(path))
}

pub(super) struct Reader {
    path: PathBuf,
    file: BufReader<File>,
}

impl Reader {
    pub(super) fn open(path: &Path) -> Result<Self, BackupError> {
        let mut file = BufReader::new(File::open(path).map_err(BackupError::file(path))?);
        let mut header = [0; HEADER_BYTES as usize];
        let read = file.read_exact(&mut header);
        let version = u32::from_le_bytes(header[8..].try_into().expect("four bytes"));
        match read {
            Ok(()) if &header[..8] != MAGIC => Err(BackupError::part(path, "it is not a log of a backup")),
            Ok(()) if version != VERSION => {
                let reason = format!("its format is {version}, and this release reads {VERSION}");
                Err(BackupError::part(path, reason))
            }
            Ok(()) => Ok(Self {
                path: path.to_owned(),
                file,
            }),
            Err(_) => Err(BackupError::part(path, "it is truncated")),
        }
    }

    /// The next entry; `None` at the end of the file.
    pub(super) fn next(&mut self) -> Result<Option<LogEntry>, BackupError> {
        LogEntry::read(&mut self.file).map_err(|error| match error {
            EntryError::Io(source) => BackupError::File {
                path: self.path.clone(),
                source,
            },
            other => BackupError::part(&self.path, other),
        })
    }
}
