//! Checks that each change of a ledger was allowed after the changes before it, with a record of seats and
//! holds that is kept independently of the ledger's own and much simpler.

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::{Change, SeatChange};
use ledger::command::CloseReason;
use ledger::limits::HOLD_EXTENSION_MS_MAX;
use ledger::outcome::LegSeats;
use ledger::scan::{Movement, Period, RecordedScan, ScanId};
use ledger::seats::SeatStatus;
use ledger::{Command, EventId, Ledger, LegKey, OrderId, SeatNo, SectionKey, TicketId, Timestamp};
use server::verification_view::limits;

use super::expiry::{EntryTime, Expiry};
use crate::verify::report::Promise;

#[derive(Debug, Default)]
pub(super) struct TransitionChecker {
    /// Seats that are not free, with the leg that has them.
    seats: BTreeMap<(SectionKey, SeatNo), (LegKey, SeatStatus)>,
    hold_deadlines: BTreeMap<OrderId, Timestamp>,
    admission_cursors: BTreeMap<EventId, u64>,
    paid: BTreeSet<OrderId>,
    /// The entries of each ticket that no exit has followed. A pass can have one on each of its days.
    inside: BTreeMap<TicketId, Vec<RecordedScan>>,
    /// The days that the scans of the current command state.
    periods: BTreeMap<(TicketId, ScanId), Period>,
    /// Standing places that the current command has taken, less those that it has freed.
    added: BTreeMap<SectionKey, i64>,
    /// Time stamp of the current entry.
    clock: Timestamp,
    /// The last gap between two entries that was longer than an extension of holds makes up for.
    long_gap: Option<(Timestamp, Timestamp)>,
    /// Holds whose deadline was in such a gap.
    holds_lost_in_gaps: u64,
    /// Why the stamps are no reliable measure of how long holds lasted.
    pub(super) clock_doubt: Option<String>,
    pub(super) changes: u64,
    /// All entries since the snapshot or the last reset of the clock, and before them the last one up to there.
    pub(super) entries: Vec<EntryTime>,
    pub(super) expiries: Vec<Expiry>,
    pub(super) violations: BTreeSet<(Promise, String)>,
}

impl TransitionChecker {
    /// A checker for the changes after the snapshot from which `ledger` was restored. `term` is that of the
    /// snapshot's last entry.
    pub(super) fn after_snapshot(ledger: &Ledger, term: u64) -> Self {
        let mut checker = Self::default();
        checker.begin_entry(ledger.now(), term);
        checker.adopt(ledger);
        checker
    }

    /// Takes over seats, orders and scans that have come about without changes: from a snapshot, or from the archive.
    pub(super) fn adopt(&mut self, ledger: &Ledger) {
        for event in ledger.seats().event_ids() {
            for section in ledger.seats().sections(event) {
                for (number, status) in section.states().enumerate() {
                    let seat = SeatNo(number as u16);
                    let leg = ledger.seats().leg_of_seat(section.key(), seat);
                    if let (Some(leg), Some(status)) = (leg, status) {
                        self.seats.insert((section.key(), seat), (leg.key, status));
                    }
                }
            }
        }
        for order in ledger.orders() {
            self.hold_deadlines.insert(order.id, order.until);
            if order.is_sold() {
                self.paid.insert(order.id);
            }
        }
        let sold = ledger.tickets().records().into_iter();
        let sold = sold.map(|record| (record.ticket, record.scans));
        let events = ledger.events().map(|event| event.plan.event);
        let imported = events.flat_map(|event| ledger.imported().of_event(event));
        let imported = imported.map(|record| (record.ticket.id, record.scans.clone()));
        for (ticket, scans) in sold.chain(imported) {
            for scan in scans.iter().filter(|scan| !scan.is_undone) {
                self.move_ticket(ticket, scan);
            }
        }
    }

    /// Returns whether a ticket comes in that is inside, on the same day if the scan states one.
    fn move_ticket(&mut self, ticket: TicketId, scan: &RecordedScan) -> bool {
        let period = self.periods.get(&(ticket, scan.id)).copied();
        let entries = self.inside.entry(ticket).or_default();
        let was_inside = entries.iter().any(|it| it.is_within(period));
        match scan.movement {
            _ if scan.is_undone => entries.retain(|it| it.id != scan.id),
            Movement::Entry => {
                entries.push(*scan);
                return was_inside;
            }
            Movement::Exit => entries.retain(|it| !it.is_within(period)),
            Movement::Clash => {}
        }
        false
    }

    /// Starts a log entry. All its commands have the same time stamp.
    pub(super) fn begin_entry(&mut self, at: Timestamp, term: u64) {
        if at.since_ms(self.clock) > HOLD_EXTENSION_MS_MAX {
            self.long_gap = Some((self.clock, at));
        }
        self.clock = self.clock.max(at);
        let at = self.clock;
        self.entries.push(EntryTime { at, term });
    }

