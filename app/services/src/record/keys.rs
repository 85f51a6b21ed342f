//! Keys of the rows that a page contains.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use api_types::record::Page;
use catalogue::feed::{Fact, FeedLine};
use catalogue::text;
use ledger::change::SeatChange;
use ledger::outcome::LegSeats;
use ledger::{Change, EventId, OrderId, SeatNo, SectionNo, TicketId};

use super::{events, orders, tickets};
use crate::Context;
use crate::halls::Places;

#[derive(Debug, Default)]
pub struct Keys(BTreeMap<EventId, EventKeys>);

#[derive(Debug, Default)]
pub(super) struct EventKeys {
    /// The event itself, with its ticket types and sections.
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
            // Waiting rooms, holds, offers and unpaid orders are not in the record, and a seat that is listed for resale stays sold.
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

    /// The present rows of these keys. It takes too long for a thread that serves requests.
    ///
    /// # Errors
    /// A replica is being rebuilt, or the catalogue lacks a change that a receipt states.
    pub fn page(self, context: &Context) -> Result<Page, Problem> {
        let mut page = Page::default();
        for (event, mut keys) in self.0 {
            let Some(record) = context.backend.event(event) else {
                let deleted = keys.has_event.then(|| text::id(event.0));
                page.deleted_events.extend(deleted);
                continue;
            };
            let (places, rows) = (Places::of(context, &record), &mut page.rows);
            if keys.has_event {
                events::add_event(&record, rows);
            }
            // Rows of seats also state the plan, so they come with the version of their section.
            for section in (0..record.plan.sections.len() as u16).map(SectionNo) {
                let seats = keys.seats.remove(&section);
                if keys.has_event || seats.is_some() {
                    page.sections.push(events::version(&record, section));
                }
                if let Some(seats) = seats {
                    let seats = Vec::from_iter(seats);
                    events::add_seats(context, &places, section, &seats, rows)?;
                }
            }
            for order in keys.orders {
                for ticket in orders::add(context, &places, order, rows)? {
                    keys.tickets.remove(&ticket);
                    tickets::add(context, event, ticket, rows)?;
                }
            }
            for ticket in keys.tickets {
                if tickets::is_recorded(context, ticket)? {
                    tickets::add(context, event, ticket, rows)?;
                }
            }
        }
        Ok(page)
    }
}
