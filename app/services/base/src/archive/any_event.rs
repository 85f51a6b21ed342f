//! Events that may be live or archived, as far as the catalogue describes them. Nothing here loads orders.

use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use catalogue::archive::file::read_holdings;
use catalogue::archive::{ArchivedEvent, Holdings};
use catalogue::backend::{SYSTEM, read_catalogue};
use ledger::{BuyerId, EventId, Timestamp};

use super::{in_file, unreadable};
use crate::Context;

#[derive(Clone)]
pub enum AnyEvent {
    Live(Arc<EventRecord>),
    Archived(Arc<ArchivedEvent>),
}

impl AnyEvent {
    pub fn id(&self) -> EventId {
        match self {
            Self::Live(record) => record.plan.event,
            Self::Archived(archived) => archived.event,
        }
    }

    pub fn organizer(&self) -> u128 {
        match self {
            Self::Live(record) => record.organizer,
            Self::Archived(archived) => archived.organizer,
        }
    }

    pub fn is_phase(&self) -> bool {
        match self {
            Self::Live(record) => record.plan.is_phase(),
            Self::Archived(archived) => archived.is_phase(),
        }
    }

    pub fn name(&self) -> &str {
        match self {
            Self::Live(record) => &record.name,
            Self::Archived(archived) => &archived.name,
        }
    }

    pub fn venue(&self) -> &str {
        match self {
            Self::Live(record) => &record.venue,
            Self::Archived(archived) => &archived.venue,
        }
    }

    /// `None` if the event is archived.
    pub fn live_record(&self) -> Option<&EventRecord> {
        match self {
            Self::Live(record) => Some(record),
            Self::Archived(_) => None,
        }
    }

    /// ISO 4217.
    pub fn currency(&self) -> [u8; 3] {
        match self {
            Self::Live(record) => record.plan.rules.currency,
            Self::Archived(archived) => archived.currency,
        }
    }

    pub fn created_at(&self) -> Timestamp {
        match self {
            Self::Live(record) => record.created_at,
            Self::Archived(archived) => archived.created_at,
        }
    }

    pub fn starts_at(&self) -> Option<Timestamp> {
        match self {
            Self::Live(record) => record.details.starts_at,
            Self::Archived(archived) => archived.starts_at,
        }
    }

    /// IANA name; empty if the event has none.
    pub fn time_zone(&self) -> &str {
        match self {
            Self::Live(record) => &record.details.time_zone,
            Self::Archived(archived) => &archived.time_zone,
        }
    }

    /// Id of the question for the name on a ticket.
    pub fn name_question(&self) -> Option<u32> {
        match self {
            Self::Live(record) => record.name_questions().next(),
            Self::Archived(archived) => archived.name_questions.first().copied(),
        }
    }
}

impl Context {
    /// An event of the local catalogue replica. The phase of a tour counts as unknown.
    pub fn any_event(&self, event: EventId) -> Option<AnyEvent> {
        self.any_event_or_phase(event).filter(|it| !it.is_phase())
    }

    pub fn any_event_or_phase(&self, event: EventId) -> Option<AnyEvent> {
        let context = self.live();
        let live = || context.backend.event(event).map(AnyEvent::Live);
        let archived = || context.backend.archived_event(event).map(AnyEvent::Archived);
        // It can be restored between the first two reads.
        live().or_else(archived).or_else(live)
    }

    /// As [`Self::any_event`]. A replica that lacks the event catches up first.
    ///
    /// # Errors
    /// `EVENT_UNKNOWN` only if no node has acknowledged the event.
    pub async fn acknowledged_event(&self, event: EventId) -> Result<AnyEvent, Problem> {
        if let Some(known) = self.any_event(event) {
            return Ok(known);
        }
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        self.any_event(event).ok_or_else(crate::rejections::unknown_event)
    }

    /// The events that `is_wanted` accepts by their id and house, each once: the live ones by id, then the archived
    /// ones by id.
    pub fn any_events(&self, is_wanted: impl Fn(EventId, u128) -> bool) -> Vec<AnyEvent> {
        read_catalogue(&*self.backend, |catalogue| {
            let live = catalogue.events();
            let live = live.filter(|it| !it.plan.is_phase() && is_wanted(it.plan.event, it.organizer));
            let archived = catalogue.archive().events();
            let archived = archived.filter(|it| !it.is_phase() && is_wanted(it.event, it.organizer));
            let archived = archived.cloned().map(AnyEvent::Archived);
            live.cloned().map(AnyEvent::Live).chain(archived).collect()
        })
    }

    /// That of an archived event is read from the beginning of its file.
    pub async fn whole_record(&self, event: &AnyEvent) -> Result<Arc<EventRecord>, Problem> {
        match event {
            AnyEvent::Live(record) => Ok(record.clone()),
            AnyEvent::Archived(archived) => Box::pin(self.archived_record(archived)).await,
        }
    }

    /// [`Self::whole_record`] of [`Self::any_event`].
    pub async fn any_record(&self, event: EventId) -> Result<Option<Arc<EventRecord>>, Problem> {
        match self.any_event(event) {
            Some(event) => self.whole_record(&event).await.map(Some),
            None => Ok(None),
        }
    }

    pub async fn holdings(&self, archived: &ArchivedEvent, person: BuyerId) -> Result<Holdings, Problem> {
        let holdings = read_holdings(self.backend.blobs(), archived, person);
        let holdings = Box::pin(holdings).await;
        holdings.map_err(|error| in_file(archived, &unreadable(error)))
    }
}
