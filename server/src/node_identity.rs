//! The id of this node: from its settings or its host name, and from the data directory after a replacement (ADR 0108).

use std::io::ErrorKind;

use raft_node::node_id;
use raft_node::storage::NODE_ID_FILE;

use crate::config::{Config, ConfigError, Peer, Role};

const HOST_NAME_FILE: &str = "/proc/sys/kernel/hostname";

/// The host of `host:port`.
pub(crate) fn host_of(address: &str) -> &str {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    host.trim_matches(['[', ']'])
}

impl Peer {
    pub fn host(&self) -> &str {
        host_of(&self.addr)
    }
}

/// Whether two names are equal, or one is the other with a domain.
fn is_same_host(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|name| format!("{}.", name.to_ascii_lowercase()));
    one.starts_with(&other) || other.starts_with(&one)
}

impl Config {
    /// Completes settings that were just read.
    pub(crate) fn identify(&mut self) -> Result<(), ConfigError> {
        if self.role == Role::Front {
            return Ok(());
        }
        if self.node_id == 0 {
            self.node_id = self.id_of_host().map_err(|why| ConfigError::Field {
                field: "node_id",
                reason: format!("is required, and must not be 0, because {why}"),
            })?;
        }
        for path in self.tls.iter_mut().flat_map(|tls| [&mut tls.cert, &mut tls.key]) {
            *path = path.to_string_lossy().replace("{id}", &self.node_id.to_string()).into();
        }
        if let Some(stored) = self.stored_id()? {
            self.set_id(stored);
        }
        Ok(())
    }

    fn id_of_host(&self) -> Result<u64, String> {
        let name = self
            .host_name
            .clone()
            .map_or_else(|| std::fs::read_to_string(HOST_NAME_FILE), Ok);
        let name = name.map_err(|error| format!("`host_name` is not set, and the machine's is unknown ({error})"))?;
        let name = name.trim();
        let mut found = self.peers.iter().filter(|peer| is_same_host(peer.host(), name));
        match (found.next(), found.next()) {
            (Some(peer), None) => Ok(peer.id),
            (None, _) => Err(format!("no entry of `peers` has the host name {name}")),
            (Some(_), Some(_)) => Err(format!("several entries of `peers` have the host name {name}")),
        }
    }

    /// The id under which this node has replaced the configured one.
    pub fn stored_id(&self) -> Result<Option<u64>, ConfigError> {
        let path = self.data_dir.join(NODE_ID_FILE);
        let text = match std::fs::read_to_string(&path) {
            Ok(text) => text,
            // Users without access can still check the settings. A node reports such a directory when it opens it.
            Err(error)
                if matches!(
                    error.kind(),
                    ErrorKind::NotFound | ErrorKind::NotADirectory | ErrorKind::PermissionDenied
                ) =>
            {
                return Ok(None);
            }
            Err(source) => return Err(ConfigError::Read { path, source }),
        };
        match text.trim().parse() {
            Ok(stored) if node_id::first(stored) == node_id::first(self.node_id) => Ok(Some(stored)),
            _ => {
                let reason = format!(
                    "names no replacement of node {}. Point this node at its own data directory",
                    self.node_id
                );
                Err(ConfigError::Parse { path, reason })
            }
        }
    }

    /// Changes the id of this node, also in `peers`.
    pub fn set_id(&mut self, id: u64) {
        let before = std::mem::replace(&mut self.node_id, id);
        for peer in self.peers.iter_mut().filter(|peer| peer.id == before) {
            peer.id = id;
        }
    }

    /// Whether this node obtains an unused id by itself when it is empty.
    pub(crate) fn claims_id(&self) -> bool {
        self.bootstrap || self.replace
    }

    /// Whether this is the node that forms the cluster without an operator.
    pub(crate) fn forms_cluster(&self) -> bool {
        self.bootstrap && !self.replace && !self.joins() && self.peers.iter().all(|peer| peer.id >= self.node_id)
    }
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use super::*;

    const SHARED: &str = r#"
        cluster_id = "0190b1a0-0000-7000-8000-000000000001"
        http = "0.0.0.0:8080"
        admin = "0.0.0.0:8091"
        peers = [{ id = 1, addr = "n1.east.test:1" }, { id = 2, addr = "n10:1" }, { id = 3, addr = "n1.west.test:1" }]
        payments = { gateway = "sandbox" }
        tls = { ca = "ca.pem", cert = "node-{id}.pem", key = "node-{id}.key" }
    "#;

    #[test]
    fn a_node_finds_itself_in_shared_settings() {
        let dir = tempfile::tempdir().expect("a directory");
        let on = |host: &str| {
            let mut config: Config = toml::from_str(SHARED).expect("valid settings");
            (config.host_name, config.data_dir) = (Some(host.to_owned()), dir.path().into());
            config.identify().map(|()| config).map_err(|error| error.to_string())
        };
        for (host, id) in [("N1.east", 1), ("n10.test", 2), ("n1.west.test", 3)] {
            assert_eq!(on(host).map(|config| config.node_id), Ok(id));
        }
        assert!(on("n1").expect_err("ambiguous").contains("several"));
        assert!(on("n").expect_err("unknown").contains("no entry"));

        std::fs::write(dir.path().join(NODE_ID_FILE), "2002\n").expect("it can be written");
        let replaced = on("n10").expect("its own directory");
        assert_eq!((replaced.node_id, replaced.peers[1].id), (2_002, 2_002));
        assert_eq!(replaced.tls.expect("it is set").cert.to_str(), Some("node-2.pem"));
        assert!(
            on("n1.east")
                .expect_err("of another node")
                .contains("own data directory")
        );
    }
}
