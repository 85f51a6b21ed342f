//! The setting `peers`, and the sections `[tls]` and `[raft]`: addresses, certificates and timing between nodes.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::Config;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Peer {
    pub id: u64,
    /// `host:port` of the node's `peer` address.
    pub addr: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TlsPaths {
    pub ca: PathBuf,
    pub cert: PathBuf,
    pub key: PathBuf,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct RaftTiming {
    pub heartbeat_ms: u64,
    pub election_min_ms: u64,
    pub election_max_ms: u64,
    pub snapshot_every_entries: u64,
    pub check_every_s: u32,
}

impl Default for RaftTiming {
    fn default() -> Self {
        Self {
            heartbeat_ms: 150,
            election_min_ms: 500,
            election_max_ms: 1_000,
            snapshot_every_entries: 20_000,
            check_every_s: 300,
        }
    }
}

impl Config {
    /// Node id to `host:port`.
    pub fn peer_map(&self) -> BTreeMap<u64, String> {
        self.peers.iter().map(|peer| (peer.id, peer.addr.clone())).collect()
    }
}
