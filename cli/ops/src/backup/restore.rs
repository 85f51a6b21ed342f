//! Writes the data directories of a new cluster from a backup.
//!
//! The new cluster has its own id, which is part of every message and every data directory, so members of the
//! old cluster cannot join it. An additional entry after the system group's cut records the *origin cluster*
//! in the catalogue: the id under which payment keys and signing keys were first derived, and still are.
//!
//! Every directory records the [`Origin`], a hash of the written state, by which nodes that were restored differently
//! refuse each other.
//!
//! A shard whose copy lags behind the other groups is restored as it was: without a majority, until an operator repairs
//! it. It would otherwise sell seats again that orders in other shards have.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use catalogue::restores::{HOLD_RETURNS_ACTION, RESTORE_ACTION};
use catalogue::{Actor, AuditEntry, CatalogueCommand, Restore, version};
use cluster::SYSTEM_GROUP;
use cluster::members::{GroupPlacement, NodeRecord};
use ledger::{Command, Ledger};
use people::People;
use raft_node::Stamp;
use raft_node::backup::{LogEntry, LogPosition, RestoredGroup, write_restored_directory};
use raft_node::platform::Platform;
use raft_node::storage::Origin;
use server::backup_violations::Violation;
use server::config::{Config, Role};
use server::{clock_watch, secret_fingerprint};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::chain::{self, Chain};
use super::cluster_state::ClusterState;
use super::files::{Files, archive_key};
use super::manifest::Manifest;
use super::restore_point::{self, RestorePoint};
use super::sign_in_link::{first_admin, people_secrets};
use super::{Access, BackupError, ErasedPeople, Grants, data_dir};

/// The result of a restore.
#[derive(Clone, Debug)]
pub struct Restored {
    pub groups: Vec<GroupSummary>,
    /// The same on all nodes that can form one cluster.
    pub origin: Origin,
    /// The shards that stay without a majority until they are repaired.
    pub lagging_shards: BTreeSet<u32>,
    pub access: Access,
    /// The email address of a person who can resume the shop.
    pub admin: Option<String>,
}

/// The contents of the data directories of a new cluster.
pub struct Contents<'a> {
    pub state: &'a ClusterState,
    /// Those to which the state refers are copied.
    pub files: &'a Files,
    pub origin: &'a Origin,
    /// See [`Restored::lagging_shards`].
    pub lagging_shards: &'a BTreeSet<u32>,
}

/// A group as it was restored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupSummary {
    pub group: u32,
    /// The last entry taken from the backup.
    pub index: u64,
    /// SHA-256 of the state after that entry, hex.
    pub digest: String,
    /// The invariant that this state violates, as it did in the old cluster.
    pub violation: Option<Violation>,
}

