//! Settings, process and files of a node, for debug bundles.

use std::fs;
use std::path::Path;

use raft_node::blobs::BlobKind;
use serde::{Deserialize, Serialize};

use super::redaction::{Redactor, redact_url};
use crate::config::Config;
use crate::process_limits::machine_memory;
use crate::settings::print_config;

/// Files in one response.
const FILES_MAX: usize = 5_000;
/// Unreadable files in one response.
const PROBLEMS_MAX: usize = 100;
/// `USER_HZ`: Linux reports times in this unit on every architecture that Usher supports.
const TICKS_PER_SECOND: f64 = 100.0;

/// Response of `GET /admin/debug/facts`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FactsView {
    pub node_id: u64,
    pub release: String,
    /// The settings as a file, without secrets.
    pub settings: String,
    pub process: ProcessView,
    pub files: FilesView,
}

/// The process and its machine. Values that the system does not report are absent.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProcessView {
    pub pid: u32,
    pub uptime_s: Option<f64>,
    pub cpu_s: Option<f64>,
    pub threads: Option<u64>,
    pub resident_bytes: Option<u64>,
    pub resident_peak_bytes: Option<u64>,
    pub open_files: Option<usize>,
    pub open_files_max: Option<u64>,
    /// CPUs that the process may use.
    pub cpus: Option<usize>,
    pub machine_memory_bytes: Option<u64>,
    pub machine_available_bytes: Option<u64>,
    /// `/proc/loadavg`.
    pub load: Option<String>,
    pub kernel: Option<String>,
}

/// The files of the data directory.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FilesView {
    /// Sorted by path.
    pub files: Vec<FileView>,
    /// Number of files that are not listed. Archived events, hall plans and pictures never are.
    pub more: usize,
    /// Total size, unlisted files included.
    pub bytes: u64,
    /// Files that could not be read, and why.
    pub problems: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileView {
    /// Relative to the data directory.
    pub path: String,
    pub bytes: u64,
}

impl FactsView {
    pub(super) fn read(config: &Config, redactor: &Redactor) -> Self {
        let mut shown = config.clone();
        shown.payments.url = config.payments.url.as_deref().map(redact_url);
        Self {
            node_id: config.node_id,
            release: env!("CARGO_PKG_VERSION").to_owned(),
            settings: redactor.redact(&print_config(&shown)),
            process: ProcessView::now(),
            files: FilesView::read(&config.data_dir),
        }
    }
}

impl ProcessView {
    fn now() -> Self {
        let read = |path: &str| fs::read_to_string(path).ok();
        let status = read("/proc/self/status").unwrap_or_default();
        let limits = read("/proc/self/limits").unwrap_or_default();
        let stat = read("/proc/self/stat").unwrap_or_default();
        let line = |path| read(path).map(|text| text.trim().to_owned());
        let kib = |text: &str, name| field(text, name).map(|kib| kib << 10);
        let up: Option<f64> = read("/proc/uptime").and_then(|text| first(&text));
        let begun = ticks(&stat, 22).map(|ticks| ticks / TICKS_PER_SECOND);
        let used = ticks(&stat, 14).zip(ticks(&stat, 15));
        let open = limits.lines().find_map(|line| line.strip_prefix("Max open files"));
        Self {
            pid: std::process::id(),
            uptime_s: up.zip(begun).map(|(up, begun)| (up - begun).max(0.0)),
            cpu_s: used.map(|(user, system)| (user + system) / TICKS_PER_SECOND),
            threads: field(&status, "Threads:"),
            resident_bytes: kib(&status, "VmRSS:"),
            resident_peak_bytes: kib(&status, "VmHWM:"),
            open_files: fs::read_dir("/proc/self/fd").ok().map(Iterator::count),
            open_files_max: open.and_then(first),
            cpus: std::thread::available_parallelism().ok().map(usize::from),
            machine_memory_bytes: machine_memory("MemTotal:"),
            machine_available_bytes: machine_memory("MemAvailable:"),
            load: line("/proc/loadavg"),
            kernel: line("/proc/sys/kernel/osrelease"),
        }
    }
}

