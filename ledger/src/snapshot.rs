//! The parts of a snapshot: the ledger's state as plain data of bounded size, in a fixed order.
//!
//! A snapshot can therefore be written and read piece by piece. Derived state is left out: the status of
//! seats follows from event plans and legs, and the due index follows from the deadlines of events, orders
//! and legs.

use std::collections::{BTreeMap, VecDeque};

use probes::planted;

use crate::after_sale::EarlierTerms;
use crate::buyers::{Buyer, BuyerKey, Unpaid};
use crate::credit::Account;
use crate::due::Due;
use crate::event::EventPlan;
use crate::events::{EventState, valid_sections};
use crate::feed::Feed;
use crate::gate::{EventDoors, ImportedRecord};
use crate::ids::*;
use crate::journal::Posting;
use crate::ledger::Ledger;
use crate::mail::OrderMail;
use crate::message::Message;
use crate::messages::Outbox;
use crate::orders::{ClosedOrder, Order, RefusedOrder, SavedOrder};
use crate::outcome::Rejection;
use crate::payments::{Attempt, AttemptKey, Dispute, Paid};
use crate::queue::{SavedWaitingRoom, WaitingRoom};
use crate::seats::{Leg, OldCodes, SavedEndedLeg, SavedEventSeats, Ticket, TicketRecord};
use crate::vouchers::is_counted;

pub const PART_ENTRIES_MAX: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// Always the first part, and there only.
    Head(Head),
    Event(Box<EventPart>),
    /// Events that were removed.
    RemovedEvents(Vec<EventId>),
    /// A waiting room without its roster.
    WaitingRoom(Box<SavedWaitingRoom>),
    /// A section of a waiting room's roster. A long roster takes several consecutive parts.
    Roster(RosterPart),
    /// Legs that hold, pin or have bought seats.
    Legs(Vec<Leg>),
    /// Legs that may never hold seats again.
    Ended(Vec<SavedEndedLeg>),
    Tickets(Vec<Ticket>),
    Doors(Vec<(EventId, EventDoors)>),
    /// Tickets that were scanned, got a new code or are no longer their buyer's alone.
    TicketRecords(Vec<TicketRecord>),
    /// The codes that were issued without a key. A long record takes several parts.
    OldCodes(OldCodes),
    /// Tickets that other systems have sold.
    ImportedTickets(Vec<ImportedRecord>),
    /// Orders that are not closed.
    Orders(Vec<SavedOrder>),
    /// Closed orders, oldest first.
    Closed(Vec<ClosedOrder>),
    /// Refused orders, oldest first.
    Refused(Vec<RefusedOrder>),
    Buyers(Vec<(BuyerKey, Buyer)>),
    /// People with unpaid orders.
    Unpaid(Vec<(BuyerKey, Unpaid)>),
    /// Orders whose payment instrument is known.
    Instruments(Vec<(OrderId, Paid)>),
    Attempts(Vec<(OrderId, Attempt)>),
    /// Credit, in minor units.
    Balances(Vec<(Account, u64)>),
    /// Stored postings by order, each order's oldest first.
    Postings(Vec<(OrderId, Posting)>),
    /// By order, each order's oldest first.
    Disputes(Vec<(OrderId, Dispute)>),
    /// By event, each event's oldest first.
    EarlierTerms(Vec<(EventId, EarlierTerms)>),
    /// Unacknowledged messages to one shard. A full outbox takes several consecutive parts.
    Outbox(OutboxPart),
}

