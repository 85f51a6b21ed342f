//! `usher cert create-cluster`: all certificates that a configuration file calls for.

use std::path::Path;

use raft_node::platform::tls::{node_name, role_name};
use serde::Deserialize;
use server::config::{Peer, read_toml};
use uuid::Uuid;

use super::issue::Usage;
use super::{AUTHORITY, AUTHORITY_DAYS, Directory, with_hosts};
use crate::{CliError, print_line};

#[derive(Deserialize)]
struct Members {
    cluster_id: Uuid,
    peers: Vec<Peer>,
}

pub(super) fn create(directory: &Directory, config: &Path, days: u32) -> Result<(), CliError> {
    let Members { cluster_id, peers } = read_toml(config)?;
    let (cluster, mut wanted) = (cluster_id.as_u128(), Vec::new());
    for peer in &peers {
        let hosts = [peer.host(), "localhost", "127.0.0.1"].map(str::to_owned);
        let names = with_hosts(node_name(cluster, peer.id), hosts.into())?;
        wanted.push((format!("node-{}", peer.id), names, Usage::ClientAndServer));
    }
    for role in [server::OPERATOR, server::READER] {
        wanted.push((role.to_owned(), vec![role_name(cluster, role)], Usage::Client));
    }
    let file = |stem: &str| directory.dir.join(format!("{stem}.pem"));
    if !file(AUTHORITY).exists() {
        directory.create_authority(AUTHORITY_DAYS)?;
    }
    for (stem, names, usage) in wanted {
        if directory.renew || !file(&stem).exists() {
            directory.issue(&stem, names, days, usage)?;
        } else {
            print_line(&format!("{} is kept (--renew replaces it)", file(&stem).display()));
        }
    }
    Ok(())
}
