//! Operations on a leg: hold, pin, unpin, extend, sell, release, expire (P1, P5).
//!
//! Repeating one changes nothing. A hold is live while `now < until`.

use std::hash::Hash;
use std::ops::Range;

use probes::planted;

use super::best_available::best;
use super::legs::{LegRecord, LegState};
use super::seat::{LegNo, SeatStatus};
use super::tickets::{Ticket, TicketState, TicketTable, ticket_id};
use super::{EventSeats, SeatMask, SeatTable};
use crate::Money;
use crate::change::{Change, SeatChange};
use crate::command::{HoldLeg, Want};
use crate::due::{Due, DueIndex};
use crate::events::ALL_PERCENT;
use crate::ids::*;
use crate::limits::*;
use crate::outcome::{HeldLeg, LegSeats, Rejection};
use crate::slab::Keyed;
use crate::stored_seats::StoredSeats;
use crate::table::fingerprint_of;
use crate::version;

impl SeatTable {
    /// Holds all requested seats of a leg, or none of them. The hold gets a new hold generation.
    ///
    /// Repeating the request returns the same answer for as long as the leg has its seats.
    ///
    /// `home_is_elsewhere` is set if another shard decides the order. This shard then ends the hold by itself if no
    /// release has arrived long after the deadline. `version` is the cluster version whose rules apply.
    pub fn hold(
        &mut self,
        hold: &HoldLeg,
        now: Timestamp,
        due: &mut DueIndex,
        home_is_elsewhere: bool,
        version: u16,
    ) -> Result<HeldLeg, Rejection> {
        self.hold_below(ALL_PERCENT, hold, now, due, home_is_elsewhere, version)
    }

    /// Holds a leg's seats like [`Self::hold`], but refuses if more than `ceiling_percent` percent of the section's
    /// places would then have a hold or a valid ticket.
    pub(crate) fn hold_below(
        &mut self,
        ceiling_percent: u8,
        hold: &HoldLeg,
        now: Timestamp,
        due: &mut DueIndex,
        home_is_elsewhere: bool,
        version: u16,
    ) -> Result<HeldLeg, Rejection> {
        let request = fingerprint(hold);
        if let Some(no) = self.legs.find(hold.leg) {
            return self.hold_again(no, request, now);
        }
        let event_at = *self.event_index.get(&hold.event).ok_or(Rejection::EventUnknown)?;
        check_want(&hold.want)?;
        if now >= hold.until {
            return Err(Rejection::HoldExpired);
        }
        if self.ended.contains(hold.leg) && !planted!(ReleasedLegHeldAgain) {
            probes::reached(probes::Mark::LateHoldRefused);
            return Err(Rejection::LegEnded);
        }
        let event = &self.events[event_at as usize];
        let (section, seats, claim) = match ceiling_percent {
            ALL_PERCENT => {
                let (section, seats) = self.choose(event, &hold.want, version)?;
                (section, seats, 0)
            }
            percent => self.choose_below(percent, event, &hold.want, version)?,
        };

        self.generation.0 += 1;
        let record = LegRecord {
            order: hold.leg.order,
            buyer: hold.buyer,
            generation: self.generation,
            until: hold.until,
            content: request,
            section,
            seats: StoredSeats::from(&seats),
            leg: hold.leg.leg,
            state: LegState::Held,
            home_is_elsewhere,
        };
        let no = self.legs.insert(record.clone(), &self.sections);
        self.claim(&record, claim);
        self.transition(&record, no, SeatStatus::Available, SeatStatus::Held, now, due);
        if home_is_elsewhere {
            due.set(hold.until, Due::Leg(hold.leg));
        }
        Ok(self.view(&record).held())
    }

