//! P5: a hold ends no earlier than the deadline its buyer was given, and at most 1 s later, or 1 s after the
//! extension for an outage.
//!
//! Early ends are judged by the ledger's clock, that is, by the stamp of the ending entry. Late ends are judged
//! by stamps, without gaps between them (which are outages), and after the end of all faults also by the true
//! clock, because expiry that is never proposed leaves no stamps.
//!
//! The shard of a leg ends its hold by itself ten minutes after the deadline (ADR 0008). If its clock is that far
//! ahead, the order has lost seats before its deadline by the home shard's clock, and the home shard has to close it.
//!
//! An expired hold cannot be paid. Mechanism: time is in the log, with the commands `Tick` and `ExtendHolds`.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use catalogue::text::parse_order;
use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::limits::{CLOCK_INTERVAL_MS_MAX, HOLD_EXTENSION_MS_MAX, LEG_EXPIRY_MARGIN_MS};
use ledger::messages::Message;
use ledger::{Acceptance, Command, OrderId, ShardId, Timestamp};

use super::RunRecord;
use super::run_record::{AppliedCommand, Entry};
use crate::history::SuccessKind;

const LATE_MS: u64 = 1_000;
/// Time after the last fault until expiry is punctual again: an election and the extension for the outage.
const HEALED_MS: u64 = 15_000;
/// Tolerance by the true clock for a cluster without faults.
const HEALED_LATE_MS: u64 = 3_000;

struct Hold {
    until: Timestamp,
}

/// A shard's clock and its gaps. While there are holds, the leader proposes entries regularly, so a longer gap
/// between stamps is time in which no quorum accepted an entry, even if it is too short to extend holds. With
/// many entries in flight, stamps continue although nothing is committed; such a gap shows only between the
/// times of application (seed 4: expiry waited 1.6 s for its quorum while seven entries were stamped).
#[derive(Default)]
struct Clock {
    last: Timestamp,
    gaps: Vec<(Timestamp, Timestamp)>,
    applied: Duration,
    stalls: Vec<(Duration, Duration)>,
}

impl Clock {
    fn observe(&mut self, at: Timestamp, applied_at: Duration) {
        if self.applied > Duration::ZERO && millis(applied_at, self.applied) > CLOCK_INTERVAL_MS_MAX {
            self.stalls.push((self.applied, applied_at));
        }
        self.applied = self.applied.max(applied_at);
        if self.last.0 > 0 && at.since_ms(self.last) > CLOCK_INTERVAL_MS_MAX {
            self.gaps.push((self.last, at));
        }
        self.last = self.last.max(at);
    }

    /// Total length of the gaps between two times.
    fn gap_ms(&self, from: Timestamp, to: Timestamp) -> u64 {
        let gaps = self.gaps.iter();
        gaps.map(|(began, ended)| to.min(*ended).since_ms(from.max(*began)))
            .sum()
    }

    /// Time without a commit within the last `last_ms`.
    fn stall_ms(&self, last_ms: u64, to: Duration) -> u64 {
        let from = to.saturating_sub(Duration::from_millis(last_ms));
        let stalls = self.stalls.iter();
        stalls
            .map(|(began, ended)| millis(to.min(*ended), from.max(*began)))
            .sum()
    }
}

fn millis(later: Duration, earlier: Duration) -> u64 {
    later.saturating_sub(earlier).as_millis() as u64
}

/// Seats that shards other than the home shard have freed, by order.
struct FreedLegs(BTreeMap<OrderId, Vec<FreedLeg>>);

struct FreedLeg {
    /// By the clock of the leg's shard.
    at: Timestamp,
    applied_at: Duration,
}

impl FreedLegs {
    fn of(record: &RunRecord) -> Self {
        let mut by_order: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (entry, change) in record.changes() {
            if let Change::SeatsFreed(moved) = change
                && moved.leg.order.home() != entry.shard
            {
                let (at, applied_at) = (entry.at, entry.applied_at);
                let freed = by_order.entry(moved.leg.order).or_default();
                freed.push(FreedLeg { at, applied_at });
            }
        }
        Self(by_order)
    }

