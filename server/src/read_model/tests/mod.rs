//! Goal: whatever happens to its files and to the feed, the model ends up consistent with the ledger, and keeps
//! histories. Method: a real node applies entries, models run on real directories, and files are damaged or deleted
//! between and during runs.

mod archive;
mod damage;
mod replica;
mod upgrade;

use catalogue::feed::{Fact, FeedLine};
use catalogue::text;
use ledger::change::OrderRef;
use ledger::command::{CloseReason, OpenOrder};
use ledger::{Change, Command, Timestamp};

use self::replica::*;
use super::*;

#[tokio::test]
async fn lists_and_histories_follow_the_feed_across_restarts() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(root.path());
    replica.open_orders(0..20).await;
    let first = replica.buy_and_renew(20).await;
    replica.expect_consistent(&model).await;
    model.stop().await;

    // In a rush the writer has no time, and says so.
    replica.open_orders(21..30).await;
    let second = replica.buy_and_renew(30).await;
    let rush = Schedule {
        work_max: Duration::ZERO,
        ..SCHEDULE
    };
    let model = replica.model_with(root.path(), rush);
    eventually("some rounds", || model.control.pauses() > 2).await;
    let listing = model.orders_of(open(22).buyer, PageRequest::first(10));
    let listing = listing.expect("it is ready");
    assert!(!listing.complete && listing.lines.is_empty());
    let indexed = model.changes(SHARD, &second).expect("it is ready");
    assert!(indexed.lines.is_empty() && indexed.next < replica.feed(SHARD).range().end);
    assert!(has_history(&model, first));
    model.stop().await;

    // Idle cores are enough to catch up.
    let idle = Schedule {
        runnable_max: usize::MAX,
        ..rush
    };
    let schedule = if cfg!(target_os = "linux") { idle } else { SCHEDULE };
    let model = replica.model_with(root.path(), schedule);
    replica.expect_consistent(&model).await;
    assert!(has_history(&model, first) && has_history(&model, second));
}

#[tokio::test]
async fn unpaid_orders_are_listed_without_being_stored_also_after_a_restart() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let version = ledger::version::NEWEST;
    replica.apply(Command::SetVersion { version }).await;
    let stored = |model: &ReadModel| {
        let count = |store: &store::Store| Ok(store.db.scan_prefix([keys::ORDERS]).count());
        model.slot.with(count).expect("a database")
    };
    let listed = |model: &ReadModel, number| {
        let listing = model.orders_of(open(number).buyer, PageRequest::first(10));
        listing.expect("it is ready").lines
    };
    let model = replica.model(root.path());
    replica.open_orders(0..20).await;
    replica.buy_and_renew(20).await;
    replica.expect_consistent(&model).await;
    assert_eq!(stored(&model), 1, "only the paid order");
    model.stop().await;

    let model = replica.model(root.path());
    replica.expect_consistent(&model).await;
    assert_eq!([0, 1, 2].map(|it| listed(&model, it).len()), [0, 1, 1]);
    let held = listed(&model, 1);
    // The first buyer pays, and the second gives up.
    replica.pay(1).await;
    replica.cancel(2).await;
    replica.expect_consistent(&model).await;
    assert_eq!((listed(&model, 1), listed(&model, 2)), (held, Vec::new()));
    assert_eq!(stored(&model), 2);
}

#[test]
fn an_order_that_ends_unpaid_is_stored_if_it_was_a_reservation_or_more_than_a_short_hold() {
    let OpenOrder {
        order, event, buyer, ..
    } = open(0);
    let (order, why) = (OrderRef { order, event, buyer }, CloseReason::Expired);
    let is_stored = |is_sold: bool, is_renewable: bool, closed_at: u64| {
        let committed = is_sold.then_some((1, Change::OrderCommitted { order }));
        let changes = [
            Some((0, Change::OrderOpened { order })),
            committed,
            Some((closed_at, Change::OrderClosed { order, why })),
        ];
        let mut batch = batch::Batch::new(0, 3, false);
        for (number, (at, change)) in (1..).zip(changes.into_iter().flatten()) {
            let line = FeedLine {
                number,
                index: number,
                at: Timestamp(at),
                fact: Fact::Change(change),
            };
            batch.add(SHARD, &line, &holds::Holds::default(), |_| is_renewable);
        }
        let closed = codec::order_line(event, Timestamp(closed_at), Some(why));
        batch.lines.into_values().eq([closed])
    };
    assert!(!is_stored(false, false, 3_600_000));
    assert!(is_stored(false, false, 3_600_001) && is_stored(true, false, 2));
    assert!(
        is_stored(false, true, 2),
        "a reservation that was changed shortly before its deadline"
    );
}

#[tokio::test]
async fn lines_stay_when_their_segments_have_expired() {
    let (root, replica) = (directory(), Replica::with_event(TINY_FEED).await);
    let model = replica.model(root.path());
    let bought = replica.buy_and_renew(20).await;
    let end = replica.feed(SHARD).range().end;
    replica.caught_up(&model).await;
    replica.snapshot().await;
    replica.open_orders(0..10).await;
    replica.snapshot().await;
    assert!(replica.feed(SHARD).range().start >= end);
    replica.expect_consistent(&model).await;
    assert!(has_history(&model, bought));
}

