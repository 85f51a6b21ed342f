//! A directory or prefix with many backups, scheduled or manual: their list, the choice of one, and the saved lists of
//! erased people and of grants.

use std::collections::BTreeMap;

use futures::{StreamExt, stream};
use jiff::Timestamp;
use uuid::Uuid;

use super::location::Location;
use super::manifest::{FILE, HASH_FILE, Manifest};
use super::scheduled_name::ScheduledName;
use super::transfer::{REQUESTS_IN_FLIGHT_MAX, Transfer, temporary_dir};
use super::{BackupError, ErasedPeople, Grants};

/// A folder of volumes that only root can read.
const LOST_AND_FOUND: &str = "lost+found";
/// Bounds the manifests that are read to find the newest backup, apart from those that are dated in the future.
const COMPARED_MAX: usize = 200;

/// Criteria for a backup. Without any, the newest one is chosen.
#[derive(Clone, Copy, Debug, Default)]
pub struct Selection {
    /// The first backup that contains this time.
    pub time: Option<Timestamp>,
    /// Required if there are backups of several clusters: the newest backup could be that of a test copy.
    pub cluster: Option<Uuid>,
}

pub enum Listed {
    Complete(Box<Manifest>),
    /// A scheduled backup that is being written or was interrupted. The cluster deletes it.
    Unfinished,
    Unusable(BackupError),
}

pub(super) async fn is_complete(backup: &Location) -> Result<bool, BackupError> {
    Ok(backup.list().await?.has_file(HASH_FILE))
}

pub(super) async fn first_complete(
    root: &Location,
    names: &[ScheduledName],
) -> Result<Option<ScheduledName>, BackupError> {
    for name in names {
        if is_complete(&root.join(&name.to_string())).await? {
            return Ok(Some(*name));
        }
    }
    Ok(None)
}

/// Persisted: the name of a cluster's newest list of erased people, beside its backups.
pub(super) fn erased_file(lineage: Uuid, cluster: Uuid) -> String {
    format!("erased_{lineage}_{cluster}.json")
}

/// Persisted: the name of a cluster's newest [`Grants`], beside its backups.
pub(super) fn grants_file(lineage: Uuid, cluster: Uuid) -> String {
    format!("grants_{lineage}_{cluster}.json")
}

/// Every folder of a repository, by name.
pub async fn list(root: &Location, transfer: &Transfer) -> Result<Vec<(Location, Listed)>, BackupError> {
    if let Location::Dir(dir) = root {
        std::fs::metadata(dir).map_err(BackupError::file(dir))?;
    }
    let read = |name: String| async move {
        let backup = root.join(&name);
        let listed = match transfer.manifest(&backup).await {
            Ok(manifest) => Listed::Complete(Box::new(manifest)),
            Err(BackupError::NoManifest(_)) if ScheduledName::parse(&name).is_some() => Listed::Unfinished,
            Err(error) => Listed::Unusable(error),
        };
        (backup, listed)
    };
    let folders = root.list().await?.folders.into_iter();
    Ok(stream::iter(folders.filter(|name| name != LOST_AND_FOUND))
        .map(read)
        .buffered(REQUESTS_IN_FLIGHT_MAX)
        .collect()
        .await)
}

