//! Recovery from a permanent loss of the majority: makes a new cluster of the data of the surviving nodes
//! (ADR 0012).
//!
//! ```text
//!  survivors' directories ─┬► for each group, the most advanced log ─► applied to its end
//!  members that still run ─┘ ─► rolled back where a group depends on lost entries ─► a data directory
//! ```
//! All entries of the chosen logs are used, also those that the survivor did not know to be committed,
//! because a client may have received an answer that depends on them. Entries that no survivor has are lost,
//! and it cannot be determined what they contained.
//!
//! Like a restored cluster, the new one has its own id, so nodes of the old cluster cannot join it, and continues the
//! origin cluster's keys. Its shop is closed too: seats may have been paid in the lost entries. It begins with one
//! node; others join it. Nothing is deleted: the old files are kept in a folder of the data directory.

mod record;
mod rollback;
mod running;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use cluster::SYSTEM_GROUP;
pub use raft_node::backup::SurvivingGroup;
use raft_node::backup::{LogPosition, OfflineReplicaError, SurvivingData};
use raft_node::platform::Platform;
use raft_node::replay::ReplayError;
use raft_node::storage::Origin;
use server::config::{Config, ConfigError, Peer, Role};
use server::secret_fingerprint;
use uuid::Uuid;

pub use self::record::Record;
use self::rollback::SurvivingLog;
use self::running::Others;
pub use self::running::UnreadMember;
use crate::backup::cluster_state::ClusterState;
use crate::backup::files::Files;
use crate::backup::manifest::blob_file;
use crate::backup::restore::{self, Contents};
use crate::backup::sign_in_link::{first_admin, people_secrets};
use crate::backup::{Access, BackupError, Withdrawals, data_dir};

/// The data of each group, by node.
type Survivors = BTreeMap<u64, BTreeMap<u32, SurvivingGroup>>;

/// Why nothing was recovered. After any error but [`Self::Write`] and [`Self::File`] nothing was changed.
#[derive(Debug, thiserror::Error)]
pub enum RecoverError {
    /// A data directory cannot be read, or is in use.
    #[error("{path}: {source}")]
    DataDir { path: PathBuf, source: ReplayError },
    #[error("{path}: {source}")]
    File { path: PathBuf, source: std::io::Error },
    /// The arguments, the configuration and the data directories do not fit together.
    #[error("{0}")]
    Invalid(String),
    #[error(
        "nodes {survivors:?} are a majority of every group, so nothing is lost. Start them, and replace the other nodes \
         (docs/operators/membership.md, \"Replace a node\")"
    )]
    NotNeeded { survivors: BTreeSet<u64> },
    #[error(
        "nodes {running:?} run and are a majority of the system group, so the cluster still sells. Repair each lost shard with \
         `usher cluster repair-shard` (docs/operators/lost-shard.md), or stop the core nodes first"
    )]
    StillRunning { running: BTreeSet<u64> },
    #[error("group {group}: {source}")]
    Apply { group: u32, source: OfflineReplicaError },
    #[error("the surviving groups are inconsistent, however far they are rolled back: {0}. Restore a backup instead")]
    Inconsistent(String),
    #[error(transparent)]
    Write(#[from] BackupError),
}

/// The surviving data of one group. Persisted in `recovery.json`: field names do not change.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct RecoveredGroup {
    pub group: u32,
    /// The node whose log is used, because it is the most advanced one.
    pub node: u64,
    /// One set of voters, or two during a change of voters.
    pub voters: Vec<BTreeSet<u64>>,
    /// The newest term in which that node voted.
    pub voted_term: u64,
    /// Term and index of the log's last entry.
    pub last: (u64, u64),
    /// The last entry that the node knew to be committed.
    pub committed: u64,
    /// The last entry in the node's snapshot.
    pub snapshot: u64,
    /// Entries at the end of the log that are dropped, because they depend on lost entries of another group.
    pub left_out: u64,
    /// Time of the last entry that is kept, in ms since the epoch. Answers given later may be lost.
    pub last_at_ms: u64,
    /// Whether a majority of its voters was read, so that the log has every acknowledged entry.
    pub is_complete: bool,
}

