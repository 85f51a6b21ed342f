//! Seats that become available at a sold-out event go to its waiting list, in the order of the list.
//!
//! The checks compare the clients' view of the list with the effects of the log:
//!
//! - A buyer who waits for a long time causes the event's sections to be reserved. The rule reaches the shard
//!   asynchronously, so a short wait proves nothing.
//! - In a reserved section, only offers get seats, whatever their commands have asked for.
//! - No buyer gets an offer before one who joined earlier, wants the same and still waits.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use catalogue::text::{parse_event, parse_order};
use ledger::change::Change;
use ledger::events::EventRules;
use ledger::{Command, EventId, OrderId, SectionNo, ShardId};
use serde_json::Value;

use super::RunRecord;
use crate::client::Reply;
use crate::history::Op;

/// A long wait: so many answers that show the buyer waiting, over at least this time. The leader processes each list
/// once a second.
const LONG_WAIT: (usize, Duration) = (12, Duration::from_secs(12));

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = seats_taken_by_others(record);
    // Runs of real processes have no log.
    if !record.entries.is_empty() {
        for (event, line) in lines(record) {
            wrong.extend(never_reserved(record, event, &line));
            wrong.extend(overtaken(record, event, &line));
        }
    }
    wrong
}

/// A buyer's requests about the waiting list of one event.
#[derive(Default)]
struct Waiter<'a> {
    joins: Vec<&'a Op>,
    /// When the first request to leave was sent.
    left_at: Option<Duration>,
    /// Requests whose answers show the buyer's entry, with that entry.
    entries: Vec<(&'a Op, &'a Value)>,
}

/// By the buyer's name.
type Line<'a> = BTreeMap<&'a str, Waiter<'a>>;

impl Waiter<'_> {
    fn was_offered(&self, order: OrderId) -> bool {
        let mut offers = self.entries.iter().filter_map(|(_, entry)| entry["order_id"].as_str());
        offers.any(|offer| parse_order(offer) == Some(order))
    }

    /// The buyer's only request to join, if it was acknowledged. A repeated one could have put them at the end again.
    fn only_join(&self) -> Option<&Op> {
        match self.joins[..] {
            [join] if matches!(join.reply, Reply::Answered(201, _)) => Some(join),
            _ => None,
        }
    }

    fn is_listed_after(&self, at: Duration) -> bool {
        self.left_at.is_none_or(|left_at| left_at > at) && self.entries.iter().any(|(op, _)| op.invoked > at)
    }
}

fn lines(record: &RunRecord) -> BTreeMap<EventId, Line<'_>> {
    let mut lines: BTreeMap<EventId, Line<'_>> = BTreeMap::new();
    for op in &record.ops {
        let list = op.path.strip_prefix("/api/v1/events/");
        if let Some(event) = list.and_then(|path| parse_event(path.strip_suffix("/standby")?)) {
            let waiter = lines.entry(event).or_default().entry(&op.who).or_default();
            match op.method.as_str() {
                "POST" => waiter.joins.push(op),
                "DELETE" => waiter.left_at = waiter.left_at.or(Some(op.invoked)),
                _ => {}
            }
        } else if let ("/api/v1/standby", Reply::Answered(200, own)) = (op.path.as_str(), &op.reply) {
            for entry in own["entries"].as_array().into_iter().flatten() {
                if let Some(event) = entry["event_id"].as_str().and_then(parse_event) {
                    let waiter = lines.entry(event).or_default().entry(&op.who).or_default();
                    waiter.entries.push((op, entry));
                }
            }
        }
    }
    lines
}

/// The event whose rules a command sets, their version, and the rules.
fn rules_in(command: &Command) -> Option<(EventId, u64, &EventRules)> {
    match command {
        Command::InstallEvent(plan) => Some((plan.event, plan.version, &plan.rules)),
        Command::SetRules { event, version, rules } => Some((*event, *version, &**rules)),
        _ => None,
    }
}