/// Restores the backup in `from` into the data directories that `configs` name, as of its end or of a point
/// before it. Everything is checked before anything is written.
///
/// `erased` is required if the backup contains personal data. Access that later `grants` lack is withdrawn.
pub async fn restore(
    from: &Path,
    configs: &[Config],
    at: Option<RestorePoint>,
    erased: Option<&ErasedPeople>,
    grants: &[Grants],
) -> Result<Restored, BackupError> {
    let chain = Chain::open(from)?;
    let manifest = &chain.newest().manifest;
    check_one_cluster(configs)?;
    for config in configs {
        check_compatible(config, manifest)?;
        data_dir::check_vacant(&config.data_dir)?;
    }
    let mut state = chain.load()?;
    check_secret(&configs[0], &state)?;
    let entry = audit_entry(
        configs[0].cluster_id,
        RESTORE_ACTION,
        format!("from a backup of cluster {}", manifest.cluster_id),
    );
    let (mut grants, mut erased) = (grants.to_vec(), erased.cloned());
    if let Some(at) = at {
        // The end of the backup is later too, and a manual one may have no lists beside it. Its grants are compared
        // with those of a raised state.
        raise(&mut state, &entry)?;
        grants.push(Grants::of(&state));
        erased = erased.map(|given| ErasedPeople::union(vec![given, ErasedPeople::of(&state)]));
        state = restore_point::load(&chain, at)?;
        chain.check_complete(&state)?;
    }
    state.add_saved_audit_records(&chain)?;
    let lagging_shards = chain::check_consistency(&state, &manifest.lost_shards)?;
    let has_people = |people: &People, _, _| people.has_personal_data();
    if erased.is_none() && state.replicas.people.read(has_people) {
        return Err(BackupError::Invalid(
            "the backup contains personal data. Name the newest list of erased people with --erased (see `usher backup \
             erased`), or --erased none if no one was erased since the backup was taken"
                .to_owned(),
        ));
    }
    let violations = state.violations();
    let violation_of = |group| violations.iter().find(|found| u32::from(found.shard) == group);
    let restored = state.groups.iter().map(|(&group, replica)| GroupSummary {
        group,
        index: replica.last().map_or(0, |last| last.index),
        digest: state.digest(group),
        violation: violation_of(group).cloned(),
    });
    let groups = restored.collect();
    let files = chain.files();
    // Before the other sessions of staff are forgotten, so that the tokens of these people end at once.
    raise(&mut state, &entry)?;
    Grants::apply_later(&grants, &mut state)?;
    set_origin_cluster(&mut state, &files, manifest.lineage, &entry)?;
    let secrets = people_secrets(&configs[0])?;
    if let Some(erased) = &erased {
        erased.apply(&mut state, &secrets)?;
    }
    if !lagging_shards.is_empty() {
        place_members(&mut state, &configs[0])?;
    }
    let source = describe_source(&chain, at, erased.as_ref());
    let origin = origin_of(&state, &configs[0], source);
    let (access, admin) = (Access::of(&state, &secrets), first_admin(&state, &secrets));
    let contents = Contents {
        state: &state,
        files: &files,
        origin: &origin,
        lagging_shards: &lagging_shards,
    };
    for config in configs {
        write_data_dir(config, &contents).await?;
    }
    Ok(Restored {
        groups,
        origin,
        lagging_shards,
        access,
        admin,
    })
}

/// Names the backup, and the options that change the restored state.
fn describe_source(chain: &Chain, at: Option<RestorePoint>, erased: Option<&ErasedPeople>) -> String {
    let backup = chain.newest();
    let name = backup.dir.file_name().unwrap_or_default().display();
    let (time, hash) = (&backup.manifest.created_at, &backup.hash[..12]);
    let point = at.map_or(String::new(), |at| format!(", {at}"));
    let erased = erased.map_or(0, ErasedPeople::len);
    format!("backup {name} of {time} (manifest sha256 {hash}{point}, {erased} erased people)")
}

/// The origin of a cluster that begins with `state`, and with the `peers` of `config` as its voters.
pub fn origin_of(state: &ClusterState, config: &Config, source: String) -> Origin {
    let mut hash = Sha256::new();
    for replica in state.groups.values() {
        let last = replica.last().map_or([0, 0], |last| [last.term, last.index]);
        last.iter().for_each(|number| hash.update(number.to_be_bytes()));
        hash.update(replica.machine().digest());
    }
    config
        .peer_map()
        .keys()
        .for_each(|node| hash.update(node.to_be_bytes()));
    let hash = hash.finalize();
    let id = u64::from_be_bytes(std::array::from_fn(|at| hash[at]));
    let voters: Vec<u64> = config.peer_map().into_keys().collect();
    let source = format!("{source}, for nodes {voters:?}");
    Origin { id, source }
}

