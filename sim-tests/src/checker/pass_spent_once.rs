//! P7: a pass admits one session. A buyer of an event with a waiting room, or in a phase, reserves with their own
//! position, after it was admitted, before the pass expired, and never with a second pass. Extras need none.
//!
//! Mechanism: the home shard records passes in its log.

use std::collections::BTreeMap;
use std::time::Duration;

use ledger::change::Change;
use ledger::command::{LegWant, QueuePass, Want};
use ledger::limits::PASS_DURATION_MS;
use ledger::{BuyerId, Command, EventId, Timestamp};

use super::RunRecord;
use super::run_record::{AppliedCommand, Entry, RoomView};

/// For each event, the admission cursor after each change, with the time and the stamp.
type Admissions = BTreeMap<EventId, Vec<(u64, Duration, Timestamp)>>;

/// Vouchers whose holders need no pass, with the time from which on.
type EarlyVouchers = BTreeMap<(EventId, u16), Timestamp>;

fn early_vouchers(record: &RunRecord) -> EarlyVouchers {
    let commands = record.entries.iter().flat_map(|entry| &entry.commands);
    let rules = commands.filter_map(AppliedCommand::rules);
    let vouchers = rules.flat_map(|(event, rules)| {
        let vouchers = rules.vouchers.iter();
        vouchers.filter_map(move |voucher| Some(((event, voucher.number), voucher.opens_at?)))
    });
    vouchers.collect()
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut admissions = Admissions::new();
    for (entry, change) in record.changes() {
        if let Change::QueueAdmitted { event, cursor } = change {
            let known = admissions.entry(*event).or_default();
            known.push((*cursor, entry.applied_at, entry.at));
        }
    }
    let (early, extras) = (early_vouchers(record), record.extras());
    let paused = super::pauses_stop_turns::pauses(record).length_ms;
    let mut used: BTreeMap<(EventId, BuyerId), u64> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in &record.entries {
        for applied in &entry.commands {
            let Command::OpenOrder(open) = &applied.command else {
                continue;
            };
            let opened = |change: &Change| matches!(change, Change::OrderOpened { .. });
            let room = record.room_of(open);
            let Some(room) = room.filter(|_| applied.changes.iter().any(opened)) else {
                continue;
            };
            let is_extra = |leg: &LegWant| match leg.want {
                Want::Standing { section, .. } => extras.contains(&(open.event, section)),
                Want::Seats { .. } | Want::Best { .. } => false,
            };
            if !open.legs.is_empty() && open.legs.iter().all(is_extra) {
                continue;
            }
            // The box office and holders of early vouchers do not wait.
            let opens_at = open.voucher.map(|code| (open.event, code.voucher));
            let opens_at = opens_at.and_then(|voucher| early.get(&voucher));
            let is_early = opens_at.is_some_and(|opens_at| *opens_at <= entry.at);
            if open.pass.is_none() && (open.office.is_some() || is_early) {
                continue;
            }
            let Some(pass) = open.pass else {
                wrong.push(format!("{} was opened without a pass", open.order));
                continue;
            };
            let first = *used.entry((room.event, open.buyer)).or_insert(pass.index);
            if first != pass.index {
                wrong.push(format!("{}: pass {} after pass {first}", open.order, pass.index));
            }
            let paused_ms = paused.get(&room.event).copied().unwrap_or(0);
            if let Some(why) = misused(room, &admissions, entry, open.buyer, pass, paused_ms) {
                wrong.push(format!("{}: pass {}: {why}", open.order, pass.index));
            }
            let person = entry
                .buyers
                .iter()
                .find(|person| (person.event, person.buyer) == (open.event, open.buyer));
            if person.is_some_and(|person| !person.sessions.contains(&first)) {
                wrong.push(format!("{}: pass {first} was not spent", open.order));
            }
            if entry.at >= pass.until {
                wrong.push(format!("{}: its pass ended before", open.order));
            }
        }
    }
    wrong
}

