//! Pauses of sales with a waiting room, which stop the clock of every turn (ADR 0157).
//!
//! Every shard of an event measures the pause by its own log. The waiting room stops its
//! [`TurnClock`](crate::queue::TurnClock), and home shards extend the sessions of their buyers when the pause ends.
//!
//! A phase is also paused while a night is paused and the others have nothing available. Only the waiting room's shard
//! has the stock of all shards. The others judge by their own, so they can pause for longer. That prolongs no turn,
//! because an order also needs the deadline of the waiting room's pass.
//!
//! Invariant: a turn gains the length of the pause and no more, and one that had ended before the pause stays ended.

use super::{EventRules, NEVER, Sale};
use crate::buyers::BuyerKey;
use crate::ids::{BuyerId, EventId, Timestamp};
use crate::queue::Pause;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The running pause of an event or a phase with a waiting room. Always `None` below cluster version 8.
    pub fn pause(&self, event: EventId) -> Option<Pause> {
        self.pauses.get(&event)?.first().copied()
    }

    /// The end of the turn in which a buyer has reserved seats. [`NEVER`] while a pause keeps that turn from ending.
    pub fn turn_end(&self, event: EventId, buyer: BuyerId) -> Option<Timestamp> {
        let until = self.buyers.get(BuyerKey { event, buyer }).session?.until;
        let is_kept = self.pause(event).is_some_and(|pause| pause.since < until);
        Some(if is_kept { NEVER } else { until })
    }

    fn nights_on_sale(&self, phase: EventId, now: Timestamp) -> impl Iterator<Item = &EventRules> {
        let nights = self.other_nights(phase).map(|it| &it.rules);
        nights.filter(move |it| !it.has_night_ended(now))
    }

    /// Whether a phase cannot sell because every night that is still on sale is paused.
    pub(super) fn has_only_paused_nights(&self, phase: EventId, now: Timestamp) -> bool {
        let mut on_sale = self.nights_on_sale(phase, now).peekable();
        self.version >= version::PAUSES_STOP_TURNS
            && on_sale.peek().is_some()
            && on_sale.all(|it| it.sale == Sale::Paused)
    }

    /// Whether a night of a phase is paused, and this shard knows of no available ticket at the others.
    fn has_no_stock_beside_paused_night(&self, phase: EventId, now: Timestamp) -> bool {
        let room = self.waiting_rooms.get(&phase);
        self.nights_on_sale(phase, now).any(|it| it.sale == Sale::Paused)
            && room.is_none_or(|it| !it.has_stock_outside(self.shard))
            && self.phase_stock(phase, now).is_some_and(|it| it.available == 0)
    }

    /// Begins or ends the pauses of an event and of its tour's phases, after a change of its rules or of the clock.
    pub(crate) fn follow_pauses(&mut self, event: EventId, now: Timestamp) {
        if self.version < version::PAUSES_STOP_TURNS {
            return;
        }
        let phases = self.phases(event).map(|it| it.event);
        for room in Vec::from_iter(phases.chain([event])) {
            if !self.archive.is_sealed(room) {
                self.follow_pause(room, now);
            }
        }
        // Their reports schedule the next end of a night.
        self.schedule_phase_stock(event, now);
    }

    /// The next time at which the end of a night's sale can begin or end the pause of a phase. The phase's stock report
    /// is due then.
    pub(super) fn next_pause_change(&self, phase: EventId, now: Timestamp) -> Option<Timestamp> {
        let ends_at = self.events.get(&phase)?.plan.rules.phase()?.ends_at;
        let on_sale = || self.nights_on_sale(phase, now);
        if self.version < version::PAUSES_STOP_TURNS || on_sale().all(|it| it.sale != Sale::Paused) {
            return None;
        }
        let ends = on_sale().filter_map(|it| Some(it.tour.as_ref()?.sale_ends_at));
        ends.min().filter(|at| *at < ends_at)
    }

    pub(super) fn follow_pause(&mut self, event: EventId, now: Timestamp) {
        let Some(rules) = self.events.get(&event).map(|it| &it.plan.rules) else {
            return;
        };
        let is_running_phase = rules.phase().is_some() && !rules.has_phase_ended(now);
        let waits_for_nights = is_running_phase
            && (self.has_only_paused_nights(event, now) || self.has_no_stock_beside_paused_night(event, now));
        let is_paused = rules.queue.is_some() && (rules.sale == Sale::Paused || waits_for_nights);
        match (self.pause(event), is_paused) {
            (None, true) => {
                self.pauses.insert(event, vec![Pause { since: now }]);
                self.checkouts.by_event.entry(event).or_default().paused_at = Some(now);
            }
            (Some(pause), false) => {
                self.pauses.remove(&event);
                self.buyers.extend_sessions(event, pause.since, now);
            }
            _ => return,
        }
        self.schedule_phase_stock(event, now);
        let pause = self.pause(event);
        if let Some(room) = self.waiting_rooms.get_mut(&event) {
            room.set_pause(pause, now);
            self.schedule_waiting_room(event, now);
        }
    }
}
