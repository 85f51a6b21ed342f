//! The HTTP API's port to the cluster ([`SaleBackend`]) on a front: views instead of replicas.
//!
//! Reads of a ledger fail with [`NoReplica`], after which the request is forwarded.

use std::future::{pending, ready};
use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{BackendError, Committed, Freshness, Missing, NoReplica, SaleBackend, Shards};
use catalogue::{Catalogue, EventRecord, House, Lookup, Restore};
use cluster::route::Router;
use futures::future::BoxFuture;
use ledger::queue::RoomView;
use ledger::seats::SeatsView;
use ledger::{Command, EventId, Ledger, Outcome, ShardId, Timestamp};
use people::HouseId;
use prost::Message;
use proto::v1;
use proto::v1::front_query::Kind;
use raft_node::front::FrontClient;
use raft_node::platform::Entropy;
use raft_node::platform::tls::Tls;
use raft_node::watch;

use super::cores::Cores;
use super::views::Views;
use super::wire;
use crate::backend::decode_committed;

/// How long a core node may take for a lookup before the next one is asked.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(1);

type Proposed<'a, T> = BoxFuture<'a, Result<Committed<T>, BackendError>>;

pub(super) struct FrontBackend {
    pub(super) client: FrontClient,
    pub(super) cores: Arc<Cores>,
    pub(super) views: Arc<Views>,
    pub(super) entropy: Arc<dyn Entropy>,
    pub(super) peer_tls: Option<Arc<Tls>>,
    pub(super) draining: watch::Sender<bool>,
}

impl Shards for FrontBackend {
    fn now(&self) -> Timestamp {
        Timestamp(self.cores.now_ms())
    }

    fn propose(&self, shard: ShardId, command: Command, deadline: Duration) -> Proposed<'_, Outcome> {
        let bytes = proto::encode_command(&command);
        Box::pin(async move {
            let once = |left| {
                let committed = self.client.propose(shard.0.into(), bytes.clone(), left);
                async move { decode_committed(shard, committed.await, proto::decode_outcome) }
            };
            crate::repeated_proposal::propose(shard, &command, deadline, once).await
        })
    }

    fn read(&self, shard: ShardId, _: &mut dyn FnMut(&Ledger, Freshness)) -> Result<(), NoReplica> {
        Err(NoReplica { shard })
    }

    fn changed(&self, _: ShardId, _: u64) -> BoxFuture<'_, ()> {
        Box::pin(pending())
    }

    fn read_seats(
        &self,
        shard: ShardId,
        event: EventId,
        look: &mut dyn FnMut(SeatsView<'_>, Freshness),
    ) -> Result<(), NoReplica> {
        let read = self
            .views
            .read_shard(event, shard, |view, age| look(view.seats.view(), age));
        read.ok_or(NoReplica { shard })
    }

    fn read_room(
        &self,
        shard: ShardId,
        event: EventId,
        look: &mut dyn FnMut(Option<RoomView<'_>>, Freshness),
    ) -> Result<(), NoReplica> {
        let read = self.views.read_shard(event, shard, |view, age| {
            look(view.room.as_ref().map(|room| room.view()), age);
        });
        read.ok_or(NoReplica { shard })
    }

    fn seats_changed(&self, shard: ShardId, event: EventId, index: u64) -> BoxFuture<'_, ()> {
        Box::pin(self.views.changed(event, shard, index))
    }

    fn look_up(&self, shard: ShardId, lookup: Lookup) -> BoxFuture<'_, Result<Option<u64>, NoReplica>> {
        let (Lookup::RosterIndex { buyer, .. }
        | Lookup::TurnEnd { buyer, .. }
        | Lookup::Home { buyer, .. }
        | Lookup::OpenOrder { buyer, .. }) = lookup;
        let kind = Some(Kind::Lookup(wire::encode_lookup(shard, lookup)));
        let query = wire::bytes(&v1::FrontQuery { kind });
        Box::pin(async move {
            for node in self.cores.in_order(buyer.0 as u64) {
                let answer = self.client.query(node, query.clone(), LOOKUP_TIMEOUT).await;
                match answer.map(v1::LookupAnswer::decode) {
                    Ok(Ok(answer)) => return Ok(answer.value),
                    failed => tracing::debug!(node, ?failed, "a lookup failed"),
                }
            }
            Err(NoReplica { shard })
        })
    }
}

impl SaleBackend for FrontBackend {
    fn entropy(&self, bytes: &mut [u8]) {
        self.entropy.fill(bytes);
    }

    fn router(&self) -> Option<Router> {
        self.views.read_catalogue(Catalogue::router)
    }

    fn version(&self) -> u16 {
        self.views.read_catalogue(Catalogue::version)
    }

    /// The catalogue has only the events that have a view, with their houses and documents.
    fn read_catalogue(&self, look: &mut dyn FnMut(&Catalogue)) {
        self.views.read_catalogue(look);
    }

    fn event(&self, event: EventId) -> Option<Arc<EventRecord>> {
        self.views.event(event)
    }

    fn house(&self, house: HouseId) -> Option<Arc<House>> {
        self.views.read_catalogue(|it| it.house(house).cloned())
    }

    fn restores(&self) -> Vec<Restore> {
        self.views.read_catalogue(|it| it.restores().to_vec())
    }

    fn catch_up(&self, shard: ShardId, _: Duration) -> BoxFuture<'_, Result<(), BackendError>> {
        Box::pin(ready(Err(NoReplica { shard }.into())))
    }

    fn stopping(&self) -> BoxFuture<'_, ()> {
        let mut draining = self.draining.receiver();
        Box::pin(async move {
            draining.eventually(|draining| *draining).await;
        })
    }

    fn has_disk_space(&self) -> bool {
        self.cores.has_disk_space()
    }

    fn ready(&self) -> Result<(), Vec<Missing>> {
        let mut missing = Vec::new();
        let mut miss = |what, detail: String| missing.push(Missing { what, detail });
        if *self.draining.borrow() {
            miss("draining", "this node is stopping".to_owned());
        }
        if !self.cores.has_current() {
            miss("core", self.cores.why_unusable());
        } else if self.router().is_none() {
            miss("core", "the cluster has not registered its nodes yet".to_owned());
        }
        if let Some(tls) = &self.peer_tls
            && let Err(error) = tls.check_own_certificate()
        {
            miss("certificate", error.to_string());
        }
        if missing.is_empty() { Ok(()) } else { Err(missing) }
    }
}
