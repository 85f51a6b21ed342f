//! The chain of a ticket and the tickets that it has replaced.

use std::collections::BTreeSet;

use after_sale::gate::terms::Terms;
use after_sale::gate::{DoorNames, in_time_order};
use after_sale::history::lookup::{self, Changes};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use ledger::change::Change;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::scan::Movement;
use ledger::seats::TicketState;
use ledger::{LegKey, SeatNo, SectionNo, TicketId, Timestamp};
use sale::orders::held_tickets::ticket_at;
use sale::tickets::show::FoundTicket;

use super::entry::Entries;

/// A ticket whose seat was changed is another one for the ledger. People call both the same.
pub struct TicketChain {
    /// The ticket, and those in whose place it came.
    tickets: Vec<TicketId>,
    /// Each change of seats: its number among those of the order, and the seats as on the chair.
    moves: Vec<(usize, [Option<Place>; 2])>,
    /// All changes of seats of the order.
    moves_of_order: usize,
    /// Whether the ticket was refunded, and not replaced by one for another seat.
    is_returned: bool,
    leg: LegKey,
    ordinal: u8,
}

/// A numbered seat, or a standing section.
type Place = (SectionNo, Option<SeatNo>);

impl TicketChain {
    pub fn of(order: Option<&Order>, found: &FoundTicket) -> Self {
        let ticket = &found.ticket;
        let mut chain = Self {
            tickets: vec![ticket.id],
            moves: Vec::new(),
            moves_of_order: 0,
            is_returned: ticket.state == TicketState::Void,
            leg: LegKey {
                order: ticket.order,
                leg: ticket.leg,
            },
            ordinal: ticket.ordinal,
        };
        let own = order.and_then(|order| Some((order, order.place_of(ticket.id)?)));
        let Some((order, (leg, ordinal))) = own else {
            return chain;
        };
        let own = order.place(leg, ordinal);
        let mut place = own;
        let moves = order.moves().iter().enumerate();
        chain.moves_of_order = order.moves().len();
        for (number, moved) in moves.clone().rev() {
            if let Some((from, to)) = moved.pairs().find(|(_, to)| *to == place) {
                chain.moves.push((number, [from, to].map(|at| seat(order, at))));
                chain.tickets.extend(ticket_at(order, from));
                place = from;
            }
        }
        let later = moves.clone().find_map(|(number, moved)| {
            let pair = moved.pairs().find(|(from, _)| *from == own)?;
            Some((number, pair))
        });
        if let Some((number, (from, to))) = later {
            chain.moves.push((number, [from, to].map(|at| seat(order, at))));
            chain.is_returned = false;
        }
        chain
    }

    /// The changes of the ticket that only the feed has.
    pub async fn changes(&self, context: &Context) -> Result<Changes, Problem> {
        let mut codes = 0;
        for id in &self.tickets {
            let revision = context.read(id.shard(), |ledger, _| ledger.tickets().revision(*id))?;
            codes += usize::from(ledger::shard_generation::renewals(revision));
        }
        let moves = if self.moves.is_empty() { 0 } else { self.moves_of_order };
        // The ledger tells how many there are, and most tickets have none.
        let count = codes + moves + usize::from(self.is_returned);
        let mut changes = Changes::default();
        if count > 0 {
            changes = self.look_up(context).await;
        }
        // A ticket is returned once, although the refund of the rest of its leg names it again.
        let mut has_ended = false;
        changes.lines.retain(|(_, change)| {
            self.is_about(change) && (change.seat_change().is_none() || !std::mem::replace(&mut has_ended, true))
        });
        changes.is_complete |= changes.lines.len() >= count;
        Ok(changes)
    }