/// Registers the nodes and records the first placement. A running cluster does that only when every group has a leader.
fn place_members(state: &mut ClusterState, config: &Config) -> Result<(), BackupError> {
    let (peers, shards) = (config.peer_map(), state.shards_in_catalogue());
    let mut commands = Vec::new();
    for (&node, peer) in &peers {
        let record = NodeRecord {
            peer: peer.clone(),
            ..NodeRecord::default()
        };
        let supports = version::NEWEST;
        commands.push(CatalogueCommand::AddNode {
            node,
            record,
            shards,
            supports,
        });
    }
    let placement = GroupPlacement {
        voters: peers.keys().copied().collect(),
        leader: None,
    };
    commands.push(CatalogueCommand::SetPlacement {
        expected: 0,
        replication: u8::try_from(peers.len()).unwrap_or(u8::MAX),
        groups: state.groups.keys().map(|group| (*group, placement.clone())).collect(),
    });
    for command in &commands {
        state.append(catalogue::codec::encode_command(command))?;
    }
    let is_placed = state
        .replicas
        .catalogue
        .read(|it, _, _| it.registry().placement().version > 0);
    let why = "peers: these nodes cannot all be voters. Restore on fewer nodes, and add the others later";
    is_placed
        .then_some(())
        .ok_or_else(|| BackupError::Invalid(why.to_owned()))
}

/// Checks that the files describe different nodes of one cluster.
fn check_one_cluster(configs: &[Config]) -> Result<(), BackupError> {
    let Some((first, others)) = configs.split_first() else {
        return Err(BackupError::Invalid(
            "name the nodes' configuration files (--config)".to_owned(),
        ));
    };
    let mut ids = vec![first.node_id];
    for other in others {
        if ids.contains(&other.node_id) {
            let why = format!("node_id: two files are for node {}", other.node_id);
            return Err(BackupError::Invalid(why));
        }
        ids.push(other.node_id);
        let settings = [
            ("cluster_id", first.cluster_id == other.cluster_id),
            ("peers", first.peer_map() == other.peer_map()),
            ("shards", first.shards == other.shards),
            ("lineage", first.lineage == other.lineage),
            ("secret", first.secret == other.secret),
        ];
        if let Some((setting, _)) = settings.iter().find(|(_, equal)| !equal) {
            return Err(BackupError::Invalid(format!(
                "{setting}: the files of nodes {} and {} differ, and must have the same value",
                first.node_id, other.node_id
            )));
        }
    }
    Ok(())
}

/// Checks that a node with this configuration can continue the state of this backup.
fn check_compatible(config: &Config, manifest: &Manifest) -> Result<(), BackupError> {
    let refused = |why: String| Err(BackupError::Invalid(why));
    if config.cluster_id == manifest.cluster_id || config.cluster_id == manifest.lineage {
        return refused(format!(
            "cluster_id: {} is the cluster that the backup was taken of. Choose a new id, or members of the old \
             cluster could join the new one",
            config.cluster_id
        ));
    }
    if config.role != Role::Core {
        return refused("role: a backup is restored on core nodes. Start shard nodes and fronts afterwards".to_owned());
    }
    if config.shards > manifest.shards {
        return refused(format!(
            "shards: the backup has {}, but the file of node {} has {}. Set the number of the backup",
            manifest.shards, config.node_id, config.shards
        ));
    }
    if config.origin_cluster_id() != manifest.lineage {
        return refused(format!(
            "lineage: set `lineage = \"{0}\"`, and the `secret` of that cluster, in the file of node {1}: payment keys \
             and tickets remain valid only under them",
            manifest.lineage, config.node_id
        ));
    }
    Ok(())
}

/// Checks that the state belongs to the secret. With another one, every sold ticket would be invalid.
fn check_secret(config: &Config, state: &ClusterState) -> Result<(), BackupError> {
    let why = "secret: the backup's data was signed and encrypted with another one. Set that of the old cluster";
    match secret_fingerprint::fits_state(config, &state.replicas) {
        Ok(true) => Ok(()),
        Ok(false) => Err(BackupError::Invalid(why.to_owned())),
        Err(error) => Err(BackupError::Invalid(error.to_string())),
    }
}