/// Chooses a complete backup in the repository `from`. If `from` is no repository, it is returned itself.
pub async fn select(from: &Location, transfer: &Transfer, selection: Selection) -> Result<Location, BackupError> {
    let listing = from.list().await?;
    if listing.has_file(FILE) || listing.folders.is_empty() {
        return Ok(from.clone());
    }
    // Each with its start time, and its number of log entries, which orders manual backups of the same second.
    let mut clusters: BTreeMap<Uuid, Vec<(Timestamp, u64, &String)>> = BTreeMap::new();
    for name in listing.folders.iter().filter(|name| *name != LOST_AND_FOUND) {
        let (cluster, at, entries) = match ScheduledName::parse(name) {
            Some(name) => (name.cluster, name.id.at, 0),
            None => match manifest_for_order(&from.join(name), transfer).await {
                Ok(manifest) => {
                    let entries = manifest.groups.iter().map(|group| group.index).sum();
                    (manifest.cluster_id, manifest.started_at()?, entries)
                }
                Err(BackupError::NoManifest(_)) => continue,
                // It may be the newest one, so choosing another could lose sales unnoticed.
                Err(error @ BackupError::Key { .. }) => return Err(error),
                Err(error) => {
                    return Err(BackupError::Invalid(format!(
                        "{error}. To skip that backup, move it out of {from}"
                    )));
                }
            },
        };
        clusters.entry(cluster).or_default().push((at, entries, name));
    }
    let found = clusters
        .iter()
        .filter_map(|(cluster, backups)| Some(format!("{cluster} (until {})", backups.iter().max()?.0)));
    let found = found.collect::<Vec<_>>().join(", ");
    let backups = match selection.cluster {
        _ if clusters.is_empty() => return Err(BackupError::NoManifest(from.to_path())),
        Some(cluster) => clusters.remove(&cluster),
        None if clusters.len() == 1 => clusters.into_values().next(),
        None => None,
    };
    let mut backups = backups.ok_or_else(|| {
        BackupError::Invalid(format!(
            "{from} has backups of these clusters: {found}. Choose one with --cluster"
        ))
    })?;
    backups.sort();
    let now = Timestamp::now();
    let in_future = backups.iter().filter(|(at, ..)| *at > now).count();
    let names = Vec::from_iter(backups.iter().rev().map(|(.., name)| name.as_str()));
    let compared_max = in_future + COMPARED_MAX;
    let Some(time) = selection.time else {
        return newest(from, transfer, names, compared_max).await;
    };
    // If none contains the time, the newest is chosen, and the restore names its end.
    let too_early = backups.partition_point(|(at, ..)| *at < time);
    let (earlier, later) = backups.split_at(too_early);
    for (at, _, name) in later.iter().chain(earlier.iter().rev()) {
        if is_complete(&from.join(name)).await? {
            // A backup that is dated in the future lacks everything that followed the correction of the clock.
            if *at > now {
                let latest = newest(from, transfer, names.clone(), compared_max).await?;
                let (_, latest_name) = latest.split()?;
                if names[in_future..].contains(&latest_name.as_str()) {
                    return Ok(latest);
                }
            }
            return Ok(from.join(name));
        }
    }
    Err(BackupError::NoManifest(from.to_path()))
}

/// The manifest of a manual backup, also of a plain one among encrypted ones. Anyone could have written that, so it
/// only orders the backup, which `transfer` still refuses if it is chosen.
async fn manifest_for_order(backup: &Location, transfer: &Transfer) -> Result<Manifest, BackupError> {
    match transfer.manifest(backup).await {
        Err(error @ BackupError::Key { .. }) => {
            let plain = Transfer::default();
            plain.manifest(backup).await.map_err(|_| error)
        }
        read => read,
    }
}

/// The complete backup with the latest date, unless that date is in the future and one of the next `compared_max` has a
/// later state: a clock that was ahead leaves old backups with late dates. `names` are those of one cluster, with the
/// latest date first.
async fn newest(
    root: &Location,
    transfer: &Transfer,
    names: Vec<&str>,
    compared_max: usize,
) -> Result<Location, BackupError> {
    let mut names = names.into_iter();
    let mut chosen = loop {
        let name = names.next();
        let name = name.ok_or_else(|| BackupError::NoManifest(root.to_path()))?;
        if is_complete(&root.join(name)).await? {
            break name;
        }
    };
    let mut state = transfer.manifest(&root.join(chosen)).await?;
    let others: Vec<_> = names.take(compared_max).map(str::to_owned).collect();
    let read = |name: String| async move { transfer.manifest(&root.join(&name)).await };
    let mut manifests = stream::iter(others.clone()).map(read).buffered(REQUESTS_IN_FLIGHT_MAX);
    let mut others = others.iter();
    while let (Some(name), Some(manifest)) = (others.next(), manifests.next().await) {
        match manifest {
            Ok(manifest) if manifest.is_ahead_of(&state) => {
                // Only a date in the future is known to be wrong. Otherwise the two may be of clusters that have had
                // the same id.
                let is_misdated = ScheduledName::parse(chosen).is_some_and(|it| it.id.at > Timestamp::now());
                if !is_misdated || ScheduledName::parse(name).is_none() {
                    return Err(BackupError::Invalid(format!(
                        "{root}: {chosen} has the later date, but {name} has the longer logs, so a clock may have been wrong, \
                         or two clusters have had this id. Name one of them, or move the other one away (docs/operators/clocks.md)"
                    )));
                }
                (chosen, state) = (name.as_str(), manifest);
            }
            Err(error @ BackupError::Cluster(_)) => return Err(error),
            // An earlier backup that is incomplete, damaged or under a former key must not prevent a restore.
            Ok(_) | Err(_) => {}
        }
    }
    Ok(root.join(chosen))
}

