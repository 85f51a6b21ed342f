//! The `Disk` port of a [`SimDisk`]: valid until the next crash.

use std::future::poll_fn;
use std::io;
use std::sync::{Arc, MutexGuard};
use std::task::Poll;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft_node::platform::Disk;
use raft_node::platform::disk::{DiskCapacity, File};

use super::contents::{Inode, contents};
use super::{NameOp, SimDisk, State};
use crate::directory;
use crate::file_op::FileOp;

#[derive(Clone)]
pub(super) struct Mount {
    pub(super) disk: SimDisk,
    pub(super) epoch: u64,
}

impl Mount {
    /// The disk's state, unless there was a crash since the disk was mounted.
    fn state(&self) -> io::Result<MutexGuard<'_, State>> {
        let state = self.disk.state();
        if state.epoch == self.epoch {
            Ok(state)
        } else {
            Err(crashed())
        }
    }

    /// The same for an operation that changes or syncs something: these count towards the next power cut.
    fn state_to_change(&self) -> io::Result<MutexGuard<'_, State>> {
        let mut state = self.state()?;
        if let Some(left) = state.operations_until_power_cut.as_mut() {
            *left = left.checked_sub(1).ok_or_else(crashed)?;
        }
        Ok(state)
    }

    fn open_now(&self, path: &str, create: bool) -> io::Result<Arc<dyn File>> {
        let mut state = self.state()?;
        let inode = match state.names.get(path) {
            Some(inode) => inode.clone(),
            None if create => {
                let inode = Inode::default();
                state.change_names(NameOp {
                    removed: None,
                    created: Some((path.to_owned(), inode.clone())),
                });
                inode
            }
            None => return Err(io::ErrorKind::NotFound.into()),
        };
        Ok(Arc::new(OpenFile {
            mount: self.clone(),
            inode,
        }))
    }

    fn list_now(&self, dir: &str) -> io::Result<Vec<String>> {
        let state = self.state()?;
        let inside = state.names.keys().filter(|path| directory(path) == dir);
        Ok(inside
            .map(|path| path.rsplit('/').next().unwrap_or(path).to_owned())
            .collect())
    }

    fn rename_now(&self, from: &str, to: &str) -> io::Result<()> {
        let mut state = self.state_to_change()?;
        let inode = state.names.get(from).cloned();
        let inode = inode.ok_or(io::ErrorKind::NotFound)?;
        state.change_names(NameOp {
            removed: Some(from.to_owned()),
            created: Some((to.to_owned(), inode)),
        });
        Ok(())
    }

    fn remove_now(&self, path: &str) -> io::Result<()> {
        let mut state = self.state_to_change()?;
        if !state.names.contains_key(path) {
            return Err(io::ErrorKind::NotFound.into());
        }
        state.change_names(NameOp {
            removed: Some(path.to_owned()),
            created: None,
        });
        Ok(())
    }

    fn lock_now(&self) -> io::Result<Box<dyn Send + Sync>> {
        let mut state = self.state()?;
        if state.locked {
            return Err(io::Error::new(
                io::ErrorKind::ResourceBusy,
                "the disk is in use by a node that has not crashed",
            ));
        }
        state.locked = true;
        Ok(Box::new(Lock(self.clone())))
    }
}

fn crashed() -> io::Error {
    io::Error::other("the node has crashed")
}

impl Disk for Mount {
    fn open<'a>(&'a self, path: &'a str, create: bool) -> BoxFuture<'a, io::Result<Arc<dyn File>>> {
        Box::pin(async move { self.open_now(path, create) })
    }

    fn list<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<Vec<String>>> {
        Box::pin(async move { self.list_now(dir) })
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.rename_now(from, to) })
    }

    fn remove<'a>(&'a self, path: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.remove_now(path) })
    }

    fn sync_dir<'a>(&'a self, dir: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            self.state_to_change()?.sync_names(dir);
            Ok(())
        })
    }

    fn capacity<'a>(&'a self) -> BoxFuture<'a, io::Result<Option<DiskCapacity>>> {
        Box::pin(async move {
            let state = self.state()?;
            Ok(state.quota_bytes.map(|quota| DiskCapacity {
                free: quota.saturating_sub(state.used_bytes()),
                total: quota + state.foreign_bytes,
            }))
        })
    }

    fn lock<'a>(&'a self) -> BoxFuture<'a, io::Result<Box<dyn Send + Sync>>> {
        Box::pin(async move { self.lock_now() })
    }
}

struct Lock(Mount);

impl Drop for Lock {
    fn drop(&mut self) {
        // After a crash the lock belongs to the next mount.
        if let Ok(mut state) = self.0.state() {
            state.locked = false;
        }
    }
}

struct OpenFile {
    mount: Mount,
    inode: Inode,
}

impl OpenFile {
    fn change(&self, op: FileOp) -> io::Result<()> {
        let state = self.mount.state_to_change()?;
        let end = match &op {
            FileOp::Write { offset, bytes } => offset + bytes.len() as u64,
            FileOp::SetLen(length) => *length,
        };
        let growth = end.saturating_sub(contents(&self.inode).len());
        if growth > 0 {
            state.check_quota(growth)?;
        }
        contents(&self.inode).change(op);
        Ok(())
    }

    fn sync_now(&self) -> io::Result<()> {
        let mut state = self.mount.state_to_change()?;
        state.syncs += 1;
        if std::mem::take(&mut state.fail_next_sync) {
            contents(&self.inode).fail_sync();
            return Err(io::Error::other("input/output error (injected)"));
        }
        contents(&self.inode).sync();
        Ok(())
    }

    fn read_now(&self, offset: u64, count: usize) -> io::Result<Bytes> {
        let _mounted = self.mount.state()?;
        let contents = contents(&self.inode);
        let start = contents.cached().len().min(offset as usize);
        let end = contents.cached().len().min(start.saturating_add(count));
        Ok(Bytes::copy_from_slice(&contents.cached()[start..end]))
    }

    /// Returns at once, or, while syncs hang, when they work again.
    async fn wait_while_syncs_hang(&self) {
        poll_fn(|cx| match &mut self.mount.disk.state().hung_syncs {
            Some(waiting) => {
                waiting.push(cx.waker().clone());
                Poll::Pending
            }
            None => Poll::Ready(()),
        })
        .await;
    }
}

impl File for OpenFile {
    fn len<'a>(&'a self) -> BoxFuture<'a, io::Result<u64>> {
        Box::pin(async move {
            let _mounted = self.mount.state()?;
            Ok(contents(&self.inode).len())
        })
    }

    fn read_at<'a>(&'a self, offset: u64, count: usize) -> BoxFuture<'a, io::Result<Bytes>> {
        Box::pin(async move { self.read_now(offset, count) })
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: Bytes) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.change(FileOp::Write { offset, bytes }) })
    }

    fn set_len<'a>(&'a self, len: u64) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.change(FileOp::SetLen(len)) })
    }

    fn sync<'a>(&'a self) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            self.wait_while_syncs_hang().await;
            self.sync_now()
        })
    }
}
