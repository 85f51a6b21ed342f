//! Rendering of facts for routes and webhooks. Views have no personal data and no ticket codes.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::future::ready;
use std::sync::Arc;

use api_types::feed::{EventFactView, FactView};
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::archive::OpenEvent;
use base::halls::seat_ids::seat_id;
use catalogue::feed::{EventFact, EventFactKind, Fact, FeedLine};
use catalogue::{EventRecord, text};
use ledger::change::{Change, SeatChange};
use ledger::events::Sale;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::scan::Movement;
use ledger::seats::ticket_id;
use ledger::{BuyerId, EventId, Ledger, SeatNo, SectionNo, ShardId, TicketId};
use sale::orders::status;

use super::booking::booking_view;
use super::cursor::ClusterMark;

/// The name in [`FACT_TYPES`](api_types::feed::FACT_TYPES). `None` for what the public feed does not show: plain audit
/// records, and the installation of an event, which every shard reports.
pub fn fact_type(line: &FeedLine) -> Option<&'static str> {
    match &line.fact {
        Fact::Change(Change::EventInstalled { .. } | Change::RulesChanged { .. }) => None,
        Fact::Change(change) => Some(change_type(change)),
        Fact::Audit(audit) => audit.event.as_ref().map(event_type),
    }
}

/// Renders facts. It keeps the records of their events, because those of archived events are read from files.
pub struct Renderer<'a> {
    context: &'a Context,
    /// `None` for a deleted event.
    records: BTreeMap<EventId, Option<Arc<EventRecord>>>,
}

impl<'a> Renderer<'a> {
    pub fn new(context: &'a Context) -> Self {
        let records = BTreeMap::new();
        Self { context, records }
    }

    /// `None` if the fact has no [`fact_type`].
    ///
    /// # Errors
    /// The file of an archived event cannot be read now.
    pub async fn fact_view(&mut self, group: ShardId, line: &FeedLine) -> Result<Option<FactView>, Problem> {
        if fact_type(line).is_none() {
            return Ok(None);
        }
        self.keyed_view(group, line).await
    }

    /// Like [`Self::fact_view`], but it shows every change of a shard.
    pub(crate) async fn keyed_view(&mut self, group: ShardId, line: &FeedLine) -> Result<Option<FactView>, Problem> {
        let mut view = self.line_view(group, line).await?;
        let imported = imported_ticket(self.context, group, line).await?;
        if let Some((view, ticket)) = view.as_mut().zip(imported) {
            let keyed = self.context.config.people.imported_ticket_id(ticket);
            view.ticket_ids = vec![text::id(keyed.0)];
        }
        Ok(view)
    }

    /// Like [`Self::keyed_view`], but it shows imported tickets with their own ids, from which short codes can be
    /// guessed.
    pub(crate) async fn line_view(&mut self, group: ShardId, line: &FeedLine) -> Result<Option<FactView>, Problem> {
        let context = self.context;
        let view = match &line.fact {
            Fact::Change(change) => {
                let record = match self.records.entry(change.event()) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(new) => new.insert(context.any_record(change.event()).await?),
                };
                Some(change_view(context, record.as_deref(), group, change))
            }
            Fact::Audit(audit) => audit.event.as_ref().map(event_view),
        };
        Ok(view.map(|view| FactView {
            id: ClusterMark::of(context).fact_id(group, line.number),
            shard: group.0,
            number: line.number,
            index: line.index,
            at: text::time(line.at),
            ..view
        }))
    }
}

/// A scanned ticket counts as imported unless it is known as sold, so that the id of an imported one is never revealed.
async fn imported_ticket(context: &Context, group: ShardId, line: &FeedLine) -> Result<Option<TicketId>, Problem> {
    let (event, ticket) = match &line.fact {
        Fact::Change(Change::TicketImported { ticket, .. }) => return Ok(Some(*ticket)),
        Fact::Change(Change::TicketScanned { event, ticket, .. } | Change::ScanPrecluded { event, ticket, .. }) => {
            (*event, *ticket)
        }
        _ => return Ok(None),
    };
    let look = move |ledger: &Ledger| (ledger.tickets().get(ticket).is_some(), ledger.event(event).is_some());
    let is_sold = match context.read(group, |ledger, _| look(ledger))? {
        (is_sold, true) => is_sold,
        (_, false) => {
            let read = |open: OpenEvent| ready(open.context.read(group, |ledger, _| look(ledger).0));
            Box::pin(context.read_event(event, read)).await? == Some(true)
        }
    };
    Ok((!is_sold).then_some(ticket))
}

