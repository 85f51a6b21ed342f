//! P4: a charged order has its seats, or its money is returned automatically; no money stays reserved.
//!
//! P15: a refund in the provider's dashboard is deducted from what Usher refunds or owes afterwards. The buyer can have
//! that money on top only if Usher could not know of it: it came after the read before Usher's last refund, or after a
//! payout by hand or a grant of credit.
//!
//! Refunds at Adyen are always exempt, because its payments cannot be read. Mechanism: pending calls are in the ledger
//! (`app/payments/src/worker.rs`), and a payment is read before every refund (`app/services/sale/src/outflows/`).

use std::collections::BTreeMap;

use catalogue::text::parse_order;
use ledger::OrderId;
use payments::ProviderState;

use super::Evidence;
use crate::gateway::Payment;
use crate::history::SuccessKind;

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let paid = evidence.orders().filter(|order| order.phase == "paid");
    let paid = paid.map(|order| (OrderId(order.order_id.as_u128()), order.amount));
    let paid: BTreeMap<OrderId, u64> = paid.collect();
    let mut wrong = Vec::new();
    let mut charged: BTreeMap<OrderId, &Payment> = BTreeMap::new();
    for payment in &evidence.payments {
        match payment.state {
            ProviderState::Captured => {
                charged.extend(parse_order(&payment.order).map(|order| (order, payment)));
            }
            ProviderState::Authorized | ProviderState::AwaitingBuyer | ProviderState::Processing => {
                wrong.push(format!("{payment:?}: money is still reserved without an order"));
            }
            ProviderState::Cancelled | ProviderState::Refunded | ProviderState::Declined => {}
        }
    }
    let otherwise = |order: &OrderId| {
        let of_order = [&evidence.returned_otherwise, &evidence.fees].map(|sums| sums.get(order));
        of_order.into_iter().flatten().sum::<u64>()
    };
    // An order that costs nothing is not charged.
    for (order, amount) in paid.iter().filter(|(_, amount)| **amount > 0) {
        let payment = charged.get(order);
        let balance = payment.map_or(0, |payment| payment.balance());
        // The box office takes money for a whole order, or for better seats of a paid one.
        let at_office = evidence.taken_at_office.get(order).copied();
        let kept = balance.saturating_sub(otherwise(order)) + at_office.unwrap_or_default();
        // What has gone back without tickets counts for those that are refunded next.
        let at_provider = payment.map_or(0, |it| it.by_people.undeducted + it.disputed());
        let carried = evidence.carried_losses.get(&catalogue::text::id(order.0));
        let carried = carried.map_or(0, |it| (it.charged_back + it.refunded).0);
        let reversed = evidence.reversed_transfers.get(order).unwrap_or(&0);
        let in_advance = at_provider + carried + reversed + refunded_amounts(evidence, *order);
        if !(kept..=kept + in_advance).contains(amount) {
            wrong.push(format!(
                "{order} is paid ({amount}); at the box office: {at_office:?}; charged: {payment:?}"
            ));
        }
    }
    for (order, fee) in &evidence.fees {
        let left = charged.get(order).map_or(0, |payment| payment.amount);
        if left + paid_twice(evidence, *order) < *fee {
            wrong.push(format!(
                "{order}: of the {fee} that the organizer keeps, {left} are left"
            ));
        }
    }
    for (order, payment) in charged.iter().filter(|(order, _)| !paid.contains_key(order)) {
        // The bank can have taken money that was kept or returned in another way.
        let due = payment.balance()..=payment.amount + paid_twice(evidence, *order);
        if !due.contains(&otherwise(order)) {
            let otherwise = otherwise(order);
            wrong.push(format!(
                "{order} has no seats, got back {otherwise} in other ways, and was charged: {payment:?}"
            ));
        }
    }
    wrong
}

