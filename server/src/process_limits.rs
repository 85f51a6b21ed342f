//! The limits of connections that follow from the process's limits of open files (`ulimit -n`) and of memory.

use std::fs::read_to_string;

use base::config::{ApiConfig, ClientLimits};

use crate::config::ListenerLimits;

const RESERVED_FILES: usize = 2_000;
/// Fewer connections cause a warning even if the operator has not asked for a number.
const CONNECTIONS_ENOUGH: usize = 10_000;
/// An idle connection takes about 18 kB. With an unfinished small head and an unfinished TLS record, it takes 46 KiB.
const CONNECTION_BYTES: usize = 48 << 10;

impl ListenerLimits {
    /// The setting. Its default is lowered until the connections take at most half of this memory.
    fn fitting(&self, memory_bytes: usize) -> usize {
        if self.connections_max == Self::default().connections_max {
            return self.connections_max.min(memory_bytes / 2 / CONNECTION_BYTES);
        }
        self.connections_max
    }

    /// Connections that the public listener serves at once: the setting, if the process has enough files and memory.
    /// Some remain for the log, the other nodes and operators: 2,000, or a quarter if there are few.
    pub fn connections_served(&self, open_files_max: usize) -> usize {
        self.served(open_files_max, memory_bytes_max())
    }

    fn served(&self, open_files_max: usize, memory_bytes: usize) -> usize {
        let reserved = RESERVED_FILES.min(open_files_max / 4);
        self.fitting(memory_bytes).min(open_files_max - reserved)
    }

    /// The warning that this limit of open files leaves few connections, or fewer than the operator has asked for.
    pub fn shortage(&self, open_files_max: usize) -> Option<String> {
        self.shortage_with(open_files_max, memory_bytes_max())
    }

    fn shortage_with(&self, open_files_max: usize, memory_bytes: usize) -> Option<String> {
        let (configured, served) = (self.connections_max, self.served(open_files_max, memory_bytes));
        let wanted = if configured == Self::default().connections_max {
            CONNECTIONS_ENOUGH
        } else {
            configured
        };
        (served < self.fitting(memory_bytes).min(wanted)).then(|| {
            format!(
                "the limit of {open_files_max} open files (ulimit -Hn, or LimitNOFILE with systemd) leaves only {served} of the \
                 {configured} connections in listener.connections_max"
            )
        })
    }
}

/// Lowers the limits of streams and of one client, so that neither takes all connections of the public listener.
pub(crate) fn fit_limits(config: &mut ApiConfig, listener: &ListenerLimits) {
    let served = listener.connections_served(open_files_max());
    config.limits.streams_max = config.limits.streams_max.min(served / 6 * 5);
    let (client, defaults) = (&mut config.client_limits, ClientLimits::default());
    for (limit, default) in [
        (&mut client.connections_max, defaults.connections_max),
        (&mut client.streams_max, defaults.streams_max),
    ] {
        // An operator may allow one address more, for example that of a load test.
        if *limit <= default {
            *limit = (*limit).min(served.div_ceil(4));
        }
    }
}

/// The soft limit with this name in `/proc/self/limits`; `None` if there is none.
fn soft_limit(name: &str) -> Option<usize> {
    number_after(&read_to_string("/proc/self/limits").ok()?, name)
}

fn number_after(text: &str, name: &str) -> Option<usize> {
    let rest = text.lines().find_map(|line| line.strip_prefix(name))?;
    rest.split_whitespace().next()?.parse().ok()
}

/// Number of files that this process may open; unlimited if the system does not report it.
pub fn open_files_max() -> usize {
    soft_limit("Max open files").unwrap_or(usize::MAX)
}

/// The content of a file of this process's control group; `None` without cgroup v2.
pub fn cgroup_file(name: &str) -> Option<String> {
    let groups = read_to_string("/proc/self/cgroup").ok()?;
    let group = groups.lines().find_map(|line| line.strip_prefix("0::"))?;
    read_to_string(format!("/sys/fs/cgroup{group}/{name}")).ok()
}

/// The bytes in the line of `/proc/meminfo` that begins with `name`.
pub fn machine_memory(name: &str) -> Option<u64> {
    let kib = number_after(&read_to_string("/proc/meminfo").ok()?, name)?;
    (kib as u64).checked_mul(1 << 10)
}

/// Bytes of available memory: the lower of the machine's figure and that of this process's control group.
pub fn available_memory() -> Option<u64> {
    let bytes = machine_memory("MemAvailable:")?;
    let of_group = || {
        let limit: u64 = cgroup_file("memory.max")?.trim().parse().ok()?;
        Some(limit.saturating_sub(used_bytes(&cgroup_file("memory.stat")?)))
    };
    Some(of_group().unwrap_or(u64::MAX).min(bytes))
}

/// From a control group's `memory.stat`. Leaves out the page cache, which the kernel can reclaim.
pub fn used_bytes(stat: &str) -> u64 {
    let counters = stat.lines().filter_map(|line| line.split_once(' '));
    let used = counters.filter(|(name, _)| matches!(*name, "anon" | "shmem" | "sock"));
    used.filter_map(|(_, bytes)| bytes.parse::<u64>().ok()).sum()
}

/// The lowest of the machine's memory and the limits of the process and its control group.
fn memory_bytes_max() -> usize {
    let limits = [
        machine_memory("MemTotal:").and_then(|bytes| usize::try_from(bytes).ok()),
        cgroup_file("memory.max").and_then(|text| number_after(&text, "")),
        soft_limit("Max data size"),
    ];
    limits.into_iter().flatten().min().unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_number_of_connections_follows_the_memory_and_a_chosen_one_does_not() {
        let mut limits = ListenerLimits::default();
        assert_eq!(limits.fitting(1 << 30), 10_922);
        assert_eq!(limits.fitting(5 << 30), 50_000);
        limits.connections_max = 60_000;
        assert_eq!(limits.fitting(1 << 30), 60_000);
    }

    #[test]
    fn only_a_lack_of_files_causes_the_warning_about_them() {
        let limits = ListenerLimits::default();
        assert_eq!(limits.shortage_with(65_536, 256 << 20), None);
        assert_eq!(limits.shortage_with(4_096, 256 << 20), None);
        let warning = limits.shortage_with(4_096, 1 << 30).expect("a warning");
        assert!(warning.contains("only 3072 of the 50000"), "{warning}");
    }
}
