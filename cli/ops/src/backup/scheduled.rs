//! One run of the backup schedule: prunes, and takes, stores and verifies a backup if one is due (ADR 0109).
//!
//! The store is the schedule's only state. Nodes need no lock: their backups have different names, and two backups can
//! continue the same one. A backup is completed only after it was read back and replayed, so every complete one is
//! verified.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use server::config::BackupSettings;
use uuid::Uuid;

use super::chain::{Backup, Chain};
use super::create::{Created, create};
use super::location::Location;
use super::manifest::HASH_FILE;
use super::repository::{erased_file, first_complete, grants_file};
use super::scheduled_name::{BackupId, ScheduledName};
use super::space::Disks;
use super::stored_chain::StoredChain;
use super::transfer::{Transfer, is_state, temporary_dir};
use super::{BackupError, ErasedPeople, Grants, kept_chain, prune};

const DAY_S: i64 = 86_400;
/// A backup that is dated further ahead was taken with a wrong clock. It must not suspend the schedule.
const CLOCK_LEAD_S_MAX: i64 = 60;
/// Bounds the files that a backup or a restore reads, whatever the settings are.
const CHAIN_LENGTH_MAX: usize = 500;
/// Longest time for which a chain in a bucket is continued from its local copy, without reading it. Providers bill each
/// read.
const UNREAD_S_MAX: u32 = 3_600;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Job {
    pub settings: BackupSettings,
    pub cluster: Uuid,
    pub lineage: Uuid,
    /// Id of the first record of the audit log, while the log has it. It differs in a cluster that was formed again
    /// under its id.
    pub founding: Option<Uuid>,
    pub node: u64,
    /// `host:port` at which the node serves the routes of a backup.
    pub source: String,
    /// Seconds since the Unix epoch.
    pub now_s: i64,
    /// The age of the newest backup from which this node takes another one.
    pub due_after_s: i64,
    /// The node is stopping. A backup is taken however recent the newest one is.
    pub is_last: bool,
    /// No backup expires: by a wrong clock, all but the newest have.
    pub is_clock_doubtful: bool,
    /// The setting `health.keep_free_mib`, in bytes.
    pub keep_free_bytes: u64,
    /// `None`: the store may share the disk of the data.
    pub data_dir: Option<PathBuf>,
    /// Start of the newest backup that this node has seen in the store.
    pub known_s: Option<i64>,
    /// Since when this node has used the store for this cluster. Backups of the lineage that had ended by then expire
    /// too.
    pub used_since_s: Option<i64>,
    /// The shop's own directory for backups, in which they expire after a move.
    pub former_dir: Option<PathBuf>,
    /// Where the state of a chain in a bucket is kept between runs. It has to be on the disk of the temporary
    /// directory.
    pub kept_dir: Option<PathBuf>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Report {
    /// Start of the newest verified backup in the store, in seconds since the Unix epoch.
    pub newest_s: Option<i64>,
    /// Name of the backup that this run has taken.
    pub taken: Option<String>,
    /// The reason why it is a full one ahead of the schedule.
    pub full_because: Option<String>,
    /// The shards of which it has only a copy, because they have no majority.
    #[serde(default)]
    pub lost_shards: Vec<u32>,
    /// What is wrong with the chain that was the newest. A backup that this run has taken replaces it.
    pub damage: Option<String>,
    /// Number of backups that were deleted before they had expired, because their disk is short.
    pub given_up: usize,
    /// Whether the disk of the store is short even after pruning; `None` if the run has not got that far.
    pub is_short: Option<bool>,
    /// The store had neither the backup of [`Job::known_s`] nor a later one.
    pub has_vanished: bool,
    pub warning: Option<String>,
}

impl Report {
    pub fn failed(reason: impl std::fmt::Display) -> Self {
        Self {
            warning: Some(format!("the scheduled backup failed: {reason}")),
            ..Self::default()
        }
    }
}

pub async fn run(job: &Job) -> Report {
    run_watched(job, |_, _| ()).await
}

/// Calls `before_writing` when pruning is done and a backup begins, with its disks and the report so far.
pub async fn run_watched(job: &Job, before_writing: impl FnOnce(Disks, &Report)) -> Report {
    let mut report = Report::default();
    if let Err(error) = try_run(job, &mut report, before_writing).await {
        report.warning = Report::failed(error).warning;
    }
    report
}

/// The store and the key that the settings name. Does not contact the store.
pub fn open(settings: &BackupSettings) -> Result<(Location, Transfer), BackupError> {
    let root = Location::of(settings);
    let transfer = Transfer::new(settings.key_file.as_deref());
    let transfer = transfer.map_err(|why| format!("backup.key_file: {why}"));
    Ok((
        root.map_err(BackupError::Invalid)?,
        transfer.map_err(BackupError::Invalid)?,
    ))
}

/// Whether the store has a scheduled backup of this cluster, complete or not.
pub async fn has_backups(settings: &BackupSettings, cluster: Uuid) -> Result<bool, BackupError> {
    let folders = open(settings)?.0.list().await?.folders;
    let mut names = folders.iter().filter_map(|name| ScheduledName::parse(name));
    Ok(names.any(|name| name.cluster == cluster))
}

/// Start of the cluster's newest verified backup in the store, in seconds since the Unix epoch. Only reads the store.
pub async fn newest_s(settings: &BackupSettings, cluster: Uuid, now_s: i64) -> Result<Option<i64>, BackupError> {
    let root = open(settings)?.0;
    let names = newest_first(&root.list().await?.folders, cluster, now_s);
    let newest = first_complete(&root, &names).await?;
    Ok(newest.map(|name| name.id.at.as_second()))
}

/// Reads every file of the cluster's newest chain, and returns the number of its backups; `None` if the store has none.
pub async fn check_newest(settings: &BackupSettings, cluster: Uuid, now_s: i64) -> Result<Option<usize>, BackupError> {
    let (root, transfer) = open(settings)?;
    let names = newest_first(&root.list().await?.folders, cluster, now_s);
    let Some(newest) = first_complete(&root, &names).await? else {
        return Ok(None);
    };
    let chain = StoredChain::open(&root, &newest.to_string(), &transfer).await?;
    chain.read_all().await?;
    Ok(Some(chain.length()))
}

/// Start of the cluster's first backup in the store that is dated in the future.
pub async fn first_in_future(root: &Location, cluster: Uuid, now_s: i64) -> Result<Option<Timestamp>, BackupError> {
    let folders = root.list().await?.folders;
    let names = folders.iter().filter_map(|name| ScheduledName::parse(name));
    let starts = names.filter_map(|name| (name.cluster == cluster).then_some(name.id.at));
    Ok(starts.filter(|at| at.as_second() > now_s + CLOCK_LEAD_S_MAX).min())
}

fn newest_first(folders: &[String], cluster: Uuid, now_s: i64) -> Vec<ScheduledName> {
    let names = folders.iter().filter_map(|name| ScheduledName::parse(name));
    let mut names: Vec<_> = names.collect();
    names.retain(|name| name.cluster == cluster && name.id.at.as_second() <= now_s + CLOCK_LEAD_S_MAX);
    names.sort_by_key(|name| std::cmp::Reverse(name.id));
    names
}

async fn try_run(
    job: &Job,
    report: &mut Report,
    before_writing: impl FnOnce(Disks, &Report),
) -> Result<(), BackupError> {
    let (root, transfer) = open(&job.settings)?;
    let listing = root.list().await?;
    claim(job, &root, &listing.files, &transfer).await?;
    if let Some(known_s) = job.known_s {
        // Also those that are dated ahead, because the clock may have been set back.
        let mut known = newest_first(&listing.folders, job.cluster, Timestamp::MAX.as_second());
        known.retain(|name| name.id.at.as_second() >= known_s);
        report.has_vanished = first_complete(&root, &known).await?.is_none();
    }
    let names = newest_first(&listing.folders, job.cluster, job.now_s);
    let newest = first_complete(&root, &names).await?;
    report.newest_s = newest.map(|name| name.id.at.as_second());
    let is_recent = |at_s: i64| job.now_s < at_s + job.due_after_s;
    let is_due = job.is_last || !report.newest_s.is_some_and(is_recent);

    let disks = Disks::new(&root, job.data_dir.clone(), job.keep_free_bytes);
    let run = Run { job, root, transfer };
    let mut chain = names.clone();
    chain.retain(|name| newest.is_some_and(|newest| name.chain == newest.chain));
    let backup_bytes = run.store().bytes_on_disk(&chain).await?;
    let is_short = |surplus_bytes| disks.is_store_short(backup_bytes, surplus_bytes);
    let undeleted = |error: BackupError| Some(format!("old backups cannot be deleted: {error}"));
    // Before the backup, so that a full store recovers. A stopping node has no time for expired backups.
    if is_short(u64::MAX)? || (is_due && !job.is_last) {
        if !job.is_last
            && let Err(error) = run.expire_former(&names).await
        {
            report.warning = undeleted(error);
        }
        match run.clean_up(&names, newest, is_short).await {
            Ok(given_up) => report.given_up = given_up,
            Err(error) => report.warning = undeleted(error),
        }
    }
    report.is_short = Some(is_short(u64::MAX)?);
    if !is_due {
        return Ok(());
    }
    if let Some(kept) = job.kept_dir.as_ref().filter(|_| disks.check().is_err()) {
        kept_chain::discard(kept).map_err(BackupError::file(kept))?;
    }
    disks.check()?;
    before_writing(disks, report);

    let previous = newest.filter(|newest| {
        let age_s = job.now_s - newest.chain.at.as_second();
        // An incremental backup is quicker.
        job.is_last || (age_s < i64::from(job.settings.full_every_s) && chain.len() < CHAIN_LENGTH_MAX)
    });
    let at_s = match names.first().map(|name| name.id.at.as_second()) {
        // The last backup has to sort after all others, even one of the same second. It waits, so that it is not dated
        // ahead.
        Some(latest_s) if job.is_last && latest_s >= job.now_s => {
            tokio::time::sleep(Duration::from_secs(1)).await;
            latest_s + 1
        }
        _ => job.now_s,
    };
    let (name, created) = run.take(at_s, previous, chain.len(), &mut report.damage).await?;
    report.newest_s = Some(at_s);
    report.taken = Some(name.to_string());
    report.full_because = created.full_because;
    report.lost_shards = created.manifest.lost_shards.into_iter().collect();
    Ok(())
}

/// Ties the cluster's id in this store to one history. The backups of another one would displace the stored ones.
///
/// Persisted: the name of the empty file `founded_CLUSTER_FOUNDING`.
async fn claim(job: &Job, root: &Location, files: &[String], transfer: &Transfer) -> Result<(), BackupError> {
    let prefix = format!("founded_{}_", job.cluster);
    let own = format!("{prefix}{}", job.founding.unwrap_or_default());
    match files.iter().find(|name| name.starts_with(&prefix)) {
        Some(name) if *name == own || job.founding.is_none() => Ok(()),
        Some(_) => Err(BackupError::Invalid(format!(
            "{root} has the backups of an earlier cluster with this id. Stop this cluster and run \
             `usher backup restore`, or choose another backup.to"
        ))),
        None => {
            let staging = temporary_dir()?;
            let path = staging.path().join(&own);
            fs::write(&path, "").map_err(BackupError::file(&path))?;
            transfer.put(staging.path(), &own, root).await
        }
    }
}

pub(super) struct Run<'a> {
    pub(super) job: &'a Job,
    pub(super) root: Location,
    pub(super) transfer: Transfer,
}