fn misused(
    room: &RoomView,
    admissions: &Admissions,
    entry: &Entry,
    buyer: BuyerId,
    pass: QueuePass,
    paused_ms: u64,
) -> Option<String> {
    let (_, index) = QueuePass::phase_and_index(pass.index);
    let owner = room.moved.get(&index).or(room.roster.get(index as usize));
    if owner != Some(&buyer) {
        return Some("it belongs to another buyer".to_owned());
    }
    let Some(position) = room.position(index) else {
        return Some("it was used before the draw".to_owned());
    };
    let known = admissions.get(&room.event).map_or(&[][..], Vec::as_slice);
    let Some((_, applied_at, at)) = known.iter().find(|(cursor, ..)| *cursor > position) else {
        return Some(format!("position {position} was never admitted"));
    };
    if *applied_at > entry.applied_at {
        return Some(format!("position {position} had not been admitted"));
    }
    let is_old = entry.at >= at.plus_ms(2 * PASS_DURATION_MS + paused_ms) && !pass.nobody_waits;
    is_old.then(|| format!("it was admitted at {at:?}"))
}

#[cfg(test)]
mod tests {
    use ledger::command::{OpenOrder, VoucherCode};
    use ledger::events::EventRules;
    use ledger::vouchers::{Discount, Voucher, VoucherCodes};

    use super::*;
    use crate::checker::example::{entry, order, swapped, with};

    fn open(index: u64, ms: u64, n: u128, pass: u64) -> Entry {
        let of = order(1, n);
        let mut entry = entry(1, index, ms, vec![Change::OrderOpened { order: of }]);
        entry.commands[0].command = Command::OpenOrder(Box::new(OpenOrder {
            order: of.order,
            event: EventId(1),
            buyer: BuyerId(7),
            pass: Some(QueuePass {
                index: pass,
                until: Timestamp(1_000_000),
                nobody_waits: false,
            }),
            legs: Vec::new(),
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        }));
        entry
    }

    fn run(entries: Vec<Entry>) -> usize {
        let admitted = Change::QueueAdmitted {
            event: EventId(1),
            cursor: 1,
        };
        let mut all = vec![entry(2, 1, 1_000, vec![admitted])];
        all.extend(entries);
        let mut record = with(all);
        record.rooms.push(swapped(2, [BuyerId(6), BuyerId(7)]));
        check(&record).len()
    }

    #[test]
    fn a_pass_is_valid_for_its_owner_after_admission() {
        assert_eq!(run(vec![open(1, 2_000, 1, 1), open(2, 3_000, 2, 1)]), 0);
        assert_eq!(run(vec![open(1, 900, 1, 1)]), 1, "too early");
        assert_eq!(run(vec![open(1, 2_000, 1, 0)]), 1, "another buyer's");
        assert_eq!(run(vec![open(1, 1_000_000, 1, 1)]), 1, "over");
    }

    #[test]
    fn a_pass_under_an_alias_is_valid_for_the_person_who_was_verified_there() {
        let admitted = Change::QueueAdmitted {
            event: EventId(1),
            cursor: 1,
        };
        let broken = |person| {
            let mut record = with(vec![entry(2, 1, 1_000, vec![admitted.clone()]), open(1, 2_000, 1, 1)]);
            let mut room = swapped(2, [BuyerId(person), BuyerId(99)]);
            room.moved.insert(1, BuyerId(person));
            record.rooms.push(room);
            check(&record).len()
        };
        assert_eq!([7, 6].map(broken), [0, 1]);
    }

    #[test]
    fn only_vouchers_that_open_early_take_the_place_of_a_pass() {
        let voucher = |number: u16, opens_at| Voucher {
            number,
            name: String::new(),
            codes: VoucherCodes::Common(format!("CODE{number}")),
            discount: Discount::Nothing,
            sections: Vec::new(),
            seats: Vec::new(),
            tickets_max: 9,
            tickets_each_max: 9,
            opens_at,
            ends_at: None,
        };
        let with_code = |ms: u64, number: u16| {
            let mut rules = entry(1, 1, 500, Vec::new());
            rules.commands[0].command = Command::SetRules {
                event: EventId(1),
                version: 2,
                rules: Box::new(EventRules {
                    vouchers: vec![voucher(1, Some(Timestamp(1_500))), voucher(2, None)],
                    ..ledger::examples::rules()
                }),
            };
            let mut opened = open(2, ms, 1, 1);
            let Command::OpenOrder(order) = &mut opened.commands[0].command else {
                panic!("it opens an order")
            };
            (order.pass, order.voucher) = (
                None,
                Some(VoucherCode {
                    voucher: number,
                    single: 0,
                }),
            );
            run(vec![rules, opened])
        };
        assert_eq!(with_code(2_000, 1), 0);
        assert_eq!(with_code(1_400, 1), 1, "too early");
        assert_eq!(with_code(2_000, 2), 1, "only cheaper");
    }
}
