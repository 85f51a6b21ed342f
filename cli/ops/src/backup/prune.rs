//! Deletion of a cluster's expired scheduled backups.
//!
//! A chain expires when a verified full backup that follows all of it is itself older than the retention period. So the whole
//! period can be restored, and neither a long series of failures nor a clock that jumps ahead deletes the newest chain.

use std::collections::BTreeSet;

use super::BackupError;
use super::location::Location;
use super::manifest::{self, FILE, HASH_FILE};
use super::repository::is_complete;
use super::scheduled_name::ScheduledName;

/// Backups deleted in one run, so that a shortened period does not delay the next backup.
const DELETIONS_MAX: usize = 100;

/// Deletes the chains that no restore to `horizon_s` or later needs. `names` are those of one cluster, newest first.
pub(super) async fn prune(
    root: &Location,
    names: &[ScheduledName],
    horizon_s: i64,
) -> Result<(), BackupError> {
    let is_old_full = |name: &&ScheduledName| name.is_full() && name.id.at.as_second() <= horizon_s;
    for oldest_kept in names.iter().filter(is_old_full) {
        if !is_complete(&root.join(&oldest_kept.to_string())).await? {
            continue;
        }
        let kept = names.iter().filter(|name| name.id >= oldest_kept.id);
        let kept: BTreeSet<_> = kept.map(|name| name.chain).collect();
        // Newest first: what an interruption leaves of a chain can still be restored.
        let expired = names.iter().filter(|name| !kept.contains(&name.chain));
        for name in expired.take(DELETIONS_MAX) {
            delete(&root.join(&name.to_string())).await?;
        }
        break;
    }
    Ok(())
}

/// Deletes a backup, beginning with the file that marks it as complete. Files that no backup has are left alone.
pub(super) async fn delete(backup: &Location) -> Result<(), BackupError> {
    let mut files = backup.list().await?.files;
    files.retain(|name| is_part(name));
    files.sort_by_key(|name| name != HASH_FILE);
    backup.delete(&files).await
}

fn is_part(name: &str) -> bool {
    let group = name
        .split(['-', '.'])
        .nth(1)
        .and_then(|group| group.parse().ok());
    group.is_some_and(|group| {
        name == manifest::log_file(group) || name == manifest::snapshot_file(group)
    }) || [FILE, HASH_FILE, manifest::AUDIT_FILE].contains(&name)
        || manifest::blob_key(name).is_some()
        || name.starts_with(server::durable_file::PARTIAL)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backup::bucket::Bucket;
    use crate::backup::scheduled_name::BackupId;

    #[tokio::test]
    async fn only_whole_chains_expire_and_never_the_last_verified_one() {
        let id = |second| BackupId {
            at: jiff::Timestamp::from_second(second).expect("in range"),
            node: 1,
        };
        // Time and chain. Two nodes wrote the chains 30 and 40 side by side. The backup 70 was interrupted.
        let names = [
            (70, 70),
            (65, 60),
            (60, 60),
            (45, 30),
            (40, 40),
            (30, 30),
            (20, 10),
            (10, 10),
        ];
        let names = names.map(|(at, chain)| ScheduledName {
            cluster: uuid::Uuid::max(),
            id: id(at),
            chain: id(chain),
        });
        let dir = tempfile::tempdir().expect("a directory");
        let empty = tempfile::NamedTempFile::new().expect("a file");
        for root in [
            Location::Dir(dir.path().into()),
            Location::Bucket(Bucket::in_memory()),
        ] {
            for name in names {
                let file = if name == names[0] { FILE } else { HASH_FILE };
                for file in [file, manifest::AUDIT_FILE] {
                    let backup = root.join(&name.to_string());
                    backup.put(file, empty.path()).await.expect("stored");
                }
            }
            for (horizon_s, kept) in [(29, 8), (30, 6), (59, 6), (i64::MAX, 3)] {
                prune(&root, &names, horizon_s).await.expect("deleted");
                let left = root.list().await.expect("listed").folders;
                let left = left
                    .iter()
                    .rev()
                    .filter_map(|name| ScheduledName::parse(name));
                assert_eq!(left.collect::<Vec<_>>(), names[..kept], "{horizon_s}");
            }
        }
    }
}