    /// Follows an operator's reset of the ledger's clock. If it went back, the stamps before were wrong.
    pub(super) fn reset_clock(&mut self, to: Timestamp, term: u64) {
        let by_s = self.clock.since_ms(to) / 1_000;
        if to >= self.clock {
            return;
        }
        let lost = std::mem::take(&mut self.holds_lost_in_gaps);
        if lost > 0 && self.long_gap.is_some_and(|(_, end)| end > to) {
            let found = format!("{lost} holds ended early in a jump of the clock, which was reset by {by_s} s");
            self.add(Promise::P5, found);
        }
        self.clock_doubt = Some(format!("a clock was {by_s} s ahead until it was reset"));
        self.long_gap = None;
        self.expiries.clear();
        self.entries = vec![EntryTime { at: to, term }];
        self.clock = to;
    }

    /// Checks the changes that one command of the entry made. `ledger` has applied it.
    pub(super) fn check_command(&mut self, ledger: &Ledger, command: &Command, changes: &[Change]) {
        if let Command::RecordScans(recorded) = command {
            let scans = recorded.scans.iter();
            let periods = scans.filter_map(|it| Some(((it.ticket, it.id), it.period?)));
            self.periods.extend(periods);
        }
        self.check(changes);
        self.periods.clear();
        let added = std::mem::take(&mut self.added);
        // A repair reinstates lost orders first, and reports what exceeds a capacity.
        if !matches!(command, Command::Repair(_)) {
            self.check_capacities(ledger, &added);
        }
    }

    /// P1: a command that adds to the places of a day, an area or a tier stays within its present capacity. A capacity
    /// that was lowered below them is no violation.
    fn check_capacities(&mut self, ledger: &Ledger, added: &BTreeMap<SectionKey, i64>) {
        let raised = added.iter().filter(|(_, places)| **places > 0);
        let events: BTreeSet<EventId> = raised.map(|(key, _)| key.event).collect();
        let plans = events.iter().filter_map(|it| Some(&ledger.event(*it)?.plan));
        for plan in plans.filter(|plan| plan.has_areas()) {
            let mut sums = BTreeMap::new();
            for section in ledger.seats().sections(plan.event) {
                for limit in limits(plan, section.key().section) {
                    let (taken, new) = sums.entry(limit).or_insert((0, 0));
                    *taken += section.counts().taken();
                    *new += added.get(&section.key()).unwrap_or(&0);
                }
            }
            for (limit, (taken, new)) in sums {
                if new > 0 && taken > limit.capacity {
                    let (name, event) = (limit.name, catalogue::text::id(plan.event.0));
                    let capacity = limit.capacity;
                    let found = format!("{name} of event {event} has sold beyond its capacity of {capacity}");
                    self.add(Promise::P1, found);
                }
            }
        }
    }

    fn check(&mut self, changes: &[Change]) {
        for change in changes {
            self.changes += 1;
            self.check_change(change);
        }
    }

    fn check_change(&mut self, change: &Change) {
        match change {
            Change::SeatsHeld(moved) => self.set_status(moved, None, SeatStatus::Held),
            Change::SeatsPinned(moved) => {
                self.set_status(moved, Some(SeatStatus::Held), SeatStatus::Pinned);
            }
            Change::SeatsUnpinned(moved) => {
                self.set_status(moved, Some(SeatStatus::Pinned), SeatStatus::Held);
            }
            Change::SeatsSold(moved) => {
                self.set_status(moved, Some(SeatStatus::Pinned), SeatStatus::Sold);
            }
            Change::SeatsFreed(moved) => self.free(moved, &[SeatStatus::Held, SeatStatus::Pinned]),
            Change::SaleRevoked(moved)
            | Change::SeatReturned { seat: moved, .. }
            | Change::TicketOnSale { seat: moved, .. } => {
                self.free(moved, &[SeatStatus::Sold]);
            }
            Change::TicketOffSale { seat, .. } => self.set_status(seat, None, SeatStatus::Sold),
            Change::OrderHeld { order, until } | Change::OrderExtended { order, until } => {
                self.hold_deadlines.insert(order.order, *until);
            }
            Change::OrderClosed {
                order,
                why: CloseReason::Expired,
            } => self.check_expiry(order.order),
            Change::OrderClosed { order, .. } => {
                self.hold_deadlines.remove(&order.order);
                if self.paid.contains(&order.order) {
                    self.add(Promise::P2, format!("order {} was paid, then closed", order.order));
                }
            }
            Change::OrderCommitted { order } => {
                let is_first = self.paid.insert(order.order);
                if !is_first {
                    self.add(Promise::P4, format!("order {} was committed twice", order.order));
                }
            }
            Change::RefundStarted { order } => {
                self.paid.remove(&order.order);
            }
            Change::QueueAdmitted { event, cursor } => {
                let before = self.admission_cursors.insert(*event, *cursor);
                if before.is_some_and(|before| before > *cursor) {
                    let event = format!("{:032x}", event.0);
                    self.add(Promise::P6, format!("the admission cursor of event {event} went back"));
                }
            }
            Change::TicketScanned { ticket, scan, .. } if self.move_ticket(*ticket, scan) => {
                let ticket = catalogue::text::id(ticket.0);
                self.add(Promise::P11, format!("ticket {ticket} came in while it was inside"));
            }
            _ => {}
        }
    }

