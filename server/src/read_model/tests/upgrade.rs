//! The first start with the database of a release that kept the feeds in it. `cli/tests/releases` opens real ones.

use raft_node::feed::Facts;

use super::*;
use crate::read_model::store::{Store, StoreError};

/// Turns the database into one of an earlier release, whose feed has `entries`.
fn make_old(store: &Store, entries: &[Facts]) -> Result<(), StoreError> {
    for key in store.db.range([9_u8]..).keys() {
        store.db.remove(key?)?;
    }
    for chunk in entries.chunks(3) {
        let mut bytes = Vec::new();
        for facts in chunk {
            bytes.extend(codec::numbers([facts.index, facts.at_ms]));
            bytes.extend(facts.count.to_be_bytes());
            bytes.extend_from_slice(&facts.bytes);
        }
        store.db.insert(keys::old_chunk(SHARD, chunk[0].first), bytes)?;
    }
    let last = entries.last().expect("some entries");
    let range = codec::numbers([last.index, 1, last.end() - 1]);
    store.db.insert(keys::old_range(SHARD), range)?;
    Ok(())
}

/// Number of the ranges and chunks that an earlier release would find.
fn old_keys(model: &ReadModel) -> usize {
    let count = model.slot.with(|store| Ok(store.db.range([1_u8]..[3]).count()));
    count.expect("a database")
}

#[tokio::test]
async fn the_feed_of_an_earlier_release_is_imported_and_deleted_after_the_upgrade() {
    for feed_bytes_max in [LARGE_FEED, TINY_FEED] {
        let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
        let model = replica.model(root.path());
        replica.open_orders(0..10).await;
        let bought = replica.buy_and_renew(20).await;
        replica.snapshot().await;
        // The database has these facts, and the log too.
        replica.open_orders(10..20).await;
        replica.caught_up(&model).await;
        let entries = replica.entries().await;
        model.slot.with(|store| make_old(store, &entries)).expect("a database");
        let written = old_keys(&model);
        model.stop().await;

        let replica = replica.without_segments(feed_bytes_max).await;
        replica.open_orders(21..25).await;
        replica.snapshot().await;
        let model = replica.model(root.path());
        replica.expect_consistent(&model).await;
        assert!(has_history(&model, bought), "also if the feed has no room");
        match feed_bytes_max {
            LARGE_FEED => assert_eq!(replica.entries().await[..entries.len()], entries),
            _ => assert!(replica.feed(SHARD).range().start > 1),
        }
        assert_eq!(old_keys(&model), written, "the node can still go back");
        replica.raise_version(ledger::version::PREVIOUS).await;
        eventually("the old feed is deleted", || old_keys(&model) == 0).await;
        replica.expect_consistent(&model).await;
        assert!(has_history(&model, bought));
    }
}

#[tokio::test]
async fn the_feed_does_not_wait_for_a_database_that_is_unusable_or_hangs() {
    let replica = Replica::with_event(LARGE_FEED).await;
    replica.snapshot().await;
    let replica = replica.without_segments(LARGE_FEED).await;
    let root = directory();
    std::fs::write(root.path().join("read-model"), b"").expect("writable");
    let model = replica.model(root.path());
    eventually("the gap is given up", || replica.feed(SHARD).range().start > 1).await;
    model.stop().await;

    replica.open_orders(0..1).await;
    replica.snapshot().await;
    let replica = replica.without_segments(LARGE_FEED).await;
    let feed = replica.feed(SHARD);
    assert!(feed.status().missing > 0);
    finish_import_if_stuck(Arc::default(), vec![feed.clone()], SCHEDULE.pause).await;
    eventually("the gap is given up", || feed.range().start > 1).await;
}
