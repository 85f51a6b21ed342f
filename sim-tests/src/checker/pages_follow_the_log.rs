//! P12: a page of the feed has exactly the facts that the log has between the cursors of its request and its answer,
//! those of each shard in their order. So a consumer misses and repeats none, at whichever nodes it asks. A cursor that
//! a node has issued is valid at all.
//!
//! Mechanism: facts are numbered by the log.

use std::collections::BTreeMap;

use after_sale::feed::{Cursor, fact_type};
use catalogue::feed::{Fact, FeedLine};
use catalogue::text;
use ledger::ShardId;
use serde_json::{Value, json};

use super::RunRecord;
use crate::client::Reply;
use crate::history::Op;
use crate::workload::consumer::FEED;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let judge = |op: &Op| {
        let query = op.path.strip_prefix(FEED)?.strip_prefix('?')?.split('&');
        let query: BTreeMap<&str, &str> = query.filter_map(|pair| pair.split_once('=')).collect();
        let found = match (&op.reply, op.reply.code().as_str()) {
            (Reply::Answered(200, page), _) => difference(record, &query, page)?,
            (_, code @ ("CURSOR_INVALID" | "CURSOR_FOREIGN" | "FEED_REWOUND")) => code.to_owned(),
            _ => return None,
        };
        Some(format!("{} at {:?}: {found}", op.path, op.returned))
    };
    record.ops.iter().filter_map(judge).collect()
}

/// The facts between two cursors, by group and number, with their types. `event` is an id as text; empty `types` means
/// all.
pub(super) fn facts_between<'a>(
    record: &'a RunRecord,
    [from, to]: [&Cursor; 2],
    event: Option<&str>,
    types: &[&str],
) -> Vec<(ShardId, &'a FeedLine, &'static str)> {
    let event = event.map(text::parse_event);
    let mut found = Vec::new();
    for (group, lines) in &record.facts {
        let skipped = lines.partition_point(|line| line.number < from.next_of(*group));
        let lines = lines[skipped..].iter();
        for line in lines.take_while(|line| line.number < to.next_of(*group)) {
            let about = match &line.fact {
                Fact::Change(change) => Some(change.event()),
                Fact::Audit(audit) => audit.event.as_ref().map(|fact| fact.event),
            };
            let is_wanted =
                |kind: &&str| (types.is_empty() || types.contains(kind)) && event.is_none_or(|event| event == about);
            found.extend(fact_type(line).filter(is_wanted).map(|kind| (*group, line, kind)));
        }
    }
    found
}

fn difference(record: &RunRecord, query: &BTreeMap<&str, &str>, page: &Value) -> Option<String> {
    // The first page begins wherever the feed of its node does.
    let from = Cursor::parse(query.get("cursor")?)?;
    let Some(to) = page["next"].as_str().and_then(Cursor::parse) else {
        return Some(format!("{} is no cursor", page["next"]));
    };
    let fits = |(group, lines): (&ShardId, &Vec<FeedLine>)| {
        (from.next_of(*group)..=lines.len() as u64 + 1).contains(&to.next_of(*group))
    };
    if !record.facts.iter().all(fits) {
        return Some(format!("the cursor {to} has moved back, or behind the end of the log"));
    }
    let types: Vec<&str> = query
        .get("types")
        .map_or(Vec::new(), |types| types.split(',').collect());
    let logged = facts_between(record, [&from, &to], query.get("event_id").copied(), &types);
    let logged = logged
        .iter()
        .map(|(group, line, kind)| json!([group.0, line.number, line.index, kind]));
    let mut facts: Vec<&Value> = page["facts"].as_array().into_iter().flatten().collect();
    // Stable, so it keeps the order within a shard.
    facts.sort_by_key(|fact| fact["shard"].as_u64());
    let shown = facts
        .iter()
        .map(|fact| json!([fact["shard"], fact["number"], fact["index"], fact["type"]]));
    let (shown, logged): (Value, Value) = (shown.collect(), logged.collect());
    (shown != logged).then(|| format!("up to {to} the page has {shown}, and the log {logged}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::example::{cursor, op, with_opened_orders};

    fn found(status: u16, answer: Value) -> usize {
        let mut record = with_opened_orders(4);
        let path = format!("{FEED}?cursor={}", cursor(2));
        record.ops = vec![op("program", 0, 1, "GET", &path, Some((status, answer)))];
        check(&record).len()
    }

    #[test]
    fn a_page_has_the_facts_between_its_cursors() {
        let page = |numbers: &[u64], next| {
            let fact = |number: &u64| json!({"shard": 1, "number": number, "index": number, "type": "order_opened"});
            let facts: Vec<Value> = numbers.iter().map(fact).collect();
            found(200, json!({"facts": facts, "next": cursor(next)}))
        };
        assert_eq!(page(&[2, 3], 4), 0);
        assert_eq!(page(&[], 2), 0);
        assert_eq!(page(&[2], 4), 1, "missing");
        assert_eq!(page(&[1, 2], 3), 1, "repeated");
        assert_eq!(page(&[3, 2], 4), 1, "out of order");
        assert_eq!(page(&[], 1), 1, "back");
        assert_eq!(page(&[2, 3, 4], 6), 1, "behind the end");
        assert_eq!(found(503, json!({"error": "NOT_READY"})), 0);
        assert_eq!(found(400, json!({"error": "CURSOR_INVALID"})), 1);
    }
}