    /// The changes of the tickets and of their order, oldest first. Moves are recorded in the order's home.
    async fn look_up(&self, context: &Context) -> Changes {
        let order = self.leg.order;
        let home = (!self.moves.is_empty()).then(|| order.home());
        let shards: BTreeSet<_> = self.tickets.iter().map(|id| id.shard()).chain(home).collect();
        let subjects: Vec<_> = self.tickets.iter().map(|id| id.0).chain([order.0]).collect();
        let (mut lines, mut is_complete) = (Vec::new(), true);
        for shard in shards {
            let changes = lookup::changes(context, shard, subjects.clone()).await;
            lines.extend(changes.lines);
            is_complete &= changes.is_complete;
        }
        lines.sort_by_key(|(at, _)| *at);
        Changes { lines, is_complete }
    }

    /// Whether a change of the chain's tickets or of their order belongs to this history.
    fn is_about(&self, change: &Change) -> bool {
        match change {
            Change::TicketRenewed { ticket, .. } | Change::TicketPassedOn { ticket, .. } => {
                self.tickets.contains(ticket)
            }
            Change::TicketsMoved { order, .. } => !self.moves.is_empty() && order.order == self.leg.order,
            Change::SaleRevoked(seats) => self.is_returned && seats.leg == self.leg,
            Change::SeatReturned { seat, ordinal } | Change::TicketResold { seat, ordinal } => {
                self.is_returned && seat.leg == self.leg && *ordinal == self.ordinal
            }
            _ => false,
        }
    }

    pub fn add(&self, changes: &[(Timestamp, Change)], places: &Places<'_>, entries: &mut Entries) {
        let is_move = |change: &Change| matches!(change, Change::TicketsMoved { .. });
        let moved = changes.iter().filter(|(_, change)| is_move(change));
        for (number, (at, _)) in moved.enumerate() {
            let seats = self.moves.iter().find(|(known, _)| *known == number);
            if let Some((_, [from, to])) = seats {
                entries.add(*at, "moved", |entry| {
                    entry.earlier_place = from.map(|from| place_name(places, from));
                    entry.place = to.map(|to| place_name(places, to));
                });
            }
        }
        for (at, change) in changes.iter().filter(|(_, change)| !is_move(change)) {
            let kind = match change {
                Change::TicketRenewed { .. } => "renewed",
                Change::TicketPassedOn { .. } => "passed_on",
                Change::TicketResold { .. } => "resold",
                _ => "returned",
            };
            entries.add(*at, kind, |_| ());
        }
    }

    pub fn scans(&self, context: &Context, found: &FoundTicket, entries: &mut Entries) -> Result<(), Problem> {
        let (mut doors, mut scans) = (DoorNames::default(), Vec::new());
        let terms = Terms::of(&found.record);
        for id in &self.tickets {
            context.read(id.shard(), |ledger, _| {
                doors.add(id.shard(), ledger, found.record.plan.event);
                let tickets = ledger.tickets();
                let own = tickets.get(*id).map(|ticket| tickets.scans(&ticket));
                let own = in_time_order(&terms, &own.unwrap_or_default());
                scans.extend(own.into_iter().map(|scan| (id.shard(), scan)));
            })?;
        }
        for (shard, scan) in scans {
            let kind = match scan.movement {
                Movement::Entry => "entered",
                Movement::Exit => "left",
                Movement::Clash => "used_again",
            };
            entries.add(scan.at(), kind, |entry| {
                entry.door = doors.get(shard, scan.door).map(str::to_owned);
            });
        }
        Ok(())
    }
}

fn seat(order: &Order, place: u8) -> Option<Place> {
    let (leg, ordinal) = order.seat_at(place)?;
    let legs = order.held_legs();
    let held = legs.iter().find(|held| usize::from(held.leg) == leg)?;
    let seat = match &held.seats {
        LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
        LegSeats::Standing(_) => None,
    };
    Some((held.section, seat))
}

fn place_name(places: &Places<'_>, (section, seat): Place) -> String {
    match seat {
        Some(seat) => {
            let place = places.seat(section, seat);
            format!("{} {}", place.row_label, place.seat_label)
        }
        None => places.record().section_name(section).to_owned(),
    }
}
