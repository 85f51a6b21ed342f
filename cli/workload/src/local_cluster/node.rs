//! One node of a local cluster: its addresses, files and process.

use std::ffi::OsString;
use std::fs::{File, OpenOptions};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use serde::Serialize;
use server::config::Role;

use super::Error;

#[derive(Debug)]
pub struct Node {
    /// Ids begin at 1. A front has one only in the names of its files.
    pub id: u64,
    pub role: Role,
    pub http: SocketAddr,
    /// The address on which the node accepts connections of its peers.
    pub peer: SocketAddr,
    /// The address to which peers connect. It differs from `peer` if a proxy stands between them.
    pub advertised_peer: SocketAddr,
    pub admin: SocketAddr,
    /// The data directory.
    pub dir: PathBuf,
    /// Whether the node has left the cluster.
    pub removed: bool,
    /// The program that the next start uses instead of the cluster's.
    pub program: Option<PathBuf>,
    /// A command with its arguments that runs the program in the same process, such as a profiler. Usually empty.
    pub wrapper: Vec<OsString>,
    /// Further tables and keys of its configuration file. Usually empty.
    pub settings: toml::Table,
    pub(super) config: PathBuf,
    pub(super) log: PathBuf,
    /// `None` while the node is down.
    pub(super) child: Option<Child>,
}

/// Where a node can be reached; part of the JSON report of `usher demo`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NodeInfo {
    pub role: Role,
    /// `http://IP:PORT` of the public API.
    pub url: String,
    /// `http://IP:PORT` of the admin API.
    pub admin: String,
    /// `None` while the node is down.
    pub pid: Option<u32>,
    pub dir: PathBuf,
}

impl Node {
    pub(super) fn new(dir: &Path, id: u64, http: SocketAddr, peer: SocketAddr, admin: SocketAddr) -> Self {
        Self {
            id,
            role: Role::Core,
            http,
            peer,
            advertised_peer: peer,
            admin,
            dir: dir.join(format!("node-{id}")),
            removed: false,
            program: None,
            wrapper: Vec::new(),
            settings: toml::Table::new(),
            config: Self::config_file(dir, id),
            log: dir.join(format!("node-{id}.log")),
            child: None,
        }
    }

    pub(super) fn config_file(dir: &Path, id: u64) -> PathBuf {
        dir.join(format!("node-{id}.toml"))
    }

    /// `None` while the node is down.
    pub fn pid(&self) -> Option<u32> {
        self.child.as_ref().map(Child::id)
    }

    pub(super) fn info(&self) -> NodeInfo {
        NodeInfo {
            role: self.role,
            url: format!("http://{}", self.http),
            admin: format!("http://{}", self.admin),
            pid: self.pid(),
            dir: self.dir.clone(),
        }
    }

    /// Runs `usher start` with further arguments.
    pub(super) fn spawn(&mut self, program: &Path, worker_threads: usize, arguments: &[String]) -> Result<(), Error> {
        let log = open_log(&self.log)?;
        let program = self.program.as_deref().unwrap_or(program).into();
        let words = [&self.wrapper[..], &[program]].concat();
        let mut command = Command::new(&words[0]);
        command
            .args(&words[1..])
            .args(["start", "--exit-with-parent", "--config"])
            .arg(&self.config)
            .args(arguments)
            .env("TOKIO_WORKER_THREADS", worker_threads.to_string());
        // The environment may hold the settings of another node, and they would override the file.
        for key in server::settings::KEYS.iter() {
            command.env_remove(key.variable());
        }
        let stderr = log.try_clone().map_err(|source| Error::File {
            path: self.log.clone(),
            source,
        })?;
        let child = command.stdin(Stdio::piped()).stdout(log).stderr(stderr).spawn();
        self.child = Some(child.map_err(|source| Error::Spawn {
            what: self.name(),
            source,
        })?);
        Ok(())
    }

    /// Fails if the process exited although it was not stopped.
    pub(super) fn check_running(&mut self) -> Result<(), Error> {
        match self.child.as_mut().map(Child::try_wait) {
            Some(Ok(Some(status))) => Err(self.exited(status)),
            _ => Ok(()),
        }
    }

    pub(super) fn exited(&self, status: std::process::ExitStatus) -> Error {
        Error::Exited {
            what: self.name(),
            status: status.to_string(),
            log: self.log.clone(),
            tail: log_tail(&self.log),
        }
    }

    /// The node's name in messages.
    pub fn name(&self) -> String {
        match self.role {
            Role::Core => format!("node {}", self.id),
            Role::Shard => format!("shard node {}", self.id),
            Role::Front => format!("front {}", self.id),
        }
    }
}

pub(super) fn open_log(path: &Path) -> Result<File, Error> {
    let open = OpenOptions::new().create(true).append(true).open(path);
    open.map_err(|source| Error::File {
        path: path.to_owned(),
        source,
    })
}

/// The last twelve lines of a log.
pub(super) fn log_tail(log: &Path) -> String {
    let text = std::fs::read(log).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(12)..].join("\n")
}
