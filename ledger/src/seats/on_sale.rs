//! Seats that are listed for resale. Their holders still have valid tickets for them.
//!
//! A listed seat is either available or reserved by another order. The seller's ticket stays valid until that order is
//! paid (see `after_sale/resale.rs`). In a standing section, listed places are sold only after all other places. The
//! exception is a hold that has claimed a listing (see `claims.rs`).

use std::collections::BTreeMap;

use super::holds::seat_change;
use super::legs::{LegRecord, LegState};
use super::seat::{LegNo, SeatStatus};
use super::{SeatMask, SeatTable, Ticket};
use crate::change::Change;
use crate::due::DueIndex;
use crate::ids::*;
use crate::outcome::LegSeats;
use crate::slab::Keyed;

/// The key of a ticket's leg, and the index of its seat in that leg.
type TicketAt = (LegKey, u8);

#[derive(Clone, Debug, Default)]
pub(super) struct OnSale {
    /// The tickets that are listed for resale, by section. Each is stored with its seat, which is `None` in a standing
    /// section.
    by_section: BTreeMap<SectionKey, BTreeMap<TicketAt, Option<SeatNo>>>,
    /// Index from each numbered seat to its ticket that is listed for resale. With this index, a purchase does not have
    /// to search through all listings.
    by_seat: BTreeMap<(SectionKey, SeatNo), TicketAt>,
}

/// The resale listings that a purchase affects: if the purchase is completed, `count` of the listed `tickets` become
/// void.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resold {
    pub tickets: Vec<Ticket>,
    pub count: usize,
}

/// Whether places that are pinned for a payment count as sold in the calculation of a resale.
///
/// A purchase of standing places uses unsold places first, and takes the rest from tickets that are listed for resale.
/// If the event spans several shards, the pinned places of other orders must count as sold. The reason is that another
/// shard can complete such an order without asking this shard, if no ticket was listed when the order was pinned. That
/// order then uses unsold places, and no listed ticket.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Pins {
    Unsold,
    /// All standing places whose payment is in progress (pinned places) count as sold. Use this variant to calculate
    /// the resale for an order whose own places are not pinned yet.
    Sold,
    SoldExceptOwn,
}

impl OnSale {
    pub(super) fn is_empty(&self) -> bool {
        self.by_section.is_empty()
    }

    pub(super) fn count(&self, section: SectionKey) -> u32 {
        self.by_section.get(&section).map_or(0, |all| all.len() as u32)
    }

    pub(super) fn has_seat(&self, section: SectionKey, seat: SeatNo) -> bool {
        self.by_seat.contains_key(&(section, seat))
    }

    /// Mask of a leg's seats that are listed for resale.
    fn of_leg(&self, section: SectionKey, leg: LegKey) -> SeatMask {
        let all = self.by_section.get(&section).into_iter();
        let own = all.flat_map(|all| all.range((leg, 0)..=(leg, u8::MAX)));
        own.fold(SeatMask::default(), |seats, ((_, ordinal), _)| {
            seats.with(SeatMask::of(*ordinal))
        })
    }

    pub(super) fn insert(&mut self, section: SectionKey, ticket: TicketAt, seat: Option<SeatNo>) {
        let all = self.by_section.entry(section).or_default();
        all.insert(ticket, seat);
        self.by_seat.extend(seat.map(|seat| ((section, seat), ticket)));
    }

    pub(super) fn forget_section(&mut self, section: SectionKey) {
        let listed = self.by_section.remove(&section).unwrap_or_default();
        for seat in listed.into_values().flatten() {
            self.by_seat.remove(&(section, seat));
        }
    }

    fn remove(&mut self, section: SectionKey, leg: LegKey, ordinal: u8) {
        if let Some(all) = self.by_section.get_mut(&section) {
            if let Some(Some(seat)) = all.remove(&(leg, ordinal)) {
                self.by_seat.remove(&(section, seat));
            }
            if all.is_empty() {
                self.by_section.remove(&section);
            }
        }
    }
}

