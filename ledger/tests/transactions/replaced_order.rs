//! Regression: the box office replaced an order for another buyer, who then exceeded their limit of a promo code. The
//! shard that counts the code had released the earlier order from that limit, although the order belonged to the first
//! buyer.

use ledger::command::*;
use ledger::quotas::{Claimant, Counter};
use ledger::*;
use test_ledger::Scenario;
use test_ledger::commands::{CODE, new_order};
use test_ledger::names::EVENT;

use super::sale::{SHARDS, Sale};

/// Reserves standing places with the promo code.
fn reserve(sale: &mut Sale, order: OrderId, buyer: BuyerId, count: u8, instead_of: Option<OrderId>) {
    sale.introduce(Claimant::Person(buyer), order.home());
    let (shard, section) = (SHARDS[2], SectionNo(2));
    let want = Want::Standing { section, count };
    let open = OpenOrder {
        instead_of,
        voucher: Some(CODE),
        office: Some(OfficeOrder::until(Timestamp(600_000))),
        ..new_order(order, EVENT, buyer, vec![LegWant { shard, want }])
    };
    sale.attempt(order.home(), Command::OpenOrder(Box::new(open)));
    sale.settle();
}

#[test]
fn an_order_that_is_replaced_for_another_buyer_keeps_that_buyers_limit_of_a_promo_code() {
    let (mut sale, id) = (Sale::new(0), |number| OrderId::new(SHARDS[2], number));
    let (ann, bob) = (BuyerId(5), BuyerId(6));
    let used = |sale: &Sale, BuyerId(holder)| sale.total(Counter::Code { voucher: 1, holder });
    reserve(&mut sale, id(1), ann, 1, None);
    reserve(&mut sale, id(2), bob, 2, None);
    assert_eq!([ann, bob].map(|buyer| used(&sale, buyer)), [1, 2]);
    reserve(&mut sale, id(3), bob, 1, Some(id(1)));
    assert_eq!(used(&sale, bob), 2);
}
