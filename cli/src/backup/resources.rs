//! Protection of a node's processor time, memory and disk space from its backup worker.

use std::time::Duration;
use std::{fs, io};

use ops::backup::space::Disks;
use server::process_limits::{cgroup_file, used_bytes};

/// A tenth of a busy thread's share. With the lowest priority, no backup would finish during a sale.
const NICENESS: i32 = 10;
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
const MEMORY_PERCENT_MAX: u64 = 85;

/// Makes the calling thread yield to the node, and this process the first that the kernel ends for lack of memory.
pub(crate) fn lower_priority() -> io::Result<()> {
    let niceness = rustix::process::getpriority_process(None)? + NICENESS;
    rustix::process::setpriority_process(None, niceness)?;
    if cfg!(target_os = "linux") {
        fs::write("/proc/self/oom_score_adj", "1000")?;
    }
    Ok(())
}

/// Resolves when the worker has to stop writing. It runs in the worker, because a mount can hang.
pub(super) async fn disk_shortage(disks: Disks) -> io::Error {
    first_failure(move || disks.check().map_err(io::Error::other)).await
}

/// Resolves when the node has to stop the worker.
pub(super) async fn memory_shortage() -> io::Error {
    first_failure(check_memory).await
}

async fn first_failure(check: impl Fn() -> io::Result<()> + Clone + Send + 'static) -> io::Error {
    loop {
        match tokio::task::spawn_blocking(check.clone()).await {
            Ok(Ok(())) => tokio::time::sleep(CHECK_INTERVAL).await,
            Ok(Err(error)) => return error,
            Err(error) => return io::Error::other(error),
        }
    }
}

/// At a container's memory limit, Kubernetes ends all of its processes, not only the worker.
fn check_memory() -> io::Result<()> {
    match cgroup_memory_percent() {
        Some(percent) if percent > MEMORY_PERCENT_MAX => Err(io::Error::other(format!(
            "the node and the backup used {percent} % of the memory limit. Raise the limit"
        ))),
        _ => Ok(()),
    }
}

/// `None` without cgroup v2, or without a limit.
fn cgroup_memory_percent() -> Option<u64> {
    memory_percent(&cgroup_file("memory.max")?, &cgroup_file("memory.stat")?)
}

pub fn memory_percent(max: &str, stat: &str) -> Option<u64> {
    (used_bytes(stat) * 100).checked_div(max.trim().parse().ok()?)
}
