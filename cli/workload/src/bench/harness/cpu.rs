//! CPU time of processes, read from `/proc`, and a measurement of the machine's current speed.

use std::hint::black_box;
use std::time::Instant;
use std::{fs, io};

use super::Error;

/// `USER_HZ`, which is 100 on every architecture that Usher supports.
const TICKS_PER_SECOND: f64 = 100.0;

/// A measurement of CPU time that is in progress.
pub struct Meter<'a> {
    servers: &'a [u32],
    yardstick_ms: f64,
    before: CpuUsage,
    start: Instant,
}

/// The result of a [`Meter`].
pub struct Spent {
    pub seconds: f64,
    pub cpu: CpuUsage,
    /// Duration of a fixed calculation before the measurement.
    pub yardstick_ms: f64,
}

impl<'a> Meter<'a> {
    /// `servers` are process ids.
    pub fn start(servers: &'a [u32]) -> Result<Self, Error> {
        Ok(Self {
            servers,
            yardstick_ms: yardstick(),
            before: CpuUsage::now(servers)?,
            start: Instant::now(),
        })
    }

    pub fn stop(self) -> Result<Spent, Error> {
        self.read()
    }

    /// The result so far.
    pub fn read(&self) -> Result<Spent, Error> {
        Ok(Spent {
            seconds: self.start.elapsed().as_secs_f64(),
            cpu: CpuUsage::now(self.servers)?.since(&self.before),
            yardstick_ms: self.yardstick_ms,
        })
    }
}

/// CPU time used so far, in seconds.
#[derive(Clone, Copy, Debug, Default)]
pub struct CpuUsage {
    /// Time of the given server processes and their children.
    pub server: f64,
    /// Time of this process.
    pub client: f64,
    /// Time of all other processes, and time that the hypervisor gave to other guests.
    pub other: f64,
}

impl CpuUsage {
    fn now(servers: &[u32]) -> Result<Self, Error> {
        let all = fs::read_to_string("/proc/stat").map_err(Error::Usage)?;
        let busy = busy_ticks(&all).ok_or_else(|| Error::Usage(malformed("/proc/stat")))?;
        let busy = busy as f64 / TICKS_PER_SECOND;
        let mut server = 0.0;
        for &pid in servers {
            server += with_children(pid).map_err(Error::Usage)?;
        }
        // Without its children, because the servers may be among them.
        let client = seconds(std::process::id())?;
        Ok(Self {
            server,
            client,
            other: busy - server - client,
        })
    }

    fn since(self, before: &Self) -> Self {
        Self {
            server: self.server - before.server,
            client: self.client - before.client,
            other: self.other - before.other,
        }
    }
}

fn malformed(file: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, format!("{file} has an unknown format"))
}

/// The sum of user, nice, system, irq, softirq and steal in the first line of `/proc/stat`.
fn busy_ticks(stat: &str) -> Option<u64> {
    let fields: Vec<u64> = stat
        .lines()
        .next()?
        .split_whitespace()
        .skip(1)
        .flat_map(str::parse)
        .collect();
    let [user, nice, system, _idle, _iowait, irq, softirq, steal, ..] = fields[..] else {
        return None;
    };
    Some(user + nice + system + irq + softirq + steal)
}

/// The fields utime, stime, cutime and cstime of `/proc/PID/stat`.
fn ticks(stat: &str) -> Option<[u64; 4]> {
    // The process name in parentheses may contain parentheses and spaces.
    let (_, rest) = stat.rsplit_once(") ")?;
    let fields: Vec<u64> = rest.split(' ').skip(11).take(4).flat_map(str::parse).collect();
    fields.try_into().ok()
}

fn read_ticks(pid: u32) -> io::Result<[u64; 4]> {
    let path = format!("/proc/{pid}/stat");
    ticks(&fs::read_to_string(&path)?).ok_or_else(|| malformed(&path))
}

/// CPU seconds of one process, without its children.
pub fn seconds(pid: u32) -> Result<f64, Error> {
    let [user, system, ..] = read_ticks(pid).map_err(Error::Usage)?;
    Ok((user + system) as f64 / TICKS_PER_SECOND)
}

fn with_children(pid: u32) -> io::Result<f64> {
    let own_and_exited: u64 = read_ticks(pid)?.iter().sum();
    let mut seconds = own_and_exited as f64 / TICKS_PER_SECOND;
    let children = fs::read_to_string(format!("/proc/{pid}/task/{pid}/children"));
    for child in children.unwrap_or_default().split_whitespace().flat_map(str::parse) {
        // A child may exit between the two reads. The next reading counts its time as that of its parent.
        seconds += with_children(child).unwrap_or_default();
    }
    Ok(seconds)
}

/// Milliseconds that a fixed calculation takes on one core. A higher value than usual shows that the host is
/// currently slower, which the CPU times inside a guest do not reveal.
fn yardstick() -> f64 {
    let start = Instant::now();
    let mut state = 1_u64;
    for _ in 0..20_000_000 {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= black_box(state << 17);
    }
    black_box(state);
    (start.elapsed().as_secs_f64() * 1e4).round() / 10.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stat_lines_are_parsed_even_if_the_process_name_contains_parentheses() {
        let line = "42 (a) b (c) S 1 2 3 4 5 6 7 8 9 10 111 22 3 4 20 0 1";
        assert_eq!(ticks(line), Some([111, 22, 3, 4]));
        assert_eq!(ticks("nonsense"), None);
        assert_eq!(busy_ticks("cpu  1 2 3 100 100 4 5 6 0 0\ncpu0 9"), Some(21));
    }

    #[test]
    fn this_process_has_used_some_time() {
        let usage = CpuUsage::now(&[std::process::id()]).expect("Linux");
        assert!(usage.server >= usage.client && usage.client >= 0.0);
    }
}
