//! Compares every payment of the provider with the ledger (P4), and every charged order with the provider.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use ledger::payments::PaymentKind;
use server::admin::{AttemptId, AttemptView, ProviderPaymentView};

use super::Books;

/// What the two sides disagree about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Difference {
    pub order: String,
    /// The provider's payment id; empty if it has no such payment.
    pub reference: String,
    pub what: String,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reference = match self.reference.as_str() {
            "" => "no payment",
            reference => reference,
        };
        write!(f, "order {}, {reference}: {}", self.order, self.what)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Payments of this cluster at the provider.
    pub own: usize,
    /// Payments of others at the provider's account.
    pub foreign: usize,
    /// Payments about which a call or the buyer's answer is awaited. They are not judged.
    pub in_progress: usize,
    pub differences: BTreeSet<Difference>,
}

fn is_pending(attempt: &AttemptView) -> bool {
    matches!(
        attempt.state.as_str(),
        "authorizing"
            | "awaitingbuyer"
            | "resuming"
            | "cancelling"
            | "capturing"
            | "refunding"
            | "refundaccepted"
    )
}

pub fn compare(books: &Books) -> Comparison {
    let (parts, whole): (Vec<&AttemptView>, Vec<&AttemptView>) = books
        .ledger
        .iter()
        .partition(|attempt| !PaymentKind::of(attempt.id.number).is_order_charge());
    let mut attempts: BTreeMap<&AttemptId, &AttemptView> = whole
        .into_iter()
        .map(|attempt| (&attempt.id, attempt))
        .collect();
    // Refunds of single tickets whose money did not come from the provider, which therefore keeps it.
    let mut kept: BTreeMap<&str, u64> = BTreeMap::new();
    for part in parts.iter().filter(|part| is_returned_otherwise(part)) {
        *kept.entry(&part.id.order).or_default() += part.amount;
    }
    // Orders with refunds of single tickets that the provider has not confirmed.
    let pending_parts = parts.into_iter().filter(|part| is_pending(part));
    let returning: BTreeSet<&str> = pending_parts.map(|part| part.id.order.as_str()).collect();
    let mut result = Comparison::default();
    for payment in &books.provider {
        let Some(id) = &payment.attempt else {
            result.foreign += 1;
            continue;
        };
        result.own += 1;
        let known = attempts.remove(id);
        let changes = |known| is_pending(known) || returning.contains(id.order.as_str());
        if known.is_some_and(changes) {
            result.in_progress += 1;
            continue;
        }
        let kept = kept.get(id.order.as_str()).copied().unwrap_or_default();
        if let Some(what) = judge(payment, known, kept) {
            result.differences.insert(Difference {
                order: id.order.clone(),
                reference: payment.reference.clone(),
                what,
            });
        }
    }
    // What is left has no payment at the provider.
    for attempt in attempts.into_values() {
        match attempt.state.as_str() {
            _ if is_pending(attempt) => result.in_progress += 1,
            "captured" => {
                result.differences.insert(Difference {
                    order: attempt.id.order.clone(),
                    reference: String::new(),
                    what: format!(
                        "paid {} {}, and the provider's list does not contain the payment",
                        attempt.amount, attempt.currency
                    ),
                });
            }
            _ => {}
        }
    }
    result
}

fn is_returned_otherwise(attempt: &AttemptView) -> bool {
    attempt.state == "returnedotherwise"
}

/// What is wrong with a payment; `None` if both sides agree. `kept`: what the provider keeps beside the price of the valid tickets.
fn judge(
    payment: &ProviderPaymentView,
    attempt: Option<&AttemptView>,
    kept: u64,
) -> Option<String> {
    let ProviderPaymentView {
        state,
        captured,
        currency,
        ..
    } = payment;
    let is_reserved = matches!(
        state.as_str(),
        "authorized" | "awaiting_buyer" | "processing"
    );
    let Some(attempt) = attempt else {
        // Old orders are forgotten after their money was returned.
        return match is_reserved || *captured > 0 {
            true => Some(format!("{state}, {captured} {currency} kept, for no order")),
            false => None,
        };
    };
    let due = match attempt.state.as_str() {
        "captured" | "returnedotherwise" => attempt.amount + kept,
        _ => kept,
    };
    let fits = !is_reserved
        && *captured == due
        && (due == 0 || attempt.currency.eq_ignore_ascii_case(currency));
    (!fits).then(|| {
        format!(
            "the provider has {state} and keeps {captured} {currency}; the order is {} and worth {due} {}",
            attempt.state, attempt.currency
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(order: &str, number: u8) -> AttemptId {
        AttemptId {
            order: order.to_owned(),
            number,
            opened_s: 7,
        }
    }

    fn attempt(order: &str, number: u8, state: &str, amount: u64) -> AttemptView {
        AttemptView {
            id: id(order, number),
            event: None,
            amount,
            currency: "EUR".to_owned(),
            state: state.to_owned(),
            since_ms: 0,
            reference: String::new(),
        }
    }

    fn payment(order: &str, state: &str, captured: u64, refunded: u64) -> ProviderPaymentView {
        ProviderPaymentView {
            reference: format!("pay_{order}"),
            attempt: Some(id(order, 1)),
            state: state.to_owned(),
            amount: 100,
            currency: "EUR".to_owned(),
            captured,
            refunded,
            fee: None,
            foreign_fee: None,
            created_ms: 0,
        }
    }

    #[test]
    fn equal_books_have_no_difference_and_every_kind_of_difference_is_named() {
        let books = Books {
            events: Default::default(),
            provider: vec![
                payment("paid", "captured", 100, 0),
                payment("partly", "captured", 60, 40),
                payment("declined", "declined", 0, 0),
                payment("refunded", "refunded", 0, 100),
                payment("otherwise", "captured", 100, 0),
                payment("waits", "awaiting_buyer", 0, 0),
            ],
            ledger: vec![
                attempt("paid", 1, "captured", 100),
                attempt("partly", 1, "captured", 60),
                attempt("partly", PaymentKind::Part.first_number(), "refunded", 40),
                attempt("declined", 1, "declined", 100),
                attempt("refunded", 1, "refunded", 100),
                attempt("otherwise", 1, "captured", 60),
                attempt(
                    "otherwise",
                    PaymentKind::Part.first_number(),
                    "returnedotherwise",
                    40,
                ),
                attempt("waits", 1, "awaitingbuyer", 100),
            ],
        };
        let found = compare(&books);
        assert_eq!((found.own, found.in_progress), (6, 1));
        assert_eq!(found.differences, BTreeSet::new());

        type Change = fn(&mut Books);
        let changes: [(Change, &str); 6] = [
            (|books| drop(books.provider.remove(0)), "does not contain"),
            (|books| drop(books.ledger.remove(0)), "for no order"),
            (|books| books.provider[0].captured = 99, "keeps 99"),
            (|books| books.provider[0].currency = "USD".to_owned(), "USD"),
            (|books| books.provider[1].captured = 100, "worth 60"),
            (
                |books| books.provider[2].state = "authorized".to_owned(),
                "has authorized",
            ),
        ];
        for (change, expected) in changes {
            let mut changed = books.clone();
            change(&mut changed);
            let found = compare(&changed).differences;
            assert_eq!(found.len(), 1, "{found:?}");
            assert!(
                found.first().expect("one").what.contains(expected),
                "{found:?}"
            );
        }
    }
}
