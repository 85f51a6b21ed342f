//! A shard that was restored once and repaired twice.

use ledger::shard_generation::base;
use ledger::snapshot::Part;

use super::snapshots::parts_with_request_hash;

pub fn parts_with_rollbacks() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        (head.version, head.feed_sequence) = (7, base(2) + 5);
    }
    parts.extend([Part::SkippedSeries(2), Part::LastFacts(vec![31, base(1) + 9])]);
    parts
}