impl SeatTable {
    /// Mask of a leg's seats whose tickets are listed for resale.
    pub(super) fn on_sale_of(&self, record: &LegRecord) -> SeatMask {
        if self.on_sale.is_empty() || record.state == LegState::Held {
            SeatMask::default()
        } else {
            let section = self.sections[record.section as usize].key();
            self.on_sale.of_leg(section, record.key())
        }
    }

    pub(crate) fn has_none_on_sale(&self) -> bool {
        self.on_sale.is_empty()
    }

    /// Whether a ticket is listed for resale, also if another order already holds its seat.
    pub(crate) fn is_on_sale(&self, ticket: &Ticket) -> bool {
        let all = self.on_sale.by_section.get(&ticket.section);
        all.is_some_and(|all| all.contains_key(&(leg_of(ticket), ticket.ordinal)))
    }

    /// The valid tickets of a section that are listed for resale.
    pub fn tickets_on_sale(&self, section: SectionKey) -> impl Iterator<Item = Ticket> + '_ {
        let all = self.on_sale.by_section.get(&section).into_iter().flatten();
        all.filter_map(|(ticket, _)| self.ticket_at(*ticket))
    }

    /// The seats of a section's tickets that are listed for resale; `None` for each in a standing section.
    pub fn seats_on_sale(&self, section: SectionKey) -> impl Iterator<Item = Option<SeatNo>> + '_ {
        let all = self.on_sale.by_section.get(&section).into_iter();
        all.flat_map(|all| all.values().copied())
    }

    /// The ticket that is listed for resale for this seat, if there is one.
    pub fn ticket_on_sale(&self, section: SectionKey, seat: SeatNo) -> Option<Ticket> {
        self.ticket_at(*self.on_sale.by_seat.get(&(section, seat))?)
    }

    fn ticket_at(&self, (leg, ordinal): TicketAt) -> Option<Ticket> {
        let record = self.legs.get(self.legs.find(leg)?);
        Some(self.ticket(record, ordinal))
    }

    /// Whether the event's plan blocks this ticket's seat, so that the seat is not for sale.
    pub(crate) fn is_kept_back(&self, ticket: &Ticket) -> bool {
        let section = self.section(ticket.section);
        let seat = ticket.seat;
        section.is_some_and(|section| seat.is_some_and(|seat| section.is_blocked(seat)))
    }

    /// Lists the seat of a valid ticket for resale.
    pub(crate) fn put_on_sale(&mut self, ticket: &Ticket, now: Timestamp, due: &mut DueIndex) {
        let Some((record, no)) = self.sold_leg(ticket).filter(|_| !self.is_on_sale(ticket)) else {
            return;
        };
        let seat = record.seats.get().one(ticket.ordinal);
        let (from, to) = (SeatStatus::Sold, SeatStatus::Available);
        self.change_status(&record, no, &seat, from, to, now, due);
        let at = (record.key(), ticket.ordinal);
        self.end_stale_claims(ticket.section);
        self.on_sale.insert(ticket.section, at, ticket.seat);
        self.changes.push(Change::TicketOnSale {
            seat: seat_change(&record, seat, ticket.section),
            ordinal: ticket.ordinal,
        });
    }

    /// Ends a ticket's resale listing, so that its seat counts as sold again. Returns `false` if another order has
    /// taken the seat.
    pub(crate) fn take_off_sale(&mut self, ticket: &Ticket, version: u16, now: Timestamp, due: &mut DueIndex) -> bool {
        let Some((record, no)) = self.sold_leg(ticket).filter(|_| self.is_on_sale(ticket)) else {
            return true;
        };
        if let Some(seat) = ticket.seat {
            // The plan may have taken it out of the sale meanwhile.
            self.make_room_for_seat(ticket.section, seat);
        }
        let Some(section) = self.section(ticket.section) else {
            return false;
        };
        let is_free = match ticket.seat {
            Some(seat) => section.state_of(seat) == Some(SeatStatus::Available),
            None => self.removable_listings(section, version) > 0,
        };
        if !is_free {
            return false;
        }
        let seat = record.seats.get().one(ticket.ordinal);
        // The ticket is counted already, so its pool can be full, and its section can have been made smaller.
        if ticket.seat.is_none() && section.counts().available == 0 {
            self.make_room(ticket.section, &seat);
        }
        use SeatStatus::{Available, Held, Pinned, Sold};
        for (from, to) in [(Available, Held), (Held, Pinned), (Pinned, Sold)] {
            self.change_status(&record, no, &seat, from, to, now, due);
        }
        self.on_sale.remove(ticket.section, record.key(), ticket.ordinal);
        self.changes.push(Change::TicketOffSale {
            seat: seat_change(&record, seat, ticket.section),
            ordinal: ticket.ordinal,
        });
        true
    }

    /// Removes the resale listings of the given seats of a leg, because their tickets have become void. Returns the
    /// mask of the seats that were listed. If another order has already reserved one of these seats, that order keeps
    /// the seat.
    pub(super) fn forget_on_sale(&mut self, record: &LegRecord, seats: SeatMask) -> SeatMask {
        let on_sale = self.on_sale_of(record);
        let gone = on_sale.without(on_sale.without(seats));
        let section = self.sections[record.section as usize].key();
        for ordinal in gone.ordinals() {
            self.on_sale.remove(section, record.key(), ordinal);
            let seat = record.seats.get().one(ordinal);
            let event_at = self.sections[record.section as usize].event_at();
            if self.events[event_at].pools.has(record.section) {
                self.unsettled.push((record.section, seat));
            }
            let seat = seat_change(record, seat, section);
            self.changes.push(Change::TicketResold { seat, ordinal });
        }
        gone
    }

    /// The resale listings whose tickets become void if an unpaid order buys these seats; `None` if the purchase voids
    /// no ticket. `holder` is the buying order, if it already holds the seats.
    pub(crate) fn resold_by(
        &self,
        section: SectionKey,
        seats: &LegSeats,
        pins: Pins,
        holder: Option<OrderId>,
    ) -> Option<Resold> {
        let on_sale = self.on_sale.by_section.get(&section)?;
        match seats {
            LegSeats::Numbered(seats) => {
                let bought = seats.as_slice().iter();
                let bought = bought.filter_map(|seat| self.ticket_on_sale(section, *seat));
                let tickets: Vec<Ticket> = bought.collect();
                let count = tickets.len();
                Some(Resold { tickets, count })
            }
            LegSeats::Standing(bought) => {
                let counts = self.section(section)?.counts();
                let pinned = match pins {
                    Pins::Unsold => counts.pinned,
                    Pins::Sold => 0,
                    Pins::SoldExceptOwn => u32::from(*bought),
                };
                let unsold = (counts.available + counts.held + pinned) as usize;
                let left = unsold.saturating_sub(usize::from(*bought));
                let claimed = holder.map_or(0, |order| self.claimed_by(section, order));
                let claimed = on_sale.len().min(claimed.into());
                let lacking = on_sale.len().saturating_sub(left).max(claimed);
                (lacking > 0).then(|| Resold {
                    tickets: self.tickets_on_sale(section).collect(),
                    count: lacking.min(usize::from(*bought)),
                })
            }
        }
        .filter(|resold| resold.count > 0)
    }

    /// Restores from a snapshot which seats of a leg are listed for resale.
    pub(super) fn restore_on_sale(&mut self, record: &LegRecord, seats: SeatMask) {
        let section = self.sections[record.section as usize].key();
        for ordinal in seats.ordinals() {
            let seat = self.ticket(record, ordinal).seat;
            self.on_sale.insert(section, (record.key(), ordinal), seat);
        }
    }

    fn sold_leg(&self, ticket: &Ticket) -> Option<(LegRecord, LegNo)> {
        let no = self.legs.find(leg_of(ticket))?;
        let record = self.legs.get(no);
        (record.state == LegState::Sold).then(|| (record.clone(), no))
    }
}

fn leg_of(ticket: &Ticket) -> LegKey {
    LegKey {
        order: ticket.order,
        leg: ticket.leg,
    }
}