/// The audit log's entry about the command that created the cluster `new` from existing state.
pub(crate) fn audit_entry(new: Uuid, action: &str, about: String) -> AuditEntry {
    AuditEntry {
        id: new.as_u128(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: action.to_owned(),
        about,
    }
}

/// Appends the new cluster's first own entries: they close the shop, and record the origin cluster, `audit_entry` in
/// the audit log, the start of a new series of document numbers, and the rollback of each shard. Staff have to sign in
/// again. The changes depend only on the state and on the new cluster's id, so they are the same for every node.
pub(crate) fn set_origin_cluster(
    state: &mut ClusterState,
    files: &Files,
    lineage: Uuid,
    audit_entry: &AuditEntry,
) -> Result<(), BackupError> {
    raise(state, audit_entry)?;
    state.replicas.forget_staff_sessions();
    let held = AuditEntry {
        id: audit_entry.id ^ 1,
        action: HOLD_RETURNS_ACTION.to_owned(),
        about: "the shop is closed until it is resumed".to_owned(),
        ..audit_entry.clone()
    };
    let hold = CatalogueCommand::HoldReturns { are_held: true };
    state.append(catalogue::codec::encode_audited(Some(&held), &hold))?;
    let origin = CatalogueCommand::SetOriginCluster {
        origin_cluster_id: lineage.as_u128(),
    };
    state.append(catalogue::codec::encode_audited(Some(audit_entry), &origin))?;
    let hash = Sha256::digest(audit_entry.id.to_be_bytes());
    let mark = u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]);
    let cuts_s = last_seconds(state, files)?;
    let ledgers = state.replicas.ledgers.values();
    let code_series = ledgers
        .map(|it| it.read(|ledger, _, _| u32::from(ledger.code_series())))
        .collect();
    let restore = CatalogueCommand::RecordRestore(Restore {
        mark,
        cuts_s,
        code_series,
    });
    state.append(catalogue::codec::encode_audited(None, &restore))?;
    let rollback = proto::encode_command(&Command::RecordRollback { mark });
    for shard in state.replicas.ledgers.shards() {
        state.append_to(shard.0.into(), rollback.clone())?;
    }
    Ok(())
}

/// Raises every group to the version at which a shop can be closed, and a rollback turns unanswered refunds into debts.
/// The new cluster has no nodes yet that would need a lower version.
pub(crate) fn raise(state: &mut ClusterState, audit_entry: &AuditEntry) -> Result<(), BackupError> {
    let to = version::REFUND_FACTS;
    if state.replicas.catalogue.read(|it, _, _| it.version()) < to {
        let raised = AuditEntry {
            // Of two entries with the same id, only one is kept.
            id: !audit_entry.id,
            action: "cluster.version".to_owned(),
            about: format!("version {to}"),
            ..audit_entry.clone()
        };
        let raise = CatalogueCommand::RaiseVersion { to };
        state.append(catalogue::codec::encode_audited(Some(&raised), &raise))?;
    }
    let raise = proto::encode_command(&Command::SetVersion { version: to });
    for (shard, ledger) in state.replicas.ledgers.iter() {
        if ledger.read(|it, _, _| it.version()) < to {
            state.append_to(shard.0.into(), raise.clone())?;
        }
    }
    Ok(())
}

/// [`last_second`] of each shard, its archived events included.
fn last_seconds(state: &ClusterState, files: &Files) -> Result<Vec<u32>, BackupError> {
    let ledgers = state.replicas.ledgers.values();
    let read = ledgers.map(|ledger| ledger.read(|ledger, _, _| (last_second(ledger), ledger.now())));
    let (mut seconds, clocks): (Vec<u32>, Vec<_>) = read.unzip();
    // Other events have nothing that is later than a shard's clock, so their files are not read.
    let earliest = clocks.into_iter().min();
    let late: Vec<_> = state.replicas.catalogue.read(|catalogue, _, _| {
        let events = catalogue.archive().events();
        events
            .filter(|it| it.contents.last_posting_at > earliest)
            .cloned()
            .collect()
    });
    // A recovery goes on without the files that no survivor has.
    for archived in late.iter().filter(|it| files.contains(archive_key(it))) {
        let slices = files.read_archive(archived)?.slices;
        for (last_s, slice) in seconds.iter_mut().zip(&slices) {
            *last_s = last_document_s(slice, *last_s);
        }
    }
    Ok(seconds)
}