    /// Pins a leg's hold because its payment starts, so that the hold no longer ends at its deadline. The hold must
    /// still be live, and its number must be `generation`.
    pub fn pin(
        &mut self,
        leg: LegKey,
        generation: HoldGeneration,
        now: Timestamp,
        due: &mut DueIndex,
    ) -> Result<(), Rejection> {
        let no = self.legs.find(leg).ok_or(Rejection::LegUnknown)?;
        let record = self.legs.get(no).clone();
        if record.generation != generation {
            return Err(Rejection::LegEnded);
        }
        match record.state {
            LegState::Pinned | LegState::Sold => Ok(()),
            LegState::Releasing => Err(Rejection::LegEnded),
            // A hold for another home shard may be pinned after its deadline here, as long as it was not
            // ended: the home shard decides about the order, and it requested the pin.
            LegState::Held if now >= record.until && !record.home_is_elsewhere && !planted!(ExpiredHoldPaid) => {
                Err(Rejection::HoldExpired)
            }
            LegState::Held => {
                due.clear(record.until, Due::Leg(leg));
                self.legs.get_mut(no).state = LegState::Pinned;
                self.transition(&record, no, SeatStatus::Held, SeatStatus::Pinned, now, due);
                Ok(())
            }
        }
    }

    /// Turns a pin back into a hold with the given deadline, because the payment did not succeed.
    pub fn unpin(&mut self, leg: LegKey, until: Timestamp, now: Timestamp, due: &mut DueIndex) {
        let Some(no) = self.legs.find(leg) else {
            return;
        };
        let record = self.legs.get(no).clone();
        if record.state != LegState::Pinned {
            return;
        }
        let changed = self.legs.get_mut(no);
        changed.state = LegState::Held;
        changed.until = until;
        self.transition(&record, no, SeatStatus::Pinned, SeatStatus::Held, now, due);
        if record.home_is_elsewhere {
            due.set(until, Due::Leg(leg));
        }
    }

    /// Extends a leg's hold to the deadline `until`, to make up for the time lost in an outage. Does nothing if the
    /// hold's deadline is already later.
    pub fn extend(&mut self, leg: LegKey, until: Timestamp, due: &mut DueIndex) {
        let Some(no) = self.legs.find(leg) else {
            return;
        };
        let record = self.legs.get_mut(no);
        if until <= record.until || matches!(record.state, LegState::Sold | LegState::Releasing) {
            return;
        }
        let before = std::mem::replace(&mut record.until, until);
        if record.home_is_elsewhere && record.state == LegState::Held {
            due.clear(before, Due::Leg(leg));
            due.set(until, Due::Leg(leg));
        }
    }

    /// Sells a pinned leg and issues its tickets. A leg that is held but not pinned is refused, because an order is
    /// only completed after all of its legs have been pinned for the payment.
    pub fn sell(
        &mut self,
        leg: LegKey,
        now: Timestamp,
        tickets: &mut TicketTable,
        due: &mut DueIndex,
    ) -> Result<Vec<TicketId>, Rejection> {
        let no = self.legs.find(leg).ok_or(Rejection::LegUnknown)?;
        let record = self.legs.get(no).clone();
        match record.state {
            LegState::Held | LegState::Releasing => Err(Rejection::LegUnknown),
            LegState::Pinned => {
                self.legs.get_mut(no).state = LegState::Sold;
                self.end_claim(&record);
                self.transition(&record, no, SeatStatus::Pinned, SeatStatus::Sold, now, due);
                let ids: Vec<TicketId> = self.ticket_ids(&record).collect();
                tickets.issue(&ids, no.0);
                Ok(ids)
            }
            LegState::Sold => Ok(self.ticket_ids(&record).collect()),
        }
    }

    /// Frees the seats of a leg whose order has ended, and returns whether the leg had any seats. The leg is
    /// remembered, so that it never holds seats again.
    ///
    /// If the leg was sold, its tickets become void. If it was not sold, its seats become available after a delay; see
    /// [`Self::release_unsold`].
    pub fn release(
        &mut self,
        leg: LegKey,
        entropy: &[u8; 32],
        now: Timestamp,
        tickets: &mut TicketTable,
        due: &mut DueIndex,
    ) -> bool {
        let Some(no) = self.legs.find(leg) else {
            probes::reached(probes::Mark::ReleasedBeforeHeld);
            self.refuse_future_holds(leg, now);
            return false;
        };
        let record = self.legs.get(no).clone();
        if record.state == LegState::Sold {
            self.remove(no, now, due);
            let void = 0..record.seats.count() as u8;
            let void = void.map(|ordinal| self.ticket(&record, ordinal));
            tickets.void(void, no.0, due);
        } else {
            self.release_unsold(leg, entropy, now, due);
        }
        let latest = record.until.max(now).plus_ms(ENDED_LEG_MARGIN_MS);
        self.ended.insert(leg, latest, now);
        true
    }

