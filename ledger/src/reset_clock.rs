//! Repair of a clock that has jumped ahead (P5, ADR 0074).
//!
//! | time | after the reset |
//! |---|---|
//! | holds, time-outs of payments | at most their full length away, so none ends early |
//! | pauses of buyers and refunds, turns, delayed releases | keep the time that was left |
//! | past steps that schedule later ones: admissions, stock reports, pending calls, ended orders | not later than now |
//! | dates that people chose: openings, reservations of the box office, offers, resales | unchanged |
//! | history: times of sales, invoices, scans and draws | unchanged |
//! | all of a sealed event | unchanged |
//!
//! The command walks over all orders, buyers and payments once, which is acceptable for a repair.

use crate::clock::Rewind;
use crate::ids::{EventId, Timestamp};
use crate::ledger::Ledger;
use crate::outcome::{Outcome, Receipt, Rejection};
use crate::version;

impl Ledger {
    /// Handles [`Command::ResetClock`](crate::Command::ResetClock).
    pub(crate) fn reset_clock(&mut self, to: Timestamp) -> Outcome {
        if self.version < version::CLOCK_RESET {
            return Err(Rejection::Malformed);
        }
        let from = std::mem::replace(&mut self.clock.now, to);
        if to >= from {
            return Ok(Receipt::ClockReset);
        }
        let rewind = Rewind { from, to };
        self.rewind_orders(rewind);
        self.transactions.rewind(rewind);
        self.rewind_return_terms(rewind);
        let sealed = self.archive.sealed();
        self.seats.rewind(rewind, sealed, &mut self.due);
        self.payments.rewind(rewind);
        self.unpaid.rewind(rewind, sealed);
        let is_open = |event: &EventId| !sealed.contains(event);
        for event in self.events.keys().copied().filter(is_open) {
            for (key, mut buyer) in self.buyers.sorted_of(event).collect::<Vec<_>>() {
                if let Some(session) = &mut buyer.session {
                    session.until = rewind.keep_remaining(session.until);
                    self.buyers.set(key, buyer);
                }
            }
        }
        let events: Vec<EventId> = self.waiting_rooms.keys().copied().filter(is_open).collect();
        for event in events {
            if let Some(room) = self.waiting_rooms.get_mut(&event) {
                room.rewind(to);
            }
            self.schedule_waiting_room(event, to);
        }
        Ok(Receipt::ClockReset)
    }
}
