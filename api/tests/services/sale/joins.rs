//! Batching of joins to a waiting room.

use futures::FutureExt;
use ledger::{BuyerId, EventId};
use sale::parts::JoinKind;
use sale::queue::Joins;

const EVENT: EventId = EventId(1);

/// Adds joins, which wait until they are taken.
fn enqueue(joins: &Joins, count: usize) {
    for _ in 0..count {
        let mailbox = ledger::queue::Mailbox::default();
        let joined = joins.enqueue(EVENT, BuyerId(1), mailbox, JoinKind::Verified);
        assert!(joined.is_ok());
    }
}

#[tokio::test]
async fn a_batch_waits_a_moment_for_those_who_are_expected() {
    let joins = Joins::new(1_000);
    enqueue(&joins, 1);
    let first = joins.next_batch(EVENT, 0).now_or_never();
    assert_eq!(first.map(|batch| batch.len()), Some(1), "a single join");

    enqueue(&joins, 10);
    let mut next = Box::pin(joins.next_batch(EVENT, 40));
    assert!(next.as_mut().now_or_never().is_none());
    enqueue(&joins, 26);
    assert!(next.as_mut().now_or_never().is_none());
    enqueue(&joins, 1);
    let complete = next.now_or_never().map(|batch| batch.len());
    assert_eq!(complete, Some(37), "three quarters of the last 50");

    enqueue(&joins, 2);
    assert_eq!(joins.next_batch(EVENT, 40).await.len(), 2, "no further joins");
    assert!(joins.next_batch(EVENT, 2).await.is_empty());
}