/// A recovery that is possible, but not made yet.
pub struct Recovery {
    pub groups: Vec<RecoveredGroup>,
    /// Possible inconsistencies that also occur in consistent clusters, violated invariants, and missing files. They
    /// need a person's attention.
    pub warnings: Vec<String>,
    /// Nodes whose data was found.
    pub survivors: BTreeSet<u64>,
    /// Those of them that still run in the old cluster.
    pub running: BTreeSet<u64>,
    /// The members that can have more.
    pub unread: Vec<UnreadMember>,
    config: Config,
    state: ClusterState,
    files: Files,
}

/// Reads the data directory of `config`'s node, the directories `also` of other surviving nodes and the members that
/// still run, and determines what can be recovered. Writes nothing.
pub async fn inspect(config: Config, also: &[PathBuf]) -> Result<Recovery, RecoverError> {
    inspect_truncated(config, also, &|_, data| data).await
}

/// Like [`inspect`], with the surviving data of each group as `truncate` returns it, so that tests can remove
/// entries.
pub async fn inspect_truncated(
    config: Config,
    also: &[PathBuf],
    truncate: &dyn Fn(u32, SurvivingGroup) -> SurvivingGroup,
) -> Result<Recovery, RecoverError> {
    data_dir::check_not_interrupted(&config.data_dir)?;
    let mut survivors = Survivors::new();
    let (node, origin, groups) = read_data_dir(&config.data_dir, &config).await?;
    if node != config.node_id {
        return Err(RecoverError::Invalid(format!(
            "{}: this is the data directory of node {node}, but the configuration is for node {}",
            config.data_dir.display(),
            config.node_id
        )));
    }
    survivors.insert(node, groups);
    for dir in also {
        let (node, other, groups) = read_data_dir(dir, &config).await?;
        if let Some((own, other)) = origin.as_ref().zip(other).filter(|(own, other)| own.id != other.id) {
            return Err(RecoverError::Invalid(format!(
                "{}: it was restored from another state than this node. It has {other}. This node has {own}",
                dir.display()
            )));
        }
        if survivors.insert(node, groups).is_some() {
            return Err(RecoverError::Invalid(format!(
                "{}: the data directory of node {node} is named twice",
                dir.display()
            )));
        }
    }
    let mut nodes: BTreeSet<u64> = survivors.keys().copied().collect();
    let others = Others::read(&config, origin.as_ref(), &mut survivors).await;
    let running = others.running();
    nodes.extend(&running);
    let mut logs = BTreeMap::new();
    let mut groups = Vec::new();
    let (mut incomplete, mut still_runs) = (BTreeMap::new(), false);
    let stored = survivors.values().flat_map(BTreeMap::keys).max();
    let shards = stored.and_then(|last| u16::try_from(*last).ok());
    let shards = shards.unwrap_or(0).max(config.shards);
    for group in SYSTEM_GROUP..=u32::from(shards) {
        let (node, data) = best_copy(&survivors, group).ok_or_else(|| no_data(group))?;
        if data.is_outvoted {
            return Err(RecoverError::Invalid(format!(
                "group {group}: the state of node {node} is known to differ from that of the majority. Recover without that node, or \
                 restore a backup"
            )));
        }
        let data = truncate(group, data.clone());
        let is_complete = data.has_majority(&nodes);
        if !is_complete {
            incomplete.insert(group, data.members.keys().copied().collect());
        }
        still_runs |= group == SYSTEM_GROUP && data.has_majority(&running);
        groups.push(describe(group, node, &data, is_complete));
        logs.insert(group, SurvivingLog::new(data));
    }
    if incomplete.is_empty() {
        return Err(RecoverError::NotNeeded { survivors: nodes });
    }
    if still_runs {
        return Err(RecoverError::StillRunning { running });
    }
    let unread = others.unread(&incomplete);
    nodes.extend(survivors.keys());
    let mut state = ClusterState::empty(shards);
    let unmet = rollback::apply_consistently(&mut state, &mut logs)?;
    if state.shards_in_catalogue() > shards {
        return Err(no_data(u32::from(shards) + 1));
    }
    check_secret(&config, &state).map_err(|error| RecoverError::Invalid(error.to_string()))?;
    state.drop_unused_shards();
    groups.retain(|recovered| state.groups.contains_key(&recovered.group));
    for recovered in &mut groups {
        recovered.left_out = logs[&recovered.group].dropped_entries();
        recovered.last_at_ms = state.group(recovered.group).stamped_ms();
    }
    // Each ledger is in a state that it had in the old cluster, so a violation is no reason to lose the data.
    let mut warnings: Vec<String> = unmet.iter().map(ToString::to_string).collect();
    warnings.extend(state.violations().iter().map(ToString::to_string));
    let dirs = [std::slice::from_ref(&config.data_dir), also].concat();
    let cluster = config.cluster_id.as_u128();
    state.add_stored_audit_records(cluster, &dirs).await?;
    let needed = server::blobs::referenced(&state.replicas);
    let files = Files::in_data_dirs(&dirs, needed.iter().copied())?;
    warnings.extend(files.missing(&needed).map(|key| {
        let name = blob_file(key);
        format!(
            "no survivor has an intact copy of {key}. Copy {name} from a backup to that path in the new data directory"
        )
    }));
    Ok(Recovery {
        files,
        groups,
        warnings,
        survivors: nodes,
        running,
        unread,
        config,
        state,
    })
}