fn never_reserved(record: &RunRecord, event: EventId, line: &Line<'_>) -> Option<String> {
    let commands = record.entries.iter().flat_map(|entry| &entry.commands);
    let mut rules = commands.filter_map(|applied| rules_in(&applied.command));
    if rules.any(|(of, _, rules)| of == event && !rules.standby_sections.is_empty()) {
        return None;
    }
    line.iter().find_map(|(name, waiter)| {
        let waiting = waiter.entries.iter().filter(|(_, entry)| entry["status"] == "waiting");
        let waiting: Vec<&Op> = waiting.map(|(op, _)| *op).collect();
        let (from, to) = (waiting.first()?.returned, waiting.last()?.invoked);
        let is_long = waiting.len() >= LONG_WAIT.0 && to >= from + LONG_WAIT.1;
        // A reservation can be withdrawn before it reaches the shard only while seats are available.
        (is_long && is_sold_out(record, event, from, to))
            .then(|| format!("{name} waited from {from:?} to {to:?}, and no section was ever reserved"))
    })
}

fn is_sold_out(record: &RunRecord, event: EventId, from: Duration, to: Duration) -> bool {
    let mut available = BTreeMap::new();
    for entry in record.by_time().into_iter().take_while(|entry| entry.applied_at <= to) {
        for section in entry.sections.iter().filter(|section| section.key.event == event) {
            let has_seats = section.counts.available > 0 || section.on_sale > 0;
            let had_seats = available.entry(section.key.section).or_insert(false);
            *had_seats = has_seats || (*had_seats && entry.applied_at > from);
        }
    }
    !available.values().any(|has_seats| *has_seats)
}

fn seats_taken_by_others(record: &RunRecord) -> Vec<String> {
    // The version of the newest rules that a shard has of an event, and the sections that they reserve.
    let mut reserved: BTreeMap<(ShardId, EventId), (u64, &[SectionNo])> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in record.by_time() {
        for applied in entry.commands.iter().filter(|applied| applied.outcome.is_ok()) {
            if let Some((event, version, rules)) = rules_in(&applied.command) {
                let known = reserved.entry((entry.shard, event)).or_default();
                if version >= known.0 {
                    *known = (version, &rules.standby_sections);
                }
            }
            // An offer is an order of the box office.
            let open = match &applied.command {
                Command::OpenOrder(open) if open.office.is_none() => open,
                _ => continue,
            };
            let Some((_, sections)) = reserved.get(&(entry.shard, open.event)) else {
                continue;
            };
            let mut changes = applied.changes.iter();
            let is_new = changes.any(|change| matches!(change, Change::OrderOpened { .. }));
            let seats = applied.changes.iter().filter_map(Change::seat_change);
            let taken: Vec<_> = seats.filter(|seats| seats.leg.order == open.order).collect();
            // An order for resale tickets changes no seat until it is paid.
            let is_reserved = if taken.is_empty() {
                !sections.is_empty()
            } else {
                taken.iter().any(|seats| sections.contains(&seats.section.section))
            };
            if is_new && is_reserved {
                wrong.push(format!(
                    "{} was opened in shard {} entry {} for seats of the waiting list",
                    open.order, entry.shard, entry.index
                ));
            }
        }
    }
    wrong
}

