//! Timelines of the orders that a violation names: their requests and their log entries.

use std::collections::BTreeSet;
use std::time::Duration;

use catalogue::text;
use ledger::OrderId;

use crate::checker::RunRecord;
use crate::checker::run_record::Entry;
use crate::history::Op;

/// Lines per order. The last ones are kept, because the violation is near the end.
const LINES_MAX: usize = 40;

const ORDERS_MAX: usize = 3;

/// The timelines of the orders named in `found`.
pub fn of(found: &str, record: &RunRecord) -> Vec<String> {
    let orders = named(found).into_iter().take(ORDERS_MAX);
    let timelines = orders.map(|order| timeline(order, record));
    timelines.flatten().collect()
}

/// Ids written as UUID or as plain hexadecimal.
fn named(found: &str) -> BTreeSet<OrderId> {
    let words = found.split(|at: char| !at.is_ascii_hexdigit() && at != '-');
    words.filter_map(text::parse_order).collect()
}

fn timeline(order: OrderId, record: &RunRecord) -> Vec<String> {
    let id = text::id(order.0);
    let about = |op: &&Op| op.path.contains(&id) || op.reply.contains(&id);
    let sent = record.ops.iter().filter(about);
    let mut lines: Vec<_> = sent.map(|op| (op.returned, request(op))).collect();
    lines.extend(record.entries.iter().flat_map(|entry| lines_of(order, entry)));
    lines.sort();
    let skipped = lines.len().saturating_sub(LINES_MAX);
    let kept = lines.into_iter().skip(skipped);
    std::iter::once(format!("timeline of {id} ({skipped} earlier lines omitted)"))
        .chain(kept.map(|(at, line)| format!("  {:>10.3} {line}", at.as_secs_f64())))
        .collect()
}

fn request(op: &Op) -> String {
    let sent = op.invoked.as_secs_f64();
    let code = op.reply.code();
    format!("{} {} {} (asked at {sent:.3}): {code}", op.who, op.method, op.path)
}

/// The commands of an entry that name the order, and the changes they caused.
fn lines_of(order: OrderId, entry: &Entry) -> Vec<(Duration, String)> {
    let name = format!("{order:?}");
    let place = format!(
        "shard {} entry {} term {} stamp {}",
        entry.shard, entry.index, entry.term, entry.at.0
    );
    let mut lines = Vec::new();
    for applied in &entry.commands {
        let command = format!("{:?}", applied.command);
        let changes = applied.changes.iter().map(|change| format!("{change:?}"));
        let changes: Vec<_> = changes.filter(|change| change.contains(&name)).collect();
        if command.contains(&name) || !changes.is_empty() {
            lines.push((
                entry.applied_at,
                format!("{place}: {command} -> {:?} {changes:?}", applied.outcome),
            ));
        }
    }
    lines
}
