//! This node's origin, as requests carry it, and the peers that have another one (see [`crate::origin`]).

use std::collections::BTreeMap;
use std::io;
use std::sync::OnceLock;

use super::peer;
use crate::platform::Disk;
use crate::storage::read_back::{damage, read_back};
use crate::storage::{ORIGIN_FILE, Origin, StorageError};
use crate::{node_id, watch};

/// This node's origin, and the peers that have another one.
pub(crate) struct Origins {
    own: OnceLock<Origin>,
    /// By [`node_id::first`], so that the replacement of a node ends its entry.
    conflicts: watch::Sender<BTreeMap<u64, Origin>>,
    /// Held while the file is written.
    writing: futures::lock::Mutex<()>,
}

impl Default for Origins {
    fn default() -> Self {
        Self {
            own: OnceLock::new(),
            conflicts: watch::channel(BTreeMap::new()).0,
            writing: futures::lock::Mutex::new(()),
        }
    }
}

impl From<&Origin> for peer::Origin {
    fn from(origin: &Origin) -> Self {
        let (id, source) = (origin.id, origin.source.clone());
        Self { id, source }
    }
}

impl From<&peer::Origin> for Origin {
    fn from(origin: &peer::Origin) -> Self {
        let (id, source) = (origin.id, origin.source.clone());
        Self { id, source }
    }
}

impl Origins {
    pub(crate) async fn load(&self, disk: &dyn Disk) -> Result<(), StorageError> {
        if let Some(stored) = Origin::read(disk).await? {
            self.own.get_or_init(|| stored);
        }
        Ok(())
    }

    /// This node's origin with its description.
    pub(crate) fn described(&self) -> Option<peer::Origin> {
        self.own.get().map(peer::Origin::from)
    }

    /// This node's origin without the description, for frequent requests.
    pub(crate) fn id_only(&self) -> Option<peer::Origin> {
        let (id, source) = (self.own.get()?.id, String::new());
        Some(peer::Origin { id, source })
    }

    pub(crate) fn conflicts_with(&self, other: Option<&peer::Origin>) -> bool {
        let both = self.own.get().zip(other);
        both.is_some_and(|(own, other)| own.id != other.id)
    }

    /// Records the [described](Self::described) origin of a peer.
    pub(crate) fn record(&self, node: u64, origin: Option<&peer::Origin>) {
        let conflict = origin.filter(|_| self.conflicts_with(origin));
        let first = node_id::first(node);
        self.conflicts.publish_if(|conflicts| match conflict {
            None => conflicts.remove(&first).is_some(),
            Some(origin) if conflicts.get(&first).is_some_and(|it| it.id == origin.id) => false,
            Some(origin) => {
                let origin = Origin::from(origin);
                tracing::error!("{}", self.describe_conflict(node, &origin));
                conflicts.insert(first, origin);
                true
            }
        });
    }

    /// Takes over the origin of a snapshot, durably, unless this node has one.
    ///
    /// # Errors
    /// The snapshot must not be installed.
    pub(crate) async fn adopt(&self, disk: &dyn Disk, origin: Option<&peer::Origin>) -> Result<(), String> {
        let Some(offered) = origin.map(Origin::from) else {
            return Ok(());
        };
        let _writing = self.writing.lock().await;
        if self.own.get().is_none() {
            offered.write(disk).await.map_err(|error| error.to_string())?;
        }
        if self.own.get_or_init(|| offered.clone()).id == offered.id {
            Ok(())
        } else {
            Err(ANOTHER_ORIGIN.to_owned())
        }
    }

    /// Returns the size of the file; 0 without an origin.
    ///
    /// # Errors
    /// `InvalidData` if it is damaged, `NotFound` if it is missing.
    pub(crate) async fn verify_file(&self, disk: &dyn Disk) -> io::Result<u64> {
        let Some(own) = self.own.get() else {
            return Ok(0);
        };
        match read_back(disk, ORIGIN_FILE).await? {
            bytes if bytes == own.encode() => Ok(bytes.len() as u64),
            _ => Err(damage("its contents have changed")),
        }
    }

    pub(crate) async fn rewrite_file(&self, disk: &dyn Disk) -> io::Result<()> {
        match self.own.get() {
            Some(own) => own.write(disk).await.map_err(StorageError::into_io),
            None => Ok(()),
        }
    }

    pub(crate) fn own(&self) -> Option<&Origin> {
        self.own.get()
    }

    /// If `node` has another origin: a sentence that names both.
    pub(crate) fn conflict(&self, node: u64) -> Option<String> {
        let other = self.conflicts.borrow().get(&node_id::first(node)).cloned()?;
        Some(self.describe_conflict(node, &other))
    }

    pub(crate) fn watch_conflicts(&self) -> watch::Receiver<BTreeMap<u64, Origin>> {
        self.conflicts.receiver()
    }

    fn describe_conflict(&self, node: u64, other: &Origin) -> String {
        let own = self.own.get().expect("only a node with an origin has conflicts");
        format!(
            "node {node} was restored from another state than this node, so they refuse each other. It has {other}. This node has {own}"
        )
    }
}

pub(crate) const ANOTHER_ORIGIN: &str = "the nodes were restored from different states";