/// The first word as a number.
fn first<T: std::str::FromStr>(text: &str) -> Option<T> {
    text.split_whitespace().next()?.parse().ok()
}

/// The number in a line `name number`.
fn field(text: &str, name: &str) -> Option<u64> {
    first(text.lines().find_map(|line| line.strip_prefix(name))?)
}

/// Field `number` of `/proc/self/stat` (proc(5)). The second field is the name of the program, in
/// parentheses.
fn ticks(stat: &str, number: usize) -> Option<f64> {
    let (_, rest) = stat.rsplit_once(')')?;
    rest.split_whitespace().nth(number - 3)?.parse().ok()
}

impl FilesView {
    fn read(dir: &Path) -> Self {
        let mut view = Self::default();
        view.walk(dir, dir);
        view.files.sort_by(|one, other| one.path.cmp(&other.path));
        view
    }

    fn walk(&mut self, root: &Path, dir: &Path) {
        let entries = match fs::read_dir(dir) {
            Ok(entries) => entries,
            Err(error) => return self.problem(dir, &error),
        };
        let mut entries: Vec<_> = entries.flatten().collect();
        // The feed can have more files than are listed, and must not displace the log and the snapshots.
        entries.sort_by_key(|entry| entry.file_name() == "feed");
        let has_blobs = BlobKind::ALL.iter().any(|kind| dir == root.join(kind.directory()));
        for entry in entries {
            let path = entry.path();
            // Links are not followed: they may lead out of the directory.
            match entry.metadata() {
                Ok(data) if data.is_dir() => self.walk(root, &path),
                Ok(data) => {
                    self.bytes += data.len();
                    if has_blobs || self.files.len() >= FILES_MAX {
                        self.more += 1;
                        continue;
                    }
                    let below = path.strip_prefix(root).unwrap_or(&path);
                    self.files.push(FileView {
                        path: below.display().to_string(),
                        bytes: data.len(),
                    });
                }
                // Removed since the directory was read, like old log segments and snapshots.
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
                Err(error) => self.problem(&path, &error),
            }
        }
    }

    fn problem(&mut self, path: &Path, error: &std::io::Error) {
        if self.problems.len() < PROBLEMS_MAX {
            self.problems.push(format!("{}: {error}", path.display()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn process_data_is_parsed_from_proc_files() {
        let stat = "7 (a) b) S 1 7 7 0 -1 4194560 1 0 0 0 250 50 0 0 20 0 3 0 12345 1 1";
        assert_eq!(ticks(stat, 14).zip(ticks(stat, 15)), Some((250.0, 50.0)));
        assert_eq!(ticks(stat, 22), Some(12345.0));
        assert_eq!(ticks("", 22), None);
        assert_eq!(field("VmHWM:\t 12 kB\nVmRSS:\t 10 kB\n", "VmRSS:"), Some(10));
        assert_eq!(field("VmRSS: much\n", "VmRSS:"), None);
    }

    #[test]
    fn files_are_listed_with_their_sizes_and_links_are_not_followed() {
        let dir = tempfile::tempdir().expect("a directory");
        let elsewhere = tempfile::tempdir().expect("another");
        fs::write(elsewhere.path().join("private"), b"x").expect("a file");
        fs::create_dir(dir.path().join("wal")).expect("a directory");
        fs::write(dir.path().join("wal/1"), [0; 10]).expect("a file");
        fs::write(dir.path().join("identity"), [0; 5]).expect("a file");
        fs::create_dir(dir.path().join("archives")).expect("a directory");
        fs::write(dir.path().join("archives/1"), [0; 10]).expect("a file");
        std::os::unix::fs::symlink(elsewhere.path(), dir.path().join("link")).expect("a link");
        let view = FilesView::read(dir.path());
        let paths: Vec<_> = view.files.iter().map(|file| file.path.as_str()).collect();
        assert_eq!(paths, ["identity", "link", "wal/1"]);
        assert_eq!((view.files[2].bytes, view.more), (10, 1));
        let none = FilesView::read(&dir.path().join("nowhere"));
        assert_eq!((none.files.len(), none.problems.len()), (0, 1));
    }
}
