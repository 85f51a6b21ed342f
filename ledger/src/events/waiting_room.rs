//! Commands and deadlines of waiting rooms: joins, the draw, admissions and reports of remaining seats.
//!
//! The decisions are made by [`WaitingRoom`]. This module passes the event's rules to it, records the resulting
//! changes, and updates the shard's index of deadlines.

use crate::change::Change;
use crate::due::Due;
use crate::events::EventRules;
use crate::ids::*;
use crate::messages::Message;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::queue::beacon::Beacon;
use crate::queue::{Exemption, Mailbox, PublishedDraw, WaitingRoom};
use crate::seats::Stock;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub(crate) fn join_queue(
        &mut self,
        event: EventId,
        buyers: &[BuyerId],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Outcome {
        self.join_room(event, now, |room, rules| room.join(rules, buyers, mailboxes, now))
    }

    pub(crate) fn join_unverified(
        &mut self,
        event: EventId,
        joins: &[(BuyerId, u32)],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::UNVERIFIED_JOINS {
            return Err(Rejection::VersionOld);
        }
        self.join_room(event, now, |room, rules| {
            room.join_unverified(rules, joins, mailboxes, now)
        })
    }

    pub(crate) fn join_with_codes(
        &mut self,
        event: EventId,
        joins: &[(BuyerId, u64)],
        mailboxes: &[Mailbox],
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::TOURS {
            return Err(Rejection::VersionOld);
        }
        self.join_room(event, now, |room, rules| {
            room.join_with_codes(rules, joins, mailboxes, now)
        })
    }

    /// Handles [`Command::ExemptGroup`](crate::Command::ExemptGroup).
    pub(crate) fn exempt_group(
        &mut self,
        event: EventId,
        exemption: &Exemption,
        is_exempt: bool,
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::MAILBOXES {
            return Err(Rejection::VersionOld);
        }
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let room = self.waiting_rooms.get_mut(&event);
        let room = room.ok_or(Rejection::QueueNone)?;
        room.exempt(&state.plan.rules, exemption, is_exempt, now)?;
        Ok(Acceptance::Acknowledged)
    }

    /// Handles [`Command::RecordBallotMails`](crate::Command::RecordBallotMails): records which participants of a
    /// ballot need no further email about their result, because the email was sent or cannot be delivered.
    pub(crate) fn record_ballot_mails(&mut self, event: EventId, won: &[u32], lost: &[u32]) -> Outcome {
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let room = self.waiting_rooms.get_mut(&event);
        let room = room.filter(|_| state.plan.rules.ballot().is_some());
        room.ok_or(Rejection::QueueNone)?.finish_ballot_mails(won, lost)?;
        Ok(Acceptance::Acknowledged)
    }

    fn join_room(
        &mut self,
        event: EventId,
        now: Timestamp,
        join: impl FnOnce(&mut WaitingRoom, &EventRules) -> Result<Vec<u64>, Rejection>,
    ) -> Outcome {
        let rules = &self.events.get(&event).ok_or(Rejection::EventUnknown)?.plan.rules;
        if rules.queue.is_none() {
            return Err(Rejection::QueueNone);
        }
        let room = self.waiting_rooms.get_mut(&event).ok_or(Rejection::WrongShard)?;
        let before = room.joined();
        let indexes = join(room, rules)?;
        let joined = room.joined();
        if joined > before {
            self.record_change(Change::QueueJoined { event, joined });
        }
        self.schedule_waiting_room(event, now);
        Ok(Acceptance::QueueJoined { indexes })
    }

    /// Handles [`Command::DrawQueue`](crate::Command::DrawQueue): draws the queue positions with the beacon's value,
    /// unless that has happened.
    pub(crate) fn draw_queue(&mut self, event: EventId, round: u64, signature: &[u8], now: Timestamp) -> Outcome {
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let room = self.waiting_rooms.get_mut(&event).ok_or(Rejection::QueueNone)?;
        let was_drawn = room.draw().is_some();
        room.draw_with(&state.plan.rules, round, signature, now)?;
        if !was_drawn {
            self.record_draw(event);
            self.schedule_waiting_room(event, now);
        }
        Ok(Acceptance::QueueDrawn)
    }

    /// The waiting room draws in this shard that still wait for their random value. Each entry has the event, the
    /// public randomness beacon, and the beacon round that is needed.
    pub fn pending_draws(&self) -> Vec<(EventId, Beacon, u64)> {
        let pending = self.waiting_rooms.iter().filter_map(|(event, room)| {
            let (beacon, _) = self.events.get(event)?.plan.rules.public_draw()?;
            let closed = room.closed_roster().filter(|_| room.draw().is_none())?;
            Some((*event, beacon, closed.round))
        });
        pending.filter(|_| self.closed_since.is_none()).collect()
    }

    /// Handles [`Command::DecideLostDraw`](crate::Command::DecideLostDraw): records the organizer's decision to repeat
    /// or to redraw a ballot whose draw may have been lost in a rollback.
    pub(crate) fn decide_lost_draw(
        &mut self,
        event: EventId,
        published: Option<PublishedDraw>,
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::ROLLBACKS {
            return Err(Rejection::VersionOld);
        }
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let room = self.waiting_rooms.get_mut(&event);
        let room = room.ok_or(Rejection::QueueNone)?;
        let was_drawn = room.draw().is_some();
        room.decide_lost_draw(&state.plan.rules, published, now)?;
        if !was_drawn {
            self.record_draw(event);
        }
        self.schedule_waiting_room(event, now);
        Ok(Acceptance::Acknowledged)
    }

    /// The ballots in this shard whose draw may have been lost in a rollback. Each is on hold until its organizer
    /// decides to repeat the published draw or to draw again.
    pub fn undecided_ballots(&self, now: Timestamp) -> impl Iterator<Item = EventId> + '_ {
        let undecided = self.all_phases().filter(move |plan| {
            let room = self.waiting_rooms.get(&plan.event);
            room.is_some_and(|room| room.awaits_decision(&plan.rules, now))
        });
        undecided.map(|plan| plan.event)
    }

    /// Tells each waiting room of this shard that a rollback has lost recent log entries. Events that are sealed for
    /// archiving are skipped, because their sale is over.
    pub(crate) fn roll_back_waiting_rooms(&mut self, mark: u16) {
        let events = self.waiting_rooms.keys().copied();
        let open = events.filter(|event| !self.archive.is_sealed(*event));
        for event in open.collect::<Vec<_>>() {
            if let Some(room) = self.waiting_rooms.get_mut(&event) {
                room.roll_back(mark);
                room.doubt_closing();
            }
            self.schedule_waiting_room(event, self.clock.now);
        }
    }

    fn record_draw(&mut self, event: EventId) {
        let draw = self.waiting_rooms.get(&event).and_then(WaitingRoom::draw);
        if let Some(people) = draw.map(|draw| draw.people) {
            self.record_change(Change::QueueDrawn { event, people });
        }
    }

    /// Creates the waiting room of a new event. Does nothing if the event's rules have no waiting room, or assign it to
    /// another shard.
    pub(crate) fn open_waiting_room(&mut self, event: EventId, now: Timestamp) {
        let Some(state) = self.events.get(&event) else {
            return;
        };
        let rules = &state.plan.rules;
        if rules.queue.is_some() && rules.waiting_room_shard == self.shard {
            let mut room = WaitingRoom::new(&state.plan);
            // The lost entries may have installed an event with the same id.
            if let Some(mark) = self.rollback_mark() {
                room.roll_back(mark);
                if rules.ballot().is_some() {
                    room.doubt_closing();
                }
            }
            self.waiting_rooms.insert(event, room);
            self.schedule_waiting_room(event, now);
        }
    }

    /// Handles `Due::WaitingRoom`: closes the roster or admits buyers.
    pub(crate) fn waiting_room_due(&mut self, event: EventId, now: Timestamp) {
        if let (Some(state), Some(room)) = (self.events.get(&event), self.waiting_rooms.get_mut(&event)) {
            let (drawn, cursor) = (room.draw().is_some(), room.cursor());
            let people = room.step(&state.plan.rules, self.version, now);
            if people > 0 {
                self.checkouts.at(event, now).admitted += people;
            }
            let (is_drawn, admitted) = (room.draw().is_some(), room.cursor());
            if is_drawn && !drawn {
                self.record_draw(event);
            }
            if admitted > cursor {
                let cursor = admitted;
                self.record_change(Change::QueueAdmitted { event, cursor });
            }
        }
        self.schedule_waiting_room(event, now);
    }

    /// Handles `Due::Stock`: reports this shard's stock to the waiting room. A phase also follows the ends of its
    /// nights.
    pub(crate) fn stock_due(&mut self, event: EventId, now: Timestamp) {
        let of_phase = self.phase_stock(event, now);
        if of_phase.is_none() {
            self.schedule_phase_stock(event, now);
        } else if self.version >= version::PAUSES_STOP_TURNS {
            self.follow_pause(event, now);
        }
        let derived = of_phase.or_else(|| self.area_stock(event, now));
        let report = self.seats.take_stock_report(event, derived, now);
        let state = self.events.get(&event);
        let next = state.and_then(|it| it.plan.next_area_change(now));
        if let Some(at) = next.or_else(|| self.next_pause_change(event, now)) {
            self.seats.schedule_stock_report(event, at, &mut self.due);
        }
        let Some(stock) = report else {
            return;
        };
        let Some(state) = state.filter(|it| it.plan.rules.queue.is_some()) else {
            return;
        };
        let to = state.plan.rules.waiting_room_shard;
        if to == self.shard {
            self.update_stock(self.shard, event, stock, now);
        } else {
            let Stock {
                available,
                held,
                first_orders,
            } = stock;
            let report = Message::Stock {
                event,
                available,
                held,
                first_orders,
            };
            self.outboxes.send(to, report);
        }
    }

    /// Tells an event's waiting room how many seats the shard `from` has left, and schedules the room's next admission
    /// accordingly.
    pub(crate) fn update_stock(&mut self, from: ShardId, event: EventId, stock: Stock, now: Timestamp) {
        if let Some(room) = self.waiting_rooms.get_mut(&event) {
            room.update_stock(from, stock);
            if self.version >= version::PAUSES_STOP_TURNS && !self.archive.is_sealed(event) {
                self.follow_pause(event, now);
            }
            self.schedule_waiting_room(event, now);
        }
    }

    /// Stores the time at which an event's waiting room next has work to do in the shard's index of deadlines. Must be
    /// called after every change that may affect that time.
    pub(crate) fn schedule_waiting_room(&mut self, event: EventId, now: Timestamp) {
        let (Some(state), Some(room)) = (self.events.get_mut(&event), self.waiting_rooms.get(&event)) else {
            return;
        };
        if let Some(at) = state.waiting_room_due {
            self.due.clear(at, Due::WaitingRoom(event));
        }
        state.waiting_room_due = room.next_due(&state.plan.rules, self.version, now);
        if let Some(at) = state.waiting_room_due {
            self.due.set(at, Due::WaitingRoom(event));
        }
    }
}
