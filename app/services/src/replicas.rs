//! Reads of the node's local replicas, with problems as errors.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::backend::{Freshness, SYSTEM};
use catalogue::{CatalogueRejection, EventRecord, backend};
use cluster::route::Router;
use ledger::{EventId, Ledger, ShardId};

use crate::clients::Client;
use crate::{Context, rejections};

/// Replicas that may be older are not shown to buyers as the current state. Healthy ones are younger than 2 s; an
/// election takes up to 5 s.
pub(crate) const CURRENT_MS_MAX: u64 = 10_000;

impl Context {
    /// Reads an uploaded file on the bounded pool for imports.
    ///
    /// # Errors
    /// `OVERLOADED` if too many files wait.
    pub async fn import<T: Send + 'static>(
        &self,
        client: Client,
        read: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        self.imports.run(client.0, read).await
    }

    /// An event from the local replica of the catalogue.
    pub fn event(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        self.backend
            .event(event)
            .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event"))
    }

    /// An event whose tickets are requested.
    ///
    /// # Errors
    /// `SALE_CLOSED` for an archived event, without loading its file.
    pub(crate) fn event_on_sale(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        self.event(event)
            .map_err(|unknown| match self.backend.archived_event(event) {
                Some(_) => Problem::new(Code::SALE_CLOSED, "the sale has ended"),
                None => unknown,
            })
    }

    /// Checks that all replicas of a shard can decode the commands of a cluster version.
    ///
    /// # Errors
    /// `NOT_READY` until an operator has raised the cluster version after an upgrade.
    pub fn require_version(&self, shard: ShardId, version: u16) -> Result<(), Problem> {
        match self.read(shard, |ledger, _| ledger.version())? >= version {
            true => Ok(()),
            false => Err(Problem::new(
                Code::NOT_READY,
                format!(
                    "possible from cluster version {version} on (`usher cluster upgrade --finish`)"
                ),
            )),
        }
    }

    /// An event that its organizer changes. It may have been created through another node, so a replica that lacks it
    /// catches up first.
    ///
    /// # Errors
    /// `EVENT_UNKNOWN` only if no node has acknowledged the event. `EVENT_ARCHIVED` if it is archived, and this context does not show it.
    pub async fn event_to_change(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        if let Ok(record) = self.event(event) {
            return Ok(record);
        }
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        self.event(event)
            .map_err(|unknown| match self.backend.archived_event(event) {
                Some(_) => rejections::catalogue(CatalogueRejection::EventArchived),
                None => unknown,
            })
    }

    pub fn router(&self) -> Result<Router, Problem> {
        self.backend
            .router()
            .ok_or_else(|| Problem::new(Code::NOT_READY, "the cluster is not initialized"))
    }

    /// Like [`Self::read`], for answers that buyers act on and ask for often.
    ///
    /// # Errors
    /// `NOT_READY` while the replica may be older than [`CURRENT_MS_MAX`], as after a start without a quorum: a queue
    /// position would seem to get worse. This does not wait, because many thousands of buyers ask at once.
    pub fn read_current<T>(
        &self,
        shard: ShardId,
        look: impl FnOnce(&Ledger, Freshness) -> T,
    ) -> Result<T, Problem> {
        if self.is_current(shard)? {
            return self.read(shard, look);
        }
        let detail = "this node has not caught up with the cluster";
        Err(Problem::new(Code::NOT_READY, detail).retry_after_s(2))
    }

    /// Whether the local replica of `shard` is at most [`CURRENT_MS_MAX`] old.
    pub(crate) fn is_current(&self, shard: ShardId) -> Result<bool, Problem> {
        self.read(shard, |_, freshness| freshness.age_ms <= CURRENT_MS_MAX)
    }

    /// Waits until the local replica of `shard` can be shown to buyers as the current state.
    ///
    /// # Errors
    /// The replica may be older than [`CURRENT_MS_MAX`] and could not catch up before the request's deadline.
    pub async fn ensure_current(&self, shard: ShardId) -> Result<(), Problem> {
        if !self.is_current(shard)? {
            let deadline = self.config.limits.deadline;
            self.backend.catch_up(shard, deadline).await?;
        }
        Ok(())
    }

    /// Reads the local replica of a shard. `look` runs under the replica's lock and must be short.
    ///
    /// # Errors
    /// `NO_REPLICA`. Callers pass it on: an absent replica is not absent data.
    pub fn read<T>(
        &self,
        shard: ShardId,
        look: impl FnOnce(&Ledger, Freshness) -> T,
    ) -> Result<T, Problem> {
        Ok(backend::read(&*self.backend, shard, look)?)
    }
}