    /// Records a leg that has no seats as ended, so that a late hold request from its home shard is refused.
    pub fn refuse_future_holds(&mut self, leg: LegKey, now: Timestamp) {
        let latest = now.plus_ms(self.hold_ms_longest).plus_ms(ENDED_LEG_MARGIN_MS);
        self.ended.insert(leg, latest, now);
    }

    /// Frees the seats of an unsold leg, and returns whether any seats were freed.
    ///
    /// The leg is not recorded as ended, so the seat table would not refuse a late hold request for it. Use this
    /// function only if this shard is the order's home, because the order's own record then shows that the order has
    /// ended.
    pub fn undo_hold(&mut self, leg: LegKey, now: Timestamp, due: &mut DueIndex) -> bool {
        match self.legs.find(leg) {
            Some(no) if self.legs.get(no).state != LegState::Sold => {
                self.remove(no, now, due);
                true
            }
            _ => false,
        }
    }

    /// Handles `Due::Leg`: frees a leg's seats if its deadline has been reached. Returns whether the seats were freed.
    pub fn expire(&mut self, leg: LegKey, now: Timestamp, due: &mut DueIndex) -> bool {
        let Some(no) = self.legs.find(leg) else {
            return false;
        };
        let record = self.legs.get(no);
        if !record.ends_by_itself() || now < record.until {
            return false;
        }
        if record.state == LegState::Held {
            probes::reached(probes::Mark::LegExpired);
        }
        self.remove(no, now, due);
        true
    }

    /// Checks that the leg indexes `legs` of `order` are unused: no such leg has seats, and none is recorded as ended.
    /// The check can fail if a new order reuses the id of an old order that the shard has already deleted.
    pub(crate) fn check_unused(&self, order: OrderId, legs: Range<usize>) -> Result<(), Rejection> {
        let mut keys = legs.map(|leg| LegKey { order, leg: leg as u8 });
        if keys.any(|key| self.legs.find(key).is_some() || self.ended.contains(key)) {
            Err(Rejection::LegEnded)
        } else {
            Ok(())
        }
    }

    /// Answers a repeated hold request with the seats that the leg already has.
    fn hold_again(&self, no: LegNo, request: u32, now: Timestamp) -> Result<HeldLeg, Rejection> {
        probes::reached(probes::Mark::RepeatedCommand);
        let record = self.legs.get(no);
        if record.content != request {
            return Err(Rejection::OrderExistsWithDifferentContent);
        }
        if record.state == LegState::Releasing {
            return Err(Rejection::LegEnded);
        }
        if record.state == LegState::Held && now >= record.until && !record.home_is_elsewhere {
            return Err(Rejection::HoldExpired);
        }
        Ok(self.view(record).held())
    }

    /// Chooses the seats for a request, and returns them with the index of their section.
    pub(super) fn choose(&self, event: &EventSeats, want: &Want, version: u16) -> Result<(u32, LegSeats), Rejection> {
        let find = |section: SectionNo| {
            let at = event.section(section).ok_or(Rejection::SectionUnknown { section })?;
            Ok((at, &self.sections[at as usize]))
        };
        match want {
            Want::Seats { section, seats } => {
                let (at, section) = find(*section)?;
                section.check_seats(seats)?;
                Ok((at, LegSeats::Numbered(*seats)))
            }
            Want::Standing { section: number, count } => {
                let (at, section) = find(*number)?;
                if section.seated().is_some() {
                    let seat = SeatNo::default();
                    return Err(Rejection::SeatUnknown { section: *number, seat });
                }
                let left = section.counts().available;
                if left < u32::from(*count) {
                    return Err(Rejection::NotEnoughSeats { left });
                }
                Ok((at, LegSeats::Standing(*count)))
            }
            Want::Best {
                sections,
                count,
                accessible,
            } => {
                sections.iter().try_for_each(|section| find(*section).map(|_| ()))?;
                let candidates = sections.iter().filter_map(|section| find(*section).ok());
                let are_compared = version >= version::SECTIONS_COMPARED;
                let found = if planted!(NodeChanceInBest) {
                    let first = probes::random_below(sections.len());
                    best(candidates.skip(first), *count, *accessible, are_compared)
                } else {
                    best(candidates, *count, *accessible, are_compared)
                };
                found.map(|found| (found.at, found.seats))
            }
        }
    }