fn event_type(fact: &EventFact) -> &'static str {
    match (fact.kind, fact.is_phase) {
        (EventFactKind::Created, false) => "event_created",
        (EventFactKind::Changed, false) => "event_changed",
        (EventFactKind::Deleted, false) => "event_deleted",
        (EventFactKind::Created, true) => "phase_created",
        (EventFactKind::Changed, true) => "phase_changed",
        (EventFactKind::Deleted, true) => "phase_deleted",
    }
}

fn change_type(change: &Change) -> &'static str {
    match change {
        Change::EventInstalled { .. } => "event_installed",
        Change::RulesChanged { .. } => "rules_changed",
        Change::QueueJoined { .. } => "queue_joined",
        Change::QueueDrawn { .. } => "queue_drawn",
        Change::QueueAdmitted { .. } => "queue_admitted",
        Change::OrderOpened { .. } => "order_opened",
        Change::OrderHeld { .. } => "order_held",
        Change::OrderExtended { .. } => "order_extended",
        Change::PaymentStarted { .. } => "payment_started",
        Change::PaymentDeclined { .. } => "payment_declined",
        Change::PaymentInDoubt { .. } => "payment_in_doubt",
        Change::BuyerMustAct { .. } => "buyer_must_act",
        Change::OrderCommitted { .. } => "order_committed",
        Change::OrderPaid { .. } => "order_paid",
        Change::OrderBooked(_) => "order_booked",
        Change::OrderCorrected { .. } => "order_corrected",
        Change::OrderClosed { .. } => "order_closed",
        Change::RefundStarted { .. } => "refund_started",
        Change::OrderRefunded { .. } => "order_refunded",
        Change::TicketsRefunded { .. } => "tickets_refunded",
        Change::RefundFailed { .. } => "refund_failed",
        Change::CreditChanged { amount: 0.., .. } => "credit_added",
        Change::CreditChanged { .. } => "credit_deducted",
        Change::TicketsMoved { .. } => "tickets_moved",
        Change::SeatsHeld(_) => "seats_held",
        Change::SeatsPinned(_) => "seats_pinned",
        Change::SeatsUnpinned(_) => "seats_unpinned",
        Change::SeatsFreed(_) => "seats_freed",
        Change::SeatsSold(_) => "seats_sold",
        Change::SaleRevoked(_) => "sale_revoked",
        Change::SeatReturned { .. } => "seat_returned",
        Change::TicketOnSale { .. } => "ticket_on_sale",
        Change::TicketOffSale { .. } => "ticket_off_sale",
        Change::TicketResold { .. } => "ticket_resold",
        Change::TicketOffered { offer: None, .. } => "ticket_offer_cancelled",
        Change::TicketOffered { .. } => "ticket_offered",
        Change::TicketPassedOn { .. } => "ticket_passed_on",
        Change::TicketRenewed { .. } => "ticket_renewed",
        Change::TicketScanned { scan, .. } => match (scan.movement, scan.is_undone) {
            (_, true) => "scan_undone",
            (Movement::Entry, _) => "ticket_used",
            (Movement::Exit, _) => "ticket_left",
            (Movement::Clash, _) => "ticket_used_again",
        },
        Change::ScanPrecluded { .. } => "scan_undone",
        Change::TicketImported { is_void: true, .. } => "imported_ticket_void",
        Change::TicketImported { .. } => "ticket_imported",
    }
}

pub fn sale_name(sale: Sale) -> &'static str {
    match sale {
        Sale::Scheduled => "scheduled",
        Sale::Open => "open",
        Sale::Paused => "paused",
        Sale::Closed => "closed",
        Sale::Cancelled => "cancelled",
    }
}

fn event_view(fact: &EventFact) -> FactView {
    FactView {
        kind: event_type(fact).to_owned(),
        event_id: text::id(fact.event.0),
        event: Some(EventFactView {
            house_id: text::id(fact.organizer),
            version: fact.version,
            name: fact.name.clone(),
            venue: fact.venue.clone(),
            starts_at: fact.starts_at.map(text::time),
            sale: sale_name(fact.sale).to_owned(),
            tour_id: fact.tour.map(|tour| text::id(tour.0)),
        }),
        ..FactView::default()
    }
}

fn change_view(context: &Context, record: Option<&EventRecord>, shard: ShardId, change: &Change) -> FactView {
    let tickets = tickets_of(shard, change).into_iter();
    let mut view = FactView {
        kind: change_type(change).to_owned(),
        event_id: text::id(change.event().0),
        ticket_ids: tickets.map(|ticket| text::id(ticket.0)).collect(),
        ..FactView::default()
    };
    if let Some(order) = change.order() {
        view.order_id = Some(text::id(order.order.0));
        view.buyer = Some(pseudonym(order.buyer));
    }
    if let Some(moved) = change.seat_change() {
        set_seats(&mut view, moved, record);
    }
    set_details(&mut view, context, record, change);
    view.currency = view.amount.and(record).map(currency);
    view
}