fn overtaken(record: &RunRecord, event: EventId, line: &Line<'_>) -> Vec<String> {
    let offer_in = |command: &Command| match command {
        Command::OpenOrder(open) if open.event == event && open.office.is_some() => Some(open.order),
        _ => None,
    };
    // An old and a new leader can offer one seat to two buyers. The ledger refuses the second order, whichever buyer is
    // ahead.
    let mut commands = record.entries.iter().flat_map(|entry| &entry.commands);
    if commands.any(|applied| applied.outcome.is_err() && offer_in(&applied.command).is_some()) {
        return Vec::new();
    }
    let (mut served, mut wrong) = (BTreeSet::new(), Vec::new());
    for entry in record.by_time() {
        for applied in &entry.commands {
            let Some(order) = offer_in(&applied.command) else {
                continue;
            };
            // An offer that no client has seen can have been any buyer's turn.
            let Some((name, waiter)) = line.iter().find(|(_, waiter)| waiter.was_offered(order)) else {
                return wrong;
            };
            let Some(join) = waiter.joins.first().filter(|_| served.insert(*name)) else {
                continue;
            };
            for (other, earlier) in line.iter().filter(|(other, _)| !served.contains(*other)) {
                let is_ahead = |own: &Op| own.returned < join.invoked && own.body == join.body;
                if earlier.only_join().is_some_and(is_ahead) && earlier.is_listed_after(entry.applied_at) {
                    wrong.push(format!(
                        "{name} was offered {order} while {other}, who joined earlier, waited"
                    ));
                }
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::command::{OfficeOrder, OpenOrder};
    use ledger::{Acceptance, Timestamp, examples};
    use serde_json::json;

    use super::*;
    use crate::checker::example::{entry, op, order, seat, text, with};
    use crate::checker::run_record::Entry;

    const EVENT: &str = "00000000-0000-0000-0000-000000000001";

    fn reserving(section: u16) -> Entry {
        let mut rules = entry(1, 1, 10, Vec::new());
        rules.commands[0].command = Command::SetRules {
            event: EventId(1),
            version: 2,
            rules: Box::new(EventRules {
                standby_sections: vec![SectionNo(section)],
                ..examples::rules()
            }),
        };
        rules.commands[0].outcome = Ok(Acceptance::EventInstalled);
        rules
    }

    /// Order 2 gets a seat of section 0 at 50 ms.
    fn opened(is_offer: bool) -> Entry {
        let of = order(1, 2);
        let changes = vec![Change::OrderOpened { order: of }, Change::SeatsHeld(seat(of, 0))];
        let mut opened = entry(1, 2, 50, changes);
        let until = Timestamp(90);
        opened.commands[0].command = Command::OpenOrder(Box::new(OpenOrder {
            order: of.order,
            event: of.event,
            buyer: of.buyer,
            pass: None,
            legs: Vec::new(),
            instead_of: None,
            voucher: None,
            office: is_offer.then_some(OfficeOrder::until(until)),
            source: ledger::SourceId::NONE,
        }));
        opened
    }

    fn join(who: &str, from: u64, to: u64) -> Op {
        let path = format!("/api/v1/events/{EVENT}/standby");
        op(who, from, to, "POST", &path, Some((201, json!({}))))
    }

    fn shown(who: &str, at: u64, offer: Option<String>) -> Op {
        let status = if offer.is_some() { "offered" } else { "waiting" };
        let own = json!({"entries": [{"event_id": EVENT, "status": status, "order_id": offer}]});
        op(who, at, at + 1, "GET", "/api/v1/standby", Some((200, own)))
    }

    fn violations(entries: Vec<Entry>, ops: Vec<Op>) -> usize {
        check(&RunRecord { ops, ..with(entries) }).len()
    }

    #[test]
    fn only_an_offer_gets_a_seat_of_a_reserved_section() {
        let run = |section, is_offer| violations(vec![reserving(section), opened(is_offer)], Vec::new());
        assert_eq!([run(0, true), run(0, false), run(3, false)], [0, 1, 0]);
    }

    #[test]
    fn a_long_wait_needs_a_reserved_section() {
        let waits = |seconds: u64| (0..seconds).map(|second| shown("ann", 1_000 * second, None)).collect();
        let tick = || entry(1, 1, 10, Vec::new());
        assert_eq!(violations(vec![tick()], waits(20)), 1);
        assert_eq!(violations(vec![tick()], waits(3)), 0);
        assert_eq!(violations(vec![reserving(0)], waits(20)), 0);
    }

    #[test]
    fn an_offer_does_not_pass_a_buyer_who_joined_earlier() {
        let run = |ann_joined, ann_seen| {
            let offer = shown("ben", 60, Some(text(order(1, 2))));
            let ops = vec![
                join("ann", 10, ann_joined),
                join("ben", 20, 30),
                offer,
                shown("ann", ann_seen, None),
            ];
            violations(vec![reserving(0), opened(true)], ops)
        };
        assert_eq!(run(15, 70), 1);
        // The requests to join were concurrent.
        assert_eq!(run(25, 70), 0);
        // Ann may have been removed from the list before the offer.
        assert_eq!(run(15, 40), 0);
    }
}