/// The people to erase from a backup: those of `given` and of the lists beside it, including those whom clusters that
/// were restored from it have erased. `None` if `given` is missing and its cluster has saved no list since.
pub async fn erasures(
    backup: &Location,
    manifest: &Manifest,
    transfer: &Transfer,
    new_cluster: Uuid,
    given: Option<ErasedPeople>,
) -> Result<Option<ErasedPeople>, BackupError> {
    let (root, name) = backup.split()?;
    let mut lists = list_files(&root, manifest.lineage, erased_file).await?;
    // All nodes of the new cluster must get the same state, even if some of them run already.
    lists.retain(|name| *name != erased_file(manifest.lineage, new_cluster));
    // Each scheduled backup renews the list.
    let (folders, started_at) = (root.list().await?.folders, manifest.started_at()?);
    let mut scheduled = folders.iter().filter_map(|folder| ScheduledName::parse(folder));
    let is_renewed = ScheduledName::parse(&name).is_some()
        || scheduled.any(|it| it.cluster == manifest.cluster_id && it.id.at >= started_at);
    let is_current = is_renewed && lists.contains(&erased_file(manifest.lineage, manifest.cluster_id));
    if !is_current && given.is_none() {
        return Ok(None);
    }
    let mut lists = read_lists(&root, &lists, transfer, ErasedPeople::read).await?;
    lists.extend(given);
    Ok(Some(ErasedPeople::union(lists)))
}

/// Checks that a restore could read the lists of erased people of all clusters of this lineage.
pub async fn check_erasures(root: &Location, lineage: Uuid, transfer: &Transfer) -> Result<(), BackupError> {
    let lists = list_files(root, lineage, erased_file).await?;
    read_lists(root, &lists, transfer, ErasedPeople::read).await.map(drop)
}

/// The lists of grants beside a backup, including those of clusters that were restored from it.
pub async fn saved_grants(
    backup: &Location,
    manifest: &Manifest,
    transfer: &Transfer,
    new_cluster: Uuid,
) -> Result<Vec<Grants>, BackupError> {
    let (root, _) = backup.split()?;
    let mut lists = list_files(&root, manifest.lineage, grants_file).await?;
    lists.retain(|name| *name != grants_file(manifest.lineage, new_cluster));
    read_lists(&root, &lists, transfer, Grants::read).await
}

/// The names of one kind of list, for all clusters of a lineage.
async fn list_files(
    root: &Location,
    lineage: Uuid,
    file: fn(Uuid, Uuid) -> String,
) -> Result<Vec<String>, BackupError> {
    let mut names = root.list().await?.files;
    names.retain(|name| {
        let cluster = name.rsplit(['_', '.']).nth(1);
        let cluster = cluster.and_then(|id| id.parse().ok());
        cluster.is_some_and(|cluster| *name == file(lineage, cluster))
    });
    Ok(names)
}