    /// Searches `sections` for the best `count` available seats, without holding them. Returns their price zone (tier),
    /// their price, and their distance from the hall's best seats in half seat widths. Returns `None` if the search
    /// finds no seats.
    pub fn best_free(
        &self,
        event: EventId,
        sections: &[SectionNo],
        count: u8,
        accessible: bool,
    ) -> Option<(u16, Money, usize)> {
        let event = self.event(event)?;
        let candidates = sections.iter().filter_map(|section| {
            let at = event.section(*section)?;
            Some((at, &self.sections[at as usize]))
        });
        let found = best(candidates, count, accessible, true).ok()?;
        let section = &self.sections[found.at as usize];
        Some((section.tier(), section.price(), found.distance.isqrt()))
    }

    /// Changes the status of a leg's seats, records the change and schedules a stock report.
    pub(super) fn transition(
        &mut self,
        record: &LegRecord,
        no: LegNo,
        from: SeatStatus,
        to: SeatStatus,
        now: Timestamp,
        due: &mut DueIndex,
    ) {
        let seats = record.seats.get();
        let key = self.change_status(record, no, &seats, from, to, now, due);
        self.changes.push(change_of(record, seats, key, from, to));
    }

    /// Changes the status of a leg's `seats` from `from` to `to`, and returns the key of their section. Also schedules
    /// a report of the number of remaining tickets to the event's waiting room.
    #[expect(clippy::too_many_arguments, reason = "two statuses, and what they are about")]
    pub(super) fn change_status(
        &mut self,
        record: &LegRecord,
        no: LegNo,
        seats: &LegSeats,
        from: SeatStatus,
        to: SeatStatus,
        now: Timestamp,
        due: &mut DueIndex,
    ) -> SectionKey {
        let section = &mut self.sections[record.section as usize];
        section.transition(seats, no, from, to);
        let key = section.key();
        let event = &mut self.events[section.event_at()];
        let is_pooled = event.pools.has(record.section);
        if is_pooled || to == SeatStatus::Available && section.keeps_back() {
            self.unsettled.push((record.section, *seats));
        }
        event.counts.transition(u32::from(seats.count()), from, to);
        event.stock.schedule(key.event, now, due);
        if is_pooled {
            self.change_pools(record.section, seats.count().into(), from, to);
        }
        key
    }

    /// Removes a leg and makes its seats available.
    pub(super) fn remove(&mut self, no: LegNo, now: Timestamp, due: &mut DueIndex) -> LegRecord {
        let record = self.legs.remove(no, &self.sections);
        let from = match record.state {
            LegState::Held | LegState::Releasing => SeatStatus::Held,
            LegState::Pinned => SeatStatus::Pinned,
            LegState::Sold => SeatStatus::Sold,
        };
        if record.ends_by_itself() {
            due.clear(record.until, Due::Leg(record.key()));
        }
        self.held_prices.remove(&record.key());
        self.end_claim(&record);
        let on_sale = self.forget_on_sale(&record, SeatMask(u64::MAX));
        let returned = self.returned.remove(&record.key()).unwrap_or_default();
        match returned.with(on_sale) {
            SeatMask(0) => self.transition(&record, no, from, SeatStatus::Available, now, due),
            gone => {
                let left = SeatMask(u64::MAX).without(gone);
                self.free_one_by_one(&record, no, left, now, due);
            }
        }
        record
    }

