//! Serves the commands, queries and forwarded requests of fronts. A shard node only takes their commands.

mod forwarded;
mod views;

use std::sync::Arc;

use base::Context;
use bytes::Bytes;
use catalogue::SettingDigest;
use catalogue::backend::{SYSTEM, SaleBackend, Shards, read_people};
use cluster::SYSTEM_GROUP;
use futures::future::BoxFuture;
use ledger::{Command, Timestamp};
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use raft_node::Node;
use raft_node::front::{FrontService, Pieces};

pub(crate) use self::forwarded::ForwardedRequests;
pub(super) use self::views::house_revision;
use super::wire;
use crate::backend::NodeBackend;

const CORE_NODE_NEEDED: &str = "it is a shard node";
/// Ended sessions in one answer, which then has about 1.4 MB.
const ENDED_SESSIONS_MAX: usize = 65_536;

pub(crate) struct ServiceForFronts {
    /// `None` on a shard node.
    pub(crate) core: Option<Arc<CoreParts>>,
}

/// The parts of a core node that answer fronts.
pub(crate) struct CoreParts {
    pub(crate) node: Arc<Node>,
    pub(crate) backend: Arc<NodeBackend>,
    pub(crate) context: Context,
    pub(crate) key_fingerprint: Vec<u8>,
    /// Hashes of this node's shared settings.
    pub(crate) digests: Vec<SettingDigest>,
    pub(crate) forwarded: Arc<ForwardedRequests>,
}

/// Whether a command is one that a buyer's own visit, reservation, release or join needs. A front can take no money,
/// issue no ticket and change no event.
fn is_of_buyers(command: &Command) -> bool {
    match command {
        Command::OpenOrder(order) => order.office.is_none() && order.voucher.is_none() && order.instead_of.is_none(),
        Command::HoldLeg(_)
        | Command::RecordHeld { .. }
        | Command::CloseOrder { .. }
        | Command::ClaimHomes { .. }
        | Command::LinkMailbox { .. }
        | Command::CountVisits { .. }
        | Command::JoinQueue { .. }
        | Command::JoinWithCodes { .. }
        | Command::JoinUnverified { .. } => true,
        _ => false,
    }
}

impl FrontService for ServiceForFronts {
    fn allows(&self, group: u32, command: &[u8]) -> bool {
        group != SYSTEM_GROUP && proto::decode_command(command).is_ok_and(|it| is_of_buyers(&it))
    }

    fn query(&self, query: Bytes) -> BoxFuture<'static, Result<Bytes, String>> {
        let core = self.core.clone();
        Box::pin(async move { core.ok_or(CORE_NODE_NEEDED)?.answer(query).await })
    }

    fn open_stream(&self, inbound: Pieces) -> Result<Pieces, String> {
        let core = self.core.as_ref().ok_or(CORE_NODE_NEEDED)?;
        core.forwarded.open(inbound)
    }
}

impl CoreParts {
    async fn answer(&self, query: Bytes) -> Result<Bytes, String> {
        let query = v1::FrontQuery::decode(query).map_err(|error| error.to_string())?;
        if self.backend.is_rebuilding() {
            return Err("it is rebuilding its state".to_owned());
        }
        match query.kind.ok_or("its release does not know this query")? {
            Kind::Status(_) => Ok(wire::bytes(&self.status())),
            Kind::RefundCheck(order) => crate::refund_check::answer(&self.context, order).await,
            Kind::Incidents(reports) => {
                let known = crate::incident_reports::answer(&self.context, reports);
                Ok(wire::bytes(&known))
            }
            Kind::Views(query) => Ok(wire::bytes(&self.views(query).await?)),
            Kind::Lookup(query) => {
                let (shard, lookup) = wire::decode_lookup(query).map_err(|it| it.to_string())?;
                let value = self.backend.look_up(shard, lookup).await;
                let value = value.map_err(|error| error.to_string())?;
                Ok(wire::bytes(&v1::LookupAnswer { value }))
            }
            Kind::EndedSessions(query) => {
                let (sessions, next) = read_people(&*self.backend, |people, _| {
                    people.ended_sessions(Timestamp(query.from_ms), ENDED_SESSIONS_MAX)
                });
                Ok(wire::bytes(&v1::EndedSessions {
                    sessions: proto::wire::Wire::encode(&sessions),
                    next_ms: next.0,
                }))
            }
        }
    }

    fn status(&self) -> v1::CoreStatus {
        let system = self.backend.freshness(SYSTEM);
        let cluster = catalogue::backend::read_catalogue(&*self.backend, |it| it.cluster_excerpt());
        let leaders = self.node.status().into_iter().filter_map(|status| {
            let (group, node) = (status.group, status.leader?);
            Some(v1::GroupLeader { group, node })
        });
        v1::CoreStatus {
            is_ready: self.forwarded.is_open() && self.backend.ready().is_ok(),
            key_fingerprint: self.key_fingerprint.clone(),
            system: Some(v1::ReplicaAge {
                index: system.index,
                age_ms: system.age_ms,
            }),
            cluster: wire::encode_excerpt(&cluster),
            leaders: leaders.collect(),
            now_ms: self.backend.now().0,
            has_disk_space: self.backend.has_disk_space(),
            settings: proto::wire::Wire::encode(&self.digests),
        }
    }
}
