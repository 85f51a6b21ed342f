//! The times of an event's automatic reviews.

use back_office::parts::ReviewSchedule;
use catalogue::ResaleWatch;
use ledger::Timestamp;

/// Plays `(second, orders, is_sold_out)` for five minutes, and returns the seconds of the reviews.
fn reviews(done: &mut ResaleWatch, sales: &[(u64, u32, bool)]) -> Vec<u64> {
    let (mut schedule, mut seconds) = (ReviewSchedule::after(done), Vec::new());
    for second in 0..300 {
        let now = Timestamp(1_000_000 + second * 1_000);
        for (_, orders, is_sold_out) in sales.iter().filter(|it| it.0 == second) {
            schedule.observe(*orders, *is_sold_out, now);
        }
        if schedule.due(now).is_some() {
            schedule.finish(now, done);
            seconds.push(second);
        }
    }
    seconds
}

#[test]
fn each_doubling_is_reviewed_after_30_seconds_and_not_again_by_the_next_leader() {
    let mut done = ResaleWatch::default();
    let sales = [(0, 31), (5, 32), (20, 63), (25, 64), (90, 127), (100, 600)];
    let sales = sales.map(|(second, orders)| (second, orders, false));
    assert_eq!(reviews(&mut done, &sales), [35, 55, 130]);
    assert_eq!(done.milestone, 512);
    assert_eq!(reviews(&mut done, &[(0, 1_023, false), (9, 1_024, false)]), [39]);
}

#[test]
fn a_sale_that_keeps_growing_between_two_milestones_is_reviewed_within_two_minutes() {
    let mut done = ResaleWatch {
        milestone: 1_024,
        ..ResaleWatch::default()
    };
    let sales = [(0, 1_100), (10, 1_155), (20, 1_156), (100, 1_400), (150, 1_470)];
    let sales = sales.map(|(second, orders)| (second, orders, false));
    assert_eq!(reviews(&mut done, &sales), [140]);
}

#[test]
fn sell_out_is_reviewed_at_once_and_again_only_after_many_new_orders() {
    let mut done = ResaleWatch {
        milestone: 64,
        ..ResaleWatch::default()
    };
    let returned_ticket = [(3, 100, true), (4, 99, false), (5, 100, true)];
    assert_eq!(reviews(&mut done, &returned_ticket), [3]);
    assert_eq!(done.sold_out_orders, 100);
    let more_seats = [(0, 105, true), (10, 106, true), (12, 120, true)];
    assert_eq!(reviews(&mut done, &more_seats), [10, 40]);
}

#[test]
fn ring_that_returns_after_its_refund_is_reviewed_again() {
    let mut done = ResaleWatch::default();
    let sales = [(0, 70, true), (60, 20, false), (100, 70, true)];
    assert_eq!(reviews(&mut done, &sales), [0, 30, 100, 130]);
}

#[test]
fn a_ring_between_two_milestones_is_reviewed_when_the_orders_pause() {
    let mut schedule = ReviewSchedule::after(&ResaleWatch::default());
    let (mut done, mut minutes) = (ResaleWatch::default(), Vec::new());
    for minute in 0..60 {
        let now = Timestamp(1_000_000 + minute * 60_000);
        let sales = [(0, 15), (10, 20), (12, 30), (20, 31)];
        for (_, orders) in sales.iter().filter(|it| it.0 == minute) {
            schedule.observe(*orders, false, now);
        }
        if schedule.due(now).is_some() {
            schedule.finish(now, &mut done);
            minutes.push(minute);
        }
    }
    assert_eq!(minutes, [17]);
}
