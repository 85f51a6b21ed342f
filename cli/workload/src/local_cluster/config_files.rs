//! Writes the configuration file of a node, and reads it for a restart.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use server::config::{ChallengeMode, LegalSettings, Role};

use super::{Cluster, Error, Node, Plan};

pub const IMPRINT: &str =
    "This shop is a demonstration.\n\nIts events and places are invented, and no card is charged.";

/// The configuration that `usher start --config` reads.
#[derive(Serialize)]
struct NodeConfig<'a> {
    cluster_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    role: Option<Role>,
    #[serde(flatten)]
    member: Option<MemberConfig<'a>>,
    http: SocketAddr,
    admin: SocketAddr,
    /// Absent if the node's further settings have it, as `legal`.
    #[serde(skip_serializing_if = "Option::is_none")]
    shop_name: Option<&'static str>,
    shards: u16,
    dev: bool,
    challenge: ChallengeMode,
    #[serde(skip_serializing_if = "Option::is_none")]
    trusted_proxies: Option<[&'static str; 1]>,
    payments: PaymentsConfig,
    peers: Vec<PeerConfig>,
    #[serde(skip_serializing_if = "Option::is_none")]
    legal: Option<LegalSettings>,
    #[serde(skip_serializing_if = "Option::is_none")]
    raft: Option<toml::Table>,
    clients: Clients,
    webhooks: Webhooks,
    #[serde(flatten)]
    further: &'a toml::Table,
}

/// The settings that a front does not have.
#[derive(Serialize)]
struct MemberConfig<'a> {
    node_id: u64,
    data_dir: &'a Path,
    peer: SocketAddr,
}

#[derive(Serialize)]
struct Webhooks {
    send: bool,
    allow: [&'static str; 2],
    allow_http: bool,
}

#[derive(Serialize)]
struct Clients {
    person_per_second: u32,
    program_per_second: u32,
}

#[derive(Serialize)]
struct PaymentsConfig {
    gateway: &'static str,
    url: String,
    webhook_secret: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    fallback: Option<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    accounts: Vec<AccountConfig>,
}

#[derive(Serialize)]
struct AccountConfig {
    name: &'static str,
    gateway: &'static str,
    url: String,
    webhook_secret_file: PathBuf,
}

#[derive(Serialize, Deserialize)]
struct PeerConfig {
    id: u64,
    addr: String,
}

/// The settings that a node keeps when another process starts it again.
#[derive(Deserialize)]
pub(super) struct Stored {
    pub cluster_id: uuid::Uuid,
    pub peer: SocketAddr,
    pub admin: SocketAddr,
    shards: u16,
    peers: Vec<PeerConfig>,
}

impl Stored {
    /// Reads the first node's file, which must belong to a cluster with the plan's numbers of nodes and shards.
    pub fn read(plan: &Plan) -> Result<Self, Error> {
        let path = Node::config_file(&plan.dir, 1);
        let parse = |text: String| toml::from_str::<Self>(&text).map_err(io::Error::other);
        let stored = std::fs::read_to_string(&path).and_then(parse);
        let stored = stored.map_err(|source| Error::File { path, source })?;
        if (stored.peers.len() as u64, stored.shards) == (plan.nodes, plan.shards) {
            Ok(stored)
        } else {
            Err(Error::OtherCluster(plan.dir.clone()))
        }
    }
}

/// Also writes the file with the secret of the second account.
fn payments(cluster: &Cluster) -> Result<PaymentsConfig, Error> {
    let mut accounts = Vec::new();
    if let Some(second) = &cluster.second_provider {
        let path = cluster.dir.join("webhook-secret");
        if let Err(source) = std::fs::write(&path, &cluster.webhook_secret) {
            return Err(Error::File { path, source });
        }
        accounts.push(AccountConfig {
            name: second.account,
            gateway: "sandbox",
            url: format!("http://{}", second.address),
            webhook_secret_file: path,
        });
    }
    Ok(PaymentsConfig {
        gateway: "sandbox",
        url: format!("http://{}", cluster.provider.address),
        webhook_secret: cluster.webhook_secret.clone(),
        fallback: accounts.first().map(|it| it.name),
        accounts,
    })
}

/// Writes the configuration of `node`, which lists `peers`.
pub(super) fn write<'a>(cluster: &Cluster, node: &Node, peers: impl Iterator<Item = &'a Node>) -> Result<(), Error> {
    let peer = |node: &Node| PeerConfig {
        id: node.id,
        addr: node.advertised_peer.to_string(),
    };
    let is_unset = |key: &str| !node.settings.contains_key(key);
    let limits = &cluster.limits;
    let person_per_second = limits.person_per_second;
    let config = NodeConfig {
        cluster_id: cluster.id.to_string(),
        role: (node.role != Role::Core).then_some(node.role),
        member: (node.role != Role::Front).then_some(MemberConfig {
            node_id: node.id,
            data_dir: &node.dir,
            peer: node.peer,
        }),
        http: node.http,
        admin: node.admin,
        shop_name: is_unset("shop_name").then_some("Lindhaven Tickets"),
        shards: cluster.shards,
        dev: true,
        payments: payments(cluster)?,
        peers: peers.map(peer).collect(),
        legal: is_unset("legal").then(|| LegalSettings {
            imprint: Some(IMPRINT.to_owned()),
            ..LegalSettings::default()
        }),
        raft: cluster
            .raft
            .as_ref()
            .map(|timing| toml::Table::try_from(timing).expect("plain values")),
        challenge: limits.challenge,
        trusted_proxies: limits.is_behind_proxy.then_some(["127.0.0.0/8"]),
        clients: Clients {
            person_per_second,
            // Simulated buyers have tokens of the development issuer.
            program_per_second: person_per_second,
        },
        webhooks: Webhooks {
            send: cluster.sends_webhooks,
            allow: ["127.0.0.0/8", "::1"],
            allow_http: true,
        },
        further: &node.settings,
    };
    let text = toml::to_string(&config).expect("plain values under plain keys");
    std::fs::write(&node.config, text).map_err(|source| Error::File {
        path: node.config.clone(),
        source,
    })
}

/// The admin addresses in the nodes' files in `dir`, and in `dir/cluster` for benchmarks that start one cluster after
/// the other. A file that is being written or deleted is left out.
pub(super) fn admin_addresses(dir: &Path) -> Vec<SocketAddr> {
    let admin = |file: PathBuf| {
        let settings: toml::Table = server::config::read_toml(&file).ok()?;
        settings.get("admin")?.as_str()?.parse().ok()
    };
    let files = |dir: PathBuf| {
        (1..)
            .map(move |id| Node::config_file(&dir, id))
            .take_while(|file| file.exists())
    };
    let dirs = [dir.to_owned(), dir.join("cluster")];
    dirs.into_iter().flat_map(files).filter_map(admin).collect()
}
