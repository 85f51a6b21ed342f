//! P11: a ticket admits once. In the log, no ticket comes in that is inside, and no scan counts twice. In the answers,
//! of several people with one code only one was admitted, unless somebody has left or a scan was undone. A scan that a
//! door has sent away uses no ticket. A ticket with days admits once on each of them.
//!
//! Mechanism: the first scan in the log admits (ADR 0043).

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::Change;
use ledger::scan::{Movement, Period, ScanId};
use ledger::{Command, TicketId, Timestamp};
use sale::tickets::scans::scan_id;

use super::RunRecord;
use crate::client::Reply;

const SCANS: &str = "/api/v1/gate/scans";

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    let days = days_of_scans(record);
    let mut inside: BTreeMap<(TicketId, Option<Timestamp>), ScanId> = BTreeMap::new();
    let mut counted: BTreeSet<(TicketId, ScanId)> = BTreeSet::new();
    for (_, change) in record.changes() {
        let Change::TicketScanned { ticket, scan, .. } = change else {
            continue;
        };
        let name = catalogue::text::id(ticket.0);
        if scan.is_undone {
            inside.retain(|(of, _), entry| (of, *entry) != (ticket, scan.id));
            continue;
        }
        if !counted.insert((*ticket, scan.id)) {
            wrong.push(format!("a scan of ticket {name} counts twice"));
        }
        let mut days = days.get(&scan.id).into_iter().flatten();
        let visit = (*ticket, days.find(|it| it.contains(scan.at())).map(|it| it.from));
        match scan.movement {
            Movement::Entry if inside.insert(visit, scan.id).is_some() => {
                wrong.push(format!("ticket {name} came in while it was inside"));
            }
            Movement::Exit => drop(inside.remove(&visit)),
            Movement::Entry | Movement::Clash => {}
        }
    }
    wrong.extend(admitted_twice(record));
    let counted = counted.into_iter().map(|(_, scan)| scan);
    wrong.extend(used_although_sent_away(record, &counted.collect()));
    wrong
}

/// The periods that the commands of each scan state. A repetition can state the next day.
fn days_of_scans(record: &RunRecord) -> BTreeMap<ScanId, Vec<Period>> {
    let mut days: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for applied in record.entries.iter().flat_map(|entry| &entry.commands) {
        if let Command::RecordScans(recorded) = &applied.command {
            for scan in &recorded.scans {
                days.entry(scan.id).or_default().extend(scan.period);
            }
        }
    }
    days
}

/// Scans in the log that every answer has refused because of the door or the time.
fn used_although_sent_away(record: &RunRecord, counted: &BTreeSet<ScanId>) -> Vec<String> {
    let mut sent_away: BTreeMap<&str, bool> = BTreeMap::new();
    for op in record.ops.iter().filter(|op| op.path == SCANS) {
        let is_sent_away = match &op.reply {
            Reply::Answered(200, answer) => {
                let result = answer["results"][0]["result"].as_str();
                [
                    "wrong_door",
                    "too_early",
                    "too_late",
                    "wrong_day",
                    "no_admission",
                    "unpaid",
                ]
                .map(Some)
                .contains(&result)
            }
            _ => false,
        };
        let scan = op.body["scans"][0]["scan_id"].as_str().unwrap_or_default();
        *sent_away.entry(scan).or_insert(true) &= is_sent_away;
    }
    let sent_away = sent_away.into_iter().filter(|(_, always)| *always);
    let used = sent_away.filter(|(scan, _)| scan_id(scan).is_some_and(|id| counted.contains(&id)));
    used.map(|(scan, _)| format!("scan {scan} was refused, and is in the log"))
        .collect()
}

