//! A second date whose seats are in one shard, and the check of both sides of exchanges with it.

use ledger::agreement::disagreements;
use ledger::events::EventPlan;
use ledger::journal::{Account, Totals};
use ledger::quotas::Counter;
use ledger::*;
use test_ledger::names::EVENT;

use super::sale::SHARDS;

pub const SECOND_DATE: EventId = EventId(EVENT.0 + 1);

pub fn second_date(first: &EventPlan) -> EventPlan {
    let mut plan = first.clone();
    plan.event = SECOND_DATE;
    for section in &mut plan.sections {
        section.shard = SHARDS[2];
    }
    plan
}

/// While no message is on its way: every exchange has both orders, its old tickets are void, and the money that has
/// left one order has reached the other.
pub fn check(ledgers: &[&Ledger]) {
    assert_eq!(disagreements(ledgers, SECOND_DATE), Some(Vec::new()));
    let mut carried = 0;
    for ledger in ledgers {
        let discounted = ledger.orders_of(EVENT).filter_map(|order| {
            let exchanged: PlaceMask = order.exchanges().iter().map(|link| link.places).collect();
            let counted = exchanged.with(order.valid_places());
            Some(u32::from(order.voucher()?.places.among(counted).count()))
        });
        let used = ledger.own_count(EVENT, Counter::Voucher(1));
        assert!(used >= discounted.sum::<u32>(), "an exchange has freed a promo code");
        for order in ledger.orders().into_iter().filter(|it| !it.exchanges().is_empty()) {
            let totals = Totals::of(&*ledger.postings(order));
            carried += totals.balance(Account::Exchanges);
            let price = if order.is_paid() { order.amount() } else { Money::ZERO };
            assert_eq!(-totals.balance(Account::Sales), price.signed(), "{order:?}");
            for link in order.exchanges() {
                let other = ledgers.iter().find_map(|it| it.order(link.order));
                let back = other.expect("both orders exist").exchanges().iter();
                assert_eq!(back.filter(|it| it.order == order.id).count(), 1);
                assert!(!order.valid_places().overlaps(link.places), "{order:?}");
            }
        }
    }
    assert_eq!(carried, 0, "the account of exchanges is not balanced");
}