    /// The tickets of a sold leg, one for each of its seats. `leg` is the number of the leg's record in the seat table.
    pub(crate) fn tickets_of(&self, leg: u32) -> impl Iterator<Item = Ticket> + '_ {
        let record = self.legs.get(LegNo(leg));
        (0..record.seats.count() as u8).map(|ordinal| self.ticket(record, ordinal))
    }

    /// Finds the sold leg that contains `ticket`, and returns the leg's number. Returns `None` if the ticket is void or
    /// its leg no longer exists.
    pub(crate) fn leg_of_ticket(&self, ticket: &Ticket) -> Option<u32> {
        let (order, leg) = (ticket.order, ticket.leg);
        let no = self.legs.find(LegKey { order, leg })?;
        let record = self.legs.get(no);
        let sold = record.state == LegState::Sold
            && u16::from(ticket.ordinal) < record.seats.count()
            && *ticket
                == Ticket {
                    buyer: ticket.buyer,
                    ..self.ticket(record, ticket.ordinal)
                };
        sold.then_some(no.0)
    }

    pub(super) fn ticket(&self, record: &LegRecord, ordinal: u8) -> Ticket {
        let section = &self.sections[record.section as usize];
        let seat = match record.seats.get() {
            LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
            LegSeats::Standing(_) => None,
        };
        Ticket {
            id: ticket_id(self.events[section.event_at()].shard, record.key(), ordinal),
            order: record.order,
            leg: record.leg,
            ordinal,
            buyer: record.buyer,
            section: section.key(),
            seat,
            state: TicketState::Valid,
        }
    }

    fn ticket_ids(&self, record: &LegRecord) -> impl Iterator<Item = TicketId> + use<> {
        let shard = self.events[self.sections[record.section as usize].event_at()].shard;
        let (key, count) = (record.key(), record.seats.count() as u8);
        (0..count).map(move |ordinal| ticket_id(shard, key, ordinal))
    }
}

#[inline]
pub(super) fn change_of(
    record: &LegRecord,
    seats: LegSeats,
    section: SectionKey,
    from: SeatStatus,
    to: SeatStatus,
) -> Change {
    let change = seat_change(record, seats, section);
    match (from, to) {
        (SeatStatus::Available, _) => Change::SeatsHeld(change),
        (SeatStatus::Sold, _) => Change::SaleRevoked(change),
        (_, SeatStatus::Available) => Change::SeatsFreed(change),
        (_, SeatStatus::Pinned) => Change::SeatsPinned(change),
        (_, SeatStatus::Sold) => Change::SeatsSold(change),
        (_, SeatStatus::Held | SeatStatus::Blocked) => Change::SeatsUnpinned(change),
    }
}

/// Describes some seats of a leg for a change in the feed.
#[inline]
pub(super) fn seat_change(record: &LegRecord, seats: LegSeats, section: SectionKey) -> SeatChange {
    SeatChange {
        leg: record.key(),
        buyer: record.buyer,
        section,
        seats,
    }
}

/// Checks that a request to hold seats asks for a permitted number of seats and sections. It does not check whether the
/// seats are available.
fn check_want(want: &Want) -> Result<(), Rejection> {
    let valid = match want {
        Want::Seats { seats, .. } => !seats.as_slice().is_empty(),
        Want::Standing { count, .. } => (1..=SEATS_PER_ORDER_MAX).contains(&u16::from(*count)),
        Want::Best { sections, count, .. } => {
            (1..=SEATS_PER_LEG_MAX).contains(&usize::from(*count))
                && (1..=SECTIONS_PER_EVENT_MAX).contains(&sections.len())
        }
    };
    if valid { Ok(()) } else { Err(Rejection::OrderInvalid) }
}

/// A 32-bit hash of a `HoldLeg` request, which tells a repetition from a different request for the same leg. The
/// deadline is not hashed, because extending a hold changes it. A collision is harmless: the buyer only gets the answer
/// for the seats that they already hold.
fn fingerprint(hold: &HoldLeg) -> u32 {
    fn of(hold: &HoldLeg, want: impl Hash) -> u32 {
        (fingerprint_of(&(hold.event, hold.buyer, want)) >> 32) as u32
    }
    match &hold.want {
        Want::Seats { section, seats } => of(hold, (1u8, section, seats.as_slice())),
        Want::Standing { section, count } => of(hold, (2u8, section, count)),
        Want::Best {
            sections,
            count,
            accessible,
        } => of(hold, (3u8, sections.as_slice(), count, accessible)),
    }
}
