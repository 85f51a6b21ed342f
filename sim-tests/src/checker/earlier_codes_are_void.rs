//! P11: when somebody has accepted a ticket, the codes that were shown before admit nobody.
//!
//! No newly issued code can be calculated without a key (ADR 0078).

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::RunRecord;
use crate::client::Reply;
use crate::history::Op;

const ACCEPTING: &str = "/api/v1/ticket-offers/accept";
const SCANS: &str = "/api/v1/gate/scans";

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for (ticket, (asked, accepted)) in hand_overs(record) {
        let path = format!("/api/v1/tickets/{ticket}");
        let shown = record.ops.iter().filter(|op| op.path == path);
        let codes: BTreeSet<&str> = shown
            .filter(|op| op.returned < asked)
            .filter_map(|op| match &op.reply {
                Reply::Answered(200, ticket) => ticket["code"].as_str(),
                _ => None,
            })
            .filter(|code| !code.is_empty())
            .collect();
        // A scan that is repeated gets its first answer again.
        let mut first_sent: BTreeMap<&str, Duration> = BTreeMap::new();
        for op in record.ops.iter().filter(|op| op.path == SCANS) {
            let sent = first_sent.entry(scan(op, "scan_id")).or_insert(op.invoked);
            *sent = (*sent).min(op.invoked);
        }
        let admitted = record.ops.iter().filter(|op| {
            let is_admitted = match &op.reply {
                Reply::Answered(200, answer) => answer["results"][0]["result"] == "admitted",
                _ => false,
            };
            // A door without a connection has let people in before it reports them.
            let is_online = op.body["scans"][0]["offline"] != true;
            op.path == SCANS && scan(op, "kind") == "entry" && is_online && is_admitted
        });
        let late = admitted.filter(|op| first_sent[scan(op, "scan_id")] > accepted);
        let earlier = late.filter(|op| codes.contains(scan(op, "code")));
        wrong.extend(earlier.map(|op| {
            format!(
                "the earlier holder of ticket {ticket} came in with {}",
                scan(op, "scan_id")
            )
        }));
    }
    wrong
}

/// When somebody first asked for each ticket, and when they were first told that it is theirs.
fn hand_overs(record: &RunRecord) -> BTreeMap<&str, (Duration, Duration)> {
    let mut known: BTreeMap<&str, (Duration, Duration)> = BTreeMap::new();
    for op in record.ops.iter().filter(|op| op.path == ACCEPTING) {
        let ticket = op.body["tickets"][0]["ticket_id"].as_str();
        let until = match op.reply {
            Reply::Answered(204, _) => op.returned,
            _ => Duration::MAX,
        };
        let times = known.entry(ticket.unwrap_or_default());
        let (asked, accepted) = times.or_insert((op.invoked, until));
        *asked = (*asked).min(op.invoked);
        *accepted = (*accepted).min(until);
    }
    known
}

fn scan<'a>(op: &'a Op, field: &str) -> &'a str {
    op.body["scans"][0][field].as_str().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::checker::example::{op, with};

    #[test]
    fn a_code_from_before_the_acceptance_admits_only_before_it() {
        let run = |code: &str, sent_at: u64, is_offline: bool| {
            let shown = |at, code| {
                let ticket = json!({ "code": code });
                let path = "/api/v1/tickets/T";
                op("ann", at, at + 1, "GET", path, Some((200, ticket)))
            };
            let answer = (204, json!(null));
            let mut accepted = op("ben", 10, 20, "POST", ACCEPTING, Some(answer));
            accepted.body = json!({"tickets": [{"ticket_id": "T"}]});
            let admitted = json!({"results": [{"result": "admitted"}]});
            let reply = Some((200, admitted));
            let mut scanned = op("door", sent_at, sent_at + 1, "POST", SCANS, reply);
            scanned.body = json!({
                "scans": [{"scan_id": "s", "kind": "entry", "code": code, "offline": is_offline}],
            });
            let mut record = with(Vec::new());
            record.ops = vec![shown(5, "old"), accepted, shown(25, "new"), scanned];
            check(&record).len()
        };
        assert_eq!(run("old", 30, false), 1);
        assert_eq!(run("old", 30, true), 0);
        assert_eq!(run("old", 7, false), 0);
        assert_eq!(run("new", 30, false), 0);
    }
}