/// The new cluster takes the secret of the settings for good, so it has to be the one of the data.
fn check_secret(config: &Config, state: &ClusterState) -> Result<(), ConfigError> {
    let fits = match secret_fingerprint::matches_file(config)? {
        Some(matches) => matches,
        None => secret_fingerprint::fits_state(config, &state.replicas)?,
    };
    fits.then_some(()).ok_or_else(secret_fingerprint::refusal)
}

/// The node that owns a data directory, its origin, and its data of every group.
async fn read_data_dir(
    dir: &Path,
    config: &Config,
) -> Result<(u64, Option<Origin>, BTreeMap<u32, SurvivingGroup>), RecoverError> {
    let unreadable = |source| RecoverError::DataDir {
        path: dir.to_owned(),
        source,
    };
    if !dir.is_dir() {
        let why = format!("{}: no such directory", dir.display());
        return Err(RecoverError::Invalid(why));
    }
    let platform = Platform::os(dir).map_err(|source| RecoverError::File {
        path: dir.to_owned(),
        source,
    })?;
    let found = SurvivingData::open(platform).await.map_err(unreadable)?;
    if found.cluster != config.cluster_id.as_u128() {
        return Err(RecoverError::Invalid(format!(
            "{}: it belongs to cluster {}, but the configuration is for cluster {}",
            dir.display(),
            Uuid::from_u128(found.cluster),
            config.cluster_id
        )));
    }
    let mut groups = BTreeMap::new();
    for group in found.groups() {
        groups.insert(group, found.group(group).await.map_err(unreadable)?);
    }
    let (node, origin) = (found.node, found.origin.clone());
    found.close().await;
    Ok((node, origin, groups))
}

/// The survivor whose log of a group would win an election: by last term, then by last index.
fn best_copy(survivors: &Survivors, group: u32) -> Option<(u64, &SurvivingGroup)> {
    let found = survivors.iter().filter_map(|(node, groups)| {
        let data = groups.get(&group)?;
        Some((data.last?, *node, data))
    });
    let best = found.max_by_key(|(last, node, _)| (*last, Reverse(*node)));
    best.map(|(_, node, data)| (node, data))
}

fn no_data(group: u32) -> RecoverError {
    RecoverError::Invalid(format!(
        "group {group}: no survivor has data of it. Check that `shards` is unchanged, and that the cluster was initialized. Name \
         the directories of a core node or of further shard nodes (--also)"
    ))
}

