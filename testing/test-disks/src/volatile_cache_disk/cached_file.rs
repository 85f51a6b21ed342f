//! An open file and the operations on it that no sync has covered.

use std::io;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use futures::future::BoxFuture;
use futures::lock::Mutex;
use raft_node::platform::disk::File;

use super::mode::Policy;
use crate::file_op::FileOp;

/// A file of the wrapped disk, whatever its name, and the operations that were not written back.
pub(super) struct Inode {
    wrapped: Arc<dyn File>,
    unsynced: Mutex<Vec<FileOp>>,
}

impl FileOp {
    async fn write_back(&self, file: &dyn File) -> io::Result<()> {
        match self {
            Self::Write { offset, bytes } => file.write_at(*offset, bytes.clone()).await,
            Self::SetLen(length) => file.set_len(*length).await,
        }
    }
}

impl Inode {
    pub(super) fn new(wrapped: Arc<dyn File>) -> Arc<Self> {
        Arc::new(Self {
            wrapped,
            unsynced: Mutex::default(),
        })
    }

    async fn change(&self, op: FileOp, policy: &Policy) -> io::Result<()> {
        let mut unsynced = self.unsynced.lock().await;
        if policy.one_in(3) {
            for sector in op.sectors() {
                if policy.one_in(2) {
                    sector.write_back(&*self.wrapped).await?;
                }
            }
        }
        // What was written back early is written again in its turn, so that readers see no difference.
        unsynced.push(op);
        Ok(())
    }

    async fn length(&self, unsynced: &[FileOp]) -> io::Result<u64> {
        let wrapped = self.wrapped.len().await?;
        Ok(unsynced.iter().fold(wrapped, |length, op| match op {
            FileOp::Write { offset, bytes } => length.max(offset + bytes.len() as u64),
            FileOp::SetLen(length) => *length,
        }))
    }

    async fn read(&self, offset: u64, count: usize) -> io::Result<Bytes> {
        let unsynced = self.unsynced.lock().await;
        if unsynced.is_empty() {
            return self.wrapped.read_at(offset, count).await;
        }
        let left = self.length(&unsynced).await?.saturating_sub(offset);
        let count = count.min(left as usize);
        let mut view = BytesMut::from(&self.wrapped.read_at(offset, count).await?[..]);
        view.resize(count, 0);
        let index = |at: u64| at.saturating_sub(offset).min(count as u64) as usize;
        for op in unsynced.iter() {
            match op {
                FileOp::SetLen(length) => view[index(*length)..].fill(0),
                FileOp::Write { offset: at, bytes } => {
                    let (from, to) = (index(*at), index(at + bytes.len() as u64));
                    let skipped = offset.saturating_sub(*at) as usize;
                    if from < to {
                        view[from..to].copy_from_slice(&bytes[skipped..skipped + (to - from)]);
                    }
                }
            }
        }
        Ok(view.freeze())
    }

    async fn sync(&self, policy: &Policy) -> io::Result<()> {
        if policy.ignores_sync() {
            return Ok(());
        }
        let mut unsynced = self.unsynced.lock().await;
        for op in unsynced.drain(..) {
            op.write_back(&*self.wrapped).await?;
        }
        self.wrapped.sync().await
    }
}

/// An open file. All that were opened under one name share the inode.
pub(super) struct OpenFile {
    pub(super) inode: Arc<Inode>,
    pub(super) policy: Arc<Policy>,
}

impl File for OpenFile {
    fn len<'a>(&'a self) -> BoxFuture<'a, io::Result<u64>> {
        Box::pin(async move {
            let unsynced = self.inode.unsynced.lock().await;
            self.inode.length(&unsynced).await
        })
    }

    fn read_at<'a>(&'a self, offset: u64, count: usize) -> BoxFuture<'a, io::Result<Bytes>> {
        Box::pin(self.inode.read(offset, count))
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: Bytes) -> BoxFuture<'a, io::Result<()>> {
        let op = FileOp::Write { offset, bytes };
        Box::pin(self.inode.change(op, &self.policy))
    }

    fn set_len<'a>(&'a self, len: u64) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.inode.change(FileOp::SetLen(len), &self.policy))
    }

    fn sync<'a>(&'a self) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(self.inode.sync(&self.policy))
    }
}