/// Single values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    pub shard: ShardId,
    /// The cluster version by which the shard decides.
    pub version: u16,
    pub now: Timestamp,
    /// Number of commands ever applied.
    pub applied: u64,
    /// Generation of the last hold.
    pub generation: Generation,
    /// The longest hold duration that any event ever had.
    pub hold_ms_longest: u64,
    /// Number of the last message applied, by sender.
    pub received: Vec<(ShardId, u64)>,
    /// Number of the last change recorded.
    pub feed_sequence: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventPart {
    pub plan: EventPlan,
    pub seats: SavedEventSeats,
    /// When the waiting room's next step is due, if this shard keeps it.
    pub waiting_room_due: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterPart {
    pub event: EventId,
    /// Index of the first buyer in this part.
    pub first: u64,
    pub buyers: Vec<BuyerId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxPart {
    pub to: ShardId,
    /// Number of the first message in this part, or of the next message ever sent if the outbox is empty.
    pub first: u64,
    pub messages: Vec<Message>,
}

/// The parts contradict each other: the snapshot is damaged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestoreError {
    #[error("the first part, and only the first, must be the head")]
    Head,
    #[error("leg {leg:?} does not fit its event: {why}")]
    Leg { leg: LegKey, why: Rejection },
    #[error("order {order} contradicts itself")]
    Order { order: OrderId },
    #[error("the scans of ticket {ticket:?} do not fit its event")]
    Ticket { ticket: TicketId },
    #[error("the plan of event {event:?} breaks a limit")]
    Event { event: EventId },
    /// The event is missing, or there is a gap in the roster.
    #[error("the waiting room of event {event:?} is incomplete")]
    WaitingRoom { event: EventId },
    #[error("messages to shard {to} have a gap at {first}")]
    Outbox { to: ShardId, first: u64 },
}

impl Ledger {
    /// All parts, in the order that [`Ledger::from_parts`] requires.
    pub fn parts(&self) -> impl Iterator<Item = Part> + '_ {
        let (generation, hold_ms_longest) = self.seats.marks();
        let head = Head {
            shard: self.shard,
            version: self.version,
            now: self.clock.now,
            applied: self.applied,
            generation,
            hold_ms_longest,
            received: self.inboxes.iter().collect(),
            feed_sequence: self.feed_sequence(),
        };
        let ended: Vec<SavedEndedLeg> = self.seats.ended().collect();
        let closed: Vec<ClosedOrder> = self.closed.iter().copied().collect();
        let refused: Vec<RefusedOrder> = self.refused.iter().copied().collect();
        let buyers = self.buyers.sorted();
        let mut unpaid: Vec<(BuyerKey, Unpaid)> = self.unpaid.iter().collect();
        let instruments: Vec<(OrderId, Paid)> = self.instruments.iter().collect();
        let doors: Vec<(EventId, &EventDoors)> = self.doors.iter().collect();
        let door = |(event, doors): &(EventId, &EventDoors)| (*event, (*doors).clone());
        let records = self.tickets().records();
        let old_codes = self.tickets.old_codes.pieces();
        let imported: Vec<&ImportedRecord> = self.imported.iter().collect();
        let balances: Vec<(Account, u64)> = self.balances.iter().collect();
        planted!(SnapshotForgetsUnpaidOrders => unpaid.clear());

        let removed: Vec<EventId> = self.removed_events.iter().copied().collect();
        let events = self.events.values().filter_map(|state| {
            let seats = self.seats.save_event(state.plan.event)?;
            Some(Part::Event(Box::new(EventPart {
                plan: state.plan.clone(),
                seats,
                waiting_room_due: state.waiting_room_due,
            })))
        });
        let waiting_rooms = self.waiting_rooms.values();
        let attempt = |(key, value): &(AttemptKey, &Attempt)| (key.order, (*value).clone());
        std::iter::once(Part::Head(head))
            .chain(events)
            .chain(chunks(removed, |event| *event, Part::RemovedEvents))
            .chain(
                waiting_rooms
                    .clone()
                    .map(|room| Part::WaitingRoom(Box::new(room.save()))),
            )
            .chain(waiting_rooms.flat_map(roster_parts))
            .chain(chunks(self.seats.legs(), |leg| *leg, Part::Legs))
            .chain(chunks(ended, |leg| *leg, Part::Ended))
            .chain(chunks(
                self.tickets().sorted(),
                |ticket| *ticket,
                Part::Tickets,
            ))
            .chain(chunks(doors, door, Part::Doors))
            .chain(chunks(records, TicketRecord::clone, Part::TicketRecords))
            .chain(old_codes.into_iter().map(Part::OldCodes))
            .chain(chunks(
                imported,
                |record| (*record).clone(),
                Part::ImportedTickets,
            ))
            .chain(chunks(self.orders(), |order| order.save(), Part::Orders))
            .chain(chunks(closed, |order| *order, Part::Closed))
            .chain(chunks(refused, |order| *order, Part::Refused))
            .chain(chunks(buyers, |buyer| *buyer, Part::Buyers))
            .chain(chunks(unpaid, |unpaid| *unpaid, Part::Unpaid))
            .chain(chunks(instruments, |paid| *paid, Part::Instruments))
            .chain(chunks(self.payments.sorted(), attempt, Part::Attempts))
            .chain(chunks(balances, |balance| *balance, Part::Balances))
            .chain(list_chunks(&self.journal.stored, Part::Postings))
            .chain(list_chunks(&self.disputes, Part::Disputes))
            .chain(list_chunks(&self.earlier_terms, Part::EarlierTerms))
            .chain(
                self.outboxes
                    .iter()
                    .flat_map(|(to, outbox)| outbox_parts(to, outbox)),
            )
    }

    /// Restores a ledger. Its digest equals that of the ledger the parts were taken from.
    ///
    /// # Errors
    ///
    /// Any error means that the parts do not come from one complete snapshot.
    pub fn from_parts(parts: impl IntoIterator<Item = Part>) -> Result<Self, RestoreError> {
        let mut parts = parts.into_iter();
        let Some(Part::Head(head)) = parts.next() else {
            return Err(RestoreError::Head);
        };
        let mut ledger = Self::new(head.shard);
        ledger.version = head.version;
        ledger.clock.now = head.now;
        ledger.applied = head.applied;
        ledger.feed = Feed::restored(head.feed_sequence);
        for (from, last) in head.received {
            ledger.inboxes.restore(from, last);
        }
        let mut saved_events = Vec::new();
        for part in parts {
            ledger.restore(part, &mut saved_events)?;
        }
        // Restoring a leg changes section revisions and stock reports, so their saved values come last.
        for saved in &saved_events {
            ledger.seats.restore_event(saved, &mut ledger.due);
        }
        ledger
            .seats
            .restore_marks(head.generation, head.hold_ms_longest);
        ledger.count_orders();
        Ok(ledger)
    }

    fn restore(
        &mut self,
        part: Part,
        saved_events: &mut Vec<SavedEventSeats>,
    ) -> Result<(), RestoreError> {
        match part {
            Part::Head(_) => return Err(RestoreError::Head),
            Part::Event(part) => saved_events.push(self.restore_event(*part)?),
            Part::RemovedEvents(events) => self.removed_events.extend(events),
            Part::WaitingRoom(saved) => {
                let event = saved.event;
                let state = self
                    .events
                    .get(&event)
                    .ok_or(RestoreError::WaitingRoom { event })?;
                self.waiting_rooms
                    .insert(event, WaitingRoom::restore(&state.plan, *saved));
            }
            Part::Roster(RosterPart {
                event,
                first,
                buyers,
            }) => {
                let room = self
                    .waiting_rooms
                    .get_mut(&event)
                    .filter(|room| room.joined() == first);
                room.ok_or(RestoreError::WaitingRoom { event })?
                    .restore_people(&buyers);
            }
            Part::Legs(legs) => {
                for leg in legs {
                    self.seats
                        .restore_leg(&leg, &mut self.due)
                        .map_err(|why| RestoreError::Leg { leg: leg.key, why })?;
                }
            }
            Part::Ended(ended) => ended
                .into_iter()
                .for_each(|ended| self.seats.restore_ended(ended)),
            Part::Tickets(tickets) => {
                for ticket in tickets {
                    let leg = self.seats.leg_of_ticket(&ticket);
                    self.tickets.restore(ticket, leg);
                }
            }
            Part::Doors(events) => events
                .into_iter()
                .for_each(|(event, doors)| self.doors.restore(event, doors)),
            Part::TicketRecords(records) => {
                for record in records {
                    let ticket = record.ticket;
                    let is_restored = self.restore_ticket_record(record);
                    is_restored.ok_or(RestoreError::Ticket { ticket })?;
                }
            }
            Part::OldCodes(piece) => self.tickets.old_codes.restore(piece),
            Part::ImportedTickets(records) => {
                for record in records {
                    let ticket = record.ticket.id;
                    let mut scans = record.scans.iter();
                    if !scans.all(|scan| self.doors.has(record.event, scan.door)) {
                        return Err(RestoreError::Ticket { ticket });
                    }
                    self.imported.put(record);
                }
            }
            Part::Orders(orders) => {
                for saved in orders {
                    let order = Order::restored(&saved);
                    let order = order.ok_or(RestoreError::Order { order: saved.id })?;
                    if let Some(at) = order.deadline() {
                        self.due.set(at, Due::Order(order.id));
                    }
                    if order.mail == OrderMail::Undeliverable {
                        self.mails_refused.insert((order.event, order.id));
                    }
                    if is_counted(&order) {
                        self.vouchers.add(&order);
                    }
                    self.count_invoice(&order);
                    let is_mail_due = matches!(order.mail, OrderMail::Due(_));
                    self.orders.put(order);
                    if is_mail_due {
                        self.mails_due.extend(self.orders.find(&saved.id));
                    }
                }
            }
            Part::Closed(closed) => closed
                .into_iter()
                .for_each(|closed| self.closed.remember(closed)),
            Part::Refused(refused) => refused
                .into_iter()
                .for_each(|refused| self.refused.remember(refused)),
            Part::Buyers(buyers) => {
                buyers
                    .into_iter()
                    .for_each(|(key, buyer)| self.buyers.set(key, buyer));
            }
            Part::Unpaid(unpaid) => unpaid
                .into_iter()
                .for_each(|(key, unpaid)| self.unpaid.restore(key, unpaid)),
            Part::Instruments(orders) => orders
                .into_iter()
                .for_each(|(order, paid)| self.instruments.restore(order, paid)),
            Part::Balances(balances) => balances
                .into_iter()
                .for_each(|(account, amount)| self.balances.add(account, amount)),
            Part::Attempts(attempts) => {
                attempts
                    .into_iter()
                    .for_each(|(order, attempt)| self.payments.insert(order, attempt));
            }
            Part::Postings(postings) => append_all(&mut self.journal.stored, postings),
            Part::Disputes(disputes) => append_all(&mut self.disputes, disputes),
            Part::EarlierTerms(terms) => append_all(&mut self.earlier_terms, terms),
            Part::Outbox(part) => self.restore_outbox(part)?,
        }
        Ok(())
    }

    /// Returns the state of its seats, which is restored last.
    fn restore_event(&mut self, part: EventPart) -> Result<SavedEventSeats, RestoreError> {
        let event = part.plan.event;
        if !valid_sections(&part.plan.sections) {
            return Err(RestoreError::Event { event });
        }
        self.seats.install(&part.plan, self.shard);
        if let Some(at) = part.waiting_room_due {
            self.due.set(at, Due::WaitingRoom(event));
        }
        let state = EventState {
            plan: part.plan,
            waiting_room_due: part.waiting_room_due,
        };
        self.events.insert(event, state);
        Ok(part.seats)
    }

    /// `None` if the ticket or a door does not exist.
    fn restore_ticket_record(&mut self, record: TicketRecord) -> Option<()> {
        let ticket = self.tickets().get(record.ticket)?;
        let event = ticket.section.event;
        let leg = self.seats.leg_of_ticket(&ticket);
        if record.revision > 0 {
            self.tickets.set_revision(ticket.id, record.revision);
        }
        let own = record.ownership();
        self.tickets.set_ownership(ticket.id, own, &mut self.due);
        let mut scans = record.scans.iter();
        if !scans.all(|scan| self.doors.has(event, scan.door)) {
            return None;
        }
        self.tickets.restore_scans(&ticket, leg, &record.scans);
        Some(())
    }

    fn restore_outbox(&mut self, part: OutboxPart) -> Result<(), RestoreError> {
        let OutboxPart {
            to,
            first,
            messages,
        } = part;
        match self.outboxes.get(to) {
            None => self
                .outboxes
                .restore(to, Outbox::restored(first, VecDeque::from(messages))),
            Some(outbox) if outbox.next() == first => {
                messages
                    .into_iter()
                    .for_each(|message| self.outboxes.send(to, message));
            }
            Some(_) => return Err(RestoreError::Outbox { to, first }),
        }
        Ok(())
    }
}

