//! Decides whether a node with an empty data directory may take part in its cluster.
//!
//! Such a node is new, or its data was lost. A voter that lost its data must not take part: it could vote
//! twice in a term, and would no longer have entries that it acknowledged (openraft stops a leader that
//! detects this). The directory cannot tell the two cases apart, so the node asks its peers, and until it is
//! *admitted* it neither votes nor accepts entries:
//!
//! ```text
//!  empty ──► asks its peers ──► a peer answers that this node votes ───► its data was lost: it ends
//!              │            └─► a peer answers that it does not vote ──► admitted: it may join
//!              └── an operator initializes the cluster (usher init) ─► admitted: it is a first member
//! ```
//! With [`crate::NodeConfig::claims_id`], both answers of a peer leave the decision to the application (ADR 0108).
//!
//! The admission is written to disk before the node acts on it, so that a crash right after it does not make
//! a new node look like one whose data was lost.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use prost::Message;

use crate::client::Client;
use crate::error::Failure;
use crate::group::Group;
use crate::platform::Disk;
use crate::storage::read_back::{damage, read_back};
use crate::storage::{ADMISSION_MARKER, StorageError, write_admission_marker};
use crate::transport::link::CallError;
use crate::transport::peer::HealthReport;
use crate::transport::wire::{Kind, KnownRole, Refused};
use crate::{initialize, watch};

/// Time between two rounds of requests.
pub(crate) const ASK_INTERVAL: Duration = Duration::from_millis(500);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
/// Consecutive rounds in which a peer must report this node as a voter, and none as expected, before the node
/// ends: the peer that initialized the cluster, which has the list of expected members, may be the slowest to
/// answer.
const VOTER_ROUNDS_MIN: u32 = 4;
/// Prefix of an expected member's id in the admission file. Persisted.
const ABSENT: &str = "absent ";

/// How a node comes into its cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entrance {
    /// It has data, or may start without.
    Admitted,
    /// It is empty and the cluster exists, so it needs an id that was never used.
    NeedsId,
}

/// This node's admission, and the members it still has to admit.
pub(crate) struct Admission {
    /// `None` while an empty node asks its peers.
    entrance: watch::Sender<Option<Entrance>>,
    /// A leader or a candidate has called.
    was_called: AtomicBool,
    /// First members that were unreachable when this node initialized the cluster.
    absent: Mutex<BTreeSet<u64>>,
    /// See [`crate::NodeConfig::has_all_groups`].
    has_all_groups: AtomicBool,
    /// Held while the admission file is written.
    writing: futures::lock::Mutex<()>,
}

impl Admission {
    /// `empty` tells whether the data directory is; `mark` is the content of the admission file, if it
    /// exists.
    pub(crate) fn new(empty: bool, mark: Option<&str>) -> Self {
        let absent = mark.unwrap_or_default().lines();
        let absent = absent.filter_map(|line| line.strip_prefix(ABSENT)?.parse().ok());
        Self {
            entrance: watch::channel((!empty).then_some(Entrance::Admitted)).0,
            was_called: AtomicBool::new(false),
            absent: Mutex::new(absent.collect()),
            has_all_groups: AtomicBool::new(false),
            writing: futures::lock::Mutex::new(()),
        }
    }

    pub(crate) fn set_has_all_groups(&self, has_all_groups: bool) {
        self.has_all_groups.store(has_all_groups, Ordering::Relaxed);
    }

    pub(crate) fn is_admitted(&self) -> bool {
        *self.entrance.borrow() == Some(Entrance::Admitted)
    }

    pub(crate) fn needs_id(&self) -> bool {
        *self.entrance.borrow() == Some(Entrance::NeedsId)
    }

    pub(crate) fn note_cluster(&self) {
        self.was_called.store(true, Ordering::Relaxed);
    }

    /// Whether nothing shows that the cluster was initialized.
    pub(crate) fn is_new(&self, groups: &[Arc<Group>]) -> bool {
        !self.was_called.load(Ordering::Relaxed)
            && !self.needs_id()
            && groups.iter().all(|group| group.raft.voter_ids().next().is_none())
    }

