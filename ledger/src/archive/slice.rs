//! The slice of an event: a snapshot of a ledger that has only this event.

use probes::planted;

use crate::ids::EventId;
use crate::ledger::Ledger;
use crate::orders::Order;
use crate::part::{EventPart, Head, PART_ENTRIES_MAX, Part, RosterPart};
use crate::payments::AttemptKey;
use crate::seats::{Leg, Ticket};

impl Ledger {
    /// All that this shard has of an event, in the order of a snapshot. [`Ledger::from_parts`] makes a ledger of it that answers
    /// queries about the event as this one does. `None` if the event is not installed.
    pub fn event_parts(&self, event: EventId) -> Option<Vec<Part>> {
        let state = self.events.get(&event)?;
        let (generation, hold_ms_longest) = self.seats.marks();
        let mut parts = vec![
            Part::Head(Head {
                shard: self.shard,
                version: self.version,
                now: self.clock.now,
                applied: self.applied,
                generation,
                hold_ms_longest,
                received: Vec::new(),
                feed_sequence: self.feed_sequence(),
            }),
            Part::Event(Box::new(EventPart {
                plan: state.plan.clone(),
                seats: self.seats.save_event(event)?,
                waiting_room_due: state.waiting_room_due,
            })),
        ];
        self.add_waiting_room(event, &mut parts);
        self.add_tickets(event, &mut parts);
        self.add_orders(event, &mut parts);
        let terms = self.earlier_terms.get(&event).into_iter().flatten();
        add(&mut parts, terms.map(|it| (event, *it)), Part::EarlierTerms);
        add(&mut parts, self.quotas.homes_of(event), Part::Homes);
        add(&mut parts, self.quotas.counts_of(event), Part::Counts);
        Some(parts)
    }

    fn add_waiting_room(&self, event: EventId, parts: &mut Vec<Part>) {
        let Some(room) = self.waiting_rooms.get(&event) else {
            return;
        };
        parts.push(Part::WaitingRoom(Box::new(room.save())));
        for (number, buyers) in room.roster().chunks(PART_ENTRIES_MAX).enumerate() {
            parts.push(Part::Roster(RosterPart {
                event,
                first: (number * PART_ENTRIES_MAX) as u64,
                buyers: buyers.to_vec(),
            }));
        }
    }

    fn add_tickets(&self, event: EventId, parts: &mut Vec<Part>) {
        let mut legs: Vec<Leg> = self.seats.legs_of(event).collect();
        legs.sort_unstable_by_key(|leg| leg.key);
        let tickets: Vec<Ticket> = self.tickets().sorted_of(event);
        let old_codes = self.tickets.old_codes.part(&legs, &tickets);
        add(parts, legs, Part::Legs);
        add(parts, tickets.iter().copied(), Part::Tickets);
        let doors = self.doors.of(event).map(|doors| (event, doors.clone()));
        add(parts, doors, Part::Doors);
        let records = tickets.iter().filter_map(|it| self.tickets().record_of(it));
        if !planted!(SliceForgetsTicketRecords) {
            add(parts, records, Part::TicketRecords);
        }
        parts.extend(old_codes.pieces().into_iter().map(Part::OldCodes));
        let imported = self.imported.of_event(event).cloned();
        add(parts, imported, Part::ImportedTickets);
    }

    fn add_orders(&self, event: EventId, parts: &mut Vec<Part>) {
        let mut orders: Vec<&Order> = self.orders_of(event).collect();
        orders.sort_unstable_by_key(|order| order.id);
        let ids = || orders.iter().map(|order| order.id);
        add(parts, orders.iter().map(|order| order.save()), Part::Orders);
        add(parts, self.buyers.sorted_of(event), Part::Buyers);
        add(parts, self.unpaid.of_event(event), Part::Unpaid);
        let instruments = ids().filter_map(|id| Some((id, self.instruments.get(id)?)));
        add(parts, instruments, Part::Instruments);
        let keys = orders.iter().flat_map(|it| self.payments.keys_of(it));
        let attempt = |key: AttemptKey| Some((key.order, self.payments.get(key)?.clone()));
        add(parts, keys.filter_map(attempt), Part::Attempts);
        let postings = ids().flat_map(|id| {
            let stored = self.journal.stored.get(&id).into_iter().flatten();
            stored.cloned().map(move |posting| (id, posting))
        });
        add(parts, postings, Part::Postings);
        let disputes = ids().flat_map(|id| {
            let disputes = self.disputes_of(id).iter().cloned();
            disputes.map(move |dispute| (id, dispute))
        });
        add(parts, disputes, Part::Disputes);
    }
}

/// Adds entries as parts of bounded size.
fn add<T>(parts: &mut Vec<Part>, entries: impl IntoIterator<Item = T>, part: fn(Vec<T>) -> Part) {
    let mut entries = entries.into_iter().peekable();
    while entries.peek().is_some() {
        parts.push(part(entries.by_ref().take(PART_ENTRIES_MAX).collect()));
    }
}
