//! The error of all benchmarks.

use std::io;

use crate::client::{Answer, open_event};
use crate::local_cluster;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("--{0} must be positive")]
    NotPositive(&'static str),
    #[error(transparent)]
    Cluster(#[from] local_cluster::Error),
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Backup(#[from] ops::backup::BackupError),
    #[error(transparent)]
    Fetch(#[from] ops::verify::online::fetch::Error),
    #[error("the draw is not correct: {0}")]
    Draw(#[from] ops::draw::Flaw),
    #[error(transparent)]
    Config(#[from] server::config::ConfigError),
    #[error(transparent)]
    Node(#[from] server::RunError),
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("cannot read the resource usage of processes: {0}")]
    Usage(io::Error),
    #[error("{what}: {source}")]
    Call { what: String, source: http_client::Error },
    /// An answer that a correct server does not give here.
    #[error("{what} was answered {status}: {body}")]
    Unexpected {
        what: String,
        /// 0 if there was no answer.
        status: u16,
        /// The first 400 characters.
        body: String,
    },
    #[error("timed out after {seconds} s waiting for {what}")]
    TimedOut { what: String, seconds: u64 },
    #[error("{0}")]
    Failed(String),
}

impl Error {
    pub(crate) fn call(what: &str, source: http_client::Error) -> Self {
        let what = what.to_owned();
        Self::Call { what, source }
    }

    pub(crate) fn unexpected(what: &str, status: u16, body: &[u8]) -> Self {
        let body = String::from_utf8_lossy(body).chars().take(400).collect();
        let what = what.to_owned();
        Self::Unexpected { what, status, body }
    }

    pub(crate) fn refused(what: &str, answer: &Answer) -> Self {
        Self::unexpected(what, answer.status, &answer.body)
    }

    pub(crate) fn missing(what: &str) -> Self {
        Self::Failed(format!("{what} is not available"))
    }
}
