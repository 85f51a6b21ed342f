//! Memory, threads and files of a process, as the operating system reports them.

use std::fs;
use std::path::Path;

use super::{Error, cpu};

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Process {
    pub cpu_s: f64,
    /// Resident memory.
    pub rss_bytes: u64,
    pub threads: u64,
    /// Open files, including sockets.
    pub files: u64,
}

impl Process {
    pub fn of(pid: u32) -> Result<Self, Error> {
        let status = fs::read_to_string(format!("/proc/{pid}/status")).map_err(Error::Usage)?;
        let files = fs::read_dir(format!("/proc/{pid}/fd")).map_err(Error::Usage)?;
        Ok(Self {
            files: files.count() as u64,
            cpu_s: cpu::seconds(pid)?,
            rss_bytes: field(&status, "VmRSS:").unwrap_or(0) * 1_024,
            threads: field(&status, "Threads:").unwrap_or(0),
        })
    }
}

/// Resident memory in MiB; 0 after the process has exited.
pub fn memory_mib(pid: u32) -> u64 {
    mebibytes(pid, "VmRSS:")
}

/// The highest value of [`memory_mib`] so far.
pub fn memory_peak_mib(pid: u32) -> u64 {
    mebibytes(pid, "VmHWM:")
}

fn mebibytes(pid: u32, name: &str) -> u64 {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    field(&status, name).unwrap_or(0) / 1_024
}

/// The value of a field of `/proc/PID/status`.
fn field(status: &str, name: &str) -> Option<u64> {
    let line = status.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse().ok()
}

/// Total size of all files below a directory.
pub fn bytes_below(dir: &Path) -> Result<u64, Error> {
    let mut bytes = 0;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        bytes += if entry.file_type()?.is_dir() {
            bytes_below(&entry.path())?
        } else {
            // A file that was deleted meanwhile counts as empty.
            entry.metadata().map_or(0, |found| found.len())
        };
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_process_has_memory_threads_and_files() {
        let process = Process::of(std::process::id()).expect("Linux");
        assert!(process.rss_bytes > 1 << 20 && process.threads > 0 && process.files > 2);
        assert_eq!(field("VmRSS:\t  120 kB\nThreads:\t3\n", "Threads:"), Some(3));
    }
}