fn describe(group: u32, node: u64, data: &SurvivingGroup, is_complete: bool) -> RecoveredGroup {
    let last = data.last.map_or((0, 0), |LogPosition { term, index }| (term, index));
    RecoveredGroup {
        group,
        node,
        voters: data.configs.clone(),
        voted_term: data.term,
        last,
        committed: data.committed,
        snapshot: data.snapshot.map_or(0, |last| last.index),
        left_out: 0,
        last_at_ms: 0,
        is_complete,
    }
}

pub struct NewCluster {
    /// Configuration of its only node.
    pub config: Config,
    /// Where the old cluster's files were moved to.
    pub old_data_dir: PathBuf,
    pub access: Access,
    /// The email address of a person who can resume the shop.
    pub admin: Option<String>,
}

impl Recovery {
    /// Replaces the node's data directory by that of the first node of a new cluster. The old files are
    /// moved aside. `save_config` gets the new settings before that; if it fails, nothing is changed.
    pub async fn execute(
        mut self,
        cluster_id: Uuid,
        withdrawals: &Withdrawals,
        save_config: impl FnOnce(&Config) -> Result<(), String>,
    ) -> Result<NewCluster, RecoverError> {
        let mut old = self.config.clone();
        // The new cluster begins with the ids of the settings and the certificates.
        if old
            .stored_id()
            .map_err(|error| RecoverError::Invalid(error.to_string()))?
            .is_some()
        {
            old.set_id(raft_node::node_id::first(old.node_id));
        }
        let old_data_dir = old.data_dir.join(data_dir::BEFORE_RECOVERY);
        if old_data_dir.exists() {
            return Err(RecoverError::Invalid(format!(
                "{}: the data directory of an earlier recovery is still here. Move it away first",
                old_data_dir.display()
            )));
        }
        let address = old.peer_map().remove(&old.node_id).unwrap_or_default();
        let new = Config {
            cluster_id,
            lineage: Some(old.origin_cluster_id()),
            peers: vec![Peer {
                id: old.node_id,
                addr: address,
            }],
            join: false,
            bootstrap: false,
            replace: false,
            role: Role::Core,
            ..old.clone()
        };
        let entry = restore::audit_entry(
            cluster_id,
            catalogue::restores::RECOVER_ACTION,
            format!("from surviving data of cluster {}", old.cluster_id),
        );
        // Before the other sessions of staff are forgotten, so that the tokens of these people end at once.
        restore::raise(&mut self.state, &entry)?;
        let secrets = people_secrets(&new)?;
        withdrawals.apply(&mut self.state, &secrets)?;
        restore::set_origin_cluster(&mut self.state, &self.files, old.origin_cluster_id(), &entry)?;
        let access = Access::of(&self.state, &secrets);
        let admin = first_admin(&self.state, &secrets);
        let source = format!("the data of nodes {:?} of cluster {}", self.survivors, old.cluster_id);
        let contents = Contents {
            state: &self.state,
            files: &self.files,
            origin: &restore::origin_of(&self.state, &new, source),
            lagging_shards: &BTreeSet::new(),
        };
        let staged = async {
            let staging = restore::stage_data_dir(&new, &contents).await?;
            Record::new(&self, cluster_id).write(&staging)?;
            save_config(&new).map_err(RecoverError::Invalid)
        };
        if let Err(error) = staged.await {
            data_dir::discard_staged(&new.data_dir)?;
            return Err(error);
        }
        data_dir::move_aside(&new.data_dir, data_dir::BEFORE_RECOVERY)?;
        data_dir::install_staged(&new.data_dir)?;
        Ok(NewCluster {
            config: new,
            old_data_dir,
            access,
            admin,
        })
    }

    /// The state of all groups after the recovery.
    pub fn state(&self) -> &ClusterState {
        &self.state
    }

    /// The cluster that lost its majority.
    pub fn cluster_id(&self) -> Uuid {
        self.config.cluster_id
    }
}