/// Splits `all` into parts of bounded size. Entries are copied when their part is requested.
fn chunks<'a, T: 'a, U: 'a>(
    all: Vec<T>,
    copy: impl Fn(&T) -> U + 'a,
    part: impl Fn(Vec<U>) -> Part + 'a,
) -> impl Iterator<Item = Part> + 'a {
    let mut from = 0;
    std::iter::from_fn(move || {
        let rest = all.get(from..).filter(|rest| !rest.is_empty())?;
        let taken = rest.len().min(PART_ENTRIES_MAX);
        from += taken;
        Some(part(rest[..taken].iter().map(&copy).collect()))
    })
}

/// As [`chunks`], for the items of lists with their keys.
fn list_chunks<'a, K: Copy + 'a, V: Clone + 'a>(
    lists: &'a BTreeMap<K, Vec<V>>,
    part: impl Fn(Vec<(K, V)>) -> Part + 'a,
) -> impl Iterator<Item = Part> + 'a {
    let lists = lists.iter();
    let mut items = lists.flat_map(|(key, list)| list.iter().map(|item| (*key, item.clone())));
    std::iter::from_fn(move || {
        let chunk: Vec<(K, V)> = items.by_ref().take(PART_ENTRIES_MAX).collect();
        (!chunk.is_empty()).then(|| part(chunk))
    })
}

fn append_all<K: Ord, V>(lists: &mut BTreeMap<K, Vec<V>>, items: Vec<(K, V)>) {
    for (key, item) in items {
        lists.entry(key).or_default().push(item);
    }
}

fn roster_parts(room: &WaitingRoom) -> impl Iterator<Item = Part> + '_ {
    let event = room.event();
    room.roster()
        .chunks(PART_ENTRIES_MAX)
        .enumerate()
        .map(move |(number, buyers)| {
            let first = (number * PART_ENTRIES_MAX) as u64;
            Part::Roster(RosterPart {
                event,
                first,
                buyers: buyers.to_vec(),
            })
        })
}

/// An empty outbox has a part as well, which keeps its next message number.
fn outbox_parts(to: ShardId, outbox: &Outbox) -> impl Iterator<Item = Part> + '_ {
    let mut next = Some(outbox.first());
    std::iter::from_fn(move || {
        let (first, messages) = outbox.from(next?, PART_ENTRIES_MAX);
        let messages: Vec<Message> = messages.cloned().collect();
        let through = first + messages.len() as u64;
        next = (through < outbox.next()).then_some(through);
        Some(Part::Outbox(OutboxPart {
            to,
            first,
            messages,
        }))
    })
}