/// No list is skipped: even that of a cluster without backups may have entries that the others lack.
pub(super) async fn read_lists<T>(
    root: &Location,
    lists: &[String],
    transfer: &Transfer,
    read: fn(&std::path::Path) -> Result<T, BackupError>,
) -> Result<Vec<T>, BackupError> {
    let dir = temporary_dir()?;
    let fetched = transfer.get_all(root, lists, dir.path()).await;
    fetched.map_err(|error| match error {
        BackupError::Key { .. } => BackupError::Invalid(format!(
            "{error}. If the last id in its name is that of a former cluster, which has erased no person and withdrawn no access since it was \
             replaced by a restore, you can move the file out of {root} instead"
        )),
        error => error,
    })?;
    let paths = lists.iter().map(|name| dir.path().join(name));
    paths.map(|path| read(&path)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backup::manifest::log_file;

    fn write(root: &std::path::Path, name: &str, created_at: &str, term: u64, index: u64) {
        let groups = [0, 1].map(|group| {
            serde_json::json!({
                "group": group, "index": index, "term": term, "digest": "", "log_from": 0,
                "log": {"file": log_file(group), "bytes": 0, "sha256": ""},
            })
        });
        let manifest = serde_json::json!({
            "format": 1, "created_at": created_at, "cluster_id": Uuid::max(), "lineage": Uuid::max(),
            "release": "", "shards": 1, "groups": groups,
        });
        let manifest: Manifest = serde_json::from_value(manifest).expect("a manifest");
        std::fs::create_dir(root.join(name)).expect("a new directory");
        manifest.write(&root.join(name)).expect("written");
    }

    #[tokio::test]
    async fn a_plain_backup_among_encrypted_ones_is_refused_only_if_it_is_the_newest() {
        let [store, own] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
        let (root, key) = (Location::Dir(store.path().to_owned()), own.path().join("key"));
        std::fs::write(&key, "ab".repeat(32)).expect("written");
        let transfer = Transfer::new(Some(key.as_path())).expect("a key");
        write(own.path(), "sealed", "2002-01-01T00:00:00Z", 1, 20);
        let (plain, sealed) = (own.path().join("sealed"), root.join("sealed"));
        for group in [0, 1] {
            std::fs::write(plain.join(log_file(group)), "").expect("written");
        }
        transfer.upload_incomplete(&plain, &sealed).await.expect("stored");
        transfer.put(&plain, HASH_FILE, &sealed).await.expect("stored");

        write(store.path(), "earlier", "2001-01-01T00:00:00Z", 1, 10);
        let chosen = select(&root, &transfer, Selection::default()).await;
        assert_eq!(chosen.expect("a backup").to_path(), sealed.to_path());
        write(store.path(), "later", "2003-01-01T00:00:00Z", 1, 30);
        let refused = select(&root, &transfer, Selection::default()).await;
        assert!(matches!(refused, Err(BackupError::Key { .. })));
    }

    #[tokio::test]
    async fn the_newest_backup_is_chosen_by_its_logs_if_a_clock_was_ahead() {
        let dir = tempfile::tempdir().expect("a directory");
        let root = Location::Dir(dir.path().to_owned());
        let transfer = Transfer::new(None).expect("no key");
        let name = |year: u32| format!("{}_{year}0101T000000Z-n1_full", Uuid::max());
        // Year, term and index of each new backup, and the year of the newest state.
        for (year, term, index, newest) in [
            (2001, 1, 10, 2001),
            // The clock is ahead.
            (2999, 2, 20, 2999),
            (2998, 2, 30, 2998),
            // The clock is right again.
            (2002, 3, 40, 2002),
            // A recovery has shortened the logs.
            (2003, 4, 35, 2003),
        ] {
            let created_at = format!("{year}-01-01T00:00:00Z");
            write(dir.path(), &name(year), &created_at, term, index);
            let chosen = select(&root, &transfer, Selection::default()).await;
            let expected = dir.path().join(name(newest));
            assert_eq!(chosen.expect("a backup").to_path(), expected);
        }
        // A time after the newest state must not lead to an older one with a later date.
        let selection = Selection {
            time: Some("2003-06-01T00:00:00Z".parse().expect("a time")),
            cluster: None,
        };
        let chosen = select(&root, &transfer, selection).await.expect("a backup");
        assert_eq!(chosen.to_path(), dir.path().join(name(2003)));
        // Either may be of a second cluster with this id.
        for (name, year) in [(name(2004), 2004), ("manual".to_owned(), 3000)] {
            let created_at = format!("{year}-01-01T00:00:00Z");
            write(dir.path(), &name, &created_at, 2, 35);
            let refused = select(&root, &transfer, Selection::default()).await;
            let refused = refused.expect_err("a conflict").to_string();
            assert!(refused.contains(&format!("{name} has the later date")), "{refused}");
        }
    }
}
