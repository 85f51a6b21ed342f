//! The parts of a snapshot: the ledger's state as plain data of bounded size, in a fixed order.
//!
//! A snapshot can therefore be written and read piece by piece. Derived state is left out: the status of
//! seats follows from event plans and legs, and the due index follows from the deadlines of events, orders
//! and legs.

use std::collections::{BTreeMap, VecDeque};

use probes::planted;

use crate::buyers::{BuyerKey, Unpaid};
use crate::credit::Account;
use crate::due::Due;
use crate::event::Sale;
use crate::events::{EventState, valid_sections};
use crate::feed::Feed;
use crate::gate::EventDoors;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::mail::OrderMail;
use crate::message::Message;
use crate::messages::Outbox;
use crate::orders::Order;
use crate::outcome::Rejection;
pub use crate::part::{EventPart, Head, OutboxPart, PART_ENTRIES_MAX, Part, RosterPart};
use crate::payments::{Attempt, AttemptKey};
use crate::queue::WaitingRoom;
use crate::seats::{SavedEventSeats, TicketRecord};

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
        let mut unpaid: Vec<(BuyerKey, Unpaid)> = self.unpaid.iter().collect();
        let doors: Vec<(EventId, &EventDoors)> = self.doors.iter().collect();
        let door = |(event, doors): &(EventId, &EventDoors)| (*event, (*doors).clone());
        let old_codes = self.tickets.old_codes.pieces();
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
            .chain(chunks(
                later(move || self.seats.legs()),
                |leg| *leg,
                Part::Legs,
            ))
            .chain(chunks(
                later(move || self.seats.ended()),
                |leg| *leg,
                Part::Ended,
            ))
            .chain(chunks(
                later(move || self.tickets().sorted()),
                |ticket| *ticket,
                Part::Tickets,
            ))
            .chain(chunks(doors, door, Part::Doors))
            .chain(chunks(
                later(move || self.tickets().records()),
                TicketRecord::clone,
                Part::TicketRecords,
            ))
            .chain(old_codes.into_iter().map(Part::OldCodes))
            .chain(chunks(
                self.imported.iter(),
                |record| (*record).clone(),
                Part::ImportedTickets,
            ))
            .chain(chunks(
                later(move || self.orders()),
                |order| order.save(),
                Part::Orders,
            ))
            .chain(chunks(self.closed.iter(), |order| **order, Part::Closed))
            .chain(chunks(
                self.expired.iter(),
                |order| order.save(),
                Part::Expired,
            ))
            .chain(chunks(self.refused.iter(), |order| **order, Part::Refused))
            .chain(chunks(
                later(move || self.buyers.sorted()),
                |buyer| *buyer,
                Part::Buyers,
            ))
            .chain(chunks(unpaid, |unpaid| *unpaid, Part::Unpaid))
            .chain(chunks(
                self.instruments.iter(),
                |paid| *paid,
                Part::Instruments,
            ))
            .chain(chunks(
                later(move || self.payments.sorted()),
                attempt,
                Part::Attempts,
            ))
            .chain(chunks(balances, |balance| *balance, Part::Balances))
            .chain(list_chunks(&self.journal.stored, Part::Postings))
            .chain(list_chunks(&self.disputes, Part::Disputes))
            .chain(list_chunks(&self.earlier_terms, Part::EarlierTerms))
            .chain(self.archive.parts())
            .chain(self.cross_shard_parts())
            .chain(self.closed_since.map(Part::ClosedSince))
            .chain(
                self.outboxes
                    .iter()
                    .flat_map(|(to, outbox)| outbox_parts(to, outbox)),
            )
    }

    fn cross_shard_parts(&self) -> impl Iterator<Item = Part> + '_ {
        let all = &self.transactions;
        chunks(self.quotas.homes(), |it| *it, Part::Homes)
            .chain(chunks(self.quotas.counts(), |it| *it, Part::Counts))
            .chain((all.last > 0).then_some(Part::LastTransaction(all.last)))
            .chain(chunks(
                all.pending.values(),
                |it| (*it).clone(),
                Part::Pending,
            ))
            .chain(chunks(
                all.prepared.values(),
                |it| (*it).clone(),
                Part::Prepared,
            ))
            .chain(chunks(
                all.decided.values(),
                |it| (*it).clone(),
                Part::Decided,
            ))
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
        ledger.add_parts(parts)?;
        ledger
            .seats
            .restore_marks(head.generation, head.hold_ms_longest);
        ledger.count_orders();
        for event in ledger.archive.sealed().clone() {
            ledger.suspend_deadlines(event);
        }
        Ok(ledger)
    }

    /// Adds the parts that follow a head. The caller counts the orders afterwards.
    pub(crate) fn add_parts(
        &mut self,
        parts: impl Iterator<Item = Part>,
    ) -> Result<(), RestoreError> {
        let mut saved_events = Vec::new();
        for part in parts {
            self.restore(part, &mut saved_events)?;
            self.forget_changed_counters();
        }
        // Restoring a leg changes section revisions and stock reports, so their saved values come last.
        for saved in &saved_events {
            self.seats.restore_event(saved, &mut self.due);
        }
        Ok(())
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
                    self.vouchers.add(&order);
                    self.count_invoice(&order);
                    let is_mail_due = matches!(order.mail, OrderMail::Due(_));
                    let event = order.event;
                    self.orders.put(order);
                    if is_mail_due && let Some(slot) = self.orders.find(&saved.id) {
                        self.mails_due.insert(event, slot);
                    }
                }
            }
            Part::Closed(closed) => closed
                .into_iter()
                .for_each(|closed| self.closed.remember(closed)),
            Part::Expired(orders) => {
                for saved in orders {
                    let order = Order::restored(&saved);
                    self.expired
                        .insert(order.ok_or(RestoreError::Order { order: saved.id })?);
                }
            }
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
            Part::ArchiveMarks(marks) => marks
                .into_iter()
                .for_each(|(event, mark)| self.archive.set_mark(event, mark)),
            Part::Homes(homes) => {
                for (event, claimant, home) in homes {
                    self.quotas.set_home(event, claimant, home);
                }
            }
            Part::Counts(counts) => {
                for (event, counter, shard, count) in counts {
                    self.quotas.change_count(event, (counter, shard), |_| count);
                }
            }
            Part::LastTransaction(last) => self.transactions.last = last,
            Part::Pending(all) => all
                .into_iter()
                .for_each(|it| self.transactions.add_pending(it)),
            Part::Prepared(all) => all
                .into_iter()
                .for_each(|it| self.transactions.add_prepared(it)),
            Part::Decided(all) => self
                .transactions
                .decided
                .extend(all.into_iter().map(|it| (it.number, it))),
            Part::ClosedSince(since) => self.closed_since = Some(since),
            Part::Drops(drops) => self.archive.drops = drops,
            Part::StagedPiece(piece) => self
                .archive
                .staged
                .entry(piece.event)
                .or_default()
                .push(*piece),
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
        self.orders
            .set_cancelled(event, part.plan.rules.sale == Sale::Cancelled);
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
    all: impl IntoIterator<Item = T, IntoIter: 'a>,
    copy: impl Fn(&T) -> U + 'a,
    part: impl Fn(Vec<U>) -> Part + 'a,
) -> impl Iterator<Item = Part> + 'a {
    let mut all = all.into_iter();
    std::iter::from_fn(move || {
        let taken = all.by_ref().take(PART_ENTRIES_MAX);
        let chunk: Vec<U> = taken.map(|entry| copy(&entry)).collect();
        (!chunk.is_empty()).then(|| part(chunk))
    })
}

/// Builds a list when its first entry is requested, so that the sorted copies of the tables are in memory one
/// after the other.
fn later<List: IntoIterator>(list: impl FnOnce() -> List) -> impl Iterator<Item = List::Item> {
    std::iter::once_with(list).flatten()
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
