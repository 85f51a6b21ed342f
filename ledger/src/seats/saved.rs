//! The state of a shard's seats in snapshots, and in the digest (the hash with which replicas compare their states).
//!
//! A snapshot does not store the status of a seat, because the status follows from the event's plan and the legs.
//! Restore a snapshot in this order:
//!
//! 1. the events' plans;
//! 2. the legs;
//! 3. the legs that have ended;
//! 4. the remaining values of each event ([`SeatTable::restore_event`]);
//! 5. the number of the latest hold ([`SeatTable::restore_marks`]).
//!
//! Internal indexes may differ after a restore, which callers cannot observe.

use super::legs::{LegRecord, LegState};
use super::seat::SeatStatus;
use super::stock::{FirstOrders, Stock, StockReporter};
use super::{EventSeats, Leg, SeatMask, SeatTable};
use crate::digest::Digest;
use crate::due::{Due, DueIndex};
use crate::ids::*;
use crate::outcome::{LegSeats, Rejection};
use crate::stored_seats::StoredSeats;

/// The data about an event's seats that a snapshot has to store because it cannot be computed from the event's plan and
/// legs: the state of the reports to the waiting room, and the sections' revisions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SavedEventSeats {
    pub event: EventId,
    /// The numbers of remaining seats that were last reported to the waiting room.
    pub reported: Stock,
    pub reported_at: Timestamp,
    /// The time at which the next report of remaining seats to the waiting room is due.
    pub due_at: Option<Timestamp>,
    /// How many buyers have opened their first order after admission from the waiting room, and how long they took to
    /// open it. The shard sends these figures to the waiting room with its next report of remaining seats.
    pub first_orders: FirstOrders,
    /// Revisions of this shard's sections, by section number.
    pub revisions: Vec<u64>,
}

/// The snapshot record of a leg that was released or refused. The shard remembers the leg so that a late request cannot
/// hold seats for it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SavedEndedLeg {
    pub leg: LegKey,
    /// The time until which the leg is remembered.
    pub until: Timestamp,
}

impl SeatTable {
    /// The values of an event's seats for a snapshot; `None` if the event is not installed.
    pub fn save_event(&self, event: EventId) -> Option<SavedEventSeats> {
        let stock = self.event(event)?.stock;
        let revisions = self.sections(event).map(|section| section.revision());
        Some(SavedEventSeats {
            event,
            reported: stock.reported,
            reported_at: stock.reported_at,
            due_at: stock.due_at,
            first_orders: stock.first_orders,
            revisions: revisions.collect(),
        })
    }

    /// Restores a leg with its seats and its deadline.
    ///
    /// # Errors
    ///
    /// The leg's event or section is missing, its seats are not available, or it has given up more seats than it has.
    pub fn restore_leg(&mut self, leg: &Leg, due: &mut DueIndex) -> Result<(), Rejection> {
        if leg.returned.with(leg.on_sale).count() > leg.seats.count() {
            return Err(Rejection::Malformed);
        }
        let event_at = *self.event_index.get(&leg.event).ok_or(Rejection::EventUnknown)?;
        let event = &mut self.events[event_at as usize];
        let section_at = event
            .section(leg.section)
            .ok_or(Rejection::SectionUnknown { section: leg.section })?;
        let section = &mut self.sections[section_at as usize];
        let seats = leg.left();
        let before = section.counts();
        section.make_room(&seats);
        event.counts.replace(&before, &section.counts());
        match &seats {
            // All of them were returned.
            LegSeats::Numbered(seats) if seats.as_slice().is_empty() && section.seated().is_some() => {}
            LegSeats::Numbered(seats) => section.check_seats(seats)?,
            LegSeats::Standing(count) => {
                let left = section.counts().available;
                if section.seated().is_some() || left < u32::from(*count) {
                    return Err(Rejection::NotEnoughSeats { left });
                }
            }
        }
        let record = LegRecord {
            order: leg.key.order,
            buyer: leg.buyer,
            generation: leg.generation,
            until: leg.until,
            content: leg.content,
            section: section_at,
            seats: StoredSeats::from(&leg.seats),
            leg: leg.key.leg,
            state: leg.state,
            home_is_elsewhere: leg.home_is_elsewhere,
        };
        let no = self.legs.insert(record, &self.sections);
        if leg.returned != SeatMask::default() {
            self.returned.insert(leg.key, leg.returned);
        }
        if leg.price_each != self.sections[section_at as usize].price() {
            self.held_prices.insert(leg.key, leg.price_each);
        }
        let record = self.legs.get(no).clone();
        self.restore_on_sale(&record, leg.on_sale);
        self.claim(&record, leg.claimed);
        let event = &mut self.events[event_at as usize];
        let section = &mut self.sections[section_at as usize];
        let path = [
            SeatStatus::Available,
            SeatStatus::Held,
            SeatStatus::Pinned,
            SeatStatus::Sold,
        ];
        let steps = match leg.state {
            LegState::Held | LegState::Releasing => 1,
            LegState::Pinned => 2,
            LegState::Sold => 3,
        };
        for step in 0..steps {
            let (from, to) = (path[step], path[step + 1]);
            section.transition(&seats, no, from, to);
            event.counts.transition(u32::from(seats.count()), from, to);
        }
        if self.legs.get(no).ends_by_itself() {
            due.set(leg.until, Due::Leg(leg.key));
        }
        Ok(())
    }