    fn check_expiry(&mut self, order: OrderId) {
        let at = self.clock;
        let deadline = self.hold_deadlines.remove(&order).unwrap_or(at);
        if at < deadline {
            let early_ms = deadline.since_ms(at);
            let found = format!("order {order} expired {early_ms} ms early");
            self.add(Promise::P5, found);
        }
        let gap = self
            .long_gap
            .filter(|(began, ended)| (*began..=*ended).contains(&deadline));
        if let Some((began, ended)) = gap {
            self.holds_lost_in_gaps += 1;
            let gap_s = ended.since_ms(began) / 1_000;
            self.clock_doubt = Some(format!(
                "holds ended in a gap of {gap_s} s between two entries: a long outage, or a jump of the clock"
            ));
        }
        self.expiries.push(Expiry { order, deadline, at });
    }

    /// Checks that all seats had the status `from` (`None`: free) and belonged to the same leg.
    fn set_status(&mut self, moved: &SeatChange, from: Option<SeatStatus>, to: SeatStatus) {
        let LegSeats::Numbered(seats) = &moved.seats else {
            if from.is_none() {
                *self.added.entry(moved.section).or_default() += i64::from(moved.seats.count());
            }
            return;
        };
        for &seat in seats.as_slice() {
            let to = (moved.leg, to);
            let before = self.seats.insert((moved.section, seat), to);
            if before != from.map(|status| (moved.leg, status)) {
                let found = format!("seat {seat:?} of {:?} became {to:?}, was {before:?}", moved.section);
                self.add(Promise::P1, found);
            }
        }
    }

    fn free(&mut self, moved: &SeatChange, from: &[SeatStatus]) {
        let LegSeats::Numbered(seats) = &moved.seats else {
            *self.added.entry(moved.section).or_default() -= i64::from(moved.seats.count());
            return;
        };
        for &seat in seats.as_slice() {
            let before = self.seats.remove(&(moved.section, seat));
            if !before.is_some_and(|(leg, status)| leg == moved.leg && from.contains(&status)) {
                let found = format!(
                    "seat {seat:?} of {:?} was freed by {:?}, was {before:?}",
                    moved.section, moved.leg
                );
                self.add(Promise::P1, found);
            }
        }
    }

    fn add(&mut self, promise: Promise, found: String) {
        self.violations.insert((promise, found));
    }
}

#[cfg(test)]
mod tests {
    use ledger::BuyerId;
    use ledger::change::OrderRef;

    use super::*;

    #[test]
    fn an_expiry_before_the_last_deadline_breaks_p5_and_a_later_one_is_recorded() {
        let expire = |at: u64| {
            let order = OrderRef {
                order: OrderId(7),
                event: EventId(1),
                buyer: BuyerId(1),
            };
            let mut checker = TransitionChecker::default();
            let until = Timestamp(9_000);
            checker.check(&[Change::OrderHeld { order, until }]);
            let until = Timestamp(10_000);
            checker.check(&[Change::OrderExtended { order, until }]);
            checker.begin_entry(Timestamp(at), 1);
            let why = CloseReason::Expired;
            checker.check(&[Change::OrderClosed { order, why }]);
            let expiry = checker.expiries[0];
            let late_ms = expiry.at.since_ms(expiry.deadline);
            (checker.violations.len(), late_ms)
        };
        assert_eq!(expire(9_999), (1, 0));
        assert_eq!(expire(10_000), (0, 0));
        assert_eq!(expire(11_400), (0, 1_400));
    }

    #[test]
    fn holds_that_end_in_a_long_gap_are_doubtful_and_break_p5_once_the_clock_is_reset() {
        let order = OrderRef {
            order: OrderId(7),
            event: EventId(1),
            buyer: BuyerId(1),
        };
        let (until, why) = (Timestamp(600_000), CloseReason::Expired);
        let mut checker = TransitionChecker::default();
        checker.begin_entry(Timestamp(1_000), 1);
        checker.check(&[Change::OrderHeld { order, until }]);
        checker.begin_entry(Timestamp(86_400_000), 2);
        assert_eq!(checker.clock_doubt, None);
        checker.check(&[Change::OrderClosed { order, why }]);
        assert!(checker.clock_doubt.is_some() && checker.violations.is_empty());
        checker.reset_clock(Timestamp(5_000), 2);
        assert_eq!(checker.violations.len(), 1);
    }
}