    /// Whether a leg of a hold with this deadline had expired by the clock of its own shard before `applied_at`.
    fn has_expired(&self, order: OrderId, deadline: Timestamp, applied_at: Duration) -> bool {
        let expires_at = deadline.plus_ms(LEG_EXPIRY_MARGIN_MS);
        let mut freed = self.0.get(&order).into_iter().flatten();
        freed.any(|leg| leg.at >= expires_at && leg.applied_at <= applied_at)
    }
}

struct End {
    at: Timestamp,
    applied_at: Duration,
    why: CloseReason,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut deadlines = deadlines(record);
    // What the buyer was told last is about the latest of several orders with one id.
    let opened_again = record.opened_again();
    deadlines.retain(|order, _| !opened_again.contains(order));
    let mut wrong = Vec::new();
    let (live, ends) = follow(record, &deadlines, &mut wrong);
    legs(record, &deadlines, &ends, &mut wrong);
    let Some(healed_at) = record.healed_at else {
        return wrong;
    };
    let settled = record.wall_ms(healed_at) + HEALED_MS;
    let slack = HEALED_LATE_MS + 2 * record.clock_error_ms;
    let now = record.wall_ms(record.ended_at);
    for (order, hold) in live {
        if hold.until.0.max(settled) + slack < now {
            let late = now - hold.until.0;
            wrong.push(format!("{order} is still held {late} ms after its end"));
        }
    }
    for (order, end) in &ends {
        let swept = record.wall_ms(end.applied_at);
        let until = deadlines.get(order).map_or(swept, |until| until.0);
        let late = swept.saturating_sub(until.max(settled));
        if end.why == CloseReason::Expired && late > slack + HOLD_EXTENSION_MS_MAX {
            wrong.push(format!("{order} ended {late} ms late by the true clock"));
        }
    }
    wrong
}

/// The last deadline that each order's buyer was told.
fn deadlines(record: &RunRecord) -> BTreeMap<OrderId, Timestamp> {
    let held = record
        .successes
        .iter()
        .filter(|success| success.kind == SuccessKind::Held && success.held_until_ms > 0);
    held.filter_map(|success| Some((parse_order(&success.order)?, Timestamp(success.held_until_ms))))
        .collect()
}

/// Follows every order's hold at its home shard.
fn follow(
    record: &RunRecord,
    deadlines: &BTreeMap<OrderId, Timestamp>,
    wrong: &mut Vec<String>,
) -> (BTreeMap<OrderId, Hold>, BTreeMap<OrderId, End>) {
    let mut live: BTreeMap<OrderId, Hold> = BTreeMap::new();
    let mut ends = BTreeMap::new();
    let mut clocks: BTreeMap<ShardId, Clock> = BTreeMap::new();
    let freed_legs = FreedLegs::of(record);
    for entry in &record.entries {
        let clock = clocks.entry(entry.shard).or_default();
        clock.observe(entry.at, entry.applied_at);
        // Command by command, because one entry can hold an order and start its payment (seed 653).
        for applied in &entry.commands {
            if let Some((order, late)) = starts_to_pay(entry, applied, &live) {
                // No deadline ends an order during its payment. A repeated payment request is not a second
                // start.
                let hold = live.remove(&order);
                if late {
                    let until = hold.map(|hold| hold.until);
                    let (shard, index, clock) = (entry.shard, entry.index, entry.clock);
                    wrong.push(format!(
                        "shard {shard} entry {index}: {order} was paid for at {clock:?}, after its time, {until:?}"
                    ));
                }
            }
            for change in &applied.changes {
                match change {
                    Change::OrderHeld { order, until } => {
                        live.insert(order.order, Hold { until: *until });
                    }
                    // An order that is still being opened can be extended as well, although its buyer was not
                    // told a deadline.
                    Change::OrderExtended { order, until } => {
                        if let Some(hold) = live.get_mut(&order.order) {
                            hold.until = *until;
                        }
                    }
                    Change::PaymentStarted { order, .. } | Change::OrderCommitted { order } => {
                        live.remove(&order.order);
                    }
                    Change::OrderClosed { order, why } => {
                        let hold = live.remove(&order.order);
                        let until = hold.map(|hold| hold.until);
                        let was_told = deadlines.get(&order.order).copied();
                        let hold = EndedHold {
                            order: order.order,
                            why: *why,
                            until,
                            reported: was_told,
                        };
                        wrong.extend(ended(entry, clock, &hold, &freed_legs));
                        let (at, applied_at, why) = (entry.at, entry.applied_at, *why);
                        ends.insert(order.order, End { at, applied_at, why });
                    }
                    _ => {}
                }
            }
        }
    }
    (live, ends)
}