/// The second up to which a ledger has issued documents. After a reset of its clock, they can be later than the clock.
fn last_second(ledger: &Ledger) -> u32 {
    let now_s = u32::try_from(ledger.now().0 / 1_000).unwrap_or(u32::MAX);
    last_document_s(ledger, now_s)
}

/// The second of a ledger's newest document, but at least `min_s`.
fn last_document_s(ledger: &Ledger, min_s: u32) -> u32 {
    let invoices = ledger.orders().into_iter().filter_map(|order| order.invoice());
    invoices.fold(min_s, |last_s, invoice| {
        let documents = invoice.invoice_numbers().chain(invoice.correction_numbers());
        documents.fold(last_s, |last_s, issued| last_s.max(issued.at_s))
    })
}

impl ClusterState {
    /// Applies an encoded command as the next entry of the system group, at the time of the last one.
    pub(super) fn append(&mut self, command: Bytes) -> Result<(), BackupError> {
        self.append_to(SYSTEM_GROUP, command)
    }

    /// As [`Self::append`], for any group.
    fn append_to(&mut self, group: u32, command: Bytes) -> Result<(), BackupError> {
        let replica = self.group(group);
        let last = replica
            .last()
            .ok_or_else(|| BackupError::Inconsistent(format!("group {group} is empty")))?;
        let stamp = Stamp {
            at_ms: replica.stamped_ms(),
            draw: [0; 32],
        };
        let at = LogPosition {
            term: last.term,
            index: last.index + 1,
        };
        let applied = self.apply(group, &LogEntry::with_command(at, stamp, command));
        applied.map_err(|error| BackupError::Inconsistent(error.to_string()))
    }
}

/// Writes the data directory of one node, with a replica of every group.
pub async fn write_data_dir(config: &Config, contents: &Contents<'_>) -> Result<(), BackupError> {
    let staging = stage_data_dir(config, contents).await?;
    let catalogue = &contents.state.replicas.catalogue;
    let accounts = catalogue.read(|it, _, _| it.payment_accounts().clone());
    server::payment_accounts::remember_restored(config, &accounts, &staging).map_err(BackupError::file(&staging))?;
    data_dir::install_staged(&config.data_dir)
}

/// Writes the node's files into the staging folder of its data directory, and returns that folder.
pub(crate) async fn stage_data_dir(config: &Config, contents: &Contents<'_>) -> Result<PathBuf, BackupError> {
    let Contents {
        state,
        files,
        origin,
        lagging_shards,
    } = contents;
    let groups = state.groups.iter().map(|(&group, replica)| {
        let last = replica.last();
        last.map(|last| RestoredGroup {
            group,
            last,
            parts: replica.machine().save(),
            feed_end: replica.machine().feed_end(),
            facts: state.restored_facts(group),
            is_lost: lagging_shards.contains(&group),
        })
        .ok_or_else(|| BackupError::Inconsistent(format!("group {group} is empty")))
    });
    let groups = groups.collect::<Result<Vec<_>, _>>()?;
    let staging = data_dir::begin_staging(&config.data_dir)?;
    let platform = Platform::os(&staging).map_err(BackupError::file(&staging))?;
    let peers: BTreeMap<u64, String> = config.peer_map();
    let cluster = config.cluster_id.as_u128();
    let written = async {
        origin.write(&*platform.disk).await?;
        write_restored_directory(platform, cluster, config.node_id, &peers, groups).await
    };
    written.await.map_err(|source| BackupError::WriteDataDir {
        path: staging.clone(),
        source,
    })?;
    let stamped_ms = state.groups.values().map(|it| it.stamped_ms()).max();
    secret_fingerprint::write(config, &staging)
        .and_then(|()| clock_watch::remember_restored(&staging, stamped_ms.unwrap_or_default()))
        .map_err(BackupError::file(&staging))?;
    files.copy_to(&staging, &server::blobs::referenced(&state.replicas))?;
    Ok(staging)
}
