//! Reads that a front forwards after a write.

use std::time::Duration;

use api::parts::RecentWrites;
use tokio::time::Instant;

#[test]
fn a_limited_number_of_reads_is_forwarded_after_a_write() {
    let (writes, start) = (RecentWrites::default(), Instant::now());
    let claimed = |now| (0..1_000).filter(|_| writes.claim_read(now)).count();
    assert_eq!(claimed(start), 0);
    writes.record(start);
    assert_eq!(claimed(start), 200);
    let later = start + Duration::from_secs(1);
    assert_eq!(claimed(later), 0, "the views show the write by now");
    writes.record(later);
    assert_eq!(claimed(later), 50);
}