/// A hold whose payment starts, and whether it had expired. An expired hold can never be paid.
fn starts_to_pay(entry: &Entry, applied: &AppliedCommand, live: &BTreeMap<OrderId, Hold>) -> Option<(OrderId, bool)> {
    let Command::StartPayment { order, .. } = &applied.command else {
        return None;
    };
    let started = matches!(applied.outcome, Ok(Acceptance::Payment { .. }));
    let hold = live.get(order).filter(|_| started)?;
    Some((*order, entry.clock >= hold.until))
}

struct EndedHold {
    order: OrderId,
    why: CloseReason,
    /// Deadline at the home shard; `None` if the order was never held, or was being paid.
    until: Option<Timestamp>,
    /// The last deadline that the buyer was told.
    reported: Option<Timestamp>,
}

fn ended(entry: &Entry, clock: &Clock, hold: &EndedHold, freed: &FreedLegs) -> Option<String> {
    let &EndedHold {
        order,
        why,
        until,
        reported,
    } = hold;
    // All other reasons are decisions of a buyer or results of a payment.
    let by_clock = matches!(why, CloseReason::Expired | CloseReason::Refused);
    let deadline = until.into_iter().chain(reported).max()?;
    if !by_clock {
        return None;
    }
    if why == CloseReason::Refused && freed.has_expired(order, deadline, entry.applied_at) {
        return None;
    }
    if entry.at < deadline {
        let early = deadline.since_ms(entry.at);
        return Some(format!("{order} ended as {why:?} {early} ms before its time"));
    }
    let late = entry.at.since_ms(deadline);
    let gap_ms = clock.gap_ms(deadline, entry.at);
    let gap_ms = gap_ms.max(clock.stall_ms(late, entry.applied_at));
    (why == CloseReason::Expired && until.is_some() && late > LATE_MS + gap_ms)
        .then(|| format!("{order} ended {late} ms late; for {gap_ms} ms no entry was committed"))
}

