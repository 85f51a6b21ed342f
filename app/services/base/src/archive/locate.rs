//! The context in which an event, an order or a ticket is found. `None` stands for the live state, which also answers
//! for unknown ids.

use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use catalogue::archive::{ArchiveKey, ArchivedEvent};
use catalogue::backend::{SYSTEM, catch_up_all, read_catalogue};
use futures::future::BoxFuture;
use ledger::archive::MarkState;
use ledger::{EventId, Ledger, OrderId, ShardId, TicketId};

use super::view::ArchiveView;
use crate::{Context, SaleContext};

type Located<'a> = BoxFuture<'a, Result<Option<Context>, Problem>>;

/// Something that one shard keeps for an event.
#[derive(Clone, Copy)]
enum Subject {
    Order(OrderId),
    Ticket(TicketId),
}

impl Subject {
    fn shard(self) -> ShardId {
        match self {
            Self::Order(order) => order.home(),
            Self::Ticket(ticket) => ticket.shard(),
        }
    }

    fn key(self) -> ArchiveKey {
        match self {
            Self::Order(order) => ArchiveKey::order(order),
            Self::Ticket(ticket) => ArchiveKey::ticket(ticket),
        }
    }

    /// `None` if the ledger does not know it. `Some(None)` for closed orders, which never leave their shard.
    fn event_in(self, ledger: &Ledger) -> Option<Option<EventId>> {
        match self {
            Self::Order(id) => match ledger.order(id) {
                Some(order) => Some(Some(order.event)),
                None => ledger.closed_order(id).map(|_| None),
            },
            Self::Ticket(id) => Some(Some(ledger.tickets().get(id)?.section.event)),
        }
    }
}

impl SaleContext {
    /// Whether this cluster has ever sealed an event. If not, the functions that find a context have nothing to do.
    pub fn has_archive(&self) -> bool {
        read_catalogue(&*self.backend, |it| it.archive().last_seal() > 0)
    }
}

impl Context {
    /// A context that shows only this archived event. A change through it restores the event first.
    pub fn in_archive<'a>(&'a self, archived: &'a Arc<ArchivedEvent>) -> BoxFuture<'a, Result<Self, Problem>> {
        Box::pin(async move {
            let live = self.live();
            let open = live.open_archive(archived).await?;
            let view = ArchiveView::new(live.backend.clone(), archived.clone(), open);
            Ok(live.with_backend(Arc::new(view)))
        })
    }

    pub fn for_event(&self, event: EventId) -> Located<'_> {
        Box::pin(async move {
            let live = self.live();
            let (is_restored, shard) = read_catalogue(&*live.backend, |catalogue| {
                let first = catalogue.event(event).and_then(|it| it.plan.sections.first());
                let is_restored = catalogue.archive().restored_at(event).is_some();
                (is_restored, first.map(|section| section.shard))
            });
            // The local replicas of the catalogue and of the shards apply their logs independently. All shards are
            // sealed before the first one drops the event, so one shard shows whether it is leaving.
            let mark = |shard| live.read(shard, |it, _| it.archive_mark(event));
            let is_leaving = shard
                .map(mark)
                .transpose()?
                .flatten()
                .is_some_and(|it| it.state != MarkState::Open);
            if is_leaving || (is_restored && live.is_dropped(event)?) {
                catch_up_all(&*live.backend, live.config.limits.deadline).await?;
            }
            match live.backend.archived_event(event) {
                Some(archived) => live.in_archive(&archived).await.map(Some),
                None => Ok(None),
            }
        })
    }

    /// Whether the local replica of a shard lacks the event because it was archived.
    pub fn is_dropped(&self, event: EventId) -> Result<bool, Problem> {
        for shard in self.router()?.shards() {
            let mark = self.read(shard, |ledger, _| ledger.archive_mark(event))?;
            if mark.is_some_and(|mark| mark.state == MarkState::Dropped) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// `None` for an order that the local replica of its shard lacks is certain: it is in no event that the shard had
    /// dropped before this call.
    ///
    /// # Errors
    /// `NOT_READY` while this node's index is incomplete and does not have the order.
    pub fn for_order(&self, order: OrderId) -> Located<'_> {
        Box::pin(async move { self.live().locate(Subject::Order(order)).await })
    }

    /// As [`Self::for_order`].
    pub fn for_ticket(&self, ticket: TicketId) -> Located<'_> {
        Box::pin(async move { self.live().locate(Subject::Ticket(ticket)).await })
    }

    /// The context of the event that a queue token is for.
    pub async fn for_queue_token(&self, token: &str) -> Result<Option<Self>, Problem> {
        let ticket = self.queue_tokens.authenticate(token)?;
        self.for_event(ticket.event).await
    }

    async fn locate(&self, subject: Subject) -> Result<Option<Self>, Problem> {
        let (shard, deadline) = (subject.shard(), self.config.limits.deadline);
        if !self.has_shard(shard).await? {
            return Ok(None);
        }
        let look = || self.read(shard, |ledger, _| (subject.event_in(ledger), ledger.drops()));
        let (mut known, drops) = look()?;
        if known.is_none() && drops == 0 && !self.has_archive() {
            return Ok(None);
        }
        if known.is_none() {
            if let Some(context) = self.look_up(subject, Duration::ZERO).await?.0 {
                return Ok(Some(context));
            }
            self.backend.catch_up(shard, deadline).await?;
            known = look()?.0;
        }
        if known.is_none() {
            // A shard drops an event only after the catalogue has recorded it.
            self.backend.catch_up(SYSTEM, deadline).await?;
            match self.look_up(subject, deadline).await? {
                (Some(context), _) => return Ok(Some(context)),
                (None, true) => {}
                (None, false) => {
                    let detail = "this node is still indexing the archive";
                    return Err(Problem::new(Code::NOT_READY, detail));
                }
            }
            // Its event may have been restored meanwhile.
            self.backend.catch_up(shard, deadline).await?;
            known = look()?.0;
        }
        match known.flatten() {
            Some(event) => self.for_event(event).await,
            None => Ok(None),
        }
    }

    /// The context of the archived event that has the subject, and whether the index was complete.
    async fn look_up(&self, subject: Subject, wait: Duration) -> Result<(Option<Self>, bool), Problem> {
        let found = self.backend.find_archived(vec![subject.key()], wait).await;
        for (_, event) in found.hits {
            let Some(archived) = self.backend.archived_event(event) else {
                continue;
            };
            let context = self.in_archive(&archived).await?;
            if context.read(subject.shard(), |slice, _| subject.event_in(slice).is_some())? {
                return Ok((Some(context), found.is_complete));
            }
        }
        Ok((None, found.is_complete))
    }
}
