use std::io;
use std::path::PathBuf;

use super::ports::PORTS;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{path}: {source}")]
    File { path: PathBuf, source: io::Error },
    #[error("cannot start {what}: {source}")]
    Spawn { what: String, source: io::Error },
    /// A process exited although it was not stopped.
    #[error("{what} exited ({status}). Last lines of its log {log}:\n{tail}")]
    Exited {
        what: String,
        status: String,
        log: PathBuf,
        tail: String,
    },
    #[error("{what} is not {wanted} after {seconds} s: {last}")]
    Timeout {
        what: String,
        /// The awaited state: `alive`, `ready`, ...
        wanted: &'static str,
        seconds: u64,
        /// The last answer, or the reason why there was none.
        last: String,
    },
    #[error("{what} has stalled for {seconds} s: {reason}")]
    Stalled {
        what: String,
        seconds: u64,
        reason: &'static str,
    },
    /// An operator's request was not granted.
    #[error("{request} was refused: {answer}")]
    Refused { request: String, answer: String },
    /// A node accepted what it has to refuse.
    #[error("{0}")]
    NotRefused(String),
    #[error("{0} contains the data of another cluster. Name an empty directory")]
    OtherCluster(PathBuf),
    #[error("no free port between {} and {}", PORTS.start, PORTS.end)]
    NoPort,
}