/// No leg releases seats that a buyer was told to have, unless its home shard ended the order. Other shards wait for
/// that long after the deadline.
fn legs(
    record: &RunRecord,
    deadlines: &BTreeMap<OrderId, Timestamp>,
    ends: &BTreeMap<OrderId, End>,
    wrong: &mut Vec<String>,
) {
    // A transaction can hold and free seats before the order exists, and frees a part of a leg to hold the whole.
    let commands = record
        .entries
        .iter()
        .flat_map(|entry| entry.commands.iter().map(move |it| (entry, it)));
    let changes = commands.flat_map(|(entry, it)| it.changes.iter().map(move |change| (entry, it, change)));
    let mut prepared = BTreeSet::new();
    for (entry, applied, change) in changes {
        let (Change::SeatsFreed(moved) | Change::SeatsHeld(moved)) = change else {
            continue;
        };
        let is_own_step = match &applied.command {
            Command::Deliver { from, messages, .. } => match messages[..] {
                [Message::Prepare { transaction, .. }] => prepared.insert((*from, transaction, moved.leg)),
                [Message::Finish { transaction, .. }] => prepared.contains(&(*from, transaction, moved.leg)),
                _ => false,
            },
            _ => false,
        };
        if is_own_step || matches!(change, Change::SeatsHeld(_)) {
            continue;
        }
        let order = moved.leg.order;
        let margin_ms = if order.home() == entry.shard {
            0
        } else {
            // The other half is for extensions that have not reached the leg.
            LEG_EXPIRY_MARGIN_MS / 2
        };
        let until = deadlines.get(&order).map(|until| until.plus_ms(margin_ms));
        let Some(until) = until.filter(|until| entry.at < *until) else {
            continue;
        };
        let over = ends.get(&order).is_some_and(|end| end.applied_at <= entry.applied_at);
        if !over {
            let end = ends.get(&order).map(|end| end.at);
            wrong.push(format!(
                "shard {} entry {}: {order} lost seats {} ms early; its home shard ended it at {end:?}",
                entry.shard,
                entry.index,
                until.since_ms(entry.at)
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{entry, order, seat, text, with};
    use crate::history::Success;

    fn held(index: u64, ms: u64, until: u64) -> Entry {
        let until = Timestamp(until);
        entry(
            1,
            index,
            ms,
            vec![Change::OrderHeld {
                order: order(1, 1),
                until,
            }],
        )
    }

    fn ends(index: u64, ms: u64, why: CloseReason) -> Entry {
        entry(
            1,
            index,
            ms,
            vec![Change::OrderClosed {
                order: order(1, 1),
                why,
            }],
        )
    }

    fn reported(until: u64) -> Success {
        Success {
            kind: SuccessKind::Held,
            order: text(order(1, 1)),
            seats: Vec::new(),
            amount: 1,
            held_until_ms: until,
            tickets: Vec::new(),
        }
    }

    #[test]
    fn a_hold_ends_in_the_second_after_its_deadline() {
        let run = |ms, why| {
            let mut entries = vec![held(1, 1_000, 9_000)];
            let stamps = (1_200..ms).step_by(200);
            entries.extend((2..).zip(stamps).map(|(index, at)| entry(1, index, at, Vec::new())));
            entries.push(ends(entries.len() as u64 + 1, ms, why));
            let mut record = with(entries);
            record.successes.push(reported(9_000));
            check(&record)
        };
        assert_eq!(run(9_000, CloseReason::Expired), Vec::<String>::new());
        assert_eq!(run(10_000, CloseReason::Expired), Vec::<String>::new());
        assert_eq!(run(5_000, CloseReason::Cancelled), Vec::<String>::new());
        assert_eq!(run(8_999, CloseReason::Expired).len(), 1);
        assert_eq!(run(8_999, CloseReason::Refused).len(), 1);
        assert_eq!(run(10_101, CloseReason::Expired).len(), 1);
    }

    /// Entries in flight are stamped and then wait for their quorum together.
    #[test]
    fn expiry_is_not_late_while_nothing_is_committed() {
        let run = |stalls_from: u64| {
            let stamps = (1_200..10_600).step_by(200);
            let mut entries = vec![held(1, 1_000, 9_000)];
            entries.extend((2..).zip(stamps).map(|(index, at)| entry(1, index, at, Vec::new())));
            entries.push(ends(entries.len() as u64 + 1, 10_600, CloseReason::Expired));
            for entry in &mut entries {
                let stamped = entry.at.0;
                let applied = if stamped < stalls_from { stamped } else { 10_601 };
                entry.applied_at = Duration::from_millis(applied);
            }
            let mut record = with(entries);
            record.successes.push(reported(9_000));
            check(&record).len()
        };
        assert_eq!(run(9_800), 0, "committed again 800 ms later");
        assert_eq!(run(10_400), 1, "that explains a fifth of a second alone");
    }

    /// Seed 1217: the leader of a leg's shard had a clock that was an hour ahead and ended the leg. Another API server
    /// requested the same leg again, was refused, and closed the order, which the home shard had just recorded as held.
    #[test]
    fn an_order_is_refused_early_only_after_the_shard_of_a_leg_has_ended_it() {
        let leg_ends_at = 9_000 + LEG_EXPIRY_MARGIN_MS;
        let run = |freed_at, why| {
            let mut freed = entry(2, 1, freed_at, vec![Change::SeatsFreed(seat(order(1, 1), 3))]);
            freed.applied_at = Duration::from_millis(3_000);
            check(&with(vec![held(1, 1_000, 9_000), ends(2, 4_000, why), freed])).len()
        };
        assert_eq!(run(leg_ends_at, CloseReason::Refused), 0);
        assert_eq!(run(leg_ends_at - 1, CloseReason::Refused), 1);
        assert_eq!(run(leg_ends_at, CloseReason::Expired), 1);
    }

    #[test]
    fn a_hold_whose_time_is_over_is_not_paid_for() {
        let run = |ms| {
            let mut pays = entry(1, 2, ms, Vec::new());
            pays.commands[0].command = Command::StartPayment {
                order: order(1, 1).order,
                buyer: order(1, 1).buyer,
                method: "pm_ok".to_owned(),
                instrument: None,
                price: None,
            };
            pays.commands[0].outcome = Ok(Acceptance::Payment {
                phase: ledger::outcome::OrderPhase::Paying,
            });
            let entries = vec![held(1, 1_000, 9_000), pays, ends(3, 9_500, CloseReason::Declined)];
            check(&with(entries)).len()
        };
        assert_eq!(run(8_999), 0);
        assert_eq!(run(9_000), 1);
    }

    #[test]
    fn a_payment_may_begin_in_the_entry_that_makes_the_hold() {
        let pays = |index, ms| {
            let mut pays = entry(1, index, ms, Vec::new());
            pays.commands[0].command = Command::StartPayment {
                order: order(1, 1).order,
                buyer: order(1, 1).buyer,
                method: "pm_ok".to_owned(),
                instrument: None,
                price: None,
            };
            pays.commands[0].outcome = Ok(Acceptance::Payment {
                phase: ledger::outcome::OrderPhase::Paying,
            });
            pays
        };
        let mut both = held(1, 1_000, 9_000);
        both.commands.extend(pays(1, 1_000).commands);
        let asked_again = pays(2, 9_500);
        assert_eq!(check(&with(vec![both, asked_again])), Vec::<String>::new());
    }

    #[test]
    fn a_hold_without_an_expiry_entry_is_late_by_the_true_clock() {
        assert_eq!(check(&with(vec![held(1, 1_000, 9_000)])).len(), 1);
        assert_eq!(check(&with(vec![held(1, 1_000, 99_000)])).len(), 0);
    }

    #[test]
    fn a_leg_may_give_seats_back_early_only_after_its_home_ended_the_order() {
        let freed = |ms| entry(2, 1, ms, vec![Change::SeatsFreed(seat(order(1, 1), 3))]);
        let run = |entries| {
            let mut record = with(entries);
            record.successes.push(reported(9_000));
            check(&record).len()
        };
        assert_eq!(
            run(vec![
                held(1, 1_000, 9_000),
                ends(2, 4_000, CloseReason::Cancelled),
                freed(4_100)
            ]),
            0
        );
        assert_eq!(run(vec![ends(2, 9_100, CloseReason::Expired), freed(5_000)]), 1);
        let by_its_own_clock = vec![ends(2, 9_100, CloseReason::Expired), freed(9_050)];
        assert_eq!(run(by_its_own_clock), 1);
    }
}