impl Run<'_> {
    fn location(&self, name: ScheduledName) -> Location {
        self.root.join(&name.to_string())
    }

    fn store(&self) -> prune::Store<'_> {
        prune::Store {
            root: &self.root,
            transfer: &self.transfer,
        }
    }

    /// The earliest time that has to stay restorable; `None` if nothing expires.
    fn horizon_s(&self) -> Option<i64> {
        let keep_s = i64::from(self.job.settings.keep_days) * DAY_S;
        (keep_s > 0 && !self.job.is_clock_doubtful).then_some(self.job.now_s - keep_s)
    }

    /// Deletes the backups that a restore or a move has left behind, once those in `names` cover the retention period.
    ///
    /// A cluster that went on beside this one keeps its backups: it may be the real shop. The lists of erased people
    /// stay too.
    pub(super) async fn expire_former(&self, names: &[ScheduledName]) -> Result<(), BackupError> {
        let (job, store) = (self.job, self.store());
        let former_dir = job.former_dir.clone().map(Location::Dir);
        for place in [self.root.clone()].into_iter().chain(former_dir) {
            let listing = place.list().await?;
            let found = listing.folders.iter().filter_map(|name| ScheduledName::parse(name));
            let clusters: BTreeSet<_> = found.map(|name| name.cluster).collect();
            for cluster in clusters {
                let former = newest_first(&listing.folders, cluster, Timestamp::MAX.as_second());
                let has_ended = |name: &ScheduledName| Some(name.id.at.as_second()) <= job.used_since_s;
                if listing.has_file(&erased_file(job.lineage, cluster)) && former.iter().all(has_ended) {
                    store.expire_former(names, self.horizon_s(), &place, &former).await?;
                }
            }
        }
        Ok(())
    }

    /// Deletes this node's failed attempts since the newest backup, and prunes. Other nodes may still be writing
    /// theirs.
    ///
    /// Returns [`Report::given_up`].
    pub(super) async fn clean_up(
        &self,
        names: &[ScheduledName],
        newest: Option<ScheduledName>,
        is_short: impl Fn(u64) -> Result<bool, BackupError>,
    ) -> Result<usize, BackupError> {
        let job = self.job;
        if job.settings.keep_days == 0 {
            return Ok(0);
        }
        let incomplete = names.iter().take_while(|name| Some(**name) != newest);
        for name in incomplete.filter(|name| name.id.node == job.node) {
            prune::delete(&self.location(*name)).await?;
        }
        self.store().prune(names, self.horizon_s(), is_short).await
    }

    /// One in this many backups reads the stored chain, and the others continue its local copy.
    fn stride(&self) -> usize {
        match (&self.root, &self.job.kept_dir) {
            (Location::Bucket(_), Some(_)) => (UNREAD_S_MAX / self.job.settings.every_s.max(1)).max(1) as usize,
            _ => 1,
        }
    }

    /// Moves the local copy of the chain to `into` if this backup continues it, and deletes it otherwise.
    async fn take_kept(&self, previous: Option<ScheduledName>, length: usize, into: &Path) -> Result<(), BackupError> {
        let Some(kept) = &self.job.kept_dir else {
            return Ok(());
        };
        let reads_store = self.job.is_last || length.is_multiple_of(self.stride());
        if let Some(previous) = previous.filter(|_| !reads_store) {
            let (copy, stored) = (kept.join(previous.to_string()), self.location(previous));
            if kept_chain::is_usable(&copy, length, &stored, &self.transfer).await {
                return fs::rename(kept, into).map_err(BackupError::file(kept));
            }
        }
        kept_chain::discard(kept).map_err(BackupError::file(kept))
    }

    /// `length` is the number of backups that the store has of the chain of `previous`. Sets `damage` even if it fails
    /// afterwards.
    async fn take(
        &self,
        at_s: i64,
        previous: Option<ScheduledName>,
        length: usize,
        damage: &mut Option<String>,
    ) -> Result<(ScheduledName, Created), BackupError> {
        let Self { job, root, transfer } = self;
        let staging = temporary_dir()?;
        let staging = staging.path();
        // First, because it is small: a store that refuses writes then costs no replay.
        let erased = erased_file(job.lineage, job.cluster);
        ErasedPeople::fetch(&job.source).await?.write(&staging.join(&erased))?;
        transfer.replace(staging, &erased, root).await?;

        let chain = staging.join("chain");
        self.take_kept(previous, length, &chain).await?;
        fs::create_dir_all(&chain).map_err(BackupError::file(&chain))?;
        let dir = chain.join("new");
        let created = self.create(&chain, &dir, previous, damage).await?;
        let at = Timestamp::from_second(at_s);
        let at = at.map_err(|error| BackupError::Invalid(error.to_string()))?;
        let id = BackupId { at, node: job.node };
        let continued = previous.filter(|_| created.manifest.previous.is_some());
        let name = ScheduledName {
            cluster: job.cluster,
            id,
            chain: continued.map_or(id, |previous| previous.chain),
        };

        let to = self.location(name);
        let files = transfer.upload_incomplete(&dir, &to).await?;
        for path in files.iter().map(|file| dir.join(file)) {
            fs::remove_file(&path).map_err(BackupError::file(&path))?;
        }
        transfer.get_all(&to, &files, &dir).await?;
        Backup::open(&dir)?;
        let grants = grants_file(job.lineage, job.cluster);
        Grants::of(&Chain::open_state(&dir)?.load()?).write(&staging.join(&grants))?;
        transfer.replace(staging, &grants, root).await?;
        transfer.put(&dir, HASH_FILE, &to).await?;
        if let Some(kept) = job.kept_dir.as_ref().filter(|_| self.stride() > 1 && !job.is_last)
            && let Err(error) = kept_chain::keep(&dir, &name.to_string(), &created.manifest, kept)
        {
            tracing::warn!(%error, "cannot keep a copy of the backup, so the next one downloads it");
        }
        Ok((name, created))
    }

    /// Continues the chain as it is in `staging`, or else as it is stored. A chain that is damaged, or that this key or
    /// release cannot read, is followed by a full backup.
    async fn create(
        &self,
        staging: &Path,
        dir: &Path,
        previous: Option<ScheduledName>,
        damage: &mut Option<String>,
    ) -> Result<Created, BackupError> {
        let Self { job, root, transfer } = self;
        let source = std::slice::from_ref(&job.source);
        let Some(previous) = previous else {
            return create(dir, source, None).await;
        };
        let incremental = async {
            let copy = staging.join(previous.to_string());
            if copy.exists() {
                return create(dir, source, Some(&copy)).await;
            }
            let chain = StoredChain::open(root, &previous.to_string(), transfer).await?;
            if !job.is_last {
                let length = job.settings.full_every_s / job.settings.every_s.max(1);
                let length = u64::from(length).min(CHAIN_LENGTH_MAX as u64);
                chain.read_share(length.saturating_sub(1), self.stride()).await?;
            }
            let previous = self.location(previous);
            let since = transfer.download_chain(&previous, staging, is_state).await?;
            create(dir, source, Some(&since)).await
        };
        let error = match incremental.await {
            Ok(created) => return Ok(created),
            Err(error) => error,
        };
        *damage = error.is_damage().then(|| error.to_string());
        Ok(Created {
            full_because: Some(format!("the previous backup cannot be continued: {error}")),
            ..create(dir, source, None).await?
        })
    }
}
