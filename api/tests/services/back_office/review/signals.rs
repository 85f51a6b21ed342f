//! Risk and trust signals of a group of orders.

use back_office::parts::{PaidOrder, PaidOrders, signals};
use catalogue::ReviewSign;
use ledger::{Instrument, Timestamp};

use super::fixtures::{DAY_MS, NOW, events, order, people};

fn at(event: usize, order: PaidOrder) -> PaidOrder {
    PaidOrder { event, ..order }
}

/// The signals of all orders for the first event, as one group.
fn found(orders: &[PaidOrder]) -> Vec<(ReviewSign, u32, u32)> {
    let all = PaidOrders::new(events(), orders.to_vec());
    let mut group: Vec<&PaidOrder> = all.of_event(0).collect();
    group.sort_unstable_by_key(|order| (order.opened_at, order.id));
    let found = signals(&all, &group, &[]).into_iter();
    found.map(|found| (found.sign, found.count, found.events)).collect()
}

#[test]
fn couples_families_and_guests_of_an_evening_show_no_sign() {
    assert_eq!(found(&[order(1, 1)]), []);
    let card = |id, buyer| PaidOrder {
        card: Some(Instrument(7)),
        refused: 1,
        ..order(id, buyer)
    };
    assert_eq!(found(&[card(1, 1), card(2, 2)]), []);
    let passed_on = PaidOrder {
        recipients: people(100, 2),
        ..order(1, 1)
    };
    assert_eq!(found(&[passed_on]), []);
}

#[test]
fn one_card_for_many_accounts_that_choose_at_once_is_a_sign() {
    let card = |id: u128, after_ms| PaidOrder {
        card: Some(Instrument(7)),
        opened_at: Timestamp(NOW + after_ms),
        refused: 1,
        ..order(id, id)
    };
    let expected = [
        (ReviewSign::SharedCard, 5, 0),
        (ReviewSign::AtOnce, 9, 0),
        (ReviewSign::RefusedPayments, 5, 0),
    ];
    let mut orders: Vec<PaidOrder> = (1..=4).map(|id| card(id, 0)).collect();
    assert_eq!(found(&orders), []);
    orders.push(card(5, 9_000));
    assert_eq!(found(&orders), expected);
    orders[4] = card(5, 60_001);
    assert_eq!(found(&orders), [expected[0], expected[2]]);
}

#[test]
fn the_declined_payments_of_one_order_are_a_sign() {
    let declined = PaidOrder {
        refused: ledger::limits::PAYMENT_ATTEMPTS_MAX - 1,
        ..order(1, 1)
    };
    assert_eq!(found(&[declined]), [(ReviewSign::RefusedPayments, 2, 0)]);
}

#[test]
fn programs_pay_faster_than_people() {
    let paid = |after_ms| PaidOrder {
        paid_at: Some(Timestamp(NOW + after_ms)),
        ..order(1, 1)
    };
    assert_eq!(found(&[paid(10_000)]), [(ReviewSign::Fast, 10, 0)]);
    assert_eq!(found(&[paid(10_001)]), []);
}

#[test]
fn who_has_come_before_speaks_for_themselves() {
    let old = |id, event, used, passed_on| PaidOrder {
        opened_at: Timestamp(50 * DAY_MS),
        used,
        recipients: people(100, passed_on),
        ..at(event, order(id, 1))
    };
    let came = [old(1, 1, 2, 0), old(2, 2, 1, 0), order(3, 1)];
    let expected = [(ReviewSign::CameBefore, 1, 2), (ReviewSign::Regular, 1, 0)];
    assert_eq!(found(&came), expected);
    // Others have used the tickets.
    let sold = [old(1, 1, 2, 2), old(2, 2, 2, 2), order(3, 1)];
    assert_eq!(found(&sold), [expected[1]]);
    // One guest does not cover three strangers.
    let group = [old(1, 1, 2, 0), order(3, 1), order(4, 2), order(5, 3)];
    let found = found(&group);
    let covers = |(sign, ..): &(ReviewSign, u32, u32)| sign.speaks_for_buyer();
    assert!(!found.iter().any(covers), "{found:?}");
}

#[test]
fn tickets_for_many_coming_evenings_are_a_sign() {
    let coming = [0, 4, 5, 6, 7].map(|event| at(event, order(event as u128, 1)));
    assert_eq!(found(&coming), [(ReviewSign::ManyEvents, 10, 5)]);
    assert_eq!(found(&coming[..4]), []);
    let all = PaidOrder {
        seats: 4,
        recipients: people(100, 4),
        ..order(1, 1)
    };
    let other = PaidOrder {
        recipients: people(104, 2),
        ..at(4, order(2, 1))
    };
    let expected = [(ReviewSign::PassedOn, 6, 0), (ReviewSign::ManyTickets, 4, 0)];
    assert_eq!(found(&[all, other]), expected);
}