    /// Admits this node as a first member, unless it may be giving up its id.
    pub(crate) async fn admit_founder(&self, disk: &dyn Disk) -> Result<(), String> {
        if self.needs_id() {
            return Err("this node joins under an unused id".to_owned());
        }
        self.admit(disk).await
    }

    /// First members that have not been admitted yet.
    pub(crate) fn absent(&self) -> BTreeSet<u64> {
        self.absent.lock().expect("nothing panics with this lock").clone()
    }

    /// Admits this node, durably.
    pub(crate) async fn admit(&self, disk: &dyn Disk) -> Result<(), String> {
        if self.is_admitted() {
            Ok(())
        } else {
            self.write(disk, self.absent()).await
        }
    }

    /// Admits this node and records which first members are absent, durably.
    pub(crate) async fn write(&self, disk: &dyn Disk, absent: BTreeSet<u64>) -> Result<(), String> {
        let _writing = self.writing.lock().await;
        let written = write_admission_marker(disk, marker_text(&absent)).await;
        written.map_err(|error| error.to_string())?;
        *self.absent.lock().expect("nothing panics with this lock") = absent;
        self.entrance.publish_if_new(Some(Entrance::Admitted));
        Ok(())
    }

    /// Returns the size of the admission file. A restored node has none.
    ///
    /// # Errors
    /// `InvalidData` if it is damaged.
    pub(crate) async fn verify_file(&self, disk: &dyn Disk) -> io::Result<u64> {
        let _writing = self.writing.lock().await;
        if !self.is_admitted() {
            return Ok(0);
        }
        match read_back(disk, ADMISSION_MARKER).await {
            Ok(bytes) if bytes == marker_text(&self.absent()) => Ok(bytes.len() as u64),
            Ok(_) => Err(damage("its contents have changed")),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(0),
            Err(error) => Err(error),
        }
    }

    /// Writes the file of an admitted node again.
    pub(crate) async fn rewrite_file(&self, disk: &dyn Disk) -> io::Result<()> {
        let _writing = self.writing.lock().await;
        let written = write_admission_marker(disk, marker_text(&self.absent())).await;
        written.map_err(StorageError::into_io)
    }

    /// The role of `node` in the view of this node's replicas. A replica without a leader may have missed
    /// membership changes, so it never reports that a node does not vote.
    pub(crate) fn known_role(&self, node: u64, groups: &[Arc<Group>]) -> KnownRole {
        if self.absent().contains(&node) {
            return KnownRole::ExpectedVoter;
        }
        let mut all = groups.iter();
        if all.any(|group| group.raft.voter_ids().any(|voter| voter == node)) {
            return KnownRole::Voter;
        }
        let has_leader = |group: &Arc<Group>| group.leader.borrow().node.is_some();
        if self.has_all_groups.load(Ordering::Relaxed) && groups.iter().all(has_leader) {
            KnownRole::NotVoter
        } else {
            KnownRole::Unknown
        }
    }
}

fn marker_text(absent: &BTreeSet<u64>) -> String {
    let lines = absent.iter().map(|node| format!("{ABSENT}{node}\n"));
    std::iter::once("admitted\n".to_owned()).chain(lines).collect()
}