fn tickets_of(shard: ShardId, change: &Change) -> Vec<TicketId> {
    match change {
        Change::SeatsSold(moved) | Change::SaleRevoked(moved) => {
            let seats = 0..moved.seats.count() as u8;
            let tickets = seats.map(|ordinal| ticket_id(shard, moved.leg, ordinal));
            tickets.collect()
        }
        Change::SeatReturned { seat, ordinal }
        | Change::TicketOnSale { seat, ordinal }
        | Change::TicketOffSale { seat, ordinal }
        | Change::TicketResold { seat, ordinal } => vec![ticket_id(shard, seat.leg, *ordinal)],
        Change::TicketScanned { ticket, .. }
        | Change::ScanPrecluded { ticket, .. }
        | Change::TicketRenewed { ticket, .. }
        | Change::TicketOffered { ticket, .. }
        | Change::TicketPassedOn { ticket, .. }
        | Change::TicketImported { ticket, .. } => vec![*ticket],
        _ => Vec::new(),
    }
}

/// Sets the fields that depend on the type.
fn set_details(view: &mut FactView, context: &Context, record: Option<&EventRecord>, change: &Change) {
    if let Change::EventInstalled { event, .. } = change
        && context.any_event_or_phase(*event).is_some_and(|it| it.is_phase())
    {
        "phase_installed".clone_into(&mut view.kind);
    }
    match change {
        Change::EventInstalled { version: value, .. }
        | Change::RulesChanged { version: value, .. }
        | Change::QueueJoined { joined: value, .. }
        | Change::QueueDrawn { people: value, .. }
        | Change::QueueAdmitted { cursor: value, .. } => view.value = Some(*value),
        Change::OrderHeld { until, .. } | Change::OrderExtended { until, .. } | Change::BuyerMustAct { until, .. } => {
            view.until = Some(text::time(*until))
        }
        Change::PaymentStarted { attempt, amount, .. } => {
            (view.attempt, view.amount) = (Some(*attempt), Some(amount.0))
        }
        Change::PaymentDeclined { attempt, .. } | Change::PaymentInDoubt { attempt, .. } => {
            view.attempt = Some(*attempt);
        }
        Change::OrderPaid { amount, .. }
        | Change::TicketsRefunded { amount, .. }
        | Change::TicketsMoved { amount, .. }
        | Change::RefundFailed { amount, .. } => view.amount = Some(amount.0),
        Change::CreditChanged { amount, .. } => view.amount = Some(amount.unsigned_abs()),
        Change::OrderBooked(booking) => view.booking = Some(booking_view(context, record, booking)),
        Change::OrderClosed { why, .. } => {
            view.why = Some(status(OrderPhase::Closed(*why)).to_owned());
        }
        Change::TicketScanned { scan, .. } | Change::ScanPrecluded { scan, .. } => {
            view.scanned_at = Some(text::time(scan.at()));
        }
        Change::TicketRenewed { revision, .. } => view.value = Some(u64::from(*revision)),
        Change::TicketPassedOn { revision, holder, .. } => {
            view.value = Some(u64::from(*revision));
            view.recipient = holder.map(pseudonym);
        }
        Change::TicketOffered { offer: Some(offer), .. } => {
            view.recipient = Some(pseudonym(offer.to));
            view.until = Some(text::time(offer.until));
        }
        _ => {}
    }
}

fn set_seats(view: &mut FactView, moved: &SeatChange, record: Option<&EventRecord>) {
    let section = moved.section.section;
    view.order_id = Some(text::id(moved.leg.order.0));
    view.buyer = Some(pseudonym(moved.buyer));
    view.places = Some(moved.seats.count());
    view.section = Some(section_name(record, section));
    if let LegSeats::Numbered(seats) = &moved.seats {
        let seats = seats.as_slice().iter();
        view.seats = seats.map(|seat| seat_name(record, section, *seat)).collect();
    }
}

fn pseudonym(person: BuyerId) -> String {
    text::hex(&person.0.to_be_bytes())
}

/// The sections of a deleted event are shown by number.
pub(super) fn section_name(record: Option<&EventRecord>, section: SectionNo) -> String {
    match record {
        Some(record) => record.section_name(section).to_owned(),
        None => format!("#{}", section.0),
    }
}

/// The seats of a deleted event are shown by number.
pub(super) fn seat_name(record: Option<&EventRecord>, section: SectionNo, seat: SeatNo) -> String {
    let id = record.and_then(|record| seat_id(record, section, seat));
    id.unwrap_or_else(|| format!("#{}", seat.0))
}