/// How much of the money that is kept or was returned in another way can also have been refunded in the dashboard. That
/// is nothing while the order has a debt, which such a refund would have paid.
fn paid_twice(evidence: &Evidence, order: OrderId) -> u64 {
    let payments = evidence.payments_of(order);
    let payments = payments.filter(|_| !evidence.with_online_debts.contains(&order));
    payments.map(|it| it.by_people.undeducted).sum()
}

/// The most that the organizer can have refunded of an order without tickets.
fn refunded_amounts(evidence: &Evidence, order: OrderId) -> u64 {
    let successes = evidence.successes.iter();
    let requests = successes.filter(|it| it.kind == SuccessKind::AmountRefundRequested);
    let of_order = requests.filter(|it| parse_order(&it.order) == Some(order));
    of_order.map(|request| request.amount).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gateway::ByPeople;

    #[test]
    fn money_of_the_counter_is_not_charged_again() {
        let order = OrderId(0x12);
        let violations = |state| {
            let payment = Payment {
                key: "k".to_owned(),
                order: catalogue::text::id(order.0),
                amount: 200,
                by_people: ByPeople::default(),
                dispute: None,
                state,
                captures: 1,
                refunds: 0,
            };
            let evidence = Evidence {
                payments: vec![payment],
                taken_at_office: [(order, 200)].into(),
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        assert_eq!(violations(ProviderState::Refunded), 0);
        assert_eq!(violations(ProviderState::Captured), 1);
    }

    #[test]
    fn a_refund_settled_otherwise_may_have_been_returned_in_part_at_the_provider() {
        let order = OrderId(0x11);
        let charged = |amount, returned_by_people| Payment {
            key: "k".to_owned(),
            order: catalogue::text::id(order.0),
            amount,
            by_people: ByPeople::unknown_to_calls(returned_by_people),
            dispute: None,
            state: ProviderState::Captured,
            captures: 1,
            refunds: 0,
        };
        let violations = |payment, otherwise| {
            let evidence = Evidence {
                payments: vec![payment],
                returned_otherwise: [(order, otherwise)].into(),
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        assert_eq!(violations(charged(200, 0), 200), 0);
        assert_eq!(violations(charged(199, 1), 200), 0);
        assert_eq!(violations(charged(199, 1), 0), 1);
        assert_eq!(violations(charged(200, 0), 199), 1);
    }

    #[test]
    fn a_known_refund_in_the_dashboard_is_not_paid_again() {
        let order = OrderId(0x14);
        let violations = |undeducted, has_debt: bool| {
            let payment = Payment {
                key: "k".to_owned(),
                order: catalogue::text::id(order.0),
                amount: 19,
                by_people: ByPeople {
                    undeducted,
                    ..ByPeople::unknown_to_calls(1)
                },
                dispute: None,
                state: ProviderState::Captured,
                captures: 1,
                refunds: 0,
            };
            let evidence = Evidence {
                payments: vec![payment],
                returned_otherwise: [(order, 20)].into(),
                with_online_debts: has_debt.then_some(order).into_iter().collect(),
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        assert_eq!(violations(1, false), 0);
        assert_eq!([violations(0, false), violations(1, true)], [1, 1]);
    }

    #[test]
    fn what_the_organizer_keeps_for_returned_tickets_stays_at_the_provider() {
        let order = OrderId(0x13);
        let violations = |amount, state| {
            let payment = Payment {
                key: "k".to_owned(),
                order: catalogue::text::id(order.0),
                amount,
                by_people: ByPeople::default(),
                dispute: None,
                state,
                captures: 1,
                refunds: 1,
            };
            let evidence = Evidence {
                payments: vec![payment],
                fees: [(order, 20)].into(),
                ..Evidence::default()
            };
            check(&evidence).len()
        };
        assert_eq!(violations(20, ProviderState::Captured), 0);
        assert_eq!(violations(0, ProviderState::Refunded), 1);
        assert_eq!(violations(200, ProviderState::Captured), 1);
    }
}
