//! The memory and the disk space that a rehearsal needs, and that it must leave to the real shop.

use std::time::Duration;

use crate::CliError;

const MIB: u64 = 1 << 20;
/// Of a node without people, and what each person adds to a node and to the crowd. A snapshot doubles an account for a
/// moment.
const NODE_BYTES: u64 = 200 * MIB;
const NODE_BYTES_PER_PERSON: u64 = 3_000;
const CROWD_BYTES_PER_PERSON: u64 = 700;
/// Log, feed and snapshots of one node.
const DISK_BYTES_PER_PERSON: u64 = 4_000;
/// Of memory, and of the disk.
const RESERVE_BYTES: u64 = 200 * MIB;
const WATCH_INTERVAL: Duration = Duration::from_secs(1);

pub fn check_fits(people: u32, nodes: u64) -> Result<(), CliError> {
    let memory_each = nodes * NODE_BYTES_PER_PERSON + CROWD_BYTES_PER_PERSON;
    let needs = [
        (memory_each, "memory".to_owned(), available_memory()?),
        (nodes * DISK_BYTES_PER_PERSON, disk_name(), available_disk()?),
    ];
    for (each, what, available) in needs {
        let fixed = nodes * NODE_BYTES + RESERVE_BYTES;
        let needed = fixed + each * u64::from(people);
        if needed > available {
            return Err(CliError::Invalid(format!(
                "{people} people need {} MiB of {what}, and {} MiB are available. That is enough for {} people",
                needed / MIB,
                available / MIB,
                available.saturating_sub(fixed) / each
            )));
        }
    }
    Ok(())
}

/// Resolves when the rehearsal has to stop.
pub async fn watch() -> CliError {
    loop {
        tokio::time::sleep(WATCH_INTERVAL).await;
        let left = [
            ("memory".to_owned(), available_memory()),
            (disk_name(), available_disk()),
        ];
        for (what, bytes) in left {
            match bytes {
                Ok(RESERVE_BYTES..) => {}
                Ok(_) => return CliError::Failed(format!("the machine is running out of {what}")),
                Err(error) => return error,
            }
        }
    }
}

fn available_memory() -> Result<u64, CliError> {
    server::process_limits::available_memory()
        .ok_or_else(|| CliError::Failed("/proc/meminfo has no MemAvailable".to_owned()))
}

fn available_disk() -> Result<u64, CliError> {
    let path = std::env::temp_dir();
    let disk = rustix::fs::statvfs(&path).map_err(|error| CliError::File {
        path,
        source: error.into(),
    })?;
    Ok(disk.f_bavail.saturating_mul(disk.f_frsize))
}

fn disk_name() -> String {
    format!("space in {} (TMPDIR)", std::env::temp_dir().display())
}