    /// Restores an event's stock reports and section revisions from a snapshot. It runs after the event's legs are
    /// restored, because restoring them changes these values.
    pub fn restore_event(&mut self, saved: &SavedEventSeats, due: &mut DueIndex) {
        let Some(event_at) = self.event_index.get(&saved.event).copied() else {
            return;
        };
        self.settle_pools(event_at as usize);
        let event = &mut self.events[event_at as usize];
        event.stock.reported = saved.reported;
        event.stock.reported_at = saved.reported_at;
        event.stock.due_at = saved.due_at;
        event.stock.first_orders = saved.first_orders;
        if let Some(at) = saved.due_at {
            due.set(at, Due::Stock(saved.event));
        }
        let owned = event.sections.iter().filter(|at| **at != super::ELSEWHERE);
        for (at, revision) in owned.zip(&saved.revisions) {
            self.sections[*at as usize].restore_revision(*revision);
        }
    }

    /// The ended legs in the order in which they will be forgotten.
    pub fn ended(&self) -> impl Iterator<Item = SavedEndedLeg> + '_ {
        self.ended.iter().map(|(until, leg)| SavedEndedLeg { leg, until })
    }

    pub fn restore_ended(&mut self, saved: SavedEndedLeg) {
        self.ended.insert(saved.leg, saved.until, Timestamp(0));
    }

    /// Returns two values that a snapshot must save: the number (generation) of this shard's latest hold, and the
    /// longest hold duration in milliseconds that any event has had.
    pub fn marks(&self) -> (HoldGeneration, u64) {
        (self.generation, self.hold_ms_longest)
    }

    /// Restores from a snapshot the generation of the last hold and the longest hold duration, as returned by
    /// [`SeatTable::marks`].
    pub fn restore_marks(&mut self, generation: HoldGeneration, hold_ms_longest: u64) {
        self.generation = generation;
        self.hold_ms_longest = hold_ms_longest;
    }

    pub fn digest(&self, digest: &mut Digest) {
        let Self {
            event_index,
            legs,
            held_prices,
            ended,
            generation,
            hold_ms_longest,
            // Hashed in the order of their ids, not of their indexes.
            events: _,
            sections: _,
            free_events: _,
            free_sections: _,
            // Hashed with their legs.
            returned: _,
            on_sale: _,
            claims: _,
            // Empty between two commands.
            unsettled: _,
            changes: _,
        } = self;
        digest.put_u64(generation.0);
        digest.put_u64(*hold_ms_longest);
        digest.put_table("seats", event_index.len());
        for id in self.event_ids() {
            let Some(event) = self.event(id) else {
                continue;
            };
            digest_event(event, digest);
            self.sections(id).for_each(|section| section.digest(digest));
        }
        digest.put_table("legs", legs.len());
        for leg in self.legs() {
            digest_leg(&leg, digest);
        }
        // Replicas of earlier releases have none, and must have the same digest.
        for (leg, price) in held_prices {
            digest.put_leg(*leg);
            digest.put_u64(price.0);
        }
        ended.digest(digest);
    }
}

fn digest_event(seats: &EventSeats, digest: &mut Digest) {
    let EventSeats {
        event,
        stock,
        // These follow from the event's plan and its legs.
        shard: _,
        sections: _,
        counts: _,
        release_window_ms: _,
        pools: _,
    } = seats;
    let StockReporter {
        enabled,
        reported,
        reported_at,
        due_at,
        first_orders,
        // Follows from the plan.
        has_areas: _,
    } = *stock;
    let Stock {
        available,
        held,
        first_orders: reported_first_orders,
    } = reported;
    digest.put_event(*event);
    digest.put_bool(enabled);
    digest.put_u32(available);
    digest.put_u32(held);
    digest.put_time(reported_at);
    digest.put_time_option(due_at);
    digest.put_hash(&first_orders);
    digest.put_hash(&reported_first_orders);
}

fn digest_leg(leg: &Leg, digest: &mut Digest) {
    let Leg {
        key,
        event,
        buyer,
        section,
        seats,
        generation,
        until,
        state,
        home_is_elsewhere,
        content,
        returned,
        on_sale,
        claimed,
        // The section's price, or an entry of `held_prices`.
        price_each: _,
    } = *leg;
    digest.put_leg(key);
    digest.put_event(event);
    digest.put_u128(buyer.0);
    digest.put_u16(section.0);
    match &seats {
        LegSeats::Numbered(seats) => {
            digest.put_table("seats", seats.as_slice().len());
            seats.as_slice().iter().for_each(|seat| digest.put_u16(seat.0));
        }
        LegSeats::Standing(count) => digest.put_table("standing", usize::from(*count)),
    }
    digest.put_u64(generation.0);
    digest.put_time(until);
    digest.put_u8(match state {
        LegState::Held => 1,
        LegState::Pinned => 2,
        LegState::Sold => 3,
        LegState::Releasing => 4,
    });
    digest.put_bool(home_is_elsewhere);
    digest.put_u32(content);
    // Replicas of earlier releases have no returned seats, and must have the same digest.
    if returned != SeatMask::default() {
        digest.put_u64(returned.0);
    }
    if on_sale != SeatMask::default() {
        digest.put_u64(on_sale.0);
    }
    if claimed > 0 {
        digest.put_u8(claimed);
    }
}
