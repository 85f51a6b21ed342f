//! Fetches the state of nodes and of the payment provider over HTTP.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use server::archive_view::{ArchiveView, ArchivedFileView};
use server::config::Role;
use service_client::Request;

use super::provider::Payment;
use super::replica::{Group, Replica};
use crate::admin_client::demanded_authorization;
use crate::endpoint::Endpoint;

/// A node needs a while to serialize a large replica.
const DEADLINE: Duration = Duration::from_secs(60);

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("none of these nodes is a core node, and only core nodes have all shards: name one")]
    NoCoreNode,
    #[error("http://{address}{path}: {source}")]
    Call {
        address: String,
        path: String,
        source: service_client::Error,
    },
    /// Not status 200, or not the expected JSON.
    #[error("http://{address}{path} answered {status}: {body}")]
    Answer {
        address: String,
        path: String,
        status: u16,
        /// The beginning of the body, or the reason why it is malformed.
        body: String,
    },
}

impl Error {
    /// Whether the answer did not come before the deadline.
    pub fn is_timeout(&self) -> bool {
        matches!(
            self,
            Self::Call {
                source: service_client::Error::Deadline,
                ..
            }
        )
    }
}

/// The digest of one group on one node.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Digest {
    pub group: u32,
    /// Index of the last applied entry.
    pub applied: u64,
    /// Digest of the state after that entry.
    pub digest: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct GroupStatus {
    pub group: u32,
    /// `None`: the node knows no leader.
    pub leader: Option<u64>,
    #[serde(default)]
    pub term: u64,
}

/// `GET /admin/status`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Status {
    pub node_id: u64,
    #[serde(default)]
    pub role: Role,
    pub groups: Vec<GroupStatus>,
}

pub async fn json<T: DeserializeOwned>(
    endpoint: impl Into<Endpoint>,
    path: &str,
    deadline: Duration,
) -> Result<T, Error> {
    let endpoint = endpoint.into();
    let address = endpoint.to_string();
    let client = endpoint.client(deadline);
    let get = Request::get(path);
    let failed = |source| Error::Call {
        address: address.clone(),
        path: path.to_owned(),
        source,
    };
    let answered = |status, body| Error::Answer {
        address: address.clone(),
        path: path.to_owned(),
        status,
        body,
    };
    let mut reply = client.call(&get).await.map_err(failed)?;
    let demanded = demanded_authorization(endpoint.address, &reply);
    if let Some(authorization) = demanded.map_err(|reason| answered(reply.status, reason))? {
        let headers = [("Authorization", authorization.as_str())];
        let repeated = client.call(&get.with_headers(&headers)).await;
        reply = repeated.map_err(failed)?;
    }
    let unexpected = |body| answered(reply.status, body);
    if reply.status != 200 {
        let body = String::from_utf8_lossy(&reply.body);
        return Err(unexpected(body.chars().take(200).collect()));
    }
    serde_json::from_slice(&reply.body).map_err(|error| unexpected(error.to_string()))
}

/// The digests of all groups of a node, by group.
pub async fn digests(admin: impl Into<Endpoint>) -> Result<BTreeMap<u32, Digest>, Error> {
    let digests: Vec<Digest> = json(admin, "/admin/digests", DEADLINE).await?;
    let digests = digests.into_iter();
    Ok(digests.map(|digest| (digest.group, digest)).collect())
}

/// The digest of one group; `None` if the node has no replica of it.
pub async fn digest(admin: impl Into<Endpoint>, group: u32) -> Result<Option<Digest>, Error> {
    let path = format!("/admin/digests?group={group}");
    let digests: Vec<Digest> = json(admin, &path, DEADLINE).await?;
    Ok(digests.into_iter().next())
}

pub async fn status(admin: impl Into<Endpoint>, deadline: Duration) -> Result<Status, Error> {
    json(admin, "/admin/status", deadline).await
}

pub async fn role(admin: impl Into<Endpoint>) -> Result<Role, Error> {
    Ok(status(admin, DEADLINE).await?.role)
}

/// The state of all shards of a node. Group 0 has the catalogue, and no seats.
pub async fn replica(admin: impl Into<Endpoint>) -> Result<Replica, Error> {
    let admin = admin.into();
    let is_shard_node = role(admin.clone()).await? == Role::Shard;
    let mut groups = Vec::new();
    let shards = digests(admin.clone()).await?.into_keys();
    for shard in shards.filter(|&group| group != 0) {
        let path = format!("/admin/audit?group={shard}");
        match json(admin.clone(), &path, DEADLINE).await {
            // The shard has moved to another node meanwhile.
            Err(Error::Answer { status: 404, .. }) if is_shard_node => {}
            group => groups.push(Group { shard, ..group? }.normalized()),
        }
    }
    Ok(Replica {
        node: admin.to_string(),
        is_shard_node,
        groups,
    })
}

/// The archived events of a node.
pub async fn archive(admin: impl Into<Endpoint>) -> Result<ArchiveView, Error> {
    json(admin, "/admin/archive", DEADLINE).await
}

/// The contents of an archived event; `None` if it has been restored.
pub async fn archived_file(admin: impl Into<Endpoint>, event: &str) -> Result<Option<ArchivedFileView>, Error> {
    match json(admin, &format!("/admin/archive/audit?event={event}"), DEADLINE).await {
        Err(Error::Answer { status: 410, .. }) => Ok(None),
        answer => answer.map(Some),
    }
}

/// The payments of several sandbox providers; `None` without any provider.
pub async fn payments_of_all(providers: &[SocketAddr]) -> Result<Option<Vec<Payment>>, Error> {
    let mut all = None;
    for &provider in providers {
        let own = payments(provider).await?;
        all.get_or_insert_with(Vec::new).extend(own);
    }
    Ok(all)
}

/// All payments of the sandbox provider.
pub async fn payments(provider: SocketAddr) -> Result<Vec<Payment>, Error> {
    #[derive(Deserialize)]
    struct Ledger {
        payments: Vec<Payment>,
    }
    let ledger: Ledger = json(provider, "/v1/ledger", DEADLINE).await?;
    Ok(ledger.payments)
}
