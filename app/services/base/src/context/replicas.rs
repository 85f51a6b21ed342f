//! Reads of the node's local replicas, with problems as errors.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::backend::{self, Freshness, NoReplica, SYSTEM, read_catalogue};
use catalogue::{CatalogueRejection, EventRecord};
use cluster::route::Router;
use ledger::events::Sale;
use ledger::queue::RoomView;
use ledger::seats::SeatsView;
use ledger::{EventId, Ledger, ShardId};

use crate::{Context, SaleContext, rejections};

/// Replicas that may be older are not shown to buyers as the current state. Healthy ones are younger than 2 s; an
/// election takes up to 5 s.
pub const CURRENT_MS_MAX: u64 = 10_000;

fn not_current() -> Problem {
    let detail = "this node has not caught up with the cluster";
    Problem::new(Code::NOT_READY, detail).retry_after_s(2)
}

impl SaleContext {
    /// An event from the local replica of the catalogue. The phase of a tour counts as unknown.
    pub fn event(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        let record = self.backend.event(event).filter(|it| !it.plan.is_phase());
        record.ok_or_else(rejections::unknown_event)
    }

    /// As [`Self::event`], for the owner of a waiting room.
    pub fn event_or_phase(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
        self.backend.event(event).ok_or_else(rejections::unknown_event)
    }

    /// An event whose tickets are requested.
    ///
    /// # Errors
    /// `SALE_CLOSED` for an archived event, without loading its file.
    pub fn event_on_sale(&self, event: EventId) -> Result<Arc<EventRecord>, Problem> {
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
        if self.read(shard, |ledger, _| ledger.version())? >= version {
            Ok(())
        } else {
            Err(Problem::new(
                Code::NOT_READY,
                format!("possible from cluster version {version} on (`usher cluster upgrade --finish`)"),
            ))
        }
    }

    pub fn router(&self) -> Result<Router, Problem> {
        self.backend
            .router()
            .ok_or_else(|| Problem::new(Code::NOT_READY, "the cluster is not initialized"))
    }

    /// Whether the cluster has the shard that an id or a cursor names. The local catalogue may lack a shard that was
    /// just added, so it catches up before the answer is `false`.
    pub async fn has_shard(&self, shard: ShardId) -> Result<bool, Problem> {
        let router = self.router()?;
        if shard.0 <= router.count() {
            return Ok(router.contains(shard));
        }
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        Ok(self.router()?.contains(shard))
    }

    /// The shards that have or had an event. For an event that the local catalogue lacks, all shards.
    pub fn shards_of(&self, event: EventId) -> Result<Vec<ShardId>, Problem> {
        match read_catalogue(&*self.backend, |catalogue| catalogue.shards_of(event)) {
            Some(shards) => Ok(shards.into_iter().collect()),
            None => Ok(self.router()?.shards().collect()),
        }
    }

    /// Like [`Self::read`], for the seats of one event. It works on a front node too.
    pub fn read_seats<T>(
        &self,
        shard: ShardId,
        event: EventId,
        look: impl FnOnce(SeatsView<'_>, Freshness) -> T,
    ) -> Result<T, Problem> {
        let (mut look, mut result) = (Some(look), None);
        self.backend.read_seats(shard, event, &mut |seats, freshness| {
            result = look.take().map(|look| look(seats, freshness));
        })?;
        Ok(result.ok_or(NoReplica { shard })?)
    }

    /// Like [`Self::read_seats`], for an event's waiting room. The result is `None` until its shard has installed one.
    pub fn read_room<T>(
        &self,
        record: &EventRecord,
        look: impl FnOnce(RoomView<'_>) -> T,
    ) -> Result<(Option<T>, Freshness), Problem> {
        let (shard, event) = (record.plan.rules.waiting_room_shard, record.plan.event);
        let (mut look, mut result) = (Some(look), None);
        self.backend.read_room(shard, event, &mut |room, freshness| {
            result = look.take().map(|look| (room.map(look), freshness));
        })?;
        Ok(result.ok_or(NoReplica { shard })?)
    }

    /// Like [`Self::read_room`], for answers that buyers act on and ask for often.
    ///
    /// # Errors
    /// `NOT_READY` while the waiting room may be older than [`CURRENT_MS_MAX`], as after a start without a quorum: a
    /// queue position would seem to get worse. This does not wait, because many thousands of buyers ask at once.
    pub fn read_current_room<T>(
        &self,
        record: &EventRecord,
        look: impl FnOnce(RoomView<'_>) -> T,
    ) -> Result<Option<T>, Problem> {
        let (result, freshness) = self.read_room(record, look)?;
        if freshness.age_ms <= CURRENT_MS_MAX {
            Ok(result)
        } else {
            Err(not_current())
        }
    }

    /// Like [`Self::read`], and `NOT_READY` in the case of [`Self::read_current_room`].
    pub fn read_current<T>(&self, shard: ShardId, look: impl FnOnce(&Ledger, Freshness) -> T) -> Result<T, Problem> {
        if self.is_current(shard)? {
            self.read(shard, look)
        } else {
            Err(not_current())
        }
    }

    /// Whether the local replica of `shard` is at most [`CURRENT_MS_MAX`] old.
    pub fn is_current(&self, shard: ShardId) -> Result<bool, Problem> {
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
    pub fn read<T>(&self, shard: ShardId, look: impl FnOnce(&Ledger, Freshness) -> T) -> Result<T, Problem> {
        Ok(backend::read(&*self.backend, shard, look)?)
    }
}

impl Context {
    /// Whether an event waits to be resumed after the repair of a shard. Its online sale may have ended.
    pub fn is_paused_by_repair(&self, record: &EventRecord) -> bool {
        let event = record.plan.event;
        matches!(record.plan.rules.sale, Sale::Paused | Sale::Closed)
            && read_catalogue(&*self.backend, |it| it.repairs().paused.contains(&event))
    }

    /// Whether a sale waits for its opening time, or will when its pause has ended.
    pub fn is_scheduled(&self, record: &EventRecord) -> bool {
        let (rules, now) = (&record.plan.rules, self.backend.now());
        rules.unpaused_sale(now) == Sale::Scheduled
            || rules.sale == Sale::Paused && now < rules.opens_at && self.is_paused_by_repair(record)
    }

    /// Checks that the box office may give out seats of an event. It ignores an organizer's pause, but not that of a
    /// repair.
    ///
    /// # Errors
    /// `SALE_PAUSED` while lost tickets can have seats that look available.
    pub fn require_known_seats(&self, record: &EventRecord) -> Result<(), Problem> {
        if self.is_paused_by_repair(record) {
            let detail = "a repair has paused this event, because lost tickets can have its available seats; block those, then resume the sale";
            return Err(Problem::new(Code::SALE_PAUSED, detail));
        }
        Ok(())
    }

    /// An event that its organizer changes. It may have been created through another node, so a replica that lacks it
    /// catches up first.
    ///
    /// # Errors
    /// `EVENT_UNKNOWN` only if no node has acknowledged the event. `EVENT_ARCHIVED` if it is archived, and this context
    /// does not show it.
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
}

/// Parses the query parameter `consistency`: whether the answer must include everything that any node
/// acknowledged before the request.
pub fn linearizable(consistency: Option<&str>) -> Result<bool, Problem> {
    match consistency {
        None | Some("local") => Ok(false),
        Some("linearizable") => Ok(true),
        Some(_) => Err(Problem::new(Code::QUERY_INVALID, "local or linearizable").at("consistency")),
    }
}
