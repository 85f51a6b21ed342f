//! The simulated buyers' record of a sale: every granted order, its last known outcome, and the broken promises that
//! buyers detected themselves. The verification after the sale compares it with the cluster and the payment provider.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::time::{Duration, Instant};

use hdrhistogram::Histogram;

use ops::verify::online::{ClientOrder, OrderOutcome, Promise, VerificationReport};

/// A granted order, and what is needed to ask for it later.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The order and its last known outcome.
    pub claim: ClientOrder,
    /// The subject of the buyer's token.
    pub person: String,
    /// Index of the waiting room that has admitted the buyer.
    pub room: usize,
    /// The buyer's `Authorization` header line.
    pub headers: String,
    /// The deadline of the hold, in milliseconds since the Unix epoch.
    pub held_until_ms: i64,
}

/// The last grant of a seat.
#[derive(Clone, Copy, Debug)]
struct SeatGrant {
    entry: usize,
    held_until_ms: i64,
    /// Whether the hold may have ended before its deadline, because its buyer cancelled or did not pay.
    may_be_released: bool,
    paid: bool,
}

#[derive(Debug)]
pub struct ClientRecord {
    entries: Vec<Entry>,
    /// Indexes of the orders that were lost with a shard.
    forgotten: HashSet<usize>,
    /// Orders for other events than the sale's.
    pub other_orders: Vec<ClientOrder>,
    /// By [`ClientOrder::seat_keys`].
    seats: HashMap<String, SeatGrant>,
    /// With the index of the waiting room.
    queue_positions: HashSet<(usize, u64)>,
    used_codes: HashSet<String>,
    /// Broken promises that buyers detected themselves.
    pub findings: VerificationReport,
    pub tickets_verified: u64,
    /// Orders that were opened before a step of an upgrade and paid after it.
    pub paid_after_step: u64,
    /// Number of refused requests by request, status and error code.
    pub refusals: BTreeMap<String, u64>,
    /// Reservations whose outcome is unknown.
    pub reserves_unanswered: u64,
    /// When each buyer joined, in ascending order.
    pub joins: Vec<Instant>,
    /// Latency of reservations in microseconds.
    pub reserve_micros: Histogram<u64>,
    /// When each reservation was granted, in ascending order.
    pub grants: Vec<Instant>,
    /// When each reservation was answered, in ascending order, and its latency in microseconds.
    pub reserves: Vec<(Instant, u32)>,
}

impl Default for ClientRecord {
    fn default() -> Self {
        let mut findings = VerificationReport::default();
        // Buyers check these two themselves; everything else is judged after the sale.
        findings.judged(Promise::P5);
        findings.judged(Promise::P6);
        Self {
            entries: Vec::new(),
            forgotten: HashSet::new(),
            other_orders: Vec::new(),
            seats: HashMap::new(),
            queue_positions: HashSet::new(),
            used_codes: HashSet::new(),
            findings,
            tickets_verified: 0,
            paid_after_step: 0,
            refusals: BTreeMap::new(),
            reserves_unanswered: 0,
            joins: Vec::new(),
            reserve_micros: Histogram::new_with_max(120_000_000, 3)
                .expect("two minutes at three digits are valid bounds"),
            grants: Vec::new(),
            reserves: Vec::new(),
        }
    }
}

impl ClientRecord {
    /// Records the join of a new buyer. Two buyers with the same single code break P6.
    pub fn add_join(&mut self, code: Option<&str>) {
        self.joins.push(Instant::now());
        if let Some(code) = code.filter(|code| !self.used_codes.insert((*code).to_owned())) {
            let what = format!("two buyers have joined with the code {code}");
            self.findings.add_violation(Promise::P6, what);
        }
    }

    /// Records a buyer's queue position after the draw. Two buyers with the same one break P6.
    pub fn add_queue_position(&mut self, room: usize, position: u64) {
        if !self.queue_positions.insert((room, position)) {
            let what = format!("two buyers have queue position {position}");
            self.findings.add_violation(Promise::P6, what);
        }
    }

    /// Checks that a queue position did not get worse, which would break P6.
    pub fn check_queue_position(&mut self, before: u64, now: u64) {
        if now > before {
            let what = format!("a queue position changed from {before} to {now}");
            self.findings.add_violation(Promise::P6, what);
        }
    }

    /// Records an answered reservation, granted or refused.
    pub fn add_reserve(&mut self, latency: Duration) {
        let micros = u64::try_from(latency.as_micros()).unwrap_or(u64::MAX);
        self.reserve_micros.saturating_record(micros);
        let micros = u32::try_from(micros).unwrap_or(u32::MAX);
        self.reserves.push((Instant::now(), micros));
    }

