//! P4: the provider's payments compared with the orders.

use std::collections::BTreeMap;
use std::fmt;

use super::checks::ReplicaIndex;
use super::client_record::{ClientOrder, plain_id};
use super::provider::Payment;
use crate::verify::report::{Promise, VerificationReport};

/// An amount in minor units of a currency.
#[derive(Clone, Copy)]
struct Money<'a> {
    amount: u64,
    /// ISO 4217. Empty if the source does not name it; then it is not compared.
    currency: &'a str,
}

impl Money<'_> {
    fn equals(self, other: Self) -> bool {
        let is_unknown = self.currency.is_empty() || other.currency.is_empty();
        self.amount == other.amount && (is_unknown || self.currency == other.currency)
    }
}

impl fmt::Display for Money<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.currency.is_empty() { "" } else { " " };
        write!(f, "{}{separator}{}", self.amount, self.currency)
    }
}

/// Each paid order is charged its price once, as far as the box office has not taken it. Nothing else is charged, except what the
/// organizer keeps for returned tickets. While a sale is not `settled`,
/// orders whose payment is in progress are left out.
pub(super) fn check(
    orders: &[ClientOrder],
    payments: &[Payment],
    replica: &ReplicaIndex<'_>,
    settled: bool,
    report: &mut VerificationReport,
) {
    let in_progress = |id: &str| {
        let order = replica.orders.get(id);
        !settled && order.is_some_and(|order| order.is_in_progress())
    };
    let mut charges: BTreeMap<String, Vec<&Payment>> = BTreeMap::new();
    for payment in payments {
        let order = plain_id(&payment.order);
        if payment.is_charge() {
            report.charges += 1;
            charges.entry(order).or_default().push(payment);
        } else if payment.is_open() && !in_progress(&order) {
            let what = format!(
                "payment {} for order {order} is neither captured nor released",
                payment.id
            );
            report.add_violation(Promise::P4, what);
        }
    }
    let prices = orders.iter().map(|order| {
        let (amount, currency) = (order.amount, order.currency.as_str());
        (plain_id(&order.order), Money { amount, currency })
    });
    let prices: BTreeMap<String, Money<'_>> = prices.collect();
    let mut violation = |what: String| report.add_violation(Promise::P4, what);
    for (id, order) in replica.orders.iter().filter(|(_, order)| order.is_paid()) {
        let booked = Money {
            amount: order.amount,
            currency: &order.currency,
        };
        let price = prices.get(id).copied().unwrap_or(booked);
        let charges = charges.get(id).map_or(&[][..], Vec::as_slice);
        let charged = Money {
            amount: charges.iter().map(|payment| payment.kept_amount()).sum(),
            currency: charges.first().map_or("", |payment| &payment.currency),
        };
        let due = Money {
            amount: (price.amount + order.kept).saturating_sub(order.taken_at_office),
            ..price
        };
        if !price.equals(booked) || !due.equals(charged) {
            violation(format!(
                "order {id} costs {price}, was booked with {booked} and charged {charged}"
            ));
        }
    }
    for (id, charges) in &charges {
        if charges.len() > 1 {
            violation(format!("order {id} was charged {} times", charges.len()));
        }
        let charged: u64 = charges.iter().map(|payment| payment.kept_amount()).sum();
        let order = replica.orders.get(id);
        let is_due = order.is_some_and(|order| order.is_paid() || order.kept == charged);
        if !is_due && !in_progress(id) {
            violation(format!("order {id} was charged and is not paid"));
        }
    }
}