/// Asks the peers until this node is admitted, or publishes to `failed` that its data was lost. Then admits
/// the members that were absent when this node initialized the cluster.
pub(crate) async fn run(client: Client, failed: watch::Sender<Option<Failure>>) {
    let admission = &client.context.admission;
    let me = client.context.config.node_id;
    let (mut logged, mut voter_rounds) = (false, 0);
    while !admission.is_admitted() {
        let roles = ask_peers(&client).await;
        let expected = roles.values().any(|role| *role == KnownRole::ExpectedVoter);
        let voter = roles.iter().find(|(_, role)| **role == KnownRole::Voter);
        voter_rounds = if voter.is_some() && !expected {
            voter_rounds + 1
        } else {
            0
        };
        let new = roles.values().any(|role| *role == KnownRole::NotVoter);
        if client.context.config.claims_id && (voter_rounds >= VOTER_ROUNDS_MIN || (new && !expected)) {
            let _writing = admission.writing.lock().await;
            if !admission.is_admitted() {
                return admission.entrance.publish(Some(Entrance::NeedsId));
            }
        }
        // Checked again: an initialization during the requests makes this node a voter and admits it.
        if let Some((peer, _)) = voter
            && voter_rounds >= VOTER_ROUNDS_MIN
            && !admission.is_admitted()
        {
            let reason = format!(
                "the data directory is empty, but node {me} votes in this cluster, as node {peer} reports: \
                 its data was lost. It must not vote again under this id, because its earlier votes are lost \
                 as well. Run `usher start --replace`: the node then takes its own place under a new id"
            );
            return Failure::new(None, reason).report(&failed);
        }

        if (new && !expected) || client.peers().is_empty() {
            match admission.admit(&*client.context.platform.disk).await {
                Ok(()) => break,
                Err(error) => tracing::warn!(error, "cannot write the admission file"),
            }
        } else if !logged {
            logged = true;
            tracing::info!(
                "the data directory is empty: waiting for an answer of a peer, for `usher init`, or with `bootstrap` for all peers"
            );
        }
        tokio::time::sleep(ASK_INTERVAL).await;
    }
    initialize::admit_absent_members(&client).await;
}

impl Client {
    /// Waits until it is known how this node comes into its cluster.
    pub async fn entrance(&self) -> Entrance {
        let mut entrance = self.context.admission.entrance.receiver();
        entrance.eventually(Option::is_some).await.expect("it was awaited")
    }

    /// Whether this node is empty, knows that its cluster exists, and has not been given an id yet.
    #[must_use]
    pub fn needs_id(&self) -> bool {
        self.context.admission.needs_id()
    }

    /// Admits this node. The caller knows that its id has never been a member of a group with another data directory.
    pub async fn admit(&self) -> Result<(), String> {
        self.context.admission.admit(&*self.context.platform.disk).await
    }

    /// Whether every configured peer answers, and neither they nor this node know of an initialized cluster.
    pub async fn is_cluster_new(&self) -> bool {
        let reports = self.reports_of_peers().await;
        reports.len() == self.peers().len()
            && reports.values().all(|report| report.is_new)
            && self.context.admission.is_new(&self.context.groups.all())
    }

    /// Whether a node with data answers at this node's own address; `None` if nothing answers there.
    pub async fn is_address_in_use(&self) -> Option<bool> {
        Some(!self.report_of(self.context.config.node_id).await?.is_empty)
    }

    /// The reports of the configured peers that answer.
    pub(crate) async fn reports_of_peers(&self) -> BTreeMap<u64, HealthReport> {
        let peers = self.peers().into_iter();
        let asked = peers.map(|node| async move { Some((node, self.report_of(node).await?)) });
        join_all(asked).await.into_iter().flatten().collect()
    }

    async fn report_of(&self, node: u64) -> Option<HealthReport> {
        HealthReport::decode(call(self, node, Kind::Health).await?.ok()?).ok()
    }
}

/// This node's role according to each configured peer that answers.
async fn ask_peers(client: &Client) -> BTreeMap<u64, KnownRole> {
    let asked = client.peers().into_iter().map(|node| async move {
        let role = match call(client, node, Kind::Health).await? {
            Ok(bytes) => KnownRole::from_number(HealthReport::decode(bytes).ok()?.part),
            Err(_) => KnownRole::Unknown,
        };
        Some((node, role))
    });
    join_all(asked).await.into_iter().flatten().collect()
}

/// Sends a request that concerns the whole node; `None` when the node does not answer.
pub(crate) async fn call(client: &Client, node: u64, kind: Kind) -> Option<Result<Bytes, Refused>> {
    let group = client.context.config.groups.first().copied()?;
    let link = client.context.links.get(node)?;
    match link.call(group, kind, Bytes::new(), ANSWER_TIMEOUT).await {
        Ok(answer) => Some(Ok(answer)),
        Err(CallError::Refused(refused)) => Some(Err(refused)),
        Err(_) => None,
    }
}
