//! Grouping of orders by buyer and card.

use back_office::parts::{PaidOrder, groups};
use ledger::Instrument;

use super::fixtures::order;

#[test]
fn people_and_cards_connect_orders() {
    let with_card = |id, buyer, card| PaidOrder {
        card: Some(Instrument(card)),
        ..order(id, buyer)
    };
    let orders = [
        order(1, 10),
        with_card(2, 11, 7),
        with_card(3, 12, 8),
        with_card(4, 13, 7),
        order(5, 10),
        with_card(6, 13, 8),
        order(7, 14),
    ];
    let groups = groups(orders.iter(), &[]);
    let ids = groups.iter().map(|group| {
        let ids = group.iter().map(|order| order.id.0);
        ids.collect::<Vec<_>>()
    });
    let expected = [vec![1, 5], vec![2, 3, 4, 6], vec![7]];
    assert_eq!(ids.collect::<Vec<_>>(), expected);
}
