//! P4: the provider's payments compared with the orders.

use std::collections::BTreeMap;
use std::fmt;

use locale::Language;
use locale::format::signed_price;

use super::checks::ReplicaIndex;
use super::client_record::{ClientOrder, plain_id};
use super::provider::Payment;
use crate::verify::report::{Promise, VerificationReport};

/// An amount in minor units of a currency.
#[derive(Clone, Copy)]
struct Money<'a> {
    amount: i128,
    /// ISO 4217. Empty if the source does not name it; then it is not compared.
    currency: &'a str,
}

impl<'a> Money<'a> {
    fn new(amount: impl Into<i128>, currency: &'a str) -> Self {
        let amount = amount.into();
        Self { amount, currency }
    }

    fn equals(self, other: Self) -> bool {
        let is_unknown = self.currency.is_empty() || other.currency.is_empty();
        self.amount == other.amount && (is_unknown || self.currency == other.currency)
    }
}

impl fmt::Display for Money<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.currency {
            "" => write!(f, "{} minor units", self.amount),
            currency => f.write_str(&signed_price(Language::EN, self.amount, currency)),
        }
    }
}

/// The provider has for each order what its postings say, from one charge, and nothing for an order without postings.
/// While a sale is not `settled`, orders whose payment is in progress are left out.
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
    let mut by_order: BTreeMap<String, Vec<&Payment>> = BTreeMap::new();
    for payment in payments {
        let order = plain_id(&payment.order);
        report.charges += u64::from(payment.is_charge());
        if payment.is_open() && !in_progress(&order) {
            let what = format!(
                "payment {} for order {order} is neither captured nor released",
                payment.id
            );
            report.add_violation(Promise::P4, what);
        } else if payment.kept_amount() != 0 {
            by_order.entry(order).or_default().push(payment);
        }
    }
    let mut violation = |what: String| report.add_violation(Promise::P4, what);
    for told in orders {
        let id = plain_id(&told.order);
        let Some(order) = replica.orders.get(&id).filter(|order| order.is_paid()) else {
            continue;
        };
        let price = Money::new(told.amount, &told.currency);
        let booked = Money::new(order.amount, &order.currency);
        if !price.equals(booked) {
            violation(format!("order {id} costs {price}, and was booked with {booked}"));
        }
    }
    for (id, order) in &replica.orders {
        let Some(balance) = order.at_provider else {
            continue;
        };
        let payments = by_order.get(id).map_or(&[][..], Vec::as_slice);
        let charged = Money {
            amount: payments.iter().map(|payment| payment.kept_amount()).sum(),
            currency: payments.first().map_or("", |payment| &payment.currency),
        };
        let posted = Money::new(balance, &order.currency);
        let least = posted.amount - i128::from(order.pending_refunds);
        let due = Money::new(charged.amount.clamp(least, posted.amount), &order.currency);
        if !due.equals(charged) {
            violation(format!(
                "order {id} has postings of {posted} at the provider, and was charged {charged}"
            ));
        }
    }
    for (id, payments) in &by_order {
        let charges = payments.iter().filter(|payment| payment.is_charge()).count();
        if charges > 1 {
            violation(format!("order {id} was charged {charges} times"));
        }
        let order = replica.orders.get(id);
        let is_posted = order.is_some_and(|order| order.at_provider.is_some());
        if charges > 0 && !is_posted && !in_progress(id) {
            violation(format!("order {id} was charged and is not paid"));
        }
    }
}
