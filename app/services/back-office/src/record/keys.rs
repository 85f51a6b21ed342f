//! Keys of the rows that a page contains.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::problem::Problem;
use api_types::record::Page;
use base::Context;
use base::archive::{AnyEvent, MoveWatch};
use base::halls::Places;
use catalogue::archive::{ArchiveStatus, ArchivedEvent};
use catalogue::backend::read_catalogue;
use catalogue::feed::{Fact, FeedLine};
use catalogue::{EventRecord, text};
use ledger::change::SeatChange;
use ledger::outcome::LegSeats;
use ledger::{Change, EventId, OrderId, SeatNo, SectionNo, TicketId};

use super::reader::Reader;
use super::{events, orders, tickets};

#[derive(Debug, Default)]
pub struct Keys(BTreeMap<EventId, EventKeys>);

#[derive(Debug, Default)]
pub(super) struct EventKeys {
    /// The event itself, with its ticket types and sections, or the phase.
    pub has_event: bool,
    pub seats: BTreeMap<SectionNo, BTreeSet<SeatNo>>,
    /// Each with all of its tickets.
    pub orders: BTreeSet<OrderId>,
    pub tickets: BTreeSet<TicketId>,
}

impl Keys {
    pub(super) fn of(&mut self, event: EventId) -> &mut EventKeys {
        self.0.entry(event).or_default()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the keys of the rows that a fact has changed. Returns `false` if it has changed none.
    pub(super) fn add(&mut self, line: &FeedLine) -> bool {
        match &line.fact {
            Fact::Change(change) => self.add_change(change),
            Fact::Audit(fact) => {
                if let Some(changed) = &fact.event {
                    self.of(changed.event).has_event = true;
                }
                fact.event.is_some()
            }
        }
    }

    fn add_change(&mut self, change: &Change) -> bool {
        match change {
            // The node's own changes of events have no audit record.
            Change::EventInstalled { event, .. } | Change::RulesChanged { event, .. } => {
                self.of(*event).has_event = true;
            }
            Change::OrderPaid { order, .. }
            | Change::RefundStarted { order }
            | Change::OrderRefunded { order }
            | Change::TicketsRefunded { order, .. }
            | Change::TicketsMoved { order, .. } => {
                self.of(order.event).orders.insert(order.order);
            }
            Change::OrderBooked(booking) => {
                let order = booking.order;
                self.of(order.event).orders.insert(order.order);
            }
            Change::SeatsSold(seat)
            | Change::SaleRevoked(seat)
            | Change::SeatReturned { seat, .. }
            | Change::TicketResold { seat, .. } => self.add_sale(seat),
            Change::TicketScanned { event, ticket, .. }
            | Change::ScanPrecluded { event, ticket, .. }
            | Change::TicketRenewed { event, ticket, .. }
            | Change::TicketImported { event, ticket, .. }
            | Change::TicketPassedOn { event, ticket, .. } => {
                self.of(*event).tickets.insert(*ticket);
            }
            // Waiting rooms, holds, offers and unpaid orders are not in the record, and a seat that is listed for
            // resale stays sold.
            Change::QueueJoined { .. }
            | Change::QueueDrawn { .. }
            | Change::QueueAdmitted { .. }
            | Change::OrderOpened { .. }
            | Change::OrderHeld { .. }
            | Change::OrderExtended { .. }
            | Change::PaymentStarted { .. }
            | Change::PaymentDeclined { .. }
            | Change::PaymentInDoubt { .. }
            | Change::BuyerMustAct { .. }
            | Change::OrderCommitted { .. }
            | Change::OrderClosed { .. }
            | Change::SeatsHeld(_)
            | Change::SeatsPinned(_)
            | Change::SeatsUnpinned(_)
            | Change::SeatsFreed(_)
            | Change::TicketOnSale { .. }
            | Change::TicketOffSale { .. }
            | Change::TicketOffered { .. } => return false,
            // Personal data is compared apart from the feed.
            Change::OrderCorrected { .. } => return false,
            // They follow an `OrderBooked`.
            Change::RefundFailed { .. } | Change::CreditChanged { .. } => return false,
        }
        true
    }

    fn add_sale(&mut self, change: &SeatChange) {
        let keys = self.of(change.section.event);
        keys.orders.insert(change.leg.order);
        if let LegSeats::Numbered(seats) = &change.seats {
            let of_section = keys.seats.entry(change.section.section).or_default();
            of_section.extend(seats.as_slice());
        }
    }

    /// The present rows of these keys.
    ///
    /// # Errors
    /// A replica is being rebuilt, an event is being restored, or the catalogue lacks a change that a receipt states.
    pub async fn page(self, reader: &Reader) -> Result<Page, Problem> {
        let (context, keys) = (&reader.context, Arc::new(self));
        let attempt = || {
            let keys = keys.clone();
            reader.run(move |reader| keys.live_rows(&reader.context))
        };
        let (mut page, archived) = Box::pin(context.until_unmoved(attempt)).await?;
        for archived in archived {
            let (archive, keys) = (context.in_archive(&archived).await?, keys.clone());
            let add = move |_: &Reader| {
                let record = archive.event_or_phase(archived.event)?;
                keys.0[&archived.event].add_rows(&archive, &record, &mut page)?;
                Ok(page)
            };
            page = reader.run(add).await?;
        }
        Ok(page)
    }

    /// `None` if an event has moved.
    fn live_rows(&self, context: &Context) -> Result<Option<Partial>, Problem> {
        let (mut page, mut live, mut archived) = (Page::default(), Vec::new(), Vec::new());
        for (event, keys) in &self.0 {
            match context.any_event_or_phase(*event) {
                Some(AnyEvent::Live(record)) => live.push(record),
                Some(AnyEvent::Archived(summary)) => archived.push(summary),
                None => page.deleted_events.extend(keys.has_event.then(|| text::id(event.0))),
            }
        }
        // A shard that has restored an event can change it, and no later fact would correct the rows from its file.
        let is_restoring = read_catalogue(&*context.backend, |catalogue| {
            let status = |it: &Arc<ArchivedEvent>| catalogue.archive().status(it.event);
            archived.iter().map(status).any(|it| it != ArchiveStatus::Archived)
        });
        let ids = live.iter().map(|record| record.plan.event).collect();
        let Some(watch) = MoveWatch::begin(context, ids)?.filter(|_| !is_restoring) else {
            return Ok(None);
        };
        for record in live {
            self.0[&record.plan.event].add_rows(context, &record, &mut page)?;
        }
        Ok((!watch.has_moved(context)?).then_some((page, archived)))
    }
}

/// The rows of live events, and the archived events whose rows are still missing.
type Partial = (Page, Vec<Arc<ArchivedEvent>>);

impl EventKeys {
    fn add_rows(&self, context: &Context, record: &EventRecord, page: &mut Page) -> Result<(), Problem> {
        let (event, places, rows) = (record.plan.event, Places::of(context, record)?, &mut page.rows);
        if self.has_event {
            events::add_event(record, rows);
        }
        // Rows of seats also state the plan, so they come with the version of their section.
        for section in (0..record.plan.sections.len() as u16).map(SectionNo) {
            let seats = self.seats.get(&section);
            if self.has_event || seats.is_some() {
                page.sections.push(events::version(record, section));
            }
            if let Some(seats) = seats {
                let seats = Vec::from_iter(seats.iter().copied());
                events::add_seats(context, &places, section, &seats, rows)?;
            }
        }
        let mut other_tickets = self.tickets.clone();
        for order in &self.orders {
            for ticket in orders::add(context, &places, *order, rows)? {
                other_tickets.remove(&ticket);
                tickets::add(context, event, ticket, rows)?;
            }
        }
        for ticket in other_tickets {
            if tickets::is_recorded(context, ticket)? {
                tickets::add(context, event, ticket, rows)?;
            }
        }
        Ok(())
    }
}