    /// Records a granted order, answered at `answered_ms` since the Unix epoch, and returns its index. A seat
    /// that was granted although it was paid breaks P1; one that was granted before the deadline of its hold
    /// breaks P5.
    pub fn add_grant(&mut self, entry: Entry, answered_ms: i64) -> usize {
        let index = self.entries.len();
        for seat in entry.claim.seat_keys() {
            let grant = SeatGrant {
                entry: index,
                held_until_ms: entry.held_until_ms,
                may_be_released: false,
                paid: false,
            };
            let Some(before) = self.seats.insert(seat.clone(), grant) else {
                continue;
            };
            let other = &self.entries[before.entry].claim.order;
            if before.paid {
                let what = format!("{seat}, paid by {other}, was granted again");
                self.findings.add_violation(Promise::P1, what);
            } else if !before.may_be_released && answered_ms < before.held_until_ms {
                let early = before.held_until_ms - answered_ms;
                let what = format!("{seat}, held for {other}, was granted {early} ms too early");
                self.findings.add_violation(Promise::P5, what);
            }
        }
        self.grants.push(Instant::now());
        self.entries.push(entry);
        index
    }

    /// To be called before a request that may end the order's hold before its deadline.
    pub fn allow_early_release(&mut self, entry: usize) {
        self.update_seats(entry, |seat| seat.may_be_released = true);
    }

    /// Records the last known outcome of an order.
    pub fn set_outcome(&mut self, entry: usize, outcome: OrderOutcome) {
        match outcome {
            OrderOutcome::Paid { .. } => self.update_seats(entry, |seat| seat.paid = true),
            OrderOutcome::Cancelled | OrderOutcome::Closed => self.allow_early_release(entry),
            OrderOutcome::Held | OrderOutcome::Unknown => {}
        }
        self.entries[entry].claim.outcome = outcome;
    }

    /// Counts a refused request; `status` is 0 if there was no answer.
    pub fn add_refusal(&mut self, request: &str, status: u16, code: &str) {
        let refusal = format!("{request} {status} {code}");
        *self.refusals.entry(refusal).or_default() += 1;
    }

    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub fn claims(&self) -> Vec<ClientOrder> {
        self.kept().map(|(_, entry)| entry.claim.clone()).collect()
    }

    /// The orders that were not forgotten, with their indexes.
    pub fn kept(&self) -> impl Iterator<Item = (usize, &Entry)> {
        let entries = self.entries.iter().enumerate();
        entries.filter(|(index, _)| !self.forgotten.contains(index))
    }

    /// Withdraws all claims of an order that was lost with its shard.
    pub fn forget(&mut self, entry: usize) {
        self.update_seats(entry, |seat| (seat.paid, seat.may_be_released) = (false, true));
        if let OrderOutcome::Paid { tickets } = &self.entries[entry].claim.outcome {
            self.tickets_verified = self.tickets_verified.saturating_sub(tickets.len() as u64);
        }
        self.forgotten.insert(entry);
    }

    /// Updates those seats of an order that were not granted to another one since.
    fn update_seats(&mut self, entry: usize, update: impl Fn(&mut SeatGrant)) {
        for seat in self.entries[entry].claim.seat_keys() {
            if let Some(grant) = self.seats.get_mut(&seat)
                && grant.entry == entry
            {
                update(grant);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use ops::verify::online::client_record::OrderSeats;

    use super::*;

    fn entry(order: &str, held_until_ms: i64) -> Entry {
        Entry {
            claim: ClientOrder {
                order: order.to_owned(),
                event: "e".to_owned(),
                seats: OrderSeats {
                    numbered: vec!["A-1-1".to_owned()],
                    standing: vec![],
                },
                amount: 1,
                currency: "EUR".to_owned(),
                outcome: OrderOutcome::Held,
            },
            person: String::new(),
            room: 0,
            headers: String::new(),
            held_until_ms,
        }
    }

    #[test]
    fn a_seat_granted_before_the_deadline_of_its_hold_breaks_p5_unless_the_hold_was_released() {
        let mut record = ClientRecord::default();
        record.add_grant(entry("o1", 1_000), 0);
        let second = record.add_grant(entry("o2", 2_000), 1_000);
        assert!(!record.findings.is_broken(), "a hold has ended at its deadline");
        record.allow_early_release(second);
        record.add_grant(entry("o3", 3_000), 1_500);
        assert!(!record.findings.is_broken());
        record.add_grant(entry("o4", 4_000), 2_999);
        assert_eq!(record.findings.violations(Promise::P5).len(), 1);
    }

    #[test]
    fn a_paid_seat_that_is_granted_again_breaks_p1_at_any_time() {
        let mut record = ClientRecord::default();
        let first = record.add_grant(entry("o1", 1_000), 0);
        record.set_outcome(first, OrderOutcome::Paid { tickets: vec![] });
        record.add_grant(entry("o2", 9_000), 8_000);
        assert_eq!(record.findings.violations(Promise::P1).len(), 1);
    }

    #[test]
    fn queue_positions_are_unique_and_never_get_worse() {
        let mut record = ClientRecord::default();
        record.add_queue_position(0, 4);
        record.check_queue_position(4, 4);
        record.check_queue_position(4, 3);
        assert!(record.findings.held(Promise::P6));
        record.add_queue_position(0, 4);
        record.check_queue_position(3, 4);
        assert_eq!(record.findings.violations(Promise::P6).len(), 2);
    }
}