#[tokio::test]
async fn facts_that_the_feed_lacks_are_replaced_by_the_state() {
    let (behind, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(behind.path());
    let indexed = replica.buy_and_renew(20).await;
    replica.caught_up(&model).await;
    model.stop().await;
    replica.open_orders(0..20).await;
    let lost = replica.buy_and_renew(21).await;
    let (event, order) = (text::id(EVENT.0), text::id(lost[0]));
    replica.audit(1, "office.reserve", format!("{event} for {order}")).await;
    replica.snapshot().await;
    let replica = replica.without_segments(LARGE_FEED).await;
    let kept = replica.buy_and_renew(22).await;
    replica
        .audit(2, "event.change", format!("é-é {event}: -{order}-"))
        .await;
    replica.audit(3, "event.changed", event.clone()).await;

    let new = directory();
    for (root, has_first) in [(&new, false), (&behind, true)] {
        let model = replica.model(root.path());
        replica.expect_consistent(&model).await;
        let histories = [indexed, lost, kept].map(|subjects| has_history(&model, subjects));
        assert_eq!(histories, [has_first, false, true]);
        let numbers = |id, action| {
            let records = model.audit_records(id, action).expect("it is ready");
            let mut numbers: Vec<u64> = records.iter().map(|record| record.number).collect();
            numbers.sort_unstable();
            numbers
        };
        assert_eq!(numbers(lost[0], None), [1, 2]);
        assert_eq!(numbers(EVENT.0, None), [1, 2, 3]);
        assert_eq!(numbers(EVENT.0, Some("event.change")), [2]);
        assert!(numbers(kept[0], None).is_empty());
    }
}

/// One model runs during the repair, one returns afterwards, and a new one reads the lost facts from the node's feed.
#[tokio::test]
async fn lists_and_histories_drop_what_a_repair_has_lost() {
    let (roots, replica) = ([(); 3].map(|()| directory()), Replica::with_event(LARGE_FEED).await);
    let version = ledger::version::NEWEST;
    replica.apply(Command::SetVersion { version }).await;
    let [running, returning] = [0, 1].map(|at| replica.model(roots[at].path()));
    replica.open_orders(0..5).await;
    let kept = replica.buy_and_renew(20).await;
    let copy = replica.read(ledger::Ledger::clone);
    replica.open_orders(5..10).await;
    let lost = replica.buy_and_renew(21).await;
    let history = |model: &ReadModel, subjects: &[u128]| {
        let indexed = model.changes(SHARD, subjects).expect("it is ready");
        indexed.lines.len()
    };
    for model in [&running, &returning] {
        replica.expect_consistent(model).await;
        assert!(history(model, &lost) > 0);
    }
    let kept_lines = history(&running, &kept);
    returning.stop().await;

    replica.repair_from(copy).await;
    let [returned, new] = [1, 2].map(|at| replica.model(roots[at].path()));
    for model in [&running, &returned, &new] {
        replica.expect_consistent(model).await;
        assert_eq!([history(model, &kept), history(model, &lost)], [kept_lines, 0]);
    }
}

/// The database comes from a replica that has sold other seats under the same numbers of facts.
#[tokio::test]
async fn lists_and_histories_drop_what_a_replica_has_added_before_its_rebuild() {
    let (root, differing) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = differing.model(root.path());
    let wrong = differing.buy_and_renew(20).await;
    differing.expect_consistent(&model).await;
    model.stop().await;

    let replica = Replica::with_event(LARGE_FEED).await;
    let right = replica.buy_and_renew(21).await;
    let replica = replica.with_evidence().await;
    let model = replica.model(root.path());
    replica.expect_consistent(&model).await;
    let lines = model.changes(SHARD, &wrong[..1]).expect("it is ready").lines;
    assert!(lines.is_empty() && has_history(&model, right));
}

#[tokio::test]
async fn a_list_is_read_in_pages_without_gaps_or_repetitions() {
    let (root, replica) = (directory(), Replica::with_event(LARGE_FEED).await);
    let model = replica.model(root.path());
    let buyer = open(0).buyer;
    for number in 0..5 {
        let order = OpenOrder { buyer, ..open(number) };
        replica.apply(Command::OpenOrder(Box::new(order))).await;
    }
    // Another buyer's order has to stay out of the last page.
    replica.open_orders(5..6).await;
    replica.caught_up(&model).await;
    let mut page = PageRequest::first(2);
    let mut sizes = Vec::new();
    let mut orders = Vec::new();
    while sizes.last() != Some(&0) {
        let lines = model.orders_of(buyer, page).expect("it is ready").lines;
        sizes.push(lines.len());
        orders.extend(lines.iter().map(|line| line.order));
        page.after = orders.last().copied();
    }
    assert_eq!(sizes, [2, 2, 1, 0]);
    let expected: Vec<_> = (0..5).map(|number| open(number).order).collect();
    assert_eq!(orders, expected);
}
