//! The problems that backups would not outlast this machine's disk or a restart, and that their disk is not mounted.

use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use base::alarms::AlarmKind;
use ops::backup::data_dir::MOUNT_FILE;
use ops::backup::space::existing_ancestor;
use server::Server;
use server::config::{NO_PLACE, Role};
use server::durable_file;
use tokio::task::{JoinSet, spawn_blocking};

use super::history::read_json;
use super::schedule::has_data;

/// The numbers that `statfs` has for tmpfs, ramfs and a container's overlay.
const PASSING_FILE_SYSTEMS: [u32; 3] = [0x0102_1994, 0x8584_58f6, 0x794c_7630];
/// systemd gives a service its own, and deletes them at each stop.
const TEMPORARY_DIRS: [&str; 2] = ["/tmp", "/var/tmp"];

/// A disk can be unmounted, and an admin can move the backups, while the node runs.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const ANSWER_TIME_MAX: Duration = Duration::from_secs(10);

/// Finds the cause of a problem, given the setting `backup.to` and the data directory.
type Check = fn(Option<&str>, &Path) -> io::Result<Option<String>>;

/// Reports the problems until the result is dropped.
pub(crate) fn watch(server: &Server) -> Option<JoinSet<()>> {
    let admin = server.admin();
    if admin.config.role != Role::Core || admin.config.dev {
        return None;
    }
    let mut task = JoinSet::new();
    task.spawn(async move {
        let alarms = &admin.context.alarms;
        let checks: [(AlarmKind, Check); 2] =
            [(AlarmKind::NoSecondPlace, cause), (AlarmKind::BackupFailing, unmounted)];
        loop {
            let moves = admin.backups.moves();
            for (kind, check) in checks {
                let to = admin.backups.settings(&admin.config).to;
                // Without a time limit, so that a mount that hangs takes only one thread.
                let data_dir = admin.config.data_dir.clone();
                let checked = spawn_blocking(move || check(to.as_deref(), &data_dir)).await;
                match checked.map_err(io::Error::other).flatten() {
                    Ok(cause) => alarms.report(kind, "", cause),
                    Err(error) => alarms.report_unchecked(kind, "", &error.to_string()),
                }
            }
            let moved = async {
                while admin.backups.moves() == moves {
                    tokio::time::sleep(POLL_INTERVAL).await;
                }
            };
            tokio::time::timeout(CHECK_INTERVAL, moved).await.ok();
        }
    });
    Some(task)
}

fn cause(to: Option<&str>, data_dir: &Path) -> io::Result<Option<String>> {
    Ok(match to {
        None => Some(format!(
            "no backups are taken: set backup.to to a directory, a bucket, or \"{NO_PLACE}\""
        )),
        Some(NO_PLACE) => Some(format!("no backups are taken, because backup.to is \"{NO_PLACE}\"")),
        Some(to) => risk(to, data_dir)?.map(|risk| format!("the backups in {to} {risk}")),
    })
}

/// Why the backups in `to` have no second place.
pub fn risk(to: &str, data_dir: &Path) -> io::Result<Option<&'static str>> {
    if is_on_disk_of(to, data_dir)? {
        return Ok(Some("are on the same disk as the data"));
    }
    let is_lost = !to.contains("://") && is_temporary(Path::new(to))?;
    Ok(is_lost.then_some("are in memory or in a temporary directory, which a restart can empty"))
}

fn is_temporary(dir: &Path) -> io::Result<bool> {
    let dir = existing_ancestor(dir)?.canonicalize()?;
    Ok(TEMPORARY_DIRS.iter().any(|it| dir.starts_with(it))
        || PASSING_FILE_SYSTEMS.contains(&(rustix::fs::statfs(&dir)?.f_type as u32)))
}

/// Notices that the backups go to the disk below the one that they were on.
fn unmounted(to: Option<&str>, data_dir: &Path) -> io::Result<Option<String>> {
    let is_dir = |to: &&str| *to != NO_PLACE && !to.contains("://");
    match to.filter(is_dir) {
        Some(to) if has_data(data_dir) => compare_mount(to, mount_point(Path::new(to))?, &data_dir.join(MOUNT_FILE)),
        _ => Ok(None),
    }
}

/// Compares where the disk of `to` is mounted with the record in `file`.
pub fn compare_mount(to: &str, mount: PathBuf, file: &Path) -> io::Result<Option<String>> {
    match read_json::<(String, PathBuf)>(file)?.filter(|(place, _)| place == to) {
        Some((_, known)) if known == mount => Ok(None),
        Some((_, known)) if known.starts_with(&mount) => Ok(Some(format!(
            "the disk of the backups is no longer mounted at {}. If that is intended, delete {}",
            known.display(),
            file.display()
        ))),
        _ => durable_file::replace(file, &serde_json::to_vec(&(to, mount))?).map(|()| None),
    }
}

fn mount_point(dir: &Path) -> io::Result<PathBuf> {
    let mut dir = existing_ancestor(dir)?.canonicalize()?;
    let device = dir.metadata()?.dev();
    while let Some(parent) = dir.parent()
        && parent.metadata()?.dev() == device
    {
        dir.pop();
    }
    Ok(dir)
}

/// Whether the place `to` would be lost together with the data.
fn is_on_disk_of(to: &str, data_dir: &Path) -> io::Result<bool> {
    let device = |dir: &Path| existing_ancestor(dir)?.metadata().map(|it| it.dev());
    Ok(!to.contains("://") && device(Path::new(to))? == device(data_dir)?)
}

/// As [`is_on_disk_of`], for a page: a mount that hangs is an error.
pub(crate) async fn shares_disk(to: &str, data_dir: &Path) -> io::Result<bool> {
    let (to, data_dir) = (to.to_owned(), data_dir.to_owned());
    let check = spawn_blocking(move || is_on_disk_of(&to, &data_dir));
    let checked = tokio::time::timeout(ANSWER_TIME_MAX, check).await;
    checked.map_err(io::Error::other)?.map_err(io::Error::other)?
}