/// Codes with which several people were told to come in.
fn admitted_twice(record: &RunRecord) -> Vec<String> {
    let mut admitted: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut may_come_again: BTreeSet<&str> = BTreeSet::new();
    let shown = record.ops.iter().filter_map(|op| match &op.reply {
        Reply::Answered(200, ticket) => Some((ticket["code"].as_str()?, ticket["days"].as_array()?.len())),
        _ => None,
    });
    let days: BTreeMap<&str, usize> = shown.collect();
    let scans = record.ops.iter().filter(|op| op.path == SCANS);
    for op in scans {
        let scan = &op.body["scans"][0];
        let text = |field: &str| scan[field].as_str().unwrap_or_default();
        if text("kind") != "entry" {
            may_come_again.insert(text("code"));
        }
        // A door without a connection reports an entry on any day, which leaves the ticket's own days. The log is
        // checked for each day.
        let is_reported = scan["offline"] == true && days.contains_key(text("code"));
        if let Reply::Answered(200, answer) = &op.reply
            && answer["results"][0]["result"] == "admitted"
            && !is_reported
        {
            let scans = admitted.entry(text("code")).or_default();
            scans.insert(text("scan_id"));
        }
    }
    let twice = admitted
        .into_iter()
        .filter(|(code, scans)| scans.len() > *days.get(code).unwrap_or(&1) && !may_come_again.contains(code));
    twice
        .map(|(code, scans)| format!("{} people were admitted with code {code}", scans.len()))
        .collect()
}

#[cfg(test)]
mod tests {
    use ledger::EventId;
    use ledger::scan::{DoorNo, RecordedScan};
    use serde_json::json;

    use super::*;
    use crate::checker::example::{entry, op, with};

    fn scanned(id: u64, movement: Movement, is_undone: bool) -> Change {
        Change::TicketScanned {
            event: EventId(1),
            ticket: TicketId(5),
            scan: RecordedScan {
                id: ScanId(id),
                door: DoorNo(0),
                at_s: 7,
                movement,
                is_undone,
            },
        }
    }

    fn found(changes: Vec<Change>) -> usize {
        check(&with(vec![entry(1, 1, 1_000, changes)])).len()
    }

    #[test]
    fn a_second_entry_and_a_repeated_scan_are_violations() {
        let (come, go) = (Movement::Entry, Movement::Exit);
        let clash = scanned(2, Movement::Clash, false);
        assert_eq!(found(vec![scanned(1, come, false), clash]), 0);
        let again = vec![
            scanned(1, come, false),
            scanned(2, go, false),
            scanned(3, come, false),
            scanned(3, come, true),
            scanned(4, come, false),
        ];
        assert_eq!(found(again), 0);
        let twice = vec![scanned(1, come, false), scanned(2, come, false)];
        assert_eq!(found(twice), 1);
        let repeated = vec![scanned(1, come, false), scanned(2, go, false), scanned(2, go, false)];
        assert_eq!(found(repeated), 1);
    }

    #[test]
    fn a_scan_that_was_refused_because_of_the_time_uses_no_ticket() {
        let id = "00000000-0000-0000-0000-000000000007";
        let run = |result: &str| {
            let reply = json!({"results": [{ "result": result }]});
            let mut asked = op("door", 0, 1, "POST", SCANS, Some((200, reply)));
            asked.body = json!({"scans": [{"scan_id": id, "kind": "entry", "code": "C"}]});
            let log = vec![scanned(7, Movement::Entry, false)];
            let mut record = with(vec![entry(1, 1, 1_000, log)]);
            record.ops = vec![asked];
            check(&record).len()
        };
        assert_eq!(run("admitted"), 0);
        assert_eq!(run("too_early"), 1);
    }

    #[test]
    fn two_people_who_were_told_to_come_in_with_one_code_are_a_violation() {
        let asked = |id: &str| {
            let reply = json!({"results": [{"result": "admitted"}]});
            let mut asked = op("door", 0, 1, "POST", SCANS, Some((200, reply)));
            asked.body = json!({"scans": [{"scan_id": id, "kind": "entry", "code": "C"}]});
            asked
        };
        let run = |ids: &[&str]| {
            let mut record = with(Vec::new());
            record.ops = ids.iter().map(|id| asked(id)).collect();
            check(&record).len()
        };
        assert_eq!(run(&["a", "a"]), 0);
        assert_eq!(run(&["a", "b"]), 1);
    }
}
